//! Goods in transit between slots. They keep their lots, and reduce the source slot's `received`.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Shipment, SiteId};

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Reader, Whose};
use crate::core::index::Index;
use crate::core::keys::text;
use crate::core::records::{RecordEvent, Source};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::visibility;

/// Shipments by the sites from which and to which they go.
pub(super) static BY_SITE: Index = Index {
    name: "shipments-by-site",
    table: TABLE,
    groups: |key, value| {
        let row: Shipment = tables::decode(key, value);
        vec![row.from_site_id.into(), row.to_site_id.into()]
    },
};

/// Shipments by the site that has sent them.
pub(crate) static BY_ORIGIN: Index = Index {
    name: "shipments-by-origin",
    table: TABLE,
    groups: |key, value| vec![tables::decode::<Shipment>(key, value).from_site_id.into()],
};

pub(super) const TABLE: &[u8] = b"shipment/";
const SHOWN_MAX: usize = 200;

pub(super) const SHIPMENTS: Source = Source {
    number: 28,
    topic: "shipment",
    audience: Audience::Member(|_, event| {
        let people_of = match event {
            Event::Shipment(it) => vec![it.from_site_id.clone(), it.to_site_id.clone()],
            _ => Vec::new(),
        };
        Whose::Circle(Circle {
            people_of,
            ..Circle::default()
        })
    }),
    table: TABLE,
    record: |_, key, value| Some(record(tables::decode(key, value))),
    ..Source::DEFAULT
};

fn record(shipment: Shipment) -> RecordEvent {
    RecordEvent::new("shipment", Event::Shipment(shipment))
}

pub(super) fn find(state: &dyn StateRead, id: &str) -> Option<Shipment> {
    tables::read(state, &text(TABLE, id))
}

/// Whether any shipment is on its way to or from a site.
pub(crate) fn exist_at(state: &dyn StateRead, site_id: &SiteId) -> bool {
    !BY_SITE.first::<Shipment>(state, site_id, 1).is_empty()
}

/// The visible shipments to or from a site, or of all sites if `site_id` is empty.
pub(crate) fn shown(state: &dyn StateRead, reader: &Reader, site_id: &SiteId) -> Vec<Shipment> {
    let is_meant = |one: &Shipment| {
        site_id.is_empty() || one.from_site_id == site_id || one.to_site_id == site_id
    };
    let all = tables::rows(state, TABLE).filter(is_meant);
    all.filter(|one| visibility::shows(state, reader, || record(one.clone())))
        .take(SHOWN_MAX)
        .collect()
}

/// Saves and emits a shipment. Its row is deleted once nothing is left in transit.
pub(super) fn save(scope: &mut Scope<'_>, shipment: Shipment) -> String {
    let (id, key) = (shipment.id.clone(), text(TABLE, &shipment.id));
    if shipment.lots.is_empty() {
        scope.delete(key);
    } else {
        scope.put(key, &shipment);
    }
    scope.emit_record(record(shipment));
    id
}
