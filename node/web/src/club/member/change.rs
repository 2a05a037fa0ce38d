//! Changes one membership from a chosen day: its plan, its household, a pause or its end.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{
        MemberId, Membership, MembershipChange, MembershipEnd, MembershipPause, PlanChange, Refusal,
    },
};
use dctrl_ui::{features::dues, format::date};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::Profile;
use crate::{
    admin::{Admin, parts},
    club::preview::{self, Draft},
    common::{
        error::{ErrorPage, not_found},
        posted_form::PostedForm,
    },
    forms,
};

register! { member("/desk/members/{member}/{change}", ANY, get(page)); }

/// One kind of change, with the values that have been typed or else the suggested ones.
struct Request {
    title: String,
    /// Explains the form, and then what was chosen.
    note: String,
    summary: String,
    paths: Vec<&'static str>,
    values: Value,
    message: &'static str,
    draft: Result<Draft, Refusal>,
    /// Whose membership changes.
    member_id: MemberId,
}

/// The action with the values from the address. If one cannot be read, the suggestion stays.
fn typed<P>(admin: &Admin, suggested: P, member_id: &MemberId) -> (P, Request)
where
    P: dctrl_proto::action::Payload + serde::Serialize + serde::de::DeserializeOwned,
{
    let read = forms::read(
        P::ACTION.payload,
        &PostedForm::of_query(&admin.params),
        &suggested,
    );
    let draft = read.as_ref().map(Draft::of).map_err(Refusal::clone);
    let action = read.unwrap_or(suggested);
    let request = Request {
        title: String::new(),
        note: String::new(),
        summary: String::new(),
        paths: Vec::new(),
        values: json!(action),
        message: P::ACTION.payload,
        draft,
        member_id: member_id.clone(),
    };
    (action, request)
}

fn plan(admin: &Admin, one: &Membership) -> Request {
    let from = Day::parse(&one.next_on)
        .unwrap_or_default()
        .max(admin.today());
    let change = PlanChange {
        from_on: from.to_string(),
        payer_id: MemberId::NONE,
        ..one.terms_on(from).as_change()
    };
    let suggested = MembershipChange {
        member_id: one.member_id.clone(),
        change: Some(change),
    };
    let (action, mut request) = typed(admin, suggested, &one.member_id);
    let (club, change) = (
        admin.club().cloned().unwrap_or_default(),
        action.change.unwrap_or_default(),
    );
    let mut paths = vec![
        "change.plan_id",
        "change.from_on",
        "change.reduction_percent",
    ];
    paths.extend(
        (change.chosen_amount > 0 || club.plans.iter().any(|it| it.is_minimum))
            .then_some("change.chosen_amount"),
    );
    if change.chosen_amount == 0 {
        request.values["change"]["chosen_amount"].take();
    }
    let summary = club
        .plan(&change.plan_id)
        .map(|it| dues::plan(&club, it))
        .unwrap_or_default();
    Request {
        title: t!("common-change-plan"),
        note: t!("change-plan-note"),
        summary,
        paths,
        ..request
    }
}

fn household(admin: &Admin, one: &Membership, name: &str) -> Request {
    let change = PlanChange {
        from_on: admin.today().to_string(),
        payer_id: one.member_id.clone(),
        ..PlanChange::default()
    };
    let (action, request) = typed(
        admin,
        MembershipChange {
            member_id: MemberId::NONE,
            change: Some(change),
        },
        &one.member_id,
    );
    let from = date::day(&action.change.unwrap_or_default().from_on);
    Request {
        title: t!("change-household"),
        note: t!("change-household-note", name = name),
        summary: t!("member-event-household", from = from, other = name),
        paths: vec!["member_id", "change.from_on"],
        member_id: action.member_id,
        ..request
    }
}

