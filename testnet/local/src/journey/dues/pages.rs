//! What Bob and the club's operator see.

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::DuesState;

use super::{Testbed, weeks::BOB};
use crate::federation::MACHINE;
use crate::journey::browser::Browser;
use crate::journey::member::open_admin_browser;

pub(super) async fn pay(
    testbed: &Testbed<'_>,
    admin_browser: &Browser<'_>,
    phone: &Browser<'_>,
) -> Result<()> {
    let home = testbed.federation.pages_url(0);
    open_admin_browser(testbed.federation, admin_browser, &format!("{home}me")).await?;
    admin_browser.open(&format!("{home}desk/members")).await?;
    admin_browser.write("[name=find]", "locked").await?;
    admin_browser.press("Search").await?;
    admin_browser.read("[name=find][value=locked]").await?;
    admin_browser.shows("Bob Müller").await?;
    admin_browser.check_page("dues-members").await?;
    admin_browser.touch(&format!("[href$='/{BOB}']")).await?;
    admin_browser.shows("Signing in").await?;
    admin_browser.check_page("dues-member").await?;
    admin_browser.touch("#first-key").await?;
    admin_browser.press("Create the link").await?;
    phone.open(&admin_browser.read("#link").await?).await?;
    phone.touch("#accept").await?;
    phone.read("#standing.locked").await?;
    phone.check_page("dues-locked").await?;

    testbed
        .run(&format!("tab cash {BOB} --sats 5000 --reason cash"))
        .await?;
    let buy = async || {
        phone.open(&format!("{home}me/buy")).await?;
        phone.touch(&format!("#tab-{MACHINE}-A1")).await
    };
    buy().await?;
    phone.shows("locked for unpaid dues").await?;
    phone.open(&format!("{home}me/dues")).await?;
    phone.read("#address").await?;
    phone.check_page("dues-pay").await?;
    let link = phone.link("#bill [href^=bitcoin]").await?;
    let (address, amount) = link
        .trim_start_matches("bitcoin:")
        .split_once("?amount=0.")
        .context("no amount")?;
    testbed
        .federation
        .chain()?
        .pay(address, amount.parse()?)
        .await?;
    testbed.invoice(BOB, DuesState::Paused).await?;
    buy().await?;
    phone.shows("Take your").await?;
    testbed.federation.chain()?.mine(6).await?;
    testbed.invoice(BOB, DuesState::Paid).await?;
    phone.press("Home").await?;
    phone.touch("#dues").await?;
    phone.read("#standing.active ~ #invoices").await?;
    phone.check_page("dues-paid").await?;
    testbed.run("payout propose --to bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080=30000 --purpose solder").await?;
    Ok(())
}

pub(super) async fn admin(
    testbed: &Testbed<'_>,
    admin_browser: &Browser<'_>,
    phone: &Browser<'_>,
) -> Result<()> {
    let home = testbed.federation.pages_url(0);
    phone.open(&format!("{home}me/details")).await?;
    phone
        .write("[name=iban]", "de89 3704 0044 0532 0130 0")
        .await?;
    phone.press("Save").await?;
    phone.shows("is mistyped").await?;
    phone.write("[name=iban]", "0").await?;
    phone.press("Save").await?;
    phone.read("#done").await?;
    phone.check_page("dues-details").await?;
    let details = testbed.run(&format!("members details {BOB}")).await?;
    ensure!(
        details["iban"] == "DE89370400440532013000" && details["number"] == "1",
        "{details}"
    );

    testbed
        .run("members apply lab full --key keys/alice.key")
        .await?;
    admin_browser.open(&format!("{home}desk")).await?;
    admin_browser.shows("has come back").await?;
    admin_browser.check_page("dues-desk").await?;
    admin_browser.touch("[href$='/members/alice']").await?;
    admin_browser
        .dialog("Accept the application", &[], "Accept")
        .await?;
    admin_browser.shows("First payment open").await?;
    admin_browser
        .dialog("Record a payment", &[], "Record a payment")
        .await?;
    admin_browser.shows("Active").await?;
    for kind in ["income", "members", "aging"] {
        admin_browser
            .open(&format!("{home}desk/reports?kind={kind}"))
            .await?;
        admin_browser.read(".plot").await?;
        admin_browser
            .check_page(&format!("dues-report-{kind}"))
            .await?;
    }
    ensure!(
        testbed
            .email("copayer", "a payout awaits")
            .await?
            .text
            .contains("solder")
    );
    Ok(())
}
