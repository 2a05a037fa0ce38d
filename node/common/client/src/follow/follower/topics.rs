//! What a follower subscribes to.

use dctrl_proto::topic;

use super::FollowError;
use crate::follow::node_endpoints;

/// Most topics of one subscription.
const TOPICS_MAX: usize = 1024;

/// The topics with that of the rosters, and whether it had to be added.
pub(super) fn with_rosters(mut topics: Vec<String>) -> (Vec<String>, bool) {
    let asked_for = topics.is_empty() || topic::matches_any(&topics, node_endpoints::TOPIC);
    if !asked_for {
        topics.push(node_endpoints::TOPIC.to_owned());
    }
    (topics, !asked_for)
}

/// Refuses what no node would grant.
pub(super) fn check(topics: &[String]) -> Result<(), FollowError> {
    if topics.len() > TOPICS_MAX {
        return Err(FollowError::Topic(format!("{} topics", topics.len())));
    }
    match topics
        .iter()
        .find(|topic| topic.starts_with('_') || topic.len() > topic::TOPIC_BYTES_MAX)
    {
        Some(bad) => Err(FollowError::Topic(bad.clone())),
        None => Ok(()),
    }
}
