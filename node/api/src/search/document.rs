//! What of a record is searched and shown. A member's contact details are in none.

use dctrl_proto::v1::{Contract, MemberId, Promise, PromiseState, Vend, bus_body::Event};

/// Of sales and payouts.
pub(super) const EVENT: &str = "event";
/// In the order of the facets.
pub(super) const KINDS: [&str; 7] = [
    "contract", "member", "product", "message", "promise", "asset", EVENT,
];
/// Where they are announced.
pub(super) const TOPICS: [&str; 8] = [
    "contract", "member", "product", "message.", "promise.", "asset", "vend.", "payout",
];

/// One record.
pub(super) struct Document {
    pub(super) kind: &'static str,
    /// Within its topic.
    pub(super) id: String,
    pub(super) title: String,
    pub(super) text: String,
    pub(super) time_ms: u64,
    /// It is not to be found any more.
    pub(super) is_gone: bool,
    /// What else says who may see it: see [`changes_audience`].
    pub(super) rests_on: String,
}

/// Whose records have other readers now, though no event mentions them.
pub(super) fn changes_audience(event: &Event) -> Option<String> {
    match event {
        Event::Role(it) => Some(format!("member/{}", it.member.as_ref()?.member_id)),
        _ => None,
    }
}

fn joined<'t>(parts: impl IntoIterator<Item = &'t str>) -> String {
    let parts: Vec<&str> = parts
        .into_iter()
        .map(str::trim)
        .filter(|part| !part.is_empty())
        .collect();
    parts.join(" · ")
}

impl Document {
    fn new(kind: &'static str, id: &str, title: &str, text: String, time_ms: u64) -> Self {
        let title = if title.is_empty() { id } else { title }.to_owned();
        Self {
            kind,
            id: id.to_owned(),
            title,
            text,
            time_ms,
            is_gone: false,
            rests_on: String::new(),
        }
    }

    /// Nothing for what is not searched.
    pub(super) fn of(event: &Event) -> Option<Self> {
        Some(match event {
            Event::Contract(it) => Self::contract(it),
            Event::Member(it) => {
                let it = it.member.as_ref()?;
                let text = joined(
                    [it.id.as_str()]
                        .into_iter()
                        .chain(it.roles.iter().map(String::as_str)),
                );
                Self {
                    rests_on: format!("member/{}", it.id),
                    ..Self::new("member", &it.id, &it.name, text, 0)
                }
            }
            Event::Product(it) => it
                .product
                .as_ref()
                .map(|it| Self::new("product", &it.id, &it.name, it.id.clone(), 0))?,
            Event::Message(it) => {
                let title = format!("{} at {}", it.author_id, it.site_id);
                Self {
                    is_gone: !it.removed_by.is_empty(),
                    ..Self::new(
                        "message",
                        &it.time_ms.to_string(),
                        &title,
                        it.text.clone(),
                        it.time_ms,
                    )
                }
            }
            Event::Promise(it) => Self::task(it),
            Event::Asset(it) => {
                let text = joined([it.id.as_str(), &it.notes, &it.site_id, &it.holder_id]);
                Self {
                    is_gone: it.retired,
                    ..Self::new("asset", &it.id, &it.name, text, 0)
                }
            }
            Event::Vend(it) => Self::vend(it.vend.as_ref()?),
            Event::Payout(it) => {
                let it = it.payout.as_ref()?;
                let state = it
                    .state()
                    .as_str_name()
                    .trim_start_matches("PAYOUT_STATE_")
                    .to_lowercase();
                let text = joined(
                    [it.purpose.as_str(), &state, &it.creator, &it.id]
                        .into_iter()
                        .chain(it.recipients.iter().map(|one| one.address.as_str())),
                );
                Self::new(
                    EVENT,
                    &it.id,
                    &format!("Payout of {} sats", it.amount_sats),
                    text,
                    it.history.first().map_or(0, |step| step.time_ms),
                )
            }
            _ => return None,
        })
    }

    fn contract(it: &Contract) -> Self {
        let (kind, said) = (
            it.kind().words(),
            it.live()
                .flat_map(|one| [one.says().text.as_str(), &one.says().title]),
        );
        let mut parts: Vec<&str> = Vec::new();
        for part in said
            .filter(|part| **part != it.title)
            .chain([kind.as_str(), &it.site_id, &it.id])
            .chain(it.member_ids.iter().map(MemberId::as_str))
        {
            if !parts.contains(&part) {
                parts.push(part);
            }
        }
        Self::new(
            "contract",
            &it.id,
            &it.title,
            joined(parts),
            it.live().next_back().map_or(0, |one| one.proposed_at_ms),
        )
    }

    fn task(it: &Promise) -> Self {
        let fields = it.says();
        let text = joined(
            [fields.notes.as_str(), &it.by_id, &it.to_id]
                .into_iter()
                .chain(fields.tags.iter().map(String::as_str)),
        );
        Self {
            is_gone: it.is_trashed() || it.state() == PromiseState::Gone,
            ..Self::new("promise", &it.id, &fields.title, text, it.round_since_ms)
        }
    }

    fn vend(it: &Vend) -> Self {
        let state = it.state().as_str_name().replace('_', " ").to_lowercase();
        let text = joined([state.as_str(), &it.reason, &it.member_id, &it.id]);
        let title = format!("Sale of {} at {}", it.product_id, it.machine_id);
        Self::new(
            EVENT,
            &it.id,
            &title,
            text,
            it.history.first().map_or(0, |step| step.time_ms),
        )
    }
}
