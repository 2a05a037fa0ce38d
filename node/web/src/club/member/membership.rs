//! The card about a member's plan and status, with the steps that change them.

use dctrl_import::matching::group_ids;
use dctrl_proto::{
    site::Permission,
    v1::{Membership, MembershipEnd, MembershipSet, MembershipWait, Refusal, Standing},
};
use dctrl_ui::{
    features::{dues, membership},
    format::date,
    text::recorded,
};
use maud::{Markup, html};
use serde_json::json;

use super::Profile;
use crate::{
    admin::{Admin, parts},
    common::{error::changed_meanwhile, posted_form::PostedForm},
    forms,
    signing::Plan,
};

register! { member("/desk/do/terms", ANY, composed(save_terms)); }

pub(super) async fn card(admin: &Admin, profile: &Profile) -> Result<Markup, Refusal> {
    let (names, one) = (
        &profile.names,
        profile.person.view.membership.clone().unwrap_or_default(),
    );
    let terms = one.terms.clone().unwrap_or_default();
    let club = admin.require_club()?;
    let plan = club.plan(&terms.plan_id);
    let family: Vec<&str> = one.family.iter().map(|id| names.of(id)).collect();
    let is_member = profile.person.view.membership.is_some();
    let facts = [
        (
            t!("common-plan"),
            plan.map(|plan| dues::plan(club, plan)).unwrap_or_default(),
        ),
        (
            t!("membership-paid-by"),
            names.of(&terms.payer_id).to_owned(),
        ),
        (t!("membership-also-pays-for"), family.join(", ")),
        (
            t!("membership-reduction"),
            Some(terms.reduction_percent)
                .filter(|it| *it > 0)
                .map(|it| format!("{it} %"))
                .unwrap_or_default(),
        ),
        (
            t!("price-chosen-label"),
            String::from_iter((terms.chosen_amount > 0).then(|| admin.money(terms.chosen_amount))),
        ),
        (t!("membership-groups"), terms.groups.join(", ")),
        (t!("common-member-since"), date::day(&one.joined_on)),
        (t!("membership-last-day"), date::day(&one.last_on)),
        (
            t!("membership-payment-reference"),
            if is_member {
                one.reference()
            } else {
                String::new()
            },
        ),
    ];
    let manages = admin.can(Permission::People) && !one.is_merged();
    let issuer = admin.issuer(&one.site_id).await.unwrap_or_default();
    let content = html! {
        p id="standing" {
            @if is_member { (dues::status(&one).sentence) " " (recorded(&one.paused)) } @else { (t!("membership-they-have-role-here")) }
        }
        @for line in membership::ahead(club, &one) { p { strong { (line) } } }
        (parts::facts(&facts))
        @for id in &one.merged_member_ids { p { a href={"/desk/members/" (id)} { (t!("merge-see-duplicate")) } } }
        @if issuer.club.can_debit(&issuer.invoicing) && !profile.person.view.details.iter().any(|it| it.has_mandate()) {
            p { a href={"/me/papers/mandate/" (profile.person.id)} download { (t!("membership-direct-debit-mandate-to")) } }
        }
        @if manages && is_member { (steps(admin, profile, &one)) }
    };
    let buttons = if manages {
        terms_form(admin, profile, &one).await?
    } else {
        html! {}
    };
    Ok(parts::card(
        &t!("membership-membership"),
        &buttons,
        &content,
    ))
}

async fn terms_form(admin: &Admin, profile: &Profile, one: &Membership) -> Result<Markup, Refusal> {
    if one.standing().runs() {
        return Ok(
            html! { (link(one, &t!("common-change-plan"), "plan")) (link(one, &t!("change-pause"), "pause")) },
        );
    }
    let mut choices = admin.choices();
    let payer_id = one.payer_id();
    choices.members = admin
        .picker(&*admin.people().await?, &[payer_id])
        .without(&profile.person.id);
    let form = admin.composed::<MembershipSet>("terms", json!({"terms": one.terms}));
    let form = form
        .hidden("member", &profile.person.id)
        .hidden("seen", forms::version(&one.terms))
        .fields(&["terms."], &choices);
    let name = &profile.person.name;
    Ok(match one.standing() {
        Standing::Applied => form.main().dialog(
            &t!("membership-accept-application"),
            &t!("membership-accept", name = name),
            &t!("membership-accept-label"),
        ),
        _ => form.main().dialog(
            &t!("membership-start-membership"),
            &t!("membership-plan-of", name = name),
            &t!("membership-start"),
        ),
    })
}

