//! A machine among nodes that show an address of their own.

use std::{
    fs,
    path::Path,
    process::Command,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use anyhow::{Context, Result, ensure};
use dctrl_auth::Identity;
use dctrl_client::follow::testing::FakeFederation;
use dctrl_proto::{
    action::Payload,
    v1::{
        ActionBody, Beacon, BusBody, Genesis, Sats, Slot, SlotChanged, Vend, VendChanged,
        VendQuote, VendState, bus_body::Event,
    },
};
use prost::Message;

use super::browser::{Browser, SHOWN_LIMIT};
use crate::{
    federation::{MACHINE, SLOT_SATS},
    ports::free_ports,
    process::Process,
    programs::Programs,
    trace::now_ms,
    wait::until,
};

/// Of the liar's wallet, for all that the screen knows.
const LIE: &str = "bcrt1qliarliarliarliarliarliarliarliarliarliar";
/// A frame that counts would be on the screen by then.
const SHOWN_BY: Duration = Duration::from_millis(1500);
const QUOTE_LIMIT: Duration = Duration::from_secs(20);

/// What the nodes have heard of the machine's wish.
type Heard = Arc<Mutex<Option<VendQuote>>>;

/// Nodes that say what the test wants, and a vend whose address is the wallet's own.
struct Nodes<'a> {
    fake: FakeFederation,
    heard: Heard,
    honest: &'a Vend,
}

/// Buys at a machine whose nodes lie, first one alone and then a quorum; shown is only the
/// address of `honest`, which is the wallet's own. Returns how many lies were not shown.
pub(super) async fn lie(
    programs: &Programs,
    genesis: &Path,
    honest: &Vend,
    browser: &Browser<'_>,
) -> Result<usize> {
    let nodes = Nodes::found(genesis, honest)?;
    let ports = free_ports()?;
    let screen = format!("127.0.0.1:{}", ports.base());
    let folder = tempfile::tempdir()?;
    let _agent = agent(programs, folder.path(), &nodes.fake.genesis, &screen)?;
    let url = format!("http://{screen}/");
    until(QUOTE_LIMIT, "the other machine's screen", async || {
        Ok(browser.open(&url).await.is_ok().then_some(()))
    })
    .await?;

    tokio::select! {
        shopped = shop(&nodes, browser) => shopped?,
        () = nodes.answer_heartbeats() => {}
    }
    drop(nodes);
    browser.read("#offline").await?;
    browser.check_page("kiosk-offline").await?;
    Ok(2)
}

async fn shop(nodes: &Nodes<'_>, browser: &Browser<'_>) -> Result<()> {
    let (slot, honest) = (format!("#slot-{SLOT_SATS}"), nodes.honest);
    // Checking a page can take longer than the machine waits for a price, so the nodes never
    // answer this request.
    browser.touch(&slot).await?;
    nodes.wish().await?;
    browser.check_page("kiosk-asking").await?;

    choose_again(browser, &slot).await?;
    let quote = nodes.wish().await?;
    nodes.one_says(LIE, &quote);
    tokio::time::sleep(SHOWN_BY).await;
    ensure!(
        !browser.text().await?.contains(LIE),
        "one node's address is shown"
    );

    nodes.all_say(LIE, &quote);
    browser.read("#back").await?;
    let text = browser.text().await?;
    ensure!(
        !text.contains(LIE),
        "an address outside the wallet is shown"
    );
    ensure!(text.contains("not genuine"), "nobody is warned: {text}");
    browser.check_page("kiosk-lie").await?;

    choose_again(browser, &slot).await?;
    let quote = nodes.wish().await?;
    nodes.all_say(&honest.address, &quote);
    let shown = browser.read("#address").await?;
    ensure!(shown == honest.address, "{shown} is shown");
    Ok(())
}

/// Chooses a product after a refusal, which may have left the screen by itself meanwhile.
async fn choose_again(browser: &Browser<'_>, slot: &str) -> Result<()> {
    until(SHOWN_LIMIT, "the list of products", async || {
        browser.touch_if_shown("#back").await?;
        Ok(browser.touch_if_shown(slot).await?.then_some(()))
    })
    .await
}

