//! What a club records stays with it. Alpha and beta are two operators' clubs, and the node alpha is
//! the data custodian of both.

use std::fs;
use std::path::Path;

use dctrl_in_process::{Federation, Options, User, wait_until};
use serde_json::json;

use crate::club::found_club;

const SECRET: &str = "The code of the alarm is 7319";

fn start(nodes: u16) -> Federation {
    let options = Options {
        nodes,
        has_bitcoin: false,
        ..Options::default()
    };
    found_club(Federation::start_with(&options))
}

/// A member of alpha who has a key.
fn ida(federation: &Federation) -> User<'_> {
    let (ida, operator) = (federation.user("ida"), federation.operator());
    operator.cli("members set ida --public-key ./keys/ida.key --home alpha");
    operator.cli("members enrol alpha ida --plan full --name 'Ida Berg' --address 'Elm Street 7'");
    ida
}

fn add_beta(federation: &Federation) {
    let operator = federation.operator();
    operator.cli("sites set beta --name Beta");
    operator.cli("club set beta --currency EUR --custodians alpha");
    operator.cli("club plan beta free --price 0");
}

fn set_fields(federation: &Federation, site: &str, access: &str) {
    let field = |label: &str| json!({"id": label.to_lowercase(), "label": label, "access": access});
    let body = json!({"site_id": site, "fields": [field("Conduct"), field("Remarks")]});
    federation
        .operator()
        .cli(&format!("submit club.fields '{body}'"));
}

fn import(federation: &Federation, column: &str, value: &str) {
    federation.write(
        "list.csv",
        format!("member_id,name,{column}\nida,Ida Berg,{value}\n"),
    );
    federation.operator().cli("members import alpha ./list.csv");
}

/// Waits until the custodian has put so many texts of Ida's record under the club's keys.
fn wait_for_split(federation: &Federation, is_done: impl Fn(&[u8]) -> bool) {
    wait_until("the club's record", || {
        let row = federation
            .row(0, b"club-record/ida/alpha")
            .unwrap_or_default();
        is_done(&row)
            .then_some(())
            .ok_or_else(|| String::from_utf8_lossy(&row).into_owned())
    });
}

fn texts_in(row: &[u8]) -> usize {
    String::from_utf8_lossy(row).matches("[encrypted:").count()
}

fn pay_and_leave(federation: &Federation) {
    let operator = federation.operator();
    operator.cli("dues record ida 23.50");
    operator.cli("members end ida --ban");
}

fn has_text(folder: &Path, wanted: &str) -> bool {
    let mut files = fs::read_dir(folder).into_iter().flatten().flatten();
    files.any(|it| match dctrl_testnet::read_used(&it.path()) {
        Ok(bytes) if it.path().is_file() => String::from_utf8_lossy(&bytes).contains(wanted),
        _ => has_text(&it.path(), wanted),
    })
}

#[test]
fn a_hidden_field_reaches_neither_the_member_nor_her_next_club() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    set_fields(&federation, "alpha", "Hidden");
    import(&federation, "Conduct", "suspected");
    import(&federation, "Remarks", "keep-away");
    import(&federation, "Conduct", "cleared");
    let copy = || ida.json("members data").to_string().to_lowercase();
    let is_blind =
        || ["suspected", "keep-away", "cleared", "\"conduct"].map(|it| !copy().contains(it));
    assert_eq!(is_blind(), [true; 4], "{}", copy());
    wait_for_split(&federation, |row| texts_in(row) == 2);
    operator
        .cli("members export alpha")
        .assert_prints("cleared,keep-away");
    operator.cli("members undo-import alpha");
    operator
        .cli("members export alpha")
        .assert_prints("suspected,keep-away");

    let before = federation.row(0, b"club-record/ida/alpha").unwrap();
    operator
        .browser()
        .open("/desk/members/ida")
        .submit("Save", &[("Conduct", "watched")]);
    ida.cli("members details ida --phone 0123");
    wait_for_split(&federation, |row| row != before);
    operator
        .cli("members export alpha")
        .assert_prints("watched,keep-away");
    assert_eq!(is_blind(), [true; 4], "{}", copy());

    add_beta(&federation);
    set_fields(&federation, "beta", "Change");
    let move_to = |site: &str, plan: &str| {
        ida.cli(&format!("members apply {site} {plan}"));
        operator.cli(&format!("members enrol {site} ida --plan {plan}"));
        operator.cli(&format!("members export {site}"))
    };
    operator.cli("members details ida --phone 0456");
    wait_until("the split", || {
        let sealed = federation.row(0, b"person/ida").unwrap();
        std::thread::sleep(std::time::Duration::from_millis(500));
        (federation.row(0, b"person/ida") == Some(sealed))
            .then_some(())
            .ok_or_else(String::new)
    });
    pay_and_leave(&federation);
    let list = move_to("beta", "free").stdout;
    assert!(
        list.contains("Elm Street 7") && !list.contains("watched"),
        "{list}"
    );
    assert!(!copy().contains("watched"), "{}", copy());
}

