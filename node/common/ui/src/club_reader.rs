//! What the treasurer's tools ask a node. The command line and the pages each ask in their own way.

use dctrl_proto::v1::{
    AccountList, BankBooking, BankReply, ClubReply, GetBankRequest, GetClubRequest,
    GetReportRequest, ListAccountsRequest, MemberId, MembershipReply, Report, SiteId,
};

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
