//! Contracts with their masks, and search.

use std::sync::Arc;

use dctrl_ledger::query;
use dctrl_proto::v1::{
    ContractList, ContractReply, GetContractRequest, ListContractsRequest, SearchReply,
    SearchRequest,
};
use tonic::Request;

use super::{Answer, Service};
use crate::{mask::Mask, search::Finder};

impl Service {
    pub(super) async fn contract(
        &self,
        request: Request<GetContractRequest>,
    ) -> Answer<ContractReply> {
        self.query("contract", request, |state, reader, asked| {
            let mask = Mask::new("Contract", &asked.fields)?;
            let mut reply = query::contract(state, reader, asked)?;
            reply.contract.iter_mut().for_each(|one| mask.apply(one));
            reply.versions.retain(|_| mask.is_whole());
            Ok(reply)
        })
        .await
    }

    pub(super) async fn contracts(
        &self,
        request: Request<ListContractsRequest>,
    ) -> Answer<ContractList> {
        self.query("contract", request, |state, reader, asked| {
            let mask = Mask::new("Contract", &asked.fields)?;
            let mut list = query::contracts(state, reader, asked)?;
            list.contracts.iter_mut().for_each(|one| mask.apply(one));
            Ok(list)
        })
        .await
    }

    /// One at a time, and for those whom the federation knows: strangers cannot keep it busy.
    pub(super) async fn found(&self, request: Request<SearchRequest>) -> Answer<SearchReply> {
        let asker = self.asker(&request)?;
        self.read_for(asker.clone(), |_, reader| {
            Ok(dctrl_ledger::audience::require_known(reader)?)
        })
        .await?;
        let _waiter = self.waiter()?;
        let mut finder = Arc::clone(&self.finder).lock_owned().await;
        self.read_for(asker.clone(), move |snapshot, reader| {
            Finder::answer(
                &mut finder,
                snapshot,
                reader,
                &|topic| asker.reads(topic),
                request.get_ref(),
            )
        })
        .await
    }
}
