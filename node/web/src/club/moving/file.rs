//! The file in which a club moves. It is JSON, with the records as the API shows them.

use std::{collections::BTreeMap, sync::Arc};

use axum::body::Body;
use dctrl_host::{clock::now_ms, settings::spelling};
use dctrl_proto::{
    site::Permission,
    v1::{AccountTerms, Club, Fob, Invoicing, MemberId, MembershipView, Refusal, SiteAccount},
};
use serde::{Deserialize, Serialize};

use crate::{
    admin::Admin,
    club::{admin_fobs, fob_key},
    common::{error::invalid, stream::written},
};

const FORMAT: &str = "dctrl-club/1";

#[derive(Serialize, Deserialize)]
pub(super) struct ClubFile<View = MembershipView> {
    format: String,
    pub(super) exported_at_ms: u64,
    pub(super) name: String,
    pub(super) club: Club,
    pub(super) account_terms: Option<AccountTerms>,
    #[serde(default)]
    pub(super) invoicing: Option<Invoicing>,
    /// Readers make a fob's id from its number with this key.
    pub(super) fob_key: Option<String>,
    pub(super) people: Vec<Person<View>>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Person<View = MembershipView> {
    pub(super) id: MemberId,
    pub(super) name: String,
    pub(super) roles: Vec<String>,
    pub(super) view: View,
    pub(super) account: Option<SiteAccount>,
    /// Blocked ones are left out.
    pub(super) fobs: Vec<Fob>,
}

impl<View> Person<View> {
    fn new(id: &MemberId, view: View) -> Self {
        Self {
            id: id.clone(),
            name: String::new(),
            roles: Vec::new(),
            view,
            account: None,
            fobs: Vec::new(),
        }
    }
}

/// The personal data of somebody who has only a role here, if the club may read them.
async fn guest(admin: &Admin, id: &MemberId) -> MembershipView {
    let view = admin
        .membership(id, true)
        .await
        .ok()
        .and_then(|reply| reply.view);
    MembershipView {
        membership: None,
        open: Vec::new(),
        ..view.unwrap_or_default()
    }
}

impl ClubFile {
    /// Writes the admin's present club. It shares the members' records, which are large.
    pub(super) async fn write(admin: &Admin) -> Result<Body, Refusal> {
        admin.require(Permission::Manage)?;
        let listed = admin.people().await?;
        let listed = Vec::from_iter(listed.all());
        let mut guests = BTreeMap::new();
        for one in &listed {
            if !one.view.withheld.is_empty() {
                return Err(invalid(dctrl_ui::text::recorded(&one.view.withheld)));
            }
            // The club's list has only those with a membership.
            if one.view.membership.is_none() {
                guests.insert(&one.id, Arc::new(guest(admin, &one.id).await));
            }
        }
        let no_view = Arc::<MembershipView>::default();
        let unlisted = |id: &MemberId| Person::new(id, Arc::clone(&no_view));
        let mut people = BTreeMap::new();
        for one in listed {
            let person = Person {
                name: one.name.clone(),
                roles: one.roles.clone(),
                ..Person::new(
                    &one.id,
                    Arc::clone(guests.get(&one.id).unwrap_or(&one.view)),
                )
            };
            people.insert(one.id.clone(), person);
        }
        let account_terms = admin
            .terms
            .clone()
            .filter(|terms| terms.site_id == admin.site_id);
        if account_terms.is_some() {
            for account in admin
                .accounts(&admin.site_id, &MemberId::NONE)
                .await?
                .accounts
            {
                people
                    .entry(account.member_id.clone())
                    .or_insert_with_key(unlisted)
                    .account = Some(account.clone());
            }
        }
        for fob in admin_fobs::issued(admin)
            .await?
            .into_iter()
            .filter(|fob| !fob.revoked)
        {
            people
                .entry(fob.member_id.clone())
                .or_insert_with_key(unlisted)
                .fobs
                .push(Fob { last: None, ..fob });
        }
        let file = ClubFile {
            format: FORMAT.to_owned(),
            exported_at_ms: now_ms(),
            name: admin.site_name().to_owned(),
            club: admin.require_club()?.clone(),
            account_terms,
            invoicing: Some(admin.invoicing().await?),
            fob_key: fob_key::find(admin)
                .await
                .map(|key| hex::encode(key.seed())),
            people: people.into_values().collect(),
        };
        Ok(written(move |out| Ok(serde_json::to_writer(out, &file)?)))
    }

    pub(super) fn read(bytes: &[u8]) -> Result<Self, Refusal> {
        let file = spelling::text(bytes)
            .ok()
            .and_then(|text| serde_json::from_str::<Self>(&text).ok());
        file.filter(|file| file.format == FORMAT)
            .ok_or_else(|| invalid(t!("file-this-is-not-whole")))
    }
}
