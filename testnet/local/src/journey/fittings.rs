//! What journeys fit to a federation and its machines.

use anyhow::{Context, Result};

use crate::clock::programs_at;
use crate::federation::Federation;
use crate::journey::browser::Browser;
pub(crate) use crate::operator::{LIMIT, Wire, prints, refit, run};
use crate::programs::Programs;
use crate::trace::now_ms;

/// One more machine at the site, with a key file of its name.
pub(crate) async fn register(federation: &Federation, id: &str) -> Result<()> {
    let keys = federation.cli().line(&format!("key new {id}.key")).await?;
    let [public, curve] =
        ["public_key", "curve_key"].map(|name| keys[name].as_str().unwrap_or_default());
    run(
        federation,
        &[&format!(
            "machines set {id} --site alpha --public-key {public} --curve-key {curve}"
        )],
    )
    .await
}

/// Restarts the nodes with their clocks ahead of ours.
pub(super) fn set_clocks_ahead(
    federation: &mut Federation,
    real: &Programs,
    ms: u64,
) -> Result<()> {
    federation.kill_nodes(&Vec::from_iter(0..federation.len()));
    federation.run_from_now_on(programs_at(real, now_ms() + ms, federation.dir())?);
    (0..federation.len()).try_for_each(|node| federation.start_node(node))
}

/// Returns the code with which one of the member's devices lets this browser in.
pub(super) async fn ask_for_code(browser: &Browser<'_>, id: &str) -> Result<String> {
    browser
        .dialog(
            "Use a device that is signed in",
            &[("Your member id", id)],
            "Show a code",
        )
        .await?;
    browser.read("#code").await
}

/// Lets a browser in with a member's key file.
pub(super) async fn let_in(federation: &Federation, browser: &Browser<'_>, id: &str) -> Result<()> {
    ask_for_code(browser, id).await?;
    browser.touch("#code ~ details summary").await?;
    let command = browser.read("code.code").await?;
    let shown = command.split_whitespace().next_back().context("no key")?;
    run(
        federation,
        &[&format!("--key keys/{id}.key key add {shown} --label desk")],
    )
    .await?;
    browser.read("#balance").await.map(drop)
}
