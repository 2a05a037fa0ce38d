//! Receipts for purchases, top-ups and dues, which a browser can print.

use axum::{extract::Path, response::Response};
use dctrl_proto::v1::{DuesState, Refusal, SiteId};
use dctrl_ui::{
    features::{account, dues, workshop},
    format::money,
};
use maud::{Markup, html};

use super::statement::Statement;
use crate::common::{
    current_user::CurrentUser,
    error::{ErrorPage, not_found},
};

register! {
    member("/me/balance/{site}/{entry}", ANY, get(of_entry));
    member("/me/dues/{invoice}", ANY, get(of_invoice));
}

/// Who has paid whom, when, and what for.
pub(crate) async fn section(
    user: &CurrentUser,
    site_id: &SiteId,
    time_ms: u64,
    number: &str,
    facts: &[(String, String)],
) -> Result<Markup, Refusal> {
    let (id, sites) = (
        &user.member.id,
        user.own_sites([site_id.clone()].into()).await?,
    );
    let names = user.full_names([id.clone()].into()).await?;
    Ok(html! {
        section id="receipt" data-still {
            h2 { (t!("membership-receipt")) }
            dl {
                dt { (t!("receipt-issued-by")) } dd { @if site_id.is_empty() { (user.site().name()) } @else { (sites.name_of(site_id)) } }
                dt { (t!("common-member")) } dd { (names.of(id)) }
                dt { (t!("bank-date")) } dd { (user.zone().await?.time(time_ms)) }
                @for (name, value) in facts { dt { (name) } dd { (value) } }
                dt { (t!("receipt-receipt-number")) } dd { (number) }
            }
        }
    })
}

fn show(user: &CurrentUser, title: &str, receipt: &Markup, back: &str) -> Response {
    user.page(title, &html! { h1 { (title) } (receipt) div class="acts" { a class="act second" href=(back) { (t!("common-back")) } } })
}

async fn of_entry(
    user: CurrentUser,
    Path((site_id, number)): Path<(SiteId, String)>,
) -> Result<Response, ErrorPage> {
    let missing = || not_found(t!("receipt-you-have-no-such"));
    let number: u64 = number.parse().map_err(|_| missing())?;
    let page = user
        .account_page(
            &site_id,
            &user.member.id,
            1,
            number.saturating_add(1).to_string(),
        )
        .await?;
    let statement = Statement::of(&user, page).await?.ok_or_else(missing)?;
    let entry = statement
        .entries
        .first()
        .filter(|one| one.number == number)
        .ok_or_else(missing)?;
    let amount = |units| money::amount(&entry.currency, units);
    let prices = (entry.tool_use.as_ref()).and_then(|it| workshop::charged_at(it, &entry.currency));
    let mut facts = Vec::from_iter(prices.map(|it| (t!("workshop-prices"), it)));
    facts.extend([
        (t!("receipt-change-of-balance"), amount(entry.change())),
        (t!("receipt-balance-afterwards"), amount(entry.balance)),
    ]);
    let receipt = section(
        &user,
        &entry.site_id,
        account::time_ms(entry),
        &format!("{}-{number}", entry.site_id),
        &facts,
    )
    .await?;
    Ok(show(
        &user,
        &statement.text(entry),
        &receipt,
        &format!("/me/balance/{site_id}"),
    ))
}

async fn of_invoice(user: CurrentUser, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let invoices = user.membership(&user.member.id, false).await?.invoices;
    let invoice = invoices
        .iter()
        .find(|one| one.id == id && one.state() == DuesState::Paid);
    let invoice = invoice.ok_or_else(|| not_found(t!("receipt-you-have-no-such")))?;
    let paid_ms = invoice.history.last().map_or(0, |step| step.time_ms);
    let receipt = section(
        &user,
        &invoice.site_id,
        paid_ms,
        invoice.number_or_id(),
        &[(t!("receipt-amount-paid"), dues::billed(invoice))],
    )
    .await?;
    Ok(show(
        &user,
        &t!("receipt-dues-for", period = dues::period(invoice)),
        &receipt,
        "/me/dues",
    ))
}
