//! `dctrl dues`

mod debits;
mod statement;

use std::path::{Path, PathBuf};

use clap::Subcommand;
use dctrl_email_templates as templates;
use dctrl_proto::v1::{
    Club, DuesInvoice, DuesPay, DuesTransfer, MemberId, MembershipReply, MembershipView, Sats,
    SiteId,
};
use dctrl_ui::features::names::Names;
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::dues,
    format::money,
    parse,
    terminal::{safe::printable, text::or_dash},
};
use serde_json::json;

use crate::clubs;
use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};

/// Invoices of a club's members.
#[derive(Debug, Subcommand)]
pub enum DuesCommand {
    /// Show a member's status, invoices and how to pay, as reported by one node
    Show {
        /// The member's id [default: your own]
        member_id: Option<MemberId>,
    },
    /// List a club's members and what they owe
    List {
        /// The club's site
        site_id: SiteId,
    },
    /// Pay your dues from your tab. To pay by Lightning, use `dctrl lightning top-up --for-dues`
    Pay {
        /// The amount to pay. Any excess counts as an advance payment [default: all that you owe]
        #[arg(long, value_parser = parse::sats)]
        sats: Option<Sats>,
        /// Move advance payments back to your tab
        #[arg(long)]
        back: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Book a bank statement (CAMT, MT940, OFX, CSV, spreadsheet or ZIP). No transfer is booked
    /// twice
    Import(statement::ImportArgs),
    /// List recently imported bank statements
    Imports {
        /// The club's site
        site_id: SiteId,
    },
    /// Undo all bookings from one bank statement
    UndoImport(statement::UndoArgs),
    /// Announce a SEPA direct debit for all open invoices with a mandate, and write the file for
    /// the bank
    Collect(debits::CollectArgs),
    /// List recent direct debits
    Debits {
        /// The club's site
        site_id: SiteId,
    },
    /// Write a direct debit's bank file again
    DebitFile {
        /// The club's site
        site_id: SiteId,
        /// The direct debit's number
        number: u32,
        /// The file or folder to write to [default: this folder]
        #[arg(long, short, value_name = "PATH")]
        out: Option<PathBuf>,
    },
    /// Write an invoice or its receipt as a PDF file
    Pdf {
        /// The invoice's id, as `dctrl dues show` lists it
        invoice_id: String,
        /// Write the receipt for a paid invoice instead
        #[arg(long)]
        receipt: bool,
        /// The file or folder to write to [default: this folder]
        #[arg(long, short, value_name = "PATH")]
        out: Option<PathBuf>,
    },
    /// Write a direct debit mandate for a member to sign, as a PDF file
    Mandate {
        /// The member's id [default: your own]
        member_id: Option<MemberId>,
        /// The file or folder to write to [default: this folder]
        #[arg(long, short, value_name = "PATH")]
        out: Option<PathBuf>,
    },
    /// Record a dues payment that the club received, by default in cash
    Record {
        /// The member's id
        member_id: MemberId,
        /// The amount, in the club's currency
        amount: String,
        /// Reverse a payment that was returned or recorded by mistake
        #[arg(long)]
        returned: bool,
        /// The payment was a bank transfer, not cash
        #[arg(long)]
        bank: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

pub(crate) async fn run(context: &mut Context, command: DuesCommand) -> Result<(), Failure> {
    match command {
        DuesCommand::Show { member_id } => {
            let reply =
                clubs::membership(context, &clubs::id_or_own(context, member_id).await?, false)
                    .await?;
            context.out.show(&reply, one)
        }
        DuesCommand::List { site_id } => {
            let (club, _) = clubs::club(context, &site_id, &[]).await?;
            let all = clubs::everybody(context, &site_id, false).await?;
            context
                .out
                .show(&json!({"members": all}), |_| list(&club, &all))
        }
        DuesCommand::Pay { sats, back, submit } => pay(context, sats, back, &submit).await,
        DuesCommand::Import(args) => statement::run(context, args).await,
        DuesCommand::Imports { site_id } => statement::list(context, site_id).await,
        DuesCommand::UndoImport(args) => statement::undo(context, args).await,
        DuesCommand::Collect(args) => debits::collect(context, args).await,
        DuesCommand::Debits { site_id } => debits::list(context, site_id).await,
        DuesCommand::DebitFile {
            site_id,
            number,
            out,
        } => debits::file(context, &site_id, number, out.as_deref()).await,
        DuesCommand::Pdf {
            invoice_id,
            receipt,
            out,
        } => pdf(context, &invoice_id.to_lowercase(), receipt, out.as_deref()).await,
        DuesCommand::Mandate { member_id, out } => {
            debits::mandate(context, member_id, out.as_deref()).await
        }
        DuesCommand::Record {
            member_id,
            amount,
            returned,
            bank,
            submit,
        } => {
            let club = clubs::membership(context, &member_id, false)
                .await?
                .club
                .unwrap_or_default();
            let (submit, _) = submit.pinned();
            let (id, amount) = (
                hex::encode(submit.request_bytes()),
                clubs::amount(&club, &amount)?,
            );
            let action = DuesTransfer {
                member_id,
                amount,
                id,
                returned,
                in_cash: !bank,
            };
            submit_and_show(context, &submit, &action).await
        }
    }
}

async fn pdf(
    context: &mut Context,
    id: &str,
    is_receipt: bool,
    to: Option<&Path>,
) -> Result<(), Failure> {
    if !id.contains('.') {
        return Err(Failure::usage(
            "dues.invoice",
            "name the invoice by its id, such as lab-1.0001, which `dctrl dues show MEMBER` lists",
        ));
    }
    let member = clubs::ask_membership(context, dctrl_documents::invoice::request(id)).await?;
    let paper = dctrl_documents::invoice::download(context, &member, id, is_receipt).await?;
    let (name, bytes) = paper.map_err(|why| Failure::not_found("dues.invoice", why))?;
    let details = member.view.and_then(|it| it.details).unwrap_or_default();
    if let Some(warning) = dctrl_documents::unprintable(&(details.name + &details.address)) {
        eprintln!("note: {}", printable(&warning));
    }
    clubs::save(context, to, &name, &bytes)
}

async fn pay(
    context: &mut Context,
    sats: Option<Sats>,
    back: bool,
    submit: &SubmitArgs,
) -> Result<(), Failure> {
    let view = clubs::membership(context, &clubs::id_or_own(context, None).await?, false)
        .await?
        .view
        .unwrap_or_default();
    let all = if back {
        view.credit_sats
    } else {
        view.payable().map(DuesInvoice::open_sats).sum()
    };
    match sats.unwrap_or(all) {
        Sats::ZERO => Err(Failure::not_found(
            "dues.settled",
            if back {
                "Nothing is paid in advance."
            } else {
                "Nothing is open."
            },
        )),
        sats => submit_and_show(context, submit, &DuesPay { sats, back }).await,
    }
}

fn one(reply: &MembershipReply) -> String {
    let (view, club) = (
        reply.view.clone().unwrap_or_default(),
        reply.club.clone().unwrap_or_default(),
    );
    let Some(it) = &view.membership else {
        return "in no club\n".to_owned();
    };
    let mut head = Table::new(&[
        "member",
        &printable(&format!("{} at {}", it.member_id, it.site_id)),
    ]);
    let advance = [
        (view.credit_sats.0, money::sats(view.credit_sats)),
        (it.credit_amount, dues::amount(&club, it.credit_amount)),
    ];
    let rows = [
        (
            "standing",
            format!("{}. {} {}", dues::status(it).word, it.cause, it.paused),
        ),
        ("terms", dues::terms(&Names::default(), &club, it)),
        ("joined", it.joined_on.clone()),
        ("last day", it.last_on.clone()),
        ("reference", it.reference()),
    ];
    let advance = advance
        .into_iter()
        .filter(|(units, _)| *units > 0)
        .map(|(_, text)| ("in advance", text));
    for (name, text) in rows
        .into_iter()
        .chain(advance)
        .filter(|(_, text)| !text.is_empty())
    {
        head.row([name.to_owned(), text]);
    }
    let mut table = Table::new(&["INVOICE", "FOR", ">AMOUNT", "PAY BY", "STATE", "LAST STEP"]);
    for invoice in reply.upcoming.iter().chain(&reply.invoices) {
        let state = dues::state(invoice);
        table.row([
            invoice.id.clone(),
            dues::period(invoice),
            dues::billed(invoice),
            or_dash(&invoice.pay_by).to_owned(),
            state.word,
            state.sentence,
        ]);
    }
    let ways = view.payable().last().and_then(|newest| {
        templates::invoice_values(&club, &view, newest, false).remove("how_to_pay")
    });
    let ways: String = ways
        .iter()
        .flat_map(|text| text.lines())
        .map(|line| printable(line) + "\n")
        .collect();
    format!("{head}\n{table}\n{ways}")
}

fn list(club: &Club, all: &[MembershipView]) -> String {
    let mut table = Table::new(&["MEMBER", "STANDING", ">OPEN", "PAY BY", "TERMS"]);
    for view in all.iter().filter(|view| !view.is_blank()) {
        let one = view.membership.clone().unwrap_or_default();
        table.row([
            one.member_id.to_string(),
            dues::status(&one).word,
            dues::amount(club, view.open.iter().map(DuesInvoice::open_amount).sum()),
            view.open
                .first()
                .map_or("-", |first| &first.pay_by)
                .to_owned(),
            dues::terms(&Names::default(), club, &one),
        ]);
    }
    table.to_string()
}
