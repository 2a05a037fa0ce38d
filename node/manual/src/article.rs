//! Turns one Markdown file into HTML whose links work below `/help`.

use pulldown_cmark::{Alignment, Event, Options, Parser, Tag, TagEnd, html};

use crate::{CONTENTS, ROOT};

/// One page of the manual.
#[derive(Debug, Default)]
pub(crate) struct Article {
    pub(crate) url: String,
    pub(crate) html: String,
    /// Its paragraphs, headings and table rows without markup, one on each line.
    pub(crate) text: String,
    /// The first one has the title.
    pub(crate) sections: Vec<Section>,
}

/// A heading, and what follows it up to the next one.
#[derive(Debug)]
pub(crate) struct Section {
    pub(crate) heading: String,
    pub(crate) anchor: String,
    /// The files that its links and pictures name, as returned by [`resolve`].
    pub(crate) targets: Vec<String>,
}

impl Article {
    /// Renders the file that is at `path` below `docs/`.
    pub(crate) fn render(path: &str, markdown: &str) -> Self {
        let events: Vec<_> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
        let mut article = Self {
            url: url_of(path),
            text: plain_text(events.iter()),
            ..Self::default()
        };
        let adapted = events.iter().enumerate().map(|(index, event)| {
            let mut event = event.clone();
            match &mut event {
                Event::Start(Tag::Heading { id, .. }) => {
                    *id = Some(article.begin_section(&events[index..]).into());
                }
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. })
                    if !dest_url.contains(':') =>
                {
                    let target = resolve(path, dest_url);
                    *dest_url = url_of(&target).into();
                    if let Some(section) = article.sections.last_mut() {
                        section.targets.push(target);
                    }
                }
                // Alignment would need inline styles, which the content security policy forbids.
                Event::Start(Tag::Table(columns)) => columns.fill(Alignment::None),
                Event::Html(text) | Event::InlineHtml(text) => return Event::Text(text.clone()),
                _ => {}
            }
            event
        });
        let mut rendered = String::new();
        html::push_html(&mut rendered, adapted);
        // These scroll sideways on a narrow screen, which must be possible with the keyboard.
        article.html = rendered
            .replace("<pre>", "<pre tabindex=\"0\">")
            .replace("<table>", "<table tabindex=\"0\">");
        article
    }

    pub(crate) fn title(&self) -> &str {
        self.sections.first().map_or("", |first| &first.heading)
    }

    /// Adds the heading that `events` begin with, and returns the anchor that GitHub gives it too.
    fn begin_section(&mut self, events: &[Event<'_>]) -> String {
        let is_inside = |event: &&Event<'_>| !matches!(event, Event::End(TagEnd::Heading(_)));
        let heading = plain_text(events.iter().take_while(is_inside));
        let mut stem = heading.to_lowercase().replace(' ', "-");
        stem.retain(|it| it.is_alphanumeric() || it == '-' || it == '_');
        let (mut anchor, mut repeats) = (stem.clone(), 0);
        while self.sections.iter().any(|it| it.anchor == anchor) {
            repeats += 1;
            anchor = format!("{stem}-{repeats}");
        }
        self.sections.push(Section {
            heading,
            anchor: anchor.clone(),
            targets: Vec::new(),
        });
        anchor
    }
}

fn plain_text<'a>(events: impl Iterator<Item = &'a Event<'a>>) -> String {
    let pieces = events.map(|event| match event {
        Event::Text(text) | Event::Code(text) => text,
        Event::SoftBreak | Event::HardBreak | Event::End(TagEnd::TableCell) => " ",
        Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link) => "",
        Event::End(_) => "\n",
        _ => "",
    });
    pieces.collect()
}

/// Where a relative link in the file at `path` leads: a path from the same root, with its anchor.
fn resolve(path: &str, link: &str) -> String {
    if link.starts_with('#') {
        return format!("{path}{link}");
    }
    let mut parts: Vec<_> = path.split('/').collect();
    parts.pop();
    for part in link.split('/').filter(|part| *part != ".") {
        if part == ".." && parts.last().is_some_and(|last| *last != "..") {
            parts.pop();
        } else {
            parts.push(part);
        }
    }
    parts.join("/")
}

fn url_of(target: &str) -> String {
    match target.strip_prefix(CONTENTS) {
        Some(anchor) => format!("{ROOT}{anchor}"),
        None => format!("{ROOT}/{}", target.replacen(".md", "", 1)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_between_files_become_links_between_pages() {
        for (link, url) in [
            ("doors.md", "/help/club/doors"),
            ("../security.md#keys", "/help/security#keys"),
            ("#limits", "/help/club/fobs#limits"),
            ("../README.md", "/help"),
            ("../diagrams/door.svg", "/help/diagrams/door.svg"),
            ("https://example.org/a.md", "https://example.org/a.md"),
        ] {
            let html = Article::render("club/fobs.md", &format!("[a]({link})")).html;
            assert_eq!(html, format!("<p><a href=\"{url}\">a</a></p>\n"));
        }
    }

    #[test]
    fn headings_have_the_same_anchors_as_on_github() {
        let article = Article::render("a.md", "# The club's `fob_key`\n## Limits\n## Limits");
        let anchors: Vec<_> = article.sections.iter().map(|it| &it.anchor).collect();
        assert_eq!(anchors, ["the-clubs-fob_key", "limits", "limits-1"]);
        assert!(article.html.contains("<h2 id=\"limits-1\">"));
    }

    #[test]
    fn a_placeholder_in_angle_brackets_stays_visible() {
        let html = Article::render("a.md", "Name a <FILE>.").html;
        assert_eq!(html, "<p>Name a &lt;FILE&gt;.</p>\n");
    }
}
