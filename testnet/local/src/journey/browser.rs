//! A real Chromium, driven by Debian's ChromeDriver, and what it sees.

mod check;
mod device;
mod labels;
#[cfg(test)]
mod tests;

use std::{
    cell::RefCell,
    env, fs,
    path::{Path, PathBuf},
    process::Command,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, bail, ensure};
use fantoccini::{
    Client, ClientBuilder, Locator, elements::Element, wd::WebDriverCompatibleCommand,
};
use http::Method;
use serde_json::{Value, json};
use tempfile::TempDir;
use url::{ParseError, Url};

use super::sight::read_code;
use crate::{ports::free_ports, process::Process, wait::until};
pub(super) use device::Authenticator;

/// Longest wait for something to be on a page.
pub(super) const SHOWN_LIMIT: Duration = Duration::from_secs(60);
/// How long the driver may take to start.
const DRIVER_LIMIT: Duration = Duration::from_secs(60);

/// The visible text at a selector. WebDriver's own command for this takes ten times as long.
const READ: &str = "const it = document.querySelector(arguments[0]); \
                    return it && (it.checkVisibility() ? it.innerText ?? it.textContent : '')";

/// Where browsers are opened, and what they have seen together.
pub(super) struct Studio {
    axe: String,
    /// Where screenshots are saved. They take long, so a test run takes none.
    pictures: Option<PathBuf>,
    seen: RefCell<Vec<String>>,
}

/// How a browser is.
#[derive(Clone, Copy, Debug)]
pub(super) struct Kind {
    /// Width and height of its window.
    pub(super) size: (u32, u32),
    pub(super) scripts: bool,
}

/// The machine's own: a 7-inch touch screen.
pub(super) const KIOSK: Kind = Kind {
    size: (1024, 600),
    scripts: true,
};
/// A laptop.
pub(super) const LAPTOP: Kind = Kind {
    size: (1280, 800),
    scripts: true,
};
/// A phone.
pub(super) const PHONE: Kind = Kind {
    size: (390, 844),
    scripts: true,
};
/// An old and narrow one, whose owner has switched scripts off.
pub(super) const PLAIN: Kind = Kind {
    size: (320, 640),
    scripts: false,
};

/// One open browser.
pub(super) struct Browser<'a> {
    studio: &'a Studio,
    client: Client,
    kind: Kind,
    driver: Process,
    // Dropped last.
    _profile: TempDir,
}

impl Drop for Browser<'_> {
    /// A driver that dies leaves its browser behind.
    fn drop(&mut self) {
        self.driver.kill_all();
    }
}

impl Studio {
    /// # Errors
    /// If axe is missing, or there is no folder for pictures.
    pub(super) fn open(axe: &Path, pictures: Option<&Path>) -> Result<Self> {
        let missing = || format!("cannot read {}", axe.display());
        pictures.map(fs::create_dir_all).transpose()?;
        Ok(Self {
            axe: fs::read_to_string(axe).with_context(missing)?,
            pictures: pictures.map(fs::canonicalize).transpose()?,
            seen: RefCell::default(),
        })
    }

    /// What was seen, for the result.
    pub(super) fn seen(&self) -> Value {
        json!({"looked_at": *self.seen.borrow(), "pictures": self.pictures})
    }

    /// Opens a browser of a kind.
    pub(super) async fn browser(&self, kind: Kind) -> Result<Browser<'_>> {
        let profile = tempfile::Builder::new()
            .prefix("dctrl-browser-")
            .tempdir()?;
        let ports = free_ports()?;
        let port = ports.base();
        let driver = Process::start(
            "chromedriver",
            Command::new("chromedriver")
                .arg(format!("--port={port}"))
                .env("TMPDIR", profile.path()),
            &profile.path().join("driver.log"),
        );
        let driver = driver.context("chromedriver is needed: Debian's package chromium-driver")?;
        let capabilities = capabilities()?;
        let address = format!("http://127.0.0.1:{port}");
        let client = until(DRIVER_LIMIT, "the browser to start", async || {
            let mut builder = ClientBuilder::new(connector());
            let opened = builder
                .capabilities(capabilities.clone())
                .connect(&address)
                .await;
            match opened {
                Ok(client) => Ok(Some(client)),
                // It does not listen yet.
                Err(fantoccini::error::NewSessionError::Failed(_)) => Ok(None),
                Err(error) => bail!("no browser: {error}"),
            }
        });
        let client = client.await?;
        if !kind.scripts {
            let off = json!({"value": true});
            let off = Cdp("Emulation.setScriptExecutionDisabled", off);
            client.issue_cmd(off).await?;
        }
        let browser = Browser {
            studio: self,
            client,
            kind,
            driver,
            _profile: profile,
        };
        browser.resize(kind.size).await?;
        Ok(browser)
    }
}

