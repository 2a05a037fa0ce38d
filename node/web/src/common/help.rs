//! Chooses the article of the manual that each page links to.

use axum::{extract::Request, middleware::Next, response::Response};

/// Pages, and their articles below `/help`. An entry also covers the pages below its path.
const ARTICLES: &[(&str, &str)] = &[
    ("/api", "developers/api"),
    ("/apply", "members/join"),
    ("/chain", "operators/audit"),
    ("/club", "members/join"),
    ("/desk", "club/admin-pages"),
    ("/desk/addons", "developers/add-ons"),
    ("/desk/balances", "treasurers/balances"),
    ("/desk/bank", "treasurers/bank-statement"),
    ("/desk/bitcoin", "treasurers/payouts"),
    ("/desk/debits", "treasurers/direct-debit"),
    ("/desk/doors", "club/doors"),
    ("/desk/dues", "treasurers/dues"),
    ("/desk/email", "club/email"),
    ("/desk/federation", "operators/decisions"),
    ("/desk/federation/invite", "operators/add-server"),
    ("/desk/fobs", "club/fobs"),
    ("/desk/import", "treasurers/import-members"),
    ("/desk/invite", "club/roles"),
    ("/desk/lightning", "operators/lightning"),
    ("/desk/log", "operators/monitoring"),
    ("/desk/machines", "installers/troubleshooting"),
    ("/desk/members", "club/members"),
    ("/desk/move", "club/move"),
    ("/desk/pair", "installers/pair"),
    ("/desk/partners", "operators/partners"),
    ("/desk/people", "club/roles"),
    ("/desk/prices", "club/products"),
    ("/desk/products", "club/products"),
    ("/desk/programs", "developers/pricing-scripts"),
    ("/desk/releases", "developers/add-ons"),
    ("/desk/reports", "treasurers/reports"),
    ("/desk/selected", "club/members"),
    ("/desk/server", "operators/backups"),
    ("/desk/stock", "club/restock"),
    ("/desk/wallet", "treasurers/wallet"),
    ("/desk/webhooks", "developers/webhooks"),
    ("/join", "members/join"),
    ("/join-server", "operators/add-server"),
    ("/m", "members/buy"),
    ("/me/account", "members/sign-in"),
    ("/me/actions", "reference/actions"),
    ("/me/balance", "members/balance"),
    ("/me/buy", "members/buy"),
    ("/me/claim", "members/buy"),
    ("/me/contracts", "club/contracts"),
    ("/me/data", "members/your-data"),
    ("/me/details", "members/your-data"),
    ("/me/dues", "members/pay-dues"),
    ("/me/files", "operators/files"),
    ("/me/fobs", "members/doors"),
    ("/me/fridge", "members/buy"),
    ("/me/lists", "members/tasks"),
    ("/me/messages", "members/messages"),
    ("/me/purchase", "members/buy"),
    ("/me/search", "club/search"),
    ("/me/tab", "members/balance"),
    ("/me/things", "members/equipment"),
    ("/me/visits", "members/guest"),
    ("/pay", "members/buy"),
    ("/setup", "operators/set-up"),
    ("/shop", "members/buy"),
    ("/sign-in", "members/sign-in"),
    ("/sign-in/lost", "members/lost-phone"),
];

tokio::task_local! {
    static CURRENT: Option<&'static str>;
}

/// The middleware of all pages.
pub(crate) async fn choose(request: Request, next: Next) -> Response {
    let article = article_for(request.uri().path());
    CURRENT.scope(article, next.run(request)).await
}

/// The article for the page that is being rendered, or else the table of contents.
pub(crate) fn link() -> String {
    match CURRENT.try_with(|article| *article) {
        Ok(Some(article)) => format!("/help/{article}"),
        _ => "/help".to_owned(),
    }
}

fn article_for(path: &str) -> Option<&'static str> {
    let covers = |page: &str| {
        let rest = path.strip_prefix(page);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let entries = ARTICLES.iter().filter(|(page, _)| covers(page));
    let closest = entries.max_by_key(|(page, _)| page.len());
    closest.map(|(_, article)| *article)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_gets_the_closest_entry_above_it() {
        assert_eq!(article_for("/desk/members/ada"), Some("club/members"));
        assert_eq!(article_for("/desk/settings"), Some("club/admin-pages"));
        assert_eq!(article_for("/me"), None, "it is not below /m");
    }

    #[test]
    fn every_article_is_in_the_manual() {
        for (_, article) in ARTICLES {
            let file = format!("../../docs/{article}.md");
            assert!(std::path::Path::new(&file).exists(), "{file}");
        }
    }
}
