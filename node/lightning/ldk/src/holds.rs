//! Held payments. ldk-node reports each once, and never that it has expired, so they are
//! kept in a file until their deadline.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use bitcoin::hashes::{Hash as _, sha256};
use dctrl_host::clock::now_s;
use dctrl_proto::lightning::payment_hash;
use ldk_node::{
    ChannelDetails, Event, Node,
    lightning::ln::channelmanager::PaymentId,
    lightning_invoice::{Bolt11InvoiceDescription, Description, Sha256},
    lightning_types::payment::{PaymentHash, PaymentPreimage},
    payment::{PaymentDirection, PaymentStatus},
};
use serde::{Deserialize, Serialize};

use super::{folder::PRIVATE, wallet::is_confirmed};
use dctrl_lightning::{Hash, Hold, LightningError, Wanted, refused};

const FILE: &str = "held.json";
/// A deadline that leaves no room for a vend.
const PAST: u32 = 1;
/// How long ldk-node keeps an invoice that was not paid; it returns what it does not know.
const UNPAID_KEPT_S: u64 = 24 * 60 * 60;

#[derive(Clone, Serialize, Deserialize)]
struct Held {
    hash: Hash,
    msat: u64,
    deadline_height: u32,
    /// It came through some of these; ldk-node does not say which.
    channels: Vec<String>,
    /// Its deadline had passed at the last poll.
    #[serde(skip)]
    overdue: bool,
}

pub(super) struct Holds {
    node: Arc<Node>,
    file: PathBuf,
    /// Seconds since the Unix epoch.
    started_s: u64,
    /// Locked while anything is done with a payment.
    all: Mutex<Vec<Held>>,
}

