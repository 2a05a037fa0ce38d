//! Personal data in answers. It takes a key's token, even if everybody may read all else.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use dctrl_auth::text_cipher::Keyring;
use dctrl_ledger::personal::Viewer;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    CallerReply, ClubRecord, DuesInvoice, FieldValue, MemberEvent, MemberId, MembershipView,
    Person, PersonalDetails, Refusal, RefusalCode, SiteId,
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
    is_for_copy: bool,
}

fn withheld(custodians: impl Iterator<Item = String>) -> String {
    let names = Vec::from_iter(custodians).join(" or ");
    format!("This node cannot open the personal data. Ask {names}.")
}

/// What a member can see of the fields of their former clubs, each under the club's id and its own.
fn former_values(
    decryptor: &Decryptor<'_>,
    caller: &CallerReply,
    person: &Person,
    all: &PersonalDetails,
) -> Vec<FieldValue> {
    let (state, id) = (decryptor.state, &person.member_id);
    let recorded = query::club_records_of(state, id)
        .into_iter()
        .map(|it| it.site_id);
    let mut sites =
        BTreeSet::from_iter(recorded.chain(caller.sites.iter().map(|it| it.site_id.clone())));
    let present = query::details_club(state, id);
    sites.remove(&present.site_id);
    let mut values = Vec::new();
    for site_id in sites {
        let mut there = PersonalDetails {
            values: all.values.clone(),
            ..PersonalDetails::default()
        };
        there.drop_entries(&present.fields);
        decryptor.add_club_record(person, &site_id, &mut there);
        there.settle_values(&query::club_fields(state, &site_id), false);
        values.extend(there.values.into_iter().map(|it| FieldValue {
            field_id: format!("{site_id}/{}", it.field_id),
            ..it
        }));
    }
    values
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
            is_for_copy: false,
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

    /// The names and addresses that clubs keep with a member's invoices, as far as the asker may know,
    /// or why this node cannot open them.
    pub(crate) fn addressees(
        &self,
        state: &dyn StateRead,
        id: &MemberId,
    ) -> Result<BTreeMap<SiteId, Result<PersonalDetails, String>>, Refusal> {
        let caller = self.asker.caller(state)?;
        let is_own = caller.principal == format!("member/{id}");
        let decryptor = Decryptor::new(state, self.keyring.clone(), Viewer::default());
        let records = query::club_records_of(state, id).into_iter();
        let opened = |it: ClubRecord| {
            let custodians = || query::club_custodians(state, &it.site_id).into_iter();
            let part = decryptor.club_part(&it, &it.addressees);
            let part = part.ok_or_else(|| withheld(custodians().map(|it| it.node)));
            (it.site_id, part)
        };
        Ok(records
            .filter(|it| !it.addressees.is_empty() && !matches!(self.asker, Asker::Program(_)))
            .filter(|it| is_own || query::may_at(&caller, Permission::Read, &it.site_id))
            .map(opened)
            .collect())
    }

    /// Adds the addressee of the invoice that was asked for, unless the details are those from its time.
    pub(crate) fn address(
        &self,
        state: &dyn StateRead,
        view: &mut MembershipView,
        invoice: Option<&DuesInvoice>,
    ) -> Result<(), Refusal> {
        let Some(membership) = &view.membership else {
            return Ok(());
        };
        let is_newer = view
            .person
            .as_ref()
            .zip(invoice)
            .is_some_and(|(person, it)| person.is_newer_than(it));
        if view.details.is_some() && !is_newer {
            return Ok(());
        }
        let site_id = invoice.map_or(&membership.site_id, |it| &it.site_id);
        match self
            .addressees(state, &membership.member_id)?
            .remove(site_id)
        {
            Some(Ok(it)) => {
                view.addressee = Some(it);
                if invoice.is_some_and(|it| it.site_id != membership.site_id) {
                    view.withheld.clear();
                }
            }
            Some(Err(why)) if invoice.is_some() => (view.details, view.withheld) = (None, why),
            _ => {}
        }
        Ok(())
    }

    /// The same wish, for a copy of all that is stored.
    pub(crate) fn for_copy(self) -> Self {
        Self {
            is_for_copy: true,
            ..self
        }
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
        let is_own_copy =
            self.is_for_copy && caller.principal == format!("member/{}", person.member_id);
        let former = is_own_copy.then(|| former_values(decryptor, caller, person, &all));
        decryptor.add_club_record(person, &club.site_id, &mut all);
        all.settle_values(&club.fields, is_for_staff);
        all.values.extend(former.into_iter().flatten());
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
                view.withheld = withheld(details.wraps.iter().map(|it| it.node.clone()));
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
