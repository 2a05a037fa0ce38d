//! Every page has a snapshot, its help link has an article, and every action
//! that people sign has a page.
//!
//! A router cannot list its routes, so they are read from the source of `node/web`.

use std::{
    fs,
    path::{Path, PathBuf},
};

use dctrl_proto::action::{ACTIONS, Description};
use regex_lite::Regex;

/// GET routes that need no snapshot with the status 200.
const EXCEPTIONS: [&str; 27] = [
    // Not pages of their own.
    "/.well-known/lnurlp/{member}",
    "/m/{machine}/{slot}/lnurl",
    "/calendars/{member}/{token}",
    "/chain/find",
    "/desk/bitcoin/{payout}/psbt",
    "/desk/books/receipt/{day}/{id}",
    "/desk/export",
    "/desk/reports/year",
    "/desk/server/backup",
    "/me/card/{site}/{purpose}",
    "/me/card/{site}/{purpose}/done",
    "/me/expenses/{site}/{id}",
    "/me/papers/{kind}/{id}",
    "/me/tools/{tool}/photo/{fault}",
    "/spaceapi/{site}",
    "/sso/{site}/.well-known/openid-configuration",
    "/sso/{site}/authorize",
    "/sso/{site}/keys",
    "/sso/{site}/userinfo",
    "/start",
    "/files/{site}/{name}",
    "/m/{machine}/photos",
    "/pay/{vend}/card",
    "/pay/{vend}/live",
    "/sign-in/code",
    "/vault/secrets/{*path}",
    // Needs a running container, so its snapshot shows the refusal.
    "/desk/addons/{site}/{id}",
];

fn read_all(folder: &Path, extension: &str) -> Vec<(PathBuf, String)> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files.extend(read_all(&path, extension));
        } else if path.extension().is_some_and(|own| own == extension) {
            files.push((path.clone(), fs::read_to_string(path).unwrap()));
        }
    }
    files
}

/// The value of a constant such as `PATH` that `source` defines.
fn constant<'a>(name: &str, source: &'a str) -> Option<&'a str> {
    let (_, rest) = source.split_once(&format!("const {name}: &str = \""))?;
    rest.split('"').next()
}

fn get_routes(sources: &[(PathBuf, String)]) -> Vec<String> {
    // A statement of `register!`, or a route of a separate router such as the explorer's.
    let route = r#"(?:[{;\n] *(?:member|public)|\.route)\(\s*("[^"]*"|[\w:]+),\s*(.*)"#;
    let route = Regex::new(route).unwrap();
    let mut routes = Vec::new();
    for (file, source) in sources {
        for call in route.captures_iter(source) {
            let (path, handlers) = (&call[1], &call[2]);
            // Style, scripts and pictures have their paths in constants of `dctrl-ui`.
            if handlers.contains("get(") && !path.ends_with("_PATH") {
                let value = path.split('"').nth(1).or_else(|| constant(path, source));
                let value = value.unwrap_or_else(|| panic!("{file:?} does not define {path}"));
                routes.push(value.to_owned());
            }
        }
    }
    routes
}

#[test]
fn every_article_that_a_page_links_to_is_in_the_manual() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let sources = read_all(&root.join("node/web/src"), "rs");
    let calls = (sources.iter()).flat_map(|(_, source)| source.split(".help(").skip(1));
    let articles = Vec::from_iter(calls.map(|rest| rest.split('"').nth(1).unwrap()));
    assert!(articles.contains(&"club/members"), "{articles:?}");
    for article in articles {
        assert!(
            root.join(format!("docs/{article}.md")).exists(),
            "{article}"
        );
    }
}

#[test]
fn every_page_has_a_snapshot() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let routes = get_routes(&read_all(&here.join("../../node/web/src"), "rs"));
    assert!(
        routes.len() > 50,
        "only these routes were found: {routes:?}"
    );
    for exception in EXCEPTIONS {
        assert!(
            routes.iter().any(|route| route == exception),
            "{exception} is gone"
        );
    }

    // A page's snapshot begins with its status and path.
    let snapshots = read_all(&here.join("tests/in_process"), "snap");
    let lines = snapshots.iter().flat_map(|(_, text)| text.lines());
    let paths = lines.filter_map(|line| line.strip_prefix("200 ")?.split('?').next());
    // `/me/contracts/new` does not count for `/me/contracts/{id}`.
    let (exact, others): (Vec<_>, Vec<_>) =
        paths.partition(|path| routes.iter().any(|route| route == path));
    let parameter = Regex::new(r"\{[^}]*\}").unwrap();
    let is_covered = |route: &str| {
        let pattern = Regex::new(&format!("^{}$", parameter.replace_all(route, "[^/]+"))).unwrap();
        exact.contains(&route) || others.iter().any(|path| pattern.is_match(path))
    };
    let missing: Vec<_> = routes
        .iter()
        .filter(|route| !EXCEPTIONS.contains(&route.as_str()) && !is_covered(route))
        .collect();
    assert!(
        missing.is_empty(),
        "these pages have no snapshot: {missing:?}"
    );
}

#[test]
fn every_action_that_people_sign_has_a_form() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let sources = read_all(&here.join("../../node/web/src"), "rs");
    let pages: String = sources
        .iter()
        .filter_map(|(_, text)| text.split("#[cfg(test)]").next())
        .collect();

    let has_form = |Description { name, payload, .. }: &Description| {
        let ways = [
            format!("\"{name}\""),
            format!("form::<{payload}>("),
            format!("composed::<{payload}>("),
            format!("Form::new::<{payload}>("),
            // A change whose effect is shown first.
            format!("Draft::of::<{payload}>("),
            format!("typed::<{payload}>("),
            // An entry of the list "More actions".
            format!("rare_action::<v1::{payload}>("),
            format!("rare_action::<{payload}>("),
        ];
        // These have buttons on public pages, for which the node builds the action.
        ["invitation.accept", "recovery.request", "vend.cancel"].contains(name)
            // On the pages, people join by an application or an invitation, and not by a bare key.
            || *name == "member.set"
            // It only does what several `membership.set` do.
            || *name == "membership.set_many"
            || ways.iter().any(|way| pages.contains(way))
    };
    let missing: Vec<_> = ACTIONS
        .iter()
        .filter(|action| action.is_signed_by_people() && !has_form(action))
        .map(|action| action.name)
        .collect();
    assert!(missing.is_empty(), "no page leads to {missing:?}");
}
