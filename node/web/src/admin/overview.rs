//! The admin start page: the main figures, what needs attention, and what is running.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::Permission,
    v1::{GetReportRequest, Refusal, ReportKind, Standing, Status, dctrl_server::Dctrl},
};
use dctrl_ui::{features::names, format::date, todo};
use maud::{Markup, html};

use super::{
    Admin,
    parts::{self, Tone},
    people::People,
};
use crate::{
    club::settings,
    common::{current_user::CurrentUser, error::ErrorPage, response::redirect},
    vending::machines,
};

/// How many entries of the to-do list are shown before the rest is folded away.
const SHOWN_MAX: usize = 8;

register! {
    member("/start", ANY, get(start));
    member("/desk", ANY, get(page)).help("club/admin-pages")
        .menu(Group::Top, 10, || t!("menu-overview"), |_| true);
}

/// The income of one month, in the club's currency.
struct Month {
    name: String,
    billed: i64,
    dues: i64,
    /// Includes what was paid in bitcoin, at today's rate.
    sales: i64,
    sales_sats: i64,
}

/// `GET /start`, where a sign-in link leads.
async fn start(user: CurrentUser) -> Response {
    redirect(if user.has_admin_access() {
        "/desk"
    } else {
        "/me"
    })
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    // After a start, each of these two reads every member.
    let todos = todo::list::<CurrentUser>(&admin, Some(&admin.caller), now_ms());
    let (todos, people) = tokio::try_join!(todos, admin.unnamed_people())?;
    let status = admin.own_status().await?;
    let months = income(&admin, &status).await?;
    let entry = |one: &todo::Todo| {
        let link = html! { @if !one.path.is_empty() { (parts::link(&one.button, &one.path)) } };
        parts::row(&one.title, &one.detail, &link)
    };
    let has_members = people.views().next().is_some();
    let (first, rest) = todos.split_at(todos.len().min(SHOWN_MAX));
    let needs = html! {
        @if todos.is_empty() { p class="quiet" id="calm" { (t!("common-nothing-needs-you-now")) } }
        div class="list" { @for one in first { (entry(one)) } }
        @if !rest.is_empty() {
            details {
                summary { (t!("common-show-count-more", count = rest.len())) }
                div class="list" { @for one in rest { (entry(one)) } }
            }
        }
    };
    let search = html! {
        form class="row" method="get" action="/desk/members" role="search" {
            label { span class="unseen" { (t!("overview-find-member")) } input type="search" name="find" placeholder=(t!("overview-find-member")); }
            button class="act second" { (t!("common-search")) }
        }
    };
    let content = html! {
        (crate::server::hand_over::invitation(&admin))
        (first_steps(&admin, has_members).await?)
        (own_address(&admin).await?)
        @if let Some(month) = months.last().filter(|_| admin.club().is_some()) { (figures(&admin, &people, month)) }
        div class="columns" {
            (parts::card(&t!("overview-needs-you"), &html! {}, &needs))
            div class="stack" { (chart(&admin, &months)) (services(&admin, &status).await?) }
        }
        (crate::identity::keys::second_key_advice(&admin, "/desk"))
    };
    let search = html! { @if admin.can(Permission::Read) { div class="bar" { (search) } } };
    Ok(admin.show(&t!("menu-overview"), &search, &content))
}

/// Leads a founder to the next step, until the club has members.
async fn first_steps(admin: &Admin, has_members: bool) -> Result<Markup, Refusal> {
    let is_new = admin.site_id.is_empty() && admin.is("operator");
    let others = if is_new {
        admin.records(&["site"]).await?.sites
    } else {
        Vec::new()
    };
    let welcome = match Vec::from_iter(others.into_iter().map(|site| site.name)).join(", ") {
        sites if sites.is_empty() => t!("overview-welcome-begin-by-creating"),
        sites => t!("overview-you-are-operator-of", sites = sites),
    };
    Ok(html! {
        @match admin.club() {
            None if is_new => {
                (parts::empty(&welcome, &settings::new_club(admin)))
            }
            Some(club) if club.plans.is_empty() && admin.can(Permission::Manage) => {
                (parts::empty(&t!("common-your-club-has-no-plans"), &parts::link(&t!("common-go-to-plans"), "/desk/dues")))
            }
            Some(_) if !has_members && admin.can(Permission::People) => {
                (parts::empty(&t!("overview-your-club-has-no-members"), &parts::link(&t!("common-import-members"), "/desk/import")))
            }
            _ if admin.terms.is_none() && !admin.site().has_wallet() && admin.can(Permission::Manage) && !admin.site_machines().await?.iter().all(|view| !view.sells()) => {
                (parts::empty(&t!("overview-members-need-balance-to"), &crate::money::accounts::settings(admin)))
            }
            _ => {}
        }
    })
}

/// The last six months, the oldest first.
async fn income(admin: &Admin, status: &Status) -> Result<Vec<Month>, Refusal> {
    if !admin.can(Permission::Read) {
        return Ok(Vec::new());
    }
    let request = GetReportRequest {
        kind: ReportKind::Income.into(),
        site_id: admin.site_id.clone(),
        from: admin.today().first(-5).month(),
        to: admin.today().month(),
        ..GetReportRequest::default()
    };
    let report = admin.call(request, |api, it| api.get_report(it)).await?;
    let currency = admin.currency().0;
    let months = report.rows.iter().map(|row| {
        let number = |name: &str| {
            report
                .numbers
                .iter()
                .position(|it| it == name)
                .map(|at| row.numbers[at])
        };
        let sats = |name: &str| number(name).unwrap_or_default();
        Month {
            name: date::month(&row.labels.concat()),
            billed: number(&format!("dues_billed_{currency}")).unwrap_or(sats("dues_billed")),
            dues: number(&format!("dues_paid_{currency}"))
                .unwrap_or(sats("dues_in_bitcoin") + sats("dues_at_the_bank")),
            sales: sats(&format!("sales_{currency}"))
                + admin
                    .worth(sats("sales"), &status.rates)
                    .unwrap_or_default(),
            sales_sats: sats("sales"),
        }
    });
    Ok(months.collect())
}

