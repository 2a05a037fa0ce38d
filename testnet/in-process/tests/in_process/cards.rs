//! Card payments on the pages, against the stand-in for Stripe.

use dctrl_in_process::{Browser, Federation, Options, snapshot, wait_until};
use dctrl_stripe_stand_in::{Fault, GOOD_CARD, KEY, StandIn, WEBHOOK_SECRET};
use serde_json::Value;

use crate::club::found_club;
use crate::statements::{balance, days_ago};

const SWITCH_ON: &str = "Switch on card payments";
const STRIPE: &str = "asset:bank:stripe";

fn start(stripe: &StandIn, options: Options) -> Federation {
    let settings = format!("[cards]\nurl = '{}'\n{}", stripe.url(), options.settings);
    let federation = found_club(Federation::start_with(&Options {
        settings,
        ..options
    }));
    let operator = federation.operator();
    operator.cli("balances set alpha --currency EUR");
    operator.cli("members enrol alpha alice --plan full --email alice@example.org");
    // Stripe's own words, which pages show as they are.
    federation.write(
        "words",
        "Stripe standin Visa payout charge chargeback withdrawal refund for Dues Donation encrypted Top-up of a balance",
    );
    federation
}

/// A club that takes cards. Alice owes €23.50.
fn with_cards(options: Options) -> (Federation, StandIn) {
    let stripe = StandIn::start("eur");
    let settings = "allow_test_keys = true".to_owned();
    let federation = start(
        &stripe,
        Options {
            settings,
            ..options
        },
    );
    let fields = [("Secret key", KEY), ("Guests can pay", "yes")];
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/cards")
        .submit(SWITCH_ON, &fields)
        .assert_shows("Card payments are on");
    (federation, stripe)
}

fn without_bitcoin() -> Options {
    Options {
        has_bitcoin: false,
        ..Options::default()
    }
}

/// Goes on to Stripe, pays there, and comes back.
fn pay<'b>(browser: &'b mut Browser, stripe: &StandIn) -> &'b mut Browser {
    let url = browser.link("Continue to Stripe");
    assert_eq!(
        browser.response().header("refresh"),
        format!("0; url={url}")
    );
    browser.open(&stripe.pay(&url, GOOD_CARD).unwrap())
}

fn wait_for_books(federation: &Federation, stripe: &StandIn) {
    wait_until("the books to follow", || {
        let sums = (balance(federation, STRIPE), stripe.balance());
        (sums.0 == sums.1).then_some(()).ok_or_else(|| {
            format!(
                "{sums:?} {}",
                federation.operator().rest().get("status").json()["alerts"]
            )
        })
    });
}

#[test]
fn a_key_that_cannot_work_is_refused_with_the_reason() {
    let stripe = StandIn::start("usd");
    let federation = start(&stripe, without_bitcoin());
    let mut admin = federation.operator().browser();
    snapshot!("admin_cards_off", admin.open("/desk/cards"));
    for (key, reason) in [
        ("pk_live_abc", "This is the publishable key"),
        ("sk_live_••••abc", "not a whole secret key"),
        (KEY, "anybody could pay their dues with a made-up card"),
        (
            "\u{feff}“sk_live_wrong”\u{a0}\n",
            "key for Stripe does not work",
        ),
    ] {
        admin
            .open("/desk/cards")
            .submit(SWITCH_ON, &[("Secret key", key)])
            .assert_shows(reason);
    }
    let settings = "allow_test_keys = true".to_owned();
    let federation = start(
        &stripe,
        Options {
            settings,
            ..without_bitcoin()
        },
    );
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/cards")
        .submit(SWITCH_ON, &[("Secret key", KEY)]);
    admin.assert_shows("keeps its money in USD, but the club counts in EUR");
    let mut alice = federation.user("alice").browser();
    assert_eq!(alice.open("/desk/cards").response().status, 403);
    alice.open("/me/dues").assert_lacks("card");
}

