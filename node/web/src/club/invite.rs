//! Invites members who cannot sign in yet, each by an email with a link of their own.

use dctrl_auth::invitation;
use dctrl_proto::v1::{Invitation, InvitationMake, Refusal};
use dctrl_ui::{components::form, text::Language};
use dctrl_vault::sign_in::{AccountEmail, EmailReason};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin,
        people::{People, Person},
    },
    common::{error::invalid, posted_form::PostedForm, time},
    forms::Form,
    signing::Plan,
};

/// For how many days the links work.
const DAYS: u64 = 30;

register! { member("/desk/do/invite", ANY, composed(send)); }

pub(super) fn can_be_invited(one: &Person) -> bool {
    one.status().runs()
        && !one.view.has_key
        // A guardian would keep the full rights that an invitation gives.
        && one.view.details.iter().any(|it| !it.mail.is_empty())
        && !one.view.is_mail_unconfirmed
        && !one.view.is_mail_in_doubt
}

/// The form that invites these people, or everybody who can be invited if there are none.
pub(super) fn form(admin: &Admin, people: &[&Person]) -> Form {
    let ids = html! { @for one in people { (form::hidden("member", &one.id)) } };
    admin
        .composed::<InvitationMake>("invite", json!({}))
        .with(&ids)
}

/// The button that invites everybody who has never signed in.
pub(super) fn all(admin: &Admin, people: &People) -> Markup {
    let new = people
        .all()
        .filter(|one| !one.view.has_key && one.status().runs());
    let (with, without): (Vec<_>, Vec<_>) = new.partition(|one| can_be_invited(one));
    let (count, without) = (with.len(), without.len());
    let mut note = t!(
        "invite-members-have-never-signed",
        count = count,
        days = DAYS
    );
    if without > 0 {
        note = format!(
            "{note} {}",
            t!("invite-more-have-no-email", count = without)
        );
    }
    html! {
        @if count > 0 { (form(admin, &[]).note(note).dialog(&t!("invite-invite-all"), &t!("invite-invite-all-to-sign"), &t!("invite-send-invitations"))) }
    }
}

fn wording(name: &str, club: &str, link: String) -> EmailReason {
    let paragraphs = [
        t!("invite-hello", name = name),
        t!("invite-you-can-now-sign", club = club),
        link,
        t!("invite-link-works-once-for", days = DAYS),
    ];
    EmailReason::Written {
        subject: t!("invite-your-invitation-to-sign", club = club),
        text: paragraphs.join("\n\n").into(),
        is_urgent: false,
    }
}

async fn send(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    admin.site().require_mail()?;
    admin.require_custodian()?;
    let (people, chosen) = (admin.people().await?, posted.all("member"));
    let is_chosen = |one: &&Person| chosen.is_empty() || chosen.contains(&one.id.as_str());
    let invited: Vec<&Person> = people
        .all()
        .filter(is_chosen)
        .filter(|one| can_be_invited(one))
        .collect();
    if invited.is_empty() {
        return Err(invalid(t!("invite-nobody-can-be-invited")));
    }
    let page = admin
        .club_reply(&admin.site_id)
        .await?
        .page
        .unwrap_or_default();
    let language = Language::find(&page.language).unwrap_or_else(Language::current);
    let (mut plan, club) = (Plan::default(), admin.site_name());
    for one in &invited {
        let occasion = format!(
            "{} {} {}",
            admin.member.id,
            posted.text(form::STAMP),
            one.id
        );
        let code = invitation::code(&admin.site().identity, occasion.as_bytes());
        let invitation = Invitation {
            key: invitation::key(&code)?.public_key().to_vec(),
            site_id: admin.site_id.clone(),
            roles: vec!["member".to_owned()],
            uses: 1,
            expires_at_ms: time::in_days(DAYS),
            member_id: one.id.clone(),
            operator: false,
        };
        let own = one
            .view
            .details
            .as_ref()
            .and_then(|it| Language::find(&it.language));
        let reason = own
            .unwrap_or(language)
            .apply(|| wording(&one.name, club, format!("{}/join/{code}", admin.origin)));
        let step = plan.add(&InvitationMake {
            invitation: Some(invitation),
        });
        step.label.clone_from(&one.name);
        step.email = Some(AccountEmail {
            to: one.email().to_owned(),
            member_id: one.id.to_string(),
            reason,
        });
    }
    plan.progress = (invited.len() > 1).then(|| t!("invite-sending-invitations"));
    Ok(plan.saying(t!("invite-invitations-are-on-way", count = invited.len())))
}
