use dctrl_proto::v1::{BasketLine, Product, Sats, Vend, VendChanged, VendState, Verdict};
use dctrl_proto::{fob::Tap, v1::bus_body::Event};
use dctrl_ui::components::{goods::Good, pictures::Pictures};
use dctrl_ui::{features::vend::stage, text::Language};

use super::{body, scene, screen_state};
use crate::screen::catalogue::Catalogue;
use crate::screen::checkout::tests::{settle, vend, wallet};
use crate::screen::fridge::{Paid, Progress};
use crate::screen::pad::{Hitch, Pad};
use crate::screen::scene::{Sale, Scene, Shopping};
use crate::screen::screen_state::{Ask, ScreenState, language::CHOICE_MS};
use crate::screen::{Appearance, page, terminal};

/// The words of this test's own data.
const DATA: [&str; 2] = ["Hall", "Mate"];

fn appearance() -> Appearance {
    Appearance {
        machine: "m1".into(),
        federation: "Hall".to_owned(),
        accent: None,
        pictures: Pictures::default(),
        pages: Some("http://127.0.0.1".to_owned()),
        plays: true,
    }
}

fn sale(state: VendState, received_sats: u64) -> Scene {
    let mut vend = Vend {
        id: "v1".to_owned(),
        address: "bcrt1qx".to_owned(),
        claim_key: vec![1],
        price_sats: Sats(1_500),
        received_sats: Sats(received_sats),
        ..Vend::default()
    };
    vend.set_state(state);
    Scene::Buying(Box::new(Sale {
        stage: stage(&vend),
        vend,
        product: Product::default(),
        code: "00ff".to_owned(),
        time_ms: 0,
        on_chain: false,
    }))
}

fn shopping(progress: Progress) -> Scene {
    Scene::Shopping(Box::new(Shopping {
        goods: vec![Good::empty("A1")],
        lines: vec![("Mate".to_owned(), BasketLine::default())],
        currency: "EUR".to_owned(),
        sale_id: "1".to_owned(),
        progress,
        note: String::new(),
        is_fridge: true,
        is_offline: false,
        is_returning: false,
        takes_empties: true,
        has_accounts: true,
        takes_fobs: true,
        takes_bitcoin: true,
    }))
}

fn pin() -> Scene {
    let mut pad = Pad::default();
    pad.follow(0, Some("v1".to_owned()));
    let wish = pad.tap(0, Tap::new(&[1; 32], 7)).unwrap();
    pad.hitch(0, wish, Hitch::NewPin);
    let (prompt, digits) = pad.prompt().unwrap();
    let what = "Mate".to_owned();
    Scene::Pin {
        prompt,
        what,
        digits,
    }
}

fn switched_off() -> Scene {
    let machine = Some(dctrl_proto::v1::Machine {
        id: "m1".into(),
        ..Default::default()
    });
    let mut catalogue = Catalogue::default();
    catalogue.hear(
        &"m1".into(),
        Event::Machine(dctrl_proto::v1::MachineChanged { machine }),
    );
    Scene::Broken(catalogue.trouble().unwrap())
}

fn scenes(screen_state: &ScreenState) -> Vec<Scene> {
    let paid = Paid {
        total: 150,
        balance: Some(50),
    };
    let mut all = vec![
        Scene::Starting,
        Scene::Idle,
        Scene::Offline,
        switched_off(),
        scene(screen_state),
        Scene::Asking("A1".to_owned()),
        Scene::Refused("Mate".to_owned()),
        pin(),
        Scene::Door(None),
    ];
    all.extend([Progress::Choosing, Progress::Paying, Progress::Paid(paid)].map(shopping));
    let states = (0..32).filter_map(|number| VendState::try_from(number).ok());
    all.extend(states.flat_map(|state| [0, 700, 1_500].map(|sats| sale(state, sats))));
    let verdicts = (0..32).filter_map(|number| Verdict::try_from(number).ok());
    all.extend(verdicts.map(|verdict| Scene::Door(Some(verdict))));
    all
}

/// What stands between the tags, and the labels for screen readers.
fn readable(html: &str) -> String {
    let texts = html.split('<').filter_map(|piece| piece.split_once('>'));
    let labels = html.split("aria-label=\"").skip(1);
    let labels = labels.filter_map(|piece| piece.split('"').next());
    Vec::from_iter(texts.map(|(_, text)| text).chain(labels)).join(" ")
}

#[test]
fn every_word_on_the_screen_comes_from_the_translation_file() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, _asks) = screen_state(&folder);
    let names = Vec::from_iter(Language::all().map(Language::name));
    let is_data = |word: &str| DATA.contains(&word) || names.iter().any(|name| name == word);
    let is_plain = |word: &str| !word.is_empty() && word.chars().all(|it| it.is_ascii_alphabetic());
    Language::PSEUDO.apply(|| {
        for scene in scenes(&screen_state) {
            let html = page::page(&scene, "Mate", &appearance(), 0).into_string();
            for shown in [readable(&html), terminal::text(&scene, &appearance(), "")] {
                let mut words = shown.split(|sign: char| !sign.is_alphanumeric());
                let plain = words.find(|word| is_plain(word) && !is_data(word));
                assert_eq!(plain, None, "{shown}");
            }
        }
    });
}

#[test]
fn the_first_page_offers_the_other_languages() {
    let offers_english = |language: Language, scene: Scene| {
        let shown = language.apply(|| page::page(&scene, "", &appearance(), 0));
        shown.into_string().contains("id=\"language-en\"")
    };
    assert!(offers_english(Language::PSEUDO, Scene::Idle));
    assert!(!offers_english(Language::PSEUDO, Scene::Offline));
    assert!(!offers_english(Language::ENGLISH, Scene::Idle));
}

/// Whether the chosen language ends after so long without a touch.
fn resets_after(screen_state: &ScreenState, untouched_ms: u64) -> bool {
    let mut inside = screen_state.lock();
    let mut now = inside.now();
    now.boot_ms = inside.touched_ms + untouched_ms;
    inside.reset_language(now)
}

#[test]
fn a_chosen_language_ends_after_an_idle_minute() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, _asks) = screen_state(&folder);
    screen_state.lock().language.configured = Language::PSEUDO;
    screen_state.switch_language(Language::ENGLISH);
    assert!(!resets_after(&screen_state, CHOICE_MS - 1));
    assert_eq!(screen_state.language(), Language::ENGLISH);
    assert!(resets_after(&screen_state, CHOICE_MS));
    assert_eq!(screen_state.language(), Language::PSEUDO);
}

#[test]
fn a_chosen_language_lasts_until_the_purchase_has_left_the_screen() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, asks) = screen_state(&folder);
    screen_state.switch_language(Language::PSEUDO);
    assert!(screen_state.choose("A1"));
    let Ok(Ask::Price { claim, .. }) = asks.try_recv() else {
        panic!("no price is asked for");
    };
    for (height, state) in [(1, VendState::Reserved), (2, VendState::Dispensed)] {
        let vend = Some(vend(&wallet(1), &claim, state));
        let mut body = body(Event::Vend(VendChanged { vend }));
        body.height = height;
        screen_state.hear(body, true);
        assert!(!resets_after(&screen_state, CHOICE_MS));
        assert_eq!(screen_state.language(), Language::PSEUDO);
    }
    settle(&mut screen_state.lock().checkout);
    screen_state.back();
    assert!(matches!(scene(&screen_state), Scene::Choose { .. }));
    assert_eq!(screen_state.language(), Language::ENGLISH);
}
