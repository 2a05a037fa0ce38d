//! A reason on one line and without words, such as `tab.balance(available="0" sats="2500")`.

use crate::v1::RefusalArgument;

/// Reasons are nested three deep at most. The limit protects the stack from other input.
const DEPTH_MAX: usize = 8;

pub(super) fn write(key: &str, arguments: &[RefusalArgument]) -> String {
    let argument = |one: &RefusalArgument| {
        if one.reason.is_empty() {
            let value = one.value.replace('\\', "\\\\").replace('"', "\\\"");
            format!("{}=\"{value}\"", one.name)
        } else {
            format!("{}={}", one.name, write(&one.reason, &one.arguments))
        }
    };
    let arguments = Vec::from_iter(arguments.iter().map(argument));
    format!("{key}({})", arguments.join(" "))
}

/// The inverse of [`write`], as an argument without a name.
pub(super) fn read(text: &str) -> Option<RefusalArgument> {
    let (reason, rest) = reason(text, DEPTH_MAX)?;
    rest.is_empty().then_some(reason)
}

fn reason(text: &str, depth_left: usize) -> Option<(RefusalArgument, &str)> {
    let (key, mut rest) = text.split_once('(')?;
    let mut whole = RefusalArgument {
        reason: key.to_owned(),
        ..RefusalArgument::default()
    };
    while !rest.starts_with(')') {
        let (name, value) = rest.trim_start().split_once('=')?;
        let (mut argument, after) = match value.strip_prefix('"') {
            Some(value) => quoted(value)?,
            None => reason(value, depth_left.checked_sub(1)?)?,
        };
        name.clone_into(&mut argument.name);
        whole.arguments.push(argument);
        rest = after;
    }
    Some((whole, &rest[1..]))
}

/// Reads a value up to its closing quote.
fn quoted(text: &str) -> Option<(RefusalArgument, &str)> {
    let (mut argument, mut signs) = (RefusalArgument::default(), text.chars());
    loop {
        match signs.next()? {
            '"' => return Some((argument, signs.as_str())),
            '\\' => argument.value.push(signs.next()?),
            sign => argument.value.push(sign),
        }
    }
}
