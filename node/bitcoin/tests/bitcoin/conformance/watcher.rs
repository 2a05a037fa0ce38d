//! One node's view over one backend, and what it has said.

use std::{
    collections::BTreeMap,
    time::{Duration, Instant},
};

use bitcoin::hashes::Hash as _;
use dctrl_bitcoin::{
    Backend, Backends, ChainAdaptor, ChainSource, Hint, Hints, Tip,
    sight::{Saying, Sight, Subject},
};
use dctrl_proto::v1::{BusBody, PaymentView, TipAgreed, TopUp, TopUpIssued, bus_body::Event};

/// How long anything may take, on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Between two requests to a server that polls its bitcoind.
const PAUSE: Duration = Duration::from_millis(100);
/// How far a watcher looks back for what is older than it knows.
const RESCAN_BLOCKS: u32 = 20;
/// Height of the federation's ledger, at which everything happens.
const LEDGER_HEIGHT: u64 = 7;

/// What was said last of all payments, counted.
#[derive(Debug, Default)]
pub(crate) struct Said {
    pub(crate) waiting: usize,
    pub(crate) in_blocks: usize,
    pub(crate) gone: usize,
}

pub(crate) struct Watcher {
    adaptor: ChainAdaptor,
    hints: Hints,
    sight: Sight,
    said: BTreeMap<Subject, PaymentView>,
    sayings: usize,
    mined: usize,
    addresses: u32,
}

impl Watcher {
    pub(crate) fn new(backend: &Backend) -> Self {
        let adaptor = ChainAdaptor::new(&Backends::from(backend.clone())).unwrap();
        let mut hints = adaptor.hints(&zmq::Context::new()).unwrap();
        Self {
            adaptor,
            hints: hints.remove(0),
            sight: Sight::regtest(None, RESCAN_BLOCKS),
            said: BTreeMap::new(),
            sayings: 0,
            mined: 0,
            addresses: 0,
        }
    }

    /// The federation has given out an address.
    pub(crate) fn watch(&mut self, address: &str) {
        self.addresses += 1;
        let top_up = TopUp {
            address: address.to_owned(),
            address_index: self.addresses,
            member_id: "m".into(),
            ..TopUp::default()
        };
        let body = BusBody {
            height: LEDGER_HEIGHT,
            event: Some(Event::TopUp(TopUpIssued {
                top_up: Some(top_up),
            })),
            ..BusBody::default()
        };
        self.sight.frame(&body, None);
    }

    /// The federation has given out so many that nobody pays.
    pub(crate) fn watch_others(&mut self, count: u32) {
        for number in 0..count {
            let mut hash = [0xee; 20];
            hash[..4].copy_from_slice(&number.to_be_bytes());
            let hash = bitcoin::WPubkeyHash::from_byte_array(hash);
            let script = bitcoin::ScriptBuf::new_p2wpkh(&hash);
            let address = bitcoin::Address::from_script(&script, bitcoin::Network::Regtest);
            self.watch(&address.unwrap().to_string());
        }
    }

    /// The federation agrees on the present tip; its height.
    pub(crate) fn agree(&mut self) -> u32 {
        let tip = self.tip();
        let body = BusBody {
            height: LEDGER_HEIGHT,
            event: Some(Event::Tip(TipAgreed {
                height: tip.height,
                hash: tip.hash.0.to_vec(),
            })),
            ..BusBody::default()
        };
        self.sight.frame(&body, None);
        tip.height
    }

    fn tip(&self) -> Tip {
        self.adaptor.tip().unwrap()
    }

    /// Of the backend's newest block.
    pub(crate) fn height(&self) -> u32 {
        self.tip().height
    }

    /// Whether the next poll reads blocks again.
    pub(crate) fn will_rescan(&self) -> bool {
        self.sight.will_rescan()
    }

