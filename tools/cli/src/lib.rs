//! The command line of operators, copayers and members.
//!
//! Every query asks the configured nodes in order until one answers, and names that node. A claim
//! of finality is checked against the genesis file's roster. Results go to standard output, as text
//! or as one JSON object per line; everything else goes to standard error.
//!
//! Amounts are in satoshi, and times are ISO 8601 in UTC. The command line keeps no state. It
//! leaves all decisions to the nodes, except for validating a new genesis.

// First, so that its macros apply to all other modules.
#[macro_use]
pub mod console;

#[macro_use]
extern crate dctrl_ui;

pub mod args;
pub mod claim;
mod clubs;
pub mod commands;
pub mod config;
pub mod context;
mod curve;
pub mod entry;
pub mod failure;
pub mod follow;
mod help;
mod history;
pub mod local;
pub mod nodes;
pub mod options;
pub mod output;
pub mod pages;
mod prove;
pub mod quote;
mod rosters;
mod routine;
mod sheets;
pub mod submit;
pub mod testnet;
mod texts;
pub mod top_up;
pub mod verify;

use args::{Cli, Command};
use clap::CommandFactory;
use commands::{
    action, actions, authproxy, balance, block, chain, club, contracts, dag, db, decisions, doctor,
    doors, dues, email, equipment, events, export, federation, fobs, inbox, invitations, key,
    lightning, lists, machines, members, messages, payments, payout, presence, prices, products,
    records, report, search, sites, slots, status, stock, tab, tasks, vend, vends, wallet,
    webhooks,
};
use context::Context;
use failure::Failure;
use output::Output;

/// Runs one command line.
///
/// # Errors
/// If the command fails.
pub async fn run(cli: Cli) -> Result<(), Failure> {
    let global = cli.global;
    let asked = match cli.command {
        Command::Actions(args) => {
            return actions::run(&mut Output::stdout(global.json), &args);
        }
        Command::Key(command) => return key::run(&global, command).await,
        Command::Testnet(command) => {
            return testnet::run(&mut Output::stdout(global.json), &command);
        }
        Command::Chain(command) => return chain::run(&global, command).await,
        Command::Contracts(command) => return contracts::run(&global, command).await,
        Command::Scripts(command) => return commands::programs::run(&global, command).await,
        Command::Dag(command) => return dag::run(&global, command).await,
        Command::Db(command) => return db::run(&command, global.json),
        Command::Lightning(command) => return lightning::run(&global, command).await,
        Command::Log(command) => return db::log(&command),
        Command::Wallet(command) => return wallet::run(&global, command).await,
        Command::Federation(command) => return federation::run(&global, command).await,
        Command::Completions { shell } => return completions(shell),
        Command::Manual { share } => {
            return Ok(dctrl_host::process::write_manual(Cli::command(), &share)?);
        }
        asked => asked,
    };
    ask(&mut Context::new(&global)?, asked).await
}

/// Runs a command that needs nodes.
#[expect(clippy::too_many_lines, reason = "it has one line for each command")]
async fn ask(context: &mut Context, asked: Command) -> Result<(), Failure> {
    match asked {
        Command::Status => status::run(context).await,
        Command::Doctor => doctor::run(context).await,
        Command::Members(command) => members::run(context, command).await,
        Command::Club(command) => club::run(context, command).await,
        Command::Dues(command) => dues::run(context, command).await,
        Command::Email(command) => email::run(context, command).await,
        Command::Report(args) => report::run(context, args).await,
        Command::Lists(command) => lists::run(context, command).await,
        Command::Tasks(command) => tasks::run(context, command).await,
        Command::Equipment(command) => equipment::run(context, command).await,
        Command::Messages(command) => messages::run(context, command).await,
        Command::Inbox(args) => inbox::run(context, args).await,
        Command::Present(command) => presence::run(context, command).await,
        Command::Webhooks(command) => webhooks::run(context, command).await,
        Command::ApiKeys(it) => commands::api_keys::run(context, it).await,
        Command::Addons(it) => commands::addons::run(context, it).await,
        Command::Releases(it) => commands::releases::run(context, it).await,
        Command::Files(it) => commands::files::run(context, it).await,
        Command::Partners(it) => commands::partners::run(context, it).await,
        Command::Visits(it) => commands::visits::run(context, it).await,
        Command::SideChains(it) => commands::side_chains::run(context, it).await,
        Command::Prove(it) => commands::prove::run(context, it).await,
        Command::Audit(it) => commands::audit::run(context, it).await,
        Command::Logs(it) => commands::logs::run(context, it).await,
        Command::Prices(command) => prices::run(context, command).await,
        Command::Search(args) => search::run(context, args).await,
        Command::Sites(command) => sites::run(context, command).await,
        Command::Invitations(command) => invitations::run(context, command).await,
        Command::Authproxy(command) => authproxy::run(context, command).await,
        Command::Nodes(command) => commands::nodes::run(context, command).await,
        Command::Decisions(command) => decisions::run(context, command).await,
        Command::Products(command) => products::run(context, command).await,
        Command::Machines(command) => machines::run(context, command).await,
        Command::Slots(command) => slots::run(context, command).await,
        Command::Stock(command) => stock::run(context, command).await,
        Command::Doors(command) => doors::run(context, command).await,
        Command::Balances(it) => commands::accounts::run(context, it).await,
        Command::Fobs(command) => fobs::run(context, command).await,
        Command::Sale(command) => vend::run(context, command).await,
        Command::Sales(command) => vends::run(context, command).await,
        Command::Payments(command) => payments::run(context, command).await,
        Command::Payout(command) => payout::run(context, command).await,
        Command::Tab(command) => tab::run(context, command).await,
        Command::Claim(command) => commands::claim::run(context, command).await,
        Command::Export(command) => export::run(context, command).await,
        Command::Events(args) => events::run(context, args).await,
        Command::Records(args) => records::run(context, args).await,
        Command::TrialBalance(args) => balance::run(context, args).await,
        Command::Debts(command) => commands::debts::run(context, command).await,
        Command::Credentials(command) => commands::credentials::run(context, command).await,
        Command::Offers(command) => commands::offers::run(context, command).await,
        Command::Block(args) => block::run(context, args).await,
        Command::Action(args) => action::run(context, args).await,
        Command::Submit(args) => commands::submit::run(context, args).await,
        Command::Actions(_)
        | Command::Key(_)
        | Command::Testnet(_)
        | Command::Chain(_)
        | Command::Contracts(_)
        | Command::Scripts(_)
        | Command::Dag(_)
        | Command::Db(_)
        | Command::Lightning(_)
        | Command::Log(_)
        | Command::Wallet(_)
        | Command::Federation(_)
        | Command::Completions { .. }
        | Command::Manual { .. } => Ok(()),
    }
}

/// Written through a buffer, because the generator panics on a closed pipe.
fn completions(shell: clap_complete::Shell) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "dctrl", &mut script);
    std::io::Write::write_all(&mut console::Stdout, &script)?;
    Ok(())
}
