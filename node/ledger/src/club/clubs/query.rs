//! Reads of clubs and memberships.

use dctrl_proto::credential::ADDRESS;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    ApiKey, CallerReply, Club, ClubReply, Doubt, DuesInvoice, GetClubRequest,
    ListMembershipsRequest, MemberId, MembershipList, MembershipReply, MembershipSet,
    MembershipView, Refusal, SealedDetails, SiteId, SiteMember,
};

use super::records;
use crate::StateRead;
use crate::club::{dues, treasury};
use crate::core::audience::{self, Reader};
use crate::core::refuse::{denied, ensure, invalid};
use crate::core::registry::Action;
use crate::core::{page, tables};
use crate::identity::credentials;
use crate::identity::persons::{self, custodians};
use crate::identity::sites::{self, rights};
use crate::identity::{club_records, members, visibility};
use crate::jobs::email;

/// Members of one page: each may have a dozen invoices and 4 KiB of personal data.
const PAGE_MAX: u32 = 100;
const INVOICES_MAX: usize = 120;

/// Checks that the reader may read a site's records.
///
/// # Errors
/// UNAUTH for strangers, DENIED for the others.
pub fn require_site_reader(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    match reader {
        Reader::Staff(id) if rights::has(state, id, site_id, Permission::Read) => Ok(()),
        _ => audience::require_officer(reader),
    }
}

/// Like [`require_site_reader`], but an API key for the site is enough.
fn require_membership_reader(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    match reader {
        Reader::Program(key) if visibility::reaches(state, key, site_id) => Ok(()),
        _ => require_site_reader(state, reader, site_id),
    }
}

/// Whether a member's personal data is in the care of one of an API key's sites.
#[must_use]
pub fn is_within_api_key(state: &dyn StateRead, key: &ApiKey, member_id: &MemberId) -> bool {
    visibility::reaches(state, key, &club_records::site_of(state, member_id))
}

/// Checks that the caller may read a member's personal data. No federation role allows that.
///
/// # Errors
/// DENIED.
pub fn require_details(
    state: &dyn StateRead,
    caller: &CallerReply,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    let site_id = club_records::site_of(state, member_id);
    let reads = |row: &SiteMember| {
        row.site_id == site_id && dctrl_proto::site::permits(&row.roles, Permission::Read)
    };
    ensure(
        caller.principal.strip_prefix("member/") == Some(member_id)
            || caller.sites.iter().any(reads),
        || denied(reason!("person.reader")),
    )
}

/// The parts of a club's record that the reader may see.
///
/// # Errors
/// NOTFOUND if the club does not exist or is hidden.
pub fn club(
    state: &dyn StateRead,
    reader: &Reader,
    request: &GetClubRequest,
) -> Result<ClubReply, Refusal> {
    let GetClubRequest {
        site_id,
        transfers,
        invoicing_version,
        with_outbox,
        with_logo,
    } = request;
    ensure(transfers.len() <= page::PAGE_ROWS_MAX, || {
        invalid("transfers", reason!("club.transfers"))
    })?;
    audience::require_known(reader)?;
    let club = club_records::require(state, site_id)?;
    ensure(
        visibility::shows(state, reader, || records::club(club.clone())),
        || club_records::unknown(site_id),
    )?;
    let site = sites::find(state, site_id).ok_or_else(|| club_records::unknown(site_id))?;
    let mut reply = ClubReply {
        invoicing: Some(super::invoicing::find(state, site_id, *invoicing_version))
            .filter(|it| it.version > 0),
        without_bitcoin: !crate::core::address::has_wallet(state),
        height: tables::meta(state).height,
        name: site.name,
        keepers: custodians::trusted(state, Some(&club)),
        page: Some(super::page(state, site_id)),
        club: Some(club),
        ..ClubReply::default()
    };
    if let Some(details) = reply.invoicing.as_ref().filter(|_| *with_logo) {
        reply.logo = super::invoicing::logo(state, site_id, details);
    }
    if require_site_reader(state, reader, site_id).is_ok() {
        [reply.open_questions, reply.waiting_claims] = treasury::query::waiting(state, site_id);
        email::query::fill_in(state, site_id, &mut reply);
        if *with_outbox {
            reply.mails_next = email::query::next_of_club(state, site_id);
            reply.mails_sent = email::query::sent_by_club(state, site_id);
        }
        reply.needs = super::needs::of(state, site_id);
        reply.recorded_for = transfers
            .iter()
            .map(|id| dues::recorded_transfer(state, site_id, id).unwrap_or_default())
            .collect();
    }
    Ok(reply)
}

