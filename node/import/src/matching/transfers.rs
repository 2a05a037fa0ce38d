//! Matches bank transfers to members and their open invoices.
//!
//! A payment reference identifies the member. An account number or a name counts only if the amount
//! also fits an open invoice, because members send donations and other payments too.

use ring::digest::{SHA256, digest};
use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{AccountDeposit, Club, DuesTransfer, MemberId, MembershipView};
use dctrl_ui::{features::dues, terminal::text::or_dash};

use super::{Effect, Outcome, name_key};
use crate::bank::{Statement, Transfer};

/// Follows a member's id in an assignment, if the transfer is for their site account.
pub const FOR_BALANCE: &str = ":balance";
/// The length of a member's payment reference.
const REFERENCE_LENGTH: usize = 12;

/// A club's members and their open invoices, indexed by reference, IBAN and name.
#[derive(Debug)]
pub struct Matcher<'c> {
    club: &'c Club,
    by_key: BTreeMap<String, BTreeSet<MemberId>>,
    /// Whose site account each reference tops up. Empty if the club keeps no accounts.
    top_ups: BTreeMap<String, MemberId>,
    /// The id, due date and open amount of each payable invoice, by member.
    open: BTreeMap<MemberId, Vec<(String, Day, u64)>>,
}

/// A transfer, and the member that it probably belongs to.
#[derive(Debug)]
pub struct Match<'t> {
    /// As the statement has it.
    pub transfer: &'t Transfer,
    /// The action that records the transfer. Its member id is empty if no member was found.
    pub action: DuesTransfer,
    /// The action to use instead, if the money is for the member's site account.
    pub deposit: Option<AccountDeposit>,
    by: MatchedBy,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum MatchedBy {
    Manual,
    Reference,
    Sender,
}

/// Finds everything that looks like a payment reference. Banks may break the text anywhere.
fn references(transfer: &Transfer) -> BTreeSet<String> {
    let text = transfer
        .text
        .to_uppercase()
        .replace(|c: char| !c.is_ascii_alphanumeric(), "");
    let all = text
        .match_indices("RF")
        .filter_map(|(at, _)| text.get(at..at + REFERENCE_LENGTH));
    all.filter(|one| one[2..].bytes().all(|byte| byte.is_ascii_digit()))
        .map(str::to_owned)
        .collect()
}

/// The text from which a transfer's id is derived.
///
/// It is the same in every statement format, and does not depend on the member that the transfer is
/// matched to. It includes too little of the sender's name to identify them.
fn fingerprint(transfer: &Transfer) -> String {
    let name = || hex::encode(&digest(&SHA256, name_key(&transfer.name).as_bytes()).as_ref()[..2]);
    let who = references(transfer).pop_first().unwrap_or_else(name);
    format!("{who} {} {}", transfer.booked_on, transfer.amount)
}

impl<'c> Matcher<'c> {
    /// Indexes all members of a club, and also their references for top-ups.
    #[must_use]
    pub fn with_accounts(club: &'c Club, all: Vec<MembershipView>, has_accounts: bool) -> Self {
        let memberships = all
            .iter()
            .filter_map(|view| view.membership.as_ref())
            .filter(|_| has_accounts);
        let top_ups = memberships
            .map(|one| (one.top_up_reference(), one.member_id.clone()))
            .collect();
        Self {
            top_ups,
            ..Self::new(club, all)
        }
    }

    /// The member whose site account a transfer tops up, if it has no other reference.
    fn topped_up(&self, transfer: &Transfer) -> Option<&MemberId> {
        let mut references = references(transfer);
        self.top_ups
            .get(&references.pop_first()?)
            .filter(|_| references.is_empty())
    }

