//! The admin pages for bank statements and payouts.

use dctrl_host::clock::now_ms;
use dctrl_in_process::{Federation, snapshot};
use dctrl_proto::calendar::Zone;

use crate::{
    club::start_club,
    operators::{ADDRESS, deposit},
};

#[test]
fn a_statement_is_reviewed_and_booked_once() {
    let federation = start_club();
    let operator = federation.operator();
    operator.cli("members enrol alpha emil --plan full --name 'Emil Roth'");
    let day = Zone::default().day(now_ms()).plus(-2);
    let statement = format!(
        "Buchungstag;Name;Verwendungszweck;Betrag\n{day};C. Weiss;RF7400000001;23,50\n\
         {day};Oma Gerda;für den Enkel;23,50\n{day};Stadt;Spende;99,00\n{day};Vermieter;Miete;-400,00\n"
    );
    let mut admin = operator.browser();
    snapshot!("admin_bank", admin.open("/desk/bank"));
    snapshot!(
        "admin_bank_review",
        admin.upload("Upload and check", &[], "bank.csv", &*statement)
    );
    let choices = [
        ("assign-3", "Emil Roth"),
        ("take-4", "yes"),
        ("purpose-5", "Rent"),
    ];
    admin
        .submit("Book the statement", &choices)
        .assert_shows("Booked 4 transfers. All payments up to");
    admin
        .upload("Upload and check", &[], "bank.csv", &*statement)
        .assert_shows("Booked before: 4")
        .assert_shows("Matched: 0");
    admin.follow("Dues").assert_shows("No invoice is open.");
}

#[test]
fn each_command_of_a_payout_names_the_next_and_refuses_in_plain_words() {
    let federation = Federation::start();
    let operator = federation.operator();
    deposit(&federation, &operator, 500_000);
    operator.cli(&format!("tab refund --sats 60000 --address {ADDRESS}"));
    let proposed = operator.cli("payout propose --refunds").stderr;
    let (_, id) = proposed.trim().split_once("dctrl payout approve ").unwrap();
    for (number, command, said) in [
        (1, "approve", "2 more copayers must sign: dctrl payout sign"),
        (2, "reject --reason no", "not possible at this stage"),
        (2, "cancel --reason no", "Only an operator, or whoever"),
        (1, "export", "dctrl payout import"),
        (1, "sign --yes --seed ./keys/copayer-1.json", "one more"),
        (2, "sign --yes --seed ./keys/copayer-2.json", "payout show"),
    ] {
        let copayer = federation.user(&format!("copayer-{number}"));
        let output = copayer.try_cli(&format!("payout {command} {id}"));
        assert!(output.stderr.contains(said), "{output}");
    }
}

#[test]
fn a_payout_stays_on_the_list_until_it_is_signed_with_uploaded_files() {
    let federation = Federation::start();
    let operator = federation.operator();
    deposit(&federation, &operator, 500_000);
    operator.cli("tab transfer --to alice --sats 100000");
    federation
        .user("alice")
        .cli(&format!("tab refund --sats 60000 --address {ADDRESS}"));
    let mut copayer = federation.user("copayer-2").browser();
    operator
        .browser()
        .open("/desk/bitcoin")
        .submit("Propose", &[("What to pay", "Pay the refunds")]);
    snapshot!("admin_bitcoin", copayer.open("/desk/bitcoin"));
    copayer
        .open("/desk")
        .follow("Review")
        .submit("Approve", &[]);
    let id = copayer.path().rsplit('/').next().unwrap().to_owned();

    // The pages and the command line have the same to-do list.
    let need = "sats needs signatures";
    operator.browser().open("/desk").assert_shows(need);
    federation
        .user("copayer-2")
        .try_cli("doctor")
        .assert_prints(need);
    snapshot!(
        "admin_payout_to_sign",
        copayer.open("/desk").assert_shows(need).follow("Review")
    );
    copayer
        .follow("Show as QR code")
        .assert_shows("(image: Part 1 of");

    copayer
        .upload("Hand in the signature", &[], "notes.txt", "hello")
        .assert_shows("This is no PSBT");
    for number in [1, 2] {
        let signer = federation.user(&format!("copayer-{number}"));
        signer.cli(&format!(
            "payout sign {id} --seed ./keys/copayer-{number}.json --yes --out ./{number}.psbt"
        ));
        let signed = std::fs::read(federation.path(&format!("{number}.psbt"))).unwrap();
        signer
            .browser()
            .open(&format!("/desk/bitcoin/{id}"))
            .upload("Hand in the signature", &[], "signed.psbt", signed)
            .assert_shows(&format!("Signatures: {number} of 2"));
    }
    copayer.reload().wait_for("Sent");
    copayer.open("/desk").assert_lacks(need);
}
