//! The schema as an annotated example file.

use std::fmt::Write;

use crate::settings::schema::{Key, Kind};
use crate::settings::value;

/// Comments are wrapped at this column.
const WIDTH: usize = 80;

/// An example configuration file with a comment for every setting.
///
/// Settings without a default are shown as comments, so that the text loads
/// once the required ones are filled in.
#[must_use]
pub fn document(schema: &[Key]) -> String {
    let mut text = String::new();
    // Settings of the top level must come before the first section of TOML.
    for key in schema.iter().filter(|key| is_top(key)) {
        setting(&mut text, key, key.path);
    }
    let mut sections: Vec<&str> = Vec::new();
    for key in schema.iter().filter(|key| !is_rows(key)) {
        if let Some((section, _)) = key.path.rsplit_once('.')
            && !sections.contains(&section)
        {
            sections.push(section);
        }
    }
    for section in sections {
        let _ = write!(text, "[{section}]\n\n");
        for key in schema.iter().filter(|key| !is_rows(key)) {
            if let Some((of, name)) = key.path.rsplit_once('.')
                && of == section
            {
                setting(&mut text, key, name);
            }
        }
    }
    for key in schema {
        if let Kind::Tables(columns) | Kind::ChoiceOrTables(_, columns) = key.kind {
            comment(&mut text, key.doc);
            let _ = writeln!(text, "# [[{}]]", key.path);
            for column in columns {
                text.push_str("#\n");
                describe(&mut text, column);
                let value = default_value(column).unwrap_or_else(|| "…".to_owned());
                let _ = writeln!(text, "# {} = {value}", column.path);
            }
            text.push('\n');
        }
    }
    text
}

fn is_rows(key: &Key) -> bool {
    matches!(key.kind, Kind::Tables(_))
}

fn is_top(key: &Key) -> bool {
    !key.path.contains('.') && !is_rows(key)
}

fn setting(text: &mut String, key: &Key, name: &str) {
    describe(text, key);
    let _ = match default_value(key) {
        Some(value) => writeln!(text, "{name} = {value}\n"),
        None => writeln!(text, "# {name} = …\n"),
    };
}

/// The default, written as TOML.
fn default_value(key: &Key) -> Option<String> {
    Some(value::from_text(key.kind, key.default?).ok()?.to_string())
}

fn describe(text: &mut String, key: &Key) {
    let need = if key.required { "required, " } else { "" };
    let expected = value::expected(key.kind);
    comment(text, &format!("{} ({need}{expected})", key.doc));
}

/// Appends a wrapped comment. A word that is longer than a line, such as a URL, stays whole.
fn comment(text: &mut String, words: &str) {
    text.push('#');
    let mut used = 1;
    for word in words.split_whitespace() {
        let needed = 1 + word.chars().count();
        if used > 1 && used + needed > WIDTH {
            text.push_str("\n#");
            used = 1;
        }
        text.push(' ');
        text.push_str(word);
        used += needed;
    }
    text.push('\n');
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_wrap_between_words_at_80_characters() {
        let wrapped = |words: String| {
            let mut text = String::new();
            comment(&mut text, &words);
            text
        };
        let (word, long) = ("°".repeat(76), "x".repeat(90));
        assert_eq!(wrapped(format!("{word} a")), format!("# {word} a\n"));
        assert_eq!(wrapped(format!("{word} ab")), format!("# {word}\n# ab\n"));
        assert_eq!(wrapped(format!("{long} a b")), format!("# {long}\n# a b\n"));
    }

    #[test]
    fn columns_show_their_defaults_and_whether_they_are_required() {
        const COLUMNS: &[Key] = &[
            Key::required("file", Kind::Path, "File."),
            Key::with_default("on", Kind::Bool, "true", "On."),
        ];
        assert_eq!(
            document(&[Key::optional("row", Kind::Tables(COLUMNS), "Rows.")]),
            "# Rows.\n# [[row]]\n\
             #\n# File. (required, a path)\n# file = …\n\
             #\n# On. (true or false)\n# on = true\n\n"
        );
    }
}
