//! Journeys: what people do with the product, with real processes and, if they see pages,
//! a real browser; each with its failure cases.
//!
//! [`browser`] is a Chromium that looks at each page with axe, too. A journey prints one
//! JSON object: `ok`, `journey` and what was seen.

mod admin;
mod audit;
mod bad_day;
mod browser;
mod card;
mod chores;
mod door;
mod dues;
pub(crate) mod fittings;
mod found;
mod fridge;
mod grow;
mod guest_member;
mod join;
mod kiosk;
mod lan;
mod liar;
mod lightning;
mod mailbox;
mod mdb;
mod member;
mod outpost;
mod own_server;
mod phone;
mod program;
mod restock;
mod setup;
mod sight;
mod sign_in;
mod single_sign_on;
mod split;
mod tour;
mod treasurer;
mod tutorials;
mod upgrade;
mod workshop;

use std::{path::PathBuf, process::ExitCode};

use anyhow::{Context, Result};
use clap::ValueEnum;
use serde::Serialize;
use serde_json::{Value, json};

use crate::{
    chain::ChainKind,
    demo::club::Club,
    federation::{Federation, MACHINE, Options},
    process::tail,
    programs::Programs,
    story::Story,
};
use browser::Studio;

/// Which journey.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Name {
    /// A club starts alone in the browser, and later moves. Failure cases: a stranger; a wrong SMTP password; a lost disk
    Setup,
    /// One server becomes four, and takes up bitcoin. Failure cases: a newcomer never arrives; the founder's server dies
    Grow,
    /// A club gets its server back from an off-site backup, and hands it over. Failure cases: a flipped byte; a new IP address; a clock a year ahead
    BadDay,
    /// Volunteers found and run a club in the browser. Failure cases: a banned treasurer; two people edit one record
    Admin,
    /// Strangers apply, pay, buy, lose their phones and leave, in English and German. Failure cases: an expired link; an impostor
    Join,
    /// A member list, invoices, a direct debit, the annual report and the books. Failure cases: a debit comes back; one statement in two formats
    Treasurer,
    /// A club keeps its whole books. Failure cases: two equal payments on one day; a bounced cheque
    SecondYear,
    /// Every admin page of the demo's club, which has a year of history
    Tour,
    /// Somebody buys at the machine's screen. Failure cases: the motor jams; a node lies
    Kiosk,
    /// Somebody buys with a phone, also without scripts. Failure case: the site's node dies
    Phone,
    /// Somebody pays by Lightning. Failure cases: a jam, and the money is back; no channel; the node dies
    Lightning,
    /// Somebody is invited, buys on the tab, and lets a second browser in. Failure case: a browser that was signed out
    Member,
    /// An invitation, a password and a code. Failure cases: a sealed vault; a forgotten password
    SignIn,
    /// Invoice, reminder, lock, pay, unlock. Failure cases: a stale price locks nobody; a sender of mail dies
    Dues,
    /// A member pays by card, and has the next dues paid automatically. Failure cases: a declined card; a dispute; the node is killed during a charge
    Card,
    /// Members sign in to a real wiki, and a script gets a read-only key. Failure case: a member is banned while signed in
    SingleSignOn,
    /// A fob opens, also with the network down, and pays. Failure cases: a blocked fob; a list that is too old
    Door,
    /// A laser cutter on a plug: trainings, bookings, cost, and a visitor. Failure cases: the network, the broker and the agent fail during a cut
    Workshop,
    /// Without bitcoin: scan, tap, pay from a balance in euros, undo. Failure case: the internet is down for an hour
    Fridge,
    /// Coins buy; pick list, count, fill. Failure cases: fewer than expected; a driver dies; a warm fridge
    Restock,
    /// A second-hand machine behind a Qibixx adapter: choose on it, then pay. Failure cases: coins; no adapter
    Mdb,
    /// A contract's shares become a payout, signed with Electrum and `dctrl`. Failure case: a changed PSBT
    Split,
    /// A chore list on two phones, one offline; the reward is on the tab. Failure case: a claim comes too late
    Chores,
    /// A price rule in WebAssembly is decided on and sells. Failure case: it loops, and the list price holds
    Program,
    /// A member of one federation taps and buys at another. Failure cases: hers falls silent; it ends the contract
    GuestMember,
    /// A stranger checks log, a tab and the coins from a read-only node. Failure case: one byte was changed
    Audit,
    /// Four operators found a federation and sell. Failure cases: another genesis; a clock an hour off
    Found,
    /// Nodes are upgraded one by one from the last release. Failure case: one operator is late
    Upgrade,
    /// The manual's tutorials, word for word, with the package on clean Debian systems. Needs root
    Tutorials,
}

