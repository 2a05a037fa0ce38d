//! The hall's chores, where Alice and Bob are members; and a list of Bob's own.

mod devices;

use dctrl_ledger::audience::{self, Reader};
use dctrl_ledger::query;
use dctrl_proto::task_list::Replica;
use dctrl_proto::v1::{
    GetReportRequest, KeyLimits, MailKind, Promise, PromiseMove, PromiseState, PromiseStep,
    RefusalCode, ReportKind, Sats, bus_body::Event,
};
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, OTTO, grant, reader_of, two_sites};

const DAY: u64 = 24 * HOUR;

struct Board {
    all: Federation,
    id: String,
}

impl Board {
    /// The hall's, with 5,000 sats in its budget.
    fn of_hall() -> Self {
        let mut all = two_sites();
        grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
        all.fill_tab(5_000);
        all.does(
            BOB,
            "budget.move",
            json!({"site_id": "hall", "sats": 5_000}),
        );
        let id = all.makes(
            OPERATOR,
            "list.set",
            json!({"name": "Chores", "site_id": "hall"}),
        );
        Self { all, id }
    }

    /// Bob's, which he shares with Alice.
    fn of_bob() -> Self {
        let mut all = club();
        let id = all.makes(
            BOB,
            "list.set",
            json!({"name": "Flat", "member_ids": ["alice"]}),
        );
        Self { all, id }
    }

    fn about(&self, id: &str, more: Value) -> Value {
        merged(json!({"list_id": self.id, "promise_id": id}), more)
    }

    fn make(&mut self, seed: u8, id: &str, kind: &str, fields: Value) -> String {
        self.make_for(seed, id, kind, "", fields)
    }

    fn make_for(&mut self, seed: u8, id: &str, kind: &str, to: &str, fields: Value) -> String {
        let make = self.about(
            id,
            json!({"kind": kind, "to_id": to, "fields": merged(json!({"title": id}), fields)}),
        );
        self.all.says(seed, "promise.make", &make)
    }

    fn replica(&self) -> Replica {
        let mut replica = Replica::default();
        while replica.hear(
            query::task_changes(
                &self.all.state,
                &Reader::Officer,
                &replica.question(&self.id),
            )
            .unwrap(),
        ) {}
        replica
    }

    fn get(&self, id: &str) -> Promise {
        self.replica().promises[id].clone()
    }

    fn step(&mut self, seed: u8, id: &str, step: &str) -> String {
        let it = self.get(id);
        self.all.says(
            seed,
            "promise.step",
            &self.about(
                id,
                json!({"round": it.round, "step": step, "sats": it.worth_sats(0)}),
            ),
        )
    }

    fn edit(&mut self, seed: u8, id: &str, before: Value, after: Value) -> String {
        self.all.says(
            seed,
            "promise.edit",
            &self.about(id, json!({"before": before, "after": after})),
        )
    }

    fn tab(&self, id: &str) -> i64 {
        -self.all.balance(&format!("liability:tab:{id}"))
    }
}

#[test]
fn of_two_who_claim_at_once_one_is_paid_once_and_only_when_the_site_confirms() {
    let mut board = Board::of_hall();
    let fields = json!({"sats": 700, "repeat": "P1W", "due_on": "2027-01-18"});
    assert_eq!(
        [BOB, OPERATOR].map(|by| board.make(by, "bins", "Chore", fields.clone())),
        ["promise.reward", ""]
    );
    let claim = PromiseStep {
        list_id: board.id.clone(),
        promise_id: "bins".into(),
        round: 1,
        step: PromiseMove::Claim.into(),
        sats: Sats::ZERO,
    };
    let both = [ALICE, BOB].map(|seed| board.all.action(seed, &claim));
    let codes: Vec<String> = board
        .all
        .block(&both)
        .into_iter()
        .map(|one| one.refusal.unwrap_or_default().rule)
        .collect();
    assert_eq!(codes, ["", "promise.claimed"]);

    let anothers = board.about("bins", json!({"round": 1, "step": "Done"}));
    assert_eq!(
        board
            .all
            .admits(BOB, "promise.step", &anothers)
            .unwrap_err()
            .code(),
        RefusalCode::Denied
    );
    assert_eq!(board.step(ALICE, "bins", "Done"), "");
    assert_eq!(
        [ALICE, BOB, OTTO].map(|by| board.step(by, "bins", "Confirm")),
        ["promise.confirm", "promise.reward", "list"]
    );
    assert_eq!(
        ["Release", "Trash", "Withdraw"].map(|step| board.step(BOB, "bins", step)),
        ["promise.reward"; 3]
    );
    assert_eq!(
        board.edit(ALICE, "bins", json!({"sats": 700}), json!({"sats": 5_000})),
        "promise.reward"
    );
    let confirm = board.about("bins", json!({"round": 1, "step": "Confirm", "sats": 700}));
    assert_eq!(
        [0; 2].map(|_| board.all.says(OPERATOR, "promise.step", &confirm)),
        ["", "promise.round"]
    );
    assert_eq!(
        (
            board.tab("alice"),
            board.tab("bob"),
            board.replica().last.budget_sats
        ),
        (700, 0, Sats(4_300))
    );
    let again = board.get("bins");
    assert_eq!(
        (
            again.round,
            again.by_id.as_str(),
            again.says().due_on.as_str()
        ),
        (2, "", "2027-01-25")
    );
    assert_eq!(
        board.all.submit(BOB, &claim).unwrap_err().rule,
        "promise.round",
        "a claim that comes late"
    );
}

