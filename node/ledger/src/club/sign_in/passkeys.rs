//! `passkey.add` and `passkey.sign_in`.
//!
//! Responses are checked as in WebAuthn level 3, section 7.2. The ledger knows the host name and the
//! port of each passkey, because the node that submits a response may lie about its own origin. Adding
//! a passkey needs no attestation, because the member signs for it.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use dctrl_proto::credential::DEVICE;
use dctrl_proto::member_key::{fingerprint, passkey_challenge};
use dctrl_proto::passkey;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    CredentialOrigin, KeyKind, KeyOrigin, Member, MemberId, MemberKey, PasskeyAdd, PasskeySignIn,
    Refusal,
};
use ring::digest::{SHA256, digest};
use ring::signature::{ECDSA_P256_SHA256_ASN1, RSA_PKCS1_2048_8192_SHA256, UnparsedPublicKey};

use super::{CLOCK_MS_MAX, drop_oldest, is_fresh, save, signing_in};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, precond, unauth};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, public_key, tables};
use crate::identity::credentials::{self, Maker};
use crate::identity::persons::custodians;
use crate::identity::{club_records, members, nodes, responsibility};

/// How a `SubjectPublicKeyInfo` begins for P-256, whose key has 65 bytes, and for RSA with 2048
/// bits, whose key has 270.
const P256: &[u8] = b"\x30\x59\x30\x13\x06\x07\x2a\x86\x48\xce\x3d\x02\x01\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07\x03\x42\x00";
const RSA: &[u8] = b"\x30\x82\x01\x22\x30\x0d\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01\x05\x00\x03\x82\x01\x0f\x00";
const CREDENTIAL_ID_BYTES_MAX: usize = 1023;
/// Of each part of a response.
const RESPONSE_BYTES_MAX: usize = 2048;
const HOST_BYTES_MAX: usize = 253;

fn verifier(public: &[u8]) -> Option<UnparsedPublicKey<&[u8]>> {
    match (public.strip_prefix(P256), public.strip_prefix(RSA)) {
        (Some(key), _) if key.len() == 65 => {
            Some(UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, key))
        }
        (_, Some(key)) if key.len() == 270 => {
            Some(UnparsedPublicKey::new(&RSA_PKCS1_2048_8192_SHA256, key))
        }
        _ => None,
    }
}

/// The challenge that admits this very key, at this federation and time.
fn challenge(cluster: &[u8], it: &PasskeySignIn) -> String {
    URL_SAFE_NO_PAD.encode(passkey_challenge(cluster, &it.key, it.requested_ms))
}

fn has_signed(passkey: &MemberKey, it: &PasskeySignIn) -> bool {
    let signed = [
        &it.authenticator_data,
        digest(&SHA256, &it.client_data).as_ref(),
    ]
    .concat();
    verifier(&passkey.public).is_some_and(|key| key.verify(&signed, &it.signature).is_ok())
}

/// Where the node has served its sign-in page. It is empty if the node has never said so.
fn expected_origin(view: &View<'_>, caller: &Caller, it: &PasskeySignIn) -> String {
    if !it.origin.is_empty() {
        return it.origin.clone();
    }
    let name = nodes::names(view.state).remove(&caller.node());
    let announced = name.and_then(|name| custodians::custodian(view.state, &name));
    passkey::origin_of(&announced.unwrap_or_default().pages_url)
}

/// Verifies a response, and returns the passkey as it is to be stored.
fn verified(
    stored: &MemberKey,
    cluster: &[u8],
    origin: &str,
    it: &PasskeySignIn,
) -> Option<MemberKey> {
    let assertion = it.assertion()?;
    let is_right = assertion.challenge == challenge(cluster, it)
        && (origin.is_empty() || assertion.origin == origin)
        && (stored.rp_id.is_empty() || assertion.rp_id == stored.rp_id)
        && assertion.rp_id.len() <= HOST_BYTES_MAX
        && has_signed(stored, it);
    is_right.then(|| MemberKey {
        rp_id: assertion.rp_id,
        sign_count: assertion.sign_count,
        ..stored.clone()
    })
}

/// The origins that are announced by the nodes which a member has to trust: their club's data
/// custodians, or without a club their operator's nodes.
fn own_origins(state: &dyn StateRead, member_id: &MemberId) -> Vec<String> {
    let club = club_records::find(state, &club_records::site_of(state, member_id));
    let mut own = custodians::of_club(state, club.as_ref());
    if club.is_none() {
        let operator_id = responsibility::for_member(state, member_id);
        let mut theirs = nodes::everybody(state);
        theirs.retain(|it| {
            let operator = nodes::server_keys::operator(state, it);
            operator.is_some_and(|it| it.id == operator_id || it.id == *member_id)
        });
        own.retain(|one| theirs.iter().any(|it| nodes::row(it).name == one.node));
    }
    Vec::from_iter(own.iter().map(|it| passkey::origin_of(&it.pages_url)))
}