pub(crate) fn view(state: &dyn StateRead, member_id: &MemberId) -> MembershipView {
    let membership = club_records::membership(state, member_id).ok();
    let open = membership
        .iter()
        .flat_map(|one| dues::invoices::open(state, one));
    let mut person = persons::person(state, member_id);
    person.club_sealed.clear();
    person.details = person.details.map(|one| SealedDetails {
        has_mail: one.has_mail,
        ..SealedDetails::default()
    });
    MembershipView {
        open: open
            .map(|one| DuesInvoice {
                history: Vec::new(),
                ..one
            })
            .collect(),
        membership,
        is_mail_unconfirmed: person.has_mail()
            && (person.is_mail_stopped || !persons::addresses::is_vouched(state, member_id)),
        is_mail_in_doubt: credentials::find(state, ADDRESS, member_id)
            .is_some_and(|it| person.has_mail() && it.doubt() != Doubt::None),
        person: Some(person),
        credit_sats: dues::money::credit_sats(state, member_id),
        has_key: members::find(state, member_id)
            .is_some_and(|one| members::has_signed_in(state, &one)),
        ..MembershipView::default()
    }
}

/// A member's full membership details, without their personal data.
///
/// # Errors
/// If the reader may not see it; NOTFOUND.
pub fn membership(
    state: &dyn StateRead,
    reader: &Reader,
    member_id: &MemberId,
) -> Result<MembershipReply, Refusal> {
    membership_from(state, reader, member_id, "")
}

/// The same, with the invoice of this id and those before it, unless the id is empty.
///
/// # Errors
/// As [`membership`].
pub fn membership_from(
    state: &dyn StateRead,
    reader: &Reader,
    member_id: &MemberId,
    invoice_id: &str,
) -> Result<MembershipReply, Refusal> {
    let site_id = club_records::site_of(state, member_id);
    if reader.member_id() != Some(member_id) {
        require_membership_reader(state, reader, &site_id)?;
    }
    members::require(state, member_id)?;
    let (view, club) = (view(state, member_id), club_records::find(state, &site_id));
    let all = view
        .membership
        .iter()
        .flat_map(|one| dues::invoices::newest(state, one));
    let mut invoices: Vec<_> = all
        .skip_while(|one| !invoice_id.is_empty() && one.id != invoice_id)
        .filter(|one| visibility::shows(state, reader, || dues::invoices::record(one.clone())))
        .take(INVOICES_MAX + 1)
        .collect();
    let next = (invoices.len() > INVOICES_MAX).then(|| invoices.remove(INVOICES_MAX).id);
    let meta = tables::meta(state);
    Ok(MembershipReply {
        height: meta.height,
        is_frozen: members::sign_in_state(state, member_id)
            .freeze_at(meta.time_ms)
            .is_some(),
        keepers: custodians::trusted(state, club.as_ref()),
        invoices,
        next_invoice: next.unwrap_or_default(),
        upcoming: club
            .as_ref()
            .zip(view.membership.as_ref())
            .and_then(|(club, one)| dues::issue::upcoming(state, club, one)),
        earliest_last_on: club
            .as_ref()
            .zip(view.membership.as_ref())
            .filter(|(_, one)| one.standing().runs())
            .map(|(club, one)| {
                super::actions::end::earliest(state, club, one, club.clocks().day(meta.time_ms))
                    .to_string()
            })
            .unwrap_or_default(),
        view: Some(view),
        club,
        ..MembershipReply::default()
    })
}

