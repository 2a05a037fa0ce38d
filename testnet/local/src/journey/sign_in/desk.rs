//! The operator's part: a password for the desk, a pause and its end, an alert, the graph.

use anyhow::{Result, ensure};

use super::{
    Browser, Federation, MACHINE, Mailbox, PASSWORD, choose_password, confirm, password, twins, web,
};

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
        .line(&(command.replace("dctrl ", "") + " --desk"))
        .await?;
    plain.touch("#allowed").await?;
    confirm(plain, "code", &mailbox.code().await?).await?;
    plain.read("#recovery").await?;
    password(plain, home, "operator").await?;
    confirm(plain, "code", &mailbox.code().await?).await?;

    plain.touch("[href='/desk']").await?;
    plain.write("[name=added]", "5").await?;
    plain.look("sign-in-desk").await?;
    plain.touch(".rows button").await?;
    plain.read("#calm").await?;
    ensure!(federation.client()?.slot(MACHINE, "A3").await?.stock == 5);

    plain.touch("#switch-sign-ins").await?;
    plain.write("details[open] [name=reason]", "a leak").await?;
    plain.touch("#stop-sign-ins").await?;
    let code = mailbox.code().await?;
    confirm(plain, "_code", "0").await?;
    plain.shows("That code is wrong").await?;
    plain.look("sign-in-step-up").await?;
    ensure!(
        twins::password(home, "bob", PASSWORD)?.status == 200,
        "paused without a code"
    );
    confirm(plain, "_code", &code).await?;
    plain.touch("#paused-sign-ins button").await?;
    let code = mailbox.code().await?;
    ensure!(twins::password(home, "bob", PASSWORD)?.text("rule") == "federation.paused");
    confirm(plain, "_code", &code).await?;
    plain.read("#calm").await?;

    details(plain, mailbox).await?;
    plain.touch("[href='/me']").await?;
    plain.touch("#sign-out").await?;
    plain.read("#sign-in").await?;
    ensure!(plain.cookies().await?.is_empty());
    Ok(())
}

/// The node seals what the form says, and signs it after the code.
async fn details(plain: &Browser<'_>, mailbox: &mut Mailbox) -> Result<()> {
    plain.touch("[href='/desk/reports']").await?;
    plain.read("#csv").await?;
    plain.look("sign-in-report").await?;
    plain.touch("[href='/me']").await?;
    plain.touch("#my-details").await?;
    plain.write("[name='plain.name']", "Olga Örn").await?;
    plain.touch("#save").await?;
    confirm(plain, "_code", &mailbox.code().await?).await?;
    plain
        .read("#done ~ #details [value='Olga Örn']")
        .await
        .map(drop)
}

pub(super) async fn with_scripts(federation: &Federation, office: &Browser<'_>) -> Result<()> {
    let home = &federation.pages_url(0);
    federation.vault("seal", "").await?;
    ensure!(twins::password(home, "bob", PASSWORD)?.status == 503);
    office.open(&format!("{home}desk")).await?;
    office.shows("vault is sealed").await?;
    ensure!(
        federation
            .cli()
            .line("doctor")
            .await?
            .to_string()
            .contains("vault is sealed")
    );
    federation.vault("unseal", "").await?;

    office.touch("[href='/chain']").await?;
    office.read("#events a").await?;
    office.look("sign-in-chain").await?;
    office.touch("#tip").await?;
    office.shows("Signed").await?;
    office.look("sign-in-block").await?;
    for (height, status) in [("1", 200), ("999999999", 404), ("-1", 400), ("tip", 400)] {
        let page = web::ask("GET", &format!("{home}chain/block/{height}"), &[], "")?;
        ensure!(page.status == status, "block {height}: {page:?}");
    }
    office
        .open(&format!("{home}chain?count=1000000000"))
        .await?;
    ensure!(office.read("#events tbody").await?.lines().count() <= 200);
    Ok(())
}

/// Opens a form about Bob on the page of people.
async fn about_bob(office: &Browser<'_>, home: &str, place: &str) -> Result<()> {
    office.open(&format!("{home}desk/people")).await?;
    office.touch(&format!("{place} summary")).await?;
    office
        .write(&format!("{place} [name=member_id]"), "bob")
        .await
}

pub(super) async fn record_cash(office: &Browser<'_>, home: &str) -> Result<()> {
    about_bob(office, home, "#cash").await?;
    office.write("#cash [name=sats]", "10000").await?;
    office.write("#cash [name=reason]", "6 euros").await?;
    office.touch("#cash button").await?;
    office.shows("That is done").await
}

/// A role opens the desk with the next page, and a suspension is explained.
pub(super) async fn promote_and_suspend(
    office: &Browser<'_>,
    phone: &Browser<'_>,
    home: &str,
) -> Result<()> {
    about_bob(office, home, ".grant").await?;
    office.touch(".grant [value=restocker]").await?;
    office.touch(".grant button").await?;
    office.shows("bob\nrestocker").await?;
    phone.open(&format!("{home}desk")).await?;
    phone.read("#calm").await?;
    about_bob(office, home, "#suspensions").await?;
    office.touch("#suspensions button").await?;
    office.shows("That is done").await?;
    phone.open(&format!("{home}me")).await?;
    phone.shows("Your membership is suspended").await?;
    phone.read("#balance").await.map(drop)
}
