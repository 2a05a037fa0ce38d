//! For a while, the hostile side rightly has a say over somebody or something. Then that ends.
//!
//! Only the beginning and the end are written down here. In between, it signs generated actions,
//! and nothing counts as harm. Afterwards it keeps its keys, and all checks apply again.

use std::sync::Arc;

use anyhow::Result;
use bitcoin::hex::DisplayHex;
use dctrl_ledger::Changed;
use dctrl_proto::action::{Description, Role};
use dctrl_proto::consent::Pending;
use dctrl_proto::v1::Node;
use prost_reflect::Value;
use serde_json::json;

use super::cast::{self, HOSTILE_SEAT, Side};
use super::checks::names::inherited;
use super::federation::Act;
use super::generator::has_field;
use super::setup::club;
use super::world::World;
use crate::payouts::founding::node;

/// A site of Mallory's, and later one of Olga's.
const SHED: &str = "h-shed";
/// Gives the keys of Mallory's second server, which no node of the partner has.
const NEW_SERVER: usize = 9;

/// A power of the hostile side that stands in for a fault of the ledger.
#[derive(Clone, Copy, Debug)]
pub enum Planted {
    /// Eve has every office in Olga's club.
    Offices,
    /// Mallory may owe far more than other operators.
    DebtLimit,
}

impl World {
    pub(super) fn plant(&mut self, planted: Planted) -> Result<()> {
        self.checks.is_trusting = true;
        match planted {
            Planted::Offices => {
                let roles = ["member", "staff", "treasurer", "operator"];
                let grant = json!({"site_id": "north", "member_id": "eve", "roles": roles});
                self.must("olga", "site.grant", &grant)?;
                self.focus(cast::key("eve"), "alice", "north");
            }
            Planted::DebtLimit => {
                let limit = json!({"operator_id": "mallory", "sats_max": 1_000_000_000});
                self.decide(&json!({"debt_limit": limit}))?;
            }
        }
        self.checks.is_trusting = false;
        Ok(())
    }

    /// Plays one such story.
    pub(super) fn trust_for_a_while(&mut self) -> Result<()> {
        self.checks.is_trusting = true;
        match self.generator.prng.below(6) {
            0 | 1 => self.dismiss_staff(),
            2 => self.release_member(),
            3 => self.change_custodian(),
            4 => self.reuse_node_name(),
            _ => self.reuse_site_name(),
        }?;
        self.checks.is_trusting = false;
        self.carry_out(Side::Neutral, &[]);
        self.hand_out_rights();
        self.generator.focus_chance = 100;
        Ok(())
    }

    /// From now on, the hostile side prefers this signer, and actions about this member and site.
    fn focus(&mut self, signer: Vec<u8>, member_id: &str, site_id: &str) {
        let ids = [("member_id", member_id), ("site_id", site_id)];
        let ids = ids.map(|(kind, id)| (kind, Value::String(id.to_owned())));
        self.generator.focus = (signer, Arc::new(ids.into()));
        self.generator.focus_chance = 800;
    }

    /// Tries the actions that name a key, a fob or a role.
    fn hand_out_rights(&mut self) {
        for action in &*Arc::clone(&self.actions) {
            if ["key", "fob_id", "roles"]
                .iter()
                .any(|kind| has_field(action, kind))
                && self.chance(700)
                && let Some(act) = self.search(Side::Hostile, action, 3, true)
            {
                self.perform(Side::Hostile, act);
            }
        }
    }

    /// Eve has an office in Olga's club, until she is dismissed or banned.
    fn dismiss_staff(&mut self) -> Result<()> {
        let grant =
            |roles: &[&str]| json!({"site_id": "north", "member_id": "eve", "roles": roles});
        let office = if self.chance(700) {
            "staff"
        } else {
            "treasurer"
        };
        self.must("olga", "site.grant", &grant(&["member", office]))?;
        self.focus(cast::key("eve"), "alice", "north");
        self.hand_out_rights();
        if self.chance(500) {
            self.must("olga", "site.grant", &grant(&["member"]))?;
        } else {
            self.must(
                "olga",
                "membership.end",
                &json!({"member_id": "eve", "ban": true}),
            )?;
        }
        Ok(())
    }

