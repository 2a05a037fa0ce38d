//! How an invited server asks to join, and how the inviting one answers.
//!
//! An invitation is a link with a secret, which the inviting node derives from its key and the
//! expiry, so it stores nothing. Request and answer are authenticated with that secret. Hence the
//! inviting node needs no public certificate. The link only lets a server ask: an operator accepts it
//! after comparing a code.

use std::{
    collections::BTreeMap,
    fs,
    path::PathBuf,
    sync::{Mutex, PoisonError},
    time::{Duration, Instant},
};

use anyhow::{Context as _, anyhow, ensure};
use dctrl_api::{Gateway, node_client::outside};
use dctrl_auth::Identity;
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::{Genesis, MemberId, NodeRoster};
use dctrl_recovery::remember_nodes;
use dctrl_settings::{Config, home};
use dctrl_ui::t;
use dctrl_web::{
    fresh_id,
    server::{JOIN_PATH, JoinRequest},
};
use ring::hmac;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use ureq::tls::TlsConfig;

const VALID_MS: u64 = 7 * 24 * 60 * 60 * 1000;
const ASK_EVERY: Duration = Duration::from_secs(5);
const TIMEOUT: Duration = Duration::from_secs(15);

/// A request that is not repeated for this long is forgotten.
const FORGOTTEN_AFTER: Duration = Duration::from_secs(10 * 60);

/// The largest answer: a genesis may have thousands of members.
const ANSWER_BYTES_MAX: u64 = 40 << 20;

/// What an invitation's link holds.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Invitation {
    url: String,
    expires_at_ms: u64,
    secret: String,
}

/// A message with the proof that its sender has the invitation.
#[derive(Serialize, Deserialize)]
struct Envelope {
    expires_at_ms: u64,
    message: String,
    proof: String,
}

/// What the inviting node answers.
#[derive(Serialize, Deserialize)]
pub struct Welcome {
    /// The federation's genesis.
    pub genesis: Genesis,
    roster: NodeRoster,
    /// The request, with its names changed if they were taken.
    pub request: JoinRequest,
}

impl Invitation {
    fn until(node: &Identity, url: &str, expires_at_ms: u64) -> Self {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &node.seed());
        let secret = hmac::sign(
            &key,
            format!("dctrl/server-invitation/1 {expires_at_ms}").as_bytes(),
        );
        Self {
            url: url.to_owned(),
            expires_at_ms,
            secret: hex::encode(&secret.as_ref()[..16]),
        }
    }

    /// Creates an invitation link for the node whose pages are at `url`.
    pub fn link(node: &Identity, url: &str) -> String {
        let it = Self::until(node, url, now_ms() + VALID_MS);
        format!("{url}{JOIN_PATH}#{}-{}", it.expires_at_ms, it.secret)
    }

    /// Reads a link, also one that an email has wrapped or put in brackets.
    pub fn parse(link: &str) -> anyhow::Result<Self> {
        let link: String = link.split_whitespace().collect();
        let read = || {
            let (url, rest) = link
                .trim_matches(|sign| "<>()\"'.,".contains(sign))
                .split_once(&format!("{JOIN_PATH}#"))?;
            let (expiry, secret) = rest
                .split_once('-')
                .filter(|(_, secret)| secret.len() == 32)?;
            Some(Self {
                url: url.to_owned(),
                expires_at_ms: expiry.parse().ok()?,
                secret: secret.to_owned(),
            })
        };
        read().context(t!("join-this-is-not-whole"))
    }

    /// `kind` keeps a request from being passed off as an answer.
    fn proof_key(&self, kind: &str) -> hmac::Key {
        hmac::Key::new(
            hmac::HMAC_SHA256,
            format!("{kind} {}", self.secret).as_bytes(),
        )
    }

    fn wrap(&self, kind: &str, message: &impl Serialize) -> anyhow::Result<Vec<u8>> {
        let message = serde_json::to_string(message)?;
        let proof = hex::encode(hmac::sign(&self.proof_key(kind), message.as_bytes()));
        Ok(serde_json::to_vec(&Envelope {
            expires_at_ms: self.expires_at_ms,
            message,
            proof,
        })?)
    }

    fn open<T: DeserializeOwned>(&self, kind: &str, envelope: &Envelope) -> Option<T> {
        hmac::verify(
            &self.proof_key(kind),
            envelope.message.as_bytes(),
            &hex::decode(&envelope.proof).ok()?,
        )
        .ok()?;
        serde_json::from_str(&envelope.message).ok()
    }

    /// Sends the request to the inviting node, and blocks until it answers.
    pub fn ask(&self, request: &JoinRequest) -> anyhow::Result<Welcome> {
        let (url, tls) = (
            &self.url,
            TlsConfig::builder().disable_verification(true).build(),
        );
        let agent: ureq::Agent = dctrl_http::outgoing::config(TIMEOUT)
            .tls_config(tls)
            .build()
            .into();
        let sent = agent
            .post(format!("{url}{JOIN_PATH}"))
            .send(self.wrap("request", request)?);
        let mut response =
            sent.map_err(|why| anyhow!(t!("join-cannot-be-reached-from", url = url, why = why)))?;
        let body = response
            .body_mut()
            .with_config()
            .limit(ANSWER_BYTES_MAX)
            .read_to_vec()?;
        let welcome = serde_json::from_slice(&body)
            .ok()
            .and_then(|envelope| self.open("welcome", &envelope));
        welcome.context(t!("join-does-not-accept-this", url = url))
    }
}

