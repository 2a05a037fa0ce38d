//! The screen as text, for a display without a browser. Keys are those of the terminal, or
//! wired ones.

use std::io::{self, IsTerminal, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use crossterm::event::{self, Event, KeyCode, KeyEventKind, KeyModifiers};
use crossterm::{cursor, execute, queue, style, terminal};
use dctrl_client::worker::{Running, Stop};
use dctrl_proto::v1::Sats;
use dctrl_ui::{
    components::{checkout::Checkout, pictures::Pictures, qr, stage::Step},
    features::{door, vend},
    format::money,
    t,
};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use super::scene::{Sale, Scene, Shopping};
use super::screen_state::ScreenState;
use super::{Appearance, Key, ScreenError};

/// Pause between two polls for keys and changes.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The time that is left to pay is shown anew so often, in polls.
const AGAIN: u32 = 10;

/// Draws from a thread of its own.
pub(super) fn start(
    running: &mut Running,
    screen_state: Arc<ScreenState>,
    appearance: Appearance,
) -> Result<(), ScreenError> {
    let stop = running.stop_flag();
    let has_keys = io::stdin().is_terminal();
    TAKEN.store(true, Ordering::Relaxed);
    if has_keys {
        terminal::enable_raw_mode()?;
    }
    execute!(io::stdout(), terminal::EnterAlternateScreen, cursor::Hide)?;
    running.spawn(move || {
        if let Err(error) = draw(&screen_state, &appearance, &stop, has_keys) {
            tracing::error!(%error, "the terminal is gone");
        }
        restore();
    })?;
    Ok(())
}

/// Whether the terminal is ours at this moment.
static TAKEN: AtomicBool = AtomicBool::new(false);

/// Leaves the terminal as it was found. To be called before the process ends, however it does.
pub fn restore() {
    if TAKEN.swap(false, Ordering::Relaxed) {
        let _ = execute!(io::stdout(), terminal::LeaveAlternateScreen, cursor::Show);
        let _ = terminal::disable_raw_mode();
    }
}

fn draw(
    screen_state: &ScreenState,
    appearance: &Appearance,
    stop: &Stop,
    has_keys: bool,
) -> io::Result<()> {
    let changes = screen_state.changes();
    let (mut shown, mut polls, mut typed) = (None, 0, String::new());
    while !stop.is_set() {
        let version = *changes.borrow();
        polls += 1;
        if shown != Some(version) || polls >= AGAIN {
            (shown, polls) = (Some(version), 0);
            let size = terminal::window_size().ok().filter(|size| size.rows > 0);
            let size = size.map(|size| (size.columns.into(), size.rows.into()));
            let text = screen_state.language().apply(|| {
                let scene = screen_state.scene(&Pictures::default());
                let text = fitted(scene, appearance, &typed, size);
                // In the empty line below the title, so that a code still fits.
                text.replacen("\n\n", &format!("\n{}\n", screen_state.hint()), 1)
            });
            let mut to = io::stdout().lock();
            queue!(
                to,
                cursor::MoveTo(0, 0),
                terminal::Clear(terminal::ClearType::All)
            )?;
            // In raw mode a line does not begin at the left by itself.
            queue!(to, style::Print(text.replace('\n', "\r\n")))?;
            to.flush()?;
        }
        if !has_keys {
            stop.wait(POLL_INTERVAL);
        } else if event::poll(POLL_INTERVAL)?
            && let Event::Key(key) = event::read()?
            && key.kind != KeyEventKind::Release
        {
            shown = None;
            // In raw mode the terminal sends no signal by itself.
            if key.code == KeyCode::Char('c') && key.modifiers.contains(KeyModifiers::CONTROL) {
                let _ = kill(Pid::this(), Signal::SIGINT);
            } else {
                press(screen_state, key.code, &mut typed);
            }
        }
    }
    Ok(())
}

/// Letters and digits are the name of a slot, as far as it was typed.
fn press(screen_state: &ScreenState, code: KeyCode, typed: &mut String) {
    let key = match code {
        KeyCode::Char(digit) if screen_state.asks_for_pin() => Key::Slot(digit.to_string()),
        KeyCode::Char(character) if character.is_ascii_alphanumeric() || character == '-' => {
            typed.push(character.to_ascii_uppercase());
            return screen_state.wake();
        }
        KeyCode::Backspace if !typed.is_empty() => {
            typed.pop();
            return;
        }
        KeyCode::Enter if !typed.is_empty() => Key::Slot(std::mem::take(typed)),
        KeyCode::Enter => Key::Choose,
        KeyCode::Down | KeyCode::Right | KeyCode::Tab => Key::Next,
        KeyCode::Up | KeyCode::Left => Key::Previous,
        KeyCode::Esc | KeyCode::Backspace => Key::Back,
        _ => return,
    };
    typed.clear();
    screen_state.press(&key);
}

/// A code that is cut off is of no use: a small display shows the address without the invoice.
fn fitted(
    mut scene: Scene,
    appearance: &Appearance,
    typed: &str,
    size: Option<(usize, usize)>,
) -> String {
    let whole = text(&scene, appearance, typed);
    let fits = |(columns, rows)| {
        whole.lines().count() <= rows && whole.lines().all(|line| line.chars().count() <= columns)
    };
    match &mut scene {
        Scene::Buying(sale) if sale.vend.bolt11().is_some() && !size.is_none_or(fits) => {
            sale.vend.lightning = None;
            text(&scene, appearance, typed)
        }
        _ => whole,
    }
}

pub(super) fn text(scene: &Scene, appearance: &Appearance, typed: &str) -> String {
    let notice = |heading: String, words: &str| format!("{}\n\n{words}\n", heading.to_uppercase());
    let body = match scene {
        Scene::Starting => t!("terminal-starting-machine-is-loading") + "\n",
        Scene::Idle => t!("terminal-press-key-to-see") + "\n",
        Scene::Offline => notice(
            t!("page-no-connection"),
            &t!("terminal-machine-sells-nothing-now"),
        ),
        Scene::Broken(why) => notice(t!("shop-out-of-order"), why),
        Scene::Choose { goods, marked } => {
            let mut all = t!("shop-what-would-you-like") + "\n\n";
            for good in goods {
                let mark = if marked.as_ref() == Some(&good.slot) {
                    ">"
                } else {
                    " "
                };
                let end = if good.missing.is_empty() {
                    &good.price
                } else {
                    &good.missing
                };
                all += &format!("{mark} {:4} {:24} {end}\n", good.slot, good.name);
            }
            format!("{all}\n{} {typed}\n", t!("terminal-type-slot-and-enter"))
        }
        Scene::Asking(slot) => t!("terminal-one-moment-price-of", slot = slot) + "\n",
        Scene::Refused(why) => format!(
            "{}\n{}\n",
            notice(t!("shop-not-now"), why),
            t!("terminal-enter-choose-again")
        ),
        Scene::Buying(sale) => sale_of(sale, appearance),
        Scene::PressKey(slot) => notice(
            t!("page-press-the-key"),
            &t!("page-now-press-on-machine", slot = slot),
        ),
        Scene::Shopping(shopping) => basket(shopping, typed),
        Scene::Pin {
            prompt,
            what,
            digits,
        } => format!(
            "{what}\n\n{prompt}: {}\n\n{}   {}\n",
            "*".repeat(*digits),
            t!("terminal-enter-go-on"),
            t!("terminal-esc-back")
        ),
        Scene::Door(None) => t!("page-hold-your-fob-to"),
        Scene::Door(Some(verdict)) => door::at_the_reader(*verdict),
    };
    let title = t!(
        "terminal-machine",
        federation = appearance.federation,
        machine = appearance.machine
    );
    format!("{title}\n\n{body}")
}

fn basket(shopping: &Shopping, typed: &str) -> String {
    let mut lines: Vec<String> = shopping
        .goods
        .iter()
        .map(|good| format!("  {:4} {:24} {}", good.slot, good.name, good.price))
        .collect();
    lines.push(String::new());
    lines.extend(
        shopping
            .lines
            .iter()
            .map(|(name, line)| format!("  {name:29} {}", shopping.amount(line.total()))),
    );
    lines.extend(
        (!shopping.lines.is_empty())
            .then(|| format!("  {:29} {}", t!("terminal-total"), shopping.total())),
    );
    format!(
        "{}\n{}\n{}\n{} {typed}\n",
        lines.join("\n"),
        shopping.note,
        shopping.prompt(),
        t!("terminal-type-slot-or-barcode")
    )
}

fn sale_of(sale: &Sale, appearance: &Appearance) -> String {
    let Sale {
        stage,
        vend,
        product,
        code,
        ..
    } = sale;
    let head = format!("{}: {}\n", product.name, stage.word.to_uppercase());
    let cancel = t!("terminal-esc-cancel");
    if stage.step == Step::Pay && !vend.takes_bitcoin() {
        return format!("{head}\n{}\n{cancel}\n", money::price(product));
    }
    if stage.step == Step::Pay {
        let checkout = Checkout::new(vend, product, sale.time_ms, sale.on_chain);
        let price = checkout.price.as_ref().map(|price| format!(" ({price})"));
        let drawn = qr::blocks(&money::scanned(&checkout.request.uri())).unwrap_or_default();
        let end = if vend.cash.iter().any(|cash| cash.kept > 0) {
            format!("{} {cancel}", stage.sentence)
        } else if vend.received_sats == Sats::ZERO {
            cancel
        } else {
            format!(
                "{} {code}\n{}",
                t!("page-if-you-do-not"),
                t!("terminal-esc-let-next-one")
            )
        };
        let amount = money::sats(checkout.request.sats) + &price.unwrap_or_default();
        let due = t!("terminal-left", amount = amount, time = checkout.left());
        let request = checkout.request;
        let address = if request.is_lightning_only() {
            t!("checkout-by-lightning")
        } else {
            request.address.clone()
        };
        let switch = request
            .other_way()
            .map(|other| format!("   ↓ {other}"))
            .unwrap_or_default();
        return format!("{head}{drawn}{due}\n{address}\n{end}{switch}\n");
    }
    let Some(worth) = vend::claim_code_note(vend) else {
        return format!("{head}\n{}\n", stage.sentence);
    };
    let taken = match &appearance.pages {
        Some(pages) => format!("{pages}/pay/{}?code={code}", vend.id),
        None => code.clone(),
    };
    let drawn = qr::blocks(&taken).unwrap_or_default();
    format!(
        "{head}{}\n{drawn}{}\n{worth}\n{}\n",
        stage.sentence,
        t!("terminal-claim-code", code = code),
        match vend.awaits_call {
            true => t!("terminal-enter-collect"),
            false => t!("terminal-enter-go-on"),
        }
    )
}

#[cfg(test)]
mod tests {
    use dctrl_ui::components::goods::Good;

    use super::*;

    fn appearance() -> Appearance {
        Appearance {
            machine: "m1".into(),
            federation: "Hall".to_owned(),
            accent: None,
            pictures: Pictures::default(),
            pages: None,
            plays: false,
        }
    }

    #[test]
    fn a_text_display_shows_goods_and_the_key_that_is_marked() {
        let good = |slot: &str, missing: &str| Good {
            slot: slot.to_owned(),
            name: "Mate".to_owned(),
            price: "5 sats".to_owned(),
            missing: missing.to_owned(),
            ..Good::default()
        };
        let scene = Scene::Choose {
            goods: vec![good("A1", ""), good("A2", "Sold out")],
            marked: Some("A1".to_owned()),
        };
        let shown = text(&scene, &appearance(), "A");
        assert!(
            shown.contains("> A1   Mate                     5 sats"),
            "{shown}"
        );
        assert!(
            shown.contains("  A2   Mate                     Sold out"),
            "{shown}"
        );
        assert!(shown.ends_with("Enter: A\n"));
    }

    #[test]
    fn a_text_display_shows_a_code_to_scan_within_32_lines() {
        let shown = to_pay(0);
        assert!(
            shown.contains('█') && shown.contains("1\u{202f}500"),
            "{shown}"
        );
        assert!(shown.lines().count() <= 32, "{}", shown.lines().count());
        assert!(!shown.contains("00ff"), "{shown}");
    }

    #[test]
    fn whoever_has_paid_too_little_gets_the_claim_code() {
        let shown = to_pay(700);
        assert!(shown.contains("what has come: 00ff"), "{shown}");
    }

    /// What is shown while something of 1,500 sats is to be paid.
    fn to_pay(received_sats: u64) -> String {
        let vend = dctrl_proto::v1::Vend {
            address: format!("bcrt1q{}", "x".repeat(58)),
            price_sats: Sats(1_500),
            received_sats: Sats(received_sats),
            ..dctrl_proto::v1::Vend::default()
        };
        let sale = Sale {
            stage: dctrl_ui::features::vend::stage(&vend),
            product: dctrl_proto::v1::Product::default(),
            vend,
            code: "00ff".to_owned(),
            time_ms: 0,
            on_chain: false,
        };
        text(&Scene::Buying(Box::new(sale)), &appearance(), "")
    }

    #[test]
    fn a_display_that_is_too_small_for_the_invoice_shows_a_whole_code_without_it() {
        use dctrl_proto::v1::{LightningInvoice, Product, Vend};
        let lightning = Some(LightningInvoice {
            bolt11: format!("lnbc{}", "q".repeat(446)),
            ..LightningInvoice::default()
        });
        let vend = Vend {
            lightning,
            ..Vend::default()
        };
        let sale = Sale {
            stage: vend::stage(&vend),
            vend,
            product: Product::default(),
            code: String::new(),
            time_ms: 0,
            on_chain: false,
        };
        let scene = Scene::Buying(Box::new(sale));
        let lines = |size| {
            fitted(scene.clone(), &appearance(), "", Some(size))
                .lines()
                .count()
        };
        assert!(lines((80, 32)) <= 32 && lines((60, 60)) <= 32);
        assert!(lines((80, 48)) > 32);
    }
}
