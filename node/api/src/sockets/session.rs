//! The calls of one connection.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use dctrl_http::{Client, Ticket};
use dctrl_proto::v1::{Refusal, RefusalCode};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    sync::{mpsc, oneshot},
    time::{Instant, sleep_until, timeout},
};

use super::{
    End, Shared, Wire,
    call::{Open, Outgoing, streams},
    coding::{Answer, Call},
};
use crate::limits::SILENCE;

/// With so many open calls the node reads no more, until one is answered.
const OPEN_MAX: usize = 128;
const STREAMS_MAX: usize = 16;
/// Answers that wait for the wire.
const QUEUE_MAX: usize = 4;
/// For the client to take one answer.
const WRITE_LIMIT: Duration = Duration::from_secs(30);
/// Until the next check whether a client may send again.
const SLOWED: Duration = Duration::from_millis(50);
/// For last answers at a stop, and again for the goodbye.
const PARTING: Duration = Duration::from_secs(1);

struct Session<W> {
    shared: Arc<Shared>,
    client: Client,
    wire: W,
    /// By id: whether it is a stream, and what cancels it when it is dropped.
    open: BTreeMap<u64, (bool, Option<oneshot::Sender<()>>)>,
    answers: mpsc::Sender<Outgoing>,
    answered: mpsc::Receiver<Outgoing>,
}

/// Serves a connection to its end.
pub(super) async fn run(shared: Arc<Shared>, client: Client, wire: impl Wire) {
    let (answers, answered) = mpsc::channel(QUEUE_MAX);
    let mut session = Session {
        shared,
        client,
        wire,
        open: BTreeMap::new(),
        answers,
        answered,
    };
    let end = session.serve().await;
    if matches!(end, End::Stopping) {
        let _ = timeout(PARTING, session.answer_the_rest()).await;
    }
    session.open.clear();
    let _ = timeout(PARTING, session.part(&end)).await;
}

impl<W: Wire> Session<W> {
    async fn serve(&mut self) -> End {
        let mut stopped = self.shared.service.stopped();
        let mut ping_at = Instant::now() + SILENCE / 3;
        let mut slowed_until: Option<Instant> = None;
        loop {
            let done = tokio::select! {
                call = self.wire.receive(), if self.open.len() < OPEN_MAX && slowed_until.is_none() => {
                    slowed_until = self.pay();
                    match call {
                        Ok(call) => self.begin(call).await,
                        Err(end) => Err(end),
                    }
                }
                () = sleep_until(slowed_until.unwrap_or(ping_at)), if slowed_until.is_some() => {
                    slowed_until = self.pay();
                    Ok(())
                }
                Some((answer, _ticket)) = self.answered.recv() => self.send(answer).await,
                () = sleep_until(ping_at) => {
                    ping_at = Instant::now() + SILENCE / 3;
                    written(self.wire.ping()).await
                }
                () = async { drop(stopped.wait_for(|stopped| *stopped).await) } => Err(End::Stopping),
            };
            if let Err(end) = done {
                return end;
            }
        }
    }

    /// For the last message. Who has sent too many is not read from until they can.
    fn pay(&self) -> Option<Instant> {
        (!self.shared.rates.allow(self.client)).then(|| Instant::now() + SLOWED)
    }

    async fn begin(&mut self, call: Call) -> Result<(), End> {
        if call.cancel && call.id != 0 {
            // One that is not open any more has had its answer.
            if let Some((_, wanted)) = self.open.get_mut(&call.id) {
                *wanted = None;
            }
            return Ok(());
        }
        if call.id == 0 || self.open.contains_key(&call.id) {
            return Err(End::Malformed(
                "its id is 0, or that of an open one".to_owned(),
            ));
        }
        let is_stream = streams(&call.method);
        let ticket = match self.reserve(&call.method) {
            Ok(ticket) => ticket,
            Err(refusal) => return self.send(Answer::refused(call.id, refusal)).await,
        };
        let (wanted, is_wanted) = oneshot::channel();
        self.open.insert(call.id, (is_stream, Some(wanted)));
        let open = Open {
            service: Arc::clone(&self.shared.service),
            client: self.client,
            call,
            answers: self.answers.clone(),
        };
        tokio::spawn(open.run(is_wanted, ticket));
        Ok(())
    }

    /// The service itself counts the streams of all connections.
    fn reserve(&self, method: &str) -> Result<Option<Ticket>, Refusal> {
        let refuse = |rule, message: String| Refusal::rule(RefusalCode::Exhausted, rule, message);
        if !streams(method) {
            let waits = matches!(method, "Submit" | "GetAction");
            let capacity = if waits {
                &self.shared.waits
            } else {
                &self.shared.calls
            };
            let message = "Too many calls are open; wait for some answers.";
            return capacity
                .enter(self.client.0)
                .map(Some)
                .ok_or_else(|| refuse("http.rate", message.to_owned()));
        }
        if self
            .open
            .values()
            .filter(|(is_stream, _)| *is_stream)
            .count()
            >= STREAMS_MAX
        {
            return Err(refuse(
                "socket.streams",
                format!("A connection has {STREAMS_MAX} streams at most."),
            ));
        }
        Ok(None)
    }

    async fn send(&mut self, answer: Answer) -> Result<(), End> {
        if !answer.more {
            self.open.remove(&answer.id);
        }
        written(self.wire.send(answer)).await
    }

    /// The service ends all that waits when it stops.
    async fn answer_the_rest(&mut self) {
        while !self.open.is_empty()
            && let Some((answer, _ticket)) = self.answered.recv().await
            && self.send(answer).await.is_ok()
        {}
    }

    async fn part(&mut self, end: &End) {
        let (mut code, mut rule) = (None, String::new());
        if let Some((refusal, close_code)) = end.close_reason() {
            (code, rule) = (Some(close_code), refusal.rule.clone());
            let _ = self.wire.send(Answer::refused(0, refusal)).await;
        }
        let bare = self.wire.close(code, &rule).await;
        // Closing with bytes unread resets the connection, and the reason may get lost.
        if bare.shutdown().await.is_ok() {
            let mut rest = vec![0; 1024];
            while bare.read(&mut rest).await.is_ok_and(|count| count > 0) {
                bare.took_message();
            }
        }
    }
}

async fn written(write: impl Future<Output = std::io::Result<()>>) -> Result<(), End> {
    timeout(WRITE_LIMIT, write)
        .await
        .ok()
        .and_then(Result::ok)
        .ok_or(End::Gone)
}
