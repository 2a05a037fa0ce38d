//! Sends the emails of the ledger's outbox when it is this node's turn.
//!
//! Sending an email and reporting it to the ledger cannot be one step. So each is reported before
//! the next goes out: a node that dies leaves at most one in doubt, which the next node sends again
//! under the same Message-ID.

use std::time::{Duration, Instant};

use dctrl_api::node_client::{NodeClient, outside};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::email_template::LEASE_MS;
use dctrl_proto::v1::{MailReport, MailState, MailTake, Refusal};
use dctrl_vault::{Secret, VaultHandle, sign_in::MAIL_PASSWORD_PATH};
use tokio::time::sleep;

use super::compose::{self, Links};
use super::{Server, delivery::Unsent};
use crate::{STOP_GRACE, secrets};

const ALERT: &str = "email delivery";
/// The wait after a round in which nothing went out, and before a report is repeated.
const RETRY: Duration = Duration::from_secs(1);
/// How long this node leaves the emails to the others when its own server has failed.
const SERVER_FAILED_PAUSE: Duration = Duration::from_secs(10);
/// A turn is taken this much later than the own clock allows, so that consensus time has come too.
const CLOCK_MARGIN_MS: u64 = 250;

/// The worker for the ledger's outbox. New blocks wake it.
pub struct OutboxSender {
    /// Reads the outbox and reports to the ledger.
    pub client: NodeClient,
    /// Has the server's password, and decrypts addresses.
    pub vault: VaultHandle,
    /// Where emails are handed in.
    pub server: Server,
    /// How they link to this node's pages.
    pub links: Links,
}

impl Worker for OutboxSender {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        // An email that is on its way is reported first, so that no other node sends it again.
        let sent = context.block_on_with_grace(STOP_GRACE, self.send_due(context));
        sent.unwrap_or(Ok(Next::Idle))
    }
}

impl OutboxSender {
    async fn send_due(&self, context: &Context) -> Result<Next, Error> {
        let now = now_ms();
        let due = self.client.read(move |state, node| {
            let ids = query::emails_due(state, node, now);
            let next_ms = ids
                .is_empty()
                .then(|| query::next_email_ms(state, node, now));
            (ids, next_ms.flatten())
        });
        let (mail_ids, next_ms) = due.await;
        if mail_ids.is_empty() {
            return Ok(Next::at(next_ms.map(|at| at + CLOCK_MARGIN_MS), now));
        }
        let password = secrets::optional(&self.vault, MAIL_PASSWORD_PATH).await?;
        let (take, asked) = (MailTake { mail_ids }, Instant::now());
        self.client.act(&take).await?;
        let (mut sent, mut waiting) = (0, 0);
        for mail_id in take.mail_ids {
            // An email that is begun has half of the lease to get through.
            if !context.keep_going() || asked.elapsed() >= Duration::from_millis(LEASE_MS / 2) {
                break;
            }
            let Some(outcome) = self.send(mail_id, password.clone()).await? else {
                continue;
            };
            let (state, code) = match outcome {
                Ok(()) => {
                    context.health().clear(ALERT);
                    sent += 1;
                    (MailState::Sent, 250)
                }
                Err(Unsent { state, code, why }) => {
                    // A bad address is shown to the club instead.
                    if state != MailState::Bounced {
                        let sentence = format!("A mail to a member did not go out: {why}.");
                        context.health().raise(ALERT, sentence);
                    }
                    waiting += u32::from(state == MailState::Waiting);
                    (state, code)
                }
            };
            let state = state.into();
            self.report(&MailReport {
                mail_id,
                state,
                code,
            })
            .await;
        }
        Ok(match (sent, waiting) {
            (0, 2..) => Next::Pause(SERVER_FAILED_PAUSE),
            (0, _) => Next::Pause(RETRY),
            _ => Next::After(Duration::ZERO),
        })
    }

    /// Nothing if the email is not this node's to send.
    async fn send(
        &self,
        id: u64,
        password: Option<Secret>,
    ) -> Result<Option<Result<(), Unsent>>, Refusal> {
        let Some(person) = self
            .client
            .read(move |state, node| compose::recipient(state, node, id))
            .await
        else {
            return Ok(None);
        };
        let mut opened = self
            .vault
            .ask(move |kept, now| kept.vault.unsealed()?.details("mail", &[person], now))
            .await?;
        let Some(details) = opened.pop().flatten() else {
            let why = "this node cannot open the address".to_owned();
            return Ok(Some(Err(Unsent {
                state: MailState::Waiting,
                code: 0,
                why,
            })));
        };
        let gateway = self.client.service.gateway().clone();
        let draft = self
            .client
            .read(move |state, node| compose::draft(&gateway, state, node, id, details));
        let Some(draft) = draft.await else {
            return Ok(None);
        };
        let (email, server) = (
            draft.addressed(&self.client, &self.links),
            self.server.clone(),
        );
        outside(move || Some(server.deliver(email, password.as_ref().map(Secret::expose)))).await
    }

    /// Repeats the report until the ledger has accepted or refused it.
    async fn report(&self, report: &MailReport) {
        let is_unanswered = |refusal: Refusal| !refusal.rule.starts_with("mail");
        while self.client.act(report).await.is_err_and(is_unanswered) {
            sleep(RETRY).await;
        }
    }
}