#[test]
fn the_report_has_what_was_paid_for_chores() {
    let mut board = Board::of_hall();
    board.make(OPERATOR, "bins", "Chore", json!({"sats": 700}));
    board.step(ALICE, "bins", "Done");
    board.step(OPERATOR, "bins", "Confirm");
    let report = query::report(
        &board.all.state,
        GetReportRequest {
            kind: ReportKind::Chores.into(),
            ..Default::default()
        },
    )
    .unwrap();
    assert_eq!(
        (report.rows[0].labels.join(" "), report.totals),
        ("hall alice".to_owned(), vec![700, 1])
    );
}

#[test]
fn a_reward_grows_to_its_cap_is_fixed_by_the_claim_and_needs_a_budget() {
    let mut board = Board::of_hall();
    for id in ["floor", "roof"] {
        board.make(
            OPERATOR,
            id,
            "Chore",
            json!({"sats": 100, "month_sats": 3_000, "cap_sats": 4_500}),
        );
    }
    board.all.wait(10 * DAY);
    board.step(ALICE, "floor", "Claim");
    board.all.wait(300 * DAY);
    board.step(BOB, "roof", "Done");
    assert_eq!(
        ["floor", "roof"].map(|id| board.get(id).reward_sats),
        [1_100, 4_500].map(Sats)
    );
    let blind = board.about("floor", json!({"round": 1, "step": "Confirm", "sats": 100}));
    assert_eq!(
        board.all.says(OPERATOR, "promise.step", &blind),
        "promise.sats"
    );
    assert_eq!(
        ["floor", "roof"].map(|id| board.step(OPERATOR, id, "Confirm")),
        ["", "budget.balance"]
    );
    let out = |sats| json!({"site_id": "hall", "sats": sats, "out": true});
    assert_eq!(
        [(BOB, 1), (OTTO, 1), (OPERATOR, 3_901), (OPERATOR, 3_900)]
            .map(|(by, sats)| board.all.says(by, "budget.move", &out(sats))),
        ["site.permission", "site.permission", "budget.balance", ""]
    );
    assert_eq!((board.tab("alice"), board.tab("olga")), (1_100, 3_900));
}

#[test]
fn what_is_no_task_is_invalid() {
    let mut board = Board::of_bob();
    let many: Vec<String> = (0..10_000).map(|number| format!("{number:x}")).collect();
    for (fields, field) in [
        (json!({"due_on": "2027-01-14"}), "fields.due_on"),
        (json!({"title": ""}), "fields.title"),
        (json!({"tags": many}), "fields.tags"),
        (json!({"repeat": "weekly"}), "fields.repeat"),
        (json!({"sats": 5}), "fields.sats"),
    ] {
        let make = board.about(
            "x",
            json!({"kind": "Pledge", "fields": merged(json!({"title": "x"}), fields)}),
        );
        let refusal = board.all.admits(BOB, "promise.make", &make).unwrap_err();
        assert_eq!(
            (refusal.code(), refusal.field.as_str()),
            (RefusalCode::Invalid, field)
        );
    }
    assert_eq!(
        board.make_for(BOB, "x", "Pledge", "otto", json!({})),
        "promise.to"
    );
    // Typed yesterday without a network, for that very day.
    let late = json!({"kind": "Chore", "fields": {"title": "x", "due_on": "2027-01-14"}, "written_at_ms": board.all.now_ms - DAY});
    assert_eq!(
        board.all.says(BOB, "promise.make", &board.about("x", late)),
        ""
    );
}

