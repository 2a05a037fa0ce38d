//! Matches the rows of a member list to existing members, and plans the changes.
//!
//! An empty cell never changes anything.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Club, MemberId, Membership, MembershipSet, MembershipTerms, MembershipView, PersonalDetails,
    Refusal, Standing,
};
use dctrl_ui::{features::dues, format::date, text};

use super::{
    Effect, Outcome,
    directory::{Directory, Entry},
    name_key,
};
use crate::{folded, members::Row};

/// The settings that apply to all rows of a list.
#[derive(Debug)]
pub struct Importer<'c> {
    /// The club that the list is imported into.
    pub club: &'c Club,
    /// Today in the club's time zone.
    pub today: Day,
    /// The plan for new members whose row names none.
    pub plan: Option<String>,
    /// The first day to bill. The default is the start of each plan's next period.
    pub billed_from: Option<String>,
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
type Skipped = (Effect, String);

fn details(row: &Row, before: &PersonalDetails) -> PersonalDetails {
    let newer = |cell: &String, before: &String| {
        if cell.is_empty() {
            before.clone()
        } else {
            cell.clone()
        }
    };
    let details = PersonalDetails {
        name: newer(&row.name, &before.name),
        mail: newer(&row.mail, &before.mail),
        phone: newer(&row.phone, &before.phone),
        address: newer(&row.address, &before.address),
        born_on: row
            .born_on
            .map_or_else(|| before.born_on.clone(), |day| day.to_string()),
        iban: newer(&row.iban, &before.iban),
        number: newer(&row.number, &before.number),
        notes: newer(&row.notes, &before.notes),
        ..before.clone()
    };
    details.tidied()
}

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
    if !has_id && !joined_on.is_empty() && directory.erased.contains(joined_on) {
        faults.push(t!("members-somebody-who-joined-on"));
    }
    if !has_id && name.is_empty() {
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

impl Importer<'_> {
    /// Plans every row, given the members who are `present` already.
    ///
    /// The results are in the order in which to submit them: payers come before those they pay for.
    #[must_use]
    pub fn plan(
        &self,
        rows: &[Row],
        present: &[MembershipView],
    ) -> Vec<(Outcome, Option<PlannedAction>)> {
        let mut directory = Directory::default();
        for view in present.iter().cloned() {
            directory.add(Entry {
                membership: view.membership.unwrap_or_default(),
                details: view.details.unwrap_or_default(),
                line: None,
            });
        }
        let mut rows: Vec<&Row> = rows.iter().collect();
        rows.sort_by_cached_key(|row| has_payer(row));
        let plan_row = |row: &Row| {
            let mut member_id = MemberId::NONE;
            let (effect, description, action) =
                match self.plan_row(row, &mut directory, &mut member_id) {
                    Ok((effect, description, action)) => (effect, description, Some(action)),
                    Err((effect, why)) => (effect, why, None),
                };
            let reason = description.clone();
            let description = if row.name.is_empty() {
                description
            } else {
                format!("{}: {description}", row.name)
            };
            (
                Outcome {
                    line: row.line,
                    effect,
                    member_id,
                    description,
                    reason,
                },
                action,
            )
        };
        rows.into_iter().map(plan_row).collect()
    }

    fn plan_row(
        &self,
        row: &Row,
        directory: &mut Directory,
        id: &mut MemberId,
    ) -> Result<(Effect, String, PlannedAction), Skipped> {
        let found = directory
            .find(
                &row.id.to_lowercase(),
                &details(row, &PersonalDetails::default()),
            )
            .map_err(|why| (Effect::Cannot, why))?;
        let (is_new, before) = (found.is_none(), found.cloned().unwrap_or_default());
        id.clone_from(&before.membership.member_id);
        self.require_running(row, &before)?;
        let (set, now) = self.wanted(row, directory, &before)?;
        id.clone_from(&set.member_id);
        let differ = now
            .fields()
            .into_iter()
            .zip(before.details.fields())
            .filter(|(now, before)| now != before);
        let changed: Vec<String> = differ
            .map(|((name, _), _)| text::name_of("column", name))
            .chain((set.terms != before.membership.terms).then(|| t!("partner-terms")))
            .collect();
        let changed = changed.join(", ");
        match before.line {
            Some(line) if changed.is_empty() => {
                return Err((
                    Effect::Nothing,
                    t!("members-duplicate-of-line", line = line),
                ));
            }
            Some(line) => {
                return Err((
                    Effect::Cannot,
                    t!(
                        "members-line-is-same-person",
                        line = line,
                        changed = changed
                    ),
                ));
            }
            None => {}
        }
        let membership = Membership {
            member_id: id.clone(),
            terms: set.terms.clone(),
            standing: Standing::Active.into(),
            ..before.membership
        };
        let (effect, description) = match is_new {
            true => (
                Effect::Add,
                self.describe_new(row, &membership, &set.billed_from),
            ),
            false => (Effect::Change, changed.clone()),
        };
        directory.add(Entry {
            membership,
            details: now.clone(),
            line: Some(row.line),
        });
        if changed.is_empty() {
            return Err((Effect::Nothing, t!("members-up-to-date")));
        }
        let details = (now != before.details).then_some(now);
        Ok((effect, description, PlannedAction { set, details }))
    }

    /// A new member's terms, and when they start and end.
    fn describe_new(&self, row: &Row, membership: &Membership, billed_from: &str) -> String {
        let start = t!(
            "members-from",
            terms = dues::terms(self.club, membership),
            day = date::day(billed_from)
        );
        let Some(last) = row.left_on else {
            return start;
        };
        let end = t!(
            "members-give-notice-before",
            day = date::day(&last.to_string())
        );
        format!("{start}; {end}")
    }

    /// Skips former members. An import neither ends a membership nor revives one.
    fn require_running(&self, row: &Row, before: &Entry) -> Result<(), Skipped> {
        let (it, has_left) = (
            &before.membership,
            row.left_on
                .map_or(row.has_left, |day| Day(day) < self.today),
        );
        if has_left && it.standing().runs() && before.line.is_none() && it.last_on.is_empty() {
            Err((Effect::Unclear, t!("members-has-left-according-to")))
        } else if has_left {
            Err((Effect::Nothing, t!("members-has-left")))
        } else if !it.member_id.is_empty() && !it.standing().runs() {
            Err((
                Effect::Nothing,
                t!(
                    "members-import-does-not-take",
                    status = text::name_of("status", &it.standing().word())
                ),
            ))
        } else {
            Ok(())
        }
    }

    /// The membership and personal data that the row asks for, or everything that is wrong with it.
    fn wanted(
        &self,
        row: &Row,
        directory: &Directory,
        before: &Entry,
    ) -> Result<(MembershipSet, PersonalDetails), Skipped> {
        let (now, was, mut faults) = (
            details(row, &before.details),
            &before.membership,
            row.faults.clone(),
        );
        faults.extend(now.check().err().map(|refusal| text::refusal(&refusal)));
        let terms = self
            .terms(row, directory, was)
            .map_err(|why| faults.push(why))
            .ok();
        let plan = terms
            .as_ref()
            .and_then(|terms| self.club.plan(&terms.plan_id));
        let next = plan.map_or(self.today.first(1), |plan| plan.period(self.today).end);
        let named = [was.member_id.clone(), row.id.to_lowercase().into()]
            .into_iter()
            .find(|id| !id.is_empty());
        let joined_on = row.joined_on.map(|day| day.to_string()).unwrap_or_default();
        faults.extend(conflicts(
            directory,
            was,
            named.is_some(),
            &now.name,
            &joined_on,
        ));
        let set = MembershipSet {
            only_new: named.is_none(),
            member_id: named.unwrap_or_else(|| directory.fresh_id(&self.club.site_id)),
            site_id: self.club.site_id.clone(),
            billed_from: self
                .billed_from
                .clone()
                .unwrap_or_else(|| next.to_string())
                .max(joined_on.clone()),
            terms,
            joined_on,
            ..MembershipSet::default()
        };
        if set.terms.is_some() {
            faults.extend(
                dctrl_ledger::query::check_membership(&set)
                    .err()
                    .map(|refusal| with_field(&refusal)),
            );
        }
        if faults.is_empty() {
            Ok((set, now))
        } else {
            Err((Effect::Cannot, faults.join(" ")))
        }
    }

    fn terms(
        &self,
        row: &Row,
        directory: &Directory,
        before: &Membership,
    ) -> Result<MembershipTerms, String> {
        let (mut terms, plans) = (before.terms.clone().unwrap_or_default(), &self.club.plans);
        terms.reduction_percent = row.reduction_percent.unwrap_or(terms.reduction_percent);
        if !row.groups.is_empty() && row.groups != terms.groups {
            terms.groups = super::group_ids(&row.groups);
        }
        if has_payer(row) {
            let payer = directory
                .named(&row.payer)
                .map(|member| &member.membership)
                .filter(|member| member.standing().runs() && member.payer_id().is_empty());
            let payer = payer.ok_or_else(|| {
                t!(
                    "members-is-not-one-member",
                    payer = format!("{:?}", row.payer)
                )
            })?;
            (terms.plan_id, terms.payer_id) = (String::new(), payer.member_id.clone());
        } else if !row.plan.is_empty() || before.terms.is_none() {
            let only = plans
                .first()
                .filter(|_| plans.len() == 1)
                .map(|plan| &plan.id);
            let named = Some(&row.plan)
                .filter(|cell| !cell.is_empty())
                .or(self.plan.as_ref())
                .or(only);
            let named = named.ok_or_else(|| t!("members-it-names-no-plan", option = "--plan"))?;
            let plan = self.club.plan(named).or_else(|| {
                plans
                    .iter()
                    .find(|plan| [folded(&plan.id), folded(&plan.name)].contains(&folded(named)))
            });
            let plan =
                plan.ok_or_else(|| t!("members-club-has-no-plan", name = format!("{named:?}")))?;
            (terms.plan_id, terms.payer_id) = (plan.id.clone(), MemberId::NONE);
        }
        Ok(terms)
    }
}
