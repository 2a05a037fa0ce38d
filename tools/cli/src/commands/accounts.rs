//! `dctrl balances`: balances in a site's own currency.

use clap::{Args, Subcommand};
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{
    AccountConvert, AccountCorrect, AccountDeposit, AccountLimit, AccountList, AccountOpen,
    AccountPayDues, AccountPayShare, AccountTerms, AccountTermsSet, ListAccountsRequest, MemberId,
    Sats, SiteId,
};
use dctrl_ui::{
    features::account,
    format::{date, money},
    parse,
    table::Table,
};

use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// Amounts are written in the site's currency, such as 20 or 1.50.
#[derive(Debug, Subcommand)]
pub enum AccountsCommand {
    /// Switch on balances at a site, or change their limits
    Set(SetArgs),
    /// List the balances at a site
    List {
        /// The site
        site: SiteId,
    },
    /// Show one member's statement
    Statement {
        /// The site
        site: SiteId,
        /// The member
        member: MemberId,
    },
    /// Record money that a member paid in, or that was paid out to them
    Deposit {
        /// Whose, and how much.
        #[command(flatten)]
        booking: Booking,
        /// The payment was a bank transfer, not cash
        #[arg(long)]
        bank: bool,
        /// The money was paid out to the member
        #[arg(long)]
        paid_out: bool,
    },
    /// Correct a balance, with a reason that the member sees
    Correct {
        /// Whose, and how much.
        #[command(flatten)]
        booking: Booking,
        /// Subtract the amount
        #[arg(long)]
        subtract: bool,
        /// The reason for the correction
        #[arg(long, value_name = "TEXT")]
        reason: String,
    },
    /// Carry a balance over from earlier records
    Open {
        /// Whose, and how much.
        #[command(flatten)]
        booking: Booking,
        /// The member owes the amount
        #[arg(long)]
        owes: bool,
    },
    /// Set one member's credit limit. The amount `usual` restores the site's limit
    Limit(Booking),
    /// Pay a member's dues from their balance
    PayDues(Booking),
    /// Record that the site has paid somebody their share of its sales
    PayShare {
        /// Whose, and how much.
        #[command(flatten)]
        booking: Booking,
        /// The payment was a bank transfer, not cash
        #[arg(long)]
        bank: bool,
    },
    /// Top up your own balance with bitcoin from your tab
    Convert(ConvertArgs),
    /// Buy one unit at a vending machine from your own balance
    Buy(BuyArgs),
}

