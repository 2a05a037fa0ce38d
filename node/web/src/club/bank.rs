//! Books a bank statement: upload it, decide the unclear transfers, and record the payments.

use axum::{extract::Path, response::Response};
use dctrl_import::{
    bank::{self, Transfer},
    matching::{
        Effect, Outcome,
        transfers::{FOR_BALANCE, Matcher, complete_until},
    },
};
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{
        AccountDeposit, DuesStatement, DuesTransfer, GetClubRequest, MemberId, Refusal,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    format::date,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::upload;
use crate::{
    admin::{Admin, parts, people::People},
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        query::QueryParams,
    },
    forms::{self, Form},
    signing::Plan,
};

/// How many transfers one query looks up.
const QUERY_TRANSFERS_MAX: usize = 1_000;
/// Begins the name of the field that says whose a transfer is. Its line follows.
const ASSIGN: &str = "assign-";
/// The same for the field that says that it tops up a site account.
const TOP_UP: &str = "top-up-";
/// The assignment of a transfer that is not dues.
const NOT_DUES: &str = "-";

/// A statement, matched to the club's members.
struct Matched {
    people: People,
    rows: Vec<(Transfer, (DuesTransfer, Option<AccountDeposit>), Outcome)>,
    /// Money that went out, and is no returned debit.
    outgoing: usize,
    /// The rows that cannot be read.
    faults: Vec<String>,
    /// The day up to which all dues are in after booking it.
    complete_until: Option<Day>,
}

/// `GET /desk/bank`
pub(super) async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let club = admin.require_club()?;
    let until = date::day(&club.statement_until);
    let complete = admin.form::<DuesStatement>(
        json!({"site_id": club.site_id, "until": admin.today().plus(-1).to_string()}),
    );
    let complete = complete
        .note(t!("bank-use-this-if-you"))
        .fields(&["until"], &admin.choices());
    let state = html! {
        p { @if until.is_empty() { (t!("bank-no-statement-has-been")) } @else { (t!("bank-all-payments-up-to", until = until)) } }
        @if club.bank_account.is_empty() {
            p { (t!("bank-invoices-do-not-name")) }
        } @else {
            p class="quiet" { (t!("bank-nobody-is-locked-out")) }
        }
    };
    let upload = html! {
        p { (t!("bank-download-statement-from-your")) }
        (upload::form(&admin, &t!("bank-bank-statement"), ".csv,.xml,.txt,text/csv,text/xml"))
    };
    let content = html! {
        div class="columns" {
            (parts::card(&t!("bank-upload-statement"), &html! {}, &upload))
            (parts::card(&t!("bank-booked-so-far"), &html! {}, &html! { (state) div class="acts" { (complete.titled()) } }))
        }
    };
    Ok(admin.show(&t!("menu-bank"), &html! {}, &content))
}

fn has_accounts(admin: &Admin) -> bool {
    admin
        .terms
        .iter()
        .any(|terms| terms.site_id == admin.site_id)
}

async fn matched(
    admin: &Admin,
    bytes: &[u8],
    params: &QueryParams,
    assigned: &[(String, MemberId)],
) -> Result<Matched, Refusal> {
    admin.require(Permission::Cash)?;
    let (club, people) = (admin.require_club()?, admin.people().await?);
    let options = upload::options(admin, params, &bank::fields());
    let statement =
        bank::read(bytes, club.decimals, &options).map_err(|error| upload::explain(&error))?;
    let views = people
        .all
        .iter()
        .map(|one| one.view.clone())
        .filter(|view| view.membership.is_some());
    let mut matcher = Matcher::with_accounts(club, views.collect(), has_accounts(admin));
    let matches = matcher
        .find(&statement.transfers, assigned)
        .map_err(invalid)?;
    let mut rows = Vec::new();
    for chunk in matches.chunks(QUERY_TRANSFERS_MAX) {
        let transfers = chunk.iter().map(|one| one.action.id.clone()).collect();
        let request = GetClubRequest {
            site_id: club.site_id.clone(),
            transfers,
            ..Default::default()
        };
        let recorded = admin
            .call(request, |api, it| api.get_club(it))
            .await?
            .recorded_for;
        for (one, recorded_for) in chunk.iter().zip(recorded) {
            rows.push((
                one.transfer.clone(),
                (one.action.clone(), one.deposit.clone()),
                matcher.apply(one, recorded_for),
            ));
        }
    }
    let outcomes: Vec<Outcome> = rows.iter().map(|(.., outcome)| outcome.clone()).collect();
    Ok(Matched {
        complete_until: complete_until(&statement, &outcomes, admin.today()),
        outgoing: statement.transfers.len() - rows.len(),
        faults: statement.faults,
        people,
        rows,
    })
}

