//! Finds the members that a transfer names.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DebitItem, DirectDebit, MemberId, MembershipView};

use super::{Assignment, Matcher, Share};
use crate::bank::{Statement, Transfer};
use crate::matching::name_key;

/// The length of a member's payment reference.
const REFERENCE_LENGTH: usize = 12;
/// Banks credit a direct debit within so many days of its date.
const CREDITED_DAYS: std::ops::RangeInclusive<i64> = -1..=10;

/// What says whose a transfer is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Evidence {
    Decision,
    Reference,
    Sender,
    /// Only its amount and day fit a direct debit.
    Sum,
}

/// A transfer, and whose it probably is.
pub(super) struct Candidate<'t> {
    pub(super) transfer: &'t Transfer,
    pub(super) shares: Vec<Share>,
    pub(super) evidence: Evidence,
    pub(super) charges_fee: bool,
    /// The direct debit whose sum it is.
    pub(super) debit: Option<&'t DirectDebit>,
    /// The invoices that it has collected, if it is a direct debit or a part of one.
    pub(super) collected: Vec<&'t DebitItem>,
    /// It comes from an account that other members pay from too.
    pub(super) is_from_shared_account: bool,
    /// What it is booked under.
    pub(super) id: String,
    /// Empty unless an earlier import has booked it.
    pub(super) recorded_for: MemberId,
}

impl Candidate<'_> {
    /// The id of the only invoice of this member whose direct debit the transfer takes back.
    pub(super) fn returned_invoice(&self, share: &Share) -> Option<String> {
        let own = self
            .collected
            .iter()
            .filter(|item| item.member_id() == share.member_id);
        let mut ids = BTreeSet::from_iter(own.map(|item| &item.invoice_id));
        let is_return = self.transfer.amount < 0 && !share.to_balance;
        ids.pop_first()
            .filter(|_| is_return && ids.is_empty())
            .cloned()
    }

    pub(super) fn member_ids(&self) -> Vec<MemberId> {
        self.shares
            .iter()
            .map(|share| share.member_id.clone())
            .collect()
    }
}

/// A club's members by their references, IBANs and names.
pub(super) struct Payers<'m> {
    matcher: &'m Matcher<'m>,
    pub(super) views: BTreeMap<MemberId, &'m MembershipView>,
    by_key: BTreeMap<String, BTreeSet<MemberId>>,
    /// Whose balance each reference tops up. Empty if the club keeps no balances.
    top_ups: BTreeMap<String, MemberId>,
    /// The parts of direct debits, by the ids that the bank has for them.
    items: BTreeMap<String, &'m DebitItem>,
    by_total: BTreeMap<i64, Vec<&'m DirectDebit>>,
}

/// A transfer's text without all that banks put in where they break it.
fn squeezed(transfer: &Transfer) -> String {
    transfer
        .text
        .to_uppercase()
        .replace(|c: char| !c.is_ascii_alphanumeric(), "")
}

/// Finds everything that looks like a payment reference.
pub(super) fn references(transfer: &Transfer) -> BTreeSet<String> {
    let text = squeezed(transfer);
    let all = text
        .match_indices("RF")
        .filter_map(|(at, _)| text.get(at..at + REFERENCE_LENGTH));
    all.filter(|one| one[2..].bytes().all(|byte| byte.is_ascii_digit()))
        .map(str::to_owned)
        .collect()
}

fn share(member_id: &MemberId, to_balance: bool) -> Share {
    Share {
        member_id: member_id.clone(),
        amount: None,
        to_balance,
    }
}

fn shares_of(debit: &DirectDebit) -> Vec<Share> {
    let mut sums = BTreeMap::<MemberId, u64>::new();
    for item in &debit.items {
        *sums.entry(item.member_id()).or_default() += item.amount;
    }
    let share = |(member_id, sum)| Share {
        member_id,
        amount: Some(sum),
        to_balance: false,
    };
    sums.into_iter().map(share).collect()
}

impl<'m> Payers<'m> {
    pub(super) fn new(matcher: &'m Matcher<'m>) -> Self {
        let mut payers = Self {
            matcher,
            views: BTreeMap::new(),
            by_key: BTreeMap::new(),
            top_ups: BTreeMap::new(),
            items: BTreeMap::new(),
            by_total: BTreeMap::new(),
        };
        for view in &matcher.members {
            let Some(one) = &view.membership else {
                continue;
            };
            let details = view.details.clone().unwrap_or_default();
            payers.views.insert(one.member_id.clone(), view);
            let payer = payers.payer_of(&one.member_id);
            let keys = [
                one.reference(),
                details.iban,
                name_key(&details.name),
                name_key(&details.account_holder),
            ];
            for key in keys.into_iter().filter(|key| !key.is_empty()) {
                payers.by_key.entry(key).or_default().insert(payer.clone());
            }
            if matcher.has_accounts {
                payers
                    .top_ups
                    .insert(one.top_up_reference(), one.member_id.clone());
            }
        }
        for debit in payers.debits() {
            payers
                .by_total
                .entry(debit.total().cast_signed())
                .or_default()
                .push(debit);
            for item in &debit.items {
                let member = payers
                    .views
                    .get(&item.member_id())
                    .and_then(|view| view.membership.as_ref());
                payers
                    .items
                    .extend(member.map(|one| (debit.end_to_end_id(one, item), item)));
            }
        }
        payers
    }

