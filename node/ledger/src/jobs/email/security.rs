//! Emails about changes that an impostor would make, and about what waits for a club's review.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MailKind, MemberId, MemberMail, SiteId};

use crate::core::credential::{Announcement, Recipients};
use crate::core::feature::Feature;
use crate::core::scope::Scope;
use crate::identity::members::limits::PerDay;
use crate::identity::persons::{self, earlier};
use crate::identity::sites::rights;
use crate::jobs::email;

pub(crate) static FEATURE: Feature = Feature {
    name: "security_emails",
    announce,
    ..Feature::NONE
};

fn announce(scope: &mut Scope<'_>, it: &Announcement<'_>) {
    let about = format!("{}/{}", it.topic, it.id);
    // Where the board gets several a day, they are about different members, and are counted together.
    let limit = match it.to {
        Recipients::Board if it.per_day > 1 => {
            (&MemberId::NONE, format!("{}/{}", it.site_id, it.topic))
        }
        Recipients::Board => (&MemberId::NONE, format!("{}/{about}", it.site_id)),
        Recipients::Member(id) | Recipients::FormerAddress(id) => (id, it.topic.to_owned()),
    };
    let limit = PerDay::new(limit.0, &limit.1, it.per_day);
    if !limit.allows(&scope.view()) {
        return;
    }
    limit.count(scope);
    match it.to {
        Recipients::Board => {
            for id in rights::holders(&scope.view(), it.site_id, Permission::Manage) {
                // Their former address gets an email of its own.
                if !(id == it.id && it.topic.starts_with("address")) {
                    email::enqueue(scope, &id, it.site_id, MailKind::Security, &about);
                }
            }
        }
        Recipients::Member(id) => {
            email::enqueue(scope, id, &SiteId::NONE, MailKind::Security, &about);
        }
        Recipients::FormerAddress(id) => to_former_address(scope, id, it.site_id, &about),
    }
}

/// It goes out even if the address has bounced, because staff can claim that it has.
fn to_former_address(scope: &mut Scope<'_>, member_id: &MemberId, site_id: &SiteId, about: &str) {
    let person = persons::person(scope, member_id);
    if !person.has_mail() || person.is_mail_stopped {
        return;
    }
    let mail = email::new(scope, member_id, site_id, MailKind::Security, about);
    if let Some(former_version) = earlier::keep(scope, member_id, &mail.id.to_string()) {
        let mail = MemberMail {
            former_version,
            ..mail
        };
        email::start(scope, mail);
    }
}

/// Lets go of the former address of an email that has ended.
pub(super) fn release(scope: &mut Scope<'_>, mail: &MemberMail) {
    if mail.former_version > 0 {
        earlier::release(scope, &mail.member_id, &mail.id.to_string());
    }
}
