//! An invitation is a key whose only power is to make its holder a member.
//!
//! Ended invitations are kept, so that anyone who tries one can be told why it no longer works.

mod actions {
    pub(super) mod accept;
    pub(super) mod cancel;
    pub(super) mod make;
}
pub(crate) mod authority;
pub(crate) mod issue;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{InvitationChanged, IssuedInvitation, Refusal};

use crate::StateRead;
use crate::core::audience::{Audience, Whose};
use crate::core::caller::drop_key;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;

const INVITATIONS: &[u8] = b"invitation/";
/// Records which member accepted which invitation.
const ACCEPTED: &[u8] = b"invited/";

pub(crate) static FEATURE: Feature = Feature {
    name: "invitations",
    tables: &[&[INVITATIONS, ACCEPTED]],
    actions: actions![InvitationAccept, InvitationCancel, InvitationMake],
    records: &[Source {
        number: 18,
        topic: "invitation",
        audience: Audience::Member(|_, event| match event {
            Event::Invitation(InvitationChanged {
                invitation: Some(issued),
            }) => Whose::AtSite {
                member_id: issued.made_by.clone(),
                site_id: issued.invitation.clone().unwrap_or_default().site_id,
            },
            _ => Whose::Members(Vec::new()),
        }),
        table: INVITATIONS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    ..Feature::NONE
};

fn record(issued: IssuedInvitation) -> RecordEvent {
    let invitation = Some(issued);
    RecordEvent::new(
        "invitation",
        Event::Invitation(InvitationChanged { invitation }),
    )
}

pub(crate) fn find(state: &dyn StateRead, id: &str) -> Result<IssuedInvitation, Refusal> {
    tables::read(state, &text(INVITATIONS, id)).ok_or_else(unknown)
}

fn unknown() -> Refusal {
    not_found(reason!("invitation"))
}

fn save(scope: &mut Scope<'_>, issued: IssuedInvitation) {
    scope.put(text(INVITATIONS, &issued.id), &issued);
    scope.emit_record(record(issued.clone()));
    authority::follow(scope, &issued);
}

/// Deletes a guest's invitation entirely, as a partner can send any number. Ignores an empty key.
pub(crate) fn forget(scope: &mut Scope<'_>, key: &[u8]) {
    if !key.is_empty()
        && let Ok(issued) = find(scope, &dctrl_proto::member_key::invitation_id(key))
    {
        scope.delete(text(INVITATIONS, &issued.id));
        scope.delete(text(ACCEPTED, &format!("{}/{}", issued.id, issued.made_by)));
        drop_key(scope, key);
        scope.emit_record(record(IssuedInvitation {
            cancelled: true,
            ..issued
        }));
    }
}
