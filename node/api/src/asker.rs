//! Identifies the caller, and limits answers to what they may see.

use std::{sync::LazyLock, time::SystemTime};

use dctrl_auth::api_key;
use dctrl_auth::token::{self, TokenOwner};
use dctrl_host::clock;
use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
    personal::Viewer,
    query,
};
use dctrl_proto::{
    bearer,
    node_channel::host_of,
    passkey::is_local,
    v1::{ApiKey, CallerReply, Refusal, RefusalCode},
};
use ring::hmac;
use tonic::metadata::{MetadataMap, MetadataValue};

use crate::{Decryptor, Gateway};

/// What anybody who reaches a listener may read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// Only public information. All else needs a token and a permission.
    Public,
    /// All records and their personal texts.
    Everything,
}

/// Whoever sent a request.
#[derive(Clone, Debug)]
pub(crate) enum Asker {
    /// Everybody who reaches this node may read everything: `api.readers = "everybody"`.
    Trusted,
    /// The owner of a key, as their token has proven.
    TokenOwner(TokenOwner),
    /// A program that has shown the token of this API key.
    Program(Box<ApiKey>),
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
        if let Some(key) = vouched_key(metadata) {
            let (terms, until) = (token::Terms::fresh(), clock::now() + token::VALID);
            return Ok(Self::TokenOwner(TokenOwner { key, terms, until }));
        }
        let Some(token) = bearer::token(metadata) else {
            return Ok(Self::Stranger);
        };
        if let Some(digest) = api_key::token_digest(token).filter(|_| audience.is_empty()) {
            let (state, node_key) = (gateway.store.snapshot(), &gateway.identity.key);
            let key = query::api_key_of_token(&state, &digest, node_key, clock::now_ms())?;
            return Ok(Self::Program(key.into()));
        }
        let now = clock::now();
        let token_owner = token::owner_for(audience, token, &gateway.identity.cluster, now)?;
        require_this_node(&token_owner.terms, gateway)?;
        // A stranger's token opens nothing, and uses no capacity.
        if token_owner.terms.once
            && let Ok(caller) = query::caller(&gateway.store.snapshot(), &token_owner.key)
            && !gateway.seen.is_first(
                &caller.principal,
                &token_owner.terms.id,
                token_owner.until,
                now,
            )?
        {
            let message = "This token is for one request, and has been used.";
            return Err(Refusal::rule(RefusalCode::Unauth, "token.replay", message));
        }
        Ok(Self::TokenOwner(token_owner))
    }

    pub(crate) fn token_owner(&self) -> Option<&TokenOwner> {
        match self {
            Self::TokenOwner(token_owner) => Some(token_owner),
            Self::Trusted | Self::Program(_) | Self::Stranger => None,
        }
    }

    /// When what they have shown is worth nothing any more.
    pub(crate) fn until(&self) -> Option<SystemTime> {
        self.token_owner().map(|token_owner| token_owner.until)
    }

    /// Whether their token reads all of these topics; the empty pattern is everything.
    pub(crate) fn reads(&self, pattern: &str) -> bool {
        if let Self::Program(key) = self {
            // Its reader narrows the answer further, record by record.
            return !pattern.is_empty() && key.reads_some(pattern);
        }
        self.token_owner()
            .is_none_or(|token_owner| token_owner.terms.scopes.allow(pattern))
    }

    /// Refuses a token that does not read all of these topics.
    pub(crate) fn require(&self, pattern: &str) -> Result<(), Refusal> {
        match self {
            _ if self.reads(pattern) => Ok(()),
            Self::Program(key) => Err(key.lacks(pattern)),
            _ => Err(out_of_scope(pattern)),
        }
    }

    /// Refuses a token that reads nothing of one of these subscriptions.
    pub(crate) fn require_some(&self, topics: &[String]) -> Result<(), Refusal> {
        if let Self::Program(key) = self {
            let missing = topics.iter().find(|topic| !key.reads_some(topic));
            return missing.map_or(Ok(()), |topic| Err(key.lacks(topic)));
        }
        let lacks = |topic: &&String| {
            self.token_owner()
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
            Self::Program(key) => {
                let now = query::api_key_of_token(
                    state,
                    &key.token_digest,
                    &key.node_key,
                    clock::now_ms(),
                );
                return Ok(Reader::Program(now?.into()));
            }
            Self::TokenOwner(token_owner) => token_owner,
        };
        let is_revoked = |id: &str| !id.is_empty() && query::is_revoked(state, key, id);
        if is_revoked(&terms.id) || is_revoked(&terms.session) {
            return Err(Refusal::rule(
                RefusalCode::Unauth,
                "token.revoked",
                "The token was revoked.",
            ));
        }
        Ok(audience::reader_at(state, key, dctrl_host::clock::now_ms()))
    }

    /// Decrypts personal texts as far as they may read them.
    pub(crate) fn decryptor<'s>(
        &self,
        state: &'s dyn StateRead,
        gateway: &Gateway,
    ) -> Decryptor<'s> {
        let asker = self.clone();
        Decryptor::lazy(state, gateway.keyring(), move || match &asker {
            Self::Trusted => Viewer::trusted(),
            Self::TokenOwner(owner)
                if clock::now() <= owner.until
                    && asker.reader(state).is_ok_and(|it| it != Reader::Anybody) =>
            {
                Viewer::of_key(state, &owner.key)
            }
            _ => Viewer::default(),
        })
    }

    /// Such as `member/alice`; empty for whom the federation does not know.
    pub(crate) fn principal(&self, state: &dyn StateRead) -> String {
        if let Self::Program(key) = self {
            return format!("api-key/{}/{}", key.site_id, key.id);
        }
        let caller = self
            .token_owner()
            .and_then(|token_owner| query::caller(state, &token_owner.key).ok());
        caller.unwrap_or_default().principal
    }

    /// Who they are in the federation.
    pub(crate) fn caller(&self, state: &dyn StateRead) -> Result<CallerReply, Refusal> {
        // A key can expire long after the last block.
        audience::require_known(&self.reader(state)?)?;
        if let Self::Program(_) = self {
            return Ok(CallerReply {
                height: query::meta(state).height,
                principal: self.principal(state),
                ..CallerReply::default()
            });
        }
        let token_owner = self.token_owner();
        let mut caller = query::caller(
            state,
            token_owner.map_or(&[], |token_owner| &token_owner.key[..]),
        )?;
        if token_owner.is_some_and(|token_owner| !token_owner.terms.audience.is_empty())
            || !self.reads("member")
        {
            caller.member = None;
        }
        Ok(caller)
    }
}

