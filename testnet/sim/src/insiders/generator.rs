//! Makes actions from their descriptions.
//!
//! It starts from an action's example, or from a payload that was accepted before, and puts known
//! ids and telling values into its fields. It knows fields by their names and types, and no action.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use bitcoin::bech32::{Bech32, ByteIterExt, Fe32, Fe32IterExt, Hrp, hrp, segwit};
use dctrl_ledger::StateRead;
use dctrl_ledger::audience::{Reader, reader};
use dctrl_proto::action::{ACTIONS, Description, Role};
use dctrl_proto::calendar::Zone;
use dctrl_proto::site::ROLES;
use prost_reflect::{DynamicMessage, FieldDescriptor, Kind, ReflectMessage, Value};

use super::cast::{self, Side};
use super::federation::{Act, Federation};
use super::knowledge::{Knowledge, Record, kind, record};
use crate::Prng;
use crate::payouts::founding::{Party, key, seed};

const DAY_MS: u64 = 86_400_000;
const DEPTH_MAX: usize = 4;
const AMOUNTS: [u64; 8] = [1, 600, 1_500, 5_000, 20_000, 50_000, 100_000, 100_000_000];
const COUNTS: [u64; 8] = [1, 1, 2, 3, 30, 120, 500, 1_000];

static EXAMPLES: LazyLock<BTreeMap<&str, Model>> = LazyLock::new(|| {
    let example =
        |one: &Description| (one.name, Act::new(Vec::new(), one.name, one.example).into());
    ACTIONS.iter().map(example).collect()
});

/// An action that others are made from, with its payload decoded.
#[derive(Clone)]
pub(super) struct Model {
    pub(super) act: Arc<Act>,
    pub(super) record: Arc<Record>,
    payload: Arc<DynamicMessage>,
}

impl From<Act> for Model {
    fn from(act: Act) -> Self {
        let payload = Arc::new(act.payload());
        Self {
            act: Arc::new(act),
            record: record(&payload),
            payload,
        }
    }
}

/// Whether an action's example has a field of this kind.
pub(super) fn has_field(action: &Description, kind: &str) -> bool {
    EXAMPLES[action.name].record.contains_key(kind)
}

/// What one side knows and can sign with.
#[derive(Clone, Default)]
pub(super) struct Means {
    pub(super) knowledge: Knowledge,
    /// With the role that each signs in. A key that is listed twice signs twice as often.
    pub(super) keys: Vec<(Role, Vec<u8>)>,
    /// The actions that were carried out for it.
    pub(super) done: Vec<Model>,
    /// Further actions that fit this federation better than the examples do.
    pub(super) models: Vec<Model>,
    /// By public key: the keys and fobs that it can make a proof with.
    pub(super) secrets: BTreeMap<Vec<u8>, Party>,
}

#[derive(Clone)]
pub(super) struct Generator {
    pub(super) prng: Prng,
    pub(super) honest: Means,
    pub(super) hostile: Means,
    /// How many ids, keys and addresses were made up.
    made_up: usize,
    /// The keys that were made up for the last payload, with their numbers.
    pub(super) new_keys: Vec<(usize, Vec<u8>)>,
    /// The keys that the honest side has revoked.
    pub(super) freed_keys: Vec<Vec<u8>>,
    /// A signer and a subject that the hostile side prefers, with this chance in thousandths.
    pub(super) focus: (Vec<u8>, Arc<Record>),
    pub(super) focus_chance: u64,
}

/// What holds while one payload is filled in.
struct Draft<'a> {
    side: Side,
    federation: &'a Federation,
    /// The record that the action is about.
    subject: Arc<Record>,
    /// The chance that an id which is there is replaced, in thousandths.
    replaces: u64,
    /// Divides the chances of all changes, except for taking an id from the subject.
    caution: u64,
}

impl Draft<'_> {
    /// Whether the hostile side would give an honest id to something new. That takes nothing from
    /// anybody, but the checks tell by its id whose a thing is.
    fn borrows(&self, field: &FieldDescriptor, message: &DynamicMessage) -> bool {
        if self.side != Side::Hostile || !["id", "name", "member_id"].contains(&field.name()) {
            return false;
        }
        let value = message.get_field(field);
        let id = value.as_str().unwrap_or_default();
        let row = format!("{}/{id}", kind(field).trim_end_matches("_id"));
        Side::of(id) == Some(Side::Honest) && self.federation.state.get(row.as_bytes()).is_none()
    }
}

