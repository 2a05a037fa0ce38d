//! The own files and the own node.

use std::path::{Path, PathBuf};

use dctrl_auth::Identity;
use dctrl_proto::v1::{Genesis, GetStatusRequest, ListNodesRequest, Node, Status};
use dctrl_ui::terminal::safe::printable;

use super::Fault;
use crate::{
    config::Config,
    context::{Context, load_identity},
    failure::Failure,
    options::Global,
};

/// The keys of this folder.
#[derive(Debug)]
pub(super) struct Keys {
    pub(super) node: Option<Identity>,
    node_file: PathBuf,
    member: Option<(PathBuf, Identity)>,
    machines: Vec<(PathBuf, Identity)>,
}

/// Reads the keys that the settings name, and those in the folder of the genesis.
pub(super) fn keys(
    config: &Config,
    genesis: &Path,
    node_key: Option<&Path>,
    faults: &mut Vec<Fault>,
) -> Keys {
    let folder = genesis.parent().unwrap_or(Path::new(""));
    let default_path = folder.join("node.key");
    let mut read = |file: &Path| match load_identity(file) {
        Ok(identity) => Some(identity),
        Err(failure) => {
            faults.push(Fault::new(file.display().to_string(), failure.to_string()));
            None
        }
    };
    let node_file = node_key.map_or(default_path, Path::to_owned);
    let has_node = node_key.is_some() || node_file.exists();
    let machines = agents(folder).into_iter();
    let machines = machines.filter_map(|file| read(&file).map(|key| (file, key)));
    let machines = machines.collect();
    Keys {
        node: has_node.then(|| read(&node_file)).flatten(),
        member: config
            .key
            .as_ref()
            .and_then(|file| read(file).map(|key| (file.clone(), key))),
        node_file,
        machines,
    }
}

/// Key files of the machines that `dctrl federation card` has made.
fn agents(folder: &Path) -> Vec<PathBuf> {
    let folder = if folder == Path::new("") {
        Path::new(".")
    } else {
        folder
    };
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let machines = entries.filter(|entry| {
        let name = entry.file_name();
        name.to_string_lossy().starts_with("machine-")
    });
    let files = machines.map(|entry| entry.path().join("agent.key"));
    let mut files: Vec<PathBuf> = files.filter(|file| file.exists()).collect();
    files.sort();
    files
}

impl Keys {
    /// Whether all keys belong to this federation; the name of the own node.
    pub(super) fn check(
        &self,
        genesis: &Genesis,
        nodes: &[Node],
        faults: &mut Vec<Fault>,
    ) -> Option<String> {
        let mut strange = |file: &Path, what: &str| {
            let fault = format!(
                "this key is not that of a {what} of this federation: gather the present cards \
                 again, or take the key that is on your card"
            );
            faults.push(Fault::new(file.display().to_string(), fault));
        };
        let members = &genesis.members;
        if let Some((file, key)) = &self.member
            && !members.iter().any(|one| one.key == key.public_key())
        {
            strange(file, "member");
        }
        for (file, key) in &self.machines {
            let is_known = genesis.machines.iter().any(|one| {
                (&one.key[..], &one.curve_key[..]) == (&key.public_key(), &key.curve_public())
            });
            if !is_known {
                strange(file, "machine");
            }
        }
        let key = self.node.as_ref()?;
        let own = nodes.iter().find(|one| {
            (&one.key[..], &one.curve_key[..]) == (&key.public_key(), &key.curve_public())
        });
        if own.is_none() {
            strange(&self.node_file, "node");
        }
        own.map(|node| node.name.clone())
    }
}

/// Asks the own node how it is; the present nodes, which may be others than at
/// the beginning.
pub(super) async fn ask(
    global: &Global,
    config: &Config,
    cluster: &[u8; 32],
    faults: &mut Vec<Fault>,
) -> Option<Vec<Node>> {
    let url = config.nodes.first()?.clone();
    match answers(global).await {
        Ok((status, nodes)) => {
            check_status(&url, &status, cluster, faults);
            // Those of another federation are not ours.
            (status.cluster == cluster && !nodes.is_empty()).then_some(nodes)
        }
        Err(failure) => {
            let advice = "start it with `dctrl-node run --config node.toml`";
            let fault = format!("your node does not answer: {advice} ({failure})");
            faults.push(Fault::new(url, fault));
            None
        }
    }
}

async fn answers(global: &Global) -> Result<(Status, Vec<Node>), Failure> {
    let nodes = Context::new(global)?.nodes;
    let status = nodes.query(async |mut client| client.get_status(GetStatusRequest {}).await);
    let status = status.await?.reply;
    let list = nodes.query(async |mut client| client.list_nodes(ListNodesRequest {}).await);
    let roster = list.await?.reply.roster.unwrap_or_default();
    let nodes = roster.all().filter_map(|row| row.node.clone());
    Ok((status, nodes.collect()))
}

fn check_status(url: &str, status: &Status, cluster: &[u8; 32], faults: &mut Vec<Fault>) {
    if status.cluster != cluster {
        let fault = "your node runs with another genesis than the one here: stop it, see that \
                     `genesis` in node.toml names the right file, and remove the data folder that it \
                     made";
        faults.push(Fault::new(url, fault));
    }
    let chain = status
        .alerts
        .iter()
        .filter(|alert| alert.starts_with("chain"));
    faults.extend(chain.map(|alert| Fault::new(url, printable(alert))));
    let incidents = status
        .incidents
        .iter()
        .filter(|one| one.is_halt || one.id == "clock");
    faults.extend(incidents.map(|one| Fault::new(url, printable(&one.text))));
    faults.extend(
        dctrl_ui::todo::clock_difference(status, dctrl_host::clock::now_ms())
            .map(|text| Fault::new(url, text)),
    );
}
