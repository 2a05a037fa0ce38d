//! What the pages' script `key.js` does when a form is submitted in a browser that holds a key.
//!
//! Keep the two in step. The journeys test the script itself.

use dctrl_auth::Identity;
use dctrl_proto::consent::Pending;
use serde_json::{Value, json};

use super::Form;
use crate::{Response, Rest};

/// Submits a form that the script would handle, and returns the page to open next or the message
/// of a refusal. Returns `None` for an ordinary form.
pub(super) fn submit(
    client: &Rest,
    key: &Identity,
    cluster: &[u8; 32],
    form: &Form,
) -> Option<Result<String, String>> {
    let consent = |domain: &str, invitation: &str| {
        let member_id = form.value("member_id").to_lowercase();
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
        })
    };
    let response = if !form.value("_action").is_empty() {
        sign(client, key, form)
    } else if let Some(invitation) = &form.invitation {
        let mut body = consent("invitation", invitation);
        body["name"] = form.value("name").into();
        client.post(form.target.path(), &body)
    } else if form.is_pairing_request {
        client.post("/me/knock", &consent("key", ""))
    } else {
        return None;
    };
    let is_pending = || {
        let reply: Value = serde_json::from_str(&response.body).unwrap_or_default();
        reply["receipt"]["subject"]
            .as_str()
            .and_then(Pending::of)
            .is_some()
    };
    Some(match response.status {
        200..300 if is_pending() => Ok("?pending".to_owned()),
        200..300 => Ok(form.value("_then").to_owned()),
        _ => Err(response.field("detail")),
    })
}

fn sign(client: &Rest, key: &Identity, form: &Form) -> Response {
    let mut payload = payload(form);
    if payload.get("plain").is_some() {
        // The node encrypts personal data before it is signed.
        let sealed = client.post("/me/seal", &payload);
        if sealed.status != 200 {
            return sealed;
        }
        payload = sealed.json();
    }
    client.act(key, form.value("_action"), &payload)
}

/// The form's fixed body, with each field at the path that its name gives.
fn payload(form: &Form) -> Value {
    let mut body = serde_json::from_str(form.value("_body")).unwrap_or_else(|_| json!({}));
    let fields = form.fields.iter();
    for field in fields.filter(|field| !field.name.starts_with('_') && !field.value.is_empty()) {
        let value = match field.kind.as_str() {
            "number" => serde_json::from_str(&field.value).unwrap_or_default(),
            "checkbox" => Value::Bool(true),
            _ => field.value.trim().replace("\r\n", "\n").into(),
        };
        let path = field.name.split('.');
        match path.fold(&mut body, |parent: &mut Value, name| &mut parent[name]) {
            Value::Array(list) => list.push(value),
            other => *other = value,
        }
    }
    body
}
