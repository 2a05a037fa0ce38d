//! Matches the rows of a member list to existing members, and plans the changes.
//!
//! An empty cell never changes anything.

mod households;
mod ids;
mod report;
mod terms;

pub use ids::{can_be_enrolled, unknown_ids};

use std::collections::BTreeSet;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    AccountOpen, Club, FobAdd, MemberId, Membership, MembershipSet, MembershipView,
    PersonalDetails, Refusal,
};
use dctrl_ui::{format::date, terminal::safe::shortened, text};

use super::directory::{Directory, Entry};
use super::{Effect, Outcome, balances::Balances, details, fobs::Fobs, name_key, undo::Before};
use crate::members::Row;
use crate::words::{joined, key, shown};

/// How much of a name an outcome repeats.
const NAME_CHARS_MAX: usize = 100;

/// The settings that apply to all rows of a list.
#[derive(Debug)]
pub struct Importer<'c> {
    /// The club that the list is imported into.
    pub club: &'c Club,
    /// Today in the club's time zone.
    pub today: Day,
    /// The plan for new members whose row names none.
    pub plan: Option<String>,
    /// The first day to bill for rows that do not say what has been paid. The default is the start of
    /// each plan's next period.
    pub billed_from: Option<String>,
    /// The default is the start of the current period instead.
    pub is_unpaid: bool,
    /// The current time, which identifies the import.
    pub import_ms: u64,
}

/// What the caller has found out besides the members.
#[derive(Debug, Default)]
pub struct Extras {
    /// The fobs of the list.
    pub fobs: Fobs,
    /// Its opening balances.
    pub balances: Balances,
    /// Those of the [`unknown_ids`] that [`can_be_enrolled`].
    pub free_ids: BTreeSet<MemberId>,
}

/// The actions of one row, in the order in which to submit them.
#[derive(Debug, Default)]
pub struct Actions {
    /// Adds or changes the member.
    pub member: Option<PlannedAction>,
    /// Gives out fobs.
    pub fobs: Vec<FobAdd>,
    /// Books the opening balance.
    pub balance: Option<AccountOpen>,
}

/// The action that imports one row.
#[derive(Debug)]
pub struct PlannedAction {
    /// The action, still without personal data.
    pub set: MembershipSet,
    /// New personal data, which the caller encrypts and puts into the action.
    pub details: Option<PersonalDetails>,
}

/// Why a row changes nothing.
pub(super) type Skipped = (Effect, String);

/// Whether another member pays. Lists often name the head of a family as their own payer.
fn has_payer(row: &Row) -> bool {
    let payer = name_key(&row.payer);
    !payer.is_empty()
        && [&row.id, &row.number, &row.name]
            .iter()
            .all(|own| name_key(own) != payer)
}

/// Lists the reasons to reject a row whose cells are all valid.
fn conflicts(
    directory: &Directory,
    was: &Membership,
    has_id: bool,
    name: &str,
    joined_on: &str,
) -> Vec<String> {
    let mut faults = Vec::new();
    if !has_id
        && was.member_id.is_empty()
        && !joined_on.is_empty()
        && directory.erased.contains(joined_on)
    {
        faults.push(t!("members-somebody-who-joined-on"));
    }
    if !has_id && was.member_id.is_empty() && name.is_empty() {
        faults.push(t!("members-there-is-no-name"));
    }
    if !was.joined_on.is_empty() && !joined_on.is_empty() && was.joined_on != joined_on {
        faults.push(t!(
            "members-they-joined-on-and",
            day = date::day(&was.joined_on)
        ));
    }
    if was.member_id.is_empty() && directory.count() >= Club::LISTED_MAX as usize {
        faults.push(t!("members-club-lists-people-at", most = Club::LISTED_MAX));
    }
    faults
}

/// Why the ledger would refuse a membership, with the field that is at fault.
fn with_field(refusal: &Refusal) -> String {
    let mut fields = dctrl_proto::field::of("MembershipSet").iter();
    let field = fields.find(|field| field.path == refusal.field);
    let label = field.map_or_else(|| refusal.field.clone(), text::label);
    format!("{label}: {}", text::refusal(refusal))
}

