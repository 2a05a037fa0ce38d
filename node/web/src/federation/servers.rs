//! The federation's servers: who votes and who stands by, invitations, and proposals to change them.
//!
//! A node approves such changes with its own key, so only the person who runs this one gets the buttons.

use std::sync::Arc;

use axum::{body::Bytes, extract::State, response::Response};
use dctrl_proto::{
    roster::VOTERS_MIN,
    v1::{
        Decision, DecisionPropose, ListNodesRequest, MemberChange, MemberStatus, NodeList,
        NodeProposalView, NodeRoster, Refusal, RosterNode, Status, dctrl_server::Dctrl, decision,
        node_change::Kind,
    },
};
use dctrl_ui::{components::form, features::names, text::recorded};
use maud::{Markup, html};
use serde_json::json;

use super::decisions::PROPOSAL_DAYS;
use crate::{
    AppState,
    admin::{
        Admin,
        parts::{self, Tone},
        people::People,
    },
    common::{
        error::{ErrorPage, invalid},
        json::Problem,
        posted_form::PostedForm,
        time,
    },
    forms,
    server::{Change, Owner},
};

const PAGE: &str = "/desk/federation";

/// A request with the longest names and addresses is shorter.
const REQUEST_BYTES_MAX: usize = 8 << 10;

register! {
    member("/desk/federation/invite", OWN, get(invite)).help("operators/add-server");
    member("/desk/federation/servers", OWN, post(change));
    public(crate::server::JOIN_PATH, NONE, get(explain).post(ask_to_join)).help("operators/add-server");
    rare_action::<v1::NodePropose>(130);
    rare_action::<v1::NodeWithdraw>(140);
}

/// A button that explains a step with this node's key, and asks first.
fn step(button: &str, style: &str, (step, subject): (&str, &str), explanation: &Markup) -> Markup {
    forms::dialog(
        button,
        style,
        button,
        &format!("{step}/{subject}"),
        |cancel| {
            html! {
                form method="post" action="/desk/federation/servers" {
                    (form::hidden("step", step)) (form::hidden("subject", subject))
                    (explanation)
                    div class="acts" { (cancel) button class={"act " (if style == "danger" { style } else { "" })} { (button) } }
                }
            }
        },
    )
}

/// The card on the federation's page.
pub(super) async fn card(
    admin: &Admin,
    status: &Status,
    people: &People,
) -> Result<Markup, Refusal> {
    let list = admin
        .call(ListNodesRequest {}, |api, it| api.list_nodes(it))
        .await?;
    let roster = list.roster.clone().unwrap_or_default();
    let may_change = admin.owns_server() && !status.is_standby;
    let custodians = admin
        .club()
        .map(|club| club.keepers.as_slice())
        .unwrap_or_default();
    let content = html! {
        @if may_change { (requests(admin, people)) }
        @for view in &list.proposals { (proposal(view, &roster, may_change.then_some(status.node_index))) }
        div class="list" {
            @for node in roster.all() {
                (row(status, &list, node))
                @let buttons = html! {
                    (make_operator(admin, &list, node, people))
                    @if may_change { (changes(&roster, node, status)) }
                };
                @if !buttons.0.is_empty() { div class="acts" { (buttons) } }
            }
        }
        p class="quiet" { @match (roster.nodes.len(), roster.standbys.len()) {
            (1, 0) => (t!("servers-with-standby-your-club")),
            (1, _) => (t!("servers-standby-has-copy-of")),
            _ => (t!("servers-of-servers-that-vote", all = roster.nodes.len(), needed = list.quorum)),
        } }
        @if let ([only], true) = (custodians, roster.all().count() > 1) {
            p class="note" { (t!("servers-only-can-read-your", node = only)) }
        }
    };
    let invite = html! { @if may_change { (parts::link(&t!("servers-invite-server"), "/desk/federation/invite")) } };
    Ok(parts::card(&t!("common-servers"), &invite, &content))
}

fn has_caught_up(list: &NodeList, node: &RosterNode) -> bool {
    !node.is_standby || list.reports.iter().any(|report| report.seat == node.seat)
}

