//! `file.put`: a name for bytes.

use dctrl_proto::action::Payload;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{FilePut, Refusal, ShownTo, SiteFile};

use crate::StateRead;
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::files;
use crate::identity::sites::rights;
use crate::identity::{club_records, nodes};

const CLEAR_MS: u64 = 10 * 60_000;

impl Action for FilePut {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        files::check_name(&self.site_id, &self.name)?;
        files::check_shown(self.shown_to)?;
        ids::bytes32("digest", &self.digest)?;
        ids::text("media_type", &self.media_type)?;
        ids::text("key", &self.key)?;
        let is_open = self.stays_unencrypted || self.shown_to() == ShownTo::Everybody;
        ensure(self.key.is_empty() || !is_open, || {
            invalid("key", reason!("file.key"))
        })?;
        ensure((1..=files::FILE_BYTES_MAX).contains(&self.bytes), || {
            invalid("bytes", reason!("file.bytes"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        nodes::require_named(view.state, &self.node)?;
        files::require_room(view.state, &self.site_id, &self.name, self.bytes)?;
        files::require_operator_room(view, &self.site_id, &self.name, self.bytes)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        // Who may see it no more is told that it is gone.
        if let Ok(before) = files::find(scope, &self.site_id, &self.name)
            && before.shown_to != self.shown_to
        {
            files::emit_removal(scope, before);
        }
        let Self {
            site_id,
            name,
            digest,
            bytes,
            media_type,
            node,
            shown_to,
            key,
            stays_unencrypted,
        } = self;
        let put_by = caller.signing_member().id.clone();
        let waits = scope.has(Change::DataStaysWithClub)
            && key.is_empty()
            && club_records::nearest(scope, &site_id).is_some();
        let file = SiteFile {
            clear_until_ms: if waits { scope.time_ms() + CLEAR_MS } else { 0 },
            site_id,
            name: name.clone(),
            digest,
            bytes,
            media_type,
            node,
            shown_to,
            put_by,
            time_ms: scope.time_ms(),
            removed: false,
            key,
            stays_unencrypted,
        };
        scope.put(files::key(&file.site_id, &name), &file);
        scope.emit_record(files::record(file));
        name
    }

    fn readers(self, _: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        let usage = files::key_use(&self.site_id, self.shown_to());
        Some(ActionTexts::new(usage))
    }
}