/// What to do about a day of leaving that lies ahead, which an import cannot record.
fn notice(row: &Row, id: &MemberId, was: &Membership) -> Option<String> {
    let last = row.left_on?.to_string();
    let day = date::day(&last);
    if was.last_on.is_empty() {
        let command = format!("dctrl members end {id}");
        return Some(t!(
            "members-give-notice-before",
            day = day,
            command = command
        ));
    }
    let recorded = date::day(&was.last_on);
    (was.last_on != last).then(|| {
        t!(
            "members-leaves-on-other-day",
            day = day,
            recorded = recorded
        )
    })
}

/// Warns if the old system has collected dues for days that are billed here.
fn paid_twice(row: &Row, was: &Membership) -> Option<String> {
    let (unpaid, billed) = (Day(row.unpaid_from?), Day::parse(&was.billed_from)?);
    let [until, from] = [unpaid.plus(-1), billed].map(|day| date::day(&day.to_string()));
    (unpaid > billed && was.standing().runs() && was.payer_id().is_empty())
        .then(|| t!("move-in-paid-twice", until = until, from = from))
}

/// Writes into the new details what an undo needs. Returns a remark if there is no room for it.
fn remember(before: &Entry, now: &mut PersonalDetails, actions: &Actions) -> Option<String> {
    let mut kept = Before {
        terms: before.membership.terms.clone(),
        ..Before::default()
    };
    if before.line.is_some() {
        kept = serde_json::from_str(&before.details.before_import).unwrap_or(kept);
    } else if kept.terms.is_some() {
        let replaced = details::replaced(now, &before.details);
        kept.details = replaced
            .map(|(name, old)| (name.into(), old.into()))
            .collect();
        let earlier = now
            .values
            .iter()
            .map(|it| (it, before.details.value(&it.field_id)));
        kept.values = earlier
            .filter(|(it, old)| it.value != *old)
            .map(|(it, old)| (it.field_id.clone(), old.to_owned()))
            .collect();
    }
    kept.fobs
        .extend(actions.fobs.iter().map(|add| hex::encode(&add.fob_id)));
    if let Some(open) = &actions.balance {
        kept.balance = open.amount.cast_signed() * if open.owes { -1 } else { 1 };
    }
    now.before_import = kept.json();
    if details::fit(now) {
        return None;
    }
    now.before_import.clear();
    Some(t!("members-cannot-be-undone"))
}

