//! The cards about a member's fobs, roles and ways to sign in.

use dctrl_proto::{
    site::Permission,
    v1::{Decision, DecisionPropose, KeyRecovery, Refusal, SiteGrant, decision::Kind},
};
use dctrl_ui::{components::form, text};
use maud::{Markup, html};
use serde_json::json;

use super::Profile;
use crate::{
    admin::people::Person,
    admin::{Admin, parts},
    club::{admin_fobs, invite},
    common::{error::invalid, posted_form::PostedForm, time},
    federation::decisions::PROPOSAL_DAYS,
    identity::{pairing::PairingRequest, sign_in::by_staff},
    signing::Plan,
};
use dctrl_proto::v1::{Member, MemberStatus, MemberSuspend, Standing};

register! { member("/desk/do/recover", ANY, composed(recover)); }

pub(super) fn fobs(admin: &Admin, Profile { person, fobs, .. }: &Profile) -> Markup {
    let give = html! {
        @if admin.can(Permission::Invite) { (parts::link(&t!("common-give-out-fob"), &format!("/desk/fobs?site={}&member={}", admin.site_id, person.id))) }
    };
    let content = html! {
        @if fobs.is_empty() { p class="quiet" { (t!("access-they-have-no-fob")) } }
        div class="list" { @for fob in fobs {
            @let (tone, word) = admin_fobs::status_tag(fob);
            (parts::row(&admin_fobs::name(fob), "", &html! { (parts::tag(tone, &word)) (admin_fobs::block(admin, fob, &person.name)) }))
        } }
    };
    parts::card(&t!("menu-fobs"), &give, &content)
}

pub(super) fn roles(admin: &Admin, Profile { person, member, .. }: &Profile) -> Markup {
    if admin.site_id.is_empty() {
        return html! {};
    }
    let form = admin.form::<SiteGrant>(
        json!({"site_id": admin.site_id, "member_id": person.id, "roles": person.roles}),
    );
    let form = form
        .note(crate::identity::roles::explanation())
        .fields(&["roles"], &admin.choices());
    let title = t!("common-roles-of-name", name = person.name);
    let buttons = html! { @if admin.can(Permission::People) { (form.quiet().dialog(&t!("common-change-roles"), &title, &t!("common-save"))) } };
    let roles: Vec<String> = person
        .roles
        .iter()
        .map(|role| text::name_of("choice", role))
        .collect();
    let content = html! {
        p { @if roles.is_empty() { (t!("common-none")) } @else { (roles.join(", ")) } }
        @if admin.can(Permission::People) && person.id != admin.member.id && !person.status().has_ended() {
            (parts::more(&suspension(admin, person, member)))
        }
    };
    parts::card(&t!("common-roles"), &buttons, &content)
}

fn suspension(admin: &Admin, person: &Person, member: &Member) -> Markup {
    let is_suspended =
        member.status() == MemberStatus::Suspended || person.status() == Standing::Suspended;
    let form = admin.form::<MemberSuspend>(json!({"member_id": person.id, "lift": is_suspended}));
    if is_suspended {
        return form.inline(&t!("membership-lift-suspension"));
    }
    form.grave(t!("membership-they-cannot-open-doors")).dialog(
        &t!("membership-suspend"),
        &t!("membership-suspend-question", name = person.name),
        &t!("membership-suspend"),
    )
}

pub(super) fn keys(
    admin: &Admin,
    Profile {
        person,
        member,
        reply,
        ..
    }: &Profile,
) -> Markup {
    let (name, has_key) = (&person.name, person.view.has_key || !member.key.is_empty());
    let link = format!(
        "/desk/invite?role=member&days=30&site={}&member={}",
        admin.site_id, person.id
    );
    let recover = admin
        .composed::<DecisionPropose>("recover", json!({}))
        .hidden("member", &person.id);
    let recover = recover
        .grave(t!(
            "access-do-this-only-in-person",
            name = name,
            id = person.id
        ))
        .with(&form::text(&t!("access-code-on-new-device"), "code"));
    let buttons = html! {
        @if !has_key && admin.can(Permission::People) {
            @if invite::can_be_invited(person) && admin.site().has_mail { (invite::form(admin, &[person]).inline(&t!("access-invite-by-email"))) }
            a class="act third" id="first-key" href=(link) { (t!("access-show-invitation-link")) }
        } @else if has_key && admin.club().is_some() && admin.can(Permission::Invite) && person.offices().is_empty() {
            (by_staff::button(admin, &person.id, name))
        }
        @if has_key && admin.is("operator") {
            (recover.quiet().dialog(&t!("access-lost-all-devices"), &t!("access-let-back-in", name = name), &t!("common-propose")))
        }
    };
    let content = html! {
        p {
            @if has_key { (t!("access-they-sign-in-with", count = member.keys.len() + usize::from(!member.key.is_empty()))) } @else { (t!("access-they-have-never-signed")) }
        }
        @if reply.is_frozen { p class="fault" { (t!("freeze-of-member")) } }
        small { (t!("access-member-id", id = person.id)) }
        @if !buttons.0.is_empty() { div class="acts" { (buttons) } }
    };
    parts::card(&t!("access-signing-in"), &html! {}, &content)
}

pub(in crate::club) async fn recover(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (member_id, code) = (posted.text("member").into(), posted.text("code"));
    let pairing = admin
        .app
        .pairings
        .find(code)
        .or_else(|| PairingRequest::from_long_code(&member_id, code));
    let pairing = pairing.filter(|it| it.member_id == member_id && !it.is_password);
    let pairing = pairing.ok_or_else(|| invalid(t!("access-no-device-shows-this")))?;
    let decision = Decision {
        kind: Some(Kind::Recovery(KeyRecovery {
            member_id,
            key: pairing.key.to_vec(),
        })),
        expires_at_ms: time::in_days(PROPOSAL_DAYS),
        ..Decision::default()
    };
    let done = t!("access-proposed-it-new-device");
    Ok(Plan::of(&DecisionPropose {
        decision: Some(decision),
    })
    .saying(done)
    .then("/desk/federation".to_owned()))
}
