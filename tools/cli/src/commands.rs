//! The commands, a file for each.

pub mod accounts;
pub mod action;
pub mod actions;
pub mod addons;
pub mod api_keys;
pub mod audit;
pub mod authproxy;
pub mod balance;
pub mod block;
pub mod chain;
pub mod claim;
pub mod club;
pub mod contracts;
pub mod credentials;
pub mod dag;
pub mod db;
pub mod debts;
pub mod decisions;
pub mod doctor;
pub mod doors;
pub mod dues;
pub mod email;
pub mod equipment;
pub mod events;
pub mod export;
pub mod federation;
pub mod files;
pub mod fobs;
pub mod inbox;
pub mod invitations;
pub mod key;
pub mod lightning;
pub mod lists;
pub mod logs;
pub mod machines;
pub mod members;
pub mod messages;
pub mod nodes;
pub mod offers;
pub mod partners;
pub mod payments;
pub mod payout;
pub mod presence;
pub mod prices;
pub mod products;
pub mod programs;
pub mod prove;
pub mod records;
pub mod releases;
pub mod report;
pub mod search;
pub mod side_chains;
pub mod sites;
pub mod slots;
pub mod status;
pub mod stock;
pub mod submit;
pub mod tab;
pub mod tasks;
pub mod vend;
pub mod vends;
pub mod visits;
pub mod wallet;
pub mod webhooks;

/// Pages that a search through a list reads at most: 100,000 rows.
pub(crate) const SEARCH_PAGES_MAX: usize = 100;
/// Rows of each of those pages.
pub(crate) const SEARCH_PAGE_ROWS: u32 = 1000;

/// Reads list pages until a row satisfies a test. `$call` is the client
/// method, `$rows` the field that holds the rows.
macro_rules! find_row {
    ($nodes:expr, $call:ident, $rows:ident, $wanted:expr) => {{
        let mut after = String::new();
        let mut found = None;
        for _ in 0..$crate::commands::SEARCH_PAGES_MAX {
            let request = dctrl_proto::v1::ListRequest {
                limit: $crate::commands::SEARCH_PAGE_ROWS,
                after: after.clone(),
                machine_id: dctrl_proto::v1::MachineId::NONE,
            };
            let page = $nodes
                .query(async |mut client| client.$call(request.clone()).await)
                .await?
                .reply;
            found = page.$rows.into_iter().find($wanted);
            if found.is_some() || page.next.is_empty() {
                break;
            }
            after = page.next;
        }
        found
    }};
}
pub(crate) use find_row;
