//! Reads for the node's own pages, which ask for the few records that they show.

use std::{collections::BTreeSet, ops::Range};

use dctrl_host::clock::now_ms;
use dctrl_ledger::{
    audience::{self, Reader},
    query, records,
};
use dctrl_proto::v1::{
    BookLine, BusBody, ClubDocument, ClubReply, Guest, Invitation, LightningInvoice, MachineId,
    MachineView, MemberId, Policy, Refusal, Sats, SignInState, SiteId, Tool, Vend, VendChanged,
    bus_body::Event,
};
use tonic::Request;

use super::{Answer, Service};

impl Service {
    /// For the node's pages: what the invitation with this key gives at `now_ms`.
    ///
    /// # Errors
    /// That there is none, or why it has ended.
    pub async fn invitation(&self, key: [u8; 32], now_ms: u64) -> Answer<Invitation> {
        self.read(move |snapshot| Ok(query::open_invitation(snapshot, &key, now_ms)?))
            .await
    }

    /// What strangers may know of all clubs, or of one: [`query::public_clubs`].
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn public_clubs(&self, site_id: Option<SiteId>) -> Result<Vec<ClubReply>, Refusal> {
        self.read_state(move |state| Ok(query::public_clubs(state, site_id.as_ref())))
            .await
    }

    /// A club's document, for a stranger or a member whom the page knows: [`query::club_document`].
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn club_document(
        &self,
        reader_id: Option<MemberId>,
        site_id: SiteId,
        id: String,
        version: u32,
    ) -> Result<Option<ClubDocument>, Refusal> {
        self.read_state(move |state| {
            Ok(query::club_document(
                state,
                reader_id.as_ref(),
                &site_id,
                &id,
                version,
            ))
        })
        .await
    }

    /// Some of the lines of a club's year, and how many it has: [`query::newest_book_lines`].
    ///
    /// # Errors
    /// The caller may not read the club's records.
    pub async fn newest_book_lines(
        &self,
        request: Request<(SiteId, i16)>,
        shown: impl FnOnce(usize) -> Range<usize> + Send + 'static,
    ) -> Answer<(usize, Vec<BookLine>)> {
        let (asker, gateway) = (self.asker_for("club", &request)?, self.gateway.clone());
        self.read_for(asker.clone(), move |snapshot, reader| {
            let (site_id, year) = request.get_ref();
            let (total, mut lines) =
                query::newest_book_lines(snapshot, reader, (site_id, *year), shown)?;
            let decryptor = asker.decryptor(snapshot, &gateway);
            lines.iter_mut().for_each(|line| decryptor.all(line));
            Ok((total, lines))
        })
        .await
    }

    /// What an action would do to a member's invoices. The page has checked that the key is its user's.
    ///
    /// # Errors
    /// The action's refusal.
    pub async fn preview_billing(
        &self,
        key: [u8; 32],
        body: Vec<u8>,
        id: MemberId,
    ) -> Result<query::BillingEffect, Refusal> {
        self.read_state(move |state| {
            Ok(query::preview_billing(state, now_ms(), (&key, &body), &id))
        })
        .await?
    }

