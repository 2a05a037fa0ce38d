//! Changes the server's address. A browser keeps its key for one address, so that signs people out.

use anyhow::Context as _;
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{MemberId, NodeUpdate, node_change::Kind};
use dctrl_settings::home;
use dctrl_setup::{address, edit::Draft, sign_in};
use dctrl_ui::text::Language;
use dctrl_vault::sign_in::{AccountEmail, EmailReason};
use dctrl_web::server::{Address, Changed};

use super::Operations;

impl Operations {
    /// The address at which the server can be reached now.
    pub(super) fn address(&self) -> Address {
        let url = address::pages_url(&self.config);
        Address {
            host: url.rsplit("://").next().unwrap_or_default().to_owned(),
            has_certificate: self.config.https.domain.is_some(),
        }
    }

    pub(super) fn signed_in(&self) -> Vec<MemberId> {
        query::members_with_keys(&self.gateway.store.snapshot())
    }

    /// Returns `None` if this server cannot write to them. The email outlasts the restart.
    fn send_new_address(&self, member_id: MemberId, url: &str) -> Option<()> {
        let vault = self
            .vault
            .as_ref()
            .filter(|_| !self.config.mail.host.is_empty())?;
        let (state, today) = (self.gateway.store.snapshot(), Zone::default().day(now_ms()));
        query::sends_email_to(&state, &self.gateway.node_name(), &member_id).then_some(())?;
        let person = query::person(&state, &member_id);
        let details =
            vault.ask(move |kept, now| kept.vault.unsealed()?.details("node", &[person], now));
        let details = self
            .runtime
            .block_on(details)
            .ok()?
            .pop()?
            .filter(|it| !it.mail_on(today).is_empty())?;
        let reason = Language::find(&details.language)
            .unwrap_or_else(Language::current)
            .apply(|| EmailReason::Written {
                subject: t!(
                    "address-email-subject",
                    club = self.gateway.identity.genesis.name
                ),
                text: format!(
                    "{}\n\n{url}/me\n\n{}",
                    t!("address-email-text"),
                    t!("address-email-full-rights")
                )
                .into(),
                is_urgent: false,
            });
        let email = AccountEmail {
            to: details.mail_on(today).to_owned(),
            member_id: member_id.into(),
            reason,
        };
        self.runtime
            .block_on(vault.ask(|kept, now| kept.sign_in(now)?.send(email)))
            .ok()
    }

    pub(super) fn set_address(
        &self,
        address: &Address,
        tells_members: bool,
    ) -> anyhow::Result<Changed> {
        let (config, mut draft) = (&self.config, Draft::open(&self.config.file)?);
        let host = draft.set_address(
            address,
            config.web.listen.context("web.listen is not set")?,
            config.https.listen,
        )?;
        draft.save(&config.file)?;
        let (row, roster) = (
            dctrl_setup::node_row(config, String::new(), &self.identity, &host),
            query::roster(&self.gateway.store.snapshot()),
        );
        let has_moved = roster
            .with_key(&row.key)
            .and_then(|own| own.node.as_ref())
            .is_some_and(|own| own.gossip_endpoint != row.gossip_endpoint);
        let update = NodeUpdate {
            key: row.key,
            curve_key: row.curve_key,
            gossip_endpoint: row.gossip_endpoint,
            bus_endpoint: row.bus_endpoint,
            door_endpoint: row.door_endpoint,
        };
        let told = has_moved
            .then(|| self.propose(Kind::Update(update)))
            .transpose();
        let warning = told
            .err()
            .map(|why| t!("operations-other-servers-and-machines", why = why))
            .unwrap_or_default();
        let url = draft.read(&config.file)?.pages_url();
        if url == config.pages_url() {
            return Ok(self.restarting(format!("{} {warning}", t!("server-saved"))));
        }
        let client = config.file.with_file_name(home::CLIENT_SETTINGS);
        if let Ok(text) = std::fs::read_to_string(&client) {
            home::write(
                &client,
                text.replace(
                    &format!("\"{}\"", config.pages_url()),
                    &format!("\"{url}\""),
                ),
            )?;
        }
        let members = if tells_members {
            self.signed_in()
        } else {
            Vec::new()
        };
        let count = members
            .into_iter()
            .filter_map(|id| self.send_new_address(id, &url))
            .count();
        Ok(Changed {
            link: sign_in::operators_path(config).map(|path| format!("{url}{path}")),
            ..self.restarting(format!(
                "{} {warning}",
                t!("address-changed", url = url, count = count)
            ))
        })
    }
}
