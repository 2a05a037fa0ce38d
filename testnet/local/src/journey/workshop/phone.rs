//! What members do on their phones. The steps name labels in English.

use anyhow::Result;

use crate::{
    federation::Federation,
    journey::{
        admin::sign_in,
        browser::{Browser, PHONE, Studio},
    },
    workshop::Device,
};

/// What a German reader must see, written down apart from the translation file.
const GERMAN: &[(&str, &str)] = &[
    ("Book", "Buchen"),
    ("Book a time", "Zeit buchen"),
    ("Day", "Tag"),
    ("From", "Von"),
    ("Lock the tool", "Werkzeug sperren"),
    ("Member", "Mitglied"),
    ("Receipt", "Beleg"),
    ("Record a training", "Einweisung eintragen"),
    ("Report a fault", "Störung melden"),
    ("The tool is locked", "Das Werkzeug ist gesperrt"),
    ("Tools and bookings", "Werkzeuge und Buchungen"),
    ("Unlock the tool", "Werkzeug entsperren"),
    ("Until", "Bis"),
    ("What is wrong?", "Was ist nicht in Ordnung?"),
    ("You have booked", "Du hast Laser cutter gebucht"),
    ("Your work on the tool", "Deine Arbeit am Werkzeug"),
    ("per kWh", "pro kWh"),
    ("is recorded", "ist eingetragen"),
];

pub(super) struct Phone<'s> {
    browser: Browser<'s>,
    language: &'static str,
    home: String,
}

impl<'s> Phone<'s> {
    pub(super) async fn of(
        federation: &Federation,
        studio: &'s Studio,
        id: &str,
        language: &'static str,
    ) -> Result<Self> {
        let browser = sign_in(federation, studio, PHONE, id).await?;
        browser.accept_language(language).await?;
        let home = format!("{}me", federation.pages_url(0));
        Ok(Self {
            browser,
            language,
            home,
        })
    }

    fn word<'w>(&self, english: &'w str) -> &'w str {
        let found = GERMAN
            .iter()
            .find(|it| self.language.starts_with("de") && it.0 == english);
        found.map_or(english, |it| it.1)
    }

    pub(super) async fn press(&self, label: &str) -> Result<()> {
        self.browser.press(self.word(label)).await
    }

    pub(super) async fn shows(&self, words: &str) -> Result<()> {
        self.browser.shows(self.word(words)).await
    }

    async fn enter(&self, label: &str, value: &str) -> Result<()> {
        self.browser.enter(&[(self.word(label), value)]).await
    }

    pub(super) async fn check_page(&self, name: &str) -> Result<()> {
        self.browser
            .check_page(&format!("workshop-{name}-{}", &self.language[..2]))
            .await
    }

    async fn opens_tools(&self) -> Result<()> {
        self.browser.open(&self.home).await?;
        self.press("Tools and bookings").await
    }

    pub(super) async fn opens_laser(&self) -> Result<()> {
        self.opens_tools().await?;
        self.press("Laser cutter").await?;
        self.browser.read("#upkeep, #visit").await.map(drop)
    }

    pub(super) async fn trains(&self, name: &str) -> Result<()> {
        self.opens_tools().await?;
        self.browser.read("#trainings").await?;
        self.check_page("tools").await?;
        self.press("Record a training").await?;
        self.enter("Member", name).await?;
        self.press("Record a training").await?;
        self.shows("is recorded").await?;
        self.check_page("training").await
    }

    pub(super) async fn books(
        &self,
        day: &str,
        from: &str,
        until: &str,
        answer: &str,
    ) -> Result<()> {
        self.opens_laser().await?;
        self.press("Book a time").await?;
        self.enter("Day", day).await?;
        // The browser's own language has a clock of twelve hours.
        for (label, time) in [("From", from), ("Until", until)] {
            let hour: u32 = time[..2].parse()?;
            let half = if hour < 12 { 'A' } else { 'P' };
            self.enter(
                label,
                &format!("{:02}{}{half}", (hour + 11) % 12 + 1, &time[3..]),
            )
            .await?;
        }
        self.press("Book").await?;
        self.shows(answer).await
    }

    pub(super) async fn locks(&self, reason: &str) -> Result<()> {
        self.opens_laser().await?;
        self.press("Report a fault").await?;
        self.enter("What is wrong?", reason).await?;
        self.press("Lock the tool").await?;
        self.shows("The tool is locked").await
    }

    pub(super) async fn unlocks(&self, reason: &str) -> Result<()> {
        self.opens_laser().await?;
        self.shows(reason).await?;
        self.check_page("locked").await?;
        self.press("Unlock the tool").await?;
        self.shows("Your work on the tool").await
    }

    pub(super) async fn uses(&self, laser: &Device, watt_hours: u32) -> Result<()> {
        self.opens_laser().await?;
        self.press("Switch it on").await?;
        laser.becomes(true).await?;
        laser.draw(800, 0);
        self.shows("You have been using it").await?;
        self.check_page("in-use").await?;
        super::works_for_ten_seconds(laser).await?;
        laser.draw(0, watt_hours);
        laser.is_polled().await?;
        self.press("End the session").await?;
        laser.becomes(false).await
    }

    pub(super) async fn sees_cost(&self, cost: &str) -> Result<()> {
        self.opens_laser().await?;
        self.browser.reload_until(cost).await?;
        self.shows("per kWh").await?;
        self.check_page("sessions").await
    }

    pub(super) async fn sees_charge(&self, cost: &str) -> Result<()> {
        self.opens_laser().await?;
        self.press("Your balance").await?;
        self.shows("Use of tools on").await?;
        self.check_page("statement").await?;
        self.shows(cost).await
    }
}
