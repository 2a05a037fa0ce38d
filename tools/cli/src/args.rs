//! The table of commands. The parser, the help and the completions are derived from it.

use std::path::PathBuf;

use clap::{Parser, Subcommand};
use clap_complete::Shell;

use crate::routine::AddRoutines;
use crate::{
    commands::{
        action::ActionArgs,
        actions::ActionsArgs,
        addons::AddonsCommand,
        api_keys::ApiKeysCommand,
        audit::AuditArgs,
        authproxy::AuthproxyCommand,
        balance::BalanceArgs,
        block::BlockArgs,
        chain::ChainCommand,
        claim::ClaimCommand,
        club::ClubCommand,
        contracts::ContractsCommand,
        credentials::CredentialsCommand,
        dag::DagCommand,
        db::{DbCommand, LogCommand},
        debts::DebtsCommand,
        decisions::DecisionsCommand,
        doors::DoorsCommand,
        dues::DuesCommand,
        email::MailCommand,
        equipment::EquipmentCommand,
        events::EventsArgs,
        export::ExportCommand,
        federation::FederationCommand,
        files::FilesCommand,
        fobs::FobsCommand,
        inbox::InboxArgs,
        invitations::InvitationsCommand,
        key::KeyCommand,
        lightning::LightningCommand,
        lists::ListsCommand,
        logs::LogsArgs,
        machines::MachinesCommand,
        members::MembersCommand,
        messages::MessagesCommand,
        nodes::NodesCommand,
        offers::OffersCommand,
        partners::PartnersCommand,
        payments::PaymentsCommand,
        payout::PayoutCommand,
        presence::PresentCommand,
        prices::PricesCommand,
        products::ProductsCommand,
        programs::ProgramsCommand,
        prove::ProveArgs,
        records::RecordsArgs,
        releases::ReleasesCommand,
        report::ReportArgs,
        search::SearchArgs,
        side_chains::ChainsCommand,
        sites::SitesCommand,
        slots::SlotsCommand,
        stock::StockCommand,
        submit::AnyArgs,
        tab::TabCommand,
        tasks::TasksCommand,
        vend::VendCommand,
        vends::VendsCommand,
        visits::VisitsCommand,
        wallet::WalletCommand,
        webhooks::WebhooksCommand,
    },
    failure::EXIT_CODES,
    help::GroupCommands,
    options::Global,
    testnet::TestnetCommand,
};

/// Manage the vending machines, doors, dues and money of a DCTRL federation.
#[derive(Debug, Parser)]
#[command(name = "dctrl", version, after_help = EXIT_CODES, max_term_width = 100)]
#[command(add_routines(), group_commands())]
pub struct Cli {
    /// Options of every command.
    #[command(flatten)]
    pub global: Global,
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
}

