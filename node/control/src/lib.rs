//! Carries the operator's commands to a running node on the same computer.
//!
//! The node listens on a Unix socket in its data folder, so file permissions control access. A
//! client sends one line of JSON and receives one. A checkpoint lasts until it disconnects.
//!
//! | `ask` | answer |
//! | --- | --- |
//! | `backup` | the `folder` with a checkpoint of the store, and its `height` |
//! | `vault` | the lines that `dctrl-node vault` prints |
//! | `operate` | the text that `dctrl-node take-over`, `rewind` or `setup --join` prints |
//! | `mail` | the next email, if any. The mailer answers with one more line, its outcome. |

mod vault_command;
mod vault_request;

use std::{
    fs::{self, File, Permissions},
    io::{self, BufRead, BufReader, Write},
    os::{fd::AsRawFd, unix::fs::PermissionsExt, unix::net::UnixStream},
    path::{Path, PathBuf},
    sync::Arc,
};

use dctrl_store::{Held, Scrub, SideStores, Store};
use dctrl_vault::{Secret, VaultHandle};
use dctrl_workers::email::{Dispatch, Job, Reply};
use serde::{Deserialize, Serialize};
use tokio::{
    io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader as Buffered},
    net::UnixListener,
};

pub use vault_command::{VaultCommand, read_secret};
use vault_request::VaultRequest;

/// Carries out an [`Operation`], and returns the text to print. It may block.
pub type Handler = Arc<dyn Fn(Operation) -> anyhow::Result<String> + Send + Sync>;

/// Name of the socket in the data folder.
const SOCKET: &str = "control";
/// The longest request. It fits the longest secret with every character escaped.
const LINE_BYTES_MAX: u64 = 128 << 10;

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "ask", rename_all = "snake_case")]
enum Question {
    Backup,
    Mail,
    Vault { what: VaultRequest },
    Operate { what: Operation },
}

/// A recovery command. Without confirmation, the node only describes what it would do.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    /// Go on as the only voter.
    TakeOver {
        /// Whether the operator has confirmed with `--yes`.
        is_sure: bool,
    },
    /// Discard the history that is dated in the future.
    Rewind {
        /// Whether the operator has confirmed with `--yes`.
        is_sure: bool,
    },
    /// Join again with this invitation.
    Rejoin(String),
    /// Let billing go on after a leap of the clock.
    ConfirmTime {
        /// Whether the operator has confirmed with `--yes`.
        is_sure: bool,
    },
    /// Take the seat back from a copy of this node.
    Reclaim {
        /// Whether the operator has confirmed with `--yes`.
        is_sure: bool,
    },
    /// Give this node a new key.
    NewKey {
        /// Whether the operator has confirmed with `--yes`.
        is_sure: bool,
    },
    /// Start again, to carry out a step that needs the store to be closed.
    Restart,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Answer {
    Held { folder: PathBuf, height: u64 },
    Lines(Vec<Secret>),
    Mail(Option<Job>),
    Refused(String),
}

/// Opens the control socket. Those who connect wait until it is served. A node can run without it.
#[must_use]
pub fn open(data: &Path) -> Option<UnixListener> {
    let warn = |error: &io::Error| {
        tracing::warn!(%error, "the operator can ask for no backup, and nothing of the vault");
    };
    listen(data).inspect_err(warn).ok()
}

/// Serves the control socket until the task is aborted.
pub async fn serve(
    listener: UnixListener,
    stores: (Store, SideStores),
    vault_handle: Option<VaultHandle>,
    handler: Handler,
    mail: Option<Dispatch>,
) {
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                let (stores, vault_handle, handler) =
                    (stores.clone(), vault_handle.clone(), handler.clone());
                let mail = mail.clone();
                tokio::spawn(async move {
                    if let Err(error) = answer(stream, stores, vault_handle, handler, mail).await {
                        tracing::warn!(%error, "the operator's question was left unanswered");
                    }
                });
            }
            Err(error) => {
                tracing::warn!(%error, "cannot hear the operator");
                tokio::time::sleep(std::time::Duration::from_secs(1)).await;
            }
        }
    }
}

fn listen(data: &Path) -> io::Result<UnixListener> {
    let (_folder, path) = socket_path(data)?;
    dctrl_settings::home::remove(&path)?;
    let listener = UnixListener::bind(&path)?;
    fs::set_permissions(&path, Permissions::from_mode(0o600))?;
    Ok(listener)
}

/// A path to the socket through the open folder, because socket paths are limited to 107 bytes.
fn socket_path(data: &Path) -> io::Result<(File, PathBuf)> {
    let folder = File::open(data)?;
    let path = format!("/proc/self/fd/{}/{SOCKET}", folder.as_raw_fd());
    Ok((folder, path.into()))
}

