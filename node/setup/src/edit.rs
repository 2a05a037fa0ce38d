//! Edits the settings file for the web pages, and preserves its comments.

use std::{net::SocketAddr, path::Path};

use anyhow::{Context as _, anyhow, bail, ensure};
use dctrl_bitcoin::{ChainAdaptor, ChainSource};
use dctrl_lightning::ldk::Provider;
use dctrl_settings::{Config, home, host_and_port, ip_address};
use dctrl_ui::{t, text::Language};
use dctrl_web::server::{Address, BitcoinSettings, EmailSettings};
use dctrl_workers::email::{self, SendError};
use toml_edit::{Array, ArrayOfTables, DocumentMut, Item, Table, Value};

/// The public exchanges: name and shape, the currencies that each has or none for all, and its URL.
const EXCHANGES: [(&str, &[&str], &str); 3] = [
    (
        "coinbase",
        &[],
        "https://api.coinbase.com/v2/prices/BTC-{CUR}/spot",
    ),
    (
        "kraken",
        &["AUD", "CAD", "CHF", "EUR", "GBP", "JPY", "USD"],
        "https://api.kraken.com/0/public/Ticker?pair=XBT{CUR}",
    ),
    (
        "bitstamp",
        &["EUR", "GBP", "USD"],
        "https://www.bitstamp.net/api/v2/ticker/btc{cur}/",
    ),
];

/// Settings that are not saved yet.
pub struct Draft(DocumentMut);

/// A currency's code, or nothing for sats.
pub(crate) fn currency(typed: &str) -> anyhow::Result<String> {
    let code = match typed.trim().to_uppercase().as_str() {
        "SAT" | "SATS" | "BTC" => return Ok(String::new()),
        "€" | "EURO" => "EUR".to_owned(),
        "£" => "GBP".to_owned(),
        code => code.to_owned(),
    };
    ensure!(
        code.len() == 3 && code.bytes().all(|it| it.is_ascii_uppercase()),
        t!("edit-write-currency-as-three")
    );
    Ok(code)
}

impl Draft {
    pub(crate) fn new() -> Self {
        let mut document = DocumentMut::new();
        document
            .decor_mut()
            .set_prefix("# `dctrl-node settings` explains these and all other settings.\n");
        Self(document)
    }

    /// Starts from an existing settings file.
    pub fn open(file: &Path) -> anyhow::Result<Self> {
        let text = dctrl_host::settings::spelling::text(&std::fs::read(file)?)
            .map_err(|_| anyhow!("{} is no text", file.display()))?;
        Ok(Self(text.parse()?))
    }

    /// Sets a key such as `mail.host`, or removes it.
    fn put(&mut self, key: &str, item: Option<Item>) {
        let (table, name) = match key.split_once('.') {
            Some((table, _)) if item.is_none() && !self.0.contains_key(table) => return,
            Some((table, name)) => (
                self.0.entry(table).or_insert(Item::Table(Table::new())),
                name,
            ),
            None => (self.0.as_item_mut(), key),
        };
        match (table.as_table_like_mut(), item) {
            (Some(table), Some(item)) => drop(table.insert(name, item)),
            (Some(table), None) => drop(table.remove(name)),
            (None, _) => {}
        }
    }

    /// Sets a key such as `mail.host`.
    pub fn set(&mut self, key: &str, value: impl Into<Value>) {
        self.put(key, Some(toml_edit::value(value)));
    }

    /// An empty text removes the key.
    pub fn set_or_remove(&mut self, key: &str, text: &str) {
        self.put(key, (!text.is_empty()).then(|| toml_edit::value(text)));
    }

    /// The value of a key such as `mail.host`, in TOML.
    pub(crate) fn get(&self, key: &str) -> Option<String> {
        let (table, name) = key.split_once('.')?;
        Some(
            self.0
                .get(table)?
                .get(name)?
                .as_value()?
                .clone()
                .decorated("", "")
                .to_string(),
        )
    }

