//! Read ISO 20022 statements (CAMT.053), and the reports (.052) and notices (.054) of like shape.
//!
//! The transfers of an entry always add up to what the bank booked, or the entry is a fault.

use std::mem::take;

use jiff::civil::Date;

use super::section::{Row, Section, Source, within_limits};
use super::xml::{self, Element, all, first, texts};
use super::{Transfer, account, remittance, returns, status};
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

pub(super) fn read(text: &str, decimals: u32) -> Result<Vec<Section>, SheetError> {
    // Some banks put one document after the other. One root makes them one.
    let text = format!("<file>{}</file>", text.replace("<?xml", "<?was"));
    let document = xml::parse(&text)?;
    let messages = document
        .descendants()
        .filter(|node| node.tag_name().name().starts_with("BkToCstmr"));
    let (mut sections, mut count) = (Vec::new(), 0);
    let (mut counted, mut line) = (0, 1);
    for message in messages {
        let mut pages = all(message, "GrpHdr/MsgPgntn");
        let is_paged = pages.iter().any(|&page| neighbours(page) != (None, None));
        let accounts = message.children();
        for account in accounts.filter(|node| is_among(node.tag_name().name(), "Stmt Rpt Ntfctn")) {
            pages.extend(all(account, &format!("{}Pgntn", account.tag_name().name())));
            let mut section = section(account, decimals);
            (section.follows, section.awaits) = take(&mut pages)
                .into_iter()
                .map(neighbours)
                .find(|&pages| pages != (None, None))
                .unwrap_or_default();
            // A page may repeat the balances of the whole statement.
            if is_paged || section.follows.or(section.awaits).is_some() {
                (section.opening, section.closing) = (None, None);
            }
            for entry in all(account, "Ntry") {
                match rows(entry, &section.account, decimals) {
                    Ok(rows) => {
                        let entry = count + 1;
                        for mut row in rows {
                            count += 1;
                            (row.transfer.line, row.entry) = (count, entry);
                            section.rows.push(row);
                        }
                    }
                    Err(fault) => {
                        let offset = entry.range().start.max(counted);
                        line += text[counted..offset].matches('\n').count();
                        counted = offset;
                        section.fault(line, &fault);
                    }
                }
                within_limits(sections.len(), count + section.faults.len())?;
            }
            sections.push(section);
            within_limits(sections.len(), count)?;
        }
    }
    if sections.is_empty() {
        return Err(xml::not_camt());
    }
    Ok(sections)
}

/// The number of the page that this one follows, and its own if another follows it.
fn neighbours(page: Element) -> (Option<u32>, Option<u32>) {
    let number = first(page, &["PgNb"]).parse().unwrap_or(1).max(1);
    let is_open = is_among(first(page, &["LastPgInd"]), "false 0");
    ((number > 1).then(|| number - 1), is_open.then_some(number))
}

fn section(account: Element, decimals: u32) -> Section {
    let balances = all(account, "Bal");
    let of_type = |code: &'static str| {
        let is_it = move |&balance: &Element| first(balance, &["Tp/CdOrPrtry/Cd"]) == code;
        balances.iter().copied().filter(is_it)
    };
    let amount =
        |balance| Some(direction(balance)? * units(first(balance, &["Amt"]), decimals).ok()?);
    let dated = |code| day(of_type(code).next()?, &["Dt/Dt", "Dt/DtTm"]);
    let closing = of_type("CLBD").next_back();
    Section {
        source: match account.tag_name().name() {
            "Ntfctn" => Source::Notice,
            _ => Source::Bank,
        },
        account: account::named(first(account, &["Acct/Id/IBAN", "Acct/Id/Othr/Id"])),
        currency: closing.map(currency).unwrap_or_default(),
        since: day(account, &["FrToDt/FrDtTm"])
            .or_else(|| dated("OPBD"))
            .or_else(|| dated("PRCD")?.tomorrow().ok()),
        until: until(account),
        opening: of_type("OPBD").chain(of_type("PRCD")).find_map(amount),
        closing: closing.and_then(amount),
        ..Section::default()
    }
}

fn currency(element: Element) -> String {
    let amounts = all(element, "Amt");
    let currency = amounts.first().and_then(|amount| amount.attribute("Ccy"));
    code(currency.unwrap_or_default()).chars().take(3).collect()
}