    /// Indexes all members of a club.
    #[must_use]
    pub fn new(club: &'c Club, all: Vec<MembershipView>) -> Self {
        let (mut by_key, mut open) = (BTreeMap::<_, BTreeSet<_>>::new(), BTreeMap::new());
        for view in all {
            let invoices: Vec<_> = view
                .payable()
                .map(|it| {
                    (
                        it.id.clone(),
                        Day::parse(&it.due_on).unwrap_or_default(),
                        it.open_amount(),
                    )
                })
                .collect();
            let (one, details) = (
                view.membership.unwrap_or_default(),
                view.details.unwrap_or_default(),
            );
            let payer = if one.payer_id().is_empty() || !invoices.is_empty() {
                &one.member_id
            } else {
                one.payer_id()
            };
            for key in [one.reference(), details.iban, name_key(&details.name)]
                .into_iter()
                .filter(|key| !key.is_empty())
            {
                by_key.entry(key).or_default().insert(payer.to_owned());
            }
            open.insert(one.member_id, invoices);
        }
        Self {
            club,
            by_key,
            open,
            top_ups: BTreeMap::new(),
        }
    }

    fn payer(&self, transfer: &Transfer) -> (Option<&MemberId>, MatchedBy) {
        // One transfer cannot be split between dues and a site account.
        if references(transfer)
            .iter()
            .any(|one| self.top_ups.contains_key(one))
        {
            return (self.topped_up(transfer), MatchedBy::Reference);
        }
        let references = references(transfer)
            .into_iter()
            .filter_map(|one| self.by_key.get(&one));
        let named: BTreeSet<&MemberId> = references.flatten().collect();
        if !named.is_empty() {
            return (
                named.first().copied().filter(|_| named.len() == 1),
                MatchedBy::Reference,
            );
        }
        let only = |key: &str| self.by_key.get(key).filter(|all| all.len() == 1)?.first();
        (
            only(&transfer.iban).or_else(|| only(&name_key(&transfer.name))),
            MatchedBy::Sender,
        )
    }