    /// Loads the draft as if it were saved at `file`.
    pub fn read(&self, file: &Path) -> anyhow::Result<Config> {
        let trial = file.with_extension("toml.new");
        home::write(&trial, self.0.to_string())?;
        let config = dctrl_settings::load(&trial);
        home::remove(&trial)?;
        Ok(Config {
            file: file.to_owned(),
            ..config?
        })
    }

    /// Validates the draft, and replaces `file` with it.
    pub fn save(&self, file: &Path) -> anyhow::Result<()> {
        self.read(file)?.validate()?;
        Ok(home::write(file, self.0.to_string())?)
    }

    /// Sets the public address, and returns its host. `local` is the pages' listener without TLS.
    pub fn set_address(
        &mut self,
        address: &Address,
        local: SocketAddr,
        https: Option<SocketAddr>,
    ) -> anyhow::Result<String> {
        let (host, port) = host_and_port(&address.host)?;
        let is_here = host == "localhost" || ip_address(&host).is_some_and(|ip| ip.is_loopback());
        ensure!(
            !address.has_certificate || (ip_address(&host).is_none() && https.is_some()),
            t!("edit-certificate-needs-domain-such")
        );
        let url = match port.or(https
            .filter(|_| !address.has_certificate)
            .map(|it| it.port()))
        {
            _ if is_here
                && !address.has_certificate
                && port.is_none_or(|port| port == local.port()) =>
            {
                format!("http://{host}:{}", local.port())
            }
            None | Some(443) => format!("https://{host}"),
            Some(port) => format!("https://{host}:{port}"),
        };
        self.set("web.url", url);
        self.set_or_remove(
            "https.domain",
            if address.has_certificate { &host } else { "" },
        );
        Ok(host)
    }

    /// Sets the mail server and the operator's address. An empty host switches email off.
    pub fn set_email(&mut self, email: &EmailSettings) -> anyhow::Result<()> {
        let is_wanted = !email.host.is_empty();
        ensure!(
            email::is_address(&email.operator) || (!is_wanted && email.operator.is_empty()),
            t!("edit-enter-your-own-email")
        );
        let (host, port) = if is_wanted {
            host_and_port(&email.host)?
        } else {
            Default::default()
        };
        let senders = [&email.from, &email.user, &email.operator];
        let from = senders
            .into_iter()
            .find(|it| it.contains('@'))
            .filter(|_| is_wanted);
        self.set_or_remove("mail.host", &host);
        self.put(
            "mail.port",
            port.map(|port| toml_edit::value(i64::from(port))),
        );
        self.set_or_remove(
            "mail.security",
            if is_wanted { &email.security } else { "" },
        );
        self.set_or_remove("mail.user", &email.user);
        let limit = Some(&email.daily_limit).filter(|typed| is_wanted && !typed.is_empty());
        let limit = limit
            .map(|typed| typed.replace([',', '.', ' '], "").parse::<u32>())
            .transpose();
        let limit = limit.ok().context(t!("edit-write-daily-limit-as"))?;
        self.put(
            "mail.daily_limit",
            limit.map(|limit| toml_edit::value(i64::from(limit))),
        );
        self.set_or_remove("mail.from", from.map_or("", String::as_str));
        self.set_or_remove("operator.email", &email.operator);
        self.set("operator.language", Language::current().code());
        Ok(())
    }

    /// Switches the built-in Lightning node on, with a folder beside the settings unless it has one.
    pub fn set_lightning(&mut self, provider: &Provider) {
        if self
            .0
            .get("lightning")
            .and_then(|table| table.get("folder"))
            .is_none()
        {
            self.set("lightning.folder", "lightning");
        }
        self.set_or_remove("lightning.provider", &provider.address);
        self.set_or_remove(
            "lightning.provider_token",
            provider.token.as_deref().unwrap_or_default(),
        );
    }

