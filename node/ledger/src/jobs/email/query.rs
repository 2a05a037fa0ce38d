//! What a sender asks, and what a club sees of its email.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use dctrl_proto::email_template::{Lane, TAKEN_MAX};
use dctrl_proto::v1::{ClubReply, MailKind, MailState, MailTemplate, MemberMail, SiteId};

use super::{find, keys, turn};
use crate::StateRead;
use crate::core::cache::Cached;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::{clock, tables};

/// How many emails of one list a club is shown.
const SHOWN_MAX: usize = 100;

/// The queues from which emails go out. After a leap of the clock, only alerts do.
fn open_lanes(state: &dyn StateRead, now_ms: u64) -> Vec<Vec<u8>> {
    let has_leapt = clock::has_leapt_at(state, now_ms);
    let all = [Lane::Urgent, Lane::Usual, Lane::Bulk].into_iter();
    all.filter(|lane| *lane == Lane::Urgent || !has_leapt)
        .map(keys::lane)
        .collect()
}

/// The next emails that a node may take, queue by queue.
#[must_use]
pub fn emails_due(state: &dyn StateRead, node: &str, now_ms: u64) -> Vec<MemberMail> {
    let all = turn::Senders::of(&Scope::present(state).view());
    let lanes = open_lanes(state, now_ms);
    let due = lanes.iter().flat_map(|lane| {
        tables::rows(state, lane)
            .map(|id| tables::must(find(state, id)))
            .take_while(|email| email.due_ms <= now_ms)
    });
    let own = due.filter(|email| {
        turn::from_ms(state, &all, email, node).is_some_and(|from_ms| from_ms <= now_ms)
    });
    own.take(TAKEN_MAX).collect()
}

/// If [`emails_due`] is empty at `now_ms`, the earliest time that can change without a new block.
#[must_use]
pub fn next_email_ms(state: &dyn StateRead, node: &str, now_ms: u64) -> Option<u64> {
    let all = turn::Senders::of(&Scope::present(state).view());
    let mut times_ms = Vec::new();
    for lane in open_lanes(state, now_ms) {
        for email in tables::rows(state, &lane).map(|id| tables::must(find(state, id))) {
            // A queue is ordered by time, so no later email can come earlier.
            if email.due_ms > now_ms {
                times_ms.push(email.due_ms);
                break;
            }
            times_ms.extend(turn::from_ms(state, &all, &email, node));
        }
    }
    times_ms.into_iter().min()
}

/// The keys of all emails that wait. After a billing run, there is one for each member.
#[derive(Clone)]
struct Waiting(BTreeSet<Vec<u8>>);

impl Cached for Waiting {
    const TABLE: &'static [u8] = keys::WAITING;

    fn build(state: &dyn StateRead) -> Self {
        Self(
            tables::walk(state, Self::TABLE)
                .map(|(key, _)| key)
                .collect(),
        )
    }

    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]) {
        let keys = &mut Arc::make_mut(index).0;
        match state.get(key) {
            Some(_) => keys.insert(key.to_vec()),
            None => keys.remove(key),
        };
    }
}

pub(crate) fn fill_in(state: &dyn StateRead, site_id: &SiteId, reply: &mut ClubReply) {
    reply.templates = tables::rows(state, &keys::template(site_id, "")).collect();
    let (all, own) = (Waiting::of(state), keys::waiting(site_id));
    let waiting = all
        .0
        .range(own.clone()..)
        .take_while(|key| key.starts_with(&own));
    reply.mails_waiting = waiting.map(|_| 1).sum();
    let failed = keys::failed(site_id);
    let failed = tables::rows(state, &failed)
        .take(SHOWN_MAX)
        .map(|id| tables::must(find(state, id)));
    reply.mails_failed = failed.collect();
}

/// A club's emails that wait, in the order in which they go out.
pub(crate) fn next_of_club(state: &dyn StateRead, site_id: &SiteId) -> Vec<MemberMail> {
    let lanes = [Lane::Urgent, Lane::Usual, Lane::Bulk].map(keys::lane);
    let ids = lanes.iter().flat_map(|lane| tables::rows(state, lane));
    let all = ids.map(|id| tables::must(find(state, id)));
    all.filter(|email| email.site_id == *site_id)
        .take(SHOWN_MAX)
        .collect()
}

/// By key: the club of each email that a mail server has accepted.
#[derive(Clone, Default)]
struct Sent(BTreeMap<Vec<u8>, SiteId>);

impl Sent {
    fn note(&mut self, key: Vec<u8>, email: Option<MemberMail>) {
        match email.filter(|it| it.state() == MailState::Sent) {
            Some(email) => self.0.insert(key, email.site_id),
            None => self.0.remove(&key),
        };
    }
}

impl Cached for Sent {
    const TABLE: &'static [u8] = keys::EMAILS;

    fn build(state: &dyn StateRead) -> Self {
        let mut sent = Self::default();
        for email in tables::rows::<MemberMail>(state, Self::TABLE) {
            sent.note(keys::email(email.id), Some(email));
        }
        sent
    }

    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]) {
        Arc::make_mut(index).note(key.to_vec(), tables::read(state, key));
    }
}

/// A club's emails that have gone out, newest first.
pub(crate) fn sent_by_club(state: &dyn StateRead, site_id: &SiteId) -> Vec<MemberMail> {
    let sent = Sent::of(state);
    let own = sent.0.iter().rev().filter(|(_, club)| *club == site_id);
    own.filter_map(|(key, _)| tables::read(state, key))
        .take(SHOWN_MAX)
        .collect()
}

/// The club's own text for an email, if it has one.
pub(crate) fn template(state: &dyn StateRead, email: &MemberMail) -> Option<MailTemplate> {
    let key = match email.kind() {
        MailKind::News => text(keys::NEWS, &email.about),
        kind => keys::template(&email.site_id, &kind.word()),
    };
    tables::read(state, &key)
}
