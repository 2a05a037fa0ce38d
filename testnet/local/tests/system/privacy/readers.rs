//! Reads everything at the data custodian as each kind of reader, and compares the markers that they
//! find with what `data_kinds.proto` declares.

use std::io::{BufRead, BufReader, Read, Write};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use dctrl_proto::data_kind;
use dctrl_proto::text::Privacy;
use dctrl_proto::v1::{DataKind, DataOwner, DataReader, DataReader as As};
use dctrl_testnet::socket::Listeners;
use dctrl_testnet::{mail_sink, until, web};

use super::{CUSTODIAN, Club, Marker, search};
use crate::stage::{STEP_LIMIT, Stage};

/// Dora's fellow members, the club's staff and its treasurer, and the operator of the club beta, who is
/// an auditor of the federation too.
const PEOPLE: [&str; 6] = ["dora", "rita", "alice", "sam", "tess", "max"];

type Sent = Arc<Mutex<String>>;

/// What the custodian sends to the outside.
pub(super) struct Outbox {
    emails: Sent,
    webhooks: Sent,
    webhook_url: String,
    metrics_url: String,
}

fn take_webhook(stream: &std::net::TcpStream, sent: &Sent) -> Option<()> {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head = Vec::from_iter(lines.take_while(|line| !line.is_empty()));
    let length = head
        .iter()
        .find_map(|it| it.strip_prefix("content-length: "))?;
    reader
        .take(length.parse().ok()?)
        .read_to_string(&mut *sent.lock().ok()?)
        .ok()?;
    (&*stream)
        .write_all(b"HTTP/1.1 204 OK\r\nconnection: close\r\n\r\n")
        .ok()
}

impl Outbox {
    pub(super) fn start(stage: &Stage) -> Result<Self> {
        let (emails, webhooks) = (Sent::default(), Sent::default());
        let smtp = std::net::TcpListener::bind("127.0.0.1:0")?;
        let http = std::net::TcpListener::bind("127.0.0.1:0")?;
        let (port, address) = (smtp.local_addr()?.port(), http.local_addr()?);
        let (kept, posted) = (Arc::clone(&emails), Arc::clone(&webhooks));
        let keep = move |_: &str, raw: &str| {
            kept.lock()
                .expect("no holder panics")
                .push_str(&raw.replace("=\r\n", ""));
            mail_sink::ACCEPTED
        };
        smtp.set_nonblocking(true)?;
        tokio::spawn(mail_sink::serve(
            tokio::net::TcpListener::from_std(smtp)?,
            keep,
        ));
        std::thread::spawn(move || {
            for stream in http.incoming().flatten() {
                take_webhook(&stream, &posted);
            }
        });
        let metrics = std::net::TcpListener::bind("127.0.0.1:0")?.local_addr()?;
        let file = stage.node_dir(CUSTODIAN.into()).join("node.toml");
        let web = format!("[web]\nurl = '{}'", stage.pages_url(CUSTODIAN));
        std::fs::write(
            &file,
            std::fs::read_to_string(&file)?.replace("[web]", &web),
        )?;
        stage.add_settings(
            CUSTODIAN,
            &format!(
                "[mail]\nhost = '127.0.0.1'\nport = {port}\nsecurity = 'none'\nfrom = 'club@example.org'\n\
                 [webhooks]\nprivate = ['{address}']\n[telemetry]\nlisten = '{metrics}'"
            ),
        )?;
        Ok(Self {
            emails,
            webhooks,
            webhook_url: format!("http://{address}/"),
            metrics_url: format!("http://{metrics}/metrics"),
        })
    }

    pub(super) fn metrics(&self) -> Result<Vec<u8>> {
        let answer = web::ask("GET", &self.metrics_url, &[], "")?;
        ensure!(answer.status == 200, "{answer:?}");
        Ok(answer.body.to_string().into_bytes())
    }
}

