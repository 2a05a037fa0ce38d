//! Whether the club is open, its calendar feeds, and its notices to chats.

use dctrl_in_process::{Federation, Options, Receiver, snapshot};
use dctrl_proto::calendar::{Day, Zone};
use serde_json::{Value, json};

use crate::{club::found_club, doors::Door};

const PLACE: [(&str, &str); 2] = [("Latitude", "52,52° N"), ("Longitude", "13.405")];

fn start(settings: String) -> Federation {
    let federation = found_club(Federation::start_with(&Options {
        settings,
        has_bitcoin: false,
        ..Options::default()
    }));
    federation
        .operator()
        .cli("members enrol alpha alice --plan full --name 'Alice Full'");
    federation.write("words", "Matrix Discord Slack");
    federation
}

/// Adds a tool that needs no training, and returns its id.
fn add_laser(federation: &Federation) -> String {
    let operator = federation.operator();
    operator.cli(r#"submit workshop.set '{"site_id": "alpha", "is_on": true}'"#);
    let rules = json!({"name": "Laser; 60 W", "booking_minutes_max": 240, "days_ahead": 7, "bookings_max": 2, "offline_hours": 24});
    operator.create(&format!(
        "submit tool.set '{}'",
        json!({"site_id": "alpha", "rules": rules})
    ))
}

#[test]
fn the_public_learns_whether_the_club_is_open_and_nothing_about_who_is_there() {
    let federation = start(String::new());
    let (mut door, rest) = (Door::pair(&federation), federation.rest());
    door.report(json!({"sensor": "lever", "words": "lever is 0", "value": 0}));
    let (mut admin, mut alice) = (
        federation.operator().browser(),
        federation.user("alice").browser(),
    );
    assert_eq!(rest.get("/spaceapi/alpha").status, 404, "it is off");
    alice.open("/me").assert_lacks("Closed");
    snapshot!(
        "admin_space_off",
        admin.open("/desk/settings").follow("Open or closed")
    );
    admin
        .submit("Publish", &[("Latitude", "152"), PLACE[1]])
        .assert_shows("from -90 to 90");
    admin.submit(
        "Publish",
        &[
            PLACE[0],
            PLACE[1],
            ("Website", "club.example"),
            ("While this door", "Front"),
        ],
    );
    snapshot!("admin_space", admin);
    let answer = rest.get("/spaceapi/alpha");
    assert_eq!(answer.header("access-control-allow-origin"), "*");
    let mut document = answer.json();
    assert!(document["location"]["timezone"].take().is_string());
    snapshot!("spaceapi", format!("{document:#}"));

    alice
        .open("/me")
        .assert_shows("Closed")
        .assert_lacks("Announce");
    admin.submit("Save", &[("Every member can", "yes")]);
    alice
        .open("/me")
        .submit("Announce that we are open", &[])
        .assert_shows("announced as open until");
    let mut open = rest.get("/spaceapi/alpha").json();
    assert!(open["state"]["lastchange"].take().is_u64());
    assert_eq!(open["state"], json!({"open": true, "lastchange": null}));
    alice
        .submit("End the announcement", &[])
        .assert_shows("Closed");

    admin
        .open("/desk/space")
        .submit("Save", &[("While this switch", "Front: lever")]);
    assert_eq!(
        rest.get("/spaceapi/alpha").json()["state"],
        json!({}),
        "the door is silent"
    );
    admin.submit("Stop publishing", &[]);
    assert_eq!(rest.get("/spaceapi/alpha").status, 404);
}

/// Alice and the operator book the laser for that day, and she has a task that is due then.
fn fill_day(federation: &Federation, tool_id: &str, day: Day) {
    let alice = federation.user("alice");
    for (user, hour) in [(&alice, 10), (&federation.operator(), 14)] {
        let [from_ms, until_ms] = [hour, hour + 1].map(|hour| Zone::default().at_ms(day, hour));
        user.cli(&format!(
            "submit booking.make '{}'",
            json!({"tool_id": tool_id, "from_ms": from_ms, "until_ms": until_ms})
        ));
    }
    let list_id = alice.create(r#"submit list.set '{"name": "Mine"}'"#);
    for fields in [
        json!({"title": "Sweep, then mop", "due_on": day.to_string()}),
        json!({"title": "Some day"}),
    ] {
        alice.cli(&format!(
            "submit promise.make '{}'",
            json!({"list_id": list_id, "kind": "Pledge", "fields": fields})
        ));
    }
}

#[test]
fn a_member_subscribes_to_her_own_calendar_and_a_tools_and_revokes_them() {
    let federation = start(String::new());
    let (tool_id, rest) = (add_laser(&federation), federation.rest());
    let day = Zone::default().day(dctrl_host::clock::now_ms()).plus(2);
    fill_day(&federation, &tool_id, day);
    let mut phone = federation.user("alice").browser();
    phone.open("/me/account").assert_lacks("Calendar feeds");
    let mut admin = federation.operator().browser();
    snapshot!(
        "admin_calendars",
        admin.open("/desk/settings").follow("Calendar feeds")
    );
    admin.submit("Switch on calendar feeds", &[]);

    phone
        .open(&format!("/me/tools/{tool_id}"))
        .follow("Subscribe in your calendar app");
    let [own, tool] = ["My bookings", "Laser"].map(|name| {
        let url = phone
            .submit_near(name, "Create an address", &[])
            .value_of("calendar-address");
        url.strip_prefix(&federation.pages_url(0))
            .unwrap()
            .to_owned()
    });
    snapshot!(
        "me_calendars",
        phone
            .open("/me/account")
            .follow("Subscribe in your calendar app")
    );
    let entries = |path: &str| {
        let body = rest
            .get(path)
            .body
            .replace(&day.to_string().replace('-', ""), "DAY");
        let lines = body
            .lines()
            .filter(|it| it.starts_with("SUMMARY") || it.starts_with("DTSTART"));
        Vec::from_iter(lines).join(" ")
    };
    assert_eq!(
        entries(&own),
        r"DTSTART:DAYT100000Z SUMMARY:Laser\; 60 W DTSTART;VALUE=DATE:DAY SUMMARY:Sweep\, then mop"
    );
    assert_eq!(
        entries(&tool),
        r"DTSTART:DAYT100000Z SUMMARY:Laser\; 60 W is booked DTSTART:DAYT140000Z SUMMARY:Laser\; 60 W is booked"
    );
    assert!(!rest.get(&tool).body.to_lowercase().contains("alice"));
    phone.submit_near("Laser", "Revoke", &[]);
    assert_eq!([&own, &tool].map(|it| rest.get(it).status), [200, 404]);
    phone.submit_near("My bookings", "Replace the address", &[]);
    assert_eq!(rest.get(&own).status, 404);
}

fn body(receiver: &Receiver) -> Value {
    serde_json::from_str(&receiver.take().body).unwrap()
}

/// Whether a file of the node, such as a table of its store or its log, has this text.
fn is_on_disk(folder: &std::path::Path, text: &str) -> bool {
    std::fs::read_dir(folder)
        .unwrap()
        .flatten()
        .any(|entry| match entry.path().is_dir() {
            true => is_on_disk(&entry.path(), text),
            false => String::from_utf8_lossy(&std::fs::read(entry.path()).unwrap_or_default())
                .contains(text),
        })
}

/// Causes one event of each kind but the first, and some that are private.
fn cause_events(federation: &Federation, tool_id: &str) {
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    alice.cli(r#"submit message.post '{"site_id": "alpha", "text": "Private", "member_ids": ["operator"]}'"#);
    operator.cli(
        r#"submit message.post '{"site_id": "alpha", "text": "Private", "group": "operator"}'"#,
    );
    alice.cli("messages post alpha '@everyone *pizza*'");
    for (user, list, title) in [
        (&alice, json!({"name": "Mine"}), "Private"),
        (
            &operator,
            json!({"name": "Ours", "site_id": "alpha"}),
            "Sweep",
        ),
    ] {
        let list_id = user.create(&format!("submit list.set '{list}'"));
        user.cli(&format!(
            "submit promise.make '{}'",
            json!({"list_id": list_id, "kind": "Chore", "fields": {"title": title}})
        ));
    }
    alice.cli(&format!(
        "submit tool.lock '{}'",
        json!({"tool_id": tool_id, "reason": "It smokes"})
    ));
    let mut door = Door::pair(federation);
    for value in [9, 10] {
        door.report(
            json!({"sensor": "fridge", "words": "fridge is warm", "value": value, "alarm": true}),
        );
    }
    federation
        .add_member("nina", "Nina")
        .cli(r#"submit membership.apply '{"site_id": "alpha", "plan_id": "full"}'"#);
}

#[test]
fn a_chat_gets_each_chosen_event_once_and_nothing_that_is_private() {
    let receiver = Receiver::start();
    let federation = start(receiver.settings());
    let (tool_id, operator) = (add_laser(&federation), federation.operator());
    let (mut admin, url) = (
        operator.browser(),
        receiver.url("/api/webhooks/1/very-secret"),
    );
    snapshot!(
        "admin_chats_empty",
        admin.open("/desk/settings").follow("Chat notices")
    );
    let mut fields = vec![("Name", "General"), ("Webhook address", &url)];
    let kinds = [
        "The club opens",
        "A member writes",
        "The club has a new",
        "A tool is",
        "A machine jams",
        "Somebody applies",
    ];
    fields.extend(kinds.map(|it| (it, "yes")));
    receiver.answer_with(404);
    admin
        .submit_near("Add Discord", "Connect", &fields)
        .assert_shows("refused the notice with the status 404");
    receiver.answer_with(200);
    admin
        .submit_near("Add Discord", "Connect", &fields)
        .assert_shows("The chat is connected");
    assert_eq!(
        receiver.take().line,
        "POST /api/webhooks/1/very-secret?wait=true"
    );
    snapshot!("admin_chats", admin);

    admin
        .open("/desk/space")
        .submit("Publish", &PLACE)
        .submit("Announce that we are open", &[]);
    admin.submit("Save", &[("Street address", "Here")]);
    cause_events(&federation, &tool_id);
    let notices = [0; 6].map(|_| {
        body(&receiver)["content"]
            .as_str()
            .unwrap()
            .replace('\u{200b}', "·")
    });
    snapshot!("chat_notices", notices.join("\n"));
    let home = federation.path("node-1");
    assert!(is_on_disk(&home, "general") && !is_on_disk(&home, "very-secret"));
}

#[test]
fn a_notice_waits_for_a_chat_that_is_down_and_matrix_gets_it_under_its_own_id() {
    let receiver = Receiver::start();
    let mut federation = start(receiver.settings());
    let (mut admin, server) = (federation.operator().browser(), receiver.url("/"));
    let fields = |room| {
        [
            ("Name", "a"),
            ("Homeserver", &*server),
            ("Room ID", room),
            ("Password or", "syt_1"),
            ("A member writes", "yes"),
        ]
    };
    admin
        .open("/desk/chats")
        .submit("Connect", &fields("#general:example.org"))
        .assert_shows("exclamation mark");
    let elsewhere = [
        ("Name", "a"),
        (
            "Webhook address",
            &format!("{}/hook", federation.pages_url(0)),
        ),
        ("A tool", "yes"),
    ];
    admin
        .submit_near("Add Slack", "Connect", &elsewhere)
        .assert_shows("ask whoever runs the server");
    admin.submit("Connect", &fields("!room:example.org"));
    let first = receiver.take();
    assert!(
        first
            .line
            .starts_with("PUT /_matrix/client/v3/rooms/%21room%3Aexample.org/send/m.room.message/")
    );
    assert_eq!(first.authorization, "Bearer syt_1");

    receiver.answer_with(502);
    federation.operator().cli("messages post alpha Hello");
    admin.wait_for("the receiver answers 502");
    federation.while_stopped(0, || receiver.answer_with(200));
    admin.open("/desk/chats");
    let notice = receiver.take();
    assert!(
        notice.line.contains("/m.room.message/msg_") && notice.body.contains(": Hello"),
        "{notice:?}"
    );

    admin
        .submit("Save", &[("A member writes", "no")])
        .assert_shows("at least one");
    admin
        .submit("Remove", &[])
        .assert_shows("its address is deleted");
}

#[test]
fn matrix_gives_a_lasting_token_for_a_password_and_the_board_hears_at_once_when_it_ends() {
    let receiver = Receiver::start();
    let federation = start(receiver.settings());
    let (operator, server) = (federation.operator(), receiver.url("/"));
    operator.cli("members details operator --email board@example.org");
    let fields = |user, secret| {
        [
            ("Name", "a"),
            ("Homeserver", &*server),
            ("Room ID", "!room:example.org"),
            ("User name", user),
            ("Password or", secret),
            ("A member writes", "yes"),
        ]
    };
    let mut admin = operator.browser();
    admin
        .open("/desk/chats")
        .submit("Connect", &fields("", "mat_1"))
        .assert_shows("would soon expire");
    admin
        .submit("Connect", &fields("bot", "grün & <rot>"))
        .assert_shows("refused the login");
    let login = receiver.take();
    let asked: Value = serde_json::from_str(&login.body).unwrap();
    assert_eq!(login.line, "POST /_matrix/client/v3/login");
    assert!(asked["password"] == "grün & <rot>" && asked["refresh_token"].is_null());

    receiver.reply_with(r#"{"access_token": "mct_1"}"#);
    admin.submit("Connect", &fields("bot", "grün & <rot>"));
    assert_eq!(
        [0; 2].map(|_| receiver.take().authorization),
        ["", "Bearer mct_1"]
    );
    receiver.answer_with(401);
    operator.cli("messages post alpha Hello");
    admin.wait_for("Paused (the chat refuses its token");
    let email = federation.mailbox().take("board@example.org", "webhook");
    assert!(email.to_string().contains("add it again"), "{email}");
}
