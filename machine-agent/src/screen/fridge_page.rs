//! A basket as a page: the goods on one side, and what is taken and how to pay on the other.

use dctrl_proto::account::total;
use dctrl_proto::v1::BasketLine;
use dctrl_ui::components::stage::{Stage, Step};
use dctrl_ui::components::{goods, qr};
use dctrl_ui::format::money;
use dctrl_ui::t;
use maud::{Markup, html};

use super::Appearance;
use super::fridge::{Paid, Progress};
use super::page::act;
use super::scene::Shopping;

impl Shopping {
    pub(super) fn amount(&self, units: i64) -> String {
        money::amount(&self.currency, units)
    }

    pub(super) fn total(&self) -> String {
        let lines: Vec<BasketLine> = self.lines.iter().map(|(_, line)| line.clone()).collect();
        self.amount(total(&lines))
    }

    /// What the buyer is to do next.
    pub(super) fn prompt(&self) -> String {
        match self.progress {
            Progress::Paid(Paid {
                balance: Some(balance),
                ..
            }) => t!(
                "basket-page-your-balance-is-now",
                balance = self.amount(balance)
            ),
            Progress::Paid(_) => t!("basket-page-it-is-booked-to"),
            Progress::Paying => t!("basket-page-fob-is-read-one"),
            Progress::Choosing if self.is_returning => t!("basket-page-scan-or-tap-each"),
            Progress::Choosing if self.lines.is_empty() && self.is_fridge => {
                t!("basket-page-scan-barcode-or-tap")
            }
            Progress::Choosing if self.lines.is_empty() => t!("basket-page-choose-product"),
            Progress::Choosing if self.has_accounts && !self.takes_fobs => {
                t!("basket-page-pay-with-your-phone")
            }
            Progress::Choosing if self.has_accounts => t!("basket-page-hold-your-fob-to"),
            Progress::Choosing if self.takes_bitcoin => String::new(),
            Progress::Choosing => t!("basket-page-nothing-can-be-paid"),
        }
    }

    /// Where a phone pays for the basket.
    fn link(&self, appearance: &Appearance) -> Option<String> {
        let pages = appearance
            .pages
            .as_ref()
            .filter(|_| self.is_fridge && self.has_accounts && !self.is_offline)?;
        let written = |(_, line): &(_, BasketLine)| {
            format!(
                "{}{}.{}",
                if line.returned { "_" } else { "" },
                line.slot,
                line.count
            )
        };
        let take: Vec<String> = self.lines.iter().map(written).collect();
        Some(format!(
            "{pages}/me/fridge/{}?sale={}&take={}",
            appearance.machine,
            self.sale_id,
            take.join("~")
        ))
    }
}

pub(super) fn body(shopping: &Shopping, appearance: &Appearance) -> Markup {
    if let Progress::Paid(paid) = shopping.progress {
        return receipt(shopping, paid);
    }
    html! {
        h1 { @if shopping.is_returning { (t!("basket-page-return-empty-bottles")) } @else { (t!("basket-page-what-are-you-taking")) } }
        @if shopping.is_offline { p id="offline" class="quiet" { (t!("basket-page-there-is-no-connection")) } }
        div class="shopping" {
            section class="basket" aria-label=(t!("basket-page-your-basket")) { (basket(shopping, appearance)) }
            div {
                (goods::list(&shopping.goods, "/choose", None))
                @if shopping.goods.is_empty() { p { (t!("basket-page-there-is-nothing-in")) } }
                @if shopping.is_returning { (act("/empties", "empties", "act second", &t!("basket-page-back-to-products"))) }
                @else if shopping.takes_empties { (act("/empties", "empties", "act second", &t!("basket-page-return-empty-bottles"))) }
            }
        }
    }
}

fn basket(shopping: &Shopping, appearance: &Appearance) -> Markup {
    let can_change = !shopping.lines.is_empty() && shopping.progress == Progress::Choosing;
    html! {
        @if !shopping.lines.is_empty() {
            form method="post" action="/less" {
                ul {
                    @for (number, (name, line)) in shopping.lines.iter().enumerate() {
                        li {
                            span {
                                (name)
                                @if line.deposits() > 0 { small { (t!("basket-page-includes-deposit", deposit = shopping.amount(line.deposits()))) } }
                            }
                            b { (shopping.amount(line.total())) }
                            button class="act second" id={"less-" (number)} name="line" value=(number) disabled[!can_change] aria-label=(t!("basket-page-remove-one", name = name)) { "−" }
                        }
                    }
                }
            }
            p class="sum" id="total" { (shopping.total()) }
        }
        div role="status" {
            @if !shopping.note.is_empty() { p class="note" id="note" { (shopping.note) } }
            p { strong id="hint" { (shopping.prompt()) } }
        }
        @if can_change {
            @if let Some(link) = shopping.link(appearance) {
                div id="phone" data-link=(link) {
                    (qr::code(&link, &t!("basket-page-qr-code-to-pay")))
                    @if shopping.takes_fobs { p class="quiet" { (t!("basket-page-or-scan-this-code")) } }
                }
            }
            @if shopping.takes_bitcoin { (act("/bitcoin", "bitcoin", "act second", &t!("basket-page-pay-with-bitcoin"))) }
            (act("/back", "back", "act third", &t!("common-cancel")))
        }
    }
}

fn receipt(shopping: &Shopping, paid: Paid) -> Markup {
    let stage = Stage {
        step: Step::Take,
        word: if shopping.is_fridge {
            t!("dues-paid")
        } else {
            t!("basket-page-take-it")
        },
        sentence: shopping.prompt(),
    };
    let names: Vec<&str> = shopping
        .lines
        .iter()
        .map(|(name, _)| name.as_str())
        .collect();
    html! {
        div class="end" id="paid" {
            (stage.mark())
            h1 { @if paid.total < 0 { (t!("basket-page-back", amount = shopping.amount(-paid.total))) } @else { (shopping.amount(paid.total)) } }
            p { (names.join(", ")) }
            p { (stage.sentence) }
            (act("/back", "back", "act", &t!("basket-page-done")))
            @if shopping.is_fridge { (act("/undo", "undo", "act second", &t!("basket-page-undo"))) }
        }
    }
}
