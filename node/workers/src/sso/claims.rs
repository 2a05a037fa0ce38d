//! What an application learns about a member.
//!
//! Applications find accounts by `sub`, but many also by user name or by email address. So the user
//! name follows from the member's id, which nobody can change, and an address is passed on only once its owner
//! has confirmed it.

use dctrl_api::Decryptor;
use dctrl_host::clock::now_ms;
use dctrl_ledger::StateRead;
use dctrl_ledger::personal::Viewer;
use dctrl_ledger::query::{self, SsoAccess};
use dctrl_proto::site::ROLES;
use dctrl_proto::sso::{address_digest, subject};
use dctrl_proto::text::Encrypted;
use dctrl_proto::v1::{MemberId, Person, PersonalDetails, Refusal, SiteId, SsoApp, SsoSession};
use serde_json::{Value, json};

use super::Provider;

/// A member's email address.
#[derive(Clone, Debug, Default)]
pub struct Email {
    /// Empty if they have none.
    pub address: String,
    /// They have opened a link that was sent there.
    pub is_confirmed: bool,
    /// They have saved their details themselves since the club last did.
    pub is_self_entered: bool,
    /// As in `sso.confirm`.
    pub digest: Vec<u8>,
}

/// All that an application could learn about a member.
#[derive(Clone, Debug)]
pub struct Profile {
    /// Their full name, or else what other members call them.
    pub name: String,
    /// Their email address.
    pub email: Email,
    /// Whether the application gets that address.
    pub shares_email: bool,
    /// Their roles and groups, and their trainings in the form `training:laser-safety`.
    pub groups: Vec<String>,
}

impl Profile {
    /// The claims for these scopes.
    pub(super) fn claims(&self, member_id: &MemberId, scopes: &[String]) -> Value {
        let has = |scope: &str| scopes.iter().any(|it| it == scope);
        let mut claims = json!({"sub": subject(member_id)});
        if has("profile") {
            (claims["name"], claims["preferred_username"]) =
                (json!(self.name), claims["sub"].clone());
        }
        if has("email") {
            // Some applications take a missing value as true.
            claims["email_verified"] = json!(self.email.is_confirmed);
            if self.shares_email {
                claims["email"] = json!(self.email.address);
            }
        }
        if has("groups") {
            claims["groups"] = json!(self.groups);
        }
        claims
    }
}

/// No group can have a colon in its name, so none can pass for a training.
fn training_group(name: &str) -> String {
    let name = name.to_lowercase();
    let words = name
        .split(|it: char| !it.is_alphanumeric())
        .filter(|it| !it.is_empty());
    format!("training:{}", Vec::from_iter(words).join("-"))
}

fn decrypted(decryptor: &Decryptor<'_>, text: &str) -> Option<String> {
    match Encrypted::parse(text) {
        Some(encrypted) => decryptor.content(&encrypted).ok().map(|it| it.text),
        None => Some(text.to_owned()),
    }
}

fn group_names(decryptor: &Decryptor<'_>, access: &SsoAccess) -> Vec<String> {
    let is_role = |name: &str| ROLES.iter().any(|(role, _)| *role == name);
    // The ledger cannot see that an encrypted group is named like a role.
    let name = |stored: &String| {
        decrypted(decryptor, stored)
            .filter(|it| is_role(stored) || !(is_role(it) || it.contains(':')))
    };
    let trainings = access.trainings.iter().map(|it| training_group(&it.name));
    let mut all = Vec::from_iter(access.groups.iter().filter_map(name).chain(trainings));
    all.sort();
    all.dedup();
    all
}

/// A member's encrypted details and what is known about them, all at one state.
struct Stored {
    person: Person,
    site_id: SiteId,
    is_confirmed: bool,
}

impl Stored {
    fn of(state: &dyn StateRead, id: &MemberId) -> Self {
        Self {
            person: query::person(state, id),
            site_id: query::member_club(state, id),
            is_confirmed: query::is_address_confirmed(state, id),
        }
    }
}

impl Provider {
    /// Decrypts a member's name and address. The vault's audit log names the `reader`.
    async fn open(&self, reader: String, stored: Stored) -> Result<(String, Email), Refusal> {
        let digest = address_digest(&stored.site_id, &stored.person).unwrap_or_default();
        let (is_self_entered, persons) = (stored.person.is_unconfirmed, [stored.person]);
        let opened = (self.vault)
            .ask(move |kept, now| kept.vault.unsealed()?.details(&reader, &persons, now));
        let PersonalDetails { name, mail, .. } = opened.await?.pop().flatten().unwrap_or_default();
        let email = Email {
            is_confirmed: stored.is_confirmed && !mail.is_empty(),
            address: mail,
            is_self_entered,
            digest,
        };
        Ok((name, email))
    }

    /// A member's own club.
    #[must_use]
    pub fn club_of(&self, id: &MemberId) -> SiteId {
        self.read(|state| query::member_club(state, id))
    }

    /// Whether a member has confirmed their present email address.
    #[must_use]
    pub fn has_confirmed(&self, id: &MemberId) -> bool {
        self.read(|state| query::is_address_confirmed(state, id))
    }

    /// A member's own email address.
    ///
    /// # Errors
    /// If the vault is sealed.
    pub async fn email_of(&self, id: &MemberId) -> Result<Email, Refusal> {
        let stored = self.read(|state| Stored::of(state, id));
        Ok(self.open(format!("member/{id}"), stored).await?.1)
    }

    /// Checks that a member may use an application in this session, and reads their profile.
    pub(super) async fn profile(
        &self,
        app: &SsoApp,
        id: &MemberId,
        session: &SsoSession,
    ) -> Result<Profile, Refusal> {
        let keyring = self.client.service.gateway().keyring();
        let (stored, nickname, groups) = self.read(|state| {
            let access = query::sso_access(state, app, id, session, now_ms())?;
            let decryptor = Decryptor::new(state, keyring, Viewer::of_site(&app.site_id));
            let nickname = decrypted(
                &decryptor,
                &query::member(state, id).unwrap_or_default().name,
            );
            Ok::<_, Refusal>((
                Stored::of(state, id),
                nickname,
                group_names(&decryptor, &access),
            ))
        })?;
        let (name, email) = self.open(format!("application/{}", app.id), stored).await?;
        let mut names = [name, nickname.unwrap_or_default()].into_iter();
        Ok(Profile {
            name: names
                .find(|it| !it.is_empty())
                .unwrap_or_else(|| id.to_string()),
            shares_email: email.is_confirmed
                || (app.settings().gets_unconfirmed_email && !email.address.is_empty()),
            email,
            groups,
        })
    }
}
