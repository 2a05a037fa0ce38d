//! A workshop for tests and benchmarks: the real Mosquitto, simulated plugs and readers, and an agent.

mod device;

use std::{
    collections::BTreeMap,
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};
use dctrl_agent::mqtt::setup;
use dctrl_proto::v1::{PassageList, ToolSession};
use serde_json::{Value, json};

use crate::{
    federation::Federation,
    operator::{LIMIT, run},
    process::Process,
    wait::until,
};

pub use device::Device;

/// Mosquitto on the loopback network, set up as `dctrl-agent --broker-add` does it.
pub struct Broker {
    dir: PathBuf,
    port: u16,
    /// By the names that `--broker-add` takes.
    passwords: BTreeMap<String, String>,
    process: Option<Process>,
}

impl Broker {
    /// Starts it with a password for the agent and for each of these devices.
    ///
    /// # Errors
    /// If Mosquitto is not there.
    pub fn start(federation: &Federation, names: &[&str]) -> Result<Self> {
        // Of the second node's ports, the last is free.
        let (dir, port) = (
            federation.dir().join("mosquitto"),
            federation.base_port() + 19,
        );
        let mut passwords = BTreeMap::new();
        for name in names.iter().chain(&[setup::AGENT]) {
            let printed = setup::add(&dir, name)?;
            let mut words = printed.split(|sign: char| !sign.is_ascii_hexdigit());
            let password = words.find(|word| word.len() == 24).context("no password")?;
            passwords.insert((*name).to_owned(), password.to_owned());
        }
        // As root, it would become a user who cannot read this folder.
        let file = dir.join("conf.d/dctrl.conf");
        let own = format!("user root\nlistener {port} 127.0.0.1");
        let plain = fs::read_to_string(&file)?.replace("listener 1883", &own);
        // The agent uses TLS, at the same port of another loopback address.
        let tls = fs::read_to_string(dir.join("conf.d/dctrl-tls.conf"))?
            .replace("listener 8883", &format!("listener {port} 127.0.0.2"));
        fs::write(&file, plain + &tls)?;
        let mut broker = Self {
            dir,
            port,
            passwords,
            process: None,
        };
        broker.restart()?;
        Ok(broker)
    }

    /// Kills it.
    pub fn kill(&mut self) {
        self.process = None;
    }

    /// Starts it again, from the unpacked packages in `DCTRL_MOSQUITTO` or else from the system.
    ///
    /// # Errors
    /// If Mosquitto is not there.
    pub fn restart(&mut self) -> Result<()> {
        self.kill();
        let root = PathBuf::from(env::var_os("DCTRL_MOSQUITTO").unwrap_or("/".into()));
        let libraries = ["usr/lib", "lib"].map(|it| {
            root.join(it)
                .join(format!("{}-linux-gnu", env::consts::ARCH))
        });
        let mut command = Command::new(root.join("usr/sbin/mosquitto"));
        command.env("LD_LIBRARY_PATH", env::join_paths(libraries)?);
        command.arg("-c").arg(self.dir.join("conf.d/dctrl.conf"));
        self.process = Some(Process::start(
            "mosquitto",
            &command,
            &self.dir.join("log"),
        )?);
        Ok(())
    }

    /// The section `[mqtt]` of an agent's settings.
    #[must_use]
    pub fn settings(&self) -> String {
        let (port, password) = (self.port, &self.passwords[setup::AGENT]);
        let certificate = self.dir.join("dctrl.crt");
        format!(
            "[mqtt]\nhost = '127.0.0.2'\nport = {port}\ncertificate = '{}'\npassword = '{password}'\n",
            certificate.display()
        )
    }

    /// Connects a simulated device with the settings that it has from the factory.
    ///
    /// # Errors
    /// If it was not named at the start.
    pub fn device(&self, name: &str) -> Result<Device> {
        Device::start(
            name,
            self.port,
            self.passwords.get(name).context("no such device")?,
        )
    }
}

/// Submits an action with the key `keys/BY.key`, and returns the subject of its receipt.
///
/// # Errors
/// If it is refused.
pub async fn submit(
    federation: &Federation,
    by: &str,
    action: &str,
    body: Value,
) -> Result<String> {
    let key = federation.dir().join(format!("keys/{by}.key"));
    let words = [
        "--key",
        &key.to_string_lossy(),
        "submit",
        action,
        &body.to_string(),
    ];
    let reply = federation.cli().json(&words).await?;
    Ok(reply["receipt"]["subject"]
        .as_str()
        .unwrap_or_default()
        .to_owned())
}

