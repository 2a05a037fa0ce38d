//! Gives the mailer the emails of the ledger's outbox when it is this node's turn.
//!
//! Sending an email and reporting it to the ledger cannot be one step. So each is reported before
//! the next goes out: a node that dies leaves at most one in doubt, which the next node sends again
//! under the same Message-ID.

use std::time::{Duration, Instant};

use dctrl_api::node_client::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::email_template::LEASE_MS;
use dctrl_proto::v1::{MailCause, MailReport, MailState, MailTake, MemberMail, Refusal};
use dctrl_vault::{Secret, VaultHandle, sign_in::MAIL_PASSWORD_PATH};
use tokio::time::sleep;

use super::allowance::LIMIT_POLL;
use super::compose::{self, Links};
use super::{Dispatch, Server, Unsent, delivery, failure};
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
    client: NodeClient,
    /// Has the server's password, and decrypts addresses.
    vault: VaultHandle,
    server: Server,
    dispatch: Dispatch,
    links: Links,
    /// How often in a row the server has refused the whole account.
    refusals: u32,
}

impl Worker for OutboxSender {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        // An email that is on its way is reported first, so that no other node sends it again.
        let sent = context.block_on_with_grace(STOP_GRACE, self.send_due(context));
        sent.unwrap_or(Ok(Next::Idle))
    }
}

impl OutboxSender {
    /// A sender that hands emails in at `server`.
    #[must_use]
    pub fn new(
        client: NodeClient,
        vault: VaultHandle,
        server: Server,
        dispatch: Dispatch,
        links: Links,
    ) -> Self {
        Self {
            client,
            vault,
            server,
            dispatch,
            links,
            refusals: 0,
        }
    }

    async fn send_due(&mut self, context: &Context) -> Result<Next, Error> {
        let now = now_ms();
        let due = self.client.read(move |state, node| {
            let emails = query::emails_due(state, node, now);
            let next_ms = emails
                .is_empty()
                .then(|| query::next_email_ms(state, node, now));
            (emails, next_ms.flatten())
        });
        let (emails, next_ms) = due.await;
        if emails.is_empty() {
            return Ok(Next::at(next_ms.map(|at| at + CLOCK_MARGIN_MS), now));
        }
        match self.allowed(&emails, now) {
            mail_ids if mail_ids.is_empty() => Ok(Next::After(LIMIT_POLL)),
            mail_ids => self.send_all(context, mail_ids).await,
        }
    }

    /// Those for which the daily limit has room. While the server refuses the account, one is enough
    /// to find out whether that is over.
    fn allowed(&self, emails: &[MemberMail], now_ms: u64) -> Vec<u64> {
        let allowance = &self.server.allowance;
        let counted = (allowance.used(now_ms / 1000)..).zip(emails);
        let within =
            counted.take_while(|(used, email)| *used < allowance.share(email.kind().lane()));
        let most = if self.refusals > 0 { 1 } else { usize::MAX };
        within.map(|(_, email)| email.id).take(most).collect()
    }

    async fn send_all(&mut self, context: &Context, mail_ids: Vec<u64>) -> Result<Next, Error> {
        self.dispatch.require_mailer().await?;
        let password = secrets::optional(&self.vault, MAIL_PASSWORD_PATH).await?;
        let (take, asked) = (MailTake { mail_ids }, Instant::now());
        self.client.act(&take).await?;
        let (mut sent, mut waiting, mut stopped) = (0, 0, None::<Unsent>);
        for mail_id in take.mail_ids {
            // An email that is begun has half of the lease to get through.
            if !context.keep_going() || asked.elapsed() >= Duration::from_millis(LEASE_MS / 2) {
                break;
            }
            let outcome = match &stopped {
                Some(unsent) => Some(Err(unsent.clone())),
                None => self.send(mail_id, password.clone()).await?,
            };
            let (state, code, cause) = match outcome {
                None => continue,
                Some(Ok(())) => {
                    context.health().clear(ALERT);
                    (sent, self.refusals) = (sent + 1, 0);
                    (MailState::Sent, 250, MailCause::Unspecified)
                }
                Some(Err(unsent)) => {
                    let result = (unsent.state(), unsent.code, unsent.cause);
                    // A bad address is shown to the club instead.
                    if unsent.state() != MailState::Bounced {
                        context.health().raise(
                            ALERT,
                            format!("A mail to a member did not go out: {unsent}."),
                        );
                    }
                    waiting += u32::from(unsent.state() == MailState::Waiting);
                    stopped = Some(unsent).filter(Unsent::stops_all);
                    result
                }
            };
            let (state, cause) = (state.into(), cause.into());
            self.report(&MailReport {
                mail_id,
                state,
                code,
                cause,
            })
            .await;
        }
        if stopped.is_some() {
            self.refusals += 1;
            return Ok(Next::Pause(failure::pause(self.refusals)));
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
        let Some(persons) = self
            .client
            .read(move |state, node| compose::persons(state, node, id))
            .await
        else {
            return Ok(None);
        };
        let mut opened = self
            .vault
            .ask(move |kept, now| kept.vault.unsealed()?.details("mail", &persons, now))
            .await?
            .into_iter();
        let Some(details) = opened.next().flatten() else {
            return Ok(Some(Err(Unsent::new(
                MailCause::NoKey,
                "this node cannot open the address",
            ))));
        };
        let gateway = self.client.service.gateway().clone();
        let other = opened
            .next()
            .flatten()
            .map(|it| it.name)
            .filter(|it| !it.is_empty());
        let draft = self
            .client
            .read(move |state, node| compose::draft(&gateway, state, node, id, details, other));
        let Some(draft) = draft.await else {
            return Ok(None);
        };
        let email = draft.addressed(&self.client, &self.links);
        Ok(Some(match self.server.message(email) {
            Some(message) => {
                self.dispatch
                    .send(&message, password, delivery::TIMEOUT)
                    .await
            }
            None => Err(Unsent::new(MailCause::Address, "its address is none")),
        }))
    }

    /// Repeats the report until the ledger has accepted or refused it.
    async fn report(&self, report: &MailReport) {
        let is_unanswered = |refusal: Refusal| !refusal.rule.starts_with("mail");
        while self.client.act(report).await.is_err_and(is_unanswered) {
            sleep(RETRY).await;
        }
    }
}
