//! Brings a partnership back in step after one side has lost blocks.
//!
//! Both sides keep the messages that matter. The side that was restored stops the exchange, fetches
//! what it had read and then what it had written in the lost time, and books both again. Finally it
//! renumbers its new messages, so that they follow the lost ones.

mod history;
mod lost_messages;

use dctrl_consensus::BlockHeader;
use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{
    Dispatch, HistoryRequest, Partner, PartnerHistory, PartnerStatement, Recovery,
};
use prost::Message;

pub(super) use history::{Direction, remember};
pub(crate) use history::{OLD_HISTORY, SIZES as HISTORY_SIZES};
pub use lost_messages::partner_claims;
pub(super) use lost_messages::{forget_claim, set_off};

use super::actions::deliver;
use super::{guests, messages, money};
use crate::StateRead;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::scope::{Change, Scope};
use crate::core::tables;

/// By partner.
const PROGRESS: &[u8] = b"partner-catch-up/";
pub(crate) const TABLES: &[&[u8]] = &[
    PROGRESS,
    history::TABLE,
    lost_messages::TABLE,
    lost_messages::STRANGERS,
];
/// No honest partner gets near this, and counting on from it cannot overflow.
const NUMBER_MAX: u64 = 1 << 48;
/// On the partner's word, a member pays their daily limit for at most so many lost days.
const LOST_DAYS_MAX: u64 = 3;

#[derive(Clone, PartialEq, Message)]
struct Progress {
    /// Whether the partner can answer a request.
    #[prost(bool, tag = "1")]
    keeps_history: bool,
    /// What this side asks for next, while it catches up.
    #[prost(message, optional, tag = "2")]
    ours: Option<HistoryRequest>,
    /// The last message that this side had written before the lost time.
    #[prost(uint64, tag = "3")]
    written_before: u64,
    #[prost(uint64, tag = "4")]
    lost_days: u64,
    /// The last statement of the lost time. It is booked after all the money.
    #[prost(message, optional, tag = "5")]
    statement: Option<PartnerStatement>,
    /// What the partner asks for, while it catches up.
    #[prost(message, optional, tag = "6")]
    theirs: Option<HistoryRequest>,
    /// The roster and the time of the partner's block that said so, since old proofs stay valid.
    #[prost(bytes = "vec", tag = "7")]
    their_roster: Vec<u8>,
    #[prost(uint64, tag = "8")]
    their_time_ns: u64,
    /// The partner no longer had all that the last recovery has lost.
    #[prost(bool, tag = "9")]
    has_gap: bool,
}

impl Progress {
    fn of(state: &dyn StateRead, partner: &Partner) -> Self {
        tables::read(state, &text(PROGRESS, &partner.id)).unwrap_or_default()
    }

    fn save(&self, scope: &mut Scope<'_>, partner: &Partner) {
        scope.put(text(PROGRESS, &partner.id), self);
        messages::dispatch(scope, partner);
    }

    fn has_other_request(&self, dispatch: &Dispatch, source: &BlockHeader) -> bool {
        dispatch.request != self.theirs
            && (self.their_roster != source.roster.0 || self.their_time_ns < source.time.0)
    }

    fn answer_in<'d>(&self, dispatch: &'d Dispatch) -> Option<&'d PartnerHistory> {
        dispatch
            .history
            .as_ref()
            .filter(|it| it.request.is_some() && it.request == self.ours)
    }

    fn is_in_step(&self, dispatch: &Dispatch) -> bool {
        self.ours.is_none() && self.theirs.is_none() && dispatch.request.is_none()
    }
}

/// Whether a partner is known to keep what this side would need after a restore.
#[must_use]
pub fn can_catch_up(state: &dyn StateRead, partner: &Partner) -> bool {
    let progress = Progress::of(state, partner);
    progress.keeps_history && !progress.has_gap
}

/// While this side catches up, it sends no money and makes no statement.
pub(super) fn is_running(scope: &Scope<'_>, partner: &Partner) -> bool {
    Progress::of(scope, partner).ours.is_some()
}

pub(crate) fn recovered(scope: &mut Scope<'_>, recovery: &Recovery) {
    for mut partner in super::all(scope) {
        let mut progress = Progress::of(scope, &partner);
        if !progress.keeps_history {
            continue;
        }
        if progress.ours.is_none() {
            (progress.written_before, progress.lost_days) = (partner.written, 0);
            progress.has_gap = false;
            lost_messages::begin(scope, &partner);
        }
        progress.lost_days = progress
            .lost_days
            .max((scope.time_ms() - recovery.kept_until_ms) / DAY_MS + 1)
            .min(LOST_DAYS_MAX);
        progress.ours = Some(HistoryRequest {
            recovered_ms: scope.time_ms(),
            read: partner.read,
            written: progress.ours.map_or(partner.written, |it| it.written),
        });
        progress.save(scope, &partner);
        // The offer is sent again, and nodes call a partner for as long as a message waits.
        partner.ours = None;
        super::save(scope, &partner);
    }
}

