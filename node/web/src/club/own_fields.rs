//! The fields that a club defines for its members: their settings, their inputs and their filter.

use axum::response::Response;
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{MemberField, MemberFieldKind, MemberFieldsSet, PersonalDetails, Refusal},
};
use dctrl_ui::{
    components::form,
    features::membership,
    table::{self, Table},
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::{
        error::{ErrorPage, changed_meanwhile, invalid},
        posted_form::PostedForm,
    },
    forms::{self, Form},
    signing::Plan,
};

/// In a filter, it stands for no value.
const EMPTY: &str = "-";

register! {
    member("/desk/fields", ANY, get(page)).help("club/member-fields").under("/desk/settings")
        .setting(22, || t!("own-fields"), || t!("own-fields-purpose"), |it| it.club().is_some() && it.can(Permission::Manage));
    member("/desk/do/field", ANY, composed(save));
}

fn name(field: &MemberField) -> String {
    format!("own-{}", field.id)
}

/// The values of a field that has a fixed list of them, each with its words.
fn options(field: &MemberField) -> Vec<(String, String)> {
    let all = match field.kind() {
        MemberFieldKind::YesOrNo => vec!["yes".to_owned(), "no".to_owned()],
        _ => field.choices.clone(),
    };
    Vec::from_iter(
        all.iter()
            .map(|it| (it.clone(), membership::value(field, it))),
    )
}

pub(crate) fn input(field: &MemberField, value: &str, is_required: bool) -> Markup {
    let mut options = options(field);
    // An answer that is no longer offered must not get lost by saving the form.
    if !options.is_empty() && !value.is_empty() && options.iter().all(|it| it.0 != value) {
        options.push((value.to_owned(), value.to_owned()));
    }
    let kind = if field.kind() == MemberFieldKind::Date {
        "date"
    } else {
        "text"
    };
    html! {
        label {
            (field.label)
            @if options.is_empty() { input name=(name(field)) type=(kind) value=(value) required[is_required]; }
            @else { (forms::select(&name(field), &options, value, true, is_required)) }
        }
    }
}

/// What a form has for a field, if it shows that field.
pub(super) fn typed<'p>(field: &MemberField, posted: &'p PostedForm) -> Option<&'p str> {
    posted.all(&name(field)).first().map(|it| it.trim())
}

/// Takes the values that a form has into the details.
pub(crate) fn read(
    fields: &[MemberField],
    posted: &PostedForm,
    details: &mut PersonalDetails,
) -> Result<(), Refusal> {
    for (field, value) in fields
        .iter()
        .filter_map(|it| Some((it, typed(it, posted)?)))
    {
        let fits = match field.kind() {
            MemberFieldKind::Text => true,
            MemberFieldKind::Date => Day::parse(value).is_some(),
            _ => options(field).iter().any(|it| it.0 == value),
        };
        if !fits && !value.is_empty() && value != details.value(&field.id) {
            return Err(invalid(t!(
                "own-field-does-not-fit",
                label = field.label,
                value = format!("{value:.40}")
            )));
        }
        details.set_value(&field.id, value.to_owned());
    }
    Ok(())
}

/// The fields by which the list of members is filtered, each with the wanted value.
pub(super) struct Filter<'a>(Vec<(&'a MemberField, &'a str)>);

impl<'a> Filter<'a> {
    pub(super) fn of(admin: &'a Admin) -> Self {
        let fields = admin.club().into_iter().flat_map(|club| &club.fields);
        Self(
            fields
                .map(|it| (it, admin.params.text(&name(it))))
                .collect(),
        )
    }

    pub(super) fn passes(&self, details: Option<&PersonalDetails>) -> bool {
        self.0
            .iter()
            .filter(|it| !it.1.is_empty())
            .all(|&(field, wanted)| {
                let value = details.map_or("", |it| it.value(&field.id));
                match field.kind() {
                    _ if value.is_empty() => wanted == EMPTY,
                    MemberFieldKind::Text => table::matches(value, wanted),
                    MemberFieldKind::Date => value <= wanted,
                    _ => value == wanted,
                }
            })
    }

