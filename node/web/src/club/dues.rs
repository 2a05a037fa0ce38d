//! The club's plans, and its open invoices.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{Club, ClubSet, DuesInvoice, DuesPlan, DuesState, Refusal},
};
use dctrl_ui::{
    features::dues,
    format::date,
    table::{Cell, Table},
    text::recorded_with,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin, fresh_id,
        listing::{Labels, Listing, SortKey, chips, tally},
        parts::{self, Tone},
        people::{People, Person},
    },
    club::member::Profile,
    common::{
        error::{ErrorPage, changed_meanwhile},
        posted_form::PostedForm,
    },
    forms,
    registry::History,
    signing::Plan,
};

register! {
    member("/desk/dues", ANY, get(page)).help("treasurers/dues")
        .menu(Group::Money, 10, || t!("menu-dues"), |it| it.club().is_some() && it.may_read());
    member("/desk/do/plan", ANY, composed(save_plan));
    member_history(10, |admin, profile| Box::pin(member_history(admin, profile)));
}

pub(super) fn invoice_tag(invoice: &DuesInvoice) -> (Tone, String) {
    match invoice.state() {
        DuesState::Paid => (Tone::Good, t!("dues-paid")),
        DuesState::Waived => (Tone::Plain, t!("dues-waived")),
        DuesState::Upcoming | DuesState::Unspecified | DuesState::Issued => {
            (Tone::Plain, t!("invoice-state-still-open"))
        }
        DuesState::Due => (Tone::Warning, t!("common-due")),
        DuesState::Grace => (Tone::Warning, t!("dues-late")),
        DuesState::PartPaid => (Tone::Warning, t!("dues-partly-paid")),
        DuesState::Disputed => (Tone::Warning, t!("dues-disputed")),
        DuesState::Paused => (Tone::Warning, t!("dues-lock-on-hold")),
        DuesState::Overdue => (Tone::Bad, t!("common-overdue")),
        DuesState::Locked => (Tone::Bad, t!("common-locked")),
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (club, people, today) = (
        admin.require_club()?,
        admin.people().await?,
        admin.today().to_string(),
    );
    let details = super::papers::details_form(&admin).await?;
    let open = Vec::from_iter(
        people
            .all()
            .flat_map(|person| person.view.open.iter().map(move |one| (person, one))),
    );
    let has_open = !open.is_empty();
    let is_in = |filter: &str, one: &DuesInvoice| match filter {
        "late" => one.pay_by < today,
        "disputed" => one.state() == DuesState::Disputed,
        _ => true,
    };
    let show = admin.params.text("show");
    let listing = listing(
        &admin,
        open.iter().copied().filter(|(_, one)| is_in(show, one)),
    );
    if let Some(file) = listing.export("open-invoices") {
        return Ok(file);
    }
    let filters = [
        ("", t!("dues-open-invoices")),
        ("late", t!("dues-past-due")),
        ("disputed", t!("dues-disputed")),
    ];
    let filters = filters.map(|(filter, name)| {
        (
            filter,
            name,
            open.iter().filter(|(_, one)| is_in(filter, one)).count(),
        )
    });

    let buttons = html! { (details) (crate::cards::admin::link(&admin)) @if has_open { (listing.export_button()) } };
    let content = html! {
        (plans(&admin, club, &people))
        @if !has_open {
            p class="quiet" { (t!("dues-no-invoice-is-open")) }
        } @else {
            (listing.bar(&chips(&admin, &filters), &t!("dues-name-or-period")))
            (listing.render())
        }
    };
    Ok(admin.show(&t!("menu-dues"), &buttons, &content))
}

type Open<'p> = (&'p Person, &'p DuesInvoice);

fn listing<'a, 'p>(admin: &'a Admin, open: impl Iterator<Item = Open<'p>>) -> Listing<'a> {
    let headings = [
        t!("common-member"),
        t!("common-period"),
        t!("common-due"),
        t!("common-status"),
        parts::right(&t!("dues-still-open")),
    ];
    let labels = Labels::new();
    let has_word = |&(person, one): &Open<'p>, word: &str| {
        let (due, amount) = (&one.pay_by, one.open_amount());
        let label = || {
            [
                dues::period(one),
                date::day(due),
                invoice_tag(one).1,
                admin.money(amount),
            ]
            .join(" ")
        };
        let alike = (
            &one.from_on,
            &one.to_on,
            one.is_fee(),
            due,
            one.state,
            amount,
        );
        person.words.contains(word) || labels.contains(alike, word, label)
    };
    let sort_key = |&(person, one): &Open<'p>, column| match column {
        1 => SortKey::day(&one.from_on),
        2 => SortKey::day(&one.pay_by),
        3 => SortKey::Number(one.state.into()),
        4 => SortKey::Number(one.open_amount().cast_signed()),
        _ => SortKey::Text(&person.sort_key),
    };
    Listing::long(
        admin,
        (headings, (2, false)),
        open,
        has_word,
        sort_key,
        |(person, one)| {
            [
                person.cell(),
                dues::period(one).into(),
                Cell::day(&one.pay_by),
                parts::tag_cell(invoice_tag(one)),
                admin.money_cell(one.open_amount()),
            ]
        },
    )
}

