//! `dctrl addons`

use std::io::{Read, Write};

use clap::{Args, Subcommand};
use dctrl_proto::v1::{
    Addon, AddonName, AddonSet, ConsoleInput, ExecRequest, MemberId, SiteId, bus_body::Event,
};
use dctrl_ui::{features::program::health, terminal::safe::printable};
use serde_json::json;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;

use super::records;
use crate::{
    context::Context,
    failure::Failure,
    local::{self, For, Local, harmless},
    submit::{SubmitArgs, submit_and_show},
};

/// Containers and micro-VMs of sites.
#[derive(Debug, Subcommand)]
pub enum AddonsCommand {
    /// List the add-ons that you can see, with their status
    List,
    /// Set an add-on's node, publisher and audience. Omitted options keep their values
    Set {
        /// Which.
        #[command(flatten)]
        which: Which,
        /// The node that runs the add-on
        #[arg(long, value_name = "NAME")]
        at: Option<String>,
        /// The member who publishes its releases
        #[arg(long, value_name = "MEMBER")]
        publisher: Option<MemberId>,
        /// Who may open its pages (initially staff)
        #[arg(long = "for", value_enum, ignore_case = true)]
        shown_to: Option<For>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Show an add-on's latest output
    Log(Which),
    /// Run a command in a container
    Exec {
        /// Which.
        #[command(flatten)]
        which: Which,
        /// The program and its arguments, after `--`
        #[arg(last = true, required = true)]
        command: Vec<String>,
    },
    /// Connect to a micro-VM's console. Press Ctrl-C to leave
    Console(Which),
    /// Print the path of an add-on's pages on its node, valid for one to two hours
    Open(Which),
}

/// One add-on.
#[derive(Args, Debug)]
pub struct Which {
    /// The site
    site: SiteId,
    /// The add-on's name, such as `camera`
    id: String,
}

/// Runs `dctrl addons …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: AddonsCommand) -> Result<(), Failure> {
    match command {
        AddonsCommand::List => list(context).await,
        AddonsCommand::Set {
            which,
            at,
            publisher,
            shown_to,
            submit,
        } => {
            let before = which.find(context).await?.unwrap_or_default();
            let set = AddonSet {
                site_id: which.site,
                id: which.id,
                node: at.unwrap_or(before.node),
                publisher_id: publisher.unwrap_or(before.publisher_id),
                shown_to: shown_to.map_or(before.shown_to, Into::into),
            };
            if set.node.is_empty() || set.publisher_id.is_empty() {
                return Err(Failure::usage(
                    "addon.node",
                    "a new add-on needs --at and --publisher",
                ));
            }
            submit_and_show(context, &submit, &set).await
        }
        AddonsCommand::Log(which) => {
            let log = which
                .node(context, None)
                .await?
                .get_addon_log(which.name())
                .await?;
            context.out.show(log.get_ref(), |it| harmless(&it.text))
        }
        AddonsCommand::Open(which) => {
            let path = which
                .node(context, Some(&["/".to_owned()]))
                .await?
                .open_addon(which.name())
                .await?;
            context
                .out
                .show(path.get_ref(), |it| printable(&it.text) + "\n")
        }
        AddonsCommand::Exec { which, command } => exec(context, &which, command).await,
        AddonsCommand::Console(which) => {
            console(which.node(context, Some(&[])).await?, which.name()).await
        }
    }
}

pub(super) async fn all(context: &Context) -> Result<Vec<Addon>, Failure> {
    let events = records::all(context, &["addon"]).await?.into_iter();
    Ok(events
        .filter_map(|event| {
            if let Event::Addon(it) = event {
                Some(it)
            } else {
                None
            }
        })
        .collect())
}

impl Which {
    fn name(&self) -> AddonName {
        AddonName {
            site_id: self.site.clone(),
            id: self.id.clone(),
        }
    }

    async fn find(&self, context: &Context) -> Result<Option<Addon>, Failure> {
        Ok(all(context)
            .await?
            .into_iter()
            .find(|one| one.site_id == self.site && one.id == self.id))
    }

    /// The one that runs it. With words, the token is for them alone.
    async fn node(&self, context: &Context, words: Option<&[String]>) -> Result<Local, Failure> {
        let addon = self.find(context).await?;
        let addon = addon.ok_or_else(|| {
            Failure::not_found(
                "addon",
                format!("Site {} has no add-on {} for you.", self.site, self.id),
            )
        })?;
        let audience = words
            .map(|words| self.name().audience(&addon.node, words))
            .unwrap_or_default();
        local::client(
            context,
            &local::url_of(context, &addon.node).await?,
            &audience,
        )
    }
}

async fn console(mut node: Local, addon: AddonName) -> Result<(), Failure> {
    let (typed, input) = mpsc::channel(8);
    // Not one of the runtime's, which would wait for a line at the end.
    std::thread::spawn(move || {
        let (mut next, mut bytes) = (
            ConsoleInput {
                addon: Some(addon),
                bytes: Vec::new(),
            },
            [0; 1024],
        );
        while typed.blocking_send(next).is_ok()
            && let Ok(count @ 1..) = std::io::stdin().read(&mut bytes)
        {
            next = ConsoleInput {
                addon: None,
                bytes: bytes[..count].to_vec(),
            };
        }
    });
    let mut output = node.console(ReceiverStream::new(input)).await?.into_inner();
    while let Some(piece) = output.message().await? {
        crate::console::Stdout
            .write_all(harmless(&String::from_utf8_lossy(&piece.bytes)).as_bytes())?;
        crate::console::Stdout.flush()?;
    }
    Ok(())
}

async fn exec(context: &mut Context, which: &Which, command: Vec<String>) -> Result<(), Failure> {
    let done = which
        .node(context, Some(&command))
        .await?
        .exec(ExecRequest {
            addon: Some(which.name()),
            command,
        })
        .await?
        .into_inner();
    let output = String::from_utf8_lossy(&done.output);
    context.out.show(
        &json!({"code": done.code, "output": output, "cut": done.cut}),
        |_| harmless(&output) + if done.cut { "\n… and more\n" } else { "" },
    )?;
    if done.code == 0 {
        return Ok(());
    }
    eprintln!("the command has ended with {}", done.code);
    Err(Failure::AlreadyPrinted)
}

async fn list(context: &mut Context) -> Result<(), Failure> {
    let all = all(context).await?;
    let lines = all
        .iter()
        .map(|it| printable(&format!("{} {}: {}", it.site_id, it.id, health(it))) + "\n");
    context.out.show(&json!({"addons": all}), |_| {
        if all.is_empty() {
            "no add-ons\n".to_owned()
        } else {
            lines.collect()
        }
    })
}
