//! `dctrl-sim`: run seeds of the simulated federation.

mod arguments;
mod insiders;

use std::time::Instant;

use clap::Parser;
use dctrl_sim::full::{FullCampaign, Planted, Size, find_planted};
use dctrl_sim::grid::{DEPTH_MAX, Form, Grid, GridWorld};
use dctrl_sim::payouts::{self, PayoutCampaign};
use dctrl_sim::seals::Seals;
use dctrl_sim::twins::{self, Twins};
use dctrl_sim::{Campaign, RUNS_FOR_COVERAGE, Report, Rules, latency};

use arguments::{Arguments, FormName, SizeName, WorldName};

/// Failing runs whose graphs are drawn.
const DRAWN_MAX: usize = 3;

/// Runs of the whole system between two lines of progress.
const PROGRESS_EVERY: u64 = 16;

/// Cells of a grid between two lines of progress.
const CELLS_PROGRESS_EVERY: u64 = 256;

fn main() -> anyhow::Result<()> {
    let arguments = Arguments::parse();
    if arguments.grid {
        run_grid(&arguments)
    } else if arguments.world == WorldName::Payouts {
        run_payouts(&arguments)
    } else if arguments.world == WorldName::Dues {
        let (seed, years) = (arguments.first, arguments.years);
        let counts = dctrl_sim::dues::run(seed, years, 500, !arguments.no_bitcoin)?;
        println!(
            "{}",
            serde_json::json!({"ok": true, "seed": seed, "years": years, "counts": counts})
        );
        Ok(())
    } else if arguments.world == WorldName::Devices {
        let counts = dctrl_sim::devices::run(arguments.first..arguments.first + arguments.seeds)?;
        println!("{}", serde_json::json!({"ok": true, "counts": counts}));
        Ok(())
    } else if arguments.world == WorldName::Home {
        let seeds = arguments.first..arguments.first + arguments.seeds;
        dctrl_sim::home::report(&seeds, &arguments.numbers_of_nodes())
    } else if arguments.world == WorldName::Programs {
        dctrl_sim::programs::report(arguments.first..arguments.first + arguments.seeds)
    } else if arguments.world == WorldName::Partners {
        dctrl_sim::partners::report(arguments.first..arguments.first + arguments.seeds)
    } else if arguments.world == WorldName::Insiders {
        insiders::run(&arguments)
    } else if arguments.planted {
        run_planted()
    } else if arguments.world == WorldName::Full {
        run_full(&arguments)
    } else if arguments.twins {
        run_twins(&arguments)
    } else if arguments.seals {
        run_seals(&arguments)
    } else if arguments.latency {
        run_latency(&arguments);
        Ok(())
    } else {
        run_campaign(&arguments)
    }
}

fn run_campaign(arguments: &Arguments) -> anyhow::Result<()> {
    let campaign = Campaign {
        first: arguments.first,
        seeds: arguments.seeds,
        nodes: arguments.numbers_of_nodes(),
        rules: arguments.rules(),
        threads: arguments.threads(),
    };
    let began = Instant::now();
    let mut drawn = 0;
    let total = campaign.run(|report| {
        print_run(report, arguments.json);
        if !report.violations.is_empty() && drawn < DRAWN_MAX {
            drawn += 1;
            if let Err(error) = draw(report, arguments) {
                eprintln!("the graphs cannot be drawn: {error:#}");
            }
        }
    });
    eprintln!(
        "{:.1} s on {} threads",
        began.elapsed().as_secs_f64(),
        campaign.threads
    );
    let missing = total.missing();
    println!("{}", total.json());
    anyhow::ensure!(total.is_clean(), "violations were found");
    anyhow::ensure!(
        missing.is_empty(),
        "in {RUNS_FOR_COVERAGE} runs or more these were never met: {}",
        missing.join(", ")
    );
    Ok(())
}

fn print_run(report: &Report, failures_only: bool) {
    let (seed, nodes) = (report.seed, report.nodes);
    for violation in &report.violations {
        eprintln!("seed {seed} with {nodes} nodes: {violation}");
    }
    if !report.violations.is_empty() {
        eprintln!("{}\nreplay: {}", report.story, report.replay_command());
    } else if !failures_only {
        println!(
            "seed {seed} with {nodes} nodes: {} blocks, {}",
            report.blocks, report.digest
        );
    }
}

