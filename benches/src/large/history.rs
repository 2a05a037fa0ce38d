//! Writes the years of a club into the folder of a federation of one node.
//!
//! Every month each member gets an invoice, and all but one in forty pay it. Every day each machine
//! sells two drinks from members' accounts, and each tool is booked twice. The node's own engine
//! orders and applies all of that, with the clock set back.

mod books;
mod workshop;

use std::{fs, path::Path, time::Duration};

use anyhow::Result;
use dctrl_auth::{Identity, fresh_request_id};
use dctrl_bench_node::fill::{Filling, NodeFiles};
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_proto::{
    action,
    calendar::Zone,
    genesis::cluster_id,
    v1::{Genesis, product::Price},
};
use dctrl_testnet::MACHINE;
use serde_json::{Value, json};

use super::Size;
use crate::import::{SITE, club, member_id, site};

const DAY: Duration = Duration::from_secs(24 * 60 * 60);
const SLOTS: u32 = 10;
const SALES_A_DAY: u32 = 2;
/// Each slot is refilled after it has sold this many.
const CAPACITY: u32 = 12;
/// Actions that are handed in before the next wait, so that few blocks have to defer any.
const ACTIONS_AT_ONCE: u32 = 100;

/// The key of the member with this number.
pub(super) fn member_key(number: u32) -> Identity {
    key(1, number)
}

fn key(kind: u8, number: u32) -> Identity {
    let mut seed = [kind; 32];
    seed[..4].copy_from_slice(&number.to_be_bytes());
    Identity::from_seed(&seed)
}

fn machine_id(number: u32) -> String {
    format!("machine-{number:03}")
}

/// Writes the history into a folder that `dctrl testnet init` has made. Call it on a thread that
/// may block, while nothing else in this process needs the clock.
pub(super) fn write(dir: &Path, size: Size) -> Result<()> {
    let days = 365 * size.years;
    clock::set_behind(DAY * days);
    let genesis = backdate(&dir.join("genesis.json"))?;
    let files = NodeFiles {
        key: dir.join("node-1/node.key"),
        genesis: dir.join("genesis.json"),
        data: dir.join("node-1/data"),
        listen: genesis.nodes[0].gossip_endpoint.clone(),
        join: false,
    };
    let mut writer = Writer {
        filling: Filling::open(&files)?,
        cluster: cluster_id(&genesis),
        pending: 0,
    };
    let club = Club {
        size,
        node: Identity::load(&files.key)?,
        operator: Identity::load(&dir.join("keys/operator.key"))?,
        members: (0..size.members).map(member_key).collect(),
        machines: (0..size.machines).map(|number| key(2, number)).collect(),
    };
    club.found(&mut writer)?;
    club.open_books(&mut writer)?;
    club.add_tools(&mut writer)?;
    for day in 0..days {
        clock::set_behind(DAY * (days - 1 - day));
        club.live(&mut writer, day)?;
    }
    writer.filling.stop()
}

/// Moves the genesis to the clock's time. One price a day has to be enough, and the purchases that are
/// measured later must not run out of goods or money.
fn backdate(path: &Path) -> Result<Genesis> {
    let mut genesis: Genesis = serde_json::from_slice(&fs::read(path)?)?;
    genesis.created_at_ms = clock::now_ms();
    genesis.policy.get_or_insert_default().price_age_ms_max = u32::try_from(3 * DAY.as_millis())?;
    for product in &mut genesis.products {
        product.price = Some(Price::PriceSats(1));
    }
    for slot in genesis
        .slots
        .iter_mut()
        .filter(|slot| slot.machine_id == MACHINE)
    {
        (slot.capacity, slot.stock, slot.received) = (10_000, 10_000, 10_000);
    }
    fs::write(path, serde_json::to_vec(&genesis)?)?;
    Ok(genesis)
}

struct Writer {
    filling: Filling,
    cluster: [u8; 32],
    pending: u32,
}

impl Writer {
    fn say(&mut self, signer: &Identity, name: &str, payload: Value) -> Result<()> {
        let action = action::find(name)?;
        let (payload, expires_at_ms) = (
            action.payload_from_json(&payload.to_string())?,
            clock::now_ms() + 3_600_000,
        );
        let signed = signer.sign_encoded(
            &self.cluster,
            fresh_request_id(),
            expires_at_ms,
            action,
            payload,
        );
        self.filling.hand_in(&signed)?;
        self.pending += 1;
        if self.pending == ACTIONS_AT_ONCE {
            self.wait()?;
        }
        Ok(())
    }

    fn wait(&mut self) -> Result<()> {
        self.pending = 0;
        self.filling.wait().map(drop)
    }
}

struct Club {
    size: Size,
    node: Identity,
    operator: Identity,
    members: Vec<Identity>,
    machines: Vec<Identity>,
}

