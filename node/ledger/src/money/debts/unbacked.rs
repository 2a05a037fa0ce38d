//! The parts of balances that never reached the wallet, by the operator who owes them.
//!
//! The rest of a balance is *backed*. When an operator pays backed sats against their debt, their
//! oldest unbacked parts become backed, wherever those are by then.

use dctrl_proto::v1::{MemberId, Sats, UnbackedPart};
use prost::Message;

use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::{books, debts};

/// By account: [`Parts`].
pub(super) const ACCOUNTS: &[u8] = b"unbacked/";
/// By [`Source`], age and account.
const BY_AGE: &[u8] = b"unbacked-by-age/";
/// By payout and account: the [`Parts`] that go back to the account if the payout comes to nothing.
pub(super) const IN_PAYOUTS: &[u8] = b"unbacked-in-payout/";

pub(super) const TABLES: &[&[u8]] = &[ACCOUNTS, BY_AGE, IN_PAYOUTS];

/// Accounts that one payment makes backed. Any others wait for the next payment.
const BACKED_AT_ONCE_MAX: usize = 10_000;

/// What a part rests on. Credit is kept apart, because other members pay it than the operator.
#[derive(Clone, PartialEq)]
pub(super) struct Source {
    pub(super) operator_id: MemberId,
    pub(super) credit: bool,
}

impl Source {
    pub(super) fn of(part: &UnbackedPart) -> Self {
        Self {
            operator_id: part.operator_id.clone(),
            credit: part.credit,
        }
    }

    fn has(&self, part: &UnbackedPart) -> bool {
        self.operator_id == part.operator_id && self.credit == part.credit
    }

    fn prefix(&self) -> Vec<u8> {
        text(
            BY_AGE,
            &format!("{}/{}", self.operator_id, u8::from(self.credit)),
        )
    }
}

/// At most one part for each [`Source`].
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Parts {
    #[prost(message, repeated, tag = "1")]
    pub(crate) all: Vec<UnbackedPart>,
}

/// Accounts, each with the sats in it that no longer rest on a debt.
pub(crate) type Replaced = Vec<(String, Sats)>;

/// Which sats leave an account first.
#[derive(Clone, Copy)]
pub(crate) enum First<'a> {
    /// For spending, so that a member keeps what can be refunded.
    Unbacked,
    /// For what leaves the wallet.
    Backed,
    /// For what goes back to this operator: their own part, then what is backed.
    Own(&'a MemberId),
}

impl Parts {
    pub(crate) fn sum(&self) -> Sats {
        self.all.iter().map(|part| part.sats).sum()
    }

    /// Parts of one source become one, of their average age. So a gift of one satoshi does not
    /// send a balance to the end of the queue, and an old satoshi does not get one to its front.
    pub(super) fn add(&mut self, new: UnbackedPart) {
        let source = Source::of(&new);
        match self.all.iter_mut().find(|part| source.has(part)) {
            _ if new.sats == Sats::ZERO => {}
            None => self.all.push(new),
            Some(part) => {
                let weight = |it: &UnbackedPart| u128::from(it.sats) * u128::from(it.since_entry);
                let age = (weight(part) + weight(&new)) / u128::from(part.sats + new.sats);
                part.since_entry = u64::try_from(age).unwrap_or(u64::MAX);
                part.sats += new.sats;
            }
        }
    }

    pub(super) fn extend(&mut self, more: Self) {
        more.all.into_iter().for_each(|part| self.add(part));
    }

    /// Takes out what `wanted` says of each part, and `most` at most in all.
    pub(super) fn split(&mut self, mut most: Sats, wanted: impl Fn(&UnbackedPart) -> Sats) -> Self {
        let mut taken = Self::default();
        for part in &mut self.all {
            let sats = wanted(part).min(part.sats).min(most);
            (part.sats, most) = (part.sats - sats, most - sats);
            taken.add(UnbackedPart {
                sats,
                ..part.clone()
            });
        }
        self.all.retain(|part| part.sats > Sats::ZERO);
        taken
    }

    /// Takes out up to `most` of one operator's parts.
    pub(super) fn split_of(&mut self, operator_id: &MemberId, most: Sats) -> Self {
        self.split(most, |part| {
            if part.operator_id == operator_id {
                part.sats
            } else {
                Sats::ZERO
            }
        })
    }

    /// Takes out up to `most` of the part that has this source.
    pub(super) fn split_from(&mut self, source: &Source, most: Sats) -> Self {
        self.split(most, |part| {
            if source.has(part) {
                part.sats
            } else {
                Sats::ZERO
            }
        })
    }

