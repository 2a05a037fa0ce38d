//! An invitation makes a member of a phone's key; a password and a code then sign in a browser
//! without scripts. The operator works on the admin pages the same way ([`admin`]). Then the
//! password is forgotten ([`reset`]).

mod admin;
mod reset;

use std::fs;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, KIOSK, PHONE, PLAIN},
    mailbox::{self, Mailbox},
    member::open_admin_browser,
};
use crate::{
    federation::{Federation, MACHINE},
    trace::now_ms,
    wait::{POLL, until},
};

const PASSWORD: &str = "eine Dose Mate für Bob";

/// Gives the first node a mail server and an address with this host, before it starts.
pub(super) async fn prepare(federation: &Federation, host: &str) -> Result<Mailbox> {
    let (mailbox, file) = (
        Mailbox::open().await?,
        federation.node_dir(0).join("node.toml"),
    );
    let mail = format!(
        "{}\n[web]\nurl = '{}'",
        mailbox.settings(),
        federation.pages_url(0).replace("127.0.0.1", host)
    );
    fs::write(&file, fs::read_to_string(&file)?.replace("[web]", &mail))?;
    Ok(mailbox)
}

pub(super) async fn go(stage: Stage<'_>, mut mailbox: Mailbox) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let home = &federation.pages_url(0);
    federation
        .vault("put mail/password", mailbox::PASSWORD)
        .await?;
    federation
        .cli()
        .line("decisions propose-site alpha --operator operator")
        .await?;

    story.step("The operator makes an invitation at the desk, and Bob's phone scans it");
    let admin_browser = studio.browser(KIOSK).await?;
    open_admin_browser(federation, &admin_browser, &format!("{home}me")).await?;
    let link = invite(&admin_browser, home).await?;
    let phone = studio.browser(PHONE).await?;
    let bob = join(&phone, &link).await?;

    story.step("Bob sets up a password, with codes of an app");
    let (app, recovery) = set_up(&phone, &bob).await?;

    story.step("A browser without scripts signs in with them, and buys on the tab");
    let cash = format!("tab cash {bob} --sats 10000 --reason cash");
    federation.cli().line(&cash).await?;
    let plain = studio.browser(PLAIN).await?;
    password(&plain, home, &format!("{} ", bob.to_uppercase())).await?;
    // This step's code is used up.
    confirm(
        &plain,
        "code",
        &app.generate(now_ms() / 1000 + 30).to_string(),
    )
    .await?;
    let pulses = buy(federation, &plain).await?;

    story.step("Bob sees that session on the phone, and signs it out");
    phone.open(&format!("{home}me/account")).await?;
    phone.read("#sessions button").await?;
    phone.check_page("sign-in-sessions").await?;
    phone.touch("#sessions button").await?;
    phone.shows("Nobody is signed in").await?;

    story.step("The operator works without scripts, and is asked for a mailed code again");
    admin::without_scripts(federation, &plain, &mut mailbox).await?;
    admin::with_scripts(federation, &admin_browser, &bob).await?;

    story.step("Bob has forgotten his password, and gets a new one");
    let code = recovery.first().context("no recovery codes")?;
    reset::forget(&phone, home, &bob, code, &mut mailbox).await?;
    for browser in [admin_browser, phone, plain] {
        browser.close().await?;
    }
    Ok(json!({"pulses": pulses}))
}

/// The link, as a camera reads it.
async fn invite(admin_browser: &Browser<'_>, home: &str) -> Result<String> {
    admin_browser.open(&format!("{home}desk/people")).await?;
    admin_browser.press("Create an invitation link").await?;
    admin_browser.check_page("sign-in-people").await?;
    admin_browser.press("Continue").await?;
    admin_browser.press("Create the link").await?;
    admin_browser.read("#link").await?;
    admin_browser.check_page("sign-in-invitation").await?;
    admin_browser.scan().await
}

/// Returns the new member's id.
async fn join(phone: &Browser<'_>, link: &str) -> Result<String> {
    phone.open(link).await?;
    phone.write("[name=name]", "Bob <b>Müller</b>").await?;
    phone.check_page("sign-in-join").await?;
    phone.touch("#accept").await?;
    phone.shows("Hello, Bob <b>Müller</b>").await?;
    phone.press("Account").await?;
    let id = phone.read("#member-id").await?;
    phone.shows(&format!("{id}\nalpha\nMember")).await?;
    Ok(id)
}

async fn choose_password(browser: &Browser<'_>, id: &str, address: &str) -> Result<()> {
    browser.fill("member_id", id).await?;
    browser.write("[name=password]", PASSWORD).await?;
    browser.fill("address", address).await
}

/// Bob's app, and his recovery codes.
async fn set_up(phone: &Browser<'_>, id: &str) -> Result<(totp_rs::Totp, Vec<String>)> {
    phone.touch("#set-up").await?;
    choose_password(phone, id, "bob@example.org").await?;
    phone.check_page("sign-in-new").await?;
    phone.touch("#begin").await?;
    phone.read("#here").await?;
    phone.check_page("sign-in-allow").await?;
    phone.touch("#here").await?;
    phone
        .write("[name='key.limits.day_sats_max']", "2000")
        .await?;
    phone.check_page("sign-in-admit").await?;
    phone.touch("#admit").await?;
    phone.read("#secret").await?;
    phone.check_page("sign-in-app").await?;
    let scanned = url::Url::parse(&phone.scan().await?)?;
    let (_, secret) = scanned
        .query_pairs()
        .find(|(name, _)| name == "secret")
        .context("no secret")?;
    let app = totp_rs::Builder::new()
        .with_secret(totp_rs::Secret::try_from_base32(secret)?)
        .build()?;
    confirm(phone, "code", &app.generate_current().to_string()).await?;
    let recovery = phone.read("#recovery").await?;
    phone.check_page("sign-in-recovery").await?;
    Ok((app, recovery.lines().map(str::to_owned).collect()))
}

/// From "My page", if nobody is signed in.
async fn password(plain: &Browser<'_>, home: &str, id: &str) -> Result<()> {
    plain.open(&format!("{home}me")).await?;
    plain.touch("#password").await?;
    plain.write("[name=address]", id).await?;
    plain.write("[name=password]", PASSWORD).await?;
    plain.touch("#sign-in").await
}

async fn confirm(browser: &Browser<'_>, field: &str, code: &str) -> Result<()> {
    browser.write(&format!("[name={field}]"), code).await?;
    browser.touch("#confirm").await
}

/// Buys one can on the tab, and returns the number of pulses.
async fn buy(federation: &Federation, plain: &Browser<'_>) -> Result<usize> {
    plain.touch("#buy").await?;
    plain.touch(&format!("#tab-{MACHINE}-A1")).await?;
    // The click can return before the form's answer is there, and reloading would then cancel that.
    let has_arrived = async || {
        Ok(plain
            .address()
            .await?
            .contains("/me/purchase/")
            .then_some(()))
    };
    until(1000 * POLL, "the page of the purchase", has_arrived).await?;
    plain.reload_until("Receipt").await?;
    plain.check_page("sign-in-plain").await?;
    let pulses = async || Ok(Some(federation.trace().pulses()?.len()).filter(|count| *count > 0));
    let pulses = until(1000 * POLL, "the can", pulses).await?;
    ensure!(pulses == 1, "{pulses} pulses for one can");
    Ok(pulses)
}
