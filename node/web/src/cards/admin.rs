//! The page on which a treasurer connects the club's Stripe account, and sees which charges have failed.

use axum::response::Response;
use dctrl_cards::stripe::EVENTS;
use dctrl_proto::{
    site::Permission,
    v1::{CardAccount, CardRemove, CardSet, Club, MemberId, Refusal},
};
use dctrl_ui::{
    components::form,
    features::{cards, dues},
    format::date,
    table::{Cell, Table},
    text::{self, personal},
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
        people::Person,
    },
    common::{
        custodians,
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms::Form,
    signing::{self, Plan},
};

const PATH: &str = "/desk/cards";
const GUESTS: &str = "guests";

register! {
    member(PATH, ANY, get(page)).help("treasurers/cards").under("/desk/settings")
        .setting(12, || t!("cards"), || t!("cards-purpose"), may_set_up);
    // The key is used only once its owner has signed for the account.
    member("/desk/do/connect-cards", ANY, composed(connect));
    member("/desk/do/disconnect-cards", OWN, composed(disconnect));
    member("/desk/do/card-webhook", OWN, post(set_webhook));
    member_card(6, |admin, person| Box::pin(member_card(admin, person)));
}

fn may_set_up(admin: &Admin) -> bool {
    admin.can(Permission::Cash) && admin.club().is_some_and(|it| !it.currency.is_empty())
}

/// Leads here from the dues, because a treasurer's menu has no settings.
pub(crate) fn link(admin: &Admin) -> Markup {
    html! { @if may_set_up(admin) { (parts::link(&t!("cards"), PATH)) } }
}

fn secret_field(label: &str, hint: &str) -> Markup {
    html! { label { (label) small { (hint) } input type="password" name="secret" autocomplete="off" required; } }
}

/// The settings as they are.
fn settings(it: &CardAccount) -> CardSet {
    CardSet {
        site_id: it.site_id.clone(),
        account_id: it.account_id.clone(),
        node: it.node.clone(),
        is_on: it.is_on,
        takes_guests: it.takes_guests,
        since_ms: 0,
    }
}

/// Why this node cannot handle the club's payments.
async fn obstacle(admin: &Admin, club: &Club) -> Result<Option<Markup>, Refusal> {
    let node = admin.site().cards.as_ref().and_then(|it| it.node());
    let elsewhere = admin
        .site()
        .service
        .custodians_elsewhere(club.site_id.clone())
        .await?;
    Ok(if !elsewhere.is_empty() {
        Some(html! { (t!("cards-connect-at")) " " (custodians::links(&elsewhere, PATH)) })
    } else {
        (!node.is_some_and(|it| club.keepers.contains(&it)))
            .then(|| html! { (t!("cards-no-vault")) })
    })
}

fn key_form(admin: &Admin, takes_guests: bool) -> Form {
    let guests = form::switch(&t!("cards-guests"), GUESTS, takes_guests);
    (admin.composed::<CardSet>("connect-cards", json!({})))
        .with(&secret_field(&t!("cards-key"), &t!("cards-key-hint")))
        .with(&guests)
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Cash)?;
    let club = admin.require_club()?;
    let (obstacle, account) = (
        obstacle(&admin, club).await?,
        admin.card_account(&club.site_id).await?,
    );
    let content = match account.clone().filter(|it| !it.node.is_empty()) {
        Some(account) => html! {
            div class="stack" {
                (status(&admin, &account, obstacle.is_none()).await?)
                (failures(&admin).await?)
                @if admin.site().handles(&account) { (webhook(&admin, &account).await?) }
            }
        },
        None => html! {
            section {
                @if let Some(lost) = account.as_ref().filter(|it| it.is_on) {
                    p class="notice" { (t!("cards-node-lost")) }
                    div class="acts" { (switch_off(&admin, lost)) }
                }
                p { (t!("cards-intro")) }
                @if let Some(why) = obstacle { p class="notice" { (why) } }
                @else if !admin.can(Permission::Manage) { p class="notice" { (t!("cards-operator-connects")) } } @else {
                    ol {
                        li { (t!("cards-step-account", currency = club.currency)) }
                        li { (t!("cards-step-key")) }
                    }
                    (key_form(&admin, account.is_some_and(|it| it.takes_guests)).main().inline(&t!("cards-switch-on")))
                }
            }
        },
    };
    Ok(admin.show(&t!("cards"), &html! {}, &content))
}

