//! What the pages of a club's books share.

pub(super) mod archive;
mod by_hand;
mod claims;
pub(super) mod decision;
mod donations;
mod line;
mod overview;
mod payments;
mod settings;

use std::sync::Arc;

use axum::response::Response;
use dctrl_import::matching::transfers::{Matcher, Step};
use dctrl_proto::{
    site::Permission,
    v1::{
        Attachment, BookLine, BookSettings, BooksList, BooksReply, Club, DirectDebit, Refusal,
        SiteId,
    },
};
use dctrl_ui::features::names::Names;
use dctrl_ui::{
    club_reader::ClubReader, components::form, features::books, table::Cell,
    terminal::safe::shortened, text::personal,
};
use maud::{Markup, html};

use crate::{
    admin::{Admin, parts, people::People},
    common::{
        current_user::CurrentUser,
        error::{invalid, not_found},
        posted_form::PostedForm,
        response::download,
    },
    forms,
    signing::{self, Plan},
};

const PATH: &str = "/desk/books";
/// What the browser offers as a receipt.
const RECEIPT_KINDS: &str = "image/jpeg,image/png,image/webp,application/pdf";

/// The current club's books, without their lines.
struct Books<'a> {
    admin: &'a Admin,
    club: &'a Club,
    people: Arc<People>,
    settings: BookSettings,
    overview: BooksReply,
}

impl<'a> Books<'a> {
    async fn of(admin: &'a Admin) -> Result<Self, Refusal> {
        let club = admin.require_club()?;
        if club.currency.is_empty() {
            return Err(not_found(t!("books-need-currency")));
        }
        let mut overview = admin.books(&club.site_id, BooksList::Unspecified).await?;
        Ok(Self {
            admin,
            club,
            people: admin.people().await?,
            settings: books::completed(overview.settings.take().unwrap_or_default()),
            overview,
        })
    }

    fn may_edit(&self) -> bool {
        self.admin.can(Permission::Cash)
    }

    /// The address of one of these pages.
    fn path(&self, below: &str) -> String {
        format!("{PATH}{below}?site={}", self.club.site_id)
    }

    fn line_path(&self, it: &BookLine) -> String {
        self.path(&format!("/line/{}", it.path()))
    }

    fn purposes(&self, it: &BookLine) -> String {
        books::purposes(self.club, &self.settings, &self.people.names, it)
    }

    /// The other party and the text, as a link to the line's page.
    fn line_cell(&self, it: &BookLine) -> Cell {
        let texts = [&it.party, &it.text].map(|text| personal(text));
        let mut texts = texts.into_iter().filter(|text| !text.is_empty());
        let title = texts.next().unwrap_or_else(|| self.purposes(it));
        let rest = texts.next().unwrap_or_default();
        let link = html! { a href=(self.line_path(it)) { (shortened(&title, 80)) } small { (shortened(&rest, 140)) } };
        Cell::from(format!("{title} {rest}").trim_end()).with_html(link)
    }

    fn amount_cell(&self, it: &BookLine) -> Cell {
        let shown = html! {
            (books::amount(self.club, it))
            @if it.fee > 0 { small { (t!("books-less-fee", fee = self.admin.money(it.fee))) } }
        };
        self.admin.money_cell(it.amount).with_html(shown)
    }

    /// Reads an amount as somebody has typed it.
    fn amount(&self, typed: &str) -> Result<i64, Refusal> {
        let amount = dctrl_ui::parse::amount(&self.club.currency, self.club.decimals, typed);
        Ok(amount.map_err(invalid)?.try_into().unwrap_or(i64::MAX))
    }

    /// The year that the page is about.
    fn year(&self) -> i16 {
        let asked = self.admin.params.text("year").parse().ok();
        asked
            .filter(|year| (1900..3000).contains(year))
            .unwrap_or(self.admin.today().0.year())
    }

    async fn lines_of(&self, year: impl std::fmt::Display) -> Result<Vec<BookLine>, Refusal> {
        let (from, to) = (format!("{year}-01-01"), format!("{year}-12-31"));
        self.admin.book_lines(&self.club.site_id, &from, &to).await
    }

