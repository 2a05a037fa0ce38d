//! `dctrl actions`: what can be signed, as the wire contract describes it.

use clap::Args;
use dctrl_proto::{
    action::{self, ACTIONS, Description},
    reference::{self, Field, Message},
};
use serde::Serialize;

use crate::{failure::Failure, output::Output};

/// Which actions to show.
#[derive(Args, Clone, Debug)]
pub struct ActionsArgs {
    /// Show only this action, such as `slot.restock`
    name: Option<String>,
}

#[derive(Debug, Serialize)]
struct Action {
    name: &'static str,
    payload: &'static str,
    doc: String,
    signers: Vec<String>,
    /// The same in words, with what it takes at a site.
    signed_by: String,
    fields: Vec<Field>,
    example: &'static str,
}

/// Runs `dctrl actions`.
///
/// # Errors
/// If no action has this name, or the output cannot be written.
pub fn run(out: &mut Output, args: &ActionsArgs) -> Result<(), Failure> {
    let wanted = match &args.name {
        Some(name) => std::slice::from_ref(action::find(name).map_err(Failure::Refused)?),
        None => ACTIONS,
    };
    let mut messages = reference::messages();
    for action in wanted {
        let message = messages.remove(action.payload);
        let message = message.expect("an action's payload is a message");
        out.show(&describe(action, message), human)?;
    }
    Ok(())
}

fn describe(action: &Description, message: Message) -> Action {
    let signers = action.signers.iter();
    Action {
        name: action.name,
        payload: action.payload,
        doc: format!("{} {}", action.summary, message.doc)
            .trim_end()
            .to_owned(),
        signers: signers
            .map(|role| format!("{role:?}").to_lowercase())
            .collect(),
        signed_by: action.signed_by(),
        fields: message.fields,
        example: action.example,
    }
}

fn human(action: &Action) -> String {
    let signers = &action.signed_by;
    let mut text = format!(
        "{}  {}\n    signed by: {signers}\n",
        action.name, action.doc
    );
    for field in &action.fields {
        text += &format!("    {} ({})", field.name, field.kind);
        if !field.doc.is_empty() {
            text += &format!(": {}", field.doc);
        }
        text.push('\n');
    }
    text + &format!("    dctrl submit {} '{}'\n", action.name, action.example)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_action_shows_who_signs_it_its_fields_and_an_example() {
        let restock = action::find("slot.restock").unwrap();
        let message = reference::messages().remove("SlotRestock").unwrap();
        let expected = r#"slot.restock  Goods put into a slot, or taken out with a reason.
    signed by: operator, staff; at a site: `stock`
    machine_id (string)
    slot (string)
    added (uint32)
    shrinkage (uint32): Units found missing or spoilt.
    reason (string): Needed where `shrinkage` is not 0.
    dctrl submit slot.restock '{"machine_id": "m1", "slot": "A3", "added": 12}'
"#;
        assert_eq!(human(&describe(restock, message)), expected);
    }
}
