//! The admin sections for approving decisions, and for pausing and resuming services.

use dctrl_proto::v1::{
    FederationPart, FederationPaused, FederationRules, OpenDecision, decision::Kind,
};
use dctrl_ui::{components::form, features::decisions};
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::CurrentUser, time};

/// For how many days a proposal from this page can be approved.
pub(crate) const PROPOSAL_DAYS: u64 = 7;

pub(crate) fn paused(
    pause: &FederationPaused,
    user: &CurrentUser,
    open: &[OpenDecision],
) -> Markup {
    let part = decisions::part(pause.part());
    let mut kinds = open
        .iter()
        .filter_map(|one| one.decision.as_ref()?.kind.as_ref());
    let is_proposed = kinds.any(|kind| matches!(kind, Kind::Resume(it) if it.part == pause.part));
    let resume =
        json!({"kind": {"resume": {"part": part}}, "expires_at_ms": time::in_days(PROPOSAL_DAYS)});
    html! {
        section id={"paused-" (part)} {
            h2 { "All " (part) " are paused" }
            p { (pause.by) ": " (pause.reason) }
            p class="quiet" { "More than half of the operators let them go on." }
            @if user.is("operator") && !is_proposed {
                (form::button("decision.propose", &json!({"decision": resume}), "Propose to go on"))
            }
        }
    }
}

pub(crate) fn decision(open: &OpenDecision, user: &CurrentUser, rules: &FederationRules) -> Markup {
    let decision = open.decision.clone().unwrap_or_default();
    let genesis = &user.site().service.gateway().identity.genesis;
    let lines = decisions::lines(&decision, rules, genesis);
    let approved = open
        .approvals
        .iter()
        .any(|one| one.member_id == user.member.id);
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
            @if user.is("operator") && open.effective_at_ms == 0 {
                div class="acts" {
                    @if approved { (form::button("decision.withdraw", &body, "Take back")) }
                    @else { (form::button("decision.approve", &body, "Approve")) }
                }
            }
        }
    }
}

/// The form that proposes to free a member from a site.
pub(crate) fn release() -> Markup {
    let body = json!({"decision": {"expires_at_ms": time::in_days(PROPOSAL_DAYS)}});
    html! {
        details {
            summary { "Release a member from a site" }
            p class="quiet" {
                "Their roles, suspension and membership there end, and open invoices are waived. "
                "More than half of the operators have to approve."
            }
            (form::signed("decision.propose", &body, &html! {
                (form::id("Member id", "decision.kind.release.member_id"))
                (form::id("Site id", "decision.kind.release.site_id"))
                (form::note("Id of their new home, if any", "decision.kind.release.home_site_id"))
                (form::text("Why", "decision.reason"))
                div class="acts" { button class="act second" id="propose-release" { "Propose" } }
            }))
        }
    }
}

pub(crate) fn stop(rules: &FederationRules) -> Markup {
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
