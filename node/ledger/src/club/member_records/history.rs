//! Records who has changed what about a member, and tells the member and the board.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MailKind, MemberEvent, MemberId, SiteId};

use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::members::limits::PerDay;
use crate::identity::sites::rights;
use crate::jobs::email;

/// Both are by member, club and number, the newest first.
pub(crate) const HISTORY: &[u8] = b"member-history/";
pub(crate) const NOTES: &[u8] = b"member-note/";
/// For one member at one club.
const ENTRIES_MAX: u32 = 200;
/// How often a day the board hears the same kind of news about one member.
const EMAILS_MAX: u64 = 4;

fn prefix(table: &[u8], member_id: &MemberId, site_id: &SiteId) -> Vec<u8> {
    text(table, &format!("{member_id}/{site_id}/"))
}

pub(crate) fn key(table: &[u8], member_id: &MemberId, site_id: &SiteId, number: u32) -> Vec<u8> {
    [
        prefix(table, member_id, site_id),
        (u32::MAX - number).to_be_bytes().into(),
    ]
    .concat()
}

/// The newest entries of one of the two tables.
pub(crate) fn newest(
    state: &dyn StateRead,
    table: &[u8],
    member_id: &MemberId,
    site_id: &SiteId,
    count: usize,
) -> Vec<MemberEvent> {
    let rows = state.scan(&prefix(table, member_id, site_id), None, count);
    Vec::from_iter(rows.iter().map(|(key, value)| tables::decode(key, value)))
}

/// A member's entries at a club together with those of their merged duplicates, the newest first.
pub(crate) fn with_merged(
    state: &dyn StateRead,
    table: &[u8],
    member_id: &MemberId,
    site_id: &SiteId,
) -> Vec<MemberEvent> {
    let membership = club_records::present_or_former(state, member_id, site_id).unwrap_or_default();
    let ids = [member_id].into_iter().chain(&membership.merged_member_ids);
    let mut all =
        Vec::from_iter(ids.flat_map(|id| newest(state, table, id, site_id, ENTRIES_MAX as usize)));
    all.sort_by_key(|it| std::cmp::Reverse(it.time_ms));
    all
}

/// A member's entries at all clubs but their present one.
pub(crate) fn elsewhere(state: &dyn StateRead, member_id: &MemberId) -> Vec<MemberEvent> {
    let (present, own) = (
        club_records::site_of(state, member_id),
        text(HISTORY, &format!("{member_id}/")),
    );
    tables::rows::<MemberEvent>(state, &own)
        .filter(|it| it.site_id != present)
        .collect()
}

/// The entry that an email is about.
pub(crate) fn about(state: &dyn StateRead, site_id: &SiteId, about: &str) -> Option<MemberEvent> {
    let (member_id, number) = about.split_once('/')?;
    tables::read(
        state,
        &key(HISTORY, &member_id.into(), site_id, number.parse().ok()?),
    )
}

/// Numbers an entry and stores it.
pub(crate) fn append(scope: &mut Scope<'_>, table: &[u8], it: &mut MemberEvent) {
    let last = newest(scope, table, &it.member_id, &it.site_id, 1).pop();
    it.number = last.map_or(1, |last| last.number.saturating_add(1));
    it.time_ms = scope.time_ms();
    scope.put(key(table, &it.member_id, &it.site_id, it.number), it);
}

/// Removes the oldest entry of the new one's kind and author, or else the oldest of all. So nobody
/// can push other entries out by repeating an action.
fn make_room(scope: &mut Scope<'_>, new: &MemberEvent) {
    let all = newest(
        scope,
        HISTORY,
        &new.member_id,
        &new.site_id,
        ENTRIES_MAX as usize + 1,
    );
    let alike = all[1..]
        .iter()
        .rfind(|it| (&it.kind, &it.by_id) == (&new.kind, &new.by_id));
    if let Some(old) = alike
        .or(all.last())
        .filter(|_| all.len() > ENTRIES_MAX as usize)
    {
        scope.delete(key(HISTORY, &old.member_id, &old.site_id, old.number));
    }
}

/// Adds an entry to a member's history, and sends the emails that its kind calls for.
pub(crate) fn record(scope: &mut Scope<'_>, mut it: MemberEvent) {
    if it.site_id.is_empty() {
        it.site_id = club_records::site_of(scope, &it.member_id);
    }
    if scope.get(&text(club_records::CLUBS, &it.site_id)).is_none() {
        return;
    }
    append(scope, HISTORY, &mut it);
    if it.number > ENTRIES_MAX {
        make_room(scope, &it);
    }
    announce(scope, &it);
}

fn announce(scope: &mut Scope<'_>, it: &MemberEvent) {
    let (to_member, to_board) = match it.kind.as_str() {
        "plan" | "plan-withdrawn" | "household" | "pays-for" | "paused" | "pause-ended"
        | "waiting" | "duplicate" => (true, false),
        "offices" => (it.by_id != it.member_id, true),
        "notice" | "notice-withdrawn" => (false, it.by_id == it.member_id),
        "erasure-asked" | "erasure-due" | "disputed" => (false, true),
        _ => return,
    };
    let about = format!("{}/{}", it.member_id, it.number);
    if to_board {
        let emails = PerDay::new(
            &it.member_id,
            &format!("board-{}-{}", it.kind, it.site_id),
            EMAILS_MAX,
        );
        if !emails.allows(&scope.view()) {
            return;
        }
        emails.count(scope);
        for id in rights::holders(&scope.view(), &it.site_id, Permission::Resolve) {
            if id != it.by_id && id != it.member_id {
                email::enqueue(scope, &id, &it.site_id, MailKind::Board, &about);
            }
        }
    }
    if to_member {
        email::enqueue(
            scope,
            &it.member_id,
            &it.site_id,
            MailKind::Membership,
            &about,
        );
    }
}
