//! Contracts with their masks, tasks, and search.

use std::sync::Arc;

use dctrl_ledger::query;
use dctrl_proto::v1::{
    ContractList, ContractReply, GetContractRequest, GetPromisesRequest, ListContractsRequest,
    PromiseChanges, SearchReply, SearchRequest,
};
use tonic::Request;

use super::{Answer, Service};
use crate::{mask::Mask, search};

impl Service {
    pub(super) async fn contract(
        &self,
        request: Request<GetContractRequest>,
    ) -> Answer<ContractReply> {
        let (asker, asked) = (self.asker_for("contract", &request)?, request.into_inner());
        self.read_texts(asker, move |state, reader, decryptor| {
            let mask = Mask::new("Contract", &asked.fields)?;
            let mut reply = query::contract(state, reader, &asked)?;
            reply.contract.iter_mut().for_each(|one| mask.apply(one));
            reply.versions.retain(|_| mask.is_whole());
            for version in &mut reply.versions {
                decryptor.contract_version(&asked.id, version);
            }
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

    pub(super) async fn tasks(
        &self,
        request: Request<GetPromisesRequest>,
    ) -> Answer<PromiseChanges> {
        let mut reply = self
            .query("promise.*", request, query::task_changes)
            .await?;
        // The ledger could only sort their ciphertexts.
        for fields in reply
            .get_mut()
            .promises
            .iter_mut()
            .flat_map(|task| &mut task.fields)
        {
            fields.tags.sort();
            fields.tags.dedup();
        }
        Ok(reply)
    }

    /// One at a time, and for those whom the federation knows: strangers cannot keep it busy.
    pub(super) async fn found(&self, request: Request<SearchRequest>) -> Answer<SearchReply> {
        let asker = self.asker(&request)?;
        let (gateway, shown) = (self.gateway.clone(), asker.clone());
        let elsewhere = self.read_for(asker.clone(), move |snapshot, reader| {
            dctrl_ledger::audience::require_known(reader)?;
            let club = query::own_club(snapshot, &shown.caller(snapshot).unwrap_or_default());
            Ok(super::texts::custodians_elsewhere(
                snapshot, &gateway, &club,
            ))
        });
        let is_whole = elsewhere.await?.into_inner().is_empty();
        let _waiter = self.waiter()?;
        let (turn, gateway) = (
            Arc::clone(&self.searches).lock_owned().await,
            self.gateway.clone(),
        );
        let found = self.read_texts(asker.clone(), move |snapshot, reader, decryptor| {
            let (_turn, asked) = (turn, request.get_ref());
            search::check(asked)?;
            let (reply, is_whole) =
                gateway
                    .indexes
                    .search(&gateway.store, gateway.keyring(), |indexes| {
                        search::find(
                            indexes,
                            decryptor,
                            reader,
                            &|topic| asker.reads(topic),
                            asked,
                        )
                    })?;
            Ok(SearchReply {
                height: snapshot.height()?,
                incomplete: !is_whole,
                ..reply
            })
        });
        let found = found.await?;
        Ok(if is_whole {
            found
        } else {
            super::reading::incomplete(found)
        })
    }
}
