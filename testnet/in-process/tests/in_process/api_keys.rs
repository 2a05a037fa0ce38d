//! What a program can and cannot do with the token of an API key.

use std::{fs, io};

use dctrl_in_process::{Federation, Options, snapshot};
use dctrl_proto::{bearer::Bearer, v1::ListRequest};
use dctrl_testnet::Client;
use serde_json::Value;
use tokio::runtime::Runtime;

use crate::club::{found_club, start_club};

const MEMBERS: &str = "clubs/alpha/memberships?details=true";
const IBAN: &str = "DE02120300000000202051";

fn create(federation: &Federation, node: u16, id: &str, rights: &str) -> String {
    let line = format!("api-keys create alpha {id} {rights} --out ./{id}.json");
    federation.operator().at_node(node).cli(&line);
    let file = fs::read(federation.path(&format!("{id}.json"))).unwrap();
    let file: Value = serde_json::from_slice(&file).unwrap();
    file["token"].as_str().unwrap().to_owned()
}

#[test]
fn a_key_from_the_browser_reads_what_was_ticked_until_it_is_revoked() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    snapshot!(
        "admin_api_keys",
        admin.open("/desk/settings").follow("API keys")
    );
    let rights = [
        ("Short name", "Wiki"),
        ("Memberships", "yes"),
        ("Email address", "yes"),
    ];
    let page = admin
        .submit("Create an API key", &rights)
        .response()
        .body
        .clone();
    let token = page[page.find("dctrlkey_").unwrap()..][..73].to_owned();
    admin
        .assert_shows("Download the key file")
        .reload()
        .assert_lacks("Download the key file");

    let last_use =
        || federation.operator().json("api-keys list alpha")["keys"][0]["used_at_ms"].as_u64();
    assert_eq!(last_use(), Some(0));
    let program = federation.rest().with_token(&token);
    let carla = &program.get(MEMBERS).json()["views"][0];
    assert_eq!(
        [&carla["details"]["mail"], &carla["details"]["name"]],
        ["carla@example.org", ""]
    );
    assert_eq!(carla["open"], serde_json::json!([]));
    assert!(
        program
            .get("vends")
            .field("detail")
            .contains("the topic `vend.*`")
    );
    assert!(last_use() > Some(0));

    let streams = ["events?topics=membership", "inbox?site_id=alpha"].map(|it| program.stream(it));
    admin.submit("Revoke", &[]);
    for stream in streams {
        let heard = io::read_to_string(stream).unwrap();
        assert!(heard.contains("api_key.unknown"), "{heard}");
    }
    assert_eq!(program.get(MEMBERS).field("rule"), "api_key.unknown");
}

#[test]
fn no_path_shows_a_key_another_sites_member_or_a_field_that_it_does_not_name() {
    let federation = start_club();
    let operator = federation.operator();
    for line in [
        &format!("members enrol alpha dora --plan full --name Dorothea --iban {IBAN}"),
        "sites set other --name Other",
        "club set other --currency EUR --custodians alpha",
        "club plan other full --price 5",
        "members enrol other stranger --plan full --email stranger@example.org",
    ] {
        operator.cli(line);
    }
    operator.cli("key new ./keys/limited.key");
    operator.cli("key add ./keys/limited.key --admin --valid 1");
    let line = "api-keys create alpha all --topic tab --out ./all.json";
    assert_eq!(federation.user("limited").refusal(line), "key.limited");
    let token = create(&federation, 0, "all", "--topic *,*. --field mail");
    let program = federation.rest().with_token(&token);
    let description = federation.rest().get("openapi.json").json();
    let paths = description["paths"].as_object().unwrap().iter();
    let reads = paths.filter(|(path, it)| {
        it["get"].is_object() && !["/events", "/inbox"].contains(&path.as_str())
    });
    let mut seen = String::new();
    for (path, _) in reads {
        let query = match &path[1..] {
            path if path.contains("memberships") => "?details=true",
            "search" => "?text=dorothea",
            _ => "",
        };
        for (site, member) in [("alpha", "dora"), ("other", "stranger")] {
            let path = path[1..]
                .replace("{site_id}", site)
                .replace("{member_id}", member)
                .replace(['{', '}'], "");
            let answer = program.get(&(path.clone() + query)).body.clone();
            for secret in [IBAN, "DE89", "Dorothea", "stranger"] {
                assert!(!answer.contains(secret), "{path}: {answer}");
            }
            seen += &answer;
        }
    }
    assert!(seen.contains("carla@example.org"));
}

#[test]
fn lists_by_grpc_have_exactly_the_topics_of_the_key() {
    let (federation, runtime) = (start_club(), Runtime::new().unwrap());
    let _entered = runtime.enter();
    let grpc = |id: &str, topics: &str| {
        let token = create(&federation, 0, id, &format!("--topic {topics}"));
        let bearer = Bearer::new(move || token.clone());
        Client::new(&federation.api_url(0), bearer).unwrap().grpc()
    };
    for (id, topics, expected) in [
        ("status", "machine.*.status", Some((false, false))),
        ("stock", "machine.m1.status,slot.m1", Some((true, false))),
        (
            "readings",
            "machine.*.status,condition.*",
            Some((false, true)),
        ),
        ("other", "machine.m2.status", None),
    ] {
        let list = runtime.block_on(grpc(id, topics).list_machines(ListRequest::default()));
        let view = list.unwrap().into_inner().machines.pop();
        let parts = view.map(|it| (!it.slots.is_empty(), it.condition.is_some()));
        assert_eq!(parts, expected, "{topics}");
    }
    let list = runtime.block_on(grpc("tabs", "tab").list_tabs(ListRequest::default()));
    let tabs = list
        .unwrap()
        .into_inner()
        .tabs
        .into_iter()
        .filter_map(|it| it.tab);
    let ids = Vec::from_iter(tabs.map(|it| it.member_id.to_string()));
    assert!(
        ids.contains(&"carla".to_owned()) && !ids.contains(&"operator".to_owned()),
        "{ids:?}"
    );
}

#[test]
fn a_token_works_at_one_node_and_a_node_without_the_details_names_the_custodian() {
    let federation = found_club(Federation::start_with(&Options {
        nodes: 2,
        ..Options::default()
    }));
    let token = create(&federation, 1, "list", "--topic membership --field mail");
    let at = |node| {
        federation
            .operator()
            .at_node(node)
            .rest()
            .with_token(&token)
            .get(MEMBERS)
    };
    assert_eq!(
        at(0).field("detail"),
        "This token works only at the node bravo."
    );
    assert_eq!(at(1).field("rule"), "api_key.custodian");
    assert!(at(1).field("detail").contains("Ask alpha"));
}
