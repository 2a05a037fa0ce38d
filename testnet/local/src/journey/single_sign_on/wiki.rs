//! Apache with `mod_auth_openidc`, as a wiki that only members may read.

use std::{fs, os::unix::fs::PermissionsExt, process::Command};

use anyhow::{Context, Result};

use crate::{journey::fittings::LIMIT, process::Process, wait::until};

const MODULES: &str = "mpm_event authn_core authz_core authz_user include auth_openidc";
const PAGE: &str = r#"<!doctype html><title>Wiki</title>
<p>Welcome to the wiki, <!--#echo var="OIDC_CLAIM_name" -->
<p id="claims"><!--#echo var="OIDC_CLAIM_email" --> <!--#echo var="OIDC_CLAIM_groups" -->
<p><a href="/callback?logout=GOODBYE">Log out</a>"#;

const SETTINGS: &str = "OIDCCryptoPassphrase journey
OIDCCookieSameSite On
OIDCSessionInactivityTimeout 3600
<Location />
    ForceType text/html
    Options +Includes
    SetOutputFilter INCLUDES
</Location>
<Location /callback>
    AuthType openid-connect
    Require valid-user
</Location>
<Location /page>
    AuthType openid-connect
    Require claim groups:member
</Location>";

/// What the board copies from the club's page.
pub(super) struct Client {
    pub(super) discovery_url: String,
    pub(super) id: String,
    pub(super) secret: String,
    pub(super) scopes: String,
}

pub(super) struct Wiki {
    _process: Process,
    _folder: tempfile::TempDir,
}

impl Wiki {
    /// Its host name differs from the club's, so that the browser treats it as another site.
    pub(super) fn url(port: u16, path: &str) -> String {
        format!("http://localhost:{port}/{path}")
    }

    /// Starts it, with its log in `log`.
    pub(super) async fn start(port: u16, client: &Client, log: &std::path::Path) -> Result<Self> {
        let folder = tempfile::tempdir()?;
        let (root, settings) = (folder.path(), folder.path().join("apache.conf"));
        // Apache does not stay root.
        fs::set_permissions(root, fs::Permissions::from_mode(0o1777))?;
        fs::write(
            root.join("page"),
            PAGE.replace("GOODBYE", &Self::url(port, "bye")),
        )?;
        fs::write(
            root.join("bye"),
            "<!doctype html><title>Wiki</title><p>Goodbye",
        )?;
        let modules = String::from_iter(MODULES.split(' ').map(|name| {
            format!("LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n")
        }));
        let Client {
            discovery_url,
            id,
            secret,
            scopes,
        } = client;
        let callback = Self::url(port, "callback");
        let text = format!(
            "{modules}ServerRoot {root:?}
            DocumentRoot {root:?}
            DefaultRuntimeDir {root:?}
            ServerName localhost
            Listen 127.0.0.1:{port}
            User nobody
            Group nogroup
            PidFile pid
            ErrorLog {log:?}
            OIDCProviderMetadataURL {discovery_url}
            OIDCClientID {id}
            OIDCClientSecret {secret}
            OIDCScope {scopes:?}
            OIDCPKCEMethod S256
            OIDCRedirectURI {callback}
            {SETTINGS}"
        );
        fs::write(&settings, text)?;
        let mut apache = Command::new("/usr/sbin/apache2");
        apache
            .arg("-X")
            .arg("-f")
            .arg(&settings)
            .env("no_proxy", "*");
        let mut process = Process::start("Apache", &apache, log)
            .context("Debian's package libapache2-mod-auth-openidc is needed")?;
        until(LIMIT, "the wiki to listen", async || {
            process.must_live()?;
            Ok(std::net::TcpStream::connect(("127.0.0.1", port))
                .ok()
                .map(drop))
        })
        .await?;
        Ok(Self {
            _process: process,
            _folder: folder,
        })
    }
}
