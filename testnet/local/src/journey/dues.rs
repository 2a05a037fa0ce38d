//! Six weeks of a club: its list is imported; an invoice, a reminder, grace, a warning and the
//! lock; a payment, and the tab is open again. Failure cases: the price is stale on the day, and
//! nobody is locked; a sender of mail dies.

mod biller;
mod custodians;
mod emails;
mod pages;
mod testbed;
mod weeks;

use anyhow::Result;
use serde_json::{Value, json};

use super::Stage;
use crate::journey::browser::{KIOSK, PHONE};
use testbed::Testbed;

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let testbed = &mut Testbed::open(federation).await?;
    story.step("45 days ago: the club imports its list, and the invoices go out");
    let imported = weeks::found(testbed).await?;
    story.step(
        "30 days ago: a reminder; the biller is silent at first, then pays one and refuses one",
    );
    weeks::remind(testbed).await?;
    story.step("15 days ago: the warning");
    weeks::warn(testbed).await?;
    story.step("The day of the lock has come, but the price is stale: nobody is locked");
    let paused = weeks::stale(testbed).await?;
    story.step("The price is back: the lock");
    weeks::lock(testbed).await?;

    story.step("Today: news for 100 members, and a sender dies halfway");
    testbed.arrive().await?;
    let killed_after = emails::kill_a_sender(testbed).await?;
    story.step("Bob cannot buy on the tab; he pays, and can");
    let (admin_browser, phone) = (studio.browser(KIOSK).await?, studio.browser(PHONE).await?);
    pages::pay(testbed, &admin_browser, &phone).await?;
    story.step("He changes his details; the desk takes somebody in, and reads the reports");
    pages::admin(testbed, &admin_browser, &phone).await?;
    admin_browser.close().await?;
    phone.close().await?;
    story.step("Each has the news; one wants no more, and one address bounces");
    let repeated = emails::all_arrive(testbed).await?;
    emails::less_mail(testbed, studio).await?;
    story.step(
        "A keeper comes back with an empty vault; a member is erased; another node takes over",
    );
    custodians::lose_a_vault(testbed).await?;
    custodians::erase(testbed).await?;
    custodians::hand_over(testbed).await?;
    story.step("All nodes give the same reports");
    let reports = custodians::same_reports(testbed).await?;
    Ok(json!({
        "imported": imported, "not_locked_because": paused, "news": emails::READERS, "sender_killed_after": killed_after,
        "repeated_with_the_same_message_id": repeated, "reports_equal_on_all_nodes": reports,
    }))
}
