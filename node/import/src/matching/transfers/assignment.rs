//! What a person has decided about a transfer.

use std::collections::BTreeMap;

use dctrl_proto::v1::{BookLine, BookPart, BookPurpose, BookSettings, Club, MemberId};
use dctrl_ui::{features::books, parse};

use crate::words::key;

/// What follows `@` for the purposes that are no category.
pub const PURPOSES: [(&str, BookPurpose); 6] = [
    ("donation", BookPurpose::Donation),
    ("transfer", BookPurpose::Transfer),
    ("cash", BookPurpose::Cash),
    ("recorded", BookPurpose::Recorded),
    ("duplicate", BookPurpose::Repeat),
    ("opening", BookPurpose::Opening),
];

/// What a transfer is for. With nothing in it, it is not dues, and stays an open question.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Assignment {
    /// Dues and top-ups: one for each member and purpose.
    pub shares: Vec<Share>,
    /// All else.
    pub others: Vec<Other>,
    /// The number of the direct debit that the bank has credited in one sum.
    pub debit: Option<u32>,
    /// The member gets an invoice for the fee of a returned debit.
    pub charges_fee: bool,
    /// It is another transfer than the one like it that the books have.
    pub is_new: bool,
}

/// One member's part of a transfer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Share {
    /// Whose it is: an id, or a name until the assignment is checked.
    pub member_id: MemberId,
    /// The amount. Defaults to the remainder, or to what fits the member's invoices.
    pub amount: Option<u64>,
    /// It is for their balance, and not for dues.
    pub to_balance: bool,
}

/// A part of a transfer that is neither dues nor a top-up.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Other {
    /// What it is for. Its own amount does not count.
    pub part: BookPart,
    /// Defaults to the remainder.
    pub amount: Option<u64>,
}

/// Reads an amount as people type it, or `#` and the smallest units, as suggestions have it.
fn amount(club: &Club, text: &str) -> Result<u64, String> {
    let units = text.strip_prefix('#').and_then(|units| units.parse().ok());
    units.map_or_else(|| parse::amount(&club.currency, club.decimals, text), Ok)
}

fn purpose(settings: &BookSettings, word: &str) -> Result<BookPart, String> {
    if let Some((_, purpose)) = PURPOSES.into_iter().find(|it| it.0 == word) {
        return Ok(BookPart::of(purpose, 0));
    }
    if let Some(id) = word.strip_prefix("claim/") {
        return Ok(BookPart {
            claim_id: id.to_owned(),
            ..BookPart::of(BookPurpose::Claim, 0)
        });
    }
    let all = || settings.categories.iter();
    let by_name = || all().find(|it| key(&books::category(settings, &it.id)) == key(word));
    let found = all().find(|it| it.id == word).or_else(by_name);
    let found = found.ok_or_else(|| {
        let ids = PURPOSES
            .iter()
            .map(|it| it.0)
            .chain(all().map(|it| &*it.id));
        t!(
            "books-no-such-category",
            ids = Vec::from_iter(ids).join(", ")
        )
    })?;
    let purpose = match found.is_income {
        true => BookPurpose::Income,
        false => BookPurpose::Expense,
    };
    Ok(BookPart {
        category_id: found.id.clone(),
        ..BookPart::of(purpose, 0)
    })
}

impl Other {
    /// How an assignment names its purpose, such as `@rent`.
    #[must_use]
    pub fn code(&self) -> String {
        let it = &self.part;
        match PURPOSES.into_iter().find(|one| one.1 == it.purpose()) {
            Some((word, _)) => format!("@{word}"),
            None if it.claim_id.is_empty() => format!("@{}", it.category_id),
            None => format!("@claim/{}", it.claim_id),
        }
    }
}

