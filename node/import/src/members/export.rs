//! Writes a member list that can be imported again without changing anything.

use std::collections::BTreeMap;

use dctrl_proto::{
    calendar::Day,
    v1::{DuesInvoice, MemberField, MemberFieldKind, MembershipView, Sats},
};
use dctrl_ui::csv::{Dialect, Field};
use dctrl_ui::format::money;

const HEADINGS: &str = "member_id number name mail phone address born_on iban notes plan \
    reduction_percent payer groups joined_on left_on standing reference open_sats mandate_id \
    mandate_signed_on account_holder open_amount guardian_name guardian_mail guardian_phone";
/// These details came later, and follow the others so that those keep their places.
const MANDATE_FIELDS: usize = 3;
const GUARDIAN_FIELDS: usize = 3;

/// Writes the members as CSV for a spreadsheet.
#[must_use]
pub fn export<'v>(
    all: impl IntoIterator<Item = &'v MembershipView>,
    own: &[MemberField],
    separator: u8,
) -> String {
    let headings: Vec<&str> = HEADINGS
        .split(' ')
        .chain(own.iter().map(|it| &*it.label))
        .collect();
    Dialect {
        spreadsheet: true,
        separator,
    }
    .table(
        &headings,
        all.into_iter()
            .filter(|view| !view.is_blank())
            .map(|view| row(view, own)),
    )
}

fn row(view: &MembershipView, own: &[MemberField]) -> Vec<Field> {
    let (one, details) = (
        view.membership.clone().unwrap_or_default(),
        view.details.clone().unwrap_or_default(),
    );
    let (terms, day) = (one.terms.clone().unwrap_or_default(), |text| {
        Field::Day(Day::parse(text))
    });
    let mut cells = vec![Field::text(&one.member_id)];
    cells.extend(
        details
            .fields()
            .map(|(name, text)| match (name, text.parse::<u32>()) {
                ("born_on" | "mandate_signed_on", _) => day(text),
                ("number", Ok(number)) if number.to_string() == text => Field::number(number),
                _ => Field::text(text),
            }),
    );
    let guardian = cells.split_off(cells.len() - GUARDIAN_FIELDS);
    let mandate = cells.split_off(cells.len() - MANDATE_FIELDS);
    cells.extend([
        Field::text(terms.plan_id),
        Field::number(terms.reduction_percent),
        Field::text(terms.payer_id),
        Field::text(terms.groups.join(", ")),
        day(&one.joined_on),
        day(&one.last_on),
        Field::text(one.standing().word()),
        Field::text(one.reference()),
        Field::number(view.open.iter().map(DuesInvoice::open_sats).sum::<Sats>().0),
    ]);
    cells.extend(mandate);
    cells.push(owed(&view.open));
    cells.extend(guardian);
    cells.extend(own.iter().map(|it| match it.kind() {
        MemberFieldKind::Date => day(details.value(&it.id)),
        _ => Field::text(details.value(&it.id)),
    }));
    cells
}

/// What is open in the club's currency. Debts in several currencies are listed, not added up.
fn owed(invoices: &[DuesInvoice]) -> Field {
    let mut sums = BTreeMap::<_, i64>::new();
    for invoice in invoices {
        let sum = sums
            .entry((&invoice.currency, invoice.decimals))
            .or_default();
        *sum = sum.saturating_add_unsigned(invoice.open_amount());
    }
    match Vec::from_iter(sums)[..] {
        [] => Field::number(0),
        [((_, decimals), sum)] => Field::Decimal(sum, decimals),
        ref several => {
            let sums = several
                .iter()
                .map(|&((currency, decimals), sum)| money::local(currency, decimals, sum));
            Field::text(Vec::from_iter(sums).join(" + "))
        }
    }
}
