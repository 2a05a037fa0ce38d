//! `dctrl club`

mod papers;

use clap::{Args, Subcommand};
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{
    Club, ClubReply, ClubSet, DuesPlan, MemberId, PlanPrice, PlanPriceSet, SiteId,
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::dues,
    terminal::{safe::printable, text::or_dash},
};

use crate::clubs;
use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};

/// A site whose members pay dues.
#[derive(Debug, Subcommand)]
pub enum ClubCommand {
    /// Show a club's plans and settings, and what needs attention
    Show {
        /// The club's site
        site_id: SiteId,
    },
    /// Turn a site into a club, or change its settings. Omitted options keep their values
    Set(Box<SetArgs>),
    /// Add or change a membership plan. Changes apply to future invoices
    Plan(PlanArgs),
    /// Show or change the club's details on invoices. Omitted options keep their values
    Invoicing(Box<papers::InvoicingArgs>),
    /// Write the annual report as a PDF file
    Report(papers::ReportArgs),
    /// Print a year of the club's books, for hledger or a tax adviser
    Books(papers::BooksArgs),
    /// Close the books up to the end of a year, for good. Later corrections count in the next year
    CloseYear(papers::CloseArgs),
}

/// A club's rules.
#[derive(Args, Debug)]
pub struct SetArgs {
    /// The club's site
    site_id: SiteId,
    /// The club's time zone, such as Europe/Berlin [default: UTC]
    #[arg(long, value_parser = dctrl_ui::parse::zone)]
    zone: Option<(String, String)>,
    /// The club's currency, such as EUR [default: sats]
    #[arg(long)]
    currency: Option<String>,
    /// The nodes that can read personal data and send email. Two or more are recommended
    #[arg(long, value_name = "NODES", value_delimiter = ',')]
    custodians: Option<Vec<String>>,
    /// How long to keep access logs and other activity records [default: 30]
    #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u32).range(1..=i64::from(Club::RETENTION_DAYS_MAX)))]
    retention_days: Option<u32>,
    /// Days from an invoice to its due date [default: 14]
    #[arg(long, value_name = "DAYS")]
    notice_days: Option<u32>,
    /// Days from the due date to the warning [default: 14]
    #[arg(long, value_name = "DAYS")]
    grace_days: Option<u32>,
    /// Days from the warning until the member is locked out; 0 for never [default: 7]
    #[arg(long, value_name = "DAYS")]
    lock_days: Option<u32>,
    /// Extra reminders, in days before or after the due date, such as -3,7; 0 for none
    #[arg(
        long,
        value_name = "DAYS",
        value_delimiter = ',',
        allow_hyphen_values = true
    )]
    remind: Option<Vec<i32>>,
    /// Quiet hours, when only urgent email is sent; 0-0 for none [default: 22-8]
    #[arg(long, value_name = "HOURS", value_parser = hours)]
    quiet: Option<(u32, u32)>,
    /// The account holder and IBAN to show on invoices. If set, members are not locked out until
    /// you book a statement with `dctrl dues import`
    #[arg(long, value_name = "TEXT")]
    bank_account: Option<String>,
    /// The node that contacts an outside biller
    #[arg(long, value_name = "NODE")]
    biller: Option<String>,
    /// The members who receive the monthly reports by email
    #[arg(long, value_name = "MEMBERS", value_delimiter = ',')]
    report_to: Option<Vec<String>>,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// One plan.
