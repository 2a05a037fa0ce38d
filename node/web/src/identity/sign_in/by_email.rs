//! Signs a member in with a link that is sent to their email address.

use std::{
    sync::Arc,
    time::{Duration, Instant},
};

use axum::{
    Extension,
    extract::{Path, State},
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use dctrl_host::clock::now_ms;
use dctrl_http::Client;
use dctrl_proto::{
    member_key::LINK_MS,
    v1::{MemberId, Refusal, RefusalCode},
};
use dctrl_ui::{components::form, text::Language};
use dctrl_vault::{
    Contact,
    sign_in::{AccountEmail, EmailReason},
};
use maud::{Markup, html};
use serde::{Deserialize, Serialize};

use tokio::time::sleep;

use super::{own_page, page};
use crate::{
    AppState, Site,
    common::{current_user::Visitor, error::ErrorPage, language, posted_form::PostedForm},
    identity::{everyday, session::CookieJar, ticket},
    sso,
};

pub(super) const PATH: &str = "/sign-in/email";
const VAULT_WAIT_MAX: Duration = Duration::from_secs(5);

register! {
    public(PATH, NONE, post(request));
    public("/sign-in/email/{ticket}", ANY, get(open).post(accept));
}

/// What a link stands for.
#[derive(Serialize, Deserialize)]
struct Link {
    member_id: MemberId,
    name: String,
    /// The member's own choice; may be empty.
    language: String,
    requested_ms: u64,
    /// Where the link was sent. It works only while that is the member's address.
    address: String,
    then: String,
    /// If that is a guardian's: when the member turns 18.
    until_ms: Option<u64>,
}

/// Asks for an address. The link leads to the page `then`.
pub(crate) fn form(site: &Site, then: &str) -> Markup {
    html! {
        @if site.has_mail {
            form method="post" action=(PATH) {
                (form::hidden(form::THEN, then))
                label { (t!("members-email-address")) input name="address" type="email" autocomplete="email" maxlength="254" required; }
                div class="acts" { button class="act second" { (t!("by-email-email-me-link")) } }
            }
        }
    }
}

/// `POST /sign-in/email`. It answers before the address is looked up, so that neither its words nor
/// its time tell whether that is a member's.
async fn request(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let (address, then) = (
        posted.text("address").trim().to_owned(),
        own_page(posted.text(form::THEN)).to_owned(),
    );
    app.site.require_mail()?;
    app.site.require_unsealed()?;
    app.email_limits.take(client, &address)?;
    let main = html! {
        p id="sent" { (t!("by-email-if-is-members-address", address = address)) }
        p class="quiet" { (t!("by-email-if-nothing-comes-look")) }
        p { a href=(then) { (t!("application-use-another-address")) } }
    };
    let mut response = page(&app.site, &t!("application-check-your-email"), None, &main);
    sso::address::note_request(
        CookieJar::of(&app.site, client),
        &mut response,
        &address,
        &then,
    );
    tokio::spawn(Language::current().scope(async move {
        if let Err(refusal) = send(&app.site, address, &then).await {
            tracing::warn!(%refusal, "a sign-in link was not sent");
        }
    }));
    Ok(response)
}

/// The vault follows the ledger a moment later, and an address may have been saved just now.
async fn wait_for_vault(site: &Site) -> Result<(), Refusal> {
    let (changed, end) = (
        site.service.persons_changed().await?,
        Instant::now() + VAULT_WAIT_MAX,
    );
    let height = || {
        site.vault()
            .map(|vault| vault.ask(|kept, _| Ok(kept.vault.unsealed()?.contacts_height())))
    };
    while height()?.await? < changed && Instant::now() < end {
        sleep(VAULT_WAIT_MAX / 20).await;
    }
    Ok(())
}

/// The members who have this email address.
pub(crate) async fn contacts(site: &Site, address: String) -> Result<Vec<Contact>, Refusal> {
    wait_for_vault(site).await?;
    let (all, mut present) = (
        site.vault()?
            .ask(move |kept, now| kept.vault.unsealed()?.with_address(&address, now))
            .await?,
        Vec::new(),
    );
    for contact in all {
        let id = &contact.member_id;
        if !site.service.is_merged(id.clone()).await?
            && site.service.sends_email_to(id.clone()).await?
        {
            present.push(contact);
        }
    }
    Ok(present)
}

async fn send(site: &Site, address: String, then: &str) -> Result<(), Refusal> {
    let contacts = contacts(site, address).await?;
    for Contact {
        member_id,
        name,
        address,
        language,
        until_ms,
    } in contacts
    {
        let name = if name.is_empty() {
            member_id.to_string()
        } else {
            name
        };
        let chosen = Language::find(&language).unwrap_or_else(Language::current);
        let link = Link {
            member_id,
            name,
            language,
            requested_ms: now_ms(),
            address: address.clone(),
            then: then.to_owned(),
            until_ms,
        };
        let needs_key = site.service.needs_own_key(link.member_id.clone()).await?;
        let reason = chosen.apply(|| {
            if needs_key {
                other_ways(site, &link)
            } else {
                wording(site, &link)
            }
        });
        site.send_email(AccountEmail {
            to: address,
            member_id: link.member_id.into(),
            reason,
        })
        .await?;
    }
    Ok(())
}

fn wording(site: &Site, link: &Link) -> EmailReason {
    let paragraphs = [
        t!("invite-hello", name = link.name),
        t!("by-email-use-this-link-to"),
        format!(
            "{}{PATH}/{}",
            site.url.as_deref().unwrap_or_default(),
            ticket::seal(&site.identity, PATH, link)
        ),
        t!("by-email-if-you-did-not"),
    ];
    EmailReason::Written {
        subject: t!("by-email-your-link-to-sign", site = site.name()),
        text: paragraphs.join("\n\n").into(),
        is_urgent: true,
    }
}

fn other_ways(site: &Site, link: &Link) -> EmailReason {
    let paragraphs = [
        t!("invite-hello", name = link.name),
        t!("by-email-no-link"),
        format!("{}/me", site.url.as_deref().unwrap_or_default()),
        t!("by-email-on-the-server"),
    ];
    EmailReason::Written {
        subject: t!("by-email-how-to-sign-in", site = site.name()),
        text: paragraphs.join("\n\n").into(),
        is_urgent: true,
    }
}

async fn is_valid(site: &Site, link: &Link) -> Result<bool, Refusal> {
    let state = site.service.sign_in_state(link.member_id.clone()).await?;
    if state.is_none_or(|state| link.requested_ms <= state.link_ms) {
        return Ok(false);
    }
    let contacts = contacts(site, link.address.clone()).await?;
    Ok(contacts.iter().any(|it| it.member_id == link.member_id))
}

/// The link, or else the page that offers a new one.
async fn read(site: &Site, text: &str) -> Result<Link, Response> {
    let link: Option<Link> = ticket::open(&site.identity, PATH, text);
    let then = link
        .as_ref()
        .map_or("/me".to_owned(), |link| link.then.clone());
    if let Some(link) = link.filter(|link| now_ms() < link.requested_ms + LINK_MS) {
        let is_valid = is_valid(site, &link).await;
        if is_valid.map_err(|refusal| ErrorPage::from(refusal).into_response())? {
            return Ok(link);
        }
    }
    let refusal = Refusal::rule(
        RefusalCode::Notfound,
        "http.path",
        t!("by-email-this-link-has-been"),
    );
    Err(page(
        site,
        &t!("common-sign-in"),
        Some(&refusal),
        &form(site, &then),
    ))
}

/// Asks before signing in, unless this browser's own key belongs to a member.
pub(super) fn confirmation(site: &Site, visitor: &Visitor, name: &str, then: &str) -> Response {
    let title = t!("common-sign-in");
    let main = html! {
        div class="narrow" {
            h1 data-still { (title) }
            @match visitor {
                Visitor::Member(user) if user.has_own_key() => {
                    p { (t!("by-email-this-browser-is-signed", name = user.name())) }
                    div class="acts" { a class="act" href=(then) { (t!("common-continue")) } }
                }
                _ => form method="post" {
                    p { (t!("by-email-sign-in-as-on", name = name)) }
                    div class="acts" { button class="act" { (title) } }
                },
            }
        }
    };
    site.page_with_key(&title, &main)
}

/// `GET /sign-in/email/{ticket}`. It only asks, because mail scanners open links by themselves.
async fn open(
    State(app): State<Arc<AppState>>,
    Path(ticket): Path<String>,
    visitor: Visitor,
) -> Result<Response, Response> {
    let link = read(&app.site, &ticket).await?;
    let visitor = match sso::again::user_of_link(&visitor, &link.member_id, &link.then) {
        Some(_) => Visitor::Anonymous,
        None => visitor,
    };
    Ok(confirmation(&app.site, &visitor, &link.name, &link.then))
}

async fn accept(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    Path(ticket): Path<String>,
    visitor: Visitor,
    headers: HeaderMap,
    _: PostedForm,
) -> Result<Response, Response> {
    let (site, jar) = (&app.site, CookieJar::of(&app.site, client));
    let link = read(site, &ticket).await?;
    let key = everyday::issue(
        site,
        link.member_id.clone(),
        link.requested_ms,
        link.until_ms,
    )
    .await;
    let key = key.map_err(|refusal| ErrorPage::from(refusal).into_response())?;
    sso::address::link_opened(site, jar, &headers, &link.member_id, &link.address).await;
    if let Some(user) = sso::again::user_of_link(&visitor, &link.member_id, &link.then) {
        let response = sso::again::with_link(user, client, &key, &link.then).await;
        return response.map_err(|refusal| ErrorPage::from(refusal).into_response());
    }
    let mut response = everyday::sign_in(jar, &key, &link.then);
    if let Some(chosen) = Language::find(&link.language) {
        language::keep(jar, &mut response, chosen);
    }
    Ok(response)
}
