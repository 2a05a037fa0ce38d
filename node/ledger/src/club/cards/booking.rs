//! `card.book`: one transaction of the account becomes a line of the books, and is assigned if it can be.

use dctrl_proto::action::Payload;
use dctrl_proto::books::STRIPE;
use dctrl_proto::card::LINE_PREFIX;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    BankBooking, BankPart, BookLine, BookPart, BookPurpose, CardAccount, CardBook, CardPurpose,
    CardSale, Club, MemberId, Refusal, SiteId, Vend,
};

use super::{for_node, query, require_account};
use crate::StateRead;
use crate::club::bank::bookings;
use crate::club::dues::{self, money};
use crate::club::member_records::merge::survivor;
use crate::club::treasury::{self, lines};
use crate::core::caller::{Caller, Principal};
use crate::core::personal::ActionTexts;
use crate::core::refuse::{ensure, exists, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, recovery, tables};
use crate::identity::{club_records, machine_records, nodes, sites};
use crate::jobs::email;
use crate::money::{card_accounts, vend_records};
use crate::vending::vends::card;

/// One of the categories that every club starts with.
const FEES_CATEGORY: &str = "bank-fees";

impl Action for CardBook {
    type Plan = Box<(Club, CardAccount, BookLine)>;

    fn check(&self) -> Result<(), Refusal> {
        let line = self.line.clone().unwrap_or_default();
        ids::id("site_id", &self.site_id)?;
        ids::reference("account_id", &self.account_id)?;
        ids::id_or_none("member_id", &self.member_id)?;
        ids::text("invoice_id", &self.invoice_id)?;
        ids::id_or_none("vend_id", &self.vend_id)?;
        if self.purpose() == CardPurpose::Sale {
            ids::reference("payment_id", &self.payment_id)?;
        }
        lines::check_contents(&line)?;
        ensure(!line.references.is_empty(), || {
            invalid("line.references", reason!("books.line/transaction"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, site_id) = (view.state, &self.site_id);
        let (club, account) = for_node(state, caller, site_id)?;
        require_account(&account, &self.account_id)?;
        let said = self.line.clone().unwrap_or_default();
        ensure(!query::has_card_line(state, site_id, &said), || {
            exists(reason!("card.booked"))
        })?;
        let line = BookLine {
            id: format!("{LINE_PREFIX}{}", hex::encode(&caller.action_id[..8])),
            account_id: STRIPE.to_owned(),
            booked_on: (club.clocks().day(self.time_ms.min(view.time_ms))).to_string(),
            amount: said.amount,
            fee: said.fee,
            party: said.party,
            text: said.text,
            foreign_amount: said.foreign_amount,
            is_return: said.amount < 0 && is_reversal(self.purpose()),
            references: said.references,
            ..BookLine::default()
        };
        ids::require_free(
            lines::find(state, site_id, &line.booked_on, &line.id).is_err()
                && dues::recorded_transfer(state, site_id, &line.id).is_none(),
        )?;
        Ok(Box::new((club, account, line)))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (club, mut account, mut line) = *plan;
        if line.amount != 0 {
            assign(scope, &club, &self, &mut line, caller);
        } else if line.foreign_amount.is_empty() {
            // It only has a fee, which needs no decision.
            line.parts.push(fee(0));
        }
        if self.purpose() == CardPurpose::Dispute && line.amount < 0 {
            card_accounts::remove_card(scope, &club.site_id, &self.member_id);
            if club_records::site_of(scope, &self.member_id) == club.site_id {
                dues::review(scope, &self.member_id);
            }
            if scope.has(Change::TroubleIsReported) {
                email::officers::card_disputed(scope, &club.site_id);
            }
        }
        if let Some(booking) = &mut line.booking {
            bookings::book(scope, &club, booking, &MemberId::NONE);
            bookings::save(scope, &club.site_id, booking);
        }
        lines::replace(scope, &club, [&BookLine::default(), &line], &MemberId::NONE);
        treasury::settings::list_account(scope, &club.site_id, STRIPE);
        let time_ms = self.time_ms.min(scope.time_ms());
        if time_ms > account.booked_until_ms {
            account.booked_until_ms = time_ms;
            card_accounts::save(scope, account);
        }
        line.id
    }

    fn readers(self, _: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        Some(ActionTexts::new(treasury::text_use(&self.site_id, None)))
    }
}

fn is_reversal(purpose: CardPurpose) -> bool {
    matches!(purpose, CardPurpose::Refund | CardPurpose::Dispute)
}

fn fee(amount: i64) -> BookPart {
    BookPart {
        category_id: FEES_CATEGORY.to_owned(),
        ..BookPart::of(BookPurpose::Expense, amount)
    }
}

/// Gives a line its parts or its booking, or leaves it an open question.
fn assign(scope: &mut Scope<'_>, club: &Club, it: &CardBook, line: &mut BookLine, caller: &Caller) {
    let (site_id, amount) = (&club.site_id, line.amount);
    let member_id = survivor(&scope.view(), site_id, &it.member_id);
    match it.purpose() {
        CardPurpose::Payout => line.parts.push(BookPart::of(BookPurpose::Transfer, amount)),
        CardPurpose::Fee => line.parts.push(fee(amount)),
        CardPurpose::Refund | CardPurpose::Dispute => reverse(scope, club, line),
        _ if amount < 0 => {}
        purpose @ (CardPurpose::Dues | CardPurpose::TopUp) => {
            let is_theirs = it
                .invoice_id
                .split_once('.')
                .is_some_and(|id| member_id == *id.0);
            let part = BankPart {
                invoice_id: if is_theirs {
                    it.invoice_id.clone()
                } else {
                    String::new()
                },
                member_id,
                amount: 0,
                to_balance: purpose == CardPurpose::TopUp,
            };
            line.booking = booking(&scope.view(), club, line, part);
        }
        CardPurpose::Donation => {
            let is_member = club_records::site_of(scope, &member_id) == *site_id;
            line.parts.push(BookPart {
                member_id: if is_member { member_id } else { MemberId::NONE },
                ..BookPart::of(BookPurpose::Donation, amount)
            });
        }
        CardPurpose::Sale if sell(scope, club, it, amount.unsigned_abs(), caller) => {
            line.parts.push(BookPart::of(BookPurpose::Sale, amount));
        }
        CardPurpose::Sale | CardPurpose::Unspecified => {}
    }
}

/// The booking of a whole line for one member, unless the ledger would refuse that.
fn booking(view: &View<'_>, club: &Club, line: &BookLine, part: BankPart) -> Option<BankBooking> {
    let part = BankPart {
        amount: line.amount.unsigned_abs(),
        ..part
    };
    let returned = line.amount < 0;
    bookings::require_part(view, club, &part, returned).ok()?;
    Some(BankBooking {
        id: line.id.clone(),
        booked_on: line.booked_on.clone(),
        returned,
        parts: vec![part],
        is_of_line: true,
        ..BankBooking::default()
    })
}

/// Delivers what a guest has paid for, or has them refunded. Returns `false` if the ledger cannot know
/// whether they have got it, because blocks about the vend may have been lost.
fn sell(scope: &mut Scope<'_>, club: &Club, it: &CardBook, amount: u64, caller: &Caller) -> bool {
    let recovered_ms: u64 = tables::read(scope, recovery::LAST).unwrap_or(0);
    let vend = vend_records::find(scope, &it.vend_id).ok().filter(|vend| {
        vend.member_id.is_empty()
            && vend
                .history
                .first()
                .is_some_and(|step| step.time_ms > recovered_ms)
    });
    let is_at_club = |vend: &Vend| {
        machine_records::find(scope, &vend.machine_id)
            .is_ok_and(|machine| sites::is_within(scope, &machine.site, &club.site_id))
    };
    let is_new = card::find(scope, &club.site_id, &it.payment_id).is_none();
    let Some(mut vend) = vend.filter(|vend| is_new && is_at_club(vend)) else {
        return false;
    };
    let sale = CardSale {
        site_id: club.site_id.clone(),
        account_id: it.account_id.clone(),
        payment_id: it.payment_id.clone(),
        vend_id: vend.id.clone(),
        amount,
        ..CardSale::default()
    };
    let node = nodes::name(scope, caller);
    let machine = machine_records::find(scope, &vend.machine_id).ok();
    let seller = machine.and_then(|it| card::seller(&scope.view(), &node, &it));
    let is_own = vend.quoted_by == caller.principal.encode();
    // A guest whose payment is booked later may have left the machine, and is refunded.
    let wait_ms = match scope.has(Change::NothingMovesLate) {
        true => CardBook::ACTION.wait_ms,
        false => 5 * 60 * 1000,
    };
    let until_ms = it.time_ms.min(scope.time_ms()) + wait_ms;
    let is_present = is_own && scope.time_ms() < until_ms;
    if vend.can_take_card() && is_present && seller.is_some_and(|it| it.site_id == club.site_id) {
        vend.waits_until_ms = until_ms;
        card::pay(scope, vend, &sale, &club.currency);
    } else {
        card::turn_down(scope, vend, &sale);
    }
    true
}

/// The line that a refund or a dispute undoes. Money that comes back undoes the line that took it.
fn undone(state: &dyn StateRead, site_id: &SiteId, line: &BookLine) -> Option<BookLine> {
    let causes = line.references.iter().skip(1);
    let mut related = causes.flat_map(|id| lines::with_reference(state, site_id, id));
    related.find(|it| match line.amount < 0 {
        true => it.amount >= -line.amount && line.reverses(it),
        false => it.amount == -line.amount && it.references.get(1) == line.references.get(1),
    })
}

/// Assigns a refund or a dispute as the opposite of what it undoes, also if a treasurer has changed that.
fn reverse(scope: &mut Scope<'_>, club: &Club, line: &mut BookLine) {
    let site_id = &club.site_id;
    let Some(undone) = undone(scope, site_id, line).filter(|it| !it.is_open()) else {
        return;
    };
    let payers = undone.booking.iter().flat_map(|it| &it.parts);
    match (&Vec::from_iter(payers)[..], &undone.parts[..]) {
        ([payer], []) => {
            let member_id = survivor(&scope.view(), site_id, &payer.member_id);
            let part = BankPart {
                invoice_id: paid_invoice(scope, &undone, payer, &member_id),
                member_id,
                ..(*payer).clone()
            };
            line.booking = booking(&scope.view(), club, line, part);
        }
        ([], [part]) => {
            let fits = match part.purpose() {
                BookPurpose::Donation | BookPurpose::Income | BookPurpose::Expense => true,
                BookPurpose::Sale => {
                    let mut ids = undone.references.iter();
                    let sale = ids.find_map(|id| card::find(scope, site_id, id));
                    sale.is_some_and(|sale| card::changed(scope, sale, line.amount))
                }
                _ => false,
            };
            line.parts.extend(fits.then(|| BookPart {
                amount: line.amount,
                ..part.clone()
            }));
        }
        _ => {}
    }
}

/// The invoice that a line's dues went to, as far as that is known, or else the member's newest.
fn paid_invoice(state: &dyn StateRead, line: &BookLine, part: &BankPart, id: &MemberId) -> String {
    let membership = club_records::membership(state, id)
        .ok()
        .filter(|_| !part.to_balance);
    let recent = membership.map_or_else(Vec::new, |it| money::recent(state, &it));
    let named = recent.iter().find(|it| it.id == part.invoice_id);
    let same_day = || recent.iter().find(|it| it.paid_on == line.booked_on);
    let newest = || recent.iter().find(|it| it.transferred_amount > 0);
    let found = named.or_else(same_day).or_else(newest);
    found.map(|it| it.id.clone()).unwrap_or_default()
}
