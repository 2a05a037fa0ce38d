//! Random modules: trees of instructions with traps in them, and some with bytes changed.

use crate::prng::Prng;

const OPERATORS: [&str; 12] = [
    "add", "sub", "mul", "and", "or", "xor", "shl", "shr_s", "rotl", "div_s", "rem_u", "add",
];
const EDGES: [i64; 8] = [0, 1, -1, 3, 65_535, 1 << 31, i64::MIN, i64::MAX];

fn one<T: Copy>(prng: &mut Prng, all: &[T]) -> T {
    all[usize::try_from(prng.below(all.len() as u64)).unwrap_or_default()]
}

/// An i64.
fn value(prng: &mut Prng, depth: u32) -> String {
    if depth == 0 {
        return match prng.below(3) {
            0 => format!("(i64.const {})", one(prng, &EDGES)),
            1 => format!("(call $number (i32.const {}))", prng.below(9)),
            _ => format!("(i64.const {})", prng.below(9_000)),
        };
    }
    let [a, b] = [(); 2].map(|()| value(prng, depth - 1));
    let narrow = format!("(i32.wrap_i64 {a})");
    match prng.below(64) {
        // About as many rounds as the fuel allows: here an interpreter's count must be exact.
        0..4 => format!(
            "(local.set $i (i32.const {})) (loop (global.set $g (i64.add (global.get $g) (i64.const 7))) (br_if 0 (local.tee $i (i32.sub (local.get $i) (i32.const 1))))) (global.get $g)",
            prng.between(1, 9_000)
        ),
        4..6 => format!("(call $deep (i64.const {}))", prng.below(130)),
        6 if prng.chance(200) => format!("(i64.extend_i32_s (memory.grow {narrow}))"),
        7..9 => format!("(i64.store {narrow} {b}) (i64.load (i32.const 8))"),
        9 => format!("(memory.fill (i32.const 16) (i32.const 65) {narrow}) {b}"),
        10..12 => format!("(call $say (i32.const 0) {narrow}) {b}"),
        12 => format!("(i64.extend_i32_s (call $text (i32.const 0) {narrow} (i32.const 9)))"),
        13 => format!("(call_indirect (param i64) (result i64) {b} {narrow})"),
        14 => format!("(if (result i64) {narrow} (then {b}) (else unreachable))"),
        15 if prng.chance(300) => {
            "(i64.reinterpret_f64 (f64.div (f64.const 0) (f64.const 0)))".to_owned()
        }
        _ => format!("(i64.{} {a} {b})", one(prng, &OPERATORS)),
    }
}

pub(super) fn draw(prng: &mut Prng) -> anyhow::Result<Vec<u8>> {
    let entries = ["price", "promotion", "alert"].map(|name| {
        let depth = u32::try_from(prng.between(1, 4)).unwrap_or(1);
        let mut body = value(prng, depth);
        if prng.chance(900) {
            body = format!(
                "(i64.sub (call $number (i32.const 0)) (i64.rem_u {body} (i64.const 500)))"
            );
        }
        format!(r#"(func (export "{name}") (result i64) (local $i i32) {body})"#)
    });
    let mut bytes = wat::parse_str(format!(
        r#"(module (import "dctrl" "number" (func $number (param i32) (result i64)))
           (import "dctrl" "text" (func $text (param i32 i32 i32) (result i32)))
           (import "dctrl" "say" (func $say (param i32 i32)))
           (memory (export "memory") 1) (data (i32.const 0) "warm") (global $g (mut i64) (i64.const 0)) (table funcref (elem $deep $number))
           (func $deep (param i64) (result i64) (if (result i64) (i64.eqz (local.get 0)) (then (i64.const 1)) (else (call $deep (i64.sub (local.get 0) (i64.const 1))))))
           {})"#,
        entries.concat()
    ))?;
    while prng.chance(200) {
        let at = usize::try_from(prng.below(bytes.len() as u64))?;
        bytes[at] ^= 1 << prng.below(8);
    }
    Ok(bytes)
}
