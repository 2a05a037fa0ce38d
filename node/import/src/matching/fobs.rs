//! Finds the key fobs in a member list that have not been handed out yet.
//!
//! A fob that was handed out and then blocked stays blocked, unless an undo has blocked it.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::{
    calendar::Day,
    fob::Tap,
    v1::{Fob, FobAdd, MemberId, MembershipView, SiteId, Standing},
};
use dctrl_ui::parse::{self, Digits, FobFormat};
use thiserror::Error;

use super::undo;
use crate::members::Row;

/// As in the ledger.
const PER_MEMBER_MAX: usize = 8;

/// A fob number has letters, so the numbers without letters are probably hexadecimal too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("the fob in line {line} has letters")]
pub struct LooksHexadecimal {
    /// The line of the first such number.
    pub line: usize,
}

/// The fob numbers in one cell.
pub fn numbers(cell: &str) -> impl Iterator<Item = &str> {
    let parts = cell.split([';', '|', '\n']);
    parts.filter(|text| !text.trim_matches([' ', '-']).is_empty())
}

/// What one known fob shows about a list.
#[derive(Debug)]
pub struct Found<'a> {
    /// The likeliest format.
    pub format: FobFormat,
    /// If another format fits too: a row whose fob would tell the two apart.
    pub doubt: Option<&'a Row>,
}

/// Finds a list's format, after one of the fobs in the cell `known` was held to a reader.
/// `None` if no usual format turns it into a number that `was_read`.
pub fn find_format<'a>(
    rows: &'a [Row],
    known: &str,
    was_read: impl Fn(u128) -> bool,
) -> Option<Found<'a>> {
    let mut fitting =
        Vec::from_iter(numbers(known).flat_map(|text| FobFormat::fitting(text, &was_read)));
    let listed = || {
        rows.iter()
            .flat_map(|row| numbers(&row.fob).map(move |text| (row, text)))
    };
    fitting.sort_by_cached_key(|format| {
        listed()
            .filter(|(_, text)| format.read(text).is_err())
            .count()
    });
    let (&format, others) = fitting.split_first()?;
    let differs = |text: &str| {
        let readings = |other: &FobFormat| other.read(text).ok().zip(format.read(text).ok());
        others
            .iter()
            .filter_map(readings)
            .any(|(one, other)| one != other)
    };
    let doubt = listed().find(|(_, text)| differs(text)).map(|(row, _)| row);
    Some(Found { format, doubt })
}

/// The fobs of a member list.
#[derive(Debug, Default)]
pub struct Fobs {
    site_id: SiteId,
    by_line: BTreeMap<usize, Vec<Vec<u8>>>,
    /// The owner of each fob that the site has handed out, and whether it is blocked.
    owners: BTreeMap<Vec<u8>, (MemberId, bool)>,
    /// How many fobs that work each member has.
    counts: BTreeMap<MemberId, usize>,
}

impl Fobs {
    /// Reads the fob numbers of current members, and turns them into ids as a reader does:
    /// with `tap`. An invalid number becomes a fault of its row.
    ///
    /// # Errors
    /// The numbers seem to be hexadecimal, but `digits` says that they are not.
    pub fn read(
        rows: &mut [Row],
        site_id: &SiteId,
        tap: impl Fn(u128) -> Tap,
        digits: Digits,
        today: Day,
    ) -> Result<Self, LooksHexadecimal> {
        let mut fobs = Self {
            site_id: site_id.to_owned(),
            ..Self::default()
        };
        for row in rows.iter_mut().filter(|row| !row.is_gone(today)) {
            for text in numbers(&row.fob) {
                match parse::fob(text, digits) {
                    Ok(number) => fobs
                        .by_line
                        .entry(row.line)
                        .or_default()
                        .push(tap(number).id()),
                    Err(_)
                        if text.contains(char::is_alphabetic)
                            && parse::fob(text, Digits::Hex).is_ok() =>
                    {
                        return Err(LooksHexadecimal { line: row.line });
                    }
                    Err(why) => row.faults.push(why),
                }
            }
        }
        Ok(fobs)
    }

    /// Takes note of the fobs that the site has handed out already.
    #[must_use]
    pub fn with_issued(mut self, issued: Vec<Fob>, present: &[MembershipView]) -> Self {
        let all = present.iter().filter_map(|view| view.membership.as_ref());
        let struck = all.filter(|one| one.standing() == Standing::Left && one.joined_on.is_empty());
        let struck = BTreeSet::from_iter(struck.map(|one| &one.member_id));
        let freed = BTreeSet::from_iter(present.iter().flat_map(undo::freed_fobs));
        for fob in issued {
            let is_undone =
                struck.contains(&fob.member_id) || freed.contains(&hex::encode(&fob.id));
            *self.counts.entry(fob.member_id.clone()).or_default() += usize::from(!fob.revoked);
            if !(fob.revoked && is_undone) {
                self.owners.insert(fob.id, (fob.member_id, fob.revoked));
            }
        }
        self
    }

    /// The actions that hand out a row's new fobs: all of them, or none and the reason.
    pub(super) fn take(
        &mut self,
        line: usize,
        member_id: &MemberId,
        remarks: &mut Vec<String>,
    ) -> Result<Vec<FobAdd>, String> {
        let mut new = BTreeSet::new();
        for fob_id in self.by_line.remove(&line).unwrap_or_default() {
            match self.owners.get(&fob_id) {
                Some((owner, _)) if owner != member_id => {
                    return Err(t!("fobs-fob-was-given", owner = owner));
                }
                Some((_, true)) => remarks.push(t!("fobs-stays-blocked")),
                Some(_) => {}
                None => drop(new.insert(fob_id)),
            }
        }
        let count = self.counts.entry(member_id.clone()).or_default();
        if !new.is_empty() && *count + new.len() > PER_MEMBER_MAX {
            return Err(t!("fobs-too-many", most = PER_MEMBER_MAX));
        }
        *count += new.len();
        let add = |fob_id: Vec<u8>| {
            remarks.push(t!("fobs-new-fob"));
            self.owners
                .insert(fob_id.clone(), (member_id.clone(), false));
            FobAdd {
                site_id: self.site_id.clone(),
                member_id: member_id.clone(),
                fob_id,
                label: String::new(),
            }
        };
        Ok(new.into_iter().map(add).collect())
    }
}
