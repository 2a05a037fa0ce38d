//! A club on one server: a leap of its clock, its own key, its secrets, and who is left after it.

use dctrl_ledger::query::{self, SuccessionGap};
use dctrl_proto::server::key_proof_bytes;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{KeyRecovery, MemberChange, Outcome, Standing};
use serde_json::{Value, json};

use crate::clubs::{HOUR, sealed};
use crate::common::nodes::{ALPHA, ECHO, add};
use crate::common::{Federation, Key, OPERATOR};
use crate::decisions::propose;
use crate::recovery::recover;
use crate::sites::{OTTO, decide, owner, two_sites_with};
use crate::tabs::{buy, cash};

const DAY: u64 = 24 * HOUR;
/// The key that Olga's server keeps for her.
const ON_SERVER: u8 = 77;

pub(crate) fn server_key(all: &Federation, node: u8, seed: u8) -> Value {
    let key = Key::new(seed);
    let proof = key.sign(&key_proof_bytes(
        &query::meta(&all.state).cluster,
        &Key::new(node).public(),
    ));
    json!({"key": hex::encode(key.public()), "proof": hex::encode(proof)})
}

fn confirm(all: &mut Federation) {
    all.does(ALPHA, "clock.confirm", json!({"time_ms": all.now_ms}));
}

/// Olga runs the only server and the club in the hall, where Bob pays monthly.
pub(crate) fn alone() -> Federation {
    let mut all = two_sites_with(|genesis| genesis.nodes.truncate(1));
    all.does(
        ALPHA,
        "keeper.announce",
        json!({"key": "00".repeat(32), "sends_mail": true}),
    );
    all.set_club(json!({"keepers": ["node-0"]}));
    all.enrol(
        "bob",
        json!({"terms": {"plan_id": "month"}, "details": sealed(&[0])}),
    );
    crate::member_keys::add(&mut all, OPERATOR, "olga", ON_SERVER, None).unwrap();
    all.does(ALPHA, "server_key.set", server_key(&all, ALPHA, ON_SERVER));
    confirm(&mut all);
    all
}

/// Otto's standby has replaced her server.
fn taken_over() -> Federation {
    let mut all = alone();
    all.decide(add(ECHO), &[ALPHA]);
    all.does(ECHO, "server_key.set", server_key(&all, ECHO, OTTO));
    recover(&mut all, ECHO);
    all
}

fn key_of(all: &Federation, id: &str) -> Vec<u8> {
    query::member(&all.state, &id.into()).unwrap().key
}

fn new_key_for(id: &str) -> Kind {
    Kind::Recovery(KeyRecovery {
        member_id: id.into(),
        key: Key::new(99).public(),
    })
}

fn share(node: &str, key: &str) -> Value {
    json!({"sealed": "5ea1ed", "wraps": [{"node": node, "key": key.repeat(32), "wrapped": "00".repeat(80)}]})
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut all = alone();
    let signed = vec![
        all.written(ALPHA, "clock.confirm", &json!({"time_ms": all.now_ms})),
        all.written(ALPHA, "server_key.set", &server_key(&all, ALPHA, OPERATOR)),
        all.written(ALPHA, "secrets.share", &share("node-0", "00")),
    ];
    (all, signed)
}));

#[test]
fn after_a_leap_sales_go_on_and_dues_wait_until_the_time_is_confirmed() {
    let mut all = alone();
    let before = all.file("bob").invoices;
    all.wait(365 * DAY);
    // An edit looks at the member's dues, too.
    all.enrol("bob", json!({"terms": {"plan_id": "month"}}));
    assert_eq!(all.file("bob").invoices, before);
    assert_ne!(all.stands("bob"), Standing::Locked);
    assert_eq!(query::emails_due(&all.state, "node-0", all.now_ms), []);

    cash(&mut all, "alice", 5_000).unwrap();
    all.heartbeat(true);
    let vend = buy(&mut all).unwrap();
    all.finish(&vend, Outcome::Dispensed);

    confirm(&mut all);
    all.wait(1_000);
    assert!(all.file("bob").invoices.len() > before.len());
}

