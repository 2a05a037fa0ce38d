//! Recognises the transfers that an earlier import has booked, also from a file of another form.
//!
//! Banks give a transfer no id that all their formats share. So its id is made of who sent it, the
//! day, the amount, and how many equal transfers came before it. Each earlier booking accounts for
//! one transfer of the file at most.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{BankBooking, BankPart, MemberId};
use ring::digest::{SHA256, digest};

use super::payers::{Candidate, Payers, references};

use crate::matching::name_key;

/// How far the day of booking and the value date of one transfer can be apart, the nearest first.
const DAYS_APART: [i64; 7] = [0, -1, 1, -2, 2, -3, 3];

/// 16 bits of a hash: enough to tell senders apart, and too few to identify anybody.
fn tag(text: &str) -> [u8; 2] {
    let hash = digest(&SHA256, text.as_bytes());
    [hash.as_ref()[0], hash.as_ref()[1]]
}

/// Stands for the account of all that comes through a payment service.
const PROVIDER: u32 = u16::MAX as u32;

/// The tag of the other party's account. It is 0 if the file does not name it, and for a sum.
pub(super) fn sender(it: &Candidate<'_>) -> u32 {
    match it.transfer {
        transfer if transfer.is_by_provider => PROVIDER,
        transfer if transfer.iban.is_empty() || it.debit.is_some() => 0,
        transfer => u32::from(u16::from_be_bytes(tag(&transfer.iban))).clamp(1, PROVIDER - 1),
    }
}

/// Whether two transfers have surely come different ways.
fn differ(one: u32, other: u32) -> bool {
    one != other && (one.min(other) != 0 || one.max(other) == PROVIDER)
}

fn id(fingerprint: &str, count: u32) -> String {
    hex::encode(&digest(&SHA256, format!("{fingerprint} {count}").as_bytes()).as_ref()[..16])
}

/// The texts that a transfer's id can be made of. It is booked under the first.
fn fingerprints(it: &Candidate<'_>, payers: &Payers<'_>) -> Vec<String> {
    if let Some(debit) = it.debit {
        return vec![debit.id.clone()];
    }
    let transfer = it.transfer;
    let name = |name: &str| hex::encode(tag(&name_key(name)));
    let member = payers.sender(transfer).and_then(|id| payers.views.get(id));
    // Formats differ in how they write a name, and in whether they have the reference.
    let senders = [
        references(&transfer.text).pop_first(),
        member
            .and_then(|view| view.details.as_ref())
            .map(|it| name(&it.name)),
        Some(name(&transfer.name)),
        member
            .and_then(|view| view.membership.as_ref())
            .map(|it| it.reference()),
    ];
    let mut seen = BTreeSet::new();
    let senders = senders
        .into_iter()
        .flatten()
        .filter(|who| seen.insert(who.clone()));
    senders
        .map(|who| format!("{who} {} {}", transfer.booked_on, transfer.amount))
        .collect()
}

/// What an earlier import may have done with a transfer.
pub(super) enum Earlier {
    Nothing,
    Booked(MemberId),
    /// It has booked something like it on this day.
    Similar(Day),
}

/// What an earlier import has booked for one member.
struct Part {
    amount: u64,
    sender: u32,
    /// It comes from the sum of a direct debit, and so it may be several transfers.
    is_of_sum: bool,
}

/// Takes an amount out of what is booked for a member on its day. Returns whether it surely is the
/// same money, or nothing if it is not.
fn take(booked: &mut Vec<Part>, amount: u64, sender: u32) -> Option<bool> {
    let fits = |part: &Part| !differ(sender, part.sender);
    if let Some(at) = booked.iter().position(|part| part.amount == amount) {
        return Some(fits(&booked.swap_remove(at)));
    }
    if let Some(part) = booked
        .iter_mut()
        .find(|part| part.is_of_sum && part.amount > amount && fits(part))
    {
        part.amount -= amount;
        return Some(true);
    }
    if sender == 0
        && booked.iter().all(fits)
        && booked.iter().map(|part| part.amount).sum::<u64>() == amount
    {
        booked.clear();
        return Some(true);
    }
    // One of the two names no account, so it may be a sum that the other is part of.
    let may_include = |part: &Part| {
        if part.amount > amount {
            part.sender == 0
        } else {
            sender == 0
        }
    };
    booked
        .iter()
        .any(|part| fits(part) && may_include(part))
        .then_some(false)
}

/// What is known of earlier imports, as far as no transfer of this file has claimed it.
#[derive(Default)]
pub(super) struct Recorded {
    /// Of each transfer, in the order of the file.
    fingerprints: Vec<Vec<String>>,
    /// The fingerprint of each id that a transfer of the file could have.
    asked: BTreeMap<String, String>,
    /// By fingerprint and id: whom it was booked for.
    found: BTreeMap<String, BTreeMap<String, MemberId>>,
    bookings: BTreeMap<String, BankBooking>,
    /// By member, day, and whether the money went back.
    parts: BTreeMap<(MemberId, Day, bool), Vec<Part>>,
}

