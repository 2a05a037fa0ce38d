//! The one list of what needs somebody's attention. The admin overview and `dctrl doctor` show all
//! of it, and alert emails quote single entries.

mod club;
mod federation;
mod machines;

use std::collections::BTreeSet;

use dctrl_proto::{
    action::{Description, Payload},
    site::{Permission, permits},
    v1::{
        CallerReply, ClubReply, Contract, Cover, Machine, MachineView, MemberId, Payout, PickList,
        Site, SiteId, SlotRestock, Status, Vend, Webhook, bus_body::Event,
    },
};

use crate::{features::names::Names, text::recorded};

pub use federation::payout;
pub use machines::{uncertain, unserved};

/// The topics whose records [`Source::records`] returns.
pub const TOPICS: [&str; 10] = [
    "credential",
    "decision",
    "rules",
    "lightning.",
    "program",
    "partner",
    "addon",
    "faults",
    "tool",
    "card-account",
];

/// Something that needs somebody's attention.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Todo {
    /// A short description.
    pub title: String,
    /// More about it; may be empty.
    pub detail: String,
    /// The page on which to deal with it.
    pub path: String,
    /// The text of the link to that page.
    pub button: String,
    /// The command that deals with it; may be empty.
    pub command: String,
}

impl Todo {
    fn new(title: String, detail: impl Into<String>) -> Self {
        Self {
            title,
            detail: detail.into(),
            ..Self::default()
        }
    }

    fn at(self, path: impl Into<String>, button: String) -> Self {
        Self {
            path: path.into(),
            button,
            ..self
        }
    }

    fn by(self, command: impl Into<String>) -> Self {
        Self {
            command: command.into(),
            ..self
        }
    }

    /// The title and the detail as one text.
    #[must_use]
    pub fn text(&self) -> String {
        match self.detail.as_str() {
            "" => self.title.clone(),
            detail => {
                format!("{}. {detail}", self.title.trim_end_matches('.')).replacen("?. ", "? ", 1)
            }
        }
    }
}

/// Reads from a node with the permissions of the person whose list it is.
#[expect(async_fn_in_trait, reason = "both users call it with a concrete type")]
pub trait Source {
    /// Why a read has failed.
    type Error;

    /// The federation's genesis, if it is at hand.
    fn genesis(&self) -> Option<&dctrl_proto::v1::Genesis>;
    /// The node's status.
    async fn status(&self) -> Result<Status, Self::Error>;
    /// The records of [`TOPICS`], and at least the person's own sites and offers.
    async fn records(&self) -> Result<Vec<Event>, Self::Error>;
    /// At least the machines that the person looks after.
    async fn machines(&self) -> Result<Vec<MachineView>, Self::Error>;
    /// The slots that the person may fill.
    async fn pick_list(&self) -> Result<PickList, Self::Error>;
    /// The sales of which nobody knows whether they came out.
    async fn uncertain(&self) -> Result<Vec<Vend>, Self::Error>;
    /// The latest payouts. It is only called for officers.
    async fn payouts(&self) -> Result<Vec<Payout>, Self::Error>;
    /// The wallet's cover. It is only called for officers.
    async fn cover(&self) -> Result<Cover, Self::Error>;
    /// The contracts that wait for a signature.
    async fn contracts(&self) -> Result<Vec<Contract>, Self::Error>;
    /// A site's club, if it has one.
    async fn club(&self, site_id: &SiteId) -> Result<Option<ClubReply>, Self::Error>;
    /// A site's webhooks.
    async fn webhooks(&self, site_id: &SiteId) -> Result<Vec<Webhook>, Self::Error>;
    /// What to call these members. Those who are left out are called by their ids.
    async fn names(&self, ids: BTreeSet<MemberId>) -> Result<Names, Self::Error>;
}

/// Whose list it is. Somebody who is not known as a member gets all that the node shows them.
struct Person<'a> {
    caller: Option<&'a CallerReply>,
    sites: Vec<Site>,
    now_ms: u64,
}

impl Person<'_> {
    fn is(&self, id: &MemberId) -> bool {
        let member = self.caller.and_then(|caller| caller.member.as_ref());
        member.is_some_and(|member| member.id == id)
    }

    fn may(&self, action: &Description, machine: &Machine) -> bool {
        self.caller
            .is_none_or(|it| it.may(action, &machine.site, &self.sites))
    }

    fn sites(&self, permission: Permission) -> Vec<SiteId> {
        let rows = self.caller.iter().flat_map(|caller| &caller.sites);
        let rows = rows.filter(|row| permits(&row.roles, permission));
        rows.map(|row| row.site_id.clone()).collect()
    }
}

