//! A small browser that runs no scripts: it keeps cookies, follows links and submits forms.

mod dom;
mod form;
mod key;
mod render;
pub(crate) mod untranslated;

use std::{collections::BTreeMap, fmt};

use dctrl_auth::{Identity, token};
use dctrl_host::clock;
use url::{Position, Url};

use crate::{PASSWORD, Response, Rest, wait_until};
use dom::Element;
pub use form::Form;

const REDIRECTS_MAX: usize = 10;

/// A browser with one open page. It displays as that page's address, status and readable text.
///
/// A browser from [`crate::User::browser`] holds a key, and does what the pages' script `key.js`
/// does with it: it sends a token with each request and signs forms itself.
pub struct Browser {
    client: Rest,
    key: Option<Identity>,
    cluster: [u8; 32],
    cookies: BTreeMap<String, String>,
    url: Url,
    response: Response,
    document: Element,
    /// Why a form that this browser signed was refused. The script shows it below the form.
    refusal: Option<String>,
}

impl Browser {
    pub(crate) fn new(origin: &str, key: Option<Identity>, cluster: [u8; 32]) -> Self {
        Self {
            client: Rest::new(origin),
            key,
            cluster,
            cookies: BTreeMap::new(),
            url: Url::parse(origin).expect("a valid URL"),
            response: Response::default(),
            document: Element::default(),
            refusal: None,
        }
    }

    /// Opens a path, or a URL of the same node.
    #[track_caller]
    pub fn open(&mut self, target: &str) -> &mut Self {
        self.navigate(target, None)
    }

    /// Loads the current address again.
    #[track_caller]
    pub fn reload(&mut self) -> &mut Self {
        self.open("")
    }

    /// Follows the first link with exactly this text, or else the first that contains it.
    #[track_caller]
    pub fn follow(&mut self, text: &str) -> &mut Self {
        let target = self.link(text);
        self.open(&target)
    }

    /// Where [`Self::follow`] would go.
    #[track_caller]
    #[must_use]
    pub fn link(&self, text: &str) -> String {
        let links = self.document.find_all(|element| element.name == "a");
        let exact = links.iter().find(|link| link.text() == text);
        let link = exact.or_else(|| links.iter().find(|link| link.text().contains(text)));
        match link.and_then(|link| link.attribute("href")) {
            Some(target) => target.to_owned(),
            None => panic!("no link {text:?} on:\n{self}"),
        }
    }

    /// Where all links of the page lead.
    #[must_use]
    pub fn links(&self) -> Vec<String> {
        let links = self
            .document
            .find_all(|element| element.name == "a")
            .into_iter();
        links
            .filter_map(|link| link.attribute("href"))
            .map(str::to_owned)
            .collect()
    }

    /// Fills in and submits the only form that has this button and these fields.
    ///
    /// A field is named by its label, by how that begins, or, if labels repeat, by its `name`. A
    /// list takes the text or the value of an option, and a checkbox takes `"yes"` or `"no"`.
    #[track_caller]
    pub fn submit(&mut self, button: &str, fields: &[(&str, &str)]) -> &mut Self {
        self.submit_near("", button, fields)
    }

    /// Like [`Self::submit`], for a page with several such forms: takes the one nearest to `text`.
    #[track_caller]
    pub fn submit_near(&mut self, text: &str, button: &str, fields: &[(&str, &str)]) -> &mut Self {
        let form = self.form(text, button, fields);
        self.send(&form)
    }

    /// Chooses a file in the only form that has this button and these fields, and submits it.
    #[track_caller]
    pub fn upload(
        &mut self,
        button: &str,
        fields: &[(&str, &str)],
        name: &str,
        contents: impl Into<Vec<u8>>,
    ) -> &mut Self {
        let mut form = self.form("", button, fields);
        let contents = contents.into();
        untranslated::typed(&format!("{name} {}", String::from_utf8_lossy(&contents)));
        form.file = Some((name.to_owned(), contents));
        self.send(&form)
    }