fn rows(entry: Element, own_iban: &str, decimals: u32) -> Result<Vec<Row>, String> {
    let status = first(entry, &["Sts/Cd", "Sts/Prtry", "Sts"]);
    if is_among(status, "PDNG INFO FUTR") {
        return Ok(vec![Row::passed_over(0, status::unbooked(status))]);
    }
    let transfers = transfers(entry, own_iban, decimals)?;
    let is_whole = transfers.len() == 1;
    let said: u64 = first(entry, &["NtryDtls/Btch/NbOfTxs"])
        .parse()
        .unwrap_or(1);
    let id = first(entry, &["AcctSvcrRef", "NtryDtls/TxDtls/Refs/AcctSvcrRef"]);
    let is_unknown = status != "BOOK" && !all(entry, "Sts").is_empty();
    let row = |(mut transfer, count): (Transfer, usize)| {
        let is_collective = is_whole && said > 1;
        if is_unknown {
            transfer.doubt = Some(status::unknown(status));
        } else if is_collective && transfer.amount > 0 {
            transfer.doubt = Some(t!("camt-batch-without-details", transfers = said));
        }
        Row {
            is_collective,
            ..Row::new(transfer, id, if is_whole { 0 } else { count })
        }
    };
    Ok(transfers.into_iter().zip(1..).map(row).collect())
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
    let currency = currency(entry);
    let is_returned = is_return(entry);
    let transfer = |part, amount: i64| {
        let is_return = is_returned || is_return(part);
        // A return keeps the roles of the payment that it undoes.
        let (name, iban) = other_party(part, (amount >= 0) != is_return, own_iban);
        Transfer {
            booked_on,
            amount,
            currency: currency.clone(),
            name,
            iban,
            text: text(part),
            is_return,
            original: original(part, amount, &currency, decimals).filter(|_| is_return),
            ..Transfer::default()
        }
    };
    let parts = all(entry, "NtryDtls/TxDtls");
    if parts.len() <= 1 {
        let mut only = transfer(parts.first().copied().unwrap_or(entry), total);
        if only.text.is_empty() {
            only.text = remittance(texts(entry, &["AddtlNtryInf", "NtryDtls/Btch/PmtInfId"]));
        }
        let said = remittance(texts(entry, &["AddtlNtryInf"]));
        only.is_return |= returns::in_text(&said, total) || returns::in_text(&only.text, total);
        if only.is_return && only.original.is_none() {
            let named = |&element| original(element, total, &currency, decimals);
            only.original = parts.iter().chain([&entry]).find_map(named);
        }
        return Ok(vec![only]);
    }
    let amounts_at = |(path, with_charges)| -> Option<Vec<i64>> {
        let amount = |&part| {
            let written = first(part, &[path, PART_AMOUNTS[0], PART_AMOUNTS[1]]);
            let charges = charges(part, decimals).filter(|_| with_charges);
            let amount = direction(part).unwrap_or(sign) * units(written, decimals).ok()?;
            amount.checked_sub(charges.filter(|_| amount < 0).unwrap_or(0))
        };
        parts.iter().map(amount).collect()
    };
    let amounts = [false, true]
        .into_iter()
        .flat_map(|with_charges| PART_AMOUNTS.map(|path| (path, with_charges)))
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

/// What was debited, before the banks added their charges for returning it.
fn original(part: Element, booked: i64, currency: &str, decimals: u32) -> Option<u64> {
    let named = |path| {
        let amount = *all(part, path).first()?;
        let is_alike = amount.attribute("Ccy").is_none_or(|code| code == currency);
        let amount = units(amount.text()?.trim(), decimals).ok()?;
        returns::original(amount, booked).filter(|_| is_alike)
    };
    let net = || booked.checked_abs()?.checked_sub(charges(part, decimals)?);
    named("AmtDtls/InstdAmt/Amt")
        .or_else(|| named("AmtDtls/TxAmt/Amt").filter(|&amount| amount < booked.unsigned_abs()))
        .or_else(|| returns::original(net().filter(|&net| net > 0)?, booked))
}

fn charges(part: Element, decimals: u32) -> Option<i64> {
    if texts(part, &["Chrgs/Rcrd/ChrgInclInd"]).any(|said| is_among(said, "false 0")) {
        return None;
    }
    let mut each: Vec<_> = texts(part, &["Chrgs/Amt", "Chrgs/Rcrd/Amt"]).collect();
    if each.is_empty() {
        each.push(first(part, &["Chrgs/TtlChrgsAndTaxAmt"]));
    }
    each.into_iter().try_fold(0_i64, |sum, written| {
        sum.checked_add(units(written, decimals).ok()?)
    })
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
        || german_code(element).is_some_and(|code| is_among(code, returns::GERMAN_CODES))
        || all(element, "RtrInf")
            .iter()
            .any(|reason| reason.first_element_child().is_some())
}

/// The 109 of `NRTI+109+9002`.
fn german_code<'a>(element: Element<'a>) -> Option<&'a str> {
    first(element, &["BkTxCd/Prtry/Cd"]).split('+').nth(1)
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
