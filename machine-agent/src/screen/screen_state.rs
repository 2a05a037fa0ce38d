//! Catalogue and checkout, with whoever waits for a change of them.

mod buttons;
mod calls;
mod language;
mod machine_keys;
mod shopping;
mod ways;

use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Mutex, MutexGuard, PoisonError};

use dctrl_client::follow::Position;
use dctrl_proto::claim::CLAIM_SECRET_BYTES;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BasketLine, BusBody, Genesis, MachineId, Sats, VendState, Verdict};
use dctrl_ui::{
    components::{pictures::Pictures, stage::Step},
    features::vend,
    t,
};
use tokio::sync::watch;

use super::catalogue::Catalogue;
use super::checkout::{Checkout, Claim, Hand, Moment, Purchase};
use super::pad::Wish;
use super::scene::{Sale, Scene};
use crate::clock;

pub(crate) use shopping::Request;

/// Wishes that wait for the quoter.
const ASKS_MAX: usize = 4;
/// So long after the last touch nobody is there any more.
const IDLE_MS: u64 = 120_000;
/// So long after the last sign of a node the machine is offline.
const OFFLINE_MS: u64 = 15_000;

/// What the federation is asked for.
#[derive(Debug)]
pub(super) enum Ask {
    /// The price of a slot, for the holder of a claim code.
    Price {
        slot: String,
        basket: Vec<BasketLine>,
        claim: Claim,
    },
    /// That a fob pays for a basket.
    Charge {
        tap: dctrl_proto::fob::Tap,
        sale_id: String,
        lines: Vec<BasketLine>,
    },
    /// That a price is not wanted any more.
    GiveUp { vend_id: String },
    /// That a product which was paid for comes out now.
    Call { vend_id: String },
    /// That a fob pays.
    Pay(Wish),
}

/// What all threads of the screen share.
pub(crate) struct ScreenState {
    machine_id: MachineId,
    inside: Mutex<Inside>,
    /// Counts the changes.
    changed: watch::Sender<u64>,
    asks: SyncSender<Ask>,
}

struct Inside {
    catalogue: Catalogue,
    checkout: Checkout,
    ways: ways::Ways,
    shop: shopping::Shop,
    language: language::Choice,
    marked: usize,
    /// By the clock that nobody can set.
    touched_ms: u64,
    heard_ms: u64,
    /// Whether the machine was offline, and idle, when that was last checked.
    quiet: (bool, bool),
    /// How far the federation's time is ahead of that clock, by the newest that was heard.
    ahead_ms: Option<u64>,
}

impl Inside {
    /// What is to be shown of a purchase.
    fn buying(&self, purchase: &Purchase, now: Moment) -> Scene {
        let stage = self.catalogue.current.stage(&purchase.vend);
        // Nobody should pay a machine that does not hear of it.
        if self.is_offline(now) && stage.step == Step::Pay {
            return Scene::Offline;
        }
        let is_unpaid = stage.step == Step::Pay && purchase.vend.cash.is_none();
        if let Some(why) = self.catalogue.trouble().filter(|_| is_unpaid) {
            return Scene::Broken(why);
        }
        if let Some((prompt, digits)) = self.ways.pad.prompt() {
            let what = t!(
                "purchases-for",
                product = self.catalogue.product(&purchase.vend).name,
                price = dctrl_ui::format::money::sats(purchase.vend.price_sats)
            );
            return Scene::Pin {
                prompt,
                what,
                digits,
            };
        }
        // A code that changes under the camera would be paid the slow way.
        if purchase.vend.awaits_invoice() {
            return Scene::Asking(purchase.vend.slot.clone());
        }
        Scene::Buying(Box::new(Sale {
            stage,
            product: self.catalogue.quoted(&purchase.vend),
            vend: purchase.vend.clone(),
            code: purchase.claim.text().to_owned(),
            time_ms: now.time_ms,
            on_chain: self.ways.on_chain_for == purchase.vend.id,
        }))
    }

    fn now(&self) -> Moment {
        let clock::Now { boot_ms, wall_ms } = clock::now();
        Moment {
            boot_ms,
            time_ms: self.ahead_ms.map_or(wall_ms, |ahead_ms| boot_ms + ahead_ms),
        }
    }

    /// A federation without a quorum is no better than none.
    fn is_offline(&self, now: Moment) -> bool {
        self.shop.is_stalled || now.boot_ms.saturating_sub(self.heard_ms) > OFFLINE_MS
    }

    fn is_idle(&self, now: Moment) -> bool {
        now.boot_ms > self.touched_ms + IDLE_MS
    }
}

