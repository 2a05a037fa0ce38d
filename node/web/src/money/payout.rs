//! The admin page of one payout: review it, approve it, and hand in signatures.

use axum::{extract::Path, response::Response};
use dctrl_proto::v1::{
    FederationPart, GetPayoutRequest, Payout, PayoutApprove, PayoutBump, PayoutCancel, PayoutLift,
    PayoutReject, PayoutReply, PayoutState, Refusal, dctrl_server::Dctrl,
};
use dctrl_ui::{
    features::{cover, names::Names},
    format::money,
    table::Table,
    text::{recorded, recorded_with},
};
use maud::{Markup, html};
use serde_json::json;

use super::{bitcoin, psbt};
use crate::{
    admin::{Admin, parts, people::People},
    common::error::ErrorPage,
};

register! { member("/desk/bitcoin/{payout}", ANY, get(page)); }

async fn ask(admin: &Admin, id: &str) -> Result<PayoutReply, Refusal> {
    admin
        .call(GetPayoutRequest { id: id.to_owned() }, |api, it| {
            api.get_payout(it)
        })
        .await
}

pub(super) async fn load(admin: &Admin, id: &str) -> Result<Payout, Refusal> {
    Ok(ask(admin, id).await?.payout.unwrap_or_default())
}

async fn page(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let (reply, people) = (ask(&admin, &id).await?, admin.federation_people().await?);
    let doubts = cover::doubts(&reply);
    let payout = reply.payout.unwrap_or_default();
    let mut names = people.names.clone();
    let involved = payout
        .approvals
        .iter()
        .map(|it| &it.member_id)
        .chain([&payout.creator]);
    names
        .0
        .extend(admin.full_names(involved.cloned().collect()).await?.0);
    let (names, may_change) = (&names, may_change(&admin, &payout, &people).await?);
    let (tone, word) = bitcoin::state_tag(&payout);
    let subtitle = html! {
        (parts::tag(tone, &word)) " "
        (t!("payout-proposed-by-on", name = names.of(&payout.creator), time = admin.time(payout.proposed_at_ms)))
    };
    let mut history = Table::new(&[t!("common-time"), t!("common-what-happened")]);
    for step in payout.history.iter().rev() {
        let is_seen = step.detail.contains(" is seen: ");
        let text = if is_seen {
            t!("payout-bitcoin-network-has-seen")
        } else {
            recorded_with(names, &step.detail)
        };
        history.row([admin.time(step.time_ms), text]);
    }
    let needs_signatures = matches!(payout.state(), PayoutState::Approved | PayoutState::Signing);
    let content = html! {
        div class="columns" {
            div class="stack" {
                @if let Some(address) = dctrl_ui::features::wallet::swept_to(&payout) {
                    p class="note" id="sweep" { (t!("payout-this-moves-coins-into", address = address)) }
                }
                @for doubt in &doubts { p class="fault" { (doubt) } }
                (review(&admin, &payout, names).await?)
                @if needs_signatures && (admin.is("copayer") || admin.is("operator")) { (psbt::card(&admin, &payout).await?) }
            }
            div class="stack" { (consent(&admin, &payout, names, may_change)) (parts::card(&t!("common-history"), &html! {}, &parts::table_or(&history, ""))) }
        }
    };
    Ok(admin.show_below(
        &bitcoin::title(&payout),
        &subtitle,
        &parts::link(&t!("payout-all-payouts"), "/desk/bitcoin"),
        &content,
    ))
}

/// As in the ledger, an operator changes another operator's payout only while payouts are paused.
async fn may_change(admin: &Admin, payout: &Payout, people: &People) -> Result<bool, Refusal> {
    if payout.creator == admin.member.id || !admin.is("operator") {
        return Ok(payout.creator == admin.member.id);
    }
    let is_of_peer = people
        .get(&payout.creator)
        .is_some_and(|it| it.roles.iter().any(|role| role == "operator"));
    let paused = admin.records(&["rules"]).await?.rules.paused;
    Ok(!is_of_peer || paused.iter().any(|it| it.part() == FederationPart::Payouts))
}

