//! Makes sure that the fob numbers of a member list are the ones that the site's readers read.

use std::collections::BTreeSet;

use dctrl_auth::Identity;
use dctrl_import::{
    matching::fobs::{self, Fobs},
    members::{self, Row},
};
use dctrl_proto::v1::Refusal;
use dctrl_ui::{
    components::form,
    parse::{Conversion, Digits, FobFormat, Part},
};
use maud::{Markup, html};

use super::{doors, fob_key, upload};
use crate::{
    admin::{Admin, parts},
    common::{error::invalid, query::QueryParams},
    forms,
};

/// The parameter with the line of the row whose fob was held to a reader.
const KNOWN: &str = "fob_known";
/// The parameters with a format that was chosen by hand.
const DIGITS: &str = "fob_digits";
const BITS: &str = "fob_bits";
const ORDER: &str = "fob_order";

/// The format that a form has chosen by hand. Plain digits are read as `plain`.
pub(super) fn chosen<'a>(field: impl Fn(&str) -> &'a str, plain: Digits) -> FobFormat {
    let digits = match field(DIGITS) {
        "hex" => Digits::Hex,
        "facility" => Digits::FacilityAndCard,
        _ => plain,
    };
    let conversion = Conversion {
        part: field(BITS).parse().unwrap_or_default(),
        is_reversed: field(ORDER) == "reversed",
    };
    FobFormat { digits, conversion }
}

fn digits_name(digits: Digits) -> String {
    match digits {
        Digits::Hex => t!("import-fobs-hexadecimal"),
        Digits::FacilityAndCard => t!("import-fobs-facility-and-card"),
        Digits::Listed | Digits::Printed => t!("import-fobs-as-written"),
    }
}

fn part_name(part: Part) -> String {
    match part {
        Part::All => t!("import-fobs-all-bits"),
        Part::First(bits) => t!("import-fobs-first-bits", bits = bits),
        Part::Last(bits) => t!("import-fobs-last-bits", bits = bits),
    }
}

fn order_name(is_reversed: bool) -> String {
    if is_reversed {
        t!("import-fobs-reversed")
    } else {
        t!("import-fobs-same-order")
    }
}

/// The fields with which a format is chosen by hand.
pub(super) fn fields(params: &QueryParams) -> Markup {
    let digits = [
        ("", Digits::Listed),
        ("hex", Digits::Hex),
        ("facility", Digits::FacilityAndCard),
    ];
    let digits = digits.map(|(value, digits)| (value.to_owned(), digits_name(digits)));
    let bits = Part::USUAL.map(|part| (part.to_string(), part_name(part)));
    let orders =
        [("", false), ("reversed", true)].map(|(value, is)| (value.to_owned(), order_name(is)));
    let select =
        |name, options: &[_]| forms::select(name, options, params.text(name), false, false);
    html! {
        label { (t!("import-fobs-digits")) (select(DIGITS, &digits)) }
        label { (t!("import-fobs-readers-see")) (select(BITS, &bits)) }
        label { (t!("import-fobs-byte-order")) (select(ORDER, &orders)) }
    }
}

/// Reads the list's fobs in the format that the parameters find or choose. `notes` say which.
pub(super) async fn read(
    admin: &Admin,
    params: &QueryParams,
    key: &Identity,
    rows: &mut [Row],
    notes: &mut Vec<String>,
) -> Result<Fobs, Refusal> {
    let mut format = chosen(|name| params.text(name), Digits::Listed);
    if let Some(known) = rows
        .iter()
        .find(|row| params.text(KNOWN).parse() == Ok(row.line))
    {
        let log = doors::log(admin, &admin.site_machines().await?).await?;
        let seen = BTreeSet::from_iter(log.into_iter().map(|(_, entry)| entry.fob_id));
        let found = fobs::find_format(rows, &known.fob, |number| {
            seen.contains(&key.fob(number).id())
        });
        let found = found.ok_or_else(|| invalid(t!("import-fobs-not-seen", name = known.name)))?;
        format = found.format;
        notes.push(t!(
            "import-fobs-found",
            name = known.name,
            digits = digits_name(format.digits),
            part = part_name(format.conversion.part),
            order = order_name(format.conversion.is_reversed)
        ));
        notes.extend(
            found
                .doubt
                .map(|row| t!("import-fobs-doubt", name = row.name)),
        );
    }
    let site_id = &admin.require_club()?.site_id;
    let tap = |number| key.fob(format.conversion.apply(number));
    let mut read = |digits| Fobs::read(rows, site_id, tap, digits, admin.today());
    Ok(read(format.digits)
        .or_else(|_| read(Digits::Hex))
        .unwrap_or_default())
}

/// Carries the fobs' format through another form of the page.
pub(super) fn kept(params: &QueryParams) -> Markup {
    hidden(params, true)
}

fn hidden(params: &QueryParams, of_fobs: bool) -> Markup {
    let is_kept = |name: &str| [KNOWN, DIGITS, BITS, ORDER].contains(&name) == of_fobs;
    html! { @for (name, value) in params.pairs().filter(|(name, _)| is_kept(name)) { (form::hidden(name, value)) } }
}

/// The guided step, for a list that has fobs.
pub(super) async fn card(admin: &Admin, file: &[u8]) -> Markup {
    let params = &admin.params;
    let list = members::read(file, &upload::options(admin, params, &members::fields()));
    let rows = list.map(|list| list.rows).unwrap_or_default();
    let with_fob = rows
        .iter()
        .filter(|row| fobs::numbers(&row.fob).next().is_some());
    let owners = Vec::from_iter(with_fob.map(|row| (row.line.to_string(), row.name.clone())));
    if owners.is_empty() || fob_key::find(admin).await.is_none() {
        return html! {};
    }
    let content = html! {
        p { (t!("import-fobs-explained")) }
        form method="get" action=(admin.path) {
            (hidden(params, false))
            label { (t!("import-fobs-whose")) (forms::select(KNOWN, &owners, params.text(KNOWN), true, true)) }
            div class="acts" { button class="act second" { (t!("import-fobs-find")) } }
        }
        details open[!params.text(BITS).is_empty()] {
            summary { (t!("import-fobs-by-hand")) }
            form method="get" action=(admin.path) {
                (hidden(params, false))
                (fields(params))
                div class="acts" { button class="act second" { (t!("import-fobs-use")) } }
            }
        }
    };
    parts::card(&t!("import-fobs-title"), &html! {}, &content)
}
