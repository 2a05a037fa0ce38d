//! Sends the emails about signing in, urgent ones first.
//!
//! An email that the server does not accept now is tried again, with growing waits; one that it
//! rejects for good is dropped. Both raise an alert until an email goes out again. Nothing is
//! written to disk, because these emails contain codes and links that sign people in.

use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::Instant;

use dctrl_client::worker::{Context, Error, Health, Next, Running, StartError, Waker, Worker};
use dctrl_host::clock::now_s;
use dctrl_proto::{email_template::Lane, v1::MailState};
use dctrl_vault::{Secret, sign_in::AccountEmail};

use super::allowance::LIMIT_POLL;
use super::queue::{QUEUE_MAX, Queue};
use super::server::{Mail, Ready, Server};
use super::{Unsent, account, failure};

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
    /// If a thread cannot be spawned.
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
            server: server.clone(),
            refusals: 0,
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
    server: Server,
    /// How often in a row the server has refused the whole account.
    refusals: u32,
}

impl Worker for Sender {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        for (ready, is_urgent) in self.incoming.try_iter() {
            if !self.queue.add(ready, is_urgent, Instant::now()) {
                alert(context.health(), "too many wait");
            }
        }
        let allowance = &self.server.allowance;
        if allowance.used(now_s()) >= allowance.share(Lane::Usual) {
            self.queue.hold(Instant::now() + LIMIT_POLL);
        }
        if let Some(waiting) = self.queue.take(Instant::now()) {
            match self.server.hand_in(&waiting.mail) {
                Ok(()) => {
                    context.health().clear(ALERT);
                    self.refusals = 0;
                }
                Err(error) => {
                    let unsent = Unsent::from(&error);
                    alert(context.health(), &unsent.why);
                    if unsent.stops_all() {
                        self.refusals += 1;
                        self.queue
                            .hold(Instant::now() + failure::pause(self.refusals));
                    }
                    if unsent.state() == MailState::Waiting {
                        self.queue.again(waiting, Instant::now());
                    }
                }
            }
        }
        Ok(Next::After(self.queue.wait(Instant::now())))
    }
}
