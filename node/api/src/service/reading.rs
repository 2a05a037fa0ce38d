//! How a method reads: for whom, and which page.

use dctrl_ledger::audience::{self, Reader};
use dctrl_proto::v1::{ListRequest, Refusal};
use dctrl_store::Snapshot;
use tonic::{Request, Response, Status};

use super::{Answer, Service};
use crate::{
    asker::Asker,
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
        if !self.closed {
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

    /// A question that the ledger answers by itself.
    pub(super) async fn query<R: Send + 'static, T: Send + 'static>(
        &self,
        topics: &str,
        request: Request<R>,
        answer: fn(&dyn dctrl_ledger::StateRead, &Reader, &R) -> Result<T, Refusal>,
    ) -> Answer<T> {
        let asker = self.asker_for(topics, &request)?;
        self.read_for(asker, move |snapshot, reader| {
            Ok(answer(snapshot, reader, request.get_ref())?)
        })
        .await
    }

    /// A list of which each reader sees a part.
    pub(super) async fn list_people<T: Send + 'static>(
        &self,
        topics: &str,
        request: Request<ListRequest>,
        list: fn(&Snapshot<'_>, &Reader, &Page) -> Result<T, ReadError>,
    ) -> Answer<T> {
        let asker = self.asker_for(topics, &request)?;
        let page = Page::new(request.into_inner())?;
        self.read_for(asker, move |snapshot, reader| {
            audience::require_known(reader)?;
            list(snapshot, reader, &page)
        })
        .await
    }

    /// A list for officers.
    pub(super) async fn list_books<T: Send + 'static>(
        &self,
        topics: &str,
        request: Request<ListRequest>,
        list: fn(&Snapshot<'_>, &Page) -> Result<T, ReadError>,
    ) -> Answer<T> {
        let asker = self.asker_for(topics, &request)?;
        let page = Page::new(request.into_inner())?;
        self.read_for(asker, move |snapshot, reader| {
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
