mod languages;

use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{
    Machine, MachineChanged, Product, Slot, SlotChanged, VendChanged, VendState,
};

use super::*;
use crate::screen::checkout::tests::{checkout, settle, vend, wallet};
use crate::screen::keys::Key;

fn body(event: Event) -> BusBody {
    BusBody {
        event: Some(event),
        ..BusBody::default()
    }
}

/// A machine with two products, of which A2 is sold out.
fn screen_state(folder: &tempfile::TempDir) -> (ScreenState, Receiver<Ask>) {
    let product = Product {
        id: "mate".to_owned(),
        price: Some(Price::PriceSats(5)),
        ..Product::default()
    };
    let genesis = Genesis {
        products: vec![product],
        ..Genesis::default()
    };
    let (screen_state, asks) = ScreenState::new(&"m1".into(), checkout(folder), &genesis);
    for (slot, stock) in [("A1", 2), ("A2", 0), ("A3", 1)] {
        let slot = Some(Slot {
            machine_id: "m1".into(),
            slot: slot.to_owned(),
            product_id: "mate".to_owned(),
            stock,
            ..Slot::default()
        });
        screen_state.hear(body(Event::Slot(SlotChanged { slot })), false);
    }
    (screen_state, asks)
}

fn scene(screen_state: &ScreenState) -> Scene {
    screen_state.scene(&Pictures::default())
}

fn marked(screen_state: &ScreenState) -> Option<String> {
    match scene(screen_state) {
        Scene::Choose { marked, .. } => marked,
        other => panic!("{other:?}"),
    }
}

#[test]
fn four_keys_are_enough() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, asks) = screen_state(&folder);
    assert_eq!(marked(&screen_state), None);
    for (key, at) in [
        (Key::Next, "A1"),
        (Key::Next, "A3"),
        (Key::Next, "A1"),
        (Key::Previous, "A3"),
    ] {
        screen_state.press(&key);
        assert_eq!(marked(&screen_state).as_deref(), Some(at));
    }
    screen_state.press(&Key::Choose);
    assert!(matches!(asks.try_recv(), Ok(Ask::Price { slot, .. }) if slot == "A3"));
    assert!(matches!(scene(&screen_state), Scene::Asking(_)));
}

#[test]
fn a_slots_own_key_asks_for_its_price_unless_it_is_empty() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, asks) = screen_state(&folder);
    screen_state.press(&Key::Slot("a2".to_owned()));
    assert!(asks.try_recv().is_err());
    screen_state.press(&Key::Slot("a1".to_owned()));
    assert!(matches!(asks.try_recv(), Ok(Ask::Price { slot, .. }) if slot == "A1"));
}

#[test]
fn only_what_a_quorum_has_signed_asks_for_money() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, asks) = screen_state(&folder);
    assert!(screen_state.choose("A1"));
    let Ok(Ask::Price { claim, .. }) = asks.try_recv() else {
        panic!("no price is asked for");
    };
    let changed = VendChanged {
        vend: Some(vend(&wallet(1), &claim, VendState::Reserved)),
    };
    screen_state.hear(body(Event::Vend(changed.clone())), false);
    assert!(
        matches!(scene(&screen_state), Scene::Asking(_)),
        "one node's word"
    );
    screen_state.hear(body(Event::Vend(changed)), true);
    assert!(matches!(scene(&screen_state), Scene::Buying(_)));
    screen_state.back();
    assert!(
        asks.try_recv().is_err(),
        "whoever touched it meant what was there before"
    );
    settle(&mut screen_state.lock().checkout);
    screen_state.press(&Key::Choose);
    assert!(asks.try_recv().is_err(), "this key does not cancel");
    // Whoever cancels may have paid already, so that the vend's end is waited for.
    screen_state.back();
    assert!(matches!(asks.try_recv(), Ok(Ask::GiveUp { vend_id }) if vend_id == "v1"));
    assert!(matches!(scene(&screen_state), Scene::Buying(_)));
}

#[test]
fn a_machine_that_cannot_sell_says_so() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, _asks) = screen_state(&folder);
    let machine = Some(Machine {
        id: "m1".into(),
        ..Machine::default()
    });
    screen_state.hear(body(Event::Machine(MachineChanged { machine })), false);
    assert!(matches!(scene(&screen_state), Scene::Broken(_)));
    // Nobody has said anything since long before.
    let mut inside = screen_state.lock();
    inside.heard_ms = inside.heard_ms.saturating_sub(OFFLINE_MS + 1_000);
    drop(inside);
    assert!(matches!(scene(&screen_state), Scene::Offline));
}

