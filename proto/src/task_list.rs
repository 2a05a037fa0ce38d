//! Queries on a task's record, and a device's copy of a task list.

use std::collections::BTreeMap;

use crate::calendar::Day;
use crate::v1::{
    GetPromisesRequest, Promise, PromiseChanges, PromiseConflict, PromiseEdit, PromiseFields,
    PromiseKind, PromiseState, Sats,
};

/// In so long a reward grows by `month_sats`.
const MONTH_MS: u128 = 30 * 24 * 60 * 60 * 1000;

/// A field that has one value, and can be in conflict.
#[derive(Debug)]
pub struct Field {
    /// As in `PromiseFields`.
    pub name: &'static str,
    /// Whether the field is part of the commitment, so that not everybody may change it.
    pub binds: bool,
    /// Copies this field from the second argument to the first.
    pub copy: fn(&mut PromiseFields, &PromiseFields),
}

macro_rules! fields {
    ($($name:ident $binds:literal),*) => {
        [$(Field {
            name: stringify!($name),
            binds: $binds,
            copy: |to, from| to.$name.clone_from(&from.$name),
        }),*]
    };
}

/// All fields except the tags.
pub static FIELDS: [Field; 8] = fields!(
    title true, notes false, due_on true, repeat true, remind_days false, sats true,
    month_sats true, cap_sats true
);

impl Field {
    /// A copy of `from` in which only this field is set.
    #[must_use]
    pub fn only(&self, from: &PromiseFields) -> PromiseFields {
        let mut only = PromiseFields::default();
        (self.copy)(&mut only, from);
        only
    }
}

/// The interval at which a task repeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repeat {
    /// A number of days.
    Days(u16),
    /// A number of calendar months.
    Months(u16),
}

impl Repeat {
    /// Parses `P3D`, `P2W`, `P1M` or `P1Y`, up to ten years.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let digits = text.strip_prefix('P')?.strip_suffix(['D', 'W', 'M', 'Y'])?;
        let count: u16 = digits
            .parse()
            .ok()
            .filter(|_| !digits.starts_with(['+', '0']))?;
        let repeat = match text.chars().next_back()? {
            'D' => Self::Days(count),
            'W' => Self::Days(count.checked_mul(7)?),
            'M' => Self::Months(count),
            _ => Self::Months(count.checked_mul(12)?),
        };
        matches!(repeat, Self::Days(..=3653) | Self::Months(..=120)).then_some(repeat)
    }

    /// The first repetition of `anchor` after `day`.
    #[must_use]
    pub fn after(self, anchor: Day, day: Day) -> Day {
        let passed = anchor.until(day).max(0);
        match self {
            Self::Days(days) => anchor.plus((passed / i64::from(days) + 1) * i64::from(days)),
            Self::Months(months) => {
                let least = passed / 31 / i64::from(months);
                let mut all = (least.max(1)..least + 2_000)
                    .map(|times| anchor.plus_months(times * i64::from(months)));
                all.find(|one| *one > day).unwrap_or(day)
            }
        }
    }
}

impl PromiseFields {
    /// Whether a chore with these fields can cost the budget something.
    #[must_use]
    pub fn pays(&self) -> bool {
        self.sats > Sats::ZERO || self.month_sats > Sats::ZERO
    }
}

impl Promise {
    /// Its fields.
    #[must_use]
    pub fn says(&self) -> &PromiseFields {
        static NONE: std::sync::LazyLock<PromiseFields> =
            std::sync::LazyLock::new(Default::default);
        self.fields.as_ref().unwrap_or(&NONE)
    }

    /// Whether it is in the trash, or gone.
    #[must_use]
    pub fn is_trashed(&self) -> bool {
        self.kept_until_ms != 0
    }

    /// Whether somebody has still to do or confirm it.
    #[must_use]
    pub fn is_open(&self) -> bool {
        !self.is_trashed() && matches!(self.state(), PromiseState::Pending | PromiseState::Done)
    }

