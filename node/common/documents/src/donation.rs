//! Receipts for donations.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{BookLine, BookSettings, MemberId};
use dctrl_ui::format::{date, money};

use crate::invoice::letterhead_lines;
use crate::pdf::Block;
use crate::{Error, Issuer};

/// What a club's wording can have in braces.
pub const PLACEHOLDERS: [&str; 4] = ["name", "amount", "period", "club"];

/// The wording of a club that has not set its own.
#[must_use]
pub fn standard_wording() -> String {
    t!(
        "donations-wording",
        name = "{name}",
        amount = "{amount}",
        period = "{period}",
        club = "{club}"
    )
}

/// The first word in braces that is no placeholder.
#[must_use]
pub fn unknown_placeholder(wording: &str) -> Option<&str> {
    let mut words = wording
        .split('{')
        .skip(1)
        .filter_map(|it| Some(it.split_once('}')?.0));
    words.find(|word| !PLACEHOLDERS.contains(&word.trim()))
}

/// Values that have braces themselves stay as they are.
fn filled(wording: &str, values: [&str; 4]) -> String {
    let mut pieces = wording.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let known = piece.split_once('}').and_then(|(word, rest)| {
            Some([
                values[PLACEHOLDERS.iter().position(|it| *it == word.trim())?],
                rest,
            ])
        });
        text.extend(known.unwrap_or(["{", piece]));
    }
    text.replace('\r', "")
}

/// What one donor has given on one day or in one year.
#[derive(Debug)]
pub struct Receipt<'a> {
    /// The club.
    pub issuer: &'a Issuer,
    /// Its wording.
    pub settings: &'a BookSettings,
    /// Empty if the donor is no member.
    pub member_id: &'a MemberId,
    /// The donor's name.
    pub name: &'a str,
    /// It may be empty.
    pub address: &'a str,
    /// The lines with the donations, the oldest first.
    pub lines: &'a [BookLine],
    /// The date of the receipt.
    pub today: Day,
}

impl Receipt<'_> {
    /// The day of the only donation, or else the year.
    fn period(&self) -> &str {
        match self.lines {
            [only] => &only.booked_on,
            all => all
                .iter()
                .find_map(|it| it.booked_on.split('-').next())
                .unwrap_or_default(),
        }
    }

    /// Such as `donation-2027.pdf`.
    #[must_use]
    pub fn file_name(&self) -> String {
        format!("donation-{}.pdf", self.period())
    }

    /// # Errors
    /// If the PDF cannot be written.
    pub fn pdf(&self) -> Result<Vec<u8>, Error> {
        let (club, own) = (&self.issuer.club, &self.issuer.invoicing);
        let money = |units| money::local(&club.currency, club.decimals, units);
        let gifts = self
            .lines
            .iter()
            .map(|it| (&it.booked_on, it.donated_by(self.member_id)));
        let total = money(gifts.clone().map(|(_, amount)| amount).sum());
        let period = match self.lines {
            [only] => t!("donations-on", day = date::day(&only.booked_on)),
            _ => t!("donations-in", year = self.period()),
        };
        let wording = match self.settings.donation_text.as_str() {
            "" => standard_wording(),
            own => own.to_owned(),
        };
        let title = t!("donations-receipt");
        let blocks = vec![
            Block::Letterhead {
                sender: letterhead_lines(&own.name, &own.address),
                recipient: letterhead_lines(self.name, self.address),
                facts: vec![(t!("bank-date"), date::day(&self.today.to_string()))],
            },
            Block::Title(title.clone()),
            Block::Text(filled(&wording, [self.name, &total, &period, &own.name])),
            Block::Table {
                headings: vec![t!("donations-received-on"), t!("common-amount")],
                labels: 1,
                rows: gifts
                    .map(|(day, amount)| vec![date::day(day), money(amount)])
                    .collect(),
                totals: vec![vec![t!("report-total"), total]],
            },
            Block::Text(t!("donations-signature", club = own.name)),
        ];
        self.issuer.document(title, blocks).render()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_filled_in_once_and_a_mistyped_one_is_named() {
        let text = filled("{ name } gave {amount} {x", ["{club}", "€5", "", "Lab"]);
        assert_eq!(text, "{club} gave €5 {x");
        assert_eq!(unknown_placeholder(&standard_wording()), None);
        assert_eq!(unknown_placeholder("{name} gave {sum}"), Some("sum"));
    }
}
