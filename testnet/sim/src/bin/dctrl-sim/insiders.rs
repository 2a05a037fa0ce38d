//! `dctrl-sim --world insiders`

use std::collections::BTreeSet;
use std::time::Instant;

use dctrl_sim::insiders::Insiders;

use crate::arguments::Arguments;

pub(crate) fn run(arguments: &Arguments) -> anyhow::Result<()> {
    let (version, began) = (arguments.protocol_version, Instant::now());
    let seeds = arguments.first..arguments.first.saturating_add(arguments.seeds);
    let mut told = BTreeSet::new();
    let total = Insiders::new(version)?.run(seeds, arguments.threads(), |seed, report| {
        if arguments.seeds == 1 && !arguments.json {
            println!("{}", report.story.join("\n"));
        }
        for violation in report
            .violations
            .iter()
            .filter(|one| told.insert(one.kind.clone()))
        {
            eprintln!("seed {seed}: {} ({})", violation.kind, violation.detail);
        }
    });
    eprintln!(
        "{:.1} s on {} threads",
        began.elapsed().as_secs_f64(),
        arguments.threads()
    );
    println!("{}", total.json());
    anyhow::ensure!(
        total.faults.is_empty(),
        "violations were found. To see a seed's actions: cargo xtask sim --world insiders \
         --protocol-version {version} --seeds 1 --first SEED"
    );
    Ok(())
}
