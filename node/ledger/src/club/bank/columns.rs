//! `bank.columns`: how a club's treasurers read the files of their bank.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{BankColumns, BankColumnsSet, BankReply, Refusal, SiteId};

use super::{COLUMNS, for_treasurer, of_club};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};

const LAYOUTS_MAX: usize = 8;
const COLUMNS_MAX: usize = 64;

/// The newest first.
pub(super) fn of(state: &dyn StateRead, site_id: &SiteId) -> Vec<BankColumns> {
    tables::read::<BankReply>(state, &of_club(COLUMNS, site_id))
        .unwrap_or_default()
        .columns
}

impl Action for BankColumnsSet {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        let it = self.columns.clone().unwrap_or_default();
        ids::id("site_id", &self.site_id)?;
        ids::id("columns.layout", &it.layout)?;
        ids::id_or_none("columns.dates", &it.dates)?;
        ensure(it.columns.len() <= COLUMNS_MAX, || {
            invalid("columns", reason!("bank.columns"))
        })?;
        it.columns.iter().try_for_each(|column| {
            ids::id("columns.field", &column.field.replace('_', "-"))?;
            ids::text("columns.header", &column.header)
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        for_treasurer(view, caller, Self::ACTION, &self.site_id).map(drop)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        let (it, mut columns) = (self.columns.unwrap_or_default(), of(scope, &self.site_id));
        columns.retain(|other| other.layout != it.layout);
        columns.insert(0, it);
        columns.truncate(LAYOUTS_MAX);
        scope.put(
            of_club(COLUMNS, &self.site_id),
            &BankReply {
                columns,
                ..BankReply::default()
            },
        );
        self.site_id.into()
    }
}