/// The port of the page that has asked, if the passkey may be used there. A browser offers a passkey
/// on every port of its host, and another one may be somebody else's.
fn own_port(state: &dyn StateRead, stored: &MemberKey, it: &PasskeySignIn) -> Option<u32> {
    let assertion = it.assertion()?;
    let port = passkey::port_of(&assertion.origin);
    if port == stored.port {
        return Some(port);
    }
    let mut at_host = own_origins(state, &it.member_id);
    at_host.retain(|origin| passkey::secure_host(origin) == Some(&assertion.rp_id));
    (at_host.contains(&assertion.origin) || (stored.port == 0 && at_host.is_empty()))
        .then_some(port)
}

/// The member, if the device is theirs already. It uses the passkey to get out of a freeze, or for an
/// application that wants a new sign-in.
fn present_owner(view: &View<'_>, it: &PasskeySignIn) -> Option<Member> {
    if !view.has(Change::SigningInAgain) {
        members::limits::freeze(view, &it.member_id)?;
    }
    members::find(view.state, &it.member_id)
        .filter(|member| members::all_keys(member).any(|key| *key == it.key))
}

/// Lets the device rest on the passkey that admits it.
fn record_device(scope: &mut Scope<'_>, member: &Member, it: &PasskeySignIn) {
    let mut all = member.keys.iter();
    let used =
        all.find(|one| one.kind() == KeyKind::Passkey && one.credential_id == it.credential_id);
    let maker = Maker {
        id: member.id.clone(),
        key: used.expect("the guard has found it").key.clone(),
        origin: CredentialOrigin::Own,
    };
    credentials::derive(scope, &maker, DEVICE, &hex::encode(&it.key));
}

impl Action for PasskeyAdd {
    /// The member with the passkey.
    type Plan = Member;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.rp_id.len() <= HOST_BYTES_MAX, || {
            invalid("rp_id", reason!("passkey.kind/host"))
        })?;
        ensure(
            (1..=CREDENTIAL_ID_BYTES_MAX).contains(&self.credential_id.len())
                && verifier(&self.public).is_some(),
            || invalid("public", reason!("passkey.kind/algorithm")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Member, Refusal> {
        caller.require_full()?;
        let mut member = caller.signing_member().clone();
        // With the id in it, nobody can block a passkey by adding it first.
        let key = fingerprint(
            KeyKind::Passkey,
            &[member.id.as_bytes(), b"\0", &self.public].concat(),
        );
        members::require_unheld(view.state, &key)?;
        members::require_room(&member)?;
        member.keys.push(MemberKey {
            key,
            kind: KeyKind::Passkey.into(),
            public: self.public.clone(),
            credential_id: self.credential_id.clone(),
            rp_id: self.rp_id.clone(),
            port: self.port,
            since_ms: view.time_ms,
            ..MemberKey::default()
        });
        Ok(member)
    }

    fn execute(self, member: Member, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let added = member.keys.last().expect("the guard has added it");
        credentials::derive(scope, &Maker::of(caller), DEVICE, &hex::encode(&added.key));
        save(scope, member, |_| {})
    }
}

impl Action for PasskeySignIn {
    /// The member with the device's key.
    type Plan = Member;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        let parts = [&self.authenticator_data, &self.client_data, &self.signature];
        ensure(
            parts.iter().all(|part| part.len() <= RESPONSE_BYTES_MAX),
            || invalid("", reason!("passkey.response")),
        )?;
        public_key::check("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Member, Refusal> {
        let (state, cluster) = (view.state, tables::meta(view.state).cluster);
        let keys = members::find(state, &self.member_id)
            .unwrap_or_default()
            .keys;
        let at = keys
            .iter()
            .position(|one| {
                one.kind() == KeyKind::Passkey && one.credential_id == self.credential_id
            })
            .ok_or_else(passkey::unknown)?;
        let mut used = verified(
            &keys[at],
            &cluster,
            &expected_origin(view, caller, self),
            self,
        )
        .ok_or_else(passkey::unknown)?;
        if view.has(Change::PasskeysKnowTheirPort) {
            used.port = own_port(state, &keys[at], self).ok_or_else(passkey::unknown)?;
        }
        let last_ms = members::sign_in_state(state, &self.member_id).passkey_ms;
        ensure(
            is_fresh(view, self.requested_ms, last_ms, CLOCK_MS_MAX),
            || precond(reason!("passkey.expired")),
        )?;
        let counted = keys[at].sign_count;
        ensure(counted == 0 || used.sign_count > counted, || {
            unauth(reason!("passkey.counter"))
        })?;
        if let Some(mut member) = present_owner(view, self) {
            member.keys[at] = used;
            return Ok(member);
        }
        let mut member = signing_in(view, &self.member_id, &self.key)?;
        member.keys[at] = used;
        if members::require_room(&member).is_err() {
            drop_oldest(&mut member, |one| one.origin() == KeyOrigin::Passkey);
        }
        members::require_room(&member)?;
        member.keys.push(MemberKey {
            key: self.key.clone(),
            since_ms: view.time_ms,
            origin: KeyOrigin::Passkey.into(),
            ..MemberKey::default()
        });
        Ok(member)
    }

    fn execute(self, member: Member, scope: &mut Scope<'_>, _: &Caller) -> String {
        if present_owner(&scope.view(), &self).is_none() {
            record_device(scope, &member, &self);
        }
        save(scope, member, |state| {
            state.passkey_ms = self.requested_ms;
            if let Some(freeze) = &mut state.freeze {
                freeze.passkey_device = self.key;
            }
        })
    }
}