/// One invoice of a member who has moved on since, for the staff of the club that issued it.
#[must_use]
pub fn former_invoice(
    state: &dyn StateRead,
    reader: &Reader,
    member_id: &MemberId,
    invoice_id: &str,
) -> Option<MembershipReply> {
    let invoice = dues::invoices::find(state, invoice_id).ok()?;
    let site_id = &invoice.site_id;
    let has_moved = club_records::membership(state, member_id).ok()?.site_id != *site_id;
    if !has_moved || invoice.member_id != *member_id {
        return None;
    }
    require_site_reader(state, reader, site_id).ok()?;
    Some(MembershipReply {
        height: tables::meta(state).height,
        view: Some(MembershipView {
            membership: club_records::present_or_former(state, member_id, site_id),
            ..MembershipView::default()
        }),
        club: club_records::find(state, site_id),
        invoices: vec![invoice],
        ..MembershipReply::default()
    })
}

/// A page of a club's members, without their personal data.
///
/// # Errors
/// If the reader may not see it; NOTFOUND.
pub fn memberships(
    state: &dyn StateRead,
    reader: &Reader,
    request: &ListMembershipsRequest,
) -> Result<MembershipList, Refusal> {
    require_membership_reader(state, reader, &request.site_id)?;
    club_records::require(state, &request.site_id)?;
    let (list, limit) = (
        club_records::listed(&request.site_id, &MemberId::NONE),
        request.limit.min(PAGE_MAX) as usize,
    );
    let page = page::by_id(state, &list, limit, &request.after, String::clone);
    Ok(MembershipList {
        height: tables::meta(state).height,
        views: page
            .rows
            .into_iter()
            .map(|id| view(state, &id.into()))
            .collect(),
        next: page.next,
    })
}

/// Validates a membership without reading the state, for a dry run.
///
/// # Errors
/// INVALID.
pub fn check_membership(set: &MembershipSet) -> Result<(), Refusal> {
    Action::check(set)
}

/// The names, plans, pages and data custodians of public clubs, or only of the one at `site_id`.
#[must_use]
pub fn public_clubs(state: &dyn StateRead, site_id: Option<&SiteId>) -> Vec<ClubReply> {
    let clubs: Vec<Club> = match site_id {
        Some(site_id) => Vec::from_iter(club_records::find(state, site_id)),
        None => tables::rows(state, club_records::CLUBS).collect(),
    };
    let public = |club: Club| {
        Some(ClubReply {
            name: sites::find(state, &club.site_id)?.name,
            page: Some(super::page(state, &club.site_id)),
            keepers: custodians::trusted(state, Some(&club)),
            club: Some(Club {
                plans: club.offered_plans().cloned().collect(),
                fields: club
                    .fields
                    .into_iter()
                    .filter(|it| it.in_application)
                    .collect(),
                documents: club.documents,
                zone_rule: club.zone_rule,
                site_id: club.site_id,
                currency: club.currency,
                decimals: club.decimals,
                ..Club::default()
            }),
            ..ClubReply::default()
        })
    };
    clubs
        .into_iter()
        .filter(|club| !sites::rights::is_private(state, &club.site_id))
        .filter_map(public)
        .collect()
}

/// What notices and feeds say about a club.
#[derive(Clone, Debug)]
pub struct ClubFacts {
    /// Its name.
    pub name: String,
    /// The code of its language, or empty for English.
    pub language: String,
    /// The name of its time zone.
    pub zone: String,
}

/// Reads those, without checking access.
#[must_use]
pub fn club_facts(state: &dyn StateRead, site_id: &SiteId) -> ClubFacts {
    ClubFacts {
        name: sites::find(state, site_id).unwrap_or_default().name,
        language: super::page(state, site_id).language,
        zone: club_records::find(state, site_id).unwrap_or_default().zone,
    }
}
