//! Announces on the bus that an email is ready, and gives it to the mailer that asks for it.
//!
//! Nothing is stored here. Without the mailer's answer, an email simply stays in its outbox.

use std::sync::Arc;
use std::time::Duration;

use dctrl_client::worker::Error;
use dctrl_host::clock::now_s;
use dctrl_proto::v1::MailCause;
use dctrl_vault::Secret;
use lettre::Message;
use serde::{Deserialize, Serialize};
use tokio::sync::{oneshot, watch};
use tokio::time::{sleep, timeout};

use super::{Allowance, Server, Unsent};

/// The bus may lose a hint, so it is repeated until a mailer asks or this long has passed.
const ASKED_WITHIN: Duration = Duration::from_secs(5);
const HINT_EVERY: Duration = Duration::from_millis(250);
/// More steps than SMTP has with TLS and a password. A mailer that needs more time is stuck.
const STEPS_MAX: u32 = 16;

/// One email, ready for the mail server.
#[derive(Debug, Serialize, Deserialize)]
pub struct Job {
    pub(super) to: String,
    /// With its headers.
    pub(super) message: Secret,
    /// The account at the mail server that the node's settings name, and its password.
    pub(super) account: String,
    pub(super) password: Option<Secret>,
    /// For each step of SMTP.
    pub(super) timeout: Duration,
}

/// What the mail server has said.
pub type Outcome = Result<(), Unsent>;

/// Takes a job's outcome back to the node. Dropping it has the email tried again.
pub type Reply = Box<dyn FnOnce(Outcome) + Send>;

/// Where a node's outboxes meet its mailer.
#[derive(Clone)]
pub struct Dispatch {
    /// One for each outbox at most. Watchers hear each time that a mailer has asked.
    jobs: watch::Sender<Vec<(Job, oneshot::Sender<oneshot::Receiver<Outcome>>)>>,
    hint: Arc<dyn Fn() + Send + Sync>,
    account: String,
    allowance: Allowance,
}

impl Dispatch {
    /// For emails that go out through `server`. `hint` publishes on the bus.
    pub fn new(server: &Server, hint: impl Fn() + Send + Sync + 'static) -> Self {
        Self {
            jobs: watch::Sender::default(),
            hint: Arc::new(hint),
            account: server.account.clone(),
            allowance: server.allowance.clone(),
        }
    }

    /// Gives a mailer the next email.
    #[must_use]
    pub fn take(&self) -> Option<(Job, Reply)> {
        let mut next = None;
        self.jobs.send_modify(|jobs| next = jobs.pop());
        let ((job, taken), (reply, outcome)) = (next?, oneshot::channel());
        taken.send(outcome).ok()?;
        Some((job, Box::new(|outcome| drop(reply.send(outcome)))))
    }

    async fn hint_until<T>(&self, asked: impl Future<Output = T>) -> Option<T> {
        let hints = async {
            loop {
                (self.hint)();
                sleep(HINT_EVERY).await;
            }
        };
        tokio::select! {
            done = timeout(ASKED_WITHIN, asked) => done.ok(),
            never = hints => never,
        }
    }

    /// Fails unless a mailer answers, so that no email uses up its tries meanwhile.
    pub(super) async fn require_mailer(&self) -> Result<(), Error> {
        let asked = self.hint_until(self.jobs.subscribe().changed()).await;
        let alert =
            "Emails are waiting, but the mailer is not running. Start `dctrl-node effect mail`.";
        asked
            .map(drop)
            .ok_or_else(|| Error::Alert(alert.to_owned()))
    }

    /// Waits until the mail server has taken or refused an email.
    pub(super) async fn send(
        &self,
        message: &Message,
        password: Option<Secret>,
        step: Duration,
    ) -> Outcome {
        let job = Job {
            to: message
                .envelope()
                .to()
                .iter()
                .map(ToString::to_string)
                .collect(),
            message: String::from_utf8_lossy(&message.formatted()).into(),
            account: self.account.clone(),
            password,
            timeout: step,
        };
        let (taken, outcome) = oneshot::channel();
        self.jobs.send_if_modified(|jobs| {
            jobs.retain(|(_, taken)| !taken.is_closed());
            jobs.push((job, taken));
            false
        });
        let answered = async {
            let outcome = self.hint_until(outcome).await?.ok()?;
            timeout(STEPS_MAX * step, outcome).await.ok()?.ok()
        };
        let lost = || Unsent::new(MailCause::Unreachable, "the mailer has not answered");
        answered.await.ok_or_else(lost)??;
        self.allowance.count(now_s());
        Ok(())
    }
}
