//! Finds the members that a transfer names.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DebitItem, DirectDebit, MemberId, MembershipView, PersonalDetails};

use super::mentions::Mentions;
use super::{Assignment, Matcher, Share};
use crate::bank::{Statement, Transfer};
use crate::matching::name_key;
use crate::words::shown;

/// The length of a member's payment reference.
const REFERENCE_LENGTH: usize = 12;
/// Banks credit a direct debit within so many days of its date.
const CREDITED_DAYS: std::ops::RangeInclusive<i64> = -1..=10;

/// What says whose a transfer is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Evidence {
    Decision,
    Reference,
    /// An account, a name or the number of an invoice. The amount has to fit too.
    Sender,
    /// It comes from one member, but its text names another.
    Disputed,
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
    /// Whether it has neither a name nor a reference that its id could be made of.
    pub(super) fn is_anonymous(&self) -> bool {
        let it = self.transfer;
        it.name.is_empty()
            && it.iban.is_empty()
            && self.debit.is_none()
            && references(&it.text).is_empty()
    }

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
    /// The members whose dues an account or name has paid before.
    remembered: BTreeMap<String, BTreeSet<MemberId>>,
    mentions: Mentions,
    /// Whose balance each reference tops up. Empty if the club keeps no balances.
    top_ups: BTreeMap<String, MemberId>,
    /// The parts of direct debits, by the ids that the bank has for them.
    items: BTreeMap<String, &'m DebitItem>,
    by_total: BTreeMap<i64, Vec<&'m DirectDebit>>,
}

/// A transfer's text without all that banks put in where they break it.
fn squeezed(text: &str) -> String {
    text.to_uppercase()
        .replace(|c: char| !c.is_ascii_alphanumeric(), "")
}

/// Finds everything that looks like a payment reference.
pub(super) fn references(text: &str) -> BTreeSet<String> {
    let text = squeezed(text);
    let all = text
        .match_indices("RF")
        .filter_map(|(at, _)| text.get(at..at + REFERENCE_LENGTH));
    all.filter(|one| one[2..].bytes().all(|byte| byte.is_ascii_digit()))
        .map(str::to_owned)
        .collect()
}

