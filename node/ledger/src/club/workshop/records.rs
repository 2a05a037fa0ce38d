//! The workshop's records: their keys, their indexes, and who may see them.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Booking, MemberId, Qualification, SiteId, Tool, ToolAgent, ToolFault, ToolMonth, ToolSession,
    Training, WorkshopVisitor,
};
use prost::Message;

use super::{passes, trainings};
use crate::StateRead;
use crate::core::audience::{Among, Audience, Circle, Whose};
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::machine_records::TOOL_AGENTS;
use crate::identity::sites::rights;

/// A row that is published whenever it changes.
pub(super) trait Record: Message + Default {
    const TABLE: &'static [u8];

    /// Its key within the table.
    fn path(&self) -> String;

    fn event(self) -> RecordEvent;

    fn find(state: &dyn StateRead, path: &str) -> Option<Self> {
        tables::read(state, &text(Self::TABLE, path))
    }

    fn save(self, scope: &mut Scope<'_>) {
        scope.put(text(Self::TABLE, &self.path()), &self);
        scope.emit_record(self.event());
    }
}

/// A record that can be deleted.
pub(super) trait Removable: Record {
    fn remove(self, scope: &mut Scope<'_>);
}

/// Takes each message with its source number, topic, table, the fields of its key, and its audience.
macro_rules! records {
    ($($name:ident $number:literal $topic:literal $table:expr, [$($part:ident),+] $audience:expr;)+) => {
        $(impl Record for $name {
            const TABLE: &'static [u8] = $table;

            fn path(&self) -> String {
                [$(self.$part.to_string()),+].join("/")
            }

            fn event(self) -> RecordEvent {
                RecordEvent::new($topic, Event::$name(self))
            }
        })+

        pub(super) const TABLES: &[&[u8]] = &[$($table),+];

        pub(super) const SOURCES: &[Source] = &[$(Source {
            number: $number,
            topic: $topic,
            audience: $audience,
            table: $table,
            record: |_, key, value| Some(tables::decode::<$name>(key, value).event()),
            search: None,
            data_copy: DataCopy::IfNamed,
        }),+];
    };
}

const OWNERS: Audience = Audience::Member(owners);

records! {
    Training 48 "training" b"training/", [id] Audience::Visitors(shows_training);
    Qualification 49 "qualification" b"qualification/", [training_id, member_id] OWNERS;
    WorkshopVisitor 50 "workshop-visitor" b"tool-visitor/", [site_id, member_id] OWNERS;
    Tool 51 "tool" b"tool/", [id] OWNERS;
    ToolFault 52 "tool-fault" b"tool-fault/", [tool_id, id] OWNERS;
    Booking 53 "booking" b"booking/", [tool_id, from_ms] OWNERS;
    ToolSession 54 "tool-session" b"tool-session/", [site_id, member_id, id] OWNERS;
    ToolMonth 55 "tool-month" b"tool-month/", [site_id, month, tool_id] OWNERS;
    ToolAgent 56 "tool-agent" TOOL_AGENTS, [machine_id] OWNERS;
}

macro_rules! removable {
    ($($name:ident)+) => {
        $(impl Removable for $name {
            fn remove(mut self, scope: &mut Scope<'_>) {
                scope.delete(text(Self::TABLE, &self.path()));
                self.removed = true;
                scope.emit_record(self.event());
            }
        })+
    };
}

removable!(Training Qualification WorkshopVisitor Tool ToolFault Booking ToolSession);

/// The records whose keys begin with this part.
pub(super) fn below<R: Record>(state: &dyn StateRead, part: &str) -> Vec<R> {
    tables::rows(state, &text(R::TABLE, &format!("{part}/"))).collect()
}

/// Other clubs have to see a training before they can accept it.
fn shows_training(state: &dyn StateRead, reader: Option<&MemberId>, event: &Event) -> bool {
    matches!(event, Event::Training(it) if reader.is_some() && rights::is_shown(state, reader, &it.site_id))
}

/// The members of the tool's club, and of the clubs whose trainings it accepts unless it is private.
pub(super) fn tool_circle(state: &dyn StateRead, tool: &Tool) -> Circle {
    let is_open = !rights::is_private(state, &tool.site_id);
    let accepted = tool.training_ids.iter().filter(|_| is_open);
    let accepted = accepted.filter_map(|id| Some(Training::find(state, id)?.site_id));
    Circle {
        people_of: [tool.site_id.clone()].into_iter().chain(accepted).collect(),
        ..Circle::staff(&tool.site_id)
    }
}

fn owners(state: &dyn StateRead, event: &Event) -> Whose {
    let own = |member_id: &MemberId, site_id: &SiteId| Circle {
        members: vec![member_id.clone()],
        ..Circle::staff(site_id)
    };
    Whose::Circle(match event {
        Event::Qualification(it) => {
            let staff = trainings::staff(state, &it.training_id).into_iter();
            let trainers = staff.filter(|one| one.is_trainer && !one.has_lapsed);
            Circle {
                among: Some(Among {
                    site_id: it.site_id.clone(),
                    group: String::new(),
                    member_ids: trainers.map(|one| one.member_id).collect(),
                }),
                ..own(&it.member_id, &it.site_id)
            }
        }
        Event::ToolFault(it) => Circle {
            people_of: vec![it.site_id.clone()],
            ..own(&it.member_id, &it.site_id)
        },
        Event::Tool(it) => tool_circle(state, it),
        Event::WorkshopVisitor(it) => own(&it.member_id, &it.site_id),
        Event::Booking(it) => own(&it.member_id, &it.site_id),
        Event::ToolSession(it) => own(&it.member_id, &it.site_id),
        Event::ToolMonth(it) => Circle::staff(&it.site_id),
        Event::ToolAgent(it) => Circle::staff(&it.site_id),
        _ => Circle::default(),
    })
}

macro_rules! index {
    ($index:ident $name:literal $record:ident $field:ident) => {
        pub(super) static $index: Index = Index {
            name: $name,
            table: $record::TABLE,
            groups: |key, value| vec![tables::decode::<$record>(key, value).$field.into()],
        };
    };
}

index!(TOOLS_BY_SITE "tools-by-site" Tool site_id);
index!(TRAININGS_BY_SITE "trainings-by-site" Training site_id);
index!(QUALIFICATIONS_BY_MEMBER "qualifications-by-member" Qualification member_id);
index!(VISITS_BY_MEMBER "workshop-visits-by-member" WorkshopVisitor member_id);

/// Its groups are named like `site/member`.
pub(super) static BOOKINGS_BY_USER: Index = Index {
    name: "bookings-by-user",
    table: Booking::TABLE,
    groups: |key, value| {
        let it: Booking = tables::decode(key, value);
        vec![format!("{}/{}", it.site_id, it.member_id)]
    },
};

/// The trainers and maintainers of each training.
pub(super) static STAFF: Index = Index {
    name: "workshop-staff",
    table: Qualification::TABLE,
    groups: |key, value| {
        let it: Qualification = tables::decode(key, value);
        Vec::from_iter((it.is_trainer || it.is_maintainer).then_some(it.training_id))
    },
};

pub(super) const INDEXES: &[Derived] = &[
    Derived::Index(&TOOLS_BY_SITE),
    Derived::Index(&TRAININGS_BY_SITE),
    Derived::Index(&QUALIFICATIONS_BY_MEMBER),
    Derived::Index(&VISITS_BY_MEMBER),
    Derived::Index(&BOOKINGS_BY_USER),
    Derived::Index(&STAFF),
    Derived::Index(&passes::BY_MEMBER),
];
