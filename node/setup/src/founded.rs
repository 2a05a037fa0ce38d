//! `dctrl-node setup --founded`: makes a founder's folder into a server, with backups and alerts.

use std::{fs, path::Path};

use anyhow::{Context as _, ensure};
use dctrl_auth::Identity;
use dctrl_host::settings::read_genesis;
use dctrl_proto::v1::Genesis;
use dctrl_settings::{home, host_and_port};
use dctrl_web::server::wizard::{Answers, Installed};

use crate::{FILES, Ports, edit, edit::Draft};

/// `folder` has what `dctrl federation card` and `gather` have written. Its settings are kept, and those
/// of a server are added.
pub(crate) fn install(
    folder: &Path,
    file: &Path,
    ports: Ports,
    mut answers: Answers,
) -> anyhow::Result<Installed> {
    let settings = folder.join("node.toml");
    let theirs = dctrl_settings::load(&settings)?;
    ensure!(
        !theirs.data.exists(),
        "This node has already run in {}. Use `dctrl-node move` to take it elsewhere.",
        folder.display()
    );
    ensure!(
        fs::canonicalize(folder).ok() != fs::canonicalize(home::folder_of(file)).ok(),
        "The server needs a folder of its own. Name another with --config."
    );
    let genesis: Genesis = read_genesis(&theirs.genesis)?;
    let node = Identity::load(&theirs.key)?;
    let own = genesis.nodes.iter().find(|it| it.key == node.public_key());
    let own = own.context("The genesis does not name this node. Run `dctrl federation gather` with your own card, too.")?;
    let operator = Identity::load(&folder.join(format!("{}.key", own.name)))?;
    if answers.address.host.is_empty() {
        answers.address.host = host_and_port(&own.gossip_endpoint)?.0;
    }
    let mut draft = Draft::open(&settings)?;
    FILES
        .into_iter()
        .for_each(|(key, value)| draft.set(key, value));
    let https = ports.https();
    draft.set("https.listen", https.to_string());
    let pages = theirs.web.listen.context("web.listen is not set")?;
    draft.set_address(&answers.address, pages, Some(https))?;
    draft.set_email(&answers.email)?;
    let config = crate::checked(&draft, file)?;
    edit::test_email(
        &config,
        &genesis.name,
        Some(answers.email.password.expose()),
    )?;
    let keys = [&node, &operator];
    let installed = crate::finish(
        draft,
        &config,
        &genesis,
        keys,
        &own.name.as_str().into(),
        &answers,
    )?;
    // Two nodes must never run with one key.
    home::remove(&theirs.key)?;
    // In this folder, `dctrl` would prefer these settings to the server's.
    home::remove(&folder.join(home::CLIENT_SETTINGS))?;
    Ok(installed)
}