#[test]
fn a_pledge_is_confirmed_by_the_other_side_or_reminded_of_and_fails() {
    let mut board = Board::of_bob();
    board.make_for(
        BOB,
        "talk",
        "Pledge",
        "alice",
        json!({"due_on": "2027-01-31", "repeat": "P1M", "remind_days": 2}),
    );
    assert_eq!(
        board.edit(
            ALICE,
            "talk",
            json!({"title": "talk"}),
            json!({"title": "two talks"})
        ),
        "promise.own"
    );
    let steps = [
        (ALICE, "Done"),
        (BOB, "Done"),
        (BOB, "Confirm"),
        (ALICE, "Refuse"),
        (BOB, "Done"),
        (ALICE, "Confirm"),
    ];
    assert_eq!(
        steps.map(|(by, step)| board.step(by, "talk", step)),
        ["promise.own", "", "promise.confirm", "", "", ""]
    );
    let reminders = |board: &mut Board, day, hour| {
        board.all.sleep_to(day, hour);
        board
            .all
            .post()
            .into_iter()
            .filter(|kind| *kind == MailKind::Promise)
            .count()
    };
    // At nine in Berlin, two days before 28 February.
    assert_eq!(
        [("2027-02-26", 7), ("2027-02-26", 8), ("2027-03-07", 22)]
            .map(|(day, hour)| reminders(&mut board, day, hour)),
        [0, 1, 0]
    );
    assert_eq!(board.get("talk").round, 2);
    board.all.sleep_to("2027-03-07", 23);
    let score = board.replica().last.scores.remove(0);
    assert_eq!(
        (
            board.get("talk").says().due_on.as_str(),
            score.fulfilled,
            score.failed
        ),
        ("2027-03-31", 1, 1)
    );
    assert_eq!(
        [ALICE, BOB].map(|by| board.step(by, "talk", "Withdraw")),
        ["promise.own", ""]
    );
}

#[test]
fn who_claims_an_overdue_chore_has_a_week_and_then_it_is_open_again() {
    let mut board = Board::of_hall();
    board.make(BOB, "bins", "Chore", json!({"due_on": "2027-01-15"}));
    board.all.wait(20 * DAY);
    board.step(ALICE, "bins", "Claim");
    board.all.wait(7 * DAY);
    assert_eq!(board.get("bins").by_id, "alice");
    board.all.wait(DAY);
    let open = board.get("bins");
    assert_eq!(
        (open.is_open(), open.by_id.as_str(), open.ended[0].state()),
        (true, "", PromiseState::Failed)
    );
}

#[test]
fn a_settlement_moves_what_was_promised_or_finds_the_tab_at_zero() {
    let mut board = Board::of_bob();
    board.make_for(BOB, "pizza", "Settlement", "alice", json!({"sats": 900}));
    assert_eq!(board.step(BOB, "pizza", "Done"), "tab.balance");
    board.all.fill_tab(1_000);
    assert_eq!(
        [ALICE, BOB, BOB].map(|by| board.step(by, "pizza", "Done")),
        ["promise.own", "", "promise.state"]
    );
    assert_eq!((board.tab("bob"), board.tab("alice")), (100, 900));

    board.all.does(
        OPERATOR,
        "tab.limit",
        json!({"member_id": "bob", "credit_limit_sats": 5_000}),
    );
    board.all.does(
        BOB,
        "vend.quote",
        json!({"machine_id": "m1", "slot": "A1", "member_id": "bob", "from_tab": true}),
    );
    board.make(BOB, "tab", "Settlement", json!({}));
    assert_eq!(board.step(BOB, "tab", "Done"), "tab.balance");
    board.all.fill_tab(1_400);
    assert_eq!(
        (
            board.step(BOB, "tab", "Done").as_str(),
            board.get("tab").state()
        ),
        ("", PromiseState::Fulfilled)
    );
}

#[test]
fn a_release_ends_the_round_and_the_time_of_the_claim_adds_nothing() {
    let mut board = Board::of_hall();
    board.make(
        OPERATOR,
        "bins",
        "Chore",
        json!({"sats": 500, "month_sats": 3_000}),
    );
    board.step(ALICE, "bins", "Done");
    let late = board.about(
        "bins",
        json!({"round": 1, "step": "Confirm", "sats": 5_000}),
    );
    board.all.wait(30 * DAY);
    board.step(ALICE, "bins", "Release");
    board.step(BOB, "bins", "Claim");
    assert_eq!(
        board.all.says(OPERATOR, "promise.step", &late),
        "promise.round"
    );
    assert_eq!(board.get("bins").reward_sats, Sats(500));
}

#[test]
fn a_key_with_limits_pays_no_more_rewards_than_they_say() {
    let mut board = Board::of_hall();
    let limits = KeyLimits {
        day_sats_max: Sats(1_000),
        desk: true,
        ..KeyLimits::default()
    };
    crate::member_keys::add(&mut board.all, OPERATOR, "olga", 77, Some(limits)).unwrap();
    let codes = ["bins", "floor"].map(|id| {
        board.make(77, id, "Chore", json!({"sats": 600}));
        board.step(ALICE, id, "Done");
        board.step(77, id, "Confirm")
    });
    assert_eq!(codes, ["", "key.day"]);
}

#[test]
fn what_was_emitted_about_a_task_is_hidden_once_it_is_deleted_for_good() {
    let mut board = Board::of_bob();
    board.make(BOB, "gift", "Chore", json!({}));
    let emitted = Event::Promise(board.get("gift"));
    let seen = ["Trash", "Purge"].map(|step| {
        board.step(BOB, "gift", step);
        audience::sees(
            &board.all.state,
            &reader_of(&board.all, ALICE),
            "promise.x",
            &emitted,
        )
    });
    assert_eq!(seen, [true, false]);
}
