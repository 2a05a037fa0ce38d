//! What the machine shows to people, and the input that it takes from them.
//!
//! The screen trusts no single node. It asks for a price itself, with the machine's own
//! key, and shows an address only if a quorum has signed it and the federation's wallet
//! derives the same ([`checkout`]). It is a subscriber next to the loop that moves the goods,
//! and can neither hold it up nor give it orders.
//!
//! - [`catalogue`]: what is sold, and why not,
//! - [`checkout`]: the purchase at hand, a pure state machine,
//! - [`pad`]: a fob and its PIN,
//! - [`codes`]: the claim codes of those who have left,
//! - [`screen_state`]: both, and whoever waits for a change,
//! - [`listener`]: receives the nodes' records and events,
//! - [`quoter`]: asks the federation for prices,
//! - [`scene`]: what is to be shown,
//! - [`page`] and [`serve`]: a page for a browser on the machine itself,
//! - [`terminal`]: the same as text,
//! - [`keys`]: keys that are wired to lines,
//! - [`basket`] and [`basket_page`]: a fridge, and selling offline.
//!
//! All that it can ask of the loop is a [`Request`], which the loop checks for itself.

mod catalogue;
mod checkout;
mod codes;
mod fridge;
mod fridge_page;
mod keys;
mod listener;
mod pad;
mod page;
mod photos;
mod quoter;
mod scene;
mod screen_state;
mod serve;
mod terminal;

use std::str::FromStr;
use std::sync::Arc;

use dctrl_auth::Identity;
use dctrl_client::follow::{Federation, Rosters};
use dctrl_client::subscriber::Common;
use dctrl_client::worker::{Health, Running, StartError};
use dctrl_proto::fob::PinSecret;
use dctrl_proto::genesis::simulated_chain_genesis;
use dctrl_proto::v1::{Genesis, MachineId};
use dctrl_ui::components::{
    accent::{Accent, NoColour},
    pictures::{PictureError, Pictures},
};
use dctrl_wallet::Wallets;

use crate::clock;
use crate::config::{Config, ScreenKind};
use crate::sensor::SensorError;
use checkout::{Checkout, Moment};

pub(crate) use keys::Key;
pub(crate) use screen_state::{Request, ScreenState};
pub use terminal::restore as restore_terminal;

