//! What a club has chosen to offer other programs without a sign-in.

use dctrl_host::clock::now_ms;
use dctrl_ledger::{personal::Viewer, query};
use dctrl_proto::v1::{MemberId, Refusal, SiteId, Space};

use super::Service;
use crate::Decryptor;

pub use query::Calendar;

/// A club that publishes whether it is open.
#[derive(Clone, Debug)]
pub struct PublicSpace {
    /// Its settings, and when it last opened or closed.
    pub space: Space,
    /// Whether it is open now, if that is known.
    pub is_open: Option<bool>,
    /// Its name.
    pub name: String,
    /// The name of its time zone.
    pub zone: String,
}

impl Service {
    /// A club's status, if it publishes that.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub async fn public_space(&self, site_id: SiteId) -> Result<Option<PublicSpace>, Refusal> {
        self.read_state(move |state| {
            Ok(
                query::public_space(state, &site_id, now_ms()).map(|(space, is_open)| {
                    let club = query::club_facts(state, &site_id);
                    PublicSpace {
                        space,
                        is_open,
                        name: club.name,
                        zone: club.zone,
                    }
                }),
            )
        })
        .await
    }

    /// A member's calendar whose token has this digest, and its club's name and language.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub async fn calendar(
        &self,
        id: MemberId,
        digest: Vec<u8>,
    ) -> Result<Option<(Calendar, String, String)>, Refusal> {
        let keyring = self.gateway.keyring();
        self.read_state(move |state| {
            Ok(query::calendar(state, &id, &digest).map(|mut it| {
                Decryptor::new(state, keyring, Viewer::of_member(state, &it.feed.member_id))
                    .all(&mut it.tasks);
                let club = query::club_facts(state, &it.feed.site_id);
                (it, club.name, club.language)
            }))
        })
        .await
    }

    /// A member's own club.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub async fn club_of(&self, id: MemberId) -> Result<SiteId, Refusal> {
        (self.read_state(move |state| Ok(query::member_club(state, &id)))).await
    }
}
