//! Lets a member pay dues, top up and donate by card, and save a card for their dues.

use axum::{extract::Path, http::HeaderMap, response::Response};
use dctrl_cards::{CheckoutPage, Order, Purchase};
use dctrl_proto::v1::{
    CardAccount, CardRemove, Club, DuesInvoice, MembershipReply, Refusal, SavedCard, SiteId,
};
use dctrl_ui::{
    components::form,
    features::{cards, dues},
    text::personal,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    common::{
        current_user::CurrentUser,
        custodians,
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
        response::{origin, redirect},
    },
    forms::{self, Form},
    signing,
};

const DUES_PATH: &str = "/me/dues";
/// The most that can be topped up or donated at once, in the currency's smallest unit. It is Stripe's limit.
const AMOUNT_MAX: u64 = 99_999_999;

register! {
    member("/me/card/{site}/{purpose}", ANY, get(start_again).post(pay)).under("/me");
    member("/me/card/{site}/{purpose}/done", ANY, get(come_back));
    section(MyPage::Club, 70, |user| Box::pin(donation(user)));
}

/// How a member can use a card at their club.
pub(crate) struct Offer<'a> {
    user: &'a CurrentUser,
    reply: &'a MembershipReply,
    club: &'a Club,
    account: CardAccount,
    saved: Option<SavedCard>,
}

impl<'a> Offer<'a> {
    /// `None` if the club has never taken cards.
    pub(crate) async fn of(
        user: &'a CurrentUser,
        reply: &'a MembershipReply,
    ) -> Result<Option<Self>, Refusal> {
        let Some(club) = &reply.club else {
            return Ok(None);
        };
        let Some(account) = user.card_account(&club.site_id).await? else {
            return Ok(None);
        };
        let saved = user.saved_cards(&account, &user.member.id).await?.pop();
        Ok(Some(Self {
            user,
            reply,
            club,
            account,
            saved,
        }))
    }

    pub(crate) fn is_on(&self) -> bool {
        self.account.is_on
    }

    /// A form that leads to Stripe. On another node's pages, it is a link to the page `here` at the
    /// club's node.
    fn form(&self, purpose: &str, here: &str, inside: &Markup) -> Markup {
        let mut nodes = self.reply.keepers.iter();
        html! {
            @if !self.account.is_on {
            } @else if self.user.site().handles(&self.account) {
                form method="post" action={"/me/card/" (self.club.site_id) "/" (purpose)} { (inside) }
            } @else if let Some(node) = nodes.find(|it| it.node == self.account.node) {
                p { (t!("cards-pay-at")) " " (custodians::links(std::slice::from_ref(node), here)) }
            } @else {
                p class="quiet" { (t!("cards-not-now")) }
            }
        }
    }

    fn may_save(&self) -> bool {
        let mut membership = self.reply.view.iter().flat_map(|it| &it.membership);
        membership.any(|it| {
            it.site_id == self.club.site_id
                && !it.standing().has_ended()
                && it.payer_id().is_empty()
                && it.terms.iter().all(|it| !it.by_biller)
        })
    }

    /// The part of the bill that says what happens to a saved card, and offers to pay by card now.
    pub(crate) fn bill(&self) -> Markup {
        let payable = || self.reply.view.iter().flat_map(|it| it.payable_by_card());
        let open: u64 = payable().map(DuesInvoice::open_amount).sum();
        if open == 0 {
            return html! {};
        }
        let failed = payable().find_map(cards::failure);
        let is_automatic = failed.is_none() && payable().all(DuesInvoice::awaits_card);
        let is_left =
            self.saved.is_some() && payable().flat_map(|it| &it.card).any(|it| it.is_stopped);
        let label = match self.saved {
            Some(_) => t!("cards-save-instead"),
            None => t!("cards-save-too"),
        };
        let inside = html! {
            @if self.may_save() { (form::switch(&label, "save", false)) }
            div class="acts" { button.act.second[is_automatic] id="by-card" { (t!("cards-pay", amount = dues::amount(self.club, open))) } }
        };
        html! {
            @if let Some(words) = failed { p class="notice" id="card-failed" { (words) } }
            @if is_left { p class="notice" { (t!("cards-not-charged-again")) } }
            @if let Some(first) = payable().next().filter(|_| is_automatic) { p id="card-awaited" { (cards::notice(first)) } }
            (self.form("dues", DUES_PATH, &inside))
        }
    }

    /// The section about the saved card.
    pub(crate) fn automatic(&self) -> Markup {
        let save = |style: &str, words: String| html! { button class={"act " (style)} { (words) } };
        let remove = json!({"site_id": self.club.site_id, "member_id": self.user.member.id});
        let remove = Form::new::<CardRemove>(DUES_PATH, remove).grave(t!("cards-remove-warning"));
        html! {
            @if let Some(saved) = &self.saved {
                section id="saved-card" {
                    h2 { (t!("cards-automatic")) }
                    p { b { (personal(&saved.label)) } }
                    p { @if self.is_on() { (t!("cards-charged-when-due")) } @else { (t!("cards-not-charged-while-off")) } }
                    div class="acts" {
                        (self.form("save", DUES_PATH, &save("second", t!("cards-replace"))))
                        (remove.titled())
                    }
                }
            } @else if self.is_on() && self.may_save() {
                section id="saved-card" {
                    h2 { (t!("cards-automatic")) }
                    p { (t!("cards-save-explained")) }
                    div class="acts" { (self.form("save", DUES_PATH, &save("second", t!("cards-save")))) }
                }
            }
        }
    }

