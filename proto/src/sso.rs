//! What the ledger and the pages both need to know about single sign-on.

use ring::digest::{SHA256, digest};

use crate::v1::{MemberId, Person, SiteId, SsoApp, SsoConsent, SsoSession, SsoSettings};
use crate::webhook::check_url;

/// The scopes that an application can ask for.
pub const SCOPES: [&str; 4] = ["openid", "profile", "email", "groups"];

const PREFIX: &str = "member-";

/// The digest under which the ledger knows a client secret, a refresh token or a feed's address.
#[must_use]
pub fn secret_digest(secret: &str) -> Vec<u8> {
    digest(&SHA256, secret.as_bytes()).as_ref().to_vec()
}

/// Stands for a member's present email address at a club, without revealing it. Details that were
/// saved before protocol version 3 have no digest of their address, so any change counts there.
#[must_use]
pub fn address_digest(site_id: &SiteId, person: &Person) -> Option<Vec<u8>> {
    let details = person.details.as_ref().filter(|it| it.has_mail)?;
    let address = match details.mail_digest.is_empty() {
        true => format!("version {}", person.version),
        false => hex::encode(&details.mail_digest),
    };
    Some(secret_digest(&format!(
        "{site_id}/{}/{address}",
        person.member_id
    )))
}

/// What applications call a member, as `sub` and as the user name. Somebody who accepts an invitation
/// chooses their own id, so an id such as `admin` gets a prefix.
#[must_use]
pub fn subject(id: &MemberId) -> String {
    match id.starts_with("m-") {
        true => id.to_string(),
        false => format!("{PREFIX}{id}"),
    }
}

/// The member whom a [`subject`] stands for.
#[must_use]
pub fn member_of(subject: &str) -> MemberId {
    subject.strip_prefix(PREFIX).unwrap_or(subject).into()
}

/// Whether a browser may be sent to this address with a code. Nobody on the way may read it, so it
/// needs TLS unless it stays on the member's own computer.
#[must_use]
pub fn is_safe_redirect(url: &str) -> bool {
    let is_loopback = |rest: &str| {
        let authority = rest.split(['/', '?']).next().unwrap_or_default();
        let host = authority.trim_end_matches(|it: char| it.is_ascii_digit());
        let host = host.strip_suffix(':').unwrap_or(authority);
        ["127.0.0.1", "[::1]", "localhost"].contains(&host)
    };
    check_url(url).is_ok()
        && !url.contains('*')
        && url.strip_prefix("http://").is_none_or(is_loopback)
}

impl SsoApp {
    /// Its settings.
    #[must_use]
    pub fn settings(&self) -> SsoSettings {
        self.settings.clone().unwrap_or_default()
    }

    /// What members call it.
    #[must_use]
    pub fn name(&self) -> &str {
        self.settings.as_ref().map_or("", |it| &it.name)
    }
}

impl SsoSettings {
    /// Whether every member may sign in.
    #[must_use]
    pub fn is_for_all(&self) -> bool {
        self.groups.is_empty() && self.training_ids.is_empty() && self.member_ids.is_empty()
    }
}

impl SsoConsent {
    /// Whether the member has withdrawn it.
    #[must_use]
    pub fn is_withdrawn(&self) -> bool {
        self.scopes.is_empty()
    }

    /// Whether the member has agreed to all of these scopes.
    #[must_use]
    pub fn covers(&self, scopes: &[String]) -> bool {
        !self.is_withdrawn() && scopes.iter().all(|it| self.scopes.contains(it))
    }

    /// The session with this id, unless it has ended.
    #[must_use]
    pub fn session(&self, id: &str) -> Option<&SsoSession> {
        (self.sessions.iter()).find(|it| it.id == id && !it.has_ended())
    }
}

impl SsoSession {
    /// Whether it only waits for its logout to be sent.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.refresh_digest.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_chosen_id_is_the_name_of_an_administrator_or_of_another_member() {
        let ids = ["m-48271935", "admin", "m-admin", "member-admin"].map(MemberId::from);
        let subjects = ids.each_ref().map(subject);
        assert_eq!(
            subjects,
            [
                "m-48271935",
                "member-admin",
                "m-admin",
                "member-member-admin"
            ]
        );
        assert_eq!(subjects.map(|it| member_of(&it)), ids);
    }

    #[test]
    fn a_redirect_needs_tls_unless_it_stays_on_the_computer() {
        let good = "https://wiki.example/login?a=b http://127.0.0.1 http://127.0.0.1:80/a \
                    http://localhost:8080 http://[::1]:1/";
        let bad = "http://wiki.example/ http://localhost.example/ http://127.0.0.1.example:80 \
                   http://localhost:80@a.example http://127.0.0.12 https://a.example/#b \
                   https://*.example/ javascript:alert(1) //a.example http://localhost\\.a.example";
        for (all, expected) in [(good, true), (bad, false)] {
            for url in all.split_whitespace() {
                assert_eq!(is_safe_redirect(url), expected, "{url}");
            }
        }
    }
}
