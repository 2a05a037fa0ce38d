//! Contracts between Bob and the hall, from 15 January 2027 on.

mod any_order;
mod shares;
mod terms;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::{query, verify_contract};
use dctrl_proto::action::{Payload, encoded_body};
use dctrl_proto::v1::{
    Contract, ContractPropose, ContractReply, ContractState, GetContractRequest, KeyLimits,
    ListContractsRequest, MailKind, RefusalCode,
};
use prost::Message;
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, OTTO, reader_of, two_sites};

fn hosting(more: Value) -> Value {
    let terms = json!({
        "kind": "Hosting", "site_id": "hall", "title": "A corner", "text": "Power is included.\nSo is dust.",
        "member_id": "bob", "machine_id": "m1", "price": {"sats": 3_100}, "notice_days": 10,
    });
    merged(terms, more)
}

impl Federation {
    fn contract_reply(&self, id: &str) -> ContractReply {
        query::contract(
            &self.state,
            &Reader::Officer,
            &GetContractRequest {
                id: id.into(),
                ..Default::default()
            },
        )
        .unwrap()
    }

    fn contract(&self, id: &str) -> Contract {
        self.contract_reply(id).contract.unwrap()
    }

    #[track_caller]
    fn offer(&mut self, seed: u8, id: &str, terms: Value) -> String {
        let version = if id.is_empty() {
            0
        } else {
            self.contract(id).version
        };
        self.makes(
            seed,
            "contract.propose",
            json!({"contract_id": id, "expected_version": version, "terms": terms}),
        )
    }

    fn signature(&self, id: &str) -> Value {
        let version = self.contract(id).proposed.unwrap();
        json!({"contract_id": id, "version": version.number, "digest": hex::encode(version.digest)})
    }

    /// The first proposes it, and all sign.
    #[track_caller]
    fn agree(&mut self, seeds: &[u8], id: &str, terms: Value) -> String {
        let id = self.offer(seeds[0], id, terms);
        let signature = self.signature(&id);
        for seed in seeds {
            self.does(*seed, "contract.sign", signature.clone());
        }
        assert!(self.contract(&id).binds());
        id
    }
}

#[test]
fn it_binds_when_all_have_signed_the_same_text_and_changes_only_by_a_new_version() {
    let mut all = two_sites();
    let id = all.offer(BOB, "", hosting(json!({})));
    let first = all.signature(&id);
    assert_eq!(
        all.contract(&id).proposed.unwrap().awaits,
        ["member/bob", "site/hall"]
    );
    assert_eq!(
        [ALICE, OTTO].map(|by| all.says(by, "contract.sign", &first)),
        ["contract", "contract"]
    );
    assert_eq!(
        all.says(
            BOB,
            "contract.sign",
            &merged(first.clone(), json!({"digest": "00".repeat(32)}))
        ),
        "contract.digest"
    );
    crate::member_keys::add(&mut all, BOB, "bob", 77, Some(KeyLimits::default())).unwrap();
    assert_eq!(
        [77, BOB, BOB].map(|by| all.says(by, "contract.sign", &first)),
        ["key.limited", "", "contract.signed"]
    );

    // The hall wants more, and Bob's signature does not come along.
    all.offer(OPERATOR, &id, hosting(json!({"price": {"sats": 6_200}})));
    assert_eq!(
        all.says(OPERATOR, "contract.sign", &first),
        "contract.version"
    );
    let stale = json!({"contract_id": id, "expected_version": 1, "terms": hosting(json!({}))});
    assert_eq!(
        all.admits(BOB, "contract.propose", &stale)
            .unwrap_err()
            .code(),
        RefusalCode::Aborted
    );
    all.does(OPERATOR, "contract.sign", all.signature(&id));
    assert_eq!(all.contract(&id).state(), ContractState::Proposed);
    all.does(BOB, "contract.sign", all.signature(&id));
    let agreed = all.contract(&id);
    assert_eq!(
        (agreed.state(), agreed.first_on.as_str()),
        (ContractState::Active, "2027-01-15")
    );

    all.offer(BOB, &id, hosting(json!({"price": {"sats": 1}})));
    all.does(
        OPERATOR,
        "contract.decline",
        json!({"contract_id": id, "version": 3, "reason": "No."}),
    );
    let reply = all.contract_reply(&id);
    assert_eq!(reply.contract.unwrap().current, agreed.current);
    let dropped: Vec<bool> = reply
        .versions
        .iter()
        .map(|one| !one.dropped.is_empty())
        .collect();
    assert_eq!(dropped, [true, false, true]);
}

