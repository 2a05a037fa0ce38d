//! Checks the layout and accessibility of a page, and takes its screenshots.

use std::fs;

use anyhow::{Result, bail, ensure};
use serde_json::{Value, json};

use super::{Browser, Cdp, LAPTOP, PLAIN};

/// The rules of WCAG 2.2 AA, as axe calls them.
const RULES: [&str; 5] = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

/// Those of them that depend on colours, which are all that differs in the dark scheme.
const COLOUR_RULES: [&str; 2] = ["color-contrast", "link-in-text-block"];
/// A page for laptops must also fit this phone.
const SMALL_PHONE: (u32, u32) = (360, 740);

impl Browser<'_> {
    /// Checks that the page meets WCAG 2.2 AA in both colour schemes, and fits narrow windows. If
    /// scripts are off, axe is, too; the same page is also checked with them.
    pub(in crate::journey) async fn check_page(&self, name: &str) -> Result<()> {
        let checked = self.check_sizes(name).await;
        self.resize(self.kind.size).await?;
        checked
    }

    async fn check_sizes(&self, name: &str) -> Result<()> {
        let has_pictures = self.studio.pictures.is_some();
        for (scheme, rules) in [
            ("dark", json!({"type": "rule", "values": COLOUR_RULES})),
            ("light", json!({"type": "tag", "values": RULES})),
        ] {
            let features = json!([{"name": "prefers-color-scheme", "value": scheme}]);
            let media = Cdp("Emulation.setEmulatedMedia", json!({"features": features}));
            self.client.issue_cmd(media).await?;
            self.fits(name, scheme).await?;
            if self.kind.scripts {
                let found = self.violations(rules).await?.join("; ");
                ensure!(
                    found.is_empty(),
                    "{name} is not accessible when {scheme}: {found}"
                );
            }
            if self.kind.size == LAPTOP.size && (has_pictures || scheme == "light") {
                self.fits_whole(SMALL_PHONE, name, &format!("phone-{scheme}"))
                    .await?;
            }
            if has_pictures {
                self.resize(self.kind.size).await?;
            }
        }
        if has_pictures {
            self.fits_whole(self.kind.size, name, "whole").await?;
        }
        self.fits_whole(PLAIN.size, name, "narrow").await?;
        let (width, height) = self.kind.size;
        self.studio
            .seen
            .borrow_mut()
            .push(format!("{name} {width}x{height}"));
        Ok(())
    }

    /// Like [`Self::fits`] at another width, with a screenshot of the page's whole length.
    async fn fits_whole(&self, (width, height): (u32, u32), name: &str, how: &str) -> Result<()> {
        self.resize((width, height)).await?;
        if self.studio.pictures.is_some() {
            let script = "return document.documentElement.scrollHeight";
            let length = self.client.execute(script, Vec::new()).await?;
            self.resize((width, serde_json::from_value(length)?))
                .await?;
        }
        self.fits(name, how).await
    }

    /// Checks that the page is no wider than its window, and takes a screenshot if those are wanted.
    async fn fits(&self, name: &str, how: &str) -> Result<()> {
        if let Some(folder) = &self.studio.pictures {
            fs::write(
                folder.join(format!("{name}-{how}.png")),
                self.client.screenshot().await?,
            )?;
        }
        let script = "const it = document.documentElement; return it.scrollWidth <= it.clientWidth";
        let fits = self.client.execute(script, Vec::new()).await?;
        ensure!(fits == true, "{name} is wider than the window when {how}");
        Ok(())
    }

    async fn violations(&self, rules: Value) -> Result<Vec<String>> {
        if self
            .client
            .execute("return !window.axe", Vec::new())
            .await?
            == true
        {
            let load = Cdp("Runtime.evaluate", json!({"expression": self.studio.axe}));
            self.client.issue_cmd(load).await?;
        }
        let run = "const [runOnly, done] = arguments; \
                   axe.run(document, {runOnly, resultTypes: ['violations'], selectors: false}) \
                     .then((found) => done(found.violations), (error) => done(String(error)));";
        let found = self.client.execute_async(run, vec![rules]).await?;
        let Value::Array(found) = found else {
            bail!("axe failed: {found}");
        };
        let descriptions = found.iter().map(|one| {
            let elements = one["nodes"].as_array().into_iter().flatten();
            let elements: Vec<String> = elements.map(|node| node["html"].to_string()).collect();
            format!("{} at {}", one["help"], elements.join(", "))
        });
        Ok(descriptions.collect())
    }
}