/// Adds a request or its answer to what the partner is shown.
pub(super) fn complete(scope: &Scope<'_>, partner: &Partner, dispatch: &mut Dispatch) {
    let progress = Progress::of(scope, partner);
    (dispatch.keeps_history, dispatch.request) = (true, progress.ours);
    dispatch.history = progress
        .theirs
        .map(|request| history::page(scope, partner, request));
    if !progress.is_in_step(dispatch) {
        dispatch.letters.clear();
    }
}

/// Whether a dispatch brings either side on. `None` if neither is catching up.
pub(super) fn has_news(
    state: &dyn StateRead,
    partner: &Partner,
    dispatch: &Dispatch,
    source: &BlockHeader,
) -> Option<bool> {
    let progress = Progress::of(state, partner);
    (!progress.is_in_step(dispatch)).then(|| {
        progress.has_other_request(dispatch, source) || progress.answer_in(dispatch).is_some()
    })
}

/// Takes the request and the history in a dispatch. Returns whether its other parts count.
pub(super) fn take(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    dispatch: &Dispatch,
    source: &BlockHeader,
) -> bool {
    let before = Progress::of(scope, partner);
    let mut progress = before.clone();
    progress.keeps_history |= dispatch.keeps_history;
    if progress.has_other_request(dispatch, source) {
        progress.theirs = dispatch.request;
        (progress.their_roster, progress.their_time_ns) = (source.roster.0.to_vec(), source.time.0);
    }
    match progress.answer_in(dispatch) {
        Some(page) if page.read.is_empty() && page.written.is_empty() => finish(
            scope,
            partner,
            &mut progress,
            page.acknowledged,
            dispatch.read,
        ),
        Some(page) => take_page(scope, partner, &mut progress, page, source),
        None => {}
    }
    if progress != before {
        progress.save(scope, partner);
    }
    progress.is_in_step(dispatch)
}

fn take_page(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    progress: &mut Progress,
    page: &PartnerHistory,
    source: &BlockHeader,
) {
    let mut request = progress.ours.unwrap_or_default();
    let read = page.read.iter().map(|one| (Direction::Read, one));
    let written = page.written.iter().map(|one| (Direction::Written, one));
    for (direction, message) in read.chain(written).take(history::PAGE) {
        let last = match direction {
            Direction::Read => &mut request.read,
            Direction::Written => &mut request.written,
        };
        if !(*last + 1..NUMBER_MAX).contains(&message.number) {
            continue;
        }
        *last = message.number;
        let is_fit = match (direction, &message.kind) {
            (_, Some(Kind::Statement(statement))) => {
                progress.statement = Some(*statement);
                true
            }
            (Direction::Read, Some(Kind::Transfer(it))) => {
                lost_messages::received(scope, partner, it)
            }
            (Direction::Read, Some(Kind::Offer(_) | Kind::Member(_))) => {
                deliver::carry_out(scope, partner, message.clone(), source)
            }
            (Direction::Written, Some(Kind::Transfer(it))) => {
                lost_messages::sent(scope, partner, it, progress.lost_days)
            }
            (Direction::Written, Some(Kind::Member(it))) => {
                lost_messages::reported(scope, partner, it)
            }
            (Direction::Written, Some(Kind::Offer(_))) => continue,
            (_, None) if scope.has(Change::PartnerHistoryEnds) => {
                progress.has_gap = true;
                continue;
            }
            _ => false,
        };
        if is_fit {
            remember(scope, partner, direction, message.clone());
        }
        partner.unfit_letters += u64::from(!is_fit);
    }
    super::limits::count_delivery(scope, partner, history::PAGE as u64);
    (partner.read, progress.ours) = (request.read, Some(request));
}

/// `read` and `written` say how far this side had come, by the partner's word.
fn finish(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    progress: &mut Progress,
    read: u64,
    written: u64,
) {
    if let Some(statement) = progress.statement.take() {
        money::stated_before(scope, partner, statement);
    }
    partner.read = partner.read.max(read.min(NUMBER_MAX));
    if let lost @ 1.. = written
        .min(NUMBER_MAX)
        .saturating_sub(progress.written_before)
    {
        messages::acknowledge(scope, partner, progress.written_before);
        messages::renumber(scope, partner, lost);
    }
    progress.ours = None;
    guests::review_all_soon(scope, partner);
}
