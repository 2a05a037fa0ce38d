//! `package`: the three programs as one Debian package, and a trial of it where nothing
//! else is installed.

mod control;
mod libraries;
mod system;
mod tree;
mod trial;

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};
use clap::Args;
use serde_json::json;

use crate::{
    build::{self, Driver, Profile},
    command::{execute, say},
    project::Project,
    setup,
};

/// The product's programs.
const PROGRAMS: [&str; 3] = ["dctrl", "dctrl-agent", "dctrl-node"];

/// What of the package is no program, below the root of the checkout.
const SOURCE: &str = "tools/xtask/debian";

/// Arguments of `cargo xtask package`.
#[derive(Debug, Args)]
pub(crate) struct Package {
    /// Install it in a clean Debian 12 without network, and sell a can there. Needs root.
    #[arg(long)]
    r#try: bool,
    /// Pack the development build, which tests have made already. It serves to try the
    /// package, not to run machines.
    #[arg(long)]
    development: bool,
    /// Print the result as one JSON object on the last line.
    #[arg(long)]
    json: bool,
}

impl Package {
    /// Builds and packs.
    ///
    /// # Errors
    /// If a preparation, the build or the trial fails.
    pub(crate) fn run(&self, project: &Project) -> Result<()> {
        setup::prepare(project)?;
        setup::package_tools()?;
        let profile = if self.development {
            Profile::Development
        } else {
            Profile::Release
        };
        if self.r#try {
            build::federation(project, profile, Driver::Testnet)?;
        } else {
            build::product(project, profile)?;
        }
        say("Packing");
        let mut version = control::Version::find(project)?;
        if self.development {
            version.text += ".development";
        }
        let programs = build::programs(project, profile);
        let package = pack(project, &programs, &version)?;
        let mut result = json!({
            "ok": true,
            "package": package,
            "version": version.text,
            "bytes": fs::metadata(&package)?.len(),
        });
        if self.r#try {
            result["tried"] = trial::run(project, &package, &programs)?;
        }
        if self.json {
            println!("{result}");
        } else {
            println!("{}", package.display());
        }
        Ok(())
    }
}

/// Makes the package's tree and the file of it.
fn pack(project: &Project, programs: &Path, version: &control::Version) -> Result<PathBuf> {
    let folder = project.target.join("package");
    // Of an earlier version, too: whoever looks for the package finds one.
    empty(&folder)?;
    let root = folder.join("root");
    tree::fill(project, programs, &root, version)?;
    control::write(project, &root, version)?;
    let architecture = control::architecture()?;
    let package = folder.join(format!("dctrl_{}_{architecture}.deb", version.text));
    execute(
        Command::new("dpkg-deb")
            .args(["--root-owner-group", "-Zxz", "--build"])
            .arg(&root)
            .arg(&package)
            .env("SOURCE_DATE_EPOCH", version.time.to_string())
            .stdout(std::io::stderr()),
    )?;
    fs::remove_dir_all(&root)?;
    Ok(package)
}

fn empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| folder.display().to_string())?;
    }
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())
}
