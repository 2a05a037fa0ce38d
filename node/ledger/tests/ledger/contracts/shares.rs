//! What a site earns is shared as its contract says.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    Contract, ContractState, Genesis, Member, Outcome, PayoutPropose, Sats, Share, SiteShares,
};
use serde_json::{Value, json};

use crate::common::payouts::{CAROL, stranger, with_payouts};
use crate::common::{ALICE, Federation, Key, OPERATOR, STAFF};
use crate::decisions::propose;
use crate::sites::{OTTO, decide, owner};

pub(super) fn split(shares: &[(&str, u32)], budget: u32, federation: u32) -> Value {
    let share = |(at, (id, per_mille)): (u8, &(&str, u32))| json!({"member_id": id, "per_mille": per_mille, "address": stranger(20 + at)});
    json!({
        "kind": "RevenueShare", "site_id": "hall", "title": "Drinks", "shares": (0..).zip(shares).map(share).collect::<Vec<_>>(),
        "budget_per_mille": budget, "federation_per_mille": federation,
    })
}

fn row(site: &str, id: &str, per_mille: u32) -> SiteShares {
    SiteShares {
        site: site.into(),
        shares: vec![Share {
            member_id: id.into(),
            address: stranger(9),
            per_mille,
        }],
    }
}

/// Olga runs the hall with m1, and Otto is the other operator.
fn founded(shares: Vec<SiteShares>) -> impl FnOnce(&mut Genesis) {
    |genesis| {
        with_payouts(genesis);
        genesis.members.push(Member {
            id: "otto".into(),
            key: Key::new(OTTO).public(),
            ..genesis.members[0].clone()
        });
        genesis.sites = vec![owner("hall", "olga")];
        genesis.machines[0].site = "hall".into();
        genesis.payouts.as_mut().unwrap().shares = shares;
    }
}

/// For 1,500 sats.
fn sell(all: &mut Federation) {
    all.heartbeat(true);
    let vend = all.dispatched();
    all.finish(&vend, Outcome::Dispensed);
}

fn owed(all: &Federation, accounts: [&str; 3]) -> [i64; 3] {
    accounts.map(|name| -all.balance(&format!("liability:{name}")))
}

fn contracts(all: &Federation) -> Vec<Contract> {
    query::contracts(&all.state, &Reader::Officer, &Default::default())
        .unwrap()
        .contracts
}

#[test]
fn no_operator_shares_out_alone_and_what_all_have_signed_is_paid() {
    let mut all = Federation::with(founded(Vec::new()));
    let accounts = ["share:alice", "share:olga", "budget:hall"];
    let id = all.offer(
        OPERATOR,
        "",
        split(&[("alice", 400), ("olga", 333)], 100, 167),
    );
    for seed in [OPERATOR, ALICE] {
        all.does(seed, "contract.sign", all.signature(&id));
    }
    sell(&mut all);
    assert_eq!(
        (
            all.contract(&id).proposed.unwrap().awaits,
            owed(&all, accounts)
        ),
        (vec!["federation".to_owned()], [0; 3])
    );
    assert_eq!(
        all.says(
            OTTO,
            "contract.decline",
            &json!({"contract_id": id, "version": 1})
        ),
        "contract.party"
    );
    let other =
        json!({"contract_id": id, "expected_version": 1, "terms": split(&[("alice", 1)], 0, 999)});
    assert_eq!(all.says(OTTO, "contract.propose", &other), "contract.party");
    all.does(OTTO, "contract.sign", all.signature(&id));
    sell(&mut all);
    sell(&mut all);
    assert_eq!(owed(&all, accounts), [1_200, 998, 300]);

    all.earn(&[60_000]);
    let payout = all
        .submit(
            CAROL,
            &PayoutPropose {
                split: true,
                ..Default::default()
            },
        )
        .unwrap();
    let paid: Vec<_> = all
        .payout(&payout)
        .recipients
        .into_iter()
        .map(|one| (one.address, one.amount_sats))
        .collect();
    assert_eq!(
        paid,
        [(stranger(20), Sats(1_200)), (stranger(21), Sats(998))]
    );
}