#[test]
fn an_invoice_keeps_its_addressee_after_a_move_and_an_erasure() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    let addressee = || {
        let reply = operator
            .rest()
            .get("memberships/ida?details=true&from_invoice=ida.0001");
        reply.json()["view"]["addressee"]["address"].clone()
    };
    wait_for_split(&federation, |row| texts_in(row) == 1);
    let own = || {
        let reply = ida
            .rest()
            .get("memberships/ida?details=true&from_invoice=ida.0001");
        reply.json()["view"]["addressee"]["address"].clone()
    };
    // This also drops her earlier addresses.
    ida.cli("members details ida --replace --name Nobody --address 'Oak Lane 2'");
    let before = federation.row(0, b"club-record/ida/alpha").unwrap();
    operator.cli("members details ida --number 4711");
    wait_for_split(&federation, |row| row != before);
    assert_eq!(addressee(), "Elm Street 7");
    pay_and_leave(&federation);
    add_beta(&federation);
    ida.cli("members apply beta free");
    assert_eq!([addressee(), own()], ["Elm Street 7"; 2]);
    operator.cli("members end ida");
    ida.cli("members erase ida");
    assert_eq!([addressee(), own()], ["Elm Street 7"; 2]);
    let copy = ida.json("members data").to_string();
    assert!(
        copy.contains("Elm Street 7") && copy.contains("\"4711\"") && !copy.contains("Oak Lane"),
        "{copy}"
    );
}

#[test]
fn a_node_that_cannot_open_an_addressee_says_so_and_the_command_asks_another() {
    let federation = start(2);
    let (ida, operator) = (ida(&federation), federation.operator());
    wait_for_split(&federation, |row| texts_in(row) == 1);
    pay_and_leave(&federation);
    add_beta(&federation);
    operator.cli("club set beta --custodians bravo");
    ida.cli("members apply beta free");
    wait_until("the handover", || {
        let copy = ida.at_node(1).json("members data");
        (copy["details"]["name"] == "Ida Berg")
            .then_some(())
            .ok_or_else(|| copy.to_string())
    });
    let copy = ida.at_node(1).json("members data");
    assert_eq!(
        copy["withheld"],
        "This node cannot open the personal data. Ask alpha."
    );
    ida.at_node(1)
        .cli("members details ida --address 'Oak Lane 2'");
    ida.at_node(1)
        .refusal("dues pdf ida.0001 --out ./invoice.pdf");
    ida.cli("dues pdf ida.0001 --out ./invoice.pdf");
}

#[test]
fn the_papers_of_an_invoice_stay_the_same_if_its_member_claims_another_name() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    let paper = |flag: &str| {
        operator.cli(&format!("dues pdf ida.0001 {flag} --out ./paper.pdf"));
        let bytes = fs::read(federation.path("paper.pdf")).unwrap();
        fs::remove_file(federation.path("paper.pdf")).unwrap();
        bytes
    };
    wait_for_split(&federation, |row| texts_in(row) == 1);
    let invoice = paper("");
    ida.cli("members details ida --replace --name Nobody --email ida@example.org");
    assert!(paper("") == invoice);
    operator.cli("dues record ida 23.50");
    let raw = federation
        .mailbox()
        .take("ida@example.org", "thank you")
        .raw;
    let email = mail_parser::MessageParser::default().parse(&raw).unwrap();
    assert!(email.attachment(0).unwrap().contents() == paper("--receipt"));
}

