//! Encrypting and decrypting personal texts, and a member's copy of their data.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use dctrl_auth::text_cipher::Keyring;
use dctrl_host::clock::now_ms;
use dctrl_ledger::query::{self, ClearText};
use dctrl_ledger::{StateRead, audience, personal, records};
use dctrl_proto::text::{self, Encrypted};
use dctrl_proto::v1::{
    ContractVersion, DataKeeper, DecryptTextsReply, DecryptTextsRequest, EncryptTextsReply,
    EncryptTextsRequest, EncryptedRow, GetPersonalDataRequest, MemberId, MembershipView,
    PersonalData, Refusal, RefusalCode, SiteId, TextKeyAdd, bus_body::Event,
};
use futures_util::future::join_all;
use tonic::{Request, Response, metadata::MetadataMap};

use super::{Answer, EVERYTHING, Service};
use crate::asker::Asker;
use crate::details::{self, Wish};
use crate::encrypt::{Encryptor, NOT_YET};
use crate::{Decryptor, Gateway, refusal};

/// How often new keys are added for one request, while others are adding or replacing them too.
const ATTEMPTS: usize = 8;
/// How long a request waits for this node to get its keys, however many blocks come meanwhile.
const KEYS_WAIT: Duration = Duration::from_secs(4);
/// It looks again after each block, and at the latest after this time.
const KEYS_POLL: Duration = Duration::from_millis(500);
/// New keys that are submitted at once.
const KEYS_AT_ONCE: usize = 32;

/// A member's name, if the reader may know it.
pub(super) fn readable_name(
    decryptor: &Decryptor<'_>,
    reader: &audience::Reader,
    id: &MemberId,
) -> Option<String> {
    let stored = query::stored_name(decryptor.state, id);
    let is_shown = || {
        !records::with_ids(decryptor.state, reader, "member", &[id.to_string()].into()).is_empty()
    };
    match Encrypted::parse(&stored) {
        Some(encrypted) => Some(decryptor.content(&encrypted).ok()?.text),
        None => Some(stored).filter(|name| text::is_clear(name) && is_shown()),
    }
}
const TEXTS_MAX: usize = 1_000;

/// The versions follow the order of their contracts, and each contract's begin with 1.
fn decrypt_versions(decryptor: &Decryptor<'_>, data: &mut PersonalData) {
    let contracts = data.records.iter().filter_map(|body| match &body.event {
        Some(Event::Contract(contract)) => Some(contract.id.as_str()),
        _ => None,
    });
    let versions = data
        .contract_versions
        .chunk_by_mut(|_, next: &ContractVersion| next.number > 1);
    for (id, versions) in contracts.zip(versions) {
        versions
            .iter_mut()
            .for_each(|version| decryptor.contract_version(id, version));
    }
}

/// Decrypts the groups in a member's own copy. They can otherwise read only those that they are in now.
fn name_groups(state: &dyn StateRead, keyring: Option<Arc<Keyring>>, data: &mut PersonalData) {
    for body in data.records.iter_mut().chain(&mut data.membership_history) {
        if let Some(Event::Membership(it)) = &mut body.event
            && it.member_id == data.member_id
        {
            let club = Decryptor::new(
                state,
                keyring.clone(),
                personal::Viewer::of_site(&it.site_id),
            );
            for group in it.terms.iter_mut().flat_map(|it| &mut it.groups) {
                if let Some(content) = Encrypted::parse(group).and_then(|it| club.content(&it).ok())
                {
                    *group = content.text;
                }
            }
        }
    }
}

/// The other data custodians of a site's club, if this node cannot decrypt its texts.
pub(super) fn custodians_elsewhere(
    state: &dyn StateRead,
    gateway: &Gateway,
    site_id: &SiteId,
) -> Vec<DataKeeper> {
    let all = query::club_custodians(state, site_id).into_iter();
    let name = gateway.node_name();
    let (own, others): (Vec<_>, _) = all.partition(|one| one.node == name);
    if own.is_empty() || gateway.keyring().is_none() {
        others
    } else {
        Vec::new()
    }
}

