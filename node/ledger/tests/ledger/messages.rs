//! What the hall's members write.

use dctrl_ledger::{audience, query};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ListMessagesRequest, MessageList, MessagePost, Refusal, RefusalCode};
use serde_json::json;

use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, OTTO, grant, reader_of, two_sites};

fn page(all: &Federation, seed: u8, before_ms: u64) -> Result<MessageList, Refusal> {
    query::messages(
        &all.state,
        &reader_of(all, seed),
        &ListMessagesRequest {
            site_id: "hall".into(),
            before_ms,
            limit: 7,
        },
    )
}

/// All in one block, which has one time.
fn post(all: &mut Federation, count: usize) -> Vec<String> {
    let post = MessagePost {
        site_id: "hall".into(),
        text: "Hello".into(),
        ..MessagePost::default()
    };
    let actions: Vec<_> = (0..count).map(|_| all.action(BOB, &post)).collect();
    all.block(&actions)
        .into_iter()
        .filter_map(|one| Some(one.refusal?.rule))
        .collect()
}

#[test]
fn pages_by_time_have_no_gaps_and_no_doubles_while_others_write() {
    let mut all = two_sites();
    post(&mut all, 30);
    post(&mut all, 20);
    let (mut numbers, mut before_ms) = (Vec::new(), 0);
    while numbers.is_empty() || before_ms > 0 {
        let page = page(&all, BOB, before_ms).unwrap();
        numbers.extend(page.messages.iter().map(|one| one.number));
        before_ms = page.next_before_ms;
        post(&mut all, 1);
    }
    assert!(numbers.iter().copied().eq((1..=50).rev()), "{numbers:?}");
    assert_eq!(post(&mut all, 63), ["message.count"]);
}

#[test]
fn only_its_author_edits_a_message_and_only_the_sites_members_read_it() {
    let mut all = two_sites();
    let time_ms: u64 = all
        .makes(
            BOB,
            "message.post",
            json!({"site_id": "hall", "text": "At eight"}),
        )
        .parse()
        .unwrap();
    let edit = |version: u32, remove: bool| json!({"site_id": "hall", "time_ms": time_ms, "expected_version": version, "text": "At nine", "remove": remove});
    grant(&mut all, OPERATOR, "hall", "alice", &["guest"]);
    assert_eq!(
        page(&all, ALICE, 0).unwrap_err().code(),
        RefusalCode::Denied
    );
    assert_eq!(
        [ALICE, OTTO].map(|by| all.says(
            by,
            "message.post",
            &json!({"site_id": "hall", "text": "x"})
        )),
        ["site.permission"; 2]
    );
    grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
    for (by, remove) in [(ALICE, false), (ALICE, true), (OPERATOR, false)] {
        assert_eq!(
            all.admits(by, "message.edit", &edit(1, remove))
                .unwrap_err()
                .code(),
            RefusalCode::Denied
        );
    }
    assert_eq!(
        [0; 2].map(|_| all.says(BOB, "message.edit", &edit(1, false))),
        ["", "message.version"]
    );
    let edited = page(&all, ALICE, 0).unwrap().messages.remove(0);
    assert_eq!(
        [&edited.text, &edited.earlier[0].text],
        ["At nine", "At eight"]
    );

    all.does(OPERATOR, "message.edit", edit(2, true));
    let removed = page(&all, ALICE, 0).unwrap().messages.remove(0);
    assert_eq!(
        (removed.number, removed.text.as_str(), removed.earlier.len()),
        (1, "", 0)
    );
    let sees = |it| {
        audience::sees(
            &all.state,
            &reader_of(&all, ALICE),
            "message.hall",
            &Event::Message(it),
        )
    };
    assert_eq!(
        [edited, removed].map(sees),
        [false, true],
        "nor is it among past events"
    );
    all.does(OPERATOR, "member.suspend", json!({"member_id": "bob"}));
    assert!(page(&all, BOB, 0).is_err());
}
