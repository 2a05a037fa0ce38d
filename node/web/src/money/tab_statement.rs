//! The statement of a member's tab in sats.

use axum::response::Response;
use dctrl_proto::v1::{
    GetTabRequest, GetVendRequest, JournalEntry, Refusal, TabReply, Vend, dctrl_server::Dctrl,
};
use dctrl_ui::{features::cash, format::money, text::recorded};
use maud::{Markup, html};

use crate::{
    common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams},
    vending::purchases,
};

pub(super) const PATH: &str = "/me/tab";
const PAGE_ROWS: u32 = 50;

register! { member(PATH, ANY, get(page)).help("members/balance").under("/me"); }

/// The tab with up to `entries` entries that are older than `before`, unless that is 0.
pub(super) async fn load(
    user: &CurrentUser,
    entries: u32,
    before: u64,
) -> Result<TabReply, Refusal> {
    let request = GetTabRequest {
        member_id: user.member.id.clone(),
        entries,
        before,
    };
    user.call(request, |api, it| api.get_tab(it)).await
}

/// The member's purchase that an entry is about, if it is about one.
async fn purchase(user: &CurrentUser, entry: &JournalEntry) -> Option<Vend> {
    let request = GetVendRequest {
        id: entry.reference.clone(),
    };
    let vend = user
        .call(request, |api, it| api.get_vend(it))
        .await
        .ok()?
        .vend?;
    (vend.member_id == user.member.id).then_some(vend)
}

pub(super) async fn rows(user: &CurrentUser, entries: &[JournalEntry]) -> Result<Markup, Refusal> {
    let (zone, mut vends) = (user.zone().await?, Vec::new());
    for entry in entries {
        vends.push(purchase(user, entry).await);
    }
    let products = user
        .site()
        .products(
            vends
                .iter()
                .flatten()
                .map(|one| one.product_id.clone())
                .collect(),
        )
        .await?;
    Ok(html! {
        ul class="rows entries" {
            @for (entry, vend) in entries.iter().zip(&vends) {
                // The tab is a liability, so a credit adds to it.
                @let change = -entry.postings.iter().map(|one| one.amount_sats.0).sum::<i64>();
                li {
                    span class="what" {
                        @if let Some(vend) = vend {
                            @let name = products.get(&vend.product_id).map_or(&vend.product_id, |it| &it.name);
                            a href=(purchases::path(&vend.id)) {
                                @if change > 0 { (t!("account-refund", goods = name)) } @else { (t!("purchases-for", product = name, price = cash::price(vend))) }
                            }
                        } @else { (described(&entry.text)) }
                        small { (zone.time(entry.time_ms)) }
                    }
                    b { @if change > 0 { "+" } (money::local("", 0, change)) }
                }
            }
        }
    })
}

/// The journal's text, which begins with a small letter in English.
fn described(text: &str) -> String {
    // "from" is too little to recognise a recorded text by, but here all are the ledger's.
    let mut text = match text.strip_prefix("from ") {
        Some(partner) => t!("tab-statement-from-partner", partner = partner),
        None => recorded(text),
    };
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let (reply, title) = (
        load(&user, PAGE_ROWS, params.number("before", 0)?).await?,
        t!("tab-my-tab"),
    );
    let main = html! {
        h1 { (title) }
        p class="sum" { (super::tab::balance(&reply)) }
        section {
            h2 { (t!("accounts-statement")) }
            @if reply.entries.is_empty() { p class="quiet" { (t!("accounts-nothing-has-been-booked")) } }
            (rows(&user, &reply.entries).await?)
            @if let Some(last) = reply.entries.get(PAGE_ROWS as usize - 1) {
                a class="act second" href={(PATH) "?before=" (last.number)} { (t!("my-balance-earlier-entries")) }
            }
        }
    };
    Ok(user.page(&title, &main))
}
