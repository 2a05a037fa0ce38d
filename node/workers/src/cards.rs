//! Connects a node to the Stripe accounts of its clubs, for the pages and for the worker.

mod keys;
mod worker;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Instant;

use dctrl_api::NodeClient;
use dctrl_cards::stripe::{self, Stripe};
use dctrl_cards::{Error, Ledger, Order, Payments, ProviderError, Purchase};
use dctrl_client::worker::Waker;
use dctrl_ledger::StateRead;
use dctrl_ledger::query::{self, CardClub};
use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Club, MachineId, MemberId, Refusal, RefusalCode, SiteId, Vend};
use dctrl_ui::t;
use dctrl_vault::VaultHandle;
use serde::Deserialize;

pub use keys::Connected;
pub use worker::CardWorker;

/// The node's settings for card payments.
#[derive(Clone, Debug, Deserialize)]
#[serde(default)]
pub struct CardSettings {
    /// The address of Stripe's API.
    pub url: String,
    /// Whether the key of a sandbox is accepted, whose payments are made up.
    pub allow_test_keys: bool,
}

impl Default for CardSettings {
    fn default() -> Self {
        Self {
            url: stripe::URL.to_owned(),
            allow_test_keys: false,
        }
    }
}

/// What the pages and the worker share about one club.
#[derive(Default)]
struct Shared {
    turn: Arc<tokio::sync::Mutex<()>>,
    /// Somebody has asked for a poll.
    is_hurried: bool,
    /// When the last checkout was opened.
    opened_at: Option<Instant>,
    /// The vends whose guests may be entering their cards.
    vend_ids: Vec<String>,
    /// Why the worker's last round has failed.
    failure: Option<Error>,
}

/// The card payments of all clubs that this node handles.
pub struct Cards {
    client: NodeClient,
    vault: VaultHandle,
    settings: CardSettings,
    clubs: Mutex<BTreeMap<SiteId, Shared>>,
    /// By club and by who has typed it.
    offered: tokio::sync::Mutex<BTreeMap<(SiteId, MemberId), keys::Offered>>,
    waker: OnceLock<Waker>,
}

impl Ledger for Cards {
    fn cluster(&self) -> [u8; 32] {
        self.client.cluster()
    }

    fn read<T>(&self, read: impl FnOnce(&dyn StateRead) -> T) -> T {
        read(&self.client.service.gateway().store.snapshot())
    }

    async fn act<P: Payload + Sync>(&self, it: &P) -> Result<(), Refusal> {
        let NodeClient {
            service, identity, ..
        } = &self.client;
        service.act_encrypted(identity, it).await
    }
}

/// Explains a failure in the reader's language.
#[must_use]
pub fn refusal(error: &Error) -> Refusal {
    use RefusalCode::{Invalid, Precond};
    let (code, message) = match error {
        Error::Ledger(refusal) => return refusal.clone(),
        Error::Pending => (Precond, t!("cards-payment-on-its-way")),
        Error::NothingOpen => (Precond, t!("cards-nothing-open")),
        Error::Provider(ProviderError::Refused {
            is_amount: true,
            message,
        }) => (Invalid, t!("cards-amount-refused", why = message)),
        Error::Provider(
            ProviderError::Refused { message, .. } | ProviderError::Unsure(message),
        ) => (Precond, t!("recorded-cards-request-refused", why = message)),
        Error::Provider(ProviderError::Key(why)) => {
            (Precond, t!("recorded-cards-key-refused", why = why))
        }
        Error::Provider(ProviderError::Unreachable(why)) => (
            RefusalCode::Unavailable,
            t!("recorded-cards-unreachable", why = why),
        ),
    };
    Refusal::rule(code, "form.card", message)
}

impl Cards {
    /// `vault` has the clubs' keys.
    #[must_use]
    pub fn new(client: NodeClient, vault: VaultHandle, settings: CardSettings) -> Self {
        Self {
            client,
            vault,
            settings,
            clubs: Mutex::default(),
            offered: tokio::sync::Mutex::default(),
            waker: OnceLock::new(),
        }
    }

    /// Tells it how to wake its [`CardWorker`].
    pub fn wakes(&self, waker: Waker) {
        let _ = self.waker.set(waker);
    }

    fn clubs(&self) -> MutexGuard<'_, BTreeMap<SiteId, Shared>> {
        self.clubs.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn shared<T>(&self, site_id: &SiteId, work: impl FnOnce(&mut Shared) -> T) -> T {
        work(self.clubs().entry(site_id.clone()).or_default())
    }