/// An amount for one member's account.
#[derive(Args, Clone, Debug)]
pub struct Booking {
    /// The site
    site: SiteId,
    /// The member
    member: MemberId,
    /// The amount, in the site's currency
    amount: String,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Options of `dctrl balances set`. What is left out stays as it is.
#[derive(Args, Clone, Debug)]
pub struct SetArgs {
    /// The site
    site: SiteId,
    /// The currency, such as EUR. Required the first time
    #[arg(long, value_name = "CODE")]
    currency: Option<String>,
    /// How far a balance may go below zero
    #[arg(long, value_name = "AMOUNT")]
    credit_limit: Option<String>,
    /// Members get an email when their balance falls below this
    #[arg(long, value_name = "AMOUNT")]
    low_balance: Option<String>,
    /// The most that a member can spend in a day, or `none` for no limit [default: 100]
    #[arg(long, value_name = "AMOUNT")]
    day_limit: Option<String>,
    /// The daily limit for members who have signed in without full rights [default: 50]
    #[arg(long, value_name = "AMOUNT")]
    everyday_limit: Option<String>,
    /// What each fob can spend at each machine while the network is down, at the site's risk
    #[arg(long, value_name = "AMOUNT")]
    offline_allowance: Option<String>,
    /// How long machines keep selling while offline [default: 72]
    #[arg(long, value_name = "HOURS")]
    offline_hours: Option<u32>,
    /// Take dues from the balance on their due date
    #[arg(long, value_name = "true|false")]
    pays_dues: Option<bool>,
    /// Let members record their own cash payments
    #[arg(long, value_name = "true|false")]
    self_service: Option<bool>,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// All pages of a site's accounts, or of one statement.
pub(crate) async fn all(
    context: &Context,
    site_id: &SiteId,
    member_id: &MemberId,
) -> Result<AccountList, Failure> {
    let mut request = ListAccountsRequest {
        site_id: site_id.clone(),
        member_id: member_id.clone(),
        ..ListAccountsRequest::default()
    };
    let mut all: Option<AccountList> = None;
    loop {
        let page = context
            .nodes
            .query(async |mut client| client.list_accounts(request.clone()).await)
            .await?
            .reply;
        request.after.clone_from(&page.next);
        let list = match all.take() {
            None => page,
            Some(mut list) => {
                list.accounts
                    .extend(page.accounts.into_iter().filter(|_| member_id.is_empty()));
                list.entries.extend(page.entries);
                list
            }
        };
        if request.after.is_empty() {
            return Ok(AccountList {
                next: String::new(),
                ..list
            });
        }
        all = Some(list);
    }
}

fn no_accounts(site_id: &SiteId) -> Failure {
    Failure::usage(
        "account.terms",
        format!(
            "{site_id} keeps no balances: switch them on with `dctrl balances set {site_id} --currency EUR`"
        ),
    )
}

/// The terms that hold at a site, which everybody who knows the site can read.
async fn terms(context: &Context, site_id: &SiteId) -> Result<Option<AccountTerms>, Failure> {
    let own = super::records::all(context, &["account-terms"])
        .await?
        .into_iter()
        .find_map(|event| match event {
            dctrl_proto::v1::bus_body::Event::AccountTerms(terms) if terms.site_id == site_id => {
                Some(terms)
            }
            _ => None,
        });
    Ok(own)
}

fn amount(currency: &str, typed: &str) -> Result<u64, Failure> {
    parse::amount(currency, decimals(currency), typed)
        .map_err(|why| Failure::usage("account.amount", why))
}

async fn amount_at(context: &Context, site_id: &SiteId, typed: &str) -> Result<u64, Failure> {
    amount(
        &terms(context, site_id)
            .await?
            .ok_or_else(|| no_accounts(site_id))?
            .currency,
        typed,
    )
}

/// A top-up with bitcoin.
#[derive(Args, Clone, Debug)]
pub struct ConvertArgs {
    /// The site
    site: SiteId,
    /// The amount, in the site's currency
    amount: String,
    /// Refuse the top-up if it costs more sats than this
    #[arg(long, value_name = "SATS", value_parser = parse::sats)]
    most: Option<Sats>,
    /// How to submit it.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// A purchase at a vending machine.
#[derive(Args, Clone, Debug)]
pub struct BuyArgs {
    /// The member who signs, and whose balance pays
    member: MemberId,
    /// The machine
    #[arg(long, value_name = "ID")]
    machine: dctrl_proto::v1::MachineId,
    /// The slot
    #[arg(long)]
    slot: String,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

impl Booking {
    async fn submit<P: dctrl_proto::action::Payload>(
        self,
        context: &mut Context,
        action: impl FnOnce(SiteId, MemberId, u64) -> P,
    ) -> Result<(), Failure> {
        let amount = amount_at(context, &self.site, &self.amount).await?;
        submit_and_show(
            context,
            &self.submit,
            &action(self.site, self.member, amount),
        )
        .await
    }
}

/// Runs `dctrl balances …`.
///
/// # Errors
/// A refusal, or an amount that cannot be read.
pub async fn run(context: &mut Context, command: AccountsCommand) -> Result<(), Failure> {
    match command {
        AccountsCommand::Set(args) => set(context, args).await,
        AccountsCommand::List { site } => show(context, &site, &MemberId::NONE, balances).await,
        AccountsCommand::Statement { site, member } => {
            show(context, &site, &member, statement).await
        }
        AccountsCommand::Deposit {
            booking,
            bank: by_bank,
            paid_out,
        } => {
            let action = |site_id, member_id, amount| AccountDeposit {
                site_id,
                member_id,
                amount,
                by_bank,
                paid_out,
                transfer_id: String::new(),
            };
            booking.submit(context, action).await
        }
        AccountsCommand::Correct {
            booking,
            subtract,
            reason,
        } => {
            let action = |site_id, member_id, amount| AccountCorrect {
                site_id,
                member_id,
                amount,
                subtract,
                reason,
            };
            booking.submit(context, action).await
        }
        AccountsCommand::Open { booking, owes } => {
            let action = |site_id, member_id, amount| AccountOpen {
                site_id,
                member_id,
                amount,
                owes,
                ..Default::default()
            };
            booking.submit(context, action).await
        }
        AccountsCommand::Limit(booking) => limit(context, booking).await,
        AccountsCommand::PayDues(booking) => {
            let action = |_, member_id, amount| AccountPayDues { member_id, amount };
            booking.submit(context, action).await
        }
        AccountsCommand::PayShare {
            booking,
            bank: by_bank,
        } => {
            let action = |site_id, member_id, amount| AccountPayShare {
                site_id,
                member_id,
                amount,
                by_bank,
            };
            booking.submit(context, action).await
        }
        AccountsCommand::Convert(args) => convert(context, args).await,
        AccountsCommand::Buy(args) => buy(context, args).await,
    }
}

async fn convert(context: &mut Context, args: ConvertArgs) -> Result<(), Failure> {
    let action = AccountConvert {
        amount: amount_at(context, &args.site, &args.amount).await?,
        site_id: args.site,
        price_sats_max: args.most.unwrap_or_default(),
    };
    submit_and_show(context, &args.submit, &action).await
}

async fn buy(context: &mut Context, args: BuyArgs) -> Result<(), Failure> {
    let action = dctrl_proto::v1::VendQuote {
        machine_id: args.machine,
        slot: args.slot,
        member_id: args.member,
        from_account: true,
        ..Default::default()
    };
    submit_and_show(context, &args.submit, &action).await
}

async fn limit(
    context: &mut Context,
    Booking {
        site,
        member,
        amount,
        submit,
    }: Booking,
) -> Result<(), Failure> {
    let credit_limit = if amount == "usual" {
        None
    } else {
        Some(amount_at(context, &site, &amount).await?)
    };
    submit_and_show(
        context,
        &submit,
        &AccountLimit {
            site_id: site,
            member_id: member,
            credit_limit,
        },
    )
    .await
}

async fn set(context: &mut Context, args: SetArgs) -> Result<(), Failure> {
    let usual = AccountTerms {
        site_id: args.site.clone(),
        offline_hours: 72,
        ..AccountTerms::default()
    };
    let mut terms = terms(context, &args.site).await?.unwrap_or(usual);
    terms.currency = args
        .currency
        .map_or(terms.currency, |code| code.to_uppercase());
    if terms.currency.is_empty() {
        return Err(no_accounts(&args.site));
    }
    if let Some(typed) = &args.day_limit {
        terms.no_day_limit = typed == "none";
    }
    let day_limit = args.day_limit.filter(|_| !terms.no_day_limit);
    for (field, typed) in [
        (&mut terms.credit_limit, args.credit_limit),
        (&mut terms.low_balance, args.low_balance),
        (&mut terms.day_limit, day_limit),
        (&mut terms.everyday_limit, args.everyday_limit),
        (&mut terms.offline_allowance, args.offline_allowance),
    ] {
        *field = typed.map_or(Ok(*field), |typed| amount(&terms.currency, &typed))?;
    }
    terms.offline_hours = args.offline_hours.unwrap_or(terms.offline_hours);
    terms.pays_dues = args.pays_dues.unwrap_or(terms.pays_dues);
    terms.self_service = args.self_service.unwrap_or(terms.self_service);
    submit_and_show(
        context,
        &args.submit,
        &AccountTermsSet { terms: Some(terms) },
    )
    .await
}

async fn show(
    context: &mut Context,
    site_id: &SiteId,
    member_id: &MemberId,
    table: fn(&AccountList) -> Table,
) -> Result<(), Failure> {
    let list = all(context, site_id, member_id).await?;
    if list.terms.is_empty() {
        return Err(no_accounts(site_id));
    }
    context.out.show(&list, |list| match table(list) {
        table if table.count() == 0 => "Nothing has been booked yet.\n".to_owned(),
        table => table.to_string(),
    })
}

fn balances(list: &AccountList) -> Table {
    let mut table = Table::new(&["member", ">balance", ">credit limit", ">shares owed"]);
    for it in &list.accounts {
        let amounts = [
            it.balance,
            it.limit(&list.terms[0]).cast_signed(),
            it.shares,
        ];
        table.cells(
            [it.member_id.to_string()]
                .into_iter()
                .chain(amounts.map(|units| money::amount(&it.currency, units))),
        );
    }
    table
}

fn statement(list: &AccountList) -> Table {
    let mut table = Table::new(&["time", "what", ">amount", ">balance", "reference"]);
    for entry in list.entries.iter().rev() {
        let [change, balance] =
            [entry.change(), entry.balance].map(|units| money::amount(&entry.currency, units));
        let reference = [entry.machine_id.as_str(), &entry.reference].join(" ");
        table.cells(
            [
                date::timestamp(account::time_ms(entry)),
                account::entry(entry, str::to_owned),
                change,
                balance,
                reference,
            ]
            .into_iter(),
        );
    }
    table
}
