//! What was typed, and what may have become of it. No two edits type the same value.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, ensure};
use dctrl_proto::task_list::FIELDS;
use dctrl_proto::v1::{Promise, PromiseEdit, PromiseFields};

/// A promise, and the name of one of its fields.
type FieldId = (String, &'static str);

#[derive(Default)]
pub(super) struct Truth {
    numbers: u32,
    made: BTreeSet<String>,
    deleted: BTreeSet<String>,
    is_trash_emptied: bool,
    /// In the order of time, with the device.
    typed: BTreeMap<FieldId, Vec<(usize, PromiseFields)>>,
    /// Values that somebody has seen, and has given up for another.
    replaced: BTreeMap<FieldId, Vec<PromiseFields>>,
    /// By promise and tag: whether it is to be there in the end.
    tags: BTreeMap<(String, String), bool>,
}

impl Truth {
    /// One that no edit has had.
    pub(super) fn number(&mut self) -> u32 {
        self.numbers += 1;
        self.numbers
    }

    pub(super) fn made(&mut self, id: &str) {
        self.made.insert(id.to_owned());
    }

    pub(super) fn deleted(&mut self, id: &str) {
        self.deleted.insert(id.to_owned());
    }

    pub(super) fn is_deleted(&self, id: &str) -> bool {
        self.deleted.contains(id)
    }

    pub(super) fn empty_trash(&mut self) {
        self.is_trash_emptied = true;
    }

    pub(super) fn edited(&mut self, device: usize, edit: &PromiseEdit) {
        let ([before, after], id) = (
            [&edit.before, &edit.after].map(|side| side.clone().unwrap_or_default()),
            &edit.promise_id,
        );
        for field in FIELDS
            .iter()
            .filter(|field| field.only(&before) != field.only(&after))
        {
            self.typed
                .entry((id.clone(), field.name))
                .or_default()
                .push((device, field.only(&after)));
            self.replaced
                .entry((id.clone(), field.name))
                .or_default()
                .push(field.only(&before));
        }
        for tag in before
            .tags
            .iter()
            .chain(&after.tags)
            .filter(|tag| before.tags.contains(tag) != after.tags.contains(tag))
        {
            self.tags
                .insert((id.clone(), tag.clone()), after.tags.contains(tag));
        }
    }

    /// All that was typed is there, as a value or as a conflict, unless somebody who has seen it has
    /// replaced it, or it was 30 days in the trash. What only one has changed is in no conflict.
    pub(super) fn verify(&self, list: &BTreeMap<String, Promise>) -> Result<()> {
        let touched = self
            .made
            .iter()
            .chain(self.typed.keys().map(|(id, _)| id))
            .chain(self.tags.keys().map(|(id, _)| id));
        for id in touched {
            ensure!(
                list.contains_key(id) || (self.is_trash_emptied && self.is_deleted(id)),
                "{id} is lost"
            );
        }
        for promise in list.values() {
            ensure!(
                !promise.is_trashed() || self.is_deleted(&promise.id),
                "nobody has deleted {promise:?}"
            );
            for field in &FIELDS {
                let field_key = (promise.id.clone(), field.name);
                let (Some(typed), Some(replaced)) =
                    (self.typed.get(&field_key), self.replaced.get(&field_key))
                else {
                    continue;
                };
                let conflicts = promise
                    .conflicts
                    .iter()
                    .filter(|one| one.field == field.name)
                    .filter_map(|one| one.wanted.clone());
                let shown: Vec<PromiseFields> = [field.only(promise.says())]
                    .into_iter()
                    .chain(conflicts)
                    .collect();
                let lost = typed
                    .iter()
                    .find(|(_, value)| !shown.contains(value) && !replaced.contains(value));
                ensure!(lost.is_none(), "{lost:?} is lost in {promise:?}");
                if let [.., (last, value)] = &typed[..]
                    && typed.iter().all(|(device, _)| device == last)
                {
                    ensure!(
                        shown == [value.clone()],
                        "only {value:?} should be left in {promise:?}"
                    );
                }
            }
            let wanted = self
                .tags
                .iter()
                .filter(|((id, _), stays)| *id == promise.id && **stays)
                .map(|((_, tag), _)| tag);
            ensure!(
                wanted.eq(&promise.says().tags),
                "{promise:?} has other tags than {:?}",
                self.tags
            );
        }
        Ok(())
    }
}