#[test]
fn a_member_pays_saves_and_removes_a_card_and_a_treasurer_sees_it() {
    let (federation, stripe) = with_cards(Options::default());
    let (mut alice, mut admin) = (
        federation.user("alice").browser(),
        federation.operator().browser(),
    );
    snapshot!("me_dues_by_card", alice.open("/me/dues"));
    alice.submit("Pay €23.50 by card", &[("Save the card", "yes")]);
    snapshot!("me_dues_card_saved", pay(&mut alice, &stripe));
    snapshot!("admin_cards", admin.open("/desk/cards"));
    admin
        .open("/desk/members/alice")
        .assert_shows("Visa •••• 4242");
    alice.open("/me/data").assert_shows("Visa •••• 4242");
    // She arrives here if she had to sign in again after pressing the button.
    alice
        .open("/me/card/alpha/top-up")
        .assert_shows("Top up by card");
    let garbled = alice.open("/me/card/al%0Apha/top-up").response().status;
    assert_eq!(garbled, 404);

    for (typed, reason) in [
        ("0", "above zero"),
        ("abc", "write `2.50`"),
        ("0,10", "Stripe does not take this amount"),
    ] {
        alice
            .open("/me/balance/alpha")
            .submit("Top up by card", &[("Amount in EUR", typed)]);
        alice
            .assert_shows(reason)
            .assert_shows("No money has moved");
    }
    alice
        .open("/me/balance/alpha")
        .submit("Top up by card", &[("Amount in EUR", " 12,50 € ")]);
    pay(&mut alice, &stripe)
        .assert_shows("Paid in by card")
        .assert_shows("€12.50");
    alice
        .open("/me/club")
        .submit("Continue to Stripe", &[("Amount in EUR", "5")]);
    pay(&mut alice, &stripe).assert_shows("Thank you for your donation");
    wait_for_books(&federation, &stripe);

    stripe.refund(&stripe.payments()[0].id, None);
    alice
        .open("/me/card/alpha/dues/done")
        .assert_shows("not charged for an invoice that has opened again");
    admin.open("/desk/books").assert_shows("Fee: €0.98");
    admin
        .open("/desk/dues")
        .assert_shows("[Card payments](/desk/cards");

    alice
        .open("/me/dues")
        .submit("Remove the card", &[])
        .assert_shows("is not charged again");
    wait_until("Stripe to lose the card", || {
        (stripe.attached_cards() == 0)
            .then_some(())
            .ok_or_else(String::new)
    });
    federation.assert_consistent();
}

#[test]
fn a_donation_that_was_refunded_has_no_receipt_to_download() {
    let (federation, stripe) = with_cards(without_bitcoin());
    let (mut alice, mut admin) = (
        federation.user("alice").browser(),
        federation.operator().browser(),
    );
    alice
        .open("/me/club")
        .submit("Continue to Stripe", &[("Amount in EUR", "5")]);
    pay(&mut alice, &stripe);
    admin.open("/desk/books/donations").submit("Download", &[]);
    assert_eq!(admin.response().header("content-type"), "application/pdf");
    stripe.refund(&stripe.payments()[0].id, None);
    alice.open("/me/card/alpha/donation/done");
    admin
        .open("/desk/books/donations")
        .submit("Download", &[])
        .assert_shows("all of it has gone back");
}

#[test]
fn a_treasurer_learns_that_top_ups_need_balances_and_that_the_books_follow_stripe() {
    let stripe = StandIn::start("eur");
    let url = stripe.url();
    let federation = found_club(Federation::start_with(&Options {
        settings: format!("[cards]\nurl = '{url}'\nallow_test_keys = true"),
        ..without_bitcoin()
    }));
    federation.write("words", "Stripe standin");
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/cards")
        .submit(SWITCH_ON, &[("Secret key", KEY)])
        .assert_shows("once an admin has switched on balances");
    admin
        .open("/desk/books")
        .assert_shows("Follows your Stripe account");
}

