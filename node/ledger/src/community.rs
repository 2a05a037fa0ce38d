//! What the members of a site do together: tasks, lent equipment, messages and presence.

pub(crate) mod calendars;
pub(crate) mod equipment;
pub(crate) mod messages;
pub(crate) mod presence;
pub(crate) mod storage_boxes;
pub(crate) mod tasks;
