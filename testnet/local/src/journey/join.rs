//! Two strangers join a club and live in it, one in English and one in German. They find each
//! control by its label, and nobody uses a terminal for them. What goes wrong: a link has expired,
//! and somebody claims to be a member who has lost her phone.

mod german;
mod lost_phone;
mod person;

use std::fs;

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::{Value, json};

use super::{
    Stage, admin,
    browser::{Browser, LAPTOP, PHONE, Studio},
    door::front::Front,
    fittings::{LIMIT, prints, run, set_clocks_ahead},
    mailbox::{self, Mailbox},
};
use crate::{federation::Federation, programs::Programs, wait::until};
use person::{Device, JOERG, NINA, Person};

/// Passkeys need a host name.
pub(super) const HOST: &str = "localhost";
const ADDRESS: &str = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
const MINUTE_MS: u64 = 60_000;
/// Past the end of a month's membership, and of the time to object to a recovery.
const WEEKS_MS: u64 = 40 * 24 * 60 * MINUTE_MS;

/// What all steps work with.
struct Club<'a> {
    federation: &'a mut Federation,
    studio: &'a Studio,
    mailbox: Mailbox,
    /// Those whose clock is right.
    programs: Programs,
    /// The first node's address.
    home: String,
    board: Browser<'a>,
}

pub(super) async fn go(stage: Stage<'_>, mailbox: Mailbox) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let mut door = found_club(federation).await?;
    let mut club = Club {
        home: federation.pages_url(0).replace("127.0.0.1", HOST),
        programs: federation.programs().clone(),
        board: admin::sign_in(federation, studio, LAPTOP, "operator").await?,
        federation,
        studio,
        mailbox,
    };
    let mut phones = Vec::new();
    for person in [NINA, JOERG] {
        story.step(format!(
            "{} applies, is accepted, tops up, pays, and opens the door",
            person.name
        ));
        let phone = club.apply(person).await?;
        club.pay(&phone).await?;
        phone.press("Doors").await?;
        phone.press("Open").await?;
        door.gives_way().await?;
        phone.check_page("doors").await?;
        story.step(format!(
            "{} signs in by email and buys, by keyboard alone",
            person.name
        ));
        club.buy_by_keyboard(person).await?;
        phones.push(phone);
    }
    let [nina, joerg] = <[_; 2]>::try_from(phones).ok().context("there are two")?;

    story.step("Nina loses her phone, and her passkey signs in the next one");
    let nina = club.replace_with_passkey(nina).await?;
    story.step("Somebody else claims to be her. She is told, and objects");
    let impostor = club.fend_off_impostor(&nina).await?;
    story.step("Jörg loses his phone too, and has no passkey. His first link expires");
    joerg.browser.close().await?;
    let (joerg, expired) = club.ask_for_full_rights().await?;

    story.step("Both give notice. Weeks later they take their data and money, and are erased");
    for phone in [&nina, &joerg] {
        club.give_notice(phone).await?;
    }
    set_clocks_ahead(club.federation, &club.programs, WEEKS_MS)?;
    for phone in [nina, joerg] {
        club.erase(&phone).await?;
        phone.browser.close().await?;
    }
    club.board.close().await?;
    Ok(json!({
        "jobs": [8, 9, 10, 15, 17],
        "languages": [NINA.language, JOERG.language],
        "door_openings": door.openings,
        "pulses": club.federation.trace().pulses()?.len(),
        "expired_link_says": expired,
        "impostor_is_told": impostor,
    }))
}

async fn found_club(federation: &Federation) -> Result<Front> {
    federation
        .vault("put mail/password", mailbox::PASSWORD)
        .await?;
    let lines = [
        "decisions propose-site alpha --operator operator",
        "sites set alpha --name Fablab",
        "key new fob.key",
        "club set alpha --zone Europe/Berlin --currency EUR --custodians alpha --quiet 0-0 --notice-days 1",
        "club plan alpha full --name Standard --price 23.50 --pro-rata false",
    ];
    run(federation, &lines).await?;
    let door = Front::fit(federation).await?;
    run(
        federation,
        &["doors set front --name Atelier --by-phone true"],
    )
    .await?;
    prints(federation, "doors list", "online").await?;
    Ok(door)
}

impl<'a> Club<'a> {
    /// The link in the next email with these words.
    async fn link(&mut self, person: Person, words: &str) -> Result<String> {
        let email = self.mailbox.next(person.word(words)).await?;
        let link = email.lines().find(|line| line.starts_with(&self.home));
        link.map(str::to_owned).context("an email without a link")
    }

    /// The same after a form was sent. Its answer would replace a page that is opened too early.
    async fn requested_link(&mut self, device: &Device<'_>, words: &str) -> Result<String> {
        device.shows("Check your email").await?;
        self.link(device.owner, words).await
    }

