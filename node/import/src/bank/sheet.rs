//! Read a bank's CSV by the meaning of its headers; there is no list of banks.

use std::collections::BTreeSet;

use jiff::civil::Date;

use super::balances::{self, Label};
use super::section::{Row, Section, Source};
use super::status::{self, Provider};
use super::{Transfer, account, fields::*, grid, guesses, headers, money, remittance, returns};
use crate::numbers;
use crate::words::{code, has_digit, joined, mentions, one_line, shown};
use crate::{Options, SheetError, columns::Field, dates::Calendar, records::Record, table::Table};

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
    provider: Option<Provider>,
    /// Why every row needs a decision.
    doubt: Option<String>,
}

pub(super) fn read(text: String, decimals: u32, options: &Options) -> Result<Section, SheetError> {
    let headers::Completed {
        text,
        options,
        added_lines,
        doubt,
        is_of_card,
    } = headers::completed(text, options);
    let (start, options) = (grid::start(&text).to_owned(), &options);
    let mut table = Table::read(text, ALL, NEEDED, options)?;
    for row in table.rows.iter_mut().chain(&mut table.footers) {
        row.line = row.line.saturating_sub(added_lines);
    }
    let table = &table;
    let amounts = table.every(&[AMOUNT, DEBIT, CREDIT, BALANCE]);
    let mark = numbers::common_mark(amounts.map(|cell| money::split(cell)[1]));
    let sign = |cell| money::read(cell, decimals, mark).map_or(0, |(units, _)| units.signum());
    let sheet = Sheet {
        table,
        calendar: Calendar::of_bookings(table.every(&[BOOKED_ON]), options),
        decimals,
        mark,
        doubt,
        provider: status::provider(table),
        currency: money::currency(
            &[AMOUNT, CREDIT, DEBIT]
                .map(|field| table.header(field))
                .join(" "),
        ),
        has_signs: table.every(&[AMOUNT]).any(|cell| sign(cell) < 0),
        debit_sign: if table.every(&[DEBIT]).map(sign).sum::<i64>() < 0 {
            1
        } else {
            -1
        },
    };
    let title: Vec<_> = start.lines().take(table.first_line() - 1).collect();
    let mut accounts: BTreeSet<_> = table.every(&[OWN_ACCOUNT]).map(account::named).collect();
    // The balances of accounts that have only names cannot be told apart.
    let names: BTreeSet<_> = table.every(&[OWN_ACCOUNT]).collect();
    let is_mixed = names.len() > 1 && accounts.contains("");
    accounts.extend(account::in_title(&title));
    accounts.remove("");
    let mut section = Section {
        source: match sheet.provider {
            Some(_) => Source::Provider,
            None if is_of_card => Source::Card,
            None => Source::Bank,
        },
        // What seems to have gone out may be somebody's dues.
        incomplete: sheet
            .doubt
            .as_ref()
            .map(|_| t!("sheet-columns-unconfirmed")),
        account: accounts.pop_first().unwrap_or_default(),
        more_accounts: accounts,
        since: headers::since(&title, &sheet.calendar),
        ignored: table.ignored(),
        layout: table.layout(),
        ..Section::default()
    };
    sheet.fill(&mut section);
    if is_mixed {
        section.rows.iter_mut().for_each(|row| row.balance = None);
    } else if names.len() <= 1 {
        section.opening = sheet.stated(Label::Opening).map(|it| it.0);
        let closing = sheet.stated(Label::Closing);
        (section.closing, section.closed_on) =
            (closing.map(|it| it.0), closing.and_then(|it| it.1));
    }
    Ok(section)
}

/// A row in a message.
fn quoted(row: &Record) -> String {
    shown(&joined(row.filled(), " "))
}

