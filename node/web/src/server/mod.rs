//! The pages about this one server: its set-up, settings and backups.
//!
//! None of that is in the ledger, so these forms are not signed. The node does the work behind the
//! traits [`Server`] and [`wizard::Installer`].

mod backups;
mod fields;
pub(crate) mod hand_over;
mod lightning;
mod page;
pub mod restore;
pub mod wizard;

use std::{ops::Deref, path::PathBuf, sync::Arc};

use axum::{
    extract::FromRequestParts,
    http::request::Parts,
    response::{IntoResponse, Response},
};
use dctrl_lightning::{
    ldk::Provider,
    manage::{Command, Done},
};
use dctrl_proto::v1::{MemberId, Node, NodeOperator, Refusal, RefusalCode};
use dctrl_ui::text::{Language, Surroundings};
use dctrl_vault::Secret;
use serde::{Deserialize, Serialize};

pub(crate) use page::backup_row;

use crate::{
    AppState,
    admin::Admin,
    common::error::{ErrorPage, invalid},
};

/// Where an invitation for a server leads.
pub const JOIN_PATH: &str = "/join-server";

/// Where people and machines reach a server.
#[derive(Clone, Debug, Default)]
pub struct Address {
    /// A name or an IP address, with the port of its pages if that is not the usual one.
    pub host: String,
    /// Whether to get a public certificate for it.
    pub has_certificate: bool,
}

/// How a server sends email.
#[derive(Clone, Debug, Default)]
pub struct EmailSettings {
    /// The mail server, with its port if that is not the usual one. Empty for no email.
    pub host: String,
    /// `starttls`, `tls` or `none`.
    pub security: String,
    /// The user name, which may be empty.
    pub user: String,
    /// The new password, or empty to keep the current one.
    pub password: Secret,
    /// The sender's address.
    pub from: String,
    /// Who is told about incidents.
    pub operator: String,
    /// How many emails the provider accepts in a day, as it was typed. May be empty.
    pub daily_limit: String,
}

/// How much of its daily limit for email a server has used.
#[derive(Clone, Copy, Debug)]
pub struct EmailUsage {
    /// Emails in the last 24 hours.
    pub used: u32,
    /// Newsletters are held back once this many emails have been sent.
    pub news_limit: u32,
    /// The provider's daily limit.
    pub limit: u32,
}

impl EmailUsage {
    /// Whether there is room for an email that anybody can cause. Invoices and codes come first.
    pub(crate) fn has_room_for_strangers(self) -> bool {
        self.used < self.limit - self.limit / 4
    }
}

/// Which Lightning node a server has.
#[derive(Clone, Debug)]
pub enum LightningSetup {
    /// Lightning is switched off.
    Off,
    /// The built-in one, which may have a provider of channels.
    BuiltIn(Option<Provider>),
    /// The operator's own LND.
    Lnd,
}

/// Where a server learns about bitcoin.
#[derive(Clone, Debug, Default)]
pub struct BitcoinSettings {
    /// The kind of backend, as `chain.backend` names it.
    pub kind: String,
    /// The backend's URL.
    pub url: String,
    /// The user name, which may be empty.
    pub user: String,
    /// The new password, or empty to keep the current one.
    pub password: Secret,
    /// The currency in which prices are needed.
    pub currency: String,
    /// What one bitcoin costs. Empty to ask exchanges.
    pub fixed_rate: String,
}

/// An encrypted backup that was read back.
#[derive(Clone, Debug)]
pub struct BackupFile {
    /// The file's path.
    pub path: PathBuf,
    /// When it was written.
    pub time_ms: u64,
    /// Its size.
    pub bytes: u64,
}

/// Where copies of the backups go.
#[derive(Clone, Debug, Default)]
pub struct StorageSettings {
    /// `webdav`, `s3` or `folder`.
    pub kind: String,
    /// The address of the folder or bucket. Empty for no copies.
    pub url: String,
    /// The user name or access key.
    pub user: String,
    /// The new password, or empty to keep the current one.
    pub password: Secret,
    /// The S3 region, which may be empty.
    pub region: String,
}

