//! Let the operator ask a running node, on its own computer, for what nobody else may have.
//!
//! A socket in the data folder, for those whom the file system lets there. The asker sends
//! one line of JSON and gets one. What was given holds until the asker hangs up.
//!
//! | `ask` | answer |
//! | --- | --- |
//! | `backup` | `folder`, where the store is held still, and its `height` |
//! | `vault` | the lines that `dctrl-node vault` prints |
//! | `operate` | the text that `dctrl-node take-over`, `rewind` or `setup --join` prints |

use std::{
    fs::{self, File, Permissions},
    io::{self, BufRead, BufReader, Write},
    os::{fd::AsRawFd, unix::fs::PermissionsExt, unix::net::UnixStream},
    path::{Path, PathBuf},
    sync::Arc,
};

use dctrl_store::Store;
use dctrl_vault::{Secret, VaultHandle};
use serde::{Deserialize, Serialize};
use tokio::{
    io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader as Buffered},
    net::UnixListener,
};

use crate::{operations::Operations, vault::ask::Ask};

/// Name of the socket in the data folder.
const SOCKET: &str = "control";
/// Longest line, bytes: the longest secret, all of it escaped.
const LINE_BYTES_MAX: u64 = 128 << 10;

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "ask", rename_all = "snake_case")]
enum Question {
    Backup,
    Vault { what: Ask },
    Operate { what: Operation },
}

/// A way out of a halt. Unless the operator is sure, the node only says what it would do.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    /// Go on as the only voter.
    TakeOver {
        /// Do it.
        is_sure: bool,
    },
    /// Drop what is dated in the future.
    Rewind {
        /// Do it.
        is_sure: bool,
    },
    /// Join again with this invitation.
    Rejoin(String),
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Answer {
    Held { folder: PathBuf, height: u64 },
    Lines(Vec<Secret>),
    Refused(String),
}

/// Answers until it is aborted.
pub(crate) async fn run(
    data: PathBuf,
    store: Store,
    vault_handle: Option<VaultHandle>,
    operations: Arc<Operations>,
) {
    let listener = match listen(&data) {
        Ok(listener) => listener,
        Err(error) => {
            tracing::warn!(%error, "the operator can ask for no backup, and nothing of the vault");
            return;
        }
    };
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                let (store, vault_handle, operations) =
                    (store.clone(), vault_handle.clone(), operations.clone());
                tokio::spawn(async move {
                    if let Err(error) = answer(stream, store, vault_handle, operations).await {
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
    let (_folder, path) = short(data)?;
    match fs::remove_file(&path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    let listener = UnixListener::bind(&path)?;
    fs::set_permissions(&path, Permissions::from_mode(0o600))?;
    Ok(listener)
}

/// The socket's path through the open folder: that of a socket has 107 bytes at most.
fn short(data: &Path) -> io::Result<(File, PathBuf)> {
    let folder = File::open(data)?;
    let path = format!("/proc/self/fd/{}/{SOCKET}", folder.as_raw_fd());
    Ok((folder, path.into()))
}

async fn answer(
    stream: tokio::net::UnixStream,
    store: Store,
    vault_handle: Option<VaultHandle>,
    operations: Arc<Operations>,
) -> io::Result<()> {
    let (read, mut write) = stream.into_split();
    let mut lines = Buffered::new(read.take(LINE_BYTES_MAX)).lines();
    let question = Secret::from(lines.next_line().await?.unwrap_or_default());
    // Somebody only wanted to know whether the node runs.
    if question.expose().is_empty() {
        return Ok(());
    }
    let mut held = None;
    let answer = match (serde_json::from_str(question.expose()), vault_handle) {
        (Ok(Question::Backup), _) => match tokio::task::spawn_blocking(move || store.hold()).await?
        {
            Ok(still) => {
                let still = held.insert(still);
                Answer::Held {
                    folder: std::path::absolute(still.folder())?,
                    height: still.height(),
                }
            }
            Err(error) => Answer::Refused(error.to_string()),
        },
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
            match tokio::task::spawn_blocking(move || operations.operate(what)).await? {
                Ok(text) => Answer::Lines(vec![text.into()]),
                Err(error) => Answer::Refused(format!("{error:#}")),
            }
        }
        (Err(error), _) => Answer::Refused(error.to_string()),
    };
    let line = Secret::from(serde_json::to_string(&answer)? + "\n");
    write.write_all(line.expose().as_bytes()).await?;
    // The asker says no more, and hangs up when it is done.
    while lines.next_line().await?.is_some() {}
    Ok(())
}

/// A store that a running node holds still until this is dropped.
pub(crate) struct HeldElsewhere {
    pub(crate) folder: PathBuf,
    pub(crate) height: u64,
    _until: UnixStream,
}

/// Asks the node that runs with this data folder to hold its store still; none if no node
/// runs.
///
/// # Errors
/// What the node or the system says.
pub(crate) fn hold(data: &Path) -> io::Result<Option<HeldElsewhere>> {
    // Of a folder that is not there, no empty backup is made.
    fs::metadata(data)?;
    match ask(data, &Question::Backup)? {
        Some((Answer::Held { folder, height }, _until)) => Ok(Some(HeldElsewhere {
            folder,
            height,
            _until,
        })),
        Some(_) => Err(io::ErrorKind::InvalidData.into()),
        None => Ok(None),
    }
}

/// Asks the vault of the node that runs with this data folder.
pub(crate) fn vault(data: &Path, what: Ask) -> io::Result<Vec<Secret>> {
    lines(data, &Question::Vault { what })
}

/// Asks the node that runs with this data folder for a way out of a halt, and returns what it says.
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
pub(crate) fn is_running(data: &Path) -> bool {
    short(data)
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
    let mut stream = match short(data).and_then(|(_folder, path)| UnixStream::connect(path)) {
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