/// Adds the readers, a second club with the same custodian, and a webhook of the first.
pub(super) async fn bring_in(club: &Club) -> Result<()> {
    for name in ["rita", "sam", "tess", "max"] {
        club.key(name)?;
    }
    for name in ["rita", "sam", "tess"] {
        club.run(&format!(
            "members set {name} --public-key keys/{name}.key --home alpha"
        ))
        .await?;
        club.run(&format!("members enrol alpha {name} --plan free"))
            .await?;
    }
    let url = &club.outbox.webhook_url;
    for line in [
        "sites grant alpha sam --role member --role staff",
        "sites grant alpha tess --role member --role treasurer",
        "club set alpha --quiet 0-0",
        "decisions propose-member max --role auditor --public-key keys/max.key",
        "sites set beta --name Beta",
        "club set beta --custodians bravo --currency EUR",
        "club plan beta free --price 0",
        "sites grant beta max --role operator",
        // It has the id of the first club's hidden field.
        r#"submit club.fields {"site_id":"beta","fields":[{"id":"conduct","label":"Conduct"},{"id":"shirt","label":"Shirt"}]}"#,
        &format!("webhooks set alpha all --url {url} --sender bravo"),
    ] {
        club.run(line).await?;
    }
    Ok(())
}

/// What has happened so far. Each includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
enum Moment {
    InTheClub,
    /// The club's door belongs to the club beta.
    DoorSold,
    Moved,
    Erased,
    /// Max has the first club, and its former staff are members.
    HandedOver,
}

impl Moment {
    /// As what somebody reads data of this kind.
    fn roles(self, person: &str, kind: &DataKind) -> &'static [DataReader] {
        let has_moved = self >= Self::Moved;
        if (self >= Self::Erased && !kind.outlasts_erasure)
            || (has_moved && kind.owner() == DataOwner::Membership)
        {
            return &[];
        }
        let is_at_beta = has_moved && kind.owner() == DataOwner::Member;
        match person {
            "dora" if self == Self::HandedOver => &[As::Member],
            // Her copy has her former groups, until the erasure has gone through the club's history.
            "dora" if has_moved => &[As::Member, As::Group],
            "dora" => &[As::Member, As::Group, As::Members],
            "max" if is_at_beta || self == Self::HandedOver => &[As::Board, As::Staff, As::Members],
            _ if is_at_beta => &[],
            "max" => &[],
            "rita" => &[As::Recipients, As::Members],
            "sam" if self < Self::HandedOver => &[As::Staff, As::Members],
            "tess" if self < Self::HandedOver => &[As::Board, As::Staff, As::Members],
            _ => &[As::Members],
        }
    }
}

pub(super) struct Reading<'a> {
    pub(super) club: &'a Club,
    pub(super) markers: &'a [Marker],
    pub(super) custodian: &'a Listeners,
    /// All that another operator has collected.
    pub(super) ciphertexts: &'a [String],
    pub(super) list: &'a str,
}

