//! Tokens that authenticate a key's holder: PASETO v4.public, signed by that key and valid for a
//! few minutes. A node needs nothing but the ledger to verify one.
//!
//! `docs/developers/authentication.md` lists the claims.

#[cfg(test)]
mod tests;

use std::borrow::Borrow;
use std::time::{Duration, SystemTime};

use dctrl_proto::v1::{Refusal, RefusalCode};
use pasetors::{
    Public,
    keys::{AsymmetricPublicKey, AsymmetricSecretKey},
    token::UntrustedToken,
    version4::{PublicToken, V4},
};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::{Identity, fresh_request_id, identity::KEY_BYTES, scopes::Scopes};

/// How long a token is valid.
pub const VALID: Duration = Duration::from_secs(15 * 60);
/// How far the clocks of who asks and who answers may be apart.
pub(crate) const SKEW_MAX: Duration = Duration::from_secs(60);
/// Longest token, bytes; ours have some 700.
const TOKEN_BYTES_MAX: usize = 4096;
/// Longest id of a token or session, as the ledger revokes them.
const ID_BYTES_MAX: usize = 32;

/// What a token is for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Terms {
    /// The id by which the token can be revoked.
    pub id: String,
    /// The name of a service; empty for the nodes.
    pub audience: String,
    /// The session whose revocation also revokes the token. May be empty.
    pub session: String,
    /// Restricts the token to some of the topics that its key may read.
    pub scopes: Scopes,
    /// Whether each node accepts the token for only one request.
    pub once: bool,
    /// The name or the hexadecimal key of the only node that accepts it. Without one, all nodes do.
    pub node: Option<String>,
    /// The host at which that node gave its name. May be empty.
    pub host: String,
    /// It was made for the browser of a person who is at the device, and not for a program.
    pub browser: bool,
}

impl Terms {
    /// Terms with a new id that allow everything the key may read at the nodes.
    #[must_use]
    pub fn fresh() -> Self {
        Self {
            id: hex::encode(fresh_request_id()),
            audience: String::new(),
            session: String::new(),
            scopes: Scopes::default(),
            once: false,
            node: None,
            host: String::new(),
            browser: false,
        }
    }

    /// The same terms for the one node that calls itself `name` at `host`.
    #[must_use]
    pub fn for_node(self, name: &str, host: &str) -> Self {
        Self {
            node: Some(name.to_owned()),
            host: host.to_owned(),
            ..self
        }
    }
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Claims {
    sub: String,
    aud: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    fed: Option<String>,
    iat: String,
    nbf: Option<String>,
    exp: String,
    jti: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    sid: String,
    #[serde(skip_serializing_if = "Scopes::is_all")]
    scopes: Scopes,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    once: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<String>,
    #[serde(skip_serializing_if = "String::is_empty")]
    host: String,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    browser: bool,
}

/// A token for the nodes of the federation `cluster`, from now on.
#[must_use]
pub fn issue(identity: &Identity, cluster: &[u8; 32], now: SystemTime) -> String {
    issue_on(&Terms::fresh(), identity, cluster, now)
}

/// Returns a function that makes a token for the node with a name at a host.
pub fn for_each_node(
    identity: impl Borrow<Identity>,
    cluster: [u8; 32],
    clock: fn() -> SystemTime,
) -> impl Fn(&str, &str) -> String {
    move |name, host| {
        issue_on(
            &Terms::fresh().for_node(name, host),
            identity.borrow(),
            &cluster,
            clock(),
        )
    }
}

/// [`issue`] on other terms.
#[must_use]
pub fn issue_on(terms: &Terms, identity: &Identity, cluster: &[u8; 32], now: SystemTime) -> String {
    let time = |at| humantime::format_rfc3339_seconds(at).to_string();
    let (aud, fed) = match terms.audience.as_str() {
        "" => (hex::encode(cluster), None),
        service => (service.to_owned(), Some(hex::encode(cluster))),
    };
    let claims = Claims {
        sub: hex::encode(identity.public_key()),
        aud,
        fed,
        iat: time(now),
        nbf: Some(time(now)),
        exp: time(now + VALID),
        jti: terms.id.clone(),
        sid: terms.session.clone(),
        scopes: terms.scopes.clone(),
        once: terms.once,
        node: terms.node.clone(),
        host: terms.host.clone(),
        browser: terms.browser,
    };
    let footer = serde_json::json!({"kid": claims.sub}).to_string();
    signed(
        identity,
        &serde_json::json!(claims).to_string(),
        &footer,
        "",
    )
}

fn signed(identity: &Identity, payload: &str, footer: &str, implicit: &str) -> String {
    let secret = Zeroizing::new([identity.seed(), identity.public_key()].concat());
    let (footer, implicit) = (Some(footer.as_bytes()), Some(implicit.as_bytes()));
    AsymmetricSecretKey::<V4>::from(&secret)
        .and_then(|secret| PublicToken::sign(&secret, payload.as_bytes(), footer, implicit))
        .expect("a key signs whatever is not empty")
}

/// Who made a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TokenOwner {
    /// The public key.
    pub key: [u8; 32],
    /// When the token expires.
    pub until: SystemTime,
    /// What it is for.
    pub terms: Terms,
}

