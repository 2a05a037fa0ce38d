//! The admin page of the shared wallet, with its payouts.

use axum::response::Response;
use dctrl_proto::v1::{
    GetBalancesRequest, Payout, PayoutAllow, PayoutPropose, PayoutRecipient, PayoutState, Refusal,
    dctrl_server::Dctrl,
};
use dctrl_ui::{
    csv::Field,
    format::money,
    table::{Cell, Table},
    text,
};
use maud::{Markup, html};
use serde_json::json;

use super::cover;
use crate::{
    admin::people::People,
    admin::{
        Admin,
        listing::Listing,
        parts::{self, Tone},
    },
    common::{error::ErrorPage, posted_form::PostedForm, service::all_pages},
    forms,
    signing::Plan,
};

register! {
    member("/desk/bitcoin", ANY, get(page)).help("treasurers/payouts")
        .menu(Group::Money, 50, || t!("menu-bitcoin"),
            |it| it.caller.is_officer() && it.site().has_wallet());
    member("/desk/do/payout", ANY, composed(propose));
}

pub(super) fn state_tag(payout: &Payout) -> (Tone, String) {
    let tone = match payout.state() {
        PayoutState::Proposed | PayoutState::Approved | PayoutState::Signing => Tone::Warning,
        PayoutState::Ready | PayoutState::Broadcast | PayoutState::Confirmed => Tone::Good,
        PayoutState::Invalidated => Tone::Bad,
        _ => Tone::Plain,
    };
    (
        tone,
        text::name_of(
            "payout-state",
            payout
                .state()
                .as_str_name()
                .trim_start_matches("PAYOUT_STATE_"),
        ),
    )
}

pub(super) fn title(payout: &Payout) -> String {
    if payout.purpose.is_empty() {
        t!("bitcoin-payout")
    } else {
        dctrl_ui::features::wallet::purpose(payout)
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    if !admin.site().has_wallet() {
        return Ok(crate::common::response::redirect("/desk/wallet"));
    }
    let request = GetBalancesRequest {
        prefix: "asset:bitcoin".to_owned(),
    };
    let books = admin.call(request, |api, it| api.get_balances(it)).await?;
    let (people, rates) = (
        admin.federation_people().await?,
        admin.own_status().await?.rates,
    );
    let payouts = all_pages!(admin, list_payouts, payouts);
    let table = table(&admin, &people, &payouts);
    let listing = Listing::new(&admin, table, (1, true));
    if let Some(file) = listing.export("payouts") {
        return Ok(file);
    }
    let figure = |name: String, sats: i64| {
        let in_sats = money::local("", 0, sats);
        let worth = admin
            .worth(sats, &rates)
            .map(|units| admin.money(units))
            .filter(|it| *it != in_sats);
        parts::figure(
            &name,
            &in_sats,
            &html! { @if let Some(worth) = worth { (t!("bitcoin-about", worth = worth)) } },
        )
    };
    let held = books
        .accounts
        .iter()
        .map(|account| account.balance_sats.0)
        .sum();
    let proposes = admin.is("operator") || admin.is("copayer");
    let content = html! {
        div class="figures wide" {
            (figure(t!("bitcoin-in-wallet"), books.cover.as_ref().map_or(held, |it| it.wallet_sats.0)))
            @if let Some(it) = &books.cover {
                @let with_operators = it.unbacked_sats.saturating_signed().0;
                @if with_operators > 0 { (figure(t!("bitcoin-still-with-operators-such"), with_operators)) }
                (figure(t!("bitcoin-owed-to-members-and"), it.owed_sats.0))
                (figure(t!("bitcoin-free-to-pay-out"), it.surplus_sats.0))
            }
        }
        (super::wallet::sweep(&admin).await?)
        @if payouts.is_empty() {
            p class="quiet" { (t!("bitcoin-there-has-been-no")) }
        } @else {
            (listing.bar(&html! { h2 { (t!("bitcoin-payouts")) } }, &t!("bitcoin-purpose-or-name")))
            (listing.render())
        }
        (cover::cards(&admin, books.cover.as_ref(), &people).await?)
    };
    Ok(admin.show(
        &t!("menu-bitcoin"),
        &html! { (parts::link(&t!("bitcoin-wallet-and-copayers"), "/desk/wallet")) @if proposes { (buttons(&admin)) } },
        &content,
    ))
}

fn buttons(admin: &Admin) -> Markup {
    let choices = admin.choices();
    let kinds = [
        ("refunds", t!("bitcoin-pay-refunds-that-members")),
        ("split", t!("bitcoin-pay-agreed-shares-of")),
        ("consolidate", t!("bitcoin-merge-small-coins-to")),
    ];
    let kinds = html! { label { (t!("bitcoin-what-to-pay")) (forms::select("kind", &kinds.map(|(kind, words)| (kind.to_owned(), words)), "", false, true)) } };
    let form = || admin.composed::<PayoutPropose>("payout", json!({}));
    let recipient = forms::inputs("PayoutRecipient", &[""], &json!({}), &choices);
    html! {
        (admin.form::<PayoutAllow>(json!({})).note(t!("bitcoin-federations-rules-may-allow")).fields(&[""], &choices).titled())
        (form().with(&kinds).fields(&[""], &choices).dialog(&t!("bitcoin-refunds-and-shares"), &t!("bitcoin-refunds-and-shares"), &t!("common-propose")))
        (form().with(&recipient).fields(&[""], &choices).main().dialog(&t!("bitcoin-propose-payout"), &t!("bitcoin-propose-payout"), &t!("common-propose")))
    }
}

async fn propose(_: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let kind = posted.text("kind");
    let wanted = PayoutPropose {
        refunds: kind == "refunds",
        split: kind == "split",
        consolidate: kind == "consolidate",
        ..PayoutPropose::default()
    };
    let mut propose = forms::read("PayoutPropose", &posted, &wanted)?;
    if kind.is_empty() {
        propose.recipients.push(forms::read(
            "PayoutRecipient",
            &posted,
            &PayoutRecipient::default(),
        )?);
    }
    Ok(Plan::of(&propose))
}

fn table(admin: &Admin, people: &People, payouts: &[Payout]) -> Table {
    let mut table = Table::new(&[
        t!("bitcoin-purpose"),
        t!("bitcoin-proposed"),
        t!("bitcoin-by"),
        t!("common-status"),
        parts::right(&t!("bitcoin-amount-in-sats")),
    ]);
    for one in payouts {
        table.row([
            parts::link_cell(&title(one), &format!("/desk/bitcoin/{}", one.id)),
            admin.time_cell(one.proposed_at_ms),
            people.names.of(&one.creator).into(),
            parts::tag_cell(state_tag(one)),
            Cell::new(
                Field::number(one.amount_sats.0),
                dctrl_ui::format::number::grouped(one.amount_sats.0),
            ),
        ]);
    }
    table
}
