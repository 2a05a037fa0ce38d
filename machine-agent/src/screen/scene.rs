//! What the screen shows, before it is a page or text.

use dctrl_proto::v1::{BasketLine, Product, Vend, Verdict};
use dctrl_ui::components::{goods::Good, stage::Stage};

/// One of these is on the screen at any time.
#[derive(Clone, Debug)]
pub(super) enum Scene {
    /// What there is has not been heard yet.
    Starting,
    /// Nobody is there.
    Idle,
    /// The federation does not answer.
    Offline,
    /// Nothing can be sold, and why.
    Broken(String),
    /// What there is; `marked` is the slot that the keys stand on.
    Choose {
        goods: Vec<Good>,
        marked: Option<String>,
    },
    /// The price of this slot is asked for.
    Asking(String),
    /// There is none, and why.
    Refused(String),
    /// Somebody buys.
    Buying(Box<Sale>),
    /// It is paid, and the machine waits for the key of this slot.
    PressKey(String),
    /// Goods go into a basket.
    Shopping(Box<Shopping>),
    /// A PIN is typed, for `what`.
    Pin {
        prompt: String,
        what: String,
        digits: usize,
    },
    /// The machine is a door, which may just have decided.
    Door(Option<Verdict>),
}

/// A purchase with what people see of it.
#[derive(Clone, Debug)]
pub(super) struct Sale {
    pub(super) stage: Stage,
    pub(super) vend: Vend,
    pub(super) product: Product,
    pub(super) code: String,
    /// The federation's time.
    pub(super) time_ms: u64,
    /// The buyer has asked to pay on the chain instead of by Lightning.
    pub(super) on_chain: bool,
}

/// A basket with what can go into it.
#[derive(Clone, Debug)]
pub(super) struct Shopping {
    pub(super) goods: Vec<Good>,
    /// Each with its description.
    pub(super) lines: Vec<(String, BasketLine)>,
    pub(super) currency: String,
    pub(super) sale_id: String,
    pub(super) progress: super::fridge::Progress,
    pub(super) note: String,
    pub(super) is_fridge: bool,
    pub(super) is_offline: bool,
    /// What is chosen next is an empty bottle.
    pub(super) is_returning: bool,
    pub(super) takes_empties: bool,
    pub(super) has_accounts: bool,
    pub(super) takes_fobs: bool,
    pub(super) takes_bitcoin: bool,
}