#[test]
fn an_invoice_says_that_it_can_be_paid_by_card() {
    let (federation, _stripe) = with_cards(without_bitcoin());
    let line = "members enrol alpha emil --plan full --name Emil --email emil@example.org";
    federation.operator().cli(line);
    let invoice = federation.mailbox().take("emil@example.org", "your dues");
    assert!(invoice.text.contains("You can pay by card"), "{invoice}");
}

#[test]
fn an_outage_is_shown_and_what_was_paid_meanwhile_is_booked_after_it() {
    let (federation, stripe) = with_cards(without_bitcoin());
    let (mut alice, mut admin) = (
        federation.user("alice").browser(),
        federation.operator().browser(),
    );
    alice.open("/me/dues").submit("Pay €23.50 by card", &[]);
    stripe.set_faults(|_| Fault::Before);
    pay(&mut alice, &stripe).assert_shows("You need not do it again");
    alice
        .submit("Pay €23.50 by card", &[])
        .assert_shows("Stripe cannot be reached");
    admin
        .open("/desk/cards")
        .wait_for("nobody is locked out meanwhile");
    stripe.set_faults(|_| Fault::None);
    alice
        .open("/me/dues")
        .submit("Pay €23.50 by card", &[])
        .assert_shows("paid already");
    assert_eq!(stripe.payments().len(), 1);
}

#[test]
fn a_signed_webhook_makes_the_poll_come_sooner_and_switching_off_keeps_the_books_going() {
    let (federation, stripe) = with_cards(without_bitcoin());
    let (mut admin, url) = (
        federation.operator().browser(),
        federation.pages_url(0) + "/hooks/stripe/alpha",
    );
    // A payer chooses their name, and this one is what DCTRL shows for a text that it cannot read.
    stripe.receive(900, "[encrypted]", "Dues");
    assert_eq!(stripe.send_webhook(&url), 400);
    admin.open("/desk/cards").submit_near(
        "Signing secret",
        "Save",
        &[("Signing secret", WEBHOOK_SECRET)],
    );
    admin.submit("Switch off", &[]);
    federation
        .user("alice")
        .browser()
        .open("/me/dues")
        .assert_lacks("by card");
    stripe.receive(700, "Emil", "Dues");
    assert_eq!(stripe.send_webhook(&url), 204);
    wait_for_books(&federation, &stripe);
    admin
        .open("/desk")
        .assert_shows("2 lines of the books are open questions");
    admin
        .open("/desk/cards")
        .submit("Disconnect Stripe", &[])
        .assert_shows(SWITCH_ON);
    assert_eq!(stripe.send_webhook(&url), 400);
    // What has happened meanwhile is read once the account is connected again.
    stripe.pay_out();
    admin.submit(SWITCH_ON, &[("Secret key", KEY)]);
    wait_for_books(&federation, &stripe);
}

#[test]
fn a_guest_is_refunded_if_the_motor_jams() {
    let (federation, stripe) = with_cards(without_bitcoin());
    let _machine = federation.start_machine_with(&[
        ("actuator.physics", "jam"),
        ("actuator.fake_sensor", "true"),
    ]);
    let mut guest = federation.browser();
    snapshot!("shop_by_card", guest.open("/m/m1"));
    snapshot!("checkout_by_card", guest.submit("Club-Mate", &[]));
    guest.submit("Pay €1.50 by card", &[]);
    let mut opened = stripe
        .requests()
        .into_iter()
        .filter(|it| it.method == "POST");
    assert_eq!(
        opened.next().unwrap().parameters["cancel_url"],
        federation.pages_url(0) + "/m/m1"
    );
    pay(&mut guest, &stripe).wait_for("€1.50 goes back to your card");
    wait_until("the refund", || {
        (stripe.payments()[0].refunded == 150)
            .then_some(())
            .ok_or_else(String::new)
    });
    wait_for_books(&federation, &stripe);
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/books")
        .assert_shows("Taken back: Sale to a guest");
    assert_eq!(
        federation.user("alice").browser().open("/m/m1").path(),
        "/me/buy/m1"
    );
}