    /// Finds the member for each incoming or returned transfer, oldest first.
    ///
    /// `assigned` overrides the search with pairs of a line number and a member id. An empty id
    /// means that the transfer is not dues.
    ///
    /// # Errors
    /// An assignment names a line or a member that does not exist.
    pub fn find<'t>(
        &self,
        transfers: &'t [Transfer],
        assigned: &[(String, MemberId)],
    ) -> Result<Vec<Match<'t>>, String> {
        for (line, id) in assigned {
            let for_balance = id
                .strip_suffix(FOR_BALANCE)
                .filter(|_| !self.top_ups.is_empty());
            if !transfers.iter().any(|one| one.line.to_string() == *line)
                || !(id.is_empty() || self.open.contains_key(for_balance.unwrap_or(id)))
            {
                return Err(format!(
                    "--assign {line}={id}: there is no such line, or no such member"
                ));
            }
        }
        let (mut counts, mut matches) = (BTreeMap::<_, u32>::new(), Vec::new());
        for transfer in transfers {
            let (member, by) = match assigned
                .iter()
                .find(|(line, _)| *line == transfer.line.to_string())
            {
                Some((_, id)) => (Some(id), MatchedBy::Manual),
                None if transfer.amount > 0 || transfer.is_return => self.payer(transfer),
                None => continue,
            };
            let named = member.map_or("", MemberId::as_str);
            let is_top_up = named.ends_with(FOR_BALANCE)
                || (by == MatchedBy::Reference && self.topped_up(transfer).is_some());
            let member_id = MemberId::from(named.trim_end_matches(FOR_BALANCE));
            let fingerprint = fingerprint(transfer);
            let count = counts
                .entry(fingerprint.clone())
                .and_modify(|count| *count += 1)
                .or_default();
            let id = hex::encode(
                &digest(&SHA256, format!("{fingerprint} {count}").as_bytes()).as_ref()[..16],
            );
            let action = DuesTransfer {
                member_id,
                id,
                amount: transfer.amount.unsigned_abs(),
                returned: transfer.amount < 0,
            };
            let deposit = is_top_up.then(|| AccountDeposit {
                site_id: self.club.site_id.clone(),
                member_id: action.member_id.clone(),
                amount: action.amount,
                by_bank: true,
                paid_out: action.returned,
                transfer_id: action.id.clone(),
            });
            matches.push(Match {
                transfer,
                action,
                deposit,
                by,
            });
        }
        matches.sort_by_key(|matched| (matched.transfer.booked_on, matched.action.returned));
        Ok(matches)
    }

    /// Works out which invoices a transfer pays. They are then no longer open for later transfers.
    ///
    /// `recorded_for` is the member for whom an earlier import recorded this transfer, or empty.
    pub fn apply(&mut self, matched: &Match<'_>, recorded_for: MemberId) -> Outcome {
        let Match {
            transfer,
            action,
            by,
            ..
        } = matched;
        let mut quoted = String::new();
        let (effect, why) = if !recorded_for.is_empty() {
            (
                Effect::Nothing,
                t!("transfers-recorded-before-for", name = recorded_for),
            )
        } else if *by == MatchedBy::Manual && action.member_id.is_empty() {
            (Effect::Nothing, t!("bank-not-dues"))
        } else if !transfer.currency.is_empty() && transfer.currency != self.club.currency {
            (
                Effect::Unclear,
                t!("transfers-it-is-in-record", currency = transfer.currency),
            )
        } else {
            self.pay(matched).map_or_else(
                |why| {
                    quoted = format!(" ({:.60})", transfer.text);
                    (Effect::Unclear, why)
                },
                |description| (Effect::Pay, description),
            )
        };
        let (amount, way) = (
            dues::amount(self.club, action.amount),
            if action.returned { "to" } else { "from" },
        );
        let description = format!(
            "{} {amount} {way} {}: {why}{quoted}",
            transfer.booked_on,
            or_dash(&transfer.name)
        );
        Outcome {
            line: transfer.line,
            effect,
            member_id: action.member_id.clone(),
            description,
            reason: why,
        }
    }

    fn pay(
        &mut self,
        Match {
            transfer,
            action,
            deposit,
            by,
        }: &Match<'_>,
    ) -> Result<String, String> {
        let open = self
            .open
            .get_mut(&action.member_id)
            .ok_or_else(|| t!("transfers-there-is-no-single"))?;
        if transfer.is_return && *by != MatchedBy::Manual {
            return Err(t!("transfers-it-was-returned-perhaps"));
        } else if action.returned {
            return Ok(t!("transfers-undoes-payment"));
        } else if deposit.is_some() {
            return Ok(t!("transfers-tops-up-balance"));
        }
        let issued = open.iter().filter(|(_, due, _)| {
            Day(transfer.booked_on).until(*due) <= self.club.notice_days.into()
        });
        let mut sum = 0;
        let fits = issued.into_iter().any(|(.., amount)| {
            sum += amount;
            [sum, *amount].contains(&action.amount)
        });
        if *by == MatchedBy::Sender && !fits {
            return Err(t!("transfers-it-has-no-reference"));
        }
        let (mut left, mut paid) = (action.amount, Vec::new());
        for (id, _, amount) in open.iter_mut() {
            let part = left.min(*amount);
            (left, *amount) = (left - part, *amount - part);
            paid.extend((part > 0).then(|| {
                if *amount > 0 {
                    t!("transfers-part-of", invoice = id)
                } else {
                    id.clone()
                }
            }));
        }
        paid.extend((left > 0).then(|| {
            t!(
                "transfers-in-advance",
                amount = dues::amount(self.club, left)
            )
        }));
        Ok(paid.join(", "))
    }
}

/// The day up to which all dues count as recorded after importing `statement`.
///
/// It is yesterday at the latest, because the bank may still book transfers today. There is no such
/// day if a row could not be read or matched.
#[must_use]
pub fn complete_until(statement: &Statement, outcomes: &[Outcome], today: Day) -> Option<Day> {
    let is_settled = |outcome: &Outcome| matches!(outcome.effect, Effect::Pay | Effect::Nothing);
    let is_complete = statement.faults.is_empty() && outcomes.iter().all(is_settled);
    let last = statement.until.filter(|_| is_complete)?;
    Some(Day(last).min(today.plus(-1)))
}
