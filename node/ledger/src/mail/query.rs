//! What a sender asks, and what a club sees of its mail.

use dctrl_proto::mail::{Lane, TAKEN_MAX};
use dctrl_proto::v1::{
    Club, ClubReply, DuesInvoice, MailKind, MailTemplate, MemberMail, MembershipView,
};

use super::{find, keys, turn};
use crate::core::keys::text;
use crate::core::tables;
use crate::{StateRead, clubs, dues, persons, sites};

const FAILED_MAX: usize = 100;

/// The ids of the next mails that a node may take, lane by lane.
#[must_use]
pub fn mails_due(state: &dyn StateRead, node: &str, now_ms: u64) -> Vec<u64> {
    let all = persons::keepers::of_club(state, None);
    let lanes = [Lane::Urgent, Lane::Usual, Lane::Bulk].map(keys::lane);
    let due = lanes.iter().flat_map(|lane| {
        tables::rows(state, lane)
            .map(|id| tables::must(find(state, id)))
            .take_while(|mail| mail.due_ms <= now_ms)
    });
    let own = due.filter(|mail| {
        turn::from_ms(state, &all, mail, node).is_some_and(|from_ms| from_ms <= now_ms)
    });
    own.map(|mail| mail.id).take(TAKEN_MAX).collect()
}

/// All that the ledger has to write a mail with.
#[derive(Clone, Debug)]
pub struct MailMatter {
    /// The mail.
    pub mail: MemberMail,
    /// In whose name it goes: a site's, or the federation's.
    pub name: String,
    /// That site's club.
    pub club: Club,
    /// Whom it is for.
    pub view: MembershipView,
    /// Where the words are the club's own.
    pub template: Option<MailTemplate>,
    /// Where it is about one.
    pub invoice: Option<DuesInvoice>,
}

/// Nothing for a mail that is not known any more.
#[must_use]
pub fn mail_matter(state: &dyn StateRead, id: u64) -> Option<MailMatter> {
    let mail = find(state, id).ok()?;
    let words = match mail.kind() {
        MailKind::News => text(keys::NEWS, &mail.about),
        kind => keys::template(&mail.site_id, &kind.word()),
    };
    Some(MailMatter {
        name: sites::find(state, &mail.site_id)
            .map_or_else(|| tables::genesis(state).name, |site| site.name),
        club: clubs::find(state, &mail.site_id).unwrap_or_default(),
        view: clubs::query::view(state, &mail.member_id),
        template: tables::read(state, &words),
        invoice: dues::invoices::find(state, &mail.about).ok(),
        mail,
    })
}

pub(crate) fn fill_in(state: &dyn StateRead, site_id: &str, reply: &mut ClubReply) {
    reply.templates = tables::rows(state, &keys::template(site_id, "")).collect();
    reply.mails_waiting = tables::walk(state, &keys::waiting(site_id))
        .map(|_| 1)
        .sum();
    let failed = keys::failed(site_id);
    let failed = tables::rows(state, &failed)
        .take(FAILED_MAX)
        .map(|id| tables::must(find(state, id)));
    reply.mails_failed = failed.collect();
}
