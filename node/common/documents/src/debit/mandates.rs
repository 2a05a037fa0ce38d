//! The mandates of a club, and why a bank would reject one.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DirectDebit, MemberId, Membership, MembershipView, PersonalDetails};
use dctrl_ui::format::address::{self, Fields};

use crate::Issuer;

/// How IBANs of the European Economic Area begin.
const EEA: &str =
    "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK";
/// The other countries of SEPA. Jersey, Guernsey and the Isle of Man have British IBANs.
const REST_OF_SEPA: &str = "AD AL CH GB GI MC MD ME MK RS SM VA";
/// A mandate lapses if it is not used for so long.
const UNUSED_MONTHS_MAX: i64 = 36;

/// A member's permission to debit an account.
pub(super) struct Mandate<'v> {
    pub(super) view: &'v MembershipView,
    pub(super) membership: &'v Membership,
    pub(super) details: &'v PersonalDetails,
    pub(super) reference: String,
}

pub(super) struct Mandates<'v> {
    club_iban: String,
    by_member: BTreeMap<&'v MemberId, Mandate<'v>>,
    /// For each reference, its accounts and one member's name for each.
    accounts: BTreeMap<String, BTreeMap<&'v str, &'v str>>,
}

/// The reference of a member's mandate. Banks expect a new one for each mandate, so the usual one
/// has the day of signing in it.
pub(super) fn reference(membership: &Membership, details: &PersonalDetails) -> String {
    match (
        details.mandate_id.as_str(),
        details.mandate_signed_on.as_str(),
    ) {
        ("", "") => t!("documents-follows-by-email"),
        ("", day) => format!("{}-{}", membership.reference(), day.replace('-', "")),
        (given, _) => given.to_owned(),
    }
}

/// The account into which the club collects.
pub(super) fn club_iban(issuer: &Issuer) -> Result<String, String> {
    let iban = issuer
        .sepa_account()
        .filter(|_| issuer.club.can_debit(&issuer.invoicing))
        .ok_or_else(|| t!("documents-direct-debits-need-dues"))?;
    match is_in_sepa(&iban) {
        true => Ok(iban),
        false => Err(t!(
            "papers-debit-club-outside-sepa",
            country = country(&iban)
        )),
    }
}

fn country(iban: &str) -> &str {
    iban.get(..2).unwrap_or_default()
}

fn is_in(countries: &str, iban: &str) -> bool {
    countries.split(' ').any(|code| code == country(iban))
}

fn is_in_sepa(iban: &str) -> bool {
    is_in(EEA, iban) || is_in(REST_OF_SEPA, iban)
}

impl Mandate<'_> {
    /// The reference as banks compare it, which is without regard to case.
    fn key(&self) -> String {
        Vec::from_iter(self.reference.split_whitespace())
            .join(" ")
            .to_uppercase()
    }
}

impl<'v> Mandates<'v> {
    /// The mandates that were signed by this day.
    pub(super) fn new(issuer: &Issuer, members: &'v [MembershipView], day: &str) -> Self {
        let mut all = Self {
            club_iban: issuer.club.iban().unwrap_or_default(),
            by_member: BTreeMap::new(),
            accounts: BTreeMap::new(),
        };
        for view in members {
            if let (Some(membership), Some(details)) = (&view.membership, &view.details)
                && details.has_mandate()
                && details.mandate_signed_on.as_str() <= day
            {
                let mandate = Mandate {
                    view,
                    membership,
                    details,
                    reference: reference(membership, details),
                };
                let accounts = all.accounts.entry(mandate.key()).or_default();
                accounts.insert(&details.iban, &details.name);
                all.by_member.insert(&membership.member_id, mandate);
            }
        }
        all
    }

    pub(super) fn of(&self, member_id: &MemberId) -> Option<&Mandate<'v>> {
        self.by_member.get(member_id)
    }

    /// Returns the address if the bank needs it, or says why the bank would reject the mandate.
    pub(super) fn check(&self, mandate: &Mandate<'_>) -> Result<Option<Fields>, String> {
        let (iban, reference, key) = (&mandate.details.iban, &mandate.reference, mandate.key());
        if !is_in_sepa(iban) {
            return Err(t!("papers-debit-outside-sepa", country = country(iban)));
        }
        if key.split('/').any(str::is_empty) {
            return Err(t!("papers-debit-reference-refused", reference = reference));
        }
        let mut accounts = self.accounts.get(&key).into_iter().flatten();
        if let Some((_, name)) = accounts.find(|(other, _)| *other != iban) {
            return Err(t!(
                "papers-debit-reference-shared",
                name = name,
                reference = reference
            ));
        }
        if is_in(EEA, iban) && is_in(EEA, &self.club_iban) {
            return Ok(None);
        }
        let fields = address::fields(&mandate.details.address);
        fields
            .map(Some)
            .ok_or_else(|| t!("papers-debit-needs-address"))
    }

    /// The members whose mandates have lapsed by this day, unless a debit that is not among
    /// `debits` has used them.
    pub(super) fn unused(&self, debits: &[DirectDebit], day: Day) -> BTreeSet<&'v MemberId> {
        let since = day.plus_months(-UNUSED_MONTHS_MAX).to_string();
        let recent = debits
            .iter()
            .filter(|it| !it.is_cancelled && it.collect_on >= since);
        let items = recent.flat_map(|debit| &debit.items);
        let used =
            BTreeSet::from_iter(items.filter_map(|it| Some(self.of(&it.member_id())?.key())));
        let unused = self.by_member.iter().filter(|(_, mandate)| {
            mandate.details.mandate_signed_on < since && !used.contains(&mandate.key())
        });
        unused.map(|(id, _)| *id).collect()
    }
}
