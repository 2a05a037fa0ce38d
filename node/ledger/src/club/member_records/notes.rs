//! `membership.note`: what only the board reads about a member.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{MemberEvent, MemberId, MembershipNote, Refusal, SiteId, TextReaders};
use prost::Message;

use super::history::{self, NOTES};
use crate::StateRead;
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::{ActionTexts, TextUse, VisitText};
use crate::core::refuse::{ensure, exhausted, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::rights;

const TEXT_BYTES_MAX: usize = 2_000;
const NOTES_MAX: usize = 50;

fn usage(site_id: &SiteId, member_id: &MemberId) -> TextUse {
    TextUse::at_site(
        site_id,
        member_id,
        TextReaders {
            only_board: true,
            ..TextReaders::default()
        },
    )
}

pub(super) fn texts(
    _: &dyn StateRead,
    key: &[u8],
    value: &[u8],
    visit: &mut VisitText<'_>,
) -> Vec<u8> {
    let mut note: MemberEvent = tables::decode(key, value);
    visit(&usage(&note.site_id, &note.member_id), &mut note.text);
    note.encode_to_vec()
}

impl Action for MembershipNote {
    type Plan = SiteId;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::prose("text", &self.text, TEXT_BYTES_MAX)?;
        ensure(
            self.text.trim_ascii().is_empty() == (self.remove > 0),
            || invalid("text", reason!("membership.note/missing")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteId, Refusal> {
        let site_id = club_records::site_of(view.state, &self.member_id);
        rights::require(view.state, caller, Self::ACTION, &site_id)?;
        club_records::require(view.state, &site_id)?;
        let all = history::newest(view.state, NOTES, &self.member_id, &site_id, NOTES_MAX);
        if self.remove == 0 {
            ensure(all.len() < NOTES_MAX, || {
                exhausted(reason!("membership.notes"))
            })?;
        } else {
            ensure(all.iter().any(|it| it.number == self.remove), || {
                not_found(reason!("membership.note/unknown"))
            })?;
        }
        Ok(site_id)
    }

    fn execute(self, site_id: SiteId, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if self.remove == 0 {
            let note = MemberEvent::new("note", &self.member_id, &caller.signing_member().id);
            history::append(
                scope,
                NOTES,
                &mut MemberEvent {
                    site_id,
                    text: self.text,
                    ..note
                },
            );
        } else {
            scope.delete(history::key(NOTES, &self.member_id, &site_id, self.remove));
        }
        self.member_id.into()
    }

    fn readers(self, state: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        Some(ActionTexts::new(usage(
            &club_records::site_of(state, &self.member_id),
            &self.member_id,
        )))
    }
}
