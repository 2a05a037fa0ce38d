//! Sign in with a password and a second factor.
//!
//! A password signs nothing. It opens a key in this vault, which the member has added to their own
//! with limits (`enrol`). A member who presents both factors (`password`, `factor`) gets a session:
//! tokens of that key, and its signature on their actions (`session`).

mod email;
mod enrol;
mod factor;
mod password;
mod session;

use std::collections::{BTreeMap, HashMap};

use dctrl_auth::{Identity, fresh_request_id};
use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, RefusalCode::Unauth, SignedAction};
use serde::{Deserialize, Serialize};

use crate::{Secret, Unsealed, data_keys::is_address, outbox::PlainEmail};
pub use email::{AccountEmail, EmailReason, MAIL_PASSWORD_PATH};
pub use enrol::{Application, Step};
pub use password::Challenge;
pub use session::{Overview, SESSION_LIFE, SessionView, Tokens, Unsigned};

/// What is remembered for a member to look at.
const ACCESSES_MAX: usize = 12;
/// Accounts that can sign in with one email address. Each costs a hash.
const SHARING_MAX: usize = 4;
/// For how long a revocation can be ordered, seconds.
const ORDER_WITHIN: u64 = 60 * 60;

/// The node's access to the federation and to email.
pub trait Outside: Send {
    /// Identity of the federation.
    fn cluster(&self) -> [u8; 32];
    /// Whether this key has limits, or `None` if it is not a currently valid key of the member.
    fn has_limits(&self, member_id: &str, key: &[u8; 32]) -> Option<bool>;
    /// Whether the key's owner has revoked this session.
    fn is_revoked(&self, key: &[u8; 32], session: &str) -> bool;
    /// Refuses while sign-ins are paused.
    ///
    /// # Errors
    /// If they are paused. The refusal says by whom and why.
    fn require_running(&self) -> Result<(), Refusal>;
    /// Submits an action without waiting for it.
    fn submit(&self, action: SignedAction);
    /// Refuses an address to which no email can be sent.
    ///
    /// # Errors
    /// The reason why the address cannot be used.
    fn check_address(&self, address: &str) -> Result<(), Refusal>;
    /// Words an email, and wakes whoever empties the outbox. `None` if this node sends no email.
    fn write_email(&self, email: &AccountEmail) -> Option<PlainEmail>;
}

/// Something that happened to an account.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Access {
    /// When it happened.
    pub time: u64,
    /// A readable description.
    pub what: String,
}

/// One member's way in.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Account {
    member_id: String,
    /// From which the key follows.
    seed: Secret,
    password: password::Hashed,
    factor: factor::Factor,
    /// May be empty.
    address: String,
    pub(crate) sessions: BTreeMap<String, session::Session>,
    /// The newest first.
    accesses: Vec<Access>,
}

impl Account {
    fn identity(&self) -> Identity {
        Identity::from_seed(&self.seed.key())
    }
}

/// Things with their ends.
type Expiring<T> = HashMap<String, (u64, T)>;

/// What is begun and may be lost. Each row costs a hash of a password or belongs to an account,
/// and ends within an hour: that bounds them.
#[derive(Default)]
pub(crate) struct Pending {
    /// By ticket.
    enrolments: Expiring<enrol::Enrolment>,
    /// By member, by what was typed, and by network address.
    wrong_passwords: Expiring<u32>,
}

/// What is begun and survives a restart, so that a code or link still works when its email arrives.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Begun {
    /// By ticket: the member who has shown the password.
    challenges: Expiring<String>,
    /// By account: the code that was mailed.
    codes: Expiring<Secret>,
    /// By member: the secret of the link that was mailed.
    resets: Expiring<Secret>,
}

/// The accounts of an unsealed vault, at one moment.
pub struct SignIn<'k> {
    vault: &'k mut Unsealed,
    pending: &'k mut Pending,
    /// A copy, which is saved with each account and at the end of the request.
    begun: Begun,
    outside: &'k dyn Outside,
    now: u64,
}

