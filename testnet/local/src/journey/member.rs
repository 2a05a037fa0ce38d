//! Somebody accepts an invitation with a phone, buys on the tab, and lets a second browser in.
//! Failure case: the second browser is signed out, and can do nothing any more.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, PHONE},
    fittings::{ask_for_code, let_in},
};
use crate::federation::{Federation, MACHINE};

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let me = format!("{}me", federation.pages_url(0));

    story.step("Bob is invited, and accepts on his phone");
    let cli = federation.cli();
    cli.line("decisions propose-site alpha --operator operator")
        .await?;
    let invitation = cli.line("invitations make --site alpha").await?;
    let phone = studio.browser(PHONE).await?;
    phone
        .open(invitation["url"].as_str().context("no link")?)
        .await?;
    phone.enter(&[("What shall we call you?", "Bob")]).await?;
    phone.press("Join").await?;
    phone.shows("My tab").await?;
    phone.press("Account").await?;
    let bob = phone.read("#member-id").await?;
    phone.press("Home").await?;

    story.step("Bob pays cash, and buys on the tab with one touch");
    let cash = ["tab", "cash", &bob, "--sats", "10000", "--reason", "cash"];
    federation.cli().json(&cash).await?;
    phone.touch("#buy").await?;
    phone.read(&format!("#tab-{MACHINE}-A1")).await?;
    phone.check_page("member-buy").await?;
    phone.touch(&format!("#tab-{MACHINE}-A1")).await?;
    phone.read(".mark.take").await?;
    phone.check_page("member-bought").await?;
    let pulses = federation.trace().pulses()?.len();
    ensure!(pulses == 1, "{pulses} pulses for one can");

    story.step("Bob lets a second browser in, which may spend little, and signs it out again");
    let second = studio.browser(PHONE).await?;
    second.open(&me).await?;
    let code = ask_for_code(&second, &bob).await?;
    admit(&phone, &code).await?;
    second.read("#balance").await?;
    phone.shows("Added the key.").await?;
    phone.press("Freeze my other devices").await?;
    phone.shows("Your other devices are frozen").await?;
    second.reload_until("This device is frozen").await?;
    second.check_page("member-frozen").await?;
    phone.press("Account").await?;
    phone.press_near("tablet", "Revoke").await?;
    phone.check_page("member-devices").await?;
    phone.press("Revoke").await?;
    phone.shows("Revoked the key.").await?;
    second.open(&me).await?;
    second.shows("I have lost my phone").await?;

    story.step("The operator signs in on that tablet, which replaces its revoked key by itself");
    second
        .open(&federation.sign_in_link(0, "operator").await?)
        .await?;
    second.press("Sign in").await?;
    second.shows("Needs you").await?;
    for browser in [phone, second] {
        browser.close().await?;
    }
    Ok(json!({"pulses": pulses}))
}

/// A browser that may do all that the operator may.
pub(super) async fn open_admin_browser(
    federation: &Federation,
    admin_browser: &Browser<'_>,
    me: &str,
) -> Result<()> {
    admin_browser.open(me).await?;
    admin_browser.check_page("member-stranger").await?;
    let_in(federation, admin_browser, "operator").await?;
    admin_browser.check_page("member-operator").await
}

/// Lets in the browser that shows a code, with a daily limit.
async fn admit(phone: &Browser<'_>, code: &str) -> Result<()> {
    phone.press("Done").await?;
    phone.press("Account").await?;
    phone.write("[name=code]", code).await?;
    phone.touch("#find").await?;
    phone.write("[name='key.label']", "tablet").await?;
    phone.fill("key.limits.day_sats_max", "100").await?;
    phone.check_page("member-admit").await?;
    phone.touch("#admit").await
}
