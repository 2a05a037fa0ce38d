//! Collects all that can be had from a node.

use std::collections::BTreeSet;
use std::{io::Read, process::Command};

use anyhow::{Result, ensure};
use dctrl_proto::text;
use dctrl_testnet::read_all;
use dctrl_testnet::socket::{Kind, Listeners};
use dctrl_testnet::web;
use regex_lite::Regex;
use serde_json::{Value, json};

use super::Club;
use crate::access::expected::QUERIES;
use crate::ways::{Question, sockets::Line};

/// Whose tokens are shown.
const READERS: [&str; 2] = ["operator", "dora"];

/// Whether a text is there, also as the hexadecimal digits in which JSON has bytes.
pub(super) fn contains(all: &[u8], text: &str) -> bool {
    let all = String::from_utf8_lossy(all);
    all.contains(text) || all.contains(&hex::encode(text))
}

/// Its whole folder, with the store, the event log and the vault, and what it has printed.
pub(super) fn files(club: &Club, node: u16) -> Result<Vec<u8>> {
    club.stage.disk(node.into())
}

pub(super) fn backup(club: &Club, node: u16) -> Result<Vec<u8>> {
    let (folder, mut all) = (club.stage.dir().join("backup"), Vec::new());
    let mut command = Command::new(club.stage.programs().node());
    command
        .arg("backup")
        .arg(&folder)
        .arg("--config")
        .arg(club.stage.node_dir(node.into()).join("node.toml"));
    ensure!(command.output()?.status.success(), "no backup");
    read_all(&folder, &mut all)?;
    Ok(all)
}

/// Every frame of the bus, every block and record, and the answer to every method.
pub(super) async fn answers(
    club: &Club,
    node: u16,
    listeners: &Listeners,
    list: &str,
) -> Result<Vec<u8>> {
    let events = club
        .stage
        .cli()
        .run(&["--node", &club.stage.api_url(node), "events", "--json"])
        .await?
        .ok()?;
    let height = club
        .stage
        .client_of(node.into())
        .status()
        .await?
        .final_height;
    let mut questions = questions(list)?;
    questions.extend((1..=height).map(|height| ("GetBlock", json!({"height": height}))));
    Ok([
        events.into_bytes(),
        ask(club, listeners, &READERS, &questions)?,
    ]
    .concat())
}

/// One question for each method, and more about Dora.
pub(super) fn questions(list: &str) -> Result<Vec<(&'static str, Value)>> {
    let mut questions = vec![
        ("GetFacts", json!({})),
        (
            "GetMembership",
            json!({"member_id": "dora", "details": true}),
        ),
        ("GetPersonalData", json!({"member_id": "dora"})),
        ("GetPromises", json!({"list_id": list})),
        ("GetReport", json!({"kind": "Groups", "site_id": "alpha"})),
        ("GetTab", json!({"member_id": "dora"})),
        ("Inbox", json!({"until_caught_up": true})),
        (
            "Inbox",
            json!({"site_id": "alpha", "until_caught_up": true}),
        ),
        (
            "ListAccounts",
            json!({"site_id": "alpha", "member_id": "dora"}),
        ),
        ("ListFobs", json!({"member_id": "dora"})),
        ("ListPassages", json!({"machine_id": "front"})),
        ("Search", json!({"query": "mark"})),
    ];
    for (method, request, _) in QUERIES.iter().filter(|(method, ..)| *method != "Follow") {
        questions.push((method, serde_json::from_str(request)?));
    }
    Ok(questions)
}

pub(super) fn ask(
    club: &Club,
    listeners: &Listeners,
    readers: &[&str],
    questions: &[(&str, Value)],
) -> Result<Vec<u8>> {
    let mut all = String::new();
    for reader in readers {
        let (mut line, token) = (Line::open(listeners, Kind::Binary)?, club.token(reader)?);
        for (method, request) in questions {
            all += &format!(
                "{:?}",
                line.ask(&Question::new(method, request, Some(&token)))?
            );
        }
    }
    Ok(all.into_bytes())
}

/// All encrypted texts in these bytes.
pub(super) fn ciphertexts(all: &[u8]) -> Vec<String> {
    let mut found = BTreeSet::new();
    text::replace(&mut String::from_utf8_lossy(all).into_owned(), |one| {
        found.insert(one.to_string());
        String::new()
    });
    found.into_iter().collect()
}

/// What a node makes of encrypted texts.
pub(super) fn decrypted(club: &Club, listeners: &Listeners, texts: &[String]) -> Result<Vec<u8>> {
    ask(club, listeners, &READERS, &to_decrypt(texts))
}

pub(super) fn to_decrypt(texts: &[String]) -> Vec<(&'static str, Value)> {
    let question = |some| ("DecryptTexts", json!({"texts": some}));
    texts.chunks(20).map(question).collect()
}

/// The pages that a reader gets to by following links.
pub(super) fn pages(club: &Club, node: u16, reader: &str) -> Result<Vec<u8>> {
    const PAGES_MAX: usize = 150;
    let (link, bearer) = (
        Regex::new(r##"href="/((?:me|desk)[^"#]*)""##)?,
        format!("Bearer {}", club.token(reader)?),
    );
    let starts = [
        "me",
        "me/data",
        "me/data?member=dora",
        "desk",
        "desk/members/dora?site=alpha",
        "desk/members/dora?site=beta",
    ];
    let (mut paths, mut all, mut next) = (starts.map(str::to_owned).to_vec(), String::new(), 0);
    while let Some(path) = paths.get(next).filter(|_| next < PAGES_MAX) {
        let url = format!("{}{path}", club.stage.pages_url(node));
        let (_, mut body) = web::stream("GET", &url, &[("authorization", &bearer)], "")?;
        let mut bytes = Vec::new();
        body.read_to_end(&mut bytes)?;
        let page = String::from_utf8_lossy(&bytes);
        for found in link.captures_iter(&page) {
            let path = found[1].replace("&amp;", "&");
            // Links to other days and months have no end.
            let stem = |it: &str| it.split('?').next().map(str::to_owned);
            if !paths.contains(&path)
                && paths.iter().filter(|it| stem(it) == stem(&path)).count() < 3
            {
                paths.push(path);
            }
        }
        (all, next) = (all + &page, next + 1);
    }
    ensure!(next > starts.len(), "{reader} is shown no pages");
    Ok(all.into_bytes())
}

/// The club's public status, and a reader's calendar if they have one.
pub(super) fn feeds(club: &Club, node: u16, reader: &str) -> Result<Vec<u8>> {
    let mut all = Vec::new();
    for path in [
        "spaceapi/alpha",
        &format!("calendars/{reader}/{reader}.ics"),
    ] {
        let url = format!("{}{path}", club.stage.pages_url(node));
        web::stream("GET", &url, &[], "")?.1.read_to_end(&mut all)?;
    }
    Ok(String::from_utf8_lossy(&all).replace("\r\n ", "").into())
}
