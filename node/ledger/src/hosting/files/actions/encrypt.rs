//! `file.encrypt`: replaces a file from before the upgrade, or from a program that does not encrypt.

use dctrl_proto::v1::{FileEncrypt, Refusal, SiteFile};

use crate::StateRead;
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{aborted, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::files;
use crate::identity::nodes;

impl Action for FileEncrypt {
    type Plan = SiteFile;

    fn check(&self) -> Result<(), Refusal> {
        files::check_name(&self.site_id, &self.name)?;
        ids::bytes32("digest", &self.digest)?;
        ids::text("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteFile, Refusal> {
        let file = files::find(view.state, &self.site_id, &self.name)?;
        let node = nodes::name(view.state, caller);
        let is_same = (&file.digest, file.shown_to) == (&self.replaces, self.shown_to);
        ensure(
            is_same && !self.key.is_empty() && files::is_to_be_encrypted(view.state, &file, &node),
            || aborted(reason!("file.replaced")),
        )?;
        Ok(SiteFile { node, ..file })
    }

    fn execute(self, before: SiteFile, scope: &mut Scope<'_>, _: &Caller) -> String {
        let file = SiteFile {
            digest: self.digest,
            key: self.key,
            ..before
        };
        scope.put(files::key(&file.site_id, &file.name), &file);
        scope.emit_record(files::record(file));
        self.name
    }

    fn readers(self, _: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        let usage = files::key_use(&self.site_id, self.shown_to());
        Some(ActionTexts::new(usage))
    }
}