    /// Polls the chain and all of the mempool, as the notifier does now and then,
    /// and says what is new.
    pub(crate) fn poll(&mut self) {
        self.sight.compare_mempool();
        self.poll_news();
    }

    /// Polls as the notifier does when there is a hint.
    fn poll_news(&mut self) {
        if let Err(error) = self.sight.refresh(&self.adaptor, &|| true) {
            eprintln!("a look failed: {error}");
            return;
        }
        for (subject, saying) in self.sight.unsaid() {
            self.sight.said(&subject);
            if let Saying::Payment(view) = saying {
                self.sayings += 1;
                self.mined += usize::from(view.view() == PaymentView::InBlock);
                self.said.insert(subject, view.view());
            }
        }
    }

    /// Hears what the backend hints at, as `faults` lets it through, and polls
    /// where that asks for it.
    pub(crate) fn hear(&mut self, faults: impl FnOnce(Vec<Hint>) -> Vec<Hint>) {
        let mut heard = Vec::new();
        while let Some(hint) = self.hints.next(PAUSE) {
            heard.push(hint);
        }
        let mut news = false;
        for hint in faults(heard) {
            news |= self.sight.hint(hint);
        }
        if news {
            self.poll_news();
        }
    }

    /// Hears hints, and polls only if they ask for it.
    pub(crate) fn hear_until(&mut self, what: &str, is: impl Fn(&Said) -> bool) {
        let deadline = Instant::now() + TIMEOUT;
        while !is(&self.count()) {
            assert!(Instant::now() < deadline, "timed out: {what}");
            self.hear(|hints| hints);
        }
    }

    /// Waits until hints come: a subscription takes a moment. `happen` makes one.
    pub(crate) fn gets_hint(&mut self, happen: impl Fn()) {
        let deadline = Instant::now() + TIMEOUT;
        let mut heard = false;
        while !heard {
            assert!(Instant::now() < deadline, "timed out: a first hint");
            happen();
            self.hear(|hints| {
                heard = hints.iter().any(|hint| !matches!(hint, Hint::Gap { .. }));
                hints
            });
        }
    }

    pub(crate) fn until(&mut self, what: &str, is: impl Fn(&Said) -> bool) {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            self.poll();
            let said = self.count();
            if is(&said) {
                return;
            }
            assert!(Instant::now() < deadline, "timed out: {what}: {said:?}");
            self.hear(|hints| hints);
        }
    }

    /// Waits for a server that polls its bitcoind, and polls it.
    pub(crate) fn until_height(&mut self, height: u32) {
        let deadline = Instant::now() + TIMEOUT;
        while self.height() < height {
            assert!(Instant::now() < deadline, "timed out: block {height}");
            self.hear(|hints| hints);
        }
        self.poll();
    }

    fn count(&self) -> Said {
        let count = |view| self.said.values().filter(|one| **one == view).count();
        Said {
            waiting: count(PaymentView::InMempool),
            in_blocks: count(PaymentView::InBlock),
            gone: count(PaymentView::Absent),
        }
    }

    /// How often anything was said of payments.
    pub(crate) fn sayings(&self) -> usize {
        self.sayings
    }

    /// How often it was said that a payment is in a block.
    pub(crate) fn mined(&self) -> usize {
        self.mined
    }

    /// Of how many payments something was said.
    pub(crate) fn payments(&self) -> usize {
        self.said.len()
    }
}

/// Half of the hints, some of them twice, in another order.
pub(crate) fn faulty(hints: Vec<Hint>, seed: u64) -> Vec<Hint> {
    let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
    let mut random = || {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= state << 17;
        state
    };
    let mut through = Vec::new();
    for hint in hints {
        match random() % 4 {
            0 | 1 => {}
            2 => through.push(hint),
            _ => through.extend([hint.clone(), hint]),
        }
    }
    for last in (1..through.len()).rev() {
        let other = usize::try_from(random() % (last as u64 + 1)).unwrap();
        through.swap(last, other);
    }
    through
}
