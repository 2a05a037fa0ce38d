//! Keeps the vault's keys to personal data in line with the ledger, and shares them with the other
//! data custodians.

use dctrl_api::node_client::{NodeClient, unavailable};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::query::{self, PersonsSeen};
use dctrl_proto::v1::{DataKeeper, KeeperAnnounce, PersonShare, Refusal, RefusalCode, SiteId};
use dctrl_vault::{Custody, VaultHandle};

/// Keys that one action hands on.
const SHARES_MAX: usize = 100;

/// The worker of a data custodian. New blocks wake it.
pub struct CustodyWorker {
    client: NodeClient,
    vault: VaultHandle,
    sends_mail: bool,
    mail_sites: Vec<SiteId>,
    /// The last state that was dealt with.
    done: Option<PersonsSeen>,
}

impl Worker for CustodyWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            match self.update_keys().await {
                Ok(()) => Ok(Next::Idle),
                Err(refusal) if refusal.code() == RefusalCode::Unavailable => {
                    self.done = None;
                    Err(refusal.into())
                }
                Err(refusal) => Err(Error::Alert(format!(
                    "The keys to personal data are not up to date: {}",
                    refusal.message
                ))),
            }
        })
    }
}

impl CustodyWorker {
    /// Reports to the ledger whether this node sends email, and for which sites; none means all.
    #[must_use]
    pub fn new(
        client: NodeClient,
        vault: VaultHandle,
        sends_mail: bool,
        mail_sites: Vec<SiteId>,
    ) -> Self {
        Self {
            client,
            vault,
            sends_mail,
            mail_sites,
            done: None,
        }
    }

    async fn update_keys(&mut self) -> Result<(), Refusal> {
        if let Some(trouble) = self.vault.trouble() {
            return Err(unavailable(trouble));
        }
        let (before, sends_mail) = (self.done.clone(), self.sends_mail);
        let read = self.client.read(move |state, node| {
            // A federation without clubs and email needs no data custodian.
            (sends_mail || query::persons_changed(state) > 0).then(|| {
                let custodian = query::custodian(state, node).unwrap_or_else(|| DataKeeper {
                    node: node.to_owned(),
                    ..DataKeeper::default()
                });
                let changes = query::person_changes(state, before);
                let custody = Custody {
                    height: query::meta(state).height,
                    custodian,
                    persons: changes.persons,
                    is_partial: changes.is_partial,
                };
                (changes.seen, custody)
            })
        });
        let Some((seen, custody)) = read.await else {
            return Ok(());
        };
        if custody.is_partial && custody.persons.is_empty() {
            self.done = Some(seen);
            return Ok(());
        }
        let custodian = custody.custodian.clone();
        let (announce, shares) = self
            .vault
            .ask(move |kept, now| kept.vault.unsealed()?.keep_up(&custody, now))
            .await?;
        if (&custodian.key, custodian.sends_mail, &custodian.mail_sites)
            != (&announce.key, sends_mail, &self.mail_sites)
        {
            self.client
                .act(&KeeperAnnounce {
                    sends_mail,
                    mail_sites: self.mail_sites.clone(),
                    ..announce
                })
                .await?;
        }
        for some in shares.chunks(SHARES_MAX) {
            self.client
                .act(&PersonShare {
                    shares: some.to_vec(),
                })
                .await?;
        }
        self.done = Some(seen);
        Ok(())
    }
}
