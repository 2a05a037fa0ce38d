//! Runs the scripts that compare the stand-in, and requests to it, with Stripe's Python library.

use std::{
    fs::{self, File},
    io::{self, BufRead, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
};

use serde_json::{Value, json};

use crate::{API_VERSION, KEY, Request, StandIn, WEBHOOK_SECRET};

const SCRIPTS: [(&str, &str); 3] = [
    ("stripe_types", include_str!("../scripts/stripe_types.py")),
    ("drive_api", include_str!("../scripts/drive_api.py")),
    (
        "check_requests",
        include_str!("../scripts/check_requests.py"),
    ),
];

/// Runs a script with JSON as its input, and does something else meanwhile.
fn run(
    python: &Path,
    script: &str,
    input: &Value,
    meanwhile: impl FnOnce(&mut Child) -> io::Result<()>,
) -> Result<(), String> {
    let attempt = || {
        let folder = tempfile::tempdir()?;
        let path = |name: &str, extension| folder.path().join(name).with_extension(extension);
        for (name, text) in SCRIPTS {
            fs::write(path(name, "py"), text)?;
        }
        fs::write(path("input", "json"), input.to_string())?;
        // The environment could otherwise switch assertions off.
        let mut child = Command::new(python)
            .arg("-E")
            .arg(path(script, "py"))
            .stdin(File::open(path("input", "json"))?)
            .stdout(Stdio::piped())
            .stderr(File::create(path("errors", "txt"))?)
            .spawn()?;
        let done = meanwhile(&mut child);
        let status = child.wait()?;
        let errors = fs::read_to_string(path("errors", "txt"))?;
        done.map(|()| (status, errors))
    };
    match attempt() {
        Ok((status, _)) if status.success() => Ok(()),
        Ok((status, errors)) => Err(format!("{script}.py failed ({status}):\n{errors}")),
        Err(error) => Err(format!("cannot run {}: {error}", python.display())),
    }
}

/// Checks that Stripe's library could have sent these requests. `python` must have it installed.
///
/// # Errors
/// All that does not fit, or that there are no requests.
pub fn check_requests(python: &Path, requests: &[Request]) -> Result<(), String> {
    let requests = requests.iter().map(|request| {
        json!({
            "method": request.method, "path": request.path, "version": request.version,
            "parameters": request.parameters,
        })
    });
    run(python, "check_requests", &requests.collect(), |_| Ok(()))
}

/// Drives a new stand-in with Stripe's library, which `python` must have installed. Then proves
/// that [`check_requests`] accepts the library's own requests, and refuses wrong ones.
///
/// # Errors
/// The first difference from what the library expects.
pub fn check_with_library(python: &Path) -> Result<(), String> {
    let stripe = StandIn::start("usd");
    stripe.set_time(1_800_000_000);
    let receive = || stripe.receive(10_000, "Ada Lovelace", "Donation");
    stripe.fail_refund(&stripe.refund(&receive(), Some(100)));
    stripe.win_dispute(&stripe.dispute(&receive()));
    let disputed = receive();
    stripe.dispute(&disputed);
    stripe.charge_fee(200);
    stripe.pay_out();
    stripe.fail_payout();
    let input = json!({
        "url": stripe.url(), "key": KEY, "secret": WEBHOOK_SECRET, "version": API_VERSION,
        "disputed": disputed, "balance": stripe.balance(),
    });
    // The script's only output is the address at which it waits for a webhook.
    run(python, "drive_api", &input, |child| {
        let output = child.stdout.as_mut().expect("it is piped");
        if let Some(url) = BufReader::new(output).lines().next() {
            stripe.send_webhook(&url?);
        }
        Ok(())
    })?;
    let mut requests = stripe.requests();
    requests.retain(|request| request.parameters["made_up"].is_null());
    check_requests(python, &requests)?;
    check_refusals(python)
}

fn check_refusals(python: &Path) -> Result<(), String> {
    let sessions = |parameters| ("POST", "/v1/checkout/sessions", parameters);
    let events = |parameters| ("GET", "/v1/events", parameters);
    let item = |item: Value| sessions(json!({"line_items": [item]}));
    let cases = [
        ("made_up is unknown", item(json!({"made_up": "1"}))),
        ("currency is missing", item(json!({"price_data": {}}))),
        ("cannot be 'many'", item(json!({"quantity": "many"}))),
        ("cannot be 'barter'", sessions(json!({"mode": "barter"}))),
        ("cannot be 'hail'", events(json!({"types": ["hail"]}))),
        ("cannot be []", events(json!({"types": []}))),
        ("cannot expand url", sessions(json!({"expand": ["url"]}))),
        ("no such endpoint", ("POST", "/v1/events", json!({}))),
        ("the version is None", events(json!({}))),
    ];
    let requests = cases
        .clone()
        .map(|(_, (method, path, parameters))| Request {
            account_id: None,
            method: method.into(),
            path: path.into(),
            parameters,
            idempotency_key: None,
            version: None,
        });
    let expect = |requests: &[Request], complaints: &[&str]| {
        let said = check_requests(python, requests).err().unwrap_or_default();
        match complaints.iter().find(|wanted| !said.contains(**wanted)) {
            Some(missing) => Err(format!("the check did not say \"{missing}\":\n{said}")),
            None => Ok(()),
        }
    };
    expect(&requests, &cases.map(|(complaint, _)| complaint))?;
    expect(&[], &["There are no requests"])
}
