//! Plans how to take back the import of a member list.
//!
//! The ledger marks each membership with the import that changed it last. What that import has
//! replaced is in the member's encrypted details, so that it is erased with them.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{
    AccountOpen, Club, DuesInvoice, Fob, FobRevoke, ImportMark, MemberId, Membership,
    MembershipEnd, MembershipSet, MembershipTerms, MembershipView, PersonErase, PersonalDetails,
    Sats, SiteAccount,
};
use serde::{Deserialize, Serialize};

use super::directory::{Directory, Entry};
use super::{Effect, Outcome, members::PlannedAction};

/// Marks a member whose `before_import` lists the fobs that an undo has blocked. Unlike a lost fob,
/// the corrected list may give those out again.
const UNDONE_MS: u64 = 1;

/// The content of `PersonalDetails::before_import`.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Before {
    /// The earlier values of the fields that were changed.
    pub(super) details: BTreeMap<String, String>,
    /// The same for the club's own fields, by id.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) values: BTreeMap<String, String>,
    /// Missing for somebody who was no member.
    pub(super) terms: Option<MembershipTerms>,
    /// The ids of the fobs that were given out, in hexadecimal.
    pub(super) fobs: Vec<String>,
    /// The opening balance that was booked.
    pub(super) balance: i64,
}

impl Before {
    /// Members can write their own details, so only the version that the import left counts.
    fn of(view: &MembershipView) -> Option<Self> {
        let is_intact = view.person.as_ref()?.version == mark(view)?.person_version;
        let json = &view.details.as_ref().filter(|_| is_intact)?.before_import;
        serde_json::from_str(json).ok()
    }

    pub(super) fn json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

fn mark(view: &MembershipView) -> Option<ImportMark> {
    view.membership.as_ref()?.last_import
}

/// The fobs that an undo has taken from somebody who stayed a member.
pub(super) fn freed_fobs(view: &MembershipView) -> Vec<String> {
    let is_undone = mark(view).is_some_and(|mark| mark.import_ms == UNDONE_MS);
    let before = is_undone.then(|| Before::of(view)).flatten();
    before.unwrap_or_default().fobs
}

/// An import that is still the last change of some memberships.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Import {
    /// When it began.
    pub import_ms: u64,
    /// How many of those it has added.
    pub added: usize,
    /// How many of those it has changed.
    pub changed: usize,
}

/// A club's imports, the newest first.
#[must_use]
pub fn imports<'v>(present: impl IntoIterator<Item = &'v MembershipView>) -> Vec<Import> {
    let mut all = BTreeMap::<u64, Import>::new();
    for mark in present
        .into_iter()
        .filter_map(mark)
        .filter(|mark| mark.import_ms > UNDONE_MS)
    {
        let import = all.entry(mark.import_ms).or_default();
        import.import_ms = mark.import_ms;
        import.added += usize::from(mark.is_added);
        import.changed += usize::from(!mark.is_added);
    }
    all.into_values().rev().collect()
}

/// Those whom an import has added and who have closed invoices, which may be paid or free.
#[must_use]
pub fn with_closed_invoices(present: &[&MembershipView], import_ms: u64) -> Vec<MemberId> {
    let all = present.iter().filter_map(|view| view.membership.as_ref());
    all.filter(|one| {
        one.last_import
            .is_some_and(|it| it.is_added && it.import_ms == import_ms)
    })
    .filter(|one| one.invoices as usize > one.open.len())
    .map(|one| one.member_id.clone())
    .collect()
}

/// What an undo has to know of a club.
#[derive(Debug)]
pub struct Records<'a> {
    /// The club.
    pub club: &'a Club,
    /// All its memberships, with details.
    pub present: &'a [&'a MembershipView],
    /// The fobs that its site has given out.
    pub fobs: &'a [Fob],
    /// The balances at its site.
    pub accounts: &'a [SiteAccount],
    /// The invoices of those [`with_closed_invoices`].
    pub invoices: &'a [DuesInvoice],
}

/// The actions for one member, in the order in which to submit them.
#[derive(Debug, Default)]
pub struct Reversal {
    /// Blocks the fobs that were given out.
    pub fobs: Vec<FobRevoke>,
    /// Takes the opening balance back.
    pub balance: Option<AccountOpen>,
    /// For a member who was changed.
    pub restore: Option<PlannedAction>,
    /// For a member who was added.
    pub strike: Option<(MembershipEnd, PersonErase)>,
}

struct Undo<'a> {
    club: &'a Club,
    directory: Directory,
    fobs: BTreeMap<&'a MemberId, Vec<&'a Fob>>,
    accounts: BTreeMap<&'a MemberId, &'a SiteAccount>,
    have_paid: BTreeSet<&'a MemberId>,
}