/// The current records of a topic.
///
/// # Errors
/// If the node does not answer.
pub async fn records(federation: &Federation, topic: &str) -> Result<Vec<Value>> {
    let printed = federation
        .cli()
        .run(&["--json", "records", topic])
        .await?
        .ok()?;
    let name = topic.replace('-', "_");
    let record = |line| Ok(serde_json::from_str::<Value>(line)?[&name].take());
    let all = printed.lines().map(record).collect::<Result<Vec<_>>>()?;
    Ok(all.into_iter().filter(Value::is_object).collect())
}

/// The sessions that an agent has encrypted, as the first node shows them to the operator.
///
/// # Errors
/// If the node does not answer.
pub async fn sessions(federation: &Federation, machine_id: &str) -> Result<Vec<ToolSession>> {
    let log = federation
        .cli()
        .line(&format!("doors log {machine_id}"))
        .await?;
    Ok(serde_json::from_value::<PassageList>(log)?.sessions)
}

/// Founds a club at a site, with balances in euros and the fob key `SITE.key`.
///
/// # Errors
/// If a step is refused.
pub async fn found_club(federation: &Federation, site: &str, name: &str) -> Result<()> {
    let lines = [
        format!("decisions propose-site {site} --operator operator"),
        format!("sites set {site} --name {name}"),
        format!("club set {site} --zone Europe/Berlin --currency EUR --custodians alpha"),
        format!("key new {site}.key"),
    ];
    run(federation, &lines.each_ref().map(String::as_str)).await?;
    let terms = json!({"terms": {"site_id": site, "currency": "EUR"}});
    submit(federation, "operator", "account.terms", terms).await?;
    until(LIMIT, "the club's keys", async || {
        let club = federation.cli().line(&format!("club show {site}")).await?;
        Ok(club["keepers"][0].is_object().then_some(()))
    })
    .await
}

/// Registers a machine at `alpha`, and writes its settings. Returns their file.
///
/// # Errors
/// If that is refused.
pub async fn fit(federation: &Federation, id: &str, settings: &str) -> Result<PathBuf> {
    let lines = [
        format!("key new {id}.key"),
        format!("machines set {id} --site alpha --public-key {id}.key"),
    ];
    run(federation, &lines.each_ref().map(String::as_str)).await?;
    let file = federation.machine_dir(id).join("agent.toml");
    fs::create_dir_all(federation.machine_dir(id))?;
    let own = format!(
        "genesis = '../genesis.json'\nkey = '../{id}.key'\nmachine = '{id}'\njournal = 'journal'\nfob_key = '../alpha.key'\n"
    );
    fs::write(&file, own + settings)?;
    Ok(file)
}

/// Starts an agent with these settings.
///
/// # Errors
/// If the program is not there.
pub fn start_agent(federation: &Federation, settings: &Path) -> Result<Process> {
    let mut command = Command::new(federation.programs().agent());
    Process::start(
        "workshop agent",
        command.arg("--config").arg(settings),
        &settings.with_extension("log"),
    )
}

/// Adds a tool for all members of `alpha` at €1 per kWh, connects it to the agent `shop`, and tests it.
///
/// # Errors
/// If it does not pass the test.
pub async fn add_tool(federation: &Federation, plug: &str, reader: &str) -> Result<String> {
    let operator = async |action, body| submit(federation, "operator", action, body).await;
    operator("workshop.set", json!({"site_id": "alpha", "is_on": true})).await?;
    let tool = json!({"site_id": "alpha", "rules": {"name": plug, "offline_hours": 72}, "prices": {"per_kwh": 100}});
    let id = operator("tool.set", tool).await?;
    let wiring = json!({"machine_id": "shop", "plug": plug, "reader": reader, "busy_watts": 10});
    for (action, body) in [
        ("tool.connect", json!({"tool_id": id, "wiring": wiring})),
        ("tool.test", json!({"tool_id": id})),
    ] {
        until(LIMIT, "the workshop's agent", async || {
            operator(action, body.clone()).await.map(Some)
        })
        .await?;
    }
    let result = until(LIMIT, "the test of a plug", async || {
        let tool = records(federation, "tool")
            .await?
            .into_iter()
            .find(|it| it["id"] == id);
        Ok(tool
            .map(|it| it["test"].clone())
            .filter(|it| it != "Running"))
    });
    let result = result.await?;
    anyhow::ensure!(result == "Passed", "{plug}: {result}");
    Ok(id)
}
