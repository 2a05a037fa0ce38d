//! The board's review, custody, and the origins that each route accepts.

use dctrl_in_process::{Federation, Rest, snapshot};
use regex_lite::Regex;

use crate::club::start_club;
use crate::everyday;

/// Routes at which the node itself acts for the club or the server. This repeats their declarations on purpose.
const OWN_DEVICE: [&str; 14] = [
    "/desk/do/add-chat",
    "/desk/do/card-webhook",
    "/desk/do/change-chat",
    "/desk/do/disconnect-cards",
    "/desk/do/move",
    "/desk/do/remove-chat",
    "/desk/do/sso-keys",
    "/desk/email",
    "/desk/export",
    "/desk/federation/invite",
    "/desk/federation/servers",
    "/desk/lightning/{what}",
    "/desk/server/backup",
    "/desk/server/change/{what}",
];
/// Routes that speak for a member to somebody else.
const NOT_FOR_PROGRAMS: [&str; 6] = [
    "/me/confirm-email",
    "/me/confirm-email/{ticket}",
    "/me/sso/{request}",
    "/me/sso/{request}/key-file",
    "/sso/{site}/authorize",
    "/sso/{site}/logout",
];

fn is_refused(client: &Rest, path: &str) -> bool {
    ["GET", "POST"].into_iter().any(|method| {
        let response = client.request(method, path, "");
        let reasons = [
            "key cannot be used for this",
            "This needs a device of your own",
        ];
        response.status == 403 && reasons.iter().any(|it| response.body.contains(it))
    })
}

#[test]
fn each_route_accepts_exactly_the_origins_that_it_should() {
    let federation = start_club();
    let (operator, mut by_email) = (federation.operator(), federation.browser());
    everyday::sign_in(&federation, &mut by_email, "/me");
    let (alice, by_staff, program) = ["alice", "device", "program"]
        .map(|id| federation.user(id))
        .into();
    let key = hex::encode(by_staff.identity().public_key());
    operator.cli(&format!(
        r#"submit key.issue '{{"member_id": "carla", "key": "{key}"}}'"#
    ));
    alice.cli("key add ./keys/program.key --label program --only door.open");
    let clients = [
        alice.browser().client(),
        by_email.client(),
        by_staff.browser().client(),
        program.browser().client(),
        alice.rest(),
    ];
    let (parameter, all) = (Regex::new(r"\{[^}]*\}").unwrap(), dctrl_web::paths());
    assert!(
        OWN_DEVICE
            .iter()
            .chain(&NOT_FOR_PROGRAMS)
            .all(|path| all.iter().any(|it| it == path))
    );
    for path in all.iter().filter(|path| *path != "/sign-out") {
        let own_only = OWN_DEVICE.contains(&path.as_str());
        let no_program = own_only || NOT_FOR_PROGRAMS.contains(&path.as_str());
        assert_eq!(
            clients
                .each_ref()
                .map(|it| is_refused(it, &parameter.replace_all(path, "x"))),
            [false, own_only, own_only, no_program, no_program],
            "{path} with an own, an email, a staff and a program's key, and with a token"
        );
    }
}

#[test]
fn a_token_is_no_device_when_it_comes_as_a_cookie() {
    let federation = start_club();
    let token = federation.operator().json("key token");
    let token = token["token"].as_str().unwrap();
    let cookies = format!("dctrl-token={token}; dctrl-refresh=x");
    let client = federation
        .browser()
        .client()
        .with_header("cookie", &cookies);
    let export = |client: Rest| client.get("/desk/export?site=alpha").body;
    assert!(export(federation.operator().browser().client()).starts_with('{'));
    assert!(!export(client).starts_with('{'));
}

