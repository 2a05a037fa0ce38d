//! The admin page of this server's Lightning node. It leads from nothing to receiving payments, and
//! then shows capacity, fees and debt.

mod channels;
mod steps;

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use dctrl_lightning::{
    Liquidity,
    ldk::Provider,
    manage::{Command, Done, Payment},
    order::Order,
};
use dctrl_proto::v1::{LightningNode, LightningSettle, Sats};
use dctrl_ui::{
    components::qr,
    features::{lightning, names::Names},
    format::money,
    parse,
    text::recorded,
};
use maud::{Markup, html};
use serde_json::json;

use super::{Change, LightningSetup, Owner, blocking, page::only_owner};
use crate::{
    admin::{Admin, parts},
    common::{
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
        response::redirect,
    },
    federation::decisions,
    forms,
    money::cover,
};

pub(super) const PATH: &str = "/desk/lightning";

register! {
    member(PATH, ANY, get(show)).help("operators/lightning")
        .menu(Group::Money, 60, || t!("cover-lightning"),
            |it| it.owns_server() && it.site().has_wallet());
    member("/desk/lightning/{what}", OWN, post(change));
}

/// What the page knows of a Lightning node that runs.
struct Running {
    liquidity: Liquidity,
    order: Option<Order>,
}

async fn ask(admin: &Admin, command: Command) -> Result<Done, String> {
    let server = Arc::clone(&admin.site().server);
    blocking(move || server.manage_lightning(command)).await
}

async fn running(admin: &Admin) -> Option<Running> {
    let Ok(Done::Status(liquidity)) = ask(admin, Command::Status).await else {
        return None;
    };
    let order = match ask(admin, Command::Order).await {
        Ok(Done::Order(order)) => order,
        _ => None,
    };
    Some(Running { liquidity, order })
}

/// A form that is posted to [`change`].
fn form(what: &str, inside: &Markup, buttons: &Markup) -> Markup {
    html! { form method="post" action={(PATH) "/" (what)} { (inside) div class="acts" { (buttons) } } }
}

/// The same in a dialog, which a button with its title opens.
fn dialog(title: &str, what: &str, inside: &Markup, button: &str) -> Markup {
    forms::dialog(
        title,
        "second",
        title,
        &[what, &inside.0].concat(),
        |cancel| {
            form(
                what,
                inside,
                &html! { (cancel) button class="act" { (button) } },
            )
        },
    )
}

async fn show(admin: Admin) -> Result<Response, ErrorPage> {
    let (title, status) = (t!("cover-lightning"), admin.own_status().await?);
    let nodes = admin.records_with_sites(&["lightning."]).await?.lightning;
    if !admin.owns_server() {
        let content = html! { section { @for node in &nodes { p { (lightning::node(&Names::default(), node)) } } p class="quiet" { (only_owner()) } } };
        return Ok(admin.show(&title, &html! {}, &content));
    }
    let setup = admin.site().server.lightning();
    if matches!(setup, LightningSetup::Off) {
        return Ok(admin.show(&title, &html! {}, &steps::switch_on()));
    }
    let terms = nodes.iter().find(|node| node.id == status.node);
    let running = running(&admin).await;
    let propose = html! { @if admin.is("operator") { (decisions::propose_lightning(&admin, &status.node, terms).await?) } };
    let alerts = Vec::from_iter(
        status
            .alerts
            .iter()
            .filter(|alert| alert.starts_with("Lightning")),
    );
    let content = html! {
        @match &running {
            None => (parts::card(&t!("lightning-not-running"), &html! {}, &html! {
                @for alert in &alerts { p class="fault" { (recorded(alert)) } }
                @if alerts.is_empty() { p { (t!("lightning-is-starting")) } }
            })),
            Some(it) => {
                (figures(&it.liquidity, terms))
                // Until there is a channel, the steps say the same more usefully.
                @if !alerts.is_empty() && !it.liquidity.channels.is_empty() {
                    (parts::card(&t!("overview-needs-you"), &html! {}, &html! { @for alert in &alerts { p { (recorded(alert)) } } }))
                }
                @if terms.is_some_and(|it| it.debt_sats > Sats::ZERO && it.operator_id == admin.member.id) { (debt(&admin)) }
                (steps::all(&setup, it, terms, &propose))
                (channels::card(&it.liquidity, matches!(setup, LightningSetup::BuiltIn(_))))
            }
        }
    };
    Ok(admin.show_below(
        &title,
        &html! { (status.node) },
        &parts::link(&t!("lightning-refresh"), PATH),
        &content,
    ))
}

fn debt(admin: &Admin) -> Markup {
    let button = cover::settle(admin, admin.form::<LightningSettle>(json!({})));
    let content = html! { p { (t!("lightning-debt-explained")) } };
    parts::card(&t!("lightning-your-debt"), &button, &content)
}

