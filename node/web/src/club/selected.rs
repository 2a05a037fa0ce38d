//! Does the same to several members who were selected in the list.

use axum::response::Response;
use dctrl_import::matching::group_ids;
use dctrl_proto::v1::{
    InvitationMake, MemberId, MembershipChange, MembershipSet, PlanChange, Refusal,
};
use dctrl_ui::components::form;
use maud::html;
use serde_json::json;

use super::invite;
use crate::{
    admin::{Admin, parts, people::Person},
    common::{error::ErrorPage, posted_form::PostedForm},
    forms::{self, Form},
    signing::Plan,
};

const LIST: &str = "/desk/members";

register! {
    member("/desk/selected", ANY, get(page)).help("club/members").under("/desk/members");
    member("/desk/do/selected", ANY, composed(change));
}

/// `GET /desk/selected`. The query has each `member`, and what to `do`.
async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (people, what) = (admin.people().await?, admin.params.text("do"));
    let is_selected = |one: &&Person| admin.params.pairs().any(|pair| pair == ("member", &one.id));
    let selected = people.all().filter(is_selected);
    let (chosen, skipped): (Vec<&Person>, Vec<&Person>) =
        selected.partition(|one| what != "invite" || invite::can_be_invited(one));
    let target = |name| format!("/desk/do/{name}?site={}", admin.site_id);
    let change = || Form::new::<MembershipSet>(LIST, json!({})).to(target("selected"));
    let (title, form) = match what {
        "invite" => (
            t!("common-invite-to-sign-in"),
            Form::new::<InvitationMake>(LIST, json!({})).to(target("invite")),
        ),
        "plan" => {
            let from = form::day(&t!("change-from-if-other"), "from_on", "");
            let plans = forms::select("plan", &admin.choices().plans, "", false, true);
            (
                t!("common-change-plan"),
                change()
                    .note(t!("selected-new-plan-holds-from"))
                    .with(&html! { label { (t!("common-plan")) (plans) } (from) }),
            )
        }
        _ => (
            t!("common-add-to-group"),
            change().with(&form::text(&t!("selected-group"), "group")),
        ),
    };
    let names = |all: &[&Person]| {
        all.iter()
            .map(|one| one.name.as_str())
            .collect::<Vec<_>>()
            .join(", ")
    };
    let content = html! {
        section {
            @if !skipped.is_empty() { p { (t!("selected-these-have-signed-in", names = names(&skipped))) } }
            @if chosen.is_empty() {
                p { (t!("selected-nobody-is-selected")) }
            } @else {
                p { (t!("selected-members", count = chosen.len(), names = names(&chosen))) }
                (form.with(&html! { @for one in &chosen { (form::hidden("member", &one.id)) } }).main().inline(&title))
            }
        }
    };
    Ok(admin.show(&title, &parts::link(&t!("common-cancel"), LIST), &content))
}

async fn change(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (people, chosen, mut plan) = (admin.people().await?, posted.all("member"), Plan::default());
    for one in people.all().filter(|one| chosen.contains(&one.id.as_str())) {
        let mut terms = one
            .view
            .membership
            .clone()
            .and_then(|it| it.terms)
            .unwrap_or_default();
        match posted.text("plan") {
            "" => {
                terms.groups =
                    group_ids(&[&terms.groups[..], &[posted.text("group").to_owned()]].concat())
            }
            id => (terms.plan_id, terms.payer_id) = (id.to_owned(), MemberId::NONE),
        }
        if !posted.text("from_on").is_empty() {
            let change = PlanChange {
                from_on: posted.text("from_on").to_owned(),
                chosen_amount: 0,
                ..terms.as_change()
            };
            plan.add(&MembershipChange {
                member_id: one.id.clone(),
                change: Some(change),
            })
            .label
            .clone_from(&one.name);
            continue;
        }
        let set = MembershipSet {
            member_id: one.id.clone(),
            site_id: admin.site_id.clone(),
            terms: Some(terms),
            ..MembershipSet::default()
        };
        plan.add(&set).label.clone_from(&one.name);
    }
    plan.progress = Some(t!("selected-changing-members"));
    Ok(plan.saying(t!("selected-changed-members", count = chosen.len())))
}
