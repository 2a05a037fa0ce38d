//! The parts of a member's pages about their devices and passkeys.

use dctrl_auth::key_code;
use dctrl_host::clock::now_ms;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    EverydaySet, KeyKind, KeyOrigin, KeyRevoke, Member, MemberKey, Refusal, SiteId,
};
use dctrl_ui::{components::form, format::money, text};
use maud::{Markup, html};
use serde_json::json;

use super::{session::sign_out_button, sign_in::full_rights};
use crate::{
    common::{current_user::CurrentUser, time::LocalZone},
    forms::{self, Choices, Form},
    my_pages::ACCOUNT,
    signing,
};

register! {
    rare_action::<v1::TokenRevoke>(60);
    section(MyPage::Account, 10, |user| Box::pin(everyday_limit(user)));
}

pub(crate) fn has_passkey(member: &Member) -> bool {
    member.keys.iter().any(|one| one.kind() == KeyKind::Passkey)
}

/// The ledger keeps a member's last Ed25519 key without limits.
fn is_last(member: &Member, key: &[u8]) -> bool {
    key == member.key
        && !member
            .keys
            .iter()
            .any(|one| one.limits.is_none() && one.kind() == KeyKind::Ed25519)
}

pub(crate) fn devices(user: &CurrentUser, zone: &LocalZone) -> Markup {
    let member = &user.member;
    let first = MemberKey {
        key: member.key.clone(),
        ..MemberKey::default()
    };
    let has_ended = |key: &MemberKey| {
        key.is_everyday() && key.limits.iter().any(|it| it.expires_at_ms <= now_ms())
    };
    let all = [&first]
        .into_iter()
        .chain(&member.keys)
        .filter(|key| !key.key.is_empty() && !has_ended(key));
    let is_servers = |key: &MemberKey| user.site().server.owner().is_some_and(|own| key.key == own);
    let can_go = |key: &MemberKey| {
        !is_servers(key)
            && key.key != user.key
            && !is_last(member, &key.key)
            && (key.is_everyday() || !user.is_limited())
    };
    html! {
        section {
            h2 { (t!("keys-devices-and-passkeys")) }
            ul class="rows" id="devices" {
                @for key in all {
                    li {
                        span class="what" {
                            @if key.key == user.key { (t!("keys-in-use-here", name = name(key))) } @else if is_servers(key) { (t!("keys-server")) } @else { (name(key)) }
                            small { (rights(user, key)) }
                            @if key.since_ms > 0 { small { (t!("keys-added-on", time = zone.time(key.since_ms))) } }
                            @if let Some(end_ms @ 1..) = key.limits.as_ref().map(|it| it.expires_at_ms) { small { (t!("keys-ends-on", time = zone.time(end_ms))) } }
                        }
                        @if can_go(key) { (remove(key)) }
                    }
                }
            }
            div class="acts" {
                @if user.everyday_key.is_some() { a class="act second" href=(full_rights::PATH) { (t!("keys-get-full-rights")) } }
                @if user.has_own_key() && !user.is_limited() { (add_passkey(user, ACCOUNT)) (key_file(user)) }
            }
        }
    }
}

/// The first key has no label, and which one is first can change, so such a key goes by its code.
fn name(key: &MemberKey) -> String {
    let code = key
        .key
        .as_slice()
        .try_into()
        .map(key_code::of)
        .unwrap_or_default();
    // The pages and the ledger write these two labels. All others are the member's own.
    let is_recorded = key.label.starts_with("password at ") || key.label == "from home";
    match (key.kind(), key.origin()) {
        _ if is_recorded => text::recorded(&key.label),
        _ if !key.label.is_empty() => text::personal(&key.label),
        (KeyKind::Passkey, _) => t!("keys-passkey"),
        (_, KeyOrigin::Passkey) => t!("keys-device-signed-in-with"),
        (_, KeyOrigin::Email) => t!("keys-device-signed-in-by"),
        (_, KeyOrigin::Staff) => t!("keys-device-signed-in-by-staff"),
        (_, KeyOrigin::Member) => t!("keys-device", code = code),
    }
}

fn rights(user: &CurrentUser, key: &MemberKey) -> String {
    match &key.limits {
        None => t!("keys-full-rights"),
        Some(_) if key.is_everyday() => t!("keys-everyday-use"),
        Some(limits) => match (
            user.site().has_wallet(),
            limits.desk,
            money::sats(limits.day_sats_max),
        ) {
            (true, true, sats) => t!("keys-up-to-day-and", sats = sats),
            (true, false, sats) => t!("keys-up-to-day", sats = sats),
            (false, true, _) => t!("keys-limited-rights-and-admin"),
            (false, false, _) => t!("keys-limited-rights"),
        },
    }
}

fn remove(key: &MemberKey) -> Markup {
    let form = Form::new::<KeyRevoke>(ACCOUNT, json!({"key": hex::encode(&key.key)}));
    form.grave(t!("keys-it-can-then-no")).dialog(
        &t!("keys-revoke"),
        &t!("keys-revoke-question", name = name(key)),
        &t!("keys-revoke"),
    )
}

/// The page's script revokes the browser's key if the ledger allows that, and then destroys it.
pub(crate) fn sign_out(user: &CurrentUser) -> Markup {
    let (member, title) = (&user.member, t!("keys-sign-out"));
    let marker = form::hidden("_sign_out", "");
    if !user.has_own_key() {
        return sign_out_button(user);
    }
    if !is_last(member, &user.key) {
        let form =
            Form::new::<KeyRevoke>("/me", json!({"key": hex::encode(user.key)})).with(&marker);
        return form
            .note(t!("keys-this-device-stops-working"))
            .dialog(&title, &title, &title);
    }
    forms::dialog(&title, "second", &title, &title, |cancel| {
        html! {
            form {
                (marker)
                @if has_passkey(member) { p { (t!("keys-you-can-sign-in")) } }
                @else { p class="fault" { (t!("keys-this-is-your-only")) } }
                div class="acts" { (cancel) button.act.danger[!has_passkey(member)] { (title) } }
            }
        }
    })
}

