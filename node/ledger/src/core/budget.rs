//! How much an action, a deadline, a signer and a block may do.
//!
//! An action that is too large in itself is refused. One that only finds the block full is
//! *deferred*: it leaves no trace, and the node that accepted it submits it again.
//!
//! Signers compete within four groups, each with a budget of its own, so that no flood of other
//! actions holds up a sale, or what machines and nodes report. Work is in the units of [`meter`](super::meter).
//!
//! If a group's budget is not enough, each operator still has an equal part of it in reserve for
//! their members and machines. Nobody's operator is looked up until an action would be deferred.

use std::collections::BTreeMap;

use dctrl_proto::action::{self, Tag};
use dctrl_proto::v1::{MemberId, Refusal};

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::envelope::Envelope;
use crate::core::meter::{Exceeded, Limits, WRITTEN_BYTES_PER_UNIT};
use crate::core::refuse::exhausted;
use crate::core::scope::Scope;

/// The most expensive honest action, news for a club of 10,000, takes about half of this work. The
/// largest honest record, a payout with all its transactions, has a little over 512 KiB.
pub(crate) const ACTION: Limits = Limits {
    work_max: 1_000_000,
    record_bytes_max: 768 << 10,
};

/// A deadline gets a higher size limit, so it can close a record that actions have filled up. The
/// event and its certificate still fit into one 1 MiB bus frame.
pub(crate) const DEADLINE: Limits = Limits {
    record_bytes_max: 896 << 10,
    ..ACTION
};

/// The cost that a deadline or a row of a sweep declares, and an action unless it has its own.
pub(crate) const STEP_COST: u64 = 20;

/// What checking a signature costs.
const SIGNATURE_WORK: u64 = 50;

/// No further action of a group starts once the group has done this much in a block.
const GROUP_WORK: u64 = 500_000;

/// Not even the operators' reserves last beyond this. Those of two operators cannot reach it.
const GROUP_WORK_MAX: u64 = 2 * (GROUP_WORK + ACTION.work_max) + GROUP_WORK;

/// No further action of a signer starts once they have done this much in a block. The share is
/// smaller if more than five signers of a group are in the block.
const SIGNER_WORK: u64 = 100_000;

/// No further deadline of a queue fires once the queue has done this much in one pass.
pub(crate) const QUEUE_WORK: u64 = 50_000;

/// How many transactions and bytes of a block are read. The rest is deferred unread. Both are
/// several times what one node can get ordered per round, so no node can fill every block.
const TRANSACTIONS_MAX: usize = 32_768;
const TRANSACTION_BYTES_MAX: usize = 16 << 20;

/// Key, signature, federation and request id. Anything shorter is rejected without checking a
/// signature, so it does not count as one of a block's transactions.
const ACTION_BYTES_MIN: usize = 32 + 64 + 32 + 16;

/// A longer action is not an ordinary purchase, and cannot use the budget reserved for sales.
const SALE_BYTES_MAX: usize = 512;

const _: () = assert!(ACTION.work_max * WRITTEN_BYTES_PER_UNIT as u64 <= 32 << 20);

impl From<Exceeded> for Refusal {
    fn from(exceeded: Exceeded) -> Self {
        match exceeded {
            Exceeded::Work => exhausted(reason!("limit.work")),
            Exceeded::Record => exhausted(reason!(
                "limit.record",
                max_kib = ACTION.record_bytes_max >> 10
            )),
        }
    }
}

/// What an action costs before it does anything: its signature, and its bytes in the block.
pub(crate) fn envelope_work(envelope: &Envelope) -> u64 {
    SIGNATURE_WORK + (envelope.signed.body.len() / WRITTEN_BYTES_PER_UNIT) as u64
}

