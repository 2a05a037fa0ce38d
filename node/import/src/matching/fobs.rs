//! Finds the key fobs in a member list that have not been handed out yet.
//!
//! A fob that was handed out and then blocked stays blocked.

use std::collections::{BTreeMap, VecDeque};

use dctrl_proto::{
    calendar::Day,
    fob::Tap,
    v1::{Fob, FobAdd, MemberId, SiteId},
};
use dctrl_ui::parse::{self, Digits};
use thiserror::Error;

use super::{Effect, Outcome};
use crate::members::Row;

/// A fob number has letters, so the numbers without letters are probably hexadecimal too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("the fob in line {line} has letters")]
pub struct LooksHexadecimal {
    /// The line of the first such number.
    pub line: usize,
}

/// The fobs of a member list.
#[derive(Debug, Default)]
pub struct Fobs {
    site_id: SiteId,
    by_line: BTreeMap<usize, VecDeque<Vec<u8>>>,
    /// The owner of each fob that the site has handed out.
    owners: BTreeMap<Vec<u8>, MemberId>,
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
        for row in rows
            .iter_mut()
            .filter(|row| !row.has_left && row.left_on.is_none_or(|day| day >= today.0))
        {
            for text in row
                .fob
                .split([';', '|', '\n'])
                .filter(|text| !text.trim_matches([' ', '-']).is_empty())
            {
                match parse::fob(text, digits) {
                    Ok(number) => fobs
                        .by_line
                        .entry(row.line)
                        .or_default()
                        .push_back(tap(number).id()),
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
    pub fn with_issued(mut self, issued: Vec<Fob>) -> Self {
        self.owners = issued
            .into_iter()
            .map(|fob| (fob.id, fob.member_id))
            .collect();
        self
    }

    /// Returns the action that hands out a row's next new fob, and adds it to the row's `outcome`.
    ///
    /// Call it until it returns `None`. It does so early if the row has failed or has no member.
    pub fn next_action(&mut self, outcome: &mut Outcome) -> Option<FobAdd> {
        while outcome.effect != Effect::Cannot && !outcome.member_id.is_empty() {
            let fob_id = self.by_line.get_mut(&outcome.line)?.pop_front()?;
            if let Some(owner) = self.owners.get(&fob_id) {
                if *owner != outcome.member_id {
                    outcome.effect = Effect::Cannot;
                    outcome.add_remark(&t!("fobs-but-fob-was-given", owner = owner));
                }
                continue;
            }
            if outcome.effect == Effect::Nothing {
                outcome.effect = Effect::Change;
            }
            outcome.add_remark(&t!("fobs-new-fob"));
            self.owners
                .insert(fob_id.clone(), outcome.member_id.clone());
            return Some(FobAdd {
                site_id: self.site_id.clone(),
                member_id: outcome.member_id.clone(),
                fob_id,
                label: String::new(),
            });
        }
        None
    }
}
