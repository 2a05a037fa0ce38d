//! A mail server on this computer that wants a password, is not ready the first time, and keeps
//! what it gets.

use std::time::Duration;

use anyhow::{Context, Result};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::{TcpListener, TcpStream},
};

use crate::wait::within;

pub(super) const USER: &str = "node";
pub(super) const PASSWORD: &str = "postage";
/// Both, as SMTP says them.
const SIGN_IN: &str = "AUTH PLAIN AG5vZGUAcG9zdGFnZQ==";

/// It answers while somebody waits for a mail.
pub(super) struct Mailbox {
    listener: TcpListener,
    is_ready: bool,
}

impl Mailbox {
    pub(super) async fn open() -> Result<Self> {
        Ok(Self {
            listener: TcpListener::bind("127.0.0.1:0").await?,
            is_ready: false,
        })
    }

    pub(super) fn port(&self) -> Result<u16> {
        Ok(self.listener.local_addr()?.port())
    }

    /// The next mail with these words, with its lines joined as quoted-printable has broken them.
    pub(super) async fn next(&mut self, words: &str) -> Result<String> {
        let coming = async {
            loop {
                let (mut stream, _) = self.listener.accept().await?;
                if !std::mem::replace(&mut self.is_ready, true) {
                    stream.write_all(b"421 later\r\n").await?;
                    continue;
                }
                // A sender that has waited too long comes again.
                let mail = receive(stream).await.unwrap_or_default();
                if mail.contains(words) {
                    return Ok(mail.replace("=\n", "").replace("=3D", "="));
                }
            }
        };
        within(
            Duration::from_secs(60),
            format!("the mail {words:?}"),
            coming,
        )
        .await
    }

    /// The next code.
    pub(super) async fn code(&mut self) -> Result<String> {
        let mail = self.next("Your code").await?;
        let code = mail.lines().find(|line| line.parse::<u32>().is_ok());
        code.map(str::to_owned).context("a mail without a code")
    }
}

async fn receive(mut stream: TcpStream) -> Result<String> {
    let (read, mut write) = stream.split();
    let mut lines = BufReader::new(read).lines();
    let (mut mail, mut is_known) = (String::new(), false);
    write.write_all(b"220 here\r\n").await?;
    while let Some(line) = lines.next_line().await? {
        is_known |= line == SIGN_IN;
        let answer = match line.get(..4).unwrap_or_default() {
            "EHLO" => "250-here\r\n250 AUTH PLAIN\r\n",
            "QUIT" => break,
            _ if !is_known => "530 sign in\r\n",
            "AUTH" => "235 welcome\r\n",
            "DATA" => {
                write.write_all(b"354 go on\r\n").await?;
                while let Some(line) = lines.next_line().await?.filter(|line| line != ".") {
                    mail += &(line + "\n");
                }
                "250 taken\r\n"
            }
            _ => "250 good\r\n",
        };
        write.write_all(answer.as_bytes()).await?;
    }
    Ok(mail)
}