fn figures(it: &Liquidity, terms: Option<&LightningNode>) -> Markup {
    let figure = |name: String, sats, remark: String| {
        parts::figure(&name, &money::sats(sats), &html! { (remark) })
    };
    let (debt, limit) = terms.map_or_else(Default::default, |it| (it.debt_sats, it.debt_sats_max));
    let remark = |sats, words: fn(String) -> String| {
        if sats > Sats::ZERO {
            words(money::sats(sats))
        } else {
            String::new()
        }
    };
    let held = terms.map(|it| it.held_sats).unwrap_or_default();
    let room = limit.saturating_sub(debt).saturating_sub(held);
    let at_once = if room < it.payment_sats_max() {
        t!("lightning-limit-allows", sats = money::sats(room))
    } else {
        remark(it.payment_sats_max(), |sats| {
            t!("lightning-at-once", sats = sats)
        })
    };
    html! {
        div class="figures wide" {
            (figure(t!("lightning-can-receive"), it.inbound_sats(), at_once))
            (figure(t!("lightning-yours-in-channels"), it.channels.iter().map(|one| one.own_sats).sum(), remark(it.closing_sats, |sats| t!("lightning-coming-back", sats = sats))))
            (figure(t!("lightning-in-wallet"), it.chain_sats, remark(it.reserve_sats, |sats| t!("lightning-reserved", sats = sats))))
            (figure(t!("lightning-you-owe"), debt, remark(limit, |sats| t!("lightning-of-limit", sats = sats))))
        }
    }
}

fn command(what: &str, posted: &PostedForm) -> Result<Option<Command>, String> {
    let text = |name| posted.text(name).trim().to_owned();
    Ok(Some(match what {
        "words" => Command::Backup,
        "fund" => Command::Fund,
        "buy" => Command::Buy {
            sats: parse::sats(&text("sats"))?,
            days: text("days")
                .parse()
                .map_err(|_| t!("lightning-days-unreadable"))?,
        },
        "pay-order" => Command::PayOrder {
            id: Some(text("id")),
        },
        "pay" => Command::Pay {
            invoice: text("invoice"),
            wait: true,
        },
        "close" => Command::Close {
            channel: text("channel"),
            force: !text("force").is_empty(),
        },
        "withdraw" => {
            let payee = parse::payee(&text("address"))?;
            let typed = Some(text("sats")).filter(|it| !it.is_empty());
            let sats = typed.map(|it| parse::sats(&it)).transpose()?.or(payee.sats);
            Command::Withdraw {
                address: payee.address,
                sats,
            }
        }
        _ => return Ok(None),
    }))
}

/// After a mistake, the error page has the form again, with what was typed.
async fn change(
    owner: Owner,
    Path(what): Path<String>,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let labels = [
        ("provider", t!("lightning-provider")),
        ("token", t!("lightning-typed-token")),
        ("address", t!("lightning-typed-address")),
        ("invoice", t!("lightning-typed-invoice")),
        ("sats", t!("lightning-typed-sats")),
        ("days", t!("lightning-typed-days")),
    ];
    let typed = html! { @for (name, label) in &labels { @for value in posted.all(name) {
        (dctrl_ui::components::form::line(label, name, value))
    } } };
    let again = html! { @if !typed.0.is_empty() { (form(&what, &typed, &html! { button class="act second" { (t!("lightning-try-again")) } })) } };
    carry_out(owner, what, posted)
        .await
        .map_err(|error| error.with(again))
}

async fn carry_out(owner: Owner, what: String, posted: PostedForm) -> Result<Response, ErrorPage> {
    if what == "provider" {
        let address = posted.text("provider").split_whitespace().collect();
        let token = Some(posted.text("token").trim().to_owned()).filter(|it| !it.is_empty());
        return owner
            .change(Change::Lightning(Provider { address, token }), PATH)
            .await;
    }
    let command =
        command(&what, &posted).map_err(|why| ErrorPage::before_payment(invalid(why), PATH))?;
    let command = command.ok_or_else(|| not_found(t!("src-there-is-no-page", path = what)))?;
    let error = match command {
        Command::Pay { .. } | Command::PayOrder { .. } | Command::Withdraw { .. } => {
            ErrorPage::unsure
        }
        _ => ErrorPage::before_payment,
    };
    let withdrawn = match &command {
        Command::Withdraw { sats, .. } => *sats,
        _ => None,
    };
    let done = ask(&owner, command).await;
    let done = done.map_err(|why| error(invalid(recorded(&why)), PATH))?;
    let back = parts::link(&t!("common-continue"), PATH);
    let notice = match done {
        // These two are shown at once, because a link that carried them could be forged.
        Done::Words(words) => {
            let content = html! { section { p { (t!("lightning-words-explained")) } code class="code" id="words" { (words) } div class="acts" { (back) } } };
            return Ok(owner.show(&t!("lightning-recovery-words"), &html! {}, &content));
        }
        Done::Address(address) => {
            let code = qr::code(
                &money::scanned(&format!("bitcoin:{address}")),
                &t!("tab-your-address-as-qr"),
            );
            let content = html! { section { p { (t!("lightning-address-explained")) } (code) code class="code" id="address" { (address) } div class="acts" { (back) } } };
            return Ok(owner.show(&t!("lightning-add-funds"), &html! {}, &content));
        }
        Done::Order(_) if what == "buy" => t!("lightning-offer-made"),
        Done::Order(_) => t!("lightning-order-paid"),
        Done::Closing(_) => t!("lightning-channel-closes"),
        Done::Txid(txid) => match withdrawn {
            Some(sats) => t!("lightning-sent", sats = money::sats(sats), txid = txid),
            None => t!("lightning-sent-all", txid = txid),
        },
        Done::Payment(Payment::Paid { sats, fee_sats, .. }) => t!(
            "lightning-invoice-paid",
            sats = money::sats(sats),
            fee = money::sats(fee_sats)
        ),
        _ => t!("lightning-payment-pending"),
    };
    crate::signing::say(&owner, notice);
    Ok(redirect(PATH))
}