/// Writes the graphs of all honest nodes, as text and as SVG.
fn draw(report: &Report, arguments: &Arguments) -> anyhow::Result<()> {
    let folder = arguments.pictures.clone();
    let folder = folder.unwrap_or_else(|| std::env::temp_dir().join("dctrl-sim"));
    std::fs::create_dir_all(&folder)?;
    for picture in &report.pictures {
        let (seed, nodes, seat) = (report.seed, report.nodes, picture.seat);
        let file = folder.join(format!("seed-{seed}-of-{nodes}-node-{seat}"));
        std::fs::write(file.with_extension("txt"), &picture.text)?;
        std::fs::write(file.with_extension("svg"), &picture.svg)?;
        eprintln!("graph: {}", file.with_extension("svg").display());
    }
    Ok(())
}

fn run_planted() -> anyhow::Result<()> {
    for (planted, stormy, what) in Planted::ALL {
        let found = find_planted(planted, stormy).unwrap_or_default();
        println!("{planted:?}: {}", found.lines().next().unwrap_or_default());
        anyhow::ensure!(found.contains(what), "{planted:?} was not found");
    }
    Ok(())
}

fn run_payouts(arguments: &Arguments) -> anyhow::Result<()> {
    if arguments.planted {
        for (planted, what) in payouts::Planted::ALL {
            let found = payouts::find_planted(*planted).unwrap_or_default();
            println!("{planted:?}: {found}");
            anyhow::ensure!(found.contains(what), "{planted:?} was not found");
        }
        return Ok(());
    }
    let campaign = PayoutCampaign {
        first: arguments.first,
        payouts: arguments.payouts,
        threads: arguments.threads(),
    };
    let began = Instant::now();
    let total = campaign.run(|report| {
        let seed = report.seed;
        for violation in &report.violations {
            eprintln!("seed {seed}: {violation}");
        }
        if !report.violations.is_empty() {
            eprintln!("{}\nreplay: {}", report.story, report.replay_command());
        } else if !arguments.json {
            let (taken, paid, digest) = (report.taken, report.paid, report.digest);
            println!("seed {seed}: {taken} taken, {paid} paid, {digest}");
        }
    });
    let seconds = began.elapsed().as_secs_f64();
    eprintln!("{seconds:.1} s on {} threads", campaign.threads);
    println!("{}", total.json());
    anyhow::ensure!(total.is_clean(), "violations were found");
    let missing = total.missing();
    anyhow::ensure!(missing.is_empty(), "never met: {}", missing.join(", "));
    Ok(())
}

fn run_grid(arguments: &Arguments) -> anyhow::Result<()> {
    let form = |name: &FormName| match name {
        FormName::Back => Form::Back,
        FormName::Lost => Form::Lost,
        FormName::Replaced => Form::Replaced,
    };
    let grid = Grid {
        worlds: match arguments.world {
            WorldName::Core => GridWorld::ALL.to_vec(),
            WorldName::Full => vec![GridWorld::Full],
            WorldName::Payouts => vec![GridWorld::Payouts],
            _ => anyhow::bail!("this world has no grid"),
        },
        steps: arguments.steps.clone(),
        depths: if arguments.depths.is_empty() {
            (1..=DEPTH_MAX).collect()
        } else {
            arguments.depths.clone()
        },
        forms: arguments.forms.iter().map(form).collect(),
        first: arguments.first,
        threads: arguments.threads(),
    };
    let began = Instant::now();
    let mut cells = 0u64;
    let total = grid.run(|report| {
        cells += 1;
        let cell = &report.cell;
        for violation in &report.violations {
            eprintln!("{cell}: {violation}");
        }
        if !report.violations.is_empty() {
            eprintln!("replay: {}", cell.replay_command());
        } else if !arguments.json {
            println!("{cell}: {}", report.digest);
        } else if cells.is_multiple_of(CELLS_PROGRESS_EVERY) {
            let seconds = began.elapsed().as_secs_f64();
            eprintln!("{cells} cells, {seconds:.0} s");
        }
    });
    let seconds = began.elapsed().as_secs_f64();
    eprintln!("{seconds:.1} s on {} threads", grid.threads);
    println!("{}", total.json());
    anyhow::ensure!(total.cells() > 0, "the grid has no such cell");
    anyhow::ensure!(total.is_clean(), "violations were found");
    Ok(())
}

