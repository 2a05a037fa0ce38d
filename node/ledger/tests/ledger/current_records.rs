//! The current records are what a follower of all frames knows, from wherever it begins.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::{MemoryState, StateRead, audience::Reader, records};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, GetFacts, Outcome, Tab, TabView, VendQuote};
use serde_json::Value;

use crate::common::{ALICE, Federation, PRICE};

/// What a follower knows: the newest event of each thing that lasts.
pub(crate) type Known = BTreeMap<String, Event>;

/// All current records of these topics, taken in pages of so many events.
pub(crate) fn all(state: &dyn StateRead, topics: &[&str], events: usize) -> Vec<BusBody> {
    let topics: Vec<String> = topics.iter().map(|topic| (*topic).to_owned()).collect();
    let (mut all, mut cursor) = (Vec::new(), Vec::new());
    loop {
        let page = records::page(state, &Reader::Officer, &topics, &cursor, events).unwrap();
        assert!(events == 0 || page.events.len() <= events);
        all.extend(page.events);
        cursor = page.next;
        if cursor.is_empty() {
            return all;
        }
    }
}

pub(crate) fn fold<'b>(known: &mut Known, bodies: impl IntoIterator<Item = &'b BusBody>) {
    for body in bodies {
        let event = body.event.clone().expect("a body has its event");
        // A question to a machine does not last, and neither does its copy of the rules.
        if body.topic.starts_with("machine.")
            && matches!(event, Event::Invoice(_) | Event::Rules(_))
        {
            continue;
        }
        let Some(name) = name(&event) else {
            continue;
        };
        let name = format!("{} {name}", body.topic);
        let is_removed = known.contains_key(&name) && fields(&event)["removed"] == true;
        match emitted(event).filter(|_| !is_removed) {
            Some(event) => known.insert(name, event),
            None => known.remove(&name),
        };
    }
}

/// Which thing it is; none if it only happens and does not last.
fn name(event: &Event) -> Option<String> {
    Some(match event.clone() {
        Event::Order(_)
        | Event::Beacon(_)
        | Event::Report(_)
        | Event::Door(_)
        | Event::DoorList(_)
        | Event::Allowance(_)
        | Event::ToolList(_)
        | Event::ToolOrder(_)
        | Event::Request(_)
        | Event::Sale(_)
        | Event::Change(_)
        | Event::Block(_)
        | Event::Evidence(_) => return None,
        Event::Payment(it) => {
            let outpoint = it.payment?.outpoint?;
            format!("{}:{}", hex::encode(outpoint.txid), outpoint.vout)
        }
        Event::Site(it) => it.site?.id.into(),
        Event::Role(it) => it
            .member
            .map(|row| format!("{}/{}", row.site_id, row.member_id))?,
        Event::Condition(it) => it.machine_id.into(),
        Event::Club(it) => it.site_id.into(),
        Event::Membership(it) => it.member_id.into(),
        Event::Dues(it) => it.id,
        Event::Contract(it) => it.id,
        Event::Promise(it) => it.id,
        Event::Asset(it) => it.id,
        Event::File(it) => format!("{}/{}", it.site_id, it.name),
        Event::Release(it) => format!("{}/{}/{}", it.publisher_id, it.addon_id, it.number),
        Event::Message(it) => it.number.to_string(),
        Event::Slot(it) => it.slot?.slot,
        Event::Faults(it) => it.node,
        Event::Reciprocal(it) => it.partner_id,
        Event::Visit(it) => it.partner_id + "/" + &it.member_id,
        Event::Guest(it) => it.member_id.into(),
        Event::Call(it) => format!("{}/{}", it.partner_id, it.number),
        Event::SideChain(it) => it.name,
        Event::Offer(it) => format!("{}/{}/{}", it.member_id, it.site_id, it.id),
        Event::Proposal(it) => hex::encode(it.proposal?.digest),
        Event::Tab(it) => it.tab?.tab?.member_id.into(),
        Event::TopUp(it) => it.top_up?.address_index.to_string(),
        Event::AccountTerms(it) => it.site_id.into(),
        Event::Account(it) => format!("{}/{}", it.site_id, it.member_id),
        Event::SiteEntry(it) => format!("{}/{}", it.site_id, it.number),
        Event::Qualification(it) => format!("{}/{}", it.training_id, it.member_id),
        Event::WorkshopVisitor(it) => format!("{}/{}", it.site_id, it.member_id),
        Event::Booking(it) => format!("{}/{}", it.tool_id, it.from_ms),
        Event::ToolMonth(it) => format!("{}/{}", it.tool_id, it.month),
        Event::CardAccount(it) => it.site_id.into(),
        Event::Credential(it) => it.name(),
        Event::SavedCard(it) => format!("{}/{}", it.site_id, it.member_id),
        Event::ToolAgent(it) => it.machine_id.into(),
        Event::Space(it) => it.site_id.into(),
        Event::SsoConsent(it) => format!("{}/{}/{}", it.site_id, it.app_id, it.member_id),
        Event::CalendarFeed(it) => format!("{}/{}/{}", it.member_id, it.site_id, it.tool_id),
        // The topic says which.
        Event::Rules(_) | Event::Machine(_) | Event::Rate(_) | Event::Tip(_) | Event::Roster(_) => {
            String::new()
        }
        // The other records have an id.
        other => id(&other),
    })
}

