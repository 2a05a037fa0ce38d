//! The screen state's part in baskets: at a fridge, and at a machine that sells offline.

use dctrl_proto::account::barcode;
use dctrl_proto::fob::Tap;
use dctrl_proto::v1::{BasketLine, OfflineAllowance, RulesChanged, Sale};
use dctrl_ui::components::pictures::Pictures;
use dctrl_ui::features::account;
use dctrl_ui::t;

use super::{Ask, Inside, ScreenState};
use crate::screen::checkout::{Hand, Moment};
use crate::screen::fridge::{Basket, Paid, Progress};
use crate::screen::scene::{Scene, Shopping};

/// Requests that wait for the agent's loop.
const REQUESTS_MAX: usize = 16;

/// What the screen asks of the agent's loop, which has the journal.
pub(crate) enum Request {
    /// The loop checks it against the signed allowance.
    SellOffline {
        tap: Tap,
        sale_id: String,
        lines: Vec<BasketLine>,
    },
    Undo {
        sale_id: String,
    },
    UnknownBarcode(String),
}

#[derive(Default)]
pub(super) struct Shop {
    pub(super) is_fridge: bool,
    pub(super) basket: Basket,
    /// That of the site's accounts; empty if it keeps none.
    pub(super) currency: String,
    /// Until when the allowance lets fobs buy offline; 0 for not at all.
    pub(super) offline_until_ms: u64,
    /// A node answers, but the federation has ordered nothing since it was last asked.
    pub(super) is_stalled: bool,
    /// What is chosen next is an empty bottle.
    is_returning: bool,
    requests: Vec<Request>,
}

impl Shop {
    fn request(&mut self, request: Request) {
        if self.requests.len() < REQUESTS_MAX {
            self.requests.push(request);
        }
    }

    /// Returns whether something looks different now.
    pub(super) fn tick(&mut self, now_ms: u64) -> bool {
        let is_forgotten = self.basket.tick(now_ms);
        self.is_returning &= !is_forgotten;
        is_forgotten
    }

    /// A quorum has signed how a sale stands.
    pub(super) fn hear(&mut self, now_ms: u64, sale: &Sale) {
        if !sale.undone {
            self.basket.end(
                now_ms,
                &sale.id,
                Ok(Paid {
                    total: sale.total,
                    balance: Some(sale.balance),
                }),
            );
        } else if sale.id == self.basket.sale_id {
            self.basket.clear(now_ms, undone());
        }
    }
}

fn undone() -> String {
    t!("shopping-purchase-is-undone-please")
}

impl Inside {
    /// Whether a choice goes into the basket, instead of asking the federation for a price.
    pub(super) fn uses_basket(&self, now: Moment) -> bool {
        self.shop.is_fridge || (self.is_offline(now) && now.time_ms < self.shop.offline_until_ms)
    }

    /// What is on the screen while nobody pays a price of the federation, if that is a basket.
    pub(super) fn shopping(&self, now: Moment, pictures: &Pictures) -> Option<Scene> {
        let (shop, is_offline) = (&self.shop, self.is_offline(now));
        let is_busy = !shop.basket.lines.is_empty();
        let can_sell = !is_offline || now.time_ms < shop.offline_until_ms;
        let is_open = self.uses_basket(now)
            && can_sell
            && self.catalogue.is_loaded()
            && (self.catalogue.trouble().is_none()
                || (is_offline && self.catalogue.is_open_offline()));
        let named = |line: &BasketLine| {
            (
                account::line(line, &self.catalogue.name(&line.product_id)),
                line.clone(),
            )
        };
        let currency = self.catalogue.currency(&shop.currency);
        (is_busy || is_open).then(|| {
            Scene::Shopping(Box::new(Shopping {
                goods: self.catalogue.for_basket(
                    &currency,
                    shop.is_fridge,
                    shop.is_returning,
                    &|id| pictures.has(id),
                ),
                lines: shop.basket.lines.iter().map(named).collect(),
                sale_id: shop.basket.sale_id.clone(),
                progress: shop.basket.progress,
                note: shop.basket.note.clone(),
                is_fridge: shop.is_fridge,
                is_returning: shop.is_returning,
                takes_empties: shop.is_fridge
                    && !shop.currency.is_empty()
                    && self.catalogue.has_deposits(),
                takes_fobs: self.ways.takes_fobs,
                has_accounts: !shop.currency.is_empty(),
                takes_bitcoin: self.checkout.has_wallet() && !is_offline && shop.is_fridge,
                is_offline,
                currency,
            }))
        })
    }
}

