//! Somebody becomes a member with a phone, buys on the tab, and lets a second browser in; an
//! operator does their part on the admin pages. The twin: the second browser is signed out, and can
//! do nothing any more.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, KIOSK, PHONE},
    sticker,
};
use crate::federation::{Federation, MACHINE};

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let url = sticker(federation).await?;
    let home = url.split("/m/").next().context("a URL without a machine")?;
    let me = format!("{home}/me");

    story.step("The operator lets the browser on the desk in, with the key file");
    let admin_browser = studio.browser(KIOSK).await?;
    open_admin_browser(federation, &admin_browser, &me).await?;

    story.step("Somebody with a phone wants to become a member");
    let phone = studio.browser(PHONE).await?;
    phone.open(&me).await?;
    phone.touch("#join").await?;
    let code = phone.read("#code").await?;
    phone.check_page("member-code").await?;
    admin_browser.open(&format!("{home}/desk/register")).await?;
    let bob = register(&admin_browser, &code).await?;
    phone.reload_until("My tab").await?;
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
    second.write("[name=member_id]", &bob).await?;
    second.touch("#knock").await?;
    let code = second.read("#code").await?;
    admit(&phone, &code).await?;
    second.read("#balance").await?;
    phone.shows("Added the key.").await?;
    phone.press_near("tablet", "Revoke").await?;
    phone.check_page("member-devices").await?;
    phone.press("Revoke").await?;
    phone.shows("Revoked the key.").await?;
    second.open(&me).await?;
    second.read("#knock").await?;
    for browser in [admin_browser, phone, second] {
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
    super::fittings::let_in(federation, admin_browser, "operator").await?;
    admin_browser.check_page("member-operator").await
}

/// Makes a member of whoever shows a code, and returns their id.
async fn register(admin_browser: &Browser<'_>, code: &str) -> Result<String> {
    admin_browser.read("#find").await?;
    admin_browser.check_page("member-desk").await?;
    admin_browser
        .write("[name=code]", &code.to_lowercase())
        .await?;
    admin_browser.touch("#find").await?;
    let id = admin_browser.read("#member-id").await?;
    admin_browser.enter(&[("Name", "Bob")]).await?;
    admin_browser.press("Make them a member").await?;
    Ok(id)
}

/// Lets in the browser that shows a code, with a daily limit.
async fn admit(phone: &Browser<'_>, code: &str) -> Result<()> {
    phone.write("[name=code]", code).await?;
    phone.touch("#find").await?;
    phone.write("[name='key.label']", "tablet").await?;
    phone.fill("key.limits.day_sats_max", "100").await?;
    phone.check_page("member-admit").await?;
    phone.touch("#admit").await
}
