//! Imports a member list: upload it, review what each row would do, and run it.

use axum::{extract::Path, response::Response};
use dctrl_auth::sealed;
use dctrl_host::clock::now_ms;
use dctrl_import::{
    matching::{
        Effect, Outcome,
        balances::Balances,
        members::{Actions, Extras, Importer, PlannedAction, can_be_enrolled, unknown_ids},
    },
    members,
};
use dctrl_proto::{
    site::Permission,
    v1::{MemberId, MembershipSet, MembershipView, Refusal},
};
use dctrl_ui::{
    components::form,
    csv::Field,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::{admin_fobs, fob_key, import_fobs, undo_import, upload};
use crate::{
    admin::{
        Admin,
        listing::{Listing, chips},
        parts::{self, Tone},
        people::People,
    },
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        query::QueryParams,
    },
    forms,
    signing::Plan,
};

/// The parameter that says whether the current period has been paid.
const PAID: &str = "paid";

register! {
    member("/desk/import", ANY, with_file(get(page).post(upload::receive)))
        .help("treasurers/import-members")
        .under("/desk/members");
    member("/desk/import/{upload}", ANY, get(review));
    member("/desk/do/import", ANY, composed(run));
}

/// One row of the file, and what importing it does.
struct Row {
    name: String,
    outcome: Outcome,
    actions: Actions,
}

/// What importing a file would do.
#[derive(Default)]
struct Review {
    rows: Vec<Row>,
    /// About the whole file.
    notes: Vec<String>,
    totals: Vec<(String, String)>,
    /// The longest period, in months, of the new members whose rows do not say what they have paid.
    unknown_months: u32,
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let has_plans = !admin.require_club()?.plans.is_empty();
    // The upload reports it if the members cannot be read.
    let last = undo_import::card(&admin).await.unwrap_or_default();
    let content = html! {
        @if has_plans {
            section {
                p { (t!("import-save-your-member-list")) }
                p { (t!("move-in-programs")) }
                p { (t!("import-you-will-see-what")) }
                (upload::form(&admin, &t!("import-member-list"), ""))
            }
            (last)
        } @else {
            (parts::empty(&t!("common-your-club-has-no-plans"), &parts::link(&t!("common-go-to-plans"), "/desk/dues")))
        }
    };
    Ok(admin.show(&t!("common-import-members"), &html! {}, &content))
}

/// All of the club, with their details.
pub(super) fn present(people: &People) -> Result<Vec<&MembershipView>, Refusal> {
    let present = people.views_by_id();
    if let Some(view) = present.iter().find(|view| !view.withheld.is_empty()) {
        return Err(invalid(dctrl_ui::text::recorded(&view.withheld)));
    }
    Ok(present)
}

/// Works out each row.
async fn rows(admin: &Admin, bytes: &[u8], params: &QueryParams) -> Result<Review, Refusal> {
    admin.require(Permission::People)?;
    let (club, today) = (admin.require_club()?, admin.today());
    let options = upload::options(admin, params, &members::fields());
    let mut list = members::read_with(bytes, &options, &club.fields)
        .map_err(|error| upload::explain(&error))?;
    let people = admin.people().await?;
    let present = Vec::from_iter(present(&people)?.into_iter().cloned());
    let (mut extras, mut notes) = (Extras::default(), std::mem::take(&mut list.notes));
    if list.rows.iter().any(|row| !row.fob.is_empty()) {
        if let Some(key) = fob_key::find(admin).await {
            let listed = import_fobs::read(admin, params, &key, &mut list.rows, &mut notes).await?;
            extras.fobs = listed.with_issued(admin_fobs::issued(admin).await?, &present);
        } else {
            notes.push(t!("import-fob-numbers-are-not"));
        }
    }
    extras.balances = balances(admin, &mut list.rows, &mut notes).await?;
    for id in unknown_ids(&list.rows, &present) {
        let found = admin.membership(&id, false).await;
        if can_be_enrolled(admin.require_club()?, found.ok().as_ref()) {
            extras.free_ids.insert(id);
        }
    }
    let chosen = |name| Some(params.text(name).to_owned()).filter(|it| !it.is_empty());
    let importer = Importer {
        club,
        today,
        plan: chosen("plan"),
        billed_from: chosen("billed_from"),
        is_unpaid: params.text(PAID) == "no",
        import_ms: now_ms(),
    };
    let planned = importer.plan(&list.rows, &present, extras);
    let mut review = Review {
        totals: importer.totals(&list.rows, &planned),
        notes,
        ..Review::default()
    };
    for (outcome, actions) in planned {
        let row = &list.rows[list.rows.partition_point(|row| row.line < outcome.line)];
        let terms = actions.member.as_ref().and_then(|it| it.set.terms.as_ref());
        if let Some(plan) = terms.and_then(|it| club.plan(&it.plan_id))
            && outcome.effect == Effect::Add
            && row.unpaid_from.is_none()
            && plan.amount > 0
        {
            review.unknown_months = review.unknown_months.max(plan.months);
        }
        review.rows.push(Row {
            name: row.name.clone(),
            outcome,
            actions,
        });
    }
    Ok(review)
}

