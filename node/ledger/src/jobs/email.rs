//! The email outbox. It stores no addresses, and no text except what a club wrote itself.

mod actions {
    pub(super) mod bounce;
    pub(super) mod choose;
    pub(super) mod news;
    pub(super) mod report;
    pub(super) mod resend;
    pub(super) mod take;
    pub(super) mod template;
}
mod keys;
pub(crate) mod officers;
pub(crate) mod query;
pub(crate) mod security;
mod turn;

use dctrl_proto::v1::{MailKind, MailState, MemberId, MemberMail, Person, Refusal, SiteId};

use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::migration::Migration;
use crate::core::money::DAY_MS;
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::persons;

/// How long to keep trying to send an email.
const TRIED_MS_MAX: u64 = 5 * DAY_MS;
/// News gets longer, because a daily limit can spread it over many days.
const NEWS_TRIED_MS_MAX: u64 = 20 * DAY_MS;
/// How long a finished email is remembered, because it may still bounce.
const KEPT_MS: u64 = 30 * DAY_MS;

pub(crate) static FEATURE: Feature = Feature {
    name: "mail",
    tables: &[keys::TABLES],
    actions: actions![
        MailBounce,
        MailChoose,
        MailNews,
        MailReport,
        MailResend,
        MailTake,
        MailTemplateSet
    ],
    migrations: &[&OLD_NEWS],
    deadlines: &[&ENDS, &NEWS_ENDS],
    watched: &[keys::WAITING, keys::EMAILS],
    waits_after_leap: true,
    recovered: |scope, _| skip_ids(scope),
    ..Feature::NONE
};

static ENDS: Queue = Queue {
    table: keys::ENDS,
    times: Some(keys::END_TIMES),
    operator_of: None,
    fire: expire,
};

/// By news: its text is deleted once no email can need it any more.
static NEWS_ENDS: Queue = Queue {
    table: keys::NEWS_ENDS,
    times: Some(keys::NEWS_END_TIMES),
    operator_of: None,
    fire: |scope, id| {
        if was_down(scope) {
            return keep_news(scope, id);
        }
        scope.delete(crate::core::keys::text(keys::NEWS, id));
    },
};

static OLD_NEWS: Migration = Migration {
    name: "news-expiry",
    table: keys::NEWS,
    visit: |scope, key, _| keep_news(scope, &String::from_utf8_lossy(&key[keys::NEWS.len()..])),
};

/// An email's id is in its Message-ID, and mail programs hide a second email with the same one.
fn skip_ids(scope: &mut Scope<'_>) {
    let last: u64 = tables::read(scope, keys::NUMBER).unwrap_or(0);
    scope.put(keys::NUMBER.to_vec(), &(last + 1_000_000));
}

fn keep_news(scope: &mut Scope<'_>, id: &str) {
    NEWS_ENDS.set(
        scope,
        id,
        Some((scope.time_ms() + KEPT_MS).next_multiple_of(DAY_MS)),
    );
}

/// Whether over a day has passed since the previous block, whose time the state still has.
fn was_down(scope: &Scope<'_>) -> bool {
    scope.time_ms() - tables::meta(scope).time_ms > DAY_MS
}

/// The emails to a member that are still known.
pub(crate) fn of_member(state: &dyn StateRead, member_id: &MemberId) -> Vec<MemberMail> {
    tables::mentioning(state, keys::EMAILS, member_id)
        .map(|(key, value)| tables::decode(&key, &value))
        .filter(|one: &MemberMail| one.member_id == member_id)
        .collect()
}

pub(crate) fn find(state: &dyn StateRead, id: u64) -> Result<MemberMail, Refusal> {
    tables::read(state, &keys::email(id)).ok_or_else(|| not_found(reason!("mail", id)))
}

/// Queues an email and returns its id, or 0 if the member cannot receive it or has opted out.
pub(crate) fn enqueue(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    site_id: &SiteId,
    kind: MailKind,
    about: &str,
) -> u64 {
    if !persons::person(scope, member_id).gets(kind) {
        return 0;
    }
    let email = new(scope, member_id, site_id, kind, about);
    let id = email.id;
    start(scope, email);
    id
}

