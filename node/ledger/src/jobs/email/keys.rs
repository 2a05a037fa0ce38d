//! Keys of email.

use dctrl_proto::email_template::Lane;
use dctrl_proto::v1::{MailState, MemberMail, SiteId};

use crate::core::keys::text;

pub(super) const EMAILS: &[u8] = b"mail/";
const LANES: &[u8] = b"mail-lane/";
pub(super) const WAITING: &[u8] = b"mail-waiting/";
const FAILED: &[u8] = b"mail-failed/";
const TEMPLATES: &[u8] = b"mail-template/";
/// By id: a `MailTemplate`.
pub(super) const NEWS: &[u8] = b"mail-news/";
/// By club: how many news it has sent lately.
pub(super) const NEWS_SENT: &[u8] = b"mail-news-sent/";
/// The last id.
pub(super) const NEWS_ENDS: &[u8] = b"mail-news-end/";
pub(super) const NEWS_END_TIMES: &[u8] = b"mail-news-end-at/";
pub(super) const NUMBER: &[u8] = b"mail-number";
pub(super) const ENDS: &[u8] = b"mail-end/";
pub(super) const END_TIMES: &[u8] = b"mail-end-at/";

/// Where all of its rows are.
pub(super) const TABLES: &[&[u8]] = &[
    EMAILS,
    LANES,
    WAITING,
    FAILED,
    TEMPLATES,
    NEWS,
    NEWS_SENT,
    NUMBER,
    ENDS,
    END_TIMES,
    NEWS_ENDS,
    NEWS_END_TIMES,
];

pub(super) fn email(id: u64) -> Vec<u8> {
    [EMAILS, &id.to_be_bytes()].concat()
}

/// The ids of what waits there, by when it is due.
pub(super) fn lane(lane: Lane) -> Vec<u8> {
    [LANES, &[lane as u8]].concat()
}

pub(super) fn waiting(site_id: &SiteId) -> Vec<u8> {
    text(WAITING, &format!("{site_id}/"))
}

pub(super) fn failed(site_id: &SiteId) -> Vec<u8> {
    text(FAILED, &format!("{site_id}/"))
}

/// All index keys under which an email's id stands. Of failed ones the newest is first.
pub(super) fn indexes(email: &MemberMail) -> Vec<Vec<u8>> {
    let id = email.id.to_be_bytes();
    match email.state() {
        MailState::Waiting => vec![
            [
                &lane(email.kind().lane())[..],
                &email.due_ms.to_be_bytes(),
                &id,
            ]
            .concat(),
            [&waiting(&email.site_id)[..], &id].concat(),
        ],
        MailState::Sent | MailState::Bounced => Vec::new(),
        _ => vec![[&failed(&email.site_id)[..], &(!email.id).to_be_bytes()].concat()],
    }
}

/// Without a kind, what those of a club begin with.
pub(super) fn template(site_id: &SiteId, kind: &str) -> Vec<u8> {
    text(TEMPLATES, &format!("{site_id}/{kind}"))
}
