//! What founders decide: the standard rules, and a file with what is to differ.
//!
//! `[policy]`, `[payouts]` and `[consensus]` have the fields of the `.proto`
//! files, so that a new field needs no word here. Products and slots are written
//! as people say them.

use std::path::Path;

use dctrl_host::settings::spelling;
use dctrl_proto::v1::{Consensus, MachineId, PayoutRules, Policy, Product, Slot};
use dctrl_ui::parse;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Map, Value};

/// Longest rules file, bytes.
const BYTES_MAX: usize = 1024 * 1024;

/// The rules of a new federation.
#[derive(Clone, Debug)]
pub(super) struct Rules {
    pub(super) name: String,
    pub(super) policy: Policy,
    /// Without the copayers, who are on the cards.
    pub(super) payouts: PayoutRules,
    pub(super) consensus: Option<Consensus>,
    pub(super) products: Vec<Product>,
    pub(super) slots: Vec<Slot>,
}

/// The file, as people write it.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct Written {
    name: Option<String>,
    policy: Map<String, Value>,
    payouts: Map<String, Value>,
    consensus: Map<String, Value>,
    product: Vec<WrittenProduct>,
    slot: Vec<WrittenSlot>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenProduct {
    id: String,
    name: String,
    /// `1500`, or text as on the command line.
    price: Value,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenSlot {
    machine: MachineId,
    slot: String,
    product: String,
    capacity: u32,
    #[serde(default)]
    stock: u32,
}

impl Rules {
    /// The standard rules, for so many copayers.
    pub(super) fn standard(copayers: usize) -> Self {
        let payouts =
            dctrl_ui::features::wallet::standard_rules(vec![Default::default(); copayers]);
        Self {
            name: "dctrl".to_owned(),
            policy: dctrl_proto::genesis::standard_policy(),
            payouts: PayoutRules {
                copayers: Vec::new(),
                ..payouts
            },
            consensus: None,
            products: Vec::new(),
            slots: Vec::new(),
        }
    }

    /// Takes what a file says over the standard.
    ///
    /// # Errors
    /// All that is wrong with it, as sentences without their subject.
    pub(super) fn with(self, file: &Path) -> Result<Self, Vec<String>> {
        self.with_text(&text_of(file)?)
    }

    fn with_text(self, text: &str) -> Result<Self, Vec<String>> {
        let written = Written::read(text)?;
        let mut faults = Vec::new();
        if written.payouts.contains_key("copayers") {
            faults.push("names copayers: they are on the cards".to_owned());
        }
        let consensus = self.consensus.unwrap_or_default();
        let rules = Self {
            name: written.name.unwrap_or(self.name),
            policy: over(&self.policy, &written.policy, "policy", &mut faults),
            payouts: over(&self.payouts, &written.payouts, "payouts", &mut faults),
            consensus: Some(over(
                &consensus,
                &written.consensus,
                "consensus",
                &mut faults,
            ))
            // A missing part and an empty one mean the same, and have other digests.
            .filter(|one| *one != Consensus::default()),
            products: written
                .product
                .iter()
                .filter_map(|one| product(one).map_err(|fault| faults.push(fault)).ok())
                .collect(),
            slots: written.slot.iter().map(slot).collect(),
        };
        if faults.is_empty() {
            Ok(rules)
        } else {
            Err(faults)
        }
    }
}

/// What a file changes of the present policy and rules for payouts; none if it names
/// nothing of them.
///
/// # Errors
/// All that is wrong with it, as sentences without their subject.
pub(crate) fn change(
    file: &Path,
    policy: &Policy,
    payouts: &PayoutRules,
) -> Result<(Option<Policy>, Option<PayoutRules>), Vec<String>> {
    let written = Written::read(&text_of(file)?)?;
    let mut faults = Vec::new();
    let others = written.name.is_some()
        || !written.consensus.is_empty()
        || !written.product.is_empty()
        || !written.slot.is_empty();
    if others {
        let message = "names more than [policy] and [payouts], which can be decided";
        faults.push(message.to_owned());
    }
    let new_policy = over(policy, &written.policy, "policy", &mut faults);
    let new_payouts = over(payouts, &written.payouts, "payouts", &mut faults);
    if faults.is_empty() {
        Ok((
            Some(new_policy).filter(|new| new != policy),
            Some(new_payouts).filter(|new| new != payouts),
        ))
    } else {
        Err(faults)
    }
}

/// The text of a rules file, however it was saved.
fn text_of(file: &Path) -> Result<String, Vec<String>> {
    let bytes = std::fs::read(file).map_err(|error| vec![format!("cannot be read: {error}")])?;
    if bytes.len() > BYTES_MAX {
        return Err(vec![format!("has more than {BYTES_MAX} bytes")]);
    }
    spelling::text(&bytes).map_err(|_| vec!["is no text".to_owned()])
}

impl Written {
    fn read(text: &str) -> Result<Self, Vec<String>> {
        toml::from_str(text)
            .map_err(|error| vec![format!("is not valid: {}", error.to_string().trim())])
    }
}

/// `standard` with what `changes` says instead.
fn over<T: Clone + Serialize + DeserializeOwned>(
    standard: &T,
    changes: &Map<String, Value>,
    at: &str,
    faults: &mut Vec<String>,
) -> T {
    let Ok(Value::Object(mut fields)) = serde_json::to_value(standard) else {
        return standard.clone();
    };
    let before = faults.len();
    merge(&mut fields, changes, at, faults);
    let read = serde_json::from_value(Value::Object(fields));
    read.unwrap_or_else(|error| {
        if faults.len() == before {
            faults.push(format!("is not valid in [{at}]: {error}"));
        }
        standard.clone()
    })
}

fn merge(
    fields: &mut Map<String, Value>,
    changes: &Map<String, Value>,
    at: &str,
    faults: &mut Vec<String>,
) {
    for (name, change) in changes {
        match (fields.get_mut(name), change) {
            (Some(Value::Object(inner)), Value::Object(changes)) => {
                merge(inner, changes, &format!("{at}.{name}"), faults);
            }
            (Some(value), change) => *value = change.clone(),
            (None, _) => {
                let known: Vec<&str> = fields.keys().map(String::as_str).collect();
                faults.push(format!(
                    "has `{name}` in [{at}], where there are only {}",
                    known.join(", ")
                ));
            }
        }
    }
}

fn product(written: &WrittenProduct) -> Result<Product, String> {
    let price = match &written.price {
        Value::String(text) => parse::price(text),
        number => parse::price(&number.to_string()),
    };
    let price = price.map_err(|why| format!("has no price for {}: {why}", written.id))?;
    Ok(Product {
        id: written.id.clone(),
        name: written.name.clone(),
        price: Some(price),
        version: 1,
        ..Default::default()
    })
}

fn slot(written: &WrittenSlot) -> Slot {
    Slot {
        machine_id: written.machine.clone(),
        slot: written.slot.clone(),
        product_id: written.product.clone(),
        capacity: written.capacity,
        stock: written.stock,
        received: written.stock.into(),
        ..Slot::default()
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::Sats;

    use super::*;

    fn with(text: &str) -> Result<Rules, Vec<String>> {
        Rules::standard(3).with_text(text)
    }

    #[test]
    fn what_a_file_does_not_name_stays_standard() {
        let rules = with(
            "name = \"mate\"\n[policy]\nzero_conf_sats_max = 2000\n\
             [policy.money]\ncredit_sats_max = 5\n[payouts]\nallow_list = true\n\
             [[product]]\nid = \"cola\"\nname = \"Cola\"\nprice = \"EUR:2.50\"\n\
             [[slot]]\nmachine = \"m1\"\nslot = \"A1\"\nproduct = \"cola\"\ncapacity = 9\n",
        )
        .unwrap();
        let standard = Rules::standard(3);
        assert_eq!(rules.name, "mate");
        assert_eq!(rules.policy.zero_conf_sats_max, Sats(2000));
        assert_eq!(rules.policy.depths, standard.policy.depths);
        assert_eq!(rules.policy.money.unwrap().credit_sats_max, Some(Sats(5)));
        assert!(rules.payouts.allow_list);
        assert_eq!(rules.payouts.tiers, standard.payouts.tiers);
        assert_eq!(rules.consensus, None);
        assert_eq!((rules.products.len(), rules.slots.len()), (1, 1));
    }

    #[test]
    fn an_empty_file_changes_nothing() {
        let (empty, standard) = (with("").unwrap(), Rules::standard(3));
        assert_eq!(format!("{empty:?}"), format!("{standard:?}"));
    }

    #[test]
    fn every_fault_of_a_rules_file_is_named_at_once() {
        let faults = with(
            "[policy]\nzero_conf = 1\n[payouts]\ncopayers = []\n\
             [[product]]\nid = \"cola\"\nname = \"Cola\"\nprice = \"cheap\"\n",
        );
        let faults = faults.unwrap_err();
        assert_eq!(faults.len(), 3, "{faults:?}");
        assert!(faults[1].contains("zero_conf_sats_max"), "{faults:?}");
        assert!(with("[policy]\nquote_ms = \"soon\"\n").is_err());
        assert!(with("policies = 1").unwrap_err()[0].contains("policies"));
    }
}
