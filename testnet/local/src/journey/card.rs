//! A member pays her dues by card, and has the next ones paid automatically. What goes wrong: her card
//! is declined, the node is killed during a charge, and a payment is disputed.
//!
//! Stripe is a stand-in on this computer, which sends no webhooks.

use std::{
    fs,
    sync::{Mutex, mpsc},
    time::Duration,
};

use anyhow::{Context, Result, ensure};
use dctrl_proto::calendar::{Day, Zone};
use dctrl_stripe_stand_in::{DECLINED_CARD, GOOD_CARD, KEY, OTHER_CARD, Outcome, StandIn};
use serde_json::{Value, json};

use super::{
    Stage,
    admin::sign_in,
    browser::{Browser, LAPTOP, PHONE, Studio},
    fittings::LIMIT,
    mailbox::{self, Mailbox},
};
use crate::{
    clock::programs_at, federation::Federation, programs::Programs, trace::now_ms, wait::until,
};

const DUES: i64 = 2_350;

struct Testbed<'a> {
    federation: &'a mut Federation,
    studio: &'a Studio,
    stripe: StandIn,
    mailbox: Mailbox,
    real: Programs,
    /// The first day of the month in which the club is made. It is further ahead than a cookie lasts.
    month: Day,
}

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let (federation, story) = (stage.federation, stage.story);
    let mut it = Testbed {
        mailbox: super::sign_in::prepare(federation, "127.0.0.1").await?,
        stripe: StandIn::start("eur"),
        real: federation.programs().clone(),
        month: Zone::default().day(now_ms()).first(2),
        studio: stage.studio,
        federation,
    };
    it.found_club().await?;
    story.step("The treasurer switches card payments on");
    it.switch_on().await?;
    story.step("Alice pays her dues. Her first card is declined, and she saves the second");
    it.pay_and_save().await?;
    story.step("A guest buys by card at the machine");
    it.buy_as_guest().await?;
    story.step("Next month, the node is killed during the charge, and stays away for a day");
    it.die_during_charge().await?;
    story.step("A month later her card is declined. She gets a link, and pays with another card");
    it.be_declined().await?;
    story.step("Her bank takes the first payment back, and Stripe pays out the rest");
    let outcome = it.dispute().await?;
    story.step("Alice has a term on the board, and the club reviews what she has made");
    it.review().await?;
    story.step("The server stops working for the club while its vault is sealed");
    it.end_custody().await?;
    Ok(outcome)
}

/// Pays on Stripe's own page.
async fn enter_card(browser: &Browser<'_>, number: &str) -> Result<()> {
    let fields = [("Email", "alice@example.org"), ("Card number", number)];
    browser.enter(&fields).await?;
    browser.press("Pay").await
}

impl<'a> Testbed<'a> {
    /// Starts the node again at noon of this day, which Stripe has too.
    async fn travel(&mut self, day: Day) -> Result<()> {
        let time_ms = Zone::default().at_ms(day, 12);
        self.federation.kill_node(0);
        let programs = programs_at(&self.real, time_ms, self.federation.dir())?;
        self.federation.run_from_now_on(programs);
        self.stripe.set_time(time_ms / 1000);
        self.federation.start_node(0)?;
        // Only the command line shares the node's clock, which a token has to agree with.
        let cli = self.federation.cli();
        until(LIMIT, "the node", async || {
            cli.line("status").await.map(|_| Some(()))
        })
        .await
    }

    /// An invoice is issued on the day before this one, and is then due.
    async fn fall_due(&mut self, day: Day) -> Result<()> {
        self.travel(day.plus(-1)).await?;
        self.mailbox.next("Your saved card is charged on").await?;
        self.travel(day).await
    }

    async fn found_club(&mut self) -> Result<()> {
        let file = self.federation.node_dir(0).join("node.toml");
        let cards = format!(
            "\n[cards]\nurl = '{}'\nallow_test_keys = true\n",
            self.stripe.url()
        );
        fs::write(&file, fs::read_to_string(&file)? + &cards)?;
        self.travel(self.month.plus(9)).await?;
        self.federation
            .vault("put mail/password", mailbox::PASSWORD)
            .await?;
        let cli = self.federation.cli();
        for line in [
            "decisions propose-site alpha --operator operator",
            "sites set alpha --name Fablab",
            "sites grant alpha alice --role member",
            "club set alpha --zone UTC --currency EUR --custodians alpha --quiet 0-0 --notice-days 1",
            "club plan alpha full --name Full --price 23.50 --pro-rata false",
            "balances set alpha --currency EUR",
        ] {
            cli.line(line).await?;
        }
        let enrol = "members enrol alpha alice --plan full --name Alice --email alice@example.org";
        until(LIMIT, "the data custodian", async || {
            cli.line(enrol).await.map(|_| Some(()))
        })
        .await
    }

