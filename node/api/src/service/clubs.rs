//! Memberships and reports.

use dctrl_ledger::query;
use std::sync::Arc;
use tonic::{Request, Status};

use dctrl_proto::v1::{
    GetMembershipRequest, GetReportRequest, ListMembershipsRequest, MembershipList,
    MembershipReply, Report,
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
        let wish = asker.require("dues").and_then(|()| {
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
            let mut reply = query::membership(snapshot, reader, &request.get_ref().member_id)?;
            wish.map_or(Ok(true), |wish| {
                wish.grant(snapshot, reply.view.as_mut_slice())
            })?;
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