/// A command of the browser's own protocol, with its parameters.
#[derive(Debug)]
struct Cdp(&'static str, Value);

impl WebDriverCompatibleCommand for Cdp {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, ParseError> {
        let session = session.unwrap_or_default();
        base.join(&format!("session/{session}/goog/cdp/execute"))
    }

    fn method_and_body(&self, _: &Url) -> (Method, Option<String>) {
        let body = json!({"cmd": self.0, "params": self.1});
        (Method::POST, Some(body.to_string()))
    }
}

/// The text without empty lines, and with one ordinary space for each gap between words or cells.
fn tidied(text: &str) -> String {
    let lines = text.lines().map(|line| {
        let words = line.split([' ', '\t', '\u{a0}']);
        Vec::from_iter(words.filter(|it| !it.is_empty())).join(" ")
    });
    Vec::from_iter(lines.filter(|it| !it.is_empty())).join("\n")
}

fn connector() -> hyper_util::client::legacy::connect::HttpConnector {
    hyper_util::client::legacy::connect::HttpConnector::new()
}

fn capabilities() -> Result<fantoccini::wd::Capabilities> {
    let mut arguments = vec![
        "--headless".to_owned(),
        "--force-prefers-reduced-motion".to_owned(),
        "--disable-gpu".to_owned(),
        "--disable-quic".to_owned(),
        "--no-first-run".to_owned(),
        "--no-proxy-server".to_owned(),
        "--disable-background-networking".to_owned(),
        "--disable-component-update".to_owned(),
        "--disable-sync".to_owned(),
        // Fewer processes and fewer new frames save a tenth of a journey's processor time.
        "--in-process-gpu".to_owned(),
        "--disable-site-isolation-trials".to_owned(),
        "--enable-features=NetworkServiceInProcess2".to_owned(),
        "--disable-features=BackForwardCache,RenderDocument,PaintHolding,\
         ProactivelySwapBrowsingInstance,SpareRendererForSitePerProcess"
            .to_owned(),
        // No script runs long enough on one page to repay optimising it.
        "--js-flags=--no-opt --no-maglev --single-threaded-gc".to_owned(),
    ];
    // Chromium does not start as root with its sandbox. Only this project's pages are shown.
    if nix::unistd::geteuid().is_root() {
        arguments.push("--no-sandbox".to_owned());
    }
    let mut options = json!({"args": arguments});
    // The same engine without a browser's own windows needs much less of the processor.
    let path = env::var_os("PATH").unwrap_or_default();
    let mut shells = env::split_paths(&path).map(|it| it.join("chromium-headless-shell"));
    if let Some(shell) = shells.find(|it| it.is_file()) {
        options["binary"] = json!(shell);
    }
    // A new server has signed its own certificate.
    let all = json!({"goog:chromeOptions": options, "acceptInsecureCerts": true});
    all.as_object().cloned().context("these are capabilities")
}

impl Browser<'_> {
    /// Gives the window another size. By itself it can be no narrower than 500 pixels.
    async fn resize(&self, size: (u32, u32)) -> Result<()> {
        // Wide pictures are sharp enough as they are.
        let is_sharp = self.studio.pictures.is_some() && size.0 < LAPTOP.size.0;
        self.set_window(size, if is_sharp { 2 } else { 1 }).await
    }

    async fn set_window(&self, (width, height): (u32, u32), scale: u32) -> Result<()> {
        let size =
            json!({"width": width, "height": height, "deviceScaleFactor": scale, "mobile": false});
        self.client
            .issue_cmd(Cdp("Emulation.setDeviceMetricsOverride", size))
            .await?;
        Ok(())
    }

    pub(super) async fn open(&self, url: &str) -> Result<()> {
        Ok(self.client.goto(url).await?)
    }

    pub(super) async fn reload(&self) -> Result<()> {
        Ok(self.client.refresh().await?)
    }

    /// Opens an address again and again, until its page has these words. A script may complete a
    /// page after it has loaded, so each attempt looks for longer than the one before.
    pub(super) async fn open_until(&self, url: &str, words: &str) -> Result<()> {
        let start = Instant::now();
        until(SHOWN_LIMIT, format!("{words:?} at {url}"), async || {
            self.open(url).await?;
            let limit = start.elapsed() / 2;
            self.shows_within(limit, words).await.map(Some)
        })
        .await
    }

    /// The same for the page that is open.
    pub(super) async fn reload_until(&self, words: &str) -> Result<()> {
        self.open_until(&self.address().await?, words).await
    }

    /// Saves downloads in this folder from now on.
    pub(super) async fn download_to(&self, folder: &Path) -> Result<()> {
        let terms = json!({"behavior": "allow", "downloadPath": std::path::absolute(folder)?});
        self.client
            .issue_cmd(Cdp("Browser.setDownloadBehavior", terms))
            .await?;
        Ok(())
    }

    /// Whether the page has a picture that has loaded.
    pub(super) async fn has_picture(&self) -> Result<bool> {
        let script = "return [...document.images].some((image) => image.naturalWidth > 0)";
        Ok(self.client.execute(script, Vec::new()).await? == true)
    }

    /// Waits for an element and uses it. A live page can replace the element at any moment, so
    /// after a failure it is looked up again.
    async fn with_element<T>(
        &self,
        css: &str,
        action: impl AsyncFn(Element) -> Result<T>,
    ) -> Result<T> {
        until(SHOWN_LIMIT, css, async || {
            let element = self.client.find(Locator::Css(css)).await?;
            action(element).await.map(Some)
        })
        .await
    }

    /// Touches what a selector finds, once it is there.
    pub(super) async fn touch(&self, css: &str) -> Result<()> {
        self.with_element(css, async |it| self.click(&it).await)
            .await
    }

    /// Touches what a selector finds without waiting for it, and says whether it was there.
    pub(super) async fn touch_if_shown(&self, css: &str) -> Result<bool> {
        match self.client.find_all(Locator::Css(css)).await?.first() {
            Some(element) => self.click(element).await.map(|()| true),
            None => Ok(false),
        }
    }

    /// Types into a field, once it is there.
    pub(super) async fn write(&self, css: &str, text: &str) -> Result<()> {
        self.with_element(css, async |it| Ok(it.send_keys(text).await?))
            .await
    }

    /// Writes into the field with this name, in the place of what is suggested.
    pub(super) async fn fill(&self, name: &str, text: &str) -> Result<()> {
        self.write(
            &format!("[name='{name}']"),
            &format!("\u{e009}a\u{e000}{text}"),
        )
        .await
    }

    /// The text at a selector, once it is there.
    pub(super) async fn read(&self, css: &str) -> Result<String> {
        until(SHOWN_LIMIT, css, async || {
            let text = self.client.execute(READ, vec![css.into()]).await?;
            Ok(Some(tidied(text.as_str().context("it is not there")?)))
        })
        .await
    }

    /// All text of the page.
    pub(super) async fn text(&self) -> Result<String> {
        self.read("body").await
    }

    /// Waits until these words are on the page.
    pub(super) async fn shows(&self, words: &str) -> Result<()> {
        self.shows_within(SHOWN_LIMIT, words).await
    }

    async fn shows_within(&self, limit: Duration, words: &str) -> Result<()> {
        until(limit, format!("{words:?} to be shown"), async || {
            let text = self.text().await?;
            ensure!(text.contains(words), "{text}");
            Ok(Some(()))
        })
        .await
    }

    /// As it sends them.
    pub(super) async fn cookies(&self) -> Result<String> {
        let all = self.client.get_all_cookies().await?;
        Ok(all
            .iter()
            .map(|one| format!("{}={}; ", one.name(), one.value()))
            .collect())
    }

    /// All that its pages keep in it.
    pub(super) async fn stored(&self) -> Result<String> {
        Ok(self
            .client
            .execute("return JSON.stringify(localStorage)", Vec::new())
            .await?
            .to_string())
    }

    /// Touches something, and says after how many milliseconds `css` was there.
    pub(super) async fn touch_until(&self, touched: &str, css: &str) -> Result<u128> {
        self.read(touched).await?;
        let begun = Instant::now();
        self.touch(touched).await?;
        let shown = self.client.wait().at_most(SHOWN_LIMIT);
        let shown = shown.every(Duration::from_millis(20));
        shown.for_element(Locator::Css(css)).await?;
        Ok(begun.elapsed().as_millis())
    }

    /// Where a link leads.
    pub(super) async fn link(&self, css: &str) -> Result<String> {
        let address = self.with_element(css, async |it| Ok(it.attr("href").await?));
        address.await?.context("there is no link")
    }

    /// What a field holds.
    pub(super) async fn value(&self, css: &str) -> Result<String> {
        let value = self.with_element(css, async |it| Ok(it.prop("value").await?));
        value.await?.context("it is no field")
    }

    pub(super) async fn address(&self) -> Result<String> {
        Ok(self.client.current_url().await?.to_string())
    }

    /// What a camera reads from the QR code that is on the page.
    pub(super) async fn scan(&self) -> Result<String> {
        self.scan_in("body").await
    }

    /// The same for the code in one part of the page.
    pub(super) async fn scan_in(&self, css: &str) -> Result<String> {
        let css = format!("{css} svg.qr");
        self.set_window(self.kind.size, 2).await?;
        let code = self
            .with_element(&css, async |it| read_code(&it.screenshot().await?))
            .await;
        self.resize(self.kind.size).await?;
        code
    }

    pub(super) async fn close(self) -> Result<()> {
        Ok(self.client.clone().close().await?)
    }
}
