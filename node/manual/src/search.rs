//! Finds the articles that fit a query best. Rare words and those in headings count most.

use crate::{article::Article, groups};

/// The longest query. Each of its words takes one pass over the manual.
pub(crate) const WORDS_MAX: usize = 20;
const RESULTS_MAX: usize = 12;
/// The length of a typical article.
const USUAL_BYTES: f64 = 3_000.0;

/// Words of a question that say nothing about its subject.
const FILLERS: &str = "a an can do does for how i is make my of someone the to what where";

/// An article that matches, with its paragraph that has most of the words.
pub(crate) struct Match {
    pub(crate) article: &'static Article,
    /// Its heading in the table of contents.
    pub(crate) group: &'static str,
    pub(crate) excerpt: &'static str,
}

/// The best matches first, or `None` if the query has too many words.
pub(crate) fn find(query: &str) -> Option<Vec<Match>> {
    let query = query.to_lowercase();
    let words: Vec<&str> = query
        .split(|it: char| !it.is_alphanumeric() && it != '_')
        .filter(|word| !word.is_empty() && !FILLERS.split(' ').any(|it| it == *word))
        .map(singular)
        .collect();
    if words.len() > WORDS_MAX {
        return None;
    }
    let mut found = Vec::new();
    for (group, articles) in groups() {
        found.extend(articles.into_iter().map(|article| (0.0, group, article)));
    }
    for word in &words {
        let weights = Vec::from_iter(found.iter().map(|(_, _, article)| weight(article, word)));
        let having = weights.iter().filter(|it| **it > 0.0).count();
        let rarity = (weights.len() as f64 / having.max(1) as f64).ln_1p();
        for ((score, ..), weight) in found.iter_mut().zip(weights) {
            *score += rarity * weight;
        }
    }
    found.retain(|(score, ..)| *score > 0.0);
    found.sort_by(|a, b| b.0.total_cmp(&a.0));
    found.truncate(RESULTS_MAX);
    let misses = |line: &&str| words.iter().filter(|it| count(line, it) == 0).count();
    let matches = found.into_iter().map(|(_, group, article)| {
        let excerpt = article
            .text
            .lines()
            .skip(1)
            .min_by_key(misses)
            .unwrap_or("");
        Match {
            article,
            group,
            excerpt,
        }
    });
    Some(matches.collect())
}

/// How much an article is about a word, from 0 to 1. As in BM25, repeating a word helps less and
/// less, and a long article needs more of it.
fn weight(article: &Article, word: &str) -> f64 {
    let in_heading = article
        .sections
        .iter()
        .any(|it| count(&it.heading, word) > 0);
    let bonus = 16 * count(article.title(), word) + 4 * usize::from(in_heading);
    let times = (count(&article.text, word) + bonus) as f64;
    times / (times + 1.0 + article.text.len() as f64 / USUAL_BYTES)
}

/// How many words of a text begin with `word`.
fn count(text: &str, word: &str) -> usize {
    let text = text.to_ascii_lowercase();
    let begins_word = |(at, _): &(usize, &str)| !text[..*at].ends_with(char::is_alphanumeric);
    text.match_indices(word).filter(begins_word).count()
}

fn singular(word: &str) -> &str {
    let stem = word.strip_suffix('s');
    stem.filter(|stem| stem.len() > 2).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_people_type_finds_the_right_article_among_the_first_three() {
        for (query, url) in [
            ("lost fob", "/help/club/fobs"),
            (" How do I BLOCK\u{a0}fobs? ", "/help/club/fobs"),
            ("make someone treasurer", "/help/club/roles"),
            ("restrict door to weekdays", "/help/club/doors"),
            ("upload bank statements", "/help/treasurers/bank-statement"),
            ("restore a backup", "/help/operators/restore"),
        ] {
            let found = find(query).unwrap();
            let urls = Vec::from_iter(found.iter().take(3).map(|it| it.article.url.as_str()));
            assert!(urls.contains(&url), "{query}: {urls:?}");
        }
    }

    #[test]
    fn punctuation_finds_nothing_and_too_many_words_are_refused() {
        assert!(find("?!").unwrap().is_empty());
        assert!(find(&"fob ".repeat(WORDS_MAX + 1)).is_none());
    }
}
