//! What a payer has to their credit, and what they owe.
//!
//! A member's prepaid balance is the tab, a guest's the claim on the vend. What a
//! vanished payment leaves behind is taken from the prepaid balance first and owed for
//! the rest; whatever comes in pays off what is owed before it is a credit.

use dctrl_proto::v1::{MemberId, Sats, SignedSats, Vend};

use crate::StateRead;
use crate::core::scope::Scope;
use crate::money::{books, tabs};

/// Whose credit it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PrepaidBalance {
    /// A member's, by id.
    Tab(MemberId),
    /// A guest's, by the vend.
    Claim(String),
}

impl PrepaidBalance {
    /// Who is credited for a vend.
    pub(crate) fn of(vend: &Vend) -> Self {
        let member = [&vend.member_id, &vend.redeemed_by]
            .into_iter()
            .find(|id| !id.is_empty());
        match member {
            Some(id) => Self::Tab(id.clone()),
            None => Self::Claim(vend.id.clone()),
        }
    }

    pub(crate) fn tab(member_id: &MemberId) -> Self {
        Self::Tab(member_id.to_owned())
    }

    /// The account of the credit.
    pub(crate) fn credit(&self) -> String {
        match self {
            Self::Tab(id) => format!("{}{id}", books::TABS),
            Self::Claim(id) => format!("{}{id}", books::CLAIMS),
        }
    }

    /// The account of what is owed for vanished payments.
    pub(crate) fn debt(&self) -> String {
        match self {
            Self::Tab(id) => format!("{}tab:{id}", books::DEBTS),
            Self::Claim(id) => format!("{}claim:{id}", books::DEBTS),
        }
    }
}

/// The credit; below 0 if a member's credit limit is used.
pub(crate) fn balance_sats(state: &dyn StateRead, prepaid_balance: &PrepaidBalance) -> SignedSats {
    -books::account(state, &prepaid_balance.credit()).balance_sats
}

/// What is owed for vanished payments.
pub(crate) fn debt_sats(state: &dyn StateRead, prepaid_balance: &PrepaidBalance) -> Sats {
    let debt = books::account(state, &prepaid_balance.debt()).balance_sats;
    u64::try_from(debt.0)
        .map(Sats)
        .expect("nobody owes less than nothing")
}

/// What can be given away: credit that is really there, of one who owes nothing.
pub(crate) fn own_sats(state: &dyn StateRead, prepaid_balance: &PrepaidBalance) -> Sats {
    if debt_sats(state, prepaid_balance) > Sats::ZERO {
        return Sats::ZERO;
    }
    balance_sats(state, prepaid_balance).positive_part()
}

/// Gives `sats`, which lie in the account `from`.
pub(crate) fn give(
    scope: &mut Scope<'_>,
    reference: &str,
    text: &str,
    from: &str,
    prepaid_balance: &PrepaidBalance,
    sats: Sats,
) {
    let owed = debt_sats(scope, prepaid_balance).min(sats);
    let postings = [
        (from, sats.signed()),
        (&*prepaid_balance.debt(), -owed.signed()),
        (&*prepaid_balance.credit(), -(sats - owed).signed()),
    ];
    books::post(scope, reference, text, &postings);
    tabs::emit_record(scope, prepaid_balance);
}

/// Takes `sats` back into the account `to`: from the credit as far as there
/// is any, the rest is owed.
pub(crate) fn take_back(
    scope: &mut Scope<'_>,
    reference: &str,
    text: &str,
    to: &str,
    prepaid_balance: &PrepaidBalance,
    sats: Sats,
) {
    let has = balance_sats(scope, prepaid_balance).positive_part();
    let taken = has.min(sats);
    let postings = [
        (to, -sats.signed()),
        (&*prepaid_balance.credit(), taken.signed()),
        (&*prepaid_balance.debt(), (sats - taken).signed()),
    ];
    books::post(scope, reference, text, &postings);
    tabs::emit_record(scope, prepaid_balance);
}

/// Moves `sats` of the credit to the account `to`; a guard saw that it is there.
pub(crate) fn spend(
    scope: &mut Scope<'_>,
    reference: &str,
    text: &str,
    prepaid_balance: &PrepaidBalance,
    to: &str,
    sats: Sats,
) {
    books::transfer(scope, reference, text, &prepaid_balance.credit(), to, sats);
    tabs::emit_record(scope, prepaid_balance);
}
