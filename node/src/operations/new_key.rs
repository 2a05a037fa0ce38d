//! `dctrl-node new-key`: the node proposes its next key, and restarts with it once that is approved.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use dctrl_auth::Identity;
use dctrl_ledger::query;
use dctrl_proto::{
    protocol_version::NEWEST,
    server::succession_bytes,
    v1::{NodeReincarnate, node_change::Kind},
};
use dctrl_recovery::{Step, new_key};
use dctrl_settings::home;

use super::{NOT_YET, Operations};

const POLL: Duration = Duration::from_secs(1);

impl Operations {
    pub(super) fn new_key(&self, is_sure: bool) -> anyhow::Result<String> {
        let (file, state) = (new_key(&self.config), self.gateway.store.snapshot());
        ensure!(
            query::meta(&state).rules == NEWEST,
            "This needs protocol version {NEWEST}. Upgrade all nodes first."
        );
        let hears_nobody = (self.gateway.live)()
            .contacts
            .values()
            .all(|it| !it.reachable);
        if file.exists() && hears_nobody && query::quorum(&state) > 1 {
            let plan = "This server hears no other, so they may have approved its new key while it was \
                        off. It will start again with that key.";
            let end = match is_sure {
                true => self.take_new_key()?,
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

    fn take_new_key(&self) -> anyhow::Result<String> {
        Step::NewKey.write(&self.config)?;
        Ok(self
            .restarting(t!("operations-server-starts-again-and"))
            .text)
    }

    /// Whether the block that gives the seat to the new key is final.
    fn is_new_key_due(&self) -> bool {
        Identity::load(&new_key(&self.config)).is_ok_and(|next| {
            let roster = query::roster(&self.gateway.store.snapshot());
            roster.with_key(&next.public_key()).is_some()
                && self.gateway.progress.borrow().final_height + 1 >= roster.since_height
        })
    }

    /// Waits until a new key is approved, and restarts with it.
    pub(super) async fn finish_new_key(&self) {
        loop {
            tokio::time::sleep(POLL).await;
            if self.is_new_key_due() {
                match self.take_new_key() {
                    Ok(_) => return,
                    Err(error) => tracing::error!("cannot go on with the new key: {error:#}"),
                }
            }
        }
    }
}
