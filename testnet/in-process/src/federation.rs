//! A federation in this process: how it is created, started and stopped.

use std::{
    fs,
    net::Ipv4Addr,
    path::{Path, PathBuf},
};

use dctrl_auth::Identity;
use dctrl_host::settings::read_genesis;
use dctrl_proto::v1::{Genesis, MachineView};
use dctrl_proto::{genesis::cluster_id, protocol_version::NEWEST};
use dctrl_testnet::{Ports, free_ports};

use tempfile::TempDir;
use tokio::{net::TcpListener, runtime::Runtime};
use tracing_subscriber::EnvFilter;

use crate::{Browser, Machine, Mailbox, Output, Rest, User, node::Node, user, wait_until};

/// The port layout of `dctrl testnet init`, counted from the base port.
const PORTS_PER_NODE: u16 = 10;
const API_PORT: u16 = 3;
const PAGES_PORT: u16 = 4;
const PARTNERS_PORT: u16 = 8;
const CHAIN_PORT: u16 = 900;

/// How a federation differs from the default.
#[derive(Clone, Debug)]
pub struct Options {
    /// The number of nodes, named `alpha`, `bravo`, `charlie`, `delta` and so on.
    pub nodes: u16,
    /// More TOML tables for each node's settings.
    pub settings: String,
    /// The protocol version that it is founded with, and keeps until [`Federation::upgrade_node`].
    pub protocol_version: u32,
    /// Without bitcoin there are no copayers, and `A1` costs 1.50 euros.
    pub has_bitcoin: bool,
    /// How long a machine may be silent, if not as long as usual.
    pub heartbeat_ms_max: Option<u32>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            nodes: 1,
            settings: String::new(),
            protocol_version: NEWEST,
            has_bitcoin: true,
            heartbeat_ms_max: None,
        }
    }
}

/// A running federation. Dropping it stops it and deletes its folder.
///
/// It begins as `dctrl testnet init` makes it: the members `operator`, `alice` and `copayer-1` to
/// `copayer-3`, and the machine `m1` with the slots `A1` (1,500 sats), `A2` (2.50 euros) and `A3`
/// (empty). A bitcoin costs 60,000 euros.
pub struct Federation {
    // Fields are dropped in this order: the nodes first, their folder and ports last.
    nodes: Vec<Node>,
    /// Runs the simulated chain and the mail server.
    _services: Runtime,
    mailbox: Mailbox,
    cluster: [u8; 32],
    /// The nodes that announce and approve the newest protocol version.
    upgraded: Vec<u16>,
    folder: TempDir,
    ports: Ports,
}

impl Federation {
    /// Starts a federation of one node.
    #[must_use]
    pub fn start() -> Self {
        Self::start_with(&Options::default())
    }

    /// Starts a federation, and waits until every node knows the chain and the exchange rate.
    #[must_use]
    pub fn start_with(options: &Options) -> Self {
        if let Ok(filter) = EnvFilter::try_from_default_env() {
            // Fails if another test in this process was first, which is fine.
            let _ = tracing_subscriber::fmt().with_env_filter(filter).try_init();
        }
        let folder = tempfile::Builder::new().prefix("dctrl-test-").tempdir();
        let folder = folder.expect("a temporary folder");
        let ports = free_ports().expect("free ports");
        let cluster = create_files(folder.path(), options, ports.base());
        let mailbox = Mailbox::default();
        let (services, mail_port) = start_services(ports.base() + CHAIN_PORT, &mailbox);
        let mut federation = Self {
            nodes: Vec::new(),
            _services: services,
            mailbox,
            cluster,
            upgraded: Vec::new(),
            folder,
            ports,
        };
        for node in 0..options.nodes {
            let settings = federation.write_settings(node, mail_port, &options.settings);
            federation.nodes.push(Node::start(&settings, true));
        }
        for node in 0..options.nodes {
            federation.wait_until_ready(node);
        }
        federation
    }

    fn settings_file(&self, node: u16) -> PathBuf {
        self.path(&format!("node-{}/node.toml", node + 1))
    }

    fn write_settings(&self, node: u16, mail_port: u16, more: &str) -> PathBuf {
        let file = self.settings_file(node);
        let generated = fs::read_to_string(&file).expect("the node's settings");
        let web = format!("[web]\nurl = '{}'", self.pages_url(node));
        let settings = format!(
            "{}\n[mail]\nhost = '127.0.0.1'\nport = {mail_port}\nsecurity = 'none'\n\
             from = 'Testnet <testnet@example.org>'\n\n{more}\n",
            generated.replace("[web]", &web),
        );
        fs::write(&file, settings).expect("the node's settings are written");
        file
    }