/// Arguments of `dctrl-testnet journey`.
#[derive(Clone, Debug, clap::Args)]
pub struct Arguments {
    /// Which journey
    #[arg(value_enum, required_unless_present = "list")]
    name: Option<Name>,
    /// Say what there is
    #[arg(long)]
    list: bool,
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    json: bool,
    /// `axe.min.js`, which checks each page
    #[arg(long, value_name = "FILE")]
    axe: Option<PathBuf>,
    /// The programs of the last release
    #[arg(long, value_name = "FOLDER")]
    released: Option<PathBuf>,
    /// The process id of a booted system for the tutorials; once for each
    #[arg(long, value_name = "PID")]
    system: Vec<u32>,
    /// The folder of the manual
    #[arg(long, value_name = "FOLDER", default_value = "docs")]
    docs: PathBuf,
    /// Save screenshots of each page in this folder
    #[arg(long, value_name = "FOLDER")]
    pictures: Option<PathBuf>,
}

/// What a journey works with.
struct Stage<'a> {
    federation: &'a mut Federation,
    studio: &'a Studio,
    story: &'a mut Story,
}

/// Runs a journey to its end, then stops everything that it started.
///
/// # Errors
/// If its temporary folder cannot be created.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let Some(name) = arguments.name.filter(|_| !arguments.list) else {
        return list();
    };
    let mut story = Story::new(arguments.json);
    if name == Name::Found {
        let gone = found::go(&programs, &mut story).await;
        return Ok(end(&story, &arguments, name, gone, json!({})));
    }
    let (studio, founders) = prepare(name, &arguments, &programs)?;
    if let (Name::Tutorials, Some(studio)) = (name, &studio) {
        let gone = tutorials::go(&arguments.docs, &arguments.system, studio, &mut story).await;
        return Ok(end(&story, &arguments, name, gone, studio.seen()));
    }
    if let (Name::Setup | Name::Grow | Name::BadDay, Some(studio)) = (name, &studio) {
        let gone = own_server::go(&programs, studio, &mut story, name).await;
        return Ok(end(&story, &arguments, name, gone, studio.seen()));
    }
    let folder = tempfile::Builder::new()
        .prefix("dctrl-journey-")
        .tempdir()?;
    let dir = folder.path().join("federation");
    if let (Name::Tour, Some(studio)) = (name, &studio) {
        let gone = async {
            let club = Club::open(programs, &dir, &story).await?;
            tour::go(&club, studio, &mut story).await
        }
        .await;
        return Ok(end(&story, &arguments, name, gone, studio.seen()));
    }
    let options = options(name);
    story.step(match options.nodes {
        1 => "Making a club with one server",
        _ => "Making a federation of 4 operators",
    });
    let mut federation = Federation::init(options, founders, &dir).await?;
    let gone = match &studio {
        Some(studio) => {
            with_pages(
                name,
                Stage {
                    federation: &mut federation,
                    studio,
                    story: &mut story,
                },
            )
            .await
        }
        None => upgrade::go(&mut federation, &programs, &mut story).await,
    };
    if gone.is_err() {
        // It outlives us, for whoever looks for the reason.
        let kept = folder.keep();
        story.say(format!("The whole folder is kept: {}", kept.display()));
        for log in federation.logs() {
            story.say(format!("--- {}\n{}", log.display(), tail(&log)));
        }
    }
    federation.stop().await;
    let seen = studio.map_or_else(|| json!({}), |studio| studio.seen());
    Ok(end(&story, &arguments, name, gone, seen))
}

fn list() -> Result<ExitCode> {
    for name in Name::value_variants() {
        let value = name.to_possible_value().context("each has a name")?;
        let help = value.get_help().map(ToString::to_string);
        println!("{:12} {}", value.get_name(), help.unwrap_or_default());
    }
    Ok(ExitCode::SUCCESS)
}