    /// Replaces the bitcoin backends and the exchange rate sources.
    pub fn set_bitcoin(&mut self, bitcoin: &BitcoinSettings) -> anyhow::Result<()> {
        self.put("chain.backend", None);
        self.set("chain.backend", &bitcoin.kind);
        self.set_or_remove("chain.url", &bitcoin.url);
        self.set_or_remove("chain.user", &bitcoin.user);
        if !bitcoin.password.expose().is_empty() {
            self.put("chain.cookie", None);
            self.set("chain.password", bitcoin.password.expose());
        }
        let code = if bitcoin.currency.is_empty() {
            String::new()
        } else {
            currency(&bitcoin.currency)?
        };
        let (mut fixed, mut sources) = (Array::new(), ArrayOfTables::new());
        if !bitcoin.fixed_rate.is_empty() {
            fixed.push(format!("{code}:{}", bitcoin.fixed_rate));
        }
        let is_asked = |(_, has, _): &&(&str, &[&str], &str)| {
            fixed.is_empty() && !code.is_empty() && (has.is_empty() || has.contains(&code.as_str()))
        };
        for (name, _, url) in EXCHANGES.iter().filter(is_asked) {
            let url = url
                .replace("{CUR}", &code)
                .replace("{cur}", &code.to_lowercase());
            sources.push(Table::from_iter([
                ("name", *name),
                ("shape", name),
                ("url", &url),
                ("currency", &code),
            ]));
        }
        self.put(
            "price.fixed",
            (!fixed.is_empty()).then(|| toml_edit::value(fixed)),
        );
        self.put(
            "price.source",
            (!sources.is_empty()).then_some(Item::ArrayOfTables(sources)),
        );
        Ok(())
    }
}

/// Sends the operator a test message, if the settings have a mail server.
pub fn test_email(config: &Config, club: &str, password: Option<&str>) -> anyhow::Result<()> {
    let (Some(server), Some(to)) = (config.mail_server()?, &config.operator.email) else {
        return Ok(());
    };
    let text = t!("edit-your-server-can-send");
    match server.send(to, &t!("edit-test-message", club = club), &text, password) {
        Ok(()) => Ok(()),
        Err(SendError::NoPasswords) => bail!(t!("mail-cause-no-passwords")),
        Err(SendError::Login) => bail!(t!("edit-mail-server-does-not", host = config.mail.host)),
        Err(why) => bail!(t!(
            "edit-test-message-could-not",
            why = why,
            host = config.mail.host
        )),
    }
}

/// Asks the bitcoin backend for its newest block.
pub fn test_bitcoin(config: &Config) -> anyhow::Result<()> {
    let backends = config.chain.backends()?;
    // Some backends bring a runtime of their own, which cannot start on a thread of the node's.
    let asked = std::thread::spawn(move || ChainAdaptor::new(&backends)?.tip().map(drop)).join();
    asked
        .ok()
        .context("the backend's thread has panicked")?
        .map_err(|why| anyhow!(t!("edit-bitcoin-backend-does-not", why = why)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_keeps_comments_and_replaces_rows_of_backends() {
        let mut draft = Draft(
            "# mine\nkey = \"k\"\n\n[[chain.backend]]\nkind = \"bitcoind\"\n"
                .parse()
                .unwrap(),
        );
        let bitcoin = BitcoinSettings {
            kind: "esplora".into(),
            url: "https://e".into(),
            currency: "chf".into(),
            ..BitcoinSettings::default()
        };
        draft.set_bitcoin(&bitcoin).unwrap();
        let text = draft.0.to_string();
        assert!(
            text.starts_with("# mine")
                && text.contains("backend = \"esplora\"")
                && !text.contains("bitcoind"),
            "{text}"
        );
        assert!(
            text.contains("XBTCHF") && !text.contains("bitstamp"),
            "{text}"
        );
    }
}
