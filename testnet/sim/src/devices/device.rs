//! A device with an outbox, as the script of the lists' pages has one.

use std::collections::{BTreeMap, VecDeque};

use anyhow::{Result, ensure};
use dctrl_proto::action::Payload;
use dctrl_proto::calendar::Zone;
use dctrl_proto::task_list::Replica;
use dctrl_proto::v1::{
    GetPromisesRequest, PromiseEdit, PromiseFields, PromiseMake, PromiseMove, PromiseStep,
    SignedAction,
};
use prost::Message;

use super::World;

/// Of one device on one promise, so that those of both fit.
const TAGS_MAX: usize = 5;

enum Operation {
    Make(PromiseMake),
    Edit(PromiseEdit),
    Step(PromiseStep),
}

pub(super) struct Device {
    number: usize,
    /// Its member.
    who: usize,
    pub(super) replica: Replica,
    /// What its user sees: the replica as of the last moment in which nothing waited, with what they
    /// have done since.
    shown: BTreeMap<String, PromiseFields>,
    outbox: VecDeque<Operation>,
    /// The first of those, once it is signed.
    signed: Option<SignedAction>,
}

impl Device {
    pub(super) fn new(number: usize, who: usize) -> Self {
        Self {
            number,
            who,
            replica: Replica::default(),
            shown: BTreeMap::new(),
            outbox: VecDeque::new(),
            signed: None,
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        self.outbox.is_empty()
    }

    /// One small page of changes; says whether there are more.
    pub(super) fn hear(&mut self, world: &mut World<'_>) -> Result<bool> {
        let question = GetPromisesRequest {
            limit: 2,
            ..self.replica.question(&world.server.list_id)
        };
        let changes = world.server.changes(self.who, &question)?;
        if changes.anew {
            world.count("began_anew");
        }
        let more = self.replica.hear(changes);
        if self.is_idle() && !more {
            let all = self
                .replica
                .promises
                .values()
                .filter(|one| !one.is_trashed());
            self.shown = all
                .map(|one| (one.id.clone(), one.says().clone()))
                .collect();
        }
        Ok(more)
    }

    /// The user does one thing.
    pub(super) fn edit(&mut self, world: &mut World<'_>) {
        let (number, list_id, now_ms) = (
            world.truth.number(),
            world.server.list_id.clone(),
            world.server.now_ms,
        );
        let chosen = usize::try_from(world.prng.below(self.shown.len() as u64)).unwrap_or_default();
        let chosen = self
            .shown
            .iter()
            .nth(chosen)
            .filter(|_| !world.prng.chance(80));
        let Some((promise_id, before)) = chosen.map(|(id, fields)| (id.clone(), fields.clone()))
        else {
            let make = world.server.chore(&format!("new-{number}"));
            world.truth.made(&make.promise_id);
            self.shown.insert(
                make.promise_id.clone(),
                make.fields.clone().unwrap_or_default(),
            );
            return self.outbox.push_back(Operation::Make(make));
        };
        let known = self
            .replica
            .promises
            .get(&promise_id)
            .filter(|it| *it.says() == before && self.outbox.is_empty());
        if let Some((known, conflict)) = known.and_then(|it| Some((it, it.conflicts.first()?))) {
            let edit = known.settle(conflict, world.prng.chance(500));
            world.truth.edited(self.number, &edit);
            world.count("conflicts_settled");
            self.shown.remove(&promise_id);
            return self.outbox.push_back(Operation::Edit(PromiseEdit {
                written_at_ms: now_ms,
                ..edit
            }));
        }
        let (mut after, today) = (before.clone(), Zone::default().day(now_ms));
        match world.prng.below(24) {
            0 => {
                world.truth.deleted(&promise_id);
                self.shown.remove(&promise_id);
                let step = PromiseMove::Trash.into();
                return self.outbox.push_back(Operation::Step(PromiseStep {
                    list_id,
                    promise_id,
                    step,
                    ..PromiseStep::default()
                }));
            }
            1..6 => after.title = format!("title {number}"),
            6..10 => (after.notes, after.remind_days) = (format!("notes {number}"), number),
            10..14 => after.due_on = today.plus(100 + 2 * number).to_string(),
            14..20 if after.tags.len() < TAGS_MAX => after.tags.push(format!("tag-{number}")),
            _ => drop(after.tags.pop()),
        }
        self.shown.insert(promise_id.clone(), after.clone());
        let edit = PromiseEdit {
            list_id,
            promise_id,
            before: Some(before),
            after: Some(after),
            written_at_ms: now_ms,
        };
        world.truth.edited(self.number, &edit);
        world.count("edits");
        self.outbox.push_back(Operation::Edit(edit));
    }

    /// Tries to send the first that waits, and says whether it is done with that.
    pub(super) fn send(&mut self, world: &mut World<'_>) -> Result<bool> {
        let (action, payload, id) = match self.outbox.front() {
            None => return Ok(false),
            Some(Operation::Make(it)) => (PromiseMake::ACTION, it.encode_to_vec(), &it.promise_id),
            Some(Operation::Edit(it)) => (PromiseEdit::ACTION, it.encode_to_vec(), &it.promise_id),
            Some(Operation::Step(it)) => (PromiseStep::ACTION, it.encode_to_vec(), &it.promise_id),
        };
        let signed = self
            .signed
            .get_or_insert_with(|| world.server.sign(self.who, action, payload));
        if world.prng.chance(100) {
            return Ok(false);
        }
        let receipt = world.server.block(Some(signed));
        if world.prng.chance(100) {
            world.count("answers_lost");
            return Ok(false);
        }
        self.signed = None;
        let Some(receipt) = receipt else {
            world.count("signed_anew");
            return Ok(false);
        };
        if let Some(refusal) = receipt.refusal {
            // The page shows it with what was typed. Only what the other one has deleted may be so.
            ensure!(
                world.truth.is_deleted(id)
                    && ["promise", "promise.state"].contains(&refusal.rule.as_str()),
                "{refusal}"
            );
            world.count("refused_and_kept");
        }
        self.outbox.pop_front();
        Ok(true)
    }
}
