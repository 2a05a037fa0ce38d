//! Reads a list of products: a spreadsheet, or a file of strichliste or revbank.

use dctrl_proto::{
    account::{AMOUNT_MAX, barcode},
    currency::decimals,
};

use crate::words::{distinct, one_line, shown};
use crate::{
    Options, SheetError, bank::money, columns::Field, numbers, programs, records::Record,
    table::Table,
};

const NAME: Field = Field::best(
    "name",
    "name product productname article item description produkt artikel bezeichnung nom produit naam",
);
const PRICE: Field = Field::best(
    "price",
    "price sellingprice saleprice preis verkaufspreis vk prix prijs precio",
);
const DEPOSIT: Field = Field::best("deposit", "deposit bottledeposit pfand consigne statiegeld");
const BARCODE: Field = Field::all("barcode", "barcode barcodes ean gtin upc strichcode");
/// Far more than a club sells.
const PRODUCTS_MAX: usize = 2_000;

/// One product. Amounts are in the smallest unit of the currency.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    /// Its line in the file.
    pub line: usize,
    /// What it is called.
    pub name: String,
    /// Without the deposit.
    pub price: u64,
    /// The bottle deposit, or 0.
    pub deposit: u64,
    /// Each barcode once.
    pub barcodes: Vec<String>,
    /// Why it cannot be imported.
    pub fault: Option<String>,
}

fn amount(cell: &str, currency: &str, mark: Option<char>) -> Result<u64, String> {
    if cell.is_empty() {
        return Ok(0);
    }
    let (units, named) =
        money::read(cell, decimals(currency), mark).map_err(|error| error.explain(cell))?;
    if !named.is_empty() && named != currency {
        return Err(t!(
            "balances-is-not-in",
            cell = shown(cell),
            currency = currency
        ));
    }
    u64::try_from(units)
        .ok()
        .filter(|it| *it <= AMOUNT_MAX)
        .ok_or_else(|| t!("move-in-needs-price"))
}

/// Reads the products, whose prices are in this currency.
pub fn read(bytes: &[u8], currency: &str, options: &Options) -> Result<Vec<Row>, SheetError> {
    let text = crate::text(bytes)?;
    let converted = programs::products(&text)?;
    let text = converted.as_ref().map_or(text, |it| it.csv.clone());
    let table = Table::read(
        text,
        &[NAME, PRICE, DEPOSIT, BARCODE],
        &[&[NAME], &[PRICE]],
        options,
    )?;
    if table.rows.len() > PRODUCTS_MAX {
        return Err(SheetError::Format(t!(
            "move-in-too-many-products",
            most = PRODUCTS_MAX
        )));
    }
    let mark = numbers::common_mark(table.every(&[PRICE]).map(|cell| money::split(cell)[1]));
    let fill = |row: &mut Row, record: &Record| {
        table.overflow(record).map_or(Ok(()), Err)?;
        row.price = amount(table.cell(record, PRICE), currency, mark)?;
        row.deposit = amount(table.cell(record, DEPOSIT), currency, mark)?;
        for code in distinct(
            table
                .cells(record, BARCODE)
                .flat_map(|it| it.split([' ', ',', ';'])),
        ) {
            row.barcodes
                .push(barcode(code).ok_or_else(|| t!("move-in-no-barcode", cell = shown(code)))?);
        }
        (row.price > 0 && !row.name.is_empty())
            .then_some(())
            .ok_or_else(|| t!("move-in-needs-price"))
    };
    Ok(Vec::from_iter(table.rows.iter().map(|record| {
        let line = converted
            .as_ref()
            .map_or(record.line, |it| it.origin(record.line));
        let mut row = Row {
            line,
            name: one_line(table.cell(record, NAME)),
            ..Row::default()
        };
        row.fault = fill(&mut row, record).err();
        row
    })))
}
