//! Reads what the numbered steps of a tutorial tell people to do.
//! `docs/contributors/documentation.md` lists the phrases that are understood.

use anyhow::{Result, bail};
use regex_lite::Regex;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Instruction {
    /// Turn to the server with this index, and to its browser.
    GoTo(usize),
    Run {
        script: String,
        output: Option<String>,
    },
    OpenLink,
    CopyInvitation,
    Press(String),
    Enter {
        label: String,
        value: String,
    },
    See(String),
    ReloadUntil(String),
    Screenshot(String),
}

const ORDINALS: [&str; 4] = ["first", "second", "third", "fourth"];

const PHRASES: &str = r"(?xis)
      ```sh\n(?<run>.*?)```
    | ```text\n(?<output>.*?)```
    | \bon\s+the\s+(?<server>first|second|third|fourth)\s+server
    | (?<open>open\s+the\s+link)
    | (?<copy>copy\s+the\s+invitation)
    | (?:tick|(?<value>`[^`]+`|the\s+code|the\s+invitation)\s+under)\s+\*\*(?<field>.+?)\*\*
    | \*\*(?<press>.+?)\*\*
    | reload[^.]*?“(?<reload>.+?)”
    | “(?<see>.+?)”
    | screenshots/(?<screenshot>tutorials-[a-z-]+)
";

pub(super) fn read(markdown: &str) -> Result<Vec<Instruction>> {
    let steps = Regex::new(r"(?m)^\d+\. .*\n(?:(?:   .*)?\n)*")?;
    let steps: String = steps.find_iter(markdown).map(|it| it.as_str()).collect();
    let steps = steps.replace("\n   ", "\n");
    let (phrases, mut instructions) = (Regex::new(PHRASES)?, Vec::new());
    for found in phrases.captures_iter(&steps) {
        let groups = phrases.capture_names().flatten();
        let groups = groups.filter_map(|name| Some((name, found.name(name)?.as_str())));
        let (kind, text) = groups.last().unwrap_or_default();
        let words = text.replace('\n', " ");
        let instruction = match (kind, instructions.last_mut()) {
            ("run", _) => Instruction::Run {
                script: text.to_owned(),
                output: None,
            },
            ("output", Some(Instruction::Run { output, .. })) => {
                *output = Some(text.to_owned());
                continue;
            }
            ("server", _) => {
                Instruction::GoTo(ORDINALS.iter().take_while(|it| **it != text).count())
            }
            ("open", _) => Instruction::OpenLink,
            ("copy", _) => Instruction::CopyInvitation,
            ("field", _) => {
                let value = found.name("value").map_or("", |it| it.as_str());
                let value = value.trim_matches('`').replace('\n', " ");
                Instruction::Enter {
                    label: words,
                    value,
                }
            }
            ("press", _) => Instruction::Press(words),
            ("reload", _) => Instruction::ReloadUntil(words),
            ("see", _) => Instruction::See(words),
            ("screenshot", _) => Instruction::Screenshot(words),
            _ => bail!("this output follows no command: {text}"),
        };
        instructions.push(instruction);
    }
    Ok(instructions)
}

#[cfg(test)]
mod tests {
    use super::{Instruction::*, *};

    #[test]
    fn only_numbered_steps_are_followed_however_their_lines_are_wrapped() {
        let tutorial = "\
Do not press **This**.

1. On the second server, run:

   ```sh
   date
   ```

   ```text
   Thu …
   ```

2. Enter `Ada` under **Your
   name**, and choose **Save**. You see “Saved”. Reload the page until it shows “Online”.

Nor **That**.
";
        let expected = [
            GoTo(1),
            Run {
                script: "date\n".into(),
                output: Some("Thu …\n".into()),
            },
            Enter {
                label: "Your name".into(),
                value: "Ada".into(),
            },
            Press("Save".into()),
            See("Saved".into()),
            ReloadUntil("Online".into()),
        ];
        assert_eq!(read(tutorial).unwrap(), expected);
    }
}