#[derive(Args, Debug)]
pub struct PlanArgs {
    /// The club's site
    site_id: SiteId,
    /// The plan's id, such as `full`
    id: String,
    /// The price per billing period, in the club's currency
    #[arg(long)]
    price: Option<String>,
    /// The display name [default: the id]
    #[arg(long)]
    name: Option<String>,
    /// The billing period in months: 1, 2, 3, 4, 6 or 12 [default: 1]
    #[arg(long)]
    months: Option<u32>,
    /// The price for each additional family member [default: 0]
    #[arg(long, value_name = "PRICE")]
    family_price: Option<String>,
    /// Whether to charge only for the remaining days of the first period [default: true]
    #[arg(long)]
    pro_rata: Option<bool>,
    /// Announce the price from this day on, instead of changing it from the next invoice
    #[arg(long, value_name = "DAY", value_parser = crate::sheets::day, requires = "price",
          conflicts_with_all = ["name", "months", "pro_rata", "hidden", "minimum", "anniversary", "remove"])]
    from: Option<String>,
    /// Whether to hide the plan from applicants [default: false]
    #[arg(long)]
    hidden: Option<bool>,
    /// Whether members can choose to pay more than the price [default: false]
    #[arg(long)]
    minimum: Option<bool>,
    /// Whether periods begin on each member's own anniversary [default: false]
    #[arg(long)]
    anniversary: Option<bool>,
    /// Remove the plan
    #[arg(long)]
    remove: bool,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

fn hours(text: &str) -> Result<(u32, u32), &'static str> {
    let hour = |text: &str| {
        text.trim()
            .trim_end_matches(":00")
            .parse()
            .ok()
            .filter(|hour| *hour <= 24)
            .map(|hour: u32| hour % 24)
    };
    text.split_once(['-', '–'])
        .and_then(|(from, until)| hour(from).zip(hour(until)))
        .ok_or("write two full hours, such as 22-8")
}

pub(crate) async fn run(context: &mut Context, command: ClubCommand) -> Result<(), Failure> {
    match command {
        ClubCommand::Show { site_id } => {
            let (club, reply) = clubs::club(context, &site_id, &[]).await?;
            context.out.show(&reply, |reply| human(&club, reply))
        }
        ClubCommand::Set(args) => set(context, *args).await,
        ClubCommand::Plan(args) => plan(context, args).await,
        ClubCommand::Invoicing(args) => papers::invoicing(context, *args).await,
        ClubCommand::Report(args) => papers::report(context, args).await,
        ClubCommand::CloseYear(args) => papers::close(context, args).await,
        ClubCommand::Books(args) => papers::books(context, args).await,
    }
}

async fn set(context: &mut Context, args: SetArgs) -> Result<(), Failure> {
    let before = match clubs::if_any(clubs::club(context, &args.site_id, &[]).await)? {
        Some((club, _)) => club,
        None if args.custodians.is_none() => {
            return Err(Failure::usage(
                "club.keepers",
                "name the nodes that may read the members' personal data with --custodians",
            ));
        }
        None => dues::new_club(args.site_id),
    };
    let names = |all: Vec<String>| {
        all.into_iter()
            .map(|one| one.trim().to_lowercase())
            .filter(|one| !one.is_empty())
    };
    let (zone, zone_rule) = args.zone.unwrap_or((before.zone, before.zone_rule));
    let (quiet_from, quiet_until) = args
        .quiet
        .unwrap_or((before.quiet_from, before.quiet_until));
    let (currency, decimals) = match args
        .currency
        .map(|code| code.trim().to_uppercase())
        .as_deref()
    {
        None => (before.currency.clone(), before.decimals),
        Some("" | "SAT" | "SATS" | "BTC") => (String::new(), 0),
        Some(code) => (code.to_owned(), decimals(code)),
    };
    if currency != before.currency && !before.plans.is_empty() {
        return Err(Failure::usage(
            "club.currency",
            "the plans have their prices in the present currency: remove them first",
        ));
    }
    let club = Club {
        zone,
        zone_rule,
        quiet_from,
        quiet_until,
        currency,
        decimals,
        retention_days: args.retention_days.unwrap_or(before.retention_days),
        keepers: args
            .custodians
            .map_or(before.keepers, |all| names(all).collect()),
        notice_days: args.notice_days.unwrap_or(before.notice_days),
        grace_days: args.grace_days.unwrap_or(before.grace_days),
        lock_days: args.lock_days.unwrap_or(before.lock_days),
        reminder_days: args.remind.unwrap_or(before.reminder_days),
        bank_account: args.bank_account.unwrap_or(before.bank_account),
        biller: args.biller.unwrap_or(before.biller),
        report_to: args.report_to.map_or(before.report_to, |all| {
            names(all).map(MemberId::from).collect()
        }),
        ..before
    };
    submit_and_show(context, &args.submit, &ClubSet { club: Some(club) }).await
}

