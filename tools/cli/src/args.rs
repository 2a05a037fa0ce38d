//! The command line as one table: parser, help and completions come from it.

use std::path::PathBuf;

use clap::{Parser, Subcommand};
use clap_complete::Shell;

use crate::{
    commands::{
        action::ActionArgs,
        actions::ActionsArgs,
        addons::AddonsCommand,
        assets::AssetsCommand,
        audit::AuditArgs,
        authproxy::AuthproxyCommand,
        balance::BalanceArgs,
        block::BlockArgs,
        chain::ChainCommand,
        chains::ChainsCommand,
        claim::ClaimCommand,
        club::ClubCommand,
        contracts::ContractsCommand,
        dag::DagCommand,
        db::{DbCommand, LogCommand},
        decisions::DecisionsCommand,
        doors::DoorsCommand,
        dues::DuesCommand,
        events::EventsArgs,
        export::ExportCommand,
        facts::FactsArgs,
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
        mail::MailCommand,
        members::MembersCommand,
        messages::MessagesCommand,
        nodes::NodesCommand,
        partners::PartnersCommand,
        payments::PaymentsCommand,
        payout::PayoutCommand,
        present::PresentCommand,
        prices::PricesCommand,
        products::ProductsCommand,
        programs::ProgramsCommand,
        promises::PromisesCommand,
        prove::ProveArgs,
        releases::ReleasesCommand,
        report::ReportArgs,
        search::SearchArgs,
        sites::SitesCommand,
        slots::SlotsCommand,
        stock::StockCommand,
        submit::AnyArgs,
        tab::TabCommand,
        vend::VendCommand,
        vends::VendsCommand,
        visits::VisitsCommand,
        wallet::WalletCommand,
        webhooks::WebhooksCommand,
    },
    failure::EXIT_CODES,
    options::Global,
    testnet::TestnetCommand,
};

/// The command line of a DCTRL federation: ask nodes, sign actions, verify answers.
#[derive(Debug, Parser)]
#[command(name = "dctrl", version, after_help = EXIT_CODES, max_term_width = 100)]
pub struct Cli {
    /// Options of every command.
    #[command(flatten)]
    pub global: Global,
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
}

