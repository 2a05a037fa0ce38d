//! Imports who has had which training from a spreadsheet.

use std::collections::{BTreeMap, BTreeSet};

use axum::{extract::Path, response::Response};
use dctrl_import::{folded, trainings};
use dctrl_proto::{
    site::Permission,
    v1::{MemberId, Qualification, Refusal, Training, TrainingRecord},
};
use dctrl_ui::table::{Cell, Table};
use maud::html;
use serde_json::json;

use super::{all, load};
use crate::{
    admin::{
        Admin,
        listing::Listing,
        parts::{self, Tone},
        people::People,
    },
    club::upload,
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms,
    signing::Plan,
};

pub(super) const PATH: &str = "/desk/training-import";

register! {
    member(PATH, ANY, with_file(get(page).post(upload::receive))).help("club/trainings").under("/desk/workshop");
    member("/desk/training-import/{upload}", ANY, get(review));
    member("/desk/do/import-trainings", ANY, composed(run));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Machines)?;
    let content = html! { section { p { (t!("workshop-import-note")) } (upload::form(&admin, &t!("workshop-import-file"), "")) } };
    Ok(admin.show(&t!("workshop-import"), &html! {}, &content))
}

/// The club's people by their folded email addresses, numbers and names.
struct Directory(BTreeMap<(u8, String), BTreeSet<MemberId>>);

/// "Doe, Jane" and "Jane Doe" are the same name.
fn key(kind: u8, text: &str) -> (u8, String) {
    let words = folded(text);
    let name = Vec::from_iter(BTreeSet::from_iter(words.split(' '))).join(" ");
    (
        kind,
        if kind == 2 {
            name
        } else {
            text.trim().to_lowercase()
        },
    )
}

impl Directory {
    fn of(people: &People) -> Self {
        let mut all = BTreeMap::<_, BTreeSet<_>>::new();
        for it in people.all().filter(|it| !it.roles.is_empty()) {
            let number = it.view.details.as_ref().map_or("", |it| &it.number);
            for (kind, text) in (0..)
                .zip([number, it.email(), &it.name])
                .filter(|it| !it.1.is_empty())
            {
                all.entry(key(kind, text))
                    .or_default()
                    .insert(it.id.clone());
            }
        }
        Self(all)
    }

    /// A training lets somebody start a dangerous tool, so all that a row says has to fit one member.
    fn find(&self, row: &trainings::Row) -> Result<MemberId, String> {
        let said = (0..).zip([&row.number, &row.email, &row.name]);
        let found = said.filter_map(|(kind, text)| self.0.get(&key(kind, text)).cloned());
        let mut fitting = found
            .reduce(|one, other| &one & &other)
            .ok_or_else(|| t!("workshop-import-no-member"))?;
        fitting
            .pop_first()
            .filter(|_| fitting.is_empty())
            .ok_or_else(|| t!("workshop-import-which-member"))
    }
}

/// A row's action, `None` if its training is recorded already, or what is wrong with it.
type Outcome = Result<Option<TrainingRecord>, String>;

/// Each row with its outcome. `dates` says how the file's dates are read.
async fn rows(
    admin: &Admin,
    upload_id: &str,
    dates: &str,
) -> Result<Vec<(trainings::Row, Outcome)>, Refusal> {
    admin.require(Permission::Machines)?;
    let mut own: Vec<Training> = all(admin).await?;
    own.retain(|it| it.site_id == admin.site_id);
    let names = Vec::from_iter(own.iter().map(|it| it.name.clone()));
    let params = crate::common::query::QueryParams::parse(&format!("dates={dates}"));
    let rows = trainings::read(
        &upload::find(admin, upload_id)?.bytes,
        &names,
        &upload::options(admin, &params, &[]),
    );
    let rows = rows.map_err(|error| invalid(upload::for_pages(&error.to_string())))?;
    let held: Vec<Qualification> =
        load(admin, own.iter().map(|it| format!("{}/", it.id)).collect()).await?;
    let day = |it: &Qualification| admin.zone().day(it.trained_ms).to_string();
    let mut held = BTreeMap::from_iter(
        held.iter()
            .map(|it| ((it.training_id.clone(), it.member_id.clone()), day(it))),
    );
    let directory = Directory::of(&*admin.people().await?);
    let mut action = |row: &trainings::Row| {
        row.fault
            .clone()
            .map_or(Ok(()), |fault| Err(upload::for_pages(&fault)))?;
        let training = own
            .iter()
            .find(|it| folded(&it.name) == folded(&row.training));
        let training_id = training
            .ok_or_else(|| t!("workshop-import-no-training", names = names.join(", ")))?
            .id
            .clone();
        let member_id = directory.find(row)?;
        let known = held
            .entry((training_id.clone(), member_id.clone()))
            .or_default();
        if !known.is_empty() && row.day <= *known {
            return Ok(None);
        }
        *known = if row.day.is_empty() {
            admin.today().to_string()
        } else {
            row.day.clone()
        };
        Ok(Some(TrainingRecord {
            training_id,
            member_id,
            trained_on: row.day.clone(),
        }))
    };
    Ok(rows
        .into_iter()
        .map(|row| (row.clone(), action(&row)))
        .collect())
}

