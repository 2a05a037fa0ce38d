//! `dctrl-node check`: finds what would keep a node from starting, without starting it.

use std::{fs, io, net::TcpListener, path::Path};

use dctrl_auth::Identity;
use dctrl_bitcoin::{ChainAdaptor, ChainError, Hash};
use dctrl_engine::{
    boot::{self, BootError},
    membership::Membership,
};
use dctrl_settings::{Config, home};
use dctrl_store::{Options, Store};
use nix::unistd::{AccessFlags, access};

use crate::{
    read_only::{self, shadow::Shadow},
    run::RunError,
    workers::on_bus::WorkersError,
};

/// Checks everything that can be checked without starting.
///
/// # Errors
/// The first problem that is found.
pub fn check(config: &Config) -> Result<(), RunError> {
    let identity = Identity::load(&config.key)?;
    let membership = Membership::load(&config.genesis, &identity, config.gossip.join)?;
    dctrl_ledger::genesis(&membership.genesis).map_err(BootError::Genesis)?;
    config.validate()?;
    folders(config)?;
    files(config)?;
    if membership.genesis.has_wallet() && !config.awaits_backend() {
        bitcoin(config, &membership)?;
    }
    // A running node occupies its ports and its data, which shows that they work.
    if !dctrl_control::is_running(&config.data) {
        free_ports(config)?;
        data(config, &membership)?;
    }
    Ok(())
}

fn free_ports(config: &Config) -> Result<(), RunError> {
    config
        .listeners()
        .into_iter()
        .try_for_each(|(name, address)| match TcpListener::bind(address) {
            // The service may use a low port although this user may not.
            Err(error) if error.kind() != io::ErrorKind::PermissionDenied => Err(RunError::Unfit(
                format!("{name}: cannot listen on {address}: {error}"),
            )),
            _ => Ok(()),
        })
}

/// Checks that this user may write where the node does.
pub(crate) fn folders(config: &Config) -> Result<(), RunError> {
    for (name, folder) in [("data", &config.data), ("log.dir", &config.log.dir)] {
        let mut nearest = folder.as_path();
        while !nearest.exists() && nearest != Path::new(".") {
            nearest = home::folder_of(nearest);
        }
        let inside = fs::read_dir(folder)
            .into_iter()
            .flatten()
            .flatten()
            .map(|entry| entry.path());
        for path in [nearest.to_owned()]
            .into_iter()
            .chain(inside.filter(|path| !path.ends_with("lost+found")))
        {
            if let Err(error) = access(&path, AccessFlags::R_OK | AccessFlags::W_OK)
                && error != nix::Error::ENOENT
            {
                let (path, error) = (path.display(), io::Error::from(error));
                return Err(RunError::Unfit(format!(
                    "{name}: this user cannot write {path}: {error}. Give it to the node's user with `chown -R`"
                )));
            }
        }
    }
    Ok(())
}

/// Checks the files without which a node starts, but with a part of it unusable.
fn files(config: &Config) -> Result<(), RunError> {
    if let Some(file) = &config.operator.key {
        Identity::load(file).map_err(|error| RunError::Unfit(format!("operator.key: {error}")))?;
    }
    let has_vault = config.vault.file.as_ref().is_some_and(|file| file.exists());
    if let Some(file) = config
        .vault
        .key_file
        .as_ref()
        .filter(|file| has_vault && !file.exists())
    {
        return Err(RunError::Unfit(format!(
            "vault.key_file: there is no {}, so the vault would stay sealed",
            file.display()
        )));
    }
    let folder = config.backup_folder();
    match folder
        .ancestors()
        .find(|it| it.exists())
        .filter(|it| !it.is_dir())
    {
        Some(file) => Err(RunError::Unfit(format!(
            "backup.dir: {} is not a folder",
            file.display()
        ))),
        None => Ok(()),
    }
}

fn bitcoin(config: &Config, membership: &Membership) -> Result<(), WorkersError> {
    crate::lightning::kind(config, &membership.genesis.network)?;
    let (backends, expected) = (
        config.chain.backends()?,
        Hash::from_slice(&membership.genesis.chain_genesis_hash).unwrap_or_default(),
    );
    // A node can start while its backend is down.
    let asked =
        std::thread::spawn(
            move || match ChainAdaptor::new(&backends)?.check_genesis(expected) {
                Err(error @ ChainError::WrongChain { .. }) => Err(error),
                _ => Ok(()),
            },
        );
    Ok(asked.join().unwrap_or(Ok(()))?)
}

fn data(config: &Config, membership: &Membership) -> Result<(), RunError> {
    if config.data.join(read_only::MARK).exists() {
        return Err(BootError::ReadOnly.into());
    }
    // There is no copy of a folder that is empty, or that a node has only just begun to use.
    if let Ok(copy) = Shadow::of(&config.data) {
        let store =
            Store::open(copy.folder.path(), &Options::default()).map_err(BootError::from)?;
        boot::prepare_store(&store, membership)?;
    }
    Ok(())
}
