//! `club.page`: what strangers see of a club.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{ClubPage, ClubPageSet, Refusal};

use crate::club::clubs;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::keys::text;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;

const TEXT_BYTES_MAX: usize = 4_000;

impl Action for ClubPageSet {
    type Plan = ClubPage;

    fn check(&self) -> Result<(), Refusal> {
        let page = self.page.clone().unwrap_or_default();
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("page.language", &page.language)?;
        ids::prose("page.text", &page.text, TEXT_BYTES_MAX)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<ClubPage, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        club_records::require(view.state, &self.site_id)?;
        Ok(self.page.clone().unwrap_or_default())
    }

    fn execute(self, page: ClubPage, scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.put(text(clubs::PAGES, &self.site_id), &page);
        self.site_id.into()
    }
}
