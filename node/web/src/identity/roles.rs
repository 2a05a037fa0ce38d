//! The admin page for a site's roles and open invitations.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::{Permission, ROLES, is_admin_role},
    v1::{InvitationCancel, MemberId, OfferDecline, Refusal, SiteGrant},
};
use dctrl_ui::{components::form, features::offer, table::Table, text};
use maud::{Markup, html};
use serde_json::json;

use super::join::granted_role;
use crate::{
    admin::{Admin, parts, people::People},
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms::{self, Choices},
    signing::Plan,
};

register! {
    member("/desk/people", ANY, get(page)).help("club/roles").under("/desk/settings")
        .setting(20, || t!("common-people-and-roles"), || t!("settings-who-is-treasurer-or"),
            |_| true);
    member("/desk/do/hand-over", ANY, composed(hand_over));
    rare_action::<v1::SiteLeave>(40);
}

/// What each role allows.
pub(crate) fn explanation() -> String {
    t!("roles-treasurer-sees-all-members")
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let people = admin.people().await?;
    let choices = Choices {
        members: admin.picker(&people, &[]),
        ..admin.choices()
    };
    let grants = admin.can(Permission::People);
    let mut table = Table::new(&[t!("common-name"), t!("common-roles"), String::new()]);
    for one in people.all().filter(|one| !one.offices().is_empty()) {
        let change = admin.form::<SiteGrant>(
            json!({"site_id": admin.site_id, "member_id": one.id, "roles": one.roles}),
        );
        let change = change.note(explanation()).fields(&["roles"], &choices);
        let offices = one
            .roles
            .iter()
            .filter(|role| is_admin_role(role))
            .map(|role| (role.clone(), text::name_of("choice", role)));
        let others = choices.members.without(&one.id);
        let fields = html! {
            label { (t!("common-role")) (forms::select("role", &Vec::from_iter(offices), "", false, true)) }
            label { (t!("roles-hand-it-to")) (others.select("to", "", true, true)) }
        };
        let name = &one.name;
        let hand_over = admin
            .composed::<SiteGrant>("hand-over", json!({}))
            .hidden("from", &one.id)
            .with(&fields);
        let hand_over = hand_over.note(t!("roles-loses-role-and-all", name = name));
        let buttons = html! {
            @if grants {
                (hand_over.dialog(&t!("roles-hand-over"), &t!("roles-hand-over-role-of", name = name), &t!("roles-hand-over")))
                (change.dialog(&t!("common-change-roles"), &t!("common-roles-of-name", name = name), &t!("common-save")))
            }
        };
        table.row([
            people.cell(&one.id),
            one.offices().join(", ").into(),
            parts::buttons_cell(&buttons),
        ]);
    }
    let offices = ROLES
        .iter()
        .rev()
        .filter(|(role, _)| is_admin_role(role))
        .map(|(role, _)| ((*role).to_owned(), text::name_of("choice", role)));
    let fields = html! {
        label { (t!("common-member")) (choices.members.select("to", "", true, true)) }
        label { (t!("common-role")) (forms::select("role", &Vec::from_iter(offices), "treasurer", false, true)) }
    };
    let give = admin
        .composed::<SiteGrant>("hand-over", json!({}))
        .note(explanation())
        .with(&fields)
        .main();
    let buttons = html! { @if grants { (give.dialog(&t!("roles-give-role"), &t!("roles-give-role"), &t!("common-save"))) } };
    let content = html! {
        (super::review::notice(&admin).await?)
        (parts::card(&t!("roles-who-has-role"), &buttons, &parts::table_or(&table, &t!("roles-nobody-has-role-here"))))
        (invitations(&admin, &people).await?)
    };
    Ok(admin.show(&t!("common-people-and-roles"), &html! {}, &content))
}

