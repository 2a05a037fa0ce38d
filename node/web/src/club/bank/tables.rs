//! Shows what booking a statement would do, with the fields for the transfers that need a decision.

use dctrl_import::{
    bank::Transfer,
    matching::{Effect, Outcome},
};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::Refusal;
use dctrl_ui::{
    components::form,
    format::date,
    table::{Cell, Table},
};
use maud::{Markup, html};

use super::Matched;
use crate::{
    admin::{Admin, parts},
    common::{error::invalid, posted_form::PostedForm},
    forms,
};

/// These begin the names of a transfer's fields. Its line follows, and for further parts a dot and
/// a count.
const ASSIGN: &str = "assign-";
const AMOUNT: &str = "amount-";
const TOP_UP: &str = "top-up-";
const FEE: &str = "fee-";
/// The assignment of a transfer that is not dues.
const NOT_DUES: &str = "-";
/// The parts of a split, besides the first.
const MORE_PARTS: usize = 3;

/// The posted decisions, as the command line writes them.
pub(super) fn decisions(posted: &PostedForm) -> Result<Vec<(String, String)>, Refusal> {
    let fields = std::collections::BTreeMap::from_iter(
        posted
            .fields()
            .filter(|(_, value)| !value.trim().is_empty()),
    );
    let mut all = Vec::new();
    for (name, value) in &fields {
        let has_member = |key| fields.contains_key(format!("{ASSIGN}{key}").as_str());
        if name
            .strip_prefix(AMOUNT)
            .is_some_and(|key| !has_member(key))
        {
            return Err(invalid(t!("bank-choose-member-for-amount", amount = value)));
        }
        let Some(key) = name.strip_prefix(ASSIGN) else {
            continue;
        };
        let field = |start: &str| fields.get(format!("{start}{key}").as_str()).copied();
        let words = [
            Some(*value),
            field(AMOUNT),
            field(TOP_UP).and(Some("balance")),
            field(FEE).and(Some("fee")),
        ];
        let text = if *value == NOT_DUES {
            String::new()
        } else {
            Vec::from_iter(words.into_iter().flatten()).join(":")
        };
        all.push((key.split('.').next().unwrap_or_default().to_owned(), text));
    }
    Ok(all)
}

fn decision(matched: &Matched, options: &[(String, String)], transfer: &Transfer) -> Markup {
    let (line, is_return) = (transfer.line, transfer.amount < 0);
    let can_split = Change::BankBookings.is_in(matched.protocol_version);
    let top_up = |key: &str| html! { @if matched.has_accounts { (form::switch(&t!("bank-for-their-balance-not"), &format!("{TOP_UP}{key}"), false)) } };
    html! {
        label {
            span class="unseen" { (t!("bank-book-transfer-from-for", name = transfer.name)) }
            (forms::select(&format!("{ASSIGN}{line}"), options, "", false, false))
        }
        (top_up(&line.to_string()))
        @if is_return {
            @if transfer.original.is_none() { (form::amount(&t!("bank-amount-without-fee-if"), &format!("{AMOUNT}{line}"), "")) }
            @if can_split && transfer.is_return { (form::switch(&t!("bank-charge-them-fee"), &format!("{FEE}{line}"), false)) }
        } @else if can_split {
            details {
                summary { (t!("bank-split-it")) }
                (form::amount(&t!("bank-their-part"), &format!("{AMOUNT}{line}"), ""))
                @for key in (1..=MORE_PARTS).map(|count| format!("{line}.{count}")) {
                    label {
                        (t!("bank-further-member"))
                        input name={(ASSIGN) (key)} list="members" placeholder=(t!("form-type-name-then-pick")) autocomplete="off";
                    }
                    (form::amount(&t!("bank-their-part"), &format!("{AMOUNT}{key}"), ""))
                    (top_up(&key))
                }
            }
        }
    }
}