impl Reading<'_> {
    /// What is wrong with what somebody has found. With `is_all`, nothing may be missing either.
    fn faults(
        &self,
        found: &[u8],
        is_all: impl Fn(&Marker) -> bool,
        roles: impl Fn(&DataKind) -> &'static [DataReader],
    ) -> Result<Vec<String>> {
        let (mut faults, found) = (Vec::new(), String::from_utf8_lossy(found));
        for it in self
            .markers
            .iter()
            .filter(|it| it.privacy != Privacy::Public)
        {
            let field = format!("{}.{}", it.field.0, it.field.1);
            let kind = data_kind::of(it.action, &field).context(field.clone())?;
            let may_read = kind.readers().any(|reader| roles(&kind).contains(&reader));
            match search::contains(found.as_bytes(), &it.text) {
                true if !may_read => faults.push(format!("finds {field} of {}", it.action)),
                false if may_read && is_all(it) => {
                    faults.push(format!("lacks {field} of {}", it.action))
                }
                _ => {}
            }
        }
        Ok(faults)
    }

    fn check(&self, moment: Moment) -> Result<()> {
        let mut questions = search::questions(self.list)?;
        questions.extend(search::to_decrypt(self.ciphertexts));
        // A club has no page for its entries about somebody who has moved on, or at a door that it has sold.
        let is_shown = |it: &Marker| {
            let has_no_page = ["entries", "before_import", "fob_id", "used"].contains(&it.field.1);
            moment == Moment::InTheClub || !has_no_page
        };
        let mut all = Vec::new();
        for person in PEOPLE {
            let found = [
                search::ask(self.club, self.custodian, &[person], &questions)?,
                search::pages(self.club, CUSTODIAN, person)?,
                search::feeds(self.club, CUSTODIAN, person)?,
            ];
            let is_being_erased = |it: &Marker| {
                (person, moment, it.privacy) == ("dora", Moment::Erased, Privacy::Group)
            };
            let is_all = |it: &Marker| is_shown(it) && !is_being_erased(it);
            let faults = self.faults(&found.concat(), is_all, |kind| moment.roles(person, kind))?;
            all.extend(faults.iter().map(|it| format!("{person} {it}")));
        }
        ensure!(all.is_empty(), "{moment:?}: {all:#?}");
        Ok(())
    }

    /// Only Dora has an email address. A webhook gets what is for all staff or all members.
    async fn check_outbox(&self) -> Result<()> {
        let outbox = &self.club.outbox;
        let news = self
            .markers
            .iter()
            .find(|it| it.field == ("MailNews", "text"));
        let fault = self
            .markers
            .iter()
            .find(|it| it.field == ("ToolLock", "reason"));
        let channels: [(_, _, &'static [DataReader]); 2] = [
            (&outbox.emails, news, &[As::Member, As::Group, As::Members]),
            (&outbox.webhooks, fault, &[As::Staff, As::Members]),
        ];
        for (sent, last, roles) in channels {
            let last = &last.context("no marker")?.text;
            let sent = until(STEP_LIMIT, "a text to be sent", async || {
                Ok(Some(sent.lock().expect("no holder panics").clone())
                    .filter(|it| it.contains(last)))
            });
            let faults = self.faults(sent.await?.as_bytes(), |_| false, |_| roles)?;
            ensure!(faults.is_empty(), "sent as {roles:?}: {faults:#?}");
        }
        Ok(())
    }

    /// The secret of each calendar's address is its reader's name.
    async fn subscribe_to_feeds(&self) -> Result<()> {
        let place = r#"{"is_on":true,"latitude":"52.52","longitude":"13.405"}"#;
        self.club
            .run(&format!(
                r#"submit space.set {{"site_id":"alpha","settings":{place}}}"#
            ))
            .await?;
        self.club
            .run(r#"submit calendar.allow {"site_id":"alpha","is_on":true}"#)
            .await?;
        for name in PEOPLE.iter().filter(|it| **it != "max") {
            let digest = hex::encode(dctrl_proto::sso::secret_digest(name));
            let feed = format!(r#"{{"site_id":"alpha","token_digest":"{digest}"}}"#);
            self.club
                .run(&format!("--key keys/{name}.key submit calendar.set {feed}"))
                .await?;
        }
        let title = self
            .markers
            .iter()
            .rfind(|it| it.action == "promise.make" && it.field.1 == "title");
        let title = &title.context("no marker")?.text;
        let has_task = |node| {
            anyhow::Ok(search::contains(
                &search::feeds(self.club, node, "dora")?,
                title,
            ))
        };
        ensure!(
            has_task(CUSTODIAN)? && !has_task(super::OUTSIDER)?,
            "Dora's calendar"
        );
        Ok(())
    }

    /// Ends with Dora erased.
    pub(super) async fn through_all_changes(&self) -> Result<()> {
        self.check_outbox().await?;
        self.subscribe_to_feeds().await?;
        self.check(Moment::InTheClub)?;
        let changes: [(_, &[&str]); 4] = [
            (Moment::DoorSold, &["machines set front --site beta"]),
            (
                Moment::Moved,
                &[
                    "members end dora --ban",
                    "--key keys/dora.key members apply beta free",
                    "members enrol beta dora --plan free",
                ],
            ),
            (
                Moment::Erased,
                &[
                    "members end dora --ban",
                    "--key keys/dora.key members erase dora",
                ],
            ),
            (
                Moment::HandedOver,
                &["decisions propose-site alpha --operator max"],
            ),
        ];
        for (moment, lines) in changes {
            for line in lines {
                self.club.run(line).await?;
            }
            tokio::time::sleep(Duration::from_secs(1)).await;
            self.check(moment)?;
        }
        Ok(())
    }
}
