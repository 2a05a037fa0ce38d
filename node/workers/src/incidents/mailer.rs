//! Sends the operator one email for each incident.

use std::{
    collections::{BTreeMap, BTreeSet},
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

use crate::{email::Server, secrets};

const POLL: Duration = Duration::from_secs(1);
const RETRY: Duration = Duration::from_secs(60);

/// An incident that comes back within this time is the same one.
const OVER_AFTER: Duration = Duration::from_secs(10 * 60);

/// Decides which incidents are due for an email.
#[derive(Default)]
struct Tracker {
    /// When each was seen first and last.
    seen: BTreeMap<String, (Instant, Instant)>,
    mailed: BTreeSet<String>,
}

impl Tracker {
    fn due<'i>(
        &mut self,
        present: &'i [Incident],
        after: Duration,
        now: Instant,
    ) -> Option<&'i Incident> {
        // A halt hides other incidents, which have not ended by that.
        let is_halted = present.iter().any(|one| one.is_halt);
        for id in &self.mailed {
            let times = self.seen.entry(id.clone()).or_insert((now, now));
            times.1 = if is_halted { now } else { times.1 };
        }
        for one in present {
            self.seen.entry(one.id.clone()).or_insert((now, now)).1 = now;
        }
        self.seen.retain(|id, (_, last)| {
            *last == now || (self.mailed.contains(id) && now - *last < OVER_AFTER)
        });
        self.mailed.retain(|id| self.seen.contains_key(id));
        present
            .iter()
            .find(|one| !self.mailed.contains(&one.id) && now - self.seen[&one.id].0 >= after)
    }
}

/// The worker. It talks to the mail server itself, because the ledger's outbox needs a quorum.
pub struct IncidentMailer {
    /// Its status has the incidents.
    pub gateway: Gateway,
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
        let mailed = fs::read_to_string(&self.file)
            .unwrap_or_default()
            .lines()
            .map(str::to_owned)
            .collect();
        Sender {
            settings: self,
            tracker: Tracker {
                mailed,
                ..Tracker::default()
            },
        }
    }

    /// The incidents, and a further one for each silent machine unless a halt explains that.
    fn present(&self) -> Vec<Incident> {
        let live = (self.gateway.live)();
        let silent = live
            .alerts
            .iter()
            .filter_map(|alert| alert.strip_suffix(" is silent"));
        let silent = silent
            .filter(|_| live.incidents.iter().all(|one| !one.is_halt))
            .map(|id| Incident {
                id: format!("machine/{id}"),
                text: t!("recorded-incident-silent-machine", id = id),
                ..Incident::default()
            });
        live.incidents.iter().cloned().chain(silent).collect()
    }

    /// The subject and the text.
    fn write(&self, incident: &Incident) -> (String, String) {
        let first = incident
            .text
            .split_inclusive(". ")
            .next()
            .unwrap_or_default();
        let subject = format!(
            "{}: {}",
            self.gateway.identity.genesis.name,
            recorded(first.trim_end())
        );
        let mut text = format!("{}\n\n{}/desk\n\n", recorded(&incident.text), self.url);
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

    async fn send(&self, incident: &Incident) -> Result<(), String> {
        let password = secrets::optional(&self.vault, "mail/password")
            .await
            .unwrap_or_default();
        let (server, to, (subject, text)) = (
            self.server.clone(),
            self.to.clone(),
            self.language.apply(|| self.write(incident)),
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
                match context.block_on_with_grace(crate::STOP_GRACE, self.settings.send(due)) {
                    Some(Ok(())) => drop(self.tracker.mailed.insert(due.id.clone())),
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
        let lines = Vec::from_iter(self.tracker.mailed.iter().map(String::as_str)).join("\n");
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
    fn an_incident_is_mailed_once_when_it_lasts_and_again_only_after_it_was_over() {
        let (mut tracker, start) = (Tracker::default(), Instant::now());
        let mut mailed_at = |seconds, ids: &[&str]| {
            let incident = |id: &&str| Incident {
                id: (*id).to_owned(),
                is_halt: *id == "quorum",
                ..Incident::default()
            };
            let present: Vec<Incident> = ids.iter().map(incident).collect();
            let due = tracker.due(
                &present,
                Duration::from_secs(60),
                start + Duration::from_secs(seconds),
            )?;
            tracker.mailed.insert(due.id.clone());
            Some(due.id.clone())
        };
        let steps: [(u64, &[&str], Option<&str>); 12] = [
            (0, &["node/b"], None),
            (30, &[], None),
            (70, &["node/b"], None),
            (130, &["node/b"], Some("node/b")),
            (140, &[], None),
            (300, &["node/b"], None),
            (400, &["quorum"], None),
            (2000, &["quorum"], Some("quorum")),
            (2001, &["node/b"], None),
            (3000, &[], None),
            (3001, &["node/b"], None),
            (3061, &["node/b"], Some("node/b")),
        ];
        for (seconds, ids, expected) in steps {
            assert_eq!(
                mailed_at(seconds, ids).as_deref(),
                expected,
                "at {seconds} s"
            );
        }
    }
}
