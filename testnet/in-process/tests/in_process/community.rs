//! Lists of chores, messages, equipment, storage boxes and search.

use std::thread;

use dctrl_in_process::{Federation, Options, snapshot};

#[test]
fn a_chore_is_done_confirmed_and_rewarded_and_only_one_can_claim_its_next_round() {
    let federation = Federation::start_with(&Options {
        nodes: 4,
        ..Options::default()
    });
    federation.add_site();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let bob = federation.add_member("bob", "Bob");
    operator.cli("tab cash bob --sats 10000 --reason cash");
    bob.cli("lists budget alpha 5000");

    let mut admin = operator.browser();
    admin
        .open("/me/lists")
        .submit("Make it", &[("Its name", "Chores"), ("For", "alpha")]);
    snapshot!("lists", admin);
    let chore = [
        ("What", "Take the bottles back"),
        ("How often", "every 2 weeks"),
        ("Reward in sats", "700"),
        ("New tag", "Kitchen"),
    ];
    admin.follow("Chores").submit("Add", &chore);
    let mut phone = alice.browser();
    snapshot!("list", phone.open(admin.path()));
    phone.submit("It is done", &[]).assert_lacks("[[Confirm]]");
    admin.reload().submit("Confirm", &[]);
    phone.reload().assert_shows("The budget has 4 300");
    assert_eq!(phone.open("/me").text_of("balance"), "700 sats");
    operator.cli("report chores").assert_prints("alice");

    let list = operator.json("lists show chores");
    let claim = format!("tasks claim chores {} --json", list["promises"][0]["id"]);
    let far_bob = bob.at_node(3);
    far_bob.wait_for("lists show chores", "alice has kept 1 of 1");
    let mut outputs = thread::scope(|scope| {
        let other = scope.spawn(|| far_bob.try_cli(&claim));
        [alice.try_cli(&claim), other.join().unwrap()]
    });
    outputs.sort_by_key(|output| output.code);
    assert_eq!(outputs[0].code, 0, "{}", outputs[0]);
    assert_eq!(outputs[1].json()["error"]["rule"], "promise.claimed");
}

#[test]
fn a_list_works_without_scripts() {
    let federation = Federation::start();
    let chore = [
        ("What", "Water the fern"),
        ("Notes", "Not too much.\nRain water."),
    ];
    federation
        .user("alice")
        .sign_in()
        .open("/me/lists")
        .submit("Make it", &[("Its name", "Mine")])
        .follow("Mine")
        .submit_near("Add a chore", "Add", &chore)
        .submit("Save", &[("New tag", "Green")])
        .assert_shows("#green")
        .assert_shows("[Not too much.\\nRain water.]")
        .submit("It is done", &[])
        .assert_shows("Nothing is open.");
}

#[test]
fn members_write_borrow_and_find_only_what_they_may_see() {
    let federation = Federation::start();
    federation.add_site();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let bob = federation.add_member("bob", "Bob");

    let mut phone = alice.browser();
    phone
        .open("/me/messages")
        .submit("Send", &[("Your message", "The <i>broom</i> is broken.")])
        .submit("Save", &[("The new version", "The <i>broom</i> is glued.")])
        .submit_near("Who is connected", "Hide", &[]);
    snapshot!("messages", phone);
    alice
        .cli("present list alpha")
        .assert_prints("you are hidden");

    operator.cli("equipment set broom-1 --site alpha --name Broom");
    operator.cli("sites set roof --name Roof");
    operator.cli("stock send m1 A1 6 roof");
    let mut admin = operator.browser();
    admin
        .open("/me/things")
        .submit("Lend it", &[("To this member", "nobody")])
        .assert_shows("\n! ")
        .submit("Lend it", &[("To this member", "bob")]);
    snapshot!("equipment", admin);
    let broom = operator.cli("equipment show broom-1");
    broom.assert_prints("lent it to bob");

    let flat = bob.create("lists new Flat --share alice");
    bob.cli("tasks add flat Brooms");
    phone
        .open("/me/search")
        .submit("Search", &[("Words", "BRÖOM")]);
    snapshot!("search", phone);
    for kind in ["tasks", "promise"] {
        let found = alice.cli(&format!("search broom --kind {kind}"));
        found.assert_prints("task ");
        assert!(!found.stdout.contains("equipment"), "{}", found.stdout);
    }
    bob.cli("lists set flat --unshare alice");
    assert_eq!(
        phone.reload().text_of("facets"),
        "All 1 message 1 item of equipment"
    );
    phone
        .open(&format!("/me/lists/{flat}"))
        .assert_shows("it is not shared with you");
    let found = operator.cli("search broom");
    found.assert_prints("message 1, promise 1, asset 1");
}

#[test]
fn storage_boxes_are_given_out_and_listed_when_their_member_has_left() {
    let federation = Federation::start();
    federation.add_site();
    let bob = federation.add_member("bob", "Bob");
    let mut admin = federation.operator().browser();
    admin.open("/desk/storage-boxes");
    admin.submit("Save", &[("Label", " A1 "), ("Place", "Cellar <left>")]);
    admin.submit("Give out", &[("Member", "Bob")]);
    admin.submit_near("Add a box", "Save", &[("Label", "A2")]);
    snapshot!("storage_boxes", admin);

    let mut phone = bob.browser();
    phone
        .open("/me/club")
        .assert_shows("Cellar <left>")
        .assert_lacks("A2");
    phone.open("/me/search?q=box").assert_shows("1 storage box");
    bob.cli("members data bob").assert_prints("STORAGE BOXES");
    admin.follow("Bob").assert_shows("Got storage box A1");
    admin
        .open("/me/search?q=cellar")
        .assert_shows("1 storage box");
    admin.follow("A1").assert_shows("In use").assert_lacks("A2");

    admin
        .open("/desk/storage-boxes?show=former")
        .assert_lacks("Cellar");
    bob.cli("sites leave alpha");
    admin.reload().assert_shows("Cellar").assert_lacks("A2");
    admin.submit("Take back", &[]).assert_lacks("Cellar");
    admin
        .open("/desk/storage-boxes?find=cellar")
        .submit("Remove", &[]);
    admin
        .open("/me/search?q=cellar")
        .assert_lacks("storage box");
}