/// Plans the undo of one import, in the order in which to submit it. Line numbers are a counter.
#[must_use]
pub fn plan(records: &Records<'_>, import_ms: u64) -> Vec<(Outcome, Option<Reversal>)> {
    let open = records.present.iter().flat_map(|view| &view.open);
    let invoices = open.chain(records.invoices);
    let paid = invoices.filter(|it| it.paid_sats > Sats::ZERO || it.transferred_amount > 0);
    let mut undo = Undo {
        club: records.club,
        directory: Directory::of(records.present.iter().copied()),
        fobs: BTreeMap::new(),
        accounts: records
            .accounts
            .iter()
            .map(|it| (&it.member_id, it))
            .collect(),
        have_paid: paid.map(|it| &it.member_id).collect(),
    };
    for fob in records.fobs.iter().filter(|fob| !fob.revoked) {
        undo.fobs.entry(&fob.member_id).or_default().push(fob);
    }
    let marked = records.present.iter().filter_map(|&view| {
        let mark = mark(view).filter(|mark| mark.import_ms == import_ms)?;
        Some((
            view,
            view.membership.as_ref()?,
            mark.is_added,
            Before::of(view),
        ))
    });
    let mut marked = Vec::from_iter(marked);
    // A family has to be gone before its payer, and a payer back before the family.
    marked.sort_by_key(|(_, one, is_added, before)| {
        match before.as_ref().and_then(|before| before.terms.as_ref()) {
            _ if *is_added && !one.payer_id().is_empty() => 0,
            Some(terms) if terms.payer_id.is_empty() => 1,
            Some(_) => 2,
            None => 3,
        }
    });
    let rows = marked
        .into_iter()
        .zip(1..)
        .map(|((view, one, is_added, before), line)| {
            let before = before.filter(|_| one.standing().runs());
            let before = before.ok_or_else(|| t!("undo-changed-since"));
            let planned = before.and_then(|before| undo.member(view, one, is_added, before));
            let (effect, reason, reversal) = match planned {
                Ok((said, reversal)) => (Effect::Change, said, Some(reversal)),
                Err(why) => (Effect::Unclear, t!("undo-left-alone", why = why), None),
            };
            let name = view.details.as_ref().map_or("", |details| &details.name);
            (
                Outcome::new(line, effect, one.member_id.clone(), name, reason),
                reversal,
            )
        });
    rows.collect()
}

impl Undo<'_> {
    fn member(
        &mut self,
        view: &MembershipView,
        one: &Membership,
        is_added: bool,
        before: Before,
    ) -> Result<(String, Reversal), String> {
        let id = &one.member_id;
        let account = self.accounts.get(id).copied();
        let opened = account.filter(|it| it.has_opening_balance && before.balance != 0);
        let expected = opened.map_or(0, |_| before.balance);
        if (is_added || opened.is_some()) && account.is_some_and(|it| it.balance != expected) {
            return Err(t!("undo-balance-was-used"));
        }
        let fobs = self.fobs.get(id).into_iter().flatten();
        let fobs = fobs.filter(|fob| is_added || before.fobs.contains(&hex::encode(&fob.id)));
        let mut reversal = Reversal {
            fobs: fobs
                .map(|fob| FobRevoke {
                    fob_id: fob.id.clone(),
                })
                .collect(),
            balance: opened.map(|account| AccountOpen {
                site_id: account.site_id.clone(),
                member_id: id.clone(),
                amount: before.balance.unsigned_abs(),
                owes: before.balance < 0,
                undo: true,
            }),
            ..Reversal::default()
        };
        let mut said = Vec::new();
        if is_added {
            reversal.strike = Some(self.strike(view, one)?);
            said.push(t!("undo-is-removed"));
        } else {
            reversal.restore = Some(self.restore(view, one, before)?);
            said.push(t!("undo-is-restored"));
        }
        said.extend(reversal.fobs.iter().map(|_| t!("undo-fob-is-blocked")));
        said.extend(opened.map(|_| t!("undo-balance-is-taken-back")));
        Ok((said.join("; "), reversal))
    }

    fn strike(
        &mut self,
        view: &MembershipView,
        one: &Membership,
    ) -> Result<(MembershipEnd, PersonErase), String> {
        let member_id = one.member_id.clone();
        let has_credit = one.credit_amount > 0 || view.credit_sats + one.coming_sats > Sats::ZERO;
        if view.has_key {
            return Err(t!("undo-has-signed-in"));
        } else if has_credit || self.have_paid.contains(&member_id) {
            return Err(t!("undo-has-paid"));
        } else if self.directory.pays_for_others(&member_id) {
            return Err(t!("undo-pays-for-others"));
        }
        self.directory.add(Entry::of(one, None));
        let end = MembershipEnd {
            member_id: member_id.clone(),
            mistake: true,
            ..MembershipEnd::default()
        };
        Ok((end, PersonErase { member_id }))
    }

    fn restore(
        &mut self,
        view: &MembershipView,
        one: &Membership,
        before: Before,
    ) -> Result<PlannedAction, String> {
        let terms = before.terms.ok_or_else(|| t!("undo-was-known-before"))?;
        self.directory
            .require_terms(self.club, &one.member_id, &terms)?;
        self.directory.add(Entry::of(one, Some(terms.clone())));
        let mut earlier: PersonalDetails = view.details.clone().unwrap_or_default();
        for (name, value) in earlier.fields_mut() {
            if let Some(replaced) = before.details.get(name) {
                value.clone_from(replaced);
            }
        }
        for (id, value) in before.values {
            earlier.set_value(&id, value);
        }
        let mut set = MembershipSet {
            member_id: one.member_id.clone(),
            site_id: self.club.site_id.clone(),
            terms: Some(terms),
            ..MembershipSet::default()
        };
        earlier.before_import.clear();
        if !before.fobs.is_empty() {
            let freed = Before {
                fobs: before.fobs,
                ..Before::default()
            };
            (set.import_ms, earlier.before_import) = (UNDONE_MS, freed.json());
        }
        Ok(PlannedAction {
            set,
            details: Some(earlier),
        })
    }
}