/// Why the server that shows the page does not take part, if it does not.
pub(crate) fn own_trouble(status: &Status) -> Option<(Tone, String)> {
    status.incidents.iter().find_map(|it| match it.id.as_str() {
        "behind" => Some((Tone::Warning, t!("servers-catching-up"))),
        "copy" | "retired" | "shut-out" => Some((Tone::Bad, t!("servers-shut-out"))),
        _ => None,
    })
}

fn row(status: &Status, list: &NodeList, node: &RosterNode) -> Markup {
    let is_own = node.name() == status.node;
    let peer = status
        .peers
        .iter()
        .chain(&status.standbys)
        .find(|peer| peer.name == node.name());
    let (tone, word) = match peer {
        Some(peer) if peer.forked => (Tone::Bad, t!("overview-has-signed-two-histories")),
        _ if !is_own && peer.is_none_or(|peer| !peer.reachable) => {
            (Tone::Bad, t!("common-offline"))
        }
        _ if !has_caught_up(list, node) => (Tone::Warning, t!("servers-catching-up")),
        _ => own_trouble(status)
            .filter(|_| is_own)
            .unwrap_or_else(|| (Tone::Good, t!("common-online"))),
    };
    let is_blind = !status.network.is_empty()
        && list
            .reports
            .iter()
            .any(|it| it.seat == node.seat && node.is_standby && !it.sees_bitcoin);
    let notes = [
        Some(if node.is_standby {
            t!("servers-standby")
        } else {
            t!("servers-votes")
        }),
        is_own.then(|| t!("overview-this-one")),
        is_blind.then(|| t!("servers-needs-bitcoin-backend-before")),
    ];
    parts::row(
        node.name(),
        &Vec::from_iter(notes.into_iter().flatten()).join(" · "),
        &parts::tag(tone, &word),
    )
}

/// An operator who never turns up would hold up every decision, so this waits for their server.
fn make_operator(admin: &Admin, list: &NodeList, node: &RosterNode, people: &People) -> Markup {
    let is_new =
        |it: &&dctrl_proto::v1::NodeOperator| people.all().all(|one| one.id != it.member_id);
    let Some(operator) = node
        .operator
        .as_ref()
        .filter(is_new)
        .filter(|_| admin.is("operator") && has_caught_up(list, node))
    else {
        return html! {};
    };
    let name = names::from_id(&operator.member_id);
    let member = MemberChange {
        member_id: operator.member_id.clone(),
        name: name.clone(),
        key: operator.key.clone(),
        roles: vec!["operator".to_owned()],
        status: MemberStatus::Active.into(),
    };
    let decision = Decision {
        kind: Some(decision::Kind::Member(member)),
        expires_at_ms: time::in_days(PROPOSAL_DAYS),
        ..Decision::default()
    };
    let title = t!("servers-make-operator", name = name);
    admin
        .form::<DecisionPropose>(json!({"decision": decision}))
        .note(t!(
            "servers-can-then-sign-in",
            name = name,
            node = node.name()
        ))
        .main()
        .dialog(&title, &title, &t!("common-propose"))
}

fn changes(roster: &NodeRoster, node: &RosterNode, status: &Status) -> Markup {
    let (key, name) = (hex::encode(node.key()), node.name());
    let may_vote_alone =
        roster.all().count() < VOTERS_MIN && (node.is_standby || roster.nodes.len() > 1);
    html! {
        @if may_vote_alone {
            (step(&t!("servers-let-vote-alone", name = name), "third", ("sole-voter", &key), &html! { p { (t!("servers-all-other-servers-become", name = name)) } }))
        }
        @if name != status.node {
            (step(&t!("servers-remove", name = name), "third", ("remove", &key), &html! { p { (t!("servers-gets-no-more-data", name = name)) } }))
        }
    }
}

