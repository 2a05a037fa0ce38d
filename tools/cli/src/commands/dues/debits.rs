//! `dctrl dues collect`, `debits` and `debit-file`

use std::path::{Path, PathBuf};

use clap::Args;
use dctrl_documents::{Issuer, debit};
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{MemberId, MembershipView, Refusal, RefusalCode, SiteId};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::{dues, names::Names};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::safe::printable;
use serde_json::json;

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit};
use crate::{clubs, sheets};

/// What to collect, and when.
#[derive(Args, Debug)]
pub struct CollectArgs {
    /// The club's site
    site_id: SiteId,
    /// The collection date [default: the first banking day after the notice period]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    on: Option<String>,
    /// Leave these members out
    #[arg(long, value_name = "MEMBERS", value_delimiter = ',')]
    except: Vec<MemberId>,
    /// Also collect invoices whose last debit was returned, and their fees
    #[arg(long)]
    again: bool,
    /// Only list the invoices
    #[arg(long)]
    dry_run: bool,
    /// The folder to write the bank file to [default: this folder]
    #[arg(long, short, value_name = "FOLDER")]
    out: Option<PathBuf>,
}

/// The club, if it has all that direct debits need.
async fn collector(context: &Context, site_id: &SiteId) -> Result<Issuer, Failure> {
    let issuer = Issuer::from(clubs::club(context, site_id, &[]).await?.1);
    if !issuer.club.can_debit(&issuer.invoicing) {
        let advice = "direct debits need dues in EUR, the club's IBAN (`dctrl club set --bank-account`) and its creditor ID (`dctrl club invoicing --creditor-id`)";
        return Err(Failure::usage("debit.club", advice));
    }
    Ok(issuer)
}

