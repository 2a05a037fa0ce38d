//! The credentials that wait for a club's review, and `credential.review`, which confirms or ends them.

use dctrl_proto::action::Payload;
use dctrl_proto::credential::{ADDRESS, REVIEWED_MAX, ROLE};
use dctrl_proto::site::Permission;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Credential, CredentialOrigin, CredentialReview, Doubt, MemberId, Refusal, SiteId,
};

use super::{Fate, devices};
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::caller::Caller;
use crate::core::credential::{Announcement, Recipients};
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::refuse::{denied, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{budget, ids, recovery};
use crate::identity::sites::{self, offices, rights};

/// By site, kind and id.
pub(super) const LIST: &[u8] = b"credential-waiting/";
pub(super) const GRACE_TABLES: &[&[u8]] = &[b"credential-grace/", b"credential-grace-at/"];

/// For how long a credential that a club depends on goes on working without a confirmation.
const GRACE_MS: u64 = 30 * DAY_MS;
/// How long before that ends the board is reminded.
const REMINDER_MS: u64 = 7 * DAY_MS;

pub(super) const SOURCE: Source = Source {
    number: 63,
    topic: "credential",
    audience: Audience::Member(|_, event| match event {
        Event::Credential(it) => Whose::Circle(Circle::staff(&it.site_id)),
        _ => Whose::Members(Vec::new()),
    }),
    table: LIST,
    record: |state, key, _| {
        let row = String::from_utf8_lossy(&key[LIST.len()..]);
        super::find_named(state, row.split_once('/')?.1).map(event)
    },
    search: None,
    data_copy: DataCopy::IfNamed,
};

/// By credential. It fires for the reminder, and again when the time is over.
pub(super) static GRACE_ENDS: Queue = Queue {
    table: GRACE_TABLES[0],
    times: Some(GRACE_TABLES[1]),
    operator_of: Some(super::reviews::operator_of),
    fire: |scope, name| {
        let Some(it) = super::find_named(scope, name) else {
            return;
        };
        if scope.time_ms() < it.stops_ms {
            tell_board(scope, &it, "reminder");
            GRACE_ENDS.set(scope, name, Some(it.stops_ms));
        } else {
            tell_board(scope, &it, "stopped");
            stop(scope, it);
        }
    },
};

fn event(it: Credential) -> RecordEvent {
    RecordEvent::new("credential", Event::Credential(it))
}

fn key(it: &Credential) -> Vec<u8> {
    text(LIST, &format!("{}/{}", it.site_id, it.name()))
}

pub(super) fn list(scope: &mut Scope<'_>, it: &Credential) {
    if !it.site_id.is_empty() {
        scope.put_bytes(key(it), &[]);
        scope.emit_record(event(it.clone()));
    }
}

pub(super) fn unlist(scope: &mut Scope<'_>, mut it: Credential) {
    GRACE_ENDS.set(scope, &it.name(), None);
    if !it.site_id.is_empty() {
        scope.delete(key(&it));
        it.removed = true;
        scope.emit_record(event(it));
    }
}

pub(super) fn tell_board(scope: &mut Scope<'_>, it: &Credential, topic: &'static str) {
    let announcement = Announcement {
        topic,
        id: &it.by_id,
        site_id: &it.site_id,
        to: Recipients::Board,
        per_day: 1,
    };
    announcement.send(scope);
}

/// Puts a credential that has lost its reason on the list, and stops it now or later.
pub(super) fn begin(scope: &mut Scope<'_>, before: Credential, doubt: Doubt) {
    let (now_ms, mut it) = (scope.time_ms(), before.clone());
    it.set_doubt(doubt);
    if it.by_id.is_empty() {
        it.by_id = it.issuer_id.clone();
    }
    if before.doubt() != doubt {
        tell_board(scope, &it, "review");
    }
    let is_suspect =
        (it.is_sensitive || doubt == Doubt::Device) && devices::is_recent(it.made_ms, now_ms);
    match super::kind(&it.kind).fate {
        Fate::Stops(_) => return stop(scope, it),
        Fate::Lingers(_) if is_suspect => return stop(scope, it),
        Fate::Lingers(_) if it.stops_ms == 0 => {
            it.stops_ms = now_ms + GRACE_MS;
            set_reminder(scope, &it);
        }
        _ => {}
    }
    if it != before {
        super::save(scope, &it);
    }
}

pub(super) fn set_reminder(scope: &mut Scope<'_>, it: &Credential) {
    if it.stops_ms > 0 && !it.is_stopped {
        GRACE_ENDS.set(scope, &it.name(), Some(it.stops_ms - REMINDER_MS));
    }
}

fn switch(scope: &mut Scope<'_>, it: &Credential, is_on: bool) {
    if let Fate::Stops(switch) | Fate::Lingers(switch) = super::kind(&it.kind).fate {
        switch(scope, it, is_on);
    }
}

fn stop(scope: &mut Scope<'_>, mut it: Credential) {
    (it.is_stopped, it.stops_ms) = (true, scope.time_ms());
    GRACE_ENDS.set(scope, &it.name(), None);
    super::save(scope, &it);
    recovery::note_revocation(scope);
    switch(scope, &it, false);
}

fn confirm(scope: &mut Scope<'_>, caller: &Caller, before: &Credential) {
    let signer_id = &caller.signing_member().id;
    let mut it = Credential {
        kind: before.kind.clone(),
        id: before.id.clone(),
        member_id: before.member_id.clone(),
        by_id: signer_id.clone(),
        key: caller.key.to_vec(),
        since_ms: scope.time_ms(),
        origin: before.origin,
        made_ms: before.made_ms.max(1),
        label: before.label.clone(),
        ..super::by_role(&before.site_id, signer_id, Permission::Manage)
    };
    if it.kind == ADDRESS {
        it.set_origin(CredentialOrigin::Email);
    }
    super::forget(scope, &it.kind, &it.id);
    super::save(scope, &it);
    if before.is_stopped || it.kind == ADDRESS {
        switch(scope, &it, true);
    }
}

/// Whether a member has a role that a thief may have given them.
fn is_suspect(view: &View<'_>, id: &MemberId, site_id: &SiteId) -> bool {
    sites::lineage(view.state, site_id).any(|site| {
        offices::records(view.state, &site.id, id)
            .any(|it| it.doubt() == Doubt::Device && devices::is_recent(it.made_ms, view.time_ms))
    })
}

/// Nobody confirms their own role, or an address that they have changed, while somebody else could.
fn require_second(view: &View<'_>, caller: &Caller, it: &Credential) -> Result<(), Refusal> {
    let id = caller.member_id()?;
    let is_own_address = it.kind == ADDRESS
        && it.origin() != CredentialOrigin::Email
        && [&it.by_id, &it.issuer_id].contains(&id)
        && it.member_id != *id;
    ensure(!is_own_address || is_alone(view, &it.site_id), || {
        denied(reason!("credential.own"))
    })?;
    let is_own_role = it.kind == ROLE && it.member_id == *id;
    ensure(!is_own_role || is_alone(view, &it.site_id), unconfirmed)
}

fn is_alone(view: &View<'_>, site_id: &SiteId) -> bool {
    rights::holders(view, site_id, Permission::Manage).len() <= 1
}

fn unconfirmed() -> Refusal {
    denied(reason!("credential.own/role"))
}

fn require_allowed(
    view: &View<'_>,
    caller: &Caller,
    it: &Credential,
    end: bool,
) -> Result<(), Refusal> {
    match end {
        true => (super::kind(&it.kind).may_end)(view, caller, it),
        false => require_second(view, caller, it),
    }
}

impl Action for CredentialReview {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ensure(self.ids.len() <= REVIEWED_MAX, || {
            invalid("ids", reason!("credential.count", max = REVIEWED_MAX))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        ensure(
            !is_suspect(view, caller.member_id()?, &self.site_id) || is_alone(view, &self.site_id),
            unconfirmed,
        )?;
        // It does what it can, and is refused only if that is nothing.
        let all = self
            .ids
            .iter()
            .filter_map(|name| find_waiting(view, self, name));
        let outcomes = all.map(|it| require_allowed(view, caller, &it, self.end));
        outcomes.reduce(Result::or).unwrap_or(Ok(()))
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        for name in &self.ids {
            scope.meter().declare(budget::STEP_COST);
            // Ending one can remove another, or make it the last of its kind.
            let view = scope.view();
            let found = find_waiting(&view, &self, name);
            match found.filter(|it| require_allowed(&view, caller, it, self.end).is_ok()) {
                Some(it) if !self.end => confirm(scope, caller, &it),
                Some(it) => {
                    recovery::note_revocation(scope);
                    super::end(scope, &it);
                }
                None => {}
            }
        }
        self.site_id.into()
    }
}

/// The credential with this name, if it waits at the review's site.
fn find_waiting(view: &View<'_>, review: &CredentialReview, name: &str) -> Option<Credential> {
    super::find_named(view.state, name)
        .filter(|it| it.site_id == review.site_id && it.doubt() != Doubt::None)
}