/// The requests that wait at the inviting node, one for each invitation.
#[derive(Default)]
pub struct Requests(Mutex<BTreeMap<u64, (Instant, JoinRequest)>>);

fn with_free_names(
    state: &dyn StateRead,
    roster: &NodeRoster,
    mut request: JoinRequest,
) -> JoinRequest {
    let others = || roster.all().filter(|one| one.key() != request.node.key);
    let known = <[u8; 32]>::try_from(&request.operator.key[..])
        .ok()
        .and_then(|key| query::caller(state, &key).ok()?.member);
    let is_taken = |id: &str| {
        query::member(state, &id.into()).is_some()
            || others()
                .flat_map(|one| &one.operator)
                .any(|it| it.member_id == id)
    };
    let member_id: MemberId = known.map_or_else(
        || fresh_id(&request.operator.member_id, is_taken).into(),
        |member| member.id,
    );
    let name = fresh_id(&request.node.name, |name| {
        others().any(|one| one.name() == name)
    });
    (request.operator.member_id, request.node.name) = (member_id, name);
    request
}

impl Requests {
    /// Verifies and records a request to join, and returns the encoded [`Welcome`].
    pub fn answer(
        &self,
        gateway: &Gateway,
        node: &Identity,
        body: &[u8],
    ) -> anyhow::Result<Vec<u8>> {
        let envelope: Envelope = serde_json::from_slice(body)?;
        let invitation = Invitation::until(node, "", envelope.expires_at_ms);
        let request = invitation
            .open("request", &envelope)
            .context("This invitation is not from this server.")?;
        ensure!(
            now_ms() < invitation.expires_at_ms,
            "This invitation has expired."
        );
        let state = gateway.store.snapshot();
        let roster = query::roster(&state);
        let request = with_free_names(&state, &roster, request);
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .insert(invitation.expires_at_ms, (Instant::now(), request.clone()));
        invitation.wrap(
            "welcome",
            &Welcome {
                genesis: gateway.identity.genesis.clone(),
                roster,
                request,
            },
        )
    }

