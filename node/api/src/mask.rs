//! Only the fields of a record that were asked for.

use dctrl_proto::v1::Refusal;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;

use crate::{refusal::wrong_field, rest::parameters};

const PATHS_MAX: usize = 64;

/// Paths into a message, such as `current.terms.price`. None means all of it.
pub(crate) struct Mask(Vec<String>);

impl Mask {
    /// Each of `asked` may be several, with commas between.
    ///
    /// # Errors
    /// INVALID for a path that the message does not have.
    pub(crate) fn new(message: &str, asked: &[String]) -> Result<Self, Refusal> {
        let paths = asked.iter().flat_map(|some| some.split(',')).map(str::trim);
        let paths: Vec<String> = paths
            .filter(|path| !path.is_empty())
            .take(PATHS_MAX + 1)
            .map(str::to_owned)
            .collect();
        if paths.len() > PATHS_MAX {
            return Err(wrong_field(
                "mask.path",
                "fields",
                format!("Name {PATHS_MAX} fields at most."),
            ));
        }
        for path in &paths {
            path.split('.').try_fold(message, |within, name| {
                let all = parameters::of(within);
                let field = all.iter().find(|field| field.name == name);
                field.map(|field| field.kind.as_str()).ok_or_else(|| {
                    let all: Vec<&str> = all.iter().map(|field| field.name.as_str()).collect();
                    let there = if all.is_empty() {
                        "none".to_owned()
                    } else {
                        all.join(", ")
                    };
                    wrong_field(
                        "mask.path",
                        "fields",
                        format!("There is no field {name:.40} there; there are: {there}."),
                    )
                })
            })?;
        }
        Ok(Self(paths))
    }

    pub(crate) fn is_whole(&self) -> bool {
        self.0.is_empty()
    }

    /// Gives all other fields their default.
    pub(crate) fn apply<M: Serialize + DeserializeOwned + Default>(&self, record: &mut M) {
        if !self.is_whole() {
            let mut value = serde_json::to_value(&*record).unwrap_or_default();
            keep(
                &mut value,
                &self.0.iter().map(String::as_str).collect::<Vec<_>>(),
            );
            *record = serde_json::from_value(value).unwrap_or_default();
        }
    }
}

fn keep(value: &mut Value, paths: &[&str]) {
    let Value::Object(fields) = value else {
        return;
    };
    fields.retain(|name, inner| {
        if paths.contains(&name.as_str()) {
            return true;
        }
        let below: Vec<&str> = paths
            .iter()
            .filter_map(|path| path.strip_prefix(name.as_str())?.strip_prefix('.'))
            .collect();
        keep(inner, &below);
        !below.is_empty()
    });
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{Contract, ContractTerms, ContractVersion};

    use super::*;

    #[test]
    fn what_is_named_stays_and_what_is_misspelt_is_refused() {
        let contract = |title: &str, text: &str| Contract {
            id: "c1".into(),
            title: title.into(),
            current: Some(ContractVersion {
                terms: Some(ContractTerms {
                    notice_days: 30,
                    text: text.into(),
                    ..Default::default()
                }),
                ..Default::default()
            }),
            ..Default::default()
        };
        let mask = |paths: &str| Mask::new("Contract", &[paths.to_owned()]);
        let mut masked = contract("Rent", "Long");
        mask("id, current.terms.notice_days,next.terms")
            .unwrap()
            .apply(&mut masked);
        assert_eq!(masked, contract("", ""));
        for wrong in ["ids", "id.x", "current.signatures.key", "current."] {
            assert_eq!(mask(wrong).err().unwrap().rule, "mask.path", "{wrong}");
        }
    }
}
