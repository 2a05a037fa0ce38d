//! The page that somebody sees who is not signed in, with all ways to sign in.

use std::sync::Arc;

use axum::{
    Extension,
    body::Bytes,
    extract::State,
    http::{HeaderMap, Uri, header},
    response::Response,
};
use dctrl_http::Client;
use dctrl_proto::{
    passkey::{self, Assertion},
    v1::{MemberId, PasskeySignIn, Refusal, RefusalCode},
};
use dctrl_ui::components::form;
use maud::{Markup, html};

use super::by_email;
use crate::{
    AppState, Site,
    common::{
        json::{self, Problem},
        language,
    },
    identity::pairing,
    sso,
};

register! {
    public("/sign-in/passkey", NONE, post(with_passkey));
    public("/sign-in/lost", NONE, get(lost)).help("members/lost-phone");
}

/// Stands in for the page at `uri`. `key` is the browser's own, once its script has shown that.
pub(crate) fn page(app: &AppState, uri: &Uri, key: Option<&[u8; 32]>) -> Response {
    let (site, title) = (&app.site, t!("common-sign-in"));
    let here = uri.path_and_query().map_or("/me", |it| it.as_str());
    let main = html! {
        div class="narrow" data-anonymous[key.is_none()] {
            h1 { (title) }
            (sso::consent::hint(app, uri))
            @if let Some(code) = key.and_then(|key| pairing::code_section(app, key)) { (code) } @else { span data-still {} }
            @if site.can_use_passkeys() { (passkey_button(here, "act")) }
            (by_email::form(site, here))
            div class="acts" {
                (password_link(site, here))
                a class="act third" href="/sign-in/lost" { (t!("options-i-have-lost-my")) }
            }
            (pairing::ask_for_code())
            details class="needs-script" { summary { (t!("keys-use-key-file")) } (key_file_form(here)) }
            @if site.vault.is_none() { noscript { p { (t!("pairing-this-node-has-no")) } } }
            p { a href="/" { (t!("options-not-member-yet")) } }
            (language::links(here))
        }
    };
    site.page_with_key(&title, &main)
}

/// Leads to the page for passwords, and from there to the page `then`.
pub(crate) fn password_link(site: &Site, then: &str) -> Markup {
    html! { @if site.vault.is_some() { a class="act third" id="password" href=(super::password_path(then)) { (t!("options-use-password")) } } }
}

/// The script has a passkey admit the browser's key, and goes to the page `then`.
pub(crate) fn passkey_button(then: &str, class: &str) -> Markup {
    html! {
        form class="acts needs-script" {
            (form::hidden("_passkey", "")) (form::hidden(form::THEN, super::own_page(then)))
            button class=(class) { (t!("options-use-passkey")) }
        }
    }
}

impl Site {
    /// Browsers refuse passkeys at an IP address, and with a certificate that they do not trust.
    /// A loopback address stands for `localhost`, where they work.
    pub(crate) fn can_use_passkeys(&self) -> bool {
        let url = self
            .url
            .as_ref()
            .and_then(|it| it.parse::<Uri>().ok())
            .unwrap_or_default();
        let address = url
            .host()
            .unwrap_or_default()
            .trim_matches(['[', ']'])
            .parse::<std::net::IpAddr>();
        !self.server.is_self_signed() && address.ok().is_none_or(|it| it.is_loopback())
    }
}

/// The script reads the file, and has its key add the browser's. The file is not uploaded.
pub(crate) fn key_file_form(then: &str) -> Markup {
    html! {
        form method="post" action=(crate::signing::PATH) data-with-key-file {
            (form::hidden(form::ACTION, "key.add"))
            (form::hidden(form::BODY, "{}"))
            (form::hidden(form::THEN, super::own_page(then)))
            @for name in [form::STAMP, "key.key", "proof"] { (form::hidden(name, "")) }
            (key_file_input())
        }
    }
}

