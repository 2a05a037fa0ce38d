//! Finds the articles that contain all words of a query.

use std::cmp::Reverse;

use crate::article::Article;

/// The longest query. Each of its words takes one pass over the manual.
pub(crate) const WORDS_MAX: usize = 20;
const RESULTS_MAX: usize = 20;

/// Words of a question that say nothing about its subject.
const FILLERS: [&str; 14] = [
    "a", "an", "can", "do", "does", "how", "i", "is", "my", "of", "the", "to", "what", "where",
];

/// An article that matches, with its paragraph that has most of the words.
pub(crate) struct Match<'a> {
    pub(crate) article: &'a Article,
    pub(crate) excerpt: &'a str,
}

/// The best matches first, or `None` if the query has too many words.
pub(crate) fn find<'a>(
    articles: impl Iterator<Item = &'a Article>,
    query: &str,
) -> Option<Vec<Match<'a>>> {
    let query = query.to_lowercase();
    let words: Vec<&str> = query
        .split(|it: char| !it.is_alphanumeric() && it != '_')
        .filter(|word| !word.is_empty() && !FILLERS.contains(word))
        .map(singular)
        .collect();
    if words.len() > WORDS_MAX {
        return None;
    }
    let hits = |text: &str| {
        let text = text.to_lowercase();
        words.iter().filter(|word| text.contains(**word)).count()
    };
    let mut found: Vec<_> = articles
        .filter(|article| !words.is_empty() && hits(&article.text) == words.len())
        .collect();
    found.sort_by_cached_key(|article| {
        let in_heading = article.sections.iter().map(|it| hits(&it.heading)).max();
        // Per length, or the long reference pages would always win.
        let in_lines: usize = article.text.lines().map(hits).sum();
        let density = in_lines * 100_000 / article.text.len();
        Reverse((
            hits(article.title()),
            density * (1 + in_heading.unwrap_or(0)),
        ))
    });
    let matches = found.into_iter().take(RESULTS_MAX).map(|article| {
        let lines = article.text.lines().skip(1);
        let excerpt = lines.min_by_key(|line| Reverse(hits(line))).unwrap_or("");
        Match { article, excerpt }
    });
    Some(matches.collect())
}

fn singular(word: &str) -> &str {
    let stem = word.strip_suffix('s');
    stem.filter(|stem| stem.len() > 2).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn titles(query: &str) -> Option<Vec<String>> {
        let articles = [
            "# Doors\nA fob opens a door, unless you block the fob.",
            "# Block a fob\nDo this when it is lost.",
            "# Dues\nUnpaid dues block nothing.",
        ]
        .map(|text| Article::render("a.md", text));
        let found = find(articles.iter(), query)?;
        Some(found.iter().map(|it| it.article.title().into()).collect())
    }

    #[test]
    fn a_question_finds_the_same_as_its_keywords_and_titles_come_first() {
        for query in ["block fob", " How do I BLOCK\u{a0}fobs? "] {
            assert_eq!(titles(query).unwrap(), ["Block a fob", "Doors"]);
        }
    }

    #[test]
    fn punctuation_finds_nothing_and_too_many_words_are_refused() {
        assert_eq!(titles("?!"), Some(Vec::new()));
        assert_eq!(titles(&"fob ".repeat(WORDS_MAX + 1)), None);
    }
}
