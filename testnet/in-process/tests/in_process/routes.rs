//! Every page has a snapshot, and every action that people sign has a page.
//!
//! A router cannot list its routes, so they are read from the source of `node/web`.

use std::{
    fs,
    path::{Path, PathBuf},
};

use dctrl_proto::action::{ACTIONS, Description};
use regex_lite::Regex;

/// GET routes that need no snapshot with the status 200.
const EXCEPTIONS: [&str; 15] = [
    // Not pages of their own.
    "/.well-known/lnurlp/{member}",
    "/m/{machine}/{slot}/lnurl",
    "/chain/find",
    "/desk/bitcoin/{payout}/psbt",
    "/desk/export",
    "/desk/reports/year",
    "/desk/server/backup",
    "/me/papers/{kind}/{id}",
    "/start",
    "/files/{site}/{name}",
    "/m/{machine}/photos",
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

/// The value of a constant such as `contracts::PATH` that the source file `file` names.
fn constant(path: &str, file: &Path, sources: &[(PathBuf, String)]) -> String {
    let (module, name) = path.rsplit_once("::").unwrap_or(("", path));
    let own_module = module_of(file);
    let wanted = own_module.join(module.replace("::", "/"));
    let source = sources.iter().find(|(file, _)| module_of(file) == wanted);
    let definition = format!("const {name}: &str = \"");
    let value = source.and_then(|(_, text)| text.split_once(&definition)?.1.split('"').next());
    value
        .unwrap_or_else(|| panic!("cannot find {path} below {}", own_module.display()))
        .to_owned()
}

/// A module's path as a folder: `a/b` for both `a/b.rs` and `a/b/mod.rs`.
fn module_of(file: &Path) -> PathBuf {
    if file.ends_with("mod.rs") || file.ends_with("lib.rs") {
        file.parent().unwrap().to_owned()
    } else {
        file.with_extension("")
    }
}

fn get_routes(sources: &[(PathBuf, String)]) -> Vec<String> {
    let mut routes = Vec::new();
    for (file, source) in sources {
        for call in source.split(".route(").skip(1) {
            let (path, handlers) = call.trim_start().split_once(',').unwrap();
            let handlers = handlers.trim_start().lines().next().unwrap();
            // Style, scripts and pictures have their paths in constants of `dctrl-ui`.
            let is_asset = path.ends_with("_PATH") || path.starts_with("&format!");
            if handlers.contains("get(") && !is_asset {
                routes.push(match path.strip_prefix('"') {
                    Some(literal) => literal.trim_end_matches('"').to_owned(),
                    None => constant(path, file, sources),
                });
            }
        }
    }
    routes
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
    let snapshots = read_all(&here.join("tests/in_process/snapshots"), "snap");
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
            // An entry of the list "More actions".
            format!("v1::{payload}::ACTION,"),
        ];
        // These have buttons on public pages, for which the node builds the action.
        ["invitation.accept", "recovery.request", "vend.cancel"].contains(name)
            // On the pages, people join by an application or an invitation, and not by a bare key.
            || *name == "member.set"
            || ways.iter().any(|way| pages.contains(way))
    };
    let missing: Vec<_> = ACTIONS
        .iter()
        .filter(|action| action.is_signed_by_people() && !has_form(action))
        .map(|action| action.name)
        .collect();
    assert!(missing.is_empty(), "no page leads to {missing:?}");
}
