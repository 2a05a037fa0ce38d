//! Give a field to the columns whose header is missing or unknown, by what they hold.

use std::cmp::Ordering;

use super::amounts::{Figures, Layout};
use super::grid::{self, Grid};
use super::{account, balances, fields::*, money, status};
use crate::columns::{CURRENCIES, Columns, Field};
use crate::words::{has_digit, is_among, key, mentions};
use crate::{Options, dates::Calendar, numbers, records::Record};

/// So many cells of a column tell what it holds.
const SAMPLE_CELLS: usize = 60;
/// More unknown columns of numbers than these are not compared with each other.
const NUMBERS_MAX: usize = 12;
/// Words in the headers of two columns side by side, as in "Funds Out" and "Funds In".
const OUT: &str = "out debit debits debited withdrawal withdrawals withdrawn spent expense \
    expenses ausgabe ausgaben abgang retrait retraits depenses sortie cargos debito gastos uscite \
    addebiti dare ut uttag haevet obciazenia wydatki";
const IN: &str = "in credit credits credited deposit deposits received income einnahme einnahmen \
    zugang kredit depot depots recettes entree abonos credito ingresos entrate accrediti avere inn \
    insaettning innskudd indsat uznania wplywy";
const BALANCES: &str = "balance bal saldo solde kontostand";
/// Headers of a credit card's statement.
const CARD_HEADERS: &str = "merchant merchantname merchantcategory haendler commercant card cardno \
    cardnumber cardmember cardholder cardholdername creditcard karte kartennummer karteninhaber \
    kreditkarte kreditkartennummer numerodecarte kaartnummer";
/// A card's issuer thanks its customer for paying the bill.
const PAYMENTS: &str = "payment autopay paiement prelevement zahlung betaling pago pagamento";
const THANKS: &str = "thank thankyou merci dank bedankt gracias grazie";

/// What the values of a table add to its headers.
#[derive(Default)]
pub(super) struct Guesses {
    /// Pairs of field and header.
    pub(super) columns: Vec<(String, String)>,
    /// Why every row needs a decision, if the file does not prove how its amounts are read.
    pub(super) doubt: Option<String>,
    /// Whether it is a credit card's statement that has no minus on purchases.
    pub(super) is_of_card: bool,
}

struct Guesser<'a> {
    grid: &'a Grid,
    options: &'a Options,
    /// By their headers or by choice.
    known: &'a Columns,
    found: Layout,
    is_of_card: bool,
}

/// Adds to the `known` columns, and leaves alone the fields that `options` name.
pub(super) fn of(grid: &Grid, known: &Columns, options: &Options) -> Guesses {
    let mut guesser = Guesser {
        grid,
        options,
        known,
        found: Vec::new(),
        is_of_card: false,
    };
    guesser.find_status();
    let unproven = guesser.find_all();
    let header = |at| guesser.header(at).to_owned();
    let doubt = unproven.map(|layout| {
        let each = layout.iter().map(|&(field, at)| match header(at) {
            header if header.chars().all(char::is_alphanumeric) => {
                format!("--column {field}={header}")
            }
            header => format!("--column {field}={header:?}"),
        });
        let options = each.collect::<Vec<_>>().join(" ");
        match guesser.is_of_card {
            true => t!("sheet-looks-like-card", options = options),
            false => t!("sheet-columns-unproven", options = options),
        }
    });
    let columns = guesser
        .found
        .iter()
        .map(|&(field, at)| (field.into(), header(at)));
    Guesses {
        columns: columns.collect(),
        doubt,
        is_of_card: guesser.is_of_card,
    }
}

fn most(cells: &[&str], test: impl Fn(&str) -> bool) -> bool {
    2 * cells.iter().filter(|cell| test(cell)).count() > cells.len()
}

impl<'a> Guesser<'a> {
    fn header(&self, at: usize) -> &str {
        self.grid.headers.at(at)
    }

    fn column(&self, field: Field) -> Option<usize> {
        let known = self.known.get(field.name).and_then(|all| all.first());
        let found = self.found.iter().find(|it| it.0 == field.name);
        known.copied().or(found.map(|it| it.1))
    }

    fn is_chosen(&self, field: &str) -> bool {
        self.options
            .columns
            .iter()
            .any(|it| key(&it.0) == key(field))
    }