fn run_full(arguments: &Arguments) -> anyhow::Result<()> {
    let campaign = FullCampaign {
        first: arguments.first,
        seeds: arguments.seeds,
        nodes: arguments.numbers_of_nodes(),
        size: match arguments.size {
            SizeName::Usual => Size::Usual,
            SizeName::Busy => Size::Busy,
        },
        rules: arguments.rules(),
        threads: arguments.threads(),
        sweep: arguments.sweep,
    };
    let began = Instant::now();
    let (mut runs, mut vends) = (0u64, 0);
    let total = campaign.run(|report| {
        let (seed, nodes) = (report.seed, report.nodes);
        (runs, vends) = (runs + 1, vends + report.vends);
        if arguments.json && runs.is_multiple_of(PROGRESS_EVERY) {
            let seconds = began.elapsed().as_secs_f64();
            eprintln!("{runs} runs, {vends} vends, {seconds:.0} s");
        }
        for violation in &report.violations {
            eprintln!("seed {seed} with {nodes} nodes: {violation}");
        }
        if !report.violations.is_empty() {
            eprintln!("{}\nreplay: {}", report.story, report.replay_command());
        } else if !arguments.json {
            println!(
                "seed {seed} with {nodes} nodes: {} vends, {} blocks, {} steps, {}",
                report.vends, report.blocks, report.steps, report.digest
            );
        }
    });
    eprintln!(
        "{:.1} s on {} threads",
        began.elapsed().as_secs_f64(),
        campaign.threads
    );
    println!("{}", total.json());
    anyhow::ensure!(total.is_clean(), "violations were found");
    let missing = total.missing();
    anyhow::ensure!(missing.is_empty(), "never met: {}", missing.join(", "));
    Ok(())
}

fn run_twins(arguments: &Arguments) -> anyhow::Result<()> {
    let rules = arguments.rules();
    let given = rules != Rules::default();
    let rules = if given {
        vec![rules.of(0)]
    } else {
        twins::standard_rules()
    };
    let mut violations = 0;
    for ordering in rules {
        let twins = Twins {
            rounds: arguments.rounds,
            groups: arguments.groups,
            ordering,
            threads: arguments.threads(),
        };
        let (sum, failed) = twins.run();
        failed.iter().for_each(|what| eprintln!("{what}"));
        violations += failed.len();
        println!("{sum}");
    }
    anyhow::ensure!(violations == 0, "violations were found");
    Ok(())
}

fn run_seals(arguments: &Arguments) -> anyhow::Result<()> {
    let seals = Seals {
        first: arguments.first,
        seeds: arguments.seeds,
        nodes: arguments.numbers_of_nodes(),
        rules: arguments.rules(),
        threads: arguments.threads(),
    };
    let (sum, failed) = seals.run();
    failed.iter().for_each(|what| eprintln!("{what}"));
    println!("{sum}");
    anyhow::ensure!(failed.is_empty(), "violations were found");
    Ok(())
}

fn run_latency(arguments: &Arguments) {
    let rows = latency::table(&arguments.numbers_of_nodes(), arguments.threads());
    if !arguments.json {
        println!("nodes profile order    shortcut links      down loss   mean    p50    p99 md");
    }
    let rows: Vec<_> = rows.iter().map(latency::Row::json).collect();
    for row in rows.iter().filter(|_| !arguments.json) {
        let text = |name: &str| row[name].as_str().unwrap_or_default().to_owned();
        println!(
            "{:5} {:7} {:8} {:8} {:10} {:4} {:3.1}% {:6.2} {:6.2} {:6.2}",
            row["nodes"].as_u64().unwrap_or_default(),
            text("profile"),
            text("order"),
            row["shortcut"],
            text("links"),
            row["down"].as_u64().unwrap_or_default(),
            row["loss_per_mille"].as_f64().unwrap_or_default() / 10.0,
            row["mean_md"].as_f64().unwrap_or_default(),
            row["p50_md"].as_f64().unwrap_or_default(),
            row["p99_md"].as_f64().unwrap_or_default(),
        );
    }
    let speed: serde_json::Map<String, serde_json::Value> = arguments
        .numbers_of_nodes()
        .into_iter()
        .map(|nodes| {
            let speed = latency::actions_per_core_second(nodes, Rules::default().of(0));
            (nodes.to_string(), speed.into())
        })
        .collect();
    println!(
        "{}",
        serde_json::json!({ "rows": rows, "actions_per_core_s": speed })
    );
}
