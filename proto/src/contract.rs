//! The bytes that the parties of a contract sign, and queries on a contract's record.

use ring::digest::{SHA256, digest as sha256};

use crate::site::{OPERATOR, Permission, permits};
use crate::v1::{CallerReply, Contract, ContractKind, ContractTerms, ContractVersion, MemberId};

/// In `awaits`: more than half of the operators.
pub const FEDERATION: &str = "federation";
/// The whole of a site's earnings, in thousandths.
pub const WHOLE: u32 = 1_000;

/// The digest to sign. It binds the document to a federation, a contract and a version.
#[must_use]
pub fn digest(cluster: &[u8], contract_id: &str, number: u32, document: &[u8]) -> Vec<u8> {
    let parts = [
        b"dctrl/contract/1\0",
        cluster,
        contract_id.as_bytes(),
        b"\0",
        &number.to_be_bytes(),
        document,
    ];
    sha256(&SHA256, &parts.concat()).as_ref().to_vec()
}

impl ContractKind {
    /// The display name, such as `revenue share`.
    #[must_use]
    pub fn words(self) -> String {
        self.as_str_name()
            .trim_start_matches("CONTRACT_KIND_")
            .replace('_', " ")
            .to_lowercase()
    }
}

impl ContractTerms {
    /// The members named in these terms.
    pub fn member_ids(&self) -> impl Iterator<Item = &MemberId> {
        let sharers = self.shares.iter().map(|share| &share.member_id);
        sharers.chain([&self.member_id]).filter(|id| !id.is_empty())
    }
}

impl ContractVersion {
    /// Its terms.
    #[must_use]
    pub fn says(&self) -> &ContractTerms {
        static NONE: std::sync::LazyLock<ContractTerms> =
            std::sync::LazyLock::new(Default::default);
        self.terms.as_ref().unwrap_or(&NONE)
    }

    /// Whether the genesis or a decision has set it, so that nobody signs it.
    #[must_use]
    pub fn is_decided(&self) -> bool {
        self.proposed_by.is_empty()
    }

    /// Whether this member has signed this version.
    #[must_use]
    pub fn is_signed_by(&self, member_id: &MemberId) -> bool {
        self.signatures.iter().any(|one| one.member_id == member_id)
    }
}

impl Contract {
    /// The fully signed versions: the current one, and the one that takes effect later.
    pub fn agreed(&self) -> impl DoubleEndedIterator<Item = &ContractVersion> {
        self.current.iter().chain(&self.next)
    }

    /// The agreed versions, followed by the one that is still being signed.
    pub fn live(&self) -> impl DoubleEndedIterator<Item = &ContractVersion> {
        self.agreed().chain(&self.proposed)
    }

    /// Whether it binds its parties, now or from a later day on.
    #[must_use]
    pub fn binds(&self) -> bool {
        use crate::v1::ContractState::{Active, Agreed};
        matches!(self.state(), Agreed | Active)
    }

    /// Whether the contract has no last day, or `day` is on or before it.
    #[must_use]
    pub fn reaches(&self, day: &str) -> bool {
        self.last_on.is_empty() || day <= self.last_on.as_str()
    }

    /// The terms that hold on a day, according to the record.
    #[must_use]
    pub fn terms_on(&self, day: &str) -> Option<&ContractTerms> {
        let next = self
            .next
            .as_ref()
            .filter(|next| next.from_on.as_str() <= day);
        let holds = next.or(self.current.as_ref());
        holds
            .filter(|_| self.first_on.as_str() <= day && self.reaches(day))
            .map(ContractVersion::says)
    }
}

impl CallerReply {
    /// Whether the contract is waiting for a signature that this caller can give.
    #[must_use]
    pub fn is_awaited(&self, contract: &Contract) -> bool {
        let own = self.principal.strip_prefix("member/").unwrap_or_default();
        let own = MemberId::from(own);
        let is_meant = |party: &String| match party.strip_prefix("site/") {
            Some(id) => self
                .sites
                .iter()
                .any(|row| row.site_id == id && permits(&row.roles, Permission::Manage)),
            None => {
                *party == self.principal
                    || (party == FEDERATION && self.roles.iter().any(|role| role == OPERATOR))
            }
        };
        contract
            .proposed
            .iter()
            .any(|one| !one.is_signed_by(&own) && one.awaits.iter().any(is_meant))
    }
}
