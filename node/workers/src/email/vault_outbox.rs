//! Gives the mailer the emails that wait in the vault, urgent ones first.
//!
//! An email that the server does not accept now is tried again, with growing waits; one that it
//! rejects for good is given up. Both raise an alert until an email goes out again.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_s;
use dctrl_proto::email_template::Lane;
use dctrl_proto::v1::{MailCause, MailState, Refusal};
use dctrl_vault::{VaultHandle, outbox::Outbox, sign_in::MAIL_PASSWORD_PATH};

use super::allowance::LIMIT_POLL;
use super::queue::Queue;
use super::server::TIMEOUT;
use super::{Dispatch, Server, Unsent, failure};
use crate::{STOP_GRACE, secrets};

const ALERT: &str = "account email";

/// The worker for the vault's outbox. The vault wakes it.
pub struct VaultSender {
    vault: VaultHandle,
    server: Server,
    dispatch: Dispatch,
    /// The vault's thread fills it, so that no id is lost with a late answer.
    queue: Arc<Mutex<Queue<String>>>,
    /// How often in a row the server has refused the whole account.
    refusals: u32,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Worker for VaultSender {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let sent = context.block_on_with_grace(STOP_GRACE, self.send_next(context));
        sent.unwrap_or(Ok(Next::Idle))
    }
}

impl VaultSender {
    /// A worker whose emails go to `server`.
    #[must_use]
    pub fn new(vault: VaultHandle, server: Server, dispatch: Dispatch) -> Self {
        let queue = Arc::new(Mutex::new(Queue::new()));
        Self {
            vault,
            server,
            dispatch,
            queue,
            refusals: 0,
        }
    }

    async fn with_outbox<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Outbox) -> T + Send + 'static,
    ) -> Result<T, Refusal> {
        self.vault
            .ask(|kept, _| Ok(work(&mut kept.vault.unsealed()?.outbox)))
            .await
    }

    async fn send_next(&mut self, context: &Context) -> Result<Next, Error> {
        let queue = self.queue.clone();
        self.with_outbox(move |outbox| {
            for (id, is_urgent) in outbox.announce() {
                lock(&queue).add(id, is_urgent, Instant::now());
            }
        })
        .await?;
        let allowance = &self.server.allowance;
        if allowance.used(now_s()) >= allowance.share(Lane::Usual) {
            lock(&self.queue).hold(Instant::now() + LIMIT_POLL);
        }
        let wait = lock(&self.queue).wait(Instant::now());
        if !wait.is_zero() {
            return Ok(Next::After(wait));
        }
        self.dispatch.require_mailer().await?;
        let next = lock(&self.queue).take(Instant::now());
        if let Some(waiting) = next {
            let state = self
                .send(context, waiting.mail.clone(), waiting.is_last_try())
                .await;
            match state {
                Ok(MailState::Waiting) => lock(&self.queue).again(waiting, Instant::now()),
                Ok(_) => {}
                Err(refusal) => {
                    lock(&self.queue).put_back(waiting, Instant::now());
                    return Err(refusal.into());
                }
            }
        }
        Ok(Next::After(Duration::ZERO))
    }

    /// Tries one email, and takes it out of the vault unless it is to be tried again.
    async fn send(
        &mut self,
        context: &Context,
        id: String,
        is_last_try: bool,
    ) -> Result<MailState, Refusal> {
        let wanted = id.clone();
        let state = match self
            .with_outbox(move |outbox| outbox.get(&wanted, now_s()))
            .await??
        {
            None => MailState::Failed,
            Some(email) => {
                let password = secrets::optional(&self.vault, MAIL_PASSWORD_PATH).await?;
                let outcome = match self.server.plain(&id, &email) {
                    Some(message) => self.dispatch.send(&message, password, TIMEOUT).await,
                    None => Err(Unsent::new(MailCause::Address, "its address is none")),
                };
                self.note(context, outcome)
            }
        };
        if state != MailState::Waiting || is_last_try {
            let was_sent = state == MailState::Sent;
            self.with_outbox(move |outbox| outbox.finish(&id, was_sent, now_s()))
                .await??;
        }
        Ok(state)
    }

    fn note(&mut self, context: &Context, outcome: Result<(), Unsent>) -> MailState {
        let Err(unsent) = outcome else {
            context.health().clear(ALERT);
            self.refusals = 0;
            return MailState::Sent;
        };
        context
            .health()
            .raise(ALERT, format!("A mail did not go out: {unsent}"));
        if unsent.stops_all() {
            self.refusals += 1;
            lock(&self.queue).hold(Instant::now() + failure::pause(self.refusals));
        }
        unsent.state()
    }
}
