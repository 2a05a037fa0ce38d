//! An action's way, in the journal of each node under its request id.

use dctrl_consensus::Transaction;
use dctrl_proto::{
    action::{self, Retention, action_id},
    v1::{ActionBody, Receipt, Refusal, RefusalCode, SignedAction, Submitted},
};
use dctrl_telemetry::{Journal, Level};
use prost::Message;

/// Of one block; a node under load has other things to do.
pub(crate) const ACTIONS_MAX: usize = 32;

/// Signs of life would be most of the log.
fn log_action(
    action: &SignedAction,
    source: &str,
    message: &str,
    refusal: Option<&Refusal>,
    height: Option<u64>,
) {
    let body = ActionBody::decode(action.body.as_slice()).unwrap_or_default();
    if !action::find(&body.name).is_ok_and(|it| it.retention == Retention::ForEver) {
        return;
    }
    let fields = [
        ("request_id", Some(hex::encode(&body.request_id))),
        ("action_id", Some(hex::encode(action_id(action)))),
        ("action", Some(body.name)),
        ("height", height.map(|it| it.to_string())),
        // Its words may name people.
        ("refused", refusal.map(|it| it.rule.clone())),
    ];
    let fields = fields
        .into_iter()
        .filter_map(|(name, value)| Some((name.to_owned(), value?)));
    Journal::global().add(Level::Info, source, message, fields.collect());
}

/// Somebody has handed it to this node.
pub(crate) fn handed_in(action: &SignedAction, outcome: &Result<Submitted, Refusal>) {
    match outcome {
        Ok(_) => log_action(action, "action.taken", "an action is taken", None, None),
        // Strangers can bring any number.
        Err(refusal) if matches!(refusal.code(), RefusalCode::Unauth | RefusalCode::Invalid) => {}
        Err(refusal) => log_action(
            action,
            "action.refused",
            "an action is refused at once",
            Some(refusal),
            None,
        ),
    }
}

/// A block that began with these transactions is durable.
pub(crate) fn ordered(transactions: &[Transaction], receipts: &[Receipt]) {
    for receipt in receipts {
        dctrl_telemetry::count_action(&receipt.name, receipt.refusal.is_some());
    }
    for action in transactions
        .iter()
        .filter_map(|it| SignedAction::decode(it.bytes.as_ref()).ok())
    {
        let id = action_id(&action);
        if let Some(receipt) = receipts
            .iter()
            .take(ACTIONS_MAX)
            .find(|one| one.action_id == id)
        {
            log_action(
                &action,
                "action.ordered",
                "an action is ordered",
                receipt.refusal.as_ref(),
                Some(receipt.height),
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::{action::Payload, v1::FilePut};
    use dctrl_telemetry::Filter;

    use super::*;

    #[test]
    fn refusals_that_any_stranger_can_cause_stay_out_of_the_log() {
        let (folder, journal) = (tempfile::tempdir().unwrap(), Journal::global());
        let retention = dctrl_telemetry::Retention { days: 1, mib: 1 };
        journal.keep_in(folder.path(), retention).unwrap();
        let body = ActionBody {
            name: FilePut::ACTION.name.to_owned(),
            request_id: vec![0xab, 0xcd],
            ..ActionBody::default()
        };
        let action = SignedAction {
            body: body.encode_to_vec(),
            ..SignedAction::default()
        };
        for code in [
            RefusalCode::Unauth,
            RefusalCode::Invalid,
            RefusalCode::Denied,
        ] {
            let refusal = Refusal {
                code: code.into(),
                rule: format!("{code:?}"),
                ..Refusal::default()
            };
            handed_in(&action, &Err(refusal));
        }
        journal.flush();
        let filter = Filter::parse("request_id=abcd", 0).unwrap();
        let lines = journal.query(&filter, 0, 10).unwrap().lines;
        let rules: Vec<_> = lines.iter().map(|line| &line.fields["refused"]).collect();
        assert_eq!(rules, ["Denied"]);
    }
}
