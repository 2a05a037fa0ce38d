//! Pairs a new agent: it makes a key, shows a short code, and waits until an operator has entered
//! that code on the admin pages.
//!
//! The key, the genesis, the machine's id and the site's fob key are kept in the folder `paired`
//! next to the journal.

use std::{
    fs,
    io::Write,
    path::{Path, PathBuf},
    thread,
    time::Duration,
};

use anyhow::Context;
use axum::{Router, response::Html, routing::get};
use dctrl_auth::{
    Identity,
    machine_pairing::{self, Reply, Request},
    sealed,
};
use dctrl_client::follow::{Federation, Rosters};
use dctrl_proto::{genesis::cluster_id, v1::GenesisReply};
use dctrl_proto::{
    genesis::fingerprint,
    v1::{Genesis, NodeList},
};
use dctrl_ui::{
    components::page::{Page, STYLE, STYLE_PATH},
    t,
};
use maud::html;
use tokio::runtime::Runtime;
use ureq::tls::TlsConfig;

use crate::config::{Config, ScreenKind};

const ASK_EVERY: Duration = Duration::from_secs(1);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);

/// Fills in the settings that pairing provides, unless they are given.
pub(crate) fn complete(config: &mut Config) {
    let folder = folder(config);
    for (setting, name) in [
        (&mut config.genesis, "genesis.json"),
        (&mut config.key, "agent.key"),
    ] {
        if setting.as_os_str().is_empty() {
            *setting = folder.join(name);
        }
    }
    if config.machine.is_empty() {
        let stored = fs::read_to_string(folder.join("machine")).unwrap_or_default();
        config.machine = stored.trim().into();
    }
    let fob_key = Some(folder.join("fob.key")).filter(|file| file.exists());
    config.fob_key = config.fob_key.take().or(fob_key);
    config.screen_pages = config.screen_pages.take().or(config
        .pair_with
        .as_deref()
        .map(|link| split(link).0.to_owned()));
}

/// Whether nobody on the network can answer in the node's place.
pub(crate) fn is_protected(url: &str) -> bool {
    split(url).0.parse::<ureq::http::Uri>().is_ok_and(|url| {
        let host = url.host().unwrap_or_default().trim_matches(['[', ']']);
        let is_here = host == "localhost"
            || host
                .parse::<std::net::IpAddr>()
                .is_ok_and(|it| it.is_loopback());
        url.scheme_str() == Some("https") || (url.scheme_str() == Some("http") && is_here)
    })
}

/// The address in `pair_with`, and the fingerprint of the genesis that follows it if the node has
/// signed its own certificate.
fn split(link: &str) -> (&str, Option<&str>) {
    let (url, fingerprint) = link
        .split_once('#')
        .map_or((link, None), |(url, it)| (url, Some(it.trim())));
    (url.trim().trim_end_matches('/'), fingerprint)
}

/// Where the host in `pair_with` is now.
pub(crate) fn addresses(link: &str) -> Vec<std::net::IpAddr> {
    let url = split(link).0.parse::<ureq::http::Uri>().unwrap_or_default();
    let found = url
        .host()
        .and_then(|host| std::net::ToSocketAddrs::to_socket_addrs(&(host, 0)).ok());
    found.into_iter().flatten().map(|it| it.ip()).collect()
}

fn folder(config: &Config) -> PathBuf {
    config.journal.with_file_name("paired")
}

/// An HTTP client that gives up on a node that does not answer.
pub(crate) fn client() -> ureq::Agent {
    client_with(TlsConfig::default())
}

fn client_with(tls: TlsConfig) -> ureq::Agent {
    let settings = ureq::Agent::config_builder().timeout_global(Some(REQUEST_TIMEOUT));
    settings.tls_config(tls).build().into()
}

/// Notes where the nodes are now, since those of the genesis may all be gone. Whoever is there still
/// has to prove each block.
fn note_nodes(
    client: &ureq::Agent,
    url: &str,
    config: &Config,
    genesis: &Genesis,
) -> anyhow::Result<()> {
    let list: NodeList = client
        .get(format!("{url}/api/v1/nodes"))
        .call()?
        .body_mut()
        .read_json()?;
    fs::create_dir_all(&config.journal)?;
    let rosters = Rosters::open(
        &Federation::from_genesis(genesis)?,
        &config.journal.join(crate::agent::ROSTERS_FILE),
    )?;
    rosters.learn(&list.roster.unwrap_or_default());
    Ok(())
}