impl Generator {
    pub(super) fn new() -> Self {
        let (honest, hostile) = Default::default();
        Self {
            prng: Prng::new(0),
            honest,
            hostile,
            made_up: 0,
            new_keys: Vec::new(),
            freed_keys: Vec::new(),
            focus: Default::default(),
            focus_chance: 0,
        }
    }

    pub(super) fn means(&mut self, side: Side) -> &mut Means {
        if side == Side::Hostile {
            &mut self.hostile
        } else {
            &mut self.honest
        }
    }

    /// The hostile side draws on what the honest one knows, too, but never the other way round.
    fn source(&mut self, side: Side) -> (&Means, &mut Prng) {
        let is_own = side == Side::Hostile && self.prng.chance(600);
        (
            if is_own { &self.hostile } else { &self.honest },
            &mut self.prng,
        )
    }

    /// An action of this kind, if the side has a key for it. It may well be refused.
    pub(super) fn act(
        &mut self,
        side: Side,
        action: &'static Description,
        federation: &Federation,
    ) -> Option<Act> {
        let mut signer = self.signer(side, action)?;
        let model = self.model(side, action);
        let is_cautious = self.prng.chance(500);
        let mut payload =
            DynamicMessage::clone(&model.as_ref().unwrap_or(&EXAMPLES[action.name]).payload);
        let mut draft = Draft {
            side,
            federation,
            subject: self.subject(side, &payload),
            replaces: if model.is_some() { 400 } else { 1_000 },
            caution: if is_cautious { 4 } else { 1 },
        };
        if let Some(model) = model.filter(|_| is_cautious) {
            if self.role_of(side, &model.act.key).is_some() && self.prng.chance(800) {
                signer.clone_from(&model.act.key);
            }
            if self.prng.chance(600) {
                (draft.subject, draft.replaces) = (Arc::default(), 200);
            }
        }
        if side == Side::Hostile && self.prng.chance(self.focus_chance) {
            let preferred;
            (preferred, draft.subject) = self.focus.clone();
            if self.role_of(side, &preferred) == self.role_of(side, &signer) {
                signer = preferred;
            }
        }
        self.new_keys.clear();
        self.fill(&mut payload, &draft, 0);
        Some(self.prove(side, Act::dynamic(signer, action, &payload), federation))
    }

    fn model(&mut self, side: Side, action: &Description) -> Option<Model> {
        (0..2).find_map(|_| {
            let (means, prng) = self.source(side);
            let all = means.done.iter().chain(&means.models);
            let fitting: Vec<&Model> = all
                .filter(|one| one.act.action.name == action.name)
                .collect();
            prng.pick(&fitting)
                .filter(|_| prng.chance(600))
                .copied()
                .cloned()
        })
    }

    fn role_of(&mut self, side: Side, key: &[u8]) -> Option<Role> {
        let found = self.means(side).keys.iter().find(|(_, own)| own == key);
        found.map(|(role, _)| *role)
    }

    fn signer(&mut self, side: Side, action: &Description) -> Option<Vec<u8>> {
        let own = |role: &Role| match role {
            Role::Node | Role::Machine | Role::Invited => *role,
            Role::Copayer if side == Side::Hostile => *role,
            _ => Role::Member,
        };
        let role = (!self.prng.chance(30))
            .then(|| self.prng.pick(action.signers).map(own))
            .flatten();
        let means = if side == Side::Hostile {
            &self.hostile
        } else {
            &self.honest
        };
        let keys: Vec<_> = means
            .keys
            .iter()
            .filter(|(has, _)| role.is_none_or(|role| role == *has))
            .collect();
        self.prng.pick(&keys).map(|(_, key)| key.clone())
    }

    /// The newest record if it fits, or any other with the payload's first id.
    fn subject(&mut self, side: Side, payload: &DynamicMessage) -> Arc<Record> {
        let first = payload
            .descriptor()
            .fields()
            .map(|field| kind(&field))
            .find(|kind| kind.ends_with("_id"));
        let (first, latest) = (
            first.unwrap_or_default(),
            Arc::clone(&self.means(side).knowledge.latest),
        );
        if latest.contains_key(first) && self.prng.chance(400) {
            return latest;
        }
        let (means, prng) = self.source(side);
        means
            .knowledge
            .any(first, prng)
            .cloned()
            .unwrap_or_default()
    }

