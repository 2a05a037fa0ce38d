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
};
use maud::{Markup, html};

use super::Appearance;
use super::scene::{Sale, Scene};

/// Seconds after which a browser without scripts reloads.
const AGAIN_S: u32 = 2;

/// The whole page; `version` is the number of the last change in it.
pub(super) fn page(scene: &Scene, hint: &str, appearance: &Appearance, version: u64) -> Markup {
    let live = format!("/live?{version}");
    let frame = Page {
        title: title(scene),
        site: &appearance.federation,
        live: &live,
        again_s: AGAIN_S,
        is_screen: true,
        ..Page::default()
    };
    frame.with(&body(scene, hint, appearance))
}

fn title(scene: &Scene) -> &str {
    match scene {
        Scene::Starting => "Starting",
        Scene::Idle => "Welcome",
        Scene::Offline => "Offline",
        Scene::Broken(_) => "Out of order",
        Scene::Choose { .. } => "Choose",
        Scene::Asking(_) => "One moment",
        Scene::Refused(_) => "Not now",
        Scene::Buying(sale) => sale.stage.word,
        Scene::Pin { .. } => "PIN",
        Scene::Shopping(_) => "Choose",
        Scene::Door(_) => "Door",
    }
}

fn body(scene: &Scene, hint: &str, appearance: &Appearance) -> Markup {
    match scene {
        Scene::Starting => html! {
            div class="end" { h1 { "Starting" } p { "The machine asks the others what it sells." } }
        },
        Scene::Idle => html! {
            div class="end" {
                h1 { "Thirsty? Hungry? Curious?" }

                (act("/wake", "wake", "act", "See what there is"))
            }
        },
        Scene::Offline => html! {
            div class="end" id="offline" {
                h1 { "No connection" }
                p { "The machine cannot hear the others, and sells nothing until it does." }
                p class="quiet" { "Do not pay anything now. What you have paid is safe." }
            }
        },
        Scene::Broken(why) => html! {
            div class="end" id="trouble" { h1 { "Out of order" } p { (why) } }
        },
        Scene::Choose { goods, marked } => html! {
            h1 { "What would you like?" }
            @if !hint.is_empty() {
                form method="post" action="/back" {
                    p { strong id="hint" role="status" { (hint) } " " button class="act third" id="back" { "Cancel" } }
                }
            }
            (goods::list(goods, "/choose", marked.as_deref()))
            @if goods.is_empty() { p { "There is nothing in this machine yet." } }
        },
        Scene::Asking(slot) => html! {
            div class="end" { h1 { "One moment" } p role="status" { "The price of " (slot) " is on its way." } }
        },
        Scene::Refused(why) => html! {
            div class="end" {
                h1 { "Not now" }
                p role="status" { (why) }
                (act("/back", "back", "act", "Choose again"))
            }
        },
        Scene::Buying(sale) => sale_of(sale, hint, appearance),
        Scene::Shopping(shopping) => super::basket_page::body(shopping, appearance),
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
    html! {
        div class="pin" {
            div {
                h1 { (prompt) }
                p class="quiet" { (what) }
                p class="sum" id={"digits-" (digits)} role="status" aria-label={(digits) " digits"} {
                    ("●".repeat(digits)) ("○".repeat(4_usize.saturating_sub(digits)))
                }
            }
            form class="keypad" method="post" action="/key" {
                @for digit in (1..=9).map(|digit| digit.to_string()) { (key(&digit, "act second", &digit)) }
                (key("back", "act third", if digits == 0 { "Back" } else { "Clear" }))
                (key("0", "act second", "0"))
                (key("choose", "act", "OK"))
            }
        }
    }
}

fn door(verdict: Option<Verdict>) -> Markup {
    let Some(verdict) = verdict else {
        return html! { div class="end" id="door" { h1 { "Welcome" } p { "Hold your fob to the reader." } } };
    };
    let (step, word) = match verdict {
        Verdict::Open => (Step::Take, "Open"),
        Verdict::Forced | Verdict::HeldOpen => (Step::Held, "Alarm"),
        _ => (Step::Over, "Closed"),
    };
    let stage = Stage {
        step,
        word,
        sentence: dctrl_ui::features::door::at_the_reader(verdict).to_owned(),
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
                p class="sum" role="status" { (due) " more" }
                p { (stage.sentence) }
                (act("/back", "back", "act second", "Give it back"))
            }
        };
    }
    if step == Step::Pay && !vend.takes_bitcoin() {
        return html! {
            div class="end" {
                (head)
                p class="sum" { (money::price(product)) }
                p { strong id="hint" role="status" { (hint) } }
                (act("/back", "back", "act second", "Cancel"))
            }
        };
    }
    if step == Step::Pay {
        return html! { (head) (checkout(sale, hint, appearance)) };
    }
    let acts = match step {
        // Nothing can be done while the machine is at work.
        Step::Coming if vend.state() != VendState::Authorised => html! {},
        Step::Seen | Step::Coming => act("/back", "back", "act second", "Let the next one choose"),
        Step::Held if vend::claim_code_note(vend).is_some() => {
            act("/back", "back", "act", "I have the code")
        }
        Step::Take => act("/back", "back", "act second", "Buy something else"),
        Step::Pay | Step::Held | Step::Over => act("/back", "back", "act", "Choose again"),
    };
    match vend::claim_code_note(vend) {
        Some(worth) => html! {
            (head) p { (stage.sentence) } (claim(sale, appearance, worth, &acts))
        },
        None => html! { div class="end" { (head) p { (stage.sentence) } (acts) } },
    }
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
    let play = appearance.pages.as_ref().filter(|_| appearance.plays);
    let acts = html! {
        @if !hint.is_empty() { p { strong id="hint" role="status" { (hint) } } }
        @if is_begun {
            p { "If you do not pay the rest, this code is worth what has come: " code id="claim" { (code) } }
            (act("/back", "back", "act second", "Let the next one choose"))
        } @else {
            (act("/back", "back", "act second", "Cancel"))
        }
        @if let Some(pages) = play {
            p {
                a id="play" href={(pages) "/pay/" (vend.id) "?code=" (code)} target="_blank" {
                    "Pay with play money"
                }
            }
        }
    };
    html! {
        @if is_begun || has_lightning { p { (sale.stage.sentence) } } @else { p { "Scan the code with a bitcoin wallet." } }
        (Checkout::new(vend, product, sale.time_ms).render(&acts))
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
            (qr::code(&taken, "The claim code as a QR code"))
            div {
                @if sats > Sats::ZERO { p class="sum" { (money::sats(sats)) } }
                p { (worth) " Take a photo of it." }
                (acts)
                code class="code" id="claim" { (code) }
                p class="quiet" { "Purchase " (vend.id) }
            }
        }
    }
}
