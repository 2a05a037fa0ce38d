//! Shows what an action would do to invoices, by running it on a copy of the state.

use std::collections::BTreeSet;

use dctrl_proto::v1::{DuesInvoice, MemberId, Membership, Refusal};

use crate::StateRead;
use crate::club::clubs::query::require_site_reader;
use crate::club::dues::{invoices, issue, keys};
use crate::core::admit;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::visibility::reader::reader;

/// How many coming invoices are shown for each member.
const COMING_MAX: usize = 3;

/// What an action does to invoices.
#[derive(Clone, Debug, Default)]
pub struct Effect {
    /// Each invoice that changes, before and after. One that is issued at once has nothing before.
    pub changed: Vec<(Option<DuesInvoice>, DuesInvoice)>,
    /// The next invoices that the change affects, of the member or of whoever pays for them.
    pub coming: Vec<DuesInvoice>,
    /// The membership afterwards.
    pub membership: Membership,
}

/// The invoices of about the next two years, as things are.
fn forecast(state: &dyn StateRead, id: &MemberId) -> Vec<DuesInvoice> {
    let mut member = club_records::membership(state, id).unwrap_or_default();
    let club = club_records::find(state, &member.site_id).unwrap_or_default();
    let next = || {
        let invoice = issue::upcoming(state, &club, &member)?;
        member.next_on = invoice.covered().end.to_string();
        member.rebate_amount -= invoice.rebate_amount;
        Some(DuesInvoice {
            id: String::new(),
            ..invoice
        })
    };
    std::iter::from_fn(next).take(28).collect()
}

/// The effect on a member if the holder of `key` signed the encoded `body`.
///
/// # Errors
/// The action's refusal, or DENIED if the signer may not read about the member.
pub fn preview(
    state: &dyn StateRead,
    now_ms: u64,
    (key, body): (&[u8], &[u8]),
    member_id: &MemberId,
) -> Result<Effect, Refusal> {
    let (reader, site_id) = (reader(state, key), club_records::site_of(state, member_id));
    let as_staff = require_site_reader(state, &reader, &site_id);
    if reader.member_id() != Some(member_id) {
        as_staff.clone()?;
    }
    let is_shown =
        |it: &DuesInvoice| it.member_id == member_id || (as_staff.is_ok() && it.site_id == site_id);
    let before = club_records::membership(state, member_id)?;
    let mut scope = Scope::open(state, tables::meta(state).height + 1, now_ms);
    admit::run_unsigned(&mut scope, key, body)?;
    let membership = club_records::membership(&scope, member_id)?;
    let mut effect = Effect::default();
    let changed = scope
        .changed(keys::INVOICES)
        .into_iter()
        .filter_map(|key| tables::read(&scope, &key));
    for after in changed.filter(is_shown) {
        effect
            .changed
            .push((invoices::find(state, &after.id).ok(), after));
    }
    for id in BTreeSet::from([member_id, before.payer_id(), membership.payer_id()]) {
        let (mut all, otherwise) = (forecast(&scope, id), forecast(state, id));
        // Begin with the last invoice that stays as it would have been.
        let same = all
            .iter()
            .zip(&otherwise)
            .take_while(|(one, other)| one == other)
            .count();
        if all != otherwise {
            all.drain(..same.saturating_sub(1));
        }
        effect
            .coming
            .extend(all.into_iter().filter(is_shown).take(COMING_MAX));
    }
    Ok(Effect {
        membership,
        ..effect
    })
}
