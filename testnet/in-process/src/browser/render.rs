//! A page as readable text, close to Markdown.
//!
//! | text | element |
//! | --- | --- |
//! | `# Title`, `- item`, `[text](/path)` | heading, list item, link |
//! | `> Summary` | a part that unfolds, with its content indented |
//! | `dialog Title` | a dialog that the button before it opens, with its content indented |
//! | `form tab.transfer` | a form and the action that it signs, with its content indented |
//! | `Label [value]`, `Label {*one, two}`, `[x]` | field, list with its chosen option, checkbox |
//! | `[[Text]]` | button |
//! | `! Text` | an error message |
//! | `(menu)` | a menu, whose entries [`menus`] lists |

use super::dom::{Child, Element, one_line};

/// Of a longer list, only the chosen option is shown.
const OPTIONS_MAX: usize = 12;

/// Elements that begin a line, besides those that [`Writer::element`] treats specially.
const BLOCKS: [&str; 15] = [
    "article", "br", "caption", "div", "dl", "fieldset", "figure", "label", "legend", "nav", "ol",
    "p", "section", "table", "ul",
];

/// The title and the main part of a page. The header is the same everywhere, and is left out.
pub(super) fn page(document: &Element) -> String {
    let mut writer = Writer::default();
    for title in document.find_all(|it| it.name == "title").iter().take(1) {
        writer.output = format!("Title: {}\n", title.text());
    }
    let main = document.find_all(|element| element.name == "main");
    writer.block("", main.first().unwrap_or(&document));
    writer.output
}

/// The entries of the page's menus, one menu on each line.
pub(super) fn menus(document: &Element) -> String {
    let mut writer = Writer::default();
    for menu in document.find_all(is_menu) {
        writer.block("", menu);
    }
    writer.output
}

/// A menu leads to other pages, unlike a row of filters. It is left out of the page's text, so that
/// a new entry does not change every snapshot.
fn is_menu(element: &Element) -> bool {
    let is_filter = |link: &Element| link.attribute("href").is_some_and(|to| to.contains('?'));
    let has_filters =
        element.attribute("class") == Some("chips") || !element.find_all(is_filter).is_empty();
    element.name == "nav" && (element.has("popover") || !has_filters)
}

#[derive(Default)]
struct Writer {
    output: String,
    /// The marker of the current line, such as `- `. It waits until the line has text.
    marker: String,
    line: String,
    depth: usize,
}

impl Writer {
    fn element(&mut self, element: &Element) {
        let classes = element.attribute("class").unwrap_or_default();
        let is_error = classes.split(' ').any(|class| class == "fault");
        match element.name.as_str() {
            _ if element.has("hidden") || element.attribute("type") == Some("hidden") => {}
            _ if element.is_field() => self.word(&field(element)),
            _ if element.attribute("role") == Some("dialog") => self.dialog(element),
            "button" if element.attribute("popovertargetaction") == Some("hide") => {}
            "script" | "style" | "template" => {}
            "svg" | "img" => {
                let label = element.attribute("aria-label").or(element.attribute("alt"));
                if let Some(label) = label.filter(|label| !label.is_empty()) {
                    self.word(&format!("(image: {label})"));
                }
            }
            "a" => {
                let target = element.attribute("href").unwrap_or_default();
                self.line += &format!(" [{}]({target})", element.text());
            }
            "button" if element.has("disabled") => {
                self.word(&format!("[[{}]] (disabled)", element.text()));
            }
            "button" => self.word(&format!("[[{}]]", element.text())),
            "h1" | "h2" | "h3" | "h4" => {
                let level = element.name[1..].parse().unwrap_or(1);
                self.end_line();
                self.output.push('\n');
                self.block(&format!("{} ", "#".repeat(level)), element);
            }
            "nav" if is_menu(element) => {
                self.end_line();
                self.word("(menu)");
                self.end_line();
            }
            "form" => self.form(element),
            "details" | "li" => self.item(element),
            "summary" | "tr" | "pre" => self.block("", element),
            "dt" => self.word(&format!("{}:", element.text())),
            "dd" => {
                self.children(element);
                self.end_line();
            }
            "td" | "th" => {
                self.word("|");
                self.children(element);
            }
            "p" if is_error => self.block("! ", element),
            name if BLOCKS.contains(&name) => self.block("", element),
            // These stand apart by their style.
            "span" | "small" => {
                self.word("");
                self.children(element);
                self.word("");
            }
            _ => self.children(element),
        }
    }

    fn children(&mut self, element: &Element) {
        for child in &element.children {
            match child {
                Child::Text(text) => self.line += text,
                Child::Element(element) => self.element(element),
            }
        }
    }

    fn block(&mut self, marker: &str, element: &Element) {
        self.end_line();
        self.marker += marker;
        self.children(element);
        self.end_line();
    }

    /// A list item or a part that unfolds: a marker, and further lines indented.
    fn item(&mut self, element: &Element) {
        self.end_line();
        self.marker += if element.name == "li" { "- " } else { "> " };
        self.indented(element);
        self.marker.clear();
    }

    fn dialog(&mut self, dialog: &Element) {
        self.end_line();
        self.word(&format!(
            "dialog {}",
            dialog.attribute("aria-label").unwrap_or_default()
        ));
        self.end_line();
        self.depth += 1;
        dialog
            .elements()
            .filter(|it| it.name != "h2")
            .for_each(|it| self.element(it));
        self.end_line();
        self.depth -= 1;
    }

    fn form(&mut self, form: &Element) {
        let action = form.find_all(|field| field.attribute("name") == Some("_action"));
        let action = action.first().and_then(|field| field.attribute("value"));
        let name = action.or(form.attribute("action")).unwrap_or_default();
        self.end_line();
        self.word(&format!("form {name}"));
        self.end_line();
        self.indented(form);
    }

    fn indented(&mut self, element: &Element) {
        self.depth += 1;
        self.children(element);
        self.end_line();
        self.depth -= 1;
    }

    fn word(&mut self, text: &str) {
        self.line += &format!(" {text} ");
    }

    fn end_line(&mut self) {
        let line = one_line(&std::mem::take(&mut self.line));
        if !line.is_empty() {
            let marker = std::mem::take(&mut self.marker);
            let indent = 2 * self
                .depth
                .saturating_sub(marker.matches(['-', '>']).count());
            self.output += &format!("{:indent$}{marker}{line}\n", "");
        }
    }
}

fn field(element: &Element) -> String {
    match element.name.as_str() {
        "select" if element.options().len() > OPTIONS_MAX => {
            format!(
                "{{*{}, …}}",
                element
                    .selected_option()
                    .map(Element::text)
                    .unwrap_or_default()
            )
        }
        "select" => {
            let selected = element.selected_option();
            let options = element.options().into_iter().map(|option| {
                let is_selected = selected.is_some_and(|selected| std::ptr::eq(selected, option));
                format!("{}{}", if is_selected { "*" } else { "" }, option.text())
            });
            format!("{{{}}}", options.collect::<Vec<_>>().join(", "))
        }
        "textarea" => format!("[{}]", element.raw_text().replace('\n', "\\n")),
        _ if element.is_checkbox() && element.has("checked") => "[x]".to_owned(),
        _ if element.is_checkbox() => "[ ]".to_owned(),
        _ => format!("[{}]", element.attribute("value").unwrap_or_default()),
    }
}
