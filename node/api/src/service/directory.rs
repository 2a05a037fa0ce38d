//! The people of a site for the node's own pages, which keep them and ask only for changes.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::audience;
use dctrl_ledger::query::{self, DirectoryEntry};
use dctrl_proto::v1::{MemberId, SiteId};
use tonic::Request;

use super::{Answer, EVERYTHING, Service, texts::readable_name};
use crate::{details::Wish, refusal};

/// For how many members the vault is asked at once. Sign-ins wait meanwhile.
const DETAILS_AT_ONCE: usize = 200;

/// What a page asks for.
#[derive(Clone, Debug)]
pub struct DirectoryRequest {
    /// Empty for the members of the federation.
    pub site_id: SiteId,
    /// Whether to include memberships.
    pub with_memberships: bool,
    /// Whether to decrypt names and personal details. The vault's audit log records the details.
    pub with_names: bool,
    /// The height of the answer that the page has, if the same reader got it with the same rights.
    pub since: Option<u64>,
}

/// All people, or those who have changed.
#[derive(Debug, Default)]
pub struct DirectoryChanges {
    /// The height to name next time. `None` if the vault has refused, so that all is asked for again.
    pub height: Option<u64>,
    /// Whether this node could not decrypt something.
    pub lacks_keys: bool,
    /// Whose earlier entries are out of date. `None` if `entries` replaces them all.
    pub replaced: Option<BTreeSet<MemberId>>,
    /// The current entries of these people.
    pub entries: Vec<DirectoryEntry>,
    /// Their names, as far as the reader may know them.
    pub names: BTreeMap<MemberId, String>,
}

impl Service {
    /// The full names in these members' personal details, as far as the caller may read them here.
    ///
    /// # Errors
    /// A token that is invalid or lacks a scope.
    pub async fn full_names(
        &self,
        ids: Request<BTreeSet<MemberId>>,
    ) -> Answer<BTreeMap<MemberId, String>> {
        let asker = self.asker_for("membership", &ids)?;
        let wish =
            Wish::new(&asker, ids.metadata(), &self.gateway).map_err(|it| refusal::status(&it))?;
        self.read(move |snapshot| Ok(wish.names(snapshot, ids.into_inner())?))
            .await
    }

    /// The people of a site, as far as the caller may see them: [`query::directory`].
    ///
    /// # Errors
    /// A token that is invalid or has scopes, or a caller who may not read the details.
    pub async fn directory(&self, request: Request<DirectoryRequest>) -> Answer<DirectoryChanges> {
        let (asker, gateway) = (self.asker_for(EVERYTHING, &request)?, self.gateway.clone());
        let wish =
            Wish::new(&asker, request.metadata(), &gateway).map_err(|it| refusal::status(&it))?;
        let request = request.into_inner();
        self.read_for(asker.clone(), move |snapshot, reader| {
            audience::require_known(reader)?;
            let replaced = request
                .since
                .and_then(|since| query::members_changed(snapshot, since));
            let mut entries =
                query::directory(snapshot, reader, &request.site_id, replaced.as_ref());
            let (mut names, mut is_whole, mut lacks_keys) = (BTreeMap::new(), true, false);
            for some in entries.chunks_mut(DETAILS_AT_ONCE) {
                let decryptor = asker.decryptor(snapshot, &gateway);
                for entry in some.iter_mut() {
                    entry.view.take_if(|_| !request.with_memberships);
                    if let Some(view) = entry.view.as_deref_mut() {
                        decryptor.all(view);
                    }
                    entry.fobs.iter_mut().for_each(|fob| decryptor.all(fob));
                }
                if request.with_names {
                    let views = some.iter_mut().filter_map(|it| it.view.as_deref_mut());
                    is_whole &= wish.grant(snapshot, views)?;
                    let name =
                        |id: &MemberId| Some((id.clone(), readable_name(&decryptor, reader, id)?));
                    names.extend(some.iter().filter_map(|entry| name(&entry.id)));
                }
                let is_withheld = some
                    .iter()
                    .flat_map(|it| &it.view)
                    .any(|view| !view.withheld.is_empty());
                lacks_keys |= is_withheld || !decryptor.missing_keys().is_empty();
            }
            Ok(DirectoryChanges {
                height: is_whole.then(|| query::meta(snapshot).height),
                lacks_keys,
                replaced,
                entries,
                names,
            })
        })
        .await
    }
}