/// Refuses a token that was made for another node, which could otherwise pass it on.
fn require_this_node(terms: &token::Terms, gateway: &Gateway) -> Result<(), Refusal> {
    let own = &gateway.identity;
    let Some(name) = terms
        .node
        .as_ref()
        .filter(|it| **it != hex::encode(&own.key))
    else {
        return Ok(());
    };
    let roster = query::roster(&gateway.store.snapshot());
    let is_named = *name == own.name
        || roster
            .with_key(&own.key)
            .is_some_and(|it| it.name() == name);
    // Another node may have given our name as its own. A tunnel's address says nothing.
    let nodes = roster.all().filter_map(|it| it.node.as_ref());
    let there = Vec::from_iter(nodes.filter(|it| host_of(&it.gossip_endpoint) == terms.host));
    let is_here = there.is_empty()
        || there.iter().any(|it| it.key == own.key)
        || terms.host.is_empty()
        || is_local(&terms.host);
    if is_named && is_here {
        return Ok(());
    }
    Err(Refusal::rule(
        RefusalCode::Unauth,
        "token.node",
        "The token is for another node.",
    ))
}

/// Never leaves this process, so only its own code can vouch for a key.
static VOUCHING_KEY: LazyLock<hmac::Key> =
    LazyLock::new(|| hmac::Key::new(hmac::HMAC_SHA256, &dctrl_auth::random::<32>()));
const VOUCHER: &str = "dctrl-voucher-bin";

/// Credentials for calls inside this process, on behalf of a key whose holder the caller has
/// authenticated. The pages use them for a browser that shows a cookie instead of a token.
#[must_use]
pub fn vouch_for(key: &[u8; 32]) -> MetadataMap {
    let voucher = [key, hmac::sign(&VOUCHING_KEY, key).as_ref()].concat();
    let mut metadata = MetadataMap::new();
    metadata.insert_bin(VOUCHER, MetadataValue::from_bytes(&voucher));
    metadata
}

fn vouched_key(metadata: &MetadataMap) -> Option<[u8; 32]> {
    let voucher = metadata.get_bin(VOUCHER)?.to_bytes().ok()?;
    let (key, tag) = voucher.split_first_chunk()?;
    hmac::verify(&VOUCHING_KEY, key, tag).ok().map(|()| *key)
}

fn out_of_scope(pattern: &str) -> Refusal {
    let message = match pattern {
        "" => "This takes a token without scopes.".to_owned(),
        _ => format!("This takes a token with the scope `{pattern}`."),
    };
    Refusal::rule(RefusalCode::Denied, "token.scope", message)
}
