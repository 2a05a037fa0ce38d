//! `cargo build --release`
//!
//! That builds `target/wasm32v1-none/release/rule.wasm`; it needs
//! `rustup target add wasm32v1-none`. With a Rust that lacks this target, such as Debian's,
//! add `--target wasm32-unknown-unknown`.
//!
//! Change the entries that you want, and delete the others.
#![no_std]

mod dctrl;

use dctrl::{number, Number};

/// Happy hour after work, and a little off on hot days.
#[no_mangle]
pub extern "C" fn price() -> i64 {
    let list = number(Number::ListPrice);
    if number(Number::Weekday) <= 5 && (17..19).contains(&number(Number::Hour)) {
        list * 4 / 5
    } else if dctrl::recall("celsius", 0) >= 30 {
        list * 9 / 10
    } else {
        list
    }
}

/// Each tenth purchase costs half.
#[no_mangle]
pub extern "C" fn promotion() -> i64 {
    let posted = number(Number::ListPrice);
    if number(Number::Bought) % 10 == 9 {
        (posted + 1) / 2
    } else {
        posted
    }
}

/// Calls for a refill.
#[no_mangle]
pub extern "C" fn alert() -> i64 {
    if number(Number::Stock) * 5 >= number(Number::Capacity) {
        return 0;
    }
    dctrl::say("Fewer than a fifth are left.");
    1
}

/// Fetches the temperature for [`price`].
#[no_mangle]
pub extern "C" fn beside() -> i64 {
    match dctrl::ask("https://example.org/celsius", &mut [0; 18]).and_then(read_whole) {
        Some(celsius) => {
            dctrl::remember("celsius", celsius);
            0
        }
        None => 1,
    }
}

/// Digits, perhaps with a sign and with spaces around them.
fn read_whole(answer: &[u8]) -> Option<i64> {
    let text = core::str::from_utf8(answer).ok()?;
    let is_space = |sign: char| sign.is_ascii_whitespace();
    text.trim_matches(is_space).parse().ok()
}
