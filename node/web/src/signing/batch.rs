//! The actions of one form, from the moment that they can be signed until all have been submitted.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::{self, REQUEST_ID_BYTES},
    consent::Pending,
    v1::{Refusal, RefusalCode, SignedAction},
};
use dctrl_ui::{
    features::{actions, names},
    text::Language,
};
use dctrl_vault::sign_in::Unsigned;
use maud::{Markup, html};
use prost::Message;
use ring::digest::{SHA256, digest};

use super::{PATH, Plan, Request, SUBJECT, Step, too_old};
use crate::{
    Site,
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, changed_meanwhile, invalid},
    },
};

/// Actions of a long batch that are on their way at once.
const WINDOW: usize = 64;

pub(crate) struct Batch {
    pub(super) plan: Plan,
    /// One for each step, with personal texts encrypted.
    pub(super) unsigned: Vec<Unsigned>,
    pub(super) then: String,
    pub(super) back: String,
    progress: Mutex<Progress>,
}

#[derive(Clone, Default)]
pub(super) struct Progress {
    has_begun: bool,
    pub(super) has_ended: bool,
    /// For each step that was tried, the subject of its receipt.
    pub(super) outcomes: Vec<Result<String, Refusal>>,
}

/// What the user's next page says first.
pub(crate) struct Notice {
    text: String,
    result: Markup,
    /// The action has only made an offer or a proposal.
    is_pending: bool,
}

/// Leaves a notice for the user's next page.
pub(crate) fn say(user: &CurrentUser, text: String) {
    user.app.notices.put(
        user.key,
        "",
        0,
        Notice {
            text,
            result: Markup::default(),
            is_pending: false,
        },
    );
}

/// Shows the user's notice, once.
pub(crate) fn notice(user: &CurrentUser) -> Markup {
    html! {
        @if let Some(notice) = user.app.notices.take(user.key) {
            @if notice.is_pending {
                p class="mark seen" role="status" id="pending" { (notice.text) }
            } @else {
                p class="mark take" role="status" id="done" { (notice.text) }
                (notice.result)
            }
        }
    }
}

/// Not even a dishonest node can hold a purchase or an opening back for longer. The time is rounded, so
/// that a form which is sent twice in a row makes the same action.
fn urgent_expiry_ms() -> u64 {
    const STEP_MS: u64 = 30_000;
    (now_ms() + STEP_MS).next_multiple_of(STEP_MS)
}

fn has_text_to_encrypt(one: &Unsigned) -> bool {
    let mut is_found = false;
    one.action.texts(&one.payload, &mut |field, text| {
        is_found |= field.is_private() && !text.is_empty()
    });
    is_found
}

impl Batch {
    pub(super) async fn prepare(request: &Request, plan: Plan) -> Result<Self, Refusal> {
        let Request { user, stamp, .. } = request;
        let end = stamp.split_once('.').and_then(|(end, _)| end.parse().ok());
        let expires_at_ms = end.filter(|end| now_ms() < *end).ok_or_else(too_old)?;
        if plan.steps.is_empty() {
            return Err(invalid(t!("batch-there-is-nothing-to")));
        }
        let mut unsigned = Vec::new();
        for Step {
            action, payload, ..
        } in &plan.steps
        {
            if payload.len() > action::ACTION_BYTES_MAX {
                return Err(invalid(t!("batch-this-is-too-long")));
            }
            let all = [stamp.as_bytes(), action.name.as_bytes(), payload].join(&0);
            let mut request_id = [0; REQUEST_ID_BYTES];
            request_id.copy_from_slice(&digest(&SHA256, &all).as_ref()[..REQUEST_ID_BYTES]);
            let mut one = Unsigned {
                action,
                payload: payload.clone(),
                request_id,
                expires_at_ms: if action.is_urgent() {
                    expires_at_ms.min(urgent_expiry_ms())
                } else {
                    expires_at_ms
                },
            };
            // Encrypting tries the action out, and a later step may need what an earlier one makes.
            if unsigned.is_empty() || has_text_to_encrypt(&one) {
                user.site().encrypt(user.key, &mut one).await?;
            }
            unsigned.push(one);
        }
        Ok(Self {
            then: plan.then.clone().unwrap_or_else(|| request.then.clone()),
            back: request.back.clone(),
            plan,
            unsigned,
            progress: Mutex::default(),
        })
    }

    pub(super) fn bytes(&self) -> usize {
        self.unsigned
            .iter()
            .map(|one| 2 * one.payload.len() + 256)
            .sum()
    }

    /// The encoded bodies, as they are signed.
    pub(super) fn bodies<'a>(&'a self, site: &'a Site) -> impl Iterator<Item = Vec<u8>> + 'a {
        self.unsigned.iter().cloned().map(|one| {
            action::encoded_body(
                site.cluster(),
                one.request_id,
                one.expires_at_ms,
                one.action,
                one.payload,
            )
            .encode_to_vec()
        })
    }

    pub(super) fn progress(&self) -> MutexGuard<'_, Progress> {
        self.progress.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The page to show once all actions have ended.
    pub(super) fn next_page(&self) -> String {
        let last = self.progress().outcomes.last().cloned();
        self.then
            .replace(SUBJECT, &last.and_then(Result::ok).unwrap_or_default())
    }

