//! The members of the demo's club, and how they pay. All of them are made up.

use std::fs;

use anyhow::Result;
use dctrl_proto::{calendar::Day, v1::MembershipView};
use serde_json::{Value, json};

use crate::{federation::Federation, operator::run};

/// The first 15 are there from the start, and one more joins each month.
const NAMES: [&str; 29] = [
    "Ben Okafor",
    "Carla Weiß",
    "David Lindqvist",
    "Elif Yılmaz",
    "Finn O'Brien",
    "Greta Novák",
    "Hiro Tanaka",
    "Inès Moreau",
    "Jonas Becker",
    "Katja Petrova",
    "Luca Romano",
    "Mira Shah",
    "Noah Fischer",
    "Paula Santos",
    "Quentin Blanc",
    "Rosa Jiménez",
    "Sam Whitaker",
    "Tariq Haddad",
    "Ulla Virtanen",
    "Viktor Horvat",
    "Wen Li",
    "Xenia Pappas",
    "Yusuf Demir",
    "Zoë de Vries",
    "Aron Kiss",
    "Bea Costa",
    "Cem Aydın",
    "Dana Levi",
    "Emeka Obi",
];
const FOUNDERS: usize = 15;

/// The number on the fob of a founder.
pub(super) fn fob(founder: usize) -> String {
    format!("{:010}", 4_711_000 + founder % FOUNDERS)
}

fn plan(at: usize) -> &'static str {
    if at % 4 == 3 { "student" } else { "full" }
}

fn email(name: &str) -> String {
    let letters = name
        .chars()
        .take_while(|letter| *letter != ' ')
        .filter(char::is_ascii_alphabetic);
    format!("{}@example.org", letters.collect::<String>().to_lowercase())
}

/// Enrols somebody. `id` has their member id, if they have one.
async fn enrol(federation: &Federation, id: &[&str], name: &str, plan: &str) -> Result<()> {
    let details = ["--plan", plan, "--name", name, "--email", &email(name)];
    federation
        .cli()
        .json(&[&["members", "enrol", "fablab"], id, &details].concat())
        .await
        .map(drop)
}

pub(super) async fn found(federation: &Federation, day: Day) -> Result<()> {
    let rows = NAMES[..FOUNDERS]
        .iter()
        .enumerate()
        .zip(0..)
        .map(|((at, name), months)| {
            format!(
                "{name},{},{},{},{}\n",
                email(name),
                plan(at),
                day.first(-3 - 5 * months),
                fob(at)
            )
        });
    fs::write(
        federation.dir().join("members.csv"),
        format!("Name,Email,Plan,Joined,Fob\n{}", rows.collect::<String>()),
    )?;
    run(
        federation,
        &[
            &format!(
                "members import fablab members.csv --fob-key fob.key --billed-from {}",
                day.first(0)
            ),
            "key new keys/anna.key",
            "members set anna --public-key keys/anna.key --name Anna --home fablab",
            "members set operator --name Olga",
            "sites grant fablab anna --role member --role treasurer",
            "sites grant fablab alice --role member",
        ],
    )
    .await?;
    for (id, name) in [
        ("anna", "Anna Albers"),
        ("alice", "Alice Adeyemi"),
        ("operator", "Olga Brandt"),
    ] {
        enrol(federation, &[id], name, "full").await?;
    }
    run(
        federation,
        &["fobs add alice 0004711999 --site fablab --fob-key fob.key --label blue"],
    )
    .await
}

/// Somebody joins, and the treasurer books the bank's statement. Two members have stopped paying
/// lately.
pub(super) async fn month(federation: &Federation, day: Day, today: Day) -> Result<()> {
    let views = async || {
        let list = federation.cli().line("dues list fablab").await?["members"].take();
        anyhow::Ok(serde_json::from_value::<Vec<MembershipView>>(list)?)
    };
    let at = views().await?.len() - super::PEOPLE.len();
    if let Some(name) = NAMES.get(at) {
        enrol(federation, &[], name, plan(at)).await?;
    }
    let mut rows = vec![
        ("Hofgarten Property,Rent".to_owned(), -18_000),
        ("Corner Bakery,Donation".to_owned(), 2_500),
    ];
    for view in views().await? {
        let due = view.open.iter().filter(|it| it.from_on <= day.to_string());
        let (cents, membership) = (
            due.map(|it| it.open_amount()).sum::<u64>(),
            view.membership.unwrap_or_default(),
        );
        let stops_on = match membership.number {
            5 => today.first(-1),
            9 => today.first(0),
            _ => today.first(2),
        };
        if cents > 0 && day < stops_on {
            let words = format!("Member {},{}", membership.number, membership.reference());
            rows.push((words, cents.cast_signed()));
        }
    }
    // Each statement goes on from the balance with which the last one ended.
    let file = federation.dir().join("statement.csv");
    let last = fs::read_to_string(&file).unwrap_or_default();
    let last = last.trim_end().rsplit(',').next().unwrap_or_default();
    let mut balance: i64 = last.replace('.', "").parse().unwrap_or(250_000);
    let euros = |cents: i64| format!("{}.{:02}", cents / 100, cents.abs() % 100);
    let mut statement = String::from("Date,Name,Reference,Amount,Balance\n");
    for (words, cents) in rows {
        balance += cents;
        statement += &format!("{day},{words},{},{}\n", euros(cents), euros(balance));
    }
    fs::write(file, statement)?;
    let import = "dues import fablab statement.csv --assign 2=@rent --assign 3=@donation";
    run(federation, &[import]).await
}

/// Somebody applies, which gives the board something to decide.
pub(super) async fn apply(federation: &Federation) -> Result<()> {
    run(
        federation,
        &[
            "key new keys/nina.key",
            "members set nina --public-key keys/nina.key --name Nina --home fablab",
            "members apply fablab student --key keys/nina.key",
        ],
    )
    .await
}

/// Adds two storage boxes, and gives one to Alice.
pub(super) async fn storage_boxes(federation: &Federation) -> Result<()> {
    let submit = async |action, body: Value| {
        federation
            .cli()
            .json(&["submit", action, &body.to_string()])
            .await
    };
    let new = |label| json!({"site_id": "fablab", "label": label, "place": "Shelf by the lathe"});
    submit("storage_box.set", new("A2")).await?;
    let id = &submit("storage_box.set", new("A1")).await?["receipt"]["subject"];
    let give = json!({"site_id": "fablab", "box_id": id, "member_id": "alice"});
    submit("storage_box.give", give).await.map(drop)
}