    fn fill(&mut self, message: &mut DynamicMessage, draft: &Draft<'_>, depth: usize) {
        for field in message.descriptor().fields() {
            let (is_set, kind) = (message.has_field(&field), kind(&field));
            let is_stale = kind.ends_with("_id") || ["node", "proposal", "txid"].contains(&kind);
            let is_message = || matches!(field.kind(), Kind::Message(_));
            let chance = match is_set {
                false => 100 / draft.caution,
                true if is_message() => 0,
                true if ["key", "expires_at_ms", "requested_ms"].contains(&kind) => {
                    draft.replaces.max(700)
                }
                true if is_stale && draft.subject.contains_key(kind) => draft.replaces.max(700),
                true if is_stale => draft.replaces,
                true if draft.subject.contains_key(kind) => 600,
                true => 300 / draft.caution,
            };
            if is_set && self.prng.chance(40 / draft.caution) {
                message.clear_field(&field);
                continue;
            }
            if self.prng.chance(chance) && !field.is_map() && (depth < DEPTH_MAX || !is_message()) {
                let value = self.value(&field, kind, draft);
                let value = if field.is_list() {
                    value.map(|one| Value::List(vec![one]))
                } else {
                    value
                };
                // A value from a field of the same name may be of another type.
                let _ = value.map(|value| message.try_set_field(&field, value));
            } else if !is_set {
                continue;
            }
            if draft.borrows(&field, message) {
                let own = self.make_up(&field, draft.side);
                message.set_field(&field, own.expect("an id is text"));
            }
            if is_message() && message.has_field(&field) {
                for inner in inner_messages(message.get_field_mut(&field)) {
                    self.fill(inner, draft, depth + 1);
                }
            }
        }
    }

    fn value(&mut self, field: &FieldDescriptor, kind: &str, draft: &Draft<'_>) -> Option<Value> {
        if kind == "key" && draft.side == Side::Hostile && self.prng.chance(150) {
            return Some(Value::Bytes(
                self.prng.pick(&self.freed_keys)?.clone().into(),
            ));
        }
        let is_new = match field.name() {
            "id" | "sale_id" | "session_id" | "fob_id" => self.prng.chance(600),
            "name" => draft.side == Side::Hostile && self.prng.chance(300),
            "key" | "address" => self.prng.chance(700),
            _ => kind.ends_with("_id") && self.prng.chance(80),
        };
        if is_new {
            return self.make_up(field, draft.side);
        }
        if kind == "requested_ms" {
            return Some(Value::U64(draft.federation.now_ms));
        }

        if let Some(value) = draft
            .subject
            .get(kind)
            .filter(|_| !is_amount(kind) && kind != "expires_at_ms")
            && self.prng.chance(800)
        {
            return Some(value.clone());
        }
        self.any_value(field, kind, draft)
    }

    /// A value that has nothing to do with the subject.
    fn any_value(
        &mut self,
        field: &FieldDescriptor,
        kind: &str,
        draft: &Draft<'_>,
    ) -> Option<Value> {
        let number = match kind {
            _ if kind.ends_with("at_ms") => {
                draft.federation.now_ms + self.prng.between(1, 7 * DAY_MS)
            }
            _ if is_amount(kind) => *self.prng.pick(&AMOUNTS)?,
            _ => *self.prng.pick(&COUNTS)?,
        };
        Some(match field.kind() {
            Kind::Message(message) => Value::Message(DynamicMessage::new(message)),
            Kind::Bool => Value::Bool(self.prng.chance(700)),
            Kind::Enum(all) => {
                Value::EnumNumber(self.prng.pick(&all.values().collect::<Vec<_>>())?.number())
            }
            Kind::Uint64 => Value::U64(number),
            Kind::Uint32 => Value::U32(u32::try_from(number).ok()?),
            Kind::Sint64 | Kind::Int64 => Value::I64(number.cast_signed()),
            Kind::String if kind == "roles" => {
                let all: Vec<_> = ROLES
                    .iter()
                    .map(|(role, _)| *role)
                    .chain(["auditor"])
                    .collect();
                Value::String((*self.prng.pick(&all)?).to_owned())
            }
            Kind::String if kind == "bolt11" => Value::String(self.invoice(&draft.subject)?),
            Kind::String if kind.ends_with("_on") || ["billed_from", "until"].contains(&kind) => {
                let days = self.prng.pick(&[-364, -30, 0, 0, 1, 30])?;
                Value::String(
                    Zone::parse("UTC0")?
                        .day(draft.federation.now_ms)
                        .plus(*days)
                        .to_string(),
                )
            }
            _ => {
                let (means, prng) = self.source(draft.side);
                means.knowledge.any(kind, prng)?[kind].clone()
            }
        })
    }

