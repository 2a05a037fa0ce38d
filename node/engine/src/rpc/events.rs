//! Replay and current records, narrowed to what the caller may see.
//!
//! Anybody can register an API key under a machine's CURVE key, so an API key only ever adds to
//! what the bus grants.

use dctrl_host::clock::now_ms;
use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
    query, records,
};
use dctrl_net::{bus, zap::Domain};
use dctrl_proto::v1::{
    ApiKey, BusBody, BusFrame, FactsReply, GetFacts, Refusal, RefusalCode, Replay, ReplayReply,
};
use dctrl_proto::{
    api_key,
    position::Cursor,
    topic::{self, Grants},
};
use dctrl_store::StoreError;
use prost::Message;

use super::{RpcHandler, unreadable};

/// Frames in one reply if the caller names no number, and at most.
const FRAMES_PER_REPLY_MAX: u32 = 256;

/// Topics in one replay request.
const TOPICS_MAX: usize = 64;

/// What the holder of a CURVE key may see.
struct Rights {
    /// All events of these topics.
    grants: Grants,
    /// And those that concern this key's sites.
    api_key: Option<ApiKey>,
}

impl Rights {
    /// The part of some subscriptions in which the caller may see anything.
    fn within(&self, topics: &[String]) -> Result<Vec<String>, Refusal> {
        check_topics(topics)?;
        let mut granted = topic::within(topics, &self.grants);
        if let Some(key) = &self.api_key {
            let read = api_key::topics().filter(|one| key.reads_some(one));
            let stems = read.filter_map(|one| one.split('*').next());
            let more = topic::within(topics, &Vec::from_iter(stems.map(str::to_owned)));
            granted.extend(more.into_iter().filter(|one| key.reads_some(one)));
        }
        // None would mean all.
        match &self.api_key {
            _ if !granted.is_empty() => Ok(granted),
            Some(key) => Err(key.lacks(topics.first().map_or("", String::as_str))),
            None => Err(bus::refusal(&topics.join(", "), &self.grants)),
        }
    }

    fn is_node(&self) -> bool {
        self.grants.iter().any(String::is_empty)
    }

    fn is_machine(&self) -> bool {
        let is_machines = |one: &String| one.starts_with("machine.") && one.ends_with('.');
        self.grants.iter().any(is_machines)
    }

    /// Drops the frames that concern other sites. Returns the height of the last one that was in a
    /// granted topic, which happens when a machine has moved.
    fn retain(&self, state: &dyn StateRead, frames: &mut Vec<BusFrame>) -> Option<u64> {
        if self.is_node() {
            return None;
        }
        let program = self.api_key.clone().map(|key| Reader::Program(key.into()));
        let has_whole_topics = program.is_none() || self.is_machine();
        let mut hidden_height = None;
        frames.retain(|frame| {
            let body = body(frame);
            let is_granted = self
                .grants
                .iter()
                .any(|one| topic::matches(one, &body.topic));
            let is_shown =
                (is_granted && has_whole_topics && !audience::is_hidden_from_machine(state, &body))
                    || program
                        .iter()
                        .any(|it| audience::sees_event(state, it, &body));
            if is_granted && !is_shown {
                hidden_height = Some(body.height);
            }
            is_shown
        });
        hidden_height
    }
}

fn body(frame: &BusFrame) -> BusBody {
    BusBody::decode(frame.body.as_slice()).unwrap_or_default()
}

impl RpcHandler {
    fn rights(&self, state: &dyn StateRead, caller: &[u8; 32]) -> Rights {
        let grants = self.allowed.grants(Domain::Bus, caller).unwrap_or_default();
        let is_node = grants.iter().any(String::is_empty);
        let api_key = query::api_key_on_bus(state, caller, now_ms()).filter(|_| !is_node);
        Rights { grants, api_key }
    }