    fn wait_until_ready(&mut self, node: u16) {
        let rest = self.operator().at_node(node).rest();
        wait_until("a node to be ready", || {
            self.nodes.iter_mut().for_each(Node::assert_running);
            let status = rest.try_get("status")?.json();
            let is_ready = if status["network"] == "" {
                status["final_height"].as_u64() > Some(0)
            } else {
                status["chain_tip"].is_object() && status["rates"][0].is_object()
            };
            is_ready.then_some(()).ok_or_else(|| status.to_string())
        });
    }

    /// Restarts a node as if its operator had installed a release with the newest protocol version.
    pub fn upgrade_node(&mut self, node: u16) {
        self.upgraded.push(node);
        self.restart_node(node);
    }

    /// Stops a node in an orderly way, and starts it again with the same files.
    pub fn restart_node(&mut self, node: u16) {
        self.while_stopped(node, || ());
    }

    /// The same, with something to do in between.
    pub fn while_stopped(&mut self, node: u16, work: impl FnOnce()) {
        drop(self.nodes.remove(node.into()));
        work();
        let restarted = Node::start(&self.settings_file(node), !self.upgraded.contains(&node));
        self.nodes.insert(node.into(), restarted);
        self.wait_until_ready(node);
    }

    /// Stops the last node for good.
    pub fn stop_last_node(&mut self) {
        self.nodes.pop();
    }

    /// Waits until all nodes have caught up with the first one. Then asserts that their states are
    /// equal, that the books sum to zero, and that all goods are accounted for.
    #[track_caller]
    pub fn assert_consistent(&self) {
        let operator = self.operator();
        let rest = operator.rest();
        let height = rest.get("status").json()["height"].as_u64();
        let digests = (0..).take(self.nodes.len()).map(|node| {
            let rest = operator.at_node(node).rest();
            rest.wait_for("status", |status| status["final_height"].as_u64() >= height);
            let block = rest.get(&format!("blocks/{}", height.unwrap_or_default()));
            block.field("state_digest")
        });
        let digests: Vec<_> = digests.collect();
        let is_same = |digest: &String| !digest.is_empty() && *digest == digests[0];
        assert!(digests.iter().all(is_same), "states differ: {digests:?}");
        let books = rest.get("balances").json();
        assert_eq!(books["sum_sats"], 0, "{books}");
        let machines: Vec<MachineView> =
            serde_json::from_value(rest.get("machines").json()["machines"].take())
                .expect("a list of machines");
        for slot in machines.iter().flat_map(|machine| &machine.slots) {
            let known = u64::from(slot.stock + slot.held) + slot.sold + slot.shrinkage;
            assert_eq!(slot.received, known, "goods are missing: {slot:?}");
        }
    }

    /// Runs a command, which may fail, without anybody's settings, key or node.
    #[must_use]
    pub fn bare_cli(&self, line: &str) -> Output {
        user::run(self.folder.path(), line, &[])
    }

