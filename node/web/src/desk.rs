//! The desk: what needs an operator, copayer or staff now, each with what can be done.

pub(crate) mod addons;
pub(crate) mod doors;
mod lightning;
pub(crate) mod log;
pub(crate) mod member;
pub(crate) mod members;
pub(crate) mod partners;
pub(crate) mod people;
pub(crate) mod pick_list;
pub(crate) mod prices;
pub(crate) mod programs;
pub(crate) mod reports;
pub(crate) mod visit;
pub(crate) mod webhooks;

use axum::{extract::RawQuery, response::Response};
use dctrl_auth::key_code;
use dctrl_proto::site::Permission;
use dctrl_proto::{
    action::Payload,
    v1::{
        FederationPart, FederationPaused, FederationRules, GetStatusRequest, ListRequest,
        OpenDecision, Payout, PayoutState, Refusal, RefusalCode, Slot, SlotRestock, Vend,
        VendResolve, dctrl_server::Dctrl, decision::Kind,
    },
};
use dctrl_ui::{
    components::form,
    features::{cash, decisions},
    format::money,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    Shared,
    ask::PAGE_ROWS,
    buy::field,
    fault::Fault,
    holder::{Facts, Holder},
    together, when,
};

const TITLE: &str = "The desk";
/// For how many days what is proposed here can be approved.
const PROPOSAL_DAYS: u64 = 7;

fn require_desk(holder: &Holder) -> Result<(), Refusal> {
    if holder.has_desk() {
        return Ok(());
    }
    let message = "The desk is for operators, copayers and staff, with a key that they have \
                   allowed to work there.";
    Err(Refusal::rule(RefusalCode::Denied, "reader.role", message))
}

/// The pages of the desk, of which one is shown.
pub(crate) fn navigation(holder: &Holder, here: &str) -> Markup {
    let nodes = holder
        .caller
        .is_officer()
        .then_some([(partners::HERE, "Partners"), ("/chain", "Nodes")]);
    let manages = holder.sites(Permission::Manage).next().map(|_| {
        [
            (programs::HERE, "Programs"),
            (addons::HERE, "Add-ons"),
            (webhooks::HERE, "Webhooks"),
        ]
    });
    let log = holder.is("operator").then_some((log::HERE, "Log"));
    let pages = [
        ("/desk", "To do"),
        (pick_list::HERE, "Stock"),
        (prices::HERE, "Prices"),
        (doors::HERE, "Doors"),
        (members::HERE, "Members"),
        ("/desk/people", "Sites"),
        ("/desk/reports", "Reports"),
    ]
    .into_iter()
    .chain(manages.into_iter().flatten())
    .chain(nodes.into_iter().flatten())
    .chain(log);
    html! {
        nav aria-label=(TITLE) {
            @for (path, name) in pages {
                a href=(path) aria-current=[(path == here).then_some("page")] { (name) }
            }
        }
    }
}

fn rows() -> ListRequest {
    ListRequest {
        limit: PAGE_ROWS,
        ..ListRequest::default()
    }
}

/// `GET /desk`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let facts = holder
        .facts_with_sites(&[
            "decision",
            "rules",
            "lightning.",
            "club",
            "program",
            "partner",
            "addon",
        ])
        .await?;
    let status = holder
        .ask(GetStatusRequest {}, |to, it| to.get_status(it))
        .await?;
    let mut payouts = Vec::new();
    if holder.caller.is_officer() {
        payouts = holder
            .ask(rows(), |to, it| to.list_payouts(it))
            .await?
            .payouts;
        payouts.retain(|one| one.state() == PayoutState::Proposed);
    }
    let genesis = &holder.site().service.gateway().facts.genesis;
    let lines = |open: &OpenDecision| {
        decisions::lines(
            &open.decision.clone().unwrap_or_default(),
            &facts.rules,
            genesis,
        )
    };
    let machines = machines(&holder, &facts).await?;
    let needs = html! {
        @for alert in status.alerts.iter().map(|alert| html! { p class="fault alert" { (alert) } }) {
            @if !machines.0.contains(&alert.0) { (alert) }
        }
        @for pause in &facts.rules.paused { (paused(pause, &holder, &facts.open)) }
        @for payout in &payouts { (payout_to_approve(payout, &holder)) }
        @for open in &facts.open { (decision(open, &holder, &lines(open))) }
        (together::contracts::to_sign(&holder).await?)
        (machines)
        (pick_list::past_their_date(&holder).await?)
        (members::needs(&holder, &facts).await?)
        (webhooks::needs(&holder).await?)
        (partners::needs(&facts)) (programs::needs(&holder, &facts)) (addons::needs(&holder, &facts))
    };
    let code = field(query.unwrap_or_default().as_bytes(), "code");
    let main = html! {
        h1 { (TITLE) }
        (navigation(&holder, "/desk"))
        @if needs.0.is_empty() { p id="calm" { "Nothing needs you now." } }
        (needs)
        (lightning::debts(&holder, &facts))
        // By the first release's rules, an id that is taken would get the new key.
        @if holder.is("operator") && status.rules > 0 {
            (register(&holder.shared, code.as_deref()))
            (stop(&facts.rules))
        }
    };
    Ok(holder.page(TITLE, &main))
}

