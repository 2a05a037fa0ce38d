//! The page on which a member sees and pays their dues, or applies to a club.

use axum::response::Response;
use dctrl_documents::Issuer;
use dctrl_proto::v1::{
    Club, DuesInvoice, DuesState, Membership, MembershipChange, MembershipView, PlanChange,
    Refusal, Sats, SiteAccount, Standing, TabReply,
};
use dctrl_ui::{
    components::{form, qr},
    features::dues,
    format::money,
};
use maud::{Markup, html};
use serde_json::json;

use super::{documents, leaving, membership};
use crate::{
    cards::member::Offer,
    common::{confirm, current_user::CurrentUser, error::ErrorPage, query::QueryParams},
    forms::{Choices, Form},
    money::{tab::tab_of, top_up},
};

register! {
    member("/me/dues", ANY, get(page).post(submit)).help("members/pay-dues");
    section(MyPage::Home, 30, |user| Box::pin(summary(user)));
    section(MyPage::Club, 10, |user| Box::pin(summary(user)));
}

/// The section on the member's own page.
async fn summary(user: &CurrentUser) -> Result<Markup, Refusal> {
    let reply = user.membership(&user.member.id, false).await?;
    let view = reply.view.unwrap_or_default();
    let has_clubs = reply.club.is_some() || user.sees_any("club").await?;
    let open: u64 = view.payable().map(DuesInvoice::open_amount).sum();
    Ok(html! {
        @if has_clubs {
            section {
                h2 { (t!("my-dues-my-membership")) }
                @if let Some(membership) = &view.membership { (membership::status(membership)) }
                div class="acts" {
                    @if open > 0 {
                        a class="act" id="dues" href="/me/dues" { (t!("fridge-pay", amount = dues::amount(&reply.club.unwrap_or_default(), open))) }
                    } @else if has_clubs {
                        a class="act second" id="dues" href="/me/dues" { @if view.membership.as_ref().is_some_and(|it| !it.released) { (t!("my-dues-my-dues")) } @else { (t!("my-dues-join-club")) } }
                    }

                }
            }
        }
    })
}

async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let tab = tab_of(&user).await?;
    let reply = user.membership(&user.member.id, false).await?;
    let (view, its) = (
        reply.view.clone().unwrap_or_default(),
        reply.club.clone().unwrap_or_default(),
    );
    let cards = Offer::of(&user, &reply).await?;
    let object = |one: &DuesInvoice| {
        html! {
            @if !one.was_disputed && one.stage() != DuesState::Locked {
                (confirm::button_with_warning(&t!("my-dues-object"), &t!("my-dues-invoice-is-then-on"), "dues.dispute", &json!({"invoice_id": one.id})))
            }
        }
    };
    let main = html! {
        h1 { (t!("my-dues-my-dues")) }
        @if let Some(membership) = &view.membership {
            (membership::status(membership))
            @let issuer = user.issuer(&its.site_id).await.unwrap_or_else(|_| Issuer { club: its.clone(), ..Issuer::default() });
            (bill(&user, &issuer, &view, &tab, user.own_account(&its.site_id).await?.map(|(_, account)| account), &params, cards.as_ref()))
            @if let Some(cards) = &cards { (cards.automatic()) }
            @let household = [&membership.family[..], std::slice::from_ref(membership.payer_id())].concat();
            (membership::terms(&its, membership, &reply, &user.names(&household).await?))
            @if user.everyday_key.is_none() { (own_amount(&its, membership)) }
            @if its.can_debit(&issuer.invoicing) && membership.standing().runs() {
                p { a href={"/me/papers/mandate/" (user.member.id)} download { (t!("my-dues-to-pay-by-direct")) } }
            }
            @if view.credit_sats > Sats::ZERO {
                (form::button("dues.pay", &json!({"sats": view.credit_sats, "back": true}), &t!("my-dues-put-advance-onto-my")))
            }
            (membership::invoices(&reply, object))
            @if membership.standing() == Standing::Applied {
                (form::button("membership.end", &json!({"member_id": user.member.id}), &t!("my-dues-withdraw-application")))
            } @else if membership.standing().runs() && !membership.own_notice {
                div class="acts" { a class="act third" href=(leaving::PATH) { (t!("membership-give-notice")) } }
            } @else if !membership.standing().has_ended() && !membership.own_notice {
                (confirm::button_with_warning(
                    &t!("membership-give-notice"),
                    &t!("my-dues-your-membership-ends-with"),
                    "membership.end",
                    &json!({"member_id": user.member.id}),
                ))
            } @else if membership.standing().runs() && membership.own_notice {
                (form::button("membership.end", &json!({"member_id": user.member.id, "withdraw": true}), &t!("my-dues-take-my-notice-back")))
            }
            @if !membership.erasure_asked_on.is_empty() { (leaving::erasure(membership, "/me/dues")) }
        }
        @if view.membership.iter().all(|one| one.standing().has_ended()) { (offers(&user).await?) }
    };
    Ok(user.page(&t!("my-dues-my-dues"), &main))
}

