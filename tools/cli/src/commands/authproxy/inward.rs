//! Checks incoming requests, and passes the sender on to the program in headers.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering},
};

use axum::{http::request::Parts, response::Response};
use dctrl_auth::proxy::{Credentials, Receiver};
use dctrl_host::clock;
use dctrl_proto::{
    genesis::cluster_id,
    v1::{CallerReply, Refusal, RefusalCode},
};

use super::{
    InArgs, Relay, SIGNATURE, nodes, target,
    upstream::{Upstream, set, text, unreachable},
};
use crate::{context::Context, failure::Failure};

struct Inward {
    to: Upstream,
    nodes: Vec<Upstream>,
    /// The node that answered last, so that a dead one costs its wait once.
    node: AtomicUsize,
    receiver: Receiver,
    args: InArgs,
}

pub(super) fn relay(context: &Context, args: InArgs) -> Result<Relay, Failure> {
    let inward = Arc::new(Inward {
        to: Upstream::new(context, &args.to)?,
        nodes: nodes(context)?,
        node: AtomicUsize::new(0),
        receiver: Receiver::new(
            cluster_id(context.genesis()?),
            args.audience.clone(),
            clock::now(),
        ),
        args,
    });
    Ok(Arc::new(move |head, body| inward.answer(head, &body)))
}

/// Those of the federation, and `SITE:ROLE`.
fn roles(caller: &CallerReply) -> Vec<String> {
    let at_sites = caller.sites.iter().flat_map(|row| {
        row.roles
            .iter()
            .map(|role| format!("{}:{role}", row.site_id))
    });
    caller.roles.iter().cloned().chain(at_sites).collect()
}

impl Inward {
    fn answer(self: &Arc<Self>, mut head: Parts, body: &[u8]) -> Result<Response, Refusal> {
        let shown = Credentials {
            token: text(&head.headers, "authorization")
                .trim_start_matches("Bearer ")
                .to_owned(),
            signature: text(&head.headers, SIGNATURE).to_owned(),
        };
        let caller = self
            .receiver
            .check(&shown, &target(&head), body, clock::now(), |token| {
                self.allowed(token)
            })?;
        // Some servers take `dctrl_caller` for the same header.
        let ours = head
            .headers
            .keys()
            .filter(|name| name.as_str().starts_with("dctrl") || *name == "authorization");
        for name in ours.cloned().collect::<Vec<_>>() {
            head.headers.remove(name);
        }
        set(&mut head.headers, "dctrl-caller", &caller.principal)?;
        set(&mut head.headers, "dctrl-roles", &roles(&caller).join(","))?;
        let inward = Arc::clone(self);
        self.to
            .pass(head, body, move || inward.allowed(&shown.token).is_ok())
    }

    /// Whose a token is, if they are let through at this moment.
    fn allowed(&self, token: &str) -> Result<CallerReply, Refusal> {
        let caller = self.whose(token)?;
        let roles = roles(&caller);
        // A member who is suspended has no role.
        let is_active = !roles.is_empty() || !caller.principal.starts_with("member/");
        if is_active
            && self
                .args
                .allow
                .iter()
                .any(|who| *who == caller.principal || roles.contains(who))
        {
            return Ok(caller);
        }
        Err(Refusal::rule(
            RefusalCode::Denied,
            "proxy.role",
            "None of your roles opens this service.",
        ))
    }

    fn whose(&self, token: &str) -> Result<CallerReply, Refusal> {
        let path = format!("/api/v1/caller?audience={}", self.args.audience);
        let (first, count) = (self.node.load(Ordering::Relaxed), self.nodes.len());
        for at in (first..first + count).map(|at| at % count) {
            match self.nodes[at].get(&path, token) {
                Err(refusal) if refusal.code() == RefusalCode::Unavailable => {}
                answer => {
                    self.node.store(at, Ordering::Relaxed);
                    return answer;
                }
            }
        }
        Err(unreachable("no node says whose the token is"))
    }
}
