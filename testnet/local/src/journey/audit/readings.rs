//! A side chain of two nodes.

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::federation::Federation;
use crate::journey::fittings::{Wire, prints, refit, run};

const FRIDGE: &str = "[[sensor]]\nname = 'fridge'\nunit = 'C'\nabove = 8\n";

/// Returns the reading that was proven.
pub(super) async fn go(federation: &mut Federation) -> Result<Value> {
    let create = "side-chains create Hall --site alpha --nodes charlie,delta --anchor-every 1s";
    run(federation, &[create]).await?;
    for (line, why) in [
        (create.to_owned(), "INVALID"),
        (format!("{create} --key keys/alice.key"), "DENIED"),
    ] {
        let refused = federation
            .cli()
            .line(&line)
            .await
            .err()
            .context("it is founded twice")?;
        ensure!(format!("{refused:#}").contains(why), "{refused:#}");
    }
    let sensors = Wire::lay(&federation.agent_dir().join("sensors"))?;
    refit(
        federation,
        "chain = 'hall'\nsensor_lines = 'sensors'",
        FRIDGE,
    )
    .await?;
    for value in [4, 6] {
        sensors.say(&format!("fridge {value}"))?;
        prints(
            federation,
            "side-chains readings hall m1",
            &format!("fridge is {value} C"),
        )
        .await?;
    }
    prints(
        federation,
        "side-chains readings hall m1 --prove",
        "proven: fridge was 6",
    )
    .await?;
    // The main chain has heard of the first value alone, and hears of an alarm at once.
    prints(federation, "machines list", "fridge is 4 C").await?;
    let proven = federation
        .cli()
        .line("side-chains readings hall m1 --prove")
        .await?["proven"]
        .take();
    sensors.say("fridge 12")?;
    prints(federation, "doctor", "fridge is 12 C").await?;
    Ok(proven)
}
