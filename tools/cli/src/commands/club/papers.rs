//! `dctrl club invoicing`, `report`, `books` and `close-year`

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use dctrl_documents::{Issuer, annual::AnnualReport, books::Year};
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{BooksClose, Club, GetClubRequest, GetProductRequest, Invoicing, SiteId};
use dctrl_ui::terminal::{safe::printable, text::or_dash};
use dctrl_ui::{club_reader::ClubReader, csv::Dialect, features::names::Names, table::Table};
use serde_json::json;

use crate::commands::export::Separator;
use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};
use crate::{clubs, sheets};

/// What invoices say about the club.
#[derive(Args, Debug)]
pub struct InvoicingArgs {
    /// The club's site
    site_id: SiteId,
    /// The club's legal name [default: the site's name]
    #[arg(long)]
    name: Option<String>,
    /// The club's address, with commas between the lines
    #[arg(long)]
    address: Option<String>,
    /// The club's tax number or VAT ID
    #[arg(long)]
    tax_number: Option<String>,
    /// Footer text, such as the club's register entry or why it charges no tax
    #[arg(long)]
    footer: Option<String>,
    /// The prefix of invoice numbers, before the year
    #[arg(long)]
    number_prefix: Option<String>,
    /// The tax that a plan's price includes, such as full=19; 0 for none
    #[arg(long, value_name = "PLAN=PERCENT", value_parser = sheets::pair)]
    tax: Vec<(String, String)>,
    /// The club's SEPA creditor ID, for direct debits
    #[arg(long)]
    creditor_id: Option<String>,
    /// Days of advance notice before a direct debit [default: 14]
    #[arg(long, value_name = "DAYS")]
    debit_notice_days: Option<u32>,
    /// The holder of the bank account, exactly as the bank has it [default: the legal name]
    #[arg(long, value_name = "NAME")]
    account_holder: Option<String>,
    /// A PNG or JPEG of up to 40 KiB for the top of invoices, or `none`
    #[arg(long, value_name = "FILE")]
    logo: Option<PathBuf>,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// One year of one club.
#[derive(Args, Debug)]
struct YearArgs {
    /// The club's site
    site_id: SiteId,
    /// The year, such as 2027 [default: this year]
    #[arg(long, value_parser = clap::value_parser!(i16).range(2000..3000))]
    year: Option<i16>,
}

impl YearArgs {
    fn year(&self, club: &Club) -> i16 {
        self.year
            .unwrap_or_else(|| club.clocks().day(now_ms()).0.year())
    }
}

/// Which annual report.
#[derive(Args, Debug)]
pub struct ReportArgs {
    #[command(flatten)]
    of: YearArgs,
    /// The file or folder to write to [default: this folder]
    #[arg(long, short, value_name = "PATH")]
    out: Option<PathBuf>,
}

/// Which books, in which form.
#[derive(Args, Debug)]
pub struct BooksArgs {
    #[command(flatten)]
    of: YearArgs,
    /// The output format
    #[arg(long, value_enum, default_value = "journal")]
    format: Format,
    /// The column separator for CSV output
    #[arg(long, value_enum, default_value = "comma")]
    separator: Separator,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Format {
    /// Plain-text accounting, for hledger
    Journal,
    /// For a tax adviser's spreadsheet
    Csv,
}

fn describe(it: &Invoicing) -> String {
    let taxes = it.taxes.iter().map(|tax| {
        format!(
            "{}={}",
            tax.plan_id,
            dctrl_documents::percent(it.tax(&tax.plan_id))
        )
    });
    let mut table = Table::new(&["name", &printable(or_dash(&it.name))]);
    for (name, value) in [
        ("address", &it.address),
        ("tax number", &it.tax_number),
        ("footer", &it.footer),
        ("number prefix", &it.number_prefix),
        ("tax", &Vec::from_iter(taxes).join(", ")),
        ("account holder", &it.account_holder),
        ("creditor ID", &it.creditor_id),
        ("debit notice days", &it.debit_notice_days.to_string()),
    ] {
        table.row([name, &printable(or_dash(value))]);
    }
    table.to_string()
}

pub(super) async fn invoicing(context: &mut Context, args: InvoicingArgs) -> Result<(), Failure> {
    let (club, reply) = clubs::club(context, &args.site_id, &[]).await?;
    let before = reply
        .invoicing
        .unwrap_or_else(dctrl_documents::usual_invoicing);
    let mut now = before.clone();
    for (typed, field) in [
        (args.name, &mut now.name),
        (args.address, &mut now.address),
        (args.tax_number, &mut now.tax_number),
        (args.footer, &mut now.footer),
        (args.number_prefix, &mut now.number_prefix),
        (args.account_holder, &mut now.account_holder),
        (args.creditor_id, &mut now.creditor_id),
    ] {
        if let Some(typed) = typed {
            typed.trim().clone_into(field);
        }
    }
    now.debit_notice_days = args.debit_notice_days.unwrap_or(now.debit_notice_days);
    for (plan_id, rate) in &args.tax {
        let wrong = |why| Failure::usage("club.tax", format!("--tax {plan_id}={rate}: {why}"));
        let plan = club
            .plan(&plan_id.to_lowercase())
            .ok_or_else(|| wrong("the club has no such plan".to_owned()))?;
        dctrl_documents::set_tax(
            &mut now,
            &plan.id,
            dctrl_documents::parse_percent(rate).map_err(wrong)?,
        );
    }
    if now == before && args.logo.is_none() {
        return context.out.show(&now, describe);
    }
    let mut action = dctrl_documents::save_invoicing(&club, now);
    action.logo = args.logo.as_deref().map(logo).transpose()?;
    submit_and_show(context, &args.submit, &action).await
}

fn logo(file: &Path) -> Result<Vec<u8>, Failure> {
    if file == Path::new("none") {
        return Ok(Vec::new());
    }
    let bytes = sheets::read(file, |bytes| Ok(bytes.to_vec()))?;
    let advice = "--logo: choose a PNG or JPEG of up to 40 KiB, or upload it on the page Dues, \
        which scales it down";
    Some(bytes)
        .filter(|it| dctrl_documents::is_logo(it))
        .ok_or_else(|| Failure::usage("club.logo", advice))
}

/// Which year to close.
#[derive(Args, Debug)]
pub struct CloseArgs {
    /// The club's site
    site_id: SiteId,
    /// The year, such as 2026. Earlier ones are closed with it
    year: u32,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

pub(super) async fn close(context: &mut Context, args: CloseArgs) -> Result<(), Failure> {
    let CloseArgs {
        site_id,
        year,
        submit,
    } = args;
    submit_and_show(context, &submit, &BooksClose { site_id, year }).await
}

pub(super) async fn report(context: &mut Context, args: ReportArgs) -> Result<(), Failure> {
    let site_id = &args.of.site_id;
    let request = GetClubRequest {
        site_id: site_id.clone(),
        with_logo: true,
        ..GetClubRequest::default()
    };
    let issuer = Issuer::from(context.read_club(request).await?);
    let year = args.of.year(&issuer.club);
    let report = AnnualReport::read(context, &issuer.club, year).await?;
    let mut products = BTreeMap::new();
    for id in report.product_ids() {
        let request = GetProductRequest { id: id.clone() };
        let answer = context
            .nodes
            .query(async |mut client| client.get_product(request.clone()).await)
            .await;
        products.extend(
            clubs::if_any(answer)?
                .and_then(|it| it.reply.product)
                .map(|it| (id, it.name)),
        );
    }
    let pdf = report
        .pdf(&issuer, &products, issuer.club.clocks().day(now_ms()))
        .map_err(anyhow::Error::from)?;
    clubs::save(
        context,
        args.out.as_deref(),
        &format!("annual-report-{year}.pdf"),
        &pdf,
    )
}

pub(super) async fn books(context: &mut Context, args: BooksArgs) -> Result<(), Failure> {
    let (club, _) = clubs::club(context, &args.of.site_id, &[]).await?;
    let year = Year::read(context, &club, args.of.year(&club)).await?;
    let names = Names::of_members(&clubs::everybody(context, &club.site_id, true).await?);
    let text = match args.format {
        Format::Journal => year.journal(&names),
        Format::Csv => year.csv(
            &names,
            Dialect {
                spreadsheet: true,
                separator: args.separator.sign(),
            },
        ),
    };
    context.out.show(&json!({"books": text}), |_| text.clone())
}
