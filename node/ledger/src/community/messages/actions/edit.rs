//! `message.edit`: changes or removes a message.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{EarlierText, MessageEdit, Refusal, SiteMessage};

use crate::StateRead;
use crate::community::messages;
use crate::core::caller::{Caller, Principal};
use crate::core::personal::ActionTexts;
use crate::core::refuse::{aborted, denied, ensure, exhausted, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::sites::rights;
use crate::identity::visibility;

const EDITS_MAX: usize = 10;

impl Action for MessageEdit {
    type Plan = SiteMessage;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        if self.remove {
            Ok(())
        } else {
            messages::check_text(&self.text)
        }
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteMessage, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        rights::require_permission(state, caller, &self.site_id, Permission::Tab)?;
        let found = tables::read(state, &messages::key(&self.site_id, self.time_ms))
            .filter(|one: &SiteMessage| one.removed_by.is_empty())
            // Treat a message for others as missing, so as not to reveal even who wrote it.
            .filter(|one| {
                visibility::is_in(state, &messages::readers(one), own)
                    || rights::has(state, own, &self.site_id, Permission::People)
            });
        let mut message = found.ok_or_else(|| not_found(reason!("message")))?;
        let moderates = self.remove
            && rights::require_admin_key(state, caller, &self.site_id, Permission::People).is_ok();
        ensure(message.author_id == own || moderates, || {
            denied(reason!("message.author", author_id = message.author_id))
        })?;
        ensure(self.expected_version == message.version, || {
            aborted(reason!(
                "message.version",
                version = message.version,
                expected_version = self.expected_version
            ))
        })?;
        message.version += 1;
        if self.remove {
            return Ok(SiteMessage {
                text: String::new(),
                earlier: Vec::new(),
                removed_by: own.to_owned(),
                ..message
            });
        }
        messages::require_writer(view, caller, &self.site_id)?;
        ensure(message.earlier.len() < EDITS_MAX, || {
            exhausted(reason!("message.edits", max = EDITS_MAX))
        })?;
        let text = std::mem::replace(&mut message.text, self.text.clone());
        message.earlier.push(EarlierText {
            text,
            until_ms: view.time_ms,
        });
        Ok(message)
    }

    fn execute(self, message: SiteMessage, scope: &mut Scope<'_>, caller: &Caller) -> String {
        messages::save(scope, caller, message)
    }

    fn readers(self, _: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let usage = messages::usage(&self.site_id, signer.member_id()?, self.time_ms);
        Some(ActionTexts::new(usage))
    }
}
