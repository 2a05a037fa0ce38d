//! `dctrl report`. What it prints names no node, so that two nodes' reports can be compared.

use clap::builder::PossibleValuesParser;
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::table::Table;
use dctrl_ui::{csv::Dialect, features::report, terminal::safe::printable};

use clap::Args;
use dctrl_proto::v1::{GetReportRequest, Report, ReportRow, SiteId};
use serde_json::json;

use super::export::{Format, Separator};
use crate::context::Context;
use crate::failure::Failure;

/// Which report.
#[derive(Args, Debug)]
pub struct ReportArgs {
    /// The report to show
    #[arg(value_parser = PossibleValuesParser::new(report::KINDS.map(|(_, name, _)| name)), ignore_case = true)]
    kind: String,
    /// Report on one site, in its time zone [default: the federation, in UTC]
    #[arg(long)]
    site: Option<SiteId>,
    /// Include only the members of this group
    #[arg(long)]
    group: Option<String>,
    /// The first month, such as 2027-01 [default: eleven months before the last]
    #[arg(long, value_name = "MONTH", value_parser = month)]
    from: Option<String>,
    /// The last month [default: this one]
    #[arg(long, value_name = "MONTH", value_parser = month)]
    to: Option<String>,
    /// Report as of this block height [default: the latest]
    #[arg(long)]
    height: Option<u64>,
    /// Print in a format that other programs can read
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// The character that separates CSV columns
    #[arg(long, value_enum, default_value = "comma")]
    separator: Separator,
}

fn month(text: &str) -> Result<String, &'static str> {
    let numbers: Result<Vec<u16>, _> = text.trim().split(['-', '/', '.']).map(str::parse).collect();
    match numbers.as_deref() {
        Ok([year @ 1900..4000, month @ 1..=12] | [month @ 1..=12, year @ 1900..4000]) => {
            Ok(format!("{year}-{month:02}"))
        }
        _ => Err("write a month like 2027-01"),
    }
}

pub(crate) async fn run(context: &mut Context, args: ReportArgs) -> Result<(), Failure> {
    let kind = report::KINDS
        .into_iter()
        .find(|(_, name, _)| name.eq_ignore_ascii_case(&args.kind));
    let site_id = args.site.unwrap_or_default().to_lowercase().into();
    let [group, from, to] =
        [args.group, args.from, args.to].map(|it| it.unwrap_or_default().to_lowercase());
    let request = GetReportRequest {
        kind: kind.unwrap_or_default().0.into(),
        site_id,
        from,
        to,
        height: args.height.unwrap_or_default(),
        group,
    };
    let made = context.read_report(request).await?;
    context.out.show(&made, |made| match args.format {
        None => human(made),
        Some(Format::Json) => format!("{}\n", json!(made)),
        Some(format) => report::csv(
            made,
            Dialect {
                spreadsheet: format == Format::Spreadsheet,
                separator: args.separator.sign(),
            },
        ),
    })
}

fn human(made: &Report) -> String {
    let headings = made
        .labels
        .iter()
        .cloned()
        .chain(made.numbers.iter().map(|name| format!(">{name}")));
    let headings: Vec<String> = headings
        .map(|name| printable(&name).replace('_', " ").to_uppercase())
        .collect();
    let mut table = Table::new(&headings.iter().map(String::as_str).collect::<Vec<_>>());
    let mut sums = ReportRow {
        labels: vec!["in all".to_owned()],
        numbers: made.totals.clone(),
    };
    sums.labels.resize(made.labels.len(), String::new());
    for row in made
        .rows
        .iter()
        .chain((!made.totals.is_empty()).then_some(&sums))
    {
        table.cells(
            row.labels
                .iter()
                .cloned()
                .chain(report::numbers(made, &row.numbers)),
        );
    }
    let GetReportRequest {
        from, to, height, ..
    } = made.request.clone().unwrap_or_default();
    format!(
        "{table}{}\n",
        printable(&format!(
            "{} {from} to {to} of {}, up to height {height}.",
            made.notes.join(" "),
            made.zone
        ))
    )
}
