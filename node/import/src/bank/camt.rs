//! Read ISO 20022 statements (CAMT.053), and the reports (.052) and notices (.054) of like shape.
//!
//! The transfers of an entry always add up to what the bank booked, or the entry is a fault.

use jiff::civil::Date;

use super::xml::{self, Element, all, first, texts};
use super::{Statement, Transfer, remittance};
use crate::SheetError;
use crate::numbers::{self, NumberError};
use crate::words::{code, is_among, one_line, shown};

/// Where versions and banks put the amount of one transfer in a batch.
const PART_AMOUNTS: [&str; 4] = [
    "Amt",
    "AmtDtls/TxAmt/Amt",
    "AmtDtls/CntrValAmt/Amt",
    "AmtDtls/InstdAmt/Amt",
];
/// The bank transaction codes for unpaid, reversed and returned payments.
const RETURN_CODES: &str = "UPDD PRDD RCDD RRTN RPCR UPCQ";

pub(super) fn read(text: &str, decimals: u32) -> Result<Statement, SheetError> {
    let body = text.trim_start();
    let document = xml::parse(body)?;
    let messages = document
        .descendants()
        .filter(|node| node.tag_name().name().starts_with("BkToCstmr"));
    let accounts: Vec<_> = messages
        .flat_map(|message| message.children())
        .filter(|node| is_among(node.tag_name().name(), "Stmt Rpt Ntfctn"))
        .collect();
    if accounts.is_empty() {
        return Err(xml::not_camt());
    }
    let mut statement = Statement::default();
    let mut faults = Vec::new();
    for account in accounts {
        statement.until = statement.until.max(until(account));
        let own_iban = code(first(account, &["Acct/Id/IBAN"]));
        for entry in all(account, "Ntry") {
            if is_among(first(entry, &["Sts/Cd", "Sts"]), "PDNG INFO FUTR") {
                continue;
            }
            match transfers(entry, &own_iban, decimals) {
                Ok(transfers) => statement.transfers.extend(transfers),
                Err(fault) => faults.push((text.len() - body.len() + entry.range().start, fault)),
            }
        }
    }
    for (transfer, count) in statement.transfers.iter_mut().zip(1..) {
        transfer.line = count;
    }
    faults.sort_by_key(|&(offset, _)| offset);
    let (mut counted, mut line) = (0, 1);
    for (offset, fault) in faults {
        line += text[counted..offset].matches('\n').count();
        counted = offset;
        statement
            .faults
            .push(t!("camt-line", line = line, fault = fault));
    }
    Ok(statement)
}

/// The day of the closing balance, or else the end of the period.
fn until(account: Element) -> Option<Date> {
    let closing = all(account, "Bal")
        .into_iter()
        .filter(|&balance| first(balance, &["Tp/CdOrPrtry/Cd"]) == "CLBD");
    closing
        .filter_map(|balance| day(balance, &["Dt/Dt", "Dt/DtTm"]))
        .max()
        .or_else(|| day(account, &["FrToDt/ToDtTm"]))
}

