use super::*;

fn tap() -> Tap {
    Tap::new(&[1; 32], 7)
}

fn price(pad: &mut Pad, now_ms: u64, id: &str) -> Option<Wish> {
    pad.follow(now_ms, Some(id.into()))
}

fn enter(pad: &mut Pad, digits: &str) -> Option<String> {
    for digit in digits.bytes() {
        pad.press(0, &Key::Digit(digit - b'0'));
    }
    pad.press(0, &Key::Choose)?.pin
}

#[test]
fn a_fob_pays_once_and_not_for_who_comes_later() {
    let mut pad = Pad::default();
    pad.tap(0, tap());
    let wish = price(&mut pad, 1, "v1").unwrap();
    assert_eq!(pad.tap(2, tap()), None);
    assert_eq!(price(&mut pad, 3, "v2"), None);
    pad.hitch(4, wish, Hitch::Pin);
    assert_eq!(pad.prompt(), None);
    pad.follow(5, None);
    pad.tap(6, tap());
    assert_eq!(price(&mut pad, 6 + TIMEOUT_MS, "v3"), None);
}

#[test]
fn a_new_pin_is_typed_twice_alike() {
    let mut pad = Pad::default();
    price(&mut pad, 0, "v1");
    let wish = pad.tap(0, tap()).unwrap();
    pad.hitch(0, wish, Hitch::NewPin);
    for digits in ["123", "4", "0815", "0815"] {
        assert_eq!(enter(&mut pad, digits), None);
    }
    assert_eq!(enter(&mut pad, "0815").as_deref(), Some("0815"));
}

#[test]
fn a_price_that_somebody_has_left_there_takes_a_second_tap() {
    let mut pad = Pad::default();
    price(&mut pad, 0, "v1");
    assert_eq!(pad.tap(OWN_MS, tap()), None);
    assert!(pad.tap(OWN_MS + 2_000, tap()).is_some());
}
