//! The steps between sending a form and seeing its result.

use dctrl_host::clock::now_ms;
use dctrl_in_process::Federation;
use serde_json::json;

/// A batch can end while its progress page is being rendered. Here a second batch, which is never
/// signed, keeps a progress page open after the first has ended.
#[test]
fn a_progress_page_leaves_the_confirmation_for_the_next_page() {
    let federation = Federation::start();
    federation
        .operator()
        .cli("tab cash alice --sats 1000 --reason cash");
    let alice = federation.user("alice");
    let client = alice.rest();
    let [signed, unsigned] = [100, 200].map(|sats| {
        let stamp = format!("{}.0", now_ms() + 600_000);
        let body = json!({"to_member_id": "operator", "sats": sats});
        let form = format!("_action=tab.transfer&_stamp={stamp}&_body={body}");
        client.request("POST", "/me/sign", form)
    });
    let bytes = hex::decode(signed.json()["sign"][0].as_str().unwrap()).unwrap();
    let signatures = format!("signatures={}", hex::encode(alice.identity().sign(&bytes)));
    let finished = client.request("POST", &signed.field("finish"), signatures);
    assert_eq!(finished.status, 200, "{finished}");

    assert_eq!(client.get(&unsigned.field("finish")).header("refresh"), "1");

    let confirmation = alice.browser().open("/me").text_of("done");
    assert!(confirmation.contains("100"), "{confirmation}");
}