async fn plan(context: &mut Context, args: PlanArgs) -> Result<(), Failure> {
    let (mut club, _) = clubs::club(context, &args.site_id, &[]).await?;
    let at = club.plans.iter().position(|plan| plan.id == args.id);
    let before = match at {
        Some(at) => club.plans.remove(at),
        None if args.price.is_none() => {
            return Err(Failure::not_found(
                "club.plan",
                format!("There is no plan {}; a new one takes --price.", args.id),
            ));
        }
        None => DuesPlan {
            name: args.id.clone(),
            months: 1,
            ..DuesPlan::default()
        },
    };
    let amount = |typed: Option<String>, before| {
        typed.map_or(Ok(before), |text| clubs::amount(&club, &text))
    };
    let plan = DuesPlan {
        id: args.id,
        name: args.name.unwrap_or(before.name),
        amount: amount(args.price, before.amount)?,
        months: args.months.unwrap_or(before.months),
        whole_periods: args
            .pro_rata
            .map_or(before.whole_periods, |by_days| !by_days),
        family_amount: amount(args.family_price, before.family_amount)?,
        is_hidden: args.hidden.unwrap_or(before.is_hidden),
        is_minimum: args.minimum.unwrap_or(before.is_minimum),
        from_anniversary: args.anniversary.unwrap_or(before.from_anniversary),
        ..before
    };
    if let Some(from_on) = args.from {
        let price = Some(PlanPrice {
            from_on,
            amount: plan.amount,
            family_amount: plan.family_amount,
        });
        return submit_and_show(
            context,
            &args.submit,
            &PlanPriceSet {
                site_id: args.site_id,
                plan_id: plan.id,
                price,
            },
        )
        .await;
    }
    if !args.remove {
        club.plans.insert(at.unwrap_or(club.plans.len()), plan);
    }
    submit_and_show(context, &args.submit, &ClubSet { club: Some(club) }).await
}

fn human(club: &Club, reply: &ClubReply) -> String {
    let Club {
        notice_days,
        grace_days,
        lock_days,
        quiet_from,
        quiet_until,
        ..
    } = club;
    let mut table = Table::new(&["club", &printable(&reply.name)]);
    let mut row = |name: &str, value: &str| table.row([name.to_owned(), or_dash(value).to_owned()]);
    for plan in &club.plans {
        row(
            &format!("plan {}", plan.id),
            &format!(
                "{}; family {} each",
                dues::plan(club, plan),
                dues::amount(club, plan.family_amount)
            ),
        );
    }
    let lock = if *lock_days == 0 {
        "no lock".to_owned()
    } else {
        format!("{lock_days} to the lock")
    };
    row(
        "days",
        &format!("{notice_days} of notice, {grace_days} of grace, {lock}"),
    );
    row(
        "reminders",
        &club
            .reminder_days
            .iter()
            .map(|days| format!("{days:+} "))
            .collect::<String>(),
    );
    row("zone", &club.zone);
    row("custodians", &club.keepers.join(", "));
    row("traces", &format!("kept for {} days", club.retention()));
    row("bank", &club.bank_account);
    row("statement", &club.statement_until);
    row("biller", &club.biller);
    row("reports to", &club.report_to.join(", "));
    row(
        "mail",
        &format!(
            "{} waiting; quiet hours {quiet_from}-{quiet_until}",
            reply.mails_waiting
        ),
    );
    for need in needs(reply) {
        row("to do", &need);
    }
    table.to_string()
}

/// All that needs somebody at a club.
pub(super) fn needs(reply: &ClubReply) -> impl Iterator<Item = String> {
    let members = reply.needs.iter().map(|need| need.what.clone());
    dues::troubles(reply)
        .into_iter()
        .chain(members)
        .chain(reply.mails_failed.iter().map(dues::unsent))
}