#[test]
fn the_board_reviews_what_a_dismissed_operator_has_made() {
    let federation = start_club();
    let (operator, alice, mailbox) = (
        federation.operator(),
        federation.user("alice"),
        federation.mailbox(),
    );
    operator.cli("members details --name Olga --email olga@example.org");
    operator.cli("sites grant alpha alice --role operator");
    alice.cli("members enrol alpha dora --plan full --name Dora --email dora@example.org");
    alice.cli("members details carla --email alice@example.org");
    snapshot!(
        "email_address_changed",
        mailbox.take("carla@example.org", "your email address was changed")
    );
    mailbox.take("olga@example.org", "a member's email address was changed");
    alice.cli("club set alpha --bank-account DE02120300000000202051");
    mailbox.take("olga@example.org", "the club's bank account was changed");
    alice.cli("api-keys create alpha website --topic membership --out ./website.json");
    let mut admin = operator.browser();
    admin
        .open("/desk/members/carla")
        .assert_shows("until it is confirmed");

    operator.cli("sites grant alpha alice --role member");
    let email = mailbox.take("olga@example.org", "please review who has access");
    admin
        .open("/desk")
        .assert_shows("4 addresses, fobs, keys or accounts wait");
    admin
        .open("/desk/people")
        .assert_shows("wait for your review");
    admin
        .open("/desk/api-keys")
        .assert_shows("This has stopped");
    snapshot!("admin_review", admin.open(email.link("/desk/review")));
    snapshot!("credentials_list", operator.cli("credentials list alpha"));
    let stale = admin.form("", "Confirm all 4", &[]);
    admin.submit_near("Bank account", "End", &[]);
    operator.cli("credentials end alpha address/carla");
    assert_eq!(
        operator.refusal("credentials end alpha address/carla"),
        "credential"
    );
    admin
        .send(&stale)
        .assert_shows("Somebody else has changed this");
    admin
        .open("/desk/review")
        .submit("Confirm all 2", &[])
        .assert_shows("Nothing waits for a review");
    admin
        .open("/desk/api-keys")
        .assert_lacks("This has stopped");
    assert_eq!(alice.browser().open("/desk/review").response().status, 403);
}

#[test]
fn a_nodes_operator_accepts_a_club_and_ends_that() {
    let federation = start_club();
    let (operator, max) = (federation.operator(), federation.user("max"));
    operator.cli("decisions propose-member max --role operator --public-key ./keys/max.key");
    max.cli("sites set west --name West");
    snapshot!(
        "club_waits_for_custodian",
        max.cli("club set west --currency EUR --custodians alpha")
    );
    max.cli("club plan west full --price 0");
    let mut admin = operator.browser();
    snapshot!("admin_custody", admin.open("/desk/custody"));
    admin.submit("Accept", &[]);
    max.cli("members enrol west --plan full --name Nina --email nina@example.org");
    admin
        .open("/desk/custody")
        .submit_near("West", "End custody", &[])
        .assert_lacks("West");
    assert_eq!(
        operator.refusal("club end-custody west alpha"),
        "custody.none"
    );
    let test = [("Subject", "Hello"), ("Text", "Hello")];
    let mut his = max.browser();
    his.open("/desk/email?site=west").submit("Preview", &test);
    his.submit(
        "Send a test",
        &[("Address for a test", "anybody@example.org")],
    )
    .assert_shows("does not send its email");
}

#[test]
fn a_guardians_address_signs_in_only_until_the_child_is_18() {
    let federation = start_club();
    let list = "member_id,name,born_on,guardian_name,guardian_mail\nkim,Kim,2022-03-04,Gus,gus@example.org\n";
    federation
        .operator()
        .cli("members enrol alpha kim --plan full");
    federation.write("list.csv", list);
    federation.operator().cli("members import alpha ./list.csv");
    let ask = |federation: &Federation| {
        let mut browser = federation.browser();
        browser
            .open("/me")
            .submit("Email me a link", &[("Email address", "gus@example.org")]);
        browser
    };
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/members/kim")
        .assert_lacks("Invite by email");
    let mut browser = ask(&federation);
    let email = federation
        .mailbox()
        .take("gus@example.org", "your link to sign in");
    federation
        .operator()
        .cli("members details kim --born 2001-03-04");
    browser
        .open(email.link("/sign-in/"))
        .assert_shows("has expired");
}