/// The commands, in the order of their groups in `help.rs`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show whether a node and the federation are working
    Status,
    /// List what needs your attention, and the commands to use
    Doctor,
    /// Show what is new for you, a site or a machine
    Inbox(InboxArgs),
    /// Search everything that you are allowed to see
    Search(SearchArgs),
    /// Add, import and list members, and set their roles
    #[command(subcommand)]
    Members(MembersCommand),
    /// Create sites, and give people roles there
    #[command(subcommand)]
    Sites(SitesCommand),
    /// Accept or decline what needs your consent, such as a role
    #[command(subcommand)]
    Offers(OffersCommand),
    /// Review what a dismissed person or a lost device has left behind
    #[command(subcommand)]
    Credentials(CredentialsCommand),
    /// Create and accept links for joining
    #[command(subcommand)]
    Invitations(InvitationsCommand),
    /// Create your key, and add or revoke devices
    #[command(subcommand)]
    Key(KeyCommand),
    /// Show, top up and transfer members' bitcoin tabs
    #[command(subcommand)]
    Tab(TabCommand),
    /// Get back a guest's money with a claim code
    #[command(subcommand)]
    Claim(ClaimCommand),
    /// List incoming bitcoin payments
    #[command(subcommand)]
    Payments(PaymentsCommand),
    /// Top up by Lightning, manage channels and settle debts
    #[command(subcommand)]
    Lightning(LightningCommand),
    /// Propose, review and sign payments from the shared wallet
    #[command(subcommand)]
    Payout(PayoutCommand),
    /// Set up the shared wallet, or export it to a wallet app
    #[command(subcommand)]
    Wallet(WalletCommand),
    /// Show every account in the federation's bitcoin books
    TrialBalance(BalanceArgs),
    /// Show and pay what operators owe, and show the wallet's cover
    #[command(subcommand)]
    Debts(DebtsCommand),
    /// Export the books as CSV or JSON
    #[command(subcommand)]
    Export(ExportCommand),
    /// Buy something, or follow or resolve one sale
    #[command(subcommand)]
    Sale(VendCommand),
    /// List sales
    #[command(subcommand)]
    Sales(VendsCommand),
    /// Add and change products and their list prices
    #[command(subcommand)]
    Products(ProductsCommand),
    /// Set a site's own prices, by date or for members
    #[command(subcommand)]
    Prices(PricesCommand),
    /// Register machines and see what is in them
    #[command(subcommand)]
    Machines(MachinesCommand),
    /// Choose what each slot of a machine sells, and refill it
    #[command(subcommand)]
    Slots(SlotsCommand),
    /// Plan restocking trips, and count goods and cash
    #[command(subcommand)]
    Stock(StockCommand),
    /// Set up a club and its membership plans
    #[command(subcommand)]
    Club(ClubCommand),
    /// Show and pay dues, and import bank statements
    #[command(subcommand)]
    Dues(DuesCommand),
    /// Email members, edit templates and handle bounces
    #[command(subcommand)]
    Email(MailCommand),
    /// Propose, sign and end contracts
    #[command(subcommand)]
    Contracts(ContractsCommand),
    /// Choose who can open a door, and see who came in
    #[command(subcommand)]
    Doors(DoorsCommand),
    /// Keep members' balances in a site's own currency
    #[command(subcommand)]
    Balances(crate::commands::accounts::AccountsCommand),
    /// Hand out and block key fobs, and set spending limits
    #[command(subcommand)]
    Fobs(FobsCommand),
    /// Report on income, members, unpaid dues, stock and more
    Report(ReportArgs),
    /// Create shared task lists, and budgets for rewards
    #[command(subcommand)]
    Lists(ListsCommand),
    /// Add, claim and confirm tasks such as chores and pledges
    #[command(subcommand)]
    Tasks(TasksCommand),
    /// Lend and reserve equipment, or send it to another site
    #[command(subcommand)]
    Equipment(EquipmentCommand),
    /// Read and write messages to the members of a site
    #[command(subcommand)]
    Messages(MessagesCommand),
    /// Show who at a site is online
    #[command(subcommand)]
    Present(PresentCommand),
    /// Upload and download a site's files and pictures
    #[command(subcommand)]
    Files(FilesCommand),
    /// Run a site's own services in containers or micro-VMs
    #[command(subcommand)]
    Addons(AddonsCommand),
    /// Publish or roll back versions of an add-on
    #[command(subcommand)]
    Releases(ReleasesCommand),
    /// Run your own scripts for prices, promotions and alerts
    #[command(subcommand)]
    Scripts(ProgramsCommand),
    /// Send a site's events to a URL
    #[command(subcommand)]
    Webhooks(WebhooksCommand),
    /// Let your own programs read and follow a site
    #[command(subcommand)]
    ApiKeys(ApiKeysCommand),
    /// Start a new federation, and check its nodes
    #[command(subcommand)]
    Federation(FederationCommand),
    /// List, add and remove nodes
    #[command(subcommand)]
    Nodes(NodesCommand),
    /// Propose and approve changes together, or pause sales
    #[command(subcommand)]
    Decisions(DecisionsCommand),
    /// Make contracts with other federations, and settle up
    #[command(subcommand)]
    Partners(PartnersCommand),
    /// Use your membership as a guest at another federation
    #[command(subcommand)]
    Visits(VisitsCommand),
    /// Manage side chains, which store readings from machines
    #[command(subcommand)]
    SideChains(ChainsCommand),
    /// Check the log, books and coins without trusting a node
    Audit(AuditArgs),
    /// Get signed proof that a record exists, or does not
    Prove(ProveArgs),
    /// Find out what happened to an action that was submitted
    Action(ActionArgs),
    /// Show one block and who signed it
    Block(BlockArgs),
    /// Show events, checking the signatures of each
    Events(EventsArgs),
    /// List the current records of a topic, as one node has them
    Records(RecordsArgs),
    /// Explain and draw how the nodes reached consensus
    #[command(subcommand)]
    Dag(DagCommand),
    /// Search the nodes' logs, or trace one action through them
    Logs(LogsArgs),
    /// Work with the event log of a node on this computer
    #[command(subcommand)]
    Log(LogCommand),
    /// Work with the database of a stopped node on this computer
    #[command(subcommand)]
    Db(DbCommand),
    /// List every action that can be signed, with its fields
    Actions(ActionsArgs),
    /// Sign and submit any action, given as JSON
    Submit(AnyArgs),
    /// Sign and check requests on behalf of another program
    #[command(subcommand)]
    Authproxy(AuthproxyCommand),
    /// Create a test federation on this computer
    #[command(subcommand)]
    Testnet(TestnetCommand),
    /// Control the simulated bitcoin network of a test federation
    Chain(ChainCommand),
    /// Print tab completions for your shell
    Completions {
        /// The shell
        shell: Shell,
    },
    /// Write man pages and completions to a folder
    Manual {
        /// The folder, such as ~/.local/share
        share: PathBuf,
    },
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_table_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn global_options_stand_before_or_after_the_command() {
        for line in [
            ["dctrl", "--node", "http://a", "status", "--json"],
            ["dctrl", "status", "--json", "--node", "http://a"],
        ] {
            let cli = Cli::try_parse_from(line).unwrap();
            assert_eq!(cli.global.node, ["http://a"]);
            assert!(cli.global.json);
        }
    }
}
