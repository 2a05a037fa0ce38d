//! The admin pages for products, machines and pairing.

use std::io::Cursor;

use dctrl_auth::{Identity, machine_pairing::Request};
use dctrl_in_process::{Federation, snapshot};
use image::{ImageFormat, RgbImage};
use serde_json::json;

pub(crate) fn photo(width: u32, height: u32) -> Vec<u8> {
    let mut file = Cursor::new(Vec::new());
    RgbImage::new(width, height)
        .write_to(&mut file, ImageFormat::Jpeg)
        .unwrap();
    file.into_inner()
}

#[test]
fn a_product_is_added_with_a_photo_put_in_a_slot_and_repriced_while_the_machine_runs() {
    let federation = Federation::start();
    federation.add_site();
    let _machine = federation.start_machine();
    let mut admin = federation.operator().browser();
    let product = [
        ("Name", "Flora Power"),
        ("Price", "1,80 EUR"),
        ("Put it in a slot", "M1, slot A3"),
        ("Units put in", "8"),
    ];
    admin
        .open("/desk/products")
        .upload("Save", &product, "notes.jpg", "no picture")
        .assert_shows("! Photo: ");
    snapshot!(
        "admin_products",
        admin.upload("Save", &product, "IMG_0001.JPG", photo(1200, 90))
    );
    snapshot!(
        "admin_product",
        admin
            .follow("Flora Power")
            .submit("Save", &[("Price", "2")])
    );
    snapshot!("admin_machines", admin.follow("Machines"));
    snapshot!("admin_machine", admin.follow("M1"));

    federation
        .browser()
        .open("/m/m1")
        .assert_shows("Flora Power")
        .assert_shows("2.00");
    let guest = federation.rest();
    let picture = guest.get(&guest.get("/m/m1/photos").field("flora-power"));
    assert_eq!(
        (picture.status, picture.header("content-type")),
        (200, "image/jpeg")
    );
}

#[test]
fn a_form_of_which_only_a_part_succeeds_says_which() {
    let federation = Federation::start();
    federation.add_site();
    let mut admin = federation.operator().browser();
    let product = [
        ("Name", "Tea"),
        ("Price", "900"),
        ("Put it in a slot", "M1, slot A3"),
        ("Units put in", "99"),
    ];
    snapshot!(
        "admin_partly_saved",
        admin.open("/desk/products").submit("Save", &product)
    );
}

#[test]
fn a_slot_that_the_agent_cannot_serve_is_on_the_list_with_its_reason() {
    let federation = Federation::start();
    let _machine = federation.start_machine();
    let operator = federation.operator();
    operator.cli("slots set --machine m1 --slot Z9 --product cookies --capacity 12");
    for words in ["Slot Z9 of M1 cannot sell", "has motors for A1"] {
        operator.browser().open("/desk").assert_shows(words);
        operator.try_cli("doctor").assert_prints(words);
    }
}

#[test]
fn an_agent_is_paired_by_its_code_and_only_it_gets_the_fob_key() {
    let federation = crate::club::start_club();
    let (agent, other) = (Identity::generate().unwrap(), Identity::generate().unwrap());
    let request = Request {
        key: agent.public_key(),
        curve_key: agent.curve_public(),
        is_door: true,
        is_workshop: false,
        needs_fob_key: true,
        slots: Vec::new(),
    };
    let announce = |request: &Request| federation.rest().post("/pair", &json!(request)).json();
    assert_eq!(announce(&request)["machine_id"], "");

    let (mut admin, code) = (
        federation.operator().browser(),
        request.code(&federation.cluster()),
    );
    snapshot!("admin_pair", admin.open("/desk/pair"));
    admin
        .submit("Continue", &[("Pairing code", "AAAA-AAAA-AAAA")])
        .assert_shows("No machine shows this code")
        .submit(
            "Continue",
            &[("Pairing code", &code.to_lowercase().replace('-', " "))],
        )
        .submit("Pair", &[("Name", "Front door")])
        .assert_shows("Paired Front door.");
    let reply = announce(&request);
    assert!(
        reply["machine_id"] == "front-door" && reply["fob_key"].is_object(),
        "{reply}"
    );
    let reply = announce(&Request {
        curve_key: other.curve_public(),
        ..request
    });
    assert!(reply["fob_key"].is_null(), "{reply}");

    admin
        .follow("Fobs")
        .submit(
            "Give",
            &[
                ("Number on the fob", "0012345678"),
                ("Member", "Carla Weiß"),
            ],
        )
        .assert_shows("Gave the fob to Carla Weiß.")
        .submit("Block", &[])
        .assert_shows("Blocked 1");

    // With the key in the vault, a member list brings its fobs along. Ida's can be two, or one.
    let list = "Name;Fobs\nIda Falk;1234, 5678\nUdo Lenz;0007654321";
    admin
        .open("/desk/import")
        .upload("Upload and check", &[], "list.csv", list)
        .assert_shows("| Ida Falk | ✕ Not imported")
        .submit("Import 1 member", &[])
        .open("/desk/fobs")
        .assert_shows("| [Udo Lenz]")
        .assert_lacks("Ida Falk");
}

#[test]
fn a_reader_that_is_added_after_pairing_gets_the_fob_key() {
    let federation = crate::club::start_club();
    let agent = Identity::generate().unwrap();
    let mut admin = federation.operator().browser();
    for needs_fob_key in [false, true] {
        let request = Request {
            key: agent.public_key(),
            curve_key: agent.curve_public(),
            is_door: true,
            is_workshop: false,
            needs_fob_key,
            slots: Vec::new(),
        };
        let announce = || federation.rest().post("/pair", &json!(request)).json();
        assert!(announce()["fob_key"].is_null());
        let code = request.code(&federation.cluster());
        admin
            .open("/desk/pair")
            .submit("Continue", &[("Pairing code", &code)]);
        match needs_fob_key {
            false => admin.submit("Pair", &[("Name", "Front")]),
            true => admin.assert_shows("has a new reader").submit("Pair", &[]),
        };
        let reply = announce();
        assert_eq!(reply["machine_id"], "front");
        assert_eq!(reply["fob_key"].is_object(), needs_fob_key);
    }
}

#[test]
fn a_pairing_form_that_is_never_signed_gives_no_fob_key_to_another_site() {
    let federation = crate::club::start_club();
    let (operator, agent) = (federation.operator(), federation.user("agent").identity());
    let request = Request {
        key: agent.public_key(),
        curve_key: agent.curve_public(),
        is_door: true,
        is_workshop: false,
        needs_fob_key: true,
        slots: Vec::new(),
    };
    let announce = || federation.rest().post("/pair", &json!(request)).json();
    announce();
    let (code, end) = (
        request.code(&federation.cluster()),
        dctrl_host::clock::now_ms() + 60_000,
    );
    let form = format!("code={code}&name=Door&_stamp={end}.1");
    assert_eq!(
        operator
            .rest()
            .request("POST", "/desk/do/pair?site=alpha", form)
            .status,
        200
    );

    operator.cli("sites set south --name South");
    operator.cli("machines set thief --site south --public-key ./keys/agent.key");
    let reply = announce();
    assert!(
        reply["machine_id"] == "thief" && reply["fob_key"].is_null(),
        "{reply}"
    );
}