/// Waits until the machine is paired, and completes `config`. `show` gets each new line for the
/// person at the terminal.
///
/// # Errors
/// The folder cannot be written, or the screen's address is taken.
pub fn pair(config: &mut Config, show: &mut dyn FnMut(&str)) -> anyhow::Result<()> {
    let url = config
        .pair_with
        .clone()
        .context("the settings have no `pair_with`")?;
    let ((url, expected), folder) = (split(&url), folder(config));
    fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    if !config.key.exists() {
        Identity::generate()?.save(&config.key)?;
    }
    let identity = Identity::load(&config.key)?;
    let request = Request {
        key: identity.public_key(),
        curve_key: identity.curve_public(),
        is_door: config.is_door(),
        is_workshop: config.workshop,
        needs_fob_key: config.reads_fobs() && config.fob_key.is_none(),
        slots: config.slot.iter().map(|slot| slot.name.clone()).collect(),
    };
    // With a fingerprint, that vouches for the genesis, and the pairing code for all the rest.
    let client = client_with(
        TlsConfig::builder()
            .disable_verification(expected.is_some())
            .build(),
    );
    let genesis = until_some(url, show, || {
        let mut response = client.get(format!("{url}/api/v1/genesis")).call()?;
        Ok(response.body_mut().read_json::<GenesisReply>()?.genesis)
    });
    anyhow::ensure!(
        expected.is_none_or(|it| it.eq_ignore_ascii_case(&fingerprint(&genesis))),
        "{url} belongs to another federation than `pair_with` says: copy that line again from its admin pages"
    );
    let code = request.code(&cluster_id(&genesis));
    show(&t!("pairing-pairing-code", code = code));
    show(&t!("pairing-open-desk-machines-choose", url = url));
    let serve = || show_on_screen(config, &genesis.name, &code);
    let is_new = config.machine.is_empty();
    let screen =
        (is_new && config.screen == ScreenKind::Page).then(|| config.language().apply(serve));
    let screen = screen.transpose()?;
    let reply = until_some(url, show, || {
        let mut response = client
            .post(format!("{url}{}", machine_pairing::PATH))
            .send_json(&request)?;
        Ok(Some(response.body_mut().read_json::<Reply>()?)
            .filter(|it| !it.machine_id.is_empty() && (is_new || it.fob_key.is_some())))
    });
    drop(screen);
    let seed = reply
        .fob_key
        .and_then(|it| sealed::unwrap(&it, &identity.curve_secret().into()));
    if let Some(seed) = seed.filter(|_| !folder.join("fob.key").exists()) {
        Identity::from_seed(&seed).save(&folder.join("fob.key"))?;
    }
    if !is_new {
        show(&t!("pairing-restart-for-reader"));
        return Ok(());
    }
    write(&config.genesis, &serde_json::to_vec_pretty(&genesis)?)?;
    if let Err(error) = note_nodes(&client, url, config, &genesis) {
        tracing::warn!(%error, "only the nodes of the genesis are known");
    }
    // This file says that pairing is complete, so it comes last.
    write(&folder.join("machine"), reply.machine_id.as_bytes())?;
    complete(config);
    show(&t!("pairing-paired-as", id = config.machine));
    Ok(())
}

/// Asks for the fob key if a paired machine has got its first reader. The machine works meanwhile.
pub fn fetch_fob_key(config: &Config) {
    if config.pair_with.is_some() && config.reads_fobs() && config.fob_key.is_none() {
        let mut config = config.clone();
        std::thread::spawn(move || {
            if let Err(error) = pair(&mut config, &mut |line| tracing::warn!("{line}")) {
                tracing::warn!(%error, "the reader has no fob key");
            }
        });
    }
}

fn write(file: &Path, bytes: &[u8]) -> anyhow::Result<()> {
    let write = || {
        let mut open = fs::File::create(file)?;
        open.write_all(bytes)?;
        open.sync_all()
    };
    write().with_context(|| format!("cannot write {}", file.display()))
}

/// Asks until there is an answer, and shows each new error once.
fn until_some<T>(
    url: &str,
    show: &mut dyn FnMut(&str),
    ask: impl Fn() -> Result<Option<T>, ureq::Error>,
) -> T {
    let mut last = String::new();
    loop {
        match ask() {
            Ok(Some(answer)) => return answer,
            Err(error) if error.to_string() != last => {
                last = error.to_string();
                show(&t!(
                    "pairing-cannot-pair-with-yet",
                    url = url,
                    error = error
                ));
            }
            _ => {}
        }
        thread::sleep(ASK_EVERY);
    }
}

/// Serves the code to the machine's own browser, until the result is dropped.
fn show_on_screen(config: &Config, site: &str, code: &str) -> anyhow::Result<Runtime> {
    let title = t!("pairing-pair-this-machine");
    let main = html! {
        meta http-equiv="refresh" content="3";
        div class="end" {
            p { (title) }
            h1 { (code) }
            p { (t!("pairing-enter-this-code-on")) }
        }
    };
    let page = Page {
        title: &title,
        site,
        is_screen: true,
        ..Page::default()
    };
    let page = Html(page.with(&main).into_string());
    let router = Router::new().route("/", get(async move || page)).route(
        STYLE_PATH,
        get(async || ([("content-type", "text/css")], STYLE)),
    );
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()?;
    let listener = runtime.block_on(tokio::net::TcpListener::bind(config.screen_listen));
    let listener =
        listener.with_context(|| format!("cannot listen on {}", config.screen_listen))?;
    runtime.spawn(axum::serve(listener, router).into_future());
    Ok(runtime)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn load(folder: &Path, url: &str) -> Result<Config, String> {
        let file = folder.join("agent.toml");
        let settings = format!(
            "pair_with = '{url}'\njournal = 'journal'\n[actuator]\nkind = 'fake'\ntrace = 'trace'\n[[slot]]\nname = 'A1'\nline = 5\n"
        );
        fs::write(&file, settings).unwrap();
        Config::load(&file, std::iter::empty()).map_err(|error| error.to_string())
    }

    #[test]
    fn pairing_needs_tls_unless_the_node_is_on_this_computer() {
        let folder = tempfile::tempdir().unwrap();
        for url in [
            "https://club.example.org/",
            "http://127.0.0.1:17004",
            "http://[::1]:80",
            "http://localhost",
        ] {
            assert!(load(folder.path(), url).is_ok(), "{url}");
        }
        for url in [
            "http://192.168.1.5",
            "http://127.0.0.1.example.org",
            "club.example.org",
            "",
        ] {
            assert!(
                load(folder.path(), url).unwrap_err().contains("https://"),
                "{url}"
            );
        }
    }

    #[test]
    fn the_wiring_can_be_checked_before_pairing() {
        let folder = tempfile::tempdir().unwrap();
        let (config, mut said) = (
            load(folder.path(), "https://club.example.org").unwrap(),
            Vec::new(),
        );
        crate::check::check(&config, &mut |line| said.push(line.to_owned())).unwrap();
        assert_eq!(said.last().unwrap(), "1 slot, ready");
    }
}