fn switch_off(admin: &Admin, account: &CardAccount) -> Markup {
    let off = CardSet {
        is_on: false,
        ..settings(account)
    };
    let (form, title) = (admin.form::<CardSet>(json!(off)), t!("cards-switch-off"));
    form.grave(t!("cards-switch-off-warning"))
        .dialog(&title, &title, &title)
}

async fn status(
    admin: &Admin,
    account: &CardAccount,
    can_connect: bool,
) -> Result<Markup, Refusal> {
    let cards = admin
        .site()
        .cards
        .as_ref()
        .filter(|_| admin.site().handles(account));
    let failure = cards.and_then(|it| it.failure(&account.site_id));
    let failure = failure.map(|it| text::refusal(&dctrl_workers::cards::refusal(&it)));
    let saved = admin.saved_cards(account, &MemberId::NONE).await?.len();
    let yes_or_no = |is_so| {
        if is_so {
            t!("own-field-yes")
        } else {
            t!("own-field-no")
        }
    };
    let facts = parts::facts(&[
        (t!("cards-server"), account.node.clone()),
        (t!("cards-since"), admin.time(account.since_ms)),
        (t!("cards-saved-count"), saved.to_string()),
        (t!("cards-guests-short"), yes_or_no(account.takes_guests)),
    ]);
    let on = CardSet {
        is_on: true,
        ..settings(account)
    };
    let guests = admin
        .form::<CardSet>(json!(settings(account)))
        .fields(&["takes_guests"], &admin.choices());
    let replace = key_form(admin, account.takes_guests).note(t!("cards-replace-key-note"));
    let disconnect = admin
        .composed::<CardSet>("disconnect-cards", json!({}))
        .grave(t!("cards-disconnect-warning"));
    let content = html! {
        @if let Some(why) = &failure { p class="fault" role="alert" { (why) " " (t!("cards-failure-locks-nobody")) } }
        @if account.account_id.ends_with("_test") { p class="notice" { (t!("cards-test-mode")) } }
        @if !account.is_on && !admin.can(Permission::Manage) { p class="notice" { (t!("cards-operator-connects")) } }
        p { (t!("cards-account")) ": " code { (account.account_id) } }
        (facts)
        @if admin.terms.is_none() { p { (t!("cards-top-ups-need-balances")) } }
        p { (t!("cards-in-books")) " " a href="/desk/books" { (t!("cards-open-books")) } }
        div class="acts" {
            @if !account.is_on && admin.can(Permission::Manage) { (admin.form::<CardSet>(json!(on)).main().inline(&t!("cards-switch-on"))) }
            (guests.dialog(&t!("cards-guests-short"), &t!("cards-guests-short"), &t!("common-save")))
            @if can_connect { (replace.dialog(&t!("cards-replace-key"), &t!("cards-replace-key"), &t!("common-save"))) }
            @if account.is_on { (switch_off(admin, account)) }
            @else { (disconnect.dialog(&t!("cards-disconnect"), &t!("cards-disconnect"), &t!("cards-disconnect"))) }
        }
    };
    let state = match (account.is_on, failure) {
        (false, _) => parts::tag(Tone::Plain, &t!("cards-off")),
        (true, None) => parts::tag(Tone::Good, &t!("cards-on")),
        (true, Some(_)) => parts::tag(Tone::Bad, &t!("cards-failing")),
    };
    Ok(parts::card("Stripe", &state, &content))
}

async fn failures(admin: &Admin) -> Result<Markup, Refusal> {
    let headings = [
        t!("common-member"),
        t!("cards-invoice"),
        t!("cards-reason"),
        t!("cards-next-attempt"),
    ];
    let (people, mut table) = (admin.people().await?, Table::new(&headings));
    for person in people.all() {
        for invoice in person.view.payable() {
            let Some(charge) = invoice.card.as_ref().filter(|it| it.failures > 0) else {
                continue;
            };
            let next = match invoice.awaits_card() {
                true => date::day(&charge.retry_on),
                false => t!("cards-no-attempt"),
            };
            table.row([
                parts::link_cell(&person.name, &format!("/desk/members/{}", person.id)),
                Cell::from(&format!(
                    "{}: {}",
                    dues::period(invoice),
                    admin.money(invoice.open_amount())
                )),
                Cell::from(&cards::reason(charge.failure())),
                Cell::from(&next),
            ]);
        }
    }
    Ok(parts::card(
        &t!("cards-failures"),
        &html! {},
        &parts::table_or(&table, &t!("cards-no-failures")),
    ))
}