/// An email with the next id.
fn new(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    site_id: &SiteId,
    kind: MailKind,
    about: &str,
) -> MemberMail {
    let id = tables::read(scope, keys::NUMBER).unwrap_or(0) + 1;
    scope.put(keys::NUMBER.to_vec(), &id);
    MemberMail {
        id,
        member_id: member_id.to_owned(),
        site_id: site_id.to_owned(),
        kind: kind.into(),
        about: about.to_owned(),
        height: scope.height(),
        time_ms: scope.time_ms(),
        ..MemberMail::default()
    }
}

/// Puts an email into its queue, and restarts its sending deadline.
fn start(scope: &mut Scope<'_>, mut email: MemberMail) {
    email.set_state(MailState::Waiting);
    email.due_ms = turn::after_quiet(scope, &email, scope.time_ms());
    save(scope, &email);
    let is_patient = email.kind() == MailKind::News;
    ends_after(
        scope,
        email.id,
        if is_patient {
            NEWS_TRIED_MS_MAX
        } else {
            TRIED_MS_MAX
        },
    );
}

/// Sets an email's deadline, rounded up to a whole day so that one block handles them all.
fn ends_after(scope: &mut Scope<'_>, id: u64, ms: u64) {
    let at_ms = (scope.time_ms() + ms).next_multiple_of(DAY_MS);
    ENDS.set(scope, &id.to_string(), Some(at_ms));
}

pub(crate) fn waits(state: &dyn StateRead, id: u64) -> bool {
    find(state, id).is_ok_and(|email| email.state() == MailState::Waiting)
}

/// Cancels an unsent email. A failed one is removed too, so that it cannot be resent.
pub(crate) fn withdraw(scope: &mut Scope<'_>, id: u64) {
    let has_failed = || find(scope, id).is_ok_and(|email| email.state() == MailState::Failed);
    if waits(scope, id) || has_failed() {
        remove(scope, id);
        ENDS.set(scope, &id.to_string(), None);
    }
}

/// Runs `work`. If `is_quiet`, nobody hears of the invoices that it pays or opens again.
pub(crate) fn quietly(scope: &mut Scope<'_>, is_quiet: bool, work: impl FnOnce(&mut Scope<'_>)) {
    if !is_quiet {
        return work(scope);
    }
    let last = |scope: &Scope<'_>| tables::read(scope, keys::NUMBER).unwrap_or(0_u64);
    let before = last(scope);
    work(scope);
    for id in before + 1..=last(scope) {
        let kind = find(scope, id).map(|email| email.kind());
        if matches!(kind, Ok(MailKind::Receipt | MailKind::Reopened)) {
            withdraw(scope, id);
        }
    }
}

fn remove(scope: &mut Scope<'_>, id: u64) {
    if let Ok(before) = find(scope, id) {
        scope.delete(keys::email(id));
        for key in keys::indexes(&before) {
            scope.delete(key);
        }
    }
}

fn save(scope: &mut Scope<'_>, email: &MemberMail) {
    remove(scope, email.id);
    scope.put(keys::email(email.id), email);
    for key in keys::indexes(email) {
        scope.put(key, &email.id);
    }
}

fn end(scope: &mut Scope<'_>, email: MemberMail, state: MailState) {
    let person = persons::person(scope, &email.member_id);
    if state == MailState::Bounced && person.version == email.version && email.former_version == 0 {
        persons::save(
            scope,
            &Person {
                bounced: true,
                ..person
            },
        );
    }
    if state != MailState::Failed {
        security::release(scope, &email);
    }
    ends_after(scope, email.id, KEPT_MS);
    save(
        scope,
        &MemberMail {
            state: state.into(),
            taken: false,
            ..email
        },
    );
}

fn expire(scope: &mut Scope<'_>, id: &str) {
    let email = tables::must(find(scope, id.parse().expect("a mail's id is a number")));
    let was_down = was_down(scope);
    if email.state() != MailState::Waiting
        || !persons::person(scope, &email.member_id).can_get(&email)
    {
        security::release(scope, &email);
        remove(scope, email.id);
    } else if was_down {
        ends_after(scope, email.id, 2 * DAY_MS);
    } else {
        end(scope, email, MailState::Failed);
    }
}
