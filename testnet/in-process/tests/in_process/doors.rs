//! Doors and fobs, as far as they need no reader.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};

use dctrl_auth::{
    Identity,
    machine_pairing::{Reply, Request},
    sealed,
};
use dctrl_in_process::{Federation, Options, snapshot};
use serde_json::{Value, json};

/// A club's door, whose agent the test plays.
pub(crate) struct Door<'f> {
    federation: &'f Federation,
    key: Identity,
    fob_key: Identity,
    reports: u64,
}

impl<'f> Door<'f> {
    pub(crate) fn pair(federation: &'f Federation) -> Self {
        let key = Identity::generate().unwrap();
        let request = Request {
            key: key.public_key(),
            curve_key: key.curve_public(),
            is_door: true,
            is_workshop: false,
            needs_fob_key: true,
            slots: Vec::new(),
        };
        let announce = || federation.rest().post("/pair", &json!(request)).json();
        announce();
        federation
            .operator()
            .browser()
            .open("/desk/pair")
            .submit(
                "Continue",
                &[("Pairing code", &request.code(&federation.cluster()))],
            )
            .submit("Pair", &[("Name", "Front")]);
        let reply: Reply = serde_json::from_value(announce()).unwrap();
        let seed = sealed::unwrap(&reply.fob_key.unwrap(), &key.curve_secret().into());
        let fob_key = Identity::from_seed(&seed.unwrap());
        Self {
            federation,
            key,
            fob_key,
            reports: 0,
        }
    }

    fn says(&self, action: &str, mut body: Value) {
        (body["machine_id"], body["incarnation"]) = ("front".into(), 1.into());
        let answer = self.federation.rest().act(&self.key, action, &body);
        assert_eq!(answer.json()["stage"], "Final", "{}", answer.json());
    }

    pub(crate) fn report(&mut self, mut body: Value) {
        self.reports += 1;
        body["number"] = self.reports.into();
        body["observed_at_ms"] = dctrl_host::clock::now_ms().into();
        self.says("machine.report", body);
    }

    /// Its reader reads this number. Returns the id of that fob.
    fn read(&mut self, number: u128) -> String {
        let id = hex::encode(self.fob_key.fob(number).id());
        self.report(json!({"sensor": "fob", "passage": {"fob_id": id, "verdict": "NotListed"}}));
        id
    }

    fn knows(&self, fob_id: &str) -> bool {
        let issued = self.federation.operator().json("fobs list --site alpha");
        issued["fobs"].to_string().contains(fob_id)
    }
}

/// How a club has listed a fob, and what its door reads.
const FOBS: [(&str, u128); 5] = [
    ("010063E9AE", 0x63_e9ae),
    ("0045131261", 0xb0_a5fd),
    ("17642493", 0xb0_a5fd),
    ("1E:A6:86:71", 0x7186_a61e),
    ("1E:A6:86:71", 0x86_a61e),
];

#[test]
fn a_listed_fob_becomes_the_one_that_the_door_reads_however_the_club_has_written_it() {
    for (listed, read) in FOBS {
        let federation = crate::club::start_club();
        let (mut door, mut admin) = (Door::pair(&federation), federation.operator().browser());
        let (list, known) = (
            format!("Name;Fob\nIda Falk;{listed}"),
            [("Whose fob", "Ida Falk")],
        );
        admin
            .open("/desk/import")
            .upload("Upload and check", &[], "list.csv", list)
            .submit("Check this fob", &known)
            .assert_shows("No reader of this club has seen");
        let fob_id = door.read(read);
        admin
            .submit("Check this fob", &known)
            .submit("Read the file again", &[])
            .assert_shows("The reader has seen the fob of Ida Falk.")
            .submit("Import 1 member", &[]);
        assert!(door.knows(&fob_id), "{listed}");
    }
}

#[test]
fn commands_find_the_format_too_and_name_a_fob_that_would_settle_a_doubt() {
    let federation = crate::club::start_club();
    let (mut door, operator) = (Door::pair(&federation), federation.operator());
    door.fob_key.save(&federation.path("fob.key")).unwrap();
    federation.write(
        "list.csv",
        "Name;Fob\nIda Falk;010063E9AE\nUdo Lenz;0102B0A5FD",
    );
    let import = |known: &str| {
        format!(
            "members import alpha ./list.csv --fob-key ./fob.key --seen-at front --known-fob {known}"
        )
    };
    assert_eq!(operator.refusal(&import("010063E9AE")), "fob.unread");
    // Its fourth byte is 0, so it does not show that the reader drops that byte.
    let ida = door.read(0x63_e9ae);
    let tried = operator.cli(&(import("010063E9AE") + " --dry-run"));
    tried.assert_prints("try the fob in line 3");
    let udo = door.read(0xb0_a5fd);
    operator
        .cli(&import("0102B0A5FD"))
        .assert_prints("--hex --fob-bits last-24");
    assert!(door.knows(&ida) && door.knows(&udo));
    operator.cli("fobs add carla 1E:A6:86:71 --site alpha --fob-key ./fob.key --fob-reversed");
    let carla = door.read(0x7186_a61e);
    assert!(door.knows(&carla));
    let lost = operator.try_cli(&format!("fobs revoke {carla}"));
    assert!(
        lost.to_string().contains("add --member or --site"),
        "{lost}"
    );
}

