//! Certified frames from a position on, then live.
//!
//! There is no queue of live frames: a follower always reads the store from
//! its own position, at first far behind and later as each block becomes
//! final. So replay and live are one loop, nothing can fall between them, and
//! a slow reader costs a bounded channel and nothing else.

use std::{sync::Arc, time::SystemTime};

use dctrl_host::clock;
use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
};
use dctrl_proto::{
    topic::TOPIC_BYTES_MAX,
    v1::{BusBody, BusFrame, FollowRequest, Refusal, RefusalCode, bus_body::Event},
};
use prost::Message;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;

use crate::{Gateway, asker::Asker, limits, read::read, refusal};

/// What a client receives.
pub(crate) type Frames = ReceiverStream<Result<BusFrame, Status>>;

/// Refuses whoever would hear nothing of what they ask for.
pub(crate) fn require(
    asker: &Asker,
    reader: &Reader,
    wanted: &FollowRequest,
) -> Result<(), Refusal> {
    let verdict = match wanted.vend_id.as_str() {
        "" => {
            audience::require_some(reader, &wanted.topics).and(asker.require_some(&wanted.topics))
        }
        // A vend is found by its id, as `GetVend` finds it.
        _ => asker.require_some(&["vend.".to_owned()]),
    };
    // Strangers cannot fill the log.
    if let Some(refusal) = verdict
        .as_ref()
        .err()
        .filter(|_| *reader != Reader::Anybody)
    {
        tracing::warn!(?reader, rule = refusal.rule, "a subscription is refused");
    }
    verdict
}

/// Starts a stream, if there is capacity for one more.
pub(crate) fn follow(
    gateway: &Gateway,
    stopped: &watch::Receiver<bool>,
    slots: &Arc<Semaphore>,
    asker: Asker,
    reader: Reader,
    request: FollowRequest,
) -> Result<Frames, Status> {
    check_topics(&request.topics)?;
    let permit = Arc::clone(slots).try_acquire_owned().map_err(|_| {
        refusal::exhausted(
            "follow.streams",
            format!(
                "{} streams are open on this node; ask another one",
                limits::FOLLOWERS_MAX
            ),
        )
    })?;
    let (frames, receiver) = mpsc::channel(limits::FOLLOW_QUEUE_MAX);
    let follower = Follower {
        gateway: gateway.clone(),
        position: (request.after_height, request.after_sub_index),
        topics: request.topics,
        vend_id: request.vend_id,
        asker,
        reader,
        frames,
        _permit: permit,
    };
    tokio::spawn(follower.run(stopped.clone()));
    Ok(ReceiverStream::new(receiver))
}

/// Whether a reader may see what a frame holds; only of `vend_id` unless it is empty.
fn is_for(state: &dyn StateRead, reader: &Reader, vend_id: &str, frame: &BusFrame) -> bool {
    let body = BusBody::decode(frame.body.as_slice()).unwrap_or_default();
    let Some(event) = &body.event else {
        return false;
    };
    match event {
        _ if vend_id.is_empty() => audience::sees_event(state, reader, &body),
        Event::Vend(changed) => {
            let is_it = changed.vend.as_ref().is_some_and(|one| one.id == vend_id);
            is_it && audience::finds(state, reader, &body.topic, event)
        }
        _ => false,
    }
}

/// Ends when what a reader has shown counts no longer: it may show that anew.
pub(crate) async fn worthless(until: Option<SystemTime>) {
    match until {
        Some(until) => {
            let left = until.duration_since(clock::now()).unwrap_or_default();
            tokio::time::sleep(left).await;
        }
        None => std::future::pending().await,
    }
}

pub(crate) fn check_topics(topics: &[String]) -> Result<(), Status> {
    if topics.len() > limits::FOLLOW_TOPICS_MAX {
        return Err(refusal::invalid(
            "follow.topics",
            "topics",
            format!(
                "{} topics, more than {}",
                topics.len(),
                limits::FOLLOW_TOPICS_MAX
            ),
        ));
    }
    for (index, topic) in topics.iter().enumerate() {
        let known = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'-' | b'_');
        if topic.len() > TOPIC_BYTES_MAX || !topic.bytes().all(known) {
            return Err(refusal::invalid(
                "follow.topic",
                format!("topics[{index}]").as_str(),
                "a topic is at most 64 letters, digits, `-`, `_` and `.`",
            ));
        }
    }
    Ok(())
}

struct Follower {
    gateway: Gateway,
    /// Frames up to here, in (height, sub-index), were sent or do not match.
    position: (u64, u32),
    topics: Vec<String>,
    vend_id: String,
    asker: Asker,
    /// What the asker was at the beginning. The stream ends with that, and never just falls silent.
    reader: Reader,
    frames: mpsc::Sender<Result<BusFrame, Status>>,
    /// Frees the slot when the stream ends.
    _permit: OwnedSemaphorePermit,
}

