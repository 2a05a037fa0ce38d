//! What a module may be, and what a run can do.

#![allow(clippy::unwrap_used, reason = "a test ends at what it does not expect")]

use dctrl_wasm::{Entry, Fault, Module, Number, Outcome, Text, Unfit, World};

const IMPORTS: &str = r#"
    (import "dctrl" "number" (func $number (param i32) (result i64)))
    (import "dctrl" "text" (func $text (param i32 i32 i32) (result i32)))
    (import "dctrl" "reading" (func $reading (param i32 i32 i64) (result i64)))
    (import "dctrl" "say" (func $say (param i32 i32)))
    (import "dctrl" "ask" (func $ask (param i32 i32 i32 i32) (result i32)))
    (import "dctrl" "remember" (func $remember (param i32 i32 i64)))
    (memory (export "memory") 1) (data (i32.const 0) "cold\n")"#;

fn module(inside: &str) -> Result<Module, Unfit> {
    Module::new(&wat::parse_str(format!("(module {inside})")).unwrap())
}

fn with(body: &str) -> Module {
    module(&format!(r#"{IMPORTS} (func $it (export "price") (export "beside") (result i64) (local $i i32) {body})"#)).unwrap()
}

fn run(body: &str) -> Result<Outcome, Fault> {
    let world = World {
        numbers: [(Number::Hour, 17)].into(),
        texts: [(Text::Product, "club-mate".to_owned())].into(),
        readings: [("cold".to_owned(), -4)].into(),
        ..World::default()
    };
    with(body).run(Entry::Price, world)
}

#[test]
fn what_is_no_program_is_refused_with_its_reason() {
    let price = r#"(func (export "price") (result i64) i64.const 1)"#;
    let import = |name: &str| Unfit::Import(name.to_owned());
    for (inside, why) in [
        ("(func (result f32) f32.const nan)", Unfit::Floats),
        ("(global f64 (f64.const 0))", Unfit::Floats),
        ("(func $s) (start $s)", Unfit::Invalid),
        ("(func (result v128) v128.const i64x2 0 0)", Unfit::Invalid),
        ("(memory 1 1 shared)", Unfit::Invalid),
        ("(memory i64 1)", Unfit::Invalid),
        ("(memory 65536)", Unfit::Memory),
        (
            "(memory 1) (func (drop (memory.grow (i32.const 65535))))",
            Unfit::Grows,
        ),
        ("(memory 5)", Unfit::Memory),
        ("(table 2000 funcref)", Unfit::Memory),
        (r#"(memory 1) (data (i32.const 65536) "x")"#, Unfit::Memory),
        (
            r#"(import "wasi_snapshot_preview1" "random_get" (func))"#,
            import("wasi_snapshot_preview1.random_get"),
        ),
        (
            r#"(import "dctrl" "number" (func))"#,
            import("dctrl.number"),
        ),
        (r#"(import "dctrl" "say" (memory 1))"#, import("dctrl.say")),
        (
            r#"(func (export "alert") (result i32) i32.const 1)"#,
            Unfit::Entries,
        ),
        (
            &format!("(func (local {}))", "i64 ".repeat(257)),
            Unfit::Locals,
        ),
    ] {
        assert_eq!(
            module(&format!("{inside} {price}")).err(),
            Some(why),
            "{inside}"
        );
    }
    assert_eq!(module("").err(), Some(Unfit::Entries));
    assert_eq!(Module::new(b"\x7fELF").err(), Some(Unfit::NoModule));
    assert_eq!(
        Module::new(b"\0asm\x01\0\0\0\x0a").err(),
        Some(Unfit::Invalid)
    );
    let huge = [b"\0asm".as_slice(), &vec![0; 50 << 20]].concat();
    assert_eq!(Module::new(&huge).err(), Some(Unfit::TooLong(huge.len())));
}

#[test]
fn instructions_after_the_end_of_a_function_are_refused_without_a_panic() {
    const NOP: u8 = 0x01;
    const END: u8 = 0x0b;
    for rest in [
        "i64.const 1",
        "(loop) i64.const 1",
        "(block (result i64) i64.const 1)",
    ] {
        let text =
            format!(r#"(module (func (export "price") (result i64) i64.const 2 nop {rest} drop))"#);
        let mut bytes = wat::parse_str(text).unwrap();
        assert!(Module::new(&bytes).is_ok());
        let at = bytes.windows(3).position(|three| three == [0x42, 2, NOP]);
        bytes[at.unwrap() + 2] = END;
        assert_eq!(Module::new(&bytes).err(), Some(Unfit::Invalid), "{rest}");
    }
}

#[test]
fn each_way_to_run_wild_is_cut_off_and_named() {
    let fill = "(loop (memory.fill (i32.const 0) (i32.const 0) (i32.const 65536)) br 0)";
    for (body, fault) in [
        ("(loop br 0)", Fault::Fuel),
        (fill, Fault::Fuel),
        (
            "(loop (drop (call $number (i32.const 0))) br 0)",
            Fault::Fuel,
        ),
        ("(drop (call $it))", Fault::Stack),
        ("(drop (i32.load (i32.const 65535)))", Fault::Memory),
        ("(call $say (i32.const -1) (i32.const 2))", Fault::Memory),
        (
            "(drop (i64.div_s (i64.const 1) (call $number (i32.const 99))))",
            Fault::Division,
        ),
        ("(call $say (i32.const 0) (i32.const -1))", Fault::Call),
        ("(call $say (i32.const 0) (i32.const 5))", Fault::Call),
        (
            "(call $remember (i32.const 0) (i32.const 4) (i64.const 1))",
            Fault::Call,
        ),
        (
            "(drop (call $ask (i32.const 0) (i32.const 4) (i32.const 8) (i32.const 8)))",
            Fault::Call,
        ),
        ("unreachable", Fault::Trap),
    ] {
        assert_eq!(run(&format!("{body} i64.const 1")), Err(fault), "{body}");
    }
}

#[test]
fn a_run_is_told_its_world_and_nothing_of_the_run_before() {
    assert_eq!(run("(call $number (i32.const 5))").unwrap().answer, 17);
    assert_eq!(
        run("(call $reading (i32.const 0) (i32.const 4) (i64.const 9))")
            .unwrap()
            .answer,
        -4
    );
    assert_eq!(
        run("(call $reading (i32.const 0) (i32.const 3) (i64.const 9))")
            .unwrap()
            .answer,
        9
    );
    let cut = run("(i64.extend_i32_s (call $text (i32.const 0) (i32.const 1) (i32.const 2))) (call $say (i32.const 0) (i32.const 4))").unwrap();
    assert_eq!((cut.answer, cut.words.as_str()), (9, "ccld"));
    let counts = with(
        "(i64.store (i32.const 8) (i64.add (i64.load (i32.const 8)) (i64.const 1))) (i64.load (i32.const 8))",
    );
    assert_eq!(
        [(); 3].map(|()| counts.run(Entry::Price, World::default()).unwrap().answer),
        [1; 3]
    );
}

/// If this fails after another interpreter, blocks of the past would give other digests.
#[test]
fn the_fuel_reaches_for_exactly_so_many_rounds() {
    let rounds = |count: u32| {
        run(&format!(
            "(loop (br_if 0 (i32.lt_u (local.tee $i (i32.add (local.get $i) (i32.const 1))) (i32.const {count})))) i64.const 1"
        ))
    };
    let all: Vec<u32> = (0..50_000).collect();
    assert_eq!(all.partition_point(|count| rounds(*count).is_ok()), 6_250);
}

#[test]
fn off_chain_it_asks_a_few_times_and_wishes() {
    let ask = "(call $ask (i32.const 0) (i32.const 4) (i32.const 8) (i32.const 8))";
    let beside = |body: &str| {
        with(body).run_off_chain(
            World::default(),
            Box::new(|url| (url == "cold").then(|| vec![7])),
        )
    };
    let outcome = beside(&format!("(i64.extend_i32_s {ask}) (call $remember (i32.const 0) (i32.const 4) (i64.load (i32.const 8)))")).unwrap();
    assert_eq!((outcome.answer, outcome.memos["cold"]), (1, 7));
    assert_eq!(
        beside(&format!("(i64.extend_i32_s {})", ask.replace('4', "3")))
            .unwrap()
            .answer,
        -1
    );
    assert_eq!(
        beside(&format!("(loop (drop {ask}) br 0) i64.const 0")),
        Err(Fault::Call)
    );
}
