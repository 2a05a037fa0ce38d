//! The screen as a page.

use dctrl_look::page::Page;
use dctrl_look::stage::{self, Step};
use dctrl_look::till::Till;
use dctrl_look::{goods, money, qr};
use dctrl_proto::v1::VendState;
use maud::{Markup, html};

use super::Look;
use super::scene::{Sale, Scene};

/// Seconds after which a browser without scripts looks again.
const AGAIN_S: u32 = 2;

/// The whole page; `version` is the number of the last change in it.
pub(super) fn page(scene: &Scene, look: &Look, version: u64) -> Markup {
    let live = format!("/live?{version}");
    let frame = Page {
        title: title(scene),
        site: &look.federation,
        live: &live,
        again_s: AGAIN_S,
        is_screen: true,
        ..Page::default()
    };
    frame.with(&body(scene, look))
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
    }
}

fn body(scene: &Scene, look: &Look) -> Markup {
    match scene {
        Scene::Starting => html! {
            div class="end" { h1 { "Starting" } p { "The machine asks the others what it sells." } }
        },
        Scene::Idle => html! {
            div class="end" {
                h1 { "Thirsty? Hungry? Curious?" }
                p class="quiet" { "You pay with bitcoin, from your phone." }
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
        Scene::Buying(sale) => sale_of(sale, look),
    }
}

fn act(action: &str, id: &str, class: &str, text: &str) -> Markup {
    html! {
        div class="acts" {
            form method="post" action=(action) { button class=(class) id=(id) { (text) } }
        }
    }
}

fn sale_of(sale: &Sale, look: &Look) -> Markup {
    let Sale {
        stage,
        vend,
        product,
        ..
    } = sale;
    let step = stage.step;
    let head = html! { (stage.mark()) h1 { (product.name) } };
    if step == Step::Pay {
        return html! { (head) (till(sale, look)) };
    }
    let acts = match step {
        // Nothing can be done while the machine is at work.
        Step::Coming if vend.state() != VendState::Authorised => html! {},
        Step::Seen | Step::Coming => act("/back", "back", "act second", "Let the next one choose"),
        Step::Held if stage::worth(vend).is_some() => {
            act("/back", "back", "act", "I have the code")
        }
        Step::Take => act("/back", "back", "act second", "Buy something else"),
        Step::Pay | Step::Held | Step::Over => act("/back", "back", "act", "Choose again"),
    };
    match stage::worth(vend) {
        Some(worth) => html! { (head) p { (stage.sentence) } (claim(sale, look, worth, &acts)) },
        None => html! { div class="end" { (head) p { (stage.sentence) } (acts) } },
    }
}

/// What is to be paid. Of a payment that was too small the code is shown, too.
fn till(sale: &Sale, look: &Look) -> Markup {
    let Sale {
        vend,
        product,
        code,
        ..
    } = sale;
    let is_begun = vend.received_sats > 0;
    let has_lightning = vend.bolt11().is_some() || vend.lightning.iter().any(|it| it.was_held());
    let play = look.pages.as_ref().filter(|_| look.plays);
    let acts = html! {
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
        (Till::of(vend, product, sale.time_ms).show(&acts))
    }
}

/// The code that is worth the money, for a phone to take along.
fn claim(sale: &Sale, look: &Look, worth: &str, acts: &Markup) -> Markup {
    let (vend, code) = (&sale.vend, &sale.code);
    let taken = match &look.pages {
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
                @if sats > 0 { p class="sum" { (money::sats(sats)) } }
                p { (worth) " Take a photo of it." }
                (acts)
                code class="code" id="claim" { (code) }
                p class="quiet" { "Purchase " (vend.id) }
            }
        }
    }
}
