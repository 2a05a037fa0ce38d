//! Starts the worker that compares several backends with each other.

use std::sync::{Arc, OnceLock};

use dctrl_client::worker::{Context, Error, Next, Running, Waker, Worker};

use super::{
    super::{
        ChainAdaptor,
        checker::{CHECK_EVERY, Checker},
        cross::Cross,
        sync::Begin,
    },
    ChainNotifierConfig, cursor,
};
use crate::StartError;

/// The two workers wake each other. This is set when the notifier has started, too.
pub(super) type NotifierWaker = Arc<OnceLock<Waker>>;

struct Comparison {
    checker: Checker,
    notifier: NotifierWaker,
}

impl Worker for Comparison {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        if self.checker.round(&|| context.keep_going())
            && let Some(notifier) = self.notifier.get()
        {
            notifier.wake();
        }
        Ok(Next::After(CHECK_EVERY))
    }

    fn finish(&mut self, _: &Context) {
        self.checker.finish();
    }
}

/// Starts it if there are several backends. Wake it when there is something new to compare.
pub(super) fn start(
    running: &mut Running,
    config: &ChainNotifierConfig,
    cross: &Cross,
    notifier: &NotifierWaker,
) -> Result<Option<Waker>, StartError> {
    let backends = &config.backends;
    if !backends.are_several() {
        return Ok(None);
    }
    let begin = Begin {
        cursor: config.cursor.as_deref().and_then(cursor::read),
        rescan_blocks: config.rescan_blocks,
    };
    let (adaptor, genesis) = (ChainAdaptor::new(backends)?, config.genesis_hash);
    Ok(Some(running.start(Comparison {
        checker: Checker::new(adaptor, genesis, begin, cross.clone(), backends.grace()),
        notifier: notifier.clone(),
    })?))
}
