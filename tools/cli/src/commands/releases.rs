//! `dctrl releases`

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use dctrl_host::settings::spelling;
use dctrl_proto::v1::{
    Container, Manifest, MemberId, MicroVm, Release, ReleaseName, ReleasePublish, ReleaseStage,
    SiteId, bus_body::Event, manifest::Cage,
};
use dctrl_ui::table::Table;
use dctrl_ui::{features::program::progress, terminal::text};
use serde::Deserialize;
use serde_json::json;

use super::{files, records};
use crate::{
    context::Context,
    failure::Failure,
    local::{self, harmless},
    submit::{SubmitArgs, submit_and_show},
};

const LOG_BYTES_MAX: usize = 32 << 10;

/// Versions of add-ons.
#[derive(Debug, Subcommand)]
pub enum ReleasesCommand {
    /// List the releases that you may see, and the progress of their rollout
    List,
    /// Sign a manifest, and roll it out
    Publish(PublishArgs),
    /// Show a release's build log
    Log {
        /// The publisher's member id
        publisher: MemberId,
        /// The add-on
        addon: String,
        /// The release's number
        number: u64,
    },
}

/// A release.
#[derive(Args, Debug)]
pub struct PublishArgs {
    /// The add-on for which sites have named you as publisher
    addon: String,
    /// The version name to display, such as 1.2
    #[arg(id = "name", value_name = "VERSION")]
    version: String,
    /// The manifest, in TOML
    manifest: PathBuf,
    /// The sites in one rollout stage; repeat for each stage [default: a single stage with the
    /// sites of earlier releases]
    #[arg(long, value_name = "SITE,…")]
    stage: Vec<String>,
    /// How long the add-on must run without problems to count as healthy
    #[arg(long, value_name = "TIME", default_value = "30s")]
    healthy: humantime::Duration,
    /// How long a stage may take before all sites roll back
    #[arg(long = "patience", value_name = "TIME", default_value = "10m")]
    stage_timeout: humantime::Duration,
    /// A file with the build's output; its last 32 KiB are stored in the ledger
    #[arg(long, value_name = "FILE")]
    build_log: Option<PathBuf>,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// A word that is not known is refused: who writes `privileged` must hear that there is none.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    memory_mib: u32,
    cpu_percent: u32,
    container: Option<WrittenContainer>,
    micro_vm: Option<WrittenVm>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct WrittenContainer {
    image: String,
    command: Vec<String>,
    environment: Vec<String>,
    port: u32,
    health_path: String,
    network: bool,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct WrittenVm {
    kernel: String,
    initrd: String,
    arguments: String,
    life_s: u32,
}

/// Runs `dctrl releases …`.
///
/// # Errors
/// A manifest that is wrong, a refusal, or no answer from any node.
pub async fn run(context: &mut Context, command: ReleasesCommand) -> Result<(), Failure> {
    match command {
        ReleasesCommand::List => {
            let events = records::all(context, &["release"]).await?.into_iter();
            let all: Vec<_> = events
                .filter_map(|event| {
                    if let Event::Release(it) = event {
                        Some(it)
                    } else {
                        None
                    }
                })
                .collect();
            context.out.show(&json!({"releases": all}), |_| human(&all))
        }
        ReleasesCommand::Publish(args) => publish(context, args).await,
        ReleasesCommand::Log {
            publisher,
            addon,
            number,
        } => {
            let name = ReleaseName {
                publisher_id: publisher,
                addon_id: addon,
                number,
            };
            let log = local::any(context, async |mut node| {
                node.get_build_log(name.clone()).await
            })
            .await?;
            context.out.show(log.get_ref(), |it| harmless(&it.text))
        }
    }
}

async fn publish(context: &mut Context, args: PublishArgs) -> Result<(), Failure> {
    let seconds = |time: humantime::Duration| time.as_secs().try_into().unwrap_or(u32::MAX);
    let stage = |sites: &String| ReleaseStage {
        site_ids: sites
            .split([',', ';', ' '])
            .filter(|id| !id.is_empty())
            .map(SiteId::from)
            .collect(),
    };
    let publish = ReleasePublish {
        addon_id: args.addon,
        version: args.version,
        manifest: Some(manifest(context, &args.manifest).await?),
        stages: args.stage.iter().map(stage).collect(),
        healthy_s: seconds(args.healthy),
        patience_s: seconds(args.stage_timeout),
        build_log: args
            .build_log
            .as_deref()
            .map(build_log)
            .transpose()?
            .unwrap_or_default(),
    };
    submit_and_show(context, &args.submit, &publish).await
}

async fn manifest(context: &Context, path: &Path) -> Result<Manifest, Failure> {
    let wrong = |why: String| {
        Failure::usage(
            "release.manifest",
            format!("{}: {}", path.display(), why.trim_end()),
        )
    };
    let text =
        spelling::text(&local::read(path, 1 << 20)?).map_err(|error| wrong(error.to_string()))?;
    let Written {
        memory_mib,
        cpu_percent,
        container,
        micro_vm,
    } = toml::from_str(&text).map_err(|error| wrong(error.to_string()))?;
    let digest = async |file: &str| {
        let (site, name) = file.split_once('/').ok_or_else(|| {
            wrong("kernel and initrd are files of a site, as SITE/NAME".to_owned())
        })?;
        Ok::<_, Failure>(files::find(context, &site.into(), name).await?.digest)
    };
    let sandbox = match (container, micro_vm) {
        (
            Some(WrittenContainer {
                image,
                command,
                environment,
                port,
                health_path,
                network,
            }),
            None,
        ) => Cage::Container(Container {
            image,
            command,
            environment,
            port,
            health_path,
            network,
        }),
        (None, Some(it)) => Cage::MicroVm(MicroVm {
            kernel: digest(&it.kernel).await?,
            initrd: digest(&it.initrd).await?,
            arguments: it.arguments,
            life_s: it.life_s,
        }),
        _ => return Err(wrong("it has either [container] or [micro_vm]".to_owned())),
    };
    Ok(Manifest {
        cage: Some(sandbox),
        memory_mib,
        cpu_percent,
    })
}

/// Its end, without colours.
fn build_log(path: &Path) -> Result<String, Failure> {
    let bytes = local::read(path, 256 << 20)?;
    let text =
        spelling::text(&bytes).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned());
    let mut parts = text.split("\x1b[");
    let first = parts.next().into_iter();
    let plain: String = first
        .chain(parts.map(|part| {
            part.split_once(|sign: char| sign.is_ascii_alphabetic())
                .map_or("", |(_, rest)| rest)
        }))
        .collect();
    let plain = harmless(&plain).replace(['\u{202d}', '\u{202e}'], "");
    Ok(plain[plain.ceil_char_boundary(plain.len().saturating_sub(LOG_BYTES_MAX))..].to_owned())
}

fn human(all: &[Release]) -> String {
    let mut table = Table::new(&["publisher", "add-on", "number", "version", "time", "state"]);
    for it in all {
        table.row([
            it.publisher_id.to_string(),
            it.addon_id.clone(),
            it.number.to_string(),
            it.version.clone(),
            text::time(it.time_ms),
            progress(it),
        ]);
    }
    if all.is_empty() {
        "no releases\n".to_owned()
    } else {
        table.to_string()
    }
}
