//! Decide by status and type whether a row of a table moved money. What is unknown is in doubt.

use super::{fields::*, money};
use crate::words::{folded, has_digit, is_among, key, mentions, shown};
use crate::{records::Record, table::Table};

/// A whole cell must be one of these, since "not booked" has the word too.
const BOOKED: &str = "booked book completed complete posted cleared settled paid succeeded success \
    successful executed processed available reconciled gebucht umsatzgebucht verbucht \
    abgeschlossen ausgefuehrt bezahlt erfolgreich termine terminee effectue effectuee execute \
    executee comptabilise comptabilisee paye voltooid afgerond geboekt verwerkt uitgevoerd betaald \
    completado completada contabilizado completato completata eseguito contabilizzato";
const UNBOOKED: &str = "pending processing scheduled declined failed cancelled canceled reverted \
    rejected denied expired voided vorgemerkt offen ausstehend abgelehnt storniert abgebrochen \
    fehlgeschlagen abgelaufen attente annule annulee refuse refusee echoue behandeling \
    geannuleerd geweigerd mislukt verlopen pendiente";
/// Some banks list what is pending below the rest, under such a heading.
pub(super) const PENDING_HEADINGS: &str = "pending vorgemerkte vormerkungen attente venir";
/// Parts of words, for the types of PayPal and Stripe.
const PAYMENTS: &str = "payment charge donation checkout zahlung spende paiement betaling donatie \
    pago pagamento";
const NO_PAYMENTS: &str = "request invoice hold authori conversion refund revers cancel release \
    chargeback dispute deposit withdrawal anforderung rechnung einbehalt autoris rueck storn \
    freigabe einzahlung auszahlung bankgutschrift demande factu rembours annul suspen verzoek \
    terug omrekening vastgehouden";
/// Whole words, for the types of banks.
const NO_BOOKINGS: &str = "memo pending hold request authorization authorisation vormerkung \
    vorgemerkt zahlungsanforderung reservierung reservering";
const GROSS: &str = "gross brutto brut bruto lordo avantcommission";
const ZONES: &str = "timezone zeitzone fuseauhoraire tijdzone";

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Provider {
    PayPal,
    Stripe,
}

pub(super) fn provider(table: &Table) -> Option<Provider> {
    let has = |field| !table.header(field).is_empty();
    let is_stripes = |id: &str| {
        ["ch_", "py_", "pi_", "txn_"]
            .iter()
            .any(|it| id.starts_with(it))
    };
    let has_zone = || table.ignored().iter().any(|header| is_zone(header));
    if has(CAPTURED) || has(REFUNDED) || table.every(&[TRANSACTION]).any(is_stripes) {
        Some(Provider::Stripe)
    } else if has(IMPACT) || is_among(&key(table.header(AMOUNT)), GROSS) || has_zone() {
        Some(Provider::PayPal)
    } else {
        (has(FEE) && has(NET)).then_some(Provider::Stripe)
    }
}

/// A column of time zones is not read, but gives PayPal away.
pub(super) fn is_zone(header: &str) -> bool {
    is_among(&key(header), ZONES)
}

pub(super) fn is_status(cell: &str) -> bool {
    let cell = key(cell);
    is_among(&cell, BOOKED) || is_among(cell.trim_start_matches("umsatz"), UNBOOKED)
}

pub(super) fn unbooked(status: &str) -> String {
    t!("bank-is-not-booked", status = shown(status))
}

pub(super) fn unknown(status: &str) -> String {
    t!("bank-status-unknown", status = shown(status))
}

/// The reason, if the row itself says that no money moved.
pub(super) fn moves_nothing(table: &Table, row: &Record) -> Option<String> {
    let said = [STATUS, BOOKED_ON].map(|field| table.cell(row, field));
    let status = said.into_iter().find(|cell| mentions(cell, UNBOOKED));
    let is_memo = key(table.cell(row, IMPACT)) == "memo";
    status
        .map(unbooked)
        .or_else(|| is_memo.then(|| t!("sheet-memo")))
}

pub(super) fn doubt(
    table: &Table,
    row: &Record,
    amount: i64,
    provider: Option<Provider>,
) -> Option<String> {
    let said = |field| (!table.header(field).is_empty()).then(|| table.cell(row, field));
    let is_set = |cell: &str| {
        let is_zero = has_digit(cell) && !cell.contains(|c| ('1'..='9').contains(&c));
        !is_zero && !is_among(&key(cell), "false no nein falsch")
    };
    if table.cells(row, REFUNDED).any(is_set) {
        return Some(t!("sheet-refunded"));
    }
    if said(CAPTURED).is_some_and(|cell| !is_among(&key(cell), "true yes 1 wahr ja")) {
        return Some(t!("sheet-uncaptured"));
    }
    let status = said(STATUS).filter(|cell| !is_among(&key(cell), BOOKED));
    let fits = |cell: &&str| money::direction(cell).is_some_and(|sign| sign * amount >= 0);
    if let Some(cell) = status.or(said(IMPACT).filter(|cell| !fits(cell))) {
        return Some(unknown(cell));
    }
    let has_part = |kind: &str, list: &str| {
        let kind = folded(kind);
        list.split(' ').any(|part| kind.contains(part))
    };
    let kind = match (provider, said(KIND)) {
        (Some(_), Some(kind)) => {
            Some(kind).filter(|kind| has_part(kind, NO_PAYMENTS) || !has_part(kind, PAYMENTS))
        }
        // PayPal's monthly report calls the type "Description".
        (Some(Provider::PayPal), None) => {
            said(TEXT).filter(|text| !has_digit(text) && has_part(text, NO_PAYMENTS))
        }
        _ => table
            .cells(row, KIND)
            .find(|kind| mentions(kind, NO_BOOKINGS)),
    };
    let kind = kind.filter(|_| amount > 0)?;
    Some(t!("sheet-type-unknown", kind = shown(kind)))
}
