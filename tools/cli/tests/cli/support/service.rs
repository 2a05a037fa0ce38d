//! What the pretended node answers.

use super::*;

pub(super) type Answer<T> = Result<Response<T>, Status>;
pub(super) type Items<T> = tokio_stream::Iter<std::vec::IntoIter<Result<T, Status>>>;

/// A stream that ends after these items.
pub(super) fn stream<T>(items: Vec<T>) -> Response<Items<T>> {
    Response::new(tokio_stream::iter(Vec::from_iter(
        items.into_iter().map(Ok),
    )))
}

pub(super) fn unscripted<T>() -> Answer<T> {
    Err(Status::unimplemented("not in the script"))
}

#[tonic::async_trait]
impl dctrl_server::Dctrl for Script {
    type InboxStream = Items<InboxItem>;
    type FollowStream = ReceiverStream<Result<BusFrame, Status>>;

    async fn submit(&self, request: Request<SubmitRequest>) -> Answer<SubmitReply> {
        let token = dctrl_proto::bearer::token(request.metadata());
        *self.token.lock().unwrap() = token.unwrap_or_default().into();
        let action = request.into_inner().action.unwrap();
        let id = action_id(&action).to_vec();
        self.submitted.lock().unwrap().push(action);
        if let Some(refusal) = &self.refusal {
            return Err(to_status(refusal));
        }
        Ok(Response::new(SubmitReply {
            action_id: id.clone(),
            stage: Stage::Final.into(),
            receipt: Some(Receipt {
                action_id: id,
                height: HEIGHT,
                time_ms: 1_750_000_000_000,
                subject: "vend-1".to_owned(),
                ..Receipt::default()
            }),
            ..SubmitReply::default()
        }))
    }

    async fn roster_chain(&self, request: Request<GetRosterChain>) -> Answer<RosterChain> {
        let after = usize::try_from(request.into_inner().after_number).unwrap();
        let steps = self.steps.iter().skip(after).cloned().collect();
        Ok(Response::new(RosterChain { steps, more: false }))
    }

    async fn get_status(&self, _: Request<GetStatusRequest>) -> Answer<NodeStatus> {
        Ok(Response::new(NodeStatus {
            node: "bravo".to_owned(),
            height: HEIGHT,
            final_height: HEIGHT,
            ..NodeStatus::default()
        }))
    }

    async fn get_vend(&self, request: Request<GetVendRequest>) -> Answer<VendReply> {
        let message = format!("no vend {}", request.into_inner().id);
        Err(to_status(&Refusal::field(
            RefusalCode::Notfound,
            "vend.id",
            "id",
            message,
        )))
    }

    /// As a real node does: what there is, and then the stream stays open.
    async fn follow(&self, request: Request<FollowRequest>) -> Answer<Self::FollowStream> {
        let wanted = request.into_inner();
        let (sender, receiver) = tokio::sync::mpsc::channel(8);
        let frames = self.frames.clone();
        tokio::spawn(async move {
            for frame in frames {
                let topic = BusBody::decode(frame.body.as_slice()).unwrap().topic;
                if dctrl_proto::topic::matches_any(&wanted.topics, &topic) {
                    let _ = sender.send(Ok(frame)).await;
                }
            }
            sender.closed().await;
        });
        Ok(Response::new(ReceiverStream::new(receiver)))
    }

