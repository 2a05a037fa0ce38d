//! What a member's request by phone does at a tool.

use dctrl_proto::phone::OWN_SESSION;
use dctrl_proto::v1::ListedUser;

use super::controller::Session;
use super::{Time, Workshop};
use crate::phone::{Request, Wish};

impl Workshop {
    /// Whether a pass is on the list, or was when a session began that is still running. Its user can
    /// end that even after losing the right to the tool.
    #[must_use]
    pub fn has_pass(&self, digest: &[u8]) -> bool {
        let payers = self
            .saved
            .tools
            .values()
            .filter_map(|it| it.session()?.payer.as_ref());
        let mut users = self.list.users.iter().chain(payers.map(|it| &it.user));
        users.any(|it| it.phones == digest)
    }

    pub(super) fn on_phone(&mut self, time: Time, request: Request) {
        let is_meant = |it: &ListedUser| it.phones == request.digest;
        match &request.wish {
            Wish::Start(asked, id) => {
                let (tool_id, key) = (&asked.tool_id, &request.key);
                let may_pay = key.pays
                    && time.federation_ms >= Some(key.frozen_until_ms)
                    && !(key.is_limited && self.spent_ids().contains(&request.member_id));
                let tool = self
                    .list
                    .tool(tool_id)
                    .filter(|it| it.by_phone && self.list.log_key.is_some());
                let is_allowed =
                    tool.is_some_and(|it| may_pay || it.prices.unwrap_or_default().is_free());
                let time_ms = time.federation_ms.filter(|_| is_allowed);
                if let Some(Ok(permit)) = time_ms.map(|ms| self.list.permit(tool_id, is_meant, ms))
                {
                    let session = Session {
                        id: id.clone(),
                        ..self.permitted(tool_id, permit, key.is_limited)
                    };
                    self.start(time, tool_id, session);
                }
            }
            Wish::Stop(asked) => {
                let Some(tool) = self.saved.tools.get(&asked.tool_id) else {
                    return;
                };
                let Some(session) = tool.session() else {
                    return;
                };
                let is_own = session
                    .payer
                    .iter()
                    .any(|it| it.user.member_id == request.member_id);
                let is_maintainer = |it: &ListedUser| {
                    let mask = if request.key.is_admin {
                        it.maintains
                    } else {
                        it.appointed
                    };
                    is_meant(it) && self.list.is_in(&asked.tool_id, mask)
                };
                let ends_any =
                    tool.wiring.busy_watts > 0 && self.list.users.iter().any(is_maintainer);
                let is_named = session.id == asked.session_id;
                if (is_named && ends_any)
                    || (is_own && (is_named || asked.session_id == OWN_SESSION))
                {
                    self.stop(time, &asked.tool_id);
                }
            }
            Wish::Open(_) => {}
        }
    }
}
