//! Read a bank's CSV by the meaning of its headers; there is no list of banks.

use super::{Statement, Transfer, fields::*, money, remittance};
use crate::numbers;
use crate::words::{code, folded, has_digit, is_among, key, mentions, one_line, shown};
use crate::{Options, SheetError, columns::Field, dates::Calendar, records::Record, table::Table};

const UNBOOKED: &str = "pending processing scheduled declined failed cancelled canceled reverted \
    rejected vorgemerkt offen ausstehend abgelehnt attente pendiente";
const BALANCES: &str = "anfangssaldo endsaldo kontostand alterkontostand neuerkontostand saldo \
    openingbalance closingbalance beginningbalance endingbalance balancebroughtforward total summe";
const RETURNS: &str = "ruecklastschrift rueckbelastung rueckbuchung lastschriftrueckgabe retoure \
    retouren storno stornierung stornering returned reversal chargeback unpaid rejet impaye";
/// People write the text too, so past its first word only these count, for money going out.
const RETURNS_IN_TEXT: &str = "ruecklastschrift rueckbelastung lastschriftrueckgabe";

/// A table, and what all its rows together say about how to read each.
struct Sheet<'a> {
    table: &'a Table,
    calendar: Calendar,
    decimals: u32,
    mark: Option<char>,
    currency: String,
    /// If no amount has a minus, a type such as "debit" gives the sign.
    has_signs: bool,
    /// If debits are mostly written without a minus, one with it is money coming back.
    debit_sign: i64,
}

pub(super) fn read(
    text: String,
    decimals: u32,
    options: &Options,
) -> Result<Statement, SheetError> {
    let table = &Table::read(text, ALL, NEEDED, options)?;
    let amounts = table.every(&[AMOUNT, DEBIT, CREDIT, BALANCE]);
    let mark = numbers::common_mark(amounts.map(|cell| money::split(cell)[1]));
    let sign = |cell| money::read(cell, decimals, mark).map_or(0, |(units, _)| units.signum());
    let sheet = Sheet {
        table,
        calendar: Calendar::of(table.every(&[BOOKED_ON]), options),
        decimals,
        mark,
        currency: money::currency(&[AMOUNT, CREDIT].map(|field| table.header(field)).join(" ")),
        has_signs: table.every(&[AMOUNT]).any(|cell| sign(cell) < 0),
        debit_sign: if table.every(&[DEBIT]).map(sign).sum::<i64>() < 0 {
            1
        } else {
            -1
        },
    };
    let mut statement = Statement::default();
    for row in table.rows.iter().filter(|row| sheet.is_booking(row)) {
        let overflow = table
            .overflow(row)
            .filter(|_| sheet.unheaded_direction(row).is_none());
        match (overflow, sheet.transfer(row)) {
            (Some(fault), _) | (None, Err(fault)) => {
                statement
                    .faults
                    .push(t!("camt-line", fault = fault, line = row.line))
            }
            (None, Ok(transfer)) => statement.transfers.push(transfer),
        }
    }
    Ok(statement)
}

impl Sheet<'_> {
    /// False for what is pending, for a balance, and for a remark.
    fn is_booking(&self, row: &Record) -> bool {
        let first = |fields: &[Field]| self.table.first(row, fields);
        let day = first(&[BOOKED_ON]);
        let is_unbooked = mentions(first(&[STATUS]), UNBOOKED) || mentions(day, UNBOOKED);
        let is_balance = (!has_digit(day) || first(&[NAME, PAYER, PAYEE, IBAN]).is_empty())
            && row.filled().any(|cell| is_among(&key(cell), BALANCES));
        let is_remark = !row.filled().any(has_digit);
        !(is_unbooked || is_balance || is_remark)
    }

    fn transfer(&self, row: &Record) -> Result<Transfer, String> {
        let table = self.table;
        let booked_on = self
            .calendar
            .day(table.cell(row, BOOKED_ON))
            .map_err(|error| error.to_string())?;
        let (mut amount, amount_currency) = self.amount(row)?;
        let mut currency = table.cell(row, CURRENCY);
        if amount > 0
            && let Some((received, _)) = self.money(row, RECEIVED)?
        {
            (amount, currency) = (received, table.cell(row, RECEIVED_CURRENCY));
        }
        let currencies = [
            money::currency(currency),
            code(currency),
            amount_currency,
            self.currency.clone(),
        ];
        // With only one of the two columns, it names the other party in both directions.
        let (other, own) = if amount < 0 {
            (PAYEE, PAYER)
        } else {
            (PAYER, PAYEE)
        };
        let party = if table.header(other).is_empty() {
            own
        } else {
            other
        };
        let text = remittance(table.cells(
            row,
            if table.header(TEXT).is_empty() {
                KIND
            } else {
                TEXT
            },
        ));
        let opens_as_return = || {
            folded(&text)
                .split(' ')
                .next()
                .is_some_and(|word| is_among(word, RETURNS))
        };
        let is_return = (!table.header(TEXT).is_empty()
            && table.cells(row, KIND).any(|kind| mentions(kind, RETURNS)))
            || (amount < 0 && (mentions(&text, RETURNS_IN_TEXT) || opens_as_return()));
        Ok(Transfer {
            line: row.line,
            booked_on,
            amount,
            currency: currencies
                .into_iter()
                .find(|code| code.contains(char::is_alphabetic))
                .unwrap_or_default(),
            name: one_line(table.first(row, &[NAME, party])),
            iban: code(table.cell(row, IBAN)),
            text,
            is_return,
        })
    }

    fn amount(&self, row: &Record) -> Result<(i64, String), String> {
        if let Some((units, currency)) = self.money(row, AMOUNT)? {
            let units = self
                .direction(row)?
                .map_or(units, |sign| sign * units.abs());
            return Ok((units, currency));
        }
        match (self.money(row, DEBIT)?, self.money(row, CREDIT)?) {
            (None | Some((0, _)), Some(credit)) => Ok(credit),
            (Some((units, currency)), None | Some((0, _))) => {
                Ok((units * self.debit_sign, currency))
            }
            (Some(_), Some(_)) => Err(t!("sheet-row-has-both-debit")),
            (None, None) => Err(t!("sheet-row-has-no-amount")),
        }
    }

    fn direction(&self, row: &Record) -> Result<Option<i64>, String> {
        let said = self.table.cell(row, DIRECTION);
        if self.has_signs && said.is_empty() {
            Ok(None)
        } else if self.table.header(DIRECTION).is_empty() {
            Ok(self
                .unheaded_direction(row)
                .or_else(|| self.table.cells(row, KIND).find_map(money::direction)))
        } else {
            money::direction(said)
                .map(Some)
                .ok_or_else(|| t!("sheet-says-neither-debit-nor", cell = shown(said)))
        }
    }

    /// Older files of the Volksbanken end each row with an S or H that has no header.
    fn unheaded_direction(&self, row: &Record) -> Option<i64> {
        self.table.one_beyond(row).and_then(money::direction)
    }

    fn money(&self, row: &Record, field: Field) -> Result<Option<(i64, String)>, String> {
        let read =
            |cell| money::read(cell, self.decimals, self.mark).map_err(|error| error.explain(cell));
        self.table.cells(row, field).next().map(read).transpose()
    }
}
