//! Stops webhooks and releases when the people behind them lose their role, and takes add-ons off
//! a removed node.

use dctrl_proto::credential::{PUBLISHER, WEBHOOK};
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Addon, AddonHealth, Credential, CredentialOrigin, Doubt, Webhook};

use crate::core::credential::{Fate, Kind};
use crate::core::feature::Feature;
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::hosting::{addons, webhooks};
use crate::identity::credentials::{self, Maker, by_role};
use crate::identity::responsibility;
use crate::identity::sites::rights;
use crate::jobs::email::officers;

/// By site and add-on: it takes no releases until the site names a publisher again.
const UNPUBLISHED: &[u8] = b"addon-without-publisher/";

pub(crate) static FEATURE: Feature = Feature {
    name: "hosting_authority",
    tables: &[&[UNPUBLISHED]],
    derived: &[Derived::Index(&BY_NODE)],
    migrations: &[&EXISTING_WEBHOOKS, &EXISTING_ADDONS],
    credentials: &[
        &Kind {
            name: PUBLISHER,
            end: |scope, it| scope.put_bytes(text(UNPUBLISHED, &it.id), &[]),
            ..Kind::DEFAULT
        },
        &Kind {
            name: WEBHOOK,
            fate: Fate::Stops(switch_webhook),
            end: |scope, it| {
                if let Some(hook) = tables::read(scope, &text(webhooks::WEBHOOKS, &it.id)) {
                    remove_webhook(scope, &hook);
                }
            },
            ..Kind::DEFAULT
        },
    ],
    node_removed,
    ..Feature::NONE
};

static BY_NODE: Index = Index {
    name: "addons-by-node",
    table: addons::ADDONS,
    groups: |key, value| vec![tables::decode::<Addon>(key, value).node],
};

/// Older versions did not record who had set a webhook, so it counts as the responsible operator's.
static EXISTING_WEBHOOKS: Migration = Migration {
    name: "webhook-grants",
    table: webhooks::WEBHOOKS,
    visit: |scope, key, value| {
        let hook: Webhook = tables::decode(key, value);
        let mut managers = rights::holders(&scope.view(), &hook.site_id, Permission::Manage);
        let responsible = managers.take(&responsibility::for_site(scope, &hook.site_id));
        if let Some(by) = responsible.or_else(|| managers.pop_first()) {
            let it = by_role(&hook.site_id, &by, Permission::Manage);
            credentials::adopt(scope, WEBHOOK, &row(&hook.site_id, &hook.id), it);
        }
    },
};

static EXISTING_ADDONS: Migration = Migration {
    name: "publisher-grants",
    table: addons::ADDONS,
    visit: |scope, key, value| {
        let addon = tables::decode(key, value);
        if has_publisher(&scope.view(), &addon) {
            record_publisher(scope, &addon);
        }
    },
};

fn row(site_id: &str, id: &str) -> String {
    format!("{site_id}/{id}")
}

/// Lets a webhook rest on the role of the member who has chosen its receiver.
pub(super) fn record_webhook(scope: &mut Scope<'_>, hook: &Webhook, maker: &Maker) {
    let it = Credential {
        origin: CredentialOrigin::Program.into(),
        label: hook.id.clone(),
        ..by_role(&hook.site_id, &maker.id, Permission::Manage)
    };
    credentials::record(scope, WEBHOOK, &row(&hook.site_id, &hook.id), maker, it);
}

/// Whoever resumes a webhook that has lost its owner takes it over.
pub(super) fn resume_webhook(scope: &mut Scope<'_>, hook: &Webhook, maker: &Maker) {
    let before = credentials::find(scope, WEBHOOK, &row(&hook.site_id, &hook.id));
    if before.is_none_or(|it| it.doubt() != Doubt::None) {
        record_webhook(scope, hook, maker);
    }
}

pub(super) fn remove_webhook(scope: &mut Scope<'_>, hook: &Webhook) {
    let row = row(&hook.site_id, &hook.id);
    scope.delete(text(webhooks::WEBHOOKS, &row));
    webhooks::QUOTA.release(scope, &row);
    credentials::forget(scope, WEBHOOK, &row);
}

/// Lets a publisher's right rest on their admin role or membership at the site, if they have one.
pub(super) fn record_publisher(scope: &mut Scope<'_>, addon: &Addon) {
    forget_publisher(scope, addon);
    let (site_id, by) = (&addon.site_id, &addon.publisher_id);
    let mut permissions = [Permission::Read, Permission::Tab].into_iter();
    if let Some(permission) = permissions.find(|one| rights::has(scope, by, site_id, *one)) {
        let it = by_role(site_id, by, permission);
        credentials::record(
            scope,
            PUBLISHER,
            &row(site_id, &addon.id),
            &Maker::named(by),
            it,
        );
    }
}

pub(super) fn forget_publisher(scope: &mut Scope<'_>, addon: &Addon) {
    let row = row(&addon.site_id, &addon.id);
    credentials::forget(scope, PUBLISHER, &row);
    scope.delete_if_present(text(UNPUBLISHED, &row));
}

/// Whether an add-on still takes its publisher's releases.
pub(super) fn has_publisher(view: &View<'_>, addon: &Addon) -> bool {
    let row = row(&addon.site_id, &addon.id);
    view.state.get(&text(UNPUBLISHED, &row)).is_none()
        && credentials::counts(view.state, PUBLISHER, &row)
}

fn switch_webhook(scope: &mut Scope<'_>, it: &Credential, is_on: bool) {
    let Some(mut hook) = tables::read::<Webhook>(scope, &text(webhooks::WEBHOOKS, &it.id)) else {
        return;
    };
    hook.paused = !is_on;
    if is_on {
        hook.trouble.clear();
        webhooks::renew(&mut hook);
    } else {
        let why = match it.doubt() {
            Doubt::Device => "the device on which it was set up is lost",
            _ => "the member who set it up no longer manages the site",
        };
        why.clone_into(&mut hook.trouble);
        officers::webhook_paused(scope, &hook);
    }
    webhooks::save(scope, hook);
}

fn node_removed(scope: &mut Scope<'_>, name: &str) {
    for mut addon in BY_NODE.rows::<Addon>(scope, name) {
        addon.node.clear();
        addon.set_health(AddonHealth::Unavailable);
        addon.words = format!("Node {name} has left the federation: name another one.");
        addons::save(scope, &addon);
    }
}