    /// Links to the years around that of the page.
    fn years(&self) -> Markup {
        let (year, now) = (self.year(), self.admin.today().0.year());
        html! {
            nav class="chips" aria-label=(t!("papers-year")) {
                @for other in year - 2..=now.min(year + 2).max(year) {
                    @let link = self.admin.link(&[("year", &other.to_string()), ("page", "")]);
                    a href=(link) aria-current=[(other == year).then_some("true")] { (other) }
                }
            }
        }
    }

    /// Renders one of the pages, with links to the others.
    fn show(&self, title: &str, buttons: &Markup, content: &Markup) -> Response {
        let pages = [
            ("", t!("books-lines")),
            ("/donations", t!("books-income-donations")),
            ("/claims", t!("claims-title")),
            ("/settings", t!("books-settings")),
        ];
        let content = html! {
            div class="stack" {
                nav class="chips" aria-label=(t!("menu-books")) {
                    @for (below, name) in pages {
                        @let is_here = self.admin.path == format!("{PATH}{below}");
                        a href=(self.path(below)) aria-current=[is_here.then_some("page")] { (name) }
                    }
                }
                (content)
            }
        };
        self.admin.show(title, buttons, &content)
    }

    /// A list of the accounts that are `wanted`.
    fn account_field(&self, wanted: impl Fn(&str) -> bool, chosen: &str) -> Markup {
        let ids = self
            .settings
            .accounts
            .iter()
            .map(|it| &it.id)
            .filter(|id| wanted(id));
        let options =
            Vec::from_iter(ids.map(|id| (id.clone(), books::account(&self.settings, id))));
        html! { label { (t!("books-account")) (forms::select("account", &options, chosen, false, true)) } }
    }
}

impl Admin {
    /// Whether there is a current club that keeps books, which takes a currency.
    pub(super) fn keeps_books(&self) -> bool {
        self.club().is_some_and(|club| !club.currency.is_empty())
    }

    /// What transfers are matched with.
    pub(super) async fn matcher(&self, debits: Vec<DirectDebit>) -> Result<Matcher<'_>, Refusal> {
        let people = self.people().await?;
        Ok(Matcher {
            members: people.all().map(|one| (*one.view).clone()).collect(),
            names: people.names.clone(),
            ..self.matcher_without_members(debits)?
        })
    }

    fn matcher_without_members(&self, debits: Vec<DirectDebit>) -> Result<Matcher<'_>, Refusal> {
        let club = self.require_club()?;
        let mut terms = self.terms.iter();
        Ok(Matcher {
            club,
            members: Vec::new(),
            names: Names::default(),
            has_accounts: terms
                .any(|it| it.site_id == club.site_id && it.currency == club.currency),
            debits,
            now_ms: dctrl_host::clock::now_ms(),
        })
    }
}

pub(super) fn add_step<'p>(plan: &'p mut Plan, step: &Step) -> &'p mut signing::Step {
    let (action, payload) = step.encoded();
    plan.add_encoded(action, payload)
}

/// Keeps the posted file as a receipt, if there is one. The caller has checked the user's rights.
pub(crate) async fn take_receipt(
    user: &CurrentUser,
    site_id: &SiteId,
    posted: &mut PostedForm,
) -> Result<Option<Attachment>, Refusal> {
    let Some(file) = posted.file.take() else {
        return Ok(None);
    };
    let secret = [&user.owner()[..], posted.text(form::STAMP).as_bytes()].concat();
    let kept = user
        .site()
        .hosting
        .take_receipt(site_id, file.bytes, secret);
    kept.await.map(Some)
}

async fn download_receipt(
    user: &CurrentUser,
    day: &str,
    it: Option<Attachment>,
) -> Result<Response, Refusal> {
    let it = it.ok_or_else(|| not_found(t!("books-no-receipt")))?;
    let (bytes, media_type) = user.site().hosting.receipt(it).await?;
    Ok(download(
        &format!("receipt-{day}.{}", ending(media_type)),
        media_type,
        bytes,
    ))
}

/// The ending of a receipt's file name.
fn ending(media_type: &str) -> &str {
    media_type.rsplit('/').next().unwrap_or_default()
}

/// A switch for corrections, which are silent unless somebody asks.
fn email_switch(name: &str) -> Markup {
    form::switch(&t!("books-email-members"), name, false)
}

fn tag_if(holds: bool, word: &str) -> Markup {
    html! { @if holds { " " (parts::tag(parts::Tone::Plain, word)) } }
}
