//! The people of this journey, and their devices. The steps name labels in English.

use anyhow::Result;
use serde_json::Value;

use super::german::GERMAN;
use crate::journey::browser::{Authenticator, Browser, Kind, Studio};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Person {
    pub(super) name: &'static str,
    pub(super) address: &'static str,
    /// What their browser asks for.
    pub(super) language: &'static str,
}

pub(super) const NINA: Person = Person {
    name: "Nina Neumann",
    address: "nina@example.org",
    language: "en-GB",
};
pub(super) const JOERG: Person = Person {
    name: "Jörg Weiß",
    address: "joerg@example.org",
    language: "de-AT",
};

pub(super) struct Device<'a> {
    pub(super) owner: Person,
    pub(super) browser: Browser<'a>,
    authenticator: Authenticator,
}

impl Person {
    pub(super) fn first_name(self) -> &'static str {
        self.name.split(' ').next().unwrap_or_default()
    }

    /// What they should see in the place of these English words.
    pub(super) fn word(self, english: &str) -> &str {
        let found = GERMAN
            .iter()
            .find(|(one, _)| self == JOERG && *one == english);
        found.map_or(english, |(_, german)| german)
    }

    pub(super) async fn device<'a>(
        self,
        studio: &'a Studio,
        kind: Kind,
        passkeys: &[Value],
    ) -> Result<Device<'a>> {
        let browser = studio.browser(kind).await?;
        browser.accept_language(self.language).await?;
        Ok(Device {
            owner: self,
            authenticator: browser.authenticator(passkeys).await?,
            browser,
        })
    }
}

impl Device<'_> {
    pub(super) async fn press(&self, label: &str) -> Result<()> {
        self.browser.press(self.owner.word(label)).await
    }

    pub(super) async fn enter(&self, label: &str, text: &str) -> Result<()> {
        self.browser.enter(&[(self.owner.word(label), text)]).await
    }

    pub(super) async fn shows(&self, words: &str) -> Result<()> {
        self.browser.shows(self.owner.word(words)).await
    }

    pub(super) async fn check_page(&self, name: &str) -> Result<()> {
        self.browser
            .check_page(&format!("join-{name}-{}", self.owner.language))
            .await
    }

    pub(super) async fn passkeys(&self) -> Result<Vec<Value>> {
        self.browser.passkeys(&self.authenticator).await
    }
}
