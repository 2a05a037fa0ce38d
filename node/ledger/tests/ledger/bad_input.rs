//! Input that a parser refuses. Its words end up in receipts, so a release records all of these.

use std::collections::BTreeSet;

use dctrl_proto::action::ACTIONS;
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{ActionBody, ProgramDeploy, Refusal, SignedAction, TimeTick};
use prost::Message;

use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::programs::deploy;
use crate::sites::two_sites;

mod addresses;
mod psbts;

/// Orders the actions in one block, in which each must be refused.
fn refusals(federation: &mut Federation, actions: &[SignedAction]) -> Vec<Refusal> {
    let receipts = federation.block(actions);
    assert_eq!(receipts.len(), actions.len());
    receipts.into_iter().map(|it| it.refusal.unwrap()).collect()
}

/// A tick whose body is changed before it is signed.
fn altered(
    federation: &mut Federation,
    seed: u8,
    change: impl FnOnce(&mut ActionBody),
) -> SignedAction {
    let tick = federation.action(seed, &TimeTick {});
    let mut body = ActionBody::decode(tick.body.as_slice()).unwrap();
    change(&mut body);
    federation.sign(seed, body.encode_to_vec())
}

#[test]
fn an_unknown_name_is_quoted_and_answered_with_an_action_of_the_same_version() {
    #[rustfmt::skip]
    let odd = [
        "", " ", "a", "x.y", "TIME.TICK", "time.tick ", "a\"b\\c'd", "\0\t\r\n\u{1b}\u{7f}",
        "\u{80}\u{9f}\u{a0}\u{ad}", "vénd.quöte", "e\u{301}\u{301}", "\u{301}e", "投票.提案", "🍕.🛒",
        "\u{200b}\u{202e}\u{2028}\u{feff}\u{fe0f}", "\u{378}\u{e000}\u{fffd}\u{ffff}\u{10ffff}",
        "\u{1fae9}\u{1faea}\u{20c1}\u{1c89}\u{897}", "zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz",
        "action.void", "block.void", "node.void", "federation.void", "budget.set",
    ];
    let mut names: Vec<String> = odd.map(str::to_owned).into();
    for action in ACTIONS {
        let (noun, verb) = action.name.split_once('.').unwrap();
        names.extend([
            format!("{}_", action.name),
            format!("{noun}."),
            format!(".{verb}"),
        ]);
    }
    // Characters from all over Unicode: which of them are escaped depends on its version.
    let spread: Vec<char> = (0x80..0x3_4000)
        .step_by(53)
        .filter_map(char::from_u32)
        .collect();
    names.extend(spread.chunks(8).map(String::from_iter));
    for version in OLDEST..=NEWEST {
        let mut federation = Federation::with(|genesis| genesis.rules = version);
        let later = ACTIONS.iter().filter(|it| it.since_rules > version);
        let later: Vec<String> = later.map(|it| it.name.to_owned()).collect();
        let named =
            |name: &String| altered(&mut federation, ALICE, |body| body.name.clone_from(name));
        let actions: Vec<_> = names
            .iter()
            .chain(&later)
            .filter(|name| dctrl_proto::action::known(name, version).is_none())
            .map(named)
            .collect();
        // One block would be more than a signer's share.
        let blocks = actions.chunks(1000);
        for refusal in blocks.flat_map(|it| refusals(&mut federation, it)) {
            assert_eq!(refusal.rule, "action.name");
            let nearest = refusal.message.rsplit('"').nth(1).unwrap();
            assert!(!later.iter().any(|name| name == nearest), "{refusal}");
        }
    }
}

/// Bytes that are no protobuf message, one for each way in which decoding fails.
fn undecodable() -> Vec<Vec<u8>> {
    let too_deep = b"\xfb\x07".repeat(101);
    #[rustfmt::skip]
    let all: [&[u8]; 13] = [
        b"\x80", b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x7f", b"\x00\x00", b"\x0e", b"\x0f",
        b"\xf8\xff\xff\xff\x7f\x00", b"\xfc\x07", b"\xfb\x07\xf4\x07", b"\xfb\x07",
        b"\xfa\x07\x05a", b"\xf9\x07a", b"\xfd\x07a", &too_deep,
    ];
    all.map(<[u8]>::to_vec).into()
}

#[test]
fn an_undecodable_payload_is_refused_in_each_version() {
    let mut payloads = undecodable();
    // Field 1 as a number, as bad UTF-8 at two depths, and with a part that is longer than it.
    let wrong: [&[u8]; 4] = [
        b"\x08\x01",
        b"\x0a\x01\xff",
        b"\x0a\x03\x0a\x01\xff",
        b"\x0a\x02\x0a\x02ab",
    ];
    payloads.extend(wrong.map(<[u8]>::to_vec));
    for version in OLDEST..=NEWEST {
        let mut federation = Federation::with(|genesis| genesis.rules = version);
        let mut actions = Vec::new();
        for name in ["member.set", "product.set", "machine.set"] {
            for payload in &payloads {
                actions.push(altered(&mut federation, OPERATOR, |body| {
                    (body.name, body.payload) = (name.into(), payload.clone());
                }));
            }
        }
        for refusal in refusals(&mut federation, &actions) {
            assert_eq!(refusal.rule, "action.payload");
        }
    }
}

