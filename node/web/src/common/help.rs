//! Chooses the article of the manual that each page links to.

use axum::{extract::Request, middleware::Next, response::Response};

use crate::registry::REGISTRY;

tokio::task_local! {
    static CURRENT: Option<&'static str>;
}

/// Middleware that makes the article for the requested path available to [`link`].
pub(crate) async fn choose(request: Request, next: Next) -> Response {
    let article = article_for(request.uri().path(), &REGISTRY.articles);
    CURRENT.scope(article, next.run(request)).await
}

/// The article for the page that is being rendered, or else the table of contents.
pub(crate) fn link() -> String {
    match CURRENT.try_with(|article| *article) {
        Ok(Some(article)) => format!("/help/{article}"),
        _ => "/help".to_owned(),
    }
}

fn article_for(path: &str, articles: &[(&str, &'static str)]) -> Option<&'static str> {
    let covers = |page: &str| {
        let rest = path.strip_prefix(page);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let entries = articles.iter().filter(|(page, _)| covers(page));
    let closest = entries.max_by_key(|(page, _)| page.len());
    closest.map(|(_, article)| *article)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_gets_the_closest_entry_above_it() {
        let articles = [
            ("/desk/members", "members"),
            ("/desk", "admin"),
            ("/m", "buy"),
        ];
        let article = |path| article_for(path, &articles);
        assert_eq!(article("/desk/members/ada"), Some("members"));
        assert_eq!(article("/desk/settings"), Some("admin"));
        assert_eq!(article("/me"), None, "it is not below /m");
    }
}