    /// Fills in a form like [`Self::submit_near`], to send it later or more than once.
    #[track_caller]
    #[must_use]
    pub fn form(&self, near: &str, button: &str, fields: &[(&str, &str)]) -> Form {
        for (_, value) in fields {
            untranslated::typed(value);
        }
        match Form::fill(&self.document, &self.url, near, button, fields) {
            Ok(form) => form,
            Err(problem) => panic!("{problem} on:\n{self}"),
        }
    }

    /// Sends a form.
    #[track_caller]
    pub fn send(&mut self, form: &Form) -> &mut Self {
        let key = self.key.as_ref();
        match key.and_then(|key| key::submit(&self.client(), key, &self.cluster, form)) {
            Some(Ok(next)) => self.open(&next),
            Some(Err(refusal)) => {
                self.refusal = Some(refusal);
                self
            }
            None if form.is_post => self.navigate(form.target.as_str(), Some(form)),
            None => self.open(&format!("{}?{}", form.target.path(), form.encoded())),
        }
    }

    /// Signs in with [`PASSWORD`] and a code of the app or a recovery code.
    #[track_caller]
    pub fn sign_in(&mut self, member_id: &str, code: &str) -> &mut Self {
        self.open("/sign-in")
            .submit(
                "Continue",
                &[("Email address", member_id), ("Password", PASSWORD)],
            )
            .submit("Sign in", &[("The code", code)])
    }

    /// What an authenticator app shows, this many seconds from now, for the secret on this page.
    #[track_caller]
    #[must_use]
    pub fn authenticator_code(&self, seconds_ahead: u64) -> String {
        let secret = totp_rs::Secret::try_from_base32(self.text_of("secret"));
        let app = totp_rs::Builder::new().with_secret(secret.expect("a secret in base32"));
        let app = app.build().expect("a valid secret");
        app.generate(clock::now_s() + seconds_ahead).to_string()
    }

    /// Asserts that the page contains `text`, as a snapshot would show it before redaction.
    #[track_caller]
    pub fn assert_shows(&mut self, text: &str) -> &mut Self {
        assert!(self.shows(text), "no {text:?} on:\n{self}");
        self
    }

    /// Asserts that the page does not contain `text`.
    #[track_caller]
    pub fn assert_lacks(&mut self, text: &str) -> &mut Self {
        assert!(!self.shows(text), "{text:?} is on:\n{self}");
        self
    }

    /// Reloads the page until it contains `text`.
    #[track_caller]
    pub fn wait_for(&mut self, text: &str) -> &mut Self {
        wait_until(&format!("{text:?}"), || {
            let is_shown = self.shows(text) || self.reload().shows(text);
            is_shown.then_some(()).ok_or_else(|| self.to_string())
        });
        self
    }

    fn shows(&self, text: &str) -> bool {
        self.to_string().contains(text)
    }

    /// The entries of the page's menus, which its text leaves out.
    #[must_use]
    pub fn menus(&self) -> String {
        render::menus(&self.document)
    }

    /// The text of the element with this id.
    #[track_caller]
    #[must_use]
    pub fn text_of(&self, id: &str) -> String {
        let has_id = |element: &Element| element.attribute("id") == Some(id);
        match self.document.find_all(has_id).first() {
            Some(element) => element.text(),
            None => panic!("no element with the id {id:?} on:\n{self}"),
        }
    }

    /// The word that follows `text` on the page.
    #[track_caller]
    #[must_use]
    pub fn word_after(&self, text: &str) -> String {
        let all = self.document.text();
        let rest = all.split_once(text).map(|(_, rest)| rest);
        match rest.and_then(|rest| rest.split_whitespace().next()) {
            Some(word) => word.to_owned(),
            None => panic!("nothing follows {text:?} on:\n{self}"),
        }
    }

    /// The path and query of the page, after redirects.
    #[must_use]
    pub fn path(&self) -> &str {
        &self.url[Position::BeforePath..Position::AfterQuery]
    }

    /// The response that the page came from.
    #[must_use]
    pub fn response(&self) -> &Response {
        &self.response
    }

    /// The cookies, to read or change.
    pub fn cookies(&mut self) -> &mut BTreeMap<String, String> {
        &mut self.cookies
    }