pub(crate) fn key_file_input() -> Markup {
    html! {
        label { (t!("keys-key-file")) input type="file" required; }
        div class="acts" { button class="act second" { (t!("keys-open-key-file")) } }
    }
}

/// Refuses a key that was revoked. The page's script then makes a new one.
pub(super) async fn require_unused(
    site: &Site,
    key: &[u8],
    member_id: &MemberId,
) -> Result<(), Refusal> {
    if site
        .service
        .is_former_key(key.to_vec(), member_id.clone())
        .await?
    {
        let message = "This key has been used before. Make a new one.";
        return Err(Refusal::rule(RefusalCode::Exists, "key.former", message));
    }
    Ok(())
}

/// Whether we serve pages at this origin. A server can have more names than the one in `web.url`,
/// but another port of that name is somebody else's.
fn is_our_origin(assertion: &Assertion, url: &str, host_header: &str) -> bool {
    let (origin, own) = (&assertion.origin, passkey::origin_of(url));
    let asked = |scheme| passkey::origin_of(&format!("{scheme}://{host_header}"));
    if passkey::is_local(&assertion.rp_id) {
        let plain = |origin: &str| origin.replace("127.0.0.1", "localhost");
        return [own, asked("http"), asked("https")]
            .iter()
            .any(|it| plain(it) == plain(origin));
    }
    *origin == own
        || (*origin == asked("https") && passkey::secure_host(&own) != Some(&assertion.rp_id))
}

/// `POST /sign-in/passkey`. Only the node knows its origins, and the ledger checks the rest.
async fn with_passkey(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Response, Problem> {
    let mut sign_in: PasskeySignIn = json::read(&body)?;
    let host = headers.get(header::HOST).and_then(|it| it.to_str().ok());
    let url = app.site.url.as_deref().unwrap_or_default();
    let assertion = sign_in
        .assertion()
        .filter(|it| is_our_origin(it, url, host.unwrap_or_default()));
    sign_in.origin = assertion.ok_or_else(passkey::unknown)?.origin;
    require_unused(&app.site, &sign_in.key, &sign_in.member_id).await?;
    let response = json::answer(app.site.submit_as_node(&sign_in).await)?;
    Ok(sso::again::note(&app.site, client, &sign_in.key, response))
}

async fn lost(State(app): State<Arc<AppState>>) -> Response {
    let (site, title) = (&app.site, t!("options-lost-your-phone"));
    let main = html! {
        div class="narrow" {
            h1 data-still { (title) }
            @if site.can_use_passkeys() {
                section {
                    h2 { (t!("options-if-you-have-passkey")) }
                    p { (t!("options-it-gives-this-device")) }
                    (passkey_button("/me/account", "act second"))
                }
            }
            section class="needs-script" { h2 { (t!("keys-use-key-file")) } (key_file_form("/me/account")) }
            @if site.has_mail {
                section {
                    h2 { (t!("options-if-club-has-your")) }
                    p { (t!("options-link-lets-you-buy")) }
                    (by_email::form(site, super::full_rights::PATH))
                }
            }
            section {
                h2 { (t!("options-if-you-have-neither")) }
                p { (t!("options-ask-your-clubs-staff")) }
            }
            (language::links("/sign-in/lost"))
        }
    };
    site.page_with_key(&title, &main)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_passkey_counts_only_on_a_page_of_this_node() {
        for (origin, host_header, is_ours) in [
            ("https://club.example", "127.0.0.1:7004", true),
            ("https://pi.local", "pi.local", true),
            ("http://localhost:9000", "localhost:9000", true),
            ("http://localhost:9001", "localhost:9000", false),
            ("https://other.example", "club.example", false),
            ("https://club.example:8443", "club.example:8443", false),
        ] {
            let assertion = Assertion {
                challenge: String::new(),
                origin: origin.to_owned(),
                rp_id: passkey::secure_host(origin).unwrap().to_owned(),
                sign_count: 0,
            };
            assert_eq!(
                is_our_origin(&assertion, "https://Club.example:443/", host_header),
                is_ours,
                "{origin}"
            );
        }
    }
}
