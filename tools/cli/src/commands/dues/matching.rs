//! Whose dues a transfer is. A reference says it; an account or a name only together with the
//! amount of an open invoice, since members also give and buy.

use dctrl_import::bank::Transfer;
use ring::digest::{SHA256, digest};
use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Club, DuesTransfer, MembershipView};
use dctrl_ui::{features::dues, terminal::text::or_dash};

use crate::clubs;
use crate::sheets::{Does, Verdict};

/// Characters of a member's reference.
const REFERENCE_LENGTH: usize = 12;

/// A club's members, by all that a statement may name of them.
pub(super) struct Payers<'c> {
    club: &'c Club,
    by_sign: BTreeMap<String, BTreeSet<String>>,
    /// By member: id, due day and open amount of each invoice that a payment goes to.
    open: BTreeMap<String, Vec<(String, Day, u64)>>,
}

pub(super) struct Guess<'t> {
    transfer: &'t Transfer,
    /// Without a member where there is no guess.
    pub(super) action: DuesTransfer,
    by: By,
}

#[derive(Clone, Copy, PartialEq)]
enum By {
    Hand,
    Reference,
    Sender,
}

/// What looks like a member's reference. Banks break the text anywhere.
fn references(transfer: &Transfer) -> BTreeSet<String> {
    let text = transfer
        .text
        .to_uppercase()
        .replace(|sign: char| !sign.is_ascii_alphanumeric(), "");
    let all = text
        .match_indices("RF")
        .filter_map(|(at, _)| text.get(at..at + REFERENCE_LENGTH));
    all.filter(|one| one[2..].bytes().all(|byte| byte.is_ascii_digit()))
        .map(str::to_owned)
        .collect()
}

/// What its id rests on: the same in every form of a statement, and whomever it is taken for. Of a
/// name too little to find it by.
fn likeness(transfer: &Transfer) -> String {
    let name =
        || hex::encode(&digest(&SHA256, clubs::name_key(&transfer.name).as_bytes()).as_ref()[..2]);
    let who = references(transfer).pop_first().unwrap_or_else(name);
    format!("{who} {} {}", transfer.booked_on, transfer.amount)
}

