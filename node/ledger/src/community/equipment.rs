//! Keys and tools that a site lends: who has one, who has reserved it, and where it is.
//! On the wire a piece of equipment is called an asset.

mod actions {
    pub(super) mod lend;
    pub(super) mod relocate;
    pub(super) mod reserve;
    pub(super) mod set;
}
pub(crate) mod query;

use dctrl_proto::calendar::Day;
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Asset, AssetStep, MailKind, MemberId, Refusal, Reservation, SiteId};

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::caller::Caller;
use crate::core::deadlines::Queue;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::scope::{Scope, View};
use crate::core::search::{Document, Searchable};
use crate::core::tables;
use crate::identity::responsibility::shares;
use crate::identity::{club_records, visibility};
use crate::jobs::email;

const ASSETS: &[u8] = b"asset/";
const LOANS: &[u8] = b"asset-due/";
const LOAN_TIMES: &[u8] = b"asset-due-at/";
const HISTORY_MAX: usize = 20;
/// The hour at which the reminder is sent, on the day after a loan ends.
const REMINDING_HOUR: u32 = 9;

pub(crate) static FEATURE: Feature = Feature {
    name: "assets",
    tables: &[&[ASSETS, LOANS, LOAN_TIMES]],
    actions: actions![AssetLend, AssetMove, AssetReserve, AssetSet],
    records: &[Source {
        number: 27,
        topic: "asset",
        audience: Audience::Member(|_, event| match event {
            Event::Asset(it) => Whose::Circle(circle(it)),
            _ => Whose::Circle(Circle::default()),
        }),
        table: ASSETS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        search: Some(Searchable {
            kind: "asset",
            position: 60,
            document,
        }),
        ..Source::DEFAULT
    }],
    deadlines: &[&OVERDUE],
    derived: &[Derived::Index(&BY_SITE)],
    blocks_site_removal: &[
        SiteBlocker::each(1, |state, id| {
            let all = at(state, id).into_iter();
            all.map(|one| reason!("part/site_asset", id = one.id))
                .collect()
        })
        .reserving(|state, id| BY_SITE.has(state, id)),
        SiteBlocker::any(4, || reason!("part/site_retired_assets"), retired_at)
            .reserving(|_, _| false),
    ],
    waits_after_leap: true,
    ..Feature::NONE
};

/// Assets by the site where they are, and by the one to which they are on their way.
static BY_SITE: Index = Index {
    name: "assets-by-site",
    table: ASSETS,
    groups: |key, value| {
        let row: Asset = tables::decode(key, value);
        vec![row.site_id.into(), row.to_site_id.into()]
    },
};

/// Assets by the site that owns them, which it does until they have arrived at another.
pub(crate) static BY_OWNER: Index = Index {
    name: "assets-by-owner",
    table: ASSETS,
    groups: |key, value| vec![tables::decode::<Asset>(key, value).site_id.into()],
};

static OVERDUE: Queue = Queue {
    table: LOANS,
    times: Some(LOAN_TIMES),
    operator_of: Some(|state, id| {
        shares::of_site(state, &find(state, id).unwrap_or_default().site_id)
    }),
    fire: |scope, id| {
        let asset = find(scope, id).expect("no asset is deleted");
        let words = format!(
            "“{}” was lent to you until {}. Please bring it back.",
            asset.name, asset.until_on
        );
        email::enqueue(
            scope,
            &asset.holder_id,
            &SiteId::NONE,
            MailKind::Loan,
            &words,
        );
    },
};

fn circle(asset: &Asset) -> Circle {
    Circle {
        members: vec![asset.holder_id.clone()],
        people_of: vec![asset.site_id.clone(), asset.to_site_id.clone()],
        ..Circle::default()
    }
}

fn record(asset: Asset) -> RecordEvent {
    RecordEvent::new("asset", Event::Asset(asset))
}

fn find(state: &dyn StateRead, id: &str) -> Option<Asset> {
    tables::read(state, &text(ASSETS, id))
}

/// The assets that are at a site or on their way there, except retired ones.
pub(crate) fn at(state: &dyn StateRead, site_id: &SiteId) -> Vec<Asset> {
    let all = BY_SITE.rows(state, site_id).into_iter();
    all.filter(|one: &Asset| !one.retired).collect()
}

/// Names a site's own assets, for the refusal to remove it.
pub(crate) fn owned_by(state: &dyn StateRead, site_id: &SiteId) -> Vec<Reason> {
    let name = |one: Asset| match one.retired {
        true => reason!("part/site_retired_asset", id = one.id),
        false => reason!("part/site_asset", id = one.id),
    };
    BY_OWNER
        .rows(state, site_id)
        .into_iter()
        .map(name)
        .collect()
}

/// Whether a site has any retired assets.
pub(crate) fn retired_at(state: &dyn StateRead, site_id: &SiteId) -> bool {
    BY_SITE
        .rows(state, site_id)
        .into_iter()
        .any(|one: Asset| one.retired && one.site_id == site_id)
}

/// Loads a visible, non-retired asset without its past reservations, and today's date at its site.
fn known(view: &View<'_>, caller: &Caller, id: &str) -> Result<(Asset, Day), Refusal> {
    let own = caller.member_id()?;
    let found = find(view.state, id).filter(|one| visibility::is_in(view.state, &circle(one), own));
    let mut asset = found.ok_or_else(|| not_found(reason!("asset", id)))?;
    ensure(!asset.retired, || precond(reason!("asset.retired")))?;
    let today = club_records::zone(view.state, &asset.site_id).day(view.time_ms);
    asset
        .reservations
        .retain(|one| one.until_on >= today.to_string());
    Ok((asset, today))
}

/// Checks that nobody else has reserved these days. An empty `until_on` means open-ended.
fn require_free(
    asset: &Asset,
    but: &MemberId,
    from_on: &str,
    until_on: &str,
) -> Result<(), Refusal> {
    let collides = |one: &&Reservation| {
        one.member_id != but
            && *from_on <= *one.until_on
            && (until_on.is_empty() || *one.from_on <= *until_on)
    };
    match asset.reservations.iter().find(collides) {
        Some(one) => Err(precond(reason!(
            "asset.reserved",
            member_id = one.member_id,
            from_on = one.from_on,
            until_on = one.until_on
        ))),
        None => Ok(()),
    }
}

/// Adds a step to the asset's history, then saves and emits it.
fn save(scope: &mut Scope<'_>, caller: &Caller, mut asset: Asset, what: String) -> String {
    let (id, time_ms) = (asset.id.clone(), scope.time_ms());
    asset.history.push(AssetStep {
        time_ms,
        member_id: caller.signing_member().id.clone(),
        what,
    });
    asset
        .history
        .drain(..asset.history.len().saturating_sub(HISTORY_MAX));
    let overdue_ms = Day::parse(&asset.until_on)
        .map(|day| club_records::zone(scope, &asset.site_id).at_ms(day.plus(1), REMINDING_HOUR));
    OVERDUE.set(scope, &id, overdue_ms.filter(|at_ms| *at_ms > time_ms));
    scope.put(text(ASSETS, &id), &asset);
    scope.emit_record(record(asset));
    id
}

fn document(event: &Event) -> Option<Document> {
    let Event::Asset(it) = event else { return None };
    let parts = [it.id.as_str(), &it.notes, &it.site_id, &it.holder_id];
    Some(Document {
        is_gone: it.retired,
        ..Document::new(&it.id, &it.name, &parts)
    })
}
