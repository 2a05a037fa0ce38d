//! News for many, whatever becomes of its sender.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use super::{Testbed, testbed::LIMIT};
use crate::journey::browser::{PLAIN, Studio};
use crate::journey::mailbox::Email;
use crate::wait::until;
use crate::web;

pub(super) const READERS: usize = 100;
/// The data custodian that dies.
pub(super) const DOOMED: usize = 1;

fn news(testbed: &Testbed<'_>) -> Result<Vec<Email>> {
    Ok(testbed
        .mailbox
        .all()?
        .into_iter()
        .filter(|one| one.subject == "Assembly")
        .collect())
}

fn is_from(testbed: &Testbed<'_>, email: &Email, node: u16) -> bool {
    email.text.contains(&testbed.federation.pages_url(node))
}

/// In the middle of its half. Says how many had arrived in all.
pub(super) async fn kill_a_sender(testbed: &mut Testbed<'_>) -> Result<usize> {
    testbed.write("news.txt", "Assembly\nHello {name}, come to {club}!")?;
    let preview = testbed.run("email news lab news.txt --preview").await?;
    ensure!(
        preview["html"].to_string().contains("come to Fablab!"),
        "{preview}"
    );
    testbed
        .run("email news lab news.txt --group friends")
        .await?;
    until(LIMIT, "the sender to be halfway", async || {
        Ok((news(testbed)?
            .iter()
            .filter(|one| is_from(testbed, one, 1))
            .count()
            >= READERS / 4)
            .then_some(()))
    })
    .await?;
    testbed.federation.kill_node(DOOMED);
    let arrived = news(testbed)?.len();
    ensure!(arrived < READERS, "it died too late");
    Ok(arrived)
}

/// Says whether the one that was on its way came a second time.
pub(super) async fn all_arrive(testbed: &Testbed<'_>) -> Result<usize> {
    until(2 * LIMIT, "the successor", async || {
        tokio::time::sleep(Duration::from_millis(500)).await;
        Ok((testbed.run("club show lab").await?["mails_waiting"] == 0).then_some(()))
    })
    .await?;
    let all = news(testbed)?;
    let distinct =
        |part: fn(&Email) -> &String| all.iter().map(part).collect::<BTreeSet<_>>().len();
    let (readers, ids) = (distinct(|one| &one.to), distinct(|one| &one.message_id));
    ensure!(
        [readers, ids] == [READERS; 2] && all.len() <= READERS + 1,
        "{} mails with {ids} ids to {readers} readers",
        all.len()
    );
    Ok(all.len() - READERS)
}

pub(super) async fn less_mail(testbed: &Testbed<'_>, studio: &Studio) -> Result<()> {
    let all: Vec<_> = news(testbed)?
        .into_iter()
        .filter(|one| is_from(testbed, one, 0))
        .collect();
    let link = all[0].text.lines().last().context("no link")?;
    ensure!(all[0].raw.contains("List-Unsubscribe=One-Click"));
    ensure!(web::ask("POST", &link.replace("/lab-", "/lab-1"), &[], "")?.status == 404);
    let plain = studio.browser(PLAIN).await?;
    plain.open(link).await?;
    plain.check_page("dues-less-mail").await?;
    plain.touch("#opt-out").await?;
    plain.read("#done").await?;
    plain.close().await?;
    testbed.write(
        "bounce.eml",
        format!("Action: failed\nStatus: 5.1.1\n\n{}", all[1].raw),
    )?;
    testbed.run("email bounce bounce.eml").await?;
    let sent = testbed
        .run("email news lab news.txt --group friends")
        .await?;
    ensure!(sent["receipt"]["subject"] == "98", "{sent}");
    Ok(())
}
