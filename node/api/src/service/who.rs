//! Identifies the caller for the other services on the same listener.

use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
    query,
};
use dctrl_proto::{
    site::{Permission, permits},
    v1::{ApiKeyList, CallerReply, GetCallerRequest, ListApiKeysRequest, Refusal, SiteId},
};
use tonic::{Request, metadata::MetadataMap};

use super::{Answer, EVERYTHING, Service, texts::custodians_elsewhere};
use crate::{asker::Asker, read::read, refusal};

/// Somebody, with the rights that they had when they were looked up.
#[derive(Clone, Debug)]
pub struct Who {
    /// None for a stranger.
    pub key: Option<[u8; 32]>,
    /// That of their token; may be empty.
    pub session: String,
    /// What they see.
    pub reader: Reader,
    /// Their roles; empty for whom the federation does not know.
    pub caller: CallerReply,
}

impl Who {
    /// Whoever is known to hold this key.
    #[must_use]
    pub fn of(state: &dyn StateRead, key: Option<[u8; 32]>) -> Self {
        Self {
            key,
            session: String::new(),
            reader: key.map_or(Reader::Anybody, |key| {
                audience::reader_at(state, &key, dctrl_host::clock::now_ms())
            }),
            caller: key
                .and_then(|key| query::caller(state, &key).ok())
                .unwrap_or_default(),
        }
    }

    /// Whether their key does less than its member may.
    #[must_use]
    pub fn is_limited(&self) -> bool {
        let mut keys = self.caller.member.iter().flat_map(|member| &member.keys);
        keys.any(|one| self.key.is_some_and(|key| one.key == key) && one.limits.is_some())
    }

    /// Whether they can use a permission at a site.
    #[must_use]
    pub fn has(&self, permission: Permission, site_id: &SiteId) -> bool {
        self.caller
            .sites
            .iter()
            .any(|row| row.site_id == site_id && permits(&row.roles, permission))
    }
}

impl Service {
    /// Even if everybody may read: that makes nobody somebody.
    pub(super) async fn caller(&self, request: Request<GetCallerRequest>) -> Answer<CallerReply> {
        let asker = Asker::of(
            request.metadata(),
            &self.gateway,
            &request.get_ref().audience,
        );
        let asker = asker.map_err(|refused| refusal::status(&refused))?;
        let gateway = self.gateway.clone();
        self.read_texts(asker.clone(), move |snapshot, _, _| {
            let mut caller = asker.caller(snapshot)?;
            let club = query::own_club(snapshot, &caller);
            caller.custodians_elsewhere = custodians_elsewhere(snapshot, &gateway, &club);
            Ok(caller)
        })
        .await
    }

    pub(super) async fn api_keys(
        &self,
        request: Request<ListApiKeysRequest>,
    ) -> Answer<ApiKeyList> {
        let (asker, gateway) = (self.asker_for(EVERYTHING, &request)?, self.gateway.clone());
        self.read_for(asker, move |snapshot, reader| {
            Ok(ApiKeyList {
                height: snapshot.height()?,
                keys: query::api_keys(snapshot, reader, &request.get_ref().site_id)?,
                url: gateway.identity.url.clone(),
                node: gateway.node_name(),
            })
        })
        .await
    }

    /// By a token for `audience` that reads these topics, even if everybody may read.
    ///
    /// # Errors
    /// A token that proves nothing, is revoked, or has other scopes.
    pub async fn who(
        &self,
        shown: &MetadataMap,
        audience: &str,
        topics: &str,
    ) -> Result<Who, Refusal> {
        let asker = Asker::of(shown, &self.gateway, audience)?;
        asker.require(topics)?;
        self.read_state(move |state| {
            asker.reader(state)?;
            let session = asker
                .token_owner()
                .map(|token_owner| token_owner.terms.session.clone())
                .unwrap_or_default();
            Ok(Who {
                session,
                ..Who::of(
                    state,
                    asker.token_owner().map(|token_owner| token_owner.key),
                )
            })
        })
        .await
    }

    /// Reads one state.
    ///
    /// # Errors
    /// Those of `inspect`.
    pub async fn read_state<T: Send + 'static>(
        &self,
        inspect: impl FnOnce(&dyn StateRead) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<T, Refusal> {
        read(&self.gateway, |snapshot| Ok(inspect(snapshot)?))
            .await
            .map_err(|status| refusal::of(&status))
    }
}