    /// Who is billed for a member's dues.
    fn payer_of(&self, id: &MemberId) -> MemberId {
        let view = self.views.get(id).filter(|view| view.open.is_empty());
        let payer = view
            .and_then(|view| view.membership.as_ref())
            .map(|one| one.payer_id());
        payer
            .filter(|payer| !payer.is_empty())
            .unwrap_or(id)
            .clone()
    }

    fn debits(&self) -> impl Iterator<Item = &'m DirectDebit> + use<'m> {
        self.matcher
            .debits
            .iter()
            .filter(|debit| !debit.is_cancelled)
    }

    /// Refuses assignments that name what does not exist.
    pub(super) fn check(
        &self,
        statement: &Statement,
        assigned: &BTreeMap<usize, Assignment>,
    ) -> Result<(), String> {
        let lines = BTreeSet::from_iter(statement.transfers.iter().map(|it| it.line));
        for (line, it) in assigned {
            if !lines.contains(line) {
                return Err(t!("transfers-line-is-not-transfer", line = line));
            }
            if let Some(number) = it
                .debit
                .filter(|number| self.debits().all(|one| one.number != *number))
            {
                return Err(t!(
                    "transfers-line-there-is-no",
                    line = line,
                    number = number
                ));
            }
            if let Some(share) = it
                .shares
                .iter()
                .find(|share| !self.views.contains_key(&share.member_id))
            {
                return Err(t!(
                    "transfers-line-there-is-no-member",
                    line = line,
                    id = share.member_id
                ));
            }
            if !self.matcher.has_accounts && it.shares.iter().any(|share| share.to_balance) {
                return Err(t!("transfers-line-this-club-keeps", line = line));
            }
        }
        Ok(())
    }

    /// The only member who has the other party's account, or else their name.
    pub(super) fn sender(&self, transfer: &Transfer) -> Option<&MemberId> {
        let only = |key: &str| self.by_key.get(key).filter(|all| all.len() == 1)?.first();
        only(&transfer.iban).or_else(|| only(&name_key(&transfer.name)))
    }

    fn search(&self, transfer: &Transfer) -> (Vec<Share>, Evidence, Option<&'m DirectDebit>) {
        let mut named = BTreeSet::new();
        for reference in references(transfer) {
            named.extend(
                self.by_key
                    .get(&reference)
                    .into_iter()
                    .flatten()
                    .map(|id| (id, false)),
            );
            named.extend(self.top_ups.get(&reference).map(|id| (id, true)));
        }
        let with_sum = || {
            self.by_total
                .get(&transfer.amount)
                .into_iter()
                .flatten()
                .copied()
        };
        let is_named = |debit: &&DirectDebit| squeezed(transfer).contains(&debit.id.to_uppercase());
        if let Some(debit) = with_sum().find(is_named) {
            return (shares_of(debit), Evidence::Reference, Some(debit));
        }
        if !named.is_empty() {
            let shares = named
                .into_iter()
                .map(|(id, to_balance)| share(id, to_balance));
            return (shares.collect(), Evidence::Reference, None);
        }
        if let Some(id) = self.sender(transfer) {
            return (vec![share(id, false)], Evidence::Sender, None);
        }
        let is_due = |debit: &&DirectDebit| {
            Day::parse(&debit.collect_on)
                .is_some_and(|day| CREDITED_DAYS.contains(&day.until(Day(transfer.booked_on))))
        };
        match with_sum().find(is_due) {
            Some(debit) => (shares_of(debit), Evidence::Sum, Some(debit)),
            None => (Vec::new(), Evidence::Sender, None),
        }
    }

    fn decided(&self, assignment: &Assignment) -> Vec<Share> {
        // Two members of one family have one payer.
        let mut amounts = BTreeMap::new();
        for it in &assignment.shares {
            let id = if it.to_balance {
                it.member_id.clone()
            } else {
                self.payer_of(&it.member_id)
            };
            let sum = amounts.entry((id, it.to_balance)).or_insert(Some(0_u64));
            *sum = sum
                .zip(it.amount)
                .map(|(sum, amount)| sum.saturating_add(amount));
        }
        let share = |((member_id, to_balance), amount)| Share {
            member_id,
            amount,
            to_balance,
        };
        amounts.into_iter().map(share).collect()
    }

    pub(super) fn find(
        &self,
        transfer: &'m Transfer,
        assignment: Option<&Assignment>,
    ) -> Candidate<'m> {
        let (shares, evidence, debit) = match assignment {
            Some(it) => {
                let debit = self.debits().find(|debit| Some(debit.number) == it.debit);
                (
                    debit.map_or_else(|| self.decided(it), shares_of),
                    Evidence::Decision,
                    debit,
                )
            }
            None => self.search(transfer),
        };
        let words = transfer
            .text
            .split(|sign: char| !sign.is_ascii_alphanumeric() && sign != '-');
        let named = words.filter_map(|word| self.items.get(word).copied());
        Candidate {
            collected: debit
                .iter()
                .flat_map(|debit| &debit.items)
                .chain(named)
                .collect(),
            is_from_shared_account: self
                .by_key
                .get(&transfer.iban)
                .is_some_and(|all| all.len() > 1),
            debit,
            transfer,
            shares,
            evidence,
            charges_fee: assignment.is_some_and(|it| it.charges_fee),
            id: String::new(),
            recorded_for: MemberId::NONE,
        }
    }
}
