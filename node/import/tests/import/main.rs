//! Made-up files in the shapes of real ones, read and matched through the public functions.
#![cfg(test)]

mod bank_balances;
mod bank_columns;
mod bank_csv;
mod bank_formats;
mod bank_rows;
mod bank_spellings;
mod camt;
mod club;
mod match_fobs;
mod match_members;
mod match_transfers;
mod member_doubts;
mod member_formats;
mod member_undo;
mod members;
mod other_programs;
mod typed;

fn options() -> dctrl_import::Options {
    dctrl_import::Options {
        today: jiff::civil::date(2027, 2, 15),
        dates: None,
        columns: Vec::new(),
    }
}

/// The transfers of a statement and then its faults, a line each.
fn statement(file: &str) -> Vec<String> {
    let read = dctrl_import::bank::read(file.as_bytes(), 2, &options()).unwrap();
    let lines = read.transfers.iter().map(|it| {
        let mark = if it.is_return { "|return" } else { "" };
        format!(
            "{} {} {}{}|{}|{}|{}{mark}",
            it.line, it.booked_on, it.amount, it.currency, it.name, it.iban, it.text
        )
    });
    lines.chain(read.faults).collect()
}
