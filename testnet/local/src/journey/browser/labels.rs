//! Finds controls by the words that a person sees on or next to them.

use anyhow::{Result, bail, ensure};
use fantoccini::{Locator, elements::Element};

use super::{Browser, SHOWN_LIMIT};
use crate::wait::until;

const PRESSED: &str = "*[self::a or self::button or self::summary]";
const NOT_IN_DIALOG: &str = "[not(ancestor::*[@popover])]";
const FIELD: &str = "*[self::input or self::select or self::textarea]";

/// Returns the first visible match of a list of paths, or else the text that is there. It is one
/// script so that all paths see the same page: a live page that changed after the exact path had
/// failed would hand the looser one a wrong control.
const FIND: &str = "
    const scope = [...document.querySelectorAll('body, :popover-open')].at(-1);
    for (const path of arguments[0]) {
        const all = document.evaluate(path, scope, null, XPathResult.ORDERED_NODE_ITERATOR_TYPE);
        for (let it; (it = all.iterateNext()); ) {
            if (it.checkVisibility({opacityProperty: true, visibilityProperty: true})) return it;
        }
    }
    return scope.innerText";

/// Notes whether the next click reaches an element, and keeps it from pressing anything else.
const AIM: &str = "
    window.aim?.abort();
    const [element, aim] = [arguments[0], (window.aim = new AbortController())];
    addEventListener('click', (event) => {
        if (element.contains(event.target)) return aim.abort();
        event.preventDefault();
        event.stopImmediatePropagation();
    }, {capture: true, signal: aim.signal})";

/// Ends [`AIM`]. A click that has led to another page has not missed.
const HAS_MISSED: &str = "
    const hasMissed = window.aim?.signal.aborted === false;
    window.aim?.abort();
    return hasMissed";

/// Under this key, WebDriver returns the id of an element.
const ELEMENT_KEY: &str = "element-6066-11e4-a52e-4f735466cecf";

impl Browser<'_> {
    /// Presses the button or link with this text, or else the first whose text begins with it.
    pub(in crate::journey) async fn press(&self, text: &str) -> Result<()> {
        self.press_near("", text).await
    }

    /// The same for one of several: the one in the smallest part of the page that also says `near`.
    pub(in crate::journey) async fn press_near(&self, near: &str, text: &str) -> Result<()> {
        let paths = tests(text).map(|test| match near {
            "" => format!(".//{PRESSED}[{test}]"),
            _ => {
                let (words, pressed) = (
                    format!("text()[contains(., \"{near}\")]"),
                    format!("{PRESSED}[{test}]"),
                );
                let part = format!("*[.//{words}{NOT_IN_DIALOG} and .//{pressed}{NOT_IN_DIALOG}]");
                format!(".//{part}[not(.//{part})]//{pressed}")
            }
        });
        until(SHOWN_LIMIT, format!("{text:?} to press it"), async || {
            self.click(&self.visible(&paths).await?).await.map(Some)
        })
        .await
    }

    /// Fills in fields by their labels. A list takes the text of an option, a checkbox is
    /// switched, and a field for a file takes its path.
    pub(in crate::journey) async fn enter(&self, fields: &[(&str, &str)]) -> Result<()> {
        for (label, value) in fields {
            // The text of a label includes its help and its options.
            let [_, begins] = tests(label);
            let paths = [format!("normalize-space(text()) = \"{label}\""), begins]
                .map(|test| format!(".//label[{test}]//{FIELD}"));
            until(SHOWN_LIMIT, format!("the field {label:?}"), async || {
                let field = self.visible(&paths).await?;
                match field.prop("type").await?.unwrap_or_default().as_str() {
                    "select-one" => {
                        let option = format!(".//option[{}]", tests(value)[1]);
                        field.select_by(Locator::XPath(&option)).await?;
                    }
                    "checkbox" => self.click(&field).await?,
                    // The browser's language puts the month first.
                    "date" if let [year, month, day] = Vec::from_iter(value.split('-'))[..] => {
                        field.clear().await?;
                        field.send_keys(&format!("{month}{day}{year}")).await?;
                    }
                    _ => {
                        field.clear().await?;
                        field.send_keys(value).await?;
                    }
                }
                Ok(Some(()))
            })
            .await?;
        }
        Ok(())
    }

    /// Opens a dialog, fills it in, and presses its button.
    pub(in crate::journey) async fn dialog(
        &self,
        opener: &str,
        fields: &[(&str, &str)],
        button: &str,
    ) -> Result<()> {
        self.press(opener).await?;
        self.enter(fields).await?;
        self.press(button).await
    }

    /// Fails if the click has missed. The driver clicks where the element was a moment ago, and
    /// does not notice when a live page has moved or replaced it since.
    pub(super) async fn click(&self, element: &Element) -> Result<()> {
        let target = vec![serde_json::to_value(element)?];
        if self.kind.scripts {
            self.client.execute(AIM, target.clone()).await?;
        }
        let clicked = element.click().await;
        let has_missed = self.client.execute(HAS_MISSED, Vec::new()).await;
        if clicked.is_err() {
            // The driver does not scroll to what is in the window, even if the bar of tabs covers it.
            let script = "arguments[0].scrollIntoView({block: 'center'})";
            self.client.execute(script, target).await?;
        }
        clicked?;
        ensure!(
            !has_missed.is_ok_and(|it| it == true),
            "the click has missed"
        );
        Ok(())
    }

    /// The first visible match, within the open dialog if there is one.
    async fn visible(&self, paths: &[String]) -> Result<Element> {
        let found = self.client.execute(FIND, vec![paths.into()]).await?;
        match found[ELEMENT_KEY].as_str() {
            Some(id) => Ok(Element::from_element_id(
                self.client.clone(),
                id.to_owned().into(),
            )),
            None => bail!("it is not on:\n{}", found.as_str().unwrap_or_default()),
        }
    }
}

/// The XPath tests for exactly this text, and for a text that begins with it.
fn tests(text: &str) -> [String; 2] {
    [
        format!("normalize-space() = \"{text}\""),
        format!("starts-with(normalize-space(), \"{text}\")"),
    ]
}