#[test]
fn opening_hours_are_set_for_a_role_and_a_group_and_a_door_is_opened_to_everyone() {
    let federation = crate::club::start_club();
    let (door, operator) = (Door::pair(&federation), federation.operator());
    operator.cli("members enrol alpha alice --plan full --groups wood");
    door.says(
        "machine.heartbeat",
        json!({"ready": true, "nonce": "00".repeat(8)}),
    );
    assert_eq!(
        operator.refusal("doors hours front --for members"),
        "door.group"
    );
    operator.cli("doors hours front --for wood --days sun");
    operator.cli("doors hours front --for wood --days sun --remove");
    operator.cli("doors hours front --for Member --days mon-fri --from 8 --until 10pm");
    let wood = [
        ("For", "The group wood"),
        ("Saturday", "yes"),
        ("From", "18:00"),
        ("Until", "02:00"),
    ];
    let mut admin = operator.browser();
    admin
        .open("/desk/doors")
        .submit_near("Once members have hours", "Save", &wood)
        .assert_shows("Monday–Friday, 08:00–22:00")
        .assert_shows("Saturday, 18:00–02:00 the next day");
    operator
        .cli("doors list")
        .assert_prints("The group wood (Saturday");
    federation
        .user("alice")
        .browser()
        .open("/me/fobs")
        .assert_shows("Saturday, 18:00");
    admin
        .submit_near("The group wood: Saturday", "Remove", &[])
        .assert_lacks("18:00–02:00")
        .submit("Unlock", &[])
        .assert_shows("It is open to everyone until")
        .submit("Lock again", &[])
        .assert_lacks("It is open to everyone until")
        .assert_shows("Opened to everyone");
    operator.cli("doors unlock front");
    operator
        .cli("doors list")
        .assert_prints("Open to everyone until");
    operator.cli("doors lock front");
    operator.cli("doors hours front --remove-all");
    operator.cli("doors list").assert_prints("For: member.");
    federation.assert_consistent();
}

#[test]
fn a_blocked_fob_that_a_reader_has_seen_is_not_offered_as_a_new_one() {
    let federation = crate::club::start_club();
    let mut door = Door::pair(&federation);
    door.read(7_654_321);
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/fobs")
        .assert_shows("Give it to a member")
        .submit_near("Go on only if", "Give", &[("Member", "Carla Weiß")])
        .submit("Block", &[]);
    door.read(7_654_321);
    admin
        .open("/desk/fobs")
        .assert_lacks("Give it to a member")
        .assert_shows("> Blocked fobs that were held to a reader");
}

#[test]
fn a_member_sees_a_fob_and_the_operator_sees_the_door() {
    let federation = Federation::start();
    federation.add_site();
    let operator = federation.operator();
    for line in [
        "key new ./fob.key",
        "key new ./front.key",
        "machines set front --site alpha --public-key ./front.key",
        "doors set front --name Workshop --by-phone true",
        "fobs add alice 0007654321 --site alpha --fob-key ./fob.key --label red",
    ] {
        operator.cli(line);
    }
    snapshot!("admin_doors", operator.browser().open("/desk/doors"));
    snapshot!("admin_fobs", operator.browser().open("/desk/fobs"));
    snapshot!(
        "me_fobs",
        federation.user("alice").browser().open("/me/fobs")
    );
    snapshot!(
        "cli_doors",
        operator.transcript(&["doors list", "fobs list alice"])
    );
}

#[test]
fn metrics_show_a_reading_in_its_unit() {
    let address = TcpListener::bind("127.0.0.1:0")
        .unwrap()
        .local_addr()
        .unwrap();
    let federation = crate::club::found_club(Federation::start_with(&Options {
        settings: format!("[telemetry]\nlisten = '{address}'"),
        ..Options::default()
    }));
    let reading =
        json!({"sensor": "hall", "words": "hall is 4.5 °C", "value": 4500, "decimals": 3});
    Door::pair(&federation).report(reading);
    let (mut scrape, mut answer) = (TcpStream::connect(address).unwrap(), String::new());
    scrape
        .write_all(b"GET /metrics HTTP/1.1\r\nhost: here\r\nconnection: close\r\n\r\n")
        .unwrap();
    scrape.read_to_string(&mut answer).unwrap();
    assert!(answer.contains("sensor=\"hall\"} 4.5\n"), "{answer}");
}