impl ScreenState {
    pub(super) fn new(
        machine_id: &MachineId,
        checkout: Checkout,
        genesis: &Genesis,
    ) -> (Self, Receiver<Ask>) {
        let (asks, asked) = sync_channel(ASKS_MAX);
        let mut catalogue = Catalogue::default();
        catalogue.current.policy = genesis.policy.clone().unwrap_or_default();
        // Names and prices of the beginning, until a node reports the present ones.
        for product in &genesis.products {
            let product = Some(product.clone());
            catalogue.hear(
                machine_id,
                Event::Product(dctrl_proto::v1::ProductChanged { product }),
            );
        }
        let boot_ms = clock::now().boot_ms;
        let inside = Inside {
            catalogue,
            checkout,
            ways: ways::Ways::default(),
            shop: shopping::Shop::default(),
            language: language::Choice::default(),
            marked: 0,
            touched_ms: boot_ms,
            heard_ms: boot_ms,
            quiet: (false, false),
            ahead_ms: None,
        };
        let screen_state = Self {
            machine_id: machine_id.to_owned(),
            inside: Mutex::new(inside),
            changed: watch::Sender::new(0),
            asks,
        };
        (screen_state, asked)
    }

    fn lock(&self) -> MutexGuard<'_, Inside> {
        self.inside.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn notify_change(&self) {
        let mut inside = self.lock();
        let now = inside.now();
        inside.reset_language(now);
        drop(inside);
        self.changed.send_modify(|changes| *changes += 1);
    }

    /// Announces each change by its number.
    pub(super) fn changes(&self) -> watch::Receiver<u64> {
        self.changed.subscribe()
    }

    /// From where on something may be new about the purchase at hand.
    pub(super) fn after(&self) -> Option<Position> {
        self.lock().checkout.after()
    }

    /// A node has said something. Only what a quorum has signed may ask for money, or tells
    /// the time.
    pub(super) fn hear(&self, body: BusBody, certified: bool) {
        let at = Position::of(&body);
        let mut inside = self.lock();
        if certified {
            let ahead_ms = body.time_ms.saturating_sub(clock::now().boot_ms);
            inside.ahead_ms = inside.ahead_ms.max(Some(ahead_ms));
            inside.shop.is_stalled = false;
        }
        let now = inside.now();
        inside.heard_ms = now.boot_ms;
        let changed = match body.event {
            Some(Event::Vend(changed)) if certified => changed.vend.is_some_and(|vend| {
                let is_paid = !vend.basket.is_empty()
                    && vend.state() >= VendState::PaymentSeen
                    && vend.state() != VendState::Expired;
                let language = inside.language.current();
                let is_call = inside.catalogue.follow_call(&vend, at);
                let is_news = language.apply(|| inside.checkout.hear(vend, at, now));
                if is_news && is_paid {
                    inside.shop.basket.clear(now.boot_ms, String::new());
                }
                is_news || is_call
            }),
            Some(Event::Sale(sale)) if certified => {
                inside.shop.hear(now.boot_ms, &sale);
                true
            }
            Some(Event::Rules(changed)) if certified => {
                inside.checkout.set_rules(&changed);
                let event = Event::Rules(changed);
                inside.catalogue.hear(&self.machine_id, event)
            }
            Some(event) => inside.catalogue.hear(&self.machine_id, event),
            None => false,
        };
        drop(inside);
        if changed {
            self.at_pad(|_, _| None);
        }
    }

    /// A node has answered.
    pub(super) fn heard(&self) {
        self.lock().heard_ms = clock::now().boot_ms;
    }

    /// How long no node has said anything, milliseconds.
    pub(super) fn silent_ms(&self) -> u64 {
        clock::now().boot_ms.saturating_sub(self.lock().heard_ms)
    }

    /// The federation's time, milliseconds since the Unix epoch.
    pub(super) fn time_ms(&self) -> u64 {
        self.lock().now().time_ms
    }

    /// Time has passed.
    pub(super) fn tick(&self) {
        let mut inside = self.lock();
        let now = inside.now();
        // A price that nobody has paid must not keep the machine from selling offline.
        let is_void = matches!(inside.checkout.hand(), Hand::Buying(it) if it.vend.state() == VendState::Reserved && it.vend.cash.is_none())
            && inside.is_offline(now)
            && inside.uses_basket(now);
        if is_void {
            inside.checkout.free(now);
        }
        let freed = is_void
            | inside.checkout.tick(now)
            | inside.ways.tick(now.boot_ms)
            | inside.shop.tick(now.boot_ms)
            | inside.reset_language(now);
        let quiet = (inside.is_offline(now), inside.is_idle(now));
        let turned = std::mem::replace(&mut inside.quiet, quiet) != quiet;
        drop(inside);
        if freed || turned {
            self.at_pad(|_, _| None);
        }
    }

    /// Somebody wants what is in a slot. Returns whether a price is asked for.
    pub(super) fn choose(&self, slot: &str) -> bool {
        if self.call_from(slot) {
            return false;
        }
        let uses_basket = {
            let mut inside = self.lock();
            let now = inside.now();
            // The next person at a fridge need not close the last one's receipt first.
            let is_over = |hand: &Hand| match hand {
                Hand::Buying(it) => vend::stage(&it.vend).step == Step::Take,
                hand => matches!(hand, Hand::Refused { .. }),
            };
            if inside.uses_basket(now) && is_over(inside.checkout.hand()) {
                inside.checkout.free(now);
            }
            inside.uses_basket(now) && matches!(inside.checkout.hand(), Hand::Free)
        };
        if uses_basket {
            self.add(slot);
        }
        !uses_basket && self.ask_price(slot, Vec::new())
    }