#[test]
fn a_guest_can_choose_a_card_instead_of_bitcoin_at_the_clubs_node_and_members_are_sent_there() {
    let (federation, stripe) = with_cards(Options {
        nodes: 2,
        ..Options::default()
    });
    let machine = federation.start_machine();
    let mut guest = federation.browser();
    // That product has its price in sats.
    guest
        .open("/m/m1")
        .submit("Club-Mate", &[])
        .assert_lacks("by card");
    guest
        .open("/m/m1")
        .submit("Soldering kit", &[])
        .submit("Pay €2.50 by card", &[]);
    pay(&mut guest, &stripe).wait_for("€2.50 was paid by card");
    assert_eq!(machine.pulses(), 1);
    let mut elsewhere = federation.user("alice").at_node(1).browser();
    elsewhere
        .open("/me/dues")
        .assert_lacks("Pay €23.50 by card");
    elsewhere.assert_shows(&format!(
        "You can pay by card at [{}]",
        federation.pages_url(0)
    ));
    federation.assert_consistent();
}

fn upload(federation: &Federation, file: &str) -> String {
    federation.write("upload.csv", file);
    let result: Value = federation.operator().json("dues import alpha ./upload.csv");
    let rows = result["rows"].as_array().unwrap().iter();
    Vec::from_iter(rows.map(|row| row["does"].as_str().unwrap())).join(" ")
}

#[test]
fn stripes_exports_book_nothing_again_and_its_payout_meets_the_bank_statement() {
    let (federation, stripe) = with_cards(without_bitcoin());
    let mut alice = federation.user("alice").browser();
    alice.open("/me/dues").submit("Pay €23.50 by card", &[]);
    pay(&mut alice, &stripe);
    for _ in 0..2 {
        stripe.refund(&stripe.payments()[0].id, Some(100));
    }
    let paid_out = stripe.pay_out();
    alice.open("/me/card/alpha/dues/done");
    let all = || federation.operator().rest().get("clubs/alpha/books").json()["balances"].take();
    let before = all();
    for export in [stripe.balance_export(), stripe.itemized_export()] {
        assert_eq!(
            upload(&federation, &export),
            "nothing nothing nothing nothing"
        );
    }
    assert_eq!(upload(&federation, &stripe.payments_export()), "nothing");
    assert_eq!(all(), before);

    let (day, amount) = (
        days_ago(0),
        format!("{}.{:02}", paid_out / 100, paid_out % 100),
    );
    let statement = format!(
        "Date;Name;Reference;Amount;Balance\n{day};Stripe Payments Europe;ALPHA;{amount};{amount}\n"
    );
    assert_eq!(upload(&federation, &statement), "add");
    let sums = [
        STRIPE,
        "asset:transit",
        "asset:bank:main",
        "liability:unassigned",
    ]
    .map(|it| balance(&federation, it));
    assert_eq!(sums, [0, 0, paid_out, 0]);
    federation
        .operator()
        .browser()
        .open("/desk/books")
        .assert_shows("Agrees with the bank");
}

#[test]
fn the_board_gets_an_email_about_a_dispute() {
    let (federation, stripe) = with_cards(without_bitcoin());
    let operator = federation.operator();
    operator.cli("members details operator --email board@example.org");
    let mut alice = federation.user("alice").browser();
    pay(
        alice.open("/me/dues").submit("Pay €23.50 by card", &[]),
        &stripe,
    );
    stripe.dispute(&stripe.payments()[0].id);
    let email = federation
        .mailbox()
        .take("board@example.org", "news for the board");
    assert!(
        email.to_string().contains("A card payment is disputed"),
        "{email}"
    );
}