fn incident(incident: &dctrl_proto::v1::Incident) -> Todo {
    let (title, detail) = incident
        .text
        .split_once(". ")
        .map_or((incident.text.clone(), ""), |(first, rest)| {
            (format!("{first}."), rest)
        });
    let path = match Vec::from_iter(incident.id.split('/'))[..] {
        ["node" | "few-voters" | "succession" | "partner", ..] => "/desk/federation".to_owned(),
        ["fob" | "device", member_id, ..] => format!("/desk/members/{member_id}"),
        ["machine-key", machine_id] => format!("/desk/machines/{machine_id}"),
        ["api-key", _] => "/desk/api-keys".to_owned(),
        _ => "/desk/server".to_owned(),
    };
    Todo::new(recorded(&title), recorded(detail))
        .at(&path, t!("to-do-review"))
        .by(&incident.command)
}

/// The parts of a node's alert that are a machine's id, if the alert is about a machine.
fn subjects(alert: &str) -> impl Iterator<Item = &str> {
    let before = |mark| Some(alert.split_once(mark)?.0);
    let of_sale = before(" is uncertain").and_then(|sale| Some(sale.rsplit_once(" on ")?.1));
    [before(" is "), before(": "), of_sale]
        .into_iter()
        .flatten()
}

/// Says so if the node's clock and the asker's differ by minutes.
#[must_use]
pub fn clock_difference(status: &Status, now_ms: u64) -> Option<String> {
    let minutes = (status.clock_ms.abs_diff(now_ms) + 30_000) / 60_000;
    (status.clock_ms != 0 && minutes >= 2).then(|| match status.clock_ms > now_ms {
        true => t!(
            "to-do-clock-of-is-minutes",
            minutes = minutes,
            node = status.node
        ),
        false => t!(
            "to-do-clock-of-is-minutes-behind",
            minutes = minutes,
            node = status.node
        ),
    })
}

/// Lists everything that needs `caller`.
///
/// # Errors
/// The first read that fails.
pub async fn list<S: Source>(
    source: &S,
    caller: Option<&CallerReply>,
    now_ms: u64,
) -> Result<Vec<Todo>, S::Error> {
    let (status, records) = (source.status().await?, source.records().await?);
    let sites = records.iter().filter_map(|event| match event {
        Event::Site(changed) => changed.site.clone(),
        _ => None,
    });
    let person = Person {
        caller,
        sites: sites.collect(),
        now_ms,
    };
    let mut all: Vec<Todo> = status.incidents.iter().map(incident).collect();
    all.extend(clock_difference(&status, now_ms).map(|text| Todo::new(text, "")));
    all.extend(machines::unheard(&status.unheard_machines));
    all.extend(club::list(source, &person).await?);
    all.extend(club::cards(&person, &records));
    all.extend(club::reviews(&person, &records));
    all.extend(machines::tools(&person, &records));
    all.extend(federation::list(source, &person, &status, &records).await?);
    let views = source.machines().await?;
    // While no block can be made, every machine looks silent although none is at fault.
    let is_halted = status.incidents.iter().any(|one| one.is_halt);
    if !is_halted {
        all.extend(machines::list(source, &person, &views, &records).await?);
    }
    // The node has alerts of its own about machines, which would say the same again.
    let looked_after = views.iter().filter_map(|view| view.machine.as_ref());
    let looked_after = looked_after.filter(|it| person.may(SlotRestock::ACTION, it));
    let looked_after = BTreeSet::from_iter(looked_after.map(|it| it.id.as_str()));
    let alerts = status
        .alerts
        .iter()
        .filter(|alert| !subjects(alert).any(|id| looked_after.contains(id)))
        .filter(|alert| status.incidents.iter().all(|one| one.text != **alert));
    all.extend(alerts.map(|alert| match Todo::new(recorded(alert), "") {
        todo if alert.starts_with("Lightning") => todo.at("/desk/lightning", t!("to-do-review")),
        todo => todo,
    }));
    Ok(all)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_alert_is_about_the_machine_that_it_names() {
        let is_about = |alert| subjects(alert).any(|id| id == "m1");
        assert!(is_about("m1 is not ready: jam") && is_about("m1: it is too warm"));
        assert!(is_about("vend 7 on m1 is uncertain: no receipt"));
        assert!(!is_about("m10 is silent") && !is_about("Lightning: m1 is next"));
    }
}