fn requests(admin: &Admin, people: &People) -> Markup {
    html! { @for request in admin.site().server.join_requests() {
        @let (code, id) = (request.code(), &request.operator.member_id);
        @let is_known = people.all().any(|one| one.id == *id);
        @let name = if is_known { people.names.of(id).to_string() } else { names::from_id(id) };
        @let explanation = html! {
            p { (t!("servers-ask-for-code-that", name = name)) }
            code class="code" { (code) }
            p { (t!("servers-standby-gets-copy-of")) }
        };
        (parts::row(&t!("servers-asks-to-add-server", name = name, node = request.node.name), &code, &step(&t!("membership-accept-label"), "", ("accept", &code), &explanation)))
    } }
}

/// `own_seat` is this node's, if the user may approve with it.
fn proposal(view: &NodeProposalView, roster: &NodeRoster, own_seat: Option<u32>) -> Markup {
    let proposal = view.proposal.clone().unwrap_or_default();
    let name = |key: &[u8]| {
        roster
            .with_key(key)
            .map_or_else(|| hex::encode(key), |node| node.name().to_owned())
    };
    let what = match proposal.change.and_then(|change| change.kind) {
        Some(Kind::Add(add)) => t!(
            "servers-proposed-add-standby",
            node = add.node.unwrap_or_default().name
        ),
        Some(Kind::Remove(remove)) => t!("servers-proposed-remove", node = name(&remove.key)),
        Some(Kind::SoleVoter(sole)) => t!("servers-proposed-votes-alone", node = name(&sole.key)),
        Some(Kind::Update(update)) => t!(
            "servers-proposed-moves-to",
            node = name(&update.key),
            address = update.gossip_endpoint
        ),
        // These exchange keys, which only `dctrl nodes approve` shows in full.
        _ => {
            return parts::row(
                &t!("servers-proposed-server-gets-another"),
                "dctrl nodes list",
                &html! {},
            );
        }
    };
    let may_approve =
        own_seat.is_some_and(|seat| proposal.approvals.iter().all(|one| one.seat != seat));
    let explanation = html! { p { (what) } };
    let button = html! { @if may_approve { (step(&t!("common-approve"), "", ("approve", &hex::encode(&proposal.digest)), &explanation)) } };
    parts::row(
        &what,
        &t!("to-do-it-waits-for", what = recorded(&view.waits_for)),
        &button,
    )
}

async fn invite(owner: Owner) -> Response {
    let content = html! { section {
        p { (t!("servers-send-this-link-to")) }
        code class="code" id="invitation" { (owner.site().server.invitation(&owner.origin)) }
        p { (t!("servers-they-install-dctrl-and")) }
        p class="quiet" { (t!("servers-their-server-has-to")) }
    } };
    owner.show(
        &t!("servers-invite-server"),
        &parts::link(&t!("common-back"), PAGE),
        &content,
    )
}

async fn change(owner: Owner, posted: PostedForm) -> Result<Response, ErrorPage> {
    let subject = posted.text("subject");
    let bytes = hex::decode(subject).unwrap_or_default();
    let change = match posted.text("step") {
        "accept" => Change::Accept(subject.to_owned()),
        "approve" => Change::Approve(bytes),
        "remove" => Change::Remove(bytes),
        "sole-voter" => Change::SoleVoter(bytes),
        _ => return Err(invalid(t!("batch-there-is-nothing-to")).into()),
    };
    owner.change(change, PAGE).await
}

/// `GET /join-server`, for somebody who has opened an invitation in their browser.
async fn explain(State(app): State<Arc<AppState>>) -> Response {
    let title = t!("servers-invitation-to-run-server");
    let main = html! {
        h1 { (title) }
        p { (t!("servers-install-dctrl-on-your")) }
    };
    app.site.page(&title, &main)
}

/// `POST /join-server`, which an invited server repeats until it is accepted.
async fn ask_to_join(State(app): State<Arc<AppState>>, body: Bytes) -> Result<Vec<u8>, Problem> {
    let request = body.get(..REQUEST_BYTES_MAX).unwrap_or(&body);
    Ok(app.site.server.answer_join(request).map_err(invalid)?)
}