/// What needs the holder at the machines that they look after.
async fn machines(holder: &Holder, facts: &Facts) -> Result<Markup, Refusal> {
    let uncertain = holder
        .ask(rows(), |to, it| to.list_uncertain(it))
        .await?
        .vends;
    let permissions = [SlotRestock::ACTION, VendResolve::ACTION].map(|action| action.permission);
    let views = holder
        .own_machines(&permissions, holder.caller.is_officer())
        .await?;
    let own = |action| {
        let all = views
            .iter()
            .filter_map(|view| Some((view.machine.as_ref()?, view)));
        all.filter(move |(machine, _)| holder.may(action, &machine.site, facts))
    };
    let slots = own(SlotRestock::ACTION).flat_map(|(_, view)| &view.slots);
    let empty: Vec<&Slot> = slots.filter(|slot| slot.stock + slot.held == 0).collect();
    Ok(html! {
        @for (machine, _) in own(VendResolve::ACTION) {
            @for vend in uncertain.iter().filter(|vend| vend.machine_id == machine.id) { (uncertain_vend(vend)) }
        }
        (lightning::losses(holder, facts, &|id| own(VendResolve::ACTION).any(|(machine, _)| machine.id == id)))
        @for (machine, view) in own(SlotRestock::ACTION) {
            @if !view.not_sellable.is_empty() {
                section {
                    h2 { @if let Some(door) = &view.door { (door.name) " takes no orders" } @else { "Machine " (machine.id) " does not sell" } }
                    p { (view.not_sellable) }
                }
            }
            @for words in view.condition.iter().flat_map(cash::needs) { p class="fault alert" { (machine.id) ": " (words) } }
        }
        @if !empty.is_empty() { (to_fill(&empty)) }
    })
}

fn paused(pause: &FederationPaused, holder: &Holder, open: &[OpenDecision]) -> Markup {
    let part = decisions::part(pause.part());
    let mut kinds = open
        .iter()
        .filter_map(|one| one.decision.as_ref()?.kind.as_ref());
    let is_proposed = kinds.any(|kind| matches!(kind, Kind::Resume(it) if it.part == pause.part));
    let resume =
        json!({"kind": {"resume": {"part": part}}, "expires_at_ms": when::in_days(PROPOSAL_DAYS)});
    html! {
        section id={"paused-" (part)} {
            h2 { "All " (part) " are paused" }
            p { (pause.by) ": " (pause.reason) }
            p class="quiet" { "More than half of the operators let them go on." }
            @if holder.is("operator") && !is_proposed {
                (form::button("decision.propose", &json!({"decision": resume}), "Propose to go on"))
            }
        }
    }
}

fn uncertain_vend(vend: &Vend) -> Markup {
    let resolve = |outcome: &str, reason: &str, word: &str| {
        let body = json!({"vend_id": vend.id, "outcome": outcome, "reason": reason});
        form::button("vend.resolve", &body, word)
    };
    html! {
        section {
            h2 { "Did it come out?" }
            p {
                "Machine " (vend.machine_id) ", slot " (vend.slot) ", "
                (cash::price(vend)) ". " (vend.reason) " Look into the machine."
                @if vend.is_paid_in_cash() { " If it did not, the cash is handed back by you." }
                @if vend.returned_sats > 0 { " The buyer has the money back: this is for the stock." }
            }
            div class="acts" {
                (resolve("Dispensed", "seen at the machine", "It came out"))
                (resolve("Credited", "it is still in the machine", "It did not"))
            }
        }
    }
}

