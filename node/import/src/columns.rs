//! Decide which column holds which field.

use std::collections::BTreeMap;

use crate::SheetError;
use crate::records::Record;
use crate::words::{is_among, joined, key, shown};

/// The currencies that are known at the end of a header, as in `Betrag in EUR`.
pub(crate) const CURRENCIES: &str = "eur usd gbp chf cad aud nzd czk pln sek nok dkk huf jpy \
    sgd hkd inr zar mxn brl isk";

/// Something that a column can hold.
#[derive(Clone, Copy)]
pub(crate) struct Field {
    /// Its name in `--column`.
    pub(crate) name: &'static str,
    /// Its headers as keys, the best first. `a>b` is a header `b` that follows a header `a`.
    headers: &'static str,
    takes_all: bool,
}

impl Field {
    /// A field that is read from the column that fits best.
    pub(crate) const fn best(name: &'static str, headers: &'static str) -> Self {
        Self {
            name,
            headers,
            takes_all: false,
        }
    }

    /// A field that is read from all columns that fit.
    pub(crate) const fn all(name: &'static str, headers: &'static str) -> Self {
        Self {
            name,
            headers,
            takes_all: true,
        }
    }
}

/// The columns of each field that has any, by the field's name.
pub(crate) type Columns = BTreeMap<&'static str, Vec<usize>>;

/// The headers that are understood in one kind of table.
pub(crate) struct Vocabulary<'a> {
    guessed: BTreeMap<&'static str, (Field, usize)>,
    chosen: Vec<(Field, &'a str)>,
}

impl<'a> Vocabulary<'a> {
    pub(crate) fn new(
        fields: &[Field],
        choices: &'a [(String, String)],
    ) -> Result<Self, SheetError> {
        let mut chosen = Vec::new();
        for (name, header) in choices {
            let field = fields.iter().find(|field| key(field.name) == key(name));
            let field = field.ok_or_else(|| SheetError::UnknownField {
                field: shown(name),
                fields: joined(fields.iter().map(|field| field.name), ", "),
            })?;
            chosen.push((*field, header.trim()));
        }
        let mut guessed = BTreeMap::new();
        for &field in fields {
            if chosen.iter().all(|(other, _)| other.name != field.name) {
                for (rank, header) in field.headers.split(' ').enumerate() {
                    assert!(
                        guessed.insert(header, (field, rank)).is_none(),
                        "{header} is listed twice"
                    );
                }
            }
        }
        chosen.retain(|(_, header)| !header.is_empty());
        Ok(Self { guessed, chosen })
    }

    /// A header from `--column` that this row lacks.
    pub(crate) fn lacking(&self, headers: &Record) -> Option<&str> {
        self.chosen
            .iter()
            .map(|&(_, header)| header)
            .find(|header| position(headers, header).is_none())
    }

    pub(crate) fn columns(&self, headers: &Record) -> Columns {
        let mut columns = Columns::new();
        for (field, header) in &self.chosen {
            if let Some(at) = position(headers, header) {
                columns.entry(field.name).or_default().push(at);
            }
        }
        let (mut guesses, mut before) = (Vec::new(), "");
        for (at, header) in headers.cells.iter().enumerate() {
            if !columns.values().any(|taken| taken.contains(&at)) {
                guesses.extend(
                    self.guess(before, header)
                        .map(|(field, rank)| (field, rank, at)),
                );
            }
            before = header;
        }
        guesses.sort_by_key(|&(field, rank, at)| ((!field.takes_all).then_some(rank), at));
        for (field, _, at) in guesses {
            let taken = columns.entry(field.name).or_default();
            if field.takes_all || taken.is_empty() {
                taken.push(at);
            }
        }
        columns
    }

    /// Tries the whole header, then drops a currency, a count or a remark from its end.
    fn guess(&self, before: &str, header: &str) -> Option<(Field, (usize, usize))> {
        let whole = if header == "#" {
            "nr".into()
        } else {
            // JVerein begins every header like this.
            key(header.strip_prefix("mitglied_").unwrap_or(header))
        };
        let priced = whole
            .split_at_checked(whole.len().saturating_sub(3))
            .filter(|(_, end)| is_among(end, CURRENCIES));
        let forms: [&str; _] = [
            &format!("{}>{whole}", key(before)),
            &whole,
            priced.map_or("", |(start, _)| start),
            whole.trim_end_matches(|c: char| c.is_ascii_digit()),
            &key(header.split(['(', '[']).next()?),
        ];
        forms.into_iter().enumerate().find_map(|(distance, form)| {
            self.guessed
                .get(form)
                .map(|&(field, rank)| (field, (rank, distance)))
        })
    }
}

fn position(headers: &Record, header: &str) -> Option<usize> {
    let wanted = key(header);
    let exact = headers.cells.iter().position(|cell| cell == header);
    exact.or_else(|| {
        headers
            .cells
            .iter()
            .position(|cell| !wanted.is_empty() && key(cell) == wanted)
    })
}
