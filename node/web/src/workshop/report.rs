//! The report of each tool's use and income, and the log of who has used them.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{Refusal, ToolMonth, ToolSession},
};
use dctrl_ui::{
    features::workshop,
    format::{date, number::decimal},
    table::{Cell, Table},
};
use maud::html;

use super::load_at;
use crate::{
    admin::{
        Admin,
        listing::{Listing, chips},
        parts,
    },
    common::error::ErrorPage,
};

pub(super) const PATH: &str = "/desk/workshop/report";
const LOG: &str = "/desk/workshop/log";

register! {
    member(PATH, ANY, get(page));
    member(LOG, ANY, get(log));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Read)?;
    let mut months: Vec<ToolMonth> = load_at(&admin, format!("{}/", admin.site_id)).await?;
    let years =
        std::collections::BTreeSet::from_iter(months.iter().map(|it| it.month[..4].to_owned()));
    let count = |year: &str| {
        months
            .iter()
            .filter(|it| it.month.starts_with(year))
            .count()
    };
    let filters = years
        .iter()
        .map(|year| (year.as_str(), year.clone(), count(year)));
    let filters = Vec::from_iter(
        [("", t!("common-all"), count(""))]
            .into_iter()
            .chain(filters),
    );
    months.retain(|it| it.month.starts_with(admin.params.text("show")));
    let numbers = [
        t!("workshop-sessions"),
        t!("workshop-by-visitors"),
        t!("workshop-hours-of-use"),
        t!("workshop-energy"),
        t!("workshop-no-shows"),
        t!("workshop-income-use"),
        t!("workshop-income-material"),
    ];
    let headings = [t!("workshop-month"), t!("workshop-tool")].into_iter();
    let mut table = Table::new(&Vec::from_iter(
        headings.chain(numbers.iter().map(|it| parts::right(it))),
    ));
    let number = |units: u64, decimals| {
        Cell::new(
            dctrl_ui::csv::Field::Decimal(units.cast_signed(), decimals),
            decimal(units, decimals),
        )
    };
    for it in &months {
        table.row([
            Cell::from(&it.month).with_html(html! { (date::month(&it.month)) }),
            it.name.as_str().into(),
            number(it.sessions, 0),
            number(it.visitor_sessions, 0),
            number(it.minutes * 100 / 60, 2),
            number(it.watt_hours, 3),
            number(it.no_shows, 0),
            admin.money_cell(it.income),
            admin.money_cell(it.material_income),
        ]);
    }
    let listing = Listing::new(&admin, table, (0, true));
    if let Some(file) = listing.export("workshop") {
        return Ok(file);
    }
    let sum = |of: fn(&ToolMonth) -> u64| months.iter().map(of).fold(0, u64::saturating_add);
    let buttons = html! { (parts::link(&t!("workshop-log"), LOG)) @if !months.is_empty() { (listing.export_button()) } };
    let content = html! { @if months.is_empty() { (parts::empty(&t!("workshop-not-used-yet"), &html! {})) } @else {
        div class="figures" {
            (parts::figure(&t!("workshop-sessions"), &sum(|it| it.sessions).to_string(), &html! {}))
            (parts::figure(&t!("workshop-time-in-use"), &workshop::duration(sum(|it| it.minutes)), &html! {}))
            (parts::figure(&t!("workshop-income"), &admin.money(sum(|it| it.income.saturating_add(it.material_income))), &html! {}))
        }
        (listing.bar(&chips(&admin, &filters), &t!("workshop-tool")))
        (listing.render())
    } };
    Ok(admin.show(&t!("workshop-report"), &buttons, &content))
}

async fn sessions(admin: &Admin) -> Result<Table, Refusal> {
    let mut all: Vec<ToolSession> = load_at(admin, format!("{}/", admin.site_id)).await?;
    all.retain(|it| it.has_started);
    let (people, tools) = (
        admin.people().await?,
        super::tools(admin, |id| *id == admin.site_id).await?,
    );
    let mut table = Table::new(&[
        t!("common-time"),
        t!("common-who"),
        t!("common-what-happened"),
        parts::right(&t!("common-amount")),
    ]);
    for it in &all {
        let name = tools
            .iter()
            .find(|tool| tool.id == it.tool_id)
            .map_or("", |tool| tool.name());
        let what = it.used.as_ref().map_or_else(
            || format!("{name}: {}", t!("workshop-in-use")),
            workshop::used,
        );
        let who = match people.get(&it.member_id) {
            _ if it.member_id.is_empty() => t!("workshop-unknown-fob").into(),
            None => t!("workshop-visitor", id = it.member_id).into(),
            Some(person) => person.cell(),
        };
        table.row([
            admin.time_cell(it.started_ms),
            who,
            what.into(),
            admin.money_cell(it.cost),
        ]);
    }
    Ok(table)
}

async fn log(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Read)?;
    let listing = Listing::new(&admin, sessions(&admin).await?, (0, true));
    if let Some(file) = listing.export("tool-log") {
        return Ok(file);
    }
    let buttons = listing.export_button();
    let content = html! {
        small { (t!("workshop-log-retention", days = admin.club().map_or(30, |club| club.retention()))) }
        (listing.bar(&html! {}, &t!("workshop-name-or-tool")))
        (listing.render())
    };
    Ok(admin.show(&t!("workshop-log"), &buttons, &content))
}
