//! An inbox, read from the store. There is no queue besides the log: waiting and live events are
//! one loop, so nothing can fall between them.

use std::sync::Arc;

use dctrl_ledger::{
    audience::{self, Reader},
    inbox::Owner,
};
use dctrl_proto::{
    position::Cursor,
    topic::fits_any,
    v1::{BusBody, BusFrame, InboxItem, InboxRequest, Refusal, RefusalCode},
};
use dctrl_store::Snapshot;
use prost::Message;
use tokio::sync::{mpsc, watch};
use tonic::Status;

use crate::{
    Gateway, ReadError, asker::Asker, follow::worthless, limits, presence::Attendance, read::read,
    refusal,
};

/// What one read of the store has found.
#[derive(Debug, Default)]
pub struct Portion {
    /// Ascending, each with its proof.
    pub events: Vec<(BusBody, BusFrame)>,
    /// Where the next read goes on.
    pub reached: Cursor,
    /// There is more in the store.
    pub more: bool,
    /// This node has pruned the events before `reached`. `events` is then empty.
    pub is_lost: bool,
}

/// Reads the events for `owner` after a cursor, on these topics.
///
/// # Errors
/// If the store cannot be read.
pub fn portion(
    snapshot: &Snapshot<'_>,
    owner: &Owner,
    topics: &[String],
    after: Cursor,
) -> Result<Portion, ReadError> {
    let forgotten = snapshot.first_block()?.saturating_sub(1);
    if forgotten > 0 && after < Cursor::end_of(forgotten) {
        return Ok(Portion {
            reached: Cursor::end_of(forgotten),
            more: true,
            is_lost: true,
            ..Portion::default()
        });
    }
    let read = snapshot.frames(
        (after.height, after.sub_index),
        &owner.topics(),
        limits::FOLLOW_READ_MAX,
    )?;
    let mut portion = Portion {
        reached: after.max(Cursor::end_of(read.covered_height)),
        more: read.more,
        ..Portion::default()
    };
    for frame in read.frames {
        let bus_body = BusBody::decode(frame.body.as_slice())?;
        portion.reached = portion.reached.max(Cursor::of(&bus_body));
        if fits_any(topics, &bus_body.topic) && owner.is_concerned(snapshot, &bus_body) {
            portion.events.push((bus_body, frame));
        }
    }
    Ok(portion)
}

/// What a reader has asked for, and is entitled to.
#[derive(Clone)]
pub(crate) struct Wish {
    pub(crate) asker: Asker,
    pub(crate) asked: InboxRequest,
    /// What the asker was at the beginning.
    pub(crate) reader: Reader,
    pub(crate) principal: String,
}

impl Wish {
    pub(crate) fn owner(&self, snapshot: &Snapshot<'_>) -> Result<Owner, Refusal> {
        dctrl_ledger::inbox::owner(snapshot, &self.reader, &self.principal, &self.asked)
    }

    /// Rights are looked at anew each time.
    fn portion(
        &self,
        gateway: &Gateway,
        snapshot: &Snapshot<'_>,
        after: Cursor,
    ) -> Result<Portion, ReadError> {
        let reader = self.asker.reader(snapshot)?;
        if reader != self.reader {
            audience::require_known(&reader)?;
            let message = "Your rights have changed: follow again.";
            return Err(Refusal::rule(RefusalCode::Unavailable, "reader.changed", message).into());
        }
        let mut portion = portion(snapshot, &self.owner(snapshot)?, &self.asked.topics, after)?;
        portion.events.retain(|(bus_body, _)| {
            self.asker.reads(&bus_body.topic) && audience::sees_event(snapshot, &reader, bus_body)
        });
        // Whoever checks the frame gets the event exactly as it was certified.
        if !self.asked.prove {
            let decryptor = self.asker.decryptor(snapshot, gateway);
            portion
                .events
                .iter_mut()
                .for_each(|(bus_body, _)| decryptor.all(bus_body));
        }
        Ok(portion)
    }
}

/// One reader's stream.
pub(crate) struct Delivery {
    pub(crate) gateway: Gateway,
    pub(crate) wish: Wish,
    pub(crate) after: Cursor,
    pub(crate) items: mpsc::Sender<Result<InboxItem, Status>>,
    pub(crate) _attendance: Attendance,
}

impl Delivery {
    /// Ends when the client goes away, its token ends, the node stops or the store fails. Only
    /// behind `until_caught_up` it ends without a reason.
    pub(crate) async fn run(self, mut stopped: watch::Receiver<bool>) {
        // The reason has its slot, however full the queue is.
        let Ok(last) = self.items.reserve().await else {
            return;
        };
        let ended = tokio::select! {
            ended = self.send_all() => ended,
            () = self.items.closed() => Ok(()),
            () = worthless(self.wish.asker.until()) => Err(refusal::token_ended()),
            _ = stopped.wait_for(|stopped| *stopped) => Err(refusal::status(&refusal::stopping())),
        };
        if let Err(status) = ended {
            last.send(Err(status));
        }
    }

    async fn send_all(&self) -> Result<(), Status> {
        let mut progress = self.gateway.progress.clone();
        // How far the store was read, and what the reader knows of that.
        let (mut reached, mut sent_up_to, mut is_live) = (self.after, self.after, false);
        loop {
            let portion = self.read(reached).await?;
            reached = portion.reached;
            for (body, frame) in portion.events {
                sent_up_to = Cursor::of(&body);
                if frame.body.len() > limits::FOLLOW_QUEUED_FRAME_BYTES_MAX {
                    // Waits until the queue is empty but for the slot that `run` holds.
                    drop(self.items.reserve_many(self.items.max_capacity() - 1).await);
                }
                let frame = self.wish.asked.prove.then_some(frame);
                self.send(
                    sent_up_to,
                    InboxItem {
                        told: Some(body),
                        frame,
                        ..InboxItem::default()
                    },
                )
                .await?;
            }
            let caught_up = !portion.more && !is_live;
            // The position of a hidden event is not revealed.
            let is_due = reached.sub_index == u32::MAX
                && reached.height - sent_up_to.height >= limits::CURSOR_EVERY;
            if caught_up || portion.is_lost || is_due {
                sent_up_to = reached;
                let lost_until_height = if portion.is_lost { reached.height } else { 0 };
                self.send(
                    sent_up_to,
                    InboxItem {
                        caught_up,
                        lost_until_height,
                        ..InboxItem::default()
                    },
                )
                .await?;
            }
            if portion.more {
                continue;
            }
            if self.wish.asked.until_caught_up {
                return Ok(());
            }
            is_live = true;
            let is_new = progress.wait_for(|now| {
                now.final_height > reached.height
                    || (now.final_height == reached.height && reached.sub_index != u32::MAX)
            });
            is_new
                .await
                .map(drop)
                .map_err(|_| refusal::status(&refusal::stopping()))?;
        }
    }

    async fn read(&self, after: Cursor) -> Result<Portion, Status> {
        // Never closed. The read goes on if its reader leaves, and so keeps the turn.
        let turn = Arc::clone(&self.gateway.presence.reads)
            .acquire_owned()
            .await;
        let (wish, gateway) = (self.wish.clone(), self.gateway.clone());
        read(&self.gateway, move |snapshot| {
            let _turn = turn;
            wish.portion(&gateway, snapshot, after)
        })
        .await
    }

    async fn send(&self, cursor: Cursor, item: InboxItem) -> Result<(), Status> {
        let item = InboxItem {
            cursor: cursor.to_string(),
            ..item
        };
        self.items
            .send(Ok(item))
            .await
            .map_err(|_| Status::cancelled("the reader is gone"))
    }
}