    /// The requests that have been neither accepted nor proposed yet.
    pub fn waiting(&self, state: &dyn StateRead) -> Vec<JoinRequest> {
        use dctrl_proto::v1::node_change::Kind;
        let proposed = query::proposals(state).into_iter().filter_map(|view| {
            match view.proposal?.change?.kind? {
                Kind::Add(add) => Some(add.node?.key),
                _ => None,
            }
        });
        let known: Vec<Vec<u8>> = query::roster(state)
            .all()
            .map(|one| one.key().to_vec())
            .chain(proposed)
            .collect();
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, (at, request)| {
            at.elapsed() < FORGOTTEN_AFTER && !known.contains(&request.node.key)
        });
        all.values().map(|(_, request)| request.clone()).collect()
    }
}

/// What an invited node keeps until it is accepted.
#[derive(Clone, Serialize, Deserialize)]
pub struct Pending {
    invitation: Invitation,
    /// The request that the node repeats.
    pub request: JoinRequest,
}

fn pending_file(config: &Config) -> PathBuf {
    config.log.dir.join("invitation.json")
}

impl Pending {
    /// The saved request, if this node is waiting to be accepted.
    pub fn read(config: &Config) -> Option<Self> {
        serde_json::from_slice(&fs::read(pending_file(config)).ok()?).ok()
    }

    /// Saves what the node needs to repeat its request and to find the other nodes.
    pub fn save(config: &Config, invitation: Invitation, welcome: &Welcome) -> anyhow::Result<()> {
        remember_nodes(config, &welcome.roster)?;
        Ok(home::write(
            &pending_file(config),
            serde_json::to_vec(&Self {
                invitation,
                request: welcome.request.clone(),
            })?,
        )?)
    }

    /// Tells the operator that the node is waiting, and which code to pass on.
    pub fn incident_text(&self) -> String {
        t!(
            "recorded-incident-joining",
            url = self.invitation.url,
            code = self.request.code()
        )
    }
}

/// The worker that repeats the request until this node is in the roster.
pub struct JoinWorker {
    /// This node's settings.
    pub config: Config,
    /// Gives access to the roster.
    pub gateway: Gateway,
    /// Where the wait or a failure is reported.
    pub incidents: Health,
}

impl Worker for JoinWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let Some(pending) = Pending::read(&self.config) else {
            return Ok(Next::Idle);
        };
        if query::roster(&self.gateway.store.snapshot())
            .with_key(&self.gateway.identity.key)
            .is_some()
        {
            self.incidents.clear("joining");
            return home::remove(&pending_file(&self.config))
                .map(|()| Next::Idle)
                .map_err(|error| Error::Alert(error.to_string()));
        }
        let waiting = pending.incident_text();
        context.block_on(async {
            let asked = outside(move || pending.invitation.ask(&pending.request)).await?;
            self.incidents.raise(
                "joining",
                asked.map_or_else(
                    |why| t!("recorded-incident-join-failed", why = why),
                    |_| waiting,
                ),
            );
            Ok(Next::Pause(ASK_EVERY))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_survives_an_email_and_only_its_holder_can_speak() {
        let (node, other) = (Identity::generate().unwrap(), Identity::generate().unwrap());
        let link = Invitation::link(&node, "https://club.example.org");
        let held = Invitation::parse(&format!(" <{}\r\n {}>.", &link[..50], &link[50..])).unwrap();
        let envelope: Envelope =
            serde_json::from_slice(&held.wrap("request", &7).unwrap()).unwrap();
        let at = |node, later| Invitation::until(node, "", held.expires_at_ms + later);
        assert_eq!(at(&node, 0).open("request", &envelope), Some(7));
        assert_eq!(at(&node, 0).open::<u8>("welcome", &envelope), None);
        assert_eq!(
            at(&node, 1).open::<u8>("request", &envelope),
            None,
            "nobody can extend it"
        );
        assert_eq!(at(&other, 0).open::<u8>("request", &envelope), None);
        assert!(Invitation::parse(&link[..link.len() - 1]).is_err());
    }
}