fn only_value(json: Value) -> Value {
    let Value::Object(fields) = json else {
        panic!("{json} is no object")
    };
    fields.into_values().next().unwrap()
}

fn fields(event: &Event) -> Value {
    only_value(serde_json::to_value(event).unwrap())
}

/// The site and id of the record that an event is, or the id of the one that it contains.
fn id(event: &Event) -> String {
    let fields = fields(event);
    if fields["id"].is_string() {
        return format!("{}/{}", fields["site_id"], fields["id"]);
    }
    let id = only_value(fields)["id"].as_str().map(str::to_owned);
    id.unwrap_or_else(|| panic!("which record is it? {event:?}"))
}

/// What an event says without what changes untold, who has voted and been
/// heard, and without what is said of the change alone. Nothing if there is nothing to know.
fn emitted(mut event: Event) -> Option<Event> {
    match &mut event {
        Event::Payment(it) => {
            let payment = it.payment.as_mut().unwrap();
            payment.votes.clear();
            // Follows from the votes.
            payment.trusted_since_ms = 0;
        }
        Event::Payout(it) => it.payout.as_mut().unwrap().votes.clear(),
        Event::Vend(it) => it.vend.as_mut().unwrap().recheck_at_ms = 0,
        Event::Machine(it) => {
            let machine = it.machine.as_mut().unwrap();
            machine.heartbeat_at_ms = 0;
            machine.last_report_number = 0;
        }
        Event::Tab(it) => {
            let tab = it.tab.as_ref().unwrap();
            let member_id = tab.tab.as_ref().unwrap().member_id.clone();
            let untouched = TabView {
                tab: Some(Tab {
                    member_id,
                    ..Tab::default()
                }),
                ..TabView::default()
            };
            if *tab == untouched {
                return None;
            }
        }
        Event::Proposal(it) if it.state() != dctrl_proto::v1::ProposalState::Open => return None,
        Event::Decision(it) if it.state() != dctrl_proto::v1::ProposalState::Open => return None,
        Event::Call(it) if it.state() != dctrl_proto::v1::CallState::Waiting => return None,
        // A guest's.
        Event::Invitation(it)
            if it.invitation.as_ref().is_some_and(|it| {
                it.cancelled && it.invitation.iter().all(|one| one.member_id == it.made_by)
            }) =>
        {
            return None;
        }
        Event::Shipment(it) if it.lots.is_empty() => return None,
        Event::Promise(it) if it.state() == dctrl_proto::v1::PromiseState::Gone => return None,
        Event::Offer(it) if it.ended => return None,
        Event::Role(it) if it.member.as_ref()?.roles.is_empty() => return None,
        // Says to people what has just happened.
        Event::Decision(it) => it.detail.clear(),
        Event::Proposal(it) => it.detail.clear(),
        _ => {}
    }
    Some(event)
}