/// What to do.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// How a node and the federation are
    Status,
    /// What needs you now, and with which command
    Doctor,
    /// Members: their roles, and the records of clubs
    #[command(subcommand)]
    Members(MembersCommand),
    /// A site whose members pay dues: its plans and rules
    #[command(subcommand)]
    Club(ClubCommand),
    /// Invoices, and what pays them
    #[command(subcommand)]
    Dues(DuesCommand),
    /// Mail to members: news, templates, bounces
    #[command(subcommand)]
    Mail(MailCommand),
    /// Income, members, balances, aging, groups, stock, cash, chores, settlement
    Report(ReportArgs),
    /// Membership, hosting and shares: propose, sign, give notice, verify
    #[command(subcommand)]
    Contracts(ContractsCommand),
    /// Shared lists of promises, and the budgets for their rewards
    #[command(subcommand)]
    Lists(ListsCommand),
    /// Chores, pledges and settlements: add, claim, confirm
    #[command(subcommand)]
    Promises(PromisesCommand),
    /// Keys and tools: lend, reserve, send to another site
    #[command(subcommand)]
    Assets(AssetsCommand),
    /// What the members of a site write to each other
    #[command(subcommand)]
    Messages(MessagesCommand),
    /// What has come for you, a site or a machine since you looked last
    Inbox(InboxArgs),
    /// Who of a site is connected
    #[command(subcommand)]
    Present(PresentCommand),
    /// Have what happens at a site sent to a URL
    #[command(subcommand)]
    Webhooks(WebhooksCommand),
    /// Prices, promotions and alerts of your own, in WebAssembly
    #[command(subcommand)]
    Programs(ProgramsCommand),
    /// Containers and micro-VMs that nodes run for sites
    #[command(subcommand)]
    Addons(AddonsCommand),
    /// Versions of add-ons: publish in stages, take back
    #[command(subcommand)]
    Releases(ReleasesCommand),
    /// The files and pictures of sites
    #[command(subcommand)]
    Files(FilesCommand),
    /// What the nodes have logged, and the way of one action
    Logs(LogsArgs),
    /// Find words in all that you may see
    Search(SearchArgs),
    /// Sites, and who has which role there
    #[command(subcommand)]
    Sites(SitesCommand),
    /// Links by which people join
    #[command(subcommand)]
    Invitations(InvitationsCommand),
    /// Found a federation with other operators; see which nodes have failed their errands
    #[command(subcommand)]
    Federation(FederationCommand),
    /// Contracts with other federations, and what is owed between them
    #[command(subcommand)]
    Partners(PartnersCommand),
    /// Be a guest of another federation
    #[command(subcommand)]
    Visits(VisitsCommand),
    /// Further chains, for the readings of a site's machines
    #[command(subcommand)]
    Chains(ChainsCommand),
    /// Who the nodes are, and how that changes
    #[command(subcommand)]
    Nodes(NodesCommand),
    /// What operators decide together: rules, roles, keys, and pauses
    #[command(subcommand)]
    Decisions(DecisionsCommand),
    /// The catalogue
    #[command(subcommand)]
    Products(ProductsCommand),
    /// A site's own prices, by day and for members
    #[command(subcommand)]
    Prices(PricesCommand),
    /// Machines and what they hold
    #[command(subcommand)]
    Machines(MachinesCommand),
    /// The slots of machines
    #[command(subcommand)]
    Slots(SlotsCommand),
    /// Restocking: pick lists, routes, counts of goods and cash
    #[command(subcommand)]
    Stock(StockCommand),
    /// Doors: who may enter, and who came
    #[command(subcommand)]
    Doors(DoorsCommand),
    /// Fobs: give out, allow to spend, block
    #[command(subcommand)]
    Fobs(FobsCommand),
    /// Buy, watch or decide one vend
    #[command(subcommand)]
    Vend(VendCommand),
    /// All vends
    #[command(subcommand)]
    Vends(VendsCommand),
    /// Payments seen by the federation
    #[command(subcommand)]
    Payments(PaymentsCommand),
    /// Money that leaves the wallet: propose, check, sign
    #[command(subcommand)]
    Payout(PayoutCommand),
    /// The wallet for other programs, and how copayers put one together
    #[command(subcommand)]
    Wallet(WalletCommand),
    /// Members' balances: top up, transfer, cash, limits
    #[command(subcommand)]
    Tab(TabCommand),
    /// What a guest's vend left over
    #[command(subcommand)]
    Claim(ClaimCommand),
    /// The books for other programs, as CSV or JSON
    #[command(subcommand)]
    Export(ExportCommand),
    /// Certified events, each verified against the genesis
    Events(EventsArgs),
    /// Every record there is, by topic, by the word of one node
    Facts(FactsArgs),
    /// One record, or that there is none, as a quorum has signed it
    Prove(ProveArgs),
    /// Check the log, the books, a tab and the coins, believing no node
    Audit(AuditArgs),
    /// The books: accounts and their sum, which is 0
    Balance(BalanceArgs),
    /// One block and who signed it
    Block(BlockArgs),
    /// What became of an action that was handed in, checked
    Action(ActionArgs),
    /// What consensus decides about a graph of events, and pictures of it
    #[command(subcommand)]
    Dag(DagCommand),
    /// Payments by Lightning: your node's channels, and who owes what
    #[command(subcommand)]
    Lightning(LightningCommand),
    /// The data of a stopped node on this machine
    #[command(subcommand)]
    Db(DbCommand),
    /// The event log of a node on this machine
    #[command(subcommand)]
    Log(LogCommand),
    /// Play with the simulated chain
    Chain(ChainCommand),
    /// The actions that can be signed, and what they carry
    Actions(ActionsArgs),
    /// Sign any action, with its payload as JSON
    Submit(AnyArgs),
    /// Keys of operators, members and agents, and what else a member signs with
    #[command(subcommand)]
    Key(KeyCommand),
    /// Sign and check for a program that knows nothing of DCTRL
    #[command(subcommand)]
    Authproxy(AuthproxyCommand),
    /// A federation on this machine, to try and to test
    #[command(subcommand)]
    Testnet(TestnetCommand),
    /// Completions for a shell, on standard output
    Completions {
        /// The shell
        shell: Shell,
    },
    /// Man pages and completions below a folder, such as ~/.local/share
    Manual {
        /// The folder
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