impl Importer<'_> {
    /// Plans every row, given the members who are `present` already.
    ///
    /// The results are in the order in which to submit them: payers come before those they pay for.
    #[must_use]
    pub fn plan(
        &self,
        rows: &[Row],
        present: &[MembershipView],
        mut extras: Extras,
    ) -> Vec<(Outcome, Actions)> {
        let mut directory = Directory::of(present);
        directory.expect(rows);
        let is_new = |row: &Row| matches!(directory.find("", &details::of(row)), Ok(None));
        let mut rows = households::with_payers(rows, self.today, is_new);
        rows.sort_by_cached_key(|row| has_payer(row));
        let plan_row = |row: &Row| {
            let mut id = MemberId::NONE;
            let planned = self.plan_row(row, &mut directory, &mut extras, &mut id);
            let (effect, reason, actions) = planned.unwrap_or_else(|(effect, why)| {
                let balance = extras.balances.skipped(row.line);
                let balance = balance
                    .filter(|_| effect == Effect::Nothing)
                    .unwrap_or_default();
                (effect, joined([&*why, &balance], "; "), Actions::default())
            });
            let name = shortened(&row.name, NAME_CHARS_MAX);
            (Outcome::new(row.line, effect, id, &name, reason), actions)
        };
        rows.iter().map(AsRef::as_ref).map(plan_row).collect()
    }

    fn plan_row(
        &self,
        row: &Row,
        directory: &mut Directory,
        extras: &mut Extras,
        id: &mut MemberId,
    ) -> Result<(Effect, String, Actions), Skipped> {
        let (said, named, before) = self.identify(row, directory, extras)?;
        id.clone_from(&before.membership.member_id);
        self.require_member(row, &before)?;
        let mut remarks = row.remarks.clone();
        let mut now = details::merged(&said, &before.details, &mut remarks);
        now.remember_address(&before.details, self.import_ms);
        let set = self.wanted(row, &named, directory, (&before, &now), &mut remarks)?;
        let changed = report::changes(self.club, directory, &before, &now, set.terms.as_ref());
        if row.is_account && now.name != row.name {
            remarks.push(t!("move-in-account-of", name = now.name));
        }
        if let Some(line) = before.line.filter(|_| !changed.is_empty()) {
            let why = t!(
                "members-line-is-same-person",
                line = line,
                changed = changed
            );
            return Err((Effect::Cannot, why));
        }
        let fobs = extras.fobs.take(row.line, &set.member_id, &mut remarks);
        let mut actions = Actions {
            fobs: fobs.map_err(|why| (Effect::Cannot, why))?,
            balance: extras.balances.take(row.line, &set.member_id, &mut remarks),
            member: None,
        };
        id.clone_from(&set.member_id);
        let notice =
            notice(row, id, &before.membership).or_else(|| paid_twice(row, &before.membership));
        let is_idle = changed.is_empty() && actions.fobs.is_empty() && actions.balance.is_none();
        let mut entry = Entry::of(&before.membership, set.terms.clone());
        entry.membership.member_id.clone_from(id);
        let (effect, start) = match before.line {
            Some(line) if is_idle => (
                Effect::Nothing,
                t!("members-duplicate-of-line", line = line),
            ),
            _ if is_idle && notice.is_some() => (Effect::Unclear, String::new()),
            _ if is_idle => (Effect::Nothing, t!("members-up-to-date")),
            _ if before.membership.standing().runs() => (Effect::Change, changed.clone()),
            _ => {
                entry.membership.joined_on.clone_from(&set.joined_on);
                let terms = report::terms(self.club, directory, set.terms.as_ref());
                let day = date::day(&set.billed_from);
                (Effect::Add, t!("members-from", terms = terms, day = day))
            }
        };
        if !is_idle {
            remarks.extend(remember(&before, &mut now, &actions));
        }
        (entry.details, entry.line) = (now.clone(), before.line.or(Some(row.line)));
        directory.add(entry);
        if !changed.is_empty() || !is_idle {
            let details = Some(now);
            actions.member = Some(PlannedAction { set, details });
        }
        let all = [&start].into_iter().chain(&notice).chain(&remarks);
        Ok((effect, joined(all.map(String::as_str), "; "), actions))
    }

    /// What the row says, the id that it names, and the person as they are now.
    fn identify(
        &self,
        row: &Row,
        directory: &Directory,
        extras: &Extras,
    ) -> Result<(PersonalDetails, String, Entry), Skipped> {
        if row.is_account {
            match directory.holder(row)? {
                Some(entry) => {
                    return Ok((PersonalDetails::default(), String::new(), entry.clone()));
                }
                // Somebody whose nickname is not recognised would otherwise be billed a second time.
                None if self.plan.is_none() => {
                    return Err((
                        Effect::Unclear,
                        t!("move-in-account-unknown", option = "--plan"),
                    ));
                }
                None => {}
            }
        }
        let (mut said, mut named) = (details::of(row), row.id.to_lowercase());
        // Our own export has the ids as numbers once columns are deleted from it.
        if named.is_empty() && said.number.contains('-') && directory.has(&said.number) {
            named = std::mem::take(&mut said.number);
        }
        if !named.is_empty() && !directory.has(&named) && !extras.free_ids.contains(&*named) {
            if row.is_gone(self.today) {
                return Err((Effect::Nothing, t!("members-has-left")));
            }
            let option = "--column id=";
            let why = t!("members-id-is-foreign", id = shown(&named), option = option);
            return Err((Effect::Unclear, why));
        }
        let mut before = directory.find(&named, &said)?.cloned().unwrap_or_default();
        if before.is_struck() {
            (before.membership.terms, before.details) = Default::default();
        }
        Ok((said, named, before))
    }

    /// Skips former members and doubtful ones. An import neither ends a membership nor revives one.
    fn require_member(&self, row: &Row, before: &Entry) -> Result<(), Skipped> {
        let (it, has_left) = (&before.membership, row.is_gone(self.today));
        let unclear = |status: &str, option: &str| {
            let why = t!(
                "members-status-is-unclear",
                status = shown(status),
                option = option
            );
            Err((Effect::Unclear, why))
        };
        let status = key(&row.unclear_status);
        let is_plan = || self.club.plans.iter().any(|plan| key(&plan.name) == status);
        if has_left && it.standing().runs() && before.line.is_none() && it.last_on.is_empty() {
            let command = format!("dctrl members end {}", it.member_id);
            Err((
                Effect::Unclear,
                t!("members-has-left-according-to", command = command),
            ))
        } else if has_left {
            Err((Effect::Nothing, t!("members-has-left")))
        } else if !it.member_id.is_empty() && !it.standing().runs() && !before.is_struck() {
            let status = text::name_of("status", &it.standing().word());
            Err((
                Effect::Nothing,
                t!("members-import-does-not-take", status = status),
            ))
        } else if !row.unclear_status.is_empty()
            && status != key(&it.standing().word())
            && !is_plan()
        {
            unclear(&row.unclear_status, "--column standing=")
        } else if row.lacks_subscription && self.plan.is_none() && !it.standing().runs() {
            Err((
                Effect::Unclear,
                t!("move-in-no-subscription", option = "--plan"),
            ))
        } else if !row.warning.is_empty() && row.left_on.is_none() {
            unclear(&row.warning, "--column ended=")
        } else {
            Ok(())
        }
    }

    /// The membership that the row asks for, or everything that is wrong with it.
    fn wanted(
        &self,
        row: &Row,
        named: &str,
        directory: &Directory,
        (before, now): (&Entry, &PersonalDetails),
        remarks: &mut Vec<String>,
    ) -> Result<MembershipSet, Skipped> {
        let (was, mut faults) = (&before.membership, row.faults.clone());
        faults.extend(now.check().err().map(|refusal| text::refusal(&refusal)));
        faults.extend((!details::fit(now)).then(|| t!("members-details-are-too-long")));
        let terms = self
            .terms(row, directory, was)
            .map_err(|why| faults.push(why))
            .ok();
        let mut joined_on = row.joined_on.map(|day| day.to_string()).unwrap_or_default();
        if !row.joined_within.is_empty() && was.joined_on.starts_with(&row.joined_within) {
            joined_on.clone_from(&was.joined_on);
        }
        let id = [&*was.member_id, named]
            .into_iter()
            .find(|id| !id.is_empty());
        faults.extend(conflicts(
            directory,
            was,
            !named.is_empty(),
            &now.name,
            &joined_on,
        ));
        let mut set = MembershipSet {
            only_new: id.is_none(),
            member_id: id.map_or_else(|| directory.fresh_id(&self.club.site_id), MemberId::from),
            site_id: self.club.site_id.clone(),
            adjusts_household: has_payer(row),
            terms,
            joined_on,
            import_ms: self.import_ms,
            ..MembershipSet::default()
        };
        if !was.standing().runs() {
            faults.extend(self.begin(row, (directory, was), &mut set, remarks).err());
        }
        if let Some(terms) = &set.terms {
            let checked = dctrl_ledger::query::check_membership(&set);
            faults.extend(checked.err().map(|refusal| with_field(&refusal)));
            if set.terms != was.terms || now.fields() != before.details.fields() {
                faults.extend(
                    directory
                        .require_terms(self.club, &set.member_id, terms)
                        .err(),
                );
            }
        }
        if faults.is_empty() {
            Ok(set)
        } else {
            Err((
                Effect::Cannot,
                joined(faults.iter().map(|it| it.trim_end_matches('.')), "; "),
            ))
        }
    }
}