impl Assignment {
    /// Reads pairs of a line and `MEMBER[:AMOUNT][:balance][:fee]`, `@PURPOSE[:AMOUNT][:DONOR]`,
    /// `debit:NUMBER`, `@new` or nothing. Several pairs for one line split its transfer.
    ///
    /// # Errors
    /// Names the pair that cannot be read, or that contradicts another.
    pub fn parse(
        club: &Club,
        settings: &BookSettings,
        pairs: &[(String, String)],
    ) -> Result<BTreeMap<usize, Self>, (usize, String)> {
        let (mut all, mut is_whole) = (BTreeMap::<usize, Self>::new(), BTreeMap::new());
        for (line, text) in pairs {
            let unknown = |_| (0, format!("{line}: {}", t!("transfers-there-is-no-such")));
            let line = line.parse().map_err(unknown)?;
            let (it, text) = (all.entry(line).or_default(), text.to_lowercase());
            if text == "@new" {
                it.is_new = true;
                continue;
            }
            it.add(club, settings, &text).map_err(|why| (line, why))?;
            let whole = text.is_empty() || it.debit.is_some() || text == "@duplicate";
            if is_whole.insert(line, whole).is_some_and(|was| was || whole) {
                return Err((line, t!("transfers-this-line-has-another")));
            }
        }
        all.values_mut().for_each(Self::name_donor);
        Ok(all)
    }

    /// What a member gives on top of their dues is their donation.
    fn name_donor(&mut self) {
        let is_nameless = |it: &&mut Other| {
            it.part.purpose() == BookPurpose::Donation && it.part.member_id.is_empty()
        };
        if let [only] = &self.shares[..] {
            for it in self.others.iter_mut().filter(is_nameless) {
                it.part.member_id.clone_from(&only.member_id);
            }
        }
    }

    fn add(&mut self, club: &Club, settings: &BookSettings, text: &str) -> Result<(), String> {
        let mut words = text.split(':').map(str::trim);
        let first = words.next().unwrap_or_default();
        let debit = text.strip_prefix("debit:");
        if let Some(number) = debit.and_then(|it| it.trim().parse().ok()) {
            self.debit = Some(number);
        } else if let Some(word) = first.strip_prefix('@') {
            let mut other = Other {
                part: purpose(settings, word)?,
                amount: None,
            };
            for word in words {
                match amount(club, word) {
                    Err(_) if other.part.purpose() == BookPurpose::Donation => {
                        other.part.member_id = word.into();
                    }
                    amount => other.amount = Some(amount?),
                }
            }
            self.others.push(other);
        } else if !text.is_empty() {
            let mut share = Share {
                member_id: first.into(),
                ..Share::default()
            };
            for word in words {
                match word {
                    "balance" => share.to_balance = true,
                    "fee" => self.charges_fee = true,
                    word => share.amount = Some(amount(club, word)?),
                }
            }
            self.shares.push(share);
        }
        Ok(())
    }

    /// What a line is assigned to. It names amounts only if the line is split.
    #[must_use]
    pub fn of(line: &BookLine) -> Self {
        let dues = Vec::from_iter(line.booking.iter().flat_map(|it| &it.parts));
        let part = |amount: u64| Some(amount).filter(|it| *it != line.amount.unsigned_abs());
        Self {
            shares: Vec::from_iter(dues.into_iter().map(|it| Share {
                member_id: it.member_id.clone(),
                amount: part(it.amount),
                to_balance: it.to_balance,
            })),
            others: Vec::from_iter(line.parts.iter().map(|it| Other {
                amount: part(it.amount.unsigned_abs()),
                part: BookPart {
                    amount: 0,
                    ..it.clone()
                },
            })),
            charges_fee: line.booking.iter().any(|it| it.charge_fee),
            ..Self::default()
        }
    }

    /// The whole transfer is for this.
    pub(super) fn to(part: BookPart) -> Self {
        Self {
            others: vec![Other { part, amount: None }],
            ..Self::default()
        }
    }

    /// Whether it says nothing about what the transfer is for.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.shares.is_empty() && self.others.is_empty() && self.debit.is_none()
    }

    /// The texts that [`Self::parse`] reads as this. None has a space in it.
    #[must_use]
    pub fn codes(&self) -> Vec<String> {
        let units = |amount: Option<u64>| amount.map(|it| format!("#{it}")).unwrap_or_default();
        let code = |words: [&str; 3]| crate::words::joined(words, ":");
        let shares = self.shares.iter().map(|it| {
            let balance = if it.to_balance { "balance" } else { "" };
            code([&it.member_id, &units(it.amount), balance])
        });
        let others = (self.others.iter())
            .map(|it| code([&it.code(), &units(it.amount), &it.part.member_id]));
        let debit = self.debit.map(|number| format!("debit:{number}"));
        shares.chain(others).chain(debit).collect()
    }
}