#[test]
fn who_loses_a_share_has_to_sign_that_and_finds_the_rest_on_the_tab() {
    let mut all = Federation::with(founded(Vec::new()));
    let id = all.agree(
        &[OPERATOR, OTTO, ALICE],
        "",
        split(&[("alice", 500)], 0, 500),
    );
    sell(&mut all);
    all.offer(OPERATOR, &id, split(&[("stefan", 1_000)], 0, 0));
    for seed in [OPERATOR, OTTO, STAFF] {
        all.does(seed, "contract.sign", all.signature(&id));
    }
    assert_eq!(all.contract(&id).proposed.unwrap().awaits, ["member/alice"]);
    all.does(ALICE, "contract.sign", all.signature(&id));
    sell(&mut all);
    let accounts = ["share:alice", "tab:alice", "share:stefan"];
    assert_eq!(owed(&all, accounts), [0, 750, 1_500]);

    // One that follows without a gap keeps what has accrued where it is.
    all.does(STAFF, "contract.notice", json!({"contract_id": id}));
    let next = crate::clubs::merged(
        split(&[("stefan", 100)], 0, 900),
        json!({"starts_on": "2027-02-01", "ends_on": "2027-02-02"}),
    );
    all.agree(&[OPERATOR, OTTO, STAFF], "", next);
    all.sleep_to("2027-02-01", 1);
    sell(&mut all);
    assert_eq!(
        (all.contract(&id).state(), owed(&all, accounts)),
        (ContractState::Ended, [0, 750, 1_650])
    );
    all.sleep_to("2027-02-03", 1);
    sell(&mut all);
    assert_eq!(
        owed(&all, ["share:stefan", "tab:stefan", "budget:hall"]),
        [0, 1_650, 0]
    );
}

#[test]
fn the_shares_of_a_released_genesis_become_contracts_in_the_switch_block() {
    let mut all = Federation::old("genesis shares");
    assert_eq!(contracts(&all), []);
    all.switch_to(dctrl_proto::protocol_version::NEWEST, None);
    assert_eq!(contracts(&all).len(), 2);
    sell(&mut all);
    let hall = contracts(&all)
        .into_iter()
        .find(|one| one.site_id == "hall")
        .unwrap();
    assert_eq!(
        (contracts(&all).len(), hall.state(), &hall.member_ids[..]),
        (2, ContractState::Active, &["alice".into()][..])
    );
    assert_eq!(hall.current.unwrap().says().federation_per_mille, 800);
    assert_eq!(
        owed(&all, ["share:alice", "share:stefan", "tab:alice"]),
        [600, 0, 0]
    );
    let notice = json!({"contract_id": hall.id});
    assert_eq!(
        all.says(ALICE, "contract.notice", &notice),
        "contract.decided"
    );
}

#[test]
fn a_decision_changes_decided_shares_and_never_signed_ones() {
    let mut all = Federation::with(founded(vec![row("hall", "alice", 200)]));
    let id = contracts(&all).remove(0).id;
    let rules = |all: &Federation, per_mille| {
        Kind::Payouts(dctrl_proto::v1::PayoutRules {
            shares: vec![row("hall", "alice", per_mille)],
            ..query::genesis(&all.state).payouts.unwrap()
        })
    };
    let more = rules(&all, 300);
    decide(&mut all, more);
    sell(&mut all);
    assert_eq!(
        (
            all.contract(&id).version,
            all.balance("liability:share:alice")
        ),
        (2, -450)
    );
    assert_eq!(
        all.says(
            OPERATOR,
            "contract.propose",
            &json!({"terms": split(&[], 0, 1_000)})
        ),
        "contract.overlap"
    );

    all.agree(
        &[ALICE, OPERATOR, OTTO],
        &id,
        split(&[("alice", 500)], 0, 500),
    );
    let less = rules(&all, 1);
    assert_eq!(
        propose(&mut all, OPERATOR, less).unwrap_err().rule,
        "contract.signed"
    );
    sell(&mut all);
    assert_eq!(all.balance("liability:share:alice"), -1_200);
}
