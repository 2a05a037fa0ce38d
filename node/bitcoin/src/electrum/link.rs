//! The one connection of a node to one server. All of the node's effects share it, and
//! with it what the server has reported, so that each script is subscribed to once.
//!
//! If thousands of scripts matter, a server with limits (ElectrumX) needs minutes
//! for the first answer to all. Until then it counts as warming up; whoever waits for
//! hints goes on asking, a little at a time.

use std::{
    collections::BTreeMap,
    sync::{Mutex, MutexGuard, PoisonError, TryLockError},
    time::{Duration, Instant},
};

use serde_json::json;

use super::{
    super::{ChainError, Hash, Hint, Tip, Transaction},
    ElectrumConfig,
    headers::Headers,
    histories::Histories,
    news::News,
    session::Session,
};

/// Whoever asks waits so long for what is not known yet; then the server warms up.
const TIMEOUT: Duration = Duration::from_secs(5);
/// A server that refuses to do more for us, or hardly answers, is left alone for this.
const REST: Duration = Duration::from_secs(60);
/// A server that slows down is asked for more of the histories after this.
const SLOW_REST: Duration = Duration::from_secs(10);
/// Behind so much silence the server is asked for its newest block again.
const SILENCE_MAX: Duration = Duration::from_secs(10);

/// The connection and what is known by it.
#[derive(Debug)]
pub(crate) struct Link {
    config: ElectrumConfig,
    connection: Mutex<Connection>,
    pub(super) news: News,
}

#[derive(Debug, Default)]
struct Connection {
    session: Option<Session>,
    rests_until: Option<Instant>,
    books: Books,
}

/// What the server has reported.
#[derive(Debug, Default)]
pub(super) struct Books {
    pub(super) headers: Headers,
    pub(super) histories: Histories,
    /// Coins whose spending is watched, and the hashes of their scripts.
    pub(super) coins: BTreeMap<(Hash, u32), String>,
    /// Coins that the server does not have, and its newest block then.
    pub(super) lacks: BTreeMap<(Hash, u32), Tip>,
    /// Transactions that were read.
    pub(super) transactions: BTreeMap<Hash, Transaction>,
    /// It has been reported that the server warms up.
    warms_up: bool,
    /// Until then the histories are not gone on with.
    slow_until: Option<Instant>,
}

/// What is left to do for whoever waits for hints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tended {
    /// Nothing: the server speaks next.
    Done,
    /// There is more to ask for.
    More,
    /// More is asked for when the server has had a rest.
    Slow,
    /// Somebody else works with the server, and hears what it says.
    Busy,
}

impl Link {
    /// Nobody is connected yet.
    pub(crate) fn new(config: &ElectrumConfig) -> Self {
        Self {
            config: config.clone(),
            connection: Mutex::default(),
            news: News::default(),
        }
    }

    pub(super) fn url(&self) -> &str {
        &self.config.url
    }

    /// Works with the server, whose newest block is known and whose notices have been
    /// heard. It is connected to where nobody is, and left where it fails.
    pub(super) fn work<T>(
        &self,
        work: impl FnOnce(&mut Books, &mut Session) -> Result<T, ChainError>,
    ) -> Result<T, ChainError> {
        self.work_at(&mut self.connection(), work)
    }

    /// The same once all histories are known.
    pub(super) fn work_with_histories<T>(
        &self,
        work: impl FnOnce(&mut Books, &mut Session) -> Result<T, ChainError>,
    ) -> Result<T, ChainError> {
        self.work(|books, session| {
            let until = Instant::now() + TIMEOUT;
            self.read_histories(books, session, until)?;
            work(books, session)
        })
    }

    /// Hears what the server says, and goes on asking for what is not known.
    pub(super) fn tend(&self) -> Result<Tended, ChainError> {
        let mut connection = match self.connection.try_lock() {
            Ok(connection) => connection,
            Err(TryLockError::WouldBlock) => return Ok(Tended::Busy),
            Err(TryLockError::Poisoned(connection)) => connection.into_inner(),
        };
        self.work_at(&mut connection, |books, session| {
            let read = self.read_histories(books, session, Instant::now());
            match read {
                Ok(()) => Ok(Tended::Done),
                Err(_) if books.slow_until.is_some() => Ok(Tended::Slow),
                Err(ChainError::WarmingUp(_)) if session.is_alive() => Ok(Tended::More),
                Err(error) => Err(error),
            }
        })
    }

    fn work_at<T>(
        &self,
        connection: &mut Connection,
        work: impl FnOnce(&mut Books, &mut Session) -> Result<T, ChainError>,
    ) -> Result<T, ChainError> {
        let mut session = match connection.session.take() {
            Some(session) if session.is_alive() => session,
            _ => self.open(connection)?,
        };
        let books = &mut connection.books;
        let done = self
            .hear(books, &mut session)
            .and_then(|()| work(books, &mut session));
        if session.is_limited() {
            connection.rests_until = Some(Instant::now() + REST);
        }
        let lies = matches!(done, Err(ChainError::Unproven { .. }));
        if session.is_alive() && !session.is_limited() && !lies {
            connection.session = Some(session);
        } else {
            self.news.connected(None);
        }
        done
    }

    fn open(&self, connection: &mut Connection) -> Result<Session, ChainError> {
        self.news.connected(None);
        if connection
            .rests_until
            .is_some_and(|until| Instant::now() < until)
        {
            let why = "it has limited what one client may ask, and is left alone for a while";
            return Err(ChainError::Unreachable(why.to_owned()));
        }
        let mut session = Session::open(&self.config)?;
        // A server that still indexes reports its newest block, and answers nothing else.
        session.call("server.ping", json!([]))?;
        connection.books.headers.forget();
        connection.books.histories.forget_subscriptions();
        self.news.connected(Some(session.stream()?));
        Ok(session)
    }

    /// Takes in what the server has said unasked.
    fn hear(&self, books: &mut Books, session: &mut Session) -> Result<(), ChainError> {
        session.listen()?;
        let notices = session.take_notices();
        let mut news = match notices.header {
            Some(header) => books.headers.on_newest(header)?,
            None => false,
        };
        if books.headers.tip().is_none() || session.silence() > SILENCE_MAX {
            news |= books.headers.ask_newest(session)?;
        }
        if news {
            books.histories.new_block(books.coins.values());
            self.news.notify(&Hint::Block, None);
        }
        books.histories.on_statuses(notices.scripts);
        Ok(())
    }

    /// Asks for what is not known of the histories, until then at least once.
    fn read_histories(
        &self,
        books: &mut Books,
        session: &mut Session,
        until: Instant,
    ) -> Result<(), ChainError> {
        while let Some((done, all)) = books.histories.progress() {
            let rests = books.slow_until.is_some_and(|slow| Instant::now() < slow);
            if !rests {
                books.slow_until = None;
                let learned = books.histories.go_on(session)?;
                let is_over = books.histories.progress().is_none();
                if learned.anything || (is_over && books.warms_up) {
                    let hint = Hint::Gap { topic: "script" };
                    self.news.notify(&hint, learned.lowest);
                }
                if is_over {
                    break;
                }
                if session.is_slow() {
                    books.slow_until = Some(Instant::now() + SLOW_REST);
                }
            }
            if books.slow_until.is_some() || Instant::now() >= until {
                books.warms_up = true;
                let reason = format!("it has told of {done} of {all} addresses");
                return Err(ChainError::WarmingUp(reason));
            }
        }
        books.warms_up = false;
        Ok(())
    }

    fn connection(&self) -> MutexGuard<'_, Connection> {
        self.connection
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }
}
