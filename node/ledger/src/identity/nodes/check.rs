//! What a node's row and a change must be in themselves, and whose a key is.

use dctrl_proto::v1::node_change::Kind;
use dctrl_proto::v1::{Genesis, Machine, Node, NodeChange, Refusal, RosterNode};

use super::row;
use crate::core::caller::Principal;
use crate::core::genesis::{Problems, Unique};
use crate::core::refuse::{ensure, exists, invalid, precond};
use crate::core::scope::View;
use crate::core::wording::quoted;
use crate::core::{former_keys, ids, public_key};
use crate::identity::machine_records;
use crate::identity::nodes::{NODES_MAX, keys};

/// Longest endpoint, bytes.
const ENDPOINT_BYTES_MAX: usize = 128;

fn endpoints(node: &Node) -> [(&'static str, &str); 3] {
    [
        ("gossip_endpoint", &node.gossip_endpoint),
        ("bus_endpoint", &node.bus_endpoint),
        ("door_endpoint", &node.door_endpoint),
    ]
}

/// Every fault of a node's row in itself.
fn check_node(at: &str, node: &Node) -> Vec<Refusal> {
    let mut found = vec![
        ids::id(&format!("{at}.name"), &node.name),
        public_key::check(&format!("{at}.key"), &node.key),
        ids::bytes32(&format!("{at}.curve_key"), &node.curve_key),
    ];
    for (field, endpoint) in endpoints(node) {
        found.push(check_endpoint(&format!("{at}.{field}"), endpoint));
    }
    found.into_iter().filter_map(Result::err).collect()
}

/// What is wrong with a genesis's nodes.
pub(super) fn founding(genesis: &Genesis, problems: &mut Problems) {
    if !(1..=NODES_MAX).contains(&genesis.nodes.len()) {
        problems.add("nodes", reason!("genesis.nodes", max = NODES_MAX));
    }
    let mut names = Unique::default();
    let mut seen_endpoints = Unique::default();
    for (index, node) in genesis.nodes.iter().enumerate() {
        let at = format!("nodes[{index}]");
        problems.extend(check_node(&at, node));
        let field = format!("{at}.name");
        problems.take(names.claim("genesis.duplicate", node.name.as_bytes(), field));
        for (field, endpoint) in endpoints(node) {
            let field = format!("{at}.{field}");
            problems.take(seen_endpoints.claim("genesis.duplicate", endpoint.as_bytes(), field));
        }
    }
}

/// `tcp://host:port`, as ZeroMQ takes it to connect.
fn check_endpoint(field: &str, endpoint: &str) -> Result<(), Refusal> {
    let address = endpoint.strip_prefix("tcp://").unwrap_or_default();
    let fits = endpoint.len() <= ENDPOINT_BYTES_MAX
        && address.rsplit_once(':').is_some_and(|(host, port)| {
            let named = !host.is_empty() && host.bytes().all(|byte| byte.is_ascii_graphic());
            named && host != "*" && port.parse::<u16>().is_ok_and(|port| port > 0)
        });
    ensure(fits, || {
        invalid(field, reason!("node.endpoint", endpoint = quoted(endpoint)))
    })
}

/// Refuses nodes of which two share a name, a key or an endpoint.
pub(super) fn unique(nodes: &[RosterNode]) -> Result<(), Refusal> {
    let mut names = Unique::default();
    let mut keys = Unique::default();
    let mut curve_keys = Unique::default();
    let mut seen_endpoints = Unique::default();
    for one in nodes {
        let node = row(one);
        let at = |field: &str| format!("node {}, {field}", node.name);
        names.claim("node.name", node.name.as_bytes(), at("name"))?;
        keys.claim("node.key", &node.key, at("key"))?;
        curve_keys.claim("node.curve_key", &node.curve_key, at("curve_key"))?;
        for (field, endpoint) in endpoints(node) {
            seen_endpoints.claim("node.endpoint", endpoint.as_bytes(), at(field))?;
        }
    }
    Ok(())
}

pub(super) fn missing() -> Refusal {
    invalid("change", reason!("node.change/missing"))
}

/// Checks a change in itself.
pub(crate) fn check_change(change: &NodeChange) -> Result<(), Refusal> {
    ids::text("change.reason", &change.reason)?;
    match change.kind.as_ref().ok_or_else(missing)? {
        Kind::Add(add) => {
            if let Some(operator) = &add.operator {
                ids::id("change.add.operator.member_id", &operator.member_id)?;
                public_key::check("change.add.operator.key", &operator.key)?;
            }
            one_fault("change.add.node", add.node.as_ref())
        }
        Kind::SoleVoter(sole) => ids::bytes32("change.sole_voter.key", &sole.key),
        Kind::Remove(remove) => evidence("change.remove.evidence", &remove.evidence),
        Kind::Replace(replace) => {
            evidence("change.replace.evidence", &replace.evidence)?;
            one_fault("change.replace.node", replace.node.as_ref())
        }
        Kind::Update(update) => {
            ids::bytes32("change.update.curve_key", &update.curve_key)?;
            check_endpoint("change.update.gossip_endpoint", &update.gossip_endpoint)?;
            check_endpoint("change.update.bus_endpoint", &update.bus_endpoint)?;
            check_endpoint("change.update.door_endpoint", &update.door_endpoint)
        }
        Kind::Reincarnate(anew) => {
            let fits = match anew.new_key.is_empty() {
                true => anew.instance != 0,
                false => anew.instance == 0 || !anew.proof.is_empty(),
            };
            ensure(fits, || {
                invalid(
                    "change.reincarnate.instance",
                    reason!("node.instance/unchanged"),
                )
            })?;
            if !anew.new_key.is_empty() {
                public_key::check("change.reincarnate.new_key", &anew.new_key)?;
            }
            if anew.new_curve_key.is_empty() {
                return Ok(());
            }
            ids::bytes32("change.reincarnate.new_curve_key", &anew.new_curve_key)
        }
    }
}

fn one_fault(at: &str, node: Option<&Node>) -> Result<(), Refusal> {
    let node = node.ok_or_else(|| invalid(at, reason!("node/missing")))?;
    check_node(at, node).into_iter().next().map_or(Ok(()), Err)
}

fn evidence(at: &str, digest: &[u8]) -> Result<(), Refusal> {
    if digest.is_empty() {
        return Ok(());
    }
    ids::bytes32(at, digest)
}

/// The digest of what a change holds against the node it takes away, if it
/// does, and the node's key.
pub(super) fn held_against(change: &NodeChange) -> Option<(&[u8], &[u8])> {
    let (key, evidence) = match change.kind.as_ref()? {
        Kind::Remove(remove) => (&remove.key, &remove.evidence),
        Kind::Replace(replace) => (&replace.key, &replace.evidence),
        _ => return None,
    };
    (!evidence.is_empty()).then_some((key, evidence))
}

/// The keys that a change brings in: of the node itself, and for the wire.
/// Empty if there is none.
pub(super) fn new_keys(change: &NodeChange) -> (&[u8], &[u8]) {
    let node = match &change.kind {
        Some(Kind::Add(add)) => &add.node,
        Some(Kind::Replace(replace)) => &replace.node,
        Some(Kind::Update(update)) => return (&[], &update.curve_key),
        Some(Kind::Reincarnate(anew)) => return (&anew.new_key, &anew.new_curve_key),
        Some(Kind::Remove(_) | Kind::SoleVoter(_)) | None => &None,
    };
    match node {
        Some(node) => (&node.key, &node.curve_key),
        None => (&[], &[]),
    }
}

/// Refuses a key that somebody holds already, or that may never come back.
pub(crate) fn require_free(view: &View<'_>, change: &NodeChange) -> Result<(), Refusal> {
    let state = view.state;
    let (key, curve_key) = new_keys(change);
    if !key.is_empty() {
        ensure(state.get(&keys::node_banned(key)).is_none(), || {
            precond(reason!("node.banned"))
        })?;
        ensure(Principal::find(state, key).is_none(), || {
            exists(reason!("node.key/taken"))
        })?;
        former_keys::require_own(view, key, &Principal::Node(view.next_seat))?;
    }
    if curve_key.is_empty() {
        return Ok(());
    }
    let key_owners: Vec<Machine> =
        machine_records::BY_CURVE_KEY.first(state, &hex::encode(curve_key), 1);
    key_owners.first().map_or(Ok(()), |machine| {
        Err(exists(reason!("node.curve_key", machine_id = machine.id)))
    })
}