/// Lets a member choose what they pay, if their plan's price is a minimum.
fn own_amount(club: &Club, one: &Membership) -> Markup {
    let is_free_to =
        one.standing().runs() && one.next_change.iter().all(|it| it.plan_id == one.plan_id());
    let Some(plan) = club
        .plan(one.plan_id())
        .filter(|it| it.is_minimum && is_free_to)
    else {
        return html! {};
    };
    let terms = one.terms.clone().unwrap_or_default();
    let change = PlanChange {
        chosen_amount: terms.chosen_amount.max(plan.amount),
        ..terms.as_change()
    };
    let choices = Choices {
        currency: club.currency.clone(),
        decimals: club.decimals,
        ..Choices::default()
    };
    let form = Form::new::<MembershipChange>(
        "/me/dues",
        json!({"member_id": one.member_id, "change": change}),
    )
    .note(t!("common-change-holds-from-next-invoice"))
    .fields(&["change.chosen_amount"], &choices);
    html! { div class="acts" { (form.dialog(&t!("price-choose"), &t!("price-choose"), &t!("common-save"))) } }
}

/// Shows the open amount and each way to pay it.
fn bill(
    user: &CurrentUser,
    issuer: &Issuer,
    view: &MembershipView,
    tab: &TabReply,
    account: Option<SiteAccount>,
    params: &QueryParams,
    cards: Option<&Offer<'_>>,
) -> Markup {
    let club = &issuer.club;
    let newest = view
        .payable()
        .filter(|one| one.takes_bitcoin())
        .last()
        .or(view.payable().last());
    let (Some(newest), Some(membership)) = (newest, &view.membership) else {
        return html! {};
    };
    let sats = view
        .payable()
        .map(DuesInvoice::open_sats)
        .sum::<Sats>()
        .saturating_sub(membership.coming_sats);
    let has = tab
        .tab
        .as_ref()
        .filter(|it| it.debt_sats == Sats::ZERO)
        .map_or(Sats::ZERO, |it| it.balance_sats.positive_part());
    let offered = tab
        .invoice
        .as_ref()
        .filter(|it| it.for_dues && it.sats == sats && !it.bolt11.is_empty());
    let open: u64 = view.payable().map(DuesInvoice::open_amount).sum();
    let account = account.filter(|it| it.site_id == club.site_id && it.currency == club.currency);
    let from_balance = account.map_or(0, |it| open.min(it.balance.max(0).unsigned_abs()));
    let takes_cards = cards.is_some_and(Offer::is_on);
    let by_bank = sats > Sats::ZERO || view.payable().any(|one| !one.takes_bitcoin());
    html! {
        section id="bill" {
            h2 { (t!("my-dues-to-pay")) }
            p class="sum" { (dues::amount(club, open)) }
            @if view.payable().all(|one| one.debit_number > 0) { p id="debited" { (t!("my-dues-you-need-not-do")) } }
            @if let Some(cards) = cards { (cards.bill()) }
            @if from_balance > 0 {
                div class="acts" {
                    (form::button("account.pay_dues", &json!({"member_id": user.member.id, "amount": from_balance}), &t!("my-dues-pay-from-my-balance", amount = dues::amount(club, from_balance))))
                }
            }
            @if by_bank && sats == Sats::ZERO && club.bank_account.is_empty() && !takes_cards { p { (t!("my-dues-please-pay-treasurer")) } }
            @if membership.coming_sats > Sats::ZERO { p id="coming" { (t!("my-dues-are-on-their-way", sats = money::sats(membership.coming_sats))) } }
            @if let Some(invoice) = offered {
                (top_up::bill(invoice, &newest.address, "/me/dues", params))
                @if !user.has_own_key() { a class="act third" href="/me/dues" { (t!("admin-fobs-look-again")) } }
            } @else if sats > Sats::ZERO {
                @if !club.currency.is_empty() || membership.coming_sats > Sats::ZERO { p { (t!("my-dues-in-bitcoin-are-open", sats = money::sats(sats))) } }
                div class="acts" {
                    @if has >= sats {
                        (form::signed("dues.pay", &json!({"sats": sats}), &html! { button class="act" id="from-tab" { (t!("my-dues-pay-from-my-tab")) } }))
                    } @else if has > Sats::ZERO {
                        (form::button("dues.pay", &json!({"sats": has}), &t!("my-dues-pay-from-my-tab-2", sats = money::sats(has))))
                    }
                    @if tab.lightning_sats_max >= sats {
                        (form::signed("lightning.top_up", &json!({"sats": sats, "for_dues": true}), &html! {
                            button.act.second[has >= sats] id="by-lightning" { (t!("my-dues-pay-by-lightning")) }
                        }))
                    }
                }
                (on_chain(&newest.address, sats, has.max(tab.lightning_sats_max) < sats && !takes_cards))
            }
            @if by_bank && !club.bank_account.is_empty() { (bank_details(issuer, membership, open, sats == Sats::ZERO && !takes_cards)) }
        }
    }
}

