//! How a feature describes the credentials that it hands out, and what it has to announce about them.

use dctrl_proto::v1::{Credential, MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::scope::{Scope, View};

/// A kind of credential, as listed in a feature's `credentials`.
pub(crate) struct Kind {
    /// One of the names in `dctrl_proto::credential`.
    pub(crate) name: &'static str,
    /// What happens when its reason has gone.
    pub(crate) fate: Fate,
    /// Removes what the record stands for.
    pub(crate) end: fn(&mut Scope<'_>, &Credential),
    /// Can refuse to let a club end it.
    pub(crate) may_end: fn(&View<'_>, &Caller, &Credential) -> Result<(), Refusal>,
    /// Whether it has gone in a way that its feature does not notice, so that only the record is left.
    pub(crate) is_gone: fn(&dyn StateRead, &Credential) -> bool,
    /// Doors and machines get lists of it. A block makes those before it reviews credentials, so the
    /// review leaves this kind to the next one.
    pub(crate) is_in_lists: bool,
}

impl Kind {
    /// Supplies the defaults: `..Kind::DEFAULT`.
    pub(crate) const DEFAULT: Self = Self {
        name: "",
        fate: Fate::Ends,
        end: |_, _| {},
        may_end: |_, _, _| Ok(()),
        is_gone: |_, _| false,
        is_in_lists: false,
    };
}

/// Switches a credential off, or on again if the last argument is true.
type Switch = fn(&mut Scope<'_>, &Credential, bool);

/// What becomes of a credential that has lost its reason. All but the first wait for the club's review.
#[derive(Clone, Copy)]
pub(crate) enum Fate {
    /// It is removed.
    Ends,
    /// It stops at once.
    Stops(Switch),
    /// A club depends on it, so it goes on for a while. It stops at once if it is new and suspect.
    Lingers(Switch),
    /// It goes on until the club ends it.
    Stays,
}

/// A change that people have to hear of by email.
pub(crate) struct Announcement<'a> {
    /// The email's text is `security-email-TOPIC`.
    pub(crate) topic: &'static str,
    /// The member, node or site that the text names.
    pub(crate) id: &'a str,
    pub(crate) site_id: &'a SiteId,
    pub(crate) to: Recipients<'a>,
    /// How many such emails they get in a day.
    pub(crate) per_day: u64,
}

pub(crate) enum Recipients<'a> {
    /// Those who manage the site.
    Board,
    Member(&'a MemberId),
    /// The address in a member's present details, which are about to be replaced.
    FormerAddress(&'a MemberId),
}

impl Announcement<'_> {
    pub(crate) fn send(&self, scope: &mut Scope<'_>) {
        for feature in scope.features() {
            (feature.announce)(scope, self);
        }
    }
}