    async fn sign_in(&self, id: &str, path: &str) -> Result<Browser<'a>> {
        let kind = if id == "operator" { LAPTOP } else { PHONE };
        let browser = sign_in(self.federation, self.studio, kind, id).await?;
        browser
            .open(&format!("{}{path}", self.federation.pages_url(0)))
            .await?;
        Ok(browser)
    }

    async fn switch_on(&self) -> Result<()> {
        let treasurer = self.sign_in("operator", "desk/dues").await?;
        treasurer.press("Card payments").await?;
        treasurer.shows("Card numbers go only to Stripe").await?;
        treasurer.check_page("card-off").await?;
        treasurer
            .enter(&[("Secret key", "pk_live_123"), ("Guests can pay", "")])
            .await?;
        treasurer.press("Switch on card payments").await?;
        treasurer.shows("This is the publishable key").await?;
        self.federation.vault("seal", "").await?;
        treasurer.enter(&[("Secret key", KEY)]).await?;
        treasurer.press("Switch on card payments").await?;
        treasurer.shows("cannot keep the key").await?;
        self.federation.vault("unseal", "").await?;
        treasurer
            .enter(&[("Secret key", &format!(" {KEY} "))])
            .await?;
        treasurer.press("Switch on card payments").await?;
        treasurer.shows("Card payments are on").await?;
        treasurer.close().await
    }

    async fn review(&self) -> Result<()> {
        let (cli, key) = (
            self.federation.cli(),
            self.federation.dir().join("keys/alice.key"),
        );
        let as_alice = |line| format!("--key {} {line}", key.display());
        cli.line("sites grant alpha alice --role operator").await?;
        cli.line(&as_alice(
            "club set alpha --bank-account DE02120300000000202051",
        ))
        .await?;
        cli.line(&as_alice(
            "members enrol alpha dora --plan full --name Dora --email dora@example.org",
        ))
        .await?;
        cli.line("sites grant alpha alice --role member").await?;
        let board = self.sign_in("operator", "desk/review").await?;
        board.shows("Email address of Dora").await?;
        board.check_page("card-review").await?;
        board.close().await
    }

    async fn end_custody(&self) -> Result<()> {
        let (federation, cli) = (&*self.federation, self.federation.cli());
        let paths = federation.vault("list", "").await?;
        ensure!(paths.contains("club/stripe/"), "{paths}");
        federation.vault("seal", "").await?;
        cli.line("club end-custody alpha alpha").await?;
        // Nothing shows that the worker has tried in vain.
        tokio::time::sleep(std::time::Duration::from_secs(2)).await;
        federation.vault("unseal", "").await?;
        cli.line("sites set alpha --name Fablab").await?;
        until(LIMIT, "the deletion of Stripe's key", async || {
            let paths = federation.vault("list", "").await?;
            Ok((!paths.contains("club/stripe/")).then_some(()))
        })
        .await
    }

    async fn pay_and_save(&mut self) -> Result<()> {
        let alice = self.sign_in("alice", "me").await?;
        // Her phone's clock is weeks behind the node's, which must not end her cookie early.
        alice.delay_server_time().await?;
        alice.press("Pay €23.50").await?;
        alice.enter(&[("Save the card", "")]).await?;
        alice.check_page("card-pay").await?;
        alice.press("Pay €23.50 by card").await?;
        alice.shows("Fablab may charge this card").await?;
        enter_card(&alice, DECLINED_CARD).await?;
        alice.shows("Your card was declined").await?;
        enter_card(&alice, GOOD_CARD).await?;
        alice.shows("Your card payment is booked").await?;
        alice.shows("Visa •••• 4242").await?;
        alice.check_page("card-saved").await?;
        self.mailbox.next("is paid").await?;
        alice
            .open(&format!("{}me/balance/alpha", self.federation.pages_url(0)))
            .await?;
        alice.enter(&[("Amount in EUR", "10")]).await?;
        alice.press("Top up by card").await?;
        enter_card(&alice, GOOD_CARD).await?;
        alice.shows("Paid in by card").await?;
        alice.check_page("card-top-up").await?;
        alice.press("Club").await?;
        alice.press("Donate by card").await?;
        alice.check_page("card-donate").await?;
        alice.close().await
    }

    async fn buy_as_guest(&mut self) -> Result<()> {
        self.federation.start_agent(&[])?;
        let cli = self.federation.cli();
        until(LIMIT, "the machine", async || {
            let all = cli.line("machines list").await?;
            Ok((all["machines"][0]["not_sellable"] == "").then_some(()))
        })
        .await?;
        let guest = self.studio.browser(PHONE).await?;
        guest.open(&super::sticker(self.federation).await?).await?;
        guest.shows("Members: sign in").await?;
        guest.check_page("card-guest-choose").await?;
        guest.touch("button.good").await?;
        guest.shows("Pay €1.50 by card").await?;
        guest.check_page("card-guest-pay").await?;
        guest.press("Pay €1.50 by card").await?;
        enter_card(&guest, GOOD_CARD).await?;
        guest.shows("€1.50 was paid by card").await?;
        guest.check_page("card-guest-done").await?;
        ensure!(
            self.federation.trace().pulses()?.len() == 1,
            "the motor did not run once"
        );
        self.federation.kill_agent();
        guest.close().await
    }

    /// The statuses of the attempts to charge the saved card.
    fn charges(&self) -> Vec<String> {
        let all = self.stripe.payments().into_iter();
        all.filter(|it| it.is_off_session)
            .map(|it| it.status)
            .collect()
    }

    async fn die_during_charge(&mut self) -> Result<()> {
        // Stripe takes the money, and holds its answer back until the node is dead.
        let (is_dead, dead) = mpsc::channel::<()>();
        let dead = Mutex::new(dead);
        self.stripe.after_request(move |it| {
            if it.method == "POST" && it.path == "/v1/payment_intents" {
                let _ = dead.lock().map(|it| it.recv_timeout(LIMIT));
            }
        });
        self.fall_due(self.month.first(1)).await?;
        until(LIMIT, "the charge", async || Ok(self.charges().pop())).await?;
        self.federation.kill_node(0);
        drop(is_dead);
        self.stripe.advance(Duration::from_secs(60));
        self.travel(self.month.first(1).plus(2)).await?;
        self.mailbox.next("is paid").await?;
        ensure!(
            self.charges() == ["succeeded"],
            "the charges are {:?}",
            self.charges()
        );
        Ok(())
    }

    async fn be_declined(&mut self) -> Result<()> {
        self.stripe.set_outcome(GOOD_CARD, Outcome::Declined);
        self.fall_due(self.month.first(2)).await?;
        let email = self.mailbox.next("your card could not be charged").await?;
        let link = email.split_whitespace().find(|it| it.starts_with("http"));
        let alice = self.sign_in("alice", "me").await?;
        alice.open(link.context("the email has no link")?).await?;
        alice.shows("Otherwise we try again on").await?;
        alice.check_page("card-declined").await?;
        let treasurer = self.sign_in("operator", "desk/cards").await?;
        treasurer.shows("The bank declined the payment").await?;
        treasurer.check_page("card-settings").await?;
        treasurer.close().await?;
        alice
            .enter(&[("Use this card for my next invoices", "")])
            .await?;
        alice.press("Pay €23.50 by card").await?;
        enter_card(&alice, OTHER_CARD).await?;
        alice.shows("Mastercard •••• 4444").await?;
        alice.close().await
    }

    async fn dispute(&mut self) -> Result<Value> {
        let mut payments = self.stripe.payments();
        payments.retain(|it| it.status == "succeeded");
        self.stripe
            .dispute(&payments.first().context("she has paid")?.id);
        let paid_out = self.stripe.pay_out();
        self.mailbox.next("a payment has gone back").await?;
        let treasurer = self.sign_in("operator", "desk/books").await?;
        treasurer.reload_until("Transfer between").await?;
        treasurer.shows("Taken back: Dues of Alice").await?;
        treasurer.check_page("card-books").await?;
        treasurer.close().await?;
        let books = self.federation.cli().line("dues show alice").await?;
        let invoices = books["invoices"].as_array().context("she has invoices")?;
        let paid = Vec::from_iter(invoices.iter().map(|it| it["transferred_amount"].as_i64()));
        ensure!(
            paid == [Some(DUES), Some(DUES), Some(0)],
            "her invoices have got {paid:?}"
        );
        let charges = self.charges();
        ensure!(
            charges == ["succeeded", "requires_payment_method"],
            "the charges are {charges:?}"
        );
        until(LIMIT, "her cards to be removed", async || {
            Ok((self.stripe.attached_cards() == 0).then_some(()))
        })
        .await?;
        Ok(
            json!({"jobs": [28], "payments": payments.len(), "automatic_charges": charges, "paid_out_cents": paid_out}),
        )
    }
}
