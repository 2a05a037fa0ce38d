//! Whether a statement shows all payments up to its last day. Locks wait for that, so a wrong yes
//! locks out members who have paid.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::Club;
use dctrl_ui::format::date;

use crate::bank::Statement;
use crate::words::code;

/// Whether the club's bank account is this one, which is an IBAN or the numbers of bank and account.
pub(super) fn is_own(club: &Club, account: &str) -> bool {
    is_number_of(&club.bank_account, account)
}

/// The same for any account, as somebody has typed it.
pub(super) fn is_number_of(typed: &str, account: &str) -> bool {
    if typed.is_empty() || account.is_empty() {
        return false;
    }
    let club = Club {
        bank_account: typed.to_owned(),
        ..Club::default()
    };
    let own = club
        .iban()
        .unwrap_or_else(|| code(typed).replace(['-', '.'], ""));
    let (bank, number) = account.rsplit_once('/').unwrap_or(("", account));
    // A French or Belgian IBAN has two check digits behind the number.
    let ends = [
        &own[..],
        own.get(..own.len().saturating_sub(2))
            .filter(|_| !own.starts_with("DE"))
            .unwrap_or_default(),
    ];
    let has_number = ends.iter().any(|it| it.ends_with(number))
        || (club.iban().is_none() && own.contains(number));
    has_number && own.contains(bank)
}

/// Banks make no statement for a weekend.
fn next_weekday(day: Day) -> Day {
    match day.0.weekday().to_monday_zero_offset() {
        friday_or_later @ 4.. => day.plus(7 - friday_or_later),
        _ => day.plus(1),
    }
}

/// It is yesterday at the latest, because the bank may still book transfers today. A statement that
/// `follows` opens with the balance that the last one closed with, so it leaves no gap.
pub(super) fn last_day(
    club: &Club,
    statement: &Statement,
    today: Day,
    follows: bool,
) -> Result<Day, String> {
    if let Some(why) = &statement.incomplete {
        return Err(why.clone());
    }
    if !statement.faults.is_empty() {
        return Err(t!("transfers-some-rows-cannot-be"));
    }
    if let Some((booked, since)) = Day::parse(&club.statement_until).zip(statement.since)
        && next_weekday(booked) < Day(since)
        && !follows
    {
        let [from, to] =
            [booked.plus(1), Day(since).plus(-1)].map(|day| date::day(&day.to_string()));
        return Err(t!(
            "transfers-no-statement-has-covered",
            from = from,
            to = to
        ));
    }
    let last = statement
        .until
        .ok_or_else(|| t!("transfers-file-does-not-say"))?;
    Ok(Day(last).min(today.plus(-1)))
}