#[test]
fn the_cost_of_an_action_covers_reading_a_long_contract() {
    // A refused action writes nothing that would pay for the read.
    let [short, long] = [1, 24_000].map(|length| {
        let mut all = two_sites();
        let terms = |text: &str| hosting(json!({"text": text.repeat(length)}));
        let id = all.agree(&[BOB, OPERATOR], "", terms("a"));
        all.offer(BOB, &id, terms("b"));
        let stale = json!({"contract_id": id, "version": 1, "reason": "No."});
        assert_ne!(all.says(OPERATOR, "contract.decline", &stale), "");
        all.last.unwrap().work
    });
    assert!(long > short, "{long} {short}");
}

/// Terms, and the rule and the field that refuse them.
type Unfit = Vec<(Value, &'static str, &'static str)>;

fn unfit_shares() -> Unfit {
    vec![
        (
            shares::split(&[("bob", 600)], 0, 300),
            "contract.shares",
            "terms.shares",
        ),
        (
            shares::split(&[("bob", 600), ("nobody", 400)], 0, 0),
            "contract.party",
            "terms.shares[1].member_id",
        ),
        (
            shares::split(&[("bob", 600), ("bob", 400)], 0, 0),
            "contract.terms",
            "terms.shares[1].member_id",
        ),
    ]
}

fn unfit_terms() -> Unfit {
    let joining = json!({"kind": "Membership", "plan_id": "month", "machine_id": ""});
    let joining = |more| merged(hosting(joining.clone()), more);
    vec![
        (
            hosting(json!({"starts_on": "2027-03-31"})),
            "contract.overlap",
            "terms.starts_on",
        ),
        (
            hosting(json!({"ends_on": "2027-03-01"})),
            "contract.overlap",
            "terms.starts_on",
        ),
        (
            hosting(json!({"starts_on": "2027-01-14"})),
            "contract.start",
            "terms.starts_on",
        ),
        (
            hosting(json!({"member_id": "nobody"})),
            "contract.party",
            "terms.member_id",
        ),
        (
            hosting(json!({"machine_id": "m2"})),
            "contract.terms",
            "terms.machine_id",
        ),
        (
            hosting(json!({"site_id": "moon"})),
            "contract.terms",
            "terms.site_id",
        ),
        (
            hosting(json!({"plan_id": "month"})),
            "contract.terms",
            "terms.plan_id",
        ),
        (
            hosting(json!({"price": {"fiat": {"currency": "XXQ", "minor_units": 5}}})),
            "currency.unknown",
            "terms.price.fiat.currency",
        ),
        (hosting(json!({"title": " "})), "name.format", "terms.title"),
        (
            joining(json!({"price": {"fiat": {"currency": "EUR", "minor_units": 5}}})),
            "contract.terms",
            "terms.price",
        ),
        (
            joining(json!({"ends_on": "2027-06-15"})),
            "contract.terms",
            "terms.ends_on",
        ),
    ]
}

#[test]
fn terms_that_cannot_hold_are_invalid_and_say_where() {
    let mut all = club();
    all.agree(
        &[BOB, OPERATOR],
        "",
        hosting(json!({"starts_on": "2027-03-01", "ends_on": "2027-03-31"})),
    );
    for (terms, rule, field) in unfit_shares().into_iter().chain(unfit_terms()) {
        let refusal = all
            .admits(OPERATOR, "contract.propose", &json!({"terms": terms}))
            .unwrap_err();
        assert_eq!(
            (
                refusal.code(),
                refusal.rule.as_str(),
                refusal.field.as_str()
            ),
            (RefusalCode::Invalid, rule, field),
            "{terms}"
        );
    }
    assert_eq!(
        all.says(
            ALICE,
            "contract.propose",
            &json!({"terms": hosting(json!({}))})
        ),
        "contract.party"
    );

    // Of two that are being signed for the same days, the second cannot be agreed.
    let late = all.offer(BOB, "", hosting(json!({"starts_on": "2027-04-01"})));
    all.agree(
        &[BOB, OPERATOR],
        "",
        hosting(json!({"starts_on": "2027-04-01"})),
    );
    assert_eq!(
        all.says(BOB, "contract.sign", &all.signature(&late)),
        "contract.overlap"
    );
    assert!(all.post().contains(&MailKind::Contract));
    all.wait(60 * 24 * HOUR);
    assert_eq!(all.contract(&late).state(), ContractState::Void);
}

