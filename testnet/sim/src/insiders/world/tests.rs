//! The checks notice blocks that a faulty ledger would make.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::{ChangeSet, MemoryState};
use dctrl_proto::v1::{
    Account, JournalEntry, MachineReport, PaymentObserve, Posting, SaleCharge, SignedSats,
    SiteEntry, SitePosting, VendState,
};

use super::*;
use crate::insiders::{checks::names::inherited, setup};

/// What the checks say of a block of the hostile side with this action, these rows and this event.
fn forged(world: &World, act: &Act, changes: ChangeSet, event: Option<Event>) -> Vec<String> {
    let mut world = world.clone();
    let mut applied = world.federation.block(&[]);
    applied.changes = changes;
    let body = BusBody {
        event,
        ..BusBody::default()
    };
    world.commit(&Block {
        side: Side::Hostile,
        acts: &[act],
        applied: &applied,
        bodies: &[body],
    });
    let violations = world.report.violations.into_iter();
    violations.map(|one| one.kind).collect()
}

#[track_caller]
fn assert_has(found: &[String], kind: &str) {
    assert!(found.iter().any(|it| it.contains(kind)), "{found:?}");
}

fn row(key: &str, value: &impl Message) -> ChangeSet {
    [(key.as_bytes().to_vec(), Some(value.encode_to_vec()))].into()
}

fn account(name: &str, sats: i64) -> ChangeSet {
    let account = Account {
        name: name.to_owned(),
        balance_sats: SignedSats(sats),
    };
    row(&format!("account/{name}"), &account)
}

#[test]
fn money_that_is_lost_or_reversed_only_in_part_is_noticed() {
    let world = setup::found(NEWEST).unwrap();
    let reversal = Act::typed(Vec::new(), &PaymentObserve::default());
    let found = |changes| forged(&world, &reversal, changes, None);
    assert_eq!(found(ChangeSet::new()), [""; 0]);

    let entry = JournalEntry {
        postings: vec![Posting {
            account: "liability:tab:alice".to_owned(),
            amount_sats: SignedSats(1_000_000),
        }],
        ..JournalEntry::default()
    };
    assert_has(&found(row("journal/x", &entry)), "somebody else pays");
    assert_has(&found(account("asset:bitcoin", 0)), "does not cover");
    let too_much = account("asset:bitcoin", 100_000_000);
    assert_has(&found(too_much), "a vanished payment stays");

    let state = &world.federation.state;
    let sold = query::vends(state, &Reader::Officer, 100, "", &"m-south".into()).unwrap();
    let sold = sold
        .rows
        .iter()
        .find(|it| it.state() == VendState::Dispensed);
    let debt = format!("asset:debt:claim:{}", sold.unwrap().id);
    assert_has(&found(account(&debt, 1_000_000)), "a share outlives");
}

#[test]
fn a_fob_that_spends_too_much_offline_is_noticed() {
    let world = setup::found(NEWEST).unwrap();
    let report = MachineReport {
        sale: Some(SaleCharge::default()),
        ..MachineReport::default()
    };
    let entry = SiteEntry {
        site_id: "north".into(),
        member_id: "alice".into(),
        postings: vec![SitePosting {
            account: "liability:member:alice".to_owned(),
            amount: 1_000_000,
        }],
        ..SiteEntry::default()
    };
    let (act, event) = (Act::typed(Vec::new(), &report), Event::SiteEntry(entry));
    let found = forged(&world, &act, ChangeSet::new(), Some(event));
    assert_has(&found, "more than its offline allowance");
}

#[test]
fn a_key_or_a_role_that_passes_to_somebody_else_is_noticed() {
    let mut world = setup::found(NEWEST).unwrap();
    world.checks.freed_keys.0.insert(vec![7], b"alice".to_vec());
    let taken = [(b"principal/\x07".to_vec(), Some(b"eve".to_vec()))].into();
    let act = Act::typed(Vec::new(), &MachineReport::default());
    assert_has(&forged(&world, &act, taken, None), "takes over a revoked");

    let mut state = MemoryState::default();
    state.apply(&[(b"site-role/shed/eve".to_vec(), Some(vec![1]))].into());
    assert_eq!(inherited(&state, &state, "shed").len(), 1);
    assert_eq!(inherited(&state, &MemoryState::default(), "shed"), []);
}