fn request(admin: &Admin, profile: &Profile, kind: &str) -> Option<Request> {
    let one = profile.person.view.membership.as_ref()?;
    let (id, member_id) = (&one.member_id, one.member_id.clone());
    Some(match kind {
        "plan" => plan(admin, one),
        "household" => household(admin, one, &profile.person.name),
        "pause" => Request {
            title: t!("change-pause"),
            note: t!("change-pause-note"),
            paths: vec!["pause."],
            ..typed::<MembershipPause>(
                admin,
                MembershipPause {
                    member_id,
                    pause: one.pause.clone(),
                },
                id,
            )
            .1
        },
        "resume" => Request {
            title: t!("change-resume"),
            ..typed(
                admin,
                MembershipPause {
                    member_id,
                    pause: None,
                },
                id,
            )
            .1
        },
        "keep-plan" => Request {
            title: t!("change-keep-plan"),
            ..typed(
                admin,
                MembershipChange {
                    member_id,
                    change: None,
                },
                id,
            )
            .1
        },
        "end" => {
            let plan = admin.club()?.plan(one.plan_id());
            let usual = plan.map(|it| it.period_of(one, admin.today()).end.plus(-1).to_string());
            let last_on = usual.unwrap_or_else(|| profile.reply.earliest_last_on.clone());
            Request {
                title: t!("membership-end-membership"),
                note: t!("change-end-note"),
                paths: vec!["last_on"],
                ..typed(
                    admin,
                    MembershipEnd {
                        member_id,
                        last_on,
                        ..MembershipEnd::default()
                    },
                    id,
                )
                .1
            }
        }
        _ => return None,
    })
}

async fn checked(admin: &Admin, profile: &Profile, request: &Request) -> Result<Markup, Refusal> {
    let draft = request.draft.as_ref().map_err(Refusal::clone)?;
    let (effect, people) = (
        admin.effect(draft, &request.member_id).await?,
        admin.people().await?,
    );
    let (after, name) = (&effect.membership, people.names.of(&request.member_id));
    let has_email = people
        .get(&request.member_id)
        .is_some_and(|it| !it.email().is_empty());
    let family = Vec::from_iter(after.family.iter().map(|id| people.names.of(id)));
    let content = html! {
        @if !request.summary.is_empty() { p { strong { (name) ": " (request.summary) } } }
        @if !after.last_on.is_empty() { p { strong { (t!("member-event-notice", to = date::day(&after.last_on))) } } }
        (preview::invoices(admin, admin.require_club()?, &effect).await?)
        @if !family.is_empty() { p { (t!("change-also-for", names = family.join(", "))) } }
        p { @if has_email { (t!("change-gets-email", name = name)) } @else { (t!("change-gets-no-email", name = name)) } }
    };
    let confirm = draft
        .form(&profile.person.path())
        .inline(&t!("change-confirm"));
    Ok(preview::check(
        &admin.path,
        &admin.params,
        &content,
        &confirm,
    ))
}

async fn page(
    mut admin: Admin,
    Path((id, kind)): Path<(MemberId, String)>,
) -> Result<Response, ErrorPage> {
    let profile = Profile::load(&mut admin, id).await?;
    admin.require(Permission::People)?;
    let (admin, person) = (&admin, &profile.person);
    let request = request(admin, &profile, &kind)
        .ok_or_else(|| not_found(t!("all-actions-there-is-no-such")))?;
    let result = match preview::is_asked(&admin.params) {
        true => checked(admin, &profile, &request).await.map_err(Some),
        false => Err(None),
    };
    let mut choices = admin.choices();
    choices.members = admin
        .picker(&*admin.people().await?, &[&request.member_id])
        .without(&person.id);
    let fields = html! { p { (request.note) } (forms::inputs(request.message, &request.paths, &request.values, &choices)) };
    let content = result.unwrap_or_else(|refusal| preview::ask(refusal.as_ref(), &fields));
    Ok(admin.show_below(
        &request.title,
        &html! { (person.name) },
        &parts::link(&t!("common-cancel"), &person.path()),
        &content,
    ))
}
