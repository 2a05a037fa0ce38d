//! Messages in JSON.

use dctrl_proto::action::{ACTIONS, Payload};
use dctrl_proto::v1::{ProductSet, SubmitRequest, TabTransfer};

#[test]
fn a_list_is_refused_where_a_message_belongs() {
    for action in ACTIONS {
        assert!(action.payload_from_json("[]").is_err(), "{}", action.name);
    }
    for (action, json) in [
        (TabTransfer::ACTION, r#"["mallory", 500]"#),
        (ProductSet::ACTION, r#"{"product": ["mate"]}"#),
        (
            ProductSet::ACTION,
            r#"{"product": {"price": {"price_fiat": ["EUR", 5]}}}"#,
        ),
    ] {
        let message = action.payload_from_json(json).unwrap_err().message;
        assert!(message.contains("expected an object"), "{message}");
    }
    assert!(serde_json::from_str::<SubmitRequest>("[]").is_err());
    assert!(serde_json::from_str::<SubmitRequest>(r#"{"action": []}"#).is_err());
    assert!(serde_json::from_str::<SubmitRequest>(r#"{"action": {}}"#).is_ok());
}

#[test]
fn every_payload_is_read_back_as_it_was_written() {
    for action in dctrl_proto::action::ACTIONS {
        let payload = action.payload_from_json(action.example).unwrap();
        let json = action.payload_to_json(&payload).to_string();
        assert_eq!(action.payload_from_json(&json), Ok(payload), "{json}");
    }
}
