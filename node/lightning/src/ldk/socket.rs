//! The socket in the built-in node's folder: one line of JSON each way.

use std::{
    fs::{self, File},
    io::{self, BufRead, BufReader, Read, Write},
    os::{
        fd::AsRawFd,
        unix::net::{UnixListener, UnixStream},
    },
    path::{Path, PathBuf},
    time::Duration,
};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;

use crate::{
    Backend, Hash, Hold, LightningError, Liquidity, Wanted,
    backend::CALL_TIMEOUT,
    manage::{Command, Done},
};

const SOCKET: &str = "socket";
/// Longest line, bytes: thousands of channels.
const LINE_BYTES_MAX: u64 = 1 << 20;
/// Longest wait for what takes other nodes.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(120);

/// The calls of [`Backend`], and the operator's.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "each is described at its call")]
pub enum Request {
    Invoice(Wanted),
    Held(Hash),
    Claim(Hash),
    Fail(Hash),
    Liquidity,
    Manage(Command),
}

/// The socket's path through the open folder: that of a socket has 107 bytes at most.
fn short(folder: &File) -> String {
    format!("/proc/self/fd/{}/{SOCKET}", folder.as_raw_fd())
}

/// Binds the socket, replacing any old one. The calling process must own the folder.
pub fn listen(folder: &Path) -> io::Result<UnixListener> {
    if folder.join(SOCKET).try_exists()? {
        fs::remove_file(folder.join(SOCKET))?;
    }
    let open = File::open(folder)?;
    UnixListener::bind(short(&open))
}

fn read<T: DeserializeOwned>(stream: &UnixStream, timeout: Duration) -> io::Result<T> {
    stream.set_read_timeout(Some(timeout))?;
    let mut line = String::new();
    if BufReader::new(stream.take(LINE_BYTES_MAX)).read_line(&mut line)? == 0 {
        return Err(io::ErrorKind::ConnectionAborted.into());
    }
    Ok(serde_json::from_str(&line)?)
}

fn write(mut stream: &UnixStream, said: &impl Serialize) -> io::Result<()> {
    stream.write_all((serde_json::to_string(said)? + "\n").as_bytes())
}

/// Answers the one request of a connection.
pub fn answer(
    stream: &UnixStream,
    serve: impl FnOnce(Request) -> Result<Value, LightningError>,
) -> io::Result<()> {
    let answer = serve(read(stream, CALL_TIMEOUT)?);
    write(stream, &answer.map_err(|error| error.to_string()))
}

/// Asks the built-in node.
pub struct Client {
    folder: PathBuf,
}

impl Client {
    /// A client for the built-in node in this folder, which need not be running yet.
    #[must_use]
    pub fn new(folder: &Path) -> Self {
        Self {
            folder: folder.to_owned(),
        }
    }

    pub(crate) fn manage(&self, command: Command) -> Result<Done, LightningError> {
        self.ask(&Request::Manage(command), COMMAND_TIMEOUT)
    }

    fn ask<T: DeserializeOwned>(
        &self,
        request: &Request,
        timeout: Duration,
    ) -> Result<T, LightningError> {
        let answer = File::open(&self.folder).and_then(|open| {
            let stream = UnixStream::connect(short(&open))?;
            write(&stream, request)?;
            read::<Result<T, String>>(&stream, timeout)
        });
        let away = |error: io::Error| {
            let folder = self.folder.display();
            LightningError::Away(match error.kind() {
                io::ErrorKind::NotFound | io::ErrorKind::ConnectionRefused => {
                    format!("none runs in {folder}")
                }
                io::ErrorKind::WouldBlock => format!("not within {} seconds", timeout.as_secs()),
                _ => format!("{folder}: {error}"),
            })
        };
        answer.map_err(away)?.map_err(LightningError::Refused)
    }
}

impl Backend for Client {
    fn invoice(&self, wanted: &Wanted) -> Result<String, LightningError> {
        self.ask(&Request::Invoice(wanted.clone()), CALL_TIMEOUT)
    }

    fn held(&self, hash: &Hash) -> Result<Hold, LightningError> {
        self.ask(&Request::Held(*hash), CALL_TIMEOUT)
    }

    fn claim(&self, preimage: &Hash) -> Result<(), LightningError> {
        self.ask(&Request::Claim(*preimage), CALL_TIMEOUT)
    }

    fn fail(&self, hash: &Hash) -> Result<(), LightningError> {
        self.ask(&Request::Fail(*hash), CALL_TIMEOUT)
    }

    fn liquidity(&self) -> Result<Liquidity, LightningError> {
        self.ask(&Request::Liquidity, CALL_TIMEOUT)
    }
}
