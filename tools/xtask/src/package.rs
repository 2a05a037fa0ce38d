//! `package`: the Debian packages, and a trial of them where nothing else is installed.

mod builder;
mod control;
mod image;
mod libraries;
mod system;
mod tree;
mod trial;
pub(crate) mod tutorials;

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};
use clap::Args;
use serde_json::json;

use crate::{
    architecture::Architecture,
    build::Profile,
    command::{execute, output, say},
    project::Project,
    setup,
};
use builder::Builder;

/// What of the package is no program, below the root of the checkout.
const SOURCE: &str = "tools/xtask/debian";

/// What a package holds. A computer has one of the two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Contents {
    /// Node, agent and command line.
    Everything,
    /// What the computer in a machine or at a door needs.
    Agent,
}

impl Contents {
    /// The name of the package.
    fn name(self) -> &'static str {
        match self {
            Self::Everything => "dctrl",
            Self::Agent => "dctrl-agent",
        }
    }

    fn programs(self) -> &'static [&'static str] {
        match self {
            Self::Everything => &["dctrl", "dctrl-agent", MDB_DRIVER, "dctrl-node"],
            Self::Agent => &["dctrl-agent", MDB_DRIVER],
        }
    }
}

/// The only program that is written in C.
const MDB_DRIVER: &str = "dctrl-mdb";

/// Arguments of `cargo xtask package`.
#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "they are flags")]
pub(crate) struct Package {
    /// The processor that the packages are for [default: that of this computer]
    #[arg(long)]
    arch: Option<Architecture>,
    /// Install them in a clean Debian 12 and 13 without network, sell a can there, and boot it to try
    /// the services. For another processor, this runs under emulation and also replays the recorded
    /// histories. Needs root.
    #[arg(long)]
    r#try: bool,
    /// Also make a container image, which `--try` sells a can with. Needs root.
    #[arg(long)]
    image: bool,
    /// Pack a release, whose git tag must be `v` and the version in Cargo.toml.
    #[arg(long, conflicts_with = "development")]
    tag: Option<String>,
    /// Pack the development build, which tests have made already. It serves to try the
    /// package, not to run machines.
    #[arg(long)]
    development: bool,
    /// Compile the programs and what `--try` needs, and pack nothing.
    #[arg(long, conflicts_with_all = ["try", "image", "json"])]
    only_compile: bool,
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
        ensure!(
            !(self.r#try || self.image) || setup::is_root(),
            "--try and --image install the package in a folder that is like a computer: run them as root"
        );
        let version = control::Version::find(project, self.tag.as_deref())?;
        setup::package_tools()?;
        let builder = Builder {
            project,
            architecture: self.arch.map_or_else(Architecture::host, Ok)?,
            profile: if self.development {
                Profile::Development
            } else {
                Profile::Release
            },
        };
        ensure!(
            !(self.image && builder.architecture.is_foreign()),
            "an image can only be made for the processor of this computer"
        );
        builder.build(self.r#try || self.only_compile)?;
        if self.only_compile {
            return Ok(());
        }
        self.pack_and_try(&builder, version)
    }

    fn pack_and_try(&self, builder: &Builder<'_>, mut version: control::Version) -> Result<()> {
        say("Packing");
        if self.development {
            version.text += ".development";
        }
        // Packages of an earlier version go too, so that whoever looks for one finds one.
        let folder = folder(builder);
        empty(&folder)?;
        let agent = pack(builder, &folder, Contents::Agent, &version)?;
        let everything = builder.architecture.runs_nodes();
        let everything = everything
            .then(|| pack(builder, &folder, Contents::Everything, &version))
            .transpose()?;
        let package = everything.as_ref().unwrap_or(&agent);
        let mut result = json!({
            "ok": true,
            "architecture": builder.architecture.name(),
            "package": package,
            "agent_package": agent,
            "version": version.text,
            "bytes": fs::metadata(package)?.len(),
            "agent_bytes": fs::metadata(&agent)?.len(),
        });
        if self.r#try {
            result["tried"] = trial::run(builder, &agent, everything.as_deref())?;
        }
        let mut files = Vec::from_iter([&agent].into_iter().chain(&everything).cloned());
        if self.image {
            let name = format!(
                "dctrl-image_{}_{}.tar.gz",
                version.text,
                builder.architecture.name()
            );
            let file = folder.join(name);
            let docker = image::Docker::install(builder)?;
            docker.build(package, &file)?;
            if self.r#try {
                result["tried"]["image"] = docker.sell()?;
            }
            result["image"] = json!(file);
            files.push(file);
        }
        result["checksums"] = json!(write_checksums(builder, &files)?);
        if self.json {
            println!("{result}");
        } else {
            for file in &files {
                println!("{}", file.display());
            }
        }
        Ok(())
    }
}

/// Writes the file for `sha256sum --check` next to the packages, and returns its path.
fn write_checksums(builder: &Builder<'_>, files: &[PathBuf]) -> Result<PathBuf> {
    let (folder, names) = (
        folder(builder),
        files.iter().filter_map(|it| it.file_name()),
    );
    let sums = output(Command::new("sha256sum").args(names).current_dir(&folder))?;
    let file = folder.join(format!("SHA256SUMS-{}", builder.architecture.name()));
    fs::write(&file, sums)?;
    Ok(file)
}

/// Where the packages are put.
fn folder(builder: &Builder<'_>) -> PathBuf {
    let Builder {
        project,
        architecture,
        ..
    } = builder;
    if architecture.is_foreign() {
        project
            .target
            .join(format!("package-{}", architecture.name()))
    } else {
        project.target.join("package")
    }
}

/// Makes a package's tree, and the file of it.
fn pack(
    builder: &Builder<'_>,
    folder: &Path,
    contents: Contents,
    version: &control::Version,
) -> Result<PathBuf> {
    let root = folder.join("root");
    tree::fill(builder, contents, &root, version)?;
    control::write(builder, contents, &root, version)?;
    let (name, architecture) = (contents.name(), builder.architecture.name());
    let package = root.with_file_name(format!("{name}_{}_{architecture}.deb", version.text));
    execute(
        Command::new("dpkg-deb")
            // The development build is large, and is packed only to be tried.
            .args((builder.profile == Profile::Development).then_some("-z0"))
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