fn plans(admin: &Admin, club: &Club, people: &People) -> Markup {
    let manages = admin.can(Permission::Manage);
    let form = |plan: Option<&DuesPlan>| {
        let id = plan.map_or("", |plan| &plan.id);
        admin
            .composed::<ClubSet>("plan", json!({}))
            .hidden("plan", id)
            .hidden("seen", forms::version(&plan))
    };
    let fields = |plan: Option<&DuesPlan>, has_price: bool| {
        let price: &[&str] = if has_price {
            &["amount", "months", "family_amount"]
        } else {
            &[]
        };
        let rest = ["whole_periods", "is_", "from_anniversary", "has_no_vote"];
        forms::inputs(
            "DuesPlan",
            &[&["name"], price, &rest].concat(),
            &json!(plan),
            &admin.choices(),
        )
    };
    let mut table = Table::new(&[
        t!("common-plan"),
        t!("common-price"),
        parts::right(&t!("menu-members")),
        String::new(),
    ]);
    let memberships = people.all().flat_map(|one| &one.view.membership);
    let running = memberships.filter(|one| one.standing().runs());
    let counts = tally(running, club.plans.len(), |one, at| {
        one.plan_id() == club.plans[at].id
    });
    for (plan, count) in club.plans.iter().zip(counts) {
        let name = &plan.name;
        let buttons = html! {
            @if manages {
                @if count > 0 || plan.next_price.is_some() { (parts::link(&t!("action-club-price"), &format!("/desk/dues/price/{}", plan.id))) }
                (form(Some(plan)).note(t!("common-change-holds-from-next-invoice")).with(&fields(Some(plan), count == 0)).dialog(&t!("common-change"), name, &t!("common-save")))
                @if count == 0 {
                    (form(Some(plan)).hidden("remove", "yes").grave(t!("dues-nobody-is-on-this")).quiet().dialog(&t!("common-remove"), &t!("common-remove-name-question", name = name), &t!("common-remove")))
                }
            }
        };
        table.row([
            Cell::from(name).with_html(html! { (name) @if plan.is_hidden { " " (parts::tag(Tone::Plain, &t!("price-hidden"))) } }),
            dues::prices(club, plan).into(),
            count.to_string().into(),
            parts::buttons_cell(&buttons),
        ]);
    }
    let add = html! { @if manages { (form(None).with(&fields(None, true)).main().dialog(&t!("dues-add-plan"), &t!("dues-add-plan"), &t!("common-save"))) } };
    parts::card(
        &t!("dues-plans"),
        &add,
        &parts::table_or(&table, &t!("common-your-club-has-no-plans")),
    )
}

async fn save_plan(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let mut club = admin.require_club()?.clone();
    let before = club.plan(posted.text("plan")).cloned();
    if forms::version(&before) != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let mut plan: DuesPlan = forms::read("DuesPlan", &posted, &before.unwrap_or_default())?;
    if plan.id.is_empty() {
        plan.id = fresh_id(&plan.name, |id| club.plan(id).is_some());
    }
    let (name, at) = (
        plan.name.clone(),
        club.plans.iter().position(|one| one.id == plan.id),
    );
    club.plans.retain(|one| one.id != plan.id);
    let done = if posted.text("remove").is_empty() {
        club.plans.insert(at.unwrap_or(club.plans.len()), plan);
        t!("dues-saved-plan", name = name)
    } else {
        t!("dues-removed-plan", name = name)
    };
    Ok(Plan::of(&ClubSet { club: Some(club) }).saying(done))
}

/// The steps of a member's invoices.
async fn member_history(admin: &Admin, profile: &Profile) -> History {
    let mut entries = Vec::new();
    for invoice in &profile.reply.invoices {
        let (period, amount) = (dues::period(invoice), admin.money(invoice.amount));
        for step in invoice.history.iter().rev() {
            let cause = recorded_with(&profile.names, &step.cause);
            entries.push((step.time_ms, format!("{period} ({amount}): {cause}")));
        }
    }
    Ok(entries)
}