/// The only member under the other party's account, or else under their email address or name.
fn only_one<'m>(
    all: &'m BTreeMap<String, BTreeSet<MemberId>>,
    it: &Transfer,
) -> Option<&'m MemberId> {
    let only = |key: &str| all.get(key).filter(|all| all.len() == 1)?.first();
    only(&it.iban)
        .or_else(|| only(&it.email))
        .or_else(|| only(&name_key(&it.name)))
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
            views: matcher
                .members
                .iter()
                .filter_map(|it| Some((it.membership.as_ref()?.member_id.clone(), it)))
                .collect(),
            by_key: BTreeMap::new(),
            remembered: BTreeMap::new(),
            mentions: Mentions::default(),
            top_ups: BTreeMap::new(),
            items: BTreeMap::new(),
            by_total: BTreeMap::new(),
        };
        for view in &matcher.members {
            let Some(one) = &view.membership else {
                continue;
            };
            let details = view.details.clone().unwrap_or_default();
            let payer = payers.payer_of(&one.member_id);
            payers.mentions.add_name(name_key(&details.name), &payer);
            for invoice in &view.open {
                payers.mentions.add_invoice(&invoice.number, &one.member_id);
            }
            let keys = [
                one.reference(),
                details.mail.to_lowercase(),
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
        let merged = self
            .views
            .get(id)
            .and_then(|it| it.membership.as_ref())
            .filter(|it| it.is_merged());
        let id = merged.map_or(id, |it| &it.into_member_id);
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

    pub(super) fn remembering(self, remembered: BTreeMap<String, BTreeSet<MemberId>>) -> Self {
        Self { remembered, ..self }
    }

    /// The member whom somebody means by an id, a name, an email address or `Name (id)`.
    fn meant(&self, typed: &MemberId) -> Result<MemberId, String> {
        let inside = typed.strip_suffix(')').and_then(|it| it.rsplit_once('('));
        let word = inside.map_or(typed.as_str(), |(_, inside)| inside);
        if let Some((id, _)) = self.views.get_key_value(word) {
            return Ok(id.clone());
        }
        // A member who has moved to another club is no longer listed, but their debit can return.
        let debited = self.debits().flat_map(|debit| &debit.items);
        if let Some(id) = debited.map(DebitItem::member_id).find(|id| *id == *word) {
            return Ok(id);
        }
        let name = name_key(typed);
        let is_meant =
            |it: &PersonalDetails| it.mail.eq_ignore_ascii_case(word) || name_key(&it.name) == name;
        let mut all = self
            .views
            .iter()
            .filter(|(_, view)| view.details.iter().any(is_meant));
        match (all.next(), all.next()) {
            (Some((id, _)), None) if !name.is_empty() => Ok(id.clone()),
            (Some(_), Some(_)) if !name.is_empty() => {
                Err(t!("transfers-several-members", name = shown(typed)))
            }
            _ => Err(t!("transfers-no-such-member", name = shown(typed))),
        }
    }

    fn checked(&self, mut it: Assignment) -> Result<Assignment, String> {
        if let Some(number) = it
            .debit
            .filter(|number| self.debits().all(|one| one.number != *number))
        {
            return Err(t!("transfers-no-such-debit", number = number));
        }
        if !self.matcher.has_accounts && it.shares.iter().any(|share| share.to_balance) {
            return Err(t!("transfers-club-keeps-no-balances"));
        }
        for share in &mut it.shares {
            share.member_id = self.meant(&share.member_id)?;
        }
        let donors = it.others.iter_mut().map(|other| &mut other.part.member_id);
        for id in donors.filter(|id| !id.is_empty()) {
            *id = self
                .meant(id)
                .map_err(|why| t!("books-no-such-donor", why = why))?;
        }
        Ok(it)
    }

    /// The assignments with members' ids in the place of names. Refuses those that name what does
    /// not exist.
    pub(super) fn check(
        &self,
        statement: &Statement,
        assigned: &BTreeMap<usize, Assignment>,
    ) -> Result<BTreeMap<usize, Assignment>, (usize, String)> {
        let lines = BTreeSet::from_iter(statement.transfers.iter().map(|it| it.line));
        let check = |(line, it): (&usize, &Assignment)| match lines.contains(line) {
            true => Ok((*line, self.checked(it.clone()).map_err(|why| (*line, why))?)),
            false => Err((*line, t!("transfers-is-no-transfer"))),
        };
        assigned.iter().map(check).collect()
    }

    /// The only member who has the other party's account, or else their email address or name.
    pub(super) fn sender(&self, transfer: &Transfer) -> Option<&MemberId> {
        only_one(&self.by_key, transfer)
    }

    /// The same, or else the only one whom the text names.
    pub(super) fn member_of(&self, transfer: &Transfer) -> Option<MemberId> {
        let mentioned = || {
            Some(self.mentioned(transfer))
                .filter(|all| all.len() == 1)?
                .pop_first()
        };
        self.sender(transfer).cloned().or_else(mentioned)
    }

    fn mentioned(&self, transfer: &Transfer) -> BTreeSet<MemberId> {
        let [mut all, more] = [&transfer.text, &transfer.name].map(|it| self.mentions.named_in(it));
        all.extend(more);
        all
    }

    /// The members whose payment references a text has, and whether each is for a top-up.
    fn referenced(&self, text: &str) -> BTreeSet<(&MemberId, bool)> {
        let mut named = BTreeSet::new();
        for reference in references(text) {
            named.extend(
                self.by_key
                    .get(&reference)
                    .into_iter()
                    .flatten()
                    .map(|id| (id, false)),
            );
            named.extend(self.top_ups.get(&reference).map(|id| (id, true)));
        }
        named
    }

    /// The members whose payment references or invoices a transfer names.
    pub(super) fn named(&self, transfer: &Transfer) -> BTreeSet<MemberId> {
        let mut all = self.mentions.billed_in(&transfer.text);
        all.extend(
            self.referenced(&transfer.text)
                .into_iter()
                .map(|(id, _)| id.clone()),
        );
        all
    }

    /// Whose a transfer is by its invoice numbers, its sender and the names in its text.
    fn by_words(&self, transfer: &Transfer) -> Option<(BTreeSet<MemberId>, Evidence)> {
        let billed = self.mentions.billed_in(&transfer.text);
        if !billed.is_empty() {
            return Some((billed, Evidence::Sender));
        }
        let remembered =
            || only_one(&self.remembered, transfer).filter(|id| self.views.contains_key(*id));
        let Some(sender) = self.sender(transfer).or_else(remembered) else {
            return Some((self.mentioned(transfer), Evidence::Sender))
                .filter(|it| !it.0.is_empty());
        };
        let named = self.mentions.named_in(&transfer.text);
        Some(match named.iter().all(|id| id == sender) {
            true => ([sender.clone()].into(), Evidence::Sender),
            false => (named, Evidence::Disputed),
        })
    }

    fn search(&self, transfer: &Transfer) -> (Vec<Share>, Evidence, Option<&'m DirectDebit>) {
        let with_sum = || {
            self.by_total
                .get(&transfer.amount)
                .into_iter()
                .flatten()
                .copied()
        };
        let is_named =
            |debit: &&DirectDebit| squeezed(&transfer.text).contains(&debit.id.to_uppercase());
        if let Some(debit) = with_sum().find(is_named) {
            return (shares_of(debit), Evidence::Reference, Some(debit));
        }
        let named = self.referenced(&transfer.text);
        if !named.is_empty() {
            let shares = named
                .into_iter()
                .map(|(id, to_balance)| share(id, to_balance));
            return (shares.collect(), Evidence::Reference, None);
        }
        if let Some((ids, evidence)) = self.by_words(transfer) {
            return (
                ids.iter().map(|id| share(id, false)).collect(),
                evidence,
                None,
            );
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

    pub(super) fn find<'t>(
        &self,
        transfer: &'t Transfer,
        assignment: Option<&Assignment>,
    ) -> Candidate<'t>
    where
        'm: 't,
    {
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
