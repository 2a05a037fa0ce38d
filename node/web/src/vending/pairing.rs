//! Pairs a new machine or door by the code that its agent shows.
//!
//! Anybody can announce an agent. That grants nothing: an operator enters the code, and signs the
//! action that registers its key.

use std::sync::Arc;

use axum::{body::Bytes, extract::State, response::Response};
use dctrl_auth::{
    key_code,
    machine_pairing::{Reply, Request},
    sealed,
};
use dctrl_proto::v1::{
    DataKeeper, DoorSet, Machine, MachineReset, MachineSet, Refusal, WrappedKey,
    dctrl_server::Dctrl,
};
use dctrl_ui::{
    components::form,
    features::{door, names},
};
use maud::html;
use serde_json::json;

use crate::{
    AppState,
    admin::{Admin, fresh_id},
    club::fob_key,
    common::{
        error::{ErrorPage, invalid},
        json::{self, Problem},
        memory::Memory,
        posted_form::PostedForm,
        service::{reply_or_refusal, with_credentials},
    },
    forms,
    signing::Plan,
};
use dctrl_proto::v1::SiteId;

/// A request with all the slots that a machine can have is shorter.
const REQUEST_BYTES_MAX: usize = 8 << 10;

register! {
    public(dctrl_auth::machine_pairing::PATH, NONE, post(announce));
    member("/desk/pair", ANY, get(page)).help("installers/pair").under("/desk/machines");
    member("/desk/do/pair", ANY, composed(pair));
}

pub(crate) struct Pairings {
    /// The agents that wait, by their code.
    waiting: Memory<Request>,
    /// The encrypted fob keys for agents that an operator has accepted, each with its site.
    fob_keys: Memory<(SiteId, WrappedKey)>,
}

impl Default for Pairings {
    fn default() -> Self {
        Self {
            waiting: Memory::new(1, 8 << 20),
            fob_keys: Memory::new(1, 1 << 20),
        }
    }
}

/// `POST /pair`, which an agent repeats until the answer names its machine.
async fn announce(State(app): State<Arc<AppState>>, body: Bytes) -> Result<Response, Problem> {
    if body.len() > REQUEST_BYTES_MAX {
        return Err(invalid("The request is too long.").into());
    }
    let request: Request = json::read(&body)?;
    let (key, code) = (
        request.key,
        key_code::typed(&request.code(app.site.cluster())),
    );
    let credentials = dctrl_api::vouch_for(&key);
    let asked = with_credentials(Default::default(), &credentials);
    let caller = reply_or_refusal(app.site.service.get_caller(asked).await).unwrap_or_default();
    let machine_id = caller.principal.strip_prefix("machine/");
    if machine_id.is_none() || request.needs_fob_key {
        // The code stands in for the owner, so that a request only replaces one with the same code.
        let owner = crate::common::memory::owner(&code);
        app.machine_pairings
            .waiting
            .put(owner, &code, body.len(), request);
    }
    let Some(machine_id) = machine_id else {
        return json::answer(Ok(Reply::default()));
    };
    // The form may never have been signed, and the key may have been registered at another site.
    let machine = app
        .site
        .machines_for(machine_id, &credentials)
        .await?
        .pop()
        .and_then(|view| view.machine);
    let fob_key = app.machine_pairings.fob_keys.get(key, &code);
    let fob_key = fob_key
        .filter(|it| machine.is_some_and(|machine| machine.site == it.0))
        .map(|it| it.1.clone());
    json::answer(Ok(Reply {
        machine_id: machine_id.into(),
        fob_key,
    }))
}

fn find(admin: &Admin, code: &str) -> Result<Arc<Request>, Refusal> {
    let request = admin
        .app
        .machine_pairings
        .waiting
        .get_of_anybody(&key_code::typed(code));
    request.ok_or_else(|| invalid(t!("pairing-no-machine-shows-this", url = admin.origin)))
}