    /// Submits the actions, and returns the page to show next. A long batch goes on meanwhile.
    pub(super) async fn run(
        self: Arc<Self>,
        user: &CurrentUser,
        id: &str,
        signed: Vec<SignedAction>,
    ) -> Result<String, ErrorPage> {
        let progress_page = format!("{PATH}/{id}");
        if std::mem::replace(&mut self.progress().has_begun, true) {
            return Ok(progress_page);
        }
        // A task of its own, so that it does not stop half way if the browser hangs up.
        let task = tokio::spawn(
            Language::current().scope(Arc::clone(&self).submit_all(user.clone(), signed)),
        );
        if self.plan.progress.is_some() {
            return Ok(progress_page);
        }
        let _ = task.await;
        let outcomes = self.progress().outcomes.clone();
        match &outcomes[..] {
            [Err(refusal), ..] => Err(ErrorPage::after_action(refusal.clone(), &self.back)),
            all if all.iter().all(Result::is_ok) => Ok(self.next_page()),
            _ => Ok(progress_page),
        }
    }

    /// Submits the steps from this one on without waiting for their blocks, and returns how far it got.
    /// One that is refused may need what an earlier one makes, so it is tried again in its turn.
    async fn send_ahead(&self, user: &CurrentUser, signed: &[SignedAction], from: usize) -> usize {
        let mut end = from;
        for (step, signed) in self.plan.steps.iter().zip(signed).skip(from).take(WINDOW) {
            if step.needs_all || !user.site().send(signed.clone()).await {
                break;
            }
            end += 1;
        }
        end
    }

    async fn submit_all(self: Arc<Self>, user: CurrentUser, signed: Vec<SignedAction>) {
        let (mut has_failed, mut last) = (false, None::<(&Step, String)>);
        let mut sent = 0;
        for (at, (step, action)) in self.plan.steps.iter().zip(&signed).enumerate() {
            // A step that has only made an offer or a proposal has not happened yet, either.
            let is_pending = last
                .as_ref()
                .is_some_and(|(_, subject)| Pending::of(subject).is_some());
            if step.needs_all && (has_failed || is_pending) {
                break;
            }
            if self.plan.progress.is_some() && at >= sent {
                sent = self.send_ahead(&user, &signed, at).await;
            }
            let outcome = submit(&user, step, action.clone(), at < sent).await;
            let code = outcome.as_ref().err().map(Refusal::code);
            last = outcome.as_ref().ok().map(|subject| (step, subject.clone()));
            has_failed |= code.is_some();
            self.progress().outcomes.push(outcome);
            if code == Some(RefusalCode::Unavailable)
                || (has_failed && self.plan.progress.is_none())
            {
                break;
            }
        }
        // A page about what was made needs no notice, unless there is a secret to show.
        let needs_notice = !self.then.contains(SUBJECT) || !self.plan.result.0.is_empty();
        if let Some((step, subject)) = last.filter(|_| !has_failed && needs_notice) {
            let is_pending = Pending::of(&subject).is_some();
            let text = match self.plan.done.clone().filter(|_| !is_pending) {
                Some(done) => done,
                None => sentence(&user, step, &subject).await,
            };
            let result = self.plan.result.clone();
            user.app.notices.put(
                user.key,
                "",
                0,
                Notice {
                    text,
                    result,
                    is_pending,
                },
            );
        }
        self.progress().has_ended = true;
    }
}

async fn submit(
    user: &CurrentUser,
    step: &Step,
    signed: SignedAction,
    is_sent: bool,
) -> Result<String, Refusal> {
    let ended = if is_sent {
        user.site().wait_for(signed).await
    } else {
        user.site().submit(signed).await
    };
    let subject = ended.map_err(|refusal| match refusal.code() {
        RefusalCode::Aborted => changed_meanwhile(),
        _ => refusal,
    })?;
    if let Some(email) = step.email.clone() {
        user.site().send_email(email).await?;
    }
    Ok(subject)
}

/// What a step has done, with names in the place of ids.
async fn sentence(user: &CurrentUser, step: &Step, subject: &str) -> String {
    if ["decision.propose", "decision.approve"].contains(&step.action.name) {
        let open = user
            .records(&["decision"])
            .await
            .map(|records| records.open);
        if open.is_ok_and(|all| all.iter().all(|one| one.id != subject)) {
            return t!("batch-it-is-decided-and");
        }
    }
    let payload = step.action.payload_to_json(&step.payload);
    let ids = |ending: &str| {
        let values = actions::values(&payload).into_iter();
        Vec::from_iter(
            values
                .filter(|(name, _)| name.ends_with(ending))
                .map(|(_, id)| id),
        )
    };
    let members = user
        .full_names(ids("member_id").into_iter().map(Into::into).collect())
        .await;
    let sites = user
        .records_by_id("site", ids("site_id").into_iter().collect())
        .await;
    let products = user
        .site()
        .products(ids("product_id").into_iter().collect())
        .await;
    let (members, sites, products) = (
        members.unwrap_or_default(),
        sites.unwrap_or_default(),
        products.unwrap_or_default(),
    );
    actions::done(step.action, &payload, subject, |name, id| match name {
        _ if name.ends_with("member_id") => members.0.get(id).cloned(),
        _ if name.ends_with("site_id") => Some(sites.name_of(&id.into()).to_owned()),
        "product_id" => products.get(id).map(|product| product.name.clone()),
        "machine_id" => Some(names::from_id(id)),
        _ => None,
    })
}
