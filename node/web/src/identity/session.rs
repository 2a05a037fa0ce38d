//! Keeps password sessions in cookies.
//!
//! Handlers see a session's token in the same header as the token of a browser's own key. A token
//! that is about to expire is renewed on the way.

use std::{sync::Arc, time::Duration};

use axum::{
    Extension,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, Method, header, request::Parts},
    middleware::Next,
    response::{IntoResponse, Response},
};
use dctrl_auth::token;
use dctrl_host::clock;
use dctrl_http::Client;
use dctrl_proto::v1::{KeyRevoke, RefusalCode};
use dctrl_vault::{
    Secret,
    sign_in::{SESSION_LIFE, Tokens},
};
use maud::{Markup, html};

use super::everyday;
use crate::{
    AppState, Site,
    common::{
        current_user::CurrentUser,
        error::ErrorPage,
        posted_form::{PostedForm, require_same_origin},
        response::redirect,
    },
};

const TOKEN: &str = "dctrl-token";
const REFRESH: &str = "dctrl-refresh";
/// A token with less time left is renewed.
const LEFT_MIN: Duration = Duration::from_secs(3 * 60);

register! { public("/sign-out", NONE, post(sign_out)); }

/// The refresh token, attached to every request that belongs to a session.
#[derive(Clone)]
pub(crate) struct Session(pub(crate) Secret);

/// The cookies of one browser.
#[derive(Clone, Copy)]
pub(crate) struct CookieJar {
    /// True except for a browser on this computer, which may do without TLS.
    is_secure: bool,
    /// The browser is on this computer or behind a tunnel, and no proxy has taken its TLS off.
    is_direct: bool,
}

impl CookieJar {
    pub(crate) fn of(site: &Site, client: Client) -> Self {
        let has_tls = site
            .url
            .as_ref()
            .is_some_and(|url| url.starts_with("https:"));
        Self {
            is_secure: has_tls || client.0.is_some(),
            is_direct: client.0.is_none() && site.server.has_https(),
        }
    }

    pub(crate) fn of_request(site: &Site, request: &Parts) -> Self {
        Self::of(
            site,
            request
                .extensions
                .get::<Client>()
                .copied()
                .unwrap_or_default(),
        )
    }

    /// Adds the prefix that keeps other hosts in the domain from setting the cookie.
    fn name(self, name: &str) -> String {
        format!("{}{name}", if self.is_secure { "__Host-" } else { "" })
    }

    pub(crate) fn get(self, headers: &HeaderMap, name: &str) -> Option<Secret> {
        let name = self.name(name) + "=";
        let all = headers.get_all(header::COOKIE).iter();
        let mut all = all.flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
        let value = all.find_map(|one| one.trim_ascii().strip_prefix(name.as_bytes()))?;
        Some(String::from_utf8_lossy(value).into())
    }

    /// Sets a cookie, or removes it if `value` is `None`.
    pub(crate) fn set(self, response: &mut Response, name: &str, value: Option<&Secret>) {
        let (value, life) = value.map_or(("", 0), |value| (value.expose(), SESSION_LIFE));
        self.set_for(response, name, value, life);
    }

    /// Sets a cookie for `life` seconds.
    pub(crate) fn set_for(self, response: &mut Response, name: &str, value: &str, life: u64) {
        let secure = if self.is_secure { "; Secure" } else { "" };
        let line = format!(
            "{}={value}; Path=/; Max-Age={life}; HttpOnly; SameSite=Lax{secure}",
            self.name(name)
        );
        if let Ok(line) = HeaderValue::try_from(line) {
            response.headers_mut().append(header::SET_COOKIE, line);
        }
    }

    /// Reads a cookie that a script has set. Scripts add the prefix whenever the page has TLS.
    pub(crate) fn get_of_script(self, headers: &HeaderMap, name: &str) -> Option<Secret> {
        let plain = Self {
            is_secure: self.is_secure && !self.is_direct,
            ..self
        };
        Self {
            is_secure: true,
            ..self
        }
        .get(headers, name)
        .or_else(|| plain.get(headers, name))
    }

    /// The refresh token of the browser's session.
    pub(crate) fn session(self, headers: &HeaderMap) -> Option<Secret> {
        self.get(headers, REFRESH)
    }

    /// Stores a session in the browser, or removes it if `tokens` is `None`.
    pub(crate) fn set_session(self, mut response: Response, tokens: Option<&Tokens>) -> Response {
        self.set(&mut response, TOKEN, tokens.map(|tokens| &tokens.token));
        self.set(&mut response, REFRESH, tokens.map(|tokens| &tokens.refresh));
        response
    }
}

