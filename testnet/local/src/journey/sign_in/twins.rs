//! What goes wrong: a session is copied, a password is guessed at, and then forgotten.

use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{Browser, Federation, Mailbox, PASSWORD, confirm};
use crate::web::{self, Answer};

pub(super) fn password(home: &str, id: &str, password: &str) -> Result<Answer> {
    web::post(
        &format!("{home}auth/password"),
        &json!({"member_id": id, "password": password}),
    )
}

/// Says after how many milliseconds another node had closed the session's stream.
pub(super) async fn refresh_twice(
    federation: &Federation,
    code: &str,
    mailbox: &mut Mailbox,
) -> Result<u128> {
    let (home, other) = (federation.pages_url(0), federation.pages_url(2));
    let ticket = password(&home, "bob", PASSWORD)?;
    let first = web::post(
        &format!("{home}auth/code"),
        &json!({"ticket": ticket.text("ticket"), "code": code}),
    )?;
    let names: Vec<&String> = first
        .body
        .as_object()
        .into_iter()
        .flat_map(|all| all.keys())
        .collect();
    ensure!(
        names == ["expires_in", "refresh", "token"],
        "a sign-in gives no key: {first:?}"
    );
    let refresh = |tokens: &Answer| {
        web::post(
            &format!("{home}auth/refresh"),
            &json!({"refresh": tokens.text("refresh")}),
        )
    };
    let second = refresh(&first)?;
    let shown = [("authorization", second.text("token"))];
    let (status, stream) = web::stream(
        "GET",
        &format!("{other}api/v1/events?topics=tab"),
        &shown,
        "",
    )?;
    ensure!(status == 200, "another node says {status} to {second:?}");

    let begun = Instant::now();
    ensure!(refresh(&first)?.text("rule") == "session.reused");
    let told = std::io::read_to_string(stream)?;
    let closed_ms = begun.elapsed().as_millis();
    ensure!(
        told.contains("token.revoked") && closed_ms < 2000,
        "after {closed_ms} ms: {told}"
    );
    ensure!(refresh(&second)?.text("rule") == "session.ended");
    mailbox.next("You were signed out").await?;
    Ok(closed_ms)
}

/// Ten wrong passwords of Bob's and of nobody's, with how long the answers took at the median.
pub(super) fn guess(home: &str) -> Result<Value> {
    let mut times = [Vec::new(), Vec::new()];
    for guess in ["", &"x".repeat(1 << 20)].into_iter().chain(["hunter2"; 8]) {
        for (id, times) in ["bob", "nobody"].into_iter().zip(&mut times) {
            let begun = Instant::now();
            let answer = password(home, id, guess)?;
            times.push(begun.elapsed().as_millis());
            ensure!(answer.text("rule") == "password.wrong", "{answer:?}");
        }
    }
    let locked = password(home, "bob", PASSWORD)?;
    ensure!(
        locked.status == 429 && locked.body == password(home, "nobody", PASSWORD)?.body,
        "{locked:?}"
    );
    let [known, unknown] = times.map(|mut all| *all.select_nth_unstable(5).1);
    Ok(json!({"then": locked.text("detail"), "known_ms": known, "unknown_ms": unknown}))
}

/// A link by mail and a recovery code give a new password, which ends the lock.
pub(super) async fn forget(
    phone: &Browser<'_>,
    home: &str,
    code: &str,
    mailbox: &mut Mailbox,
) -> Result<()> {
    const NEW: &str = "noch eine Dose";
    phone.open(&format!("{home}sign-in")).await?;
    phone.look("sign-in-password").await?;
    phone.touch("#forgot").await?;
    phone.read("#send").await?;
    phone.write("[name=member_id]", "bob").await?;
    phone.look("sign-in-forgot").await?;
    phone.touch("#send").await?;
    let mail = mailbox.next("A new password").await?;
    phone
        .open(
            mail.lines()
                .find(|line| line.starts_with(home))
                .context("a mail without a link")?,
        )
        .await?;
    phone.write("[name=password]", NEW).await?;
    phone.look("sign-in-reset").await?;
    confirm(phone, "code", code).await?;
    phone.touch("[href='/sign-in']").await?;
    phone.write("[name=member_id]", "bob").await?;
    phone.write("[name=password]", NEW).await?;
    phone.touch("#sign-in").await?;
    phone.read("#confirm").await?;
    phone.look("sign-in-code").await
}