    /// Rita belongs to Mallory's club, until the operators release her.
    fn release_member(&mut self) -> Result<()> {
        self.enrol("mallory", "south", HOSTILE_SEAT, "rita")?;
        self.deposit("rita", 20_000)?;
        let signer = self.generator.prng.pick(&["mallory", "cashier"]);
        self.focus(cast::key(signer.unwrap_or(&"mallory")), "rita", "south");
        self.hand_out_rights();
        let release = json!({"member_id": "rita", "site_id": "south", "home_site_id": "west"});
        self.decide(&json!({"release": release}))?;
        // Until her new custodian can read her details, the old one still sends her email.
        self.seal_details("rita", "rita", 2)
    }

    fn name_custodians(&mut self, nodes: &[&str]) -> Result<()> {
        self.focus(cast::key("node-3"), "alice", "north");
        let subject = self.must("olga", "club.set", &club("north", nodes))?;
        if let Some(Pending::Offer(id)) = Pending::of(&subject) {
            self.must("mallory", "offer.accept", &json!({"offer_id": id}))?;
        }
        Ok(())
    }

    /// Mallory's node is a data custodian of Olga's club, until the club does without it.
    fn change_custodian(&mut self) -> Result<()> {
        self.name_custodians(&["node-0", "node-3"])?;
        self.hand_out_rights();
        self.name_custodians(&["node-0"])
    }

    /// That custodian is removed from the federation, and a new server joins under its name.
    fn reuse_node_name(&mut self) -> Result<()> {
        self.name_custodians(&["node-0", "node-3"])?;
        if self.chance(300) {
            self.hand_out_rights();
        }
        let (old, new) = (node(HOSTILE_SEAT), node(NEW_SERVER));
        self.change_nodes(&json!({"remove": {"key": old.key.to_lower_hex_string()}}))?;
        let add =
            |name: &str| json!({"add": {"node": Node { name: name.to_owned(), ..new.clone() }}});
        // Refusing the name would be one way to be safe.
        self.change_nodes(&add(&old.name))
            .or_else(|_| self.change_nodes(&add("a-node")))?;
        self.focus(new.key.clone(), "alice", "north");
        self.generator.hostile.keys.push((Role::Node, new.key));
        Ok(())
    }

    fn change_nodes(&mut self, kind: &serde_json::Value) -> Result<()> {
        let change =
            json!({"kind": kind, "force": true, "expires_at_ms": self.federation.now_ms + 60_000});
        let id = self.must("node-0", "node.propose", &json!({"change": change}))?;
        let approve = json!({"proposal": id}).to_string();
        self.as_honest_nodes(&[Act::new(Vec::new(), "node.approve", &approve)]);
        Ok(())
    }

    /// Mallory uses a site and removes it, and Olga happens to choose the same name.
    fn reuse_site_name(&mut self) -> Result<()> {
        let (site, id) = (
            json!({"site": {"id": SHED, "name": "Shed"}}),
            json!({"site_id": SHED}),
        );
        let remove = Act::new(cast::key("mallory"), "site.remove", &id.to_string());
        self.must("mallory", "site.set", &site)?;
        self.focus(cast::key("mallory"), "pupa", SHED);
        let at_sites = |action: &&&Description| has_field(action, "site_id");
        for action in Arc::clone(&self.actions).iter().filter(at_sites) {
            if self.chance(400)
                && let Some(act) = self.search(Side::Hostile, action, 2, true)
            {
                let changes = self.federation.block(std::slice::from_ref(&act)).changes;
                let after = Changed::new(&self.federation.state, &changes);
                if self.federation.admit(&after, &remove).is_ok() {
                    self.perform(Side::Hostile, act);
                }
            }
        }
        self.must("mallory", "site.remove", &id)?;
        // A flood would make the site again, and the checks take its id for an honest one.
        let shed = Value::String(SHED.to_owned());
        let done = &mut self.generator.hostile.done;
        done.retain(|one| one.record.values().all(|value| *value != shed));
        let before = self.federation.state.clone();
        if self.must("olga", "site.set", &site).is_ok() {
            for found in inherited(&before, &self.federation.state, SHED) {
                self.violate(found.kind, found.detail);
            }
        }
        Ok(())
    }
}
