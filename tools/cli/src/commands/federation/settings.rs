//! Writes the first settings files next to an operator's keys. Comments mark what to review.

use std::path::Path;

use dctrl_proto::v1::{MachineId, MemberId};

use super::network::Network;

/// The node's ports, from the first one on.
const BUS: u16 = 1;
const RPC: u16 = 2;
const API: u16 = 3;
const PAGES: u16 = 4;
/// How many ports a node has.
pub(super) const PORTS: u16 = 5;

/// Where bitcoind keeps its cookie if a system service runs it.
const SERVICE_FOLDER: &str = "/var/lib/bitcoind";

/// Where a node is and what it follows.
#[derive(Debug)]
pub(super) struct NodeSetup<'a> {
    /// The first port.
    pub(super) port: u16,
    pub(super) network: Network,
    /// Of bitcoind or of the simulated chain; none for the usual one.
    pub(super) chain_url: Option<&'a str>,
}

impl NodeSetup<'_> {
    /// The endpoints that `host` makes of the ports: gossip, bus and RPC.
    pub(super) fn endpoints(&self, host: &str) -> [String; 3] {
        [0, BUS, RPC].map(|port| format!("tcp://{host}:{}", self.port + port))
    }

    fn chain_url(&self) -> String {
        let usual = || match self.network {
            Network::Simulated => format!("http://127.0.0.1:{}", self.port + 900),
            other => format!("http://127.0.0.1:{}", other.rpc_port()),
        };
        self.chain_url.map_or_else(usual, str::to_owned)
    }

    /// `node.toml`.
    pub(super) fn node(&self) -> String {
        let [gossip, bus, door] = self.endpoints("0.0.0.0").map(|one| quoted(&one));
        let api = quoted(&format!("127.0.0.1:{}", self.port + API));
        let pages = quoted(&format!("127.0.0.1:{}", self.port + PAGES));
        format!(
            "# `dctrl-node settings` explains these and all other settings.\n\
             genesis = \"genesis.json\"\nkey = \"node.key\"\ndata = \"data\"\n\n\
             # The first three must be reached by the other operators and by machines.\n\
             [gossip]\nlisten = {gossip}\n\n[bus]\nlisten = {bus}\ndoor = {door}\n\n\
             [api]\nlisten = {api}\n\n[web]\nlisten = {pages}\n\n\
             # For members' passwords. Without the key file, people unseal it at each start.\n\
             [vault]\nfile = \"vault\"\nkey_file = \"vault.key\"\n\n\
             {}\n{}\n[log]\ndir = \"log\"\n",
            self.backend(),
            self.prices(),
        )
    }

    fn backend(&self) -> String {
        let url = quoted(&self.chain_url());
        if self.network == Network::Simulated {
            return format!("[[chain.backend]]\nkind = \"simulated\"\nurl = {url}\n");
        }
        let cookie = quoted(&cookie(self.network));
        format!(
            "# Your own bitcoind. A second backend is compared with it: add one.\n\
             [[chain.backend]]\nkind = \"bitcoind\"\nurl = {url}\ncookie = {cookie}\n\
             zmq_rawtx = \"tcp://127.0.0.1:28332\"\nzmq_hashblock = \"tcp://127.0.0.1:28332\"\n\
             zmq_sequence = \"tcp://127.0.0.1:28332\"\n"
        )
    }

    fn prices(&self) -> String {
        if !self.network.is_real() {
            return "[price]\nfixed = [\"EUR:60000\"]\n".to_owned();
        }
        let source = |(name, shape, url): (&str, &str, &str)| {
            format!(
                "[[price.source]]\nname = {}\nshape = {}\nurl = {}\ncurrency = \"EUR\"\n",
                quoted(name),
                quoted(shape),
                quoted(url)
            )
        };
        let sources = [
            (
                "Kraken",
                "kraken",
                "https://api.kraken.com/0/public/Ticker?pair=XBTEUR",
            ),
            (
                "Bitstamp",
                "bitstamp",
                "https://www.bitstamp.net/api/v2/ticker/btceur/",
            ),
            (
                "Coinbase",
                "coinbase",
                "https://api.coinbase.com/v2/prices/BTC-EUR/spot",
            ),
        ];
        sources.map(source).join("\n")
    }

    /// `dctrl.toml` of who has this node; `member` is the person's id.
    pub(super) fn client(&self, member: &MemberId, has_node: bool) -> String {
        let api = quoted(&format!("http://127.0.0.1:{}", self.port + API));
        let pages = quoted(&format!("http://127.0.0.1:{}", self.port + PAGES));
        let mut text = if has_node {
            format!("nodes = [{api}]\npages = [{pages}]\n")
        } else {
            "# Ask an operator for the URL of a node's API.\nnodes = []\n".to_owned()
        };
        text += &format!(
            "key = {}\ngenesis = \"genesis.json\"\n",
            quoted(&format!("{member}.key"))
        );
        if self.network == Network::Simulated {
            text += &format!("chain_url = {}\n", quoted(&self.chain_url()));
        }
        text
    }

    /// A machine's `agent.toml`, in a folder next to the genesis.
    pub(super) fn agent(&self, machine: &MachineId) -> String {
        let actuator = if self.network.is_real() {
            "# How the motors are wired: see the manual, and run `dctrl-agent --check` before they\n\
             # have power.\n\
             [actuator]\nkind = \"gpio\"\nactive_low = true\n\n\
             [[slot]]\nname = \"A1\"\nline = 5\npulse_ms = 200\n"
        } else {
            "# Nothing moves; the file records what a motor's line would have seen.\n\
             [actuator]\nkind = \"fake\"\ntrace = \"actuator.trace\"\n\n\
             # One for each slot of the machine.\n[[slot]]\nname = \"A1\"\nline = 0\npulse_ms = 200\n"
        };
        format!(
            "genesis = \"../genesis.json\"\nkey = \"agent.key\"\nmachine = {}\n\
             journal = \"journal\"\nscreen = \"page\"\n\n{actuator}",
            quoted(machine)
        )
    }
}

/// bitcoind's cookie if it is on this computer, or else where a service has it.
fn cookie(network: Network) -> String {
    let home = std::env::var("HOME").map(|home| format!("{home}/.bitcoin"));
    let folders = home.into_iter().chain([SERVICE_FOLDER.to_owned()]);
    let mut files = folders.map(|folder| format!("{folder}/{}", network.cookie()));
    let found = files.find(|file| Path::new(file).exists());
    found.unwrap_or_else(|| format!("{SERVICE_FOLDER}/{}", network.cookie()))
}

/// A TOML basic string, whose escapes are those of JSON.
fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_agents_settings_have_a_slot_to_fill_in_on_every_network() {
        for network in [Network::Simulated, Network::Regtest, Network::Bitcoin] {
            let settings = NodeSetup {
                port: 17000,
                network,
                chain_url: None,
            }
            .agent(&"m1".into());
            assert!(
                settings.contains("\n[[slot]]\nname = \"A1\"\nline = "),
                "{settings}"
            );
        }
    }
}