fn payout_to_approve(payout: &Payout, holder: &Holder) -> Markup {
    let txid = payout
        .versions
        .last()
        .map(|version| hex::encode(&version.txid));
    let decided = payout.approvals.iter().chain(&payout.rejections);
    let decides =
        holder.is("copayer") && !decided.clone().any(|one| one.member_id == holder.member.id);
    html! {
        section {
            h2 { "Pay out " (money::sats(payout.amount_sats)) "?" }
            p { (payout.creator) " proposes: " (payout.purpose) }
            ul class="rows" {
                @for one in &payout.recipients {
                    li {
                        span class="what" { code { (one.address) } }
                        span { (money::sats(one.amount_sats)) }
                    }
                }
            }
            p class="quiet" { "It waits for " (payout.awaits) "." }
            @if decides {
                div class="acts" {
                    (form::button("payout.approve", &json!({"payout_id": payout.id, "txid": txid}), "Approve"))
                    (form::signed("payout.reject", &json!({"payout_id": payout.id}), &html! {
                        (form::text("Or say why not", "reason"))
                        button class="act third" { "Reject" }
                    }))
                }
                p class="quiet" { "Then sign it: " code { "dctrl payout sign " (payout.id) } }
            }
        }
    }
}

fn decision(open: &OpenDecision, holder: &Holder, lines: &[String]) -> Markup {
    let decision = open.decision.clone().unwrap_or_default();
    let approved = open
        .approvals
        .iter()
        .any(|one| one.member_id == holder.member.id);
    let approved_by: Vec<&str> = open
        .approvals
        .iter()
        .map(|one| one.member_id.as_str())
        .collect();
    let body = json!({"decision_id": open.id});
    html! {
        section {
            h2 { "To decide" }
            ul class="rows" { @for line in lines { li { span class="what" { (line) } } } }
            p {
                @if !decision.reason.is_empty() { "“" (decision.reason) "” " }
                "Approved by " (approved_by.join(", ")) "."
            }
            @if holder.is("operator") && open.effective_at_ms == 0 {
                div class="acts" {
                    @if approved { (form::button("decision.withdraw", &body, "Take back")) }
                    @else { (form::button("decision.approve", &body, "Approve")) }
                }
            }
        }
    }
}

fn to_fill(slots: &[&Slot]) -> Markup {
    html! {
        section {
            h2 { "To fill" }
            ul class="rows" {
                @for slot in slots {
                    li {
                        span class="what" {
                            "Machine " (slot.machine_id) ", slot " (slot.slot) ": " (slot.product_id)
                        }
                        (form::signed(
                            "slot.restock",
                            &json!({"machine_id": slot.machine_id, "slot": slot.slot}),
                            &html! {
                                (form::number("Put in", "added"))
                                button class="act second" { "Filled" }
                            },
                        ))
                    }
                }
            }
        }
    }
}

/// Somebody new, by the code that their browser shows.
fn register(shared: &Shared, code: Option<&str>) -> Markup {
    let knock = code.and_then(|code| shared.knocks.find(code));
    html! {
        section {
            h2 { "A new member" }
            @if let Some(knock) = knock {
                p { "Their browser shows " strong { (key_code::of(&knock.key)) } "." }
                (form::signed_then(
                    "member.set",
                    &json!({"member": {
                        "key": hex::encode(knock.key), "roles": ["member"], "status": "Active",
                    }}),
                    "/desk",
                    &html! {
                        (form::id("Id, such as bob: a-z, 0-9 and -", "member.id"))
                        (form::text("Name", "member.name"))
                        div class="acts" { button class="act" id="register" { "Make them a member" } }
                    },
                ))
            } @else {
                p class="quiet" { "They open " code { "/me" } " on their phone and ask for a code." }
                @if code.is_some_and(|code| !code.is_empty()) {
                    p class="fault" role="status" { "No browser shows this code. It is good for 15 minutes." }
                }
                form method="get" action="/desk" {
                    (form::text("The code that it shows", "code"))
                    div class="acts" { button class="act second" id="find" { "Go on" } }
                }
            }
        }
    }
}

fn stop(rules: &FederationRules) -> Markup {
    let runs = |part: &FederationPart| !rules.paused.iter().any(|one| one.part() == *part);
    let parts = [
        FederationPart::Sales,
        FederationPart::Payouts,
        FederationPart::SignIns,
    ];
    html! {
        @for part in parts.into_iter().filter(runs) {
            @let name = decisions::part(part);
            details {
                summary id={"switch-" (name)} { "Stop all " (name) }
                p class="quiet" {
                    "You can do this alone. To go on takes more than half of the operators."
                }
                (form::signed("federation.pause", &json!({"part": name}), &html! {
                    (form::text("Why", "reason"))
                    div class="acts" { button class="act second" id={"stop-" (name)} { "Stop all " (name) } }
                }))
            }
        }
    }
}
