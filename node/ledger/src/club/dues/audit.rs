//! Whether invoices, memberships and the books say the same.

use std::collections::BTreeSet;

use dctrl_proto::v1::{DuesState, Membership, Sats};

use super::{invoices, money};
use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::tables;
use crate::identity::club_records;
use crate::money::books;

pub(super) fn full(state: &dyn StateRead, found: &mut Findings) {
    for membership in tables::rows::<Membership>(state, club_records::MEMBERSHIPS) {
        let (id, mut open, mut owed) = (&membership.member_id, BTreeSet::new(), Sats::ZERO);
        for one in invoices::newest(state, &membership) {
            let is_over = matches!(one.state(), DuesState::Paid | DuesState::Waived);
            let settled = one.paid_sats + one.transferred_sats + one.waived_sats;
            found.expect(settled <= one.sats && is_over != one.is_open(), || {
                format!("Invoice {} does not add up.", one.id)
            });
            found
                .sums
                .add(books::DUES, one.sats.signed() - one.waived_sats.signed());
            found
                .sums
                .add(books::DUES_KEPT, -one.transferred_sats.signed());
            owed += one.open_sats();
            open.extend((!is_over).then_some(one.id));
        }
        let holds = open == membership.open.iter().cloned().collect()
            && owed.signed() == books::balance_sats(state, &money::owed(id));
        found.expect(holds, || {
            format!("What {id} owes does not follow from their invoices.")
        });
        for other in &membership.family {
            let names = club_records::membership(state, other)
                .is_ok_and(|one| one.payer_id() == id && one.standing().runs());
            found.expect(names, || format!("{other} is not of the family of {id}."));
        }
    }
    for account in [books::DUES, books::DUES_KEPT] {
        found.sums.add(account, books::balance_sats(state, account));
    }
}