impl Holds {
    pub(super) fn open(node: Arc<Node>, folder: &Path) -> io::Result<Self> {
        let file = folder.join(FILE);
        let all = match fs::read(&file) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            // No reason to leave the channels unwatched: what is forgotten goes back by itself.
            read => serde_json::from_slice(&read?).unwrap_or_else(|error| {
                tracing::error!(%error, "{} is damaged: held payments run out", file.display());
                Vec::new()
            }),
        };
        Ok(Self {
            started_s: now_s(),
            node,
            file,
            all: Mutex::new(all),
        })
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Held>> {
        self.all.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Of an invoice of this node.
    fn status(&self, hash: &Hash) -> Option<PaymentStatus> {
        let payment = self.node.payment(&PaymentId(*hash))?;
        (payment.direction == PaymentDirection::Inbound).then_some(payment.status)
    }

    /// Those that can carry payments, and meet the condition.
    fn channels(&self, condition: fn(&ChannelDetails) -> bool) -> Vec<String> {
        let all = self
            .node
            .list_channels()
            .into_iter()
            .filter(|one| one.is_channel_ready && condition(one));
        all.map(|one| one.channel_id.to_string()).collect()
    }

    fn send_back(&self, hash: &Hash) -> Result<(), LightningError> {
        self.node
            .bolt11_payment()
            .fail_for_hash(PaymentHash(*hash))
            .map_err(refused)
    }

    /// After a start: returns again what a kill may have kept from going back.
    pub(super) fn resume(&self) -> Result<(), LightningError> {
        let all = self.lock();
        let mut failed = all
            .iter()
            .filter(|one| self.status(&one.hash) == Some(PaymentStatus::Failed));
        failed.try_for_each(|one| self.send_back(&one.hash))
    }

    pub(super) fn hear(&self, event: &Event) -> Result<(), LightningError> {
        let Event::PaymentClaimable {
            payment_hash: PaymentHash(hash),
            claimable_amount_msat,
            claim_deadline,
            ..
        } = event
        else {
            return Ok(());
        };
        let mut all = self.lock();
        all.retain(|one| one.hash != *hash);
        all.push(Held {
            hash: *hash,
            msat: *claimable_amount_msat,
            deadline_height: claim_deadline.unwrap_or(PAST),
            channels: self.channels(|_| true),
            overdue: false,
        });
        PRIVATE
            .write(&self.file, &serde_json::to_vec(&*all).map_err(refused)?)
            .map_err(refused)?;
        match self.status(hash) {
            Some(PaymentStatus::Failed) => self.send_back(hash),
            _ => Ok(()),
        }
    }

    /// Forgets what is claimed, and ends what has run out. That waits for the second poll,
    /// since a claim of the last moment is reported a little later.
    pub(super) fn tidy(&self) -> Result<(), LightningError> {
        let height = self.node.status().current_best_block.height;
        let mut all = self.lock();
        for one in all.iter().filter(|one| one.overdue) {
            if self.status(&one.hash) == Some(PaymentStatus::Pending) {
                self.send_back(&one.hash)?;
            }
        }
        all.retain(|one| !one.overdue && self.status(&one.hash) != Some(PaymentStatus::Succeeded));
        for one in all.iter_mut() {
            one.overdue = one.deadline_height <= height;
        }
        Ok(())
    }

    pub(super) fn invoice(&self, wanted: &Wanted) -> Result<String, LightningError> {
        let _one_at_a_time = self.lock();
        if self.node.payment(&PaymentId(wanted.hash)).is_some() {
            return Err(refused("The payment hash was used before."));
        }
        let memo = match wanted.description_hash {
            Some(hash) => {
                Bolt11InvoiceDescription::Hash(Sha256(sha256::Hash::from_byte_array(hash)))
            }
            None => Bolt11InvoiceDescription::Direct(
                Description::new(wanted.memo.clone()).map_err(refused)?,
            ),
        };
        let (msat, hash) = (wanted.sats.0.saturating_mul(1000), PaymentHash(wanted.hash));
        let made = self
            .node
            .bolt11_payment()
            .receive_for_hash(msat, &memo, wanted.expiry_s, hash);
        Ok(made.map_err(refused)?.to_string())
    }

    pub(super) fn held(&self, hash: &Hash) -> Hold {
        let all = self.lock();
        match (self.status(hash), all.iter().find(|one| one.hash == *hash)) {
            (Some(PaymentStatus::Succeeded), _) => Hold::Claimed,
            (Some(PaymentStatus::Failed) | None, _) => Hold::Returned,
            (Some(PaymentStatus::Pending), None) => Hold::Unpaid,
            (Some(PaymentStatus::Pending), Some(held)) => {
                // Nothing is sold on what would have to be fetched from the chain, or is not there yet.
                let open = self.channels(is_confirmed);
                let is_sure =
                    !held.channels.is_empty() && held.channels.iter().all(|id| open.contains(id));
                Hold::Held {
                    deadline_height: if is_sure { held.deadline_height } else { PAST },
                }
            }
        }
    }

    pub(super) fn claim(&self, preimage: &Hash) -> Result<(), LightningError> {
        let (all, hash) = (self.lock(), payment_hash(preimage));
        // Before it has read the blocks that it missed, ldk-node would call a payment claimed
        // that the payer has long got back.
        let status = self.node.status();
        let is_synced = status.latest_lightning_wallet_sync_timestamp >= Some(self.started_s);
        let in_time =
            |one: &&Held| is_synced && status.current_best_block.height < one.deadline_height;
        let Some(held) = all.iter().filter(in_time).find(|one| one.hash == hash) else {
            return Ok(());
        };
        let payments = self.node.bolt11_payment();
        payments
            .claim_for_hash(PaymentHash(hash), held.msat, PaymentPreimage(*preimage))
            .map_err(refused)
    }

    pub(super) fn fail(&self, hash: &Hash) -> Result<(), LightningError> {
        let _one_at_a_time = self.lock();
        if self.status(hash) == Some(PaymentStatus::Pending) {
            self.send_back(hash)?;
        }
        self.forget_unpaid()
    }

    /// Two old ones for each new one: people who only look at prices fill no disk.
    fn forget_unpaid(&self) -> Result<(), LightningError> {
        let now_s = now_s();
        let old = self.node.list_payments_with_filter(|one| {
            one.status == PaymentStatus::Failed
                && one.latest_update_timestamp + UNPAID_KEPT_S < now_s
        });
        old.iter()
            .take(2)
            .try_for_each(|one| self.node.remove_payment(&one.id))
            .map_err(refused)
    }
}
