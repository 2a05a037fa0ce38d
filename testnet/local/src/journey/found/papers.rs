//! What the operators make and send to each other before anything runs: the wallet, the cards,
//! the genesis. No secret is among it.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::{CHAIN_PORT, CHARLIE, DELTA, NAMES, RULES, Stage, gathering};
use crate::{
    cli::Cli,
    clock::Clock,
    journey::lan::{COMMON, Computer},
    programs::Programs,
};

impl Stage<'_> {
    /// Three seeds, each in its operator's folder, and the wallet in everybody's.
    pub(super) async fn wallet(&self, programs: &Programs, dir: &Path) -> Result<()> {
        let seeds = dir.join("seeds");
        let made = Cli::new(programs.cli());
        let seeds_text = seeds.to_str().context("a path without UTF-8")?;
        made.run(&["testnet", "init", "--dir", seeds_text])
            .await?
            .ok()?;
        let copayers = &self.computers[..3];
        for (computer, number) in copayers.iter().zip(1..) {
            let seed = seeds.join(format!("keys/copayer-{number}.json"));
            fs::rename(seed, computer.dir.join("seed.json"))?;
            let key = [
                "wallet",
                "key",
                "--seed",
                "seed.json",
                "--network",
                "regtest",
            ];
            let record = computer.dctrl(&key).await?;
            fs::write(computer.dir.join(format!("{}.bsms", computer.name)), record)?;
        }
        fs::remove_dir_all(seeds)?;
        self.swap("bsms", copayers)?;
        let mut gather = vec![
            "wallet",
            "gather",
            "--threshold",
            "2",
            "--network",
            "regtest",
        ];
        gather.extend(["alpha.bsms", "bravo.bsms", "charlie.bsms"]);
        let wallet = self.computers[0].dctrl(&gather).await?;
        for computer in &self.computers {
            fs::write(computer.dir.join("wallet.txt"), &wallet)?;
            fs::write(computer.dir.join("rules.toml"), RULES)?;
        }
        Ok(())
    }

    /// Whether the card of a wrong clock was named, if there was one.
    pub(super) async fn cards(&self, wrong: Option<&Clock>) -> Result<bool> {
        for (at, computer) in self.computers.iter().enumerate() {
            let clock = wrong.filter(|_| at == CHARLIE).unwrap_or(&Clock::Right);
            self.card(computer, clock).await?;
        }
        self.swap("card.json", &self.computers)?;
        if wrong.is_none() {
            return Ok(false);
        }
        let (ok, said) = self.computers[0].json(&gathering()).await?;
        ensure!(!ok && only(&said, "file", "charlie.card.json"), "{said}");
        self.story.say(&said["faults"][0]["fault"]);
        self.card(&self.computers[CHARLIE], &Clock::Right).await?;
        self.swap("card.json", &self.computers)?;
        Ok(true)
    }

    async fn card(&self, computer: &Computer, clock: &Clock) -> Result<()> {
        let (host, record) = (
            computer.address.to_string(),
            format!("{}.bsms", computer.name),
        );
        let url = format!("http://{COMMON}:{CHAIN_PORT}");
        let mut line = vec![
            "federation",
            "card",
            "--name",
            computer.name,
            "--host",
            &host,
        ];
        line.extend(["--network", "simulated", "--chain-url", &url]);
        if computer.dir.join("seed.json").exists() {
            line.extend(["--copayer", &record]);
        }
        if computer.name == NAMES[0] {
            line.extend(["--machine", "m1"]);
        }
        computer.says(clock, &line).await?.ok().map(drop)
    }

    /// Sends everybody's file with this ending to all others.
    fn swap(&self, ending: &str, from: &[Computer]) -> Result<()> {
        for computer in from {
            let name = format!("{}.{ending}", computer.name);
            for other in self
                .computers
                .iter()
                .filter(|other| other.name != computer.name)
            {
                fs::copy(computer.dir.join(&name), other.dir.join(&name))?;
            }
        }
        Ok(())
    }

    /// The digest that the first three read to each other, and delta does not have.
    pub(super) async fn gather(&self) -> Result<String> {
        let rules = RULES.replace("1500", "1");
        fs::write(self.computers[DELTA].dir.join("rules.toml"), rules)?;
        let mut digests = Vec::new();
        for computer in &self.computers {
            let (ok, said) = computer.json(&gathering()).await?;
            ensure!(ok, "{}: {said}", computer.name);
            digests.push(said["digest"].as_str().context("no digest")?.to_owned());
        }
        let same = digests[..DELTA].iter().all(|one| *one == digests[0]);
        ensure!(same && digests[DELTA] != digests[0], "{digests:?}");
        Ok(digests.swap_remove(0))
    }

    /// How many secrets there are, none of which is in another folder than its own.
    pub(super) fn secrets(&self) -> Result<usize> {
        let mut count = 0;
        for computer in &self.computers {
            let own = files(&computer.dir)?;
            let secrets = own.iter().flat_map(|(_, text)| secrets_in(text));
            for secret in secrets {
                count += 1;
                for other in self
                    .computers
                    .iter()
                    .filter(|other| other.name != computer.name)
                {
                    let found = files(&other.dir)?;
                    let leaked = found.iter().find(|(_, text)| text.contains(&secret));
                    let leaked = leaked.map(|(file, _)| file.display());
                    ensure!(
                        leaked.is_none(),
                        "a secret of {} is in {leaked:?}",
                        computer.name
                    );
                }
            }
        }
        // Two in each key file: of four persons, four nodes and a machine; and three seeds.
        ensure!(count == 2 * 9 + 3, "{count} secrets");
        Ok(count)
    }
}

/// Whether all faults, and at least one, are of this.
fn only(said: &Value, field: &str, wanted: &str) -> bool {
    let faults = said["faults"].as_array().map_or(&[][..], Vec::as_slice);
    !faults.is_empty() && faults.iter().all(|one| one[field] == wanted)
}

/// All texts below a folder.
fn files(dir: &Path) -> Result<Vec<(PathBuf, String)>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files(&path)?);
        } else {
            found.push((
                path.clone(),
                String::from_utf8_lossy(&fs::read(&path)?).into_owned(),
            ));
        }
    }
    Ok(found)
}

/// What signs, opens or spends, in a key file or a seed file.
fn secrets_in(text: &str) -> Vec<String> {
    let Ok(file) = serde_json::from_str::<Value>(text) else {
        return Vec::new();
    };
    let secrets = ["seed", "curve_secret", "xprv"].into_iter();
    let secrets = secrets.filter_map(|name| file[name].as_str().map(str::to_owned));
    secrets.collect()
}