pub(in crate::club) async fn save_terms(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let member_id = posted.text("member").into();
    let view = admin.membership(&member_id, false).await?.view;
    let terms = view.and_then(|view| view.membership?.terms);
    if forms::version(&terms) != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let before = MembershipSet {
        member_id,
        site_id: admin.site_id.clone(),
        terms,
        ..MembershipSet::default()
    };
    let mut set = forms::read("MembershipSet", &posted, &before)?;
    if let Some(terms) = &mut set.terms {
        terms.groups = group_ids(&terms.groups);
        if !terms.payer_id.is_empty() {
            terms.plan_id.clear();
        }
    }
    Ok(Plan::of(&set))
}

/// Leads to the page for one kind of dated change.
fn link(one: &Membership, text: &str, change: &str) -> Markup {
    parts::link(text, &format!("/desk/members/{}/{change}", one.member_id))
}

fn changes(admin: &Admin, profile: &Profile, one: &Membership) -> Markup {
    let groups = admin
        .composed::<MembershipSet>("terms", json!({"terms": one.terms}))
        .hidden("member", &one.member_id)
        .hidden("seen", forms::version(&one.terms))
        .fields(&["terms.groups"], &admin.choices());
    html! {
        @if one.payer_id().is_empty() { (link(one, &t!("change-household"), "household")) }
        (groups.dialog(&t!("change-groups"), &t!("change-groups"), &t!("common-save")))
        (super::merge::link(&profile.person))
    }
}

fn steps(admin: &Admin, profile: &Profile, one: &Membership) -> Markup {
    let (id, name) = (&profile.person.id, &profile.person.name);
    let end = |ban, withdraw| {
        admin.form::<MembershipEnd>(json!({"member_id": id, "ban": ban, "withdraw": withdraw}))
    };

    let runs = one.standing().runs();
    let urgent = html! {
        @if one.standing() == Standing::Applied {
            @if !one.is_waiting { (admin.form::<MembershipWait>(json!({"member_id": id})).inline(&t!("action-membership-wait"))) }
            (end(false, false).grave(t!("membership-they-can-apply-again")).dialog(&t!("membership-decline"), &t!("membership-decline-application-of", name = name), &t!("membership-decline")))
        }
        @if runs && one.club_notice { (end(false, true).inline(&t!("membership-take-back-notice"))) }
        @if one.pause.is_some() { (link(one, &t!("change-resume"), "resume?check=yes")) }
        @if one.next_change.is_some() { (link(one, &t!("change-keep-plan"), "keep-plan?check=yes")) }
    };
    let rare = html! {
        @if runs {
            (changes(admin, profile, one)) (link(one, &t!("membership-end-membership"), "end"))
        }
        @if one.standing() != Standing::Banned {
            (end(true, false).grave(ban_consequences(admin, profile)).dialog(&t!("membership-ban"), &t!("membership-ban-question", name = name), &t!("membership-ban")))
        }
    };
    html! { @if !urgent.0.is_empty() { div class="acts" { (urgent) } } (parts::more(&rare)) }
}

fn ban_consequences(admin: &Admin, profile: &Profile) -> String {
    let (offices, mut all) = (
        profile.person.offices().join(", "),
        vec![t!("membership-membership-ends-today-and")],
    );
    if !offices.is_empty() {
        all.push(t!("membership-they-lose-this-role", offices = offices));
    }
    let count = profile.fobs.iter().filter(|fob| !fob.revoked).count();
    if count > 0 {
        all.push(t!("membership-their-fobs-stop-opening", count = count));
    }
    let balance = profile.tab.balance_sats.0;
    if let Some(worth) = admin.worth(balance, &profile.rates).filter(|_| balance > 0) {
        all.push(t!(
            "membership-their-balance-of-stays",
            amount = admin.money(worth)
        ));
    }
    all.join(" ")
}