    /// The reward if the task is completed at this time.
    #[must_use]
    pub fn worth_sats(&self, time_ms: u64) -> Sats {
        let fields = self.says();
        match self.kind() {
            PromiseKind::Chore if self.by_id.is_empty() => {
                let waited = u128::from(time_ms.saturating_sub(self.round_since_ms));
                let grown = u64::try_from(u128::from(fields.month_sats) * waited / MONTH_MS);
                let sats = fields.sats.saturating_add(grown.map_or(Sats::MAX, Sats));
                if fields.cap_sats == Sats::ZERO {
                    sats
                } else {
                    sats.min(fields.cap_sats)
                }
            }
            PromiseKind::Chore => self.reward_sats,
            _ => fields.sats,
        }
    }

    /// The edit that resolves a conflict, with either the requested value or the current one.
    #[must_use]
    pub fn settle(&self, conflict: &PromiseConflict, as_wanted: bool) -> PromiseEdit {
        let field = FIELDS.iter().find(|field| field.name == conflict.field);
        let (there, wanted) = (
            field.map(|field| field.only(self.says())),
            conflict.wanted.clone(),
        );
        let (before, after) = if as_wanted {
            (there, wanted)
        } else {
            (wanted, there)
        };
        PromiseEdit {
            list_id: self.list_id.clone(),
            promise_id: self.id.clone(),
            before,
            after,
            written_at_ms: 0,
        }
    }
}

/// A device's copy of one task list.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Replica {
    /// The tasks by id, including those in the trash.
    pub promises: BTreeMap<String, Promise>,
    /// The last answer, without its tasks.
    pub last: PromiseChanges,
}

impl Replica {
    /// The request for the next changes.
    #[must_use]
    pub fn question(&self, list_id: &str) -> GetPromisesRequest {
        GetPromisesRequest {
            list_id: list_id.to_owned(),
            cursor: self.last.cursor.clone(),
            limit: 0,
        }
    }

    /// Applies a response, and returns whether to ask again immediately.
    pub fn hear(&mut self, mut changes: PromiseChanges) -> bool {
        if changes.anew {
            self.promises.clear();
        }
        for promise in std::mem::take(&mut changes.promises) {
            match promise.state() {
                PromiseState::Gone => self.promises.remove(&promise.id),
                _ => self.promises.insert(promise.id.clone(), promise),
            };
        }
        self.last = changes;
        self.last.more
    }

    /// The tasks by due date, followed by those without one, sorted by title.
    #[must_use]
    pub fn by_urgency(&self) -> Vec<&Promise> {
        let mut all: Vec<&Promise> = self.promises.values().collect();
        all.sort_by_key(|one| {
            (
                one.says().due_on.is_empty(),
                &one.says().due_on,
                &one.says().title,
            )
        });
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_repetition_keeps_its_day_and_skips_what_has_passed() {
        for (repeat, anchor, behind, next) in [
            ("P1M", "2027-01-31", "2027-01-31", "2027-02-28"),
            ("P1M", "2027-01-31", "2027-02-28", "2027-03-31"),
            ("P1M", "2027-01-31", "2047-02-28", "2047-03-31"),
            ("P1Y", "2028-02-29", "2031-03-01", "2032-02-29"),
            ("P2W", "2027-01-04", "2027-03-01", "2027-03-15"),
            ("P3D", "2027-01-04", "2027-01-04", "2027-01-07"),
        ] {
            let [anchor, behind] = [anchor, behind].map(|day| Day::parse(day).unwrap());
            assert_eq!(
                Repeat::parse(repeat)
                    .unwrap()
                    .after(anchor, behind)
                    .to_string(),
                next
            );
        }
        for text in [
            "", "P", "PD", "P0D", "P01D", "P+1D", "1D", "P1H", "P11Y", "P65535W", "P1Ü",
        ] {
            assert_eq!(Repeat::parse(text), None, "{text}");
        }
    }
}