    pub(super) fn replay(
        &self,
        caller: &[u8; 32],
        replay: &Replay,
    ) -> Result<ReplayReply, Refusal> {
        let snapshot = self.store.snapshot();
        let rights = self.rights(&snapshot, caller);
        let topics = rights.within(&replay.topics)?;
        if let (Some(key), [topic]) = (&rights.api_key, &replay.topics[..])
            && topic::within(&replay.topics, &rights.grants).is_empty()
        {
            query::require_api_key_machine(&snapshot, key, topic)?;
        }
        let most = match replay.frames_max {
            0 => FRAMES_PER_REPLY_MAX,
            asked => asked.min(FRAMES_PER_REPLY_MAX),
        } as usize;
        let start = (replay.after_height, replay.after_sub_index);
        let (mut after, mut portion, mut first_height) = (start, most, 0);
        // These callers would wait for ever for a hidden frame that the next one names.
        let closes_gaps = rights.is_machine()
            || matches!(&replay.topics[..], [one] if !one.is_empty() && !one.ends_with('.'));
        loop {
            let mut read = match snapshot.frames(after, &topics, portion) {
                Err(StoreError::Pruned { first }) => {
                    return Ok(ReplayReply {
                        first_height: first,
                        ..ReplayReply::default()
                    });
                }
                read => read.map_err(|error| unreadable(&error))?,
            };
            let last = read.frames.last().map(|it| Cursor::of(&body(it)));
            if let Some(height) =
                (rights.retain(&snapshot, &mut read.frames)).filter(|_| closes_gaps)
            {
                first_height = height + 1;
            }
            // The caller could not get past a block that begins with a full reply of hidden frames.
            let is_stuck = read.frames.is_empty() && (read.covered_height, u32::MAX) <= start;
            if let Some(last) = last.filter(|_| is_stuck && read.more) {
                (after, portion) = ((last.height, last.sub_index), FRAMES_PER_REPLY_MAX as usize);
                continue;
            }
            if let Some(next) = read.frames.get(most) {
                (read.covered_height, read.more) = (body(next).height - 1, true);
                read.frames.truncate(most);
            }
            return Ok(ReplayReply {
                frames: read.frames,
                covered_height: read.covered_height,
                more: read.more,
                first_height: read.first_height.max(first_height),
            });
        }
    }

    /// The state as this node has it, a page from one snapshot.
    pub(super) fn facts(
        &self,
        caller: &[u8; 32],
        wanted: &GetFacts,
    ) -> Result<FactsReply, Refusal> {
        let snapshot = self.store.snapshot();
        let mut rights = self.rights(&snapshot, caller);
        // A page has only one reader, and a machine must keep its own records.
        let is_machine = rights.is_machine() && !rights.is_node();
        rights.api_key.take_if(|_| is_machine);
        let wanted = GetFacts {
            topics: rights.within(&wanted.topics)?,
            ..wanted.clone()
        };
        let reader = rights
            .api_key
            .map_or(Reader::Officer, |key| Reader::Program(key.into()));
        let mut page = records::page_within(&snapshot, &reader, &wanted, &|_| true)?;
        if is_machine {
            (page.events).retain(|it| !audience::is_hidden_from_machine(&snapshot, it));
        }
        Ok(FactsReply {
            height: page.height,
            events: page.events,
            more: !page.next.is_empty(),
            cursor: page.next,
        })
    }
}

fn check_topics(topics: &[String]) -> Result<(), Refusal> {
    if topics.len() <= TOPICS_MAX {
        return Ok(());
    }
    Err(Refusal::field(
        RefusalCode::Invalid,
        "door.topics",
        "topics",
        format!("at most {TOPICS_MAX} topics in one request"),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The topics that a caller gets, or the error code. Lists are separated by spaces.
    fn ask(grants: &str, key_topics: Option<&str>, asked: &str) -> String {
        let list = |text: &str| Vec::from_iter(text.split(' ').map(str::to_owned));
        let api_key = key_topics.map(|it| ApiKey {
            topics: list(it),
            ..ApiKey::default()
        });
        let rights = Rights {
            grants: list(grants).into(),
            api_key,
        };
        rights
            .within(&list(asked))
            .map_or_else(|it| it.rule, |it| it.join(" "))
    }

    #[test]
    fn a_caller_is_shown_what_it_may_see_and_told_what_not() {
        let machine = |asked| ask("machine.m1. price.", None, asked);
        assert_eq!(machine("machine.m1.order"), "machine.m1.order");
        assert_eq!(machine(""), "machine.m1. price.");
        assert_eq!(machine("tab"), "topic.denied");
        assert_eq!(machine("machine.m1. payment"), "machine.m1.");
        assert_eq!(ask("", None, "tab"), "tab");
        let forgotten = Rights {
            grants: Grants::default(),
            api_key: None,
        };
        assert!(forgotten.within(&[]).is_err());
    }

    #[test]
    fn an_api_key_adds_its_topics_and_takes_nothing_away() {
        let program = |asked| ask("machine.m1.", Some("dues vend. machine."), asked);
        assert_eq!(program("dues vend."), "dues vend.");
        assert_eq!(program("machine.m1.order"), "machine.m1.order");
        assert_eq!(program("machine.m2.order"), "api_key.topic");
        assert_eq!(program("tab"), "api_key.topic");
    }
}
