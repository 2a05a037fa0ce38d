//! Sends the operator one email for each incident, and one when it is over.

use std::{
    collections::BTreeMap,
    fs,
    path::PathBuf,
    time::{Duration, Instant},
};

use dctrl_api::{Gateway, node_client::outside};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_proto::v1::Incident;
use dctrl_ui::{
    t,
    text::{Language, recorded},
};
use dctrl_vault::{Secret, VaultHandle};

use super::{Board, quiet_after};
use crate::{email::Server, secrets};

const POLL: Duration = Duration::from_secs(1);
const RETRY: Duration = Duration::from_secs(60);

/// Decides which emails are due.
#[derive(Default)]
struct Tracker {
    /// When each was seen first and last.
    seen: BTreeMap<String, (Instant, Instant)>,
    /// By id: what the operator has been told.
    mailed: BTreeMap<String, String>,
}

/// An email that is due.
#[derive(Debug, PartialEq)]
enum Due {
    Begun(Incident),
    Over(Incident),
}

impl Tracker {
    /// `present` says of each incident whether it is for the operator.
    fn due(&mut self, present: &[(Incident, bool)], after: Duration, now: Instant) -> Option<Due> {
        // A halt hides other incidents, which have not ended by that.
        let is_halted = present.iter().any(|(one, _)| one.is_halt);
        for id in self.mailed.keys() {
            let times = self.seen.entry(id.clone()).or_insert((now, now));
            times.1 = if is_halted { now } else { times.1 };
        }
        for (one, _) in present {
            self.seen.entry(one.id.clone()).or_insert((now, now)).1 = now;
        }
        (self.seen).retain(|id, (_, last)| *last == now || self.mailed.contains_key(id));
        let begun = present.iter().find(|(one, is_for_operator)| {
            let is_new = !self.mailed.contains_key(&one.id);
            *is_for_operator && is_new && now - self.seen[&one.id].0 >= after
        });
        let begun = begun.map(|(one, _)| Due::Begun(one.clone()));
        begun.or_else(|| {
            let has_ended = |id: &String| now - self.seen[id].1 > quiet_after(after);
            let (id, text) = self.mailed.iter().find(|(id, _)| has_ended(id))?;
            Some(Due::Over(Incident {
                id: id.clone(),
                text: text.clone(),
                ..Incident::default()
            }))
        })
    }

    fn note_sent(&mut self, due: Due) {
        match due {
            Due::Begun(it) => self.mailed.insert(it.id, it.text.replace('\n', " ")),
            Due::Over(it) => self.mailed.remove(&it.id),
        };
    }
}

/// The worker. It talks to the mail server itself, because the ledger's outbox needs a quorum.
pub struct IncidentMailer {
    /// The node.
    pub gateway: Gateway,
    /// Has the incidents.
    pub board: Board,
    /// Has the mail server's password.
    pub vault: VaultHandle,
    /// The mail server.
    pub server: Server,
    /// The operator's address.
    pub to: String,
    /// The operator's language.
    pub language: Language,
    /// The address of this node's pages.
    pub url: String,
    /// For how long an incident must last.
    pub after: Duration,
    /// Remembers across restarts what was sent.
    pub file: PathBuf,
}

impl IncidentMailer {
    /// The worker with these settings.
    #[must_use]
    pub fn worker(self) -> impl Worker {
        let lines = fs::read_to_string(&self.file).unwrap_or_default();
        let rows = (lines.lines()).map(|line| line.split_once('\t').unwrap_or((line, "")));
        let mailed = (rows.map(|(id, text)| (id.to_owned(), text.to_owned()))).collect();
        Sender {
            settings: self,
            tracker: Tracker {
                mailed,
                ..Tracker::default()
            },
        }
    }

    /// The node's incidents, and those of machines, of which the operator hears if nobody else does.
    fn present(&self) -> Vec<(Incident, bool)> {
        let posted = self.board.lock();
        let own = posted.incidents.iter().map(|it| (it.clone(), true));
        own.chain(posted.machines.incidents.clone()).collect()
    }

