//! Turns a posted form into signed actions, and says afterwards what has happened.
//!
//! A handler reads the form and returns a [`Plan`]. A browser with its own key gets the bytes to
//! sign, and sends the signatures back. For a password session the vault signs, and important
//! actions ask for the second factor again. An everyday key comes in a cookie, and signs at once.

mod batch;
mod pages;

use std::{future::Future, sync::Arc};

use axum::{
    Json,
    extract::{FromRequestParts, Path},
    http::Uri,
    response::{IntoResponse, Response},
};
use dctrl_auth::fresh_request_id;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::{self, Description, Payload},
    v1::{Refusal, SignedAction},
};
use dctrl_ui::components::form;
use dctrl_vault::sign_in::{AccountEmail, Unsigned};
use serde_json::{Value, json};

use crate::{
    AppState,
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, invalid},
        posted_form::{PostedForm, UPLOAD_BYTES_MAX},
        response::redirect,
    },
    forms,
    handlers::{Handlers, post},
    identity::session::Session,
};
pub(crate) use batch::{Batch, Notice, notice, say};

/// Where a form that names its own action is sent.
pub(crate) const PATH: &str = "/me/sign";
/// In the path of the page to show next, this stands for the id of what the action has made.
pub(crate) const SUBJECT: &str = "{subject}";
/// For how long the forms of a page can be sent.
const PAGE_LIFE_MS: u64 = 60 * 60 * 1000;
/// The field for the second factor.
const CODE: &str = "_code";
/// The largest request that can carry the signatures of a batch, in bytes.
const SIGNATURES_BYTES_MAX: usize = 4 << 20;

register! {
    member(PATH, ANY, post(submit)).under("/me");
    member("/me/sign/{batch}", ANY, get(pages::progress).post(finish).body_limit(SIGNATURES_BYTES_MAX));
}

/// The actions that a form asks for, in order.
#[derive(Default)]
pub(crate) struct Plan {
    steps: Vec<Step>,
    /// The page to show next, if it is not the one that the form names.
    pub(crate) then: Option<String>,
    /// What to say afterwards, if it is not the last action's own sentence.
    pub(crate) done: Option<String>,
    /// What to show below that, once, such as a new secret.
    pub(crate) result: maud::Markup,
    /// The title of a progress page. With one, a step that is refused does not stop the others.
    pub(crate) progress: Option<String>,
}

pub(crate) struct Step {
    action: &'static Description,
    payload: Vec<u8>,
    /// Names the step if it fails, such as a row of a file.
    pub(crate) label: String,
    /// Is sent if the step succeeds.
    pub(crate) email: Option<AccountEmail>,
    /// The step is left out if an earlier one has failed, or waits for consent.
    pub(crate) needs_all: bool,
}

impl Plan {
    /// A plan with one action.
    pub(crate) fn of<P: Payload>(payload: &P) -> Self {
        let mut plan = Self::default();
        plan.add(payload);
        plan
    }

    pub(crate) fn add<P: Payload>(&mut self, payload: &P) -> &mut Step {
        self.add_encoded(P::ACTION, payload.encode_to_vec())
    }

    pub(crate) fn add_json(
        &mut self,
        action: &'static Description,
        payload: &Value,
    ) -> Result<(), Refusal> {
        self.add_encoded(action, action.payload_from_json(&payload.to_string())?);
        Ok(())
    }

    pub(crate) fn add_encoded(
        &mut self,
        action: &'static Description,
        payload: Vec<u8>,
    ) -> &mut Step {
        let at = self.steps.len();
        self.steps.push(Step {
            action,
            payload,
            label: String::new(),
            email: None,
            needs_all: false,
        });
        &mut self.steps[at]
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.steps.is_empty()
    }

    pub(crate) fn saying(self, done: String) -> Self {
        Self {
            done: Some(done),
            ..self
        }
    }

    pub(crate) fn then(self, path: String) -> Self {
        Self {
            then: Some(path),
            ..self
        }
    }
}

/// Makes the stamp for one rendering of a page. A form that is sent twice with the same stamp takes
/// effect only once.
pub(crate) fn stamp() -> String {
    format!(
        "{}.{}",
        now_ms() + PAGE_LIFE_MS,
        hex::encode(fresh_request_id())
    )
}

/// The route of a form whose actions `compose` works out. `U` is the user as it needs them.
pub(crate) fn composed<U, F>(compose: fn(U, PostedForm) -> F) -> Handlers
where
    U: FromRequestParts<Arc<AppState>> + AsRef<CurrentUser> + Send + 'static,
    F: Future<Output = Result<Plan, Refusal>> + Send + 'static,
{
    let handler = move |user: U, posted: PostedForm| async move {
        let request = Request::of(user.as_ref().clone(), &posted, "/me");
        request.begin(compose(user, posted).await).await
    };
    post(handler)
}