fn cells(people: &People, row: &trainings::Row, action: &Outcome) -> [Cell; 5] {
    let said = [&row.name, &row.email, &row.number]
        .into_iter()
        .find(|it| !it.is_empty());
    let said = Cell::from(said.map_or("", |it| it));
    let (who, tag, details) = match action {
        Ok(Some(it)) => (
            people.cell(&it.member_id),
            (Tone::Good, t!("import-new")),
            if row.day.is_empty() {
                t!("workshop-import-no-day")
            } else {
                String::new()
            },
        ),
        Ok(None) => (
            said,
            (Tone::Plain, t!("import-no-change")),
            t!("workshop-import-known"),
        ),
        Err(why) => (
            said,
            (Tone::Bad, t!("common-not-imported")),
            format!("{} {}: {why}", t!("import-line"), row.line),
        ),
    };
    [
        who,
        row.training.as_str().into(),
        Cell::day(&row.day),
        parts::tag_cell(tag),
        details.into(),
    ]
}

async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let dates = admin.params.text("dates");
    let rows = rows(&admin, &id, dates)
        .await
        .map_err(|it| ErrorPage::before_payment(it, PATH))?;
    let people = admin.people().await?;
    let mut table = Table::new(&[
        t!("common-member"),
        t!("workshop-training"),
        t!("bank-date"),
        t!("import-result"),
        t!("common-details"),
    ]);
    for (row, action) in &rows {
        table.row(cells(&people, row, action));
    }
    let count = rows
        .iter()
        .filter(|(_, action)| matches!(action, Ok(Some(_))))
        .count();
    let form = admin
        .composed::<TrainingRecord>("import-trainings", json!({}))
        .hidden("upload", &id)
        .hidden("dates", dates);
    let content = html! {
        (Listing::new(&admin, table, (0, false)).render())
        section { details open[!dates.is_empty()] {
            summary { (t!("upload-how-columns-were-read")) }
            form method="get" action=(admin.path) {
                label { (t!("upload-dates")) (forms::select("dates", &upload::date_orders(), dates, false, false)) }
                div class="acts" { button class="act second" { (t!("upload-read-file-again")) } }
            }
        } }
        @if count > 0 { (form.main().inline(&t!("workshop-import-count", count = count))) }
    };
    Ok(admin.show(
        &t!("import-check-this-list"),
        &html! { (parts::link(&t!("workshop-import-another"), PATH)) (parts::link(&t!("common-cancel"), super::admin::PATH)) },
        &content,
    ))
}

async fn run(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (mut plan, mut count, mut faults) = (Plan::default(), 0_usize, 0_usize);
    for (row, action) in rows(&admin, posted.text("upload"), posted.text("dates")).await? {
        faults += usize::from(action.is_err());
        if let Ok(Some(action)) = action {
            count += 1;
            plan.add(&action).label = format!("{} {}", t!("import-line"), row.line);
        }
    }
    plan.progress = Some(t!("workshop-import"));
    Ok(plan
        .saying(t!("workshop-imported", count = count, faults = faults))
        .then(super::admin::PATH.to_owned()))
}