impl Service {
    /// For pages: where a site's people have to go, if this node cannot decrypt their texts.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub async fn custodians_elsewhere(&self, site_id: SiteId) -> Result<Vec<DataKeeper>, Refusal> {
        let gateway = self.gateway.clone();
        self.read_state(move |state| Ok(custodians_elsewhere(state, &gateway, &site_id)))
            .await
    }

    /// Checks that this node can handle the personal data of a site's club.
    ///
    /// # Errors
    /// UNAVAILABLE, with the nodes that can.
    pub async fn require_custody(&self, site_id: SiteId) -> Result<(), Refusal> {
        let gateway = self.gateway.clone();
        self.read_state(move |state| {
            let (all, name) = (query::club_custodians(state, &site_id), gateway.node_name());
            match gateway.keyring().is_some() && all.iter().any(|it| it.node == name) {
                true => Ok(()),
                false => Err(crate::encrypt::not_here(&all)),
            }
        })
        .await
    }

    /// Runs `work` until all the keys that it uses are in the ledger.
    async fn with_keys<T: Send + 'static>(
        &self,
        work: impl Fn(&mut Encryptor<'_>) -> Result<T, Refusal> + Send + Sync + 'static,
    ) -> Result<T, Refusal> {
        let (work, mut progress) = (Arc::new(work), self.gateway.progress.clone());
        let (mut attempts, mut waited) = (0, Duration::ZERO);
        while attempts < ATTEMPTS {
            let begun = Instant::now();
            progress.mark_unchanged();
            let (work, gateway) = (Arc::clone(&work), self.gateway.clone());
            let attempt = self.read_state(move |state| {
                let name = gateway.node_name();
                let mut encryptor = Encryptor::new(state, &name, gateway.keyring());
                Ok((work(&mut encryptor)?, encryptor.new_keys))
            });
            match attempt.await {
                Ok((result, new_keys)) if new_keys.is_empty() => return Ok(result),
                Ok((_, new_keys)) => {
                    attempts += 1;
                    self.add_keys(&new_keys).await?;
                }
                Err(refusal) if refusal.rule == NOT_YET && waited < KEYS_WAIT => {
                    let _ = tokio::time::timeout(KEYS_POLL, progress.changed()).await;
                    waited += begun.elapsed();
                }
                Err(refusal) => return Err(refusal),
            }
        }
        Err(crate::node_client::unavailable(
            "The keys to personal data keep changing. Try again.",
        ))
    }

    async fn add_keys(&self, keys: &[TextKeyAdd]) -> Result<(), Refusal> {
        let Some(text_keys) = &self.gateway.text_keys else {
            return Ok(());
        };
        for some in keys.chunks(KEYS_AT_ONCE) {
            let results = join_all(some.iter().map(|add| self.act(&text_keys.signer, add))).await;
            // Another node was faster, a custodian has a new key, or the keys before this one have
            // used up the allowance. The next attempt sees that.
            let is_race = |refusal: &Refusal| {
                matches!(refusal.code(), RefusalCode::Exists | RefusalCode::Aborted)
                    || refusal.rule == "text_key.count"
            };
            results
                .into_iter()
                .filter(|result| !result.as_ref().is_err_and(is_race))
                .collect::<Result<(), _>>()?;
        }
        Ok(())
    }

    /// Encrypts the personal texts in an encoded action body, which the holder of `key` is going to sign.
    ///
    /// # Errors
    /// The refusal that the action would get, or UNAVAILABLE if another node has to do this.
    pub async fn encrypt_for(
        &self,
        key: [u8; 32],
        request: EncryptTextsRequest,
    ) -> Result<EncryptTextsReply, Refusal> {
        if request.body.len() > dctrl_proto::action::ACTION_BYTES_MAX {
            return Err(refusal::wrong_field(
                "action.size",
                "body",
                "This is longer than an action can be.",
            ));
        }
        self.with_keys(move |encryptor| {
            encryptor.action(&key, &request.body, request.probe, now_ms())
        })
        .await
    }

    /// Encrypts texts that are stored in clear, for `text.encrypt`.
    ///
    /// # Errors
    /// If a new key is not accepted.
    pub async fn encrypt_stored(
        &self,
        texts: Vec<ClearText>,
    ) -> Result<Vec<EncryptedRow>, Refusal> {
        self.with_keys(move |encryptor| Ok(encryptor.stored(&texts)))
            .await
    }

    /// The key that a request's token is of. It may be that of an invitation.
    pub(crate) async fn signer(&self, shown: &MetadataMap) -> Result<[u8; 32], Refusal> {
        let asker = Asker::of(shown, &self.gateway, "")?;
        asker.require(EVERYTHING)?;
        let key = asker.token_owner().map(|owner| owner.key);
        self.read_state(move |state| {
            let reader = asker.reader(state)?;
            if !key.is_some_and(|key| personal::is_invitation(state, &key)) {
                audience::require_known(&reader)?;
            }
            let message = "This takes a token of the key that is going to sign.";
            key.ok_or_else(|| Refusal::rule(RefusalCode::Unauth, "reader.token", message))
        })
        .await
    }

    pub(super) async fn encrypted(
        &self,
        request: Request<EncryptTextsRequest>,
    ) -> Result<EncryptTextsReply, Refusal> {
        let key = self.signer(request.metadata()).await?;
        self.encrypt_for(key, request.into_inner()).await
    }

    pub(super) async fn decrypted(
        &self,
        request: Request<DecryptTextsRequest>,
    ) -> Answer<DecryptTextsReply> {
        let asker = self.asker_for(details::SCOPE, &request)?;
        let texts = request.into_inner().texts;
        if texts.len() > TEXTS_MAX {
            return Err(refusal::invalid(
                "text.count",
                "texts",
                format!("Send {TEXTS_MAX} texts at most."),
            ));
        }
        self.read_texts(asker, move |_, reader, _| {
            audience::require_known(reader)?;
            Ok(DecryptTextsReply { texts })
        })
        .await
    }

    /// For pages: the names of these members, as far as the caller may read them.
    ///
    /// # Errors
    /// A token that is invalid or lacks the scope.
    pub async fn names(
        &self,
        ids: Request<BTreeSet<MemberId>>,
    ) -> Answer<BTreeMap<MemberId, String>> {
        let (asker, gateway) = (self.asker_for("member", &ids)?, self.gateway.clone());
        self.read_for(asker.clone(), move |snapshot, reader| {
            let decryptor = asker.decryptor(snapshot, &gateway);
            let name_of =
                |id: MemberId| readable_name(&decryptor, reader, &id).map(|name| (id, name));
            Ok(ids.into_inner().into_iter().filter_map(name_of).collect())
        })
        .await
    }

    /// One at a time, like reports: without an index, it reads whole tables.
    pub(super) async fn personal_data(
        &self,
        request: Request<GetPersonalDataRequest>,
    ) -> Answer<PersonalData> {
        let refused = |refused| refusal::status(&refused);
        let asker = Asker::of(request.metadata(), &self.gateway, "").map_err(refused)?;
        asker.require(EVERYTHING).map_err(refused)?;
        let wish = Wish::new(&asker, request.metadata(), &self.gateway).map_err(refused)?;
        let wish = wish.for_copy();
        let GetPersonalDataRequest {
            member_id: id,
            receipts_from,
        } = request.into_inner();
        let shown = asker.clone();
        let own = self.read_for(asker.clone(), move |snapshot, _| {
            let caller = shown.caller(snapshot)?;
            query::require_details(snapshot, &caller, &id)?;
            Ok((caller.principal == format!("member/{id}"), caller, id))
        });
        let (is_own, caller, id) = own.await.map(Response::into_inner)?;
        let turn = Arc::clone(&self.reports).acquire_owned().await;
        let keyring = self.gateway.keyring();
        let (indexes, store) = (
            Arc::clone(&self.gateway.indexes),
            self.gateway.store.clone(),
        );
        self.read_texts(asker, move |snapshot, reader, decryptor| {
            let _turn = turn;
            if is_own && !receipts_from.is_empty() {
                return Ok(personal::signed_by(
                    snapshot,
                    &id,
                    &receipts_from,
                    personal::RECEIPTS_MAX,
                )?);
            }
            let mut data = indexes.with_owners(&store, |owners| {
                personal::personal_data(snapshot, owners, reader, &id, is_own)
            })?;
            let mut view = [MembershipView {
                person: data.person.clone(),
                ..MembershipView::default()
            }];
            wish.grant(snapshot, &mut view)?;
            data.access_log.extend(decryptor.entries_of(&id));
            data.records.extend(decryptor.sessions_of(&id));
            query::hide_hidden_fields(snapshot, &caller, &mut data.changes);
            for it in wish.addressees(snapshot, &id)?.into_values() {
                match it {
                    Ok(it) => data.addressees.push(it),
                    Err(why) => view[0].withheld = why,
                }
            }
            if is_own {
                name_groups(snapshot, keyring, &mut data);
            }
            data.changes.extend(wish.history(snapshot, &id)?.concat());
            let [
                MembershipView {
                    details, withheld, ..
                },
            ] = view;
            decrypt_versions(decryptor, &mut data);
            Ok(PersonalData {
                details,
                withheld,
                ..data
            })
        })
        .await
    }
}
