//! The command line of `dctrl-sim`.

use std::path::PathBuf;

use clap::{Parser, ValueEnum};
use dctrl_consensus::{OrderRule, Profile};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_sim::Rules;
use dctrl_sim::grid::DEPTH_MAX;

/// Simulate federations under faults, one per seed and number of nodes.
#[derive(Debug, Parser)]
#[command(version)]
pub(crate) struct Arguments {
    /// What is simulated: the core alone under a toy application and liars, or on home connections, or
    /// the whole system, or payouts, dues, the devices of one list, programs, partners or insiders.
    #[arg(long, value_enum, default_value_t = WorldName::Core)]
    pub(crate) world: WorldName,
    /// In the whole system, how much is sold in each run.
    #[arg(long, value_enum, default_value_t = SizeName::Usual, conflicts_with = "sweep")]
    pub(crate) size: SizeName,
    /// Payouts of the world of payouts; each run of 50 has a seed of its own.
    #[arg(long, default_value_t = 1_000)]
    pub(crate) payouts: u64,
    /// Years of the world of dues, which has 500 members and the seed `--first`.
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=50))]
    pub(crate) years: u64,
    /// In the world of dues, the federation has no wallet, and everybody pays at the bank.
    #[arg(long)]
    pub(crate) no_bitcoin: bool,
    /// The protocol version that the world of insiders begins with. Half of the older one's runs upgrade.
    #[arg(long, default_value_t = NEWEST, value_parser = clap::value_parser!(u32).range(i64::from(OLDEST)..=i64::from(NEWEST)))]
    pub(crate) protocol_version: u32,
    /// In the whole system, a kill at every named crash point for each seed.
    #[arg(long)]
    pub(crate) sweep: bool,
    /// In the whole system, or in that of payouts, plant an error for each check,
    /// and see that it is found.
    #[arg(long, conflicts_with = "sweep")]
    pub(crate) planted: bool,
    /// A reorganisation of each depth at each step of a payout and of a vend; of
    /// one of these with `--world payouts` or `--world full`.
    #[arg(long, conflicts_with_all = ["sweep", "planted", "twins", "seals", "latency"])]
    pub(crate) grid: bool,
    /// Of the grid, only these steps, separated by commas.
    #[arg(long, value_delimiter = ',', requires = "grid")]
    pub(crate) steps: Vec<String>,
    /// Of the grid, only these depths, separated by commas.
    #[arg(long, value_delimiter = ',', requires = "grid", value_parser = clap::value_parser!(u32).range(1..=i64::from(DEPTH_MAX)))]
    pub(crate) depths: Vec<u32>,
    /// Of the grid, only these forms, separated by commas.
    #[arg(long, value_enum, value_delimiter = ',', requires = "grid")]
    pub(crate) forms: Vec<FormName>,
    /// How many seeds to run for each number of nodes.
    #[arg(long, default_value_t = 100)]
    pub(crate) seeds: u64,
    /// The first seed.
    #[arg(long, default_value_t = 0)]
    pub(crate) first: u64,
    /// Numbers of nodes, separated by commas.
    #[arg(long, value_delimiter = ',', default_value = "4,7", value_parser = clap::value_parser!(u8).range(1..=16))]
    pub(crate) nodes: Vec<u8>,
    /// Rounds or layers; each seed decides where it is not given.
    #[arg(long, value_enum)]
    pub(crate) profile: Option<ProfileName>,
    /// The fair or the fast order; each seed decides where it is not given.
    #[arg(long, value_enum)]
    pub(crate) order: Option<OrderName>,
    /// The unanimity shortcut of the layered profile; each seed decides where
    /// it is not given.
    #[arg(long, value_enum, num_args = 0..=1, default_missing_value = "on")]
    pub(crate) shortcut: Option<Switch>,
    /// Threads; the result does not depend on it.
    #[arg(long)]
    pub(crate) threads: Option<usize>,
    /// Twins: one of four nodes runs twice, and the network is cut in all ways.
    #[arg(long, conflicts_with = "latency")]
    pub(crate) twins: bool,
    /// Rounds of the twins campaign.
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u32).range(1..=4))]
    pub(crate) rounds: u32,
    /// Groups into which the twins campaign cuts the network at most.
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u8).range(1..=5))]
    pub(crate) groups: u8,
    /// Every fault at every layer around a seal, for each seed.
    #[arg(long, conflicts_with_all = ["latency", "twins"])]
    pub(crate) seals: bool,
    /// Measure message delays from creation to execution, for links of several
    /// kinds, and how many actions a core simulates in a second.
    #[arg(long)]
    pub(crate) latency: bool,
    /// Where the graphs of failing runs are drawn; a folder of the system's
    /// temporary one where it is not given.
    #[arg(long)]
    pub(crate) pictures: Option<PathBuf>,
    /// Print one JSON object as the last line, and of the runs only those that
    /// failed.
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum WorldName {
    Core,
    Home,
    Full,
    Payouts,
    Dues,
    Devices,
    Programs,
    Partners,
    Insiders,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum SizeName {
    /// As much as at a usual site.
    Usual,
    /// Customers at every machine all the time.
    Busy,
}

/// What becomes of the transactions of blocks that are undone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum FormName {
    /// They come back in the new blocks.
    Back,
    /// They are lost.
    Lost,
    /// A coin of the payout is spent otherwise.
    Replaced,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum ProfileName {
    Classic,
    Layered,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum OrderName {
    Received,
    Direct,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Switch {
    On,
    Off,
}

impl Arguments {
    pub(crate) fn numbers_of_nodes(&self) -> Vec<usize> {
        self.nodes.iter().map(|nodes| usize::from(*nodes)).collect()
    }

    pub(crate) fn threads(&self) -> usize {
        let available = || std::thread::available_parallelism().map_or(1, usize::from);
        self.threads.unwrap_or_else(available)
    }

    pub(crate) fn rules(&self) -> Rules {
        Rules {
            profile: self.profile.map(|name| match name {
                ProfileName::Classic => Profile::Classic,
                ProfileName::Layered => Profile::Layered,
            }),
            order: self.order.map(|name| match name {
                OrderName::Received => OrderRule::Received,
                OrderName::Direct => OrderRule::Direct,
            }),
            shortcut: self.shortcut.map(|switch| switch == Switch::On),
        }
    }
}