    /// The subject and the text.
    fn write(&self, due: &Due) -> (String, String) {
        let (Due::Begun(incident) | Due::Over(incident)) = due;
        let first = incident
            .text
            .split_inclusive(". ")
            .next()
            .unwrap_or_default();
        let first = recorded(first.trim_end());
        let (first, all) = match due {
            Due::Begun(_) => (first, recorded(&incident.text)),
            Due::Over(_) => {
                let over = t!("recorded-incident-over", why = first);
                (over.clone(), over)
            }
        };
        let subject = format!("{}: {first}", self.gateway.identity.genesis.name);
        let mut text = format!("{all}\n\n{}/desk\n\n", self.url);
        if !incident.command.is_empty() {
            text += &format!("{} {}\n\n", t!("mailer-on-command-line"), incident.command);
        }
        (
            subject,
            text + &t!(
                "mailer-server-has-sent-this",
                node = self.gateway.node_name()
            ),
        )
    }

    async fn send(&self, due: &Due) -> Result<(), String> {
        // A recovery is news and no lasting state. Nor can an end be told without its text.
        if matches!(due, Due::Over(it) if it.id.starts_with("recovery/") || it.text.is_empty()) {
            return Ok(());
        }
        let password = secrets::optional(&self.vault, "mail/password")
            .await
            .unwrap_or_default();
        let (server, to, (subject, text)) = (
            self.server.clone(),
            self.to.clone(),
            self.language.apply(|| self.write(due)),
        );
        let sent = outside(move || {
            server.send(&to, &subject, &text, password.as_ref().map(Secret::expose))
        });
        sent.await
            .map_err(|refusal| refusal.message)?
            .map_err(|error| error.to_string())
    }
}

struct Sender {
    settings: IncidentMailer,
    tracker: Tracker,
}

impl Worker for Sender {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        const ALERT: &str = "incident email";
        let (present, before) = (self.settings.present(), self.tracker.mailed.clone());
        let mut next = Next::Pause(POLL);
        match self
            .tracker
            .due(&present, self.settings.after, Instant::now())
        {
            None => context.health().clear(ALERT),
            Some(due) => {
                match context.block_on_with_grace(crate::STOP_GRACE, self.settings.send(&due)) {
                    Some(Ok(())) => {
                        self.tracker.note_sent(due);
                        next = Next::After(Duration::ZERO);
                    }
                    Some(Err(why)) => {
                        context
                            .health()
                            .raise(ALERT, format!("A mail did not go out: {why}"));
                        next = Next::Pause(RETRY);
                    }
                    None => {}
                }
            }
        }
        let rows = self.tracker.mailed.iter();
        let lines = String::from_iter(rows.map(|(id, text)| format!("{id}\t{text}\n")));
        if before != self.tracker.mailed
            && let Err(error) = fs::write(&self.settings.file, lines)
        {
            tracing::warn!(%error, "an incident may be sent again after a restart");
        }
        Ok(next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_incident_is_mailed_once_when_it_lasts_and_once_when_it_has_stayed_away() {
        let (mut tracker, start) = (Tracker::default(), Instant::now());
        let steps: [(u64, &[&str], &str); 16] = [
            (0, &["node/b", "heard"], ""),
            (30, &["heard"], ""),
            (70, &["node/b", "heard"], ""),
            (130, &["node/b", "heard"], "node/b begins"),
            (140, &["heard"], ""),
            (300, &["node/b"], ""),
            (400, &["quorum"], ""),
            (2000, &["quorum"], "quorum begins"),
            (2001, &["node/b"], ""),
            (2302, &["node/b"], "quorum ends"),
            (2303, &["node/b"], ""),
            (2500, &[], ""),
            (3000, &[], "node/b ends"),
            (3001, &[], ""),
            (3002, &["node/b"], ""),
            (3062, &["node/b"], "node/b begins"),
        ];
        for (seconds, ids, expected) in steps {
            let incident = |id: &&str| Incident {
                id: (*id).to_owned(),
                is_halt: *id == "quorum",
                ..Incident::default()
            };
            let present = Vec::from_iter(ids.iter().map(|id| (incident(id), *id != "heard")));
            let now = start + Duration::from_secs(seconds);
            let due = tracker.due(&present, Duration::from_secs(60), now);
            let said = match &due {
                Some(Due::Begun(it)) => format!("{} begins", it.id),
                Some(Due::Over(it)) => format!("{} ends", it.id),
                None => String::new(),
            };
            assert_eq!(said, expected, "at {seconds} s");
            due.into_iter().for_each(|due| tracker.note_sent(due));
        }
    }
}
