//! Opening an inbox, and who has one open.

use dctrl_ledger::query;
use dctrl_proto::{
    position::Cursor,
    v1::{InboxItem, InboxRequest, ListPresentRequest, MemberId, PresentList},
};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Status};

use super::{Answer, Service};
use crate::{
    asker::Asker,
    inbox::{Delivery, Wish},
    refusal,
};

/// Items that wait for a slow reader; more stay in the store.
const QUEUE_MAX: usize = 8;

impl Service {
    /// Even if everybody may read: that makes nobody somebody.
    fn somebody<R>(&self, request: &Request<R>) -> Result<Asker, Status> {
        Asker::of(request.metadata(), &self.gateway, "")
            .map_err(|refused| refusal::status(&refused))
    }

    pub(super) async fn open_inbox(
        &self,
        request: Request<InboxRequest>,
    ) -> Result<ReceiverStream<Result<InboxItem, Status>>, Status> {
        let (asker, asked) = (self.somebody(&request)?, request.into_inner());
        let opened = self.read_for(asker.clone(), move |snapshot, reader| {
            let after = match asked.after.trim() {
                "" => Cursor::default(),
                "now" => Cursor::end_of(snapshot.final_height()?),
                text => text.parse().map_err(|_| {
                    refusal::wrong_field(
                        "inbox.cursor",
                        "after",
                        "This is no cursor of an inbox, such as 17.4.",
                    )
                })?,
            };
            let wish = Wish {
                principal: asker.principal(snapshot),
                reader: reader.clone(),
                asker,
                asked,
            };
            wish.owner(snapshot)?.check_topics(&wish.asked.topics)?;
            wish.asker.require_some(&wish.asked.topics)?;
            Ok((wish, after))
        });
        let (wish, after) = opened.await?.into_inner();
        let (items, receiver) = mpsc::channel(QUEUE_MAX);
        let delivery = Delivery {
            _attendance: self.gateway.presence.enter(&wish.principal)?,
            gateway: self.gateway.clone(),
            wish,
            after,
            items,
        };
        tokio::spawn(delivery.run(self.stopped.clone()));
        Ok(ReceiverStream::new(receiver))
    }

    pub(super) async fn present(
        &self,
        request: Request<ListPresentRequest>,
    ) -> Answer<PresentList> {
        let (asker, connected) = (self.somebody(&request)?, self.gateway.presence.members());
        self.read_for(asker.clone(), move |snapshot, reader| {
            asker.require("member")?;
            Ok(query::present(
                snapshot,
                reader,
                &asker.principal(snapshot),
                &request.get_ref().site_id,
                connected.into_iter().map(MemberId::from).collect(),
            )?)
        })
        .await
    }
}
