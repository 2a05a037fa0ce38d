//! The demo's club: a federation of one node that has lived through a year.
//!
//! The history is real. The node starts with its clock a year back, and is restarted a month later
//! each time, so invoices, payments and sales are made by the same commands as in a real club.

mod members;
mod shop;
mod workshop;

use std::{fs, io::Write, path::Path, process::Command, time::Duration};

use anyhow::Result;
use dctrl_proto::calendar::{Day, Zone};
use mail_parser::MessageParser;
use serde_json::{Value, json};
use tokio::{net::TcpListener, task::JoinSet};

use crate::{
    clock::{Clock, programs_at},
    federation::{Federation, Options},
    mail_sink,
    operator::{Wire, run},
    process::Process,
    programs::Programs,
    story::Story,
    trace::now_ms,
    wait::until,
};

const SITE: &str = "fablab";
const MONTHS: i64 = 12;
const DAY_MS: u64 = 86_400_000;
const LIMIT: Duration = Duration::from_secs(60);

/// Whom the links sign in: what they are in the club, and their member id.
const PEOPLE: [(&str, &str); 3] = [
    ("treasurer", "anna"),
    ("member", "alice"),
    ("operator", "operator"),
];

/// The running club. Dropping it ends its processes.
pub(crate) struct Club {
    door: Option<Process>,
    pub(crate) federation: Federation,
    real: Programs,
    reader: Wire,
    _mail_server: JoinSet<()>,
}

impl Club {
    /// Founds the club in `dir`, and lets its year pass. Without libfaketime it is founded today.
    pub(crate) async fn open(real: Programs, dir: &Path, story: &Story) -> Result<Self> {
        let today = Zone::default().day(now_ms());
        let has_past = Clock::ahead(0).is_some();
        if !has_past {
            story.say("libfaketime is not installed, so the club has no past");
        }
        // Each month's statement comes on its 8th, in time for the invoices of the 1st.
        let days = (-MONTHS..=0).map(|months| today.first(months).plus(7));
        let days: Vec<Day> = days
            .filter(|day| has_past && *day < today.plus(-1))
            .collect();
        let mut club = Self::create(real, dir, days.first().copied().unwrap_or(today)).await?;
        let months = days.iter().map(|day| Some(Zone::default().at_ms(*day, 16)));
        let yesterday = has_past.then(|| Some(now_ms() - DAY_MS));
        for (number, time_ms) in months.chain(yesterday).chain([None]).enumerate() {
            club.travel(time_ms).await?;
            let day = time_ms.map_or(today, |time_ms| Zone::default().day(time_ms));
            if number == 0 {
                club.found(day).await?;
            }
            // Today too, so that this month has income and the last statement is recent.
            if days.contains(&day) || time_ms.is_none() {
                let day = club.day_at(time_ms.unwrap_or_else(now_ms)).await?;
                story.say(format!("{day}: invoices, a bank statement and sales"));
                members::month(&club.federation, day, today).await?;
                shop::month(&club.federation, number).await?;
            }
            if day >= today.plus(-1) {
                club.let_people_in(number).await?;
            }
            if time_ms.is_some() {
                club.wait_for_emails().await?;
            }
        }
        members::apply(&club.federation).await?;
        members::storage_boxes(&club.federation).await?;
        workshop::open(&club.federation).await?;
        shop::today(&club.federation).await?;
        Ok(club)
    }

    /// An email that is still waiting when the clock leaps by a month has failed.
    async fn wait_for_emails(&self) -> Result<()> {
        until(LIMIT, "an empty outbox", async || {
            let club = self.federation.cli().line("club show fablab").await?;
            Ok((club["mails_waiting"] == 0).then_some(()))
        })
        .await
    }

    /// The day in the club's time zone.
    async fn day_at(&self, time_ms: u64) -> Result<Day> {
        let club = self.federation.cli().line("club show fablab").await?["club"].take();
        Ok(serde_json::from_value::<dctrl_proto::v1::Club>(club)?
            .clocks()
            .day(time_ms))
    }

    async fn create(real: Programs, dir: &Path, founded_on: Day) -> Result<Self> {
        let options = Options {
            nodes: 1,
            ..Options::default()
        };
        let mut federation = Federation::init(options, real.clone(), dir).await?;
        let file = dir.join("genesis.json");
        let mut genesis: Value = serde_json::from_slice(&fs::read(&file)?)?;
        genesis["name"] = "Fablab".into();
        genesis["created_at_ms"] = Zone::default().at_ms(founded_on.plus(-1), 0).into();
        // Otherwise the invoices of each month would wait an hour for a fresh price.
        genesis["policy"]["price_age_ms_max"] = (40 * DAY_MS).into();
        (genesis["products"], genesis["slots"]) = (json!([]), json!([]));
        (genesis["machines"][0]["id"], genesis["machines"][0]["site"]) =
            (shop::MACHINE.into(), SITE.into());
        fs::write(file, genesis.to_string())?;
        shop::wire(&federation)?;

        let (listener, emails) = (
            TcpListener::bind("127.0.0.1:0").await?,
            dir.join("emails.txt"),
        );
        let settings = format!(
            "[mail]\nhost = '127.0.0.1'\nport = {}\nsecurity = 'none'\nfrom = 'Fablab <club@example.org>'\n[web]\nurl = '{}'",
            listener.local_addr()?.port(),
            federation.pages_url(0)
        );
        let file = federation.node_dir(0).join("node.toml");
        fs::write(
            &file,
            fs::read_to_string(&file)?.replace("[web]", &settings),
        )?;
        // The key lets the operator open "This server". The club's past is played with leaps of the clock.
        federation.add_settings(
            0,
            "[operator]\nkey = '../keys/operator.key'\nclock_leaps = 'accept'",
        )?;
        let mut mail_server = JoinSet::new();
        mail_server.spawn(mail_sink::serve(listener, move |to, raw| {
            append(&emails, to, raw);
            mail_sink::ACCEPTED
        }));

        let door = federation.machine_dir("front-door");
        fs::create_dir(&door)?;
        fs::write(door.join("agent.toml"), DOOR)?;
        federation.start_chain().await?;
        Ok(Self {
            door: None,
            reader: Wire::lay(&door.join("reader"))?,
            federation,
            real,
            _mail_server: mail_server,
        })
    }

