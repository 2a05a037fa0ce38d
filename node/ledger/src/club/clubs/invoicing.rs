//! The club details printed on invoices, and invoice numbering.

use dctrl_proto::action::Payload;
use dctrl_proto::bank::is_creditor_id;
use dctrl_proto::books::LOGO_BYTES_MAX;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DuesInvoice, Invoicing, InvoicingSet, Refusal, SiteId};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, recovery, tables};
use crate::identity::club_records;
use crate::identity::sites::rights;

/// By club and version. Version 0 is a copy of the newest.
pub(super) const VERSIONS: &[u8] = b"club-invoicing/";
/// By club and series: the last number.
pub(super) const NUMBERS: &[u8] = b"club-invoice-number/";

/// By club and the version that has brought it.
pub(super) const LOGOS: &[u8] = b"club-logo/";

const PROSE_BYTES_MAX: usize = 600;
/// Earlier logos are kept for the invoices that have them.
const LOGOS_MAX: usize = 50;
const TAXES_MAX: usize = 64;

fn key(site_id: &SiteId, version: u32) -> Vec<u8> {
    text(VERSIONS, &format!("{site_id}/{version}"))
}

/// One version of a club's details, or the newest for 0.
pub(crate) fn find(state: &dyn StateRead, site_id: &SiteId, version: u32) -> Invoicing {
    tables::read(state, &key(site_id, version)).unwrap_or_default()
}

fn logo_key(site_id: &SiteId, version: u32) -> Vec<u8> {
    text(LOGOS, &format!("{site_id}/{version}"))
}

/// The logo that belongs to one version of a club's details. Empty if there is none.
pub(crate) fn logo(state: &dyn StateRead, site_id: &SiteId, details: &Invoicing) -> Vec<u8> {
    let found = state.get(&logo_key(site_id, details.logo_version));
    found.unwrap_or_default()
}

/// Gives a new invoice the club's next number, its tax and its details.
pub(crate) fn stamp(scope: &mut Scope<'_>, invoice: &mut DuesInvoice, today: Day) {
    let details = find(scope, &invoice.site_id, 0);
    let mut series = format!("{}{}", details.number_prefix, today.0.year());
    // Lost blocks may have used the next numbers, and skipping them would leave a gap.
    if let recoveries @ 1.. = recovery::count(scope) {
        series = format!("{series}-R{recoveries}");
    }
    let counter = text(NUMBERS, &format!("{}/{series}", invoice.site_id));
    let count = tables::read(scope, &counter).unwrap_or(0_u64) + 1;
    scope.put(counter, &count);
    invoice.number = format!("{series}-{count:04}");
    invoice.issued_on = today.to_string();
    let rate = details.tax(&invoice.plan_id);
    (invoice.tax_basis_points, invoice.tax_tenths) = (rate / 10, rate % 10);
    invoice.invoicing_version = details.version;
}

impl Action for InvoicingSet {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        let it = self.invoicing.clone().unwrap_or_default();
        let require = |holds, field, reason| ensure(holds, || invalid(field, reason));
        ids::id("site_id", &self.site_id)?;
        ids::text("invoicing.name", &it.name)?;
        ids::text("invoicing.account_holder", &it.account_holder)?;
        require(
            self.logo().len() <= LOGO_BYTES_MAX,
            "logo",
            reason!("club.invoicing/logo"),
        )?;
        ids::text("invoicing.tax_number", &it.tax_number)?;
        ids::prose("invoicing.address", &it.address, PROSE_BYTES_MAX)?;
        ids::prose("invoicing.footer", &it.footer, PROSE_BYTES_MAX)?;
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        require(
            it.number_prefix.len() <= 12 && it.number_prefix.bytes().all(is_plain),
            "invoicing.number_prefix",
            reason!("club.invoicing/prefix"),
        )?;
        require(
            it.creditor_id.is_empty() || is_creditor_id(&it.creditor_id),
            "invoicing.creditor_id",
            reason!("club.invoicing/creditor_id"),
        )?;
        require(
            (1..=60).contains(&it.debit_notice_days),
            "invoicing.debit_notice_days",
            reason!("club.invoicing/notice"),
        )?;
        require(
            it.taxes.len() <= TAXES_MAX
                && (it.taxes.iter())
                    .all(|tax| (tax.basis_points, tax.tenths) <= (10_000, 0) && tax.tenths < 10),
            "invoicing.taxes",
            reason!("club.invoicing/tax"),
        )?;
        it.taxes
            .iter()
            .try_for_each(|tax| ids::id("invoicing.taxes", &tax.plan_id))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        club_records::require(view.state, &self.site_id)?;
        let kept = || {
            view.state
                .scan(&text(LOGOS, &format!("{}/", self.site_id)), None, LOGOS_MAX)
        };
        ensure(self.logo().is_empty() || kept().len() < LOGOS_MAX, || {
            exhausted(reason!("club.logos"))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        let before = find(scope, &self.site_id, 0);
        let version = before.version + 1;
        let logo_version = match self.logo.as_deref() {
            None => before.logo_version,
            Some([]) => 0,
            Some(logo) => {
                scope.put_bytes(logo_key(&self.site_id, version), logo);
                version
            }
        };
        let details = Invoicing {
            version,
            logo_version,
            ..self.invoicing.unwrap_or_default()
        };
        for version in [0, version] {
            scope.put(key(&self.site_id, version), &details);
        }
        self.site_id.into()
    }
}