fn transfers(entry: Element, own_iban: &str, decimals: u32) -> Result<Vec<Transfer>, String> {
    let booked_on = day(
        entry,
        &["BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"],
    )
    .ok_or_else(|| t!("camt-entry-has-no-valid"))?;
    let sign = direction(entry).ok_or_else(|| t!("camt-entry-says-neither-debit"))?;
    let written = first(entry, &["Amt"]);
    let total = sign * units(written, decimals).map_err(|error| error.explain(written))?;
    let currency = all(entry, "Amt")
        .first()
        .and_then(|amount| amount.attribute("Ccy"));
    let currency: String = code(currency.unwrap_or_default()).chars().take(3).collect();
    let is_returned = is_return(entry);
    let transfer = |part, amount: i64| {
        let is_return = is_returned || is_return(part);
        // A return keeps the roles of the payment that it undoes.
        let (name, iban) = other_party(part, (amount >= 0) != is_return, own_iban);
        Transfer {
            line: 0,
            booked_on,
            amount,
            currency: currency.clone(),
            name,
            iban,
            text: text(part),
            is_return,
        }
    };
    let parts = all(entry, "NtryDtls/TxDtls");
    if parts.len() <= 1 {
        let mut only = transfer(parts.first().copied().unwrap_or(entry), total);
        if only.text.is_empty() {
            only.text = remittance(texts(entry, &["AddtlNtryInf", "NtryDtls/Btch/PmtInfId"]));
        }
        return Ok(vec![only]);
    }
    let amounts_at = |path| -> Option<Vec<i64>> {
        let amount = |&part| {
            let written = first(part, &[path, PART_AMOUNTS[0], PART_AMOUNTS[1]]);
            Some(direction(part).unwrap_or(sign) * units(written, decimals).ok()?)
        };
        parts.iter().map(amount).collect()
    };
    let amounts = PART_AMOUNTS
        .into_iter()
        .filter_map(amounts_at)
        .find(|amounts| amounts.iter().copied().try_fold(0, i64::checked_add) == Some(total))
        .ok_or_else(|| {
            t!(
                "camt-transfers-of-this-batch",
                transfers = parts.len(),
                amount = shown(written)
            )
        })?;
    Ok(parts
        .iter()
        .zip(amounts)
        .map(|(&part, amount)| transfer(part, amount))
        .collect())
}

/// Name and IBAN of the expected party, unless the accounts show that the bank swapped the roles.
fn other_party(part: Element, is_debtor: bool, own_iban: &str) -> (String, String) {
    let party = |is_debtor| {
        let role = if is_debtor { "Dbtr" } else { "Cdtr" };
        let names = [
            ("", "Nm"),
            ("", "Pty/Nm"),
            ("Ultmt", "Nm"),
            ("Ultmt", "Pty/Nm"),
        ]
        .map(|(rank, name)| format!("RltdPties/{rank}{role}/{name}"));
        let name = first(part, &names.each_ref().map(String::as_str));
        let iban = first(part, &[&format!("RltdPties/{role}Acct/Id/IBAN")]);
        (one_line(name), code(iban))
    };
    let (expected, opposite) = (party(is_debtor), party(!is_debtor));
    let is_club = !own_iban.is_empty() && expected.1 == own_iban;
    let is_unsaid = expected.0.is_empty() && expected.1.is_empty();
    let is_stranger = !own_iban.is_empty() && !opposite.1.is_empty() && opposite.1 != own_iban;
    if (is_club || is_unsaid) && is_stranger {
        opposite
    } else {
        expected
    }
}

fn text(part: Element) -> String {
    let paths = [
        "RmtInf/Ustrd",
        "RmtInf/Strd/CdtrRefInf/Ref",
        "RmtInf/Strd/AddtlRmtInf",
        "Refs/EndToEndId",
    ];
    let text = remittance(texts(part, &paths));
    if text.is_empty() {
        remittance(texts(part, &["AddtlTxInf"]))
    } else {
        text
    }
}

fn is_return(element: Element) -> bool {
    is_among(first(element, &["RvslInd"]), "true 1")
        || is_among(
            first(element, &["BkTxCd/Domn/Fmly/SubFmlyCd"]),
            RETURN_CODES,
        )
        || all(element, "RtrInf")
            .iter()
            .any(|reason| reason.first_element_child().is_some())
}

/// In a reversal too, this is the way that the money went now.
fn direction(element: Element) -> Option<i64> {
    match first(element, &["CdtDbtInd"]) {
        "CRDT" => Some(1),
        "DBIT" => Some(-1),
        _ => None,
    }
}

fn units(written: &str, decimals: u32) -> Result<i64, NumberError> {
    numbers::units(written.trim_start_matches('+'), decimals, Some('.'))
}

fn day(element: Element, paths: &[&str]) -> Option<Date> {
    first(element, paths).get(..10)?.parse().ok()
}
