//! Decides who may use an application, and which groups they have there.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::{
    CredentialOrigin, MemberId, Refusal, SiteId, SsoApp, SsoSession, SsoSettings, Standing,
    Training,
};

use crate::StateRead;
use crate::club::workshop::query::trainings_of;
use crate::core::audience::Reader;
use crate::core::money::DAY_MS;
use crate::core::refuse::{denied, ensure, unauth};
use crate::core::scope::{Scope, View};
use crate::identity::members::limits;
use crate::identity::sites::{groups, rights};
use crate::identity::visibility::reader;
use crate::identity::{club_records, members, tokens};

const PASSWORD_SESSION_MS: u64 = 30 * DAY_MS;

/// What a member is at an application's club.
#[derive(Clone, Debug, Default)]
pub struct SsoAccess {
    /// Their roles, and the encrypted names of their groups.
    pub groups: Vec<String>,
    /// The club's trainings that they have passed.
    pub trainings: Vec<Training>,
}

impl SsoAccess {
    fn is_chosen(&self, settings: &SsoSettings, member_id: &MemberId) -> bool {
        settings.is_for_all()
            || settings.member_ids.contains(member_id)
            || self.groups.iter().any(|it| settings.groups.contains(it))
            || (self.trainings.iter()).any(|it| settings.training_ids.contains(&it.id))
    }
}

/// A role at the club is not enough, because the details of another club's member are that club's.
fn is_member(state: &dyn StateRead, site_id: &SiteId, id: &MemberId) -> bool {
    let membership = club_records::membership(state, id);
    club_records::member_club(state, id) == *site_id
        && rights::belongs(state, id, site_id)
        && !membership.is_ok_and(|it| {
            let is_out = !it.standing().runs() || it.standing() == Standing::Suspended;
            it.site_id == site_id && (is_out || !it.into_member_id.is_empty())
        })
}

/// Whether a member may use an application on some device.
pub(super) fn of_member(
    state: &dyn StateRead,
    app: &SsoApp,
    id: &MemberId,
) -> Result<SsoAccess, Refusal> {
    let (site_id, settings) = (&app.site_id, app.settings());
    ensure(!app.removed && is_member(state, site_id, id), || {
        denied(reason!("sso.member"))
    })?;
    ensure(!app.is_stopped, || denied(reason!("sso.stopped")))?;
    let is_locked =
        || club_records::membership(state, id).is_ok_and(|it| it.standing() == Standing::Locked);
    ensure(!(settings.excludes_arrears && is_locked()), || {
        denied(reason!("sso.arrears"))
    })?;
    let mut access = SsoAccess {
        groups: groups::of(state, id, site_id),
        trainings: trainings_of(state, site_id, id),
    };
    if !access.groups.iter().any(|it| it == "member") {
        access.groups.insert(0, "member".to_owned());
    }
    ensure(access.is_chosen(&settings, id), || {
        denied(reason!("sso.not_chosen"))
    })?;
    Ok(access)
}

/// Whether a member may use an application on the device of this session. Admin roles count only if
/// its key has them, so that an email link does not make anybody the wiki's administrator.
pub(super) fn of_session(
    view: &View<'_>,
    app: &SsoApp,
    id: &MemberId,
    session: &SsoSession,
) -> Result<SsoAccess, Refusal> {
    let (state, key) = (view.state, &session.key);
    let mut access = of_member(state, app, id)?;
    let (reader, member) = (
        reader::reader_at(state, key, view.time_ms),
        members::require(state, id)?,
    );
    // The vault forgets a password session that has expired, so nothing could revoke it any more.
    let has_expired = !session.password_session_id.is_empty()
        && session.signed_in_ms.saturating_add(PASSWORD_SESSION_MS) < view.time_ms;
    let is_signed_in = reader != Reader::Anybody
        && members::all_keys(&member).any(|it| it == key)
        && !(has_expired || tokens::is_revoked(state, key, &session.password_session_id))
        && !limits::freeze(view, id).is_some_and(|it| it.stops(key));
    ensure(is_signed_in, || unauth(reason!("sso.device")))?;
    // Any of the staff could otherwise read a member's files at the application.
    match member.origin_of(key) {
        CredentialOrigin::Staff => return Err(denied(reason!("sso.staff_device"))),
        CredentialOrigin::Program if view.has(Change::Credentials) => {
            return Err(denied(reason!("key.limited/program")));
        }
        _ => {}
    }
    if !reader::holds_office(state, &member, key) {
        (access.groups).retain(|it| !(groups::is_role(it) && is_admin_role(it)));
    }
    ensure(access.is_chosen(&app.settings(), id), || {
        denied(reason!("sso.admin_role"))
    })?;
    Ok(access)
}

/// What a member is at an application's club, on the device of this session and at this time.
///
/// # Errors
/// Why they may not use the application there.
pub fn sso_access(
    state: &dyn StateRead,
    app: &SsoApp,
    member_id: &MemberId,
    session: &SsoSession,
    now_ms: u64,
) -> Result<SsoAccess, Refusal> {
    of_session(
        &Scope::open(state, 0, now_ms).view(),
        app,
        member_id,
        session,
    )
}
