//! Plays `business.txt`, which gives the generator records to act on and actions to start from.

use anyhow::{Context, Result};
use bitcoin::bech32::Hrp;
use bitcoin::hashes::{Hash, sha256};
use bitcoin::hex::DisplayHex;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::action::{Role, find};
use dctrl_proto::sso::address_digest;
use dctrl_proto::v1::{MemberMail, Program, SiteEntry, Tool, Training, Webhook};
use prost::Message;
use serde_json::json;

use super::cast::{self, ADDRESS, HOSTILE_SEAT, Side};
use super::federation::Act;
use super::generator::bolt11;
use super::partner::{self, CREDIT_SATS, PARTNER};
use super::passkey;
use super::setup::wrap;
use super::world::World;

const BUSINESS: &str = include_str!("business.txt");
const WORKSHOP: &str = include_str!("workshop.txt");
const HOUR_MS: u64 = 3_600_000;
const PREIMAGE: [u8; 32] = [9; 32];
const SCRIPT: &str =
    r#"(module (memory (export "memory") 1) (func (export "beside") (result i64) i64.const 0))"#;

impl World {
    pub(super) fn do_business(&mut self) -> Result<()> {
        self.take_partner()?;
        for (side, name) in [
            (Side::Honest, "old-phone"),
            (Side::Hostile, "fob-pupa"),
            // Mallory has copied it. Dave has not allowed it to pay outside his club.
            (Side::Hostile, "fob-dave"),
        ] {
            self.generator
                .means(side)
                .secrets
                .insert(cast::key(name), cast::party(name));
        }
        let (version, mut last) = (query::meta(&self.federation.state).rules, String::new());
        let lines = BUSINESS.lines().chain(WORKSHOP.lines());
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let (by, rest) = line
                .trim_start_matches("? ")
                .split_once(' ')
                .context(line)?;
            let (name, json) = rest.split_once(' ').context(line)?;
            if !find(name)?.is_in(version) {
                continue;
            }
            let side = Side::of(by).unwrap_or(Side::Neutral);
            let act = Act::new(cast::key(by), name, &self.expand(json, &last)?);
            if line.starts_with('?') {
                self.generator.means(side).models.push(act.into());
            } else {
                let act = self.generator.prove(side, act, &self.federation);
                last = self.insist(side, act).context(line)?;
            }
        }
        for (role, name) in [
            (Role::Member, "a-far-gus"),
            (Role::Copayer, "copayer2"),
            (Role::Machine, "f-south"),
            (Role::Machine, "w-south"),
            (Role::Invited, "a-link"),
        ] {
            self.generator.hostile.keys.push((role, cast::key(name)));
        }
        Ok(())
    }

    fn rows<M: Message + Default>(&self, prefix: &str) -> impl Iterator<Item = M> {
        let rows = self
            .federation
            .state
            .scan(prefix.as_bytes(), None, usize::MAX);
        rows.into_iter().flat_map(|(_, value)| M::decode(&*value))
    }

    fn email_digest(&self) -> Option<String> {
        let person = query::person(&self.federation.state, &"a-kim".into());
        address_digest(&"a-euro".into(), &person).map(|it| it.to_lower_hex_string())
    }

    /// Replaces each `<word>` by its value.
    fn expand(&self, json: &str, last: &str) -> Result<String> {
        let Some((start, rest)) = json.split_once('<') else {
            return Ok(json.to_owned());
        };
        let (word, rest) = rest.split_once('>').context("a > is missing")?;
        let value = match word {
            "last" => json!(last),
            "now" => json!(self.federation.now_ms),
            "later" => json!(self.federation.now_ms + 6 * 86_400_000),
            "next-version" => json!(query::meta(&self.federation.state).rules + 1),
            "webhook-turn" => json!(
                self.rows::<Webhook>("webhook/south/")
                    .next()
                    .unwrap_or_default()
                    .turn
            ),
            "program-turn" => json!(
                self.rows::<Program>("program/")
                    .next()
                    .unwrap_or_default()
                    .turn
            ),
            "taken-mail" => json!(
                self.rows::<MemberMail>("mail/")
                    .find(|one| one.taken)
                    .unwrap_or_default()
                    .id
            ),
            "top-up" => {
                let mut all = self.rows::<SiteEntry>("site-entry/a-euro/");
                json!(all.find(|it| it.change() > 0).unwrap_or_default().number)
            }
            "other-invoice" => json!(bolt11(&Hrp::parse("lnbcrt10u")?, &[8; 32])),
            "digest" => json!(self.proposed_digest()),
            "sale-invoice" => json!(bolt11(&Hrp::parse("lnbcrt15u")?, &cast::key("a-link"))),
            "address" => json!(ADDRESS),
            "email-digest" => json!(self.email_digest()),
            "wrap" => wrap(HOSTILE_SEAT),
            "passkey" => json!(passkey::PUBLIC),
            "script" => json!(wat::parse_str(SCRIPT)?.to_lower_hex_string()),
            "preimage" => json!(PREIMAGE.to_lower_hex_string()),
            "invoice" => json!(bolt11(
                &Hrp::parse("lnbcrt10u")?,
                sha256::Hash::hash(&PREIMAGE).as_ref()
            )),
            name => match name.split_once('-') {
                Some(("hour", hours)) => {
                    json!((self.federation.now_ms / HOUR_MS + hours.parse::<u64>()?) * HOUR_MS)
                }
                Some(("tool", site)) => {
                    let mut all = self.rows::<Tool>("tool/");
                    json!(
                        all.find(|it| it.site_id == site)
                            .context(word.to_owned())?
                            .id
                    )
                }
                Some(("training", site)) => {
                    let mut all = self.rows::<Training>("training/");
                    json!(
                        all.find(|it| it.site_id == site)
                            .context(word.to_owned())?
                            .id
                    )
                }
                _ => json!(cast::key(name).to_lower_hex_string()),
            },
        };
        Ok(format!("{start}{value}{}", self.expand(rest, last)?))
    }

    /// The operators agree on a partnership, and a guest arrives.
    fn take_partner(&mut self) -> Result<()> {
        let terms = json!({"credit_sats_max": CREDIT_SATS});
        self.decide(&json!({"partner": {"id": PARTNER, "card": partner::card(), "terms": terms}}))?;
        let arrival = vec![
            partner::offer(false),
            partner::guest(cast::key("a-far-gus"), false),
        ];
        // The second delivery vouches for the guest.
        for messages in [arrival, Vec::new()] {
            let deliver = partner::deliver(&self.federation, messages).context("no partner")?;
            self.insist(Side::Hostile, Act::typed(cast::key("node-3"), &deliver))?;
        }
        Ok(())
    }
}
