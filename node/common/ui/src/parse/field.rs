//! Turns what a person typed into a described field into JSON, for forms and commands alike.

use dctrl_proto::field::{self, Field, Kind};
use serde_json::{Value, json};

/// What is needed to read any kind of field.
#[derive(Clone, Copy, Debug)]
pub struct FieldReader<'a> {
    /// The club's currency, or empty for sats.
    pub currency: &'a str,
    /// The decimals of that currency.
    pub decimals: u32,
    /// Reads a typed day, and writes it like `2027-01-31`.
    pub day: fn(&str) -> Result<String, String>,
}

impl FieldReader<'_> {
    /// The value of a field, from each text that was given for it. `None` if all are empty.
    ///
    /// # Errors
    /// What is wrong with a text, and how to write it.
    pub fn read(&self, field: &Field, texts: &[&str]) -> Result<Option<Value>, String> {
        let is_split = field.is_list && field.kind != Kind::Json;
        let texts = texts
            .iter()
            .flat_map(|text| text.split(|sign| is_split && sign == ','));
        let texts = texts.map(str::trim).filter(|text| !text.is_empty());
        let mut values: Vec<Value> = texts
            .map(|text| self.one(field.kind, text))
            .collect::<Result<_, _>>()?;
        Ok(match is_split && !values.is_empty() {
            true => Some(values.into()),
            false => values.pop(),
        })
    }

    fn one(&self, kind: Kind, text: &str) -> Result<Value, String> {
        Ok(match kind {
            Kind::Id | Kind::Member | Kind::Site | Kind::Machine | Kind::Product => {
                super::visible(text).to_lowercase().into()
            }
            Kind::Number => {
                let number = super::visible(text).replace('−', "-").parse::<i64>();
                number
                    .map_err(|_| t!("field-is-not-whole-number", text = text))?
                    .into()
            }
            Kind::Sats => super::sats(text)?.0.into(),
            Kind::Amount => super::amount(self.currency, self.decimals, text)?.into(),
            Kind::Day => (self.day)(text)?.into(),
            Kind::Time => super::time(text)?.into(),
            Kind::Address => super::address(text)?.into(),
            Kind::Hex => {
                let digits: String = super::visible(text).split_whitespace().collect();
                let bytes =
                    hex::decode(digits).map_err(|_| t!("field-write-pairs-of-characters"))?;
                hex::encode(bytes).into()
            }
            Kind::Switch => (text == "true").into(),
            Kind::Json => serde_json::from_str(text)
                .map_err(|error| t!("field-this-is-not-json", error = error))?,
            _ => text.replace("\r\n", "\n").into(),
        })
    }

    /// A message as JSON in which every field has its default.
    #[must_use]
    pub fn defaults(&self, message: &str) -> Value {
        let mut all = json!({});
        for field in field::of(message) {
            insert(
                &mut all,
                field.path,
                self.read(field, &[field.default]).ok().flatten(),
            );
        }
        all
    }
}

/// Puts a value at a path such as `terms.plan_id`, or removes what is there.
pub fn insert(target: &mut Value, path: &str, value: Option<Value>) {
    if !target.is_object() {
        *target = json!({});
    }
    match (path.split_once('.'), value) {
        (Some((name, rest)), value) => insert(&mut target[name], rest, value),
        (None, Some(value)) => target[path] = value,
        (None, None) => drop(target.as_object_mut().map(|all| all.remove(path))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_read_as_people_type_them() {
        let reader = FieldReader {
            currency: "EUR",
            decimals: 2,
            day: |day| Ok(day.to_owned()),
        };
        let read = |message, path, text| {
            let field = field::of(message)
                .iter()
                .find(|one| one.path == path)
                .unwrap();
            reader.read(field, &[text])
        };
        assert_eq!(
            read("DuesPlan", "amount", " 23,50 € "),
            Ok(Some(json!(2350)))
        );
        assert_eq!(read("TabCash", "sats", "1,500 sats"), Ok(Some(json!(1500))));
        assert_eq!(
            read("TabCash", "member_id", "Alice\u{200b}"),
            Ok(Some(json!("alice")))
        );
        assert_eq!(
            read("Club", "reminder_days", "−3, 7,"),
            Ok(Some(json!([-3, 7])))
        );
        assert_eq!(read("SlotSet", "capacity", " "), Ok(None));
        assert!(
            read("SlotSet", "capacity", "ten")
                .unwrap_err()
                .contains("whole number")
        );
        assert_eq!(reader.defaults("DoorSet")["roles"], json!(["member"]));
    }
}
