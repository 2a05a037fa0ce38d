//! Decides about one transfer after the other.

use std::collections::BTreeMap;

use dctrl_proto::account::AMOUNT_MAX;
use dctrl_proto::bank::{CHARGED_FEE_MAX, PARTS_MAX};
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{BankBooking, BankPart, Club, DebitItem, MemberId};
use dctrl_ui::{
    features::{dues, report},
    format::{date, money},
    terminal::text::or_dash,
    text::Language,
};

use super::dues::Dues;
use super::payers::{Candidate, Evidence};
use super::recorded::{self, Earlier, Recorded};
use super::{Matcher, Row, Share};
use crate::bank::Transfer;
use crate::matching::{Effect, Outcome};

/// A transfer for more members than this only says how many they are.
const PARTS_NAMED_MAX: usize = 8;

/// Parts of the words for a donation.
pub(super) const GIFTS: [&str; 5] = ["spende", "donat", "donaci", "schenking", "sponsor"];

/// Why a transfer is not booked.
enum Skipped {
    /// An earlier import has booked it for this member.
    Recorded(MemberId),
    Why(Effect, String),
}

/// Such as `30.00 USD`, if a transfer is in another currency than the club's. A sign such as `$`
/// could be either. The text is stored, so it is the same in every language.
pub(super) fn foreign_amount(club: &Club, it: &Transfer, units: i64) -> Option<String> {
    (!it.currency.is_empty() && it.currency != club.currency).then(|| {
        let amount = Language::ENGLISH.apply(|| report::signed(units, club.decimals));
        format!("{amount} {:.20}", it.currency)
    })
}

impl Row {
    pub(super) fn new(
        club: &Club,
        transfer: &Transfer,
        (effect, reason): (Effect, String),
        member_id: MemberId,
    ) -> Self {
        let quoted = match effect {
            Effect::Unclear if !transfer.text.is_empty() => format!(" ({:.60})", transfer.text),
            _ => String::new(),
        };
        let size = transfer.amount.saturating_abs();
        let own = || money::local(&club.currency, club.decimals, size);
        let amount = foreign_amount(club, transfer, size).unwrap_or_else(own);
        let (name, way) = (
            or_dash(&transfer.name),
            if transfer.amount < 0 { "to" } else { "from" },
        );
        Self {
            transfer: transfer.clone(),
            outcome: Outcome {
                line: transfer.line,
                effect,
                member_id,
                description: format!(
                    "{} {amount} {way} {name:.70}: {reason}{quoted}",
                    transfer.booked_on
                ),
                reason,
            },
            step: None,
            line: None,
            is_kept: false,
            suggestion: None,
            debit: None,
            booking: None,
        }
    }
}

fn require(holds: bool, effect: Effect, why: impl FnOnce() -> String) -> Result<(), Skipped> {
    if holds {
        Ok(())
    } else {
        Err(Skipped::Why(effect, why()))
    }
}

pub(super) struct Booker<'m> {
    pub(super) matcher: &'m Matcher<'m>,
    pub(super) dues: BTreeMap<MemberId, Dues>,
    pub(super) recorded: Recorded,
}

