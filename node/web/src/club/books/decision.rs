//! The fields in which somebody says what a transfer is for.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_import::matching::{
    Effect,
    transfers::{Books, Matcher, Row},
};
use dctrl_proto::{
    books::CASH,
    v1::{BookLine, ExpenseState},
};
use dctrl_ui::{components::form, features::books, features::dues, format::date};
use maud::{Markup, html};

use crate::{
    admin::{Admin, people::People},
    club::upload,
    common::posted_form::PostedForm,
};

/// These begin the names of a transfer's fields. Its number follows, and for further parts a dot
/// and a count.
const PURPOSE: &str = "purpose-";
const MEMBER: &str = "assign-";
const AMOUNT: &str = "amount-";
const FEE: &str = "fee-";
/// Has the codes of a suggestion that was accepted.
pub(super) const TAKE: &str = "take-";
/// Says that a transfer only looks like one that the books have.
const NEW: &str = "new-";

/// The purposes that are no code of an assignment.
const DUES: &str = "dues";
const TOP_UP: &str = "balance";
const OPEN: &str = "-";

/// The parts of a split, besides the first.
const MORE_PARTS: usize = 2;

type Options = Vec<(String, String)>;

/// The code for one part of a transfer.
fn code(purpose: &str, member: &str, amount: &str, charges_fee: bool) -> Result<String, String> {
    let member = &*member.replace(':', " ");
    let words = match purpose {
        _ if [purpose, member].contains(&OPEN) => vec![],
        "" if member.is_empty() => return Err(t!("books-say-what-amount-is-for", amount = amount)),
        DUES | TOP_UP if member.is_empty() => return Err(t!("books-name-the-member")),
        "" | DUES => vec![member, amount, if charges_fee { "fee" } else { "" }],
        TOP_UP => vec![member, amount, TOP_UP],
        "@donation" => vec![purpose, amount, member],
        _ if purpose.starts_with("debit:") => vec![purpose],
        _ => vec![purpose, amount],
    };
    Ok(Vec::from_iter(words.into_iter().filter(|word| !word.is_empty())).join(":"))
}

/// The posted decisions, as the command line writes them. What was typed counts before a suggestion.
pub(in crate::club) fn posted(posted: &PostedForm) -> Result<Options, (usize, String)> {
    let fields = posted.fields().map(|(name, value)| (name, value.trim()));
    let fields = BTreeMap::from_iter(fields.filter(|(_, value)| !value.is_empty()));
    let keys = |start: &'static str| {
        fields
            .keys()
            .filter_map(move |name| name.strip_prefix(start))
    };
    let field = |start: &str, key: &str| {
        fields
            .get(&*format!("{start}{key}"))
            .copied()
            .unwrap_or_default()
    };
    let mut all = Vec::new();
    for key in BTreeSet::from_iter([PURPOSE, MEMBER, AMOUNT].into_iter().flat_map(keys)) {
        let [purpose, member, amount, fee] =
            [PURPOSE, MEMBER, AMOUNT, FEE].map(|start| field(start, key));
        let number = key.split('.').next().unwrap_or_default();
        let code = code(purpose, member, amount, !fee.is_empty());
        all.push((
            number.to_owned(),
            code.map_err(|why| (number.parse().unwrap_or(0), why))?,
        ));
    }
    let typed = BTreeSet::from_iter(all.iter().map(|(number, _)| number.clone()));
    for number in keys(TAKE).filter(|number| !typed.contains(*number)) {
        let fee = if field(FEE, number).is_empty() {
            ""
        } else {
            ":fee"
        };
        let code = |code: &str| format!("{code}{}", if code.starts_with('@') { "" } else { fee });
        all.extend(
            field(TAKE, number)
                .split(' ')
                .map(|it| (number.to_owned(), code(it))),
        );
    }
    all.extend(keys(NEW).map(|number| (number.to_owned(), "@new".to_owned())));
    Ok(all)
}

/// What the fields of one page offer.
pub(in crate::club) struct Fields<'a> {
    pub(in crate::club) matcher: &'a Matcher<'a>,
    pub(in crate::club) books: &'a Books,
    pub(in crate::club) people: &'a People,
}