async fn review(admin: &Admin, payout: &Payout, names: &Names) -> Result<Markup, Refusal> {
    let (version, rates) = (
        payout.versions.last().cloned().unwrap_or_default(),
        admin.own_status().await?.rates,
    );
    let worth = admin
        .worth(payout.amount_sats.saturating_signed().0, &rates)
        .filter(|_| !admin.choices().currency.is_empty());
    let facts = [
        (
            t!("payout-at-todays-rate"),
            worth.map(|units| admin.money(units)).unwrap_or_default(),
        ),
        (t!("payout-network-fee"), money::sats(version.fee_sats)),
        (t!("payout-wallets-cover"), cover::change(payout)),
        (t!("payout-transaction"), hex::encode(&version.txid)),
    ];
    let content = html! {
        p class="sum" { (money::sats(payout.amount_sats)) }
        ul class="rows" { @for (position, one) in payout.recipients.iter().enumerate() {
            @let known = payout.standings.get(position);
            li {
                span class="what" {
                    code { (one.address) }
                    @if let Some(allowed) = known.and_then(|it| it.allowed.as_ref()) { small { (t!("payout-on-list-as", name = allowed.name)) } }
                    @if known.is_some_and(|it| !it.paid_before) { small { (t!("payout-this-address-has-never")) } }
                    @if let Some(origin) = cover::origin(names, payout, position) { small { (origin) } }
                }
                span { (money::sats(one.amount_sats)) }
            }
        } }
        (parts::facts(&facts))
        @for warning in cover::warnings(names, payout) { p class="fault" { (warning) } }
    };
    Ok(parts::card(&t!("payout-what-is-paid"), &html! {}, &content))
}

/// The approvals and signatures have lines of their own.
fn waits_for(payout: &Payout) -> String {
    match payout.state() {
        PayoutState::Ready => t!("payout-server-to-send-it"),
        PayoutState::Broadcast => t!("payout-bitcoin-network-to-confirm"),
        PayoutState::Signing => String::new(),
        _ if payout.awaits.contains("(s)") => String::new(),
        // A delay, for example.
        _ => recorded(&payout.awaits),
    }
}

fn consent(admin: &Admin, payout: &Payout, names: &Names, manages: bool) -> Markup {
    let (version, state, choices) = (
        payout.versions.last().cloned().unwrap_or_default(),
        payout.state(),
        admin.choices(),
    );
    let listed = |ids: Vec<&dctrl_proto::v1::MemberId>, all: u32| {
        let who: Vec<&str> = ids.iter().map(|id| names.of(id)).collect();
        format!(
            "{}{}{}",
            t!("common-up-of-all", all = all, up = ids.len()),
            if who.is_empty() { "" } else { ": " },
            who.join(", ")
        )
    };
    let facts = [
        (
            t!("payout-approvals"),
            listed(
                payout.approvals.iter().map(|one| &one.member_id).collect(),
                payout.approvals_needed,
            ),
        ),
        (
            t!("payout-signatures"),
            listed(
                version.signers.iter().map(|one| &one.member_id).collect(),
                payout.signatures_needed,
            ),
        ),
        (t!("payout-waits-for"), waits_for(payout)),
    ];
    let has_decided = payout
        .approvals
        .iter()
        .chain(&payout.rejections)
        .any(|one| one.member_id == admin.member.id);

    let (body, amount) = (
        json!({"payout_id": payout.id}),
        money::sats(payout.amount_sats),
    );
    let approve = admin
        .form::<PayoutApprove>(json!({"payout_id": payout.id, "txid": hex::encode(&version.txid)}));
    let approve = approve.note(t!("payout-approve-only-if-you")).main();
    let is_waiting = matches!(state, PayoutState::Ready | PayoutState::Broadcast);
    let is_open = is_waiting
        || matches!(
            state,
            PayoutState::Proposed | PayoutState::Approved | PayoutState::Signing
        );
    let content = html! {
        (parts::facts(&facts))
        @if manages && is_waiting { small { (t!("payout-you-need-buttons-below")) } }
        div class="acts" {
            @if state == PayoutState::Proposed && admin.is("copayer") && !has_decided {
                (approve.dialog(&t!("common-approve"), &t!("payout-approve-paying", amount = amount), &t!("common-approve")))
                (admin.form::<PayoutReject>(body.clone()).fields(&["reason"], &choices).titled())
            }
            @if manages && is_waiting {
                (admin.form::<PayoutBump>(body.clone()).note(t!("payout-copayers-have-to-sign")).fields(&[""], &choices).titled())
            }
            @if is_waiting && (manages || admin.is("operator")) {
                (admin.form::<PayoutLift>(body.clone()).note(t!("payout-second-transaction-pays-higher")).fields(&[""], &choices).titled())
            }
            @if manages && is_open {
                (admin.form::<PayoutCancel>(body.clone()).grave(t!("payout-once-payout-is-approved")).fields(&["reason"], &choices).titled())
            }
        }
    };
    parts::card(&t!("payout-copayers"), &html! {}, &content)
}
