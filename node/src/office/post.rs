//! Sends the mails whose turn is this node's.
//!
//! SMTP cannot take a mail and tell the ledger in one step. So each is reported before the next
//! goes out: a sender that dies leaves at most one in doubt, which its successor sends again under
//! the same Message-ID.

use dctrl_engine::admission::wall_clock_ms;
use dctrl_proto::mail::LEASE_MS;
use dctrl_vault::Secret;
use dctrl_workers::mail::{Server, owed::Unsent};
use std::sync::Arc;
use std::time::{Duration, Instant};

use dctrl_ledger::query;
use dctrl_proto::v1::{MailReport, MailState, MailTake, Refusal};
use tokio::time::sleep;

use super::{Office, PAUSE, letters, outside};

/// So long a node leaves the mail to the others when its own server has failed.
const REST: Duration = Duration::from_secs(10);

pub(super) async fn run(office: Arc<Office>, server: Server) {
    loop {
        let pause = turn(&office, &server).await.unwrap_or_else(|refusal| {
            tracing::debug!(%refusal, "mail waits");
            PAUSE
        });
        sleep(pause).await;
    }
}

/// Sends some, and says how long to wait.
async fn turn(office: &Office, server: &Server) -> Result<Duration, Refusal> {
    let mail_ids = office
        .read(|state, node| query::mails_due(state, node, wall_clock_ms()))
        .await;
    if mail_ids.is_empty() {
        return Ok(PAUSE);
    }
    let (password, asked) = (office.secret("mail/password").await?, Instant::now());
    office
        .act(&MailTake {
            mail_ids: mail_ids.clone(),
        })
        .await?;
    let (mut sent, mut waiting) = (0, 0);
    // A mail that is begun has half of the lease to get through.
    for mail_id in mail_ids
        .into_iter()
        .take_while(|_| asked.elapsed() < Duration::from_millis(LEASE_MS / 2))
    {
        let Some(draft) = office
            .read(move |state, node| letters::draft(state, node, mail_id))
            .await
        else {
            continue;
        };
        let _sending = office.sending.lock().await;
        let (state, code) = match send(office, server.clone(), draft, password.clone()).await? {
            Ok(()) => {
                office.health.clear("post");
                sent += 1;
                (MailState::Sent, 250)
            }
            Err(Unsent { state, code, why }) => {
                // The club's desk tells of an address.
                if state != MailState::Bounced {
                    office
                        .health
                        .raise("post", format!("A mail to a member did not go out: {why}."));
                }
                waiting += u32::from(state == MailState::Waiting);
                (state, code)
            }
        };
        let report = MailReport {
            mail_id,
            state: state.into(),
            code,
        };
        while office
            .act(&report)
            .await
            .is_err_and(|refusal| !refusal.rule.starts_with("mail"))
        {
            sleep(PAUSE).await;
        }
    }
    Ok(match (sent, waiting) {
        (0, 2..) => REST,
        (0, _) => PAUSE,
        _ => Duration::ZERO,
    })
}

async fn send(
    office: &Office,
    server: Server,
    draft: letters::Draft,
    password: Option<Secret>,
) -> Result<Result<(), Unsent>, Refusal> {
    let person = [draft.person.clone()];
    let mut opened = office
        .vault
        .ask(move |kept, now| kept.vault.unsealed()?.details("mail", &person, now))
        .await?;
    let Some(details) = opened.pop().flatten() else {
        let why = "this node cannot open the address".to_owned();
        return Ok(Err(Unsent {
            state: MailState::Waiting,
            code: 0,
            why,
        }));
    };
    let mail = draft.addressed(office, details);
    outside(move || server.deliver(mail, password.as_ref().map(Secret::expose))).await
}
