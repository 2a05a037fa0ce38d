//! Job 10: getting back in, and keeping others out.

use anyhow::Result;

use super::{
    ADDRESS, Club, MINUTE_MS,
    person::{Device, JOERG, NINA, Person},
};
use crate::journey::{browser::PHONE, fittings::set_clocks_ahead};

const IMPOSTOR: Person = Person {
    name: "Mallory",
    address: "mallory@example.org",
    ..NINA
};

impl<'a> Club<'a> {
    /// Opens the page for a lost phone on a new one.
    async fn new_phone(
        &self,
        person: Person,
        passkeys: &[serde_json::Value],
    ) -> Result<Device<'a>> {
        let phone = person.device(self.studio, PHONE, passkeys).await?;
        phone.browser.open(&self.home).await?;
        phone.press("Sign in").await?;
        phone.press("I have lost my phone").await?;
        phone.shows("Lost your phone?").await?;
        phone.check_page("lost").await?;
        Ok(phone)
    }

    pub(super) async fn replace_with_passkey(&self, old: Device<'_>) -> Result<Device<'a>> {
        let new = self.new_phone(NINA, &old.passkeys().await?).await?;
        new.press("Use a passkey").await?;
        new.shows("Device signed in with a passkey (in use here)")
            .await?;
        new.check_page("devices").await?;
        // The oldest device comes first.
        new.press("Revoke").await?;
        new.press("Revoke").await?;
        new.shows("Revoked the key.").await?;
        old.browser
            .open_until(&format!("{}me", self.home), "Email me a link")
            .await?;
        old.browser.close().await?;
        Ok(new)
    }

    /// An operator approves the request whose code the device shows.
    async fn request_full_rights(&mut self, phone: &Device<'_>) -> Result<()> {
        phone.press("Ask for full rights").await?;
        let code = phone.browser.read("#code").await?;
        phone.check_page("full-rights").await?;
        self.board.press("Decisions").await?;
        self.board.shows(&code).await?;
        self.board.dialog("Approve", &[], "Approve").await?;
        phone
            .browser
            .reload_until(phone.owner.word("Approved"))
            .await
    }

    /// The board believes the impostor twice. Returns what he is told when he wants her money.
    pub(super) async fn fend_off_impostor(&mut self, nina: &Device<'_>) -> Result<String> {
        for label in ["Members", NINA.name, "Sign them in", "Show the code"] {
            self.board.press(label).await?;
        }
        self.board.read("#link").await?;
        self.board.check_page("join-staff-code").await?;
        let impostor = IMPOSTOR.device(self.studio, PHONE, &[]).await?;
        impostor.browser.open(&self.board.scan().await?).await?;
        impostor.press("Sign in").await?;
        impostor.shows("Hello, Nina").await?;
        self.mailbox.next("staff have signed you in").await?;
        let refund = format!("{}me/actions/refund.request", self.home);
        impostor.browser.open(&refund).await?;
        impostor.enter("Amount", "20000").await?;
        impostor.enter("Bitcoin address", ADDRESS).await?;
        impostor.press("Ask").await?;
        impostor.shows("needs full rights").await?;
        let page = impostor.browser.text().await?;
        let told = page
            .lines()
            .find(|line| line.contains("needs full rights"))
            .unwrap_or_default()
            .to_owned();
        impostor.check_page("refused").await?;
        impostor
            .browser
            .open(&format!("{}me/account", self.home))
            .await?;
        impostor.press("Get full rights").await?;
        self.request_full_rights(&impostor).await?;

        nina.browser
            .open(&self.link(NINA, "is this you?").await?)
            .await?;
        nina.shows("Is this you?").await?;
        nina.check_page("object").await?;
        nina.press("I object").await?;
        nina.shows("A frozen device has objected").await?;
        self.board.press("Decisions").await?;
        self.board
            .shows("another device of this member objects")
            .await?;
        self.board.press("Decline").await?;
        self.board.read("#done").await?;
        nina.press("Account").await?;
        nina.browser
            .press_near("Device signed in by staff", "Revoke")
            .await?;
        nina.press("Revoke").await?;
        nina.shows("Revoked the key.").await?;
        impostor.browser.reload_until("Lost your phone?").await?;
        impostor.browser.close().await?;
        Ok(told)
    }

    /// Returns Jörg's new phone, and what the expired link has said.
    pub(super) async fn ask_for_full_rights(&mut self) -> Result<(Device<'a>, String)> {
        let phone = self.new_phone(JOERG, &[]).await?;
        let link = self.ask_for_link(&phone).await?;
        set_clocks_ahead(self.federation, &self.programs, 31 * MINUTE_MS)?;
        let words = JOERG.word("This link has been used, or has expired.");
        phone.browser.open_until(&link, words).await?;
        phone.check_page("expired").await?;
        phone
            .browser
            .open(&self.ask_for_link(&phone).await?)
            .await?;
        phone.press("Sign in").await?;
        self.request_full_rights(&phone).await?;
        Ok((phone, words.to_owned()))
    }

    async fn ask_for_link(&mut self, phone: &Device<'_>) -> Result<String> {
        phone.enter("Email address", phone.owner.address).await?;
        phone.press("Email me a link").await?;
        self.requested_link(phone, "your link to sign in").await
    }
}