/// How many of a block's first transactions are read.
pub(crate) fn examined(transactions: &[&[u8]]) -> usize {
    let (mut count, mut bytes) = (0, 0);
    let fits = |transaction: &&&[u8]| {
        count += usize::from(transaction.len() >= ACTION_BYTES_MIN);
        bytes += transaction.len();
        count <= TRANSACTIONS_MAX && bytes <= TRANSACTION_BYTES_MAX
    };
    transactions.iter().take_while(fits).count()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Group {
    Nodes,
    Machines,
    Sales,
    Other,
}

/// Whom an action is charged to. All keys of a member share one account, as do a partner's guests.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Account(Group, Principal);

impl Account {
    pub(crate) fn new(scope: &Scope<'_>, signer: Principal, envelope: &Envelope) -> Self {
        let action = action::known(&envelope.body.name, scope.protocol_version());
        let is_sale = action.is_some_and(|it| it.tags.contains(&Tag::AtMachine))
            && envelope.signed.body.len() <= SALE_BYTES_MAX;
        let group = match signer {
            Principal::Node(_) => Group::Nodes,
            Principal::Machine(_) => Group::Machines,
            _ if is_sale => Group::Sales,
            _ => Group::Other,
        };
        let payer = signer
            .member_id()
            .and_then(|id| scope.features().find_map(|it| (it.charged_to)(scope, id)));
        Self(group, payer.map_or(signer, Principal::Member))
    }
}

/// How blocks and queues are shared among operators, of whom this layer knows nothing.
#[derive(Clone, Copy)]
pub(crate) struct Sharing {
    pub(crate) is_needed: fn(&dyn StateRead) -> bool,
    pub(crate) operator_of: fn(&dyn StateRead, &Principal) -> MemberId,
}

/// `None` if there is nobody to share with.
pub(crate) fn sharing(scope: &Scope<'_>) -> Option<Sharing> {
    let sharing = scope.features().find_map(|it| it.sharing);
    sharing.filter(|it| (it.is_needed)(scope))
}

/// One operator's part of a group's budget.
struct Reserve {
    left: u64,
    /// The budget per signer.
    share: u64,
}

#[derive(Default)]
struct Reserves {
    all: Vec<Reserve>,
    /// The position of each signer's reserve.
    positions: BTreeMap<Account, usize>,
}

impl Reserves {
    /// Divides each group's budget among the operators, less what their signers have done so far.
    fn new(scope: &Scope<'_>, signers: &BTreeMap<Account, u64>) -> Self {
        let mut reserves = Self::default();
        let Some(sharing) = sharing(scope) else {
            return reserves;
        };
        let mut groups = BTreeMap::<Group, BTreeMap<MemberId, Vec<&Account>>>::new();
        for account in signers.keys() {
            let operator_id = (sharing.operator_of)(scope, &account.1);
            let operators = groups.entry(account.0).or_default();
            operators.entry(operator_id).or_default().push(account);
        }
        for operators in groups.into_values() {
            let part = GROUP_WORK / operators.len() as u64;
            for accounts in operators.into_values() {
                let position = reserves.all.len();
                reserves.all.push(Reserve {
                    left: part.saturating_sub(accounts.iter().map(|it| signers[*it]).sum()),
                    share: (part / accounts.len() as u64).clamp(1, SIGNER_WORK),
                });
                let positions = accounts.into_iter().map(|it| (it.clone(), position));
                reserves.positions.extend(positions);
            }
        }
        reserves
    }

    fn of(&mut self, account: &Account) -> Option<&mut Reserve> {
        self.all.get_mut(*self.positions.get(account)?)
    }
}

/// The work that each group and each signer has done in one block.
pub(crate) struct Budget {
    signers: BTreeMap<Account, u64>,
    /// The work done so far, indexed by group.
    work: [u64; 4],
    /// The budget per signer, indexed by group.
    shares: [u64; 4],
    /// `None` until an action needs them.
    reserves: Option<Reserves>,
}

impl Budget {
    /// Divides each group's budget among those who have signed the block's actions.
    pub(crate) fn new<'e>(
        scope: &Scope<'_>,
        envelopes: impl Iterator<Item = &'e Envelope>,
    ) -> Self {
        let account = |envelope: &Envelope| {
            let signer = Principal::find(scope, &envelope.key)?;
            Some((Account::new(scope, signer, envelope), 0))
        };
        let signers: BTreeMap<Account, u64> = envelopes.filter_map(account).collect();
        let mut counts = [0; 4];
        for Account(group, _) in signers.keys() {
            counts[*group as usize] += 1;
        }
        Self {
            signers,
            work: [0; 4],
            shares: counts.map(|count| SIGNER_WORK.min(GROUP_WORK / u64::max(count, 1))),
            reserves: None,
        }
    }

    /// How much more this account may do. With 0, no further action of theirs may start.
    pub(crate) fn left(&mut self, scope: &Scope<'_>, account: &Account) -> u64 {
        let group = account.0 as usize;
        let own = self.signers.get(account).copied().unwrap_or(0);
        let of_group = GROUP_WORK.saturating_sub(self.work[group]);
        let left = of_group.min(self.shares[group].saturating_sub(own));
        if left > 0 || self.work[group] >= GROUP_WORK_MAX {
            return left;
        }
        let reserves = (self.reserves).get_or_insert_with(|| Reserves::new(scope, &self.signers));
        let reserve = reserves.of(account);
        reserve.map_or(0, |it| it.left.min(it.share.saturating_sub(own)))
    }

    pub(crate) fn charge(&mut self, account: Account, work: u64) {
        self.work[account.0 as usize] += work;
        if let Some(reserve) = self.reserves.as_mut().and_then(|it| it.of(&account)) {
            reserve.left = reserve.left.saturating_sub(work);
        }
        *self.signers.entry(account).or_default() += work;
    }
}
