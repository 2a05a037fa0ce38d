//! How a method reads: for whom, and which page.

use dctrl_auth::api_key::token_digest;
use dctrl_ledger::audience::{self, Reader};
use dctrl_ledger::records;
use dctrl_proto::bearer;
use dctrl_proto::text::{ELSEWHERE_HEADER, Texts};
use dctrl_proto::v1::{FactsReply, GetFacts, ListRequest, Refusal};
use dctrl_store::Snapshot;
use tonic::metadata::MetadataValue;
use tonic::{Request, Response, Status};

use super::{Answer, Service};
use crate::{
    Access, Decryptor,
    asker::Asker,
    follow,
    page::Page,
    read::{ReadError, read},
    refusal,
};

impl Service {
    pub(super) async fn read<T: Send + 'static>(
        &self,
        answer: impl FnOnce(&Snapshot<'_>) -> Result<T, ReadError> + Send + 'static,
    ) -> Answer<T> {
        read(&self.gateway, answer).await.map(Response::new)
    }

    pub(super) fn asker<R>(&self, request: &Request<R>) -> Result<Asker, Status> {
        // An API key gets the same answers and errors, whatever strangers may read here.
        let is_program = bearer::token(request.metadata())
            .and_then(token_digest)
            .is_some();
        if self.access == Access::Everything && !is_program {
            return Ok(Asker::Trusted);
        }
        Asker::of(request.metadata(), &self.gateway, "")
            .map_err(|refused| refusal::status(&refused))
    }

    /// Who asks for records with these topics.
    pub(crate) fn asker_for<R>(&self, topics: &str, request: &Request<R>) -> Result<Asker, Status> {
        let asker = self.asker(request)?;
        asker
            .require(topics)
            .map_err(|refused| refusal::status(&refused))?;
        Ok(asker)
    }

    /// Reads what depends on who asks.
    pub(super) async fn read_for<T: Send + 'static>(
        &self,
        asker: Asker,
        answer: impl FnOnce(&Snapshot<'_>, &Reader) -> Result<T, ReadError> + Send + 'static,
    ) -> Answer<T> {
        self.read(move |snapshot| answer(snapshot, &asker.reader(snapshot)?))
            .await
    }

    /// The same, and decrypts the personal texts that are left in the answer.
    pub(super) async fn read_texts<T: Texts + Send + 'static>(
        &self,
        asker: Asker,
        answer: impl FnOnce(&Snapshot<'_>, &Reader, &Decryptor<'_>) -> Result<T, ReadError>
        + Send
        + 'static,
    ) -> Answer<T> {
        let gateway = self.gateway.clone();
        let read = self.read_for(asker.clone(), move |snapshot, reader| {
            let decryptor = asker.decryptor(snapshot, &gateway);
            let mut reply = answer(snapshot, reader, &decryptor)?;
            decryptor.all(&mut reply);
            Ok((reply, decryptor.missing_keys().is_empty()))
        });
        let (reply, is_whole) = read.await?.into_inner();
        let response = Response::new(reply);
        Ok(if is_whole {
            response
        } else {
            incomplete(response)
        })
    }

    /// A question that the ledger answers by itself.
    pub(super) async fn query<R: Send + 'static, T: Texts + Send + 'static>(
        &self,
        topics: &str,
        request: Request<R>,
        answer: fn(&dyn dctrl_ledger::StateRead, &Reader, &R) -> Result<T, Refusal>,
    ) -> Answer<T> {
        let asker = self.asker_for(topics, &request)?;
        self.read_texts(asker, move |snapshot, reader, _| {
            Ok(answer(snapshot, reader, request.get_ref())?)
        })
        .await
    }

    /// A page of the current records of some topics.
    pub(super) async fn current_records(&self, request: Request<GetFacts>) -> Answer<FactsReply> {
        let asker = self.asker(&request)?;
        let wanted = request.into_inner();
        follow::check_topics(&wanted.topics)?;
        self.read_texts(asker.clone(), move |snapshot, reader, _| {
            asker.require_some(&wanted.topics)?;
            audience::require_some(reader, &wanted.topics)?;
            let page = records::page_within(snapshot, reader, &wanted, &|it| asker.reads(it))?;
            Ok(FactsReply {
                height: page.height,
                events: page.events,
                more: !page.next.is_empty(),
                cursor: page.next,
            })
        })
        .await
    }

    /// A list of which each reader sees a part.
    pub(super) async fn list_people<T: Texts + Send + 'static>(
        &self,
        topics: &str,
        request: Request<ListRequest>,
        list: fn(&Snapshot<'_>, &Reader, &Page) -> Result<T, ReadError>,
    ) -> Answer<T> {
        let asker = self.asker_for(topics, &request)?;
        let page = Page::new(request.into_inner())?;
        self.read_texts(asker, move |snapshot, reader, _| {
            audience::require_known(reader)?;
            list(snapshot, reader, &page)
        })
        .await
    }

    /// A list for officers.
    pub(super) async fn list_books<T: Texts + Send + 'static>(
        &self,
        topics: &str,
        request: Request<ListRequest>,
        list: fn(&Snapshot<'_>, &Page) -> Result<T, ReadError>,
    ) -> Answer<T> {
        let asker = self.asker_for(topics, &request)?;
        let page = Page::new(request.into_inner())?;
        self.read_texts(asker, move |snapshot, reader, _| {
            audience::require_officer(reader)?;
            list(snapshot, &page)
        })
        .await
    }

    pub(super) async fn list<T: Send + 'static>(
        &self,
        request: Request<ListRequest>,
        list: fn(&Snapshot<'_>, &Page) -> Result<T, ReadError>,
    ) -> Answer<T> {
        let page = Page::new(request.into_inner())?;
        self.read(move |snapshot| list(snapshot, &page)).await
    }
}

/// Tells the client that a data custodian has a better answer.
pub(super) fn incomplete<T>(mut response: Response<T>) -> Response<T> {
    let metadata = response.metadata_mut();
    metadata.insert(ELSEWHERE_HEADER, MetadataValue::from_static("1"));
    response
}
