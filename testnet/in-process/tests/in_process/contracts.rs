//! A contract from its draft to its notice, and its copies.

use std::fs;

use dctrl_in_process::{Browser, Federation, Options, User, snapshot};
use dctrl_proto::{
    bearer::Bearer,
    v1::{BusBody, ContractState, FollowRequest, GetContractRequest, bus_body::Event},
};
use dctrl_testnet::{Client, Grpc};
use prost::Message;
use serde_json::json;
use tokio::runtime::Runtime;

const ADDRESSES: [&str; 2] = [
    "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
    "bcrt1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qzf4jry",
];

#[test]
fn three_parties_sign_a_contract_whose_copy_proves_itself() {
    let federation = Federation::start_with(&Options {
        nodes: 4,
        ..Options::default()
    });
    federation.add_site();
    let mut admin = federation.operator().browser();
    let id = draft(&mut admin);

    let mut phone = federation.user("alice").browser();
    snapshot!(
        "contract_to_sign",
        phone.open("/me").follow("Drinks at alpha")
    );
    phone
        .submit("Sign this version", &[])
        .assert_shows("It waits for copayer-3.");
    let runtime = Runtime::new().unwrap();
    the_last_signature_is_streamed(&federation, &runtime, &id);
    rest_and_grpc_agree(&federation, &runtime, &id);
    a_changed_copy_is_refused(&federation, &id);

    phone.reload().submit("Give notice", &[]);
    snapshot!("contract_after_notice", phone);
}

/// Returns the contract's id.
fn draft(admin: &mut Browser) -> String {
    admin.open("/me/contracts").follow("share");
    snapshot!("contract_terms", admin);
    let terms = [
        ("Title", "Drinks at alpha"),
        ("Member 1", "Alice"),
        ("percent0", "40"),
        ("address0", ADDRESSES[0]),
        ("Member 2", "copayer-3"),
        ("percent1", "12.5"),
        ("Percent for the site", "10"),
    ];
    snapshot!("contract_review", admin.submit("Continue", &terms));
    let text = "Alice fills the machine.\n<b>Empties</b> go back.";
    admin
        .submit("Propose it", &[])
        .assert_shows("This is no address")
        .submit("Continue", &[("address1", ADDRESSES[1])])
        .submit("Propose it", &[("Whatever else", text)]);
    snapshot!("contracts", admin);
    admin
        .follow("Drinks at alpha")
        .submit("Sign this version", &[])
        .assert_shows("It waits for alice, and for copayer-3.");
    admin.path().rsplit('/').next().unwrap().to_owned()
}

fn grpc(federation: &Federation, user: &User<'_>, node: u16) -> Grpc {
    let token = user.token();
    let bearer = Bearer::new(move || token.clone());
    Client::new(&federation.api_url(node), bearer)
        .unwrap()
        .grpc()
}

fn the_last_signature_is_streamed(federation: &Federation, runtime: &Runtime, id: &str) {
    let copayer = federation.user("copayer-3");
    copayer.wait_for("doctor", "waits for your signature");
    let shown = copayer.json(&format!("contracts show {id}"));
    let request = FollowRequest {
        after_height: shown["height"].as_u64().unwrap(),
        after_sub_index: u32::MAX,
        topics: vec!["contract".into()],
        ..FollowRequest::default()
    };
    let follow = async {
        grpc(federation, &federation.operator(), 2)
            .follow(request)
            .await
    };
    let mut stream = runtime.block_on(follow).unwrap().into_inner();
    let digest = shown["versions"][0]["digest"].as_str().unwrap();
    copayer.cli(&format!("contracts sign {id} {}", &digest[..16]));
    let next = async { tokio::time::timeout(dctrl_in_process::TIMEOUT, stream.message()).await };
    let frame = runtime.block_on(next).unwrap().unwrap().unwrap();
    let event = BusBody::decode(frame.body.as_slice()).unwrap().event;
    assert!(
        matches!(&event, Some(Event::Contract(it)) if it.state() == ContractState::Active),
        "{event:?}"
    );
}

fn rest_and_grpc_agree(federation: &Federation, runtime: &Runtime, id: &str) {
    let operator = federation.operator();
    for fields in ["", "state,current.terms.shares"] {
        let request = GetContractRequest {
            id: id.to_owned(),
            fields: vec![fields.to_owned()],
            version: 0,
        };
        let ask = async { grpc(federation, &operator, 0).get_contract(request).await };
        let by_grpc = json!(runtime.block_on(ask).unwrap().into_inner());
        let path = format!("contracts/{id}?fields={fields}");
        let by_rest = operator.rest().get(&path).json();
        assert_eq!(by_rest["contract"], by_grpc["contract"]);
        assert_eq!(by_rest["versions"], by_grpc["versions"]);
        assert_eq!(by_rest["contract"]["state"], "Active");
        assert_eq!(by_rest["contract"]["id"] == id, fields.is_empty());
    }
}

/// Verifying needs nothing but the genesis file.
fn a_changed_copy_is_refused(federation: &Federation, id: &str) {
    let alice = federation.user("alice");
    alice.cli(&format!("contracts export {id} ./copy.json"));
    federation.write("offline.toml", "genesis = 'genesis.json'\n");
    let verify =
        || federation.bare_cli("contracts verify ./copy.json --config ./offline.toml --json");
    let checked = verify().json();
    assert!(
        checked["attested"]["signed"].as_u64() >= Some(3),
        "{checked}"
    );
    assert_eq!(
        checked["version"]["signatures"].as_array().unwrap().len(),
        3
    );

    let copy = fs::read_to_string(federation.path("copy.json")).unwrap();
    for (original, forged) in [
        ("\"member_id\": \"operator\"", "\"member_id\": \"mallory\""),
        ("\"per_mille\": 400", "\"per_mille\": 900"),
    ] {
        federation.write("copy.json", copy.replace(original, forged));
        let refused = verify();
        assert!(
            refused.code != 0 && refused.stderr.contains("contract.copy"),
            "{refused}"
        );
    }
}