#[test]
fn a_version_verifies_by_itself_with_the_fields_that_nobody_here_knows() {
    let mut all = two_sites();
    let known = ContractPropose::ACTION
        .payload_from_json(&json!({"terms": hosting(json!({}))}).to_string())
        .unwrap();
    // One more part of `terms`, which has field 99.
    let unknown = [0x9a, 0x06, 0x02, b'h', b'i'];
    let payload = [&known[..], &[0x1a, 5], &unknown].concat();
    let body = encoded_body(
        &all.cluster,
        [9; 16],
        all.now_ms + 1_000,
        ContractPropose::ACTION,
        payload,
    );
    let id = all
        .block(&[all.sign(BOB, body.encode_to_vec())])
        .remove(0)
        .subject;
    for seed in [BOB, OPERATOR] {
        all.does(seed, "contract.sign", all.signature(&id));
    }
    let version = all.contract_reply(&id).versions.remove(0);
    assert!(version.document.ends_with(&unknown) && version.signatures.len() == 2);
    assert_eq!(verify_contract(&all.cluster, &id, &version), Ok(()));

    let rule = |change: fn(&mut dctrl_proto::v1::ContractVersion)| {
        let mut changed = version.clone();
        change(&mut changed);
        verify_contract(&all.cluster, &id, &changed)
            .unwrap_err()
            .rule
    };
    assert_eq!(
        rule(|it| it.terms.as_mut().unwrap().text.push('!')),
        "contract.document"
    );
    assert_eq!(rule(|it| it.document[30] ^= 1), "contract.digest");
    assert_eq!(rule(|it| it.number = 2), "contract.digest");
    assert_eq!(
        rule(|it| it.signatures[0].action.as_mut().unwrap().signature[3] ^= 1),
        "contract.signature"
    );
    assert_eq!(
        rule(|it| it.signatures[0].key = it.signatures[1].key.clone()),
        "contract.signature"
    );
    assert!(verify_contract(&[0; 32], &id, &version).is_err());
}

#[test]
fn a_contract_is_shown_to_its_members_and_to_the_staff_of_its_site() {
    let mut all = two_sites();
    let id = all.offer(BOB, "", hosting(json!({})));
    let sees = |all: &Federation, seed| {
        let reader = reader_of(all, seed);
        let one = query::contract(
            &all.state,
            &reader,
            &GetContractRequest {
                id: id.clone(),
                ..Default::default()
            },
        );
        let asked = ListContractsRequest {
            member_id: "bob".into(),
            ..Default::default()
        };
        assert_eq!(
            query::contracts(&all.state, &reader, &asked)
                .unwrap()
                .contracts
                .len(),
            usize::from(one.is_ok())
        );
        one.is_ok()
    };
    crate::sites::grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
    assert_eq!([BOB, ALICE].map(|seed| sees(&all, seed)), [true, false]);
    crate::sites::grant(&mut all, OPERATOR, "hall", "alice", &["treasurer"]);
    assert!(sees(&all, ALICE));
}

#[test]
fn a_member_is_not_erased_while_a_contract_binds_them() {
    let mut all = two_sites();
    let id = all.agree(&[BOB, OPERATOR], "", hosting(json!({})));
    let refusal = all
        .admits(BOB, "person.erase", &json!({"member_id": "bob"}))
        .unwrap_err();
    assert!(refusal.message.contains(&id), "{refusal}");
    assert_eq!(
        all.says(BOB, "person.erase", &json!({"member_id": "bob"})),
        "person.contract"
    );
}
