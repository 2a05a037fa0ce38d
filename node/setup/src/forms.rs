//! The settings as the forms of the server's page show them. Passwords are left out.

use dctrl_recovery::backup::storage::Storage;
use dctrl_settings::{BackendSetting, Config};
use dctrl_web::server::{BitcoinSettings, EmailSettings, StorageSettings};

/// The values for the email form.
pub fn email(config: &Config) -> EmailSettings {
    let mail = &config.mail;
    EmailSettings {
        host: mail
            .port
            .map_or_else(|| mail.host.clone(), |port| format!("{}:{port}", mail.host)),
        security: format!("{:?}", mail.security).to_lowercase(),
        user: mail.user.clone().unwrap_or_default(),
        from: mail.from.clone(),
        daily_limit: mail
            .daily_limit
            .map(|limit| limit.to_string())
            .unwrap_or_default(),
        operator: config.operator.email.clone().unwrap_or_default(),
        ..EmailSettings::default()
    }
}

/// The values for the bitcoin form: the preferred backend and the first exchange rate.
pub fn bitcoin(config: &Config) -> BitcoinSettings {
    let (kind, backend) = match &config.chain.backend {
        Some(BackendSetting::Rows(rows)) if !rows.is_empty() => (rows[0].kind.as_str(), &rows[0]),
        Some(BackendSetting::Only(kind)) => (kind.as_str(), &config.chain.only),
        _ => ("", &config.chain.only),
    };
    let fixed = config
        .price
        .fixed
        .first()
        .and_then(|rate| rate.split_once(':'));
    let asked = config
        .price
        .source
        .first()
        .map(|source| (source.currency.as_str(), ""));
    let (currency, fixed_rate) = fixed.or(asked).unwrap_or_default();
    BitcoinSettings {
        kind: kind.to_owned(),
        url: backend.url.clone().unwrap_or_default(),
        user: backend.user.clone().unwrap_or_default(),
        currency: currency.to_owned(),
        fixed_rate: fixed_rate.to_owned(),
        ..BitcoinSettings::default()
    }
}

/// The values for the form of the off-site storage.
pub fn storage(config: &Config) -> StorageSettings {
    let Storage {
        kind,
        url,
        user,
        password,
        region,
    } = Storage::of(config).unwrap_or_default();
    StorageSettings {
        kind,
        url,
        user,
        password,
        region,
    }
}

/// The storage that a form describes.
pub fn read_storage(typed: StorageSettings) -> Storage {
    let StorageSettings {
        kind,
        url,
        user,
        password,
        region,
    } = typed;
    Storage {
        kind,
        url,
        user,
        password,
        region,
    }
}
