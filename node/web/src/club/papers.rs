//! Downloads for members and treasurers: invoices, receipts, mandates, the annual report and the
//! books. Also the club's details that are printed on them.

use axum::{extract::Path, response::Response};
use dctrl_documents::{Issuer, annual::AnnualReport, books::Year, debit, invoice};
use dctrl_proto::{
    books::LOGO_BYTES_MAX,
    site::Permission,
    v1::{
        AccountList, BankReply, BooksList, BooksReply, ClubReply, DuesInvoice, DuesState,
        GetBankRequest, GetBooksRequest, GetClubRequest, GetReportRequest, Invoicing, InvoicingSet,
        ListAccountsRequest, MemberId, MembershipReply, Refusal, Report, SiteId,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{club_reader::ClubReader, components::form, csv::Dialect, features::dues};
use maud::{Markup, html};
use serde_json::json;

use super::books::archive;
use crate::{
    admin::{Admin, parts},
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, changed_meanwhile, invalid, not_found},
        posted_form::PostedForm,
        response::download,
    },
    forms,
    signing::Plan,
};

const PDF: &str = "application/pdf";
const CSV: &str = "text/csv; charset=utf-8";
/// Begins the name of the field with a plan's tax rate.
const TAX: &str = "tax-";
const LOGO_KINDS: &str = "image/png,image/jpeg,image/webp";
/// The switch that removes the logo.
const NO_LOGO: &str = "no-logo";

register! {
    member("/desk/reports/year", ANY, get(of_year));
    member("/me/papers/{kind}/{id}", ANY, get(of_member));
    member("/desk/do/invoicing", ANY, with_file(composed(save_details)));
}

impl ClubReader for CurrentUser {
    type Error = Refusal;

    async fn read_club(&self, request: GetClubRequest) -> Result<ClubReply, Refusal> {
        self.call(request, |api, it| api.get_club(it)).await
    }

    async fn read_bank(&self, request: GetBankRequest) -> Result<BankReply, Refusal> {
        self.call(request, |api, it| api.get_bank(it)).await
    }

    async fn read_books(&self, request: GetBooksRequest) -> Result<BooksReply, Refusal> {
        self.call(request, |api, it| api.get_books(it)).await
    }

    async fn read_membership(&self, id: MemberId) -> Result<MembershipReply, Refusal> {
        self.membership(&id, false).await
    }

    async fn read_accounts(&self, request: ListAccountsRequest) -> Result<AccountList, Refusal> {
        self.call(request, |api, it| api.list_accounts(it)).await
    }

    async fn read_report(&self, request: GetReportRequest) -> Result<Report, Refusal> {
        self.call(request, |api, it| api.get_report(it)).await
    }
}

impl CurrentUser {
    async fn club_by_id(&self, site_id: &SiteId) -> Result<ClubReply, Refusal> {
        self.read_club(GetClubRequest {
            site_id: site_id.clone(),
            with_logo: true,
            ..GetClubRequest::default()
        })
        .await
    }

    /// A club with its present details.
    pub(crate) async fn issuer(&self, site_id: &SiteId) -> Result<Issuer, Refusal> {
        Ok(self.club_by_id(site_id).await?.into())
    }
}

impl Admin {
    /// The details of the current club as they were typed.
    pub(crate) async fn invoicing(&self) -> Result<Invoicing, Refusal> {
        let saved = self.club_by_id(&self.site_id).await?.invoicing;
        Ok(saved.unwrap_or_else(dctrl_documents::usual_invoicing))
    }
}

/// Links to the PDF of an invoice, and to that of its receipt.
pub(crate) fn links(invoice: &DuesInvoice) -> Markup {
    html! {
        a href={"/me/papers/invoice/" (invoice.id)} download { (t!("papers-invoice-pdf")) }
        @if invoice.state() == DuesState::Paid { " " a href={"/me/papers/receipt/" (invoice.id)} download { (t!("papers-receipt-pdf")) } }
    }
}