#[test]
fn a_bad_envelope_is_refused_at_admission_and_leaves_no_receipt() {
    let mut federation = Federation::new();
    let (node, now_ms) = (NODES[0], federation.now_ms);
    let good = federation.action(node, &TimeTick {});
    let with = |change: fn(&mut SignedAction)| {
        let mut action = good.clone();
        change(&mut action);
        action
    };
    let mut change = |change: &dyn Fn(&mut ActionBody)| altered(&mut federation, node, change);
    let mut cases = vec![
        ("action.size", change(&|it| it.payload = vec![0; 64 << 10])),
        ("action.cluster", change(&|it| it.cluster[0] ^= 1)),
        ("action.envelope", change(&|it| it.request_id.push(0))),
        ("action.name", change(&|it| it.name = "a".repeat(33))),
        (
            "action.expired",
            change(&|it| it.expires_at_ms = now_ms - 5),
        ),
        ("action.expiry", change(&|it| it.expires_at_ms = u64::MAX)),
        ("action.envelope", with(|it| it.key.truncate(31))),
        ("action.envelope", with(|it| it.signature.truncate(63))),
        ("action.signature", with(|it| it.signature.push(0))),
        ("action.signature", with(|it| it.signature[40] ^= 1)),
        ("action.signature", with(|it| it.signature[..32].fill(0xff))),
        ("action.key", federation.action(99, &TimeTick {})),
    ];
    for body in undecodable() {
        cases.push(("action.body", federation.sign(node, body)));
    }
    for (code, action) in &cases {
        assert_eq!(federation.admit(action).unwrap_err().rule, *code);
    }
    let actions: Vec<_> = cases.into_iter().map(|(_, action)| action).collect();
    assert_eq!(federation.block(&actions), []);
}

#[test]
fn each_kind_of_unfit_module_is_refused_in_its_own_words() {
    let price = r#"(func (export "price") (result i64) i64.const 1)"#;
    let module = |more: &str| wat::parse_str(format!("(module {more} {price})")).unwrap();
    let locals = format!("(func (local {}))", "i64 ".repeat(257));
    let long = format!(
        r#"(memory 1) (data (i32.const 0) "{}")"#,
        "a".repeat(49_152)
    );
    let mut modules: Vec<Vec<u8>> = [
        &locals,
        &long,
        "(func (drop (f32.const 1)))",
        "(func $start) (start $start)",
        "(func (result i32 i32) i32.const 1 i32.const 1)",
        "(func $again (return_call $again))",
        "(func (drop (v128.const i64x2 0 0)))",
        "(memory 1) (memory 1)",
        "(memory 1) (func (drop (memory.grow (i32.const 1))))",
        "(memory 5)",
        "(table 1025 funcref)",
        r#"(memory 1) (data (i32.const 65536) "a")"#,
        r#"(import "wasi" "fd_wrîte\"" (func))"#,
        r#"(import "dctrl" "number" (func))"#,
        r#"(func (export "alert") (param i32))"#,
    ]
    .map(module)
    .into();
    let good = module("");
    modules.extend([
        b"ELF".to_vec(),
        good[..8].to_vec(),
        good[..good.len() - 1].to_vec(),
    ]);
    let Kind::Program(program) = deploy("rule", &[]) else {
        unreachable!("it deploys a program");
    };
    let mut federation = two_sites();
    let mut sentences = BTreeSet::new();
    for module in modules {
        let kind = Kind::Program(ProgramDeploy {
            module,
            ..program.clone()
        });
        let refusal = crate::decisions::propose(&mut federation, OPERATOR, kind).unwrap_err();
        sentences.insert(refusal.message);
    }
    assert!(sentences.len() >= 10, "{sentences:#?}");
}

#[test]
fn each_way_in_which_a_pricing_script_fails_is_named() {
    let mut federation = two_sites();
    for (body, why) in [
        ("(call 3)", "too deep"),
        ("(i64.load (i32.const 70000))", "beyond its memory"),
        ("(i64.div_s (i64.const 1) (i64.const 0))", "division"),
        (
            "(call $say (i32.const 0) (i32.const 999)) i64.const 1",
            "host wrongly",
        ),
    ] {
        crate::sites::decide(&mut federation, deploy("rule", &[("price", body)]));
        federation.guest_quote();
        let fault = crate::programs::emitted(&federation).fault;
        assert!(fault.contains(why), "{fault}");
    }
}
