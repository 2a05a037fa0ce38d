//! `dctrl federation card`: an operator's keys, settings and card.

use std::path::{Path, PathBuf};

use clap::Args;
use dctrl_auth::Identity;
use dctrl_host::clock::now_ms;
use serde::Serialize;

use super::{
    card::{Card, Content, Hex, Machine, Node, Person},
    faults::elsewhere,
    files,
    network::Network,
    settings::{NodeSetup, PORTS},
};
use crate::{commands::wallet, failure::Failure, output::Output};

/// Longest name, bytes, as the ledger has it.
const NAME_BYTES_MAX: usize = 32;

/// Options of `dctrl federation card`.
#[derive(Args, Clone, Debug)]
pub struct CardArgs {
    /// The short name for you and your node, using a-z, 0-9 and `-`
    #[arg(long, value_parser = id)]
    name: String,
    /// The host name or address at which others reach your node. Omit it for a person without a
    /// node, such as a copayer
    #[arg(long, value_parser = host)]
    host: Option<String>,
    /// The id of one of your machines; may be repeated
    #[arg(long = "machine", value_name = "ID", value_parser = id, requires = "host")]
    machines: Vec<String>,
    /// Your wallet key, if you are a copayer: the record from `dctrl wallet key`, or its
    /// fingerprint
    #[arg(long, value_name = "FILE|FINGERPRINT")]
    copayer: Option<String>,
    /// Your display name [default: the same as --name]
    #[arg(long, value_name = "TEXT")]
    person: Option<String>,
    /// The bitcoin network to use
    #[arg(long, value_enum, default_value = "bitcoin")]
    network: Network,
    /// The first of the node's five ports: gossip, event bus, RPC socket, API and web pages
    #[arg(long, default_value = "17000", value_parser = clap::value_parser!(u16).range(1024..=i64::from(u16::MAX - PORTS)))]
    port: u16,
    /// Where the node finds bitcoind or the simulated chain [default: on this computer]
    #[arg(long, value_name = "URL")]
    chain_url: Option<String>,
    /// The folder for all files. Existing keys in it are reused [default: this folder]
    #[arg(long)]
    dir: Option<PathBuf>,
}

impl CardArgs {
    /// A file of this name in the folder.
    fn file(&self, name: &str) -> PathBuf {
        let folder = self.dir.as_deref();
        folder.map_or_else(|| name.into(), |folder| folder.join(name))
    }
}

#[derive(Debug, Serialize)]
struct Made {
    card: PathBuf,
    /// Settings that were not there before.
    settings: Vec<PathBuf>,
    /// A card was there that said something else.
    replaced: bool,
    content: Content,
}

/// Runs `dctrl federation card`.
///
/// # Errors
/// An option does not fit, a key file is not ours, or the disk refuses.
pub(super) fn card(out: &mut Output, args: &CardArgs) -> Result<(), Failure> {
    let setup = NodeSetup {
        port: args.port,
        network: args.network,
        chain_url: args.chain_url.as_deref(),
    };
    let host = args.host.as_deref();
    if args.network.is_real()
        && let Some(why) = host.and_then(elsewhere)
    {
        let message = format!("the others cannot reach {why}: name your computer as they see it");
        return Err(Failure::usage("card.host", message));
    }
    let copayer = args.copayer.as_deref();
    let copayer = copayer.map(|one| fingerprint(one, args.network));
    let copayer = copayer.transpose()?;
    let keys = Keys::make(args)?;
    let content = Content {
        network: args.network,
        signed_at_ms: now_ms(),
        member: Person {
            id: args.name.clone(),
            name: args.person.clone().unwrap_or_else(|| args.name.clone()),
            key: Hex(keys.member.public_key()),
            copayer,
        },
        node: host
            .zip(keys.node.as_ref())
            .map(|(host, key)| node(&args.name, key, setup.endpoints(host))),
        machines: args
            .machines
            .iter()
            .zip(&keys.machines)
            .map(|(id, key)| Machine {
                id: id.clone(),
                key: Hex(key.public_key()),
                curve_key: Hex(key.curve_public()),
            })
            .collect(),
    };
    let file = args.file(&format!("{}.card.json", args.name));
    let before = Card::read(&file).ok();
    let replaced = before.is_some_and(|card| {
        let signed_at_ms = content.signed_at_ms;
        let same = Content {
            signed_at_ms,
            ..card.card
        };
        same != content
    });
    let card = Card::sign(content, &keys.all());
    files::write(&file, &card.to_text())?;
    let made = Made {
        card: file,
        settings: settings(args, &setup)?,
        replaced,
        content: card.card,
    };
    out.show(&made, human)
}

