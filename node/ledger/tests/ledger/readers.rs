//! Who finds what: the same in lists and among the current records.

use std::collections::BTreeSet;

use dctrl_ledger::{MemoryState, audience::Reader, query, records};
use dctrl_proto::v1::VendState::Uncertain;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    MachineId, Member, MemberSet, MemberStatus, Outcome, Payment, RefundRequest, Sats, TabView,
    Vend,
};

use crate::common::{ALICE, Federation, Key, OPERATOR, PRICE};
use crate::tabs::{ADDRESS, cash, paying, top_up};

const BOB: u8 = 40;

type Names = BTreeSet<String>;

/// A payment by what it pays.
fn paid(payment: &Payment) -> String {
    format!("payment {}{}", payment.vend_id, payment.member_id)
}

fn tab(view: &TabView) -> String {
    let tab = view.tab.as_ref().unwrap();
    format!("tab {}", tab.member_id)
}

/// What a reader finds among the current records, but for what is everybody's.
fn emitted(state: &MemoryState, reader: &Reader) -> Names {
    let mut names = Names::new();
    let mut cursor = Vec::new();
    loop {
        let page = records::page(state, reader, &[], &cursor, 3).unwrap();
        let named = page
            .events
            .into_iter()
            .filter_map(|body| match body.event? {
                Event::Member(it) => Some(format!("member {}", it.member?.id)),
                Event::Tab(it) => Some(tab(&it.tab?)),
                Event::TopUp(it) => Some(format!("topup {}", it.top_up?.member_id)),
                Event::Vend(it) => Some(format!("vend {}", it.vend?.id)),
                Event::Payment(it) => Some(paid(&it.payment?)),
                Event::Refund(it) => Some(format!("refund {}", it.refund?.member_id)),
                Event::Machine(it) => Some(format!("machine {}", it.machine?.id)),
                _ => None,
            });
        names.extend(named);
        cursor = page.next;
        if cursor.is_empty() {
            return names;
        }
    }
}

/// The same by the lists, which have no top-ups.
fn listed(state: &MemoryState, reader: &Reader) -> Names {
    let vend = |vend: &Vend| format!("vend {}", vend.id);
    let mut names = Names::new();
    let members = query::members(state, reader, 0, "").rows;
    names.extend(members.iter().map(|one| format!("member {}", one.id)));
    names.extend(query::tabs(state, reader, 0, "").rows.iter().map(tab));
    names.extend(
        query::vends(state, reader, 0, "", &MachineId::NONE)
            .unwrap()
            .rows
            .iter()
            .map(vend),
    );
    names.extend(
        query::payments(state, reader, 0, "", &MachineId::NONE)
            .unwrap()
            .rows
            .iter()
            .map(paid),
    );
    let refunds = query::refunds(state, reader, 0, "").rows;
    names.extend(
        refunds
            .iter()
            .map(|one| format!("refund {}", one.member_id)),
    );
    names
}

/// Alice has a tab, a refund and an uncertain vend, a guest has a paid one, and Bob has
/// nothing but his membership.
fn busy() -> (Federation, Vend, Vend) {
    let mut federation = Federation::new();
    let bob = Member {
        id: "bob".into(),
        name: "Bob".into(),
        key: Key::new(BOB).public(),
        roles: vec!["member".into()],
        status: MemberStatus::Active.into(),
        keys: Vec::new(),
    };
    let member = MemberSet {
        home_site_id: "".into(),
        member: Some(bob),
        keep_name: false,
    };
    federation.submit(OPERATOR, &member).unwrap();
    cash(&mut federation, "alice", 2000).unwrap();
    let refund = RefundRequest {
        sats: Sats(600),
        address: ADDRESS.into(),
        ..RefundRequest::default()
    };
    federation.submit(ALICE, &refund).unwrap();
    let address = top_up(&mut federation);
    federation.confirm(&paying(&address, 90, 5000), 100);
    let hers = federation.dispatched();
    federation.accept(&hers).unwrap();
    federation.finish(&hers, Outcome::Unknown);
    assert_eq!(federation.state_of(&hers), Uncertain);
    let guests = federation.guest_quote();
    federation.pay(&guests, 91, PRICE);
    (federation, hers, guests)
}

#[test]
fn each_reader_finds_what_concerns_them_in_lists_and_current_records_alike() {
    let (federation, hers, guests) = busy();
    let state = &federation.state;
    let names = |all: &[&str]| -> Names { all.iter().map(|one| (*one).to_owned()).collect() };
    let vend = |of: &Vend| format!("vend {}", of.id);
    let payment = |of: &Vend| format!("payment {}", of.id);

    let mut alices = names(&["member alice", "tab alice", "payment alice", "refund alice"]);
    alices.extend([vend(&hers), payment(&hers)]);
    let sold = Names::from([vend(&hers), vend(&guests)]);
    let member = |id: &str| Reader::Member(id.into());
    let machine = |id: &str| Reader::Machine(id.into());
    for (reader, expected) in [
        (member("alice"), alices.clone()),
        (member("bob"), names(&["member bob", "tab bob"])),
        (machine("m1"), sold),
        (machine("m2"), Names::new()),
        (Reader::Anybody, Names::new()),
    ] {
        assert_eq!(listed(state, &reader), expected, "{reader:?}");
        let mut emitted = emitted(state, &reader);
        // What no list has.
        let topped_up = emitted.remove("topup alice");
        assert_eq!(topped_up, reader == member("alice"), "{reader:?}");
        let itself = emitted.remove("machine m1") || emitted.remove("machine m2");
        assert_eq!(itself, matches!(reader, Reader::Machine(_)), "{reader:?}");
        assert_eq!(emitted, expected, "{reader:?}");
    }
    let all = listed(state, &Reader::Officer);
    assert!(all.is_superset(&alices) && all.contains(&payment(&guests)));
    assert!(emitted(state, &Reader::Officer).is_superset(&all));
}

#[test]
fn an_uncertain_vend_and_what_a_machine_is_busy_with_are_hidden_from_others() {
    let (federation, hers, guests) = busy();
    let state = &federation.state;
    let alice = Reader::Member("alice".into());
    let machine = Reader::Machine("m1".into());
    let uncertain = |reader| {
        query::uncertain(state, reader, 0, "", &MachineId::NONE)
            .rows
            .len()
    };
    assert_eq!([&alice, &machine, &Reader::Officer].map(uncertain), [1; 3]);
    assert_eq!(uncertain(&Reader::Anybody), 0);

    let busy_with = |reader| {
        let view = query::machines(state, reader, 0, "", &"m1".into(), 0)
            .rows
            .remove(0);
        let machine = view.machine.unwrap();
        !machine.outstanding_vend.is_empty() || !machine.queue.is_empty()
    };
    assert!(busy_with(&machine) && busy_with(&Reader::Officer));
    assert!(!busy_with(&alice) && !busy_with(&Reader::Anybody));

    // Whoever has the id of a guest's vend is the guest.
    let found = |vend: &Vend| query::found_vend(state, &Reader::Anybody, &vend.id).is_ok();
    assert!(found(&guests) && !found(&hers));
}