/// The list's opening balances. `notes` say so if they cannot be imported.
async fn balances(
    admin: &Admin,
    rows: &mut [members::Row],
    notes: &mut Vec<String>,
) -> Result<Balances, Refusal> {
    let has_any = rows.iter().any(|row| !row.balance.is_empty());
    let Some(terms) = admin.terms.clone().filter(|_| has_any) else {
        if has_any {
            notes.push(t!("import-balances-in-this-list"));
        }
        return Ok(Balances::default());
    };
    Ok(Balances::read(
        rows,
        terms,
        &admin
            .accounts(&admin.site_id, &MemberId::NONE)
            .await?
            .accounts,
    ))
}

/// The filter, colour and word for what a row does.
fn kind(effect: Effect) -> (&'static str, Tone, String) {
    match effect {
        Effect::Add => ("new", Tone::Good, t!("import-new")),
        Effect::Change | Effect::Pay => ("changed", Tone::Good, t!("import-changed")),
        Effect::Nothing => ("same", Tone::Plain, t!("import-no-change")),
        Effect::Unclear => ("problem", Tone::Bad, t!("import-needs-decision")),
        Effect::Cannot => ("problem", Tone::Bad, t!("common-not-imported")),
    }
}

impl Review {
    /// A wrong guess about a longer period than a month would lose the club too much.
    fn needs_answer(&self, params: &QueryParams) -> bool {
        self.unknown_months > 1
            && params.text(PAID).is_empty()
            && params.text("billed_from").is_empty()
    }

    /// The totals, next to the question what has been paid in the old system.
    fn summary(&self, admin: &Admin) -> Markup {
        let params = &admin.params;
        let in_use = match params.text(PAID) {
            _ if self.needs_answer(params) || !params.text("billed_from").is_empty() => "",
            "no" => "no",
            _ => "yes",
        };
        // The answers are links, so that nobody can choose one and import without it.
        let question = html! {
            @if self.needs_answer(params) { p class="note" { (t!("move-in-answer-first")) } }
            p { (t!("move-in-paid")) }
            @for (answer, label) in [("yes", t!("move-in-paid-yes")), ("no", t!("move-in-paid-no"))] { p {
                @if answer == in_use { strong { "✓ " (label) } } @else { (parts::link(&label, &admin.link(&[(PAID, answer), ("billed_from", "")]))) }
            } }
            form method="get" {
                @for (name, value) in params.pairs().filter(|(name, _)| *name != "billed_from") { (form::hidden(name, value)) }
                (form::day(&t!("import-first-day-to-bill"), "billed_from", params.text("billed_from")))
                div class="acts" { button class="act second" { (t!("move-in-answer")) } }
            }
        };
        html! {
            @for note in &self.notes { p class="note" { (note) } }
            div class="columns" {
                (parts::card(&t!("move-in-totals"), &html! {}, &parts::facts(&self.totals)))
                @if self.unknown_months > 0 || !params.text("billed_from").is_empty() { (parts::card(&t!("move-in-what-is-paid"), &html! {}, &question)) }
            }
        }
    }
}