/// Whose keys are on the card.
struct Keys {
    member: Identity,
    node: Option<Identity>,
    machines: Vec<Identity>,
}

impl Keys {
    fn make(args: &CardArgs) -> Result<Self, Failure> {
        let machine = |id: &String| files::keys(&of_machine(args, id, "agent.key"));
        let node = args.host.as_ref();
        Ok(Self {
            member: files::keys(&args.file(&format!("{}.key", args.name)))?,
            node: node
                .map(|_| files::keys(&args.file("node.key")))
                .transpose()?,
            machines: args
                .machines
                .iter()
                .map(machine)
                .collect::<Result<_, _>>()?,
        })
    }

    fn all(&self) -> Vec<&Identity> {
        let rest = self.node.iter().chain(&self.machines);
        [&self.member].into_iter().chain(rest).collect()
    }
}

fn node(name: &str, key: &Identity, endpoints: [String; 3]) -> Node {
    let [gossip, bus, door] = endpoints;
    Node {
        name: name.to_owned(),
        key: Hex(key.public_key()),
        curve_key: Hex(key.curve_public()),
        gossip,
        bus,
        door,
    }
}

/// A file of a machine, each of which has a folder.
fn of_machine(args: &CardArgs, machine: &str, name: &str) -> PathBuf {
    args.file(&format!("machine-{machine}")).join(name)
}

/// Writes the settings that are missing, and says which.
fn settings(args: &CardArgs, setup: &NodeSetup<'_>) -> Result<Vec<PathBuf>, Failure> {
    let has_node = args.host.is_some();
    let node = has_node.then(|| (args.file("node.toml"), setup.node()));
    let client = (
        args.file("dctrl.toml"),
        setup.client(&args.name.as_str().into(), has_node),
    );
    let machines = args.machines.iter();
    let agents = machines.map(|id| {
        (
            of_machine(args, id, "agent.toml"),
            setup.agent(&id.as_str().into()),
        )
    });
    let mut written = Vec::new();
    for (file, text) in node.into_iter().chain([client]).chain(agents) {
        if files::write_first(&file, &text)? {
            written.push(file);
        }
    }
    Ok(written)
}

/// A name that can be part of a key and of a file's name.
fn id(text: &str) -> Result<String, String> {
    let fits = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
    if (1..=NAME_BYTES_MAX).contains(&text.len()) && text.bytes().all(fits) {
        return Ok(text.to_owned());
    }
    Err(format!(
        "1 to {NAME_BYTES_MAX} characters of a-z, 0-9 and -"
    ))
}

/// A name or an address without port, as people copy it from elsewhere.
fn host(text: &str) -> Result<String, String> {
    let text = text.trim().trim_end_matches('/');
    let bare = text.split_once("://").map_or(text, |(_, rest)| rest);
    let unbracketed = bare.trim_start_matches('[').trim_end_matches(']');
    if unbracketed.parse::<std::net::Ipv6Addr>().is_ok() {
        return Ok(format!("[{unbracketed}]"));
    }
    let fits = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-');
    if !bare.is_empty() && bare.bytes().all(fits) {
        return Ok(bare.to_ascii_lowercase());
    }
    Err("a name such as mate.example.org or an address; the port is for --port".to_owned())
}

/// A copayer's fingerprint, itself or from the key record.
fn fingerprint(text: &str, network: Network) -> Result<Hex<4>, Failure> {
    let mut bytes = [0; 4];
    if hex::decode_to_slice(text, &mut bytes).is_ok() {
        return Ok(Hex(bytes));
    }
    let print = wallet::fingerprint_in(Path::new(text), network.parameters())?;
    Ok(Hex(print.to_bytes()))
}

fn human(made: &Made) -> String {
    let content = &made.content;
    let card = made.card.display();
    let mut text = match &content.node {
        Some(node) => format!(
            "{}: a node on {}, reached at {}\n",
            node.name,
            content.network,
            node.endpoints().join(", ")
        ),
        None => format!(
            "{}: a person without a node, on {}. For a node add --host\n",
            content.member.id, content.network
        ),
    };
    for machine in &content.machines {
        text += &format!("machine {}\n", machine.id);
    }
    if let Some(print) = content.member.copayer {
        text += &format!("copayer with the key {print} of the wallet\n");
    }
    for file in &made.settings {
        text += &format!("wrote {}: look through it\n", file.display());
    }
    if made.replaced {
        text += "The card says something else than before: who has the old one needs this one.\n";
    }
    text + &format!(
        "Send {card} to the other operators. It has no secret. The files that end in .key stay \
         here: back them up.\n"
    )
}

#[cfg(test)]
mod tests;