/// The offer of the server to somebody else.
#[derive(Debug, Serialize, Deserialize)]
pub struct HandOver {
    /// Who is to run it.
    pub member_id: MemberId,
    /// Whether the present owner stops being an operator.
    pub steps_down: bool,
    /// The server's next key, in hexadecimal. The successor accepts by adding it to their own.
    pub key: String,
    /// That key's consent.
    pub proof: String,
}

/// What the server's page shows.
#[derive(Debug, Default)]
pub struct ServerView {
    /// The current settings, without the password.
    pub email: EmailSettings,
    /// The current settings, without the password.
    pub bitcoin: BitcoinSettings,
    /// The server's public address.
    pub address: Address,
    /// Where backups go.
    pub backup_folder: PathBuf,
    /// Whether the backups would be lost together with the data.
    pub is_same_disk: bool,
    /// The current settings, without the password.
    pub storage: StorageSettings,
    /// The time of the newest backup that has a verified copy there.
    pub last_copy_ms: Option<u64>,
    /// Whether the operator has shown that they have the recovery key.
    pub is_key_on_paper: bool,
    /// The address that is called while all is well.
    pub heartbeat_url: String,
    /// Whether the club's other data custodians get this server's passwords.
    pub shares_secrets: bool,
    /// How many people a change of address could sign out.
    pub signed_in: usize,
    /// What confirming the time would do, if billing waits for that.
    pub confirm_time: Option<Vec<String>>,
    /// The key that decrypts the backups.
    pub recovery_key: Secret,
    /// What taking over would do, if it is possible now.
    pub take_over: Option<Vec<String>>,
    /// What dropping the data dated in the future would do, if it is possible now.
    pub rewind: Option<Vec<String>>,
    /// Whether it is cut off, and may ask to join again.
    pub may_rejoin: bool,
}

/// A server that has an invitation, and asks to become a standby.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct JoinRequest {
    /// Its name, keys and address.
    pub node: Node,
    /// Who runs it.
    pub operator: NodeOperator,
}

impl JoinRequest {
    /// What both operators compare, so that nobody else gets in with a copy of the invitation.
    #[must_use]
    pub fn code(&self) -> String {
        let keys = [&self.node.key[..], &self.node.curve_key, &self.operator.key].concat();
        dctrl_auth::key_code::long(&crate::common::memory::owner(&hex::encode(keys)))
    }
}

/// What a server's operator can ask of it.
#[derive(Clone, Debug)]
pub enum Change {
    /// Sends a test message, and keeps the settings if that works.
    Email(EmailSettings),
    /// Keeps the settings if the backend answers.
    Bitcoin(BitcoinSettings),
    /// Switches the built-in Lightning node on. An empty address means no provider.
    Lightning(Provider),
    /// Changes the server's address, and tells the other nodes, and the members if it is true.
    Address(Address, bool),
    /// Keeps the settings if a file can be stored there.
    Storage(StorageSettings),
    /// Compares the recovery key on paper with the server's.
    CheckKey(Secret),
    /// Makes a new recovery key.
    NewKey,
    /// Keeps this address of a monitoring service if it answers.
    Heartbeat(String),
    /// Shares the server's passwords with the club's other data custodians, or stops that.
    ShareSecrets(bool),
    /// Lets billing go on after a leap of the clock.
    ConfirmTime,
    /// Offers the server to a member, or to nobody. If it is true, the owner then stops being an operator.
    HandOver(MemberId, bool),
    /// Makes a backup now, and from now on in this folder if one is named.
    BackUp(Option<PathBuf>),
    /// Continues as the only voter.
    TakeOver,
    /// Drops what is dated in the future.
    Rewind,
    /// Sets the data aside, and asks to join with this invitation.
    Rejoin(String),
    /// Proposes the server whose request has this code.
    Accept(String),
    /// Approves the proposal with this digest.
    Approve(Vec<u8>),
    /// Proposes to remove the node with this key.
    Remove(Vec<u8>),
    /// Proposes that the node with this key votes alone.
    SoleVoter(Vec<u8>),
}