/// Leads to the invoices before those of this reply, if there are any.
pub(crate) fn earlier_link(reply: &MembershipReply) -> Markup {
    html! { @if !reply.next_invoice.is_empty() { p { a href={"/me/papers/earlier/" (reply.next_invoice)} { (t!("papers-earlier-invoices")) } } } }
}

fn earlier_page(user: &CurrentUser, reply: &MembershipReply) -> Response {
    let title = t!("papers-earlier-invoices");
    let main = html! {
        h1 data-still { (title) }
        ul class="rows" { @for one in &reply.invoices { li { span class="what" { (dues::period(one)) small { (links(one)) } } span { (dues::billed(one)) } } } }
        (earlier_link(reply))
    };
    user.page(&title, &main)
}

/// `GET /me/papers/{kind}/{id}`, for a member and for those who may read their personal data.
async fn of_member(
    user: CurrentUser,
    Path((kind, id)): Path<(String, String)>,
) -> Result<Response, ErrorPage> {
    let member = user
        .call(invoice::request(&id), |api, it| api.get_membership(it))
        .await?;
    if kind == "earlier" {
        return Ok(earlier_page(&user, &member));
    }
    let view = member.view.clone().unwrap_or_default();
    if !view.withheld.is_empty() {
        return Err(not_found(dctrl_ui::text::recorded(&view.withheld)).into());
    }
    let (name, pdf) = match kind.as_str() {
        "invoice" | "receipt" => invoice::download(&user, &member, &id, kind == "receipt")
            .await?
            .map_err(not_found)?,
        _ => {
            let issuer = user
                .issuer(&member.club.unwrap_or_default().site_id)
                .await?;
            if kind != "mandate" || !issuer.club.can_debit(&issuer.invoicing) {
                return Err(not_found(t!("debits-there-is-no-such")).into());
            }
            let pdf =
                debit::mandate_form(&issuer, &view).map_err(|error| invalid(error.to_string()))?;
            ("mandate.pdf".to_owned(), pdf)
        }
    };
    Ok(download(&name, PDF, pdf))
}

/// The form that downloads the papers of a year.
pub(super) fn year_card(admin: &Admin) -> Markup {
    let today = admin.today().0;
    // The general meeting and the tax return are about the year before.
    let usual = today.year() - i16::from(today.month() <= 6);
    let years = Vec::from_iter(
        (0..10)
            .map(|ago| (today.year() - ago).to_string())
            .map(|year| (year.clone(), year)),
    );
    let formats = [
        ("pdf", t!("papers-annual-report-pdf")),
        ("csv", t!("papers-books-for-tax-adviser")),
        ("csv-semicolon", t!("papers-books-for-tax-adviser-csv")),
        ("journal", t!("papers-books-for-hledger-plain")),
        ("zip", t!("papers-everything")),
    ];
    let formats = formats.map(|(value, words)| (value.to_owned(), words));
    let content = html! {
        div class="bar" { form method="get" action="/desk/reports/year" {
            (form::hidden("site", &admin.site_id))
            label { (t!("papers-year")) (forms::select("year", &years, &usual.to_string(), false, false)) }
            label { (t!("papers-document")) (forms::select("format", &formats, "pdf", false, false)) }
            button class="act second" { (t!("page-download")) }
        } }
    };
    parts::card(&t!("papers-annual-report-and-books"), &html! {}, &content)
}

