//! Finds the pages of a federation by following their links, and times them.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};
use dctrl_auth::{Identity, token};
use dctrl_host::clock;
use regex_lite::Regex;

/// Where browsing starts. Forms are not sent, so searches and reports are named here.
const STARTS: [&str; 5] = ["/", "/me", "/desk", SEARCH, "/desk/members?find=number123"];
const SEARCH: &str = "/me/search?q=drink";
pub(super) const MEMBER_DATA: &str = "/me/data";
const REPORTS: &str = "/desk/reports";
const REPORT_KINDS: [&str; 10] = [
    "income",
    "books",
    "members",
    "balances",
    "aging",
    "groups",
    "stock",
    "cash",
    "chores",
    "settlement",
];
/// Pages that go through all members or show all machines, with any query.
const COVER_ALL: [&str; 7] = [
    "/desk/books/donations",
    "/desk/books?sort=*",
    "/desk/import?undo=check",
    "/desk/stock",
    "/desk/voters",
    MEMBER_DATA,
    "/shop",
];
/// Measured as a job of its own.
const BACKUP: &str = "/desk/server/backup";
const ANSWER_LIMIT: Duration = Duration::from_secs(300);

/// The search, the overview and the reports.
pub(super) fn heaviest() -> impl Iterator<Item = String> {
    let reports = REPORT_KINDS.map(|kind| format!("{REPORTS}?kind={kind}"));
    [SEARCH, "/desk"]
        .map(str::to_owned)
        .into_iter()
        .chain(reports)
}

/// Somebody's browser.
#[derive(Clone)]
pub(super) struct Browser {
    agent: ureq::Agent,
    origin: String,
    user: Arc<Identity>,
    cluster: [u8; 32],
}

/// A page that was found.
#[derive(Clone)]
pub(super) struct Page {
    pub(super) path: String,
    /// It is a report or a download, and not one screenful.
    pub(super) covers_all: bool,
}

impl Browser {
    pub(super) fn new(pages_url: &str, user: Identity, cluster: [u8; 32]) -> Self {
        let config = ureq::Agent::config_builder().timeout_global(Some(ANSWER_LIMIT));
        Self {
            agent: config
                .http_status_as_error(false)
                .proxy(None)
                .build()
                .into(),
            origin: pages_url.trim_end_matches('/').to_owned(),
            user: Arc::new(user),
            cluster,
        }
    }

    /// The status, the body, and how long the answer took.
    fn get(&self, path: &str) -> Result<(u16, Vec<u8>, Duration)> {
        let token = token::issue(&self.user, &self.cluster, clock::now());
        let request = self.agent.get(format!("{}{path}", self.origin));
        let begun = Instant::now();
        let mut answer = request
            .header("authorization", format!("Bearer {token}"))
            .call()
            .with_context(|| path.to_owned())?;
        let body = answer
            .body_mut()
            .with_config()
            .limit(u64::MAX)
            .read_to_vec()?;
        Ok((answer.status().as_u16(), body, begun.elapsed()))
    }

    /// How long a page takes.
    pub(super) fn time(&self, path: &str) -> Result<Duration> {
        let (status, _, took) = self.get(path)?;
        ensure!(status == 200, "{path} answers {status}");
        Ok(took)
    }

    /// One page of each kind that can be reached, by its path without ids and numbers.
    pub(super) fn crawl(&self) -> Result<BTreeMap<String, Page>> {
        let (link, id) = (
            Regex::new(r#"href="(/[^"\#]*)"#)?,
            Regex::new(r"[^/=&?]*\d[^/=&?]*")?,
        );
        let (mut found, mut waiting) = (BTreeMap::new(), VecDeque::from(STARTS.map(str::to_owned)));
        waiting.extend(REPORT_KINDS.map(|kind| format!("{REPORTS}?kind={kind}")));
        while let Some(path) = waiting.pop_front() {
            let kind = match path.starts_with("/me/actions/") {
                true => "/me/actions/*".to_owned(),
                false => id.replace_all(&path, "*").into_owned(),
            };
            // The manual is the same in a federation of any size.
            if path.starts_with("/help") {
                continue;
            }
            // Lists link to every combination of their filters and orders.
            if found.contains_key(&kind) || path.contains('&') || path.starts_with(BACKUP) {
                continue;
            }
            let (status, body, _) = self.get(&path)?;
            ensure!(status < 500, "{path} answers {status}");
            let html = str::from_utf8(&body)
                .ok()
                .filter(|text| text.starts_with("<!"));
            let links = link.captures_iter(html.unwrap_or_default());
            waiting.extend(links.map(|one| one[1].replace("&amp;", "&")));
            let covers_all = html.is_none()
                || path.starts_with(REPORTS)
                || COVER_ALL.iter().any(|all| {
                    kind == *all || path == *all || path.starts_with(&format!("{all}?"))
                });
            found.insert(kind, (status == 200).then_some(Page { path, covers_all }));
        }
        Ok(found
            .into_iter()
            .filter_map(|(kind, page)| Some((kind, page?)))
            .collect())
    }
}