impl<'k> SignIn<'k> {
    pub(crate) fn new(
        vault: &'k mut Unsealed,
        pending: &'k mut Pending,
        outside: &'k dyn Outside,
        now: u64,
    ) -> Self {
        fn sweep<T>(rows: &mut Expiring<T>, now: u64) {
            rows.retain(|_, (end, _)| now < *end);
        }
        sweep(&mut pending.enrolments, now);
        sweep(&mut pending.wrong_passwords, now);
        let mut begun = vault.contents().begun.clone();
        sweep(&mut begun.challenges, now);
        sweep(&mut begun.codes, now);
        sweep(&mut begun.resets, now);
        Self {
            vault,
            pending,
            begun,
            outside,
            now,
        }
    }

    fn account(&self, member_id: &str) -> Option<Account> {
        self.vault.contents().accounts.get(member_id).cloned()
    }

    /// The accounts that somebody means who types a member id or an email address.
    fn accounts_named(&self, typed: &str) -> Vec<Account> {
        let is_meant = |one: &&Account| {
            let contact = self.vault.contacts.get(one.member_id.as_str());
            let mut addresses = contact
                .map(|it| &it.address)
                .into_iter()
                .chain([&one.address]);
            one.member_id == typed || addresses.any(|address| is_address(address, typed))
        };
        let all: Vec<&Account> = self
            .vault
            .contents()
            .accounts
            .values()
            .filter(is_meant)
            .collect();
        all.into_iter().take(SHARING_MAX).cloned().collect()
    }

    fn note(&mut self, member_id: &str, what: &str) -> Result<(), Refusal> {
        self.vault
            .note(&format!("member/{member_id}"), what, self.now)
    }

    fn keep(&mut self, account: &Account, what: &str) -> Result<(), Refusal> {
        let id = &account.member_id;
        self.vault
            .change(&format!("member/{id}"), what, self.now, |contents| {
                contents.accounts.insert(id.clone(), account.clone());
                contents.begun.clone_from(&self.begun);
            })
    }

    /// Keeps an account, and shows its member what has happened.
    fn record(&mut self, account: &mut Account, what: &str) -> Result<(), Refusal> {
        account.accesses.insert(
            0,
            Access {
                time: self.now,
                what: what.to_owned(),
            },
        );
        account.accesses.truncate(ACCESSES_MAX);
        self.keep(account, what)
    }

    /// Refuses an account whose key the member has revoked, or that has run out.
    fn require_key(&self, account: &Account) -> Result<(), Refusal> {
        if self
            .outside
            .has_limits(&account.member_id, &account.identity().public_key())
            == Some(true)
        {
            return Ok(());
        }
        let message =
            "The key behind this password was revoked or has run out: set up a password anew.";
        Err(Refusal::rule(Unauth, "password.key", message))
    }

    fn order(&self, account: &Account, payload: &impl Payload) {
        let (cluster, expires_at_ms) = (self.outside.cluster(), (self.now + ORDER_WITHIN) * 1000);
        self.outside.submit(account.identity().sign_action(
            &cluster,
            fresh_request_id(),
            expires_at_ms,
            payload,
        ));
    }
}

impl Drop for SignIn<'_> {
    fn drop(&mut self) {
        if self.begun != self.vault.contents().begun {
            let begun = std::mem::take(&mut self.begun);
            // A failure is logged, and the member has to begin again.
            let _ = self
                .vault
                .change("node", "open codes and links", self.now, |contents| {
                    contents.begun = begun
                });
        }
    }
}

/// A member id or an email address, without the capital and the space that phones add. One that is
/// too long stays too long.
fn typed_id(typed: &str) -> String {
    typed
        .trim()
        .chars()
        .take(255)
        .collect::<String>()
        .to_lowercase()
}

fn too_late() -> Refusal {
    Refusal::rule(
        Unauth,
        "sign_in.ticket",
        "This has taken too long, or is done already. Begin again.",
    )
}
