//! The card about a member's plan and status, with the steps that change them.

use dctrl_import::matching::group_ids;
use dctrl_proto::{
    site::Permission,
    v1::{Membership, MembershipEnd, MembershipSet, Refusal, Standing},
};
use dctrl_ui::{format::date, text::recorded};
use maud::{Markup, html};
use serde_json::json;

use super::Profile;
use crate::{
    admin::{Admin, parts},
    club::dues::price,
    common::{error::changed_meanwhile, posted_form::PostedForm},
    forms,
    signing::Plan,
};

register! { member("/desk/do/terms", composed(save_terms)); }

pub(super) async fn card(admin: &Admin, profile: &Profile) -> Result<Markup, Refusal> {
    let (names, one) = (
        &profile.names,
        profile.person.view.membership.clone().unwrap_or_default(),
    );
    let terms = one.terms.clone().unwrap_or_default();
    let plan = admin.club().and_then(|club| club.plan(&terms.plan_id));
    let family: Vec<&str> = one.family.iter().map(|id| names.of(id)).collect();
    let is_member = profile.person.view.membership.is_some();
    let facts = [
        (
            t!("common-plan"),
            plan.map(|plan| format!("{}, {}", plan.name, price(admin, plan)))
                .unwrap_or_default(),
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
    let manages = admin.can(Permission::People);
    let issuer = admin.issuer(&one.site_id).await.unwrap_or_default();
    let content = html! {
        p id="standing" {
            @if is_member { (names.in_sentence(&recorded(&one.cause))) " " (recorded(&one.paused)) } @else { (t!("membership-they-have-role-here")) }
        }
        (parts::facts(&facts))
        @if issuer.club.can_debit(&issuer.invoicing) && !profile.person.view.details.iter().any(|it| it.has_mandate()) {
            p { a href={"/me/papers/mandate/" (profile.person.id)} download { (t!("membership-direct-debit-mandate-to")) } }
        }
        @if manages && is_member { div class="acts" { (endings(admin, profile, &one)) } }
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
        status if status.runs() => form
            .note(t!("common-change-holds-from-next-invoice"))
            .dialog(
                &t!("common-change-plan"),
                &t!("membership-plan-of", name = name),
                &t!("common-save"),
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
    }
    Ok(Plan::of(&set))
}

fn endings(admin: &Admin, profile: &Profile, one: &Membership) -> Markup {
    let (id, name) = (&profile.person.id, &profile.person.name);
    let end = |ban, withdraw| {
        admin.form::<MembershipEnd>(json!({"member_id": id, "ban": ban, "withdraw": withdraw}))
    };

    html! {
        @if one.standing() == Standing::Applied {
            (end(false, false).grave(t!("membership-they-can-apply-again")).dialog(&t!("membership-decline"), &t!("membership-decline-application-of", name = name), &t!("membership-decline")))
        } @else if one.standing().runs() && one.club_notice {
            (end(false, true).inline(&t!("membership-take-back-notice")))
        } @else if one.standing().runs() {
            (end(false, false).grave(t!("membership-membership-ends-with-present"))
                .dialog(&t!("membership-end-membership"), &t!("membership-end-membership-of", name = name), &t!("membership-give-notice")))
        }
        @if one.standing() != Standing::Banned {
            (end(true, false).grave(ban_consequences(admin, profile)).dialog(&t!("membership-ban"), &t!("membership-ban-question", name = name), &t!("membership-ban")))
        }
    }
}

fn ban_consequences(admin: &Admin, profile: &Profile) -> String {
    let (offices, mut all) = (
        profile.person.offices().join(", "),
        vec![t!("membership-membership-ends-today-and")],
    );
    if !offices.is_empty() {
        all.push(match profile.protocol_version {
            ..2 => t!("membership-they-keep-this-role", offices = offices),
            _ => t!("membership-they-lose-this-role", offices = offices),
        });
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