async fn webhook(admin: &Admin, account: &CardAccount) -> Result<Markup, Refusal> {
    let is_set = admin.site().cards()?.has_webhook_secret(account).await;
    let url = format!(
        "{}{}/{}",
        admin.origin,
        super::WEBHOOK_PATH,
        account.site_id
    );
    Ok(html! {
        section {
            h2 { (t!("cards-webhook")) }
            p { (t!("cards-webhook-explained")) }
            details {
                summary { @if is_set { (t!("cards-webhook-is-set")) } @else { (t!("cards-webhook-set-up")) } }
                p { (t!("cards-webhook-address")) }
                code class="code" { (url) }
                p { (t!("cards-webhook-events")) }
                code class="code" { (EVENTS.join(" ")) }
                form method="post" action={"/desk/do/card-webhook?site=" (account.site_id)} {
                    (secret_field(&t!("cards-webhook-secret"), &t!("cards-webhook-secret-hint")))
                    div class="acts" { button class="act second" { (t!("common-save")) } }
                }
            }
        }
    })
}

async fn connect(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    admin.require(Permission::Cash)?;
    let (club, cards) = (admin.require_club()?, admin.site().cards()?);
    let node = cards.node().filter(|it| club.keepers.contains(it));
    let node = node.ok_or_else(|| invalid(t!("cards-no-vault")))?;
    super::count(&admin.app, admin.owner())?;
    let before = admin
        .card_account(&club.site_id)
        .await?
        .filter(|it| !it.node.is_empty());
    if before.is_none() {
        admin.require(Permission::Manage)?;
    }
    let connected = cards
        .connect(club, &admin.member.id, &posted.secret("secret"))
        .await?;
    let plan = Plan::of(&CardSet {
        site_id: club.site_id.clone(),
        account_id: connected.account_id,
        node,
        is_on: before.as_ref().is_none_or(|it| it.is_on),
        takes_guests: !posted.text(GUESTS).is_empty(),
        since_ms: connected.since_ms,
    });
    Ok(plan.saying(match before {
        Some(_) => t!("cards-key-replaced"),
        None => t!("cards-switched-on"),
    }))
}

async fn require_account(admin: &Admin) -> Result<CardAccount, Refusal> {
    admin.require(Permission::Cash)?;
    (admin.card_account(&admin.site_id).await?).ok_or_else(|| invalid(t!("cards-are-off")))
}

async fn disconnect(admin: Admin, _: PostedForm) -> Result<Plan, Refusal> {
    let account = require_account(&admin).await?;
    if account.is_on {
        return Err(crate::common::error::changed_meanwhile());
    }
    if let Some(cards) = &admin.site().cards {
        cards.wind_up(&account.site_id).await?;
    }
    let plan = Plan::of(&CardSet {
        node: String::new(),
        ..settings(&account)
    });
    Ok(plan.saying(t!("cards-disconnected")))
}

async fn set_webhook(admin: Admin, posted: PostedForm) -> Result<Response, ErrorPage> {
    let account = require_account(&admin).await?;
    let stored = admin
        .site()
        .cards()?
        .set_webhook_secret(&account, &posted.secret("secret"))
        .await;
    stored.map_err(|why| ErrorPage::before_payment(why, PATH))?;
    signing::say(&admin, t!("cards-webhook-saved"));
    Ok(crate::common::response::redirect(PATH))
}

async fn member_card(admin: &Admin, person: &Person) -> Result<Markup, Refusal> {
    let Some(account) = admin.card_account(&admin.site_id).await? else {
        return Ok(html! {});
    };
    let Some(saved) = admin.saved_cards(&account, &person.id).await?.pop() else {
        return Ok(html! {});
    };
    let remove =
        admin.form::<CardRemove>(json!({"site_id": saved.site_id, "member_id": saved.member_id}));
    let remove = html! { @if admin.can(Permission::Cash) { (remove.grave(t!("cards-remove-warning")).quiet().titled()) } };
    let row = parts::row(
        &personal(&saved.label),
        &t!("cards-saved-on", time = admin.time(saved.checkout_ms)),
        &remove,
    );
    Ok(parts::card(
        &t!("cards-automatic"),
        &html! {},
        &html! { div class="list" { (row) } },
    ))
}
