//! What the treasurer's tools ask a node. The command line and the pages each ask in their own way.

use dctrl_proto::v1::{
    AccountList, BankBooking, BankReply, BookLine, BooksList, BooksReply, ClubReply,
    GetBankRequest, GetBooksRequest, GetClubRequest, GetReportRequest, ListAccountsRequest,
    MemberId, MembershipReply, Report, SiteEntry, SiteId,
};

/// Asks for the first page of a list of a club's books.
#[must_use]
pub fn books_request(site_id: &SiteId, list: BooksList) -> GetBooksRequest {
    GetBooksRequest {
        site_id: site_id.clone(),
        list: list.into(),
        ..GetBooksRequest::default()
    }
}

/// Reads a club's records, with the rights of whoever asks.
#[expect(
    async_fn_in_trait,
    missing_docs,
    reason = "each method is one call of the API"
)]
pub trait ClubReader {
    type Error;

    async fn read_club(&self, request: GetClubRequest) -> Result<ClubReply, Self::Error>;
    async fn read_bank(&self, request: GetBankRequest) -> Result<BankReply, Self::Error>;
    async fn read_books(&self, request: GetBooksRequest) -> Result<BooksReply, Self::Error>;
    async fn read_membership(&self, id: MemberId) -> Result<MembershipReply, Self::Error>;
    async fn read_accounts(&self, request: ListAccountsRequest)
    -> Result<AccountList, Self::Error>;
    async fn read_report(&self, request: GetReportRequest) -> Result<Report, Self::Error>;

    /// A club's last imports and direct debits, and its remembered columns.
    async fn bank_overview(&self, site_id: SiteId) -> Result<BankReply, Self::Error> {
        self.read_bank(GetBankRequest {
            site_id,
            ..GetBankRequest::default()
        })
        .await
    }

    /// A whole list of a club's books.
    async fn all_pages(&self, mut request: GetBooksRequest) -> Result<BooksReply, Self::Error> {
        let mut all = self.read_books(request.clone()).await?;
        while !all.next.is_empty() && all.next != request.after {
            request.after = all.next;
            let page = self.read_books(request.clone()).await?;
            all.lines.extend(page.lines);
            all.days.extend(page.days);
            all.claims.extend(page.claims);
            (all.payments, all.next) = (page.payments, page.next);
        }
        Ok(all)
    }

    /// The same for a list that needs no more than its club.
    async fn books(&self, site_id: &SiteId, list: BooksList) -> Result<BooksReply, Self::Error> {
        self.all_pages(books_request(site_id, list)).await
    }

    /// The lines of the books from the first day to the last.
    async fn book_lines(
        &self,
        site_id: &SiteId,
        from: &str,
        to: &str,
    ) -> Result<Vec<BookLine>, Self::Error> {
        let mut request = books_request(site_id, BooksList::Lines);
        (request.from_on, request.to_on) = (from.to_owned(), to.to_owned());
        Ok(self.all_pages(request).await?.lines)
    }

    /// The line with an id on a day.
    async fn book_line(
        &self,
        site_id: &SiteId,
        day: &str,
        id: &str,
    ) -> Result<Option<BookLine>, Self::Error> {
        let mut request = books_request(site_id, BooksList::Lines);
        (request.from_on, request.to_on) = (day.to_owned(), day.to_owned());
        id.clone_into(&mut request.line_id);
        let lines = self.read_books(request).await?.lines;
        Ok(lines.into_iter().find(|it| it.id == id))
    }

    /// The lines that name a member, and their payments that are no line.
    async fn payments(&self, site_id: &SiteId, id: &MemberId) -> Result<BooksReply, Self::Error> {
        let mut request = books_request(site_id, BooksList::Payments);
        request.member_id.clone_from(id);
        self.all_pages(request).await
    }

    /// All entries of a site's journal.
    async fn journal(&self, site_id: &SiteId) -> Result<Vec<SiteEntry>, Self::Error> {
        let mut request = ListAccountsRequest {
            site_id: site_id.clone(),
            journal: true,
            limit: 1_000,
            ..ListAccountsRequest::default()
        };
        let mut all = Vec::new();
        loop {
            let page = self.read_accounts(request.clone()).await?;
            all.extend(page.entries);
            if page.next.is_empty() || page.next == request.after {
                return Ok(all);
            }
            request.after = page.next;
        }
    }

    /// All bookings from the first day to the last.
    async fn bookings(
        &self,
        site_id: SiteId,
        from_on: String,
        to_on: String,
    ) -> Result<Vec<BankBooking>, Self::Error> {
        let mut request = GetBankRequest {
            site_id,
            from_on,
            to_on,
            after: String::new(),
        };
        let mut all = Vec::new();
        loop {
            let page = self.read_bank(request.clone()).await?;
            all.extend(page.bookings);
            if page.next <= request.after {
                return Ok(all);
            }
            request.after = page.next;
        }
    }
}
