//! The mailer in a process of its own, killed at the worst moment.

use std::{fs, process::Command};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{Options, Process, within};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::{TcpListener, TcpStream},
};

use crate::stage::{STEP_LIMIT, Stage};

/// Receives an email, and returns its Message-ID and the connection that waits for the answer.
async fn receive(listener: &TcpListener) -> Result<(String, TcpStream)> {
    within(STEP_LIMIT, "an email", async {
        let mut stream = listener.accept().await?.0;
        let (read, mut write) = stream.split();
        let mut lines = BufReader::new(read).lines();
        for answer in ["220 here", "250 hello", "250 from", "250 to", "354 data"] {
            write.write_all(format!("{answer}\r\n").as_bytes()).await?;
            lines.next_line().await?;
        }
        let mut id = None;
        while let Some(line) = lines.next_line().await?.filter(|it| it != ".") {
            id = id.or(line.strip_prefix("Message-ID: ").map(str::to_owned));
        }
        Ok((id.context("no Message-ID")?, stream))
    })
    .await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn an_email_keeps_its_message_id_when_its_mailer_or_its_node_is_killed() -> Result<()> {
    let mut stage = Stage::init(Options {
        nodes: 1,
        has_bitcoin: false,
        ..Options::default()
    })
    .await?;
    let server = TcpListener::bind("127.0.0.1:0").await?;
    let (port, url) = (server.local_addr()?.port(), stage.pages_url(0));
    let url = url.trim_end_matches('/');
    let settings = stage.node_dir(0).join("node.toml");
    let mail = format!(
        "[mail]\nhost = '127.0.0.1'\nport = {port}\nsecurity = 'none'\nfrom = 'lab@example.org'\nseparate = true"
    );
    let text =
        fs::read_to_string(&settings)?.replace("[web]", &format!("{mail}\n[web]\nurl = '{url}'"));
    fs::write(&settings, text)?;
    stage.start().await?;
    let file = stage.dir().join("news.txt");
    fs::write(&file, "Assembly\nCome!")?;
    for line in [
        "sites set lab --name Lab",
        "club set lab --currency EUR --custodians alpha --quiet 0-0",
        "club plan lab full --price 0",
        "members enrol lab ida --plan full --email ida@example.org",
        &format!("email news lab {}", file.display()),
    ] {
        stage.cli().line(line).await?;
    }
    let mut command = Command::new(stage.programs().node());
    command.args(["effect", "mail", "--config"]).arg(settings);
    let log = stage.dir().join("mailer.log");
    let mut mailer = Process::start("mailer", &command, &log)?;

    // The news is in the ledger's outbox.
    let (news, _unanswered) = receive(&server).await?;
    mailer.kill();
    let _mailer = Process::start("mailer", &command, &log)?;
    let (repeated, mut stream) = receive(&server).await?;
    ensure!(repeated == news);
    stream.write_all(b"250 taken\r\n221 bye\r\n").await?;

    // The sign-in link is in the vault's.
    ureq::post(format!("{url}/sign-in/email"))
        .config()
        .proxy(None)
        .build()
        .send_form([("address", "ida@example.org")])?;
    let (link, _unanswered) = receive(&server).await?;
    stage.kill_node(0);
    stage.start_node(0)?;
    let (repeated, mut stream) = receive(&server).await?;
    ensure!(repeated == link && link != news);
    stream.write_all(b"250 taken\r\n221 bye\r\n").await?;
    stage.end().await
}