/// `POST /desk/do/hand-over`. It gives a `role` `to` a member, and takes it `from` another, if the
/// form names one.
async fn hand_over(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (people, role) = (admin.people().await?, posted.text("role").to_owned());
    let find = |field| people.all().find(|one| one.id == *posted.text(field));
    let to = find("to").ok_or_else(|| invalid(t!("roles-choose-member")))?;
    let grant = |member_id: &MemberId, roles: &[String], keeps: bool| {
        let mut roles: Vec<String> = roles.iter().filter(|it| **it != role).cloned().collect();
        roles.extend(
            keeps
                .then(|| role.clone())
                .or(roles.is_empty().then(|| "member".to_owned())),
        );
        SiteGrant {
            site_id: admin.site_id.clone(),
            member_id: member_id.clone(),
            roles,
        }
    };
    let mut plan = Plan::of(&grant(&to.id, &to.roles, true));
    if let Some(from) = find("from") {
        plan.add(&grant(&from.id, &from.roles, false)).needs_all = true;
    }
    let mut done = t!(
        "roles-is-now",
        name = to.name,
        role = text::name_of("role-in-sentence", &role)
    );
    if !to.view.has_key {
        done = format!("{done} {}", t!("roles-they-cannot-sign-in"));
    }
    Ok(plan.saying(done))
}

async fn invitations(admin: &Admin, people: &People) -> Result<Markup, Refusal> {
    let records = admin.records_with_sites(&["invitation", "offer"]).await?;
    let mut table = Table::new(&[
        t!("common-for"),
        t!("common-details"),
        t!("roles-ends"),
        String::new(),
    ]);
    for one in records
        .offers
        .iter()
        .filter(|one| one.site_id == admin.site_id && !one.accepted)
    {
        let withdraw =
            admin.form::<OfferDecline>(json!({"offer_id": one.id, "member_id": one.member_id}));
        let terms = t!(
            "roles-waits-for-their-consent",
            terms = offer::terms(&people.names, one)
        );
        table.row([
            people.names.of(&one.member_id).into(),
            terms.into(),
            admin.time_cell(one.expires_at_ms),
            parts::buttons_cell(&withdraw.inline(&t!("common-take-back"))),
        ]);
    }
    for issued in records.invitations.iter().filter(|one| !one.cancelled) {
        let it = issued.invitation.clone().unwrap_or_default();
        if it.site_id == admin.site_id && issued.used < it.uses && now_ms() < it.expires_at_ms {
            let whom = match it.member_id.is_empty() {
                true => t!(
                    "roles-whoever-has-link-of",
                    used = issued.used,
                    uses = it.uses
                ),
                false => people.names.of(&it.member_id).to_owned(),
            };
            let cancel = admin.form::<InvitationCancel>(json!({"invitation_id": issued.id}));
            table.row([
                whom.into(),
                t!("roles-invited-as", role = granted_role(&it)).into(),
                admin.time_cell(it.expires_at_ms),
                parts::buttons_cell(&cancel.inline(&t!("common-take-back"))),
            ]);
        }
    }
    let create = new_invitation(admin);
    Ok(parts::card(
        &t!("roles-open-invitations"),
        &create,
        &parts::table_or(&table, &t!("roles-there-are-none")),
    ))
}

fn new_invitation(admin: &Admin) -> Markup {
    let roles = [
        "member",
        "guest",
        "restocker",
        "staff",
        "treasurer",
        "operator",
    ]
    .into_iter();
    // A club's members apply on its public page, or are added with a plan.
    let is_offered = |role: &&str| *role != "member" || admin.club().is_none();
    let roles = roles
        .filter(is_offered)
        .filter(|role| admin.can(Permission::People) || !is_admin_role(role));
    let roles: Vec<_> = roles
        .map(|role| (role.to_owned(), text::name_of("choice", role)))
        .collect();
    let days = [
        ("7", t!("roles-week")),
        ("1", t!("roles-day")),
        ("30", t!("roles-month")),
        ("365", t!("roles-year")),
    ]
    .map(|(days, words)| (days.to_owned(), words));
    let title = t!("roles-create-invitation-link");
    forms::dialog(&title, "second", &title, &title, |cancel| {
        html! {
            form method="get" action="/desk/invite" {
                @if admin.club().is_some() { p { (t!("roles-this-is-for-guests")) } }
                (form::hidden("site", &admin.site_id))
                @if !admin.site_id.is_empty() { label { (t!("common-role")) (forms::select("role", &roles, "", false, false)) } }
                label { (t!("roles-how-many-people")) input name="uses" type="number" min="1" max="1000" value="1" required; }
                label { (t!("roles-works-for")) (forms::select("days", &days, "", false, false)) }
                div class="acts" { (cancel) button class="act" { (t!("common-continue")) } }
            }
        }
    })
}
