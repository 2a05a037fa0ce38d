//! A club: memberships, dues, personal data, email and reports.

use dctrl_host::clock::now_ms;
use dctrl_in_process::{Federation, snapshot};
use dctrl_proto::calendar::Zone;

/// A time zone in which today is not the last day of a month. On that day a new member would get
/// next month's invoice too, and the snapshots would differ.
pub(crate) fn time_zone() -> &'static str {
    let west = Zone::default().day(now_ms() - 12 * 3_600_000);
    if west.plus(1) == west.first(1) {
        "Etc/GMT-14"
    } else {
        "Etc/GMT+12"
    }
}

/// The site `alpha` as a club with one plan, of which Carla is a member.
pub(crate) fn start_club() -> Federation {
    found_club(Federation::start())
}

pub(crate) fn found_club(federation: Federation) -> Federation {
    federation.add_site();
    let operator = federation.operator();
    operator.cli(&format!(
        "club set alpha --zone {} --currency EUR --custodians alpha --quiet 0-0 --notice-days 1 \
         --bank-account DE89370400440532013000",
        time_zone()
    ));
    operator.cli("club plan alpha full --name Full --price 23.50 --pro-rata false");
    operator
        .rest()
        .wait_for("clubs/alpha", |club| club["keepers"][0].is_object());
    operator
        .cli("members enrol alpha carla --plan full --name 'Carla Weiß' --email carla@example.org");
    federation
}

#[test]
fn an_applicant_is_taken_in_gets_an_invoice_and_pays_in_cash() {
    let federation = start_club();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let mut phone = alice.browser();
    let mut details = [
        ("Full name", "Alice"),
        ("Email", "alice@example.org"),
        ("IBAN", "de89 3704 0044 0532 0130 0"),
    ];
    phone
        .open("/me/details")
        .submit("Save", &details)
        .assert_shows("is mistyped");
    details[2].1 = "de89 3704 0044 0532 0130 00";
    snapshot!("me_details", phone.submit("Save", &details));

    operator.cli("club invoicing alpha --account-holder 'Alpha e.V.'");
    alice.cli("members apply alpha full");
    let mut admin = operator.browser();
    admin.open("/desk/members/alice").submit("Accept", &[]);
    snapshot!("admin_member", admin);
    snapshot!("me_dues", phone.open("/me/dues"));
    admin
        .submit("Record a payment", &[])
        .assert_shows("Recorded the payment of Alice.");
    snapshot!("admin_members", admin.open("/desk/members"));
    let report = admin.open("/desk/reports?kind=aging").to_string();
    snapshot!("admin_report", report.replace(time_zone(), "<zone>"));
    snapshot!(
        "cli_dues",
        operator.transcript(&["dues list alpha", "members details alice"])
    );
}

#[test]
fn a_member_gets_an_invoice_by_email_and_opts_out_of_news() {
    let federation = start_club();
    federation.write(
        "news.txt",
        "Subject: Open day\n\nHello {name}, come along.\n",
    );
    federation.operator().cli("email news alpha ./news.txt");
    let mailbox = federation.mailbox();
    snapshot!(
        "email_invoice",
        mailbox.take("carla@example.org", "your dues")
    );
    let news = mailbox.take("carla@example.org", "Open day");
    snapshot!("email_news", news);

    let mut browser = federation.browser();
    snapshot!("email_opt_out", browser.open(news.link("/mail/off/")));
    let forged = browser.path().replace("carla", "alice");
    browser
        .submit("Get only essential mail", &[])
        .assert_shows("You get only essential mail");
    assert_eq!(browser.open(&forged).response().status, 404);
}

#[test]
fn a_list_is_imported_in_batches_or_singly_if_the_key_cannot_sign_batches() {
    for action in ["membership.set_many", "membership.set"] {
        let federation = start_club();
        let operator = federation.operator();
        operator.cli("key new ./keys/import.key");
        operator.cli(&format!(
            "key add ./keys/import.key --admin --only {action}"
        ));
        let rows = Vec::from_iter((0..70).map(|at| format!("Member {at},full\n")));
        federation.write("list.csv", format!("Name,Plan\n{}", rows.concat()));
        operator.cli("members import alpha ./list.csv --key ./keys/import.key");
        let export = operator.cli("members export alpha").stdout;
        assert_eq!(export.matches(",Member ").count(), rows.len(), "{export}");
    }
}