async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let (file, params) = (upload::find(&admin, &id)?, &admin.params);
    let mut columns = members::columns(
        &file.bytes,
        &upload::options(&admin, params, &members::fields()),
    );
    let own = &admin.require_club()?.fields;
    columns
        .readings
        .retain(|it| it.field.is_some() || members::own_field(own, &it.header).is_none());
    let read = rows(&admin, &file.bytes, params).await;
    let rows = read.as_ref().map_or(&[][..], |it| &it.rows);
    let table = table(rows, params.text("show"));
    let count_of = |filter| {
        rows.iter()
            .filter(|row| kind(row.outcome.effect).0 == filter)
            .count()
    };
    let kinds = [Effect::Cannot, Effect::Add, Effect::Change, Effect::Nothing].map(kind);
    let filters = kinds
        .into_iter()
        .map(|(filter, _, word)| (filter, word, count_of(filter)));
    let filters: Vec<_> = [("", t!("common-all"), rows.len())]
        .into_iter()
        .chain(filters)
        .collect();
    let count = count_of("new") + count_of("changed");
    let run = admin
        .composed::<MembershipSet>("import", json!({}))
        .hidden("upload", &id)
        .hidden("query", params.with(&[]));
    let buttons = html! {
        (parts::link(&t!("common-cancel"), "/desk/members"))
        @if count > 0 && !read.iter().any(|it| it.needs_answer(params)) { (run.main().inline(&t!("import-import-members", count = count))) }
    };
    let more = html! {
        label { (t!("import-plan-for-rows-that")) (forms::select("plan", &admin.choices().plans, params.text("plan"), true, false)) }
        @for name in [PAID, "billed_from"] { (form::hidden(name, params.text(name))) }
        (import_fobs::kept(params))
    };
    let fobs = import_fobs::card(&admin, &file.bytes).await;
    let listing = Listing::new(&admin, table, (3, false));
    let content = html! {
        @match &read {
            Err(refusal) => p class="fault" role="alert" { (dctrl_ui::text::refusal(refusal)) },
            Ok(review) => (review.summary(&admin)),
        }
        @if count_of("problem") > 0 {
            p class="fault" { (t!("import-rows-cannot-be-imported", count = count_of("problem"))) }
        }
        @if count_of("new") > 0 { p { (t!("import-new-members-are-billed")) } }
        (upload::columns(&admin, &columns, count == 0, &more))
        (fobs)
        @if read.is_ok() { (listing.bar(&chips(&admin, &filters), &t!("import-find-row"))) (listing.render()) }
    };
    let subtitle = html! { (t!("import-nothing-is-imported-yet", file = file.name)) };
    Ok(admin.show_below(&t!("import-check-this-list"), &subtitle, &buttons, &content))
}

async fn run(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let file = upload::find(&admin, posted.text("upload"))?;
    let Review { rows, .. } = rows(
        &admin,
        &file.bytes,
        &QueryParams::parse(posted.text("query")),
    )
    .await?;
    let custodians = admin.club_reply(&admin.site_id).await?.keepers;
    let (mut plan, mut count) = (Plan::default(), 0);
    for row in rows {
        let label = t!(
            "import-line-named",
            line = row.outcome.line,
            name = row.name
        );
        count += usize::from(matches!(row.outcome.effect, Effect::Add | Effect::Change));
        if let Some(PlannedAction { mut set, details }) = row.actions.member {
            set.details = details
                .map(|it| sealed::seal(&set.member_id, it, &custodians))
                .transpose()?;
            plan.add(&set).label.clone_from(&label);
        }
        if let Some(balance) = &row.actions.balance {
            plan.add(balance).label.clone_from(&label);
        }
        for fob in &row.actions.fobs {
            plan.add(fob).label.clone_from(&label);
        }
    }
    plan.progress = Some(t!("import-importing-members"));
    Ok(plan
        .saying(t!("import-imported-members", count = count))
        .then("/desk/members".to_owned()))
}

/// The details of a row, without advice that is meant for the command line.
fn for_pages(details: &str, id: &MemberId) -> String {
    let place = t!("upload-under-how-columns-were");
    let mut details = upload::for_pages(details).replace(&format!(" (dctrl members end {id})"), "");
    for field in ["id", "number", "standing", "ended"] {
        details = details.replace(&format!("--column {field}="), &place);
    }
    details
}

/// The rows that the filter `shown` lets through.
fn table(rows: &[Row], shown: &str) -> Table {
    let mut table = Table::new(&[
        t!("common-name"),
        t!("import-result"),
        t!("common-details"),
        parts::right(&t!("import-line")),
    ]);
    for Row { name, outcome, .. } in rows {
        let (filter, tone, word) = kind(outcome.effect);
        let details = outcome
            .description
            .strip_prefix(&format!("{name}: "))
            .unwrap_or(&outcome.description);
        if ["", filter].contains(&shown) {
            let line = Cell::new(
                Field::Number(outcome.line as i128),
                outcome.line.to_string(),
            );
            table.row([
                name.into(),
                parts::tag_cell((tone, word)),
                for_pages(details, &outcome.member_id).into(),
                line,
            ]);
        }
    }
    table
}