impl Recorded {
    /// Also gives each transfer its id.
    pub(super) fn new(all: &mut [Candidate<'_>], payers: &Payers<'_>) -> Self {
        let (mut recorded, mut own, mut any) = (Self::default(), BTreeMap::new(), BTreeMap::new());
        let next = |counts: &mut BTreeMap<String, u32>, text: &String| {
            id(
                text,
                *counts
                    .entry(text.clone())
                    .and_modify(|count| *count += 1)
                    .or_default(),
            )
        };
        for candidate in all {
            let texts = fingerprints(candidate, payers);
            candidate.id = next(&mut own, &texts[0]);
            recorded.asked.extend(
                texts
                    .iter()
                    .map(|text| (next(&mut any, text), text.clone())),
            );
            recorded.fingerprints.push(texts);
        }
        recorded
    }

    /// The ids to look up.
    pub(super) fn ids(&self) -> Vec<String> {
        self.asked.keys().cloned().collect()
    }

    pub(super) fn know_ids(&mut self, ids: &[String], whose: Vec<MemberId>) {
        for (id, member_id) in ids.iter().zip(whose).filter(|(_, whose)| !whose.is_empty()) {
            self.found
                .entry(self.asked[id].clone())
                .or_default()
                .insert(id.clone(), member_id);
        }
    }

    pub(super) fn know_bookings(&mut self, bookings: Vec<BankBooking>) {
        self.bookings = bookings.into_iter().map(|it| (it.id.clone(), it)).collect();
    }

    /// Marks the transfers that are booked under one of their ids, or from the same account.
    pub(super) fn claim(&mut self, all: &mut [Candidate<'_>]) {
        for (it, texts) in all.iter_mut().zip(&self.fingerprints) {
            let own = sender(it);
            // The usual id is that of a transfer from another account, so this one needs its own.
            if self
                .bookings
                .get(&it.id)
                .is_some_and(|other| differ(own, other.sender))
            {
                it.id = id(&it.id, own);
            }
            // So is one that only its text or a decision gives to another member.
            let whose = self.found.get(&texts[0]).and_then(|ids| ids.get(&it.id));
            if let Some((whose, share)) = whose.zip(it.shares.first())
                && it.is_anonymous()
                && it.shares.iter().all(|share| share.member_id != whose)
            {
                it.id = id(&format!("{} {}", it.id, share.member_id), 0);
            }
            let found = self
                .found
                .get_mut(&texts[0])
                .and_then(|ids| ids.remove(&it.id));
            let booked = self
                .bookings
                .remove(&it.id)
                .and_then(|booking| booking.parts.into_iter().next());
            it.recorded_for = found
                .or(booked.map(|part| part.member_id))
                .unwrap_or_default();
        }
        for (it, texts) in all.iter_mut().zip(&self.fingerprints) {
            let Some(member_id) = it.shares.first().map(|share| &share.member_id) else {
                continue;
            };
            for text in texts {
                let Some(ids) = self
                    .found
                    .get_mut(text)
                    .filter(|_| it.recorded_for.is_empty())
                else {
                    continue;
                };
                let is_same = |id: &String, whose: &mut MemberId| {
                    whose == member_id
                        && self
                            .bookings
                            .get(id)
                            .is_none_or(|other| !differ(sender(it), other.sender))
                };
                let same = ids.extract_if(.., is_same).next();
                if let Some((id, whose)) = same {
                    self.bookings.remove(&id);
                    it.recorded_for = whose;
                }
            }
        }
        self.claim_by_account(all);
    }

    fn claim_by_account(&mut self, all: &mut [Candidate<'_>]) {
        let mut by_sender = BTreeMap::<_, Vec<BankBooking>>::new();
        for it in std::mem::take(&mut self.bookings).into_values() {
            by_sender
                .entry((it.sender, it.booked_on.clone(), it.total()))
                .or_default()
                .push(it);
        }
        // Those that name a member are compared by member, once their amounts are known.
        for it in all
            .iter_mut()
            .filter(|it| it.recorded_for.is_empty() && it.shares.is_empty())
        {
            let key = (
                sender(it),
                it.transfer.booked_on.to_string(),
                it.transfer.amount,
            );
            if let Some(booking) = by_sender
                .get_mut(&key)
                .filter(|_| ![0, PROVIDER].contains(&key.0))
                .and_then(Vec::pop)
            {
                it.recorded_for = booking
                    .parts
                    .into_iter()
                    .next()
                    .unwrap_or_default()
                    .member_id;
            }
        }
        for it in by_sender.into_values().flatten() {
            let day = Day::parse(&it.booked_on).unwrap_or_default();
            let (sender, is_of_sum) = (it.sender, it.sender == 0 && it.parts.len() > 1);
            for BankPart {
                member_id, amount, ..
            } in it.parts
            {
                self.parts
                    .entry((member_id, day, it.returned))
                    .or_default()
                    .push(Part {
                        amount,
                        sender,
                        is_of_sum,
                    });
            }
        }
    }

    /// Compares the parts of a transfer with those that are booked for the same members. So a sum
    /// in one file is recognised as the single transfers in another.
    pub(super) fn claim_parts(&mut self, it: &Candidate<'_>, parts: &[BankPart]) -> Earlier {
        let (transfer, day, own) = (it.transfer, Day(it.transfer.booked_on), sender(it));
        let mut found = Vec::new();
        // Only what was compared has an id.
        for part in parts.iter().filter(|_| !it.id.is_empty()) {
            found.extend(DAYS_APART.into_iter().find_map(|apart| {
                let booked = self.parts.get_mut(&(
                    part.member_id.clone(),
                    day.plus(apart),
                    transfer.amount < 0,
                ))?;
                let is_near = apart == 0 || booked.iter().any(|it| it.amount == part.amount);
                Some((
                    day.plus(apart),
                    is_near.then(|| take(booked, part.amount, own))??,
                ))
            }));
        }
        let is_same = found.len() == parts.len() && found.iter().all(|it| *it == (day, true));
        match (found.first(), parts.first()) {
            (Some(_), Some(part)) if is_same => Earlier::Booked(part.member_id.clone()),
            (Some((day, _)), _) => Earlier::Similar(*day),
            (None, _) => Earlier::Nothing,
        }
    }
}
