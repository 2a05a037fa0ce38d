//! `message.post`: adds a message to a site.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MemberId, MessagePost, Refusal, SiteMessage, TextReaders};

use crate::StateRead;
use crate::community::messages;
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::{ensure, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::{groups, rights};

const NAMED_MAX: usize = 100;

impl Action for MessagePost {
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("group", &self.group)?;
        ensure(self.member_ids.len() <= NAMED_MAX, || {
            invalid("member_ids", reason!("message.readers", max = NAMED_MAX))
        })?;
        self.member_ids
            .iter()
            .try_for_each(|id| ids::id("member_ids", id))?;
        messages::check_text(&self.text)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<MemberId, Refusal> {
        messages::require_writer(view, caller, &self.site_id)?;
        let (state, site_id, group) = (view.state, &self.site_id, &self.group);
        if !group.is_empty() {
            // Only those who manage a club's people may learn which groups it has.
            let may = groups::is_role(group)
                || rights::require_admin_key(state, caller, site_id, Permission::People).is_ok();
            ensure(may && groups::has_members(state, site_id, group), || {
                not_found(reason!("message.group", site_id, group))
            })?;
        }
        for id in &self.member_ids {
            ensure(rights::belongs(state, id, site_id), || {
                not_found(reason!("message.member", site_id, id))
            })?;
        }
        Ok(caller.member_id()?.to_owned())
    }

    fn execute(self, author_id: MemberId, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let before = messages::newest(scope, &self.site_id).unwrap_or_default();
        let message = SiteMessage {
            site_id: self.site_id,
            time_ms: scope.time_ms().max(before.time_ms + 1),
            number: before.number + 1,
            author_id,
            text: self.text,
            version: 1,
            group: self.group,
            member_ids: self.member_ids,
            ..SiteMessage::default()
        };
        messages::save(scope, caller, message)
    }

    fn readers(self, _: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let readers = TextReaders {
            members: self.group.is_empty() && self.member_ids.is_empty(),
            group: self.group,
            member_ids: self.member_ids,
            ..TextReaders::default()
        };
        let usage = TextUse::at_site(&self.site_id, signer.member_id()?, readers);
        Some(ActionTexts::new(usage))
    }
}
