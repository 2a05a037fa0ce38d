//! Runs a stored federation again.

use std::{fs, path::Path};

use anyhow::{Context, Result};

use super::{API_PORT, BUS_PORT, Federation, GOSSIP_PORT, NODE_PORTS, Options, RPC_PORT};
use crate::{
    ports::{CHAIN, free_ports, take},
    programs::Programs,
};

impl Federation {
    /// Takes over a folder that `dctrl testnet init` made for the simulated chain; starts nothing.
    /// The settings of the nodes, standbys included, and of the command line are
    /// changed to free ports. The roster stays, so the nodes are told where to dial instead.
    ///
    /// # Errors
    /// If the folder is not like that.
    pub fn reopen(programs: Programs, dir: &Path) -> Result<Self> {
        let cli = dir.join("dctrl.toml");
        let settings = fs::read_to_string(&cli)?;
        let (old, ports) = (base_port(&settings)?, free_ports()?);
        let files = (1..).map(|node| dir.join(format!("node-{node}/node.toml")));
        let files = Vec::from_iter(files.take_while(|file| file.exists()));
        let nodes = u16::try_from(files.len())?;
        let addresses = |offset: u16| [old, ports.base()].map(|base| address(base + offset));
        let moved = |text: String| {
            let all = (0..nodes * NODE_PORTS).chain([CHAIN]).map(addresses);
            all.fold(text, |text, [from, to]| text.replace(&from, &to))
        };
        let offsets = |node| [GOSSIP_PORT, BUS_PORT, RPC_PORT].map(|it| node * NODE_PORTS + it);
        let dial = (0..nodes).flat_map(offsets).map(addresses);
        let dial = Vec::from_iter(dial.map(|[from, to]| format!("tcp://{from}=tcp://{to}")));
        fs::write(cli, moved(settings))?;
        for node in &files {
            let settings = moved(fs::read_to_string(node)?);
            fs::write(node, format!("{settings}\n[net]\ndial = {dial:?}\n"))?;
        }
        let options = Options {
            nodes,
            ..Options::default()
        };
        Self::of(options, programs, dir, ports)
    }

    /// Takes over a folder that [`Self::init`] made with these options, on the ports that it had.
    ///
    /// # Errors
    /// If the folder is not like that, or one of the ports is in use.
    pub fn resume(options: Options, programs: Programs, dir: &Path) -> Result<Self> {
        let base = base_port(&fs::read_to_string(dir.join("dctrl.toml"))?)?;
        let ports = take(base).with_context(|| format!("the ports from {base} on are in use"))?;
        Self::of(options, programs, dir, ports)
    }
}

/// From the settings of the command line.
fn base_port(settings: &str) -> Result<u16> {
    let (_, api) = settings.split_once("127.0.0.1:").context("no node")?;
    let (api, _) = api.split_once('"').context("no port")?;
    Ok(api.parse::<u16>()? - API_PORT)
}

fn address(port: u16) -> String {
    format!("127.0.0.1:{port}")
}