/// `GET /desk/bank/{upload}`
pub(super) async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let (file, params) = (upload::find(&admin, &id)?, &admin.params);
    let columns = bank::columns(
        &file.bytes,
        &upload::options(&admin, params, &bank::fields()),
    );
    let read = matched(&admin, &file.bytes, params, &[]).await;
    let content = html! {
        @match &read {
            Err(refusal) => p class="fault" role="alert" { (dctrl_ui::text::refusal(refusal)) },
            Ok(matched) => {
                @for fault in &matched.faults { p class="fault" { (t!("bank-this-row-cannot-be", fault = upload::for_pages(fault))) } }
                @let form = Form::new::<DuesTransfer>("/desk/bank", json!({})).to(format!("/desk/do/book?site={}", admin.site_id));
                @let form = form.hidden("upload", &id).hidden("query", params.with(&[])).with(&tables(&admin, matched));
                (form.main().inline(&t!("bank-book-payments")))
            }
        }
        (upload::columns(&admin, &columns, read.is_err(), &html! {}))
    };
    let days = || {
        read.iter()
            .flat_map(|it| &it.rows)
            .map(|(transfer, ..)| transfer.booked_on.to_string())
    };
    let span = days()
        .min()
        .zip(days().max())
        .map(|(first, last)| format!(" · {} – {}", date::day(&first), date::day(&last)));
    let subtitle = html! { (t!("bank-nothing-is-booked-yet", file = file.name.clone() + &span.unwrap_or_default())) };
    Ok(admin.show_below(
        &t!("bank-check-this-statement"),
        &subtitle,
        &parts::link(&t!("common-cancel"), "/desk/bank"),
        &content,
    ))
}

fn tables(
    admin: &Admin,
    Matched {
        people,
        rows,
        outgoing,
        ..
    }: &Matched,
) -> Markup {
    let members = people.options().into_iter();
    let members = members.filter(|(id, _)| {
        people
            .all
            .iter()
            .any(|one| one.id == **id && one.view.membership.is_some())
    });
    let options = [
        (String::new(), t!("bank-decide-later")),
        (NOT_DUES.to_owned(), t!("bank-not-dues")),
    ];
    let options: Vec<_> = options.into_iter().chain(members).collect();
    let table = |effect: Effect, [why, whose]: [String; 2]| {
        let mut table = Table::new(&[
            t!("bank-from-and-reference"),
            t!("bank-date"),
            parts::right(&t!("common-amount")),
            why,
            whose,
        ]);
        for (transfer, _, outcome) in rows.iter().filter(|(.., outcome)| outcome.effect == effect) {
            let whose = match effect {
                Effect::Unclear => Cell::from("").with_html(html! {
                    label {
                        span class="unseen" { (t!("bank-book-transfer-from-for", name = transfer.name)) }
                        (forms::select(&format!("{ASSIGN}{}", transfer.line), &options, "", false, false))
                    }
                    @if has_accounts(admin) { (dctrl_ui::components::form::switch(&t!("bank-for-their-balance-not"), &format!("{TOP_UP}{}", transfer.line), false)) }
                }),
                _ => people.cell(&outcome.member_id),
            };
            table.row([
                Cell::from("").with_html(html! { (transfer.name) small { (transfer.text) } }),
                Cell::day(&transfer.booked_on.to_string()),
                admin.money_cell(transfer.amount),
                reason(people, outcome).into(),
                whose,
            ]);
        }
        table
    };
    let unclear = table(
        Effect::Unclear,
        [t!("bank-why-it-is-unclear"), t!("bank-book-for")],
    );
    let paying = table(Effect::Pay, [t!("bank-what-it-pays"), t!("common-member")]);
    let before = table(Effect::Nothing, [t!("common-details"), t!("common-member")]);
    html! {
        div class="stack" {
            @if unclear.count() > 0 { (parts::card(&t!("bank-need-decision", count = unclear.count()), &html! {}, &html! {
                    small { (t!("bank-what-you-skip-is")) }
                    (parts::table_or(&unclear, ""))
                })) }
            (parts::card(&t!("bank-matched", count = paying.count()), &html! {}, &parts::table_or(&paying, &t!("bank-no-new-transfer-matches"))))
            @if before.count() > 0 {
                section { details { summary { (t!("bank-booked-before", count = before.count())) } div class="table inner" { (before.html()) } } }
            }
            @if *outgoing > 0 { small { (t!("bank-outgoing-transfers-are-left", count = outgoing)) } }
        }
    }
}