/// All invoices with a mandate, and the ids of those to collect.
fn choose(
    args: &CollectArgs,
    issuer: &Issuer,
    members: &[MembershipView],
    all: &[debit::Collectable<'_>],
) -> (Table, Vec<String>) {
    let (names, mut ids) = (Names::of_members(members), Vec::new());
    let mut table = Table::new(&["INVOICE", "MEMBER", "FOR", ">AMOUNT", "NOTE"]);
    for it in all {
        let invoice = it.invoice;
        let (is_taken, note) = match debit::follows_return(invoice) && !args.again {
            _ if args.except.contains(&invoice.member_id) => (false, "left out"),
            _ if it.obstacle.is_some() => (false, ""),
            true => (
                false,
                "left out: a debit has come back; --again collects it",
            ),
            false if it.lacks_email => (true, "gets no email: give the notice yourself"),
            false => (true, ""),
        };
        let note = format!("{} {note}", it.warning().unwrap_or_default());
        ids.extend(is_taken.then(|| invoice.id.clone()));
        let amount = dues::amount(&issuer.club, invoice.open_amount());
        table.row([
            invoice.number_or_id(),
            &printable(names.of(&invoice.member_id)),
            &dues::period(invoice),
            &amount,
            &printable(note.trim()),
        ]);
    }
    (table, ids)
}

fn check_exceptions(except: &[MemberId], members: &[MembershipView]) -> Result<(), Failure> {
    let memberships = || members.iter().flat_map(|it| &it.membership);
    match except
        .iter()
        .find(|id| !memberships().any(|it| it.member_id == **id))
    {
        Some(id) => Err(Failure::usage(
            "debit.except",
            format!("--except: there is no member {id} in this club"),
        )),
        None => Ok(()),
    }
}

pub(super) async fn collect(context: &mut Context, args: CollectArgs) -> Result<(), Failure> {
    let issuer = collector(context, &args.site_id).await?;
    if let Some(path) = args.out.as_ref().filter(|path| !path.is_dir()) {
        return Err(Failure::usage(
            "output.file",
            format!("{} is not a folder", path.display()),
        ));
    }
    let (today, members) = (
        issuer.club.clocks().day(now_ms()),
        clubs::everybody(context, &args.site_id, true).await?,
    );
    check_exceptions(&args.except, &members)?;
    let day = args
        .on
        .clone()
        .unwrap_or_else(|| debit::earliest_day(&issuer, today).to_string());
    let collect_on = debit::check_day(&issuer, &day, today)
        .map_err(|why| Failure::Refused(Refusal::rule(RefusalCode::Precond, "debit.day", why)))?;
    let upload_by = debit::upload_by(collect_on).to_string();
    let debits = context.bank_overview(args.site_id.clone()).await?.debits;
    let all = debit::collectable(&issuer, &members, &debits, today, collect_on);
    let (table, ids) = choose(&args, &issuer, &members, &all);
    let actions = debit::start(&issuer, &members, today, &day, ids.clone())
        .map_err(|why| Failure::usage("debit.club", why))?;
    if args.dry_run {
        let summary = format!(
            "{} invoices would be collected on {day}, with the file due at your bank by {upload_by}; nothing was changed",
            ids.len()
        );
        let warnings = all
            .iter()
            .filter_map(|it| Some(json!({"invoice_id": it.invoice.id, "message": it.warning()?})));
        let warnings = Vec::from_iter(warnings);
        let result = json!({"collect_on": day, "upload_by": upload_by, "invoice_ids": ids, "warnings": warnings});
        return context.out.show(&result, |_| format!("{table}{summary}\n"));
    }
    eprint!("{table}");
    if ids.is_empty() {
        return Err(Failure::not_found(
            "debit.invoices",
            "No member with a mandate has an invoice to collect.",
        ));
    }
    for action in actions {
        let receipt = submit(context, &SubmitArgs::usual(), &action)
            .await?
            .reply
            .reply
            .receipt;
        let number = receipt
            .and_then(|it| it.subject.parse().ok())
            .unwrap_or_default();
        eprintln!(
            "Direct debit {number} is announced for {day}. Upload its file to your bank by {upload_by}."
        );
        file(context, &args.site_id, number, args.out.as_deref()).await?;
    }
    Ok(())
}

pub(super) async fn file(
    context: &mut Context,
    site_id: &SiteId,
    number: u32,
    to: Option<&Path>,
) -> Result<(), Failure> {
    let issuer = Issuer::from(clubs::club(context, site_id, &[]).await?.1);
    let mut debits = context
        .bank_overview(site_id.clone())
        .await?
        .debits
        .into_iter();
    let debit = debits.find(|it| it.number == number);
    let debit = debit.ok_or_else(|| {
        Failure::not_found(
            "debit.number",
            "There is no such direct debit among the last 16.",
        )
    })?;
    let members = clubs::everybody(context, site_id, true).await?;
    let xml =
        debit::file(&issuer, &debit, &members).map_err(|why| Failure::usage("debit.file", why))?;
    clubs::save(context, to, &debit::file_name(&debit), xml.as_bytes())
}

pub(super) async fn list(context: &mut Context, site_id: SiteId) -> Result<(), Failure> {
    let (club, _) = clubs::club(context, &site_id, &[]).await?;
    let debits = context.bank_overview(site_id).await?.debits;
    let mut table = Table::new(&[">NUMBER", "DAY", ">INVOICES", ">TOTAL", "STATE"]);
    for it in &debits {
        let state = if it.is_cancelled {
            "cancelled"
        } else {
            "announced"
        };
        table.row([
            it.number.to_string(),
            it.collect_on.clone(),
            it.items.len().to_string(),
            dues::amount(&club, it.total()),
            state.to_owned(),
        ]);
    }
    context
        .out
        .show(&json!({"debits": debits}), |_| table.to_string())
}

pub(super) async fn mandate(
    context: &mut Context,
    member_id: Option<MemberId>,
    to: Option<&Path>,
) -> Result<(), Failure> {
    let member_id = clubs::id_or_own(context, member_id).await?;
    let member = clubs::membership(context, &member_id, true).await?;
    let issuer = collector(context, &member.club.unwrap_or_default().site_id).await?;
    let pdf = debit::mandate_form(&issuer, &member.view.unwrap_or_default())
        .map_err(anyhow::Error::from)?;
    clubs::save(context, to, &format!("mandate-{member_id}.pdf"), &pdf)
}
