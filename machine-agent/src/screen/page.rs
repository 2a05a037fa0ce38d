//! The screen as a page.

use dctrl_proto::v1::{Sats, VendState, Verdict};
use dctrl_ui::{
    components::{
        checkout::Checkout,
        goods,
        page::Page,
        qr,
        stage::{Stage, Step},
    },
    features::{cash, vend},
    format::money,
    t,
    text::Language,
};
use maud::{Markup, html};

use super::Appearance;
use super::fridge::Progress;
use super::scene::{Sale, Scene};

/// Seconds after which a browser without scripts reloads.
const AGAIN_S: u32 = 2;

/// The whole page; `version` is the number of the last change in it.
pub(super) fn page(scene: &Scene, hint: &str, appearance: &Appearance, version: u64) -> Markup {
    let live = format!("/live?{version}");
    let title = title(scene);
    let frame = Page {
        title: &title,
        site: &appearance.federation,
        live: &live,
        again_s: AGAIN_S,
        is_screen: true,
        ..Page::default()
    };
    frame.with(&html! {
        (body(scene, hint, appearance))
        @if is_first_page(scene) { (languages()) }
    })
}

fn is_first_page(scene: &Scene) -> bool {
    match scene {
        Scene::Idle | Scene::Choose { .. } | Scene::Door(None) => true,
        Scene::Shopping(shopping) => shopping.progress == Progress::Choosing,
        _ => false,
    }
}

/// A button for each other language.
fn languages() -> Markup {
    let others = Vec::from_iter(Language::all().filter(|one| *one != Language::current()));
    html! {
        @if !others.is_empty() {
            form class="acts" id="languages" method="post" action="/language" {
                @for other in &others {
                    button class="act third" id={"language-" (other.code())} name="language"
                        value=(other.code()) lang=(other.code()) { (other.name()) }
                }
            }
        }
    }
}

fn title(scene: &Scene) -> String {
    match scene {
        Scene::Starting => t!("page-starting"),
        Scene::Idle => t!("page-welcome"),
        Scene::Offline => t!("common-offline"),
        Scene::Broken(_) => t!("shop-out-of-order"),
        Scene::Choose { .. } => t!("page-choose"),
        Scene::Asking(_) => t!("top-up-one-moment"),
        Scene::Refused(_) => t!("shop-not-now"),
        Scene::Buying(sale) => sale.stage.word.clone(),
        Scene::PressKey(_) => t!("page-press-the-key"),
        Scene::Pin { .. } => t!("page-pin"),
        Scene::Shopping(_) => t!("page-choose"),
        Scene::Door(_) => t!("doors-door"),
    }
}

fn body(scene: &Scene, hint: &str, appearance: &Appearance) -> Markup {
    match scene {
        Scene::Starting => html! {
            div class="end" { h1 { (t!("page-starting")) } p { (t!("page-machine-is-loading-its")) } }
        },
        Scene::Idle => html! {
            div class="end" {
                h1 { (t!("page-thirsty-hungry-curious")) }

                (act("/wake", "wake", "act", &t!("page-see-what-there-is")))
            }
        },
        Scene::Offline => html! {
            div class="end" id="offline" {
                h1 { (t!("page-no-connection")) }
                p { (t!("page-machine-cannot-sell-anything")) }
                p class="quiet" { (t!("page-do-not-pay-anything")) }
            }
        },
        Scene::Broken(why) => html! {
            div class="end" id="trouble" { h1 { (t!("shop-out-of-order")) } p { (why) } }
        },
        Scene::Choose { goods, marked } => html! {
            h1 { (t!("shop-what-would-you-like")) }
            @if !hint.is_empty() {
                form method="post" action="/back" {
                    p { strong id="hint" role="status" { (hint) } " " button class="act third" id="back" { (t!("common-cancel")) } }
                }
            }
            (goods::list(goods, "/choose", marked.as_deref()))
            @if goods.is_empty() { p { (t!("page-there-is-nothing-in")) } }
        },
        Scene::Asking(slot) => html! {
            div class="end" { h1 { (t!("top-up-one-moment")) } p role="status" { (t!("page-price-of-is-on", slot = slot)) } }
        },
        Scene::Refused(why) => html! {
            div class="end" {
                h1 { (t!("shop-not-now")) }
                p role="status" { (why) }
                (act("/back", "back", "act", &t!("page-choose-again")))
            }
        },
        Scene::PressKey(slot) => html! {
            div class="end" id="press-key" {
                h1 { (t!("page-press-the-key")) }
                p class="sum" { (slot) }
                p role="status" { (t!("page-now-press-on-machine", slot = slot)) }
            }
        },
        Scene::Buying(sale) => sale_of(sale, hint, appearance),
        Scene::Shopping(shopping) => super::fridge_page::body(shopping, appearance),
        Scene::Pin {
            prompt,
            what,
            digits,
        } => pin(prompt, what, *digits),
        Scene::Door(verdict) => door(*verdict),
    }
}

