//! `dctrl audit`: checks the log, the books, a tab and the coins, trusting only the genesis and the
//! auditor's own view of bitcoin.

mod coins;
mod log;
mod replay;

use std::path::PathBuf;

use clap::Args;
use dctrl_ledger::{MemoryState, audit, query};
use dctrl_proto::v1::{Account, JournalEntry, MemberId, Sats, SignedSats, TabView};
use dctrl_ui::terminal::{
    safe::printable,
    text::{sats, signed_sats, time},
};
use serde::Serialize;

use crate::{context::Context, failure::Failure};

/// What is checked, and against what.
#[derive(Args, Debug)]
pub struct AuditArgs {
    /// Show this member's tab, with every entry
    #[arg(long, value_name = "MEMBER")]
    tab: Option<String>,
    /// Also save the log to this new file
    #[arg(long, value_name = "FILE", conflicts_with = "from")]
    keep: Option<PathBuf>,
    /// Check a log saved with `--keep`, without contacting a node
    #[arg(long, value_name = "FILE")]
    from: Option<PathBuf>,
    /// The URL of your own bitcoind, such as `http://127.0.0.1:8332`
    #[arg(long, value_name = "URL", requires = "cookie")]
    bitcoind: Option<String>,
    /// The `.cookie` file of that bitcoind, or another file containing `USER:PASSWORD`
    #[arg(long, value_name = "FILE", requires = "bitcoind")]
    cookie: Option<PathBuf>,
}

#[derive(Serialize)]
struct Report {
    ok: bool,
    log: replay::Checked,
    accounts: Vec<Account>,
    tab: Option<Tab>,
    /// Missing if no bitcoin backend was named.
    coins: Option<coins::Checked>,
    findings: Vec<String>,
}

#[derive(Serialize)]
struct Tab {
    member_id: MemberId,
    balance_sats: SignedSats,
    debt_sats: Sats,
    entries: Vec<Entry>,
}

#[derive(Serialize)]
struct Entry {
    time_ms: u64,
    sats: SignedSats,
    text: String,
}

fn tab(state: &MemoryState, member_id: &str) -> Result<Tab, Failure> {
    let member_id = MemberId::from(member_id.trim().to_lowercase());
    let view: TabView = query::tab(state, &member_id).map_err(Failure::Refused)?;
    let account = format!("liability:tab:{member_id}");
    let entry = |it: JournalEntry| {
        let own = it.postings.iter().filter(|one| one.account == account);
        let sats = own
            .map(|one| -one.amount_sats)
            .reduce(|sum, sats| sum + sats)?;
        Some(Entry {
            time_ms: it.time_ms,
            sats,
            text: it.text,
        })
    };
    Ok(Tab {
        entries: query::entries(state).filter_map(entry).collect(),
        member_id,
        balance_sats: view.balance_sats,
        debt_sats: view.debt_sats,
    })
}

/// Runs `dctrl audit`.
///
/// # Errors
/// [`Failure::Unverified`] for a log that is wrong, and [`Failure::AlreadyPrinted`] for other findings.
pub async fn run(context: &mut Context, args: AuditArgs) -> Result<(), Failure> {
    let replay = match &args.from {
        Some(file) => log::of_file(context, file)?,
        None => log::of_nodes(context, args.keep.as_deref()).await?,
    };
    let (state, log) = (replay.state, replay.checked);
    let mut findings = audit::full(&state)
        .err()
        .map(|it| it.problems)
        .unwrap_or_default();
    let coins = coins::check(
        context,
        &state,
        args.bitcoind.zip(args.cookie),
        &mut findings,
    )
    .await?;
    let report = Report {
        ok: findings.is_empty(),
        log,
        accounts: query::balances(&state, ""),
        tab: args.tab.map(|id| tab(&state, &id)).transpose()?,
        coins,
        findings,
    };
    context.out.show(&report, human)?;
    if report.ok {
        Ok(())
    } else {
        Err(Failure::AlreadyPrinted)
    }
}

fn human(it: &Report) -> String {
    let log = &it.log;
    let how = match (log.replayed, log.certified_height) {
        (true, 0) => "signed, and carried out again from the genesis".to_owned(),
        (true, height) => format!(
            "signed. The federation began with a protocol version that is retired, so the blocks up to \
             {height} were checked by their certificates, and the later ones were carried out again"
        ),
        (false, _) => {
            "signed, and so is the state behind them. No node has what a replay needs, so \
                       nothing was carried out again"
                .to_owned()
        }
    };
    let owed: SignedSats = it
        .accounts
        .iter()
        .filter(|one| one.name.starts_with("liability:"))
        .map(|one| -one.balance_sats)
        .sum();
    let mut lines = vec![
        format!(
            "log    blocks {} to {}, of {}: {how}",
            log.first_height,
            log.height,
            time(log.time_ms)
        ),
        format!(
            "books  {} accounts were compared with the journal; {} are owed",
            it.accounts.len(),
            signed_sats(owed)
        ),
    ];
    if let Some(tab) = &it.tab {
        lines.push(format!(
            "tab    {} has {}, and owes {} for vanished payments",
            tab.member_id,
            signed_sats(tab.balance_sats),
            sats(tab.debt_sats)
        ));
        lines.extend(tab.entries.iter().map(|one| {
            format!(
                "         {}  {:>16}  {}",
                time(one.time_ms),
                signed_sats(one.sats),
                printable(&one.text)
            )
        }));
    }
    lines.push(it.coins.as_ref().map_or_else(
        || "coins  NOT CHECKED: name your own bitcoind with --bitcoind and --cookie".to_owned(),
        |coins| {
            format!(
                "coins  {} with {} are in the chain; {} are on their way in signed payouts",
                coins.found,
                sats(coins.found_sats),
                sats(coins.leaving_sats)
            )
        },
    ));
    lines.extend(
        it.findings
            .iter()
            .map(|one| format!("WRONG  {}", printable(one))),
    );
    lines.push(if it.ok {
        "nothing wrong was found\n".to_owned()
    } else {
        format!("findings: {}\n", it.findings.len())
    });
    lines.join("\n")
}