fn figures(admin: &Admin, people: &People, month: &Month) -> Markup {
    let (this_month, today) = (admin.today().month(), admin.today().to_string());
    let (mut running, mut joined, mut overdue) = (0_usize, 0, Vec::new());
    for view in people.views() {
        let Some(one) = &view.membership else {
            continue;
        };
        if one.standing().runs() {
            running += 1;
            joined += usize::from(one.joined_on.starts_with(&this_month));
        }
        let late = view.payable().filter(|it| it.pay_by < today);
        let sum: u64 = late.map(|it| it.open_amount()).sum();
        if sum > 0 && one.standing() != Standing::Applied {
            overdue.push(sum);
        }
    }
    let late = t!("overview-members", count = overdue.len());
    html! {
        div class="figures" {
            (parts::figure(&t!("menu-members"), &running.to_string(), &html! { (t!("overview-joined-this-month", count = joined)) }))
            (parts::figure(&t!("overview-dues-paid-this-month"), &admin.money(month.dues), &html! { (t!("overview-billed", amount = admin.money(month.billed))) }))
            (parts::figure(&t!("common-overdue"), &admin.money(overdue.iter().sum::<u64>()), &html! { a href="/desk/dues?show=late" { (late) } }))
            (parts::figure(&t!("overview-sales-this-month"), &admin.money(month.sales), &html! { @if month.sales_sats > 0 && !admin.currency().0.is_empty() { (t!("overview-includes-at-todays-rate", sats = dctrl_ui::format::money::local("", 0, month.sales_sats))) } }))
        }
    }
}

/// Reminds a member of the board whom no email can reach.
async fn own_address(admin: &Admin) -> Result<Markup, Refusal> {
    if admin.club().is_none() || !admin.can(Permission::People) || !admin.site().has_mail {
        return Ok(html! {});
    }
    let view = admin.membership(&admin.member.id, false).await?.view;
    Ok(
        html! { @if !view.and_then(|it| it.person).is_some_and(|it| it.has_mail()) {
            p class="note" { a href="/me/details" { (t!("to-do-own-address")) } ". " (t!("to-do-own-address-why")) }
        } },
    )
}

fn chart(admin: &Admin, months: &[Month]) -> Markup {
    /// The height of the tallest bar, in the picture's units.
    const HEIGHT: i64 = 130;
    let most = months
        .iter()
        .map(|month| month.dues.max(0) + month.sales.max(0))
        .max()
        .unwrap_or(0);
    if most == 0 {
        return html! {};
    }
    // The scale ends at a round amount whose half is round too.
    let step = 2 * 10_i64.pow((most / 2).max(1).ilog10());
    let most = (most - 1).saturating_add(step) / step * step;
    let scaled = |units: i64| i128::from(units.max(0)) * i128::from(HEIGHT) / i128::from(most);
    let said = months
        .iter()
        .map(|month| format!("{}: {}", month.name, admin.money(month.dues + month.sales)));
    let picture = html! {
        svg class="bars" viewBox="-75 -10 435 160" role="img" aria-label=(said.collect::<Vec<_>>().join("; ")) {
            @for units in [0, most / 2, most] {
                @let y = i128::from(HEIGHT) - scaled(units);
                line x1="0" x2="360" y1=(y) y2=(y) {}
                text class="scale" x="-5" y=(y + 4) { (admin.money(units)) }
            }
            @for (at, month) in months.iter().enumerate() {
                @let (x, dues, sales) = (at * 60 + 4, scaled(month.dues), scaled(month.sales));
                rect class="part-0" x=(x) y=(i128::from(HEIGHT) - dues) width="52" height=(dues) {}
                rect class="part-1" x=(x) y=(i128::from(HEIGHT) - dues - sales) width="52" height=(sales) {}
                text x=(x + 26) y="146" { (month.name.split(' ').next().unwrap_or_default()) }
            }
        }
    };
    let keys = html! { small class="key part-0" { (t!("menu-dues")) } small class="key part-1" { (t!("overview-sales")) } };
    parts::card(&t!("overview-income"), &keys, &picture)
}

async fn services(admin: &Admin, status: &Status) -> Result<Markup, Refusal> {
    let (up, all) = (
        1 + status
            .peers
            .iter()
            .chain(&status.standbys)
            .filter(|peer| peer.reachable)
            .count(),
        1 + status.peers.len() + status.standbys.len(),
    );
    let (tone, word) = crate::federation::servers::own_trouble(status).unwrap_or_else(|| {
        let tone = if up == all { Tone::Good } else { Tone::Warning };
        (tone, t!("common-up-of-all", up = up, all = all))
    });
    let nodes = parts::tag(tone, &word);
    let machines = admin.site_machines().await?;
    let rows = html! {
        div class="list" {
            @for view in &machines {
                @let (tone, word) = machines::status_tag(view);
                (parts::row(&names::machine(view), "", &parts::tag(tone, &word)))
            }
            (parts::row(&t!("common-servers"), "", &nodes))
            @if admin.caller.is_officer() { (crate::server::backup_row(admin, status)) }
        }
    };
    Ok(parts::card(&t!("common-status"), &html! {}, &rows))
}