    pub(super) fn form(&self, admin: &Admin) -> Markup {
        html! { @if !self.0.is_empty() {
            details class="rare" open[self.0.iter().any(|it| !it.1.is_empty())] {
                summary { (t!("own-fields-filter")) }
                div class="bar" { form method="get" {
                    (form::hidden("show", admin.params.text("show")))
                    @for (field, wanted) in &self.0 { @match field.kind() {
                        MemberFieldKind::Text => (form::line(&field.label, &name(field), wanted)),
                        MemberFieldKind::Date => (form::day(&t!("own-field-until", label = field.label), &name(field), wanted)),
                        _ => {
                            @let all = [vec![(String::new(), t!("common-all"))], options(field), vec![(EMPTY.to_owned(), t!("own-field-empty"))]];
                            label { (field.label) (forms::select(&name(field), &all.concat(), wanted, false, false)) }
                        }
                    } }
                    button class="act second" { (t!("voters-update")) }
                } }
            }
        } }
    }
}

/// The names of the kinds and of the levels of access, in the order of their numbers.
fn kinds() -> [String; 4] {
    [
        t!("own-field-text"),
        t!("own-field-choice"),
        t!("own-field-date"),
        t!("own-field-yes-or-no"),
    ]
}

fn levels() -> [String; 3] {
    [
        t!("own-field-change"),
        t!("own-field-read"),
        t!("own-field-hidden"),
    ]
}

fn editor(admin: &Admin, form: Form, field: &MemberField) -> Form {
    let select = |label: String, name, all: &[String], chosen: i32| {
        let all = Vec::from_iter(
            all.iter()
                .enumerate()
                .map(|(at, it)| (at.to_string(), it.clone())),
        );
        html! { label { (label) (forms::select(name, &all, &chosen.to_string(), false, false)) } }
    };
    let inputs = |paths| forms::inputs("MemberField", paths, &json!(field), &admin.choices());
    form.with(&html! {
        (inputs(&["label"]))
        @if field.id.is_empty() { (select(t!("own-field-kind"), "kind", &kinds(), field.kind)) }
        @if field.id.is_empty() || field.kind() == MemberFieldKind::Choice {
            (form::lines(&t!("own-field-answers"), "choices", &field.choices.join("\n"), 3))
        }
        (select(t!("own-field-access"), "access", &levels(), field.access))
        @if !field.id.is_empty() { p class="quiet" { (t!("own-field-access-note")) } }
        (inputs(&["in_application", "is_required"]))
    })
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let fields = &admin.require_club()?.fields;
    let form = |id: &str| {
        admin
            .composed::<MemberFieldsSet>("field", json!({}))
            .hidden("id", id)
            .hidden("seen", forms::version(fields))
    };
    let mut table = Table::new(&[
        t!("common-name"),
        t!("own-field-kind"),
        t!("own-field-access"),
        String::new(),
    ]);
    for it in fields {
        let remove = form(&it.id)
            .hidden("remove", "yes")
            .grave(t!("own-field-remove"));
        let buttons = html! {
            (editor(&admin, form(&it.id), it).dialog(&t!("common-change"), &it.label, &t!("common-save")))
            (remove.quiet().dialog(&t!("common-remove"), &t!("common-remove-name-question", name = it.label), &t!("common-remove")))
        };
        table.row([
            it.label.as_str().into(),
            kinds()[it.kind() as usize].as_str().into(),
            levels()[it.access() as usize].as_str().into(),
            parts::buttons_cell(&buttons),
        ]);
    }
    let title = t!("own-field-add");
    let add = editor(&admin, form(""), &MemberField::default())
        .main()
        .dialog(&title, &title, &t!("common-save"));
    let content =
        html! { p { (t!("own-fields-note")) } (parts::table_or(&table, &t!("own-fields-none"))) };
    Ok(admin.show(&t!("own-fields"), &add, &content))
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let mut fields = admin.require_club()?.fields.clone();
    if forms::version(&fields) != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let at = fields.iter().position(|it| it.id == posted.text("id"));
    // A new id keeps the values of a removed field from showing up in another.
    let new = || MemberField {
        id: format!("{:.8}", forms::version(&posted.text(form::STAMP))),
        kind: posted.text("kind").parse().unwrap_or(0),
        ..MemberField::default()
    };
    let before = at.map_or_else(new, |at| fields.remove(at));
    if posted.text("remove").is_empty() {
        let mut field = forms::read("MemberField", &posted, &before)?;
        let answers = posted.text("choices").trim();
        let answers = answers.split(if answers.contains('\n') { '\n' } else { ',' });
        field.choices = answers
            .map(|it| Vec::from_iter(it.split_whitespace()).join(" "))
            .filter(|it| !it.is_empty())
            .collect();
        field.access = posted.text("access").parse().unwrap_or(0);
        field.in_application |= field.is_required && !before.is_required;
        fields.insert(at.unwrap_or(fields.len()), field);
    }
    Ok(Plan::of(&MemberFieldsSet {
        site_id: admin.site_id.clone(),
        fields,
    }))
}
