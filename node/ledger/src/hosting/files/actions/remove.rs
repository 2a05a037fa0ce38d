//! `file.remove`: the nodes delete the bytes when nothing names them.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{FileRemove, Refusal, SiteFile};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::{addons, files};
use crate::identity::sites::rights;

impl Action for FileRemove {
    type Plan = SiteFile;

    fn check(&self) -> Result<(), Refusal> {
        files::check_name(&self.site_id, &self.name)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteFile, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let file = files::find(view.state, &self.site_id, &self.name)?;
        ensure(
            !addons::boots_from(view.state, &self.site_id, &file.digest),
            || precond(reason!("file.used")),
        )?;
        Ok(file)
    }

    fn execute(self, file: SiteFile, scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.delete(files::key(&self.site_id, &self.name));
        files::emit_removal(scope, file);
        self.name
    }
}
