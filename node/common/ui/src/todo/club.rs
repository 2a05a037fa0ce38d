//! What needs attention at a club: applications, disputes, email and the bank statement.

use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{ClubReply, MemberId, SiteId, bus_body::Event},
};

use super::{Person, Source, Todo};
use crate::{
    features::{dues, names::Names, webhook},
    format::date,
    text::recorded,
};

/// A bank statement that ends so many days ago needs a successor.
const STATEMENT_DAYS_MAX: i64 = 14;

/// The clubs whose card payments have lost their node.
pub(super) fn cards(person: &Person<'_>, records: &[Event]) -> Vec<Todo> {
    let sites = person.sites(Permission::Cash);
    let lost = records.iter().filter_map(|event| match event {
        Event::CardAccount(it) if it.is_on && it.node.is_empty() && sites.contains(&it.site_id) => {
            let todo = Todo::new(t!("cards-need-key"), t!("cards-node-lost"));
            Some(todo.at(
                format!("/desk/cards?site={}", it.site_id),
                t!("to-do-review"),
            ))
        }
        _ => None,
    });
    lost.collect()
}

/// What dismissed people and lost devices have left behind.
pub(super) fn reviews(person: &Person<'_>, records: &[Event]) -> Vec<Todo> {
    let at_site = |site_id: SiteId| {
        let waiting = records.iter().filter_map(|event| match event {
            Event::Credential(it) if it.site_id == site_id => Some(it),
            _ => None,
        });
        let (count, stopped) = (
            waiting.clone().count(),
            waiting.filter(|it| it.is_stopped).count(),
        );
        let todo = Todo::new(
            t!("review-to-do", count = count),
            t!("review-to-do-stopped", count = stopped),
        )
        .at(format!("/desk/review?site={site_id}"), t!("to-do-review"))
        .by(format!("dctrl credentials list {site_id}"));
        (count > 0).then_some(todo)
    };
    person
        .sites(Permission::Manage)
        .into_iter()
        .filter_map(at_site)
        .collect()
}

pub(super) async fn list<S: Source>(
    source: &S,
    person: &Person<'_>,
) -> Result<Vec<Todo>, S::Error> {
    let mut all = Vec::new();
    for site_id in person.sites(Permission::Read) {
        let Some(reply) = source.club(&site_id).await? else {
            continue;
        };
        let entries = Vec::from_iter(reply.needs.iter().map(|need| (&need.member_id, &need.what)));
        let names = source
            .names(entries.iter().map(|(id, _)| (*id).clone()).collect())
            .await?;
        // Those who cannot open the settings get no link.
        let settings = match person.sites(Permission::Manage).contains(&site_id) {
            true => format!("/desk/settings?site={site_id}"),
            false => String::new(),
        };
        for (id, what) in entries {
            let path = if id.is_empty() {
                settings.clone()
            } else {
                format!("/desk/members/{id}")
            };
            all.push(need(id, what, &names).at(path, t!("to-do-review")));
        }
        if let Some(newest) = reply.mails_failed.first() {
            let title = t!("to-do-emails-have-failed", count = reply.mails_failed.len());
            all.push(
                Todo::new(title, dues::mail_cause(newest))
                    .at(
                        format!("/desk/email/outbox?site={site_id}"),
                        t!("to-do-review"),
                    )
                    .by(format!("dctrl email resend {site_id}")),
            );
        }
        let troubles = dues::troubles(&reply).into_iter();
        all.extend(troubles.map(|what| Todo::new(what, "").at(&settings, t!("common-settings"))));
        if person.sites(Permission::Cash).contains(&site_id) {
            all.extend(statement(&reply, person.now_ms));
            all.extend(books(&site_id, &reply));
        }
    }
    for site_id in person.sites(Permission::Manage) {
        let hooks = source.webhooks(&site_id).await?;
        all.extend(
            hooks
                .iter()
                .filter(|hook| webhook::needs_a_person(hook))
                .map(|hook| {
                    Todo::new(
                        t!("to-do-webhook-has-stopped", id = hook.id),
                        webhook::state(hook),
                    )
                    .at("/desk/webhooks", t!("to-do-review"))
                    .by(format!("dctrl webhooks list {site_id}"))
                }),
        );
    }
    Ok(all)
}

/// Rewords the ledger's sentence about a member, which names them and their invoices by id.
fn need(id: &MemberId, what: &str, names: &Names) -> Todo {
    let name = names.of(id);
    let of_invoice = what
        .strip_prefix(&format!("Invoice {id}."))
        .and_then(|rest| rest.split_once(' '));
    match of_invoice.map(|(_, rest)| rest.strip_prefix("is paused. ")) {
        Some(Some(why)) => Todo::new(t!("to-do-is-overdue-but-not", name = name), recorded(why)),
        Some(None) => Todo::new(t!("to-do-objects-to-invoice", name = name), ""),
        None if what == format!("{id} applies.") => {
            Todo::new(t!("to-do-has-applied-for-membership", name = name), "")
        }
        None => Todo::new(crate::text::recorded_with(names, what), ""),
    }
}

fn books(site_id: &SiteId, reply: &ClubReply) -> impl Iterator<Item = Todo> {
    let (questions, claims) = (reply.open_questions, reply.waiting_claims);
    let all = [
        (
            questions,
            t!("books-to-do-questions", count = questions),
            "",
        ),
        (claims, t!("books-to-do-claims", count = claims), "/claims"),
    ];
    all.into_iter()
        .filter(|it| it.0 > 0)
        .map(move |(_, title, page)| {
            Todo::new(title, "").at(
                format!("/desk/books{page}?site={site_id}"),
                t!("to-do-review"),
            )
        })
}

fn statement(reply: &ClubReply, now_ms: u64) -> Option<Todo> {
    let club = reply.club.as_ref()?;
    let age = Day::parse(&club.statement_until)?.until(club.clocks().day(now_ms));
    (!club.bank_account.is_empty() && age > STATEMENT_DAYS_MAX).then(|| {
        let title = t!(
            "to-do-last-bank-statement-ends",
            day = date::day(&club.statement_until)
        );
        Todo::new(title, t!("to-do-nobody-is-locked-out"))
            .at(
                format!("/desk/bank?site={}", club.site_id),
                t!("to-do-upload"),
            )
            .by(format!("dctrl dues import {} FILE", club.site_id))
    })
}
