//! `large`: how pages, reports and long jobs grow with a federation's size and age.
//!
//! Two federations of one node each run side by side, and everything is timed in both in turns.

mod club;
mod history;
mod pages;
mod verdict;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
    time::Duration,
};

use anyhow::{Context, Result};
use clap::Args;
use dctrl_testnet::{Programs, Story};
use serde_json::json;
use tokio::task::spawn_blocking;

use self::{
    club::{Club, Job},
    pages::Browser,
    verdict::{Row, Times},
};

/// How many times as many members and machines the large federation has.
const FACTOR: u32 = 10;
/// How many times as long work may take there if it has to read every member.
const EVERY_MEMBER: f64 = 15.0;
/// For the first search, overview or report after a start.
const FIRST_MS_MAX: f64 = 1_000.0;
/// For all data about one member.
const MEMBER_DATA_MS_MAX: f64 = 300.0;
/// A page is asked for this often, or until it has taken this long in all.
const PAGE_TIMES: usize = 100;
const PAGE_TIME: Duration = Duration::from_secs(3);

/// Arguments of `dctrl-bench large`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// Members of the small federation, which has a machine for every 50
    #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u32).range(50..=900))]
    pub members: u32,
    /// Years of the large federation; the small one has one
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..=10))]
    pub years: u32,
    /// Keep the written histories in this folder, and use them again if they are there. They last
    /// for a day, after which their exchange rate and billing date are too old
    #[arg(long, value_name = "FOLDER")]
    pub histories: Option<PathBuf>,
    /// Keep the nodes' folders and logs
    #[arg(long)]
    pub keep: bool,
}

#[derive(Debug, Clone, Copy)]
struct Size {
    members: u32,
    machines: u32,
    years: u32,
}

