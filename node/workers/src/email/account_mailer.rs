//! Sends the emails about signing in, urgent ones first.
//!
//! An email that the server does not accept now is tried again, with growing waits; one that it
//! rejects is dropped. Both raise an alert until an email goes out again. Nothing is written to
//! disk, because these emails contain codes and are only useful for minutes.

use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::Instant;

use dctrl_client::worker::{Context, Error, Health, Next, Running, StartError, Waker, Worker};
use dctrl_vault::{Secret, sign_in::AccountEmail};
use lettre::Transport;

use super::account;
use super::queue::{QUEUE_MAX, Queue};
use super::server::{Mail, Ready, Server};

const ALERT: &str = "account email";

/// Takes emails without waiting. Its worker stops when this is dropped.
pub struct AccountMailer {
    server: Server,
    federation: String,
    url: String,
    /// Each with whether it is urgent.
    emails: SyncSender<(Ready, bool)>,
    waker: Waker,
    running: Running,
}

impl AccountMailer {
    /// `federation` is the name in subjects, and `url` the address of this node's pages.
    ///
    /// # Errors
    /// The system gives no thread.
    pub fn start(
        server: Server,
        federation: String,
        url: String,
        health: Health,
    ) -> Result<Self, StartError> {
        let (emails, incoming) = mpsc::sync_channel(QUEUE_MAX);
        let mut running = Running::new("account-email", health);
        let waker = running.start(Sender {
            incoming,
            queue: Queue::new(),
        })?;
        Ok(Self {
            server,
            federation,
            url,
            emails,
            waker,
            running,
        })
    }

    /// Writes the email and queues it. `password` is the mail server's.
    pub fn send(&self, email: &AccountEmail, password: Option<&Secret>) {
        let written = account::write(email, &self.federation, &self.url);
        let Some(ready) = self.server.prepare(&Mail {
            to: &email.to,
            subject: &written.subject,
            text: written.text.expose(),
            password: password.map(Secret::expose),
        }) else {
            return alert(&self.running.health(), "its address is none");
        };
        match self.emails.try_send((ready, written.is_urgent)) {
            Ok(()) => self.waker.wake(),
            Err(_) => alert(&self.running.health(), "too many wait"),
        }
    }
}

fn alert(health: &Health, why: &str) {
    health.raise(ALERT, format!("A mail did not go out: {why}"));
}

struct Sender {
    incoming: Receiver<(Ready, bool)>,
    queue: Queue<Ready>,
}

impl Worker for Sender {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        for (ready, is_urgent) in self.incoming.try_iter() {
            if !self.queue.add(ready, is_urgent, Instant::now()) {
                alert(context.health(), "too many wait");
            }
        }
        if let Some(waiting) = self.queue.take(Instant::now()) {
            let (transport, message) = &waiting.mail;
            match transport.send(message) {
                Ok(_) => context.health().clear(ALERT),
                Err(error) => {
                    alert(context.health(), &error.to_string());
                    if !error.is_permanent() {
                        self.queue.again(waiting, Instant::now());
                    }
                }
            }
        }
        Ok(Next::After(self.queue.wait(Instant::now())))
    }
}