    fn lacks(&self, field: Field) -> bool {
        self.column(field).is_none() && !self.is_chosen(field.name)
    }

    /// The columns that have no field yet, and a header by which they can be named.
    fn free(&self) -> Vec<usize> {
        let is_free = |&at: &usize| {
            let header = self.header(at);
            !header.is_empty()
                && self.grid.headers.cells.iter().position(|it| it == header) == Some(at)
                && !self.known.values().flatten().any(|&taken| taken == at)
                && self.found.iter().all(|it| it.1 != at)
        };
        (0..self.grid.headers.cells.len()).filter(is_free).collect()
    }

    /// Gives a field that has no column the first that fits.
    fn find(&mut self, field: Field, fits: impl Fn(usize) -> bool) {
        if self.lacks(field) {
            let at = self.free().into_iter().find(|&at| fits(at));
            self.found.extend(at.map(|at| (field.name, at)));
        }
    }

    /// The first cells of each column that are not empty.
    fn samples(&self, rows: impl Iterator<Item = &'a Record>) -> Vec<Vec<&'a str>> {
        let mut samples = vec![Vec::new(); self.grid.headers.cells.len()];
        for row in rows {
            for (sample, cell) in samples.iter_mut().zip(&row.cells) {
                if sample.len() < SAMPLE_CELLS && !is_among(cell, "- -- –") && !cell.is_empty() {
                    sample.push(cell);
                }
            }
        }
        samples
    }

    /// A column such as "Payment status" must not go unread, whatever its exact name.
    fn find_status(&mut self) {
        let headers = &self.grid.headers;
        self.find(STATUS, |at| {
            let header = key(headers.at(at));
            header.contains("statu") && !header.contains("dress")
        });
    }

    /// Returns the columns of the amount if they are not proven.
    fn find_all(&mut self) -> Option<Layout> {
        let (grid, options) = (self.grid, self.options);
        let is_day = |cell: &str| grid::is_day(cell, options);
        let samples = self.samples(grid.rows.iter());
        let count = samples.iter().map(Vec::len).max()?;
        self.find(BOOKED_ON, |at| {
            2 * samples[at].len() > count && most(&samples[at], is_day)
        });
        let day = self.column(BOOKED_ON)?;
        let is_booking = |row: &&Record| has_digit(row.at(day)) && balances::label(row).is_none();
        let rows: Vec<_> = grid.rows.iter().filter(is_booking).collect();
        let samples = self.samples(rows.iter().copied());
        let is_full = |at: usize| samples[at].len() >= rows.len().clamp(1, SAMPLE_CELLS);
        let all = |at: usize, test: fn(&str) -> bool| {
            !samples[at].is_empty() && samples[at].iter().all(|cell| test(cell))
        };
        // Beside headers that are understood, an unknown one more likely means something else.
        let is_foreign = grid.added.is_some() || !has_any(self.known, &[AMOUNT, DEBIT, CREDIT]);
        if is_foreign {
            let is_alike = samples[0].windows(2).all(|two| two[0] == two[1]);
            self.find(OWN_ACCOUNT, |at| at == 0 && is_alike && all(at, is_account));
            self.find(CURRENCY, |at| is_full(at) && all(at, is_currency));
            self.find(STATUS, |at| {
                is_full(at) && most(&samples[at], status::is_status)
            });
            self.find_only(IBAN, |at| all(at, is_iban));
        }
        self.find_only(EMAIL, |at| all(at, is_email));
        let has_both = |at: usize| {
            let sign = |cell| money::said_direction(cell);
            samples[at]
                .windows(2)
                .any(|two| sign(two[0]) != sign(two[1]))
        };
        let amount = self.column(AMOUNT);
        let is_signed = |at| rows.iter().any(|row| money::is_negative(row.at(at)));
        if is_foreign || amount.is_some_and(|at| !is_signed(at)) {
            self.find(DIRECTION, |at| {
                is_full(at)
                    && all(at, |cell| money::said_direction(cell).is_some())
                    && (is_foreign || has_both(at))
            });
        }
        let unproven = self.find_money(&rows, &samples, day);
        self.find_texts(&samples);
        unproven
    }

    /// If no header names the text, it may be in any column that has words.
    fn find_texts(&mut self, samples: &[Vec<&str>]) {
        // "Posting text" is a type at some banks, and the only text at others.
        let is_text = |at: &usize| key(self.header(*at)).contains("text");
        if !self.lacks(TEXT) || self.known.get(KIND.name).into_iter().flatten().any(is_text) {
            return;
        }
        let is_value = |cell: &str| {
            let is_time = cell.len() <= "12:00:00 PM".len()
                && cell.split_once(':').is_some_and(|it| has_digit(it.0));
            is_time || is_currency(cell) || grid::is_money(cell) || grid::is_day(cell, self.options)
        };
        let has_words = |at: usize| {
            samples[at]
                .iter()
                .any(|cell| cell.contains(char::is_alphabetic))
                && !most(&samples[at], is_value)
                && !status::is_zone(self.header(at))
        };
        let is_spare = |at: usize| self.grid.added.is_some() && samples[at].is_empty();
        let mut texts = self.free();
        texts.retain(|&at| has_words(at) || is_spare(at));
        self.found
            .extend(texts.into_iter().map(|at| (TEXT.name, at)));
    }

    /// Of two columns that fit, one may be about the club itself, so neither is taken.
    fn find_only(&mut self, field: Field, fits: impl Fn(usize) -> bool) {
        if self.free().into_iter().filter(|&at| fits(at)).count() == 1 {
            self.find(field, fits);
        }
    }

    fn find_money(
        &mut self,
        rows: &[&Record],
        samples: &[Vec<&str>],
        day: usize,
    ) -> Option<Layout> {
        let mut numbers = self.free();
        let is_number = |at: usize| samples.get(at).is_some_and(|it| most(it, grid::is_money));
        let is_beside = |at: usize| is_number(at + 1) || is_number(at.saturating_sub(1));
        numbers.retain(|&at| is_number(at) || (samples[at].is_empty() && is_beside(at)));
        numbers.truncate(NUMBERS_MAX);
        let figures = self.figures(rows, &numbers, day);
        let balances = self.column(BALANCE).map_or(numbers.clone(), |at| vec![at]);
        numbers.retain(|&at| !mentions(self.header(at), BALANCES));
        let said = |field: Field| Some((field.name, self.column(field)?));
        let mut layout: Layout = match said(AMOUNT) {
            Some(amount) => vec![amount],
            None => [DEBIT, CREDIT].into_iter().filter_map(said).collect(),
        };
        let (added, mut is_certain) = match layout[..] {
            [] => match self.by_headers(&numbers, &figures) {
                Some(layout) => (layout, true),
                None => figures.layout(&numbers, &balances)?,
            },
            [(field, at)] if field != AMOUNT.name => {
                let missing = if field == DEBIT.name { CREDIT } else { DEBIT };
                let fits = |&other: &usize| {
                    other.abs_diff(at) == 1
                        && figures.count(other) > 0
                        && figures.take_turns(at, other)
                };
                let other = numbers
                    .iter()
                    .copied()
                    .filter(fits)
                    .max_by_key(|&it| figures.count(it));
                (Vec::from_iter(other.map(|at| (missing.name, at))), true)
            }
            _ => (Vec::new(), true),
        };
        for (field, at) in added {
            if !self.is_chosen(field) {
                self.found.push((field, at));
                layout.push((field, at));
            }
        }
        let proven = figures.proof(&layout, &balances);
        self.find(BALANCE, |at| proven.is_some_and(|it| it.1 == at));
        if let Some(amount) = self.column(AMOUNT).filter(|_| !self.is_chosen(AMOUNT.name)) {
            is_certain &= !balances.iter().any(|&at| figures.lacks_signs(amount, at));
            let has_direction = figures.signs.iter().all(Option::is_some);
            self.is_of_card = !has_direction && self.looks_like_card(rows, amount);
            if self.is_of_card {
                return Some(vec![(DEBIT.name, amount)]);
            }
        } else if let [(field, at)] = layout[..] {
            self.is_of_card = field == DEBIT.name && self.looks_like_card(rows, at);
        }
        (!is_certain).then_some(layout)
    }

    /// Whether it looks like a credit card's statement, which has no minus on purchases. That marks
    /// credits, has a minus where the bill was paid, or names a card or merchant beside most
    /// amounts without a minus.
    fn looks_like_card(&self, rows: &[&Record], amount: usize) -> bool {
        let is_marked =
            |row: &&Record| row.at(amount).contains('+') || row.at(amount).ends_with("CR");
        let has_minus = |row: &&Record| money::is_negative(row.at(amount));
        let (negative, positive): (Vec<_>, Vec<_>) = rows.iter().copied().partition(has_minus);
        let pays_bill = |cell: &str| mentions(cell, PAYMENTS) && mentions(cell, THANKS);
        let names_card = |at: usize| {
            let cells = || Vec::from_iter(positive.iter().map(|row| row.at(at)));
            is_among(&key(self.header(at)), CARD_HEADERS) && most(&cells(), |it| !it.is_empty())
        };
        // A club may thank somebody for a payment too, but it has other expenses.
        let bills = negative.iter().filter(|row| row.filled().any(pays_bill));
        let has_hint = (0..self.grid.headers.cells.len()).any(names_card)
            || 2 * bills.count() > negative.len()
            || (negative.is_empty() && rows.iter().any(is_marked) && !rows.iter().all(is_marked));
        has_hint && negative.len() <= positive.len()
    }

    /// Two columns whose headers say out and in, or columns that are named after their currency.
    fn by_headers(&self, numbers: &[usize], figures: &Figures) -> Option<Layout> {
        let says = |at, words, others| {
            mentions(self.header(at), words) && !mentions(self.header(at), others)
        };
        let pairs = numbers
            .windows(2)
            .flat_map(|two| [(two[0], two[1]), (two[1], two[0])]);
        let mut pairs = pairs.filter(|&(debit, credit)| {
            says(debit, OUT, "") && says(credit, IN, OUT) && figures.take_turns(debit, credit)
        });
        if let Some((debit, credit)) = pairs.next() {
            return Some(vec![(DEBIT.name, debit), (CREDIT.name, credit)]);
        }
        let is_named = |at: &usize| {
            let header = self.header(*at);
            key(header).len() <= 3 && !money::currency(header).is_empty()
        };
        let named: Vec<_> = numbers.iter().copied().filter(is_named).collect();
        let count: usize = named.iter().map(|&at| figures.count(at)).sum();
        let layout = named.into_iter().map(|at| (AMOUNT.name, at));
        (count > 0 && count <= figures.signs.len()).then(|| layout.collect())
    }

    fn figures(&self, rows: &[&Record], numbers: &[usize], day: usize) -> Figures {
        let known = [AMOUNT, DEBIT, CREDIT, BALANCE].map(|field| self.column(field));
        let columns = || numbers.iter().copied().chain(known.into_iter().flatten());
        let cells = |at| rows.iter().map(move |row| row.at(at));
        let all = columns().flat_map(cells);
        let mark = numbers::common_mark(all.map(|cell| money::split(cell)[1]));
        let value = |cell| Some(money::read(cell, grid::DECIMALS, mark).ok()?.0);
        let said = self.column(DIRECTION).or(self.column(KIND));
        let sign = |row: &&Record| money::said_direction(row.at(said?));
        let ends = [rows.first(), rows.last()].map(|row| row.map_or("", |row| row.at(day)));
        let calendar = Calendar::of_bookings(cells(day), self.options);
        Figures {
            columns: columns()
                .map(|at| (at, cells(at).map(value).collect()))
                .collect(),
            signs: rows.iter().map(sign).collect(),
            order: match ends.map(|cell| calendar.day(cell)) {
                [Ok(first), Ok(last)] => first.cmp(&last),
                _ => Ordering::Equal,
            },
        }
    }
}

fn is_currency(cell: &str) -> bool {
    is_among(&key(cell), CURRENCIES)
}

fn is_iban(cell: &str) -> bool {
    account::iban(cell).is_some_and(|it| it.len() == key(cell).len())
}

fn is_account(cell: &str) -> bool {
    is_iban(cell) || (cell.len() > 5 && cell.bytes().all(|byte| byte.is_ascii_digit()))
}

pub(super) fn is_email(cell: &str) -> bool {
    let parts = cell.split_once('@');
    parts.is_some_and(|(name, host)| !name.is_empty() && host.contains('.')) && !cell.contains(' ')
}
