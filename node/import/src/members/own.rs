//! Reads the columns that are named like a club's own fields.

use dctrl_proto::v1::{FieldValue, MemberField, MemberFieldAccess, MemberFieldKind};

use super::{Row, fields};
use crate::words::{is_among, key, one_line, shown};
use crate::{
    dates::Calendar,
    records::Record,
    table::{Table, is_blank},
};

/// The field that a column with this header fills.
#[must_use]
pub fn own_field<'f>(fields: &'f [MemberField], header: &str) -> Option<&'f MemberField> {
    let wanted = key(header);
    let exact = fields.iter().find(|it| it.label == header);
    exact.or_else(|| {
        fields
            .iter()
            .find(|it| !wanted.is_empty() && key(&it.label) == wanted)
    })
}

/// Each field that the table has, with its column.
pub(super) struct Columns<'f>(Vec<(&'f MemberField, usize)>);

fn value(field: &MemberField, cell: &str, calendar: &Calendar) -> Result<String, String> {
    let (word, choices) = (key(cell), || field.choices.iter());
    let found = match field.kind() {
        MemberFieldKind::Text => Some(one_line(&cell.trim().replace('\n', ", "))),
        MemberFieldKind::Date => {
            return calendar
                .day(cell)
                .map(|day| day.to_string())
                .map_err(|it| it.to_string());
        }
        // `A+` and `A-` differ only in their signs.
        MemberFieldKind::Choice => choices()
            .find(|it| it.to_lowercase() == one_line(cell).to_lowercase())
            .cloned(),
        MemberFieldKind::YesOrNo if is_among(&word, "yes y true ja j wahr oui si x 1") => {
            Some("yes".to_owned())
        }
        MemberFieldKind::YesOrNo => {
            is_among(&word, "no n false nein falsch non nee 0").then(|| "no".to_owned())
        }
    };
    found.ok_or_else(|| t!("move-in-no-answer", cell = shown(cell)))
}

impl<'f> Columns<'f> {
    /// Of two columns with one name the last counts, because an export has the club's fields last.
    pub(super) fn of(table: &Table, fields: &'f [MemberField]) -> Self {
        let mut all: Vec<(&MemberField, usize)> = Vec::new();
        for (at, header) in table.headers().enumerate() {
            if let Some(field) = own_field(fields, header) {
                all.retain(|(other, _)| other.id != field.id);
                all.push((field, at));
            }
        }
        Self(all)
    }

    /// Keeps the columns of hidden fields from also filling a detail that the member can read.
    pub(super) fn keep_hidden(&self, table: &mut Table) {
        for (field, at) in &self.0 {
            if field.access() == MemberFieldAccess::Hidden {
                table.release(
                    *at,
                    &[fields::WHO, &[fields::STANDING, fields::ENDED]].concat(),
                );
            }
        }
    }

    pub(super) fn days<'t>(&self, table: &'t Table) -> impl Iterator<Item = &'t str> {
        let dated = self
            .0
            .iter()
            .filter(|(field, _)| field.kind() == MemberFieldKind::Date);
        dated.flat_map(|(_, at)| table.rows.iter().filter_map(|row| row.cells.get(*at)))
    }

    pub(super) fn fill(&self, row: &mut Row, record: &Record, calendar: &Calendar) {
        for (field, at) in &self.0 {
            match record
                .cells
                .get(*at)
                .filter(|it| !is_blank(it))
                .map(|cell| value(field, cell, calendar))
            {
                Some(Ok(value)) => row.values.push(FieldValue {
                    field_id: field.id.clone(),
                    value,
                }),
                Some(Err(cause)) => row.faults.push(t!(
                    "row-column",
                    header = shown(&field.label),
                    cause = cause
                )),
                None => {}
            }
        }
    }
}