    /// Whether a member is a duplicate that was merged into another entry.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn is_merged(&self, id: MemberId) -> Result<bool, Refusal> {
        self.read_state(move |state| Ok(query::is_merged(state, &id)))
            .await
    }

    /// [`query::has_one_server`] and [`query::common_zone`].
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn surroundings(
        &self,
    ) -> Result<(bool, Option<dctrl_proto::calendar::Zone>), Refusal> {
        let node = self.gateway.node_name();
        self.read_state(move |state| {
            Ok((
                query::has_one_server(state, &node),
                query::common_zone(state, &node),
            ))
        })
        .await
    }

    /// For a page that has checked a personal invitation from this club: the name in the details of its
    /// member, unless they have a key and so have chosen a name already.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn invited_name(
        &self,
        site_id: SiteId,
        id: MemberId,
    ) -> Result<Option<String>, Refusal> {
        let open = self.gateway.details.clone();
        let name = move |state: &dyn dctrl_ledger::StateRead| {
            let reply = query::membership(state, &Reader::Officer, &id).ok()?;
            (reply.club?.site_id == site_id && !reply.view?.has_key).then_some(())?;
            let details = open?("invitation".to_owned(), vec![query::person(state, &id)])
                .ok()?
                .pop()??;
            Some(details.name).filter(|it| !it.is_empty())
        };
        self.read_state(move |state| Ok(name(state))).await
    }

    /// The height of the last block that has changed anybody's personal data.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn persons_changed(&self) -> Result<u64, Refusal> {
        self.read_state(|state| Ok(query::persons_changed(state)))
            .await
    }

    /// For a page that has checked a link to this member: their ways in, if there is such a member.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn sign_in_state(&self, member_id: MemberId) -> Result<Option<SignInState>, Refusal> {
        self.read_state(move |state| Ok(query::sign_in_state(state, &member_id)))
            .await
    }

    /// Whether this member is an operator or copayer, whom no link by email signs in.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn needs_own_key(&self, member_id: MemberId) -> Result<bool, Refusal> {
        self.read_state(move |state| {
            let roles = query::member(state, &member_id).unwrap_or_default().roles;
            Ok(roles
                .iter()
                .any(|role| role == "operator" || role == "copayer"))
        })
        .await
    }

    /// Whether a member's address gets email, and this node has agreed to send it.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub async fn sends_email_to(&self, member_id: MemberId) -> Result<bool, Refusal> {
        let node = self.gateway().node_name();
        self.read_state(move |state| Ok(query::sends_email_to(state, &node, &member_id)))
            .await
    }

    /// Whether a key is nobody's now, but has signed actions or was somebody else's than this member's.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub async fn is_former_key(&self, key: Vec<u8>, member_id: MemberId) -> Result<bool, Refusal> {
        self.read_state(move |state| {
            Ok(query::caller(state, &key).is_err() && query::is_used_key(state, &key, &member_id))
        })
        .await
    }

    /// The records of a topic with these ids that the caller may see: [`records::with_ids`].
    ///
    /// # Errors
    /// A token that is invalid or lacks the topic's scope.
    pub async fn records(
        &self,
        topic: &'static str,
        ids: Request<BTreeSet<String>>,
    ) -> Answer<Vec<Event>> {
        let asker = self.asker_for(topic, &ids)?;
        let ids = ids.into_inner();
        let bodies = self.read_texts(asker, move |snapshot, reader, decryptor| {
            let mut events = records::with_ids(snapshot, reader, topic, &ids);
            if topic == "tool-session" {
                let sessions = decryptor.sessions_below(&ids).into_iter();
                events.extend(sessions.map(Event::ToolSession));
            }
            Ok(Vec::from_iter(events.into_iter().map(|event| BusBody {
                event: Some(event),
                ..BusBody::default()
            })))
        });
        Ok(bodies
            .await?
            .map(|bodies| bodies.into_iter().filter_map(|body| body.event).collect()))
    }

    /// Completes tools that the caller has read with whether they are in use.
    ///
    /// # Errors
    /// A token that is invalid or lacks the scope.
    pub async fn with_use(&self, tools: Request<Vec<Tool>>) -> Answer<Vec<Tool>> {
        let asker = self.asker_for("tool", &tools)?;
        self.read_texts(asker, move |_, _, decryptor| {
            let mut tools = tools.into_inner();
            tools.iter_mut().for_each(|it| decryptor.add_use(it));
            Ok(tools)
        })
        .await
    }

    /// The people whom a training can be recorded for.
    ///
    /// # Errors
    /// The caller is neither its trainer nor on the club's staff.
    pub async fn trainees(
        &self,
        training_id: Request<String>,
    ) -> Answer<Vec<dctrl_proto::v1::MemberId>> {
        let asker = self.asker_for("qualification", &training_id)?;
        self.read_for(asker, move |snapshot, reader| {
            Ok(query::trainees(snapshot, reader, training_id.get_ref())?)
        })
        .await
    }

    /// Whether a stranger can find any machine that sells.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn has_public_machine(&self) -> Result<bool, Refusal> {
        self.read_state(|state| Ok(query::has_public_machine(state)))
            .await
    }

    /// The machines at these sites that the caller may know of: [`query::machines_at`], or with
    /// `only_fob_readers` [`query::fob_readers_at`].
    ///
    /// # Errors
    /// A token that is invalid or lacks the scope.
    pub async fn machines_at(
        &self,
        site_ids: Request<Vec<SiteId>>,
        with_unowned: bool,
        only_fob_readers: bool,
    ) -> Answer<Vec<MachineView>> {
        let asker = self.asker_for("machine.*.status", &site_ids)?;
        let (site_ids, live) = (site_ids.into_inner(), (self.gateway.live)());
        self.read_texts(asker, move |snapshot, reader, _| {
            let find = if only_fob_readers {
                query::fob_readers_at
            } else {
                query::machines_at
            };
            let mut views = find(snapshot, reader, site_ids, with_unowned, now_ms());
            live.complete(&mut views);
            Ok(views)
        })
        .await
    }

    /// Those of a member's recent vends that the caller may see, the newest first.
    ///
    /// # Errors
    /// The caller is a stranger, or the token is invalid or lacks the scope.
    pub async fn vends_of(&self, member_id: Request<MemberId>, limit: usize) -> Answer<Vec<Vend>> {
        let asker = self.asker_for("vend.*", &member_id)?;
        let member = Reader::Member(member_id.into_inner());
        self.read_texts(asker, move |snapshot, reader, _| {
            audience::require_known(reader)?;
            // The member's own list comes from an index, and reads nobody else's vends.
            let mut vends = query::vends(snapshot, &member, limit, "", &MachineId::default())?.rows;
            vends.retain(|vend| {
                let topic = format!("vend.{}", vend.machine_id);
                let vend = Some(vend.clone());
                audience::sees(snapshot, reader, &topic, &Event::Vend(VendChanged { vend }))
            });
            Ok(vends)
        })
        .await
    }

    /// For the page of a guest's purchase: [`query::redeemed_vend`].
    ///
    /// # Errors
    /// There is no such vend.
    pub async fn redeemed_vend(&self, id: String) -> Result<Vend, Refusal> {
        self.read_state(move |state| query::redeemed_vend(state, &id))
            .await
    }

    /// As [`query::holding_quotes`].
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn holding_quotes(&self, machine_id: MachineId) -> Result<Vec<Vend>, Refusal> {
        self.read_state(move |state| Ok(query::holding_quotes(state, &machine_id)))
            .await
    }

    /// As [`query::moves_within_ms`], for the action with this name.
    pub async fn moves_within_ms(&self, name: &str) -> Option<u64> {
        let action = dctrl_proto::action::find(name)
            .ok()
            .filter(|it| it.is_urgent())?;
        let found = self.read_state(move |state| Ok(query::moves_within_ms(state, action)));
        found.await.ok()?
    }

    /// The policy in force.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn current_policy(&self) -> Result<Policy, Refusal> {
        self.read_state(|state| Ok(query::decided_genesis(state).policy.unwrap_or_default()))
            .await
    }

    /// A member's record as a guest, if they come from a partner.
    ///
    /// # Errors
    /// The caller is neither that member nor an officer, or the token lacks the scope.
    pub async fn guest(&self, member_id: Request<MemberId>) -> Answer<Option<Guest>> {
        let asker = self.asker_for("guest", &member_id)?;
        let member_id = member_id.into_inner();
        self.read_for(asker, move |snapshot, reader| {
            Ok(query::guest(snapshot, reader, &member_id)?)
        })
        .await
    }
}

/// What the pages need to answer Lightning wallets. No visitor is signed in there.
impl Service {
    /// Whether anybody can top up this member's tab.
    #[must_use]
    pub fn has_lightning_address(&self, member_id: &MemberId) -> bool {
        query::has_lightning_address(&self.gateway().store.snapshot(), member_id)
    }

    /// The largest payment that any node takes now.
    #[must_use]
    pub fn lightning_sats_max(&self) -> Sats {
        query::top_up_sats_max(&self.gateway().store.snapshot())
    }

    /// An invoice that this node has asked for.
    #[must_use]
    pub fn lightning_invoice(&self, id: &str) -> Option<LightningInvoice> {
        query::lightning_invoice(&self.gateway().store.snapshot(), id)
    }
}
