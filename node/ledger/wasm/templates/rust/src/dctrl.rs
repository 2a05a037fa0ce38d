//! What a program may call. There is no heap, and no floats; a panic ends the run as a fault.
#![allow(dead_code)] // Few programs need all of it.

/// What [`number`] tells.
#[derive(Clone, Copy)]
pub enum Number {
    /// In satoshi or the currency's minor unit.
    ListPrice = 0,
    /// Of the slot; for `alert`, of the machine.
    Stock = 1,
    /// As [`Number::Stock`].
    Capacity = 2,
    /// Of the machine.
    EmptySlots = 3,
    /// 1 is Monday.
    Weekday = 4,
    /// 0 to 23.
    Hour = 5,
    /// As 20261231.
    Date = 6,
    /// The member's purchases before this one.
    Bought = 7,
}

/// What [`text`] tells.
#[derive(Clone, Copy)]
pub enum Text {
    /// Its id.
    Product = 0,
    /// Empty for satoshi.
    Currency = 1,
    /// Its id.
    Machine = 2,
    /// Its name.
    Slot = 3,
}

/// 0 for what this entry is not given.
pub fn number(which: Number) -> i64 {
    // SAFETY: no memory is touched.
    unsafe { host::number(which as i32) }
}

/// Empty for what this entry is not given; `None` if it is longer than `room`.
pub fn text(which: Text, room: &mut [u8]) -> Option<&str> {
    // SAFETY: the host writes only within `room`.
    let length = unsafe { host::text(which as i32, room.as_mut_ptr(), room.len()) };
    core::str::from_utf8(written(room, length)?).ok()
}

/// The last value of one of the machine's sensors.
pub fn reading(name: &str, otherwise: i64) -> i64 {
    // SAFETY: the host only reads `name`.
    unsafe { host::reading(name.as_ptr(), name.len(), otherwise) }
}

/// A memo of this program.
pub fn recall(name: &str, otherwise: i64) -> i64 {
    // SAFETY: the host only reads `name`.
    unsafe { host::recall(name.as_ptr(), name.len(), otherwise) }
}

/// One line of up to 200 bytes, for people.
pub fn say(words: &str) {
    // SAFETY: the host only reads `words`.
    unsafe { host::say(words.as_ptr(), words.len()) }
}

/// `beside` only, four times a run: GET of a URL that `--url` allows. `None` without an
/// answer, or if that is longer than `room`.
pub fn ask<'a>(url: &str, room: &'a mut [u8]) -> Option<&'a [u8]> {
    // SAFETY: the host only reads `url`, and writes only within `room`.
    let length = unsafe { host::ask(url.as_ptr(), url.len(), room.as_mut_ptr(), room.len()) };
    written(room, length)
}

/// `beside` only: one of 16 memos, with a name of up to 32 bytes.
pub fn remember(name: &str, value: i64) {
    // SAFETY: the host only reads `name`.
    unsafe { host::remember(name.as_ptr(), name.len(), value) }
}

fn written(room: &[u8], length: i32) -> Option<&[u8]> {
    room.get(..usize::try_from(length).ok()?)
}

#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    core::arch::wasm32::unreachable()
}

mod host {
    #[link(wasm_import_module = "dctrl")]
    extern "C" {
        pub fn number(which: i32) -> i64;
        pub fn text(which: i32, at: *mut u8, room: usize) -> i32;
        pub fn reading(name: *const u8, length: usize, otherwise: i64) -> i64;
        pub fn recall(name: *const u8, length: usize, otherwise: i64) -> i64;
        pub fn say(at: *const u8, length: usize);
        pub fn ask(url: *const u8, length: usize, at: *mut u8, room: usize) -> i32;
        pub fn remember(name: *const u8, length: usize, value: i64);
    }
}
