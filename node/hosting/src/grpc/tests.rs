//! Which token opens an add-on.

use dctrl_auth::{
    Identity,
    token::{self, Terms},
};
use dctrl_host::clock;
use dctrl_proto::status::from_status;

use super::*;
use crate::fixture::{self, CLUSTER, NODE};

fn camera() -> AddonName {
    AddonName {
        site_id: "hall".into(),
        id: "camera".to_owned(),
    }
}

/// With the token of a key that the federation does not know.
fn request<T>(audience: &str, message: T) -> Request<T> {
    let mut terms = Terms::fresh();
    terms.audience = audience.to_owned();
    let key = Identity::from_seed(&[3; 32]);
    let token = token::issue_on(&terms, &key, &CLUSTER, clock::now());
    let mut request = Request::new(message);
    let bearer = format!("Bearer {token}").parse().unwrap();
    request.metadata_mut().insert("authorization", bearer);
    request
}

fn rule<T>(answer: Answer<T>) -> String {
    from_status(&answer.err().unwrap()).unwrap().rule
}

#[tokio::test]
async fn a_token_for_one_command_runs_no_other() {
    let (_folder, hosting) = fixture::hosting();
    let words = |file: &str| vec!["cat".to_owned(), file.to_owned()];
    let audience = camera().audience(NODE, &words("motd"));
    // The token for the right command is accepted, and only its key is refused.
    for (file, expected) in [("motd", "reader.unknown"), ("other", "token.audience")] {
        let asked = ExecRequest {
            addon: Some(camera()),
            command: words(file),
        };
        let answer = hosting.exec(request(&audience, asked)).await;
        assert_eq!(rule(answer), expected, "{file}");
    }
}

#[tokio::test]
async fn a_token_that_only_reads_gets_no_link_to_the_pages_of_an_addon() {
    let (_folder, hosting) = fixture::hosting();
    let answer = hosting.open_addon(request("", camera())).await;
    assert_eq!(rule(answer), "token.audience");
}