/// Whether a request comes from this machine, which has got a reader since it was paired.
fn is_of(view: &dctrl_proto::v1::MachineView, request: &Request) -> bool {
    request.needs_fob_key
        && view
            .machine
            .iter()
            .any(|it| it.key == request.key && it.curve_key == request.curve_key)
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let code = admin.params.text("code");
    let content = match find(&admin, code) {
        Ok(request) => {
            let mut others = admin.site_machines().await?;
            let paired = others
                .iter()
                .find(|view| is_of(view, &request))
                .map(names::machine);
            others.retain(|view| {
                view.door.is_some() == request.is_door && view.is_tool_agent == request.is_workshop
            });
            let others = others.iter().map(|view| {
                (
                    view.machine.clone().unwrap_or_default().id.into(),
                    names::machine(view),
                )
            });
            let others: Vec<_> = others.collect();
            let fields = html! {
                label { (t!("common-name")) small { (t!("pairing-such-as-front-door")) } input name="name" autocomplete="off"; }
                @if !others.is_empty() {
                    label { (t!("pairing-or-it-replaces-computer")) (forms::select("replaces", &others, "", true, false)) }
                }
            };
            let fields = if paired.is_some() {
                html! {}
            } else {
                fields
            };
            let found = match request.is_door {
                _ if paired.is_some() => {
                    t!("pairing-only-fob-key", name = paired.unwrap_or_default())
                }
                true => t!("pairing-this-is-door-once", site = admin.site_name()),
                false if request.is_workshop => t!("workshop-pairing-note"),
                false if request.slots.is_empty() => t!("pairing-this-machine-has-no"),
                false => t!(
                    "pairing-this-is-vending-machine",
                    slots = request.slots.join(", ")
                ),
            };
            admin
                .composed::<MachineSet>("pair", json!({}))
                .hidden("code", code)
                .note(found)
                .with(&fields)
                .main()
                .inline(&t!("pairing-pair"))
        }
        Err(refusal) => html! {
            p { (t!("pairing-new-agent-shows-code")) }
            code class="code" { "pair_with = \"" (admin.origin) @if admin.site().server.is_self_signed() { "#" (dctrl_proto::genesis::fingerprint(&admin.site().service.gateway().identity.genesis)) } "\"" }
            @if !code.is_empty() { p class="fault" role="alert" { (dctrl_ui::text::refusal(&refusal)) } }
            form method="get" {
                (form::text(&t!("pairing-pairing-code-label"), "code"))
                div class="acts" { button class="act" { (t!("common-continue")) } }
            }
        },
    };
    Ok(admin.show(
        &t!("common-pair-machine-or-door"),
        &html! {},
        &html! { section { (content) } },
    ))
}

async fn pair(mut admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (request, machines) = (
        find(&admin, posted.text("code"))?,
        admin.machines("").await?,
    );
    let Some(machine) = machines
        .iter()
        .find(|view| is_of(view, &request))
        .and_then(|it| it.machine.clone())
    else {
        return register(admin, posted, &request, &machines).await;
    };
    admin.move_to(&machine.site).await?;
    if admin.site_id != machine.site {
        return Err(invalid(t!("admin-your-role-at-does", site = machine.site)));
    }
    hand_over_fob_key(&admin, &request, posted.text("code")).await?;
    Ok(Plan::of(&MachineSet {
        machine: Some(machine),
    })
    .saying(t!("pairing-restart-for-reader"))
    .then("/desk/machines".to_owned()))
}

async fn register(
    mut admin: Admin,
    posted: PostedForm,
    request: &Request,
    machines: &[dctrl_proto::v1::MachineView],
) -> Result<Plan, Refusal> {
    let with_id = |id: &str| {
        machines
            .iter()
            .find(|view| view.machine.iter().any(|it| it.id == id))
    };
    let replaced = with_id(posted.text("replaces"));
    let name = replaced.map_or_else(|| posted.text("name").trim().to_owned(), names::machine);
    if name.is_empty() || (replaced.is_none() && admin.site_id.is_empty()) {
        return Err(invalid(if name.is_empty() {
            t!("pairing-give-it-name")
        } else {
            t!("pairing-create-your-club-first")
        }));
    }
    let before = replaced.and_then(|view| view.machine.clone());
    let (id, site) = before.map_or_else(
        || {
            (
                fresh_id(&name, |id| with_id(id).is_some()).into(),
                admin.site_id.clone(),
            )
        },
        |it| (it.id, it.site),
    );
    let machine = Machine {
        id: id.clone(),
        site,
        key: request.key.to_vec(),
        curve_key: request.curve_key.to_vec(),
        enabled: true,
        ..Machine::default()
    };
    if request.needs_fob_key {
        admin.move_to(&machine.site).await?;
        hand_over_fob_key(&admin, request, posted.text("code")).await?;
    }
    let mut plan = Plan::of(&MachineSet {
        machine: Some(machine),
    });
    if replaced.is_some() {
        plan.add(&MachineReset {
            machine_id: id.clone(),
            key: Vec::new(),
        });
    } else if request.is_door {
        let new = door::new_door(name.clone());
        plan.add(&DoorSet {
            machine_id: id.clone(),
            name: new.name,
            roles: new.roles,
            offline_hours: new.offline_hours,
            ..DoorSet::default()
        });
    }
    let then = if request.is_door {
        "/desk/doors".to_owned()
    } else if request.is_workshop {
        "/desk/workshop".to_owned()
    } else {
        format!("/desk/machines/{id}")
    };
    Ok(plan
        .saying(t!("pairing-paired-it-will-be", name = name))
        .then(then))
}

/// Encrypts the site's fob key for the agent, which fetches it once it is registered.
async fn hand_over_fob_key(admin: &Admin, request: &Request, code: &str) -> Result<(), Refusal> {
    let agent = DataKeeper {
        key: request.curve_key.to_vec(),
        ..DataKeeper::default()
    };
    let wrapped = sealed::wrap(&fob_key::for_new_reader(admin).await?.seed().into(), &agent);
    let wrapped = wrapped.ok_or_else(|| invalid(t!("pairing-agent-has-sent-key")))?;
    admin.app.machine_pairings.fob_keys.put(
        request.key,
        &key_code::typed(code),
        0,
        (admin.site_id.clone(), wrapped),
    );
    Ok(())
}
