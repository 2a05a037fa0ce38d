//! Calendar feeds, which anybody who has their secret address can read.
//!
//! Each feed is a member's, and shows only what that member may see when it is read. So it stops
//! when they leave, without anything having to be deleted.

use dctrl_proto::action::Payload;
use dctrl_proto::credential::CALENDAR;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Booking, CalendarAllow, CalendarFeed, CalendarSet, Club, MemberId, Promise, Refusal, SiteId,
    Tool,
};

use crate::StateRead;
use crate::club::{clubs, workshop::query as workshop};
use crate::community::tasks;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::caller::Caller;
use crate::core::credential::Kind;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::personal::PersonalTable;
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::refuse::{denied, ensure, exhausted, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, recovery, tables};
use crate::identity::club_records;
use crate::identity::credentials::{self, Maker};
use crate::identity::members::limits;
use crate::identity::sites::rights;

/// By member, club and tool.
pub(crate) const FEEDS: &[u8] = b"calendar-feed/";
const FEEDS_MAX: usize = 50;

pub(crate) static FEATURE: Feature = Feature {
    name: "calendars",
    tables: &[&[FEEDS]],
    actions: actions![CalendarAllow, CalendarSet],
    records: &[Source {
        number: 62,
        topic: "calendar-feed",
        audience: Audience::Member(|_, event| match event {
            Event::CalendarFeed(it) => Whose::Circle(Circle {
                members: vec![it.member_id.clone()],
                ..Circle::default()
            }),
            _ => Whose::Members(Vec::new()),
        }),
        table: FEEDS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        search: None,
        data_copy: DataCopy::IfNamed,
    }],
    credentials: &[&Kind {
        name: CALENDAR,
        end: |scope, it| {
            if let Some(feed) = tables::read(scope, &text(FEEDS, &it.id)) {
                remove(scope, feed);
            }
        },
        ..Kind::DEFAULT
    }],
    personal: &[PersonalTable {
        table: FEEDS,
        texts: |_, _, value, _| value.to_vec(),
        erase: |scope, key, value, erased_at| {
            let it: CalendarFeed = tables::decode(key, value);
            if erased_at(scope, &it.member_id, &it.site_id).is_some_and(|ms| it.created_ms <= ms) {
                remove(scope, it);
            }
        },
    }],
    ..Feature::NONE
};

fn record(it: CalendarFeed) -> RecordEvent {
    RecordEvent::new("calendar-feed", Event::CalendarFeed(it))
}

fn row(it: &CalendarFeed) -> String {
    format!("{}/{}/{}", it.member_id, it.site_id, it.tool_id)
}

fn key(it: &CalendarFeed) -> Vec<u8> {
    text(FEEDS, &row(it))
}

fn remove(scope: &mut Scope<'_>, mut it: CalendarFeed) {
    scope.delete(key(&it));
    credentials::forget(scope, CALENDAR, &row(&it));
    it.removed = true;
    scope.emit_record(record(it));
}

/// Checks that a feed's member may read it, and returns its tool if it has one.
fn require_readable(state: &dyn StateRead, feed: &CalendarFeed) -> Result<Option<Tool>, Refusal> {
    let (site_id, id): (&SiteId, &MemberId) = (&feed.site_id, &feed.member_id);
    let tool = workshop::visible_tool(state, site_id, &feed.tool_id, id);
    let is_own = feed.tool_id.is_empty()
        && club_records::member_club(state, id) == *site_id
        && rights::belongs(state, id, site_id);
    ensure(is_own || tool.is_some(), || {
        not_found(reason!("calendar.feed"))
    })?;
    let club = club_records::find(state, site_id);
    ensure(club.is_some_and(|it| it.has_calendars), || {
        precond(reason!("calendar.off"))
    })?;
    Ok(tool)
}

/// What a feed shows.
#[derive(Clone, Debug)]
pub struct Calendar {
    /// The feed itself.
    pub feed: CalendarFeed,
    /// The tool of a tool's feed, with the times at which it is booked.
    pub tool: Option<Tool>,
    /// The member's own bookings, each with the name of its tool.
    pub bookings: Vec<(Booking, String)>,
    /// The member's tasks that have a due date. Their texts are encrypted.
    pub tasks: Vec<Promise>,
}

/// The calendar whose address has a token with this digest, while its member may read it. The
/// address also names the member, so that nobody can take it by copying the digest.
#[must_use]
pub fn calendar(state: &dyn StateRead, id: &MemberId, token_digest: &[u8]) -> Option<Calendar> {
    let own = text(FEEDS, &format!("{id}/"));
    let feed =
        tables::rows(state, &own).find(|it: &CalendarFeed| it.token_digest == token_digest)?;
    credentials::counts(state, CALENDAR, &row(&feed)).then_some(())?;
    let tool = require_readable(state, &feed).ok()?;
    let (mut bookings, mut tasks) = (Vec::new(), Vec::new());
    if tool.is_none() {
        for booking in workshop::bookings_of(state, &feed.site_id, &feed.member_id) {
            let tool = workshop::tool(state, &booking.tool_id).unwrap_or_default();
            bookings.push((booking, tool.name().to_owned()));
        }
        tasks = tasks::query::due_for(state, &feed.member_id);
    }
    Some(Calendar {
        feed,
        tool,
        bookings,
        tasks,
    })
}

impl Action for CalendarAllow {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        club_records::require(view.state, &self.site_id)
    }

    fn execute(self, mut club: Club, scope: &mut Scope<'_>, _: &Caller) -> String {
        club.has_calendars = self.is_on;
        clubs::save(scope, club);
        self.site_id.into()
    }
}

impl Action for CalendarSet {
    type Plan = CalendarFeed;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("tool_id", &self.tool_id)?;
        match self.token_digest.is_empty() {
            true => Ok(()),
            false => ids::bytes32("token_digest", &self.token_digest),
        }
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<CalendarFeed, Refusal> {
        let (state, id) = (view.state, caller.member_id()?);
        let feed = CalendarFeed {
            member_id: id.clone(),
            site_id: self.site_id.clone(),
            tool_id: self.tool_id.clone(),
            token_digest: self.token_digest.clone(),
            created_ms: view.time_ms,
            removed: false,
        };
        let before = tables::read::<CalendarFeed>(state, &key(&feed));
        if self.token_digest.is_empty() {
            return before.ok_or_else(|| not_found(reason!("calendar.feed")));
        }
        // The address would outlast the device's key, so staff or a thief could go on reading.
        limits::require_unfrozen(view, caller)?;
        ensure(!caller.is_from_staff(), || {
            denied(reason!("calendar.staff_device"))
        })?;
        require_readable(state, &feed)?;
        let count = || (state.scan(&text(FEEDS, &format!("{id}/")), None, FEEDS_MAX)).len();
        ensure(before.is_some() || count() < FEEDS_MAX, || {
            exhausted(reason!("calendar.count"))
        })?;
        Ok(feed)
    }

    fn execute(self, feed: CalendarFeed, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if scope.get(&key(&feed)).is_some() {
            recovery::note_revocation(scope);
        }
        if self.token_digest.is_empty() {
            remove(scope, feed);
        } else {
            scope.put(key(&feed), &feed);
            if scope.has(Change::Credentials) {
                credentials::derive(scope, &Maker::of(caller), CALENDAR, &row(&feed));
            }
            scope.emit_record(record(feed));
        }
        self.site_id.into()
    }
}
