//! A mail server that keeps what the nodes send.

use std::{
    fmt, io,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use mail_parser::MessageParser;
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::{TcpListener, TcpStream},
};

use crate::wait_until;

/// An email that a node has sent.
#[derive(Clone, Debug)]
pub struct Email {
    /// The recipient's address.
    pub to: String,
    /// The subject, decoded.
    pub subject: String,
    /// The plain text part, decoded.
    pub text: String,
    /// The whole message as it was sent.
    pub raw: String,
}

impl Email {
    /// The first link in the text that contains `part`.
    #[track_caller]
    #[must_use]
    pub fn link(&self, part: &str) -> &str {
        let mut words = self.text.split_whitespace();
        let link = words.find(|word| word.starts_with("http") && word.contains(part));
        link.unwrap_or_else(|| panic!("no link with {part:?} in:\n{self}"))
    }
}

impl fmt::Display for Email {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            to, subject, text, ..
        } = self;
        write!(f, "To: {to}\nSubject: {subject}\n\n{text}")
    }
}

/// The emails that have arrived and have not been taken yet.
#[derive(Clone, Debug, Default)]
pub struct Mailbox(Arc<Mutex<Vec<Email>>>);

impl Mailbox {
    /// Waits for an email to this address whose subject contains `subject`, and removes it.
    #[track_caller]
    pub fn take(&self, to: &str, subject: &str) -> Email {
        wait_until(&format!("an email {subject:?} to {to}"), || {
            let mut emails = self.lock();
            let is_wanted = |email: &Email| email.to == to && email.subject.contains(subject);
            match emails.iter().position(is_wanted) {
                Some(index) => Ok(emails.remove(index)),
                None => Err(emails.iter().map(Email::to_string).collect()),
            }
        })
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Email>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) async fn serve(self, listener: TcpListener) {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(self.clone().receive(stream));
        }
    }

    /// Speaks as much SMTP as a sender needs, and accepts everything.
    async fn receive(self, stream: TcpStream) -> io::Result<()> {
        let (reader, mut writer) = stream.into_split();
        let (mut lines, mut to) = (BufReader::new(reader).lines(), String::new());
        writer.write_all(b"220 localhost\r\n").await?;
        while let Some(command) = lines.next_line().await? {
            if let Some(address) = command.strip_prefix("RCPT TO:") {
                address.trim_matches(['<', '>']).clone_into(&mut to);
            } else if command == "DATA" {
                writer.write_all(b"354 go ahead\r\n").await?;
                let mut raw = String::new();
                while let Some(line) = lines.next_line().await?.filter(|line| line != ".") {
                    raw += line.strip_prefix('.').unwrap_or(&line);
                    raw += "\r\n";
                }
                self.lock().push(parse(&to, &raw));
            } else if command == "QUIT" {
                return writer.write_all(b"221 bye\r\n").await;
            }
            writer.write_all(b"250 ok\r\n").await?;
        }
        Ok(())
    }
}

fn parse(to: &str, raw: &str) -> Email {
    let message = MessageParser::default().parse(raw).unwrap_or_default();
    let text = message.body_text(0).unwrap_or_default();
    Email {
        to: to.to_owned(),
        subject: message.subject().unwrap_or_default().to_owned(),
        text: text.replace("\r\n", "\n"),
        raw: raw.to_owned(),
    }
}