    /// Takes out what goes with `sats` of a balance.
    pub(crate) fn draw(&mut self, balance: Sats, sats: Sats, first: First<'_>) -> Self {
        let backed = balance.saturating_sub(self.sum());
        let (mut taken, rest) = match first {
            First::Unbacked => (Self::default(), sats),
            First::Backed => (Self::default(), sats.saturating_sub(backed)),
            First::Own(operator_id) => {
                let own = self.split_of(operator_id, sats);
                let rest = (sats - own.sum()).saturating_sub(backed);
                (own, rest)
            }
        };
        taken.extend(self.split(rest, |part| part.sats));
        taken
    }
}

/// The unbacked parts of an account.
pub(crate) fn of(state: &dyn StateRead, account: &str) -> Parts {
    tables::read(state, &text(ACCOUNTS, account)).unwrap_or_default()
}

/// The unbacked parts that would go with `sats` of an account.
pub(crate) fn within(state: &dyn StateRead, account: &str, sats: Sats, first: First<'_>) -> Parts {
    let balance = (-books::balance_sats(state, account)).positive_part();
    of(state, account).draw(balance, sats, first)
}

/// How much of an account has reached the wallet.
pub(crate) fn backed_sats(state: &dyn StateRead, account: &str) -> Sats {
    let balance = (-books::balance_sats(state, account)).positive_part();
    balance.saturating_sub(of(state, account).sum())
}

fn by_age(part: &UnbackedPart, account: &str) -> Vec<u8> {
    [
        &Source::of(part).prefix(),
        &part.since_entry.to_be_bytes()[..],
        account.as_bytes(),
    ]
    .concat()
}

/// Changes the parts of an account, and keeps the index and the operators' sums in line.
pub(super) fn change<T>(
    scope: &mut Scope<'_>,
    account: &str,
    edit: impl FnOnce(&mut Parts) -> T,
) -> T {
    let before = of(scope, account);
    let mut now = before.clone();
    let result = edit(&mut now);
    if now == before {
        return result;
    }
    for part in before.all.iter().filter(|part| !now.all.contains(part)) {
        scope.delete(by_age(part, account));
        debts::change(scope, &part.operator_id, |debt| {
            debt.unbacked_sats -= part.sats
        });
    }
    for part in now.all.iter().filter(|part| !before.all.contains(part)) {
        scope.put_bytes(by_age(part, account), &[]);
        debts::change(scope, &part.operator_id, |debt| {
            debt.unbacked_sats += part.sats
        });
    }
    match now.all.is_empty() {
        true => scope.delete(text(ACCOUNTS, account)),
        false => scope.put(text(ACCOUNTS, account), &now),
    }
    result
}

/// Takes `sats` out of the oldest parts with a source. They are backed from now on, or rest on what
/// `instead` does. Returns the accounts that had them.
pub(super) fn replace(
    scope: &mut Scope<'_>,
    source: &Source,
    mut sats: Sats,
    instead: Option<&UnbackedPart>,
) -> Replaced {
    let mut replaced = Vec::new();
    let (prefix, mut after) = (source.prefix(), None);
    for _ in 0..BACKED_AT_ONCE_MAX {
        let oldest = (sats > Sats::ZERO).then(|| scope.scan(&prefix, after.as_deref(), 1).pop());
        let Some((key, _)) = oldest.flatten() else {
            break;
        };
        let account = String::from_utf8_lossy(&key[prefix.len() + size_of::<u64>()..]);
        let taken = change(scope, &account, |parts| {
            let sats = parts.split_from(source, sats).sum();
            if let Some(other) = instead {
                parts.add(UnbackedPart {
                    sats,
                    ..other.clone()
                });
            }
            sats
        });
        sats -= taken;
        replaced.push((account.into_owned(), taken));
        after = Some(key);
    }
    replaced
}

/// No more can rest on a debt than the operator owes. The federation stands for any excess.
pub(super) fn trim(scope: &mut Scope<'_>, operator_id: &MemberId) {
    let debt = debts::stored(scope, operator_id);
    let mut excess = debt.unbacked_sats.saturating_sub(debt.total_sats());
    for credit in [false, true] {
        let source = Source {
            operator_id: operator_id.clone(),
            credit,
        };
        for (_, sats) in replace(scope, &source, excess, None) {
            excess -= sats;
        }
    }
}
