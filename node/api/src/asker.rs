//! Who asks, and which part of an answer is for them.

use std::time::SystemTime;

use dctrl_auth::token::{self, TokenOwner};
use dctrl_host::clock;
use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
    query,
};
use dctrl_proto::{
    bearer,
    v1::{CallerReply, Refusal, RefusalCode},
};
use tonic::metadata::MetadataMap;

use crate::Gateway;

/// Whoever sent a request.
#[derive(Clone, Debug)]
pub(crate) enum Asker {
    /// Everybody who reaches this node may read everything: `api.readers = "everybody"`.
    Trusted,
    /// The holder of a key, as their token has proven.
    TokenOwner(TokenOwner),
    /// Somebody who has shown nothing.
    Stranger,
}

impl Asker {
    /// By a token for the nodes, or for the service called `audience`.
    ///
    /// # Errors
    /// UNAUTH for a token that proves nothing.
    pub(crate) fn of(
        metadata: &MetadataMap,
        gateway: &Gateway,
        audience: &str,
    ) -> Result<Self, Refusal> {
        let Some(token) = bearer::token(metadata) else {
            return Ok(Self::Stranger);
        };
        let now = clock::now();
        let holder = token::owner_for(audience, token, &gateway.facts.cluster, now)?;
        // A stranger's token opens nothing, and takes no room.
        if holder.terms.once
            && let Ok(caller) = query::caller(&gateway.store.snapshot(), &holder.key)
            && !gateway
                .seen
                .is_first(&caller.principal, &holder.terms.id, holder.until, now)?
        {
            let message = "This token is for one request, and has been used.";
            return Err(Refusal::rule(RefusalCode::Unauth, "token.replay", message));
        }
        Ok(Self::TokenOwner(holder))
    }

    pub(crate) fn holder(&self) -> Option<&TokenOwner> {
        match self {
            Self::TokenOwner(holder) => Some(holder),
            Self::Trusted | Self::Stranger => None,
        }
    }

    /// When what they have shown is worth nothing any more.
    pub(crate) fn until(&self) -> Option<SystemTime> {
        self.holder().map(|holder| holder.until)
    }

    /// Whether their token reads all of these topics; the empty pattern is everything.
    pub(crate) fn reads(&self, pattern: &str) -> bool {
        self.holder()
            .is_none_or(|holder| holder.terms.scopes.allow(pattern))
    }

    /// Refuses a token that does not read all of these topics.
    pub(crate) fn require(&self, pattern: &str) -> Result<(), Refusal> {
        if self.reads(pattern) {
            Ok(())
        } else {
            Err(out_of_scope(pattern))
        }
    }

    /// Refuses a token that reads nothing of one of these subscriptions.
    pub(crate) fn require_some(&self, topics: &[String]) -> Result<(), Refusal> {
        let lacks = |topic: &&String| {
            self.holder()
                .is_some_and(|it| !it.terms.scopes.allow_some(topic))
        };
        topics
            .iter()
            .find(lacks)
            .map_or(Ok(()), |topic| Err(out_of_scope(topic)))
    }

    /// What they are now: a right that is withdrawn is gone with the next answer.
    ///
    /// # Errors
    /// UNAUTH for a token that is revoked.
    pub(crate) fn reader(&self, state: &dyn StateRead) -> Result<Reader, Refusal> {
        let TokenOwner { key, terms, .. } = match self {
            Self::Trusted => return Ok(Reader::Officer),
            Self::Stranger => return Ok(Reader::Anybody),
            Self::TokenOwner(holder) => holder,
        };
        let is_revoked = |id: &str| !id.is_empty() && query::is_revoked(state, key, id);
        if is_revoked(&terms.id) || is_revoked(&terms.session) {
            return Err(Refusal::rule(
                RefusalCode::Unauth,
                "token.revoked",
                "The token was revoked.",
            ));
        }
        Ok(audience::reader(state, key))
    }

    /// Such as `member/alice`; empty for whom the federation does not know.
    pub(crate) fn principal(&self, state: &dyn StateRead) -> String {
        let caller = self
            .holder()
            .and_then(|holder| query::caller(state, &holder.key).ok());
        caller.unwrap_or_default().principal
    }

    /// Who they are in the federation.
    pub(crate) fn caller(&self, state: &dyn StateRead) -> Result<CallerReply, Refusal> {
        let holder = self.holder();
        let mut caller = query::caller(state, holder.map_or(&[], |holder| &holder.key[..]))?;
        if holder.is_some_and(|holder| !holder.terms.audience.is_empty()) || !self.reads("member") {
            caller.member = None;
        }
        Ok(caller)
    }
}

fn out_of_scope(pattern: &str) -> Refusal {
    let message = match pattern {
        "" => "This takes a token without scopes.".to_owned(),
        _ => format!("This takes a token with the scope `{pattern}`."),
    };
    Refusal::rule(RefusalCode::Denied, "token.scope", message)
}