impl Fields<'_> {
    /// The names that the fields for members suggest. A page needs them once.
    pub(in crate::club) fn members(&self) -> Markup {
        // Somebody who has left can still pay, or have a debit returned.
        let former = self.people.all().filter(|one| one.status().has_ended());
        html! {
            datalist id="payers" {
                @for (_, name) in self.people.options() { option value=(name) {} }
                @for one in former { option value=(self.people.names.with_id(&one.id)) {} }
            }
        }
    }

    /// Like [`Self::members`], for a page that the browser can ask for again if the list is long.
    pub(in crate::club) fn members_on_demand(&self, admin: &Admin) -> Markup {
        match admin.lists_everybody(self.people) {
            true => self.members(),
            false => html! { datalist id="payers" data-later {} },
        }
    }

    fn of_members(&self, is_incoming: bool, is_cash: bool) -> Options {
        let (club, option) = (self.matcher.club, |code: &str, words| {
            (code.to_owned(), words)
        });
        let mut all = vec![option(
            DUES,
            if is_incoming {
                t!("menu-dues")
            } else {
                t!("books-dues-back")
            },
        )];
        if self.matcher.has_accounts {
            all.push(option(
                TOP_UP,
                if is_incoming {
                    t!("books-top-up")
                } else {
                    t!("books-balance-paid-out")
                },
            ));
        }
        all.push(option("@donation", t!("books-donation")));
        let debits = self
            .matcher
            .debits
            .iter()
            .filter(|it| is_incoming && !is_cash && !it.is_cancelled);
        all.extend(debits.take(3).map(|it| {
            let (day, total) = (date::day(&it.collect_on), dues::amount(club, it.total()));
            (
                format!("debit:{}", it.number),
                t!("bank-direct-debit-of", day = day, total = total),
            )
        }));
        let claims = self
            .books
            .claims
            .iter()
            .filter(|it| !is_incoming && it.state() == ExpenseState::Approved);
        all.extend(claims.take(20).map(|it| {
            let (name, amount) = (
                self.people.names.of(&it.member_id),
                dues::amount(club, it.amount),
            );
            (
                format!("@claim/{}", it.id),
                t!("claims-of", name = name, amount = amount),
            )
        }));
        all
    }

    fn categories(&self, is_income: bool) -> (String, Options) {
        let settings = &self.books.settings;
        let all = settings
            .categories
            .iter()
            .filter(|it| it.is_income == is_income && !it.is_hidden);
        let options = all.map(|it| (format!("@{}", it.id), books::category(settings, &it.id)));
        let title = if is_income {
            t!("overview-income")
        } else {
            t!("annual-expenses")
        };
        (title, options.collect())
    }

    /// What a line can be for, in groups. The likely ones come first.
    fn groups(&self, line: &BookLine) -> Vec<(String, Options)> {
        let (is_incoming, is_cash) = (line.amount >= 0, line.account_id == CASH);
        let mut all = vec![(t!("menu-members"), self.of_members(is_incoming, is_cash))];
        all.extend([is_incoming, !is_incoming].map(|is_income| self.categories(is_income)));
        let mut others = vec![
            ("@transfer", t!("books-transfer")),
            ("@cash", t!("books-cash-transfer")),
            ("@recorded", t!("books-recorded")),
            ("@duplicate", t!("books-duplicate")),
        ];
        if is_cash {
            others = vec![("@opening", t!("account-opening-balance"))];
        }
        others.extend((!line.is_open()).then(|| (OPEN, t!("books-open-question"))));
        let others = others
            .into_iter()
            .map(|(code, words)| (code.to_owned(), words));
        all.push((t!("books-other"), others.collect()));
        all
    }

    /// The purpose and the member of one part. `first` is what the list says if nothing is chosen.
    fn part(&self, key: &str, line: &BookLine, first: &str) -> Markup {
        html! {
            label {
                (t!("books-book-as"))
                select name={(PURPOSE) (key)} {
                    option value="" { (first) }
                    @for (title, options) in self.groups(line) {
                        optgroup label=(title) { @for (code, words) in options { option value=(code) { (words) } } }
                    }
                }
            }
            label {
                (t!("books-member-if-any"))
                input name={(MEMBER) (key)} list="payers" placeholder=(t!("form-type-name-then-pick")) autocomplete="off";
            }
        }
    }

    /// The fields for the whole amount of the transfer with this number.
    pub(in crate::club) fn whole(&self, number: usize, line: &BookLine, first: &str) -> Markup {
        self.part(&number.to_string(), line, first)
    }

    /// The fields that divide it, or that say what became of a returned debit's fee.
    pub(in crate::club) fn division(&self, number: usize, line: &BookLine) -> Markup {
        let amount = |label: String, key: &str| form::amount(&label, &format!("{AMOUNT}{key}"), "");
        html! {
            @if line.is_return && line.amount < 0 {
                @if line.original_amount == 0 { (amount(t!("bank-amount-without-fee-if"), &number.to_string())) }
                (form::switch(&t!("bank-charge-them-fee"), &format!("{FEE}{number}"), false))
            } @else {
                details {
                    summary { (t!("bank-split-it")) }
                    (amount(t!("books-first-part"), &number.to_string()))
                    @for count in 1..=MORE_PARTS {
                        @let key = format!("{number}.{count}");
                        fieldset {
                            legend { (t!("books-part", number = count + 1)) }
                            (self.part(&key, line, &t!("common-none")))
                            (amount(t!("books-part-amount"), &key))
                        }
                    }
                }
            }
        }
    }

    /// A switch that accepts a row's suggestion.
    pub(in crate::club) fn suggestion(&self, row: &Row) -> Markup {
        html! {
            @if let Some(it) = &row.suggestion {
                label class="tick" {
                    input type="checkbox" name={(TAKE) (row.outcome.line)} value=(it.codes.join(" "));
                    b { (it.words) }
                }
            }
        }
    }

    /// A switch for a row that is taken for one which the books have.
    pub(in crate::club) fn another(row: &Row) -> Markup {
        form::switch(
            &t!("books-is-another"),
            &format!("{NEW}{}", row.outcome.line),
            false,
        )
    }

    /// What a transfer pays, or why it is unclear, with periods in the place of invoices' ids.
    pub(in crate::club) fn reason(&self, row: &Row) -> String {
        let (outcome, people) = (&row.outcome, self.people);
        let period = |id: &str| {
            let owner = people.get(&dctrl_proto::v1::DuesInvoice::member_in(id))?;
            owner
                .view
                .open
                .iter()
                .find(|it| it.id == id)
                .map(dues::period)
        };
        let words = outcome
            .reason
            .split_inclusive([' ', ',', ';'])
            .map(|piece| {
                let word = piece.trim_end_matches([' ', ',', ';']);
                period(word).unwrap_or_else(|| word.to_owned()) + &piece[word.len()..]
            });
        let reason = upload::for_pages(&words.collect::<String>());
        let is_unsaid = outcome.effect == Effect::Unclear && row.suggestion.is_none();
        match people.names.0.get(&outcome.member_id).filter(|_| is_unsaid) {
            Some(name) => t!(
                "bank-it-may-be-from",
                why = reason.trim_end_matches('.'),
                name = name
            ),
            None => reason,
        }
    }
}
