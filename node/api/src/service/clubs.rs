//! Memberships and reports.

use dctrl_ledger::{audience::Reader, query};
use std::sync::Arc;
use tonic::{Request, Status};

use dctrl_proto::v1::{
    ApiKey, FobList, GetMembershipRequest, GetReportRequest, ListFobsRequest,
    ListMembershipsRequest, ListPassagesRequest, MembershipList, MembershipReply, MembershipView,
    PassageList, Refusal, RefusalCode, Report,
};

use super::{Answer, EVERYTHING, Service};
use crate::{asker::Asker, details::Wish, refusal};

impl Service {
    fn asker_with<R>(
        &self,
        details: bool,
        request: &Request<R>,
    ) -> Result<(Asker, Option<Wish>), Status> {
        let asker = self.asker_for("membership", request)?;
        let with_dues = match asker {
            Asker::Program(_) => Ok(()),
            _ => asker.require("dues"),
        };
        let wish = with_dues.and_then(|()| {
            details
                .then(|| Wish::new(&asker, request.metadata(), &self.gateway))
                .transpose()
        });
        Ok((asker, wish.map_err(|refused| refusal::status(&refused))?))
    }

    pub(super) async fn membership(
        &self,
        request: Request<GetMembershipRequest>,
    ) -> Answer<MembershipReply> {
        let (asker, wish) = self.asker_with(request.get_ref().details, &request)?;
        self.read_texts(asker, move |snapshot, reader, _| {
            let GetMembershipRequest {
                member_id,
                from_invoice,
                ..
            } = request.get_ref();
            let former = query::former_invoice(snapshot, reader, member_id, from_invoice);
            let is_former = former.is_some();
            let mut reply = match former {
                Some(reply) => reply,
                None => query::membership_from(snapshot, reader, member_id, from_invoice)?,
            };
            if let Some((wish, view)) = wish.zip(reply.view.as_mut()) {
                if !is_former {
                    wish.grant(snapshot, [&mut *view])?;
                    [reply.history, reply.notes] = wish.history(snapshot, member_id)?;
                }
                let invoice = reply.invoices.iter().find(|it| it.id == *from_invoice);
                wish.address(snapshot, view, invoice)?;
            }
            if let Reader::Program(key) = reader {
                for_program(key, reply.view.as_mut_slice())?;
                reply.club = None;
                reply.upcoming.take_if(|_| !key.reads("dues"));
            }
            Ok(reply)
        })
        .await
    }

    pub(super) async fn memberships(
        &self,
        request: Request<ListMembershipsRequest>,
    ) -> Answer<MembershipList> {
        let (asker, wish) = self.asker_with(request.get_ref().details, &request)?;
        self.read_texts(asker, move |snapshot, reader, _| {
            let mut list = query::memberships(snapshot, reader, request.get_ref())?;
            wish.map_or(Ok(true), |wish| wish.grant(snapshot, &mut list.views))?;
            if let Reader::Program(key) = reader {
                for_program(key, &mut list.views)?;
            }
            Ok(list)
        })
        .await
    }

    pub(super) async fn fobs(&self, request: Request<ListFobsRequest>) -> Answer<FobList> {
        let asker = self.asker_for(EVERYTHING, &request)?;
        self.read_texts(asker, move |snapshot, reader, decryptor| {
            let mut list = query::fobs(snapshot, reader, request.get_ref())?;
            decryptor.add_last_uses(&mut list.fobs);
            Ok(list)
        })
        .await
    }

    pub(super) async fn access_log(
        &self,
        request: Request<ListPassagesRequest>,
    ) -> Answer<PassageList> {
        let (asker, asked) = (self.asker_for(EVERYTHING, &request)?, request.into_inner());
        self.read_texts(asker, move |snapshot, reader, decryptor| {
            let mut list = query::access_log(snapshot, reader, &asked)?;
            decryptor.add_to_log(&asked.machine_id, asked.limit, &mut list.passages);
            if query::is_tool_agent(snapshot, &asked.machine_id) {
                list.sessions = decryptor.sessions(Some(&asked.machine_id));
                list.sessions.truncate(match asked.limit {
                    0 => query::ENTRIES_MAX,
                    limit => query::ENTRIES_MAX.min(limit as usize),
                });
            }
            Ok(list)
        })
        .await
    }

    /// One at a time, also if its asker goes away: each reads the whole journal.
    pub(super) async fn report(&self, request: Request<GetReportRequest>) -> Answer<Report> {
        let (asker, site_id) = (
            self.asker_for(EVERYTHING, &request)?,
            request.get_ref().site_id.clone(),
        );
        self.read_for(asker.clone(), move |snapshot, reader| {
            Ok(query::require_site_reader(snapshot, reader, &site_id)?)
        })
        .await?;
        let turn = Arc::clone(&self.reports).acquire_owned().await;
        self.read_texts(asker, move |_, _, decryptor| {
            let _turn = turn;
            Ok(decryptor.report(request.into_inner())?)
        })
        .await
    }
}

/// Takes out the invoices unless the key reads them. Details that this node cannot open are an error,
/// because a program could mistake them for a member without an address.
fn for_program(key: &ApiKey, views: &mut [MembershipView]) -> Result<(), Refusal> {
    for view in views {
        if let Some(person) = view.person.as_ref().filter(|_| !view.withheld.is_empty()) {
            let message = format!(
                "The details of {} are missing. {} An API key reads them only if it was created at a data custodian.",
                person.member_id, view.withheld
            );
            return Err(Refusal::rule(
                RefusalCode::Precond,
                "api_key.custodian",
                message,
            ));
        }
        view.open.retain(|_| key.reads("dues"));
    }
    Ok(())
}
