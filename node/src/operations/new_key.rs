//! `dctrl-node new-key`: the node proposes its next key, and restarts with it once that is approved.

use std::{path::PathBuf, time::Duration};

use anyhow::{Context as _, ensure};
use dctrl_auth::Identity;
use dctrl_ledger::query;
use dctrl_proto::{
    protocol_version::NEWEST,
    server::succession_bytes,
    v1::{NodeReincarnate, node_change::Kind},
};
use dctrl_recovery::{Step, keys};
use dctrl_settings::home;

use super::{NOT_YET, Operations};

/// The shortest time between two looks at the roster.
const PAUSE: Duration = Duration::from_secs(1);
/// A node that has run for so long has heard whoever it can hear.
const LISTENING: Duration = Duration::from_secs(10);
/// For so long a key is tried that is not known to be approved.
const TRIAL: Duration = Duration::from_secs(60);

impl Operations {
    pub(super) fn new_key(&self, is_sure: bool) -> anyhow::Result<String> {
        let (file, state) = (keys::proposed(&self.config), self.gateway.store.snapshot());
        ensure!(
            query::meta(&state).rules == NEWEST,
            "This needs protocol version {NEWEST}. Upgrade all nodes first."
        );
        if file.exists() && self.hears_nobody(LISTENING) && query::quorum(&state) > 1 {
            let plan = "This server hears no other, so they may have approved its new key while it was \
                        off. It will start again with that key, and go back after a minute if that does not help.";
            let end = match is_sure {
                true => self.restart_with(Step::NewKey)?,
                false => NOT_YET.to_owned(),
            };
            return Ok(format!("{plan}\n\n{end}\n"));
        }
        let roster = query::roster(&state);
        let own = roster.with_key(&self.identity.public_key());
        let own = own.context(t!("recorded-incident-retired"))?;
        let mut lines = vec![
            format!(
                "{} gets a new key, and keeps its data, its clubs and its duties.",
                own.name()
            ),
            "Tokens, invitations and members' passwords from this server end with the old key."
                .to_owned(),
        ];
        lines.extend(query::webhooks_of(&state, own.name()).iter().map(|(hook, _)| {
            format!("The webhook {} of {} needs a new secret before this server sends it again.", hook.id, hook.site_id)
        }));
        if !is_sure {
            return Ok(format!("{}\n\n{NOT_YET}\n", lines.join("\n")));
        }
        if !file.exists() {
            home::save_key(&Identity::generate()?, &file)?;
        }
        let next = Identity::load(&file)?;
        // A second proposal would split the approvals.
        let open = query::proposals(&state).into_iter();
        let mut open = open.filter_map(|it| it.proposal?.change?.kind);
        if open.any(|it| matches!(it, Kind::Reincarnate(anew) if anew.new_key == next.public_key()))
        {
            return Ok("This is proposed already, and waits for the other operators.\n".to_owned());
        }
        self.allow_another_key()?;
        let bytes = succession_bytes(&self.gateway.identity.cluster, own.key());
        let proposed = self.propose(Kind::Reincarnate(NodeReincarnate {
            key: own.key().to_vec(),
            incarnation: own.incarnation + 1,
            new_key: next.public_key().to_vec(),
            new_curve_key: next.curve_public().to_vec(),
            instance: own.instance,
            proof: next.sign(&bytes).to_vec(),
        }))?;
        Ok(format!(
            "{}\n\n{}\nLeave this server running. It starts again by itself with its new key.\n",
            lines.join("\n"),
            proposed.text
        ))
    }

    fn hears_nobody(&self, after: Duration) -> bool {
        self.started.elapsed() > after
            && (self.gateway.live)()
                .contacts
                .values()
                .all(|it| !it.reachable)
    }

    fn restart_with(&self, step: Step) -> anyhow::Result<String> {
        step.write(&self.config)?;
        Ok(self
            .restarting(t!("operations-server-starts-again-and"))
            .text)
    }

    /// The step to the key that has the node's seat, if that is not the present one.
    fn key_step(&self) -> Option<Step> {
        let has_seat = |file: PathBuf| {
            let key = Identity::load(&file).ok()?.public_key();
            let roster = query::roster(&self.gateway.store.snapshot());
            roster.with_key(&key)?;
            // The block that has given it the seat must be final.
            (self.gateway.progress.borrow().final_height + 1 >= roster.since_height).then_some(())
        };
        let forward = has_seat(keys::proposed(&self.config)).map(|()| Step::NewKey);
        forward.or_else(|| {
            has_seat(keys::former(&self.config))?;
            self.hears_nobody(TRIAL).then_some(Step::FormerKey)
        })
    }

    /// Waits until another key has the node's seat, and restarts with it.
    pub(super) async fn finish_new_key(&self) {
        let mut progress = self.gateway.progress.clone();
        loop {
            tokio::time::sleep(PAUSE).await;
            match self.key_step().map(|step| self.restart_with(step)) {
                Some(Ok(_)) => return,
                Some(Err(error)) => tracing::error!("cannot change the key: {error:#}"),
                None => {}
            }
            // An idle node is rarely woken for this.
            drop(tokio::time::timeout(TRIAL / 4, progress.changed()).await);
        }
    }
}