    /// The value of the field with this id.
    #[track_caller]
    #[must_use]
    pub fn value_of(&self, id: &str) -> String {
        let found = self.document.find_all(|it| it.attribute("id") == Some(id));
        let value = found.first().and_then(|it| it.attribute("value"));
        value
            .unwrap_or_else(|| panic!("no field #{id} on:\n{self}"))
            .to_owned()
    }

    /// Where a path redirects this browser to, which may be another site. Empty if it does not.
    #[track_caller]
    #[must_use]
    pub fn redirect_of(&self, path: &str) -> String {
        self.client().get(path).header("location").to_owned()
    }

    /// A client with this browser's token and cookies.
    #[must_use]
    pub fn client(&self) -> Rest {
        let cookies = self.cookies.iter();
        let cookies = cookies.map(|(name, value)| format!("{name}={value}"));
        let cookies = cookies.collect::<Vec<_>>().join("; ");
        let client = self.client.with_header("cookie", &cookies);
        match &self.key {
            Some(key) => {
                let terms = token::Terms {
                    browser: true,
                    ..token::Terms::fresh()
                };
                client.with_token(&token::issue_on(&terms, key, &self.cluster, clock::now()))
            }
            None => client,
        }
    }

    /// Loads a page, by POST if there is a form, and follows redirects.
    #[track_caller]
    fn navigate(&mut self, target: &str, mut form: Option<&Form>) -> &mut Self {
        let mut target = target.to_owned();
        for _ in 0..REDIRECTS_MAX {
            let url = self.url.join(&target).expect("a valid address");
            assert!(url.origin() == self.url.origin(), "{url} is not this node");
            self.url = url;
            let is_get = form.is_none();
            self.response = match form.take() {
                Some(form) => form.post(&self.client(), self.path()),
                None => self.client().get(self.path()),
            };
            self.store_cookies();
            self.response.header("location").clone_into(&mut target);
            let refresh = self.response.header("refresh");
            if !refresh.is_empty() && !refresh.contains("url=http") {
                // A progress page, which reloads until the work is done.
                wait_until("the end of the work", || {
                    self.response = self.client().get(self.path());
                    let has_ended = self.response.header("refresh").is_empty();
                    has_ended
                        .then_some(())
                        .ok_or_else(|| self.response.to_string())
                });
                self.response.header("location").clone_into(&mut target);
            }
            if target.is_empty() {
                let is_pdf = self.response.header("content-type") == "application/pdf";
                self.document = dom::parse(
                    if is_pdf { "" } else { &self.response.body },
                    self.key.is_some(),
                );
                self.refusal = None;
                if is_get {
                    self.assert_translated();
                }
                return self;
            }
        }
        panic!("too many redirects, the last one to {target}");
    }

    /// Loads the page again in the pseudo-language.
    #[track_caller]
    fn assert_translated(&self) {
        if self
            .response
            .header("content-type")
            .starts_with("text/html")
            && !self.cookies.contains_key("dctrl-language")
            // The manual is only in English.
            && !self.path().starts_with("/help")
        {
            untranslated::typed(self.url.query().unwrap_or_default());
            let page = self
                .client()
                .with_header("accept-language", "en-XA")
                .get(self.path());
            let found = untranslated::find(&dom::parse(&page.body, false));

            assert!(
                found.is_empty(),
                "{} has untranslated text: {found:#?}",
                self.path()
            );
        }
    }

    fn store_cookies(&mut self) {
        let headers = self.response.headers.get_all("set-cookie");
        for line in headers.iter().filter_map(|line| line.to_str().ok()) {
            let cookie = line.split(';').next().and_then(|pair| pair.split_once('='));
            let (name, value) = cookie.expect("a cookie has a name and a value");
            if line.contains("Max-Age=0") {
                self.cookies.remove(name);
            } else {
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
        }
    }
}

impl fmt::Display for Browser {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} {}", self.response.status, self.path())?;
        f.write_str(&render::page(&self.document))?;
        match &self.refusal {
            Some(refusal) => writeln!(f, "! {refusal}"),
            None => Ok(()),
        }
    }
}
