//! Polls each club's events at Stripe, and decides when its payments need a round of work.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use dctrl_cards::{Error, Ledger, Provider};
use dctrl_client::worker::{self, Context, Next, Worker};
use dctrl_ledger::query::{self, CardClub};
use dctrl_proto::v1::SiteId;
use dctrl_ui::t;

use super::{Cards, refusal};

/// Stripe allows a quiet account 10,000 reads a month. This takes about 6,000, with [`READ_ALL`].
const POLL: Duration = Duration::from_secs(10 * 60);
/// The first wait after a checkout was opened, and after a failure. The next ones are longer.
const POLL_SOON: Duration = Duration::from_secs(5);
/// The least time between two polls, however often somebody asks for one.
const POLL_GAP: Duration = Duration::from_secs(1);
/// How often the account is read even without an event, since a fee comes without one.
const READ_ALL: Duration = Duration::from_secs(60 * 60);
/// A failure becomes an alert when it has lasted for so many rounds.
const ALERT_ROUNDS: u32 = 2;

/// What the worker remembers of a club. It only saves requests, so it is safe to lose.
#[derive(Default)]
struct Polled {
    at: Option<Instant>,
    read_at: Option<Instant>,
    events: Vec<String>,
    /// What the ledger asked for at the last round.
    work: BTreeSet<String>,
    /// The rounds in a row that have left something undone.
    failures: u32,
}

/// The worker for card payments. New blocks, webhooks and checkouts wake it.
pub struct CardWorker {
    cards: Arc<Cards>,
    polled: BTreeMap<SiteId, Polled>,
}

impl Worker for CardWorker {
    fn step(&mut self, context: &Context) -> Result<Next, worker::Error> {
        context.block_on(async {
            let (mut before, mut waits) = (std::mem::take(&mut self.polled), Vec::new());
            let clubs = self.cards.client.read(query::card_clubs).await;
            for club in clubs {
                let site_id = club.account.site_id.clone();
                // A sealed vault shows in the poll.
                let _ = self.cards.take_offered(&club.account).await;
                let mut polled = before.remove(&site_id).unwrap_or_default();
                waits.push(self.attend(context, club, &mut polled).await);
                self.polled.insert(site_id, polled);
            }
            for (site_id, polled) in before {
                context.health().clear(&alert(&site_id));
                self.cards.clubs().remove(&site_id);
                // A sealed vault deletes the key once it is open.
                if self.cards.forget(&site_id, None).await.is_err() {
                    self.polled.insert(site_id, polled);
                    waits.push(POLL);
                }
            }
            Ok(waits.into_iter().min().map_or(Next::Idle, Next::After))
        })
    }
}

fn alert(site_id: &SiteId) -> String {
    format!("cards-{site_id}")
}

impl CardWorker {
    /// A worker for all clubs that the node handles.
    #[must_use]
    pub fn new(cards: Arc<Cards>) -> Self {
        let polled = BTreeMap::new();
        Self { cards, polled }
    }

    /// What the ledger asks for, and the vends whose checkouts have to be closed.
    fn work(&self, site_id: &SiteId) -> BTreeSet<String> {
        let vend_ids = self.cards.shared(site_id, |it| it.vend_ids.clone());
        self.cards.read(|state| {
            let is_over = |id: &String| !query::vend(state, id).is_ok_and(|it| it.can_take_card());
            let club = query::card_club(state, site_id);
            let asked = club.iter().flat_map(|it| dctrl_cards::work(state, it));
            asked.chain(vend_ids.into_iter().filter(is_over)).collect()
        })
    }

    /// How long it is until a club's next poll.
    fn wait(&self, site_id: &SiteId, polled: &Polled, work: &BTreeSet<String>) -> Duration {
        let Some(at) = polled.at else {
            return Duration::ZERO;
        };
        let (is_hurried, opened_at) =
            (self.cards).shared(site_id, |it| (it.is_hurried, it.opened_at));
        let pauses = [
            (is_hurried || !work.is_subset(&polled.work)).then_some(POLL_GAP),
            // Whoever comes back from Stripe asks for a poll. This is for those who do not.
            opened_at.map(|it| POLL_SOON.max(at.saturating_duration_since(it) / 4)),
            (polled.failures.checked_sub(1)).map(|count| POLL_SOON * (1 << count.min(10))),
        ];
        let pause = pauses.into_iter().flatten().fold(POLL, Ord::min);
        pause.saturating_sub(at.elapsed())
    }

    /// Polls if that is due, and returns the time until the next poll.
    async fn attend(&self, context: &Context, club: CardClub, polled: &mut Polled) -> Duration {
        let (site_id, name) = (&club.account.site_id.clone(), club.name.clone());
        let work = self.work(site_id);
        let wait = self.wait(site_id, polled, &work);
        if !wait.is_zero() {
            // What is done now may be asked for again, as when a charge is retried.
            polled.work.retain(|id| work.contains(id));
            return wait;
        }
        self.cards.shared(site_id, |it| it.is_hurried = false);
        let result = self.poll(club, polled, !work.is_empty()).await;
        self.cards
            .shared(site_id, |it| it.vend_ids.retain(|id| !work.contains(id)));
        let left = self.work(site_id);
        polled.work = left.intersection(&work).cloned().collect();
        polled.failures = match result.is_ok() && polled.work.is_empty() {
            true => 0,
            false => polled.failures + 1,
        };
        polled.at = Some(Instant::now());
        let failure = result.err().filter(|it| *it != Error::Pending);
        let lasting = failure.as_ref().filter(|_| polled.failures >= ALERT_ROUNDS);
        let sentence = lasting.map(|it| {
            t!(
                "recorded-cards-alert",
                club = name,
                why = refusal(it).message
            )
        });
        context.health().set(&alert(site_id), sentence);
        self.cards.shared(site_id, |it| it.failure = failure);
        self.wait(site_id, polled, &left)
    }

    async fn poll(&self, club: CardClub, polled: &mut Polled, has_work: bool) -> Result<(), Error> {
        let stripe = self.cards.stripe(&club).await?;
        // They are read first, so that what happens during the round shows at the next poll.
        let events = stripe.events().await?;
        let is_fresh =
            polled.failures == 0 && polled.read_at.is_some_and(|it| it.elapsed() < READ_ALL);
        if has_work || !is_fresh || events != polled.events {
            let turn = self
                .cards
                .shared(&club.account.site_id, |it| it.turn.clone());
            self.cards.payments(club, &stripe, &turn).run().await?;
            (polled.events, polled.read_at) = (events, Some(Instant::now()));
        }
        Ok(())
    }
}
