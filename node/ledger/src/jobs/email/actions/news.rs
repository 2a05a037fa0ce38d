//! `mail.news`: one text for all members of a club or of a group. Its answer is how many get it.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{MailKind, MailNews, MailTemplate, Membership, Refusal, Sats};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, exhausted, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::identity::club_records;
use crate::identity::sites::rights;
use crate::jobs::email::{self, keys};

/// News, not satoshi, of one club.
const SENT: Cap = Cap {
    period_ms: DAY_MS,
    before: 0,
    sats_max: Sats(10),
};

fn template(news: &MailNews) -> MailTemplate {
    MailTemplate {
        kind: MailKind::News.into(),
        subject: news.subject.clone(),
        text: news.text.clone(),
    }
}

impl Action for MailNews {
    type Plan = Vec<Membership>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("group", &self.group)?;
        template(self).check()
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        ensure(
            SENT.allows(
                view.state,
                &text(keys::NEWS_SENT, &self.site_id),
                view.time_ms,
                Sats(1),
            ),
            || exhausted(reason!("mail.news", max = SENT.sats_max)),
        )?;
        let mut readers = club_records::memberships(view.state, &self.site_id);
        readers.retain(|one| {
            one.standing().runs() && (self.group.is_empty() || one.groups().contains(&self.group))
        });
        ensure(!readers.is_empty(), || {
            not_found(reason!("club.group/empty"))
        })?;
        Ok(readers)
    }

    fn execute(self, readers: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let id = hex::encode(&caller.action_id[..16]);
        SENT.add(scope, text(keys::NEWS_SENT, &self.site_id), Sats(1));
        scope.put(text(keys::NEWS, &id), &template(&self));
        email::keep_news(scope, &id);
        let posted = readers
            .iter()
            .map(|one| email::enqueue(scope, &one.member_id, &self.site_id, MailKind::News, &id));
        posted.filter(|id| *id != 0).count().to_string()
    }
}