#[test]
fn a_screen_hears_once_that_nobody_is_there_however_late_that_is_seen() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, _asks) = screen_state(&folder);
    let mut changes = screen_state.changes();
    screen_state.tick();
    assert!(!changes.has_changed().unwrap());
    // A machine that has just been switched on has no time so long ago.
    screen_state.lock().quiet = (false, true);
    screen_state.tick();
    assert!(changes.has_changed().unwrap());
    changes.mark_unchanged();
    screen_state.tick();
    assert!(!changes.has_changed().unwrap());
}

#[test]
fn a_choice_on_the_machine_is_sold_until_its_price_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, asks) = screen_state(&folder);
    screen_state.chosen_at_machine("A1");
    let Ok(Ask::Price { claim, .. }) = asks.try_recv() else {
        panic!("no price is asked for")
    };
    assert!(screen_state.is_selling("A1") && !screen_state.is_selling("A3"));
    screen_state.refused(&claim, "Sold out".to_owned());
    assert!(!screen_state.is_selling("A1"));
    screen_state.await_key(Some("A1".to_owned()));
    assert!(matches!(scene(&screen_state), Scene::PressKey(slot) if slot == "A1"));
}

#[test]
fn a_choice_on_the_machine_clears_the_last_purchase_unless_its_code_is_worth_money() {
    for (state, is_cleared) in [
        (VendState::Dispensed, true),
        (VendState::Expired, true),
        (VendState::Credited, false),
        (VendState::Dispatched, false),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let (screen_state, asks) = screen_state(&folder);
        screen_state.chosen_at_machine("A1");
        let Ok(Ask::Price { claim, .. }) = asks.try_recv() else {
            panic!("no price is asked for")
        };
        let vend = Some(vend(&wallet(1), &claim, state));
        screen_state.hear(body(Event::Vend(VendChanged { vend })), true);
        screen_state.chosen_at_machine("A3");
        assert_eq!(screen_state.is_selling("A3"), is_cleared, "{state:?}");
        assert_eq!(
            matches!(scene(&screen_state), Scene::Buying(_)),
            !is_cleared
        );
    }
}

#[test]
fn a_purchase_that_waits_for_its_buyer_is_called_with_one_press_and_shown_again() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, asks) = screen_state(&folder);
    screen_state.choose("A1");
    let Ok(Ask::Price { claim, .. }) = asks.try_recv() else {
        panic!("no price is asked for");
    };
    let hear = |height, state| {
        let mut vend = vend(&wallet(1), &claim, state);
        (vend.slot, vend.quoted_by) = ("A1".into(), "machine/m1".into());
        vend.awaits_call = state == VendState::Authorised;
        let mut body = body(Event::Vend(VendChanged { vend: Some(vend) }));
        body.height = height;
        screen_state.hear(body, true);
    };
    hear(1, VendState::PaymentSeen);
    screen_state.lock().checkout.free(Moment::default());
    hear(2, VendState::Authorised);
    screen_state.press(&Key::Next);
    screen_state.press(&Key::Choose);
    assert!(matches!(asks.try_recv(), Ok(Ask::Call { vend_id }) if vend_id == "v1"));
    // If it jams, its buyer needs the claim code.
    hear(3, VendState::Credited);
    assert!(matches!(scene(&screen_state), Scene::Buying(it) if it.code == claim.text()));
    assert_eq!(screen_state.lock().catalogue.waiting_at("A1*"), None);
}

#[test]
fn nothing_is_offered_while_sales_are_paused() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, _asks) = screen_state(&folder);
    let mut changed = dctrl_proto::v1::RulesChanged::default();
    let paused = &mut changed.rules.get_or_insert_default().paused;
    paused.push(Default::default());
    paused[0].set_part(dctrl_proto::v1::FederationPart::Sales);
    screen_state.hear(body(Event::Rules(changed)), false);
    assert!(matches!(scene(&screen_state), Scene::Broken(_)));
}

#[test]
fn without_a_quorum_it_sells_offline_although_the_ledger_still_has_its_goodbye() {
    let folder = tempfile::tempdir().unwrap();
    let (screen_state, _asks) = screen_state(&folder);
    let machine = Some(Machine {
        id: "m1".into(),
        enabled: true,
        heartbeat_at_ms: 1,
        ..Machine::default()
    });
    screen_state.hear(body(Event::Machine(MachineChanged { machine })), false);
    screen_state.lock().shop.offline_until_ms = u64::MAX;
    assert!(matches!(scene(&screen_state), Scene::Broken(_)));
    screen_state.stalled(None);
    assert!(matches!(scene(&screen_state), Scene::Shopping(_)));
}
