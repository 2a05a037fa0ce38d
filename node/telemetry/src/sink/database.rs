//! Which database, and how it is reached.

use std::{fmt, fs, net::IpAddr, path::PathBuf};

use serde::Deserialize;
use tokio_postgres::{
    Config,
    config::{Host, SslMode},
};
use tokio_postgres_rustls::MakeRustlsConnect;

use super::{SinkError, tls};

/// The settings under `[database]`.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct Database {
    /// `postgresql://user@host/db`. Beyond loopback, TLS is required and verified unless it
    /// ends with `?sslmode=disable`.
    pub url: Option<String>,
    /// Holds the password. It is read for each connection.
    pub password_file: Option<PathBuf>,
    /// PEM certificates of the authorities to trust instead of the public ones.
    pub authority: Option<PathBuf>,
}

impl fmt::Debug for Database {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Database")
            .field("url", &self.url.as_ref().map(|_| ".."))
            .field("password_file", &self.password_file)
            .field("authority", &self.authority)
            .finish()
    }
}

/// What a connection is worth.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Guard {
    Plain,
    /// Within this computer, any certificate will do, as for libpq.
    Unverified(SslMode),
    Verified,
}

impl Database {
    /// Looks at the URL and the files, without connecting. No setting at all is fine.
    ///
    /// # Errors
    /// The first invalid setting.
    pub fn check(&self) -> Result<(), SinkError> {
        match (&self.url, &self.password_file, &self.authority) {
            (None, None, None) => Ok(()),
            _ => self.prepare().map(drop),
        }
    }

    pub(super) fn prepare(&self) -> Result<(Config, MakeRustlsConnect), SinkError> {
        let url = self.url.as_deref().ok_or(SinkError::NoUrl)?;
        let (mut config, guard) = parse(url, self.authority.is_some())?;
        if let Some(path) = &self.password_file {
            let unfit = |problem: String| SinkError::File {
                setting: "password_file",
                path: path.clone(),
                problem,
            };
            let text = fs::read_to_string(path).map_err(|error| unfit(error.to_string()))?;
            let password = text
                .trim_start_matches('\u{feff}')
                .lines()
                .next()
                .filter(|it| !it.is_empty());
            config.password(password.ok_or_else(|| unfit("its first line is empty".to_owned()))?);
        }
        if config.get_application_name().is_none() {
            config.application_name("dctrl");
        }
        config.ssl_mode(match guard {
            Guard::Plain => SslMode::Disable,
            Guard::Unverified(mode) => mode,
            Guard::Verified => SslMode::Require,
        });
        let tls = tls::connector(guard == Guard::Verified, self.authority.as_deref())?;
        Ok((config, tls))
    }
}

fn parse(url: &str, has_authority: bool) -> Result<(Config, Guard), SinkError> {
    if !url.starts_with("postgresql://") && !url.starts_with("postgres://") {
        return Err(SinkError::Url);
    }
    // The client knows only three of libpq's modes, so it is not shown any.
    let user_end = url.find('@').unwrap_or(0);
    let query = url[user_end..]
        .find('?')
        .map_or(url.len(), |at| user_end + at);
    let pairs = url[query..].trim_start_matches('?').split('&');
    let (modes, others): (Vec<&str>, Vec<&str>) = pairs.partition(|it| it.starts_with("sslmode="));
    let url = format!("{}?{}", &url[..query], others.join("&"));
    let config: Config = url.parse().map_err(|_| SinkError::Url)?;
    let hosts = config.get_hosts();
    if hosts.is_empty()
        || hosts
            .iter()
            .any(|it| matches!(it, Host::Tcp(name) if name.is_empty() || name.contains('@')))
    {
        return Err(SinkError::Url);
    }
    let is_near = |host: &Host| match host {
        Host::Tcp(name) => {
            name == "localhost" || name.parse().is_ok_and(|it: IpAddr| it.is_loopback())
        }
        Host::Unix(_) => true,
    };
    let addresses = config.get_hostaddrs();
    let is_near = hosts.iter().all(is_near) && addresses.iter().all(IpAddr::is_loopback);
    let is_socket = addresses.is_empty() && hosts.iter().all(|it| matches!(it, Host::Unix(_)));
    let guard = match modes.last().map_or("prefer", |it| &it["sslmode=".len()..]) {
        "disable" => Guard::Plain,
        "allow" | "prefer" | "require" | "verify-ca" | "verify-full" if is_socket => Guard::Plain,
        "allow" | "prefer" if is_near && !has_authority => Guard::Unverified(SslMode::Prefer),
        "require" if is_near && !has_authority => Guard::Unverified(SslMode::Require),
        "allow" | "prefer" | "require" | "verify-ca" | "verify-full" => Guard::Verified,
        _ => return Err(SinkError::SslMode),
    };
    Ok((config, guard))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn beyond_loopback_tls_is_verified_unless_it_is_disabled_in_so_many_words() {
        let guard = |rest: &str| parse(&format!("postgresql://u@{rest}"), false).unwrap().1;
        for far in [
            "db.example/d",
            "192.0.2.1/d?sslmode=prefer",
            "db.example/d?application_name=a&sslmode=allow&connect_timeout=3",
            "db.example/d?sslmode=require",
            "localhost,db.example/d",
            "localhost/d?hostaddr=192.0.2.1",
            "localhost/d?host=db.example",
            "localhost.example/d",
            "localhost/d?sslmode=verify-ca",
        ] {
            assert_eq!(guard(far), Guard::Verified, "{far}");
        }
        assert_eq!(guard("db.example/d?sslmode=disable"), Guard::Plain);
        assert_eq!(guard("%2Frun%2Fpostgresql/d"), Guard::Plain);
        assert_eq!(guard("[::1]:5/d"), Guard::Unverified(SslMode::Prefer));
        assert_eq!(
            guard("127.0.0.1?sslmode=require"),
            Guard::Unverified(SslMode::Require)
        );
        assert_eq!(
            parse("postgres://localhost", true).unwrap().1,
            Guard::Verified
        );
    }
}