    /// The address of the simulated chain.
    #[must_use]
    pub fn chain_url(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.base() + CHAIN_PORT)
    }

    /// A row of a node's state, as its operator could read it from the disk.
    #[must_use]
    pub fn row(&self, node: u16, key: &[u8]) -> Option<Vec<u8>> {
        self.nodes[usize::from(node)].row(key)
    }

    /// The federation's operator.
    #[must_use]
    pub fn operator(&self) -> User<'_> {
        self.user("operator")
    }

    /// Whoever holds the key `keys/ID.key`. If there is no such key it is made, and its holder is
    /// not a member yet.
    #[must_use]
    pub fn user(&self, id: &str) -> User<'_> {
        let file = self.path(&format!("keys/{id}.key"));
        if !file.exists() {
            let key = Identity::generate().expect("a new key");
            key.save(&file).expect("the key is written");
        }
        User::new(self, id, file)
    }

    /// Registers a new member.
    #[track_caller]
    pub fn add_member(&self, id: &str, name: &str) -> User<'_> {
        let user = self.user(id);
        let line = format!("members set {id} --public-key ./keys/{id}.key --name \"{name}\"");
        self.operator().cli(&line);
        user
    }

    /// Makes `alpha`, where the machine stands, a site that the operator runs, with Alice as a
    /// member.
    #[track_caller]
    pub fn add_site(&self) {
        let operator = self.operator();
        operator.cli("decisions propose-site alpha --operator operator");
        operator.cli("sites grant alpha alice --role member");
    }

    /// Switches the machine on, and waits until it sells.
    pub fn start_machine(&self) -> Machine {
        self.start_machine_with(&[])
    }

    /// The same with other settings for its agent, such as `("actuator.physics", "jam")`.
    pub fn start_machine_with(&self, settings: &[(&str, &str)]) -> Machine {
        let machine = Machine::start(&self.path("machine-m1"), settings);
        let rest = self.operator().rest();
        wait_until("the machine to sell", || {
            let view = rest.get("machines?machine_id=m1").json()["machines"][0].take();
            let sells = view["not_sellable"] == "";
            sells.then_some(()).ok_or_else(|| view.to_string())
        });
        // The node withdraws its alert a moment later.
        rest.wait_for("status", |status| {
            !status["alerts"].to_string().contains("m1 ")
        });
        machine
    }

    /// Sends bitcoin to an address. The payment stays unconfirmed until [`Self::mine`].
    #[track_caller]
    pub fn pay(&self, address: &str, sats: u64) {
        self.operator().cli(&format!("chain pay {address} {sats}"));
    }

    /// Mines bitcoin blocks, and waits until the federation has seen them.
    #[track_caller]
    pub fn mine(&self, blocks: u32) {
        let operator = self.operator();
        let mined = operator.json(&format!("chain mine {blocks}"));
        operator.rest().wait_for("status", |status| {
            status["chain_tip"]["height"] == mined["height"]
        });
    }

    /// A browser without scripts or cookies, at the first node.
    #[must_use]
    pub fn browser(&self) -> Browser {
        Browser::new(&self.pages_url(0), None, self.cluster)
    }

    /// A REST client without a token, at the first node.
    #[must_use]
    pub fn rest(&self) -> Rest {
        Rest::new(&self.pages_url(0))
    }

    /// What the nodes have sent by email.
    #[must_use]
    pub fn mailbox(&self) -> &Mailbox {
        &self.mailbox
    }

    /// A path in the federation's folder. A command line writes it as `./NAME`.
    #[must_use]
    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Writes a file into the federation's folder.
    pub fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        crate::browser::untranslated::typed(&String::from_utf8_lossy(contents.as_ref()));
        fs::write(self.path(name), contents).expect("the file is written");
    }

    /// Where a node serves pages and REST, without a slash at the end. Nodes count from 0.
    #[must_use]
    pub fn pages_url(&self, node: u16) -> String {
        format!("http://{}", self.address(node, PAGES_PORT))
    }

    /// Where a node serves gRPC.
    #[must_use]
    pub fn api_url(&self, node: u16) -> String {
        format!("http://{}", self.address(node, API_PORT))
    }

    /// Where a node listens for partner federations.
    #[must_use]
    pub fn partners_address(&self, node: u16) -> String {
        self.address(node, PARTNERS_PORT)
    }

    fn address(&self, node: u16, offset: u16) -> String {
        let port = self.ports.base() + PORTS_PER_NODE * node + offset;
        format!("127.0.0.1:{port}")
    }

    /// The federation's id, which signatures and tokens name.
    #[must_use]
    pub fn cluster(&self) -> [u8; 32] {
        self.cluster
    }
}

impl Drop for Federation {
    fn drop(&mut self) {
        self.nodes.iter_mut().for_each(Node::begin_stop);
    }
}

/// Runs `dctrl testnet init`, and returns the federation's id.
fn create_files(folder: &Path, options: &Options, base_port: u16) -> [u8; 32] {
    let line = format!(
        "testnet init --no-site --dir ./ --nodes {} --base-port {base_port}{}",
        options.nodes,
        if options.has_bitcoin {
            ""
        } else {
            " --no-bitcoin"
        }
    );
    let _ = user::run(folder, &line, &[]).success();
    let file = folder.join("genesis.json");
    let mut genesis: Genesis = read_genesis(&file).expect("the genesis");
    genesis.rules = options.protocol_version;
    let policy = genesis.policy.get_or_insert_default();
    policy.heartbeat_ms_max = options.heartbeat_ms_max.unwrap_or(policy.heartbeat_ms_max);
    let json = serde_json::to_vec(&genesis).expect("a genesis has JSON");
    fs::write(&file, json).expect("the genesis is written");
    cluster_id(&genesis)
}

/// Starts the simulated chain and the mail server, and returns the mail server's port.
fn start_services(chain_port: u16, mailbox: &Mailbox) -> (Runtime, u16) {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .expect("a runtime");
    let listen = |port| {
        let listener = runtime.block_on(TcpListener::bind((Ipv4Addr::LOCALHOST, port)));
        listener.expect("the port is free")
    };
    let (chain, mail) = (listen(chain_port), listen(0));
    let mail_port = mail.local_addr().expect("a bound port").port();
    let never = std::future::pending();
    runtime.spawn(dctrl_bitcoin::server::serve_on(chain, None, never));
    runtime.spawn(mailbox.clone().serve(mail));
    (runtime, mail_port)
}
