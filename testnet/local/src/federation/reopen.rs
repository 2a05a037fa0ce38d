//! Runs a stored federation again.

use std::{fs, path::Path};

use anyhow::{Context, Result};

use super::{API_PORT, BUS_PORT, Federation, GOSSIP_PORT, NODE_PORTS, Options, RPC_PORT};
use crate::{
    ports::{CHAIN, free_ports, take},
    programs::Programs,
};

impl Federation {
    /// Takes over a folder that `dctrl testnet init` made for one node and the simulated
    /// chain; starts nothing. The settings of the node and the command line are changed to
    /// free ports. The genesis cannot change, so the node is told where to dial instead.
    ///
    /// # Errors
    /// If the folder is not like that.
    pub fn reopen(programs: Programs, dir: &Path) -> Result<Self> {
        let (cli, node) = (dir.join("dctrl.toml"), dir.join("node-1/node.toml"));
        let settings = fs::read_to_string(&cli)?;
        let (old, ports) = (base_port(&settings)?, free_ports()?);
        let addresses = |offset: u16| [old, ports.base()].map(|base| address(base + offset));
        let moved = |text: String| {
            let all = (0..NODE_PORTS).chain([CHAIN]).map(addresses);
            all.fold(text, |text, [from, to]| text.replace(&from, &to))
        };
        let dial = [GOSSIP_PORT, BUS_PORT, RPC_PORT].map(addresses);
        let dial = dial.map(|[from, to]| format!("tcp://{from}=tcp://{to}"));
        fs::write(cli, moved(settings))?;
        let settings = moved(fs::read_to_string(&node)?);
        fs::write(node, format!("{settings}\n[net]\ndial = {dial:?}\n"))?;
        let options = Options {
            nodes: 1,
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
