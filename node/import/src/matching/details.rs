//! Merges the personal data of a row into those that are kept.

use dctrl_proto::v1::PersonalDetails;

use crate::members::Row;

/// The ledger keeps 4096 bytes, of which the encryption and the encoding take some.
const TEXT_BYTES_MAX: usize = 4_096 - 28 - 13 * 3;

/// What the row alone says.
pub(super) fn of(row: &Row) -> PersonalDetails {
    let day = |day: Option<jiff::civil::Date>| day.map(|day| day.to_string()).unwrap_or_default();
    let details = PersonalDetails {
        name: row.name.clone(),
        mail: row.mail.clone(),
        phone: row.phone.clone(),
        address: row.address.clone(),
        born_on: day(row.born_on),
        iban: row.iban.clone(),
        number: row.number.clone(),
        notes: row.notes.clone(),
        mandate_id: row.mandate_id.clone(),
        mandate_signed_on: day(row.mandate_signed_on),
        account_holder: row.account_holder.clone(),
        guardian_name: row.guardian[0].clone(),
        guardian_mail: row.guardian[1].clone(),
        guardian_phone: row.guardian[2].clone(),
        values: row.values.clone(),
        ..PersonalDetails::default()
    };
    details.tidied()
}

/// An empty cell changes nothing, except that a mandate does not pass to another account unasked.
pub(super) fn merged(
    said: &PersonalDetails,
    before: &PersonalDetails,
    remarks: &mut Vec<String>,
) -> PersonalDetails {
    let mut now = before.clone();
    now.before_import.clear();
    if !said.iban.is_empty() && !before.iban.is_empty() && said.iban != before.iban {
        now.mandate_id.clear();
        now.mandate_signed_on.clear();
        now.account_holder.clear();
        match (&*before.mandate_signed_on, &*said.mandate_signed_on) {
            ("", _) => {}
            (_, "") => remarks.push(t!("members-mandate-is-removed")),
            (old, new) if old == new => remarks.push(t!("members-mandate-is-kept")),
            _ => {}
        }
    }
    for ((_, value), (_, cell)) in now.fields_mut().into_iter().zip(said.fields()) {
        if !cell.is_empty() {
            cell.clone_into(value);
        }
    }
    for it in &said.values {
        now.set_value(&it.field_id, it.value.clone());
    }
    if now.iban.is_empty() && !std::mem::take(&mut now.mandate_signed_on).is_empty() {
        remarks.push(t!("members-mandate-lacks-iban"));
    }
    now
}

/// The fields that differ, with their earlier values.
pub(super) fn replaced<'a>(
    now: &PersonalDetails,
    before: &'a PersonalDetails,
) -> impl Iterator<Item = (&'static str, &'a str)> {
    let both = now.fields().into_iter().zip(before.fields());
    both.filter(|(now, before)| now != before)
        .map(|(_, before)| before)
}

pub(super) fn fit(it: &PersonalDetails) -> bool {
    let fields: usize = it.fields().iter().map(|(_, value)| value.len()).sum();
    let values: usize = it
        .values
        .iter()
        .map(|it| it.field_id.len() + it.value.len() + 9)
        .sum();
    values + fields + it.language.len() + it.before_import.len() <= TEXT_BYTES_MAX
}
