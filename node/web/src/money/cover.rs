//! The admin cards about what operators owe the wallet, and about Lightning.

use dctrl_proto::v1::{Cover, DebtSettle, LightningSettle, Refusal, Sats};
use dctrl_ui::{
    features::{cover, lightning},
    format::money,
    table::Table,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts, people::People},
    federation::decisions,
    forms::{Choices, Form},
};

pub(super) async fn cards(
    admin: &Admin,
    cover: Option<&Cover>,
    people: &People,
) -> Result<Markup, Refusal> {
    // Debts only matter where there are several operators, whose debts are limited.
    let (cover, nodes) = (
        cover.filter(|it| it.limited),
        admin.records_with_sites(&["lightning."]).await?.lightning,
    );
    let owes = nodes
        .iter()
        .any(|node| node.operator_id == admin.member.id && node.debt_sats > Sats::ZERO);
    let buttons = html! { @if owes && cover.is_none() { (settle(admin, admin.form::<LightningSettle>(json!({})))) } };
    let content = html! { div id="lightning" { @for node in &nodes { p { (lightning::node(&people.names, node)) } } } };
    Ok(html! {
        @if let Some(it) = cover { (debts(admin, it, people)) }
        @if !nodes.is_empty() { (parts::card(&t!("cover-lightning"), &buttons, &content)) }
    })
}

/// The button and the dialog with which an operator pays a debt.
pub(crate) fn settle(admin: &Admin, form: Form) -> Markup {
    let form = form.note(t!("cover-it-is-paid-from"));
    form.fields(&["sats"], &admin.choices()).dialog(
        &t!("cover-pay-what-you-owe"),
        &t!("cover-pay-what-you-owe"),
        &t!("cover-pay"),
    )
}

fn debts(admin: &Admin, it: &Cover, people: &People) -> Markup {
    let name = |id| cover::debtor(&people.names, id);
    let mut table = Table::new(&[
        t!("cover-owed-by"),
        t!("common-for"),
        parts::right(&t!("cover-debt")),
        parts::right(&t!("cover-limit")),
    ]);
    for debt in &it.debts {
        table.row([
            name(&debt.operator_id),
            cover::parts(debt),
            money::sats(debt.total_sats()),
            debt.limit_sats.map(money::sats).unwrap_or_default(),
        ]);
    }
    let debtors = it.debts.iter().filter(|debt| !debt.operator_id.is_empty());
    let choices = Choices {
        members: debtors
            .map(|debt| (debt.operator_id.to_string(), name(&debt.operator_id)))
            .collect::<Vec<_>>()
            .into(),
        ..Choices::default()
    };
    let owes = it
        .debts
        .iter()
        .any(|debt| debt.operator_id == admin.member.id && debt.due_sats() > Sats::ZERO);
    let buttons = html! {
        @if owes { (settle(admin, admin.form::<DebtSettle>(json!({})))) }
        @if admin.is("operator") { (decisions::propose(admin, "debt_limit", &t!("cover-propose-another-limit"), &choices)) }
    };
    let content = html! {
        p id="cover" { (cover::summary(it)) }
        @for alert in cover::alerts(&people.names, it) { p class="fault" { (alert) } }
        (parts::table_or(&table, ""))
    };
    parts::card(&t!("cover-what-operators-owe"), &buttons, &content)
}