impl Sheet<'_> {
    fn fill(&self, section: &mut Section) {
        let mut heading = None;
        let belongs = |one: &Record, next: &Record| self.is_part(next) || self.continues(one, next);
        for group in self.table.rows.chunk_by(belongs) {
            let Some((row, parts)) = group.split_first() else {
                continue;
            };
            if !row.filled().any(has_digit) {
                heading = Some(quoted(row)).filter(|text| mentions(text, status::PENDING_HEADINGS));
            }
            let rows = match self.no_booking(row) {
                Some(reason) => Ok(group
                    .iter()
                    .map(|row| Row::passed_over(row.line, reason.clone()))
                    .collect()),
                None => self.booking(row, parts),
            };
            match rows {
                Ok(rows) => section.rows.extend(rows.into_iter().map(|mut row| {
                    if let Some(heading) = &heading {
                        row.doubt(|| t!("sheet-below-heading", heading = heading));
                    }
                    row
                })),
                Err(fault) => group.iter().for_each(|row| section.fault(row.line, &fault)),
            }
        }
        let remark =
            |row: &Record| Row::passed_over(row.line, t!("sheet-remark", row = quoted(row)));
        section.rows.extend(self.table.footers.iter().map(remark));
    }

    fn is_part(&self, row: &Record) -> bool {
        self.table.first(row, &[AMOUNT, DEBIT, CREDIT]).is_empty()
            && !self.table.cell(row, PART).is_empty()
    }

    /// Whether a row has nothing but more text for the one right above it.
    fn continues(&self, above: &Record, row: &Record) -> bool {
        let is_text = |row: &Record| {
            self.table.cells(row, TEXT).count() == row.filled().count()
                && !row
                    .filled()
                    .any(|cell| mentions(cell, status::PENDING_HEADINGS))
        };
        row.line == above.line + 1
            && is_text(row)
            && (is_text(above) || (self.amount(above).is_ok() && self.no_booking(above).is_none()))
    }

    /// The reason to pass over what is pending, a balance, or a remark.
    fn no_booking(&self, row: &Record) -> Option<String> {
        let first = |fields: &[Field]| self.table.first(row, fields);
        let has_day = has_digit(first(&[BOOKED_ON]));
        let has_amount = has_digit(first(&[AMOUNT, DEBIT, CREDIT, PART]));
        let is_label =
            row.cells.len() <= 2 && row.filled().next().is_some_and(|cell| cell.ends_with(':'));
        if !row.filled().any(has_digit) || (is_label && !has_day && !has_amount) {
            Some(t!("sheet-remark", row = quoted(row)))
        } else if self.label(row).is_some() {
            Some(t!("sheet-balance", row = quoted(row)))
        } else {
            status::moves_nothing(self.table, row)
        }
    }

    /// The transfer of a row, or those of the rows that list its parts.
    fn booking(&self, row: &Record, below: &[Record]) -> Result<Vec<Row>, String> {
        let (parts, more): (Vec<_>, Vec<_>) = below.iter().partition(|row| self.is_part(row));
        let id = self.table.cell(row, TRANSACTION);
        let mut whole = self.transfer(row, self.table.cell(row, BOOKED_ON), self.amount(row))?;
        if !more.is_empty() {
            let texts = more.iter().flat_map(|row| row.filled());
            whole.text = remittance([&*whole.text].into_iter().chain(texts));
            whole.is_return |= returns::in_text(&whole.text, whole.amount);
        }
        let mut rows = Vec::new();
        for (part, count) in parts.iter().zip(1..) {
            let (units, _) = self.money(part, PART)?.unwrap_or_default();
            let amount = Ok((units.abs() * whole.amount.signum(), whole.currency.clone()));
            let mut transfer = self.transfer(part, self.table.cell(row, BOOKED_ON), amount)?;
            transfer.doubt.clone_from(&whole.doubt);
            transfer.account.clone_from(&whole.account);
            transfer.is_return |= whole.is_return;
            rows.push(Row::new(transfer, id, count));
        }
        let sum: i128 = rows.iter().map(|row| i128::from(row.transfer.amount)).sum();
        if parts.is_empty() {
            rows.push(Row::new(whole, id, 0));
        } else if sum == i128::from(whole.amount) {
            rows.push(Row::passed_over(row.line, t!("sheet-sum-of-parts")));
        } else {
            let reason = t!("sheet-parts-do-not-add-up", line = row.line);
            for part in &mut rows {
                part.reason = Some(reason.clone());
            }
            whole.doubt = Some(reason);
            rows.push(Row::new(whole, id, 0));
        }
        let mut balance = self.units(row, BALANCE);
        for row in rows.iter_mut().rev().filter(|row| row.reason.is_none()) {
            row.balance = balance;
            balance = balance.and_then(|it| it.checked_sub(balances::moved(&row.transfer)));
        }
        let reason = || t!("sheet-continues-line", line = row.line);
        rows.extend(more.iter().map(|row| Row::passed_over(row.line, reason())));
        Ok(rows)
    }

    /// The amount and the day of the only row that has this label.
    fn stated(&self, label: Label) -> Option<(i64, Option<Date>)> {
        let rows = self.table.rows.iter();
        let mut rows = rows.filter(|row| self.label(row) == Some(label));
        let row = rows.next().filter(|_| rows.next().is_none())?;
        let amount = self
            .units(row, BALANCE)
            .or_else(|| Some(self.amount(row).ok()?.0))?;
        Some((
            amount,
            self.calendar.day(self.table.cell(row, BOOKED_ON)).ok(),
        ))
    }

    /// A row that has a day and another party is a booking, whatever its text.
    fn label(&self, row: &Record) -> Option<Label> {
        let has_party = !self
            .table
            .first(row, &[NAME, PAYER, PAYEE, IBAN])
            .is_empty();
        let is_booking = has_party && has_digit(self.table.cell(row, BOOKED_ON));
        if is_booking {
            None
        } else {
            balances::label(row)
        }
    }

    /// The other party's cell. With only one of the two columns, that is it in both directions.
    fn party<'a>(&'a self, row: &'a Record, amount: i64, [payer, payee]: [Field; 2]) -> &'a str {
        let (other, own) = if amount < 0 {
            (payee, payer)
        } else {
            (payer, payee)
        };
        let has_other = !self.table.header(other).is_empty();
        self.table.cell(row, if has_other { other } else { own })
    }

    fn transfer(
        &self,
        row: &Record,
        day: &str,
        amount: Result<(i64, String), String>,
    ) -> Result<Transfer, String> {
        let table = self.table;
        if let (Some(fault), None) = (table.overflow(row), self.unheaded_direction(row)) {
            return Err(fault);
        }
        let booked_on = self.calendar.day(day).map_err(|error| error.to_string())?;
        let (mut amount, amount_currency) = amount?;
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
            money::currency(table.headed(row, AMOUNT).next().unwrap_or_default().0),
            self.currency.clone(),
        ];
        let name = match table.cell(row, NAME) {
            "" => one_line(self.party(row, amount, [PAYER, PAYEE])),
            name => one_line(name),
        };
        let email = Some(self.party(row, amount, [EMAIL, PAYEE_EMAIL]));
        let has_text = !table.header(TEXT).is_empty();
        let text = remittance(table.cells(row, if has_text { TEXT } else { KIND }));
        let (is_return, original) = self.returned(row, amount, &name, &text);
        Ok(Transfer {
            line: row.line,
            booked_on,
            amount,
            currency: currencies
                .into_iter()
                .find(|code| code.contains(char::is_alphabetic))
                .unwrap_or_default(),
            name,
            iban: if table.header(IBAN).is_empty() {
                account::in_text(&text)
            } else {
                code(table.cell(row, IBAN))
            },
            text,
            is_return,
            doubt: status::doubt(table, row, amount, self.provider).or_else(|| self.doubt.clone()),
            fee: self.fee(row, amount)?,
            original,
            is_by_provider: self.provider.is_some(),
            id: String::new(),
            email: email
                .filter(|it| guesses::is_email(it))
                .unwrap_or_default()
                .to_lowercase(),
            account: account::named(table.cell(row, OWN_ACCOUNT)),
        })
    }

    /// Whether the row is a return, and the amount of the debit that it undoes.
    fn returned(&self, row: &Record, amount: i64, name: &str, text: &str) -> (bool, Option<u64>) {
        let table = self.table;
        let units = |field| Some(self.units(row, field)?.abs()).filter(|&units| units > 0);
        // Without a column for the text, the type holds what people wrote.
        let is_typed = !table.header(TEXT).is_empty() || self.provider.is_some();
        let is_refund = |kind| amount < 0 && self.provider.is_some() && returns::is_refund(kind);
        let mut kinds = table.cells(row, KIND).filter(|_| is_typed);
        let is_return = kinds.any(|kind| returns::in_kind(kind) || is_refund(kind))
            || returns::in_text(text, amount)
            || returns::in_text(name, amount)
            || !table.cell(row, RETURN_REASON).is_empty()
            || units(RETURN_FEE).is_some();
        let original = || {
            let named = units(ORIGINAL)
                .or_else(|| returns::named_in(text, self.decimals))
                .or_else(|| Some(amount.abs() - units(RETURN_FEE)?))?;
            returns::original(named, amount)
        };
        (is_return, is_return.then(original).flatten())
    }

    /// PayPal writes a fee with a minus and Stripe without, and both the other way for its refund.
    fn fee(&self, row: &Record, amount: i64) -> Result<u64, String> {
        let Some((fee, _)) = self.money(row, FEE)?.filter(|fee| fee.0 != 0) else {
            return Ok(0);
        };
        let charged = match (self.money(row, NET)?, self.provider) {
            (Some((net, _)), _) => fee.abs() * amount.saturating_sub(net).signum(),
            (None, Some(Provider::PayPal)) if amount < 0 => -fee,
            (None, Some(Provider::Stripe)) => fee,
            (None, _) => fee.abs(),
        };
        Ok(charged.try_into().unwrap_or(0))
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
                .or_else(|| self.table.cells(row, KIND).find_map(money::said_direction)))
        } else {
            money::said_direction(said)
                .map(Some)
                .ok_or_else(|| t!("sheet-says-neither-debit-nor", cell = shown(said)))
        }
    }

    /// Older files of the Volksbanken end each row with an S or H that has no header.
    fn unheaded_direction(&self, row: &Record) -> Option<i64> {
        self.table.one_beyond(row).and_then(money::direction)
    }

    fn units(&self, row: &Record, field: Field) -> Option<i64> {
        Some(self.money(row, field).ok()??.0)
    }

    fn money(&self, row: &Record, field: Field) -> Result<Option<(i64, String)>, String> {
        let read =
            |cell| money::read(cell, self.decimals, self.mark).map_err(|error| error.explain(cell));
        self.table.cells(row, field).next().map(read).transpose()
    }
}
