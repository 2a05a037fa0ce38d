//! Lets a member confirm their email address, so that applications can trust it.
//!
//! Members can type any address into their details. A link counts only in a browser in which that
//! member is signed in, so the address's real owner cannot confirm it for them by accident.

use axum::{Extension, extract::Path, http::HeaderMap, response::Response};
use dctrl_host::clock::now_ms;
use dctrl_http::Client;
use dctrl_proto::{
    member_key::LINK_MS,
    sso::secret_digest,
    v1::{MemberId, Refusal, SsoConfirm},
};
use dctrl_ui::components::form;
use dctrl_vault::sign_in::{AccountEmail, EmailReason};
use dctrl_workers::sso::{Email, Provider};
use maud::{Markup, html};

use super::consent::WAITING;
use crate::{
    Site,
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
        response::redirect,
    },
    identity::{session::CookieJar, sign_in::by_email::contacts, ticket},
    my_pages::ACCOUNT,
    signing,
};

const PATH: &str = "/me/confirm-email";
const REQUEST: &str = "request";
/// Has a digest of the address for which this browser has asked for a sign-in link.
const ASKED: &str = "dctrl-asked";

register! {
    member(PATH, DEVICE, post(send)).under(ACCOUNT);
    member("/me/confirm-email/{ticket}", DEVICE, get(page).post(accept)).help("members/applications");
}

fn provider(site: &Site) -> Result<&Provider, Refusal> {
    site.sso
        .as_deref()
        .ok_or_else(|| not_found(t!("sso-not-here")))
}

/// Explains why an application gets no address. `request_id` names the sign-in to go on with.
pub(super) fn offer(user: &CurrentUser, email: &Email, request_id: &str) -> Markup {
    html! {
        @if email.address.is_empty() {
            p class="notice" { (t!("sso-no-email")) }
        } @else if user.site().has_mail {
            form method="post" action=(PATH) {
                (form::hidden(REQUEST, request_id))
                p class="notice" { (t!("sso-email-unconfirmed", address = email.address)) }
                div class="acts" { button class="act" { (t!("sso-send-confirmation")) } }
            }
        } @else {
            p class="notice" { (t!("sso-email-cannot-be-confirmed")) }
        }
    }
}

/// The same on the account page, for an address that has changed.
pub(super) async fn status(user: &CurrentUser) -> Markup {
    let email = async { provider(user.site())?.email_of(&user.member.id).await }.await;
    let is_open = |it: &Email| !it.is_confirmed && !it.address.is_empty() && user.site().has_mail;
    html! { @if let Some(email) = email.ok().filter(is_open) { (offer(user, &email, "")) } }
}

/// A link opens only for this member, and only while they have this address.
fn purpose(user: &CurrentUser, email: &Email) -> String {
    format!("{PATH}/{}/{}", user.member.id, hex::encode(&email.digest))
}

async fn send(
    user: CurrentUser,
    Extension(client): Extension<Client>,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let (site, provider) = (user.site(), provider(user.site())?);
    site.provider(&provider.club_of(&user.member.id))?;
    let email = provider.email_of(&user.member.id).await?;
    if email.address.is_empty() {
        return Err(invalid(t!("sso-no-email")).into());
    }
    user.app.email_limits.take(client, &email.address)?;
    let is_id = |it: &&str| it.len() == 32 && it.bytes().all(|byte| byte.is_ascii_hexdigit());
    let request_id = Some(posted.text(REQUEST)).filter(is_id).unwrap_or_default();
    let link = ticket::seal(
        &site.identity,
        &purpose(&user, &email),
        &(now_ms(), request_id),
    );
    let url = format!("{}{PATH}/{link}", site.url.as_deref().unwrap_or_default());
    let reason = EmailReason::Written {
        subject: t!("sso-confirm-subject", site = site.name()),
        text: [t!("sso-confirm-text"), url, t!("by-email-if-you-did-not")]
            .join("\n\n")
            .into(),
        is_urgent: true,
    };
    let title = t!("application-check-your-email");
    let main = html! { div class="narrow" { h1 data-still { (title) } p id="sent" { (t!("sso-confirm-sent", address = email.address)) } } };
    let (to, member_id) = (email.address, user.member.id.to_string());
    site.send_email(AccountEmail {
        to,
        member_id,
        reason,
    })
    .await?;
    Ok(user.site().page(&title, &main))
}

