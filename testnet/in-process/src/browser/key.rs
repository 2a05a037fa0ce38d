//! What the pages' script `key.js` does when a form is submitted in a browser that holds a key.
//!
//! Keep the two in step. The journeys test the script itself.

use dctrl_auth::{Identity, fresh_request_id};
use dctrl_host::clock::now_ms;
use serde_json::json;
use url::Position;

use super::{Form, dom};
use crate::{Response, Rest};

/// Submits a form that the script would handle, and returns the page to open next or the message
/// of a refusal. Returns `None` for an ordinary form.
pub(super) fn submit(
    client: &Rest,
    key: &Identity,
    cluster: &[u8; 32],
    form: &Form,
) -> Option<Result<String, String>> {
    if form.fields.iter().any(|field| field.name == "_stamp") {
        return Some(sign(client, key, form));
    }
    let consent = |domain: &str, invitation: &str, member_id: &str| {
        let domain = format!("dctrl/{domain}/1\0");
        let invitation = hex::decode(invitation).expect("an invitation's key");
        let bytes = [
            domain.as_bytes(),
            cluster,
            &invitation,
            member_id.as_bytes(),
        ]
        .concat();
        json!({
            "member_id": member_id,
            "key": hex::encode(key.public_key()),
            "proof": hex::encode(key.sign(&bytes)),
            "name": form.value("name"),
        })
    };
    let (here, member_id) = (form.target.path(), form.value("member_id").to_lowercase());
    let response = if let Some(invitation) = &form.invitation {
        client.post(here, &consent("invitation", invitation, &member_id))
    } else if let Some(member_id) = &form.signs_in {
        client.post(here, &consent("key", "", member_id))
    } else if form.is_pairing_request {
        client.post("/me/knock", &consent("key", "", &member_id))
    } else {
        return None;
    };
    Some(match response.status {
        200 => Ok(form.value("_then").to_owned()),
        _ => Err(response.field("detail")),
    })
}

/// Has the node turn the form into actions, and signs them.
fn sign(client: &Rest, key: &Identity, form: &Form) -> Result<String, String> {
    let mut form = form.clone();
    for stamp in form
        .fields
        .iter_mut()
        .filter(|field| field.name == "_stamp")
    {
        stamp.value = format!("{}.{}", now_ms() + 600_000, hex::encode(fresh_request_id()));
    }
    let draft = accepted(form.post(client, &form.target[Position::BeforePath..]))?;
    let all: Vec<String> = serde_json::from_value(draft.json()["sign"].take()).expect("a list");
    let sign = |bytes: &String| hex::encode(key.sign(&hex::decode(bytes).expect("bytes to sign")));
    let body = format!("signatures={}", all.iter().map(sign).collect::<String>());
    Ok(accepted(client.request("POST", &draft.field("finish"), body))?.field("then"))
}

/// The response, or what its error page says.
fn accepted(response: Response) -> Result<Response, String> {
    if response.status == 200 {
        return Ok(response);
    }
    let page = dom::parse(&response.body, true);
    let problem = page.find_all(|element| element.attribute("id") == Some("problem"));
    Err(problem
        .first()
        .map_or(response.to_string(), |element| element.text()))
}