fn pin(prompt: &str, what: &str, digits: usize) -> Markup {
    let key = |value: &str, class: &str, word: &str| html! { button class=(class) id={"key-" (value)} name="key" value=(value) { (word) } };
    let back = if digits == 0 {
        t!("common-back")
    } else {
        t!("page-clear-digits")
    };
    html! {
        div class="pin" {
            div {
                h1 { (prompt) }
                p class="quiet" { (what) }
                p class="sum" id={"digits-" (digits)} role="status" aria-label=(t!("page-digits", count = digits)) {
                    ("●".repeat(digits)) ("○".repeat(4_usize.saturating_sub(digits)))
                }
            }
            form class="keypad" method="post" action="/key" {
                @for digit in (1..=9).map(|digit| digit.to_string()) { (key(&digit, "act second", &digit)) }
                (key("back", "act third", &back))
                (key("0", "act second", "0"))
                (key("choose", "act", &t!("page-ok")))
            }
        }
    }
}

fn door(verdict: Option<Verdict>) -> Markup {
    let Some(verdict) = verdict else {
        return html! { div class="end" id="door" { h1 { (t!("page-welcome")) } p { (t!("page-hold-your-fob-to")) } } };
    };
    let (step, word) = match verdict {
        Verdict::Open => (Step::Take, t!("verdict-open")),
        Verdict::Forced | Verdict::HeldOpen => (Step::Held, t!("verdict-alarm")),
        _ => (Step::Over, t!("verdict-closed")),
    };
    let stage = Stage {
        step,
        word,
        sentence: dctrl_ui::features::door::at_the_reader(verdict),
    };
    html! { div class="end" id="door" { (stage.mark()) h1 class="why" { (stage.sentence) } } }
}

pub(super) fn act(action: &str, id: &str, class: &str, text: &str) -> Markup {
    html! {
        div class="acts" {
            form method="post" action=(action) { button class=(class) id=(id) { (text) } }
        }
    }
}

fn sale_of(sale: &Sale, hint: &str, appearance: &Appearance) -> Markup {
    let Sale {
        stage,
        vend,
        product,
        ..
    } = sale;
    let step = stage.step;
    let head = html! { (stage.mark()) h1 { (product.name) } };
    if let Some(it) = vend
        .cash
        .as_ref()
        .filter(|it| step == Step::Pay && it.kept > 0)
    {
        let due = cash::amount(&it.currency, u64::from(it.price).saturating_sub(it.kept));
        return html! {
            div class="end" {
                (head)
                p class="sum" role="status" { (t!("page-more", due = due)) }
                p { (stage.sentence) }
                (act("/back", "back", "act second", &t!("page-give-it-back")))
            }
        };
    }
    if step == Step::Pay && !vend.takes_bitcoin() {
        return html! {
            div class="end" {
                (head)
                p class="sum" { (money::price(product)) }
                p { strong id="hint" role="status" { (hint) } }
                (act("/back", "back", "act second", &t!("common-cancel")))
            }
        };
    }
    if step == Step::Pay {
        return html! { (head) (checkout(sale, hint, appearance)) };
    }
    let acts = html! {
        @if vend.awaits_call { (act("/call", "call", "act", &t!("vend-collect"))) }
        (way_back(sale))
    };
    match vend::claim_code_note(vend) {
        Some(worth) => html! {
            (head) p { (stage.sentence) } (claim(sale, appearance, &worth, &acts))
        },
        None => html! { div class="end" { (head) p { (stage.sentence) } (acts) } },
    }
}

