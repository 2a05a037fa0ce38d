//! A club's notices and agreements, and who has accepted which version.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{
    Acceptance, Club, ClubDocument, DocumentSet, DocumentsAccept, Membership, Refusal, SiteId,
};

use crate::StateRead;
use crate::club::{clubs, dues};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::rights;

/// By club, document and version.
const VERSIONS: &[u8] = b"club-document/";
/// By club and document: its last version. By club alone: the versions of all its documents.
const COUNTS: &[u8] = b"club-document-count/";
pub(super) const TABLES: &[&[u8]] = &[VERSIONS, COUNTS];

const DOCUMENTS_MAX: usize = 12;
/// Of all documents of a club. They stay, because members have accepted them.
const VERSIONS_MAX: u32 = 300;
const TEXT_BYTES_MAX: usize = 60_000;

pub(super) fn key(site_id: &SiteId, id: &str, version: u32) -> Vec<u8> {
    text(VERSIONS, &format!("{site_id}/{id}/{version}"))
}

fn count(state: &dyn StateRead, name: &str) -> u32 {
    tables::read(state, &text(COUNTS, name)).unwrap_or(0)
}

fn count_up(scope: &mut Scope<'_>, name: &str) -> u32 {
    let next = count(scope, name) + 1;
    scope.put(text(COUNTS, name), &next);
    next
}

/// Adds the named versions to what a member has accepted, with the time and the way in `how`.
pub(crate) fn accept(
    club: &Club,
    member: &mut Membership,
    named: &[Acceptance],
    how: &Acceptance,
) -> Result<(), Refusal> {
    for Acceptance { id, version, .. } in named {
        ensure(
            club.agreements()
                .any(|it| (&it.id, &it.version) == (id, version)),
            || precond(reason!("club.document_changed")),
        )?;
        if member
            .acceptance(id)
            .is_none_or(|it| it.version != *version)
        {
            member.accepted.push(Acceptance {
                id: id.clone(),
                version: *version,
                ..how.clone()
            });
        }
    }
    Ok(())
}

impl Action for DocumentSet {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("id", &self.id)?;
        if self.text.is_empty() {
            return Ok(());
        }
        ids::name("title", &self.title)?;
        ids::prose("text", &self.text, TEXT_BYTES_MAX)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let club = club_records::require(view.state, &self.site_id)?;
        let exists = club.documents.iter().any(|it| it.id == self.id);
        if self.text.is_empty() {
            ensure(exists, || not_found(reason!("club.document")))?;
        } else {
            let has_room = exists || club.documents.len() < DOCUMENTS_MAX;
            ensure(
                has_room && count(view.state, &self.site_id) < VERSIONS_MAX,
                || exhausted(reason!("club.documents")),
            )?;
        }
        Ok(club)
    }

    fn execute(self, mut club: Club, scope: &mut Scope<'_>, _: &Caller) -> String {
        let at = club.documents.iter().position(|it| it.id == self.id);
        let before = at.map(|at| club.documents.remove(at)).unwrap_or_default();
        if !self.text.is_empty() {
            count_up(scope, &self.site_id);
            let version = count_up(scope, &format!("{}/{}", self.site_id, self.id));
            let mut head = ClubDocument {
                id: self.id.clone(),
                version,
                title: self.title,
                published_ms: scope.time_ms(),
                ..before
            };
            // What was accepted of a removed document does not count for a new one with its id.
            if at.is_none() && version > 1 {
                head.asked_version = version;
            }
            if self.asks_members && !head.is_notice() {
                (head.asked_version, head.asked_height) = (version, scope.height());
                dues::review_club_soon(scope, &self.site_id);
            }
            scope.put(
                key(&self.site_id, &self.id, version),
                &ClubDocument {
                    text: self.text,
                    ..head.clone()
                },
            );
            club.documents
                .insert(at.unwrap_or(club.documents.len()), head);
        }
        clubs::save(scope, club);
        self.id
    }
}

impl Action for DocumentsAccept {
    type Plan = Membership;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Membership, Refusal> {
        caller.require_no_staff_key()?;
        let mut how = Acceptance {
            time_ms: view.time_ms,
            by_email: caller.is_everyday(),
            ..Acceptance::default()
        };
        if caller.member_id()? != self.member_id {
            club_records::require_staff(view.state, caller, &self.member_id)?;
            how.by_id.clone_from(caller.member_id()?);
        }
        let mut membership = club_records::membership(view.state, &self.member_id)?;
        ensure(!membership.standing().has_ended(), || {
            precond(reason!("membership.ended"))
        })?;
        let club = club_records::require(view.state, &membership.site_id)?;
        accept(&club, &mut membership, &self.documents, &how)?;
        Ok(membership)
    }

    fn execute(self, membership: Membership, scope: &mut Scope<'_>, _: &Caller) -> String {
        clubs::keep(scope, &membership);
        self.member_id.into()
    }
}