/// What a transfer pays, or why it is unclear, with periods and names in the place of ids.
fn reason(people: &People, outcome: &Outcome) -> String {
    let member = people.all.iter().find(|one| one.id == outcome.member_id);
    let invoices = member.iter().flat_map(|one| &one.view.open);
    let reason = invoices.fold(outcome.reason.clone(), |text, one| {
        text.replace(&one.id, &dctrl_ui::features::dues::period(one))
    });
    let reason = people.names.in_sentence(&reason);
    match member.filter(|_| outcome.effect == Effect::Unclear) {
        Some(one) => t!("bank-it-may-be-from", why = reason, name = one.name),
        None => reason,
    }
}

/// `POST /desk/do/book`
pub(super) async fn book(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let file = upload::find(&admin, posted.text("upload"))?;
    let assigned = posted
        .fields()
        .filter_map(|(name, id)| Some((name.strip_prefix(ASSIGN)?, id)));
    let assigned = assigned.filter(|(_, id)| !id.is_empty());
    let assigned: Vec<_> = assigned
        .map(|(line, id)| {
            (
                line.to_owned(),
                if id == NOT_DUES {
                    MemberId::NONE
                } else if posted.text(&format!("{TOP_UP}{line}")).is_empty() {
                    id.into()
                } else {
                    format!("{id}{FOR_BALANCE}").into()
                },
            )
        })
        .collect();
    let matched = matched(
        &admin,
        &file.bytes,
        &QueryParams::parse(posted.text("query")),
        &assigned,
    )
    .await?;
    let (mut plan, mut count) = (Plan::default(), 0);
    for (transfer, (dues, deposit), _) in matched
        .rows
        .iter()
        .filter(|(.., outcome)| outcome.effect == Effect::Pay)
    {
        let step = match deposit {
            Some(deposit) => plan.add(deposit),
            None => plan.add(dues),
        };
        step.label = format!("{}, {}", transfer.name, admin.money(transfer.amount));
        count += 1;
    }
    let rest = match matched.complete_until {
        Some(day) => {
            plan.add(&DuesStatement {
                site_id: admin.site_id.clone(),
                until: day.to_string(),
            })
            .needs_all = true;
            t!(
                "bank-all-payments-up-to",
                until = date::day(&day.to_string())
            )
        }
        None => t!("bank-some-rows-are-still"),
    };
    plan.progress = Some(t!("bank-booking-payments"));
    Ok(plan.saying(format!(
        "{} {rest}",
        t!("bank-booked-payments", count = count)
    )))
}