async fn answer(
    stream: tokio::net::UnixStream,
    stores: (Store, SideStores),
    vault_handle: Option<VaultHandle>,
    handler: Handler,
    mail: Option<Dispatch>,
) -> io::Result<()> {
    let (read, mut write) = stream.into_split();
    let mut lines = Buffered::new(read.take(LINE_BYTES_MAX)).lines();
    let question = Secret::from(lines.next_line().await?.unwrap_or_default());
    // Somebody only wanted to know whether the node runs.
    if question.expose().is_empty() {
        return Ok(());
    }
    let (mut held, mut reply) = (None, None);
    let answer = match (serde_json::from_str(question.expose()), vault_handle) {
        (Ok(Question::Backup), _) => {
            match tokio::task::spawn_blocking(move || hold_intact(&stores.0, &stores.1)).await? {
                Ok(still) => {
                    let still = held.insert(still);
                    Answer::Held {
                        folder: std::path::absolute(still.folder())?,
                        height: still.height(),
                    }
                }
                Err(error) => Answer::Refused(error.to_string()),
            }
        }
        (Ok(Question::Vault { what }), Some(vault_handle)) => {
            let said = vault_handle
                .ask(|kept, now| what.answer(&mut kept.vault, now))
                .await;
            said.map_or_else(
                |refusal| Answer::Refused(refusal.to_string()),
                Answer::Lines,
            )
        }
        (Ok(Question::Vault { .. }), None) => {
            Answer::Refused("this node was started without the setting vault.file".to_owned())
        }
        (Ok(Question::Operate { what }), _) => {
            match tokio::task::spawn_blocking(move || handler(what)).await? {
                Ok(text) => Answer::Lines(vec![text.into()]),
                Err(error) => Answer::Refused(format!("{error:#}")),
            }
        }
        (Ok(Question::Mail), _) => {
            let job;
            (job, reply) = mail.and_then(|it| it.take()).unzip();
            Answer::Mail(job)
        }
        (Err(error), _) => Answer::Refused(error.to_string()),
    };
    let line = Secret::from(serde_json::to_string(&answer)? + "\n");
    write.write_all(line.expose().as_bytes()).await?;
    if let Some(reply) = reply
        && let Some(outcome) = lines.next_line().await?
    {
        reply(serde_json::from_str(&outcome)?);
    }
    // Keep the checkpoint until the client disconnects.
    while lines.next_line().await?.is_some() {}
    Ok(())
}

/// How the refusal of a checkpoint begins if the store is damaged.
pub const DAMAGED: &str = "the data is damaged";

/// Makes a checkpoint, unless the store is damaged: that copy could push out good backups. A side
/// chain that cannot be copied is left out, because it is an incident of its own and the books matter more.
///
/// # Errors
/// If it is damaged, or the checkpoint fails.
pub fn hold_intact(store: &Store, side_chains: &SideStores) -> io::Result<Held> {
    if let Some(found) = Scrub::first_damage(store) {
        return Err(io::Error::other(format!("{DAMAGED}: {}", found.problem)));
    }
    // Side chains come second, so that they have every block that the ledger's copy has anchored.
    let mut held = store.hold().map_err(io::Error::other)?;
    for name in side_chains.names() {
        if let Err(error) = side_chains
            .get(&name)
            .and_then(|it| held.include(&name, &it))
        {
            tracing::error!(%error, name, "a side chain is left out of the backup");
        }
    }
    Ok(held)
}

/// A checkpoint of the store, which the running node keeps until this is dropped.
pub struct HeldStore {
    /// The folder to copy.
    pub folder: PathBuf,
    /// The height of its last block.
    pub height: u64,
    _until: UnixStream,
}

/// Asks the node that uses this data folder for a checkpoint. Returns `None` if it is not running.
///
/// # Errors
/// If the folder is missing, or the node refuses.
pub fn hold(data: &Path) -> io::Result<Option<HeldStore>> {
    // A missing folder must be an error, and not an empty backup.
    fs::metadata(data)?;
    match ask(data, &Question::Backup)? {
        Some((Answer::Held { folder, height }, _until)) => Ok(Some(HeldStore {
            folder,
            height,
            _until,
        })),
        Some(_) => Err(io::ErrorKind::InvalidData.into()),
        None => Ok(None),
    }
}

/// Gets the next email from the node that uses this data folder.
#[must_use]
pub fn next_email(data: &Path) -> Option<(Job, Reply)> {
    let asked = ask(data, &Question::Mail)
        .inspect_err(|error| tracing::warn!(%error, "cannot ask the node for email"));
    let (Answer::Mail(job), mut stream) = asked.ok()?? else {
        return None;
    };
    // A node that has gone meanwhile sends the email again.
    let reply = move |outcome| drop(writeln!(stream, "{}", serde_json::json!(outcome)));
    Some((job?, Box::new(reply)))
}

/// Asks the vault of the node that runs with this data folder.
fn vault(data: &Path, what: VaultRequest) -> io::Result<Vec<Secret>> {
    lines(data, &Question::Vault { what })
}

/// Sends a recovery command to the node that uses this data folder, and returns the text to print.
///
/// # Errors
/// If no node runs, or it refuses.
pub fn operate(data: &Path, what: Operation) -> io::Result<String> {
    Ok(lines(data, &Question::Operate { what })?
        .iter()
        .map(Secret::expose)
        .collect())
}

/// Whether a node runs with this data folder.
pub fn is_running(data: &Path) -> bool {
    socket_path(data)
        .and_then(|(_folder, path)| UnixStream::connect(path))
        .is_ok()
}

fn lines(data: &Path, question: &Question) -> io::Result<Vec<Secret>> {
    match ask(data, question)? {
        Some((Answer::Lines(lines), _)) => Ok(lines),
        Some(_) => Err(io::ErrorKind::InvalidData.into()),
        None => Err(io::Error::other(
            "no node runs with these settings: start it first",
        )),
    }
}

fn ask(data: &Path, question: &Question) -> io::Result<Option<(Answer, UnixStream)>> {
    let mut stream = match socket_path(data).and_then(|(_folder, path)| UnixStream::connect(path)) {
        Err(error)
            if matches!(
                error.kind(),
                io::ErrorKind::NotFound | io::ErrorKind::ConnectionRefused
            ) =>
        {
            return Ok(None);
        }
        stream => stream?,
    };
    let mut line = serde_json::to_vec(question)?;
    line.push(b'\n');
    stream.write_all(&line)?;
    let mut said = String::new();
    BufReader::new(&stream).read_line(&mut said)?;
    match serde_json::from_str(&said)? {
        Answer::Refused(why) => Err(io::Error::other(why)),
        answer => Ok(Some((answer, stream))),
    }
}
