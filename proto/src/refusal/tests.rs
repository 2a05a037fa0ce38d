use std::sync::LazyLock;

use super::catalogue::{ENGLISH, Texts, VERSION_3, with_texts};
use super::*;
use crate::reason;
use crate::text::Privacy;

static TEXTS: LazyLock<Texts> = LazyLock::new(|| {
    Texts::from([
        ("can.empty", "{can} is empty, says {who}. Write {{{can}}}."),
        ("can.stuck/several", "Stuck: {cans}."),
        ("tool.name", "The label cannot be read: {detail}."),
        ("part/can", "can {id}"),
    ])
});

fn refusal(reason: Reason) -> Refusal {
    Refusal::new(RefusalCode::Precond, reason)
}

fn cans(ids: &[&str]) -> Vec<Reason> {
    ids.iter().map(|id| reason!("part/can", id)).collect()
}

fn shown(stored: Refusal) -> String {
    let receipt = Receipt {
        refusal: Some(stored),
        ..Receipt::default()
    };
    let shown = receipt.clone().with_words();
    assert_eq!(shown.clone().without_words(), receipt);
    shown.refusal.unwrap().message
}

#[test]
fn an_argument_is_text_even_if_it_looks_like_a_placeholder() {
    with_texts(&TEXTS, || {
        let refused = refusal(reason!("can.empty", can = "{who}", who = "{{can}"));
        assert_eq!(
            refused.message,
            "{who} is empty, says {{can}. Write {{who}}."
        );
    });
}

#[test]
fn reasons_can_be_listed_inside_a_message_and_follow_it() {
    with_texts(&TEXTS, || {
        let reason = reason!("can.stuck/several", cans = Reasons(cans(&["a", "b"])));
        let refused = refusal(reason).also(cans(&["c"]));
        assert_eq!(refused.rule, "can.stuck");
        assert_eq!(refused.message, "Stuck: can a, can b. can c");
        assert_eq!(shown(refused.clone().stored(4)), refused.message);
    });
}

#[test]
fn version_4_stores_neither_words_nor_the_error_of_a_library() {
    with_texts(&TEXTS, || {
        let refused = refusal(reason!("tool.name", detail = "bad checksum")).at("label");
        assert_eq!(refused.message, "The label cannot be read: bad checksum.");
        let expected = Refusal {
            reason: "tool.name".to_owned(),
            ..Refusal::field(RefusalCode::Precond, "tool.name", "label", "")
        };
        assert_eq!(refused.stored(4), expected);
        assert_eq!(shown(expected), "The label cannot be read.");
    });
}

#[test]
fn version_3_stores_the_words_of_its_release_and_no_reason() {
    let refused = refusal(reason!("door", machine_id = "m1"));
    assert_eq!(refused.message, "m1 is not a door.");
    let released = Refusal::rule(RefusalCode::Precond, "door", "m1 is no door.");
    assert_eq!(refused.clone().recorded(3), released.message);
    assert_eq!(refused.stored(3), released);
    assert_eq!(shown(released), "m1 is no door.");
}

#[test]
fn a_reason_of_a_newer_release_keeps_the_message_of_the_node_or_shows_its_arguments() {
    let mut refused = with_texts(&TEXTS, || refusal(reason!("part/can", id = 7)));
    refused.look_up_words();
    assert_eq!(refused.message, "can 7");
    assert_eq!(shown(refused.stored(4)), r#"part/can(id="7")"#);
}

#[test]
fn a_recorded_refusal_gets_its_words_back_only_in_a_field_that_holds_one() {
    with_texts(&TEXTS, || {
        let cans = Reasons(cans(&[r#"a" id="b)\"#, "ü"]));
        let refused = refusal(reason!("can.stuck/several", cans));
        let recorded = refused.clone().recorded(4);
        assert!(!recorded.contains("Stuck"), "{recorded}");
        let read_from = |message, name| {
            let (mut text, privacy) = (recorded.clone(), Privacy::Unspecified);
            look_up_recorded(
                &TextField {
                    message,
                    name,
                    privacy,
                },
                &mut text,
            );
            text
        };
        assert_eq!(read_from("Contract", "trouble"), refused.message);
        assert_eq!(read_from("SiteMessage", "text"), recorded);
        let deep = format!("{RECORDED}{}", "part/can(id=".repeat(100_000));
        let cut = (0..recorded.len()).filter_map(|end| recorded.get(..end));
        for damaged in cut.chain([deep.as_str()]) {
            assert_eq!(recorded_words(damaged), damaged);
        }
    });
}

#[test]
fn the_catalogues_are_sorted_and_each_line_is_one_entry() {
    for (file, texts) in [
        (include_str!("../../refusals/english.txt"), &ENGLISH),
        (include_str!("../../refusals/version-3.txt"), &VERSION_3),
    ] {
        let lines = file
            .lines()
            .filter(|it| !it.is_empty() && !it.starts_with('#'));
        let mut entries = texts.iter().map(|(key, text)| format!("{key} = {text}"));
        for line in lines {
            assert_eq!(Some(line), entries.next().as_deref());
        }
    }
}