impl<'c> Payers<'c> {
    pub(super) fn new(club: &'c Club, all: Vec<MembershipView>) -> Self {
        let (mut by_sign, mut open) = (BTreeMap::<_, BTreeSet<_>>::new(), BTreeMap::new());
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
            for sign in [
                one.reference(),
                details.iban,
                clubs::name_key(&details.name),
            ]
            .into_iter()
            .filter(|sign| !sign.is_empty())
            {
                by_sign.entry(sign).or_default().insert(payer.to_owned());
            }
            open.insert(one.member_id, invoices);
        }
        Self {
            club,
            by_sign,
            open,
        }
    }

    fn whose(&self, transfer: &Transfer) -> (Option<&String>, By) {
        let references = references(transfer)
            .into_iter()
            .filter_map(|one| self.by_sign.get(&one));
        let named: BTreeSet<&String> = references.flatten().collect();
        if !named.is_empty() {
            return (
                named.first().copied().filter(|_| named.len() == 1),
                By::Reference,
            );
        }
        let only = |sign: &str| self.by_sign.get(sign).filter(|all| all.len() == 1)?.first();
        (
            only(&transfer.iban).or_else(|| only(&clubs::name_key(&transfer.name))),
            By::Sender,
        )
    }

    /// For all that has come in or gone back, the oldest first.
    pub(super) fn guess<'t>(
        &self,
        transfers: &'t [Transfer],
        assigned: &[(String, String)],
    ) -> Result<Vec<Guess<'t>>, String> {
        for (line, id) in assigned {
            if !transfers.iter().any(|one| one.line.to_string() == *line)
                || !(id.is_empty() || self.open.contains_key(id))
            {
                return Err(format!(
                    "--assign {line}={id}: there is no such line, or no such member"
                ));
            }
        }
        let (mut counts, mut guesses) = (BTreeMap::<_, u32>::new(), Vec::new());
        for transfer in transfers {
            let (member, by) = match assigned
                .iter()
                .find(|(line, _)| *line == transfer.line.to_string())
            {
                Some((_, id)) => (Some(id), By::Hand),
                None if transfer.amount > 0 || transfer.is_return => self.whose(transfer),
                None => continue,
            };
            let member_id = member.cloned().unwrap_or_default();
            let alike = likeness(transfer);
            let count = counts
                .entry(alike.clone())
                .and_modify(|count| *count += 1)
                .or_default();
            let id =
                hex::encode(&digest(&SHA256, format!("{alike} {count}").as_bytes()).as_ref()[..16]);
            let action = DuesTransfer {
                member_id,
                id,
                amount: transfer.amount.unsigned_abs(),
                returned: transfer.amount < 0,
            };
            guesses.push(Guess {
                transfer,
                action,
                by,
            });
        }
        guesses.sort_by_key(|guess| (guess.transfer.booked_on, guess.action.returned));
        Ok(guesses)
    }

    /// What it pays is not open for later transfers.
    pub(super) fn judge(&mut self, guess: &Guess<'_>, recorded_for: String) -> Verdict {
        let Guess {
            transfer,
            action,
            by,
        } = guess;
        let (does, why) = if !recorded_for.is_empty() {
            (
                Does::Nothing,
                format!("recorded before, for {recorded_for}"),
            )
        } else if *by == By::Hand && action.member_id.is_empty() {
            (Does::Nothing, "no dues".to_owned())
        } else if !transfer.currency.is_empty() && transfer.currency != self.club.currency {
            (
                Does::Unclear,
                format!(
                    "but in {}: record it with `dctrl dues record`",
                    transfer.currency
                ),
            )
        } else {
            self.pay(guess).map_or_else(
                |why| (Does::Unclear, format!("{why} ({:.60})", transfer.text)),
                |what| (Does::Pay, what),
            )
        };
        let (amount, way) = (
            dues::amount(self.club, action.amount),
            if action.returned { "to" } else { "from" },
        );
        let what = format!(
            "{} {amount} {way} {}: {why}",
            transfer.booked_on,
            or_dash(&transfer.name)
        );
        Verdict {
            line: transfer.line,
            does,
            member_id: action.member_id.clone(),
            what,
        }
    }

    fn pay(
        &mut self,
        Guess {
            transfer,
            action,
            by,
        }: &Guess<'_>,
    ) -> Result<String, &'static str> {
        let open = self
            .open
            .get_mut(&action.member_id)
            .ok_or("it is not one member's")?;
        if transfer.is_return && *by != By::Hand {
            return Err("it has gone back, perhaps with a fee");
        } else if action.returned {
            return Ok("undoes a payment".to_owned());
        }
        let issued = open.iter().filter(|(_, due, _)| {
            Day(transfer.booked_on).until(*due) <= self.club.notice_days.into()
        });
        let mut sum = 0;
        let fits = issued.into_iter().any(|(.., amount)| {
            sum += amount;
            [sum, *amount].contains(&action.amount)
        });
        if *by == By::Sender && !fits {
            return Err("no reference, and no invoice of that amount was open");
        }
        let (mut left, mut paid) = (action.amount, Vec::new());
        for (id, _, amount) in open.iter_mut() {
            let part = left.min(*amount);
            (left, *amount) = (left - part, *amount - part);
            paid.extend((part > 0).then(|| {
                if *amount > 0 {
                    format!("a part of {id}")
                } else {
                    id.clone()
                }
            }));
        }
        paid.extend((left > 0).then(|| format!("{} in advance", dues::amount(self.club, left))));
        Ok(paid.join(", "))
    }
}

#[cfg(test)]
mod tests;