/// Both ways to the same height: the records there, and the records before and the frames
/// since then.
pub(crate) fn assert_folds(before: &MemoryState, frames: &[BusBody], after: &MemoryState) {
    let (mut followed, mut present) = (Known::new(), Known::new());
    fold(&mut followed, &all(before, &[], 3));
    fold(&mut followed, frames);
    fold(&mut present, &all(after, &[], 0));
    for (name, event) in &followed {
        assert_eq!(Some(event), present.get(name), "{name}");
    }
    let untold: Vec<&String> = present
        .keys()
        .filter(|name| !followed.contains_key(*name))
        .collect();
    assert!(untold.is_empty(), "no frame told of {untold:?}");
}

#[test]
fn current_records_come_in_pages_of_the_wanted_topics_alone() {
    let mut federation = Federation::new();
    let vend = federation.dispatched();
    federation.finish(&vend, Outcome::Dispensed);
    let other = federation.quote();
    let vends = all(&federation.state, &["vend.", "chain"], 1);
    let topics: Vec<&str> = vends.iter().map(|body| body.topic.as_str()).collect();
    assert_eq!(topics, ["chain", "vend.m1", "vend.m1"]);
    assert_eq!(all(&federation.state, &["vend.m1"], 0).len(), 2);
    assert!(all(&federation.state, &["vend.m10"], 0).is_empty());
    let height = vends.iter().map(|body| body.height).max();
    assert_eq!(height, Some(federation.height));
    let bad = records::page(&federation.state, &Reader::Officer, &[], b"\xffvend/", 0).unwrap_err();
    assert_eq!(bad.rule, "facts.cursor");
    drop(other);
}

#[test]
fn every_address_that_was_ever_given_out_is_among_the_current_records() {
    let mut federation = Federation::new();
    let paid = federation.dispatched();
    federation.finish(&paid, Outcome::Dispensed);
    let expired = federation.quote();
    federation.wait(700_000);
    let mut addresses: Vec<String> = all(&federation.state, &["vend."], 0)
        .into_iter()
        .filter_map(|body| match body.event {
            Some(Event::Vend(changed)) => Some(changed.vend.unwrap().address),
            _ => None,
        })
        .collect();
    let mut expected = vec![paid.address, expired.address];
    addresses.sort();
    expected.sort();
    assert_eq!(addresses, expected);
}

#[test]
fn a_payment_that_one_node_alone_reports_is_no_current_record_yet() {
    let mut federation = Federation::new();
    let vend = federation.quote();
    let seen = crate::common::payment(&vend, 1, PRICE);
    federation.see(&crate::common::NODES[..1], &seen);
    assert!(all(&federation.state, &["payment"], 0).is_empty());
    federation.see(&crate::common::NODES[1..2], &seen);
    assert_eq!(all(&federation.state, &["payment"], 0).len(), 1);
}

#[test]
fn a_reader_can_skip_the_dispensed_sales_that_have_no_address() {
    let mut federation = Federation::new();
    let with_address = federation.quote();
    federation.pay(&with_address, 1, 3 * PRICE);
    federation.finish(&with_address, Outcome::Dispensed);
    let [finished, running] = [true, false].map(|is_dispensed| {
        let quote = VendQuote {
            machine_id: "m1".into(),
            slot: "A1".into(),
            member_id: "alice".into(),
            from_tab: true,
            ..VendQuote::default()
        };
        let id = federation.submit(ALICE, &quote).unwrap();
        if is_dispensed {
            federation.finish(&federation.vend(&id), Outcome::Dispensed);
        }
        id
    });
    let ids = |skips_finished_sales| {
        let wanted = GetFacts {
            topics: vec!["vend.".into()],
            skips_finished_sales,
            ..GetFacts::default()
        };
        let page = records::page_within(&federation.state, &Reader::Officer, &wanted, &|_| true);
        let events = page.unwrap().events.into_iter();
        BTreeSet::from_iter(events.filter_map(|body| match body.event? {
            Event::Vend(changed) => Some(changed.vend?.id),
            _ => None,
        }))
    };
    assert!(ids(false).contains(&finished));
    assert_eq!(ids(true), [with_address.id, running].into());
}
