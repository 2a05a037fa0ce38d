//! `text.encrypt`: replaces texts that were stored in clear, before the upgrade or by an older program.
//!
//! The ledger checks that each replacement commits to the same text, but not that it can be
//! decrypted. So only the custodians that a club has named may do this, and only for that club.

use dctrl_proto::text::{Encrypted, is_clear};
use dctrl_proto::v1::{EncryptedRow, EncryptedText, Refusal, TextEncrypt};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::personal::{self, TextUse};
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::{nodes, texts};

const ROWS_MAX: usize = 100;

/// Whether this node may put `new` in the place of `text`.
fn may_replace(
    state: &dyn StateRead,
    node: &str,
    usage: &TextUse,
    text: &str,
    new: &EncryptedText,
) -> bool {
    let Some(club) = texts::club_of(state, &usage.owner) else {
        return false;
    };
    let is_right = |encrypted: Encrypted| {
        encrypted.commits_to(&new.salt, text)
            && personal::clear_bytes("", &encrypted) <= text.len()
            && texts::text_key(state, &encrypted.key_id).is_some()
    };
    club.keepers.iter().any(|name| name == node)
        && is_clear(text)
        && Encrypted::parse(&new.encrypted).is_some_and(is_right)
}

fn encrypt(scope: &mut Scope<'_>, node: &str, row: &EncryptedRow) {
    let mut tables = scope.features().flat_map(|feature| feature.personal);
    let table = tables.find(|it| row.key.starts_with(it.table));
    let Some((table, before)) = table.zip(scope.get(&row.key)) else {
        return;
    };
    let mut position = 0;
    let after = (table.texts)(scope, &row.key, &before, &mut |usage, text| {
        let new = row.texts.iter().find(|one| one.position == position);
        if let Some(new) = new.filter(|new| may_replace(scope, node, usage, text, new)) {
            text.clone_from(&new.encrypted);
        }
        position += 1;
    });
    if after != before {
        texts::rewrite(scope, table, &row.key, &after);
    }
}

impl Action for TextEncrypt {
    /// The signer's name.
    type Plan = String;

    const COST: u64 = 500;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.rows.len() <= ROWS_MAX, || {
            invalid("rows", reason!("text.rows", max = ROWS_MAX))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<String, Refusal> {
        Ok(nodes::name(view.state, caller))
    }

    fn execute(self, node: String, scope: &mut Scope<'_>, _: &Caller) -> String {
        for row in &self.rows {
            encrypt(scope, &node, row);
        }
        node
    }
}
