//! `import`: how long `dctrl members import` takes for members who are billed for the past year.

use std::{
    fmt::Write,
    fs,
    path::{Path, PathBuf},
    process::{ExitCode, Stdio},
    time::{Duration, Instant},
};

use anyhow::{Result, ensure};
use clap::Args;
use dctrl_proto::calendar::Zone;
use dctrl_testnet::{Federation, Options, Programs, Story, now_ms, until};
use serde_json::{Value, json};
use tokio::process::Command;

/// The club's site.
pub(crate) const SITE: &str = "hall";
/// What a month costs, in cents.
pub(crate) const DUES: u64 = 2_000;

const READY_LIMIT: Duration = Duration::from_secs(60);

/// Arguments of `dctrl-bench import`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// How many members
    #[arg(long, default_value_t = 5_000, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub members: u32,
    /// The federation takes no bitcoin, so invoices get no address
    #[arg(long)]
    pub no_bitcoin: bool,
    /// Measure the programs in this folder too, and print the ratio
    #[arg(long, value_name = "FOLDER")]
    pub beside: Option<PathBuf>,
}

/// Measures and prints the result.
///
/// # Errors
/// If the federation does not start, or a row is refused.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let mut story = Story::new(arguments.json);
    story.step(format!(
        "Importing {} members into 4 nodes",
        arguments.members
    ));
    let seconds = measure(&arguments, programs).await?;
    story.say(format!("{seconds:.1} s"));
    let mut result =
        json!({"ok": true, "bench": "import", "members": arguments.members, "seconds": seconds});
    if let Some(folder) = &arguments.beside {
        story.step(format!("The same with {}", folder.display()));
        let other = measure(&arguments, Programs::new(folder)?).await?;
        story.say(format!(
            "{other:.1} s, which is {:.1} times as long",
            other / seconds
        ));
        result["beside_seconds"] = json!(other);
    }
    story.result(&result);
    Ok(ExitCode::SUCCESS)
}

async fn measure(arguments: &Arguments, programs: Programs) -> Result<f64> {
    let folder = tempfile::Builder::new().prefix("dctrl-import-").tempdir()?;
    let options = Options {
        has_bitcoin: !arguments.no_bitcoin,
        ..Options::default()
    };
    let mut federation =
        Federation::init(options, programs, &folder.path().join("federation")).await?;
    federation.start().await?;
    submit(&federation, "site.set", &site()).await?;
    let club = club(14);
    // It takes a rate, and a node that has announced its key for personal data.
    until(READY_LIMIT, "the club", async || {
        submit(&federation, "club.set", &club).await.map(Some)
    })
    .await?;
    let list = write_list(folder.path(), arguments.members)?;
    let year_ago = Zone::default().day(now_ms()).first(-11).to_string();
    let took = import(&federation, &list, &["--billed-from", &year_ago]).await;
    federation.stop().await;
    Ok(took?.as_secs_f64())
}

/// The payload of `site.set`.
pub(crate) fn site() -> Value {
    json!({"site": {"id": SITE, "name": "The hall"}})
}

/// The payload of `club.set`.
pub(crate) fn club(notice_days: u32) -> Value {
    json!({"club": {
        "site_id": SITE, "zone": "UTC", "zone_rule": "UTC0", "currency": "EUR", "decimals": 2,
        "notice_days": notice_days, "grace_days": 14, "lock_days": 7, "keepers": ["alpha"],
        "plans": [{"id": "full", "name": "Full member", "amount": DUES, "months": 1}],
    }})
}

/// Has the operator sign an action.
pub(crate) async fn submit(federation: &Federation, name: &str, payload: &Value) -> Result<()> {
    let said = federation
        .cli()
        .run(&["submit", name, &payload.to_string()])
        .await?;
    said.ok().map(drop)
}

pub(crate) fn member_id(number: u32) -> String {
    format!("member-{number:05}")
}

/// Writes a member list into a folder, and returns its path.
pub(crate) fn write_list(folder: &Path, members: u32) -> Result<PathBuf> {
    const NAMES: [&str; 7] = ["Ada", "Bela", "Chen", "Dara", "Emil", "Fatma", "Gus"];
    let mut list = "id,name,email,joined\n".to_owned();
    for (number, name) in (0..members).zip(NAMES.iter().cycle()) {
        let id = member_id(number);
        writeln!(
            list,
            "{id},{name} Number{number},{id}@example.org,2015-01-01"
        )?;
    }
    let path = folder.join("members.csv");
    fs::write(&path, list)?;
    Ok(path)
}

/// Runs the import without a time limit, and returns how long it took.
pub(crate) async fn import(
    federation: &Federation,
    list: &Path,
    options: &[&str],
) -> Result<Duration> {
    let mut command = Command::new(federation.programs().cli());
    command.arg("--config").arg(federation.cli_config());
    command
        .args(["members", "import", SITE])
        .arg(list)
        .args(options);
    let begun = Instant::now();
    let said = command
        .stdin(Stdio::null())
        .kill_on_drop(true)
        .output()
        .await?;
    let last_words = |bytes: &[u8]| {
        String::from_utf8_lossy(&bytes[bytes.len().saturating_sub(600)..]).into_owned()
    };
    ensure!(
        said.status.success(),
        "the import failed: {}{}",
        last_words(&said.stdout),
        last_words(&said.stderr)
    );
    Ok(begun.elapsed())
}
