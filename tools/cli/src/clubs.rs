//! What all commands about clubs ask the nodes.

use std::path::Path;
use std::time::{Duration, Instant};

use dctrl_proto::v1::{
    AccountList, BankReply, BooksReply, Club, ClubReply, GetBankRequest, GetBooksRequest,
    GetCallerRequest, GetClubRequest, GetMembershipRequest, GetReportRequest, ListAccountsRequest,
    ListMembershipsRequest, MemberId, MembershipReply, MembershipView, RefusalCode, Report, SiteId,
};
use dctrl_ui::{club_reader::ClubReader, parse, terminal::safe::printable};
use serde_json::json;
use tonic::Response;

use crate::context::Context;
use crate::failure::Failure;

const CUSTODIANS_TIMEOUT: Duration = Duration::from_secs(5);

pub(crate) async fn club(
    context: &Context,
    site_id: &SiteId,
    transfers: &[String],
) -> Result<(Club, ClubReply), Failure> {
    let request = GetClubRequest {
        site_id: site_id.to_owned(),
        transfers: transfers.to_vec(),
        ..Default::default()
    };
    let reply = context.read_club(request).await?;
    Ok((reply.club.clone().unwrap_or_default(), reply))
}

/// Loads a club in order to encrypt personal data. It waits for the data custodians, who need a
/// moment to publish their keys when a club is new or after an erasure.
pub(crate) async fn with_custodians(
    context: &Context,
    site_id: &SiteId,
) -> Result<(Club, ClubReply), Failure> {
    let until = Instant::now() + CUSTODIANS_TIMEOUT;
    loop {
        let (club, reply) = club(context, site_id, &[]).await?;
        let is_ready =
            !reply.keepers.is_empty() && !reply.keepers.iter().any(|one| one.owes_renewal);
        if is_ready || Instant::now() > until {
            return Ok((club, reply));
        }
        tokio::time::sleep(CUSTODIANS_TIMEOUT / 20).await;
    }
}

/// A node that cannot open personal data counts as away, so that the next one is asked.
fn opened<T>(
    answer: Response<T>,
    views: fn(&T) -> &[MembershipView],
) -> Result<Response<T>, tonic::Status> {
    let views = views(answer.get_ref());
    match views.iter().find(|view| !view.withheld.is_empty()) {
        Some(view) if views.iter().all(|one| one.details.is_none()) => {
            Err(tonic::Status::unavailable(&view.withheld))
        }
        _ => Ok(answer),
    }
}

/// The given member id, or else that of the member who owns the key.
pub(crate) async fn id_or_own(
    context: &Context,
    named: Option<MemberId>,
) -> Result<MemberId, Failure> {
    if let Some(id) = named {
        return Ok(id);
    }
    let caller = context
        .nodes
        .query(async |mut client| client.get_caller(GetCallerRequest::default()).await)
        .await?;
    Ok(caller.reply.member.unwrap_or_default().id)
}

pub(crate) async fn membership(
    context: &Context,
    member_id: &MemberId,
    details: bool,
) -> Result<MembershipReply, Failure> {
    let request = GetMembershipRequest {
        member_id: member_id.to_owned(),
        details,
        ..GetMembershipRequest::default()
    };
    ask_membership(context, request).await
}

pub(crate) async fn ask_membership(
    context: &Context,
    request: GetMembershipRequest,
) -> Result<MembershipReply, Failure> {
    let answer = context.nodes.query(async |mut client| {
        opened(client.get_membership(request.clone()).await?, |it| {
            it.view.as_slice()
        })
    });
    Ok(answer.await?.reply)
}

/// All of a club, in the order in which they came.
pub(crate) async fn everybody(
    context: &Context,
    site_id: &SiteId,
    details: bool,
) -> Result<Vec<MembershipView>, Failure> {
    let mut request = ListMembershipsRequest {
        site_id: site_id.to_owned(),
        details,
        ..ListMembershipsRequest::default()
    };
    let mut all = Vec::new();
    loop {
        let page = context.nodes.query(async |mut client| {
            opened(client.list_memberships(request.clone()).await?, |it| {
                &it.views
            })
        });
        let page = page.await?.reply;
        all.extend(page.views);
        if page.next <= request.after {
            break;
        }
        request.after = page.next;
    }
    for view in all.iter().filter(|view| details && view.details.is_none()) {
        let Some(membership) = &view.membership else {
            continue;
        };
        let id = printable(&membership.member_id);
        if !view.withheld.is_empty() {
            eprintln!("note: the node cannot open the personal data of {id}");
        } else if membership.released {
            eprintln!("note: {id} was released, so the club sees no personal data");
        }
    }
    all.sort_by_key(|view| view.membership.as_ref().map(|one| one.number));
    Ok(all)
}

/// Nothing if it is not there.
pub(crate) fn if_any<T>(found: Result<T, Failure>) -> Result<Option<T>, Failure> {
    match found {
        Err(Failure::Refused(refusal)) if refusal.code() == RefusalCode::Notfound => Ok(None),
        found => found.map(Some),
    }
}

/// A typed amount, in the smallest unit of the club's currency, which need not be named.
pub(crate) fn amount(club: &Club, text: &str) -> Result<u64, Failure> {
    parse::amount(&club.currency, club.decimals, text)
        .map_err(|why| Failure::usage("dues.amount", why))
}

/// A node reads its whole journal for a report.
const REPORT_TIMEOUT: Duration = Duration::from_secs(120);

impl ClubReader for Context {
    type Error = Failure;

    async fn read_club(&self, request: GetClubRequest) -> Result<ClubReply, Failure> {
        let answer = self
            .nodes
            .query(async |mut client| client.get_club(request.clone()).await);
        Ok(answer.await?.reply)
    }

    async fn read_bank(&self, request: GetBankRequest) -> Result<BankReply, Failure> {
        let answer = self
            .nodes
            .query(async |mut client| client.get_bank(request.clone()).await);
        Ok(answer.await?.reply)
    }

    async fn read_books(&self, request: GetBooksRequest) -> Result<BooksReply, Failure> {
        let answer = self
            .nodes
            .query(async |mut client| client.get_books(request.clone()).await);
        Ok(answer.await?.reply)
    }

    async fn read_membership(&self, id: MemberId) -> Result<MembershipReply, Failure> {
        membership(self, &id, false).await
    }

    async fn read_accounts(&self, request: ListAccountsRequest) -> Result<AccountList, Failure> {
        let answer = self
            .nodes
            .query(async |mut client| client.list_accounts(request.clone()).await);
        Ok(answer.await?.reply)
    }

    async fn read_report(&self, request: GetReportRequest) -> Result<Report, Failure> {
        let answer = self.nodes.ask(REPORT_TIMEOUT, async |mut client| {
            client.get_report(request.clone()).await
        });
        Ok(answer.await?.reply)
    }
}

/// Writes a file that a command has made, and says where it is. `to` may be a folder.
pub(crate) fn save(
    context: &mut Context,
    to: Option<&Path>,
    name: &str,
    bytes: &[u8],
) -> Result<(), Failure> {
    let path = match to {
        Some(file) if !file.is_dir() => file.to_owned(),
        folder => folder.unwrap_or(Path::new("")).join(name),
    };
    std::fs::write(&path, bytes)
        .map_err(|error| Failure::usage("output.file", format!("{}: {error}", path.display())))?;
    context.out.show(&json!({"file": path}), |_| {
        format!("wrote {}\n", path.display())
    })
}