impl Club {
    fn found(&self, writer: &mut Writer) -> Result<()> {
        self.price(writer)?;
        let mut say = |name: &str, payload| writer.say(&self.operator, name, payload);
        say("site.set", site())?;
        say(
            "tab.cash",
            json!({"member_id": "alice", "sats": 20_000, "reason": "till"}),
        )?;
        say("club.set", club(1))?;
        say(
            "account.terms",
            json!({"terms": {"site_id": SITE, "currency": "EUR", "credit_limit": 5_000, "no_day_limit": true}}),
        )?;
        for slot in 0..SLOTS {
            let price = json!({"price_fiat": {"currency": "EUR", "minor_units": 150}});
            say(
                "product.set",
                json!({"product": {"id": format!("drink-{slot}"), "name": format!("Drink {slot}"), "price": price}}),
            )?;
        }
        writer.wait()?;
        for (number, key) in (0..).zip(&self.machines) {
            let (id, curve_key) = (machine_id(number), hex::encode(key.curve_public()));
            let key = hex::encode(key.public_key());
            let machine = json!({"id": id, "site": SITE, "enabled": true, "key": key, "curve_key": curve_key});
            writer.say(&self.operator, "machine.set", json!({"machine": machine}))?;
            for slot in 0..SLOTS {
                let (name, product_id) = (format!("A{slot}"), format!("drink-{slot}"));
                let set = json!({"machine_id": id, "slot": name, "product_id": product_id, "capacity": CAPACITY});
                writer.say(&self.operator, "slot.set", set)?;
            }
        }
        for (number, key) in (0..).zip(&self.members) {
            let (id, key) = (member_id(number), hex::encode(key.public_key()));
            let member = json!({"id": id, "key": key, "roles": ["member"], "status": "Active"});
            writer.say(
                &self.operator,
                "member.set",
                json!({"member": member, "home_site_id": SITE}),
            )?;
            let terms = json!({"plan_id": "full"});
            let set = json!({"member_id": id, "site_id": SITE, "terms": terms, "joined_on": "2015-01-01"});
            writer.say(&self.operator, "membership.set", set)?;
            let fob_id = hex::encode(self::key(3, number).public_key());
            writer.say(
                &self.operator,
                "fob.add",
                json!({"site_id": SITE, "member_id": id, "fob_id": fob_id}),
            )?;
        }
        writer.wait()
    }

    fn price(&self, writer: &mut Writer) -> Result<()> {
        writer.say(
            &self.node,
            "price.observe",
            json!({"currency": "EUR", "minor_per_bitcoin": 6_000_000, "sources": 1}),
        )?;
        writer.wait()
    }

    fn live(&self, writer: &mut Writer, day: u32) -> Result<()> {
        self.price(writer)?;
        while query::next_deadline_ms(&writer.filling.store.snapshot())
            .is_some_and(|ms| ms < clock::now_ms())
        {
            self.price(writer)?;
        }
        let today = Zone::default().day(clock::now_ms());
        if today == today.first(0).plus(2) {
            self.keep_books(writer, today)?;
        }
        self.book_tools(writer, day)?;
        for (number, key) in (0..).zip(&self.machines) {
            let beat = json!({"machine_id": machine_id(number), "incarnation": 1, "ready": true, "nonce": "00".repeat(8)});
            writer.say(key, "machine.heartbeat", beat)?;
        }
        (day * SALES_A_DAY..(day + 1) * SALES_A_DAY).try_for_each(|round| self.sell(writer, round))
    }

    /// Each machine sells one drink.
    fn sell(&self, writer: &mut Writer, round: u32) -> Result<()> {
        let slot = format!("A{}", round % SLOTS);
        for number in 0..self.size.machines {
            let machine_id = machine_id(number);
            if (round / SLOTS).is_multiple_of(CAPACITY) {
                writer.say(
                    &self.operator,
                    "slot.restock",
                    json!({"machine_id": machine_id, "slot": slot, "added": CAPACITY}),
                )?;
            }
            let turn = round * self.size.machines + number;
            let buyer = turn % self.size.members + u32::from(is_late(turn % self.size.members));
            let member_id = member_id(buyer);
            if (turn / self.size.members).is_multiple_of(10) {
                writer.say(
                    &self.operator,
                    "account.deposit",
                    json!({"site_id": SITE, "member_id": member_id, "amount": 1_500}),
                )?;
            }
            let quote = json!({"machine_id": machine_id, "slot": slot, "member_id": member_id, "from_account": true});
            writer.say(&self.members[buyer as usize], "vend.quote", quote)?;
        }
        writer.wait()?;
        for (number, key) in (0..).zip(&self.machines) {
            let state = writer.filling.store.snapshot();
            let machine = query::machine(&state, &machine_id(number).into())?;
            let vend = query::vend(&state, &machine.outstanding_vend)?;
            drop(state);
            let receipt = json!({
                "machine_id": machine.id, "incarnation": 1, "sequence": vend.sequence, "outcome": "Dispensed", "pulses": 1,
                "order_hash": hex::encode(vend.order_hash), "previous_receipt_hash": hex::encode(machine.last_receipt_hash),
            });
            writer.say(key, "machine.receipt", receipt)?;
        }
        writer.wait()
    }
}

/// Whether the member with this number never pays.
fn is_late(number: u32) -> bool {
    number % 40 == 20
}
