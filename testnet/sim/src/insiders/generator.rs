//! Makes actions from their descriptions.
//!
//! It starts from an action's example, or from a payload that was accepted before, and puts known
//! ids and telling values into its fields. It knows fields by their names and types, and no action.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use bitcoin::bech32::{Bech32, ByteIterExt, Fe32, Fe32IterExt, Hrp, hrp, segwit};
use dctrl_consensus::crypto::{Ed25519Signer, Signer};
use dctrl_ledger::StateRead;
use dctrl_ledger::audience::{Reader, reader};
use dctrl_proto::action::{ACTIONS, Description, Role};
use dctrl_proto::calendar::Zone;
use dctrl_proto::member_key::{invitation_proof_bytes, key_proof_bytes};
use dctrl_proto::site::ROLES;
use prost_reflect::{DynamicMessage, FieldDescriptor, Kind, ReflectMessage, Value};

use super::cast::{self, Side};
use super::federation::{Act, Federation};
use super::knowledge::{Knowledge, Record, kind, record};
use crate::Prng;
use crate::payouts::founding::{key, seed};

const DAY_MS: u64 = 86_400_000;
const DEPTH_MAX: usize = 4;
const AMOUNTS: [u64; 8] = [1, 600, 1_500, 5_000, 20_000, 50_000, 100_000, 100_000_000];
const COUNTS: [u64; 8] = [1, 1, 2, 3, 30, 120, 500, 1_000];

static EXAMPLES: LazyLock<BTreeMap<&str, Act>> = LazyLock::new(|| {
    let example = |one: &Description| (one.name, Act::new(Vec::new(), one.name, one.example));
    ACTIONS.iter().map(example).collect()
});

/// What one side knows and can sign with.
#[derive(Clone, Default)]
pub(super) struct Means {
    pub(super) knowledge: Knowledge,
    /// With the role that each signs in. A key that is listed twice signs twice as often.
    pub(super) keys: Vec<(Role, Vec<u8>)>,
    /// The actions that were carried out for it.
    pub(super) done: Vec<Arc<Act>>,
}

#[derive(Clone)]
pub(super) struct Generator {
    pub(super) prng: Prng,
    pub(super) honest: Means,
    pub(super) hostile: Means,
    /// How many ids, keys and addresses were made up.
    made_up: usize,
    /// The keys that were made up for the last payload, with their numbers.
    new_keys: Vec<(usize, Vec<u8>)>,
}

/// What holds while one payload is filled in.
struct Draft<'a> {
    side: Side,
    federation: &'a Federation,
    /// The record that the action is about.
    subject: Arc<Record>,
    /// The chance that an id which is there is replaced, in thousandths.
    replaces: u64,
}

