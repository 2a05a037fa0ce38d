//! Lists everything that a lost block could have revoked.

use dctrl_proto::v1::{ApiKey, CalendarFeed, Fob, Machine, MachineId, Member, MemberId, SsoApp};

use crate::StateRead;
use crate::club::fobs;
use crate::community::calendars;
use crate::core::{keys, tables};
use crate::hosting::{api_keys, sso};
use crate::identity::{machine_records, members};

/// What a key or fob is, and whose.
#[derive(Debug, PartialEq, Eq)]
pub enum Credential {
    /// A member's device, passkey or key file.
    Device(MemberId),
    /// A member's fob.
    Fob(MemberId),
    /// The key of a door or machine.
    Machine(MachineId),
    /// The API key with this name.
    ApiKey(String),
    /// The client secret of the application with this name.
    Application(String),
    /// The address of a member's calendar feed.
    Calendar(MemberId),
}

/// Every key and fob that is not revoked, with its public key or id.
pub fn credentials(state: &dyn StateRead) -> impl Iterator<Item = (Vec<u8>, Credential)> {
    let devices = tables::rows(state, keys::MEMBERS).flat_map(|member: Member| {
        let device = |key: &Vec<u8>| (key.clone(), Credential::Device(member.id.clone()));
        Vec::from_iter(members::all_keys(&member).map(device))
    });
    let fobs = tables::rows(state, fobs::keys::FOBS)
        .filter(|it: &Fob| !it.revoked)
        .map(|it| (it.id, Credential::Fob(it.member_id)));
    let machines = tables::rows(state, machine_records::MACHINES)
        .map(|it: Machine| (it.key, Credential::Machine(it.id)));
    let api_keys = tables::rows(state, api_keys::KEYS)
        .map(|it: ApiKey| (it.curve_key, Credential::ApiKey(it.id)));
    let applications = tables::rows(state, sso::APPS)
        .filter(|it: &SsoApp| !it.removed)
        .map(|it| {
            (
                it.secret_digest.clone(),
                Credential::Application(it.name().to_owned()),
            )
        });
    let calendars = tables::rows(state, calendars::FEEDS)
        .map(|it: CalendarFeed| (it.token_digest, Credential::Calendar(it.member_id)));
    (devices.chain(fobs).chain(machines).chain(api_keys)).chain(applications.chain(calendars))
}
