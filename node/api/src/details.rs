//! Personal data in answers. It takes a key's token, even if everybody may read all else.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use dctrl_auth::text_cipher::Keyring;
use dctrl_ledger::personal::Viewer;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    CallerReply, MemberEvent, MemberId, MembershipView, Person, PersonalDetails, Refusal,
    RefusalCode, SiteId,
};
use tonic::metadata::MetadataMap;

use crate::{Decryptor, Details, Gateway, asker::Asker};

/// The scope that a narrowed token needs.
pub(crate) const SCOPE: &str = "person";

/// Somebody asks for personal data.
pub(crate) struct Wish {
    asker: Asker,
    open: Option<Details>,
    keyring: Option<Arc<Keyring>>,
}

impl Wish {
    pub(crate) fn new(
        asker: &Asker,
        shown: &MetadataMap,
        gateway: &Gateway,
    ) -> Result<Self, Refusal> {
        let asker = match asker {
            Asker::Trusted => Asker::of(shown, gateway, "")?,
            known => known.clone(),
        };
        match &asker {
            Asker::Program(key) if key.personal_fields.is_empty() => {
                let message = "This API key names no personal fields. Create one that does.";
                return Err(Refusal::rule(
                    RefusalCode::Denied,
                    "api_key.personal",
                    message,
                ));
            }
            Asker::Program(_) => {}
            other => other.require(SCOPE)?,
        }
        Ok(Self {
            asker,
            open: gateway.details.clone(),
            keyring: gateway.keyring(),
        })
    }

    /// The names in the details of those members whom the asker may read about, or trains.
    pub(crate) fn names(
        &self,
        state: &dyn StateRead,
        ids: BTreeSet<MemberId>,
    ) -> Result<BTreeMap<MemberId, String>, Refusal> {
        let caller = self.asker.caller(state)?;
        // Refuses a token that is revoked.
        self.asker.reader(state)?;
        let readable = ids.into_iter().filter(|id| {
            query::require_details(state, &caller, id).is_ok()
                || query::may_train(state, &caller, id)
        });
        let persons = readable.map(|id| query::person(state, &id));
        let persons = Vec::from_iter(persons.filter(|it| it.details.is_some()));
        let ids = Vec::from_iter(persons.iter().map(|it| it.member_id.clone()));
        let open = self.open.as_ref().filter(|_| !persons.is_empty());
        let opened = open.and_then(|open| open(caller.principal.clone(), persons).ok());
        let named = (ids.into_iter().zip(opened.unwrap_or_default()))
            .filter_map(|(id, details)| Some((id, details?.name)));
        Ok(named.filter(|(_, name)| !name.is_empty()).collect())
    }

    /// A member's history and the board's notes, as far as the asker may read them.
    pub(crate) fn history(
        &self,
        state: &dyn StateRead,
        id: &MemberId,
    ) -> Result<[Vec<MemberEvent>; 2], Refusal> {
        let caller = self.asker.caller(state)?;
        let may_read = query::require_details(state, &caller, id).is_ok();
        Ok(if may_read {
            query::member_history(state, &caller, id)
        } else {
            Default::default()
        })
    }

    /// The names and addresses that clubs keep with a member's invoices, as far as the asker may know.
    pub(crate) fn addressees(
        &self,
        state: &dyn StateRead,
        id: &MemberId,
    ) -> Result<BTreeMap<SiteId, PersonalDetails>, Refusal> {
        let caller = self.asker.caller(state)?;
        let is_own = caller.principal == format!("member/{id}");
        let decryptor = Decryptor::new(state, self.keyring.clone(), Viewer::default());
        let records = query::club_records_of(state, id).into_iter();
        Ok(records
            .filter(|it| !it.addressees.is_empty())
            .filter(|it| is_own || query::may_at(&caller, Permission::Read, &it.site_id))
            .filter_map(|it| {
                Some((
                    it.site_id.clone(),
                    decryptor.club_part(&it, &it.addressees)?,
                ))
            })
            .collect())
    }

    /// What the asker may see of the details that the vault has opened.
    fn narrow(
        &self,
        decryptor: &Decryptor<'_>,
        caller: &CallerReply,
        person: &Person,
        mut all: PersonalDetails,
    ) -> PersonalDetails {
        if let Asker::Program(key) = &self.asker {
            return key.narrow(all);
        }
        let club = query::details_club(decryptor.state, &person.member_id);
        let is_for_staff = query::may_at(caller, Permission::Read, &club.site_id);
        // Until the club's entries are split off, this key would open them.
        let mut own_part = PersonalDetails {
            values: all.club_values.clone(),
            ..PersonalDetails::default()
        };
        own_part.drop_entries(&club.fields);
        if own_part.values != all.club_values
            && Change::DataStaysWithClub.is_in(query::meta(decryptor.state).rules)
        {
            all.club_key.clear();
        }
        decryptor.add_club_record(person, &club.site_id, &mut all);
        all.settle_values(&club.fields, is_for_staff);
        if !is_for_staff {
            all.before_import.clear();
        }
        all
    }

    /// Puts it into each view, or why this node cannot. Returns false if the vault has refused.
    pub(crate) fn grant<'v>(
        &self,
        state: &dyn StateRead,
        views: impl IntoIterator<Item = &'v mut MembershipView>,
    ) -> Result<bool, Refusal> {
        // Refuses a token that is revoked.
        self.asker.reader(state)?;
        let caller = self.asker.caller(state)?;
        let (mut wanted, mut persons) = (Vec::new(), Vec::new());
        for view in views {
            let person = query::person(
                state,
                view.person
                    .as_ref()
                    .map_or(&MemberId::NONE, |one| &one.member_id),
            );
            let is_within_key = match &self.asker {
                Asker::Program(key) => query::is_within_api_key(state, key, &person.member_id),
                _ => false,
            };
            if !is_within_key
                && let Err(refusal) = query::require_details(state, &caller, &person.member_id)
            {
                // A released member stays on the club's list, without personal data. That is not
                // `withheld`, which tells a client to ask another node.
                if view.membership.as_ref().is_some_and(|one| one.released) {
                    continue;
                }
                return Err(refusal);
            }
            if let Some(details) = &person.details {
                let nodes: Vec<&str> = details
                    .wraps
                    .iter()
                    .map(|wrap| wrap.node.as_str())
                    .collect();
                view.withheld = format!(
                    "This node cannot open the personal data. Ask {}.",
                    nodes.join(" or ")
                );
                wanted.push(view);
                persons.push(person);
            }
        }
        match self
            .open
            .as_ref()
            .filter(|_| !persons.is_empty())
            .map(|open| open(caller.principal.clone(), persons))
        {
            Some(Ok(opened)) => {
                let decryptor = Decryptor::new(state, self.keyring.clone(), Viewer::default());
                for (view, details) in wanted.into_iter().zip(opened) {
                    if let (Some(all), Some(person)) = (details, &view.person) {
                        view.details = Some(self.narrow(&decryptor, &caller, person, all));
                        view.withheld.clear();
                    }
                }
            }
            Some(Err(refusal)) => {
                for view in wanted {
                    view.withheld.clone_from(&refusal.message);
                }
                return Ok(false);
            }
            None => {}
        }
        Ok(true)
    }
}