fn on_chain(address: &str, sats: Sats, is_open: bool) -> Markup {
    let uri = money::uri(address, sats);
    html! {
        details open[is_open] {
            summary { (t!("my-dues-pay-on-chain")) }
            (qr::code(&money::scanned(&uri), &t!("my-dues-dues-as-qr-code")))
            p { a class="act second" href=(uri) { (t!("my-dues-open-wallet")) } }
            code class="code" id="address" { (address) }
        }
    }
}

fn bank_details(issuer: &Issuer, membership: &Membership, amount: u64, is_open: bool) -> Markup {
    let (club, code) = (
        &issuer.club,
        dctrl_documents::invoice::bank_code(issuer, membership, amount),
    );
    html! {
        details open[is_open] {
            summary { (t!("my-dues-pay-at-bank")) }
            dl { dt { (t!("email-to")) } dd { (club.bank_account) } dt { (t!("my-balance-reference")) } dd { (membership.reference()) } }
            @if let Some(code) = code { (qr::code(&code, &t!("my-dues-transfer-as-qr-code"))) p class="quiet" { (t!("documents-scan-code-with-your")) } }
            p class="quiet" { (t!("my-dues-your-payment-counts-once")) }
        }
    }
}

/// The clubs to which the member can apply.
async fn offers(user: &CurrentUser) -> Result<Markup, Refusal> {
    let records = user.records_with_sites(&["club"]).await?;
    Ok(html! {
        @if records.clubs.is_empty() { p { (t!("my-dues-there-is-no-club")) } }
        @for one in records.clubs.iter().filter(|one| one.offered_plans().next().is_some()) {
            section {
                h2 { (records.name_of(&one.site_id)) }
                (form::signed("membership.apply", &json!({"site_id": one.site_id}), &html! {
                    label { (t!("common-plan")) select name="plan_id" { @for plan in one.offered_plans() { option value=(plan.id) { (dues::plan(one, plan)) } } } }
                    p class="quiet" { (t!("my-dues-its-staff-can-then")) }
                    (documents::links(one))
                    div class="acts" { button class="act" id={"apply-" (one.site_id)} { (t!("my-dues-apply")) } }
                }))
            }
        }
    })
}
