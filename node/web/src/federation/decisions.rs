//! The admin cards for proposing and approving decisions, and for pausing and resuming services.

use dctrl_proto::v1::{
    DecisionApprove, DecisionPropose, DecisionWithdraw, FederationPart, FederationPause,
    FederationPaused, LightningNode, OpenDecision, decision::Kind,
};
use dctrl_ui::features::{decisions, names::Names};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::{error::invalid, posted_form::PostedForm},
    common::{records::Records, time},
    forms,
    forms::Choices,
    identity::recovery,
    signing::Plan,
};
use dctrl_proto::v1::{Decision, MemberChange, Refusal};

/// For how many days a proposal from these pages can be approved.
pub(crate) const PROPOSAL_DAYS: u64 = 7;

register! { member("/desk/do/federation-role", ANY, composed(change_role)); }

/// The button that proposes a decision of one kind, such as `release`.
pub(crate) fn propose(admin: &Admin, kind: &str, title: &str, choices: &Choices) -> Markup {
    propose_with(admin, kind, &json!({}), title, choices)
}

/// The form that proposes a node's terms for Lightning payments, with the current ones filled in.
pub(crate) async fn propose_lightning(
    admin: &Admin,
    node: &str,
    now: Option<&LightningNode>,
) -> Result<Markup, Refusal> {
    let sites = Some(&admin.site_id).filter(|id| !id.is_empty());
    let terms = match now {
        Some(it) => {
            json!({"node": node, "operator_id": it.operator_id, "sites": it.sites, "debt_sats_max": it.debt_sats_max})
        }
        None => {
            json!({"node": node, "operator_id": admin.member.id, "sites": Vec::from_iter(sites)})
        }
    };
    let mut choices = Choices {
        nodes: vec![(node.to_owned(), node.to_owned())],
        members: vec![(admin.member.id.to_string(), admin.name().to_string())].into(),
        ..admin.choices()
    };
    // A machine may stand at a site that has no record, and the present terms may name anybody's.
    let machines = admin
        .machines("")
        .await?
        .into_iter()
        .filter_map(|view| view.machine);
    let present = now.into_iter().flat_map(|it| it.sites.clone());
    for id in machines.map(|machine| machine.site).chain(present) {
        if choices.sites.iter().all(|(known, _)| known != id.as_str()) {
            choices
                .sites
                .push((id.to_string(), admin.own.name_of(&id).to_string()));
        }
    }
    Ok(propose_with(
        admin,
        "lightning",
        &json!({"kind": {"lightning": terms}}),
        &t!("lightning-propose-limit"),
        &choices,
    ))
}

fn propose_with(
    admin: &Admin,
    kind: &str,
    decision: &serde_json::Value,
    title: &str,
    choices: &Choices,
) -> Markup {
    let mut body = json!({"decision": decision});
    body["decision"]["expires_at_ms"] = json!(time::in_days(PROPOSAL_DAYS));
    let form = admin.form::<DecisionPropose>(body);
    let form = form.note(t!("decisions-it-takes-effect-when"));
    form.fields(
        &[&format!("decision.kind.{kind}."), "decision.reason"],
        choices,
    )
    .dialog(title, title, &t!("common-propose"))
}

pub(super) fn proposals(admin: &Admin, choices: &Choices) -> Markup {
    let kinds = [
        (
            "site",
            t!("decisions-make-one-operator-only"),
            t!("decisions-assign-site"),
        ),
        (
            "release",
            t!("decisions-end-members-roles-suspension"),
            t!("decisions-release-member"),
        ),
        (
            "lightning",
            t!("decisions-let-node-take-lightning"),
            t!("decisions-set-up-lightning"),
        ),
    ];
    let has_wallet = admin.site().has_wallet();
    let pausable = Choices {
        left_out: if has_wallet { &[] } else { &["Payouts"] },
        ..Choices::default()
    };
    let pause = admin
        .form::<FederationPause>(json!({}))
        .grave(t!("decisions-you-can-do-this"));
    let rows = html! {
        div class="list" {
            (parts::row(&t!("decisions-make-somebody-operator-copayer"), "", &role_form(admin, choices)))
            @if !has_wallet { (parts::row(&t!("decisions-take-payments-into-wallet"), "", &parts::link(&t!("decisions-add-shared-wallet"), "/desk/wallet"))) }
            @for (kind, text, title) in kinds.iter().filter(|(kind, ..)| has_wallet || *kind != "lightning") { (parts::row(text, "", &propose(admin, kind, title, choices))) }
            (parts::row(&t!("decisions-stop-all-sales-payouts"), "", &pause.fields(&[""], &pausable).titled()))
        }
    };
    parts::card(&t!("decisions-propose-decision"), &html! {}, &rows)
}

fn role_form(admin: &Admin, choices: &Choices) -> Markup {
    let roles = ["operator", "copayer", "auditor", "staff"]
        .into_iter()
        .filter(|role| *role != "copayer" || admin.site().has_wallet());
    let roles: Vec<_> = roles
        .map(|role| (role.to_owned(), dctrl_ui::text::name_of("role", role)))
        .collect();
    let changes = [
        ("give".to_owned(), t!("decisions-give-them-this-role")),
        ("take".to_owned(), t!("decisions-take-this-role-away")),
    ];
    let fields = html! {
        label { (t!("common-member")) (choices.members.select("member", "", true, true)) }
        label { (t!("common-role")) (forms::select("role", &roles, "", true, true)) }
        label { (t!("decisions-kind-of-change")) small { (t!("decisions-their-other-roles-stay")) } (forms::select("change", &changes, "", false, true)) }
        (forms::inputs("Decision", &["reason"], &json!({}), choices))
        @if admin.site().has_wallet() { (dctrl_ui::components::form::switch(&t!("decisions-do-it-even-if"), "anyway", false)) }
    };
    let (title, form) = (
        t!("decisions-change-federation-roles"),
        admin.composed::<DecisionPropose>("federation-role", json!({})),
    );
    form.note(t!("decisions-it-takes-effect-when"))
        .with(&fields)
        .dialog(&title, &title, &t!("common-propose"))
}

