//! For each action with personal texts: whose key they are encrypted with, and who may read them.

use dctrl_proto::action::{Description, Payload};
use dctrl_proto::member_key::invitation_id;
use dctrl_proto::text::{Privacy, TextField, Texts, is_clear};
use dctrl_proto::v1::{
    AccountCorrect, ContractDecline, ContractPropose, DoorHoursSet, FobAdd, InvitationAccept,
    KeyAdd, ListSet, MailNews, MemberId, MemberSet, MembershipImport, MembershipRequest,
    MembershipSet, MessageEdit, MessagePost, PriceListSet, PromiseEdit, PromiseList, PromiseMake,
    Refusal, SignedAction, TabCash, TabLimit, TabTransfer, TextReaders,
};

use crate::club::contracts;
use crate::community::{messages, tasks};
use crate::core::caller::Principal;
use crate::core::personal::TextUse;
use crate::core::{registry, tables};
use crate::identity::sites::{groups, people, rights};
use crate::identity::{club_records, foreign_members, invitations, machine_records, members};
use crate::money::{accounts, tabs};
use crate::vending::prices;
use crate::{Claim, Signatures, StateRead, admit_all};

/// How the texts of one action are encrypted.
#[derive(Clone, Debug)]
pub struct ActionTexts {
    usage: TextUse,
    /// The texts that the record has now, each with the name of its field. One that the action
    /// leaves as it is keeps its ciphertext, because the ledger compares them.
    pub current: Vec<(&'static str, String)>,
    /// The ledger will not store the texts, so they can be left out.
    pub are_ignored: bool,
}

impl ActionTexts {
    fn new(usage: TextUse) -> Self {
        Self {
            usage,
            current: Vec::new(),
            are_ignored: false,
        }
    }

    fn changing(usage: TextUse, record: Option<impl Texts>) -> Self {
        let mut texts = Self::new(usage);
        if let Some(mut record) = record {
            record.texts(&mut |field, text| texts.current.push((field.name, text.clone())));
        }
        texts
    }

    /// Whether the texts belong to a private site that the holder of `key` must not learn of.
    #[must_use]
    pub fn is_hidden_from(&self, state: &dyn StateRead, key: &[u8]) -> bool {
        let Some(Principal::Member(id)) = Principal::find(state, key) else {
            return false;
        };
        !rights::is_shown(state, Some(&id), &self.usage.owner.site_id)
    }