/// Lets a route take a file.
pub(crate) fn with_file(route: Handlers) -> Handlers {
    route.body_limit(UPLOAD_BYTES_MAX)
}

/// Handles a form that names its action, and whose fields are those of the action.
pub(crate) async fn submit(user: CurrentUser, uri: Uri, posted: PostedForm) -> Response {
    let here = uri.path_and_query().map_or("/me", |here| here.as_str());
    let plan = action::find(posted.text(form::ACTION)).and_then(|action| {
        let mut plan = Plan::default();
        plan.add_json(action, &forms::json(action.payload, &posted)?)?;
        Ok(plan)
    });
    let mut request = Request::of(user, &posted, here);
    if uri.path() != PATH {
        here.clone_into(&mut request.back);
    }
    request.begin(plan).await
}

/// What every signed form says, besides its actions.
struct Request {
    user: CurrentUser,
    stamp: String,
    /// The page to show next.
    then: String,
    /// The page to return to after an error.
    back: String,
}

impl Request {
    fn of(user: CurrentUser, posted: &PostedForm, otherwise: &str) -> Self {
        let is_own = |then: &&str| {
            ["/me", "/desk", "/sign-in/"]
                .iter()
                .any(|own| then.starts_with(own))
        };
        let then = Some(posted.text(form::THEN))
            .filter(is_own)
            .unwrap_or(otherwise)
            .to_owned();
        Self {
            user,
            stamp: posted.text(form::STAMP).to_owned(),
            back: if then.contains(SUBJECT) {
                "/me".to_owned()
            } else {
                then.clone()
            },
            then,
        }
    }

    async fn begin(self, plan: Result<Plan, Refusal>) -> Response {
        let (user, id) = (&self.user, hex::encode(fresh_request_id()));
        let batch = match async { Batch::prepare(&self, plan?).await }.await {
            Ok(batch) => user
                .app
                .batches
                .put(user.owner(), &id, batch.bytes(), batch),
            Err(refusal) => return ErrorPage::before_payment(refusal, self.back).into_response(),
        };
        if user.refresh.is_some() {
            return with_vault(user, &id, batch, "").await.into_response();
        }
        if let Some(key) = &user.everyday_key {
            let sign = |one: Unsigned| {
                key.sign_encoded(
                    user.site().cluster(),
                    one.request_id,
                    one.expires_at_ms,
                    one.action,
                    one.payload,
                )
            };
            let signed = batch.unsigned.iter().cloned().map(sign).collect();
            return batch
                .run(user, &id, signed)
                .await
                .map(|then| redirect(&then))
                .into_response();
        }
        let sign = |body: Vec<u8>| hex::encode(action::signing_bytes(&body));
        let all: Vec<String> = batch.bodies(user.site()).map(sign).collect();
        Json(json!({"sign": all, "finish": format!("{PATH}/{id}")})).into_response()
    }
}

fn find(user: &CurrentUser, id: &str) -> Result<Arc<Batch>, Refusal> {
    user.app.batches.get(user.owner(), id).ok_or_else(too_old)
}

fn too_old() -> Refusal {
    invalid(t!("signing-that-page-was-open"))
}

/// `POST /me/sign/{batch}`, with the browser's signatures or the session's second factor.
async fn finish(
    user: CurrentUser,
    Path(id): Path<String>,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let batch = find(&user, &id)?;
    if user.refresh.is_some() {
        return with_vault(&user, &id, batch, posted.text(CODE)).await;
    }
    let signatures = hex::decode(posted.text("signatures")).unwrap_or_default();
    if signatures.len() != 64 * batch.unsigned.len() {
        return Err(too_old().into());
    }
    let signed = batch.bodies(user.site()).zip(signatures.chunks(64));
    let signed = signed.map(|(body, signature)| SignedAction {
        body,
        key: user.key.to_vec(),
        signature: signature.to_vec(),
        received_at_ms: 0,
    });
    let signed = signed.collect();
    Ok(Json(json!({"then": batch.run(&user, &id, signed).await?})).into_response())
}

async fn with_vault(
    user: &CurrentUser,
    id: &str,
    batch: Arc<Batch>,
    code: &str,
) -> Result<Response, ErrorPage> {
    let refresh = user
        .refresh
        .clone()
        .map(|Session(it)| it)
        .unwrap_or_default();
    let (unsigned, code) = (batch.unsigned.clone(), dctrl_vault::Secret::from(code));
    match user
        .site()
        .sign_in(move |it| it.sign(&refresh, unsigned, code.expose()))
        .await
    {
        Ok(signed) => Ok(redirect(&batch.run(user, id, signed).await?)),
        Err(refusal) if refusal.rule.starts_with("factor.") => {
            Ok(pages::second_factor(user, id, &batch, &refusal))
        }
        Err(refusal) => Err(ErrorPage::before_payment(refusal, &batch.back)),
    }
}
