//! `asset.set`: list an asset, change its words, or retire it.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Asset, AssetSet, Refusal};

use crate::community::equipment;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, exists};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;

impl Action for AssetSet {
    type Plan = Asset;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("asset_id", &self.asset_id)?;
        ids::id("site_id", &self.site_id)?;
        ids::name("name", &self.name)?;
        ids::text("notes", &self.notes)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Asset, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let before = equipment::find(view.state, &self.asset_id).unwrap_or_default();
        ensure(
            before.version == 0 || before.site_id == self.site_id,
            || exists(reason!("asset.id")),
        )?;
        ensure(self.expected_version == before.version, || {
            aborted(reason!(
                "asset.version",
                version = before.version,
                expected_version = self.expected_version
            ))
        })?;
        let version = before.version + 1;
        let kept = if self.retired {
            Asset {
                history: before.history,
                ..Asset::default()
            }
        } else {
            before
        };
        Ok(Asset {
            id: self.asset_id.clone(),
            site_id: self.site_id.clone(),
            name: self.name.clone(),
            notes: self.notes.clone(),
            version,
            retired: self.retired,
            ..kept
        })
    }

    fn execute(self, asset: Asset, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let what = match (self.retired, asset.version) {
            (true, _) => "retired it",
            (_, 1) => "listed it",
            _ => "changed it",
        };
        equipment::save(scope, caller, asset, what.to_owned())
    }
}
