//! The printable list of who may vote at a general meeting.

use axum::response::Response;
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{Club, Membership, Standing},
};
use dctrl_ui::{components::form, format::date, table::Table};
use maud::html;

use crate::{
    admin::{
        Admin, parts,
        people::{People, Person},
    },
    common::error::ErrorPage,
};

register! { member("/desk/voters", ANY, get(page)).help("club/general-meeting").under("/desk/members"); }

/// What a club's statutes ask of a voter.
struct Rules {
    day: Day,
    age: u8,
    months: u8,
    needs_payment: bool,
    needs_no_pause: bool,
}

fn is_member_on(one: &Membership, day: &str) -> bool {
    let lasts = if one.last_on.is_empty() {
        one.standing().runs()
    } else {
        day <= one.last_on.as_str()
    };
    lasts && !one.joined_on.is_empty() && one.joined_on.as_str() <= day
}

impl Rules {
    /// Those that are in use, for the printed list.
    fn in_words(&self) -> String {
        let all = [
            (self.age > 0).then(|| format!("{}: {}", t!("voters-age"), self.age)),
            (self.months > 0).then(|| format!("{}: {}", t!("voters-months"), self.months)),
            self.needs_payment.then(|| t!("voters-rule-paid")),
            self.needs_no_pause.then(|| t!("voters-rule-active")),
        ];
        Vec::from_iter(all.into_iter().flatten()).join(" · ")
    }

    /// `None` for somebody who is no member on that day, and otherwise why they have no vote.
    fn judge(&self, club: &Club, people: &People, person: &Person) -> Option<Result<(), String>> {
        let (one, day) = (person.view.membership.as_ref()?, self.day.to_string());
        let payer = &people.get(one.payer_id()).unwrap_or(person).view;
        let head = payer.membership.as_ref()?;
        if !is_member_on(one, &day) || (!head.last_on.is_empty() && head.last_on < day) {
            return None;
        }
        let is_young = person.view.details.iter().any(|it| {
            it.has_age(self.age, self.day)
                .map_or(self.age > 0 && it.is_minor(self.day), |is_old| !is_old)
        });
        let pauses = one
            .pause
            .iter()
            .chain(&head.pause)
            .any(|it| it.contains(self.day));
        Some(Err(
            if club
                .plan(&head.terms_on(self.day).plan_id)
                .is_some_and(|it| it.has_no_vote)
            {
                t!("voters-plan")
            } else if one.standing() == Standing::Suspended {
                t!("status-suspended")
            } else if is_young {
                t!("voters-young")
            } else if Day::parse(&one.joined_on)?.plus_months(self.months) > self.day {
                t!("voters-new")
            } else if self.needs_payment && payer.payable().any(|it| it.pay_by < day) {
                t!("dues-past-due")
            } else if self.needs_no_pause && pauses {
                t!("status-on-pause")
            } else {
                return Some(Ok(()));
            },
        ))
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Read)?;
    let (club, people, params) = (admin.require_club()?, admin.people().await?, &admin.params);
    let rules = Rules {
        day: Day::parse(params.text("day")).unwrap_or(admin.today()),
        age: if params.text("day").is_empty() {
            18
        } else {
            params.number("age", 0)?
        },
        months: params.number("months", 0)?,
        needs_payment: !params.text("paid").is_empty(),
        needs_no_pause: !params.text("active").is_empty(),
    };
    let (mut voters, mut others) = (
        Vec::new(),
        Table::new(&[t!("common-name"), t!("voters-reason")]),
    );
    for person in people.all() {
        match rules.judge(club, &people, person) {
            Some(Ok(())) => voters.push(person),
            Some(Err(why)) => others.row([person.cell(), why.into()]),
            None => {}
        }
    }
    let day = rules.day.to_string();
    let ageless = voters
        .iter()
        .filter(|it| {
            it.view
                .details
                .as_ref()
                .is_none_or(|it| it.born_on.is_empty())
        })
        .count();
    let content = html! {
        section class="unprinted" { form method="get" {
            div class="choices" {
                (form::day(&t!("voters-day"), "day", &day))
                (form::count(&t!("voters-age"), "age", rules.age.into()))
                (form::count(&t!("voters-months"), "months", rules.months.into()))
            }
            (form::switch(&t!("voters-only-paid"), "paid", rules.needs_payment))
            (form::switch(&t!("voters-only-active"), "active", rules.needs_no_pause))
            div class="acts" { button class="act second" { (t!("voters-update")) } }
        } }
        @if rules.age > 0 && ageless > 0 { p class="note unprinted" { (t!("voters-ageless", count = ageless)) } }
        section { p class="quiet" { (rules.in_words()) } table class="signatures" {
            thead { tr { th scope="col" { (t!("voters-number")) } th scope="col" { (t!("common-name")) } th scope="col" { (t!("voters-signature")) } } }
            tbody { @for (at, person) in voters.iter().enumerate() {
                tr { td { (at + 1) } td { (person.name) @if let Some(it) = &person.view.details { small { (it.number) } } } td {} }
            } }
        } }
        @if others.count() > 0 {
            div class="unprinted" { (parts::card(&t!("voters-without"), &html! {}, &parts::table_or(&others, ""))) }
        }
    };
    let subtitle = html! { (admin.site_name()) ": " (t!("voters-count", count = voters.len(), day = date::day(&day))) };
    let print = html! { button class="act" type="button" data-print { (t!("voters-print")) } };
    Ok(admin.show_below(&t!("voters-title"), &subtitle, &print, &content))
}