impl Follower {
    /// Ends when the client goes away, its token ends, the node stops or the store fails.
    async fn run(mut self, mut stopped: watch::Receiver<bool>) {
        let gone = self.frames.clone();
        let until = self.asker.until();
        tokio::select! {
            () = self.send_all() => {}
            () = gone.closed() => {}
            () = worthless(until) => {
                // A client that reads nothing is cut off without a word.
                let _ = gone.try_send(Err(refusal::token_ended()));
            }
            _ = stopped.wait_for(|stopped| *stopped) => {}
        }
    }

    async fn send_all(&mut self) {
        let mut progress = self.gateway.progress.clone();
        loop {
            // Marked as seen before the read, so that no block is missed between the two.
            progress.borrow_and_update();
            loop {
                match self.send_some().await {
                    Ok(true) => {}
                    Ok(false) => break,
                    Err(status) => {
                        // The client may be gone as well, then nobody wants to know.
                        let _ = self.frames.send(Err(status)).await;
                        return;
                    }
                }
            }
            if progress.changed().await.is_err() {
                return;
            }
        }
    }

    /// Sends one portion; returns whether there is more in the store.
    async fn send_some(&mut self) -> Result<bool, Status> {
        let (after, topics, asker) = (self.position, self.topics.clone(), self.asker.clone());
        let (vend_id, before) = (self.vend_id.clone(), self.reader.clone());
        let (portion, last) = read(&self.gateway, move |snapshot| {
            let mut portion = snapshot.frames(after, &topics, limits::FOLLOW_READ_MAX)?;
            // Even if the last one is hidden.
            let last = match portion.frames.last() {
                None => (0, 0),
                Some(frame) => {
                    let body = BusBody::decode(frame.body.as_slice())?;
                    (body.height, body.sub_index)
                }
            };
            let reader = asker.reader(snapshot)?;
            if reader != before {
                audience::require_known(&reader)?;
                let message = "Your rights have changed: follow again.";
                return Err(
                    Refusal::rule(RefusalCode::Unavailable, "reader.changed", message).into(),
                );
            }
            if !asker.reads("") {
                let body = |frame: &BusFrame| BusBody::decode(frame.body.as_slice());
                portion
                    .frames
                    .retain(|frame| body(frame).is_ok_and(|body| asker.reads(&body.topic)));
            }
            if reader != Reader::Officer || !vend_id.is_empty() {
                let wanted = |frame: &BusFrame| is_for(snapshot, &reader, &vend_id, frame);
                portion.frames.retain(wanted);
            }
            Ok((portion, last))
        })
        .await?;
        for frame in portion.frames {
            if frame.body.len() > limits::FOLLOW_QUEUED_FRAME_BYTES_MAX {
                // If the client has gone, the send below notices.
                drop(self.frames.reserve_many(limits::FOLLOW_QUEUE_MAX).await);
            }
            if self.frames.send(Ok(frame)).await.is_err() {
                return Ok(false);
            }
        }
        // A client that has seen more than this node holds stays where it is.
        let covered = (portion.covered_height, u32::MAX);
        self.position = self.position.max(last).max(covered);
        Ok(portion.more)
    }
}

#[cfg(test)]
mod tests {
    use dctrl_ledger::MemoryState;
    use dctrl_proto::v1::{Vend, VendChanged};

    use super::*;

    #[test]
    fn a_guests_vend_is_followed_by_whoever_names_it() {
        let frame = |id: &str, member_id: &str| {
            let vend = Vend {
                id: id.to_owned(),
                member_id: member_id.into(),
                quoted_by: "machine/m1".to_owned(),
                ..Vend::default()
            };
            let body = BusBody {
                topic: "vend.m1".to_owned(),
                event: Some(Event::Vend(VendChanged { vend: Some(vend) })),
                ..BusBody::default()
            };
            BusFrame {
                body: body.encode_to_vec(),
                ..BusFrame::default()
            }
        };
        let (guests, hers) = (frame("v1", ""), frame("v2", "alice"));
        let state = MemoryState::default();
        let sees = |reader, vend_id, frame| is_for(&state, reader, vend_id, frame);
        let stranger = &Reader::Anybody;
        assert!(sees(stranger, "v1", &guests) && !sees(stranger, "", &guests));
        assert!(!sees(stranger, "v2", &guests) && !sees(stranger, "v2", &hers));
        let alice = &Reader::Member("alice".into());
        assert!(sees(alice, "", &hers) && sees(alice, "v2", &hers) && !sees(alice, "v1", &hers));
        assert!(!sees(&Reader::Officer, "v1", &hers));
    }
}
