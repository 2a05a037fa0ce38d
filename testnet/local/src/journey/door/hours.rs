//! The door is opened to everyone, and gets opening hours that also hold without a network.

use anyhow::Result;
use dctrl_proto::calendar::Zone;

use super::{front::Front, listed::BOBS_FOB};
use crate::federation::Federation;
use crate::journey::browser::Browser;
use crate::journey::fittings::{prints, run};
use crate::story::Story;
use crate::trace::now_ms;

pub(super) async fn go(
    federation: &Federation,
    front: &mut Front,
    [screen, admin]: [&Browser<'_>; 2],
    story: &mut Story,
) -> Result<()> {
    front.replace_battery(screen).await?;
    story.step("The door is open to everyone, until the operator locks it again");
    let page = format!("{}desk/doors", federation.pages_url(0));
    admin.open(&page).await?;
    admin.dialog("Open to everyone", &[], "Unlock").await?;
    admin.shows("It is open to everyone until").await?;
    front.stays_open().await?;
    screen.shows("Come in").await?;
    admin.check_page("door-unlocked").await?;
    admin.press("Lock again").await?;
    front.gives_way().await?;

    story.step("Members get opening hours that begin later today");
    let berlin = Zone::parse("CET-1CEST,M3.5.0,M10.5.0/3").unwrap_or_default();
    let (_, hour) = berlin.clock(now_ms());
    let [from, until] = [3, 7].map(|later| (hour + later) % 24);
    let hours = format!("doors hours front --for member --from {from} --until {until}");
    run(federation, &[&hours]).await?;
    front.refuses(screen, BOBS_FOB, "at this time").await?;
    admin.open(&page).await?;
    admin.check_page("door-hours").await?;
    admin.press("Add opening hours").await?;
    admin.check_page("door-add-hours").await?;

    story
        .step("Network and power fail. Five hours later a fob opens, and after twelve it does not");
    front.network(false);
    front.power_cut(screen, Some(5)).await?;
    front.opens_for(BOBS_FOB).await?;
    front.power_cut(screen, Some(12)).await?;
    front.refuses(screen, BOBS_FOB, "at this time").await?;

    story.step("The network is back, and the door is switched off");
    front.network(true);
    prints(
        federation,
        "doors log front",
        "opening hours (without a network)",
    )
    .await?;
    run(federation, &["machines set front --enabled false"]).await?;
    front.refuses(screen, BOBS_FOB, "does not open").await?;
    prints(federation, "doors log front", "switched off").await
}
