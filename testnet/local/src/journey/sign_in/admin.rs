//! The operator's part: a password for the admin pages, a second factor by email, an alert, and the
//! graph.

use anyhow::{Result, ensure};
use serde_json::json;

use super::{Browser, Federation, Mailbox, PASSWORD, choose_password, confirm, password};
use crate::web;

pub(super) async fn without_scripts(
    federation: &Federation,
    plain: &Browser<'_>,
    mailbox: &mut Mailbox,
) -> Result<()> {
    let home = &federation.pages_url(0);
    plain.open(&format!("{home}sign-in/new")).await?;
    // The server puts the first mail off, so the node must try again.
    choose_password(plain, "operator", "later@example.org").await?;
    plain.touch("option[value=mail]").await?;
    plain.touch("#begin").await?;
    plain.touch("summary").await?;
    let command = plain.read("code.code").await?;
    federation
        .cli()
        .line(&(command.replace("dctrl ", "") + " --admin"))
        .await?;
    plain.touch("#allowed").await?;
    confirm(plain, "code", &mailbox.code().await?).await?;
    plain.read("#recovery").await?;
    password(plain, home, "operator").await?;
    confirm(plain, "code", &mailbox.code().await?).await?;

    plain.touch("[href='/desk']").await?;
    plain.shows("Needs you").await?;
    plain.check_page("sign-in-desk").await?;
    details(plain, mailbox).await?;
    plain.press("Account").await?;
    plain.touch("#sign-out").await?;
    plain.shows("Use a password").await?;
    ensure!(plain.cookies().await?.is_empty());
    Ok(())
}

/// The node seals what the form says, and signs it after the code.
async fn details(plain: &Browser<'_>, mailbox: &mut Mailbox) -> Result<()> {
    plain.press("Menu").await?;
    plain.press("Reports").await?;
    plain.shows("Only this group").await?;
    plain.check_page("sign-in-report").await?;
    plain.press("Menu").await?;
    plain.touch("[href='/me']").await?;
    plain.press("Account").await?;
    plain.touch("#my-details").await?;
    plain.enter(&[("Full name", "Olga Örn")]).await?;
    plain.press("Save").await?;
    let code = mailbox.code().await?;
    confirm(plain, "_code", "0").await?;
    plain.shows("That code is wrong").await?;
    plain.check_page("sign-in-step-up").await?;
    confirm(plain, "_code", &code).await?;
    plain
        .read("#done ~ #details [value='Olga Örn']")
        .await
        .map(drop)
}

pub(super) async fn with_scripts(
    federation: &Federation,
    admin_browser: &Browser<'_>,
    member_id: &str,
) -> Result<()> {
    let home = &federation.pages_url(0);
    federation.vault("seal", "").await?;
    let password = json!({"member_id": member_id, "password": PASSWORD});
    ensure!(web::post(&format!("{home}auth/password"), &password)?.status == 503);
    admin_browser.open(&format!("{home}desk")).await?;
    admin_browser.shows("vault is sealed").await?;
    ensure!(
        federation
            .cli()
            .line("doctor")
            .await?
            .to_string()
            .contains("vault is sealed")
    );
    federation.vault("unseal", "").await?;

    admin_browser.press("Decisions").await?;
    admin_browser.press("Explorer").await?;
    admin_browser.read("#events a").await?;
    admin_browser.check_page("sign-in-chain").await?;
    admin_browser.touch("#tip").await?;
    admin_browser.shows("Signed").await?;
    admin_browser.check_page("sign-in-block").await
}