    fn amount_field(&self) -> Markup {
        form::amount(
            &t!("my-balance-amount-in", currency = self.club.currency),
            "amount",
            "",
        )
    }

    /// The form on the page of the member's balance at this site.
    pub(crate) fn top_up(&self, site_id: &SiteId) -> Markup {
        let inside = html! { (self.amount_field()) div class="acts" { button class="act" { (t!("cards-top-up")) } } };
        html! { @if self.club.site_id == site_id { (self.form("top-up", &format!("/me/balance/{site_id}"), &inside)) } }
    }
}

async fn donation(user: &CurrentUser) -> Result<Markup, Refusal> {
    let reply = user.membership(&user.member.id, false).await?;
    let Some(offer) = Offer::of(user, &reply).await?.filter(Offer::is_on) else {
        return Ok(html! {});
    };
    let title = t!("cards-donate");
    let dialog = forms::dialog(&title, "second", &title, "donation", |cancel| {
        let inside = html! { (offer.amount_field()) div class="acts" { (cancel) button class="act" { (t!("cards-continue")) } } };
        offer.form("donation", "/me/club", &inside)
    });
    Ok(html! { section { h2 { (t!("cards-support-club")) } div class="acts" { (dialog) } } })
}

/// The page that a member starts from and comes back to.
fn page_of(site_id: &SiteId, purpose: &str) -> String {
    let site_id = String::from_iter(form_urlencoded::byte_serialize(site_id.as_bytes()));
    match purpose {
        "top-up" => format!("/me/balance/{site_id}"),
        "donation" => "/me/club".to_owned(),
        _ => DUES_PATH.to_owned(),
    }
}

/// What a posted form asks for, and what Stripe's page calls it.
async fn purchase(
    user: &CurrentUser,
    offer: &Offer<'_>,
    purpose: &str,
    posted: &PostedForm,
) -> Result<(Purchase, String), Refusal> {
    let (club, site_id) = (offer.club, &offer.club.site_id);
    let amount =
        || match dctrl_ui::parse::amount(&club.currency, club.decimals, posted.text("amount")) {
            Ok(amount @ 1..=AMOUNT_MAX) => Ok(amount),
            Ok(_) => Err(invalid(t!(
                "cards-amount-range",
                most = dues::amount(club, AMOUNT_MAX)
            ))),
            Err(why) => Err(invalid(why)),
        };
    let has_balance = user
        .own_account(site_id)
        .await?
        .is_some_and(|it| it.0.site_id == site_id);
    Ok(match purpose {
        "dues" => {
            let saves_card = offer.may_save() && !posted.text("save").is_empty();
            (Purchase::Dues { saves_card }, t!("menu-dues"))
        }
        "save" if offer.may_save() => (Purchase::SaveCard, String::new()),
        "top-up" if has_balance => (Purchase::TopUp(amount()?), t!("books-top-up")),
        "donation" => (Purchase::Donation(amount()?), t!("books-donation")),
        _ => return Err(not_found(t!("cards-not-for-this"))),
    })
}

async fn pay(
    user: CurrentUser,
    Path((site_id, purpose)): Path<(SiteId, String)>,
    headers: HeaderMap,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let (back, origin) = (page_of(&site_id, &purpose), origin(user.site(), &headers));
    let opened = async {
        let reply = user.membership(&user.member.id, false).await?;
        let offer = Offer::of(&user, &reply)
            .await?
            .filter(|it| it.club.site_id == site_id);
        let offer = offer.ok_or_else(|| not_found(t!("cards-are-off")))?;
        let (purchase, what) = purchase(&user, &offer, &purpose, &posted).await?;
        let club = user
            .own_sites([site_id.clone()].into())
            .await?
            .name_of(&site_id)
            .to_string();
        super::count(&user.app, user.owner())?;
        let page = CheckoutPage {
            title: format!("{club}: {what}"),
            consent: t!("cards-consent", club = club),
            done_url: format!("{origin}/me/card/{site_id}/{purpose}/done"),
            back_url: format!("{origin}{back}"),
        };
        let member_id = user.member.id.clone();
        super::go_to_checkout(
            user.site(),
            &site_id,
            &Order {
                member_id,
                purchase,
                page,
            },
        )
        .await
    };
    (opened.await).map_err(|why| ErrorPage::before_payment(why, back.clone()))
}

/// A member who had to sign in again after sending the form gets the page with that form.
async fn start_again(_: CurrentUser, Path((site_id, purpose)): Path<(SiteId, String)>) -> Response {
    redirect(&page_of(&site_id, &purpose))
}

/// Stripe sends the member here once they have paid, or have saved their card.
async fn come_back(
    user: CurrentUser,
    Path((site_id, purpose)): Path<(SiteId, String)>,
) -> Result<Response, ErrorPage> {
    let cards = user.site().cards()?;
    let is_booked =
        super::count(&user.app, user.owner()).is_ok() && cards.book(&site_id).await.is_ok();
    let words = match purpose.as_str() {
        _ if !is_booked => t!("cards-back-pending"),
        "save" => t!("cards-back-saved"),
        "donation" => t!("cards-back-donated"),
        _ => t!("cards-back-paid"),
    };
    signing::say(&user, words);
    Ok(redirect(&page_of(&site_id, &purpose)))
}
