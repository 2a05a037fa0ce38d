//! `mail.template`: sets a club's own wording for emails about dues.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{MailTemplate, MailTemplateSet, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;
use crate::jobs::email;

impl Action for MailTemplateSet {
    type Plan = MailTemplate;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        let template = self.template.clone().unwrap_or_default();
        ensure(template.kind().is_of_dues(), || {
            invalid("template.kind", reason!("mail.kind"))
        })?;
        if template.subject.is_empty() && template.text.is_empty() {
            return Ok(());
        }
        template.check()
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let club = club_records::require(view.state, &self.site_id)?;
        let template = self.template.clone().unwrap_or_default();
        if !template.text.is_empty() {
            template.without_fields(&club).check_placeholders()?;
        }
        Ok(template)
    }

    fn execute(self, template: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let key = email::keys::template(&self.site_id, &template.kind().word());
        if template.text.is_empty() {
            scope.delete(key);
        } else {
            scope.put(key, &template);
        }
        self.site_id.into()
    }
}
