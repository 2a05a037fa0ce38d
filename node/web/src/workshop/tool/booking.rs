//! A tool's calendar, and the form that books it.

use dctrl_proto::{
    calendar::{Day, Zone},
    v1::{Booking, BookingCancel, BookingMake, Refusal, TimeSpan},
};
use dctrl_ui::{components::form, features::workshop, parse};
use maud::{Markup, html};
use serde_json::json;

use super::{
    super::{
        calendar::{self, Entry},
        club, find_tool,
    },
    Page,
};
use crate::{
    common::{
        current_user::CurrentUser, error::invalid, posted_form::PostedForm, query::QueryParams,
    },
    forms::Form,
    signing::Plan,
};

register! {
    member("/me/do/book", ANY, composed(book));
}

/// The button that cancels a booking, and leads to the page `then`.
pub(in super::super) fn cancel(then: &str, it: &Booking, zone: &Zone) -> Markup {
    let body = json!({"tool_id": it.tool_id, "from_ms": it.from_ms});
    let time = calendar::span(zone, it.from_ms, it.until_ms);
    let form = Form::new::<BookingCancel>(then, body).note(t!("workshop-cancel-note", time = time));
    form.quiet().dialog(
        &t!("workshop-cancel"),
        &t!("workshop-cancel-booking"),
        &t!("workshop-release"),
    )
}

impl Page<'_> {
    fn booking_form(&self, day: Day) -> Markup {
        let rules = self.tool.rules();
        let time = |label: String, name: &str| html! { label { (label) input type="time" name=(name) required; } };
        let inputs = html! {
            (form::day(&t!("doors-day"), "day", &day.to_string()))
            (time(t!("workshop-from"), "from")) (time(t!("workshop-until"), "until"))
            small { (t!("workshop-earlier-means-next-day")) }
            @if rules.booking_minutes_max > 24 * 60 || self.skills.is_maintainer { (form::day(&t!("workshop-last-day"), "last_day", "")) }
        };
        let limits = t!(
            "workshop-booking-rules",
            length = workshop::duration(rules.booking_minutes_max.into()),
            days = rules.days_ahead,
            count = rules.bookings_max
        );
        let form = self
            .form::<BookingMake>(json!({}))
            .to("/me/do/book".to_owned());
        html! {
            @if rules.booking_minutes_max > 0 { p class="quiet" {
                (limits)
                @if rules.no_show_minutes > 0 && self.tool.wiring.is_some() { " " (t!("workshop-no-show-rule", minutes = rules.no_show_minutes)) }
            } }
            (form.hidden("tool", &self.tool.id).with(&inputs).main().inline(&t!("workshop-book")))
        }
    }

    pub(super) async fn calendar(
        &self,
        params: &QueryParams,
        known: &[Booking],
    ) -> Result<Markup, Refusal> {
        let (tool, user) = (&self.tool, self.user);
        let may_book =
            self.skills.is_maintainer || (self.may_use() && tool.rules().booking_minutes_max > 0);
        if !may_book && tool.booked.is_empty() {
            return Ok(html! {});
        }
        let names = user
            .full_names(known.iter().map(|it| it.member_id.clone()).collect())
            .await?;
        let entry = |span: &TimeSpan| {
            let owner = known
                .iter()
                .find(|it| it.from_ms == span.from_ms)
                .map(|it| &it.member_id);
            let is_own = owner == Some(&user.member.id);
            let booking = Booking {
                tool_id: tool.id.clone(),
                from_ms: span.from_ms,
                until_ms: span.until_ms,
                ..Booking::default()
            };
            Entry {
                from_ms: span.from_ms,
                until_ms: span.until_ms,
                who: match owner {
                    Some(_) if is_own => t!("workshop-your-booking"),
                    Some(id) => names.of(id).to_owned(),
                    None => t!("workshop-booked"),
                },
                is_own,
                buttons: html! { @if is_own || self.skills.is_maintainer { (cancel(&self.path, &booking, &self.zone)) } },
            }
        };
        let first = calendar::first_day(&self.zone, params);
        let choose = |day: Day| {
            html! { @if may_book {
                a href={(self.path) "?week=" (first) "&day=" (day) "#book"} { (t!("workshop-choose-day")) }
            } }
        };
        let entries = Vec::from_iter(tool.booked.iter().map(entry));
        let day = Day::parse(params.text("day"));
        Ok(html! { section id="calendar" {
            h2 { (t!("workshop-calendar")) }
            @if may_book { details id="book" open[day.is_some()] {
                summary { (t!("workshop-book-a-time")) }
                (self.booking_form(day.unwrap_or(first)))
            } }
            (calendar::week(&self.path, &self.zone, first, &entries, choose))
            @if club(self.user, &tool.site_id).await?.has_calendars {
                p { a href=(crate::community::calendars::PATH) { (t!("calendars-subscribe")) } }
            }
        } })
    }
}

async fn book(user: CurrentUser, posted: PostedForm) -> Result<Plan, Refusal> {
    let tool = find_tool(&user, posted.text("tool")).await?;
    let zone = club(&user, &tool.site_id).await?.clocks();
    let no_day = || invalid(t!("forms-write-day-like-2027"));
    let day = |name| Day::parse(posted.text(name).trim()).ok_or_else(no_day);
    let time = |name| parse::time(posted.text(name)).map_err(invalid);
    let (first, from, until) = (day("day")?, time("from")?, time("until")?);
    let last = match posted.text("last_day").trim() {
        "" => first.plus(until <= from),
        _ => day("last_day")?,
    };
    let booking = BookingMake {
        from_ms: calendar::moment(&zone, first, &from).ok_or_else(no_day)?,
        until_ms: calendar::moment(&zone, last, &until).ok_or_else(no_day)?,
        tool_id: tool.id.clone(),
    };
    let time = calendar::span(&zone, booking.from_ms, booking.until_ms);
    let today = zone.day(dctrl_host::clock::now_ms());
    let week = if first < today.plus(7) { today } else { first };
    let plan = Plan::of(&booking).saying(t!(
        "workshop-you-have-booked",
        tool = tool.name(),
        time = time
    ));
    Ok(plan.then(format!("{}?week={week}", super::path(&tool.id))))
}
