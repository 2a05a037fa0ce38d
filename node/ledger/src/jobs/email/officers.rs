//! Who hears of what needs them.

use std::collections::BTreeSet;

use dctrl_proto::card;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Addon, Machine, MachineIncident, MailKind, MemberId, Payout, PayoutState, Release, SiteId,
    Vend, Webhook,
};

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, members, persons};
use crate::jobs::email;

/// The copayers whom a payout awaits, whenever it awaits something else of them.
pub(crate) fn payout_changed(scope: &mut Scope<'_>, before: Option<&Payout>, payout: &Payout) {
    let task = |one: &Payout| (one.state() == PayoutState::Proposed, one.versions.len());
    let knows = |who: &&String| {
        before.is_some_and(|before| task(before) == task(payout) && before.awaited.contains(who))
    };
    for id in payout
        .awaited
        .iter()
        .filter(|who| !knows(who))
        .filter_map(|who| who.strip_prefix("member/"))
    {
        email::enqueue(
            scope,
            &id.into(),
            &SiteId::NONE,
            MailKind::Payout,
            &payout.id,
        );
    }
}

/// Those who can decide an uncertain vend, and those who hear of all the machine's incidents.
fn told_of_sales(scope: &Scope<'_>, site_id: &SiteId) -> BTreeSet<MemberId> {
    let mut all = in_charge(scope, site_id, Permission::Resolve);
    if scope.has(Change::MachineIncidents) {
        all.extend(in_charge(scope, site_id, Permission::Machines));
    }
    all
}

pub(crate) fn vend_uncertain(scope: &mut Scope<'_>, vend: &Vend) {
    let site_id = tables::must(machine_records::find(scope, &vend.machine_id)).site;
    for id in told_of_sales(scope, &site_id) {
        email::enqueue(scope, &id, &SiteId::NONE, MailKind::Uncertain, &vend.id);
    }
}

/// Those who were told that it began.
pub(crate) fn incident_over(scope: &mut Scope<'_>, machine: &Machine, it: &MachineIncident) {
    let told = match it.id.starts_with("sale/") {
        true => told_of_sales(scope, &machine.site),
        false => in_charge(scope, &machine.site, Permission::Machines),
    };
    let text = format!("This is over: {}", it.text);
    for id in told {
        email::enqueue(scope, &id, &SiteId::NONE, MailKind::Alarm, &text);
    }
}

/// Those who manage a machine.
pub(crate) fn alarm(scope: &mut Scope<'_>, machine: &Machine, text: &str) {
    for id in in_charge(scope, &machine.site, Permission::Machines) {
        email::enqueue(scope, &id, &SiteId::NONE, MailKind::Alarm, text);
    }
}

/// Whether anybody would get the emails about the incidents of a machine at this site.
#[must_use]
pub fn emails_incidents(state: &dyn StateRead, site_id: &SiteId) -> bool {
    let scope = Scope::present(state);
    let gets = |id: &MemberId| persons::person(state, id).gets(MailKind::Alarm);
    scope.has(Change::MachineIncidents)
        && (in_charge(&scope, site_id, Permission::Machines).iter()).any(gets)
}

/// Those who can accept an application.
pub(crate) fn application(scope: &mut Scope<'_>, site_id: &SiteId, applicant_id: &MemberId) {
    for id in in_charge(scope, site_id, Permission::People) {
        email::enqueue(scope, &id, site_id, MailKind::Application, applicant_id);
    }
}

/// The board, which has only some days to answer a dispute.
pub(crate) fn card_disputed(scope: &mut Scope<'_>, site_id: &SiteId) {
    for id in in_charge(scope, site_id, Permission::Resolve) {
        email::enqueue(scope, &id, site_id, MailKind::Board, card::DISPUTED);
    }
}

/// Those who can let a webhook go on.
pub(crate) fn webhook_paused(scope: &mut Scope<'_>, hook: &Webhook) {
    let words = format!(
        "The webhook {} of {} is paused: {}. Its events wait.",
        hook.id, hook.site_id, hook.trouble
    );
    for id in in_charge(scope, &hook.site_id, Permission::Manage) {
        email::enqueue(scope, &id, &SiteId::NONE, MailKind::Webhook, &words);
    }
}

/// Those who manage its site.
pub(crate) fn addon_unwell(scope: &mut Scope<'_>, addon: &Addon) {
    let words = format!(
        "The add-on {} of {} does not run. {}",
        addon.id, addon.site_id, addon.words
    );
    for id in in_charge(scope, &addon.site_id, Permission::Manage) {
        email::enqueue(scope, &id, &SiteId::NONE, MailKind::Addon, &words);
    }
}

/// Its publisher, and those who manage the sites that had it.
pub(crate) fn rolled_back(scope: &mut Scope<'_>, release: &Release, reached: &[Addon]) {
    let words = format!(
        "Release {} of {} is rolled back. {}",
        release.version, release.addon_id, release.reason
    );
    let managers = reached
        .iter()
        .flat_map(|one| in_charge(scope, &one.site_id, Permission::Manage));
    for id in managers
        .chain([release.publisher_id.clone()])
        .collect::<BTreeSet<_>>()
    {
        email::enqueue(scope, &id, &SiteId::NONE, MailKind::Addon, &words);
    }
}

fn in_charge(scope: &Scope<'_>, site_id: &SiteId, permission: Permission) -> BTreeSet<MemberId> {
    match sites::find(scope, site_id) {
        Some(_) => rights::holders(&scope.view(), site_id, permission),
        None => members::operators(scope)
            .into_iter()
            .map(|one| one.id)
            .collect(),
    }
}