#[test]
fn a_hidden_value_does_not_reach_a_copy_under_another_clubs_field_of_the_same_id() {
    let options = Options {
        has_bitcoin: false,
        protocol_version: 3,
        ..Options::default()
    };
    let federation = found_club(Federation::start_with(&options));
    let ida = ida(&federation);
    add_beta(&federation);
    federation
        .operator()
        .cli("sites grant beta ida --role guest");
    set_fields(&federation, "beta", "Change");
    set_fields(&federation, "alpha", "Hidden");
    import(&federation, "Conduct", "suspected");
    assert!(!ida.json("members data").to_string().contains("suspected"));
}

#[test]
fn a_debtor_cannot_take_her_details_to_another_club() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    operator.cli("balances set alpha --currency EUR --credit-limit 100");
    operator.cli("balances open alpha ida 80 --owes");
    pay_and_leave(&federation);
    add_beta(&federation);
    assert_eq!(ida.refusal("members apply beta free"), "membership.site");
}

#[test]
fn a_copy_has_the_fields_and_groups_of_a_former_club() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    let fields = json!({"site_id": "alpha", "fields": [
        {"id": "locker", "label": "Locker", "access": "Read"},
        {"id": "shirt", "label": "Shirt", "access": "Change"},
    ]});
    operator.cli(&format!("submit club.fields '{fields}'"));
    import(
        &federation,
        "Locker,Shirt,Groups",
        "top-left,extra-long,woodwork",
    );
    wait_for_split(&federation, |row| texts_in(row) == 2);
    pay_and_leave(&federation);
    add_beta(&federation);
    ida.cli("members apply beta free");
    let copy = ida.json("members data").to_string();
    let found = ["top-left", "extra-long", "woodwork", "[encrypted"].map(|it| copy.contains(it));
    assert_eq!(found, [true, true, true, false], "{copy}");
}

#[test]
fn a_former_members_copy_has_her_own_messages_and_no_others() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    ida.cli("messages post alpha 'Who has the drill?'");
    operator.cli("messages post alpha 'It is in the cellar'");
    operator.cli("messages post alpha 'Bring it back' --to ida");
    pay_and_leave(&federation);
    for copy in [ida.json("members data"), operator.json("members data ida")] {
        let copy = copy.to_string();
        assert!(
            copy.contains("Who has the drill?")
                && copy.contains("Bring it back")
                && !copy.contains("cellar"),
            "{copy}"
        );
    }
}

#[test]
fn a_clubs_files_are_on_no_disk_in_clear_and_open_only_for_their_readers() {
    let federation = start(2);
    let (ida, operator) = (ida(&federation), federation.operator());
    federation.write("alarm.txt", SECRET);
    operator.cli("files put alpha ./alarm.txt");
    operator.cli("files put alpha ./alarm.txt --name all.txt --for members");
    assert_eq!(
        operator.at_node(1).refusal("files put alpha ./alarm.txt"),
        "text.custodian"
    );
    federation.write("plain.txt", "For booting");
    operator.cli("files put alpha ./plain.txt --unencrypted");
    let max = federation.user("max");
    operator.cli("decisions propose-member max --role auditor --public-key ./keys/max.key");

    let get = |user: &User<'_>, name: &str| {
        let client = federation.browser().client().with_token(&user.token());
        let answer = client
            .with_header("range", "bytes=4-")
            .get(&format!("/files/alpha/{name}"));
        (answer.status == 206).then_some(answer.body)
    };
    let rest = Some(SECRET[4..].to_owned());
    assert_eq!(
        [&operator, &ida, &max].map(|it| get(it, "alarm.txt")),
        [rest.clone(), None, None]
    );
    assert_eq!(
        [&operator, &ida, &max].map(|it| get(it, "all.txt")),
        [rest.clone(), rest, None]
    );
    assert_eq!(get(&max, "plain.txt"), None);
    ida.cli("files get alpha all.txt --to ./got.txt");
    assert_eq!(
        fs::read_to_string(federation.path("got.txt")).unwrap(),
        SECRET
    );
    wait_until("the other node's copies", || {
        has_text(&federation.path("node-2"), "For booting")
            .then_some(())
            .ok_or_else(String::new)
    });
    for node in ["node-1", "node-2"] {
        assert!(!has_text(&federation.path(node), SECRET), "{node}");
    }
}