/// Why there is no screen.
#[derive(Debug, thiserror::Error)]
pub enum ScreenError {
    /// No addresses can be derived from the federation's wallet.
    #[error("the genesis describes no wallet: {0}")]
    Wallet(String),
    /// The accent colour is invalid.
    #[error("`screen_accent`: {0}")]
    Accent(#[from] NoColour),
    /// The product pictures cannot be loaded.
    #[error("`screen_pictures`: {0}")]
    Pictures(#[from] PictureError),
    /// The page cannot be served.
    #[error("`screen_listen`: {0}")]
    Http(#[from] dctrl_http::HttpError),
    /// A thread or an event source could not be created.
    #[error("the screen cannot be started: {0}")]
    Io(#[from] std::io::Error),
    /// The bus cannot be followed.
    #[error(transparent)]
    Start(#[from] StartError),
    /// The PIN key cannot be read.
    #[error("`pin_key`: {0}")]
    PinKey(#[from] dctrl_auth::key_file::KeyFileError),
    /// A button's line cannot be read.
    #[error("a key: {0}")]
    Key(#[from] SensorError),
}

/// A screen at work.
pub(crate) struct Screen {
    pub(crate) running: Running,
    pub(crate) screen_state: Arc<ScreenState>,
}

/// What determines the screen's appearance.
pub(crate) struct Appearance {
    /// The machine's name.
    pub(crate) machine: MachineId,
    /// The federation's.
    pub(crate) federation: String,
    /// The site's colour.
    pub(crate) accent: Option<Accent>,
    /// Of products.
    pub(crate) pictures: Pictures,
    /// Where a node has its pages, for a phone to go on with.
    pub(crate) pages: Option<String>,
    /// Whether the chain is simulated, so that a page can pay.
    pub(crate) plays: bool,
}

/// What the screen needs of the agent.
pub(crate) struct ScreenContext<'a> {
    pub(crate) config: &'a Config,
    pub(crate) genesis: &'a Genesis,
    pub(crate) context: zmq::Context,
    pub(crate) federation: Federation,
    pub(crate) rosters: Rosters,
    pub(crate) nodes: Vec<usize>,
    pub(crate) identity: Arc<Identity>,
}

/// Starts the screen that the settings name. A machine without one goes on: phones can buy
/// from it.
pub(crate) fn start(screen_context: ScreenContext<'_>) -> Option<Screen> {
    open(screen_context).unwrap_or_else(|error| {
        tracing::error!("there is no screen: {error}");
        None
    })
}

fn open(screen_context: ScreenContext<'_>) -> Result<Option<Screen>, ScreenError> {
    let config = screen_context.config;
    if config.screen == ScreenKind::None {
        return Ok(None);
    }
    let appearance = appearance(config, screen_context.genesis)?;
    let wallet = wallet(screen_context.genesis)?;
    let clock::Now { boot_ms, wall_ms } = clock::now();
    let now = Moment {
        boot_ms,
        time_ms: wall_ms,
    };
    let checkout = Checkout::new(&config.machine, wallet, &config.journal, now);
    let common = Common {
        context: screen_context.context,
        federation: screen_context.federation,
        rosters: screen_context.rosters,
        nodes: screen_context.nodes,
        identity: screen_context.identity,
        seat: Arc::new(|| None),
        clock: Arc::new(|| clock::now().wall_ms),
    };

    let health = Health::default();
    let mut running = Running::new("screen", health.clone());
    let (screen_state, asks) = ScreenState::new(&config.machine, checkout, screen_context.genesis);
    screen_state.set_up(config);
    let screen_state = Arc::new(screen_state);
    keys::start(&mut running, config, &screen_state)?;
    listener::start(
        &mut running,
        &common,
        &config.machine,
        &screen_state,
        &health,
    )?;
    let shared_key = config.pin_key.as_deref().map(Identity::load).transpose()?;
    let pin_secret = PinSecret::new(&shared_key.as_ref().unwrap_or(&common.identity).seed());
    quoter::start(
        &mut running,
        &common,
        &config.machine,
        pin_secret,
        &screen_state,
        asks,
    )?;
    match config.screen {
        ScreenKind::None => {}
        ScreenKind::Page => serve::start(
            &mut running,
            config.screen_listen,
            Arc::clone(&screen_state),
            appearance,
        )?,
        ScreenKind::Terminal => {
            terminal::start(&mut running, Arc::clone(&screen_state), appearance)?
        }
    }
    Ok(Some(Screen {
        running,
        screen_state,
    }))
}

/// Tries the settings of the screen.
///
/// # Errors
/// [`ScreenError`].
pub(crate) fn check(config: &Config, genesis: &Genesis) -> Result<Option<String>, ScreenError> {
    let shown = match config.screen {
        ScreenKind::None => return Ok(None),
        ScreenKind::Page => {
            let listen = config.screen_listen;
            format!("a browser on this machine shows what is sold: http://{listen}/")
        }
        ScreenKind::Terminal => "this terminal shows what is sold".to_owned(),
    };
    appearance(config, genesis)?;
    wallet(genesis)?;
    Ok(Some(shown))
}

fn appearance(config: &Config, genesis: &Genesis) -> Result<Appearance, ScreenError> {
    let accent = config.screen_accent.as_deref().map(Accent::from_str);
    let pictures = config.screen_pictures.as_deref().map(Pictures::read);
    let pages = config.screen_pages.as_deref();
    Ok(Appearance {
        machine: config.machine.clone(),
        federation: genesis.name.clone(),
        accent: accent.transpose()?,
        pictures: pictures.transpose()?.unwrap_or_default(),
        pages: pages.map(|url| url.trim_end_matches('/').to_owned()),
        plays: genesis.chain_genesis_hash == simulated_chain_genesis(),
    })
}

fn wallet(genesis: &Genesis) -> Result<Wallets, ScreenError> {
    Wallets::parse(&genesis.network, genesis.wallets(None).descriptors()).map_err(|problems| {
        let all: Vec<String> = problems.iter().map(ToString::to_string).collect();
        ScreenError::Wallet(all.join(" "))
    })
}
