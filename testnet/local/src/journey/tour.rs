//! Signs in to the demo's club with each of its links, and checks every admin page with a year of
//! history in it.

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::{
    admin::sign_in,
    browser::{LAPTOP, PHONE, Studio},
};
use crate::{demo::club::Club, story::Story};

/// Each page by its name, the links that lead there from the page before, and some of its words.
const PAGES: [(&str, &[&str], &str); 42] = [
    ("overview", &[], "Income"),
    ("members", &["Members"], "Ben Okafor"),
    ("member", &["Alice Adeyemi"], "Signing in"),
    ("plan", &["Change plan"], "Show the effect"),
    ("pause", &["Members", "Alice Adeyemi", "Pause"], "First day"),
    ("import", &["Members", "Import"], "Member list"),
    ("email", &["Email"], "Write news"),
    ("outbox", &["Outbox"], "No email has failed"),
    ("storage-boxes", &["Storage boxes"], "In use"),
    ("dues", &["Dues"], "Student"),
    ("price", &["Change the price"], "New price"),
    ("bank", &["Bank"], "are booked"),
    ("books", &["Books"], "Agrees with the bank"),
    ("bitcoin", &["Bitcoin"], "In the wallet"),
    ("reports", &["Reports"], "Total"),
    ("products", &["Products"], "Rhubarb soda"),
    ("product", &["Rhubarb soda"], "left"),
    (
        "prices",
        &["All products", "Price lists"],
        "Add a price list",
    ),
    ("machines", &["Machines"], "Selling"),
    ("machine", &["Drinks machine"], "Sensors and cash"),
    ("restock", &["Count and fill"], "Units found"),
    ("pick-list", &["Back to the pick list"], "Take along"),
    (
        "pair",
        &["Machines", "Pair a machine or door"],
        "Pairing code",
    ),
    ("doors", &["Doors"], "Yesterday"),
    ("fobs", &["Fobs"], "Last used"),
    ("workshop", &["Workshop"], "Laser cutter"),
    ("federation", &["Decisions"], "Propose a decision"),
    ("partners", &["Partners"], "There are no partners"),
    ("log", &["Decisions", "Log"], "Only lines with"),
    ("server", &["This server"], "Backups"),
    ("settings", &["Settings"], "Paying dues"),
    ("roles", &["People and roles"], "Anna Albers"),
    ("review", &["Settings", "Review access"], "Nothing waits"),
    (
        "custody",
        &["Settings", "Clubs on this server"],
        "Kept here",
    ),
    ("fields", &["Settings", "Member fields"], "Add a field"),
    (
        "documents",
        &["Settings", "Legal notices and documents"],
        "Privacy notice",
    ),
    ("api-keys", &["Settings", "API keys"], "Create an API key"),
    ("webhooks", &["Settings", "Webhooks"], "A webhook sends"),
    (
        "scripts",
        &["Settings", "Pricing scripts"],
        "A pricing script sets",
    ),
    ("add-ons", &["Settings", "Add-ons"], "An add-on is"),
    (
        "more-actions",
        &["Settings", "More actions"],
        "Leave a club",
    ),
    (
        "help",
        &["Home", "Admin pages", "Fobs", "Help"],
        "DCTRL manual",
    ),
];

pub(super) async fn go(club: &Club, studio: &Studio, story: &mut Story) -> Result<Value> {
    story.step("The member sees products with their pictures");
    let member = sign_in(&club.federation, studio, PHONE, "alice").await?;
    member.check_page("tour-my-page").await?;
    member.press("Buy on the tab").await?;
    member.shows("Rhubarb soda").await?;
    member.check_page("tour-buy").await?;
    ensure!(member.has_picture().await?, "the products have no pictures");
    member.press("Home").await?;
    member.press("Tools and bookings").await?;
    member.press("Laser cutter").await?;
    member.shows("Your booking").await?;
    member.check_page("tour-laser").await?;
    member.press("Club").await?;
    member.check_page("tour-club").await?;
    member.press("My dues").await?;
    member.press("Give notice").await?;
    member.check_page("tour-leave").await?;
    member.press("Show the effect").await?;
    member.shows("Effect on invoices").await?;
    member.check_page("tour-leave-effect").await?;
    member.close().await?;

    story.step("The treasurer uses the menu on her phone");
    let treasurer = sign_in(&club.federation, studio, PHONE, "anna").await?;
    treasurer.press("Menu").await?;
    treasurer.check_page("tour-menu").await?;
    treasurer.press("Dues").await?;
    treasurer.shows("Open invoices").await?;
    treasurer.close().await?;

    story.step("The operator opens every admin page");
    let operator = sign_in(&club.federation, studio, LAPTOP, "operator").await?;
    let figures = operator.read(".figures").await?;
    let is_zero = |line: &str| line.starts_with("€0.00") || line.starts_with("0 ");
    ensure!(
        !figures.lines().any(is_zero),
        "the club looks deserted: {figures}"
    );
    let overview = operator.text().await?;
    for alarm in ["may have missed", "bank statement", "is silent", "failed"] {
        ensure!(!overview.contains(alarm), "a false alarm: {overview}");
    }
    let mut faults = Vec::new();
    for (name, links, words) in PAGES {
        for link in links {
            operator.press(link).await?;
        }
        operator.shows(words).await?;
        faults.extend(operator.check_page(&format!("tour-{name}")).await.err());
    }
    ensure!(faults.is_empty(), "{faults:?}");
    operator.close().await?;
    Ok(json!({"pages": PAGES.len()}))
}