/// Measures, prints the result, and fails if a target is missed.
///
/// # Errors
/// If a federation does not start, or a page or job fails.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    // A copy of a history has to be on the same file system.
    let parent = arguments
        .histories
        .clone()
        .unwrap_or_else(std::env::temp_dir);
    std::fs::create_dir_all(&parent)?;
    let mut folder = tempfile::Builder::new()
        .prefix("dctrl-large-")
        .tempdir_in(parent)?;
    let mut result = Results {
        story: Story::new(arguments.json),
        rows: Vec::new(),
    };
    let measured = measure(&arguments, &programs, folder.path(), &mut result).await;
    if measured.is_err() || arguments.keep {
        folder.disable_cleanup(true);
        result
            .story
            .say(format!("the logs are in {}", folder.path().display()));
    }
    measured?;
    let Results { mut story, rows } = result;
    let missed = Vec::from_iter(rows.iter().filter(|row| !row.ok));
    story.step(format!(
        "{} of {} targets are missed",
        missed.len(),
        rows.len()
    ));
    missed.iter().for_each(|row| story.say(row));
    story.result(
        &json!({"ok": missed.is_empty(), "bench": "large", "missed": missed.len(), "rows": rows}),
    );
    Ok(if missed.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

struct Results {
    story: Story,
    rows: Vec<Row>,
}

impl Results {
    fn add(&mut self, row: Row) {
        self.story.say(&row);
        self.rows.push(row);
    }

    fn memory(&mut self, name: &str, [small, large]: &mut [Club; 2]) -> Result<()> {
        self.add(Row::memory(name, [small.peak_mb()?, large.peak_mb()?]));
        Ok(())
    }
}

async fn make_both(
    arguments: &Arguments,
    programs: &Programs,
    folder: &Path,
    story: &mut Story,
) -> Result<[Club; 2]> {
    let mut make = async |name: &str, members: u32, years| {
        let size = Size {
            members,
            machines: members / 50,
            years,
        };
        story.step(format!(
            "Writing {years} years of {members} members and {} machines",
            size.machines
        ));
        let kept = arguments
            .histories
            .as_ref()
            .map(|all| all.join(format!("{members}-{years}")));
        Club::make(programs.clone(), &folder.join(name), size, kept).await
    };
    Ok([
        make("small", arguments.members, 1).await?,
        make("large", arguments.members * FACTOR, arguments.years).await?,
    ])
}

async fn measure(
    arguments: &Arguments,
    programs: &Programs,
    folder: &Path,
    result: &mut Results,
) -> Result<()> {
    let mut clubs = make_both(arguments, programs, folder, &mut result.story).await?;
    result
        .story
        .step("Starting both. Each line has the small one, the large one, and their ratio");
    for club in &mut clubs {
        club.start().await?;
    }
    result.memory("after the start", &mut clubs)?;
    let pause = async |_: &Club| {
        tokio::time::sleep(Duration::from_millis(100)).await;
        Ok(Duration::ZERO)
    };
    let (_, at_rest) = beside(&mut clubs, true, pause).await?;
    result.add(Row::growth("a purchase", &at_rest, 2.0));
    for (name, job) in [
        ("an import", Job::Import),
        ("a billing run", Job::Billing),
        ("a backup", Job::Backup),
    ] {
        // A backup copies every year of every member.
        let (repeats, factor) = match job {
            Job::Backup => (true, (FACTOR * arguments.years).into()),
            Job::Import | Job::Billing => (false, EVERY_MEMBER),
        };
        let (took, purchases) =
            beside(&mut clubs, repeats, async |club| club.run(job).await).await?;
        result.add(Row::growth(name, &took, factor));
        result.add(Row::purchase(name, &purchases, &at_rest[1]));
        result.memory(&format!("after {name}"), &mut clubs)?;
    }
    result.story.step("The operator's pages");
    // It reads every member once, and later pages only what has changed.
    let list = first(&clubs, |club| &club.operator, "/desk/members").await?;
    result.add(Row::growth(
        "the first list of a visit",
        &list,
        EVERY_MEMBER,
    ));
    browse(&mut clubs, |club| &club.operator, &at_rest[1], result).await?;
    result.story.step("A member's pages");
    browse(&mut clubs, |club| &club.member, &at_rest[1], result).await?;
    result.memory("after all pages", &mut clubs)?;
    let data = first(&clubs, |club| &club.member, pages::MEMBER_DATA).await?;
    result.add(Row::within(
        "all data about one member",
        &data,
        MEMBER_DATA_MS_MAX,
    ));
    result.story.step("The first page after a start");
    after_starts(&mut clubs, result).await?;
    for club in &mut clubs {
        club.federation.stop().await;
    }
    Ok(())
}

/// Kills and starts each node before each of the pages that read the most.
async fn after_starts(clubs: &mut [Club; 2], result: &mut Results) -> Result<()> {
    let mut restarts = [Times::default(), Times::default()];
    for path in pages::heaviest() {
        let mut firsts = [Times::default(), Times::default()];
        for (at, club) in clubs.iter_mut().enumerate() {
            restarts[at].0.push(club.restart().await?);
            firsts[at] = once(&club.operator, &path).await?;
            club.rest().await?;
        }
        result.add(Row::within(
            &format!("{path} after a start"),
            &firsts,
            FIRST_MS_MAX,
        ));
    }
    result.add(Row::growth("a restart", &restarts, FACTOR.into()));
    Ok(())
}

async fn once(browser: &Browser, path: &str) -> Result<Times> {
    let (browser, path) = (browser.clone(), path.to_owned());
    Ok(Times(vec![
        spawn_blocking(move || browser.time(&path)).await??,
    ]))
}

/// Times a page once in each federation.
async fn first(
    [small, large]: &[Club; 2],
    user: fn(&Club) -> &Browser,
    path: &str,
) -> Result<[Times; 2]> {
    Ok([
        once(user(small), path).await?,
        once(user(large), path).await?,
    ])
}

/// Times `work` and the purchases meanwhile, first in the small federation and then in the large.
async fn beside(
    clubs: &mut [Club; 2],
    repeats: bool,
    work: impl AsyncFn(&Club) -> Result<Duration>,
) -> Result<([Times; 2], [Times; 2])> {
    let mut timed = async |at: usize| {
        let club = &clubs[at];
        let times = club.beside(repeats, async || work(club).await).await?;
        clubs[at].rest().await.map(|()| times)
    };
    let (small, large) = (timed(0).await?, timed(1).await?);
    Ok(([small.0, large.0], [small.1, large.1]))
}

/// Times every page that both federations show to one user, and purchases while all of them load.
async fn browse(
    clubs: &mut [Club; 2],
    user: fn(&Club) -> &Browser,
    at_rest: &Times,
    result: &mut Results,
) -> Result<()> {
    let browsers = clubs.each_ref().map(|club| user(club).clone());
    let both = browsers.clone();
    let [small, large] = spawn_blocking(move || both.map(|browser| browser.crawl())).await?;
    let (small, large) = (small?, large?);
    // By whether they cover all members: the paths in both federations.
    let mut paths = [Vec::new(), Vec::new()];
    for (kind, page) in small {
        let Some(other) = large.get(&kind) else {
            continue;
        };
        let (both, pair) = (browsers.clone(), [page.path, other.path.clone()]);
        paths[usize::from(page.covers_all)].push(pair.clone());
        let times = spawn_blocking(move || in_turns(&both, &pair)).await??;
        match page.covers_all {
            true => result.add(Row::growth(&kind, &times, EVERY_MEMBER)),
            false => Row::screenful(&kind, &times)
                .into_iter()
                .for_each(|row| result.add(row)),
        }
    }
    let small_url = clubs[0].federation.pages_url(0);
    for (name, pairs) in ["pages", "reports and downloads"].into_iter().zip(paths) {
        let load_all = async |club: &Club| {
            let at = usize::from(club.federation.pages_url(0) != small_url);
            let (browser, pairs) = (user(club).clone(), pairs.clone());
            let all = move || pairs.iter().map(|pair| browser.time(&pair[at])).sum();
            spawn_blocking(all).await.context("the browser broke off")?
        };
        let (_, purchases) = beside(clubs, true, load_all).await?;
        result.add(Row::purchase(name, &purchases, at_rest));
    }
    Ok(())
}

fn in_turns(browsers: &[Browser; 2], paths: &[String; 2]) -> Result<[Times; 2]> {
    let (mut times, mut spent) = ([Times::default(), Times::default()], Duration::ZERO);
    while times[0].0.len() < PAGE_TIMES && spent < PAGE_TIME {
        for ((browser, path), times) in browsers.iter().zip(paths).zip(&mut times) {
            times.0.push(browser.time(path)?);
            spent += times.0[times.0.len() - 1];
        }
    }
    Ok(times)
}
