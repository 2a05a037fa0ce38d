//! Edits from several devices, cursors, and lists that are shared no more.

use dctrl_ledger::audience::{Reader, sees};
use dctrl_ledger::{query, records};
use dctrl_proto::task_list::Replica;
use dctrl_proto::v1::{GetPromisesRequest, ListPromiseListsRequest, PromiseChanges, RefusalCode};
use serde_json::json;

use super::{Board, DAY};
use crate::common::{ALICE, OPERATOR};
use crate::sites::{BOB, reader_of};

impl Board {
    fn changes(&self, replica: &Replica, limit: u32) -> PromiseChanges {
        query::task_changes(
            &self.all.state,
            &Reader::Officer,
            &GetPromisesRequest {
                limit,
                ..replica.question(&self.id)
            },
        )
        .unwrap()
    }
}

#[test]
fn edits_of_different_fields_merge_and_of_the_same_one_are_both_kept() {
    let mut board = Board::of_bob();
    let seen = json!({"title": "bins", "tags": ["old", "yard"]});
    board.make(BOB, "bins", "Chore", seen.clone());
    board.edit(
        BOB,
        "bins",
        seen.clone(),
        json!({"title": "All bins", "notes": "Tuesdays", "tags": ["yard", "Glass"]}),
    );
    board.edit(
        ALICE,
        "bins",
        seen,
        json!({"title": "Paper bin", "due_on": "2027-02-01", "tags": ["old", "yard", "paper"]}),
    );
    // Her device has gone on from its own title.
    board.edit(
        ALICE,
        "bins",
        json!({"title": "Paper bin"}),
        json!({"title": "Blue bin"}),
    );
    let merged = board.get("bins");
    let fields = merged.says();
    assert_eq!(
        [
            &fields.title,
            &fields.notes,
            &fields.due_on,
            &fields.tags.join(" ")
        ],
        ["All bins", "Tuesdays", "2027-02-01", "glass paper yard"]
    );
    let [conflict] = &merged.conflicts[..] else {
        panic!("{merged:?}")
    };
    assert_eq!(
        [
            conflict.member_id.as_str(),
            &conflict.wanted.as_ref().unwrap().title
        ],
        ["alice", "Blue bin"]
    );

    board
        .all
        .submit(BOB, &merged.settle(conflict, true))
        .unwrap();
    assert_eq!(
        (
            board.get("bins").says().title.as_str(),
            board.get("bins").conflicts.len()
        ),
        ("Blue bin", 0)
    );
}

#[test]
fn what_is_deleted_can_be_restored_for_thirty_days_and_an_edit_brings_it_back() {
    let mut board = Board::of_bob();
    for id in ["a", "b", "c"] {
        board.make(BOB, id, "Chore", json!({}));
        assert_eq!(
            [
                board.step(ALICE, id, "Trash"),
                board.step(ALICE, id, "Claim")
            ],
            ["", "promise.state"]
        );
    }
    board.all.wait(29 * DAY);
    board.step(BOB, "a", "Restore");
    board.edit(BOB, "b", json!({}), json!({"notes": "still needed"}));
    board.all.wait(DAY);
    let left = board.replica().promises;
    assert!(left.keys().eq(["a", "b"]) && left.values().all(|one| one.is_open()));
    assert_eq!(
        board.edit(BOB, "c", json!({}), json!({"notes": "too late"})),
        "promise"
    );
    assert_eq!(
        board.make(BOB, "c", "Chore", json!({})),
        "promise.id",
        "a device that sends it again"
    );
}

#[test]
fn a_cursor_gives_only_what_has_changed_and_one_that_is_too_old_begins_anew() {
    let mut board = Board::of_bob();
    for id in ["a", "b", "c", "d"] {
        board.make(BOB, id, "Chore", json!({}));
    }
    let (mut near, mut far) = (board.replica(), board.replica());
    assert_eq!(
        ["Trash", "Purge"].map(|step| board.step(BOB, "d", step)),
        ["", ""]
    );
    let changes = board.changes(&near, 0);
    assert_eq!((changes.promises.len(), changes.anew), (1, false));
    near.hear(changes);
    board.all.wait(30 * DAY);
    assert!(!board.changes(&near, 0).anew);

    // In pages, each of which is older than what was forgotten.
    let mut emitted = Vec::new();
    while emitted.last().is_none_or(|(_, more)| *more) {
        let changes = board.changes(&far, 1);
        emitted.push((changes.anew, far.hear(changes)));
    }
    assert_eq!(emitted.iter().filter(|(anew, _)| *anew).count(), 1);
    assert!(emitted[0].0 && far.promises == near.promises && far.promises.len() == 3);
    for (cursor, code) in [
        ("99.0", RefusalCode::Unavailable),
        ("x", RefusalCode::Invalid),
    ] {
        let asked = GetPromisesRequest {
            list_id: board.id.clone(),
            cursor: cursor.into(),
            limit: 0,
        };
        assert_eq!(
            query::task_changes(&board.all.state, &Reader::Officer, &asked)
                .unwrap_err()
                .code(),
            code
        );
    }
}

#[test]
fn a_list_that_is_shared_no_more_leaks_nothing_not_even_its_past() {
    let mut board = Board::of_bob();
    board.make(BOB, "a", "Chore", json!({}));
    let alice = reader_of(&board.all, ALICE);
    let shown = |board: &Board, reader: &Reader| {
        let (state, topics) = (
            &board.all.state,
            ["list.".to_owned(), "promise.".to_owned()],
        );
        let emitted = board
            .all
            .emitted
            .iter()
            .filter(|body| body.topic.ends_with(&board.id));
        let own = ListPromiseListsRequest {
            member_id: "alice".into(),
        };
        [
            emitted
                .filter(|body| sees(state, reader, &body.topic, body.event.as_ref().unwrap()))
                .count(),
            records::page(state, reader, &topics, &[], 0)
                .unwrap()
                .events
                .len(),
            query::task_changes(state, reader, &Replica::default().question(&board.id))
                .map_or(0, |it| it.promises.len()),
            query::task_lists(state, reader, &own).unwrap().lists.len(),
        ]
    };
    assert_eq!(shown(&board, &alice), [2, 2, 1, 1]);
    let unshared = json!({"list_id": board.id, "expected_version": 1, "name": "Flat"});
    assert_eq!(
        [ALICE, BOB, BOB].map(|by| board.all.says(by, "list.set", &unshared)),
        ["list.keeper", "", "list.version"]
    );
    board.make(BOB, "b", "Chore", json!({}));
    // Nor is the staff of Bob's home shown his own lists.
    crate::sites::grant(&mut board.all, OPERATOR, "hall", "alice", &["staff"]);
    assert_eq!(
        [
            shown(&board, &alice),
            shown(&board, &reader_of(&board.all, ALICE))
        ],
        [[0; 4]; 2]
    );
    assert_eq!(
        ["a", "never"].map(|id| board.edit(ALICE, id, json!({}), json!({"notes": "x"}))),
        ["list", "list"]
    );

    // Who is alone on a list needs nobody to confirm.
    let remove = json!({"list_id": board.id, "remove": true});
    assert_eq!(
        [
            board.step(BOB, "a", "Done"),
            board.all.says(BOB, "list.leave", &remove)
        ],
        ["", "list.open"]
    );
    assert_eq!(
        [
            board.step(BOB, "b", "Trash"),
            board.all.says(BOB, "list.leave", &remove)
        ],
        ["", ""]
    );
    board.all.wait(61 * DAY);
}
