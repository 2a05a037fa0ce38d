//! Leases, which give a program access to some secrets for a limited time.
//!
//! A lease is valid only while all its ancestors are, and allows only what they all allow. The
//! vault stores just its *accessor*, which identifies it for logs and revocation but grants
//! nothing.

use dctrl_auth::scopes::Scopes;
use dctrl_proto::v1::Refusal;
use dctrl_proto::v1::RefusalCode::{Denied, Exhausted, Invalid, Notfound, Precond, Unauth};
use serde::{Deserialize, Serialize};

use crate::secrets::OPERATOR;
use crate::unsealed::Contents;
use crate::{Asker, Secret, Unsealed};

/// Leases that count at one time, beyond which only the operator makes more.
const LEASES_MAX: usize = 1000;
/// Leases that are derived from each other.
const DEPTH_MAX: usize = 4;
/// Longest life, seconds.
const LIFE_MAX: u64 = 366 * 24 * 60 * 60;

/// What a lease gives access to, and for how long.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LeaseTerms {
    /// Patterns of paths.
    pub paths: Scopes,
    /// Whether it may write there, too.
    #[serde(default)]
    pub write: bool,
    /// How long it is valid without renewal, in seconds.
    pub ttl_s: u64,
    /// Its maximum lifetime including renewals, in seconds.
    pub max_ttl_s: u64,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Lease {
    terms: LeaseTerms,
    parent: Option<String>,
    made: u64,
    until: u64,
}

/// A new lease.
#[derive(Debug, Serialize)]
pub struct Granted {
    /// The secret that the lease's owner presents.
    pub lease: Secret,
    /// The lease's public id.
    pub accessor: String,
    /// When it ends without renewal.
    pub until: u64,
}

/// A lease as the operator sees it.
#[derive(Debug, Serialize)]
pub struct LeaseView {
    accessor: String,
    #[serde(flatten)]
    terms: LeaseTerms,
    parent: Option<String>,
    left_s: u64,
}

impl Contents {
    /// A lease and those that it is from, if all count.
    fn lineage(&self, accessor: &str, now: u64) -> Option<Vec<&Lease>> {
        let lease = self
            .leases
            .get(accessor)
            .filter(|lease| now < lease.until)?;
        let above = lease
            .parent
            .as_ref()
            .map_or(Some(Vec::new()), |parent| self.lineage(parent, now))?;
        Some([vec![lease], above].concat())
    }

    /// What is no lease is not noted: strangers cannot fill the log.
    fn shown(&self, lease: &Secret, now: u64) -> Result<Vec<&Lease>, Refusal> {
        let message = "This is no lease, or one that has ended or was revoked.";
        self.lineage(&lease.name(), now)
            .ok_or_else(|| Refusal::rule(Unauth, "lease.unknown", message))
    }

    fn live(&self, now: u64) -> impl Iterator<Item = (&String, &Lease)> {
        self.leases
            .iter()
            .filter(move |(accessor, _)| self.lineage(accessor, now).is_some())
    }
}

impl Asker {
    fn name(&self) -> String {
        match self {
            Self::Operator => OPERATOR.to_owned(),
            Self::Node => "node".to_owned(),
            Self::Lease(lease) => format!("lease/{}", lease.name()),
        }
    }
}

impl Unsealed {
    /// What the log calls an asker who may read or write a path.
    pub(crate) fn admit(
        &mut self,
        asker: &Asker,
        path: &str,
        write: bool,
        now: u64,
    ) -> Result<String, Refusal> {
        let opens = |lease: &&Lease| lease.terms.paths.allow(path) && (lease.terms.write || !write);
        if let Asker::Lease(lease) = asker
            && !self.contents().shown(lease, now)?.iter().all(opens)
        {
            let what = if write { "write" } else { "read" };
            self.note(&asker.name(), &format!("denied: {what} {path}"), now)?;
            return Err(Refusal::rule(
                Denied,
                "lease.path",
                format!("This lease may not {what} {path}."),
            ));
        }
        Ok(asker.name())
    }

