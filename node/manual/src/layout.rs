//! The pages of the manual: an article or search results, with the table of contents beside them.

use dctrl_ui::components::page;
use maud::{DOCTYPE, Markup, PreEscaped, html};

use crate::{
    ROOT, STYLE_PATH,
    article::Article,
    groups,
    search::{Match, WORDS_MAX},
};

pub(crate) fn article(article: &Article) -> String {
    let main = PreEscaped(article.html.clone());
    document(article.title(), &article.url, "", &main)
}

pub(crate) fn results(query: &str, found: Option<Vec<Match>>) -> String {
    let main = html! {
        h1 { "Search results" }
        @match found.as_deref() {
            None => p { "A search can have at most " (WORDS_MAX) " words." },
            Some([]) => p { "No article has any of these words. Try others, in English." },
            Some(matches) => @for Match { article, group, excerpt } in matches {
                h2 { a href=(article.url) { (article.title()) } }
                p { span class="quiet" { (group) " · " } (excerpt) }
            },
        }
    };
    document("Search results", "", query, &main)
}

pub(crate) fn not_found() -> String {
    let main = html! {
        h1 { "There is no such article" }
        p { "Search the manual, or look through its " a href=(ROOT) { "contents" } "." }
    };
    document("No such article", "", "", &main)
}

fn document(title: &str, url: &str, query: &str, main: &Markup) -> String {
    let document = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { (title) " · DCTRL" }
                link rel="stylesheet" href=(page::STYLE_PATH);
                link rel="stylesheet" href=(STYLE_PATH);
                link rel="icon" href=(page::ICON_PATH);
            }
            body {
                header {
                    a href=(ROOT) { "DCTRL manual" }
                    a href="/start" { "Back to your club" }
                    form action=(ROOT) role="search" {
                        input type="search" name="q" value=(query) aria-label="Search the manual";
                        button class="act second" { "Search" }
                    }
                }
                main { (main) }
                (contents(url))
            }
        }
    };
    document.into_string()
}

/// One group for each heading of the table of contents. That of the current article is open.
fn contents(url: &str) -> Markup {
    html! {
        nav aria-label="Contents" {
            @for (heading, articles) in groups() {
                details open[articles.iter().any(|it| it.url == url)] {
                    summary { (heading) }
                    @for one in articles {
                        a href=(one.url) aria-current=[(one.url == url).then_some("page")] { (one.title()) }
                    }
                }
            }
        }
    }
}
