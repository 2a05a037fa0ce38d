//! A week's calendar that fits a phone: one row for each day, for tools and for lent equipment.

use dctrl_proto::{
    calendar::{Day, Zone},
    door::WEEKDAYS,
    workshop::MINUTE_MS,
};
use dctrl_ui::{format::date, text};
use maud::{Markup, html};

use crate::common::query::QueryParams;

const DAY_MINUTES: u32 = 24 * 60;

/// A time at which something is taken.
pub(crate) struct Entry {
    pub(crate) from_ms: u64,
    pub(crate) until_ms: u64,
    /// Whose it is, as far as the user may know.
    pub(crate) who: String,
    pub(crate) is_own: bool,
    pub(crate) buttons: Markup,
}

fn minute(zone: &Zone, time_ms: u64) -> u32 {
    let local = zone.local(time_ms);
    u32::from(local.hour().unsigned_abs()) * 60 + u32::from(local.minute().unsigned_abs())
}

fn clock(minute: u32) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// A time, with its day unless that is today.
pub(super) fn soon(zone: &Zone, time_ms: u64) -> String {
    match zone.day(time_ms) == zone.day(dctrl_host::clock::now_ms()) {
        true => clock(minute(zone, time_ms)),
        false => date::local(time_ms, zone),
    }
}

/// Such as `31 Jan 2027, 18:00 – 19:30`.
pub(super) fn span(zone: &Zone, from_ms: u64, until_ms: u64) -> String {
    let until = match zone.day(from_ms) == zone.day(until_ms) {
        true => clock(minute(zone, until_ms)),
        false => date::local(until_ms, zone),
    };
    format!("{} – {until}", date::local(from_ms, zone))
}

/// The moment of a time like `18:30` on a day.
pub(super) fn moment(zone: &Zone, day: Day, time: &str) -> Option<u64> {
    let (hour, minute) = time.split_once(':')?;
    Some(zone.at_ms(day, hour.parse().ok()?) + minute.parse::<u64>().ok()? * MINUTE_MS)
}

/// The first day that the page shows: today, or a later one in its parameter `week`.
pub(crate) fn first_day(zone: &Zone, params: &QueryParams) -> Day {
    let today = zone.day(dctrl_host::clock::now_ms());
    Day::parse(params.text("week")).map_or(today, |day| day.clamp(today, today.plus(400)))
}

fn row(zone: &Zone, day: Day, entries: &[Entry], end: &Markup) -> Markup {
    let (start_ms, end_ms) = (zone.at_ms(day, 0), zone.at_ms(day.plus(1), 0));
    let minutes = |it: &Entry| {
        let from = if it.from_ms <= start_ms {
            0
        } else {
            minute(zone, it.from_ms)
        };
        (
            from,
            if it.until_ms >= end_ms {
                DAY_MINUTES
            } else {
                minute(zone, it.until_ms)
            },
        )
    };
    let entries = entries
        .iter()
        .filter(|it| it.from_ms < end_ms && start_ms < it.until_ms);
    let entries = Vec::from_iter(entries.map(|it| (minutes(it), it)));
    let weekday = WEEKDAYS[usize::from(day.0.weekday().to_monday_zero_offset().unsigned_abs())];
    html! {
        li {
            div { strong { (text::name_of("choice", weekday)) ", " (date::day(&day.to_string())) } (end) }
            svg viewBox={"0 0 " (DAY_MINUTES) " 1"} preserveAspectRatio="none" aria-hidden="true" {
                path d="M360 0v1M720 0v1M1080 0v1" vector-effect="non-scaling-stroke" {}
                @for ((from, until), it) in &entries {
                    rect class=[it.is_own.then_some("own")] x=(from) width=(until.saturating_sub(*from)) height="1" {}
                }
            }
            div class="hours" aria-hidden="true" { @for hour in [0, 6, 12, 18, 24] { span { (hour) } } }
            @for (minutes, it) in &entries {
                div {
                    span {
                        @if *minutes == (0, DAY_MINUTES) { (t!("workshop-all-day")) } @else { (clock(minutes.0)) " – " (clock(minutes.1)) }
                        " · " (it.who)
                    }
                    (it.buttons)
                }
            }
        }
    }
}

/// The seven days from `first` on, for the page at `path`. `end` adds something to a day's heading.
pub(crate) fn week(
    path: &str,
    zone: &Zone,
    first: Day,
    entries: &[Entry],
    end: impl Fn(Day) -> Markup,
) -> Markup {
    let link = |days: i64, word: String| html! { a class="act third" href={(path) "?week=" (first.plus(days)) "#calendar"} { (word) } };
    html! {
        ol class="week" { @for day in (0..7).map(|days| first.plus(days)) { (row(zone, day, entries, &end(day))) } }
        div class="acts" {
            @if first > zone.day(dctrl_host::clock::now_ms()) { (link(-7, t!("workshop-earlier"))) }
            (link(7, t!("workshop-next-week")))
        }
    }
}
