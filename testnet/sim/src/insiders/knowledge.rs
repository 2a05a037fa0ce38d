//! The ids and values that one side has seen, by the kind of field that they fit.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, LazyLock};

use dctrl_proto::action::ACTIONS;
use prost_reflect::{DynamicMessage, FieldDescriptor, MessageDescriptor, Value};

use super::federation::{DESCRIPTORS, descriptor};
use crate::Prng;

/// Values of one kind that are remembered. The first half stays, since it is the cast.
const VALUES_MAX: usize = 32;

/// Fields that name a member, a site or a node without saying so.
const SYNONYMS: [(&str, &str); 8] = [
    ("operator_id", "member_id"),
    ("payer_id", "member_id"),
    ("publisher_id", "member_id"),
    ("report_to", "member_id"),
    ("site", "site_id"),
    ("sites", "site_id"),
    ("parent", "site_id"),
    ("keepers", "node"),
];

/// The fields of each message that a payload can contain.
static PAYLOAD_FIELDS: LazyLock<Vec<FieldDescriptor>> = LazyLock::new(|| {
    let mut open: Vec<MessageDescriptor> =
        ACTIONS.iter().map(|one| descriptor(one.payload)).collect();
    let (mut seen, mut fields) = (BTreeSet::new(), Vec::new());
    while let Some(message) = open.pop() {
        if seen.insert(message.name().to_owned()) {
            open.extend(
                message
                    .fields()
                    .filter_map(|field| field.kind().as_message().cloned()),
            );
            fields.extend(message.fields());
        }
    }
    fields
});

/// What a field holds, such as `member_id` for `TabTransfer.to_member_id` and for `Member.id`.
pub(super) fn kind(field: &FieldDescriptor) -> &'static str {
    static ALL: LazyLock<HashMap<String, String>> = LazyLock::new(|| {
        let fields = DESCRIPTORS
            .all_messages()
            .flat_map(|message| message.fields().collect::<Vec<_>>());
        fields
            .map(|field| (field.full_name().to_owned(), work_out_kind(&field)))
            .collect()
    });
    &ALL[field.full_name()]
}

fn work_out_kind(field: &FieldDescriptor) -> String {
    let name = field.name();
    if field.full_name() == "dctrl.v1.NodeProposal.digest" {
        return "proposal".to_owned();
    }
    if name == "id" {
        let message = field.parent_message();
        let starts: Vec<_> = message
            .name()
            .match_indices(char::is_uppercase)
            .map(|(at, _)| at)
            .collect();
        let first = &message.name()[..starts.get(1).copied().unwrap_or(message.name().len())];
        let last = format!(
            "{}_id",
            message.name()[starts[starts.len() - 1]..].to_lowercase()
        );
        let is_known = (PAYLOAD_FIELDS.iter()).any(|it| it.name().trim_end_matches('s') == last);
        return if is_known {
            last
        } else {
            format!("{}_id", first.to_lowercase())
        };
    }
    let name = name
        .strip_suffix("_ids")
        .map_or_else(|| name.to_owned(), |noun| format!("{noun}_id"));
    let synonym = SYNONYMS
        .iter()
        .find(|(word, _)| *word == name)
        .map(|(_, kind)| *kind);
    let general = ["member_id", "site_id", "machine_id"]
        .into_iter()
        .find(|end| name.ends_with(end));
    synonym.or(general).map_or(name, str::to_owned)
}

/// The values that stood together in one event or action.
pub(super) type Record = BTreeMap<&'static str, Value>;

fn flatten(message: &DynamicMessage, record: &mut Record) {
    static WANTED: LazyLock<BTreeSet<&str>> =
        LazyLock::new(|| PAYLOAD_FIELDS.iter().map(kind).collect());
    let mut inner = Vec::new();
    for (field, value) in message.fields() {
        match value.as_list().map_or(Some(value), <[Value]>::last) {
            Some(Value::Message(message)) => inner.push(message),
            Some(value) => {
                let kind = kind(&field);
                if WANTED.contains(kind) {
                    record.entry(kind).or_insert_with(|| value.clone());
                }
            }
            None => {}
        }
    }
    for message in inner {
        flatten(message, record);
    }
}

/// The record of a message and of those within it.
pub(super) fn record(message: &DynamicMessage) -> Arc<Record> {
    let mut record = Record::new();
    flatten(message, &mut record);
    Arc::new(record)
}

type Known = Vec<(Value, Arc<Record>)>;

#[derive(Clone, Default)]
pub(super) struct Knowledge {
    /// By kind: the newest record with each value.
    by_kind: BTreeMap<&'static str, Arc<Known>>,
    /// The newest one with an id.
    pub(super) latest: Arc<Record>,
}

impl Knowledge {
    pub(super) fn learn(&mut self, record: &Arc<Record>) {
        for (kind, value) in record.iter() {
            let known = Arc::make_mut(self.by_kind.entry(kind).or_default());
            match known.iter_mut().find(|(one, _)| one == value) {
                Some((_, older)) => older.clone_from(record),
                None => known.push((value.clone(), Arc::clone(record))),
            }
            if known.len() > VALUES_MAX {
                known.remove(VALUES_MAX / 2);
            }
        }
        if record.keys().any(|kind| kind.ends_with("_id")) {
            self.latest.clone_from(record);
        }
    }

    /// Some record that has a value of this kind, and more often the one with the newest value.
    pub(super) fn any(&self, kind: &str, prng: &mut Prng) -> Option<&Arc<Record>> {
        let known = self.by_kind.get(kind)?;
        known
            .last()
            .filter(|_| prng.chance(200))
            .or_else(|| prng.pick(known))
            .map(|(_, record)| record)
    }
}