impl Draft<'_> {
    /// Whether the hostile side would give an honest id to something new. That takes nothing from
    /// anybody, but the checks tell by its id whose a thing is.
    fn borrows(&self, field: &FieldDescriptor, value: &Value) -> bool {
        let can_be_new = ["id", "name", "member_id"].contains(&field.name());
        let Some(id) = value
            .as_str()
            .filter(|_| can_be_new && self.side == Side::Hostile)
        else {
            return false;
        };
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
        let signer = self.signer(side, action)?;
        let (means, prng) = self.source(side);
        let done: Vec<&Arc<Act>> = means
            .done
            .iter()
            .filter(|one| one.action.name == action.name)
            .collect();
        let model = prng.pick(&done).filter(|_| prng.chance(600));
        let mut payload = model
            .map_or(&EXAMPLES[action.name], |one| one)
            .payload
            .clone();
        let replaces = if model.is_some() { 400 } else { 1_000 };
        let subject = self.subject(side, &payload);
        self.new_keys.clear();
        self.fill(
            &mut payload,
            &Draft {
                side,
                federation,
                subject,
                replaces,
            },
            0,
        );
        let mut act = Act {
            key: signer,
            action,
            payload,
        };
        self.prove(&mut act, federation);
        Some(act)
    }

    fn signer(&mut self, side: Side, action: &Description) -> Option<Vec<u8>> {
        let own = |role: &Role| match role {
            Role::Node | Role::Machine | Role::Invited => *role,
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
            let is_stale = kind.ends_with("_id")
                || ["node", "key", "expires_at_ms", "requested_ms"].contains(&kind);
            let chance = match (is_set, field.kind()) {
                _ if field.is_map() => 0,
                (false, Kind::Message(_)) if depth >= DEPTH_MAX => 0,
                (false, _) => 100,
                (true, Kind::Message(_)) => 0,
                (true, _) if is_stale => draft.replaces,
                (true, _) if draft.subject.contains_key(kind) => 600,
                (true, _) => 300,
            };
            if is_set && self.prng.chance(40) {
                message.clear_field(&field);
            } else if self.prng.chance(chance) {
                let value = self.value(&field, kind, draft);
                let value = if field.is_list() {
                    value.map(|one| Value::List(vec![one]))
                } else {
                    value
                };
                // A value from a field of the same name may be of another type.
                let _ = value.map(|value| message.try_set_field(&field, value));
            }
            if draft.borrows(&field, &message.get_field(&field)) {
                let own = self.make_up(&field, draft.side);
                message.set_field(&field, own.expect("an id is text"));
            }
            if message.has_field(&field) {
                for inner in inner_messages(message.get_field_mut(&field)) {
                    self.fill(inner, draft, depth + 1);
                }
            }
        }
    }

    fn value(&mut self, field: &FieldDescriptor, kind: &str, draft: &Draft<'_>) -> Option<Value> {
        let is_new = match field.name() {
            "id" => self.prng.chance(600),
            "name" => draft.side == Side::Hostile && self.prng.chance(300),
            "key" | "fob_id" | "address" => self.prng.chance(700),
            _ => kind.ends_with("_id") && self.prng.chance(80),
        };
        if is_new {
            return self.make_up(field, draft.side);
        }
        if kind == "requested_ms" {
            return Some(Value::U64(draft.federation.now_ms));
        }
        let is_amount = kind.contains("sats") || kind == "amount";
        if let Some(value) = draft
            .subject
            .get(kind)
            .filter(|_| !is_amount && kind != "expires_at_ms")
            && self.prng.chance(800)
        {
            return Some(value.clone());
        }
        let number = match kind {
            _ if kind.ends_with("at_ms") => {
                draft.federation.now_ms + self.prng.between(1, 7 * DAY_MS)
            }
            _ if is_amount => *self.prng.pick(&AMOUNTS)?,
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

    /// Adds the signature by which a new key agrees to become a member's.
    fn prove(&self, act: &mut Act, federation: &Federation) {
        let Some((number, _)) = self.new_keys.first() else {
            return;
        };
        if act
            .payload
            .descriptor()
            .get_field_by_name("proof")
            .is_none()
        {
            return;
        }
        let named = record(&act.payload)
            .get("member_id")
            .and_then(Value::as_str)
            .map(Into::into);
        let bytes = match (
            named,
            dctrl_ledger::query::caller(&federation.state, &act.key),
        ) {
            (Some(id), _) => invitation_proof_bytes(&federation.cluster, &act.key, &id),
            (None, Ok(caller)) => {
                key_proof_bytes(&federation.cluster, &caller.member.unwrap_or_default().id)
            }
            (None, Err(_)) => return,
        };
        let proof = Ed25519Signer::from_seed(&seed(cast::newcomer(*number))).sign(&bytes);
        let _ = act
            .payload
            .try_set_field_by_name("proof", Value::Bytes(proof.0.to_vec().into()));
    }

    /// The last action was carried out, so its new keys can sign from now on.
    pub(super) fn adopt_keys(&mut self, side: Side, federation: &Federation) {
        for (_, key) in std::mem::take(&mut self.new_keys) {
            let role = match reader(&federation.state, &key) {
                Reader::Machine(_) => Role::Machine,
                Reader::Anybody => Role::Invited,
                _ => Role::Member,
            };
            self.means(side).keys.push((role, key));
        }
    }

    /// The same actions again, with a new id in place of each of `ids`, and with new keys.
    pub(super) fn copy(&mut self, acts: &[Arc<Act>], ids: &[Value]) -> Vec<Act> {
        let mut renamed = BTreeMap::new();
        let mut copies: Vec<Act> = acts.iter().map(|act| Act::clone(act)).collect();
        for act in &mut copies {
            self.rename(&mut act.payload, ids, &mut renamed);
        }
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