#[test]
fn a_picture_from_before_the_club_is_encrypted_and_still_has_thumbnails() {
    const PIXEL: &[u8] =
        b"GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xff\xff\xff,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0;";
    let federation = Federation::start();
    federation.add_site();
    let operator = federation.operator();
    federation.write("dot.gif", PIXEL);
    operator.cli("files put alpha ./dot.gif");
    operator.cli("files get alpha dot.gif --to ./before.gif");
    let file = || operator.json("files list")["files"][0].take();
    let before = file();
    operator.cli("club set alpha --custodians alpha");
    wait_until("the file's encryption", || {
        (file()["digest"] != before["digest"])
            .then_some(())
            .ok_or_else(|| file().to_string())
    });
    operator.cli("files get alpha dot.gif --to ./after.gif");
    let [before, after] =
        ["before.gif", "after.gif"].map(|it| fs::read(federation.path(it)).unwrap());
    assert_eq!(before, after);
    let client = federation.browser().client().with_token(&operator.token());
    let thumbnail = client.request("HEAD", "/files/alpha/dot.gif?side=64", "");
    assert_eq!(thumbnail.header("content-type"), "image/jpeg");
    assert!(!has_text(&federation.path("node-1"), "\u{10}JFIF"));
}

#[test]
fn values_follow_their_fields_and_a_sub_site_takes_neither_them_nor_its_files_along() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    operator.cli("sites set cellar --name Cellar --parent alpha");
    ida.cli("messages post cellar Hello");
    federation.write("alarm.txt", SECRET);
    operator.cli("files put cellar ./alarm.txt");
    let max = federation.user("max");
    operator.cli("decisions propose-member max --role auditor --public-key ./keys/max.key");
    operator.cli("decisions propose-site cellar --operator max");
    operator.cli("files get cellar alarm.txt --to ./got.txt");
    max.refusal("files get cellar alarm.txt --to ./other.txt");

    set_fields(&federation, "alpha", "Change");
    operator
        .browser()
        .open("/desk/members/ida")
        .submit("Save", &[("Conduct", "watched")]);
    wait_for_split(&federation, |row| texts_in(row) == 1);
    set_fields(&federation, "alpha", "Hidden");
    wait_for_split(&federation, |row| texts_in(row) == 2);
    operator
        .cli("members export alpha")
        .assert_prints("watched");
    operator.cli(r#"submit club.fields '{"site_id": "alpha"}'"#);
    wait_for_split(&federation, |row| texts_in(row) == 1);
}

#[test]
fn a_device_from_a_members_club_does_not_read_what_her_other_club_has_written() {
    let federation = start(1);
    let (ida, operator) = (ida(&federation), federation.operator());
    add_beta(&federation);
    operator.cli("sites grant beta ida --role member");
    operator.cli("messages post alpha 'Open on Monday'");
    operator.cli(&format!("messages post beta '{SECRET}'"));
    let lent = federation.user("lent");
    let body = json!({"member_id": "ida", "key": hex::encode(lent.identity().public_key())});
    operator.cli(&format!("submit key.issue '{body}'"));
    let reads = |user: &User<'_>, site: &str, text: &str| {
        user.rest()
            .get(&format!("sites/{site}/messages"))
            .body
            .contains(text)
    };
    assert!(reads(&ida, "beta", SECRET) && reads(&lent, "alpha", "Open on Monday"));
    assert!(!reads(&lent, "beta", SECRET));
}
