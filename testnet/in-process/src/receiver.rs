//! A web server that records what a node sends it, such as a chat or an application.

use std::{
    collections::VecDeque,
    io::{BufRead, BufReader, Read, Write},
    net::{SocketAddr, TcpListener, TcpStream},
    sync::{Arc, Mutex, MutexGuard},
    thread,
};

use crate::wait_until;

/// One request.
#[derive(Clone, Debug)]
pub struct Received {
    /// Such as `POST /hook`.
    pub line: String,
    /// Its `Authorization` header.
    pub authorization: String,
    /// Its body.
    pub body: String,
}

struct State {
    status: u16,
    body: &'static str,
    accepted: VecDeque<Received>,
}

/// The server, on the loopback network. It ends with the test's process.
pub struct Receiver {
    address: SocketAddr,
    state: Arc<Mutex<State>>,
}

fn read(stream: &TcpStream) -> Option<Received> {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head = Vec::from_iter(lines.take_while(|line| !line.is_empty()));
    let header = |name: &str| head.iter().find_map(|line| line.strip_prefix(name));
    let mut body = vec![0; header("content-length: ")?.parse().ok()?];
    reader.read_exact(&mut body).ok()?;
    Some(Received {
        line: head.first()?.rsplit_once(' ')?.0.to_owned(),
        authorization: header("authorization: ").unwrap_or_default().to_owned(),
        body: String::from_utf8(body).ok()?,
    })
}

impl Receiver {
    /// Starts it. It accepts every request.
    #[must_use]
    pub fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = listener.local_addr().expect("an address");
        let state = Arc::new(Mutex::new(State {
            status: 200,
            body: "",
            accepted: VecDeque::new(),
        }));
        let shared = Arc::clone(&state);
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let (request, mut state) = (read(&stream), shared.lock().expect("no panic"));
                let (status, body) = (state.status, state.body);
                state.accepted.extend(request.filter(|_| status == 200));
                // The node may have stopped meanwhile.
                let _ = write!(
                    stream,
                    "HTTP/1.1 {status} x\r\ncontent-length: {}\r\nconnection: close\r\n\r\n{body}",
                    body.len()
                );
            }
        });
        Self { address, state }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no panic")
    }

    /// The node's setting that lets it call this server.
    #[must_use]
    pub fn settings(&self) -> String {
        format!("[webhooks]\nprivate = ['{}']", self.address)
    }

    /// The address of a path on it.
    #[must_use]
    pub fn url(&self, path: &str) -> String {
        format!("http://{}{path}", self.address)
    }

    /// Has it answer with this status from now on. It records only what it answers with 200.
    pub fn answer_with(&self, status: u16) {
        self.state().status = status;
    }

    /// Has it answer with this body from now on.
    pub fn reply_with(&self, body: &'static str) {
        self.state().body = body;
    }

    /// Waits for the next request.
    #[track_caller]
    #[must_use]
    pub fn take(&self) -> Received {
        wait_until("a request", || {
            self.state().accepted.pop_front().ok_or_else(String::new)
        })
    }
}