/// The address that a link confirms, and the page to show afterwards.
async fn read(user: &CurrentUser, link: &str) -> Result<(Email, String), Refusal> {
    let email = provider(user.site())?.email_of(&user.member.id).await?;
    let opened = ticket::open::<(u64, String)>(&user.site().identity, &purpose(user, &email), link);
    let (_, id) = (opened.filter(|it| now_ms() < it.0 + LINK_MS))
        .ok_or_else(|| not_found(t!("sso-confirm-link-wrong")))?;
    Ok(match user.app.sign_on_requests.get_of_anybody(&id) {
        Some(_) => (email, format!("{WAITING}{id}")),
        None => (email, ACCOUNT.to_owned()),
    })
}

async fn page(user: CurrentUser, Path(link): Path<String>) -> Result<Response, ErrorPage> {
    let ((email, _), title) = (read(&user, &link).await?, t!("sso-confirm-title"));
    let main = html! {
        form class="narrow" method="post" {
            h1 data-still { (title) }
            p { (t!("sso-confirm-question", address = email.address)) }
            div class="acts" { button class="act" { (t!("sso-confirm")) } }
        }
    };
    Ok(user.page(&title, &main))
}

async fn accept(
    user: CurrentUser,
    Path(link): Path<String>,
    _: PostedForm,
) -> Result<Response, ErrorPage> {
    let (email, then) = read(&user, &link).await?;
    confirm(
        user.site(),
        &user.member.id,
        email,
        user.everyday_key.is_some(),
    )
    .await?;
    signing::say(&user, t!("sso-confirmed"));
    Ok(redirect(&then))
}

/// Refuses an address that another member has confirmed, because an application would take the two
/// for one person. Somebody who types another member's address also gets that member to open links
/// that sign in as them, so a device that was signed in `by_link` cannot confirm such an address.
async fn confirm(
    site: &Site,
    member_id: &MemberId,
    email: Email,
    by_link: bool,
) -> Result<(), Refusal> {
    let (provider, others) = (provider(site)?, contacts(site, email.address).await?);
    let is_rival = |id: &MemberId| {
        id != member_id
            && provider.club_of(id) == provider.club_of(member_id)
            && (provider.has_confirmed(id) || (by_link && email.is_self_entered))
    };
    if others.iter().any(|it| is_rival(&it.member_id)) {
        return Err(invalid(t!("sso-email-shared")));
    }
    let confirm = SsoConfirm {
        member_id: member_id.clone(),
        address_digest: email.digest,
    };
    site.submit_as_node(&confirm).await.map(drop)
}

fn digest(address: &str) -> String {
    hex::encode(secret_digest(&address.trim().to_lowercase()))
}

/// Notes that this browser has asked for a sign-in link on its way to an application.
pub(crate) fn note_request(jar: CookieJar, response: &mut Response, address: &str, then: &str) {
    if then.starts_with(WAITING) {
        jar.set_for(response, ASKED, &digest(address), LINK_MS / 1000);
    }
}

/// Saves the member a second email, if they open that link in the same browser.
pub(crate) async fn link_opened(
    site: &Site,
    jar: CookieJar,
    headers: &HeaderMap,
    member_id: &MemberId,
    address: &str,
) {
    let has_asked = jar
        .get(headers, ASKED)
        .is_some_and(|it| it.expose() == digest(address));
    if let Some(provider) = site.sso.as_ref().filter(|_| has_asked)
        && let Ok(email) = provider.email_of(member_id).await
        && (email.address == address && !email.is_confirmed)
    {
        // If this fails, the next page offers a link of its own.
        drop(confirm(site, member_id, email, true).await);
    }
}