/// What a change has done.
#[derive(Debug)]
pub struct Changed {
    /// The message for the operator.
    pub text: String,
    /// Whether the server restarts, which takes a few seconds.
    pub restarts: bool,
    /// The link that signs the operator in, if the server has a new address.
    pub link: Option<String>,
}

/// What the pages need of the program that serves them.
pub trait Server: Send + Sync {
    /// The key that this server keeps of the member who runs it.
    fn owner(&self) -> Option<[u8; 32]>;
    /// The offer of the server that waits to be accepted.
    fn hand_over(&self) -> Option<HandOver>;
    /// What the server's owner is waiting for, if they are not a member yet.
    fn waiting(&self) -> Option<String>;
    /// Whether the node serves its pages over TLS by itself, besides their local address.
    fn has_https(&self) -> bool;
    /// Whether the pages have a certificate that nobody else vouches for.
    fn is_self_signed(&self) -> bool;
    /// The settings, and what can be done now.
    fn view(&self) -> ServerView;
    /// The use of the daily email limit. `None` if the server sends no email or has no limit.
    fn email_usage(&self) -> Option<EmailUsage>;
    /// Which Lightning node it has.
    fn lightning(&self) -> LightningSetup;
    /// Runs a command on the Lightning node, and blocks until it is done.
    ///
    /// # Errors
    /// What has gone wrong, for the operator.
    fn manage_lightning(&self, command: Command) -> Result<Done, String>;
    /// The newest backup.
    fn last_backup(&self) -> Option<BackupFile>;
    /// A new invitation for a server, below this address of the pages.
    fn invitation(&self, origin: &str) -> String;
    /// The servers that wait to be accepted.
    fn join_requests(&self) -> Vec<JoinRequest>;
    /// Takes note of an invited server's request, and answers it.
    ///
    /// # Errors
    /// Why the invitation is not valid.
    fn answer_join(&self, request: &[u8]) -> Result<Vec<u8>, String>;
    /// Applies a change, and blocks until it is done.
    ///
    /// # Errors
    /// What has gone wrong, for the operator.
    fn change(&self, change: Change) -> Result<Changed, String>;
}

impl Admin {
    /// Whether the user runs this server, and has shown that with this node's own cookie. A token is
    /// not enough, since other operators' nodes get those too. Neither is a password.
    pub(crate) fn owns_server(&self) -> bool {
        let is_owner = self.site().server.owner().is_some_and(|key| {
            self.member.key == key
                || self
                    .member
                    .keys
                    .iter()
                    .any(|it| it.key == key && it.limits.is_none())
        });
        is_owner && self.has_pass && !self.is_limited()
    }
}

/// The person who runs this server, in their browser.
pub(crate) struct Owner(Admin);

impl Deref for Owner {
    type Target = Admin;

    fn deref(&self) -> &Admin {
        &self.0
    }
}

impl FromRequestParts<Arc<AppState>> for Owner {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Response> {
        let admin = Admin::from_request_parts(parts, app).await?;
        if admin.owns_server() {
            return Ok(Self(admin));
        }
        Err(ErrorPage::from(Refusal::rule(
            RefusalCode::Denied,
            "page.role",
            page::only_owner(),
        ))
        .into_response())
    }
}

impl Owner {
    /// Applies a change to the server, and redirects to the page at `back`.
    pub(crate) async fn change(&self, change: Change, back: &str) -> Result<Response, ErrorPage> {
        self.try_change(change, back)
            .await
            .map_err(|why| ErrorPage::before_payment(invalid(why), back))
    }

    async fn try_change(&self, change: Change, back: &str) -> Result<Response, String> {
        let server = Arc::clone(&self.site().server);
        let changed = blocking(move || server.change(change)).await?;
        if changed.restarts {
            return Ok(page::restarting(self, &changed, back));
        }
        crate::signing::say(self, changed.text);
        Ok(crate::common::response::redirect(back))
    }
}

/// Runs work that waits for disks or other servers, in the visitor's language.
async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    let (language, around) = (Language::current(), Surroundings::current());
    let work = move || Surroundings::apply(around, || language.apply(work));
    let done = tokio::task::spawn_blocking(work).await;
    done.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic()))
}