    /// This node's name, unless it has no seat.
    #[must_use]
    pub fn node(&self) -> Option<String> {
        let roster = self.read(query::roster);
        let own = roster.with_key(&self.client.identity.public_key())?;
        Some(own.name().to_owned())
    }

    /// A club, if this node handles its card payments.
    fn club(&self, site_id: &SiteId) -> Result<CardClub, Refusal> {
        let club = self.read(|state| query::card_club(state, site_id));
        club.filter(|it| Some(&it.account.node) == self.node().as_ref())
            .ok_or_else(|| Refusal::rule(RefusalCode::Precond, "form.card", t!("cards-not-here")))
    }

    /// The club whose cards guests can use at a machine, through this node.
    #[must_use]
    pub fn seller(&self, machine_id: &MachineId) -> Option<Club> {
        let node = self.node()?;
        self.read(|state| query::card_seller(state, &node, machine_id))
    }

    /// The club and the amount, if a guest can pay for a vend by card through this node.
    #[must_use]
    pub fn price(&self, vend: &Vend) -> Option<(Club, u64)> {
        let node = self.node()?;
        self.read(|state| query::card_price(state, &node, vend))
    }

    /// Why the last attempt to read a club's account or to charge a card has failed.
    #[must_use]
    pub fn failure(&self, site_id: &SiteId) -> Option<Error> {
        self.clubs().get(site_id)?.failure.clone()
    }

    /// Makes the next poll come sooner, if this node handles the club.
    pub fn hurry(&self, site_id: &SiteId) {
        if self.club(site_id).is_ok() {
            self.ask_for_poll(site_id);
        }
    }

    fn ask_for_poll(&self, site_id: &SiteId) {
        self.shared(site_id, |it| it.is_hurried = true);
        self.waker.get().inspect(|it| it.wake());
    }

    /// The same for a vend, if its guest was sent to Stripe from here.
    pub fn guest_is_back(&self, vend_id: &str) {
        let has_vend = |it: &Shared| it.vend_ids.iter().any(|id| id == vend_id);
        let site_id = self
            .clubs()
            .iter()
            .find(|it| has_vend(it.1))
            .map(|it| it.0.clone());
        site_id.inspect(|it| self.hurry(it));
    }

    fn payments<'a>(
        &'a self,
        club: CardClub,
        provider: &'a Stripe,
        turn: &'a tokio::sync::Mutex<()>,
    ) -> Payments<'a, Stripe, Self> {
        Payments {
            club,
            provider,
            ledger: self,
            turn,
        }
    }

    /// Opens a checkout at Stripe, and returns its address.
    ///
    /// # Errors
    /// If the club takes no cards here, or the checkout cannot be opened. No money has moved then.
    pub async fn checkout(&self, site_id: &SiteId, order: &Order) -> Result<String, Error> {
        let club = self.club(site_id)?;
        if !club.account.is_on {
            return Err(
                Refusal::rule(RefusalCode::Precond, "form.card", t!("cards-are-off")).into(),
            );
        }
        let (stripe, turn) = (
            self.stripe(&club).await?,
            self.shared(site_id, |it| it.turn.clone()),
        );
        let url = self.payments(club, &stripe, &turn).checkout(order).await?;
        self.shared(site_id, |it| {
            it.opened_at = Some(Instant::now());
            if let Purchase::Vend(_, id) = &order.purchase {
                it.vend_ids.push(id.clone());
            }
        });
        self.waker.get().inspect(|it| it.wake());
        Ok(url)
    }

    /// Ends what is under way at a club's account, unless this node cannot reach that any more.
    ///
    /// # Errors
    /// If something is still under way, or the vault is sealed.
    pub async fn wind_up(&self, site_id: &SiteId) -> Result<(), Refusal> {
        let Ok(club) = self.club(site_id) else {
            return Ok(());
        };
        let turn = self.shared(site_id, |it| it.turn.clone());
        let done = async {
            self.payments(club.clone(), &self.stripe(&club).await?, &turn)
                .wind_up()
                .await
        };
        match done.await {
            Ok(()) | Err(Error::Provider(ProviderError::Key(_))) => Ok(()),
            Err(why) => Err(refusal(&why)),
        }
    }

    /// Books what has happened at Stripe now, for somebody who has just come back from there.
    ///
    /// # Errors
    /// If something may be left to book. The worker goes on trying.
    pub async fn book(&self, site_id: &SiteId) -> Result<(), Error> {
        let club = self.club(site_id)?;
        let (stripe, turn) = (
            self.stripe(&club).await?,
            self.shared(site_id, |it| it.turn.clone()),
        );
        let booked = self.payments(club, &stripe, &turn).book().await;
        booked.inspect_err(|_| self.hurry(site_id))
    }
}
