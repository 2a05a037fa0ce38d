//! What emails about a change to a membership say, and whom they reach.

use dctrl_host::clock::now_ms;
use dctrl_ledger::query::EmailContext;
use dctrl_proto::calendar::Day;
use dctrl_proto::card;
use dctrl_proto::v1::{MailKind, MemberId, PersonalDetails};
use dctrl_ui::{
    features::{dues, membership, names::Names},
    format::date,
    t,
};

/// The person whom an email names besides its recipient.
pub(super) fn other_person(matter: &EmailContext) -> Option<MemberId> {
    let event = matter.event.as_ref()?;
    let id = match matter.mail.kind() {
        MailKind::Board => &event.member_id,
        _ => &event.other_member_id,
    };
    Some(id.clone()).filter(|id| !id.is_empty())
}

/// The page that an email leads to, and what it says.
pub(super) fn told(matter: &EmailContext, other_name: Option<String>) -> (String, String) {
    let (club, member) = (
        &matter.club,
        matter.view.membership.clone().unwrap_or_default(),
    );
    let names = Names(other_person(matter).zip(other_name).into_iter().collect());
    let own_page = |text| ("/me/dues".to_owned(), text);
    match (
        matter.mail.kind(),
        &matter.event,
        club.plan(&matter.mail.about),
    ) {
        (MailKind::Price, _, Some(plan)) => own_page(membership::price_notice(club, plan, &member)),
        (MailKind::Board, ..) if matter.mail.about == card::DISPUTED => (
            format!("/desk/books?site={}", matter.mail.site_id),
            t!("cards-payment-is-disputed"),
        ),
        (MailKind::Board, Some(it), _) => (
            format!("/desk/members/{}?site={}", it.member_id, it.site_id),
            format!(
                "{}: {}",
                names.of(&it.member_id),
                membership::event(club, it, &names)
            ),
        ),
        (_, Some(it), _) => {
            let mut text = membership::event(club, it, &names);
            if let Some(days) = member
                .objection
                .filter(|_| it.kind == "plan" && it.by_id != it.member_id)
            {
                let eve = Day::parse(&it.from_on).unwrap_or_default().plus(-1);
                let day = date::day(&days.to_on.max(eve.to_string()));
                text = format!("{text} {}", t!("change-objection", day = day));
            }
            for invoice in matter.view.payable().filter(|it| !it.cut_on.is_empty()) {
                let (period, amount) = (
                    dues::period(invoice),
                    dues::amount(club, invoice.open_amount()),
                );
                text = format!(
                    "{text} {}",
                    t!("change-left-to-pay", period = period, amount = amount)
                );
            }
            own_page(text)
        }
        _ => ("/me".to_owned(), t!("change-see-your-page")),
    }
}

/// Works out where an email goes. Those about a minor's dues and membership go to their guardian.
pub(super) fn address(matter: &EmailContext, details: &mut PersonalDetails) {
    use MailKind::{Accepted, Card, Debit, Declined, Documents, Membership, Notice, Price};
    let kind = matter.mail.kind();
    let is_for_guardian = kind.is_of_dues()
        || [
            Accepted, Card, Debit, Declined, Documents, Membership, Notice, Price,
        ]
        .contains(&kind);
    let today = matter.club.clocks().day(now_ms());
    let address = match matter.mail.former_version {
        0 if is_for_guardian && !details.guardian_mail.is_empty() && details.is_minor(today) => {
            &details.guardian_mail
        }
        0 => details.mail_on(today),
        version => details.earlier_at(version).map_or("", |it| &it.mail),
    };
    details.mail = address.to_owned();
}
