//! Turns what MemberMatters, strichliste and revbank write into tables, which are read like any other.

mod revbank;

use serde_json::Value;

use crate::{SheetError, words::one_line};

/// Parsed JSON takes many times its size in memory. This holds more than 10,000 members.
const JSON_BYTES_MAX: usize = 12 << 20;

/// A table made of another program's file.
pub(crate) struct Converted {
    pub(crate) csv: String,
    /// For each row, its line in the file, or its place in a JSON list.
    pub(crate) lines: Vec<usize>,
    /// The rows are accounts at a bar, whose names may be nicknames.
    pub(crate) has_accounts: bool,
}

impl Converted {
    fn new(headers: &str) -> Self {
        Self {
            csv: format!("{headers}\n"),
            lines: Vec::new(),
            has_accounts: false,
        }
    }

    fn add(&mut self, line: usize, cells: &[&str]) {
        let quoted = cells
            .iter()
            .map(|cell| format!("\"{}\"", one_line(cell).replace('"', "\"\"")));
        self.csv += &(Vec::from_iter(quoted).join(",") + "\n");
        self.lines.push(line);
    }

    /// Where a line of the table has come from.
    pub(crate) fn origin(&self, line: usize) -> usize {
        self.lines
            .get(line.saturating_sub(2))
            .copied()
            .unwrap_or(line)
    }
}

fn cents(units: i64) -> String {
    let sign = if units < 0 { "-" } else { "" };
    format!(
        "{sign}{}",
        dctrl_ui::format::number::decimal(units.unsigned_abs(), 2)
    )
}

fn is_json(text: &str) -> bool {
    let mut signs = text.chars().filter(|sign| !sign.is_whitespace());
    matches!(
        (signs.next(), signs.next()),
        (Some('{'), Some('"' | '}')) | (Some('['), Some('{' | ']'))
    )
}

/// The entries of a list, which may stand under `key`. All must have one of these properties.
fn entries(text: &str, key: &str, marks: &[&str]) -> Result<Vec<Value>, SheetError> {
    if text.len() > JSON_BYTES_MAX {
        return Err(SheetError::Format(t!("move-in-json-too-large")));
    }
    let mut whole: Value = serde_json::from_str(text)
        .map_err(|error| SheetError::Format(t!("field-this-is-not-json", error = error)))?;
    let count = whole["count"].as_u64().unwrap_or(0);
    match whole.get_mut(key).map(Value::take).unwrap_or(whole) {
        Value::Array(all) if (all.len() as u64) < count => Err(SheetError::Format(t!(
            "move-in-json-partial",
            some = all.len(),
            all = count
        ))),
        Value::Array(all)
            if marks
                .iter()
                .any(|mark| all.iter().all(|it| it.get(mark).is_some())) =>
        {
            Ok(all)
        }
        _ => Err(SheetError::Format(t!("move-in-json-unknown"))),
    }
}

fn cell(entry: &Value, pointer: &str) -> String {
    match entry.pointer(pointer) {
        Some(Value::String(text)) => text.clone(),
        None | Some(Value::Null) => String::new(),
        Some(other) => other.to_string(),
    }
}

/// strichliste counts in cents. Anything but a whole number is marked, so that its row is refused.
fn in_cents(value: &Value) -> String {
    value.as_i64().map_or_else(|| format!("{value}?"), cents)
}

fn member_matters(all: &[Value]) -> Converted {
    let mut table =
        Converted::new("id,name,email,phone,status,rfid,screen name,last induction,joined,balance");
    for (it, line) in all.iter().zip(1..) {
        let plain = [
            "/id",
            "/name/full",
            "/email",
            "/phone",
            "/state",
            "/rfid",
            "/screenName",
        ]
        .map(|pointer| cell(it, pointer));
        let days = ["/lastInduction", "/registrationDate"].map(|pointer| {
            let written = cell(it, pointer);
            jiff::civil::Date::strptime("%m/%d/%Y, %T", &written)
                .map_or(written, |day| day.to_string())
        });
        // It adds up floating-point numbers, so a balance can be 4.199999999999999.
        let balance = it["memberBucks"]["balance"].as_f64();
        let balance =
            balance.map_or_else(|| cell(it, "/memberBucks/balance"), |it| format!("{it:.2}"));
        table.add(
            line,
            &Vec::from_iter(
                plain
                    .iter()
                    .chain(&days)
                    .chain([&balance])
                    .map(String::as_str),
            ),
        );
    }
    table
}

/// The members in a file of one of these programs, or `None` for any other text.
pub(crate) fn members(text: &str) -> Result<Option<Converted>, SheetError> {
    if !is_json(text) {
        return Ok(revbank::accounts(text));
    }
    let all = entries(text, "users", &["screenName", "isDisabled"])?;
    if all.iter().all(|it| it.get("screenName").is_some()) {
        return Ok(Some(member_matters(&all)));
    }
    let mut table = Converted {
        has_accounts: true,
        ..Converted::new("name,email,balance,status")
    };
    for (it, line) in all.iter().zip(1..) {
        let status = if it["isDisabled"] == true {
            "disabled"
        } else {
            ""
        };
        table.add(
            line,
            &[
                &cell(it, "/name"),
                &cell(it, "/email"),
                &in_cents(&it["balance"]),
                status,
            ],
        );
    }
    Ok(Some(table))
}

/// The products in a file of strichliste or revbank, or `None` for any other text.
pub(crate) fn products(text: &str) -> Result<Option<Converted>, SheetError> {
    if !is_json(text) {
        return Ok(revbank::products(text));
    }
    let mut table = Converted::new("name,price,barcode");
    for (it, line) in entries(text, "articles", &["amount"])?.iter().zip(1..) {
        // An article that was edited stays in the list, inactive. Older versions have one barcode.
        if it["isActive"] != false {
            let holders = it["barcodes"].as_array().into_iter().flatten().chain([it]);
            let barcodes = Vec::from_iter(holders.map(|one| cell(one, "/barcode"))).join(" ");
            table.add(
                line,
                &[&cell(it, "/name"), &in_cents(&it["amount"]), &barcodes],
            );
        }
    }
    Ok(Some(table))
}
