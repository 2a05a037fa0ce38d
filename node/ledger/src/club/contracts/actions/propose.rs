//! `contract.propose`: a contract, or a new version of one, for all parties to sign.

use dctrl_proto::contract::digest;
use dctrl_proto::v1::{
    ActionBody, Contract, ContractKind, ContractPropose, ContractState, ContractTerms,
    ContractVersion, Refusal, Sats,
};
use prost::Message;

use crate::StateRead;
use crate::club::contracts::terms::{self, rule};
use crate::club::contracts::{self, keys, parties, review};
use crate::core::caller::{Caller, Principal};
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{aborted, denied, ensure, exhausted, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::core::{ids, wire};
use crate::identity::club_records;
use crate::identity::sites::rights;

/// The limit on proposed contracts per membership, since a ban must end them all in one action.
const OFFERS_MAX: usize = 16;
const DOCUMENT_BYTES_MAX: usize = 32 << 10;
/// What encrypting the longest text adds.
const ENCRYPTION_BYTES: usize = 10 << 10;
/// Daily proposals per member (a count, despite the type). A site's operator gets ten times this.
const PROPOSED: Cap = Cap {
    period_ms: DAY_MS,
    before: 0,
    sats_max: Sats(50),
};

/// The payload with its terms left as raw bytes.
#[derive(Clone, PartialEq, Message)]
struct Unread {
    #[prost(bytes, repeated, tag = "3")]
    terms: Vec<Vec<u8>>,
}

/// The terms' bytes as signed. Concatenating the parts of a protobuf message gives that message. An
/// undecodable payload yields no terms, which `guard` refuses.
fn document(caller: &Caller) -> Vec<u8> {
    let body = ActionBody::decode(caller.signed.body.as_slice()).unwrap_or_default();
    Unread::decode(body.payload.as_slice())
        .unwrap_or_default()
        .terms
        .concat()
}

fn fresh(view: &View<'_>, caller: &Caller, terms: &ContractTerms) -> Result<Contract, Refusal> {
    parties::require_key(caller)?;
    rule(
        rights::known_site(view.state, caller, &terms.site_id).is_ok(),
        "site_id",
        reason!("contract.terms/site"),
    )?;
    let contract = Contract {
        id: ids::fresh('c', caller),
        kind: terms.kind,
        site_id: terms.site_id.clone(),
        member_ids: terms.member_ids().cloned().collect(),
        ..Contract::default()
    };
    ensure(parties::is_party(view.state, caller, &contract), || {
        denied(reason!("contract.party/proposer"))
    })?;
    ids::require_free(contracts::find(view.state, &contract.id).is_none())?;
    if terms.kind() == ContractKind::Membership {
        let open = contracts::offers(view.state, &terms.site_id, &terms.member_id).len();
        ensure(open < OFFERS_MAX, || {
            exhausted(reason!("contract.offers", open))
        })?;
    }
    Ok(contract)
}

fn amended(
    view: &View<'_>,
    caller: &Caller,
    propose: &ContractPropose,
    terms: &ContractTerms,
) -> Result<Contract, Refusal> {
    let contract = parties::own(view.state, caller, &propose.contract_id)?;
    ensure(propose.expected_version == contract.version, || {
        aborted(reason!(
            "contract.version/changed",
            version = contract.version,
            expected_version = propose.expected_version
        ))
    })?;
    parties::require_say(view.state, caller, &contract)?;
    let before = contract
        .live()
        .next()
        .filter(|_| contract.state() != ContractState::Ended);
    let before = before
        .ok_or_else(|| precond(reason!("contract.state/ended")))?
        .says();
    for (field, stays) in [
        ("kind", before.kind == terms.kind),
        ("site_id", before.site_id == terms.site_id),
        ("member_id", before.member_id == terms.member_id),
        ("machine_id", before.machine_id == terms.machine_id),
    ] {
        rule(stays, field, reason!("contract.terms/fixed"))?;
    }
    Ok(contract)
}

impl Action for ContractPropose {
    type Plan = (Contract, Vec<u8>);

    fn check(&self) -> Result<(), Refusal> {
        ids::id_or_none("contract_id", &self.contract_id)?;
        terms::check(&self.terms.clone().unwrap_or_default())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (terms, document) = (self.terms.clone().unwrap_or_default(), document(caller));
        let is_encrypted = dctrl_proto::text::is_encrypted(&terms.text);
        let is_fit = document.len()
            <= DOCUMENT_BYTES_MAX + usize::from(is_encrypted) * ENCRYPTION_BYTES
            && wire::decode("ContractTerms", &document, view.protocol_version)
                .is_ok_and(|read: ContractTerms| read == terms);
        ensure(is_fit, || invalid("terms", reason!("contract.terms/size")))?;
        let contract = match self.contract_id.as_str() {
            "" => fresh(view, caller, &terms)?,
            _ => amended(view, caller, self, &terms)?,
        };
        let sats_max = PROPOSED.sats_max
            * if parties::is_site(view.state, caller, &contract) {
                10
            } else {
                1
            };
        let has_room = Cap {
            sats_max,
            ..PROPOSED
        }
        .allows(
            view.state,
            &text(keys::PROPOSALS, caller.member_id()?),
            view.time_ms,
            Sats(1),
        );
        ensure(has_room, || exhausted(reason!("contract.count", sats_max)))?;
        let today = club_records::zone(view.state, &terms.site_id).day(view.time_ms);
        ensure(
            terms.starts_on.is_empty() || terms.starts_on >= today.to_string(),
            || invalid("terms.starts_on", reason!("contract.start", today)),
        )?;
        terms::require(view, &contract, &terms, terms::first_day(&terms, today))?;
        Ok((contract, document))
    }

    fn execute(
        self,
        (mut contract, document): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let (id, by) = (contract.id.clone(), &caller.signing_member().id);
        PROPOSED.add(scope, text(keys::PROPOSALS, by), Sats(1));
        contracts::drop_proposed(
            scope,
            &mut contract,
            &format!("{by} has proposed another version."),
        );
        if !contract.binds() {
            contract.set_state(ContractState::Proposed);
        }
        contract.version += 1;
        let mut version = ContractVersion {
            number: contract.version,
            terms: self.terms,
            digest: digest(scope.cluster(), &id, contract.version, &document),
            document,
            proposed_by: by.to_owned(),
            proposed_at_ms: scope.time_ms(),
            ..ContractVersion::default()
        };
        version.awaits = parties::awaited(&scope.view(), &contract, &version);
        contracts::file(scope, &id, &mut version);
        contract.proposed = Some(version);
        contracts::write(
            scope,
            &contract,
            by,
            &format!("{by} asks you to sign version {}.", contract.version),
        );
        review::review(scope, contract);
        id
    }

    fn readers(self, _: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        contracts::texts::usage(&self.terms?).map(ActionTexts::new)
    }
}
