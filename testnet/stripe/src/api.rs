//! The endpoints, their errors, and idempotency keys.

use serde_json::{Value, json};

use crate::{
    Request, checkout,
    parameters::{self, POSITIVE, Shape, Shapes, TEXT},
    payments, reading,
    state::{DAY, Fields, State, merged},
};

/// One of Stripe's error objects, with its HTTP status.
#[derive(Debug)]
pub(crate) struct Refusal(pub(crate) u16, pub(crate) Value);

impl Refusal {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        let error = json!({"type": "invalid_request_error", "message": message.into()});
        Self(400, error)
    }

    /// Blames a parameter.
    pub(crate) fn of(parameter: &str, message: impl Into<String>) -> Self {
        Self::new(message).with(json!({"param": parameter}))
    }

    pub(crate) fn missing(parameter: &str) -> Self {
        Self::of(parameter, format!("Missing required param: {parameter}."))
            .code("parameter_missing")
    }

    /// Trouble on Stripe's side.
    pub(crate) fn outage(status: u16) -> Self {
        let message = "The stand-in was told to fail.";
        Self(status, json!({"type": "api_error", "message": message}))
    }

    pub(crate) fn code(self, code: &str) -> Self {
        self.with(json!({"code": code}))
    }

    pub(crate) fn status(self, status: u16) -> Self {
        Self(status, self.1)
    }

    fn with(self, fields: Value) -> Self {
        Self(self.0, merged(self.1, fields))
    }
}

#[derive(Clone)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) body: Value,
    pub(crate) is_replayed: bool,
}

impl From<Result<Value, Refusal>> for Answer {
    fn from(result: Result<Value, Refusal>) -> Self {
        let (status, body) = match result {
            Ok(body) => (200, body),
            Err(Refusal(status, error)) => (status, json!({"error": error})),
        };
        Self {
            status,
            body,
            is_replayed: false,
        }
    }
}

/// The first use of an idempotency key.
pub(crate) struct Remembered {
    time: i64,
    request: Request,
    answer: Answer,
}

