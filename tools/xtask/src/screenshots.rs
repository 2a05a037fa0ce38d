//! `screenshots`: takes the manual's screenshots again, by running the journeys that they come from.

use std::{collections::BTreeSet, env, fs, path::Path, process::Command};

use anyhow::{Context, Result, ensure};

use crate::{
    command::{execute, output, say},
    demo::TUTORIALS,
    project::Project,
    setup,
    suite::JOURNEYS,
};

/// Journeys take pictures of a laptop at this width, and those of smaller screens at double size.
const LAPTOP_WIDTH: u32 = 1280;

/// Renews the screenshots of the `chosen` journeys, or all of them.
///
/// # Errors
/// If a journey fails, or does not take a picture that the manual shows.
pub(crate) fn run(project: &Project, chosen: &[String]) -> Result<()> {
    let mut git = Command::new("git");
    git.args([
        "grep",
        "--untracked",
        "-ohP",
        r"screenshots/\K[a-z0-9-]+(?=\.webp)",
        "*.md",
    ]);
    let listed = output(git.current_dir(&project.root))?;
    let mut names: BTreeSet<&str> = listed.lines().collect();
    let mut journeys = names
        .iter()
        .map(|name| journey_of(name))
        .collect::<Result<BTreeSet<_>>>()?;
    for one in chosen {
        ensure!(
            journeys.contains(one.as_str()),
            "the manual has no screenshot from `{one}`, only from {journeys:?}"
        );
    }
    journeys.retain(|journey| chosen.is_empty() || chosen.iter().any(|it| it == journey));
    setup::webp()?;
    names.retain(|name| journeys.iter().any(|journey| name.starts_with(journey)));
    let taken = |name| project.target.join(format!("journeys/{name}-light.png"));
    // A picture from an earlier run must not stand in for one that is no longer taken.
    for old in names.iter().map(taken).filter(|it| it.exists()) {
        fs::remove_file(old)?;
    }
    for journey in journeys {
        say(&format!("The journey {journey}"));
        execute(Command::new(env::current_exe()?).args(["journey", journey]))?;
    }
    // Only now, because a change to the manual would make each journey build the node again.
    for name in &names {
        let file = project.root.join(format!("docs/screenshots/{name}.webp"));
        compress(&taken(name), &file)?;
    }
    Ok(())
}

fn journey_of(picture: &str) -> Result<&'static str> {
    let mut journeys = JOURNEYS.iter().copied().chain([TUTORIALS]);
    let found = journeys.find(|journey| picture.starts_with(journey));
    found.with_context(|| {
        format!("the name of the screenshot {picture} must begin with that of its journey")
    })
}

fn compress(png: &Path, webp: &Path) -> Result<()> {
    let bytes = fs::read(png).with_context(|| format!("the journey took no {}", png.display()))?;
    let width = bytes.get(16..20).context("the picture has no header")?;
    let width = u32::from_be_bytes(width.try_into()?);
    let mut cwebp = Command::new("cwebp");
    cwebp.args(["-quiet", "-q", "70", "-m", "6", "-sharp_yuv"]);
    if width != LAPTOP_WIDTH {
        cwebp.args(["-resize", &(width / 2).to_string(), "0"]);
    }
    execute(cwebp.arg(png).arg("-o").arg(webp))
}
