//! The fields that the wizard and the server's page share.

use dctrl_ui::components::form;
use maud::{Markup, html};

use super::{Address, EmailSettings, StorageSettings};
use crate::{common::posted_form::PostedForm, forms};

/// A line of text with a hint below its label.
pub(super) fn line(label: &str, hint: &str, name: &str, value: &str) -> Markup {
    html! { label { (label) @if !hint.is_empty() { small { (hint) } } input name=(name) value=(value) autocomplete="off" autocapitalize="none" spellcheck="false"; } }
}

pub(super) fn password(hint: &str) -> Markup {
    html! { label { (t!("sign-in-password")) @if !hint.is_empty() { small { (hint) } } input type="password" name="password" autocomplete="new-password"; } }
}

pub(super) fn address(address: &Address) -> Markup {
    html! {
        (line(&t!("fields-address-of-this-server"), &t!("fields-its-domain-or-its"), "address", &address.host))
        (form::switch(&t!("fields-this-is-public-domain"), "certificate", address.has_certificate))
    }
}

pub(super) fn read_address(posted: &PostedForm) -> Address {
    Address {
        host: posted.text("address").trim().to_owned(),
        has_certificate: !posted.text("certificate").is_empty(),
    }
}

/// `password_hint` says what an empty password does.
pub(super) fn email(email: &EmailSettings, password_hint: &str) -> Markup {
    let kinds = [
        ("starttls", t!("fields-starttls-usually-on-port")),
        ("tls", t!("fields-tls-usually-on-port")),
        ("none", t!("fields-none-for-mail-server")),
    ];
    html! {
        (line(&t!("fields-your-email-address"), &t!("fields-test-message-goes-there"), "operator", &email.operator))
        (line(&t!("fields-mail-server"), &t!("fields-as-your-provider-names"), "smtp", &email.host))
        label { (t!("fields-encryption")) (forms::select("security", &kinds.map(|(id, words)| (id.to_owned(), words)), &email.security, false, false)) }
        (line(&t!("fields-user-name"), "", "user", &email.user))
        (password(password_hint))
        (line(&t!("fields-sender"), &t!("fields-address-that-members-get"), "from", &email.from))
        (line(&t!("fields-daily-limit"), &t!("fields-daily-limit-hint"), "daily_limit", &email.daily_limit))
        p class="quiet" { (t!("fields-dkim-and-microsoft")) }
    }
}

pub(super) fn read_email(posted: &PostedForm) -> EmailSettings {
    let text = |name| posted.text(name).trim().to_owned();
    EmailSettings {
        host: text("smtp"),
        security: text("security"),
        user: text("user"),
        password: posted.secret("password"),
        from: text("from"),
        daily_limit: text("daily_limit"),
        operator: text("operator"),
    }
}

pub(super) fn storage(storage: &StorageSettings, password_hint: &str) -> Markup {
    let kinds = [
        ("webdav", t!("storage-webdav")),
        ("s3", t!("storage-s3")),
        ("folder", t!("storage-folder")),
    ];
    html! {
        label { (t!("storage-kind")) (forms::select("kind", &kinds.map(|(id, words)| (id.to_owned(), words)), if storage.kind.is_empty() { "webdav" } else { &storage.kind }, false, true)) }
        (line(&t!("storage-address"), &t!("storage-address-hint"), "url", &storage.url))
        (line(&t!("storage-user"), "", "user", &storage.user))
        label {
            (t!("storage-password")) @if !password_hint.is_empty() { small { (password_hint) } }
            input type="password" name="password" autocomplete="new-password";
        }
        (line(&t!("storage-region"), &t!("storage-region-hint"), "region", &storage.region))
    }
}

pub(super) fn read_storage<'a>(field: impl Fn(&str) -> &'a str) -> StorageSettings {
    let text = |name| field(name).trim().to_owned();
    StorageSettings {
        kind: text("kind"),
        url: text("url"),
        user: text("user"),
        password: field("password").into(),
        region: text("region"),
    }
}
