//! `books.attach`, and the room that receipts take at the nodes.

use dctrl_proto::action::Payload;
use dctrl_proto::books::ATTACHMENT_BYTES_MAX;
use dctrl_proto::v1::{Attachment, BookLine, BooksAttach, Refusal, SiteFile, SiteId};

use super::{ATTACHED_BYTES, ATTACHMENTS, key, lines, text_use};
use crate::StateRead;
use crate::club::bank::for_treasurer;
use crate::core::caller::{Caller, Principal};
use crate::core::keys::text;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{ensure, exhausted, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::{nodes, responsibility};

/// For all sites of one operator: some thousand photos.
const OPERATOR_BYTES_MAX: u64 = 2 << 30;
/// A file counts as at least this large, which also limits how many there are.
const COUNTED_BYTES_MIN: u64 = 64 << 10;

pub(in crate::club) fn check(it: &Attachment) -> Result<(), Refusal> {
    ids::bytes32("attachment.digest", &it.digest)?;
    ids::text("attachment.key", &it.key)?;
    ensure((1..=ATTACHMENT_BYTES_MAX).contains(&it.bytes), || {
        invalid("attachment", reason!("books.attachment"))
    })
}

fn used(state: &dyn StateRead, operator_id: &str) -> u64 {
    tables::read(state, &text(ATTACHED_BYTES, operator_id)).unwrap_or(0)
}

pub(in crate::club) fn require_room<'a>(
    view: &View<'_>,
    site_id: &SiteId,
    files: impl Iterator<Item = &'a Attachment>,
) -> Result<(), Refusal> {
    let mut more = 0;
    for it in files {
        nodes::require_named(view.state, &it.node)?;
        more += it.bytes.max(COUNTED_BYTES_MIN);
    }
    let used = || used(view.state, &responsibility::for_site(view.state, site_id));
    ensure(more == 0 || used() + more <= OPERATOR_BYTES_MAX, || {
        exhausted(reason!("books.room"))
    })
}

/// Has the nodes keep this file for a line or claim, and no longer the one that it had.
pub(in crate::club) fn keep(
    scope: &mut Scope<'_>,
    site_id: &SiteId,
    name: &str,
    it: Option<&Attachment>,
) {
    let key = key(ATTACHMENTS, site_id, name);
    if let Some(before) = tables::read::<SiteFile>(scope, &key) {
        let left = used(scope, &before.put_by) - before.bytes.max(COUNTED_BYTES_MIN);
        scope.put(text(ATTACHED_BYTES, &before.put_by), &left);
        scope.delete(key.clone());
    }
    let Some(it) = it else { return };
    let file = SiteFile {
        site_id: site_id.clone(),
        name: name.to_owned(),
        digest: it.digest.clone(),
        bytes: it.bytes,
        node: it.node.clone(),
        // Here it is the operator whose room the file takes.
        put_by: responsibility::for_site(scope, site_id),
        time_ms: scope.time_ms(),
        ..SiteFile::default()
    };
    let now = used(scope, &file.put_by) + it.bytes.max(COUNTED_BYTES_MIN);
    scope.put(text(ATTACHED_BYTES, &file.put_by), &now);
    scope.put(key, &file);
}

impl Action for BooksAttach {
    type Plan = Box<BookLine>;

    fn check(&self) -> Result<(), Refusal> {
        lines::check_path(&self.site_id, &self.booked_on, &self.line_id)?;
        self.attachment.iter().try_for_each(check)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let line = lines::find(view.state, &self.site_id, &self.booked_on, &self.line_id)?;
        if line.attachment.is_some() {
            lines::require_open_year(view.state, &self.site_id, &line)?;
        }
        require_room(view, &self.site_id, self.attachment.iter())?;
        Ok(Box::new(line))
    }

    fn execute(self, mut line: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        keep(scope, &self.site_id, &line.path(), self.attachment.as_ref());
        line.attachment = self.attachment;
        lines::save(scope, &self.site_id, &line);
        self.line_id
    }

    fn readers(self, _: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        Some(ActionTexts::new(text_use(&self.site_id, None)))
    }
}