fn options(admin: &Admin, matched: &Matched) -> Vec<(String, String)> {
    let people = &matched.people;
    let first = [
        (String::new(), t!("bank-decide-later")),
        (NOT_DUES.to_owned(), t!("bank-not-dues")),
    ];
    let debits = matched
        .debits
        .iter()
        .filter(|it| !it.is_cancelled)
        .take(3)
        .map(|it| {
            let words = t!(
                "bank-direct-debit-of",
                day = date::day(&it.collect_on),
                total = admin.money(it.total())
            );
            (format!("debit:{}", it.number), words)
        });
    let members = people.all().filter(|one| one.view.membership.is_some());
    let ids = std::collections::BTreeSet::from_iter(members.clone().map(|one| one.id.as_str()));
    let present = people
        .options()
        .into_iter()
        .filter(|(id, _)| ids.contains(id.as_str()));
    // Somebody who has left can still pay, or have a debit returned.
    let former = members.filter(|one| one.status().has_ended()).map(|one| {
        (
            one.id.to_string(),
            format!("{} ({})", one.name, one.status_tag().1),
        )
    });
    first
        .into_iter()
        .chain(debits)
        .chain(present)
        .chain(former)
        .collect()
}

pub(super) fn render(admin: &Admin, matched: &Matched) -> Markup {
    let (people, options) = (&matched.people, options(admin, matched));
    let table = |effect: Effect, is_expense: bool, [why, whose]: [String; 2]| {
        let mut table = Table::new(&[
            t!("bank-from-and-reference"),
            t!("bank-date"),
            parts::right(&t!("common-amount")),
            why,
            whose,
        ]);
        for row in matched
            .review
            .rows
            .iter()
            .filter(|row| row.outcome.effect == effect && row.is_expense == is_expense)
        {
            let transfer = &row.transfer;
            table.row([
                Cell::from("").with_html(html! { (transfer.name) small { (transfer.text) } }),
                Cell::day(&transfer.booked_on.to_string()),
                admin.money_cell(transfer.amount),
                reason(matched, &row.outcome).into(),
                match effect {
                    Effect::Unclear => {
                        Cell::from("").with_html(decision(matched, &options, transfer))
                    }
                    _ => people.cell(&row.outcome.member_id),
                },
            ]);
        }
        table
    };
    let unclear = table(
        Effect::Unclear,
        false,
        [t!("bank-why-it-is-unclear"), t!("bank-book-for")],
    );
    let paying = table(
        Effect::Pay,
        false,
        [t!("bank-what-it-pays"), t!("common-member")],
    );
    let [before, expenses] = [false, true].map(|it| {
        table(
            Effect::Nothing,
            it,
            [t!("common-details"), t!("common-member")],
        )
    });
    let mut passed_over = Table::new(&[t!("import-line"), t!("common-details")]);
    for (line, why) in &matched.statement.passed_over {
        passed_over.row([&line.to_string(), why]);
    }
    let folded = |table: &Table, title: String| {
        html! {
            @if table.count() > 0 { section { details { summary { (title) } div class="table inner" { (table.html()) } } } }
        }
    };
    html! {
        div class="stack" {
            @if unclear.count() > 0 {
                (parts::card(&t!("bank-need-decision", count = unclear.count()), &html! {}, &html! {
                    small { (t!("bank-what-you-skip-is")) } (parts::table_or(&unclear, "")) (form::members(Some(&people.names)))
                }))
            }
            (parts::card(&t!("bank-matched", count = paying.count()), &html! {}, &parts::table_or(&paying, &t!("bank-no-new-transfer-matches"))))
            (folded(&before, t!("bank-booked-before", count = before.count())))
            (folded(&expenses, t!("bank-outgoing-transfers-are-left", count = expenses.count())))
            (folded(&passed_over, t!("bank-rows-that-move-no", count = passed_over.count())))
        }
    }
}

/// What a transfer pays, or why it is unclear, with periods and names in the place of ids.
pub(super) fn reason(
    Matched {
        people, periods, ..
    }: &Matched,
    outcome: &Outcome,
) -> String {
    let words = outcome
        .reason
        .split_inclusive([' ', ',', ';'])
        .map(|piece| {
            let word = piece.trim_end_matches([' ', ',', ';']);
            periods.get(word).map_or_else(
                || piece.to_owned(),
                |period| format!("{period}{}", &piece[word.len()..]),
            )
        });
    let reason = people.names.in_sentence(&words.collect::<String>());
    match people
        .names
        .0
        .get(&outcome.member_id)
        .filter(|_| outcome.effect == Effect::Unclear)
    {
        Some(name) => t!(
            "bank-it-may-be-from",
            why = reason.trim_end_matches('.'),
            name = name
        ),
        None => reason,
    }
}