impl Booker<'_> {
    fn money(&self, amount: u64) -> String {
        dues::amount(self.matcher.club, amount)
    }

    pub(super) fn row(&mut self, it: &Candidate<'_>) -> Row {
        let transfer = it.transfer;
        let is_expense = transfer.amount < 0
            && !transfer.is_return
            && transfer.doubt.is_none()
            && it.shares.is_empty()
            && it.recorded_for.is_empty();
        let decided = if is_expense {
            Err(Skipped::Why(
                Effect::Nothing,
                t!("transfers-money-that-went-out"),
            ))
        } else {
            self.booking(it)
        };
        let is_kept = matches!(decided, Err(Skipped::Recorded(_)));
        let (result, booking) = match decided {
            Ok(booking) => ((Effect::Pay, self.apply(&booking)), Some(booking)),
            Err(Skipped::Why(effect, why)) => ((effect, why), None),
            Err(Skipped::Recorded(id)) => (
                (
                    Effect::Nothing,
                    t!(
                        "transfers-recorded-before-for",
                        name = self.matcher.names.of(&id)
                    ),
                ),
                None,
            ),
        };
        let member_id = match &it.shares[..] {
            [only] => only.member_id.clone(),
            _ => MemberId::NONE,
        };
        Row {
            booking,
            is_kept,
            debit: it.debit.map(|debit| debit.number),
            ..Row::new(self.matcher.club, transfer, result, member_id)
        }
    }

    fn booking(&mut self, it: &Candidate<'_>) -> Result<BankBooking, Skipped> {
        let (transfer, is_decided) = (it.transfer, it.evidence == Evidence::Decision);
        if !it.recorded_for.is_empty() {
            return Err(Skipped::Recorded(it.recorded_for.clone()));
        }
        require(
            transfer.amount != 0 && !(is_decided && it.shares.is_empty()),
            Effect::Nothing,
            || t!("bank-not-dues"),
        )?;
        let parts = self.parts(it);
        match self
            .recorded
            .claim_parts(it, parts.as_deref().unwrap_or_default())
        {
            Earlier::Booked(name) => return Err(Skipped::Recorded(name)),
            Earlier::Similar(day) if !is_decided => {
                return Err(Skipped::Why(
                    Effect::Unclear,
                    t!(
                        "transfers-it-may-be-payment",
                        day = date::day(&day.to_string())
                    ),
                ));
            }
            _ => {}
        }
        if !is_decided {
            self.require_evidence(it)
                .map_err(|why| Skipped::Why(Effect::Unclear, why))?;
        }
        let unfit = if is_decided {
            Effect::Cannot
        } else {
            Effect::Unclear
        };
        let parts = parts.map_err(|why| Skipped::Why(unfit, why))?;
        let rest =
            transfer.amount.unsigned_abs() - parts.iter().map(|part| part.amount).sum::<u64>();
        let booking = BankBooking {
            id: it.id.clone(),
            import_ms: self.matcher.now_ms,
            booked_on: transfer.booked_on.to_string(),
            returned: transfer.amount < 0,
            parts,
            fee: transfer
                .fee
                .saturating_add(if transfer.amount < 0 && transfer.is_return {
                    rest
                } else {
                    0
                }),
            charge_fee: it.charges_fee,
            sender: recorded::sender(it),
            ..BankBooking::default()
        };
        self.require_accepted(&booking, is_decided)
            .map_err(|why| Skipped::Why(unfit, why))?;
        Ok(booking)
    }

    /// Says why a person has to decide.
    fn require_evidence(&self, it: &Candidate<'_>) -> Result<(), String> {
        let (transfer, club) = (it.transfer, self.matcher.club);
        let fits = |share: &Share| {
            let dues = self.dues.get(&share.member_id);
            dues.is_some_and(|dues| {
                dues.fits(
                    club,
                    Day(transfer.booked_on),
                    transfer.amount.unsigned_abs(),
                )
            })
        };
        let is_owed = |item: &&DebitItem| {
            self.dues
                .get(&item.member_id())
                .is_some_and(|dues| dues.owes(&item.invoice_id))
        };
        let is_gift = crate::folded(&transfer.text)
            .split(' ')
            .any(|word| GIFTS.iter().any(|gift| word.contains(gift)));
        let is_odd = matches!(&it.shares[..], [only] if it.debit.is_none() && !only.to_balance && !fits(only));
        Err(match (&transfer.doubt, it.evidence) {
            (Some(doubt), _) => {
                let mut letters = doubt.chars();
                letters
                    .next()
                    .into_iter()
                    .flat_map(char::to_uppercase)
                    .chain(letters)
                    .collect()
            }
            _ if transfer.is_return => t!("transfers-it-was-returned-perhaps"),
            _ if transfer.amount < 0 => t!("transfers-money-went-out-to"),
            _ if it.shares.is_empty() => t!("transfers-there-is-no-single"),
            _ if !it.collected.iter().all(is_owed) => t!("transfers-debit-is-paid"),
            (_, Evidence::Disputed) => t!("transfers-names-another-member"),
            (_, Evidence::Sum) => t!(
                "transfers-it-has-total-of",
                number = it.debit.map_or(0, |debit| debit.number)
            ),
            (_, Evidence::Sender) if !it.shares.iter().all(fits) => {
                t!("transfers-it-has-no-reference")
            }
            _ if is_gift && (is_odd || it.evidence == Evidence::Sender) => {
                t!("transfers-may-be-donation")
            }
            _ if is_odd && it.is_from_shared_account => t!("transfers-may-be-for-several"),
            _ => return Ok(()),
        })
    }

    /// Gives each share its amount.
    fn parts(&self, it: &Candidate<'_>) -> Result<Vec<BankPart>, String> {
        let transfer = it.transfer;
        let whole = transfer.amount.unsigned_abs();
        let named = it
            .shares
            .iter()
            .filter_map(|share| share.amount)
            .fold(0, u64::saturating_add);
        if named > whole {
            return Err(t!("transfers-parts-add-up-to", sum = self.money(named)));
        }
        let original = transfer
            .original
            .filter(|it| transfer.amount < 0 && *it <= whole);
        let rest = original.unwrap_or(whole).saturating_sub(named);
        let unsaid = Vec::from_iter(it.shares.iter().filter(|share| share.amount.is_none()));
        let mut amounts = match unsaid[..] {
            [] => Vec::new(),
            [only] => {
                let is_known = self
                    .dues
                    .get(&only.member_id)
                    .is_some_and(|dues| dues.was_paid(rest) || dues.returnable() == 0);
                if transfer.is_return
                    && transfer.amount < 0
                    && original.is_none()
                    && !only.to_balance
                    && !is_known
                {
                    return Err(t!("transfers-amount-may-include-fee"));
                }
                vec![rest]
            }
            _ => self
                .split(&unsaid, rest)
                .filter(|_| transfer.amount > 0)
                .ok_or_else(|| t!("transfers-it-is-for-several"))?,
        }
        .into_iter();
        let part = |share: &Share| BankPart {
            member_id: share.member_id.clone(),
            amount: share.amount.or_else(|| amounts.next()).unwrap_or_default(),
            to_balance: share.to_balance,
            invoice_id: it.returned_invoice(share).unwrap_or_default(),
        };
        Ok(it.shares.iter().map(part).collect())
    }

    /// Pays everybody's oldest invoice, then everybody's next one, until that comes out even.
    fn split(&self, shares: &[&Share], whole: u64) -> Option<Vec<u64>> {
        let open = |share: &&Share| {
            self.dues
                .get(&share.member_id)
                .filter(|_| !share.to_balance)
                .map(Dues::open)
        };
        let mut open: Vec<_> = shares.iter().map(open).collect::<Option<_>>()?;
        let (mut amounts, mut sum) = (vec![0; shares.len()], 0);
        while sum < whole {
            for (amount, open) in amounts.iter_mut().zip(&mut open) {
                *amount += open.next().unwrap_or(0);
            }
            let before = std::mem::replace(&mut sum, amounts.iter().sum());
            if sum == before {
                return None;
            }
        }
        (sum == whole && !amounts.contains(&0)).then_some(amounts)
    }

    /// Says what the ledger would refuse.
    fn require_accepted(&self, it: &BankBooking, is_decided: bool) -> Result<(), String> {
        let Matcher {
            club,
            names,
            now_ms,
            ..
        } = self.matcher;
        if it.booked_on > club.latest_booking_day(*now_ms).to_string() {
            return Err(t!("transfers-its-day-has-not"));
        }
        let is_amount = |part: &BankPart| (1..=AMOUNT_MAX).contains(&part.amount);
        if it.parts.len() > PARTS_MAX || it.fee > AMOUNT_MAX || !it.parts.iter().all(is_amount) {
            return Err(t!("transfers-amount-is-zero-or"));
        }
        for BankPart {
            member_id, amount, ..
        } in it.parts.iter().filter(|part| !part.to_balance)
        {
            let name = names.of(member_id);
            let Some(dues) = self.dues.get(member_id) else {
                // Only the ledger knows what a former member has paid, and what they owe.
                if is_decided {
                    continue;
                }
                return Err(t!("transfers-membership-of-is-not", name = name));
            };
            if it.returned && *amount > dues.returnable() {
                return Err(t!(
                    "transfers-only-of-what-has",
                    name = name,
                    paid = self.money(dues.returnable())
                ));
            }
        }
        let can_be_charged = |part: &BankPart| {
            !part.to_balance
                && self
                    .dues
                    .get(&part.member_id)
                    .is_some_and(|dues| dues.can_be_charged(&it.booked_on))
        };
        let is_chargeable = it.returned
            && (1..=CHARGED_FEE_MAX).contains(&it.fee)
            && matches!(&it.parts[..], [only] if can_be_charged(only));
        if it.charge_fee && !is_chargeable {
            return Err(t!(
                "transfers-member-is-charged-only",
                most = self.money(CHARGED_FEE_MAX)
            ));
        }
        Ok(())
    }

    /// Lets later transfers see what this one has done, and says what that is.
    fn apply(&mut self, it: &BankBooking) -> String {
        let (club, mut said) = (self.matcher.club, Vec::new());
        for part in &it.parts {
            let (amount, mut unknown) = (self.money(part.amount), Dues::default());
            let dues = self.dues.get_mut(&part.member_id).unwrap_or(&mut unknown);
            let what = match (it.returned, part.to_balance) {
                (true, true) => t!("transfers-takes-off-balance", amount = amount),
                (false, true) => t!("transfers-tops-up-balance"),
                (true, false) => {
                    dues.take_back(part.amount, &part.invoice_id, &it.booked_on);
                    t!("transfers-undoes-payment", amount = amount)
                }
                (false, false) => dues.pay(club, &it.booked_on, part.amount),
            };
            said.push(match it.parts.len() {
                1 => what,
                _ => t!(
                    "transfers-for",
                    amount = amount,
                    what = what,
                    name = self.matcher.names.of(&part.member_id)
                ),
            });
        }
        if said.len() > PARTS_NAMED_MAX {
            said = vec![t!("transfers-for-members", count = said.len())];
        }
        if it.fee > 0 {
            let fee = self.money(it.fee);
            said.push(if it.charge_fee {
                t!("transfers-member-gets-invoice-for", fee = fee)
            } else {
                t!("transfers-club-bears-fee-of", fee = fee)
            });
        }
        said.join("; ")
    }
}