/// The button that takes a purchase off the screen.
fn way_back(sale: &Sale) -> Markup {
    let (class, text) = match sale.stage.step {
        // Nothing can be done while the machine is at work.
        Step::Coming if sale.vend.state() != VendState::Authorised => return html! {},
        Step::Seen | Step::Coming => ("act second", t!("page-let-next-one-choose")),
        Step::Held if vend::claim_code_note(&sale.vend).is_some() => {
            ("act", t!("page-i-have-code"))
        }
        Step::Take => ("act second", t!("checkout-buy-something-else")),
        Step::Pay | Step::Held | Step::Over => ("act", t!("page-choose-again")),
    };
    act("/back", "back", class, &text)
}

/// What is to be paid. Of a payment that was too small the code is shown, too.
fn checkout(sale: &Sale, hint: &str, appearance: &Appearance) -> Markup {
    let Sale {
        vend,
        product,
        code,
        ..
    } = sale;
    let is_begun = vend.received_sats > Sats::ZERO;
    let has_lightning = vend.bolt11().is_some() || vend.lightning.iter().any(|it| it.was_held());
    let checkout = Checkout::new(vend, product, sale.time_ms, sale.on_chain);
    let play = appearance.pages.as_ref().filter(|_| appearance.plays);
    let acts = html! {
        @if !hint.is_empty() { p { strong id="hint" role="status" { (hint) } } }
        @if let Some(other) = checkout.request.other_way() { (act("/way", "way", "act second", &other)) }
        @if is_begun {
            p { (t!("page-if-you-do-not")) " " code id="claim" { (code) } }
            (act("/back", "back", "act second", &t!("page-let-next-one-choose")))
        } @else {
            (act("/back", "back", "act second", &t!("common-cancel")))
        }
        @if let Some(pages) = play {
            p {
                a id="play" href={(pages) "/pay/" (vend.id) "?code=" (code)} target="_blank" {
                    (t!("checkout-pay-with-play-money"))
                }
            }
        }
    };
    html! {
        @if is_begun || (has_lightning && !checkout.request.hides_invoice()) { p { (sale.stage.sentence) } } @else { p { (t!("page-scan-code-with-bitcoin")) } }
        (checkout.render(&acts))
    }
}

/// The code that is worth the money, for a phone to take along.
fn claim(sale: &Sale, appearance: &Appearance, worth: &str, acts: &Markup) -> Markup {
    let (vend, code) = (&sale.vend, &sale.code);
    let taken = match &appearance.pages {
        Some(pages) => format!("{pages}/pay/{}?code={code}", vend.id),
        None => code.clone(),
    };
    let sats = match sale.stage.step {
        Step::Take => vend.credited_sats,
        _ => vend.received_sats.saturating_sub(vend.lightning_sats),
    };
    html! {
        div class="till" {
            (qr::code(&taken, &t!("page-claim-code-as-qr")))
            div {
                @if sats > Sats::ZERO { p class="sum" { (money::sats(sats)) } }
                p { (worth) " " (t!("page-take-photo-of-it")) }
                (acts)
                code class="code" id="claim" { (code) }
                p class="quiet" { (t!("page-purchase", id = vend.id)) }
            }
        }
    }
}