    /// Job 8, up to the welcome.
    async fn apply(&mut self, person: Person) -> Result<Device<'a>> {
        let phone = person.device(self.studio, PHONE, &[]).await?;
        phone
            .browser
            .open_until(&self.home, person.word("Become a member"))
            .await?;
        phone.shows("23.50").await?;
        phone.check_page("club").await?;
        phone.press("Become a member").await?;
        phone.enter("Full name", person.name).await?;
        phone.enter("Email address", person.address).await?;
        phone.check_page("apply").await?;
        phone.press("Apply").await?;
        phone
            .browser
            .open(
                &self
                    .requested_link(&phone, "confirm your application")
                    .await?,
            )
            .await?;
        phone.press("Send my application").await?;
        phone.shows("The club has not answered yet.").await?;
        phone.check_page("applied").await?;
        if person == NINA {
            phone.press("Add a passkey").await?;
            phone.shows("Added the passkey").await?;
        }
        self.board.press("Overview").await?;
        self.board
            .shows(&format!("{} has applied", person.name))
            .await?;
        self.board.press_near(person.name, "Review").await?;
        self.board
            .dialog("Accept the application", &[], "Accept")
            .await?;
        self.mailbox
            .next(person.word("Your application has been accepted"))
            .await?;
        Ok(phone)
    }

    /// Tops up with bitcoin, pays the first invoice, and looks at its receipt.
    async fn pay(&self, phone: &Device<'_>) -> Result<()> {
        phone.press("Home").await?;
        phone.press("Top up").await?;
        let chain = self.federation.chain()?;
        chain
            .pay(&phone.browser.read("#address").await?, 100_000)
            .await?;
        phone.shows("are on their way").await?;
        phone.check_page("top-up").await?;
        chain.mine(6).await?;
        phone.browser.shows("+100").await?;
        // Its label is the sum, which includes the next invoice on the last day of a month.
        phone.browser.touch("#dues").await?;
        phone.press("Pay from my tab").await?;
        phone.press("Receipt").await?;
        phone.shows("Amount paid").await?;
        phone.check_page("receipt").await
    }

    /// Job 17, and the rest of job 9.
    async fn buy_by_keyboard(&mut self, person: Person) -> Result<()> {
        let laptop = person.device(self.studio, LAPTOP, &[]).await?;
        let (browser, enter) = (&laptop.browser, &*Key::Enter);
        let pulses = self.federation.trace().pulses()?.len();
        browser.open(&self.home).await?;
        browser.tab_to(person.word("Sign in"), enter).await?;
        browser.shows(person.word("Email address")).await?;
        laptop.check_page("sign-in").await?;
        browser
            .tab_to(
                person.word("Email address"),
                &format!("{}{enter}", person.address),
            )
            .await?;
        browser
            .open(&self.requested_link(&laptop, "your link to sign in").await?)
            .await?;
        browser.tab_to(person.word("Sign in"), enter).await?;
        laptop.shows("My tab").await?;
        browser.tab_to(person.word("Buy on the tab"), enter).await?;
        browser.shows("Cookies").await?;
        browser.tab_to("Club-Mate", enter).await?;
        laptop.shows("Paid and dispensed").await?;
        laptop.check_page("bought").await?;
        let now = self.federation.trace().pulses()?.len();
        ensure!(now == pulses + 1, "{} pulses for one can", now - pulses);
        browser.tab_to(person.word("Done"), enter).await?;
        browser
            .tab_to(person.word("Whole statement"), enter)
            .await?;
        laptop.shows("Statement").await?;
        laptop.check_page("statement").await?;
        laptop.browser.close().await
    }

    async fn give_notice(&mut self, phone: &Device<'_>) -> Result<()> {
        phone.browser.open(&format!("{}me", self.home)).await?;
        phone.press("My dues").await?;
        phone.press("Give notice").await?;
        phone.press("Show the effect").await?;
        phone.shows("Effect on invoices").await?;
        phone.press("Give notice").await?;
        self.mailbox
            .next(phone.owner.word("the end of your membership"))
            .await
            .map(drop)
    }

    /// Job 15. Erasing needs full rights, so this also shows that Jörg has got his back.
    async fn erase(&self, phone: &Device<'_>) -> Result<()> {
        let (person, folder) = (
            phone.owner,
            self.federation.dir().join(phone.owner.language),
        );
        fs::create_dir(&folder)?;
        phone.browser.download_to(&folder).await?;
        let details = format!("{}me/details", self.home);
        phone
            .browser
            .open_until(&details, person.word("Erase personal data"))
            .await?;
        phone.press("All data about me").await?;
        phone.check_page("data").await?;
        phone.press("Download as JSON").await?;
        until(LIMIT, "the download", async || {
            let file = fs::read_dir(&folder)?.next().context("no file")??;
            Ok(fs::read_to_string(file.path())?
                .contains(person.address)
                .then_some(()))
        })
        .await?;
        phone.press("Home").await?;
        phone.press("Ask for a refund in bitcoin").await?;
        phone.enter("Bitcoin address", ADDRESS).await?;
        phone.press("Ask for a refund in bitcoin").await?;
        phone.shows("aside for the refund").await?;
        phone.press("Account").await?;
        phone.check_page("account").await?;
        ensure!(self.is_named(person).await?, "there is nothing to erase");
        phone.press("My details").await?;
        phone.press("Erase personal data").await?;
        phone.press("Erase personal data").await?;
        phone.shows("Erased the personal data.").await?;
        ensure!(
            !self.is_named(person).await?,
            "{} is still named",
            person.name
        );
        Ok(())
    }

    /// Whether the club's operator finds somebody's name in the records.
    async fn is_named(&self, person: Person) -> Result<bool> {
        let records = self
            .federation
            .cli()
            .run(&["records", "--json"])
            .await?
            .ok()?;
        Ok(records.contains(person.first_name()))
    }
}