    /// How one text is encrypted, and in which spelling. `None` if it stays as it is.
    #[must_use]
    pub fn usage(&self, field: &TextField, text: &str) -> Option<(TextUse, String)> {
        if !field.is_private() || !is_clear(text) {
            return None;
        }
        let mut usage = self.usage.clone();
        match (field.privacy, field.message, field.name) {
            // The ledger knows what these mean.
            (Privacy::Group, "DoorHours" | "MessagePost", _) if groups::is_role(text) => {
                return None;
            }
            (Privacy::Group, "PriceList", _) if text == prices::member::MEMBERS => return None,
            (Privacy::Group, ..) => usage = TextUse::group(&usage.owner.site_id),
            (_, "MemberKey", _) => usage.readers.members = false,
            _ => {}
        }
        Some((usage, spelling(field, text)))
    }
}

/// A text as the ledger would store it. That has to be done before it is encrypted.
#[must_use]
pub fn spelling(field: &TextField, text: &str) -> String {
    match (field.message, field.name) {
        ("PromiseFields", "tags") => tasks::fields::tag(text),
        _ => text.to_owned(),
    }
}

/// How the texts of an action by the holder of `key` are encrypted. Group names have to be
/// encrypted first, because a message names its group among its readers.
///
/// `None` if they stay in clear, or if the action is going to be refused.
#[must_use]
pub fn of_action(
    state: &dyn StateRead,
    key: &[u8],
    action: &Description,
    payload: &[u8],
) -> Option<ActionTexts> {
    fn read<P: Payload>(payload: &[u8]) -> Option<P> {
        P::decode(payload).ok()
    }
    let own = match Principal::find(state, key)? {
        Principal::Member(id) => id,
        Principal::Invitation(_) => return of_newcomer(state, key, &read(payload)?),
        Principal::Node(_) if action.name == MembershipRequest::NAME => {
            let it: MembershipRequest = read(payload)?;
            return Some(ActionTexts::new(TextUse::profile(
                &it.site_id,
                &it.member_id,
                true,
            )));
        }
        _ => return None,
    };
    let on_tab = |member_id: MemberId| tabs::texts::usage(state, &member_id, None);
    let in_list = |id: &str| {
        Some(tasks::texts::usage(
            state,
            &tasks::texts::find_list(state, id)?,
            &own,
        ))
    };
    Some(ActionTexts::new(match action.name {
        MemberSet::NAME => return of_member(state, &own, read(payload)?),
        KeyAdd::NAME => TextUse::profile(&club_records::site_of(state, &own), &own, false),
        TabCash::NAME => on_tab(read::<TabCash>(payload)?.member_id),
        TabLimit::NAME => on_tab(read::<TabLimit>(payload)?.member_id),
        TabTransfer::NAME => tabs::texts::usage(
            state,
            &own,
            Some(&read::<TabTransfer>(payload)?.to_member_id),
        ),
        MembershipSet::NAME => TextUse::of_site(&read::<MembershipSet>(payload)?.site_id),
        MembershipImport::NAME => {
            TextUse::of_site(&read::<MembershipImport>(payload)?.membership?.site_id)
        }
        PriceListSet::NAME => TextUse::of_site(&read::<PriceListSet>(payload)?.list?.site_id),
        MailNews::NAME => TextUse::of_site(&read::<MailNews>(payload)?.site_id),
        DoorHoursSet::NAME => of_door(state, &read(payload)?)?,
        AccountCorrect::NAME => of_correction(state, &read(payload)?)?,
        FobAdd::NAME => {
            let add: FobAdd = read(payload)?;
            TextUse::for_staff(&add.site_id, &add.member_id)
        }
        ContractPropose::NAME => {
            contracts::texts::usage(&read::<ContractPropose>(payload)?.terms?)?
        }
        ContractDecline::NAME => {
            let id = read::<ContractDecline>(payload)?.contract_id;
            contracts::texts::usage_of(&contracts::find(state, &id)?)?
        }
        MessagePost::NAME => of_message(&own, read(payload)?),
        MessageEdit::NAME => {
            let edit: MessageEdit = read(payload)?;
            messages::usage(&edit.site_id, &own, edit.time_ms)
        }
        ListSet::NAME => return Some(of_list(state, &own, read(payload)?)),
        PromiseMake::NAME => in_list(&read::<PromiseMake>(payload)?.list_id)?,
        PromiseEdit::NAME => {
            let edit: PromiseEdit = read(payload)?;
            let task = tasks::texts::find_task(state, &edit.list_id, &edit.promise_id);
            return Some(ActionTexts::changing(in_list(&edit.list_id)?, task));
        }
        _ => return None,
    }))
}

fn of_door(state: &dyn StateRead, set: &DoorHoursSet) -> Option<TextUse> {
    let machine = machine_records::find(state, &set.machine_id).ok()?;
    Some(TextUse::of_site(&machine.site))
}

fn of_correction(state: &dyn StateRead, it: &AccountCorrect) -> Option<TextUse> {
    Some(TextUse::for_staff(
        &accounts::terms_at(state, &it.site_id)?.site_id,
        &it.member_id,
    ))
}

fn of_message(by: &MemberId, post: MessagePost) -> TextUse {
    let MessagePost {
        site_id,
        group,
        member_ids,
        ..
    } = post;
    let members = group.is_empty() && member_ids.is_empty();
    TextUse::at_site(
        &site_id,
        by,
        TextReaders {
            members,
            group,
            member_ids,
            ..TextReaders::default()
        },
    )
}

fn of_list(state: &dyn StateRead, by: &MemberId, set: ListSet) -> ActionTexts {
    let list = tasks::texts::find_list(state, &set.list_id).unwrap_or_else(|| PromiseList {
        owner_id: if set.site_id.is_empty() {
            by.clone()
        } else {
            MemberId::NONE
        },
        site_id: set.site_id,
        ..PromiseList::default()
    });
    ActionTexts::changing(tasks::texts::name_usage(state, &list), Some(list))
}

fn of_member(state: &dyn StateRead, by: &MemberId, set: MemberSet) -> Option<ActionTexts> {
    let id = set.member?.id;
    let before = members::find(state, &id);
    let site_id = match &before {
        Some(_) => club_records::site_of(state, &id),
        None if set.home_site_id.is_empty() => people::default_home(state, by).unwrap_or_default(),
        None => set.home_site_id,
    };
    Some(ActionTexts::changing(
        TextUse::profile(&site_id, &id, true),
        before,
    ))
}

fn of_newcomer(
    state: &dyn StateRead,
    key: &[u8],
    accept: &InvitationAccept,
) -> Option<ActionTexts> {
    let invitation = invitations::find(state, &invitation_id(key))
        .ok()?
        .invitation?;
    let id = &accept.member_id;
    let has_key = members::find(state, id).is_some_and(|one| !one.key.is_empty());
    Some(ActionTexts {
        are_ignored: has_key || foreign_members::is_foreign(state, id),
        ..ActionTexts::new(TextUse::profile(&invitation.site_id, id, true))
    })
}

/// Whether the ledger knows this key as that of an invitation.
#[must_use]
pub fn is_invitation(state: &dyn StateRead, key: &[u8]) -> bool {
    matches!(Principal::find(state, key), Some(Principal::Invitation(_)))
}

/// Whether a payload is right in itself. The ledger cannot check that of an encrypted text.
///
/// # Errors
/// The refusal that the payload would get in clear.
pub fn check(state: &dyn StateRead, action: &Description, payload: &[u8]) -> Result<(), Refusal> {
    let protocol_version = tables::meta(state).rules;
    registry::find(action.name, protocol_version)?.check(payload, protocol_version)
}

/// Whether the encoded `body` would be admitted once the holder of `key` has signed it.
///
/// # Errors
/// The refusal.
pub fn dry_run(state: &dyn StateRead, now_ms: u64, key: &[u8], body: &[u8]) -> Result<(), Refusal> {
    struct Unsigned;
    impl Signatures for Unsigned {
        fn hold(&self, claims: &[Claim<'_>]) -> Vec<bool> {
            vec![true; claims.len()]
        }
    }
    let action = SignedAction {
        body: body.to_vec(),
        key: key.to_vec(),
        signature: vec![0; 64],
    };
    admit_all(state, now_ms, &[action], &Unsigned)
        .into_iter()
        .try_for_each(|verdict| verdict.map(drop))
}
