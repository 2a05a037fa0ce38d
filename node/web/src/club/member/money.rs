//! The cards about a member's invoices, balance and history.

use dctrl_proto::{
    site::Permission,
    v1::{DuesDecide, DuesInvoice, DuesTransfer, Refusal, Sats, TabCash, TabLimit},
};
use dctrl_ui::{
    features::dues,
    format::money,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::Profile;
use crate::{
    admin::{Admin, parts},
    club::dues::invoice_tag,
    forms,
    registry::REGISTRY,
};

/// How many rows are shown before the rest is folded away.
const SHOWN_MAX: usize = 6;

pub(in crate::club) fn folded(table: &Table, shown: usize, otherwise: &str) -> Markup {
    let (mut first, mut rest) = (table.clone(), table.clone());
    first.keep(0, shown);
    rest.keep(shown, usize::MAX);
    html! {
        @if rest.count() == 0 {
            (parts::table_or(&first, otherwise))
        } @else {
            div class="table" {
                (first.html())
                details class="more" { summary { (t!("common-show-count-more", count = rest.count())) } (rest.html()) }
            }
        }
    }
}

pub(super) fn invoices(admin: &Admin, Profile { person, reply, .. }: &Profile) -> Markup {
    let mut table = Table::new(&[
        t!("common-period"),
        parts::right(&t!("common-amount")),
        t!("common-due"),
        t!("common-status"),
        String::new(),
    ]);
    for one in &reply.invoices {
        let is_open = one.is_open() && admin.can(Permission::Resolve);
        let buttons = if is_open {
            decide(admin, &person.name, one)
        } else {
            html! {}
        };
        table.row([
            Cell::from(dues::period(one)).with_html(
                html! { (dues::period(one)) (crate::club::membership::adjustments(one)) small { (crate::club::papers::links(one)) } },
            ),
            admin.money_cell(one.amount),
            Cell::day(&one.pay_by),
            parts::tag_cell(invoice_tag(one)),
            parts::buttons_cell(&buttons),
        ]);
    }
    // Two people who send this from the same state of the member record only one payment.
    let steps: Vec<_> = reply
        .invoices
        .iter()
        .map(|one| {
            (
                one.history.last().map(|it| it.height),
                one.transferred_amount,
            )
        })
        .collect();
    let credit = person.view.membership.as_ref().map(|one| one.credit_amount);
    let id = format!("cash-{}", forms::version(&(&person.id, steps, credit)));
    let amount = Some(person.owes()).filter(|owes| *owes > 0);
    let record = admin.form::<DuesTransfer>(
        json!({"member_id": person.id, "id": id, "amount": amount, "in_cash": true}),
    );
    let record = record
        .note(t!("money-for-dues-that-were"))
        .fields(&["amount", "returned", "in_cash"], &admin.choices());
    let record = if person.owes() > 0 && person.status().runs() {
        record.main()
    } else {
        record
    };
    let buttons = html! { @if admin.can(Permission::Cash) && person.view.membership.is_some() { (record.titled()) } };
    let open = reply
        .invoices
        .iter()
        .rposition(|one| one.is_open())
        .map_or(0, |at| at + 1);
    let content = html! {
        @if person.owes() > 0 { p { (t!("money-they-owe", amount = admin.money(person.owes()))) } }
        @if let Some(credit) = credit.filter(|it| *it > 0) { p { (t!("money-they-have-paid-in", amount = admin.money(credit))) } }
        @if let Some(warning) = person.view.details.as_ref().and_then(|it| dctrl_documents::unprintable(&format!("{}{}", it.name, it.address))) {
            p class="fault" { (warning) }
        }
        (folded(&table, open.max(SHOWN_MAX), &t!("money-there-are-no-invoices")))
        (crate::club::papers::earlier_link(reply))
    };
    parts::card(&t!("money-invoices"), &buttons, &content)
}

fn decide(admin: &Admin, name: &str, one: &DuesInvoice) -> Markup {
    let (period, amount) = (dues::period(one), admin.money(one.open_amount()));
    let due = dctrl_proto::calendar::Day::parse(&one.pay_by)
        .unwrap_or_default()
        .max(admin.today());
    let later =
        admin.form::<DuesDecide>(json!({"invoice_id": one.id, "pay_by": due.plus(14).to_string()}));
    let later = later
        .note(t!("money-this-also-ends-lock"))
        .fields(&["pay_by"], &admin.choices());
    let waive = admin.form::<DuesDecide>(json!({"invoice_id": one.id, "waive": true}));
    html! {
        (later.quiet().dialog(&t!("money-more-time"), &t!("money-more-time-for", period = period), &t!("money-give-more-time")))
        (waive.grave(t!("money-no-longer-owes-that", name = name, amount = amount, period = period)).quiet().dialog(&t!("money-waive"), &t!("money-waive-this-invoice"), &t!("money-waive")))
    }
}

pub(super) fn balance(
    admin: &Admin,
    Profile {
        person, tab, rates, ..
    }: &Profile,
) -> Markup {
    let (choices, limit) = (admin.choices(), tab.tab.clone().unwrap_or_default());
    let cash = admin
        .form::<TabCash>(json!({"member_id": person.id}))
        .fields(&["sats", "reason", "paid_out"], &choices);
    let limits = json!({"member_id": person.id, "credit_limit_sats": limit.credit_limit_sats, "zero_conf_sats_max": limit.zero_conf_sats_max});
    let limits = admin
        .form::<TabLimit>(limits)
        .fields(&["credit_limit_sats", "reason"], &choices);
    let buttons = html! {
        @if admin.may_sign::<TabCash>() && admin.terms.is_none() { (cash.quiet().titled()) }
        @if admin.may_sign::<TabLimit>() { (limits.quiet().titled()) }
    };
    let sats = money::local("", 0, tab.balance_sats.0);
    let worth = admin
        .worth(tab.balance_sats.0, rates)
        .map(|units| admin.money(units))
        .filter(|worth| *worth != sats && admin.terms.is_none());
    let content = html! {
        p class="sum" { (worth.as_ref().unwrap_or(&sats)) }
        @if worth.is_some() && tab.balance_sats.0 != 0 { small { (t!("money-it-is-kept-as", sats = sats)) } }
        @if limit.credit_limit_sats > Sats::ZERO { small { (t!("money-credit-limit", sats = money::sats(limit.credit_limit_sats))) } }
    };
    let title = if admin.terms.is_some() {
        t!("money-bitcoin-tab")
    } else {
        t!("common-balance")
    };
    parts::card(&title, &buttons, &content)
}

/// The entries that all features have for the member, the newest first.
pub(super) async fn history(admin: &Admin, profile: &Profile) -> Result<Markup, Refusal> {
    let mut table = Table::new(&[t!("common-time"), t!("common-what-happened")]);
    for entries in REGISTRY.member_history.values() {
        for (time_ms, text) in entries(admin, profile).await? {
            table.row([admin.time_cell(time_ms), text.into()]);
        }
    }
    table.sort(0, true);
    Ok(parts::card(
        &t!("common-history"),
        &html! {},
        &folded(&table, SHOWN_MAX, &t!("money-nothing-has-happened-yet")),
    ))
}