fn fresh_sale_id() -> String {
    format!(
        "{:016x}",
        getrandom::u64().expect("the system has given randomness before")
    )
}

impl ScreenState {
    fn at_shop<T>(&self, step: impl FnOnce(&mut Inside, Moment) -> T) -> T {
        let mut inside = self.lock();
        let now = inside.now();
        let language = inside.language.current();
        let result = language.apply(|| step(&mut inside, now));
        drop(inside);
        self.notify_change();
        result
    }

    /// The same for something that the buyer does.
    fn touch_shop<T>(&self, step: impl FnOnce(&mut Inside, Moment) -> T) -> T {
        self.at_shop(|inside, now| {
            inside.touched_ms = now.boot_ms;
            step(inside, now)
        })
    }

    /// Puts one unit from a slot into the basket.
    pub(in crate::screen) fn add(&self, slot: &str) {
        self.touch_shop(|inside, now| {
            let Inside {
                shop, catalogue, ..
            } = inside;
            let Some(line) =
                catalogue.line(slot, &catalogue.currency(&shop.currency), shop.is_fridge)
            else {
                return;
            };
            if !shop.is_fridge && shop.basket.progress != Progress::Paying {
                shop.basket.clear(now.boot_ms, String::new());
            }
            if shop.is_returning && line.deposit == 0 {
                return shop
                    .basket
                    .say(now.boot_ms, t!("shopping-there-is-no-deposit"));
            }
            shop.basket.change(
                now.boot_ms,
                &BasketLine {
                    returned: shop.is_returning,
                    ..line
                },
                true,
                fresh_sale_id(),
            );
        });
    }

    /// Takes one unit off the basket's line with this number.
    pub(in crate::screen) fn remove(&self, number: usize) {
        self.touch_shop(|Inside { shop, .. }, now| {
            if let Some(line) = shop
                .basket
                .lines
                .get(number)
                .cloned()
                .filter(|_| shop.basket.progress == Progress::Choosing)
            {
                shop.basket
                    .change(now.boot_ms, &line, false, fresh_sale_id());
            }
        });
    }

    /// A barcode was scanned.
    pub(crate) fn scan(&self, scanned: &str) {
        let Some(code) = barcode(scanned) else { return };
        let slot = self.lock().catalogue.slot_with(&code);
        match slot {
            Some(slot) => drop(self.choose(&slot)),
            None => self.touch_shop(|Inside { shop, .. }, now| {
                shop.basket
                    .say(now.boot_ms, t!("shopping-this-barcode-is-not"));
                shop.request(Request::UnknownBarcode(code));
            }),
        }
    }

    /// Switches between taking goods and returning empty bottles.
    pub(in crate::screen) fn switch_returning(&self) {
        self.touch_shop(|Inside { shop, .. }, now| {
            shop.is_returning ^= shop.is_fridge;
            shop.basket.say(now.boot_ms, String::new());
        });
    }

    /// Empties the basket, or takes a receipt off the screen.
    pub(super) fn empty_basket(&self) {
        self.at_shop(|Inside { shop, .. }, now| {
            if shop.basket.progress != Progress::Paying {
                shop.basket.clear(now.boot_ms, String::new());
                shop.is_returning = false;
            }
        });
    }

    /// Undoes the purchase that is on a fridge's screen.
    pub(in crate::screen) fn undo(&self) {
        self.touch_shop(|Inside { shop, language, .. }, now| {
            if shop.is_fridge && matches!(shop.basket.progress, Progress::Paid(_)) {
                shop.request(Request::Undo {
                    sale_id: shop.basket.sale_id.clone(),
                });
                shop.basket.clear(now.boot_ms, undone());
                // The buyer still has to read that note.
                language.has_paid = false;
            }
        });
    }

    /// Asks the federation for one price for the whole basket, to be paid with bitcoin.
    pub(in crate::screen) fn pay_with_bitcoin(&self) {
        let basket = self.lock().shop.basket.clone();
        let first = basket
            .lines
            .first()
            .filter(|_| basket.progress == Progress::Choosing);
        if let Some(line) = first {
            self.ask_price(&line.slot, basket.lines.clone());
        }
    }

