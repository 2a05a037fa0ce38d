//! `message.post`: one more at the end.

use dctrl_proto::v1::{MessagePost, Refusal, SiteMessage};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::messages;

impl Action for MessagePost {
    type Plan = String;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        messages::check_text(&self.text)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<String, Refusal> {
        messages::require_writer(view, caller, &self.site_id)?;
        Ok(caller.member_id()?.to_owned())
    }

    fn execute(self, author_id: String, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let before = messages::newest(scope, &self.site_id).unwrap_or_default();
        let message = SiteMessage {
            site_id: self.site_id,
            time_ms: scope.time_ms().max(before.time_ms + 1),
            number: before.number + 1,
            author_id,
            text: self.text,
            version: 1,
            ..SiteMessage::default()
        };
        messages::save(scope, caller, message)
    }
}