enum Action<'a> {
    Account,
    List,
    Retrieve(&'a str),
    /// Makes an object from the parameters, and returns its id.
    Create(fn(&mut State, &Value) -> Result<String, Refusal>),
    /// Changes the object with this id.
    Change(&'a str, fn(&mut State, &str) -> Result<(), Refusal>),
}

const EXPAND: Shapes = &[("expand", Shape::List(20, &TEXT))];
const REFUND: Shapes = &[
    ("payment_intent", Shape::Required(&TEXT)),
    ("amount", POSITIVE),
    ("metadata", Shape::Metadata),
];

/// The kind of object that a request is about, what to do, and the parameters that it may have.
fn route(request: &Request) -> Result<(&'static str, Action<'_>, Shapes), Refusal> {
    use Action::{Account, Change, Create, List, Retrieve};
    const SESSION: &str = "checkout.session";
    const INTENT: &str = "payment_intent";
    const CARD: &str = "payment_method";
    const STATUS: Shapes = &[("status", Shape::OneOf("complete expired open"))];
    const TYPES: Shapes = &[("types", Shape::List(20, &TEXT))];
    let Request { method, path, .. } = request;
    let parts: Vec<&str> = path.split('/').skip(2).collect();
    Ok(match (method.as_str(), parts.as_slice()) {
        ("GET", ["account"]) => ("account", Account, &[]),
        ("POST", ["checkout", "sessions"]) => {
            (SESSION, Create(State::open_session), checkout::CREATE)
        }
        ("GET", ["checkout", "sessions"]) => (SESSION, List, STATUS),
        ("GET", ["checkout", "sessions", id]) => (SESSION, Retrieve(id), &[]),
        ("POST", ["checkout", "sessions", id, "expire"]) => {
            (SESSION, Change(id, State::expire_early), &[])
        }
        ("POST", ["payment_intents"]) => (INTENT, Create(State::ask_payment), payments::CREATE),
        ("GET", ["payment_intents"]) => (INTENT, List, &[("customer", TEXT)]),
        ("GET", ["payment_intents", id]) => (INTENT, Retrieve(id), &[]),
        ("GET", ["setup_intents", id]) => ("setup_intent", Retrieve(id), &[]),
        ("GET", ["payment_methods", id]) => (CARD, Retrieve(id), &[]),
        ("POST", ["payment_methods", id, "detach"]) => (CARD, Change(id, State::detach), &[]),
        ("POST", ["refunds"]) => ("refund", Create(State::ask_refund), REFUND),
        ("GET", ["balance_transactions"]) => ("balance_transaction", List, &[]),
        ("GET", ["events"]) => ("event", List, TYPES),
        _ => {
            let message = format!("Unrecognized request URL ({method}: {path}).");
            return Err(Refusal::new(message).status(404));
        }
    })
}

impl State {
    /// Carries out a request, unless it is malformed or its key was used before. Like Stripe, this
    /// remembers nothing about malformed requests.
    pub(crate) fn answer(&mut self, request: &Request, breaks: bool) -> Result<Answer, Refusal> {
        let (kind, action, shapes) = route(request)?;
        let given = &request.parameters;
        let is_list = matches!(action, Action::List);
        let paging = if is_list { reading::PAGING } else { &[] };
        parameters::check(given, "", &[shapes, paging, EXPAND])?;
        let expansions = reading::expansions(kind, is_list, given)?;
        let key = request.idempotency_key.as_ref();
        let key = key.filter(|_| request.method == "POST");
        if let Some(key) = key
            && let Some(answer) = self.replay(key, request)?
        {
            return Ok(answer);
        }
        let mut result = self.act(kind, &action, request);
        if let Ok(body) = &mut result {
            expansions.iter().for_each(|path| self.expand(body, path));
        }
        if breaks {
            result = Err(Refusal::outage(500));
        }
        let answer = Answer::from(result);
        if let Some(key) = key {
            let first = Remembered {
                time: self.now,
                request: request.clone(),
                answer: answer.clone(),
            };
            self.remembered.insert(key.clone(), first);
        }
        Ok(answer)
    }

    fn replay(&self, key: &str, request: &Request) -> Result<Option<Answer>, Refusal> {
        if key.len() > 255 {
            return Err(Refusal::new("The idempotency key is too long."));
        }
        let first = self.remembered.get(key);
        let Some(first) = first.filter(|first| self.now < first.time + DAY) else {
            return Ok(None);
        };
        if first.request.path != request.path || first.request.parameters != request.parameters {
            let refusal = Refusal::new(format!("The key '{key}' was used for another request."));
            return Err(refusal.with(json!({"type": "idempotency_error"})));
        }
        Ok(Some(Answer {
            is_replayed: true,
            ..first.answer.clone()
        }))
    }

    fn act(&mut self, kind: &str, action: &Action, request: &Request) -> Result<Value, Refusal> {
        let id = match *action {
            Action::Account => {
                return Ok(json!({
                    "id": request.account_id, "object": kind, "type": "standard",
                    "default_currency": self.currency, "charges_enabled": true,
                }));
            }
            Action::List => return self.list(kind, request),
            Action::Create(create) => &create(self, &request.parameters)?,
            Action::Retrieve(id) | Action::Change(id, _) => id,
        };
        let found = self.find(kind, id, "id");
        found.map_err(|refusal| refusal.status(404))?;
        if let Action::Change(_, change) = action {
            change(self, id)?;
        }
        Ok(self.get(id).clone())
    }

    /// The object that a parameter names.
    pub(crate) fn find(&self, kind: &str, id: &str, parameter: &str) -> Result<&Value, Refusal> {
        let object = self.get(id);
        let is_forgotten = kind == "event" && !self.is_recent(object);
        if object["object"] != kind || is_forgotten {
            let refusal = Refusal::of(parameter, format!("No such {kind}: '{id}'"));
            return Err(refusal.code("resource_missing"));
        }
        Ok(object)
    }

    /// Whether an event can still be read.
    pub(crate) fn is_recent(&self, event: &Value) -> bool {
        self.now - event.number("created") <= 30 * DAY
    }
}
