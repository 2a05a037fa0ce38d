//! Reads what the to-do list is made from, with the user's own permissions.

use std::collections::BTreeSet;

use dctrl_proto::{
    site::Permission,
    v1::{
        ClubReply, Contract, Cover, GetBalancesRequest, GetClubRequest, GetPickListRequest,
        GetStatusRequest, ListContractsRequest, ListWebhooksRequest, MachineView, MemberId, Payout,
        PickList, Refusal, SiteId, Status, Vend, Webhook, bus_body::Event, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    features::names::Names,
    todo::{Source, TOPICS},
};

use crate::common::{
    current_user::CurrentUser,
    service::{list_request, or_empty},
};

impl Source for CurrentUser {
    type Error = Refusal;

    fn genesis(&self) -> Option<&dctrl_proto::v1::Genesis> {
        Some(&self.site().service.gateway().identity.genesis)
    }

    async fn status(&self) -> Result<Status, Refusal> {
        self.call(GetStatusRequest {}, |api, it| api.get_status(it))
            .await
    }

    async fn records(&self) -> Result<Vec<Event>, Refusal> {
        let sites = self
            .caller
            .sites
            .iter()
            .map(|row| row.site_id.to_string())
            .collect();
        let offers = [format!("{}/", self.member.id)].into();
        let mut all = or_empty(self.events(&TOPICS).await)?;
        all.extend(self.call(sites, |api, it| api.records("site", it)).await?);
        all.extend(
            self.call(offers, |api, it| api.records("offer", it))
                .await?,
        );
        Ok(all)
    }

    async fn machines(&self) -> Result<Vec<MachineView>, Refusal> {
        self.own_machines(
            &[Permission::Stock, Permission::Resolve],
            self.caller.is_officer(),
        )
        .await
    }

    async fn pick_list(&self) -> Result<PickList, Refusal> {
        or_empty(
            self.call(GetPickListRequest::default(), |api, it| {
                api.get_pick_list(it)
            })
            .await,
        )
    }

    async fn uncertain(&self) -> Result<Vec<Vend>, Refusal> {
        Ok(self
            .call(list_request(), |api, it| api.list_uncertain(it))
            .await?
            .vends)
    }

    async fn payouts(&self) -> Result<Vec<Payout>, Refusal> {
        Ok(self
            .call(list_request(), |api, it| api.list_payouts(it))
            .await?
            .payouts)
    }

    async fn cover(&self) -> Result<Cover, Refusal> {
        let request = GetBalancesRequest {
            prefix: "asset:bitcoin".to_owned(),
        };
        Ok(self
            .call(request, |api, it| api.get_balances(it))
            .await?
            .cover
            .unwrap_or_default())
    }

    async fn contracts(&self) -> Result<Vec<Contract>, Refusal> {
        let request = ListContractsRequest {
            proposed: true,
            ..ListContractsRequest::default()
        };
        Ok(self
            .call(request, |api, it| api.list_contracts(it))
            .await?
            .contracts)
    }

    async fn club(&self, site_id: &SiteId) -> Result<Option<ClubReply>, Refusal> {
        let request = GetClubRequest {
            site_id: site_id.clone(),
            transfers: Vec::new(),
            ..Default::default()
        };
        or_empty(
            self.call(request, |api, it| api.get_club(it))
                .await
                .map(Some),
        )
    }

    async fn webhooks(&self, site_id: &SiteId) -> Result<Vec<Webhook>, Refusal> {
        let request = ListWebhooksRequest {
            site_id: site_id.clone(),
        };
        Ok(self
            .call(request, |api, it| api.list_webhooks(it))
            .await?
            .webhooks)
    }

    async fn names(&self, ids: BTreeSet<MemberId>) -> Result<Names, Refusal> {
        self.full_names(ids).await
    }
}

/// The reads of the to-do list, for pages that need one of them. Their names would hide methods of
/// [`CurrentUser`] if the trait were imported there.
impl CurrentUser {
    pub(crate) async fn own_status(&self) -> Result<Status, Refusal> {
        Source::status(self).await
    }

    pub(crate) async fn uncertain_vends(&self) -> Result<Vec<Vend>, Refusal> {
        Source::uncertain(self).await
    }

    pub(crate) async fn club_reply(&self, site_id: &SiteId) -> Result<ClubReply, Refusal> {
        Ok(Source::club(self, site_id).await?.unwrap_or_default())
    }

    pub(crate) async fn site_webhooks(&self, site_id: &SiteId) -> Result<Vec<Webhook>, Refusal> {
        Source::webhooks(self, site_id).await
    }
}