/// The page's script has the passkey made, and fills in the hidden fields.
fn add_passkey(user: &CurrentUser, then: &str) -> Markup {
    if !user.site().can_use_passkeys() {
        return html! {};
    }
    let known = user
        .member
        .keys
        .iter()
        .filter(|one| one.kind() == KeyKind::Passkey)
        .map(|one| hex::encode(&one.credential_id));
    let terms = json!({"site": user.site().name(), "id": user.member.id, "name": user.name(), "known": Vec::from_iter(known)});
    html! {
        form method="post" action=(signing::PATH) data-new-passkey=(terms) {
            (form::hidden(form::ACTION, "passkey.add")) (form::hidden(form::BODY, "{}")) (form::hidden(form::THEN, then))
            @for name in [form::STAMP, "credential_id", "public", "rp_id"] { (form::hidden(name, "")) }
            input type="hidden" name="port" value="" disabled[!user.site().service.gateway().has(Change::PasskeysKnowTheirPort)];
            (form::hidden(form::NUMBER, "port"))
            button class="act second" { (t!("action-passkey-add")) }
        }
    }
}

/// Whether no other device or file has full rights. The server's own key signs nobody in from home.
fn is_only_device(user: &CurrentUser) -> bool {
    let (member, server) = (&user.member, user.site().server.owner());
    let more = member
        .keys
        .iter()
        .filter(|it| it.limits.is_none() && it.kind() == KeyKind::Ed25519);
    let all = more.map(|it| &it.key[..]).chain([&member.key[..]]);
    all.filter(|key| server.is_none_or(|own| own != **key))
        .eq([&user.key[..]])
}

/// Suggests a passkey or a key file to somebody who would lose their full rights with this device.
pub(crate) fn second_key_advice(user: &CurrentUser, then: &str) -> Markup {
    let (has_passkeys, has_office) = (user.site().can_use_passkeys(), user.has_admin_access());
    html! {
        @if user.has_own_key() && is_only_device(user) && !(has_passkeys && has_passkey(&user.member)) {
            section {
                h2 { (t!("keys-in-case-you-lose")) }
                @if has_office { p { (t!("keys-browsers-forget")) } }
                @if has_passkeys { p data-about-passkeys { (t!("keys-passkey-signs-you-in")) } }
                @if has_office || !has_passkeys { p { (t!("keys-key-file-signs-you-in")) } }
                div class="acts" { (add_passkey(user, then)) @if has_office || !has_passkeys { (key_file(user)) } }
            }
        }
    }
}

/// The page's script makes the key, fills in the hidden fields, and saves the file.
fn key_file(user: &CurrentUser) -> Markup {
    let title = t!("keys-add-key-file");
    // A label is personal, so only a data custodian takes one.
    let label = if user.caller.custodians_elsewhere.is_empty() {
        t!("keys-key-file")
    } else {
        String::new()
    };
    forms::dialog(&title, "second", &title, &title, |cancel| {
        html! {
            form method="post" action=(signing::PATH) data-key-file=(user.member.id) {
                (form::hidden(form::ACTION, "key.add"))
                (form::hidden(form::BODY, &json!({"key": {"label": label}}).to_string()))
                @for name in [form::STAMP, "key.key", "proof"] { (form::hidden(name, "")) }
                p { (t!("keys-key-file-lets-you")) }
                div class="acts" { (cancel) button class="act" { (t!("keys-create-and-download")) } }
            }
        }
    })
}

/// States what email links and staff can spend in the member's name, and lets them change it.
async fn everyday_limit(user: &CurrentUser) -> Result<Markup, Refusal> {
    let is_officer = user
        .member
        .roles
        .iter()
        .any(|role| ["operator", "copayer"].contains(&role.as_str()));
    if is_officer
        || user
            .membership(&user.member.id, false)
            .await?
            .club
            .is_none()
    {
        return Ok(html! {});
    }
    let (state, has_wallet) = (
        user.caller.sign_in.clone().unwrap_or_default(),
        user.site().has_wallet(),
    );
    let books = user.accounts(&SiteId::NONE, &user.member.id).await?.terms;
    let limits = books
        .iter()
        .map(|terms| money::amount(&terms.currency, terms.key_limit().cast_signed()));
    let limits = Vec::from_iter(limits.chain(has_wallet.then(|| money::sats(state.day_limit()))));
    let form = Form::new::<EverydaySet>(
        ACCOUNT,
        json!({"disabled": state.disabled, "day_sats_max": state.day_limit()}),
    );
    let form = form.fields(
        if has_wallet { &[""] } else { &["disabled"] },
        &Choices::default(),
    );
    Ok(html! {
        section id="everyday" {
            h2 { (t!("keys-signing-in-by-email")) }
            @if state.disabled { p { (t!("keys-you-have-switched-this")) } } @else {
                p { (t!("keys-link-by-email-or")) }
                @if !limits.is_empty() { p { (t!("keys-all-such-devices-together", limits = limits.join(" + "))) } }
            }
            @if !user.is_limited() { div class="acts" { (form.dialog(&t!("common-change"), &t!("keys-signing-in-by-email"), &t!("common-save"))) } }
        }
    })
}