/// Verifies a token for this federation's nodes. The caller checks revocation and [`Terms::node`].
///
/// # Errors
/// UNAUTH, with an error code that says what is wrong with it.
pub fn owner(token: &str, cluster: &[u8; 32], now: SystemTime) -> Result<TokenOwner, Refusal> {
    owner_for("", token, cluster, now)
}

/// Like [`owner`], for a token whose audience is the service with this name.
///
/// # Errors
/// As [`owner`].
pub fn owner_for(
    audience: &str,
    token: &str,
    cluster: &[u8; 32],
    now: SystemTime,
) -> Result<TokenOwner, Refusal> {
    let token = parsed(token)?;
    // Whom it claims to be from says with which key it is to be verified.
    let claims: Claims = serde_json::from_slice(token.untrusted_payload()).map_err(|error| {
        refusal(
            "token.form",
            format!("The token's claims cannot be read: {error}."),
        )
    })?;
    let mut key = [0; KEY_BYTES];
    hex::decode_to_slice(&claims.sub, &mut key)
        .map_err(|_| refusal("token.subject", "The token's `sub` is no public key."))?;
    verify(&token, &key, "")?;
    let cluster = hex::encode(cluster);
    if *claims.fed.as_ref().unwrap_or(&claims.aud) != cluster {
        return Err(refusal(
            "token.federation",
            "The token is for another federation.",
        ));
    }
    if claims.aud
        != if audience.is_empty() {
            &cluster
        } else {
            audience
        }
    {
        return Err(refusal(
            "token.audience",
            "The token is for another service.",
        ));
    }
    if !is_id(&claims.jti) || !is_id(&claims.sid) || (claims.once && claims.jti.is_empty()) {
        let message = "A token's `jti` and `sid` are up to 32 characters of a-z, 0-9 and '-'.";
        return Err(refusal("token.form", message));
    }
    Ok(TokenOwner {
        key,
        until: in_time(&claims, now)? + SKEW_MAX,
        terms: Terms {
            id: claims.jti,
            audience: audience.to_owned(),
            session: claims.sid,
            scopes: claims.scopes,
            once: claims.once,
            node: claims.node,
            host: claims.host,
            browser: claims.browser,
        },
    })
}

fn is_id(id: &str) -> bool {
    id.len() <= ID_BYTES_MAX
        && id
            .bytes()
            .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}

fn parsed(token: &str) -> Result<UntrustedToken<Public, V4>, Refusal> {
    let short = Some(token).filter(|token| token.len() <= TOKEN_BYTES_MAX);
    let parsed = short.and_then(|token| UntrustedToken::try_from(token).ok());
    parsed.ok_or_else(|| refusal("token.form", "This is no PASETO v4.public token."))
}

/// The signature alone, which covers the footer.
fn verify(token: &UntrustedToken<Public, V4>, key: &[u8], implicit: &str) -> Result<(), Refusal> {
    AsymmetricPublicKey::<V4>::from(key)
        .and_then(|key| PublicToken::verify(&key, token, None, Some(implicit.as_bytes())))
        .map(drop)
        .map_err(|_| {
            refusal(
                "token.signature",
                "The key that the token names has not signed it.",
            )
        })
}

/// When a token that counts now ends.
fn in_time(claims: &Claims, now: SystemTime) -> Result<SystemTime, Refusal> {
    let at = |time: &str| {
        humantime::parse_rfc3339(time).map_err(|_| {
            refusal(
                "token.form",
                "A token has `iat` and `exp`, by RFC 3339 and in UTC.",
            )
        })
    };
    let (issued, expires) = (at(&claims.iat)?, at(&claims.exp)?);
    let begins = claims.nbf.as_deref().map_or(Ok(issued), at)?.max(issued);
    let late = now.duration_since(expires).unwrap_or_default();
    let early = begins.duration_since(now).unwrap_or_default();
    if late > SKEW_MAX {
        let message = format!(
            "The token ended {} s ago, by the clock here.",
            late.as_secs()
        );
        return Err(refusal("token.expired", message));
    }
    if early > SKEW_MAX {
        let message = format!(
            "The token begins in {} s, by the clock here.",
            early.as_secs()
        );
        return Err(refusal("token.early", message));
    }
    if expires.duration_since(issued).unwrap_or_default() > VALID {
        let message = format!("A token counts for {} s at most.", VALID.as_secs());
        return Err(refusal("token.life", message));
    }
    Ok(expires)
}

pub(crate) fn refusal(rule: &str, message: impl Into<String>) -> Refusal {
    Refusal::rule(RefusalCode::Unauth, rule, message)
}