    /// Lets a fob pay for the basket. Returns false if the screen shows something else.
    pub(super) fn tap_basket(&self, tap: &Tap) -> bool {
        self.touch_shop(|inside, now| {
            let is_free = matches!(inside.checkout.hand(), Hand::Free | Hand::Refused { .. });
            if !is_free || (inside.shop.basket.lines.is_empty() && !inside.uses_basket(now)) {
                return false;
            }
            let is_online = inside.shop.is_fridge && !inside.is_offline(now);
            let shop = &mut inside.shop;
            if shop.basket.begin_paying(now.boot_ms) {
                shop.is_returning = false;
                let (tap, sale_id, lines) = (
                    tap.clone(),
                    shop.basket.sale_id.clone(),
                    shop.basket.lines.clone(),
                );
                if !is_online {
                    shop.request(Request::SellOffline {
                        tap,
                        sale_id,
                        lines,
                    });
                } else if self
                    .asks
                    .try_send(Ask::Charge {
                        tap,
                        sale_id: sale_id.clone(),
                        lines,
                    })
                    .is_err()
                {
                    shop.basket.end(
                        now.boot_ms,
                        &sale_id,
                        Err(t!("shopping-machine-is-busy-try")),
                    );
                }
            } else if shop.basket.lines.is_empty() {
                shop.basket
                    .say(now.boot_ms, t!("shopping-choose-something-first-then"));
            }
            true
        })
    }

    /// The federation has refused a fob's purchase.
    pub(in crate::screen) fn not_charged(&self, sale_id: &str, why: String) {
        self.at_shop(|inside, now| inside.shop.basket.end(now.boot_ms, sale_id, Err(why)));
    }

    /// The federation has not answered in time. `sale` is what it was asked to charge, if anything.
    pub(crate) fn stalled(&self, sale: Option<Request>) {
        self.at_shop(|Inside { shop, .. }, _| {
            shop.is_stalled = true;
            sale.into_iter().for_each(|sale| shop.request(sale));
        });
    }

    pub(crate) fn is_stalled(&self) -> bool {
        self.lock().shop.is_stalled
    }

    pub(crate) fn take_requests(&self) -> Vec<Request> {
        std::mem::take(&mut self.lock().shop.requests)
    }

    /// The loop has sold the basket for so much, or says why not.
    pub(crate) fn sold_offline(&self, sale_id: &str, end: Result<i64, String>) {
        self.at_shop(
            |Inside {
                 shop, catalogue, ..
             },
             now| {
                if end.is_ok() {
                    catalogue.count_sold(&shop.basket.lines);
                }
                shop.basket.end(
                    now.boot_ms,
                    sale_id,
                    end.map(|total| Paid {
                        total,
                        balance: None,
                    }),
                );
                // The sale may be booked and undone by now, so its id is used up.
                if shop.basket.progress == Progress::Choosing && !shop.is_fridge {
                    shop.basket.sale_id = fresh_sale_id();
                }
            },
        );
    }

    pub(crate) fn set_allowance(&self, allowance: Option<&OfflineAllowance>) {
        self.at_shop(|Inside { shop, .. }, _| {
            shop.currency = allowance.map(|it| it.currency.clone()).unwrap_or_default();
            shop.offline_until_ms = allowance
                .filter(|it| it.amount > 0)
                .map_or(0, |it| it.ends_ms);
        });
    }

    /// Shows the goods of an allowance until a node reports the current ones.
    pub(crate) fn stock_up(&self, allowance: &OfflineAllowance) {
        self.at_shop(|inside, _| inside.catalogue.stock_up(allowance));
    }

    pub(crate) fn count_sold(&self, lines: &[BasketLine]) {
        self.at_shop(|inside, _| inside.catalogue.count_sold(lines));
    }

    pub(crate) fn count_failure(&self, slot: &str) {
        self.at_shop(|inside, _| inside.catalogue.count_failure(slot));
    }

    /// Takes the wallet from rules that a quorum has signed.
    pub(crate) fn set_rules(&self, changed: &RulesChanged) {
        self.at_shop(|inside, _| inside.checkout.set_rules(changed));
    }
}