/// The middleware of all member routes. It turns session cookies into a bearer token.
pub(crate) async fn authenticate(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    request: Request,
    next: Next,
) -> Response {
    let (site, headers) = (&app.site, request.headers());
    if let (&Method::POST, Err(refusal)) = (request.method(), require_same_origin(headers)) {
        return ErrorPage::from(refusal).into_response();
    }
    let jar = CookieJar::of(site, client);
    let Some(refresh) = jar
        .session(headers)
        .filter(|_| !headers.contains_key(header::AUTHORIZATION))
    else {
        return next.run(request).await;
    };
    let lasts = |presented: &Secret| {
        token::owner(presented.expose(), site.cluster(), clock::now() + LEFT_MIN)
            .is_ok_and(|it| it.terms.browser)
    };
    if let Some(token) = jar.get(headers, TOKEN).filter(lasts) {
        return next.run(with_token(request, &token, refresh)).await;
    }
    match site.sign_in(move |it| it.refresh(&refresh, true)).await {
        Ok(tokens) => {
            let request = with_token(request, &tokens.token, tokens.refresh.clone());
            jar.set_session(next.run(request).await, Some(&tokens))
        }
        Err(refusal) if refusal.code() == RefusalCode::Unauth => {
            jar.set_session(next.run(request).await, None)
        }
        // The session resumes when the vault is back. A browser's own key works meanwhile.
        Err(_) => next.run(request).await,
    }
}

fn with_token(mut request: Request, token: &Secret, refresh: Secret) -> Request {
    if let Ok(token) = HeaderValue::from_str(token.expose()) {
        request.headers_mut().insert(header::AUTHORIZATION, token);
        request.extensions_mut().insert(Session(refresh));
    }
    request
}

/// `POST /sign-out`. The cookies are removed even if the vault fails.
async fn sign_out(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    _: PostedForm,
) -> Response {
    let jar = CookieJar::of(&app.site, client);
    let mut outcome = Ok(());
    if let Some(refresh) = jar.session(&headers) {
        outcome = app.site.sign_in(move |it| it.sign_out(&refresh)).await;
    }
    if let Some(key) = everyday::key_of(jar, &headers) {
        let revoke = KeyRevoke {
            key: key.public_key().to_vec(),
            force: false,
        };
        outcome = outcome.and(app.site.submit_as(&key, &revoke).await.map(drop));
    }
    let mut page = match outcome {
        Err(refusal) if refusal.code() == RefusalCode::Unavailable => {
            ErrorPage::from(refusal).into_response()
        }
        _ => redirect("/me"),
    };
    everyday::forget(jar, &mut page);
    jar.set_session(page, None)
}

/// Names the browser and its system from a fixed list, so that no untrusted text is stored.
pub(crate) fn device(headers: &HeaderMap) -> String {
    let agent = headers
        .get(header::USER_AGENT)
        .and_then(|it| it.to_str().ok())
        .unwrap_or_default();
    let first = |names: &[&'static str]| names.iter().copied().find(|name| agent.contains(name));
    let program = first(&["Firefox", "Chrome", "Safari"]).unwrap_or("a program");
    match first(&["Android", "iPhone", "iPad", "Windows", "Mac", "Linux"]) {
        Some(system) => format!("{program} on {system}"),
        None => program.to_owned(),
    }
}

/// The sign-out button for a user for whom this node signs.
/// A browser with its own key signs out on the account page.
pub(crate) fn sign_out_button(user: &CurrentUser) -> Markup {
    html! {
        @if !user.has_own_key() {
            form class="acts" method="post" action="/sign-out" {
                button class="act second" id="sign-out" { (t!("keys-sign-out")) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn over_tls_only_a_cookie_of_this_very_host_counts() {
        let jar = CookieJar {
            is_secure: true,
            is_direct: false,
        };
        let line =
            HeaderValue::from_bytes("x=ü; dctrl-token=planted; __Host-dctrl-token=own".as_bytes());
        let headers = HeaderMap::from_iter([(header::COOKIE, line.unwrap())]);
        assert_eq!(jar.get(&headers, TOKEN).unwrap().expose(), "own");
        let mut response = redirect("/");
        jar.set(&mut response, TOKEN, Some(&"new".into()));
        let set = response.headers()[header::SET_COOKIE].to_str().unwrap();
        assert!(
            set.starts_with("__Host-dctrl-token=new;")
                && set.ends_with("HttpOnly; SameSite=Lax; Secure")
        );
    }
}