async fn of_year(admin: Admin) -> Result<Response, ErrorPage> {
    let (club, reader): (_, &CurrentUser) = (admin.require_club()?, &admin);
    let year = admin
        .params
        .text("year")
        .parse()
        .ok()
        .filter(|year| (2000..3000).contains(year));
    let year = year.unwrap_or(admin.today().0.year());
    let (format, report_name) = (
        admin.params.text("format"),
        format!("annual-report-{year}.pdf"),
    );
    if !["csv", "csv-semicolon", "journal", "zip"].contains(&format) {
        return Ok(download(
            &report_name,
            PDF,
            annual_report(&admin, year).await?,
        ));
    }
    let books = Year::read(reader, club, year).await?;
    let names = &admin.people().await?.names;
    let name = |ending: &str| format!("books-{year}{ending}");
    let csv = |separator| {
        books.csv(
            names,
            Dialect {
                spreadsheet: true,
                separator,
            },
        )
    };
    Ok(match format {
        "csv" => download(&name(".csv"), CSV, csv(b',')),
        "csv-semicolon" => download(&name(".csv"), CSV, csv(b';')),
        "journal" => download(
            &name(".journal"),
            "text/plain; charset=utf-8",
            books.journal(names),
        ),
        _ => {
            let papers = vec![
                (report_name, annual_report(&admin, year).await?),
                (name(".csv"), csv(b',').into()),
                (name("-semicolons.csv"), csv(b';').into()),
                (name(".journal"), books.journal(names).into()),
            ];
            let claims = reader.books(&club.site_id, BooksList::Claims).await?.claims;
            let hosting = admin.site().hosting.clone();
            let body = archive::stream(hosting, papers, books.receipts(&claims));
            download(&name(".zip"), "application/zip", body)
        }
    })
}

async fn annual_report(admin: &Admin, year: i16) -> Result<Vec<u8>, Refusal> {
    let (club, reader): (_, &CurrentUser) = (admin.require_club()?, admin);
    let report = AnnualReport::read(reader, club, year).await?;
    let products = admin.site().products(report.product_ids()).await?;
    let products = products.into_iter().map(|(id, it)| (id, it.name)).collect();
    let pdf = report.pdf(
        &admin.issuer(&club.site_id).await?,
        &products,
        admin.today(),
    );
    pdf.map_err(|error| invalid(error.to_string()))
}

/// The button that opens the club's details, for those who may change them.
pub(super) async fn details_form(admin: &Admin) -> Result<Markup, Refusal> {
    if !admin.can(Permission::Cash) {
        return Ok(html! {});
    }
    let (club, details) = (admin.require_club()?, admin.invoicing().await?);
    let taxes = html! {
        @for plan in &club.plans {
            @let rate = Some(details.tax(&plan.id)).filter(|rate| *rate > 0).map(dctrl_documents::percent);
            (form::amount(&t!("papers-tax-included-in-in", plan = plan.name), &format!("{TAX}{}", plan.id), &rate.unwrap_or_default()))
        }
    };
    let form = admin
        .composed::<InvoicingSet>("invoicing", json!({"invoicing": details}))
        .hidden("seen", details.version);
    let title = t!("papers-invoice-details");
    let mut form = form.fields(&["invoicing."], &admin.choices()).with(&taxes);
    if details.logo_version > 0 {
        form = form
            .file(&t!("papers-another-logo"), LOGO_KINDS)
            .with(&form::switch(&t!("papers-remove-logo"), NO_LOGO, false));
    } else {
        form = form.file(&t!("papers-logo"), LOGO_KINDS);
    }
    Ok(form.dialog(&title, &title, &t!("common-save")))
}

async fn save_details(admin: Admin, mut posted: PostedForm) -> Result<Plan, Refusal> {
    admin.require(Permission::Cash)?;
    let (club, before) = (admin.require_club()?, admin.invoicing().await?);
    if before.version.to_string() != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let before = dctrl_documents::save_invoicing(club, before);
    let mut details = forms::read("InvoicingSet", &posted, &before)?
        .invoicing
        .unwrap_or_default();
    for plan in &club.plans {
        let rate = dctrl_documents::parse_percent(posted.text(&format!("{TAX}{}", plan.id)));
        dctrl_documents::set_tax(&mut details, &plan.id, rate.map_err(invalid)?);
    }
    let mut action = dctrl_documents::save_invoicing(club, details);
    action.logo = match posted.file.take() {
        Some(file) => Some(dctrl_hosting::small_picture(file.bytes, LOGO_BYTES_MAX).await?),
        None => (!posted.text(NO_LOGO).is_empty()).then(Vec::new),
    };
    Ok(Plan::of(&action))
}