    /// Makes a lease, or derives one from the asker's.
    ///
    /// # Errors
    /// If the terms are invalid, the asker's lease has ended, there are too many, or the disk
    /// fails.
    pub fn lease(
        &mut self,
        asker: &Asker,
        terms: LeaseTerms,
        now: u64,
    ) -> Result<Granted, Refusal> {
        if terms.paths.is_all()
            || terms.max_ttl_s > LIFE_MAX
            || !(1..=terms.max_ttl_s).contains(&terms.ttl_s)
        {
            let message = "A lease names paths, and a time to live within its longest life of a year at most.";
            return Err(Refusal::rule(Invalid, "lease.terms", message));
        }
        let mut parent = None;
        if let Asker::Lease(lease) = asker {
            let contents = self.contents();
            if contents.shown(lease, now)?.len() >= DEPTH_MAX
                || contents.live(now).count() >= LEASES_MAX
            {
                let message =
                    format!("There are {LEASES_MAX} leases at most, {DEPTH_MAX} below each other.");
                return Err(Refusal::rule(Exhausted, "lease.count", message));
            }
            parent = Some(lease.name());
        }
        let lease = Secret::fresh();
        let (accessor, until) = (lease.name(), now + terms.ttl_s);
        let what = format!("lease {accessor} {}", serde_json::json!(terms));
        self.change(&asker.name(), &what, now, |contents| {
            contents.leases = contents
                .live(now)
                .map(|(name, one)| (name.clone(), one.clone()))
                .collect();
            contents.leases.insert(
                accessor.clone(),
                Lease {
                    terms,
                    parent,
                    made: now,
                    until,
                },
            );
            Granted {
                lease,
                accessor,
                until,
            }
        })
    }

    /// Restarts a lease's time to live, and returns its new expiry.
    ///
    /// # Errors
    /// If the lease has ended or reached its maximum lifetime, or the disk fails.
    pub fn renew(&mut self, shown: &Secret, now: u64) -> Result<u64, Refusal> {
        let mut lease = self.contents().shown(shown, now)?[0].clone();
        let last = lease.made + lease.terms.max_ttl_s;
        if lease.until == last {
            let message = format!(
                "This lease has its longest life, and ends in {} s.",
                last - now
            );
            return Err(Refusal::rule(Precond, "lease.max_ttl", message));
        }
        let until = last.min(now + lease.terms.ttl_s);
        lease.until = until;
        self.change(
            &Asker::Lease(shown.clone()).name(),
            "renew",
            now,
            |contents| {
                contents.leases.insert(shown.name(), lease);
                until
            },
        )
    }

    /// The operator ends a lease, and with it all that were derived from it.
    ///
    /// # Errors
    /// If there is none, or the disk fails.
    pub fn revoke(&mut self, accessor: &str, now: u64) -> Result<(), Refusal> {
        if !self.contents().leases.contains_key(accessor) {
            return Err(Refusal::rule(
                Notfound,
                "lease.accessor",
                "No lease has this accessor.",
            ));
        }
        self.change(OPERATOR, &format!("revoke {accessor}"), now, |contents| {
            contents.leases.remove(accessor);
        })
    }

    /// Lists all valid leases, for the operator.
    ///
    /// # Errors
    /// If the audit log cannot be written.
    pub fn leases(&mut self, now: u64) -> Result<Vec<LeaseView>, Refusal> {
        self.note(OPERATOR, "list leases", now)?;
        let view = |(accessor, lease): (&String, &Lease)| LeaseView {
            accessor: accessor.clone(),
            terms: lease.terms.clone(),
            parent: lease.parent.clone(),
            left_s: lease.until - now,
        };
        Ok(self.contents().live(now).map(view).collect())
    }
}