impl<'a> Nodes<'a> {
    /// Four of them, for the wallet and the goods of a real federation.
    fn found(genesis: &Path, honest: &'a Vend) -> Result<Self> {
        let founded: Genesis = serde_json::from_slice(&fs::read(genesis)?)?;
        let fake = FakeFederation::start(4, |genesis| {
            genesis.network.clone_from(&founded.network);
            genesis.descriptor.clone_from(&founded.descriptor);
            genesis.products.clone_from(&founded.products);
            genesis.slots.clone_from(&founded.slots);
        });
        fake.set_records(0, slots(&founded.slots));
        let heard = Heard::default();
        let wishes = Arc::clone(&heard);
        fake.on_submit(Box::new(move |action| {
            let body = ActionBody::decode(action.body.as_slice()).unwrap_or_default();
            if body.name == VendQuote::NAME {
                let quote = VendQuote::decode(body.payload.as_slice()).ok();
                *wishes.lock().unwrap_or_else(PoisonError::into_inner) = quote;
            }
            None
        }));
        Ok(Self {
            fake,
            heard,
            honest,
        })
    }

    /// Makes blocks for ever, or the machine would take it that there is no quorum.
    async fn answer_heartbeats(&self) {
        loop {
            let beacon = (
                format!("machine.{MACHINE}.beacon"),
                Event::Beacon(Beacon::default()),
            );
            self.fake.commit(now_ms(), vec![beacon]);
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    }

    /// What the machine asks for; reported once.
    async fn wish(&self) -> Result<VendQuote> {
        until(QUOTE_LIMIT, "the machine to ask for a price", async || {
            let mut heard = self.heard.lock().unwrap_or_else(PoisonError::into_inner);
            Ok(heard.take())
        })
        .await
    }

    fn answer(&self, address: &str, quote: &VendQuote) -> (String, Event) {
        let vend = Some(Vend {
            address: address.to_owned(),
            claim_key: quote.claim_key.clone(),
            state: VendState::Reserved.into(),
            expires_at_ms: now_ms() + 600_000,
            received_sats: Sats::ZERO,
            credited_sats: Sats::ZERO,
            ..self.honest.clone()
        });
        (format!("vend.{MACHINE}"), Event::Vend(VendChanged { vend }))
    }

    /// One node alone shows an address.
    fn one_says(&self, address: &str, quote: &VendQuote) {
        let (topic, event) = self.answer(address, quote);
        let height = self.fake.height() + 1;
        let body = BusBody {
            topic,
            cluster: self.fake.federation.cluster.to_vec(),
            height,
            time_ms: now_ms(),
            event: Some(event),
            ..BusBody::default()
        };
        for frame in self.fake.seal(height, now_ms(), &[body], 1) {
            self.fake.publish(&frame);
        }
    }

    /// A quorum shows an address.
    fn all_say(&self, address: &str, quote: &VendQuote) {
        self.fake
            .commit(now_ms(), vec![self.answer(address, quote)]);
    }
}

fn slots(slots: &[Slot]) -> Vec<BusBody> {
    let record = |slot: &Slot| BusBody {
        topic: format!("slot.{}", slot.machine_id),
        event: Some(Event::Slot(SlotChanged {
            slot: Some(slot.clone()),
        })),
        ..BusBody::default()
    };
    slots.iter().map(record).collect()
}

fn agent(programs: &Programs, folder: &Path, genesis: &Genesis, screen: &str) -> Result<Process> {
    fs::write(folder.join("genesis.json"), serde_json::to_vec(genesis)?)?;
    Identity::generate()?.save(&folder.join("agent.key"))?;
    let settings = format!(
        "genesis = \"genesis.json\"\nkey = \"agent.key\"\nmachine = \"{MACHINE}\"\n\
         journal = \"journal\"\nscreen = \"page\"\nscreen_listen = \"{screen}\"\n\
         [actuator]\nkind = \"fake\"\ntrace = \"trace\"\n"
    );
    let file = folder.join("agent.toml");
    fs::write(&file, settings)?;
    let mut command = Command::new(programs.agent());
    command.arg("--config").arg(file);
    Process::start("the other machine", &command, &folder.join("log"))
        .context("the agent among liars does not start")
}