    async fn get_action(&self, _: Request<GetActionRequest>) -> Answer<SubmitReply> {
        unscripted()
    }
    async fn get_genesis(&self, _: Request<GetGenesisRequest>) -> Answer<GenesisReply> {
        unscripted()
    }
    async fn list_members(&self, _: Request<ListRequest>) -> Answer<MemberList> {
        unscripted()
    }
    async fn list_nodes(&self, _: Request<ListNodesRequest>) -> Answer<NodeList> {
        Ok(Response::new(self.nodes.clone()))
    }
    async fn list_rosters(&self, _: Request<ListRequest>) -> Answer<RosterList> {
        unscripted()
    }
    async fn list_products(&self, _: Request<ListRequest>) -> Answer<ProductList> {
        unscripted()
    }
    async fn list_machines(&self, _: Request<ListRequest>) -> Answer<MachineList> {
        unscripted()
    }
    async fn list_vends(&self, _: Request<ListRequest>) -> Answer<VendList> {
        unscripted()
    }
    async fn list_payments(&self, request: Request<ListRequest>) -> Answer<PaymentList> {
        let (payments, next) = page(&self.books.payments, request);
        Ok(Response::new(PaymentList {
            height: HEIGHT,
            payments,
            next,
        }))
    }
    async fn get_payout(&self, request: Request<GetPayoutRequest>) -> Answer<PayoutReply> {
        let id = request.into_inner().id;
        let payout = self.books.payouts.iter().find(|one| one.id == id);
        Ok(Response::new(PayoutReply {
            height: HEIGHT,
            payout: payout.cloned(),
            ..PayoutReply::default()
        }))
    }
    async fn get_payout_inputs(&self, _: Request<GetPayoutRequest>) -> Answer<PayoutInputs> {
        let inputs = self.inputs.clone();
        inputs.map_or_else(unscripted, |inputs| Ok(Response::new(inputs)))
    }
    async fn list_payouts(&self, request: Request<ListRequest>) -> Answer<PayoutList> {
        let (payouts, next) = page(&self.books.payouts, request);
        Ok(Response::new(PayoutList {
            height: HEIGHT,
            payouts,
            next,
        }))
    }
    async fn get_tab(&self, _: Request<GetTabRequest>) -> Answer<TabReply> {
        unscripted()
    }
    async fn list_tabs(&self, _: Request<ListRequest>) -> Answer<TabList> {
        unscripted()
    }
    async fn list_accounts(
        &self,
        _: Request<dctrl_proto::v1::ListAccountsRequest>,
    ) -> Answer<dctrl_proto::v1::AccountList> {
        Ok(tonic::Response::new(Default::default()))
    }

    async fn list_fobs(&self, _: Request<ListFobsRequest>) -> Answer<FobList> {
        unscripted()
    }
    async fn list_passages(&self, _: Request<ListPassagesRequest>) -> Answer<PassageList> {
        unscripted()
    }
    async fn get_pick_list(&self, _: Request<GetPickListRequest>) -> Answer<PickList> {
        unscripted()
    }
    async fn get_books(
        &self,
        _: Request<dctrl_proto::v1::GetBooksRequest>,
    ) -> Answer<dctrl_proto::v1::BooksReply> {
        unscripted()
    }
    async fn get_bank(
        &self,
        _: Request<dctrl_proto::v1::GetBankRequest>,
    ) -> Answer<dctrl_proto::v1::BankReply> {
        unscripted()
    }

