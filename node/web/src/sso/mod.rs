//! Single sign-on: the endpoints that applications call, and the pages of members and the board.
//!
//! The protocol itself is in `dctrl_workers::sso`.

pub(crate) mod address;
mod admin;
pub(crate) mod again;
pub(crate) mod consent;
mod endpoints;
mod logout;

use dctrl_proto::v1::{Refusal, SiteId};
use dctrl_workers::sso::{Parameters, Provider};

use crate::{
    Site,
    common::{error::not_found, query::QueryParams},
};

impl Site {
    /// The provider, if it serves this club. Others get the same answer as a club that does not exist.
    fn provider(&self, site_id: &SiteId) -> Result<&Provider, Refusal> {
        let provider = self.sso.as_deref().filter(|it| it.serves(site_id));
        provider.ok_or_else(|| not_found(t!("sso-not-here")))
    }
}

fn parameters(params: &QueryParams) -> Parameters {
    let pairs = params
        .pairs()
        .map(|(name, value)| (name.to_owned(), value.to_owned()));
    Parameters(pairs.collect())
}