    fn ask_price(&self, slot: &str, basket: Vec<BasketLine>) -> bool {
        let mut secret = [0; CLAIM_SECRET_BYTES];
        if getrandom::fill(&mut secret).is_err() {
            return false;
        }
        let claim = Claim::new(secret);
        let slot = slot.to_owned();
        let mut inside = self.lock();
        let now = inside.now();
        inside.touched_ms = now.boot_ms;
        let asked = inside.checkout.choose(&slot, claim.clone())
            && self
                .asks
                .try_send(Ask::Price {
                    slot,
                    basket,
                    claim: claim.clone(),
                })
                .is_ok();
        if !asked {
            let why = inside
                .language
                .current()
                .apply(|| t!("shopping-machine-is-busy-try"));
            inside.checkout.refused(&claim, why, now);
        }
        drop(inside);
        self.notify_change();
        asked
    }

    /// There is no price for whoever asked with this claim code.
    pub(super) fn refused(&self, claim: &Claim, why: String) {
        let mut inside = self.lock();
        let now = inside.now();
        inside.checkout.refused(claim, why, now);
        inside.ways.pad.forget();
        drop(inside);
        self.notify_change();
    }

    /// Whether the price for this claim code is still asked for.
    pub(super) fn is_asking(&self, claim: &Claim) -> bool {
        matches!(self.lock().checkout.hand(), Hand::Asking { claim: asked, .. } if asked == claim)
    }

    /// Somebody goes back, or is done.
    pub(super) fn back(&self) {
        let mut inside = self.lock();
        let now = inside.now();
        inside.touched_ms = now.boot_ms;
        if inside.checkout.is_fresh(now) {
            return;
        }
        inside.ways.pad.forget();
        match inside.checkout.hand() {
            Hand::Free => {
                drop(inside);
                return self.empty_basket();
            }
            Hand::Asking { .. } => {}
            Hand::Refused { .. } => inside.checkout.free(now),
            Hand::Buying(purchase) => match vend::stage(&purchase.vend).step {
                // It stays until that is sure: who paid a moment ago must get the code.
                Step::Pay if purchase.vend.received_sats == Sats::ZERO => {
                    let vend_id = purchase.vend.id.clone();
                    let _ = self.asks.try_send(Ask::GiveUp { vend_id });
                }
                Step::Coming if purchase.vend.state() != VendState::Authorised => {}
                _ => inside.checkout.free(now),
            },
        }
        drop(inside);
        self.notify_change();
    }

    /// Somebody is there.
    pub(super) fn wake(&self) {
        self.lock().touched_ms = clock::now().boot_ms;
        self.notify_change();
    }

    /// What is to be shown at this moment.
    pub(super) fn scene(&self, pictures: &Pictures) -> Scene {
        let mut inside = self.lock();
        inside.catalogue.takes_currency =
            !inside.shop.currency.is_empty() || !inside.checkout.has_wallet();
        let now = inside.now();
        let offline = inside.is_offline(now);
        if inside.ways.is_door {
            let unlocked = inside.ways.is_unlocked.then_some(Verdict::Open);
            return Scene::Door(unlocked.or(inside.ways.verdict.map(|(verdict, _)| verdict)));
        }
        if let Some(slot) = &inside.ways.awaited_key {
            return Scene::PressKey(slot.clone());
        }
        if let Some(scene) = inside
            .shopping(now, pictures)
            .filter(|_| matches!(inside.checkout.hand(), Hand::Free))
        {
            return scene;
        }
        match inside.checkout.hand() {
            Hand::Buying(purchase) => return inside.buying(purchase, now),
            _ if offline => return Scene::Offline,
            Hand::Asking { slot, .. } => return Scene::Asking(slot.clone()),
            Hand::Refused { why, .. } => return Scene::Refused(why.clone()),
            Hand::Free => {}
        }
        if let Some(why) = inside.catalogue.trouble() {
            return Scene::Broken(why);
        }
        if !inside.catalogue.is_loaded() {
            return Scene::Starting;
        }
        if inside.is_idle(now) {
            return Scene::Idle;
        }
        let goods = inside.catalogue.goods(&|id| pictures.has(id));
        let buyable = goods.iter().filter(|good| good.missing.is_empty());
        let marked = inside.marked.checked_sub(1);
        let marked = marked.and_then(|at| buyable.clone().nth(at));
        Scene::Choose {
            marked: marked.map(|good| good.slot.clone()),
            goods,
        }
    }
}

#[cfg(test)]
mod tests;
