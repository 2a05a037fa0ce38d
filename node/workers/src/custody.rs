//! Keeps the vault's keys to personal data in line with the ledger, and shares them with the other
//! data custodians.

use dctrl_api::node_client::{NodeClient, unavailable};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::StateRead;
use dctrl_ledger::query::{self, KeyCustody, PersonsSeen};
use dctrl_proto::v1::{
    DataKeeper, KeeperAnnounce, PersonShare, Refusal, RefusalCode, SiteId, TextKeyShare,
};
use dctrl_vault::{Custody, CustodyWork, VaultHandle};

/// Keys that one action hands on.
const SHARES_MAX: usize = 100;

/// The worker of a data custodian. New blocks wake it.
pub struct CustodyWorker {
    client: NodeClient,
    vault: VaultHandle,
    sends_mail: bool,
    mail_sites: Vec<SiteId>,
    pages_url: String,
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
    /// Reports to the ledger where this node serves its pages, whether it sends email, and for
    /// which sites; none means all.
    #[must_use]
    pub fn new(
        client: NodeClient,
        vault: VaultHandle,
        sends_mail: bool,
        mail_sites: Vec<SiteId>,
        pages_url: String,
    ) -> Self {
        Self {
            client,
            vault,
            sends_mail,
            mail_sites,
            pages_url,
            done: None,
        }
    }

    async fn update_keys(&mut self) -> Result<(), Refusal> {
        if let Some(trouble) = self.vault.trouble() {
            return Err(unavailable(trouble));
        }
        let (before, sends_mail) = (self.done.clone(), self.sends_mail);
        let read = self
            .client
            .read(move |state, node| Some(custody(state, node, before)));
        let Some((seen, custody)) = read.await else {
            return Ok(());
        };
        let custodian = custody.custodian.clone();
        let pages_url = self.pages_url.as_str();
        if custody.is_partial
            && custody.persons.is_empty()
            && custody.text_keys.is_empty()
            && custodian.pages_url == pages_url
        {
            self.done = Some(seen);
            return Ok(());
        }
        let CustodyWork {
            announce,
            shares,
            text_shares,
        } = self
            .vault
            .ask(move |kept, now| kept.vault.unsealed()?.keep_up(&custody, now))
            .await?;
        if (
            &custodian.key,
            custodian.sends_mail,
            &custodian.mail_sites,
            custodian.pages_url.as_str(),
        ) != (&announce.key, sends_mail, &self.mail_sites, pages_url)
        {
            self.client
                .act(&KeeperAnnounce {
                    sends_mail,
                    mail_sites: self.mail_sites.clone(),
                    pages_url: pages_url.to_owned(),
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
        for some in text_shares.chunks(SHARES_MAX) {
            self.client
                .act(&TextKeyShare {
                    shares: some.to_vec(),
                })
                .await?;
        }
        self.done = Some(seen);
        Ok(())
    }
}

/// What has changed for this node's vault since `before`.
fn custody(
    state: &dyn StateRead,
    node: &str,
    before: Option<PersonsSeen>,
) -> (PersonsSeen, Custody) {
    let custodian = query::custodian(state, node).unwrap_or_else(|| DataKeeper {
        node: node.to_owned(),
        ..DataKeeper::default()
    });
    let changes = query::person_changes(state, before);
    let for_vault = |one: KeyCustody| {
        (
            one.key,
            one.lacking,
            one.can_take_over.iter().any(|name| name == node),
        )
    };
    // Destroying keys makes the list whole, so an owner without any needs no attention.
    let owners = changes
        .text_keys
        .into_iter()
        .filter(|(_, keys)| !keys.is_empty());
    let custody = Custody {
        height: query::meta(state).height,
        custodian,
        persons: changes.persons,
        text_keys: owners
            .map(|(owner, keys)| (owner, keys.into_iter().map(for_vault).collect()))
            .collect(),
        is_partial: changes.is_partial,
    };
    (changes.seen, custody)
}