    async fn get_club(&self, _: Request<GetClubRequest>) -> Answer<ClubReply> {
        unscripted()
    }
    async fn get_membership(&self, _: Request<GetMembershipRequest>) -> Answer<MembershipReply> {
        unscripted()
    }
    async fn list_memberships(&self, _: Request<ListMembershipsRequest>) -> Answer<MembershipList> {
        unscripted()
    }
    async fn get_report(&self, _: Request<GetReportRequest>) -> Answer<Report> {
        unscripted()
    }
    async fn get_contract(&self, _: Request<GetContractRequest>) -> Answer<ContractReply> {
        unscripted()
    }
    async fn list_contracts(&self, _: Request<ListContractsRequest>) -> Answer<ContractList> {
        unscripted()
    }
    async fn list_promise_lists(
        &self,
        _: Request<ListPromiseListsRequest>,
    ) -> Answer<PromiseLists> {
        unscripted()
    }
    async fn get_promises(&self, _: Request<GetPromisesRequest>) -> Answer<PromiseChanges> {
        unscripted()
    }
    async fn get_inventory(&self, _: Request<GetInventoryRequest>) -> Answer<Inventory> {
        unscripted()
    }
    async fn get_prices(&self, _: Request<GetPricesRequest>) -> Answer<Prices> {
        unscripted()
    }
    async fn get_product(&self, _: Request<GetProductRequest>) -> Answer<ProductReply> {
        unscripted()
    }
    async fn list_messages(&self, _: Request<ListMessagesRequest>) -> Answer<MessageList> {
        unscripted()
    }
    async fn inbox(&self, _: Request<InboxRequest>) -> Answer<Self::InboxStream> {
        if self.inbox.is_empty() {
            return Err(Status::unavailable("the node is away"));
        }
        Ok(stream(self.inbox.clone()))
    }
    async fn list_present(&self, _: Request<ListPresentRequest>) -> Answer<PresentList> {
        unscripted()
    }
    async fn list_api_keys(&self, _: Request<ListApiKeysRequest>) -> Answer<ApiKeyList> {
        unscripted()
    }
    async fn list_webhooks(&self, _: Request<ListWebhooksRequest>) -> Answer<WebhookList> {
        unscripted()
    }
    /// As for a site without a club, the texts stay in clear.
    async fn encrypt_texts(
        &self,
        request: Request<EncryptTextsRequest>,
    ) -> Answer<EncryptTextsReply> {
        Ok(Response::new(EncryptTextsReply {
            body: request.into_inner().body,
            salts: Vec::new(),
        }))
    }
    async fn decrypt_texts(&self, _: Request<DecryptTextsRequest>) -> Answer<DecryptTextsReply> {
        unscripted()
    }
    /// Three parts with one receipt each, or parts without end for the member `endless`.
    async fn get_personal_data(
        &self,
        request: Request<GetPersonalDataRequest>,
    ) -> Answer<PersonalData> {
        let GetPersonalDataRequest {
            member_id,
            receipts_from,
        } = request.into_inner();
        let height = receipts_from.len() as u64 + 1;
        let has_more = height < 3 || member_id.as_str() == "endless";
        Ok(Response::new(PersonalData {
            receipts: vec![Receipt {
                height,
                ..Receipt::default()
            }],
            more_receipts: if has_more {
                receipts_from + "a"
            } else {
                String::new()
            },
            ..PersonalData::default()
        }))
    }
    async fn search(&self, _: Request<SearchRequest>) -> Answer<SearchReply> {
        unscripted()
    }
    async fn list_uncertain(&self, _: Request<ListRequest>) -> Answer<VendList> {
        unscripted()
    }
    async fn list_refunds(&self, _: Request<ListRequest>) -> Answer<RefundList> {
        unscripted()
    }
    async fn list_journal(&self, request: Request<ListRequest>) -> Answer<JournalList> {
        let (entries, next) = page(&self.books.journal, request);
        Ok(Response::new(JournalList {
            height: HEIGHT,
            entries,
            next,
        }))
    }
    async fn get_balances(&self, _: Request<GetBalancesRequest>) -> Answer<Balances> {
        Ok(Response::new(Balances {
            cover: None,
            height: HEIGHT,
            accounts: self.books.accounts.clone(),
            sum_sats: SignedSats::ZERO,
        }))
    }
    async fn get_block(&self, _: Request<GetBlockRequest>) -> Answer<BlockReply> {
        unscripted()
    }
    async fn get_proof(&self, request: Request<GetProofRequest>) -> Answer<RowProof> {
        Ok(Response::new(self.history.prove(&request.into_inner().key)))
    }
    async fn get_facts(&self, _: Request<GetFacts>) -> Answer<FactsReply> {
        Ok(Response::new(FactsReply {
            events: self.records.clone(),
            ..FactsReply::default()
        }))
    }

    async fn get_caller(
        &self,
        _: Request<dctrl_proto::v1::GetCallerRequest>,
    ) -> Answer<dctrl_proto::v1::CallerReply> {
        unscripted()
    }

    async fn get_dag(&self, request: Request<GetDagRequest>) -> Answer<DagReply> {
        let mut dag = self.dag.clone();
        let shown = request.into_inner().events_max as usize;
        dag.earlier_events = dag.events.len().saturating_sub(shown) as u64;
        dag.events.drain(..dag.events.len().saturating_sub(shown));
        Ok(Response::new(dag))
    }
}