fn options(name: Name) -> Options {
    use Name::{Chores, Door, Fridge, Join, Mdb, Restock, SecondYear, SignIn, Treasurer, Workshop};
    Options {
        nodes: match name {
            // They never involve a second node, and most clubs have none.
            Chores | Fridge | Join | Mdb | Restock | SecondYear | SignIn | Treasurer => 1,
            Door => 2,
            Name::Card | Name::SingleSignOn | Workshop => 1,
            _ => 4,
        },
        has_bitcoin: !matches!(
            name,
            Name::Card | Name::SingleSignOn | Fridge | SecondYear | Workshop
        ),
        chain: if name == Name::Lightning {
            ChainKind::Bitcoind
        } else {
            ChainKind::Simulated
        },
        ..Options::default()
    }
}

/// Where browsers are opened, and the programs that the federation is founded with.
fn prepare(
    name: Name,
    arguments: &Arguments,
    programs: &Programs,
) -> Result<(Option<Studio>, Programs)> {
    // Nobody sees a page if nodes are upgraded.
    if name == Name::Upgrade {
        let released = arguments
            .released
            .as_ref()
            .context("an upgrade needs --released")?;
        return Ok((None, Programs::new(released)?));
    }
    let axe = arguments
        .axe
        .as_deref()
        .context("a journey with pages needs --axe")?;
    Ok((
        Some(Studio::open(axe, arguments.pictures.as_deref())?),
        programs.clone(),
    ))
}

/// Starts the federation with what the journey needs in its settings, and goes.
async fn with_pages(name: Name, stage: Stage<'_>) -> Result<Value> {
    if name == Name::Lightning {
        return lightning::go(stage).await;
    }
    if name == Name::Dues {
        return dues::go(stage).await;
    }
    if name == Name::Card {
        return card::go(stage).await;
    }
    if name == Name::SingleSignOn {
        return single_sign_on::go(stage).await;
    }
    if name == Name::Program {
        return program::go(stage).await;
    }
    let mailbox = match name {
        Name::SignIn | Name::Admin | Name::Treasurer | Name::SecondYear => {
            Some(sign_in::prepare(stage.federation, "127.0.0.1").await?)
        }
        Name::Join => Some(sign_in::prepare(stage.federation, join::HOST).await?),
        _ => None,
    };
    stage.federation.start().await?;
    match (name, mailbox) {
        (Name::Admin, Some(mailbox)) => admin::go(stage, mailbox).await,
        (Name::Treasurer, Some(mailbox)) => treasurer::go(stage, mailbox).await,
        (Name::SecondYear, Some(mailbox)) => treasurer::second_year::go(stage, mailbox).await,
        (Name::Join, Some(mailbox)) => join::go(stage, mailbox).await,
        (_, Some(mailbox)) => sign_in::go(stage, mailbox).await,
        (Name::Kiosk, _) => kiosk::go(stage).await,
        (Name::Fridge, _) => fridge::go(stage).await,
        (Name::Door, _) => door::go(stage).await,
        (Name::Workshop, _) => workshop::go(stage).await,
        (Name::Restock, _) => restock::go(stage).await,
        (Name::Mdb, _) => mdb::go(stage).await,
        (Name::Split, _) => split::go(stage).await,
        (Name::Chores, _) => chores::go(stage).await,
        (Name::GuestMember, _) => guest_member::go(stage).await,
        (Name::Audit, _) => audit::go(stage).await,
        (Name::Member, _) => member::go(stage).await,
        _ => phone::go(stage).await,
    }
}

/// Where the code on the machine leads.
async fn sticker(federation: &Federation) -> Result<String> {
    let sticker = ["machines", "sticker", MACHINE];
    let sticker = federation.cli().json(&sticker).await?;
    let url = sticker["url"].as_str();
    url.map(str::to_owned).context("a sticker without a URL")
}

/// Tells how a journey ended, and what was `seen` in any case.
fn end(
    story: &Story,
    arguments: &Arguments,
    name: Name,
    gone: Result<Value>,
    seen: Value,
) -> ExitCode {
    let ok = gone.is_ok();
    let mut result = json!({"ok": ok, "journey": name});
    match gone {
        Ok(details) => merge(&mut result, details),
        Err(error) => {
            story.say(format!("FAILED: {error:#}"));
            result["reason"] = format!("{error:#}").into();
        }
    }
    merge(&mut result, seen);
    if arguments.json {
        story.result(&result);
    } else {
        story.say(&result);
    }
    if ok {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

fn merge(result: &mut Value, details: Value) {
    if let (Some(all), Value::Object(details)) = (result.as_object_mut(), details) {
        all.extend(details);
    }
}
