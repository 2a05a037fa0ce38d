//! The layout of every page, with its stylesheet and scripts.

use maud::{DOCTYPE, Markup, html};

/// The one stylesheet.
pub const STYLE: &str = concat!(
    include_str!("../../assets/style.css"),
    include_str!("../../assets/report.css"),
    include_str!("../../assets/community.css"),
    include_str!("../../assets/keypad.css"),
    include_str!("../../assets/member.css"),
    include_str!("../../assets/admin.css")
);
/// What is live where scripts run. Everything works without it.
pub const SCRIPT: &str = include_str!("../../assets/live.js");
/// Makes a browser's own key, and signs with it.
pub const KEY: &str = include_str!("../../assets/key.js");
/// Creates and uses passkeys.
pub const PASSKEY: &str = include_str!("../../assets/passkey.js");
/// Loads [`KEY`], and adds an outbox for when there is no network.
pub const LATER: &str = include_str!("../../assets/later.js");
/// The service worker by which lists open without one.
pub const OFFLINE: &str = include_str!("../../assets/offline.js");

/// The favicon.
pub const ICON: &str = include_str!("../../assets/icon.svg");

/// The icon for a phone's home screen.
pub const APP_ICON: &[u8] = include_bytes!("../../assets/icon.png");

/// Where a page finds its style, script and icon.
pub const STYLE_PATH: &str = "/look/style.css";
/// See [`STYLE_PATH`].
pub const SCRIPT_PATH: &str = "/look/live.js";
/// See [`STYLE_PATH`].
pub const KEY_PATH: &str = "/look/key.js";
/// See [`STYLE_PATH`].
pub const LATER_PATH: &str = "/look/later.js";
/// A worker serves only pages below its own folder.
pub const OFFLINE_PATH: &str = "/me/offline.js";
/// See [`STYLE_PATH`].
pub const ICON_PATH: &str = "/look/icon.svg";

/// See [`STYLE_PATH`].
pub const PASSKEY_PATH: &str = "/look/passkey.js";
/// See [`STYLE_PATH`].
pub const APP_ICON_PATH: &str = "/look/icon.png";
/// What a phone needs to put the pages on its home screen.
pub const MANIFEST_PATH: &str = "/look/app.webmanifest";

/// What the scripts can say, as JSON.
fn script_texts() -> String {
    serde_json::json!({
        "noAnswer": t!("script-no-answer"),
        "needsHttps": t!("script-needs-https"),
        "noPasskey": t!("script-no-passkey"),
        "tooOld": t!("script-too-old"),
        "noStorage": t!("script-no-storage"),
        "noKeyFile": t!("script-no-key-file"),
        "forget": t!("script-forget"),
        "notTaken": t!("script-not-taken"),
        "noNetwork": t!("script-no-network"),
        "notSent": t!("script-not-sent"),
        "offline": t!("script-offline"),
    })
    .to_string()
}

/// The content security policy of all pages: nothing is loaded but the page's own files,
/// nothing runs but the script, and no other site can frame it. The script may check whether
/// `others`, the same pages elsewhere, are there.
#[must_use]
pub fn policy(others: &[String]) -> String {
    let others: String = others.iter().map(|other| format!(" {other}")).collect();
    format!(
        "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; manifest-src 'self'; \
         connect-src 'self'{others}; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
    )
}

/// The frame around a page's content: its title, menus and live updates.
#[derive(Clone, Debug, Default)]
pub struct Page<'a> {
    /// Shown in the window's title, before the site's name.
    pub title: &'a str,
    /// The name of the federation or the machine.
    pub site: &'a str,
    /// The URL that notifies the page of changes. Empty for a static page.
    pub live: &'a str,
    /// This page's URLs on other nodes, for when this node is down.
    pub others: &'a [String],
    /// Seconds after which a browser without scripts reloads; 0 for never.
    pub again_s: u32,
    /// Whether the page is for a machine's own screen, which is read at arm's length.
    pub is_screen: bool,
    /// The federation's identity in hexadecimal if the visitor has a key, and otherwise empty.
    pub cluster: &'a str,
    /// The node's key in hexadecimal, for which the browser signs its cookie. Set with `cluster`.
    pub node: &'a str,
    /// The side bar of an admin page, which takes the place of the usual header.
    pub side_bar: Option<&'a Markup>,
    /// The menu of a member's pages, which takes the place of the link to them.
    pub tabs: Option<&'a Markup>,
    /// The page's article in the manual, if there is a manual. A side bar brings its own link.
    pub help: &'a str,
}

impl Page<'_> {
    /// Renders the whole document around `main`.
    #[must_use]
    pub fn with(&self, main: &Markup) -> Markup {
        let live = Some(self.live).filter(|live| !live.is_empty());
        let cluster = Some(self.cluster).filter(|cluster| !cluster.is_empty());
        let others = Some(self.others.join(" ")).filter(|others| !others.is_empty());
        html! {
            (DOCTYPE)
            html lang=(crate::text::Language::current().code()) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    meta name="color-scheme" content="light dark";
                    title { (self.title) " · " (self.site) }
                    link rel="stylesheet" href=(STYLE_PATH);
                    link rel="icon" href=(ICON_PATH);
                    @if !self.is_screen { link rel="manifest" href=(MANIFEST_PATH); link rel="apple-touch-icon" href=(APP_ICON_PATH); }
                    script src=(SCRIPT_PATH) defer {}
                    @if cluster.is_some() { link rel="modulepreload" href=(KEY_PATH); script src=(LATER_PATH) type="module" {} }
                    @if self.again_s > 0 {
                        noscript { meta http-equiv="refresh" content=(self.again_s); }
                    }
                }
                body class=[self.is_screen.then_some("screen").or(self.side_bar.map(|_| "admin"))] {
                    header {
                        @if let Some(side_bar) = self.side_bar {
                            (side_bar)
                        } @else {
                            a href="/" { (self.site) }
                            @if let Some(tabs) = self.tabs { (tabs) } @else if !self.is_screen { a href="/me" { (t!("menu-my-page")) } }
                        }
                    }
                    main data-live=[live] data-others=[others] data-cluster=[cluster] data-node=[cluster.map(|_| self.node)] data-texts=[cluster.map(|_| script_texts())] { (main) }
                    @if !self.help.is_empty() && self.side_bar.is_none() {
                        footer { a href=(self.help) { (t!("menu-help")) } }
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_people_typed_stays_text() {
        let page = Page {
            title: "<script>alert(1)</script>",
            site: "a & b",
            ..Page::default()
        };
        let text = page.with(&html! { p { "<b>" } }).into_string();
        assert!(text.contains("&lt;script&gt;alert(1)&lt;/script&gt;"));
        assert!(text.contains("a &amp; b") && text.contains("<p>&lt;b&gt;</p>"));
        assert!(!text.contains("data-live") && !text.contains("http-equiv"));
    }
}