/// `POST /desk/do/federation-role`. It proposes to give or take one role, and keeps the others.
async fn change_role(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (people, role) = (admin.federation_people().await?, posted.text("role"));
    let person = people.all().find(|one| one.id == *posted.text("member"));
    let person = person.ok_or_else(|| invalid(t!("roles-choose-member")))?;
    let mut roles: Vec<String> = person
        .roles
        .iter()
        .filter(|it| *it != role)
        .cloned()
        .collect();
    match posted.text("change") {
        "give" => roles.push(role.to_owned()),
        _ if roles.is_empty() => roles.push("member".to_owned()),
        _ => {}
    }
    let change = MemberChange {
        member_id: person.id.clone(),
        roles,
        ..MemberChange::default()
    };
    let (rules, genesis) = (
        admin.records(&["rules"]).await?.rules,
        &admin.site().service.gateway().identity.genesis,
    );
    if let Some(warning) = dctrl_ui::features::wallet::shortage(&rules, genesis, Some(&change))
        .filter(|_| posted.text("anyway").is_empty())
    {
        return Err(invalid(warning));
    }
    let decision = Decision {
        kind: Some(Kind::Member(change)),
        expires_at_ms: time::in_days(PROPOSAL_DAYS),
        ..Decision::default()
    };
    Ok(Plan::of(&DecisionPropose {
        decision: Some(forms::read("Decision", &posted, &decision)?),
    }))
}

pub(super) fn paused(
    admin: &Admin,
    pause: &FederationPaused,
    records: &Records,
    names: &Names,
) -> Markup {
    let title = match pause.part() {
        FederationPart::Sales => t!("decisions-all-sales-are-paused"),
        FederationPart::Payouts => t!("decisions-all-payouts-are-paused"),
        FederationPart::SignIns => t!("decisions-all-sign-ins-are"),
        FederationPart::Unspecified => t!("decisions-all-things-are-paused"),
    };
    let mut kinds = records
        .open
        .iter()
        .filter_map(|one| one.decision.as_ref()?.kind.as_ref());
    let is_proposed = kinds.any(|kind| matches!(kind, Kind::Resume(it) if it.part == pause.part));
    let resume = json!({"decision": {"kind": {"resume": {"part": pause.part()}}, "expires_at_ms": time::in_days(PROPOSAL_DAYS)}});
    let buttons = html! { @if admin.is("operator") && !is_proposed { (admin.form::<DecisionPropose>(resume).inline(&t!("decisions-propose-to-resume"))) } };
    parts::card(
        &title,
        &buttons,
        &html! { p { (names.of(&pause.by)) ": " (pause.reason) } },
    )
}

pub(super) fn open(admin: &Admin, open: &OpenDecision, records: &Records, names: &Names) -> Markup {
    let decision = open.decision.clone().unwrap_or_default();
    let mut lines = decisions::lines_with_names(
        &decision,
        &records.rules,
        &admin.site().service.gateway().identity.genesis,
        names,
    );
    if let Some(it) = recovery::recovery(open) {
        lines = vec![t!(
            "decisions-is-to-get-full",
            name = names.of(&it.member_id),
            code = recovery::code(open)
        )];
    }
    let dispute = html! { @if let Some(warning) = decisions::dispute(open) { p class="fault" { (warning) } } };
    let approvals: Vec<&str> = open
        .approvals
        .iter()
        .map(|one| names.of(&one.member_id))
        .collect();
    let body = json!({"decision_id": open.id});
    let buttons = html! {
        @if admin.is("operator") && open.effective_at_ms == 0 {
            @if open.approvals.iter().any(|one| one.member_id == admin.member.id) {
                (admin.form::<DecisionWithdraw>(body).inline(&t!("common-take-back")))
            } @else {
                @if recovery::recovery(open).is_some_and(|it| it.member_id == open.proposed_by) {
                    (admin.form::<DecisionWithdraw>(body.clone()).inline(&t!("membership-decline")))
                }
                (admin.form::<DecisionApprove>(body).with(&dispute).note(lines.join("; ")).main().dialog(&t!("common-approve"), &t!("decisions-approve-this-decision"), &t!("common-approve")))
            }
        }
    };
    let content = html! {
        (dispute)
        ul class="rows" { @for line in &lines { li { span class="what" { (line) } } } }
        (parts::facts(&[
            (t!("decisions-reason"), decision.reason.clone()),
            (t!("decisions-approved-by"), approvals.join(", ")),
            match open.effective_at_ms {
                0 => (t!("decisions-expires"), admin.time(decision.expires_at_ms)),
                at_ms => (t!("decisions-takes-effect"), admin.time(at_ms)),
            },
        ]))
    };
    parts::card(
        &decisions::title(open, names.of(&open.proposed_by)),
        &buttons,
        &content,
    )
}