#[test]
fn a_confirmation_that_is_ordered_after_a_leap_does_not_cover_it() {
    let mut all = alone();
    let early = json!({"time_ms": all.now_ms});
    all.does(ALPHA, "clock.confirm", json!({"time_ms": u64::MAX}));
    all.wait(3 * DAY);
    all.does(ALPHA, "clock.confirm", early.clone());
    assert!(query::is_after_leap(&all.state));
    assert_eq!(
        Federation::new().says(ALPHA, "clock.confirm", &early),
        "clock.voters"
    );
}

#[test]
fn a_leap_does_not_end_a_members_time_to_object() {
    let mut all = alone();
    let before = key_of(&all, "alice");
    decide(&mut all, new_key_for("alice"));
    all.wait(365 * DAY);
    decide(&mut all, Kind::Site(owner("attic", "olga")));
    assert_eq!(key_of(&all, "alice"), before);
}

#[test]
fn the_servers_key_is_revoked_only_by_force_and_named_only_with_its_signature() {
    let mut all = alone();
    assert_eq!(
        all.says(ALPHA, "server_key.set", &server_key(&all, ECHO, OTTO)),
        "key.proof"
    );
    let revoke = |force| json!({"key": hex::encode(Key::new(ON_SERVER).public()), "force": force});
    assert_eq!(
        [false, true].map(|force| all.says(OPERATOR, "key.revoke", &revoke(force))),
        ["key.server", ""]
    );
    assert_eq!(
        dctrl_ledger::recovery::last_revocation_ms(&all.state),
        all.now_ms
    );
}

#[test]
fn a_standby_is_no_help_until_it_has_an_operator_and_the_clubs_data() {
    let gaps = |all: &Federation| {
        Vec::from_iter(
            query::succession_gaps(&all.state)
                .into_iter()
                .map(|it| it.1),
        )
    };
    let recipients =
        |all: &Federation| query::secret_recipients(&all.state, &all.roster().nodes[0]).len();
    let mut all = alone();
    assert_eq!(gaps(&all), []);
    all.decide(add(ECHO), &[ALPHA]);
    assert_eq!(gaps(&all), [SuccessionGap::Operator]);
    all.does(ECHO, "server_key.set", server_key(&all, ECHO, OTTO));
    all.does(ECHO, "keeper.announce", json!({"key": "ab".repeat(32)}));
    assert_eq!(
        (gaps(&all), recipients(&all)),
        (vec![SuccessionGap::Custodian], 0)
    );
    all.set_club(json!({"keepers": ["node-0", "late-50"]}));
    assert_eq!((gaps(&all), recipients(&all)), (vec![], 1));

    assert_eq!(
        all.says(
            ALPHA,
            "secrets.share",
            &json!({"sealed": "00".repeat(8_193)})
        ),
        "secrets.size"
    );
    all.does(ALPHA, "secrets.share", share("late-50", "ab"));
    recover(&mut all, ECHO);
    assert_eq!(
        query::shared_secrets(&all.state, &Key::new(ALPHA).public())
            .wraps
            .len(),
        1
    );
}

#[test]
fn after_a_takeover_the_standbys_operator_runs_the_club() {
    let carol = json!({"member_id": "carol", "site_id": "hall", "terms": {"plan_id": "month"}});
    assert_eq!(
        alone().says(OTTO, "membership.set", &carol),
        "site.permission"
    );
    taken_over().does(OTTO, "membership.set", carol);
}

#[test]
fn the_lost_servers_operator_is_outvoted_only_for_a_month_and_only_while_she_is_silent() {
    let is_dismissed = |meanwhile: fn(&mut Federation)| {
        let mut all = taken_over();
        meanwhile(&mut all);
        let change = MemberChange {
            member_id: "olga".into(),
            roles: vec!["member".into()],
            ..MemberChange::default()
        };
        propose(&mut all, OTTO, Kind::Member(change)).unwrap();
        query::member(&all.state, &"olga".into()).unwrap().roles == ["member"]
    };
    assert!(is_dismissed(|_| {}));
    assert!(is_dismissed(|all| recover(all, ECHO)), "after a restore");
    assert!(!is_dismissed(|all| {
        all.now_ms += 31 * DAY;
    }));
    assert!(!is_dismissed(|all| decide(
        all,
        Kind::Site(owner("attic", "olga"))
    )));
}