    /// Restarts the node and the machine at another time, or now.
    async fn travel(&mut self, time_ms: Option<u64>) -> Result<()> {
        let federation = &mut self.federation;
        self.door = None;
        federation.kill_agent();
        federation.kill_node(0);
        federation.run_from_now_on(match time_ms {
            Some(time_ms) => programs_at(&self.real, time_ms, federation.dir())?,
            None => self.real.clone(),
        });
        let height = federation.chain()?.mine(1).await?;
        federation.start_node(0)?;
        until(LIMIT, "the club's node", async || {
            let status = federation.cli().line("status").await?;
            Ok(
                (status["chain_tip"]["height"] == height && status["rates"][0].is_object())
                    .then_some(()),
            )
        })
        .await?;
        federation.start_agent(&[])
    }

    async fn found(&self, day: Day) -> Result<()> {
        let federation = &self.federation;
        run(federation, &[
            "decisions propose-site fablab --operator operator",
            "sites set fablab --name Fablab",
            // Nobody is locked out. The simulated chain has no regular blocks, so the node would
            // warn before each lockout that it may have missed a payment.
            "club set fablab --lock-days 0 --zone Europe/Berlin --currency EUR --custodians alpha --quiet 0-0 --bank-account DE89370400440532013000",
            "club invoicing fablab --name Fablab",
            "club plan fablab full --name Full --price 23.50 --pro-rata false",
            "club plan fablab student --name Student --price 12 --pro-rata false",
            "key new fob.key",
            "key new front-door.key",
            "machines set front-door --site fablab --public-key front-door.key",
        ]).await?;
        federation
            .cli()
            .json(&[
                "doors",
                "set",
                "front-door",
                "--name",
                "Front door",
                "--by-phone",
                "true",
            ])
            .await?;
        federation
            .vault(
                "put fob-keys/fablab",
                &fs::read_to_string(federation.dir().join("fob.key"))?.replace('\n', ""),
            )
            .await?;
        until(LIMIT, "the club's keys", async || {
            Ok(
                federation.cli().line("club show fablab").await?["keepers"][0]
                    .is_object()
                    .then_some(()),
            )
        })
        .await?;
        members::found(federation, day).await?;
        shop::found(federation).await
    }

    /// Starts the door, and has some members hold their fobs to its reader.
    async fn let_people_in(&mut self, first: usize) -> Result<()> {
        let (federation, dir) = (&self.federation, self.federation.machine_dir("front-door"));
        let mut command = Command::new(federation.programs().agent());
        command.arg("--config").arg(dir.join("agent.toml"));
        self.door = Some(Process::start(
            "door agent",
            &command,
            &federation.dir().join("door.log"),
        )?);
        for visitor in first..first + 3 {
            let newest = async || {
                anyhow::Ok(
                    federation
                        .cli()
                        .line("doors log front-door --limit 1")
                        .await?["passages"]
                        .take(),
                )
            };
            let before = newest().await?;
            self.reader.say(&members::fob(visitor))?;
            until(LIMIT, "the door to open", async || {
                Ok((newest().await? != before).then_some(()))
            })
            .await?;
        }
        Ok(())
    }

    /// What to open and try.
    pub(crate) async fn describe(&self) -> Result<String> {
        let mut text = String::from(
            "Each link works once. For a second person, use a private window or another browser.\n",
        );
        for (role, member_id) in PEOPLE {
            text += &format!(
                "\nAs its {role}:\n{}\n",
                self.federation.sign_in_link(0, member_id).await?
            );
        }
        let dir = self.federation.dir();
        Ok(format!(
            "{text}\nIts drinks machine: {}\nHold a fob to its door: echo {} > {}\nWhat it sends by email: {}",
            self.federation.screen_url(),
            members::fob(0),
            dir.join("machine-front-door/reader").display(),
            dir.join("emails.txt").display()
        ))
    }
}

const DOOR: &str = "genesis = '../genesis.json'\nkey = '../front-door.key'\nmachine = 'front-door'\n\
    journal = 'journal'\nfob_key = '../fob.key'\n[actuator]\nkind = 'fake'\ntrace = 'actuator.trace'\n\
    [door]\nlock_line = 5\nopen_ms = 1000\n[[reader]]\nkind = 'serial'\ndevice = 'reader'\nformat = 'decimal'\n";

fn append(file: &Path, to: &str, raw: &str) {
    let Some(message) = MessageParser::default().parse(raw) else {
        return;
    };
    let (subject, text) = (
        message.subject().unwrap_or_default(),
        message.body_text(0).unwrap_or_default(),
    );
    let file = fs::File::options().create(true).append(true).open(file);
    // The file is only for looking at, so the demo goes on without it.
    let _ = file.and_then(|mut file| writeln!(file, "To: {to}\nSubject: {subject}\n\n{text}\n"));
}
