//! A mail server that keeps what the nodes send.

use std::{
    fmt,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use dctrl_testnet::mail_sink;
use mail_parser::MessageParser;
use tokio::net::TcpListener;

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
pub struct Mailbox {
    emails: Arc<Mutex<Vec<Email>>>,
    refusal: Arc<Mutex<Option<&'static str>>>,
}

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

    /// Removes all emails that have arrived.
    #[must_use]
    pub fn take_all(&self) -> Vec<Email> {
        std::mem::take(&mut self.lock())
    }

    /// Has the server answer all emails like this from now on, or accept them again.
    pub fn refuse_with(&self, answer: Option<&'static str>) {
        *self.refusal.lock().unwrap_or_else(PoisonError::into_inner) = answer;
    }

    /// How many emails have arrived and have not been taken.
    #[must_use]
    pub fn count(&self) -> usize {
        self.lock().len()
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Email>> {
        self.emails.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) async fn serve(self, listener: TcpListener) {
        mail_sink::serve(listener, move |to, raw| {
            let refusal = *self.refusal.lock().unwrap_or_else(PoisonError::into_inner);
            refusal.unwrap_or_else(|| {
                self.lock().push(parse(to, raw));
                mail_sink::ACCEPTED
            })
        })
        .await;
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