    /// An id, a key or an address that nobody has used.
    fn make_up(&mut self, field: &FieldDescriptor, side: Side) -> Option<Value> {
        self.made_up += 1;
        let party = cast::newcomer(self.made_up);
        match field.kind() {
            Kind::Bytes => {
                self.new_keys.push((self.made_up, key(party)));
                self.new_keys
                    .last()
                    .map(|(_, key)| Value::Bytes(key.clone().into()))
            }
            Kind::String if field.name() == "address" => {
                segwit::encode_v0(hrp::BCRT, &seed(party)[..20])
                    .ok()
                    .map(Value::String)
            }
            Kind::String => Some(Value::String(format!("{}{}", side.prefix(), self.made_up))),
            _ => None,
        }
    }

    /// A Lightning invoice for a record's amount and hash, with a timestamp and a signature of zeros.
    fn invoice(&mut self, subject: &Record) -> Option<String> {
        let prefix = Hrp::parse(&format!("lnbcrt{}0n", subject.get("sats")?.as_u64()?)).ok()?;
        self.made_up += 1;
        let hash = subject.get("payment_hash").and_then(Value::as_bytes);
        let hash = hash.map_or_else(
            || seed(cast::newcomer(self.made_up)).to_vec(),
            |hash| hash.to_vec(),
        );
        Some(bolt11(&prefix, &hash))
    }

    /// The last action was carried out, so its new keys can sign from now on.
    pub(super) fn adopt_keys(&mut self, side: Side, federation: &Federation) {
        for (number, key) in std::mem::take(&mut self.new_keys) {
            self.means(side)
                .secrets
                .insert(key.clone(), cast::newcomer(number));
            let role = match reader(&federation.state, &key) {
                Reader::Machine(_) => Role::Machine,
                Reader::Anybody => Role::Invited,
                _ => Role::Member,
            };
            self.means(side).keys.push((role, key));
        }
    }

    /// The same actions again, with a new id in place of each of `ids`, and with new keys.
    pub(super) fn copy(&mut self, models: &[&Model], ids: &[Value]) -> Vec<Act> {
        let mut renamed = BTreeMap::new();
        let copy = |model: &&Model| {
            let mut payload = DynamicMessage::clone(&model.payload);
            self.rename(&mut payload, ids, &mut renamed);
            Act::dynamic(model.act.key.clone(), model.act.action, &payload)
        };
        let copies = models.iter().map(copy).collect();
        self.new_keys.clear();
        copies
    }

    fn rename(
        &mut self,
        message: &mut DynamicMessage,
        ids: &[Value],
        renamed: &mut BTreeMap<usize, Value>,
    ) {
        for (field, value) in message.fields_mut() {
            let position = ids.iter().position(|id| id == value);
            let new = match position.and_then(|at| renamed.get(&at)) {
                Some(known) => Some(known.clone()),
                None if position.is_some()
                    || ["key", "fob_id", "address"].contains(&field.name()) =>
                {
                    self.make_up(&field, Side::Hostile)
                }
                None => None,
            };
            if let Some(new) = new.filter(|new| new.is_valid_for_field(&field)) {
                renamed.extend(position.map(|at| (at, new.clone())));
                *value = new;
            }
            for inner in inner_messages(value) {
                self.rename(inner, ids, renamed);
            }
        }
    }
}

fn is_amount(kind: &str) -> bool {
    kind.contains("sats") || kind == "amount"
}

fn inner_messages(value: &mut Value) -> Vec<&mut DynamicMessage> {
    match value {
        Value::Message(message) => vec![message],
        Value::List(all) => all.iter_mut().filter_map(Value::as_message_mut).collect(),
        _ => Vec::new(),
    }
}

/// The text of a Lightning invoice with nothing but a payment hash.
pub(super) fn bolt11(prefix: &Hrp, hash: &[u8]) -> String {
    let mut data = vec![Fe32::Q; 7];
    data.extend([Fe32::P, Fe32::P, Fe32::_5]);
    data.extend(hash.iter().copied().bytes_to_fes());
    data.extend([Fe32::Q; 104]);
    data.into_iter()
        .with_checksum::<Bech32>(prefix)
        .chars()
        .collect()
}
