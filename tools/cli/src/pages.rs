//! Lists that come page by page.

use clap::Args;
use dctrl_proto::v1::{ListRequest, MachineId};

/// Which page of a list to show.
#[derive(Args, Clone, Debug)]
pub struct PageArgs {
    /// The maximum number of rows per page
    #[arg(long, default_value = "100", value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub limit: u32,
    /// Start after this cursor, which was printed with the previous page
    #[arg(
        long,
        value_name = "CURSOR",
        default_value = "",
        hide_default_value = true
    )]
    pub after: String,
    /// Show only the rows for this machine
    #[arg(long, value_name = "ID", default_value = "", hide_default_value = true)]
    pub machine: MachineId,
}

impl PageArgs {
    /// The request for this page.
    #[must_use]
    pub fn request(&self) -> ListRequest {
        ListRequest {
            limit: self.limit,
            after: self.after.clone(),
            machine_id: self.machine.clone(),
        }
    }
}

/// The hint that is printed under every page but the last.
#[must_use]
pub fn more(next: &str) -> String {
    if next.is_empty() {
        String::new()
    } else {
        format!("more with --after {next}\n")
    }
}
