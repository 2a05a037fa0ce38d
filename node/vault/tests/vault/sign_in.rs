//! Passwords, codes and sessions.

use dctrl_proto::action;
use dctrl_proto::v1::RefusalCode;
use dctrl_vault::sign_in::EmailReason;
use dctrl_vault::sign_in::{Application, Step, Unsigned};
use dctrl_vault::{Kept, VaultHandle};

use crate::member::{Bob, PASSWORD, World, application};
use crate::{boot, on_disk, rule};

const MINUTE: u64 = 60;
const DAY: u64 = 24 * 60 * MINUTE;

#[test]
fn an_id_without_an_account_is_answered_and_locked_like_one_with() {
    let mut bob = Bob::new(false);
    let long = "x".repeat(1 << 20);
    for (number, password) in ["wrong", "", &long]
        .into_iter()
        .cycle()
        .take(10)
        .chain([PASSWORD])
        .enumerate()
    {
        let [known, unknown] =
            ["BOB", "nobody"].map(|id| bob.at().password(id, &password.into(), None).unwrap_err());
        assert_eq!(known, unknown);
        assert_eq!(
            known.code(),
            if number < 10 {
                RefusalCode::Unauth
            } else {
                RefusalCode::Exhausted
            }
        );
        assert_eq!(known.message.contains("15 min"), number == 10);
    }
    bob.now += 15 * MINUTE;
    bob.session();
    let kept = on_disk(&bob.folder);
    assert!(
        ["nobody", PASSWORD, "example.org"]
            .iter()
            .all(|secret| !kept.contains(secret))
    );
}

#[test]
fn one_address_tries_only_so_many_ids_and_one_session_refreshes_only_so_often() {
    let mut bob = Bob::new(false);
    let mut from = |address, id: &str| {
        rule(
            bob.at()
                .password(id, &PASSWORD.into(), Some([192, 0, 2, address].into())),
        )
    };
    assert!((0..50).all(|id| from(1, &id.to_string()) == "password.wrong"));
    assert_eq!([from(1, "bob"), from(2, "bob")], ["password.tries", ""]);
    let last = (0..20).fold(bob.session(), |shown, _| {
        bob.at().refresh(&shown, false).unwrap().refresh
    });
    assert_eq!(rule(bob.at().refresh(&last, false)), "session.rate");
    bob.now += MINUTE;
    assert_eq!(rule(bob.at().refresh(&last, false)), "");
}

#[test]
fn a_code_counts_once_and_one_step_off() {
    let mut bob = Bob::new(false);
    for (ahead, is_taken) in [
        (-60, false),
        (60, false),
        (-30, true),
        (-30, false),
        (30, true),
        (0, false),
    ] {
        let code = bob.code(ahead);
        assert_eq!(
            bob.with_code(&format!("{} {}", &code[..3], &code[3..]))
                .is_ok(),
            is_taken,
            "{ahead}"
        );
        bob.restart();
    }
    let recovery = bob.recovery[3].expose().to_lowercase();
    assert_eq!(
        [(); 2].map(|()| rule(bob.with_code(&recovery))),
        ["", "factor.wrong"]
    );
    assert_eq!(bob.at().overview("bob").unwrap().recovery_codes, 7);
}

#[test]
fn a_mailed_code_counts_once_and_for_ten_minutes() {
    let mut bob = Bob::new(true);
    bob.session();
    assert_eq!(rule(bob.with_code(&bob.mailed())), "factor.wrong");
    bob.now += 10 * MINUTE;
    assert_eq!(rule(bob.with_code(&bob.mailed())), "factor.wrong");
    assert_eq!(rule(bob.with_code(&bob.mailed())), "");
}

#[test]
fn six_wrong_codes_lock_for_longer_each_time_and_the_member_is_notified() {
    let mut bob = Bob::new(false);
    for minutes in [15, 30] {
        let ticket = bob.password();
        for _ in 0..6 {
            assert_eq!(
                rule(bob.at().open(&ticket, "", "a test", None)),
                "factor.wrong"
            );
        }
        assert_eq!(bob.last_email().reason, EmailReason::WrongCodes);
        bob.restart();
        bob.now += minutes * MINUTE - 1;
        assert_eq!(rule(bob.with_code(&bob.code(0))), "factor.tries");
        bob.now += 1;
    }
    bob.session();
}

#[test]
fn a_refresh_token_that_comes_again_ends_its_session_and_no_other() {
    let mut bob = Bob::new(false);
    let (first, other) = (bob.session(), bob.session());
    let second = bob.at().refresh(&first, true).unwrap().refresh;
    assert_eq!(
        bob.at().refresh(&first, true).unwrap().refresh,
        second,
        "two windows at once"
    );
    let id = first.expose().split('.').nth(1).unwrap();
    assert_eq!(
        rule(bob.at().refresh(&format!("bob.{id}.0.00").into(), true)),
        "session.ended"
    );
    assert_eq!(bob.world.get().actions, "", "a guess ends nothing");
    bob.restart();
    bob.now += MINUTE;
    // As if the answer had been lost. It was not, and whoever has it gives that away.
    let third = bob.at().refresh(&first, true).unwrap().refresh;
    let ends = [&second, &third, &other].map(|shown| rule(bob.at().refresh(shown, true)));
    assert_eq!(ends, ["session.reused", "session.ended", ""]);
    assert!(bob.world.get().actions.contains(id));
    assert_eq!(bob.last_email().reason, EmailReason::SessionCopied);
}

#[test]
fn a_session_ends_by_disuse_by_age_and_by_the_ledger() {
    let mut bob = Bob::new(false);
    let (idle, mut busy) = (bob.session(), bob.session());
    for _ in 0..4 {
        bob.now += 6 * DAY;
        busy = bob.at().refresh(&busy, false).unwrap().refresh;
    }
    assert_eq!(rule(bob.at().refresh(&idle, false)), "session.ended");
    bob.now += 6 * DAY;
    assert_eq!(rule(bob.at().refresh(&busy, false)), "session.ended");
    let revoked = bob.session();
    let id = bob.at().overview("bob").unwrap().sessions.remove(0).id;
    bob.world.get().revoked = id;
    assert_eq!(rule(bob.at().refresh(&revoked, false)), "session.ended");
    let keyless = bob.session();
    bob.world.get().has_limits = None;
    assert_eq!(rule(bob.at().refresh(&keyless, false)), "password.key");
}

#[test]
fn payouts_and_rules_ask_for_the_factor_each_time() {
    let mut bob = Bob::new(false);
    let session = bob.session();
    let code = bob.code(30);
    let mut sign = |name, code| {
        let action = action::find(name).unwrap();
        let wanted = Unsigned {
            action,
            payload: Vec::new(),
            request_id: [0; 16],
            expires_at_ms: 0,
        };
        rule(bob.at().sign(&session, vec![wanted], code))
    };
    assert_eq!(sign("vend.quote", ""), "");
    assert_eq!(
        ["", &code, &code].map(|code| sign("payout.approve", code)),
        ["factor.needed", "", "factor.wrong"]
    );
    assert_eq!(sign("decision.approve", ""), "factor.needed");
}

#[test]
fn a_link_changes_a_password_once_in_half_an_hour_and_not_by_mail_alone() {
    let mut bob = Bob::new(true);
    let (session, new) = (bob.session(), "another can of mate".into());
    let [old, link] = [(); 2].map(|()| {
        bob.now += 30 * MINUTE;
        bob.at().forgot("bob").unwrap();
        bob.mailed().into()
    });
    let begun = bob.password();
    let (mailed, recovery) = (bob.mailed(), bob.recovery.clone());
    assert_eq!(
        rule(bob.at().reset(&old, recovery[0].expose(), &new)),
        "password.link"
    );
    assert_eq!(rule(bob.at().reset(&link, &mailed, &new)), "factor.wrong");
    assert_eq!(
        [0, 1].map(|at| rule(bob.at().reset(&link, recovery[at].expose(), &new))),
        ["", "password.link"]
    );
    assert_eq!(rule(bob.at().refresh(&session, false)), "session.ended");
    assert_eq!(
        rule(bob.at().open(&begun, recovery[1].expose(), "a test", None)),
        "sign_in.ticket"
    );
    assert_eq!(
        [&PASSWORD.into(), &new].map(|it| rule(bob.at().password("bob", it, None))),
        ["password.wrong", ""]
    );
    bob.at().forgot("bob").unwrap();
    let late = bob.mailed().into();
    bob.now += 30 * MINUTE;
    assert_eq!(
        rule(bob.at().reset(&late, recovery[1].expose(), &new)),
        "password.link"
    );
}

#[test]
fn a_new_password_is_nothing_until_the_member_allows_its_key_with_limits() {
    let mut bob = Bob::new(false);
    let session = bob.session();
    for weak in ["short", "aaaaaaaaaaaaaaaa"] {
        assert_eq!(
            rule(bob.at().enrol(&Application {
                password: weak.into(),
                ..application(true)
            })),
            "password.weak"
        );
    }
    let ticket = bob.at().enrol(&application(true)).unwrap();
    bob.world.get().has_limits = None;
    assert!(matches!(bob.at().step(&ticket), Ok(Step::Admit { .. })));
    assert_eq!(rule(bob.at().confirm(&ticket, "")), "password.key");
    bob.world.get().has_limits = Some(false);
    assert_eq!(rule(bob.at().step(&ticket)), "password.limits");
    assert!(bob.world.get().emails.is_empty());
    bob.world.get().has_limits = Some(true);
    let session = bob.at().refresh(&session, false).unwrap().refresh;
    bob.set_up(false);
    assert_eq!(rule(bob.at().refresh(&session, false)), "session.ended");
    assert_eq!(bob.world.get().actions.matches("key.revoke").count(), 2);
}

#[tokio::test]
async fn a_vault_thread_that_does_not_answer_is_unavailable_and_denies_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let vault_handle =
        VaultHandle::start(Kept::new(boot(&folder).unwrap(), World::default())).unwrap();
    let (go_on, held) = std::sync::mpsc::channel::<()>();
    let refusal = vault_handle
        .ask(move |_, _| Ok(held.recv()))
        .await
        .unwrap_err();
    assert_eq!(refusal.code(), RefusalCode::Unavailable);
    drop(go_on);
    assert_eq!(vault_handle.ask(|_, _| Ok(1)).await, Ok(1));
}

#[test]
fn wrong_passwords_count_for_the_account_and_nobody_else_clears_them() {
    let mut bob = Bob::new(false);
    for typed in ["bob", "bob@example.org"].repeat(5) {
        assert_eq!(
            rule(bob.at().password(typed, &"wrong".into(), None)),
            "password.wrong"
        );
    }
    // Eve gives his address as hers, and signs in with it.
    let eves = Application {
        member_id: "eve".into(),
        password: "eve's own password".into(),
        ..application(true)
    };
    let ticket = bob.at().enrol(&eves).unwrap();
    bob.at().step(&ticket).unwrap();
    let EmailReason::Code(code) = bob.last_email().reason else {
        panic!("no code was sent")
    };
    bob.at().confirm(&ticket, code.expose()).unwrap();
    assert_eq!(
        rule(bob.at().password("bob@example.org", &eves.password, None)),
        ""
    );
    for typed in ["bob", "bob@example.org"] {
        assert_eq!(
            rule(bob.at().password(typed, &PASSWORD.into(), None)),
            "password.wrong"
        );
    }
}

#[test]
fn a_lock_does_not_show_whether_an_address_is_a_members() {
    let mut bob = Bob::new(false);
    let mut answer = |typed| bob.at().password(typed, &"wrong".into(), None).unwrap_err();
    assert_eq!([0; 11].map(|_| answer("bob"))[10].rule, "password.tries");
    for _ in 0..11 {
        assert_eq!(answer("bob@example.org"), answer("eve@example.org"));
    }
}

#[test]
fn a_mailed_code_and_its_email_survive_a_restart_and_the_code_still_works_only_once() {
    let mut bob = Bob::new(true);
    let (ticket, code) = (bob.password(), bob.mailed());
    let queued = bob.kept.vault.unsealed().unwrap().outbox.announce();
    bob.restart();
    let outbox = &mut bob.kept.vault.unsealed().unwrap().outbox;
    assert_eq!((outbox.announce(), queued.len()), (queued.clone(), 2));
    assert_eq!(
        outbox.get(&queued[1].0, bob.now).unwrap().unwrap().to,
        "bob@example.org"
    );
    assert!(outbox.get(&queued[1].0, bob.now + DAY).unwrap().is_none());
    outbox.finish(&queued[1].0, true, bob.now).unwrap();
    bob.at().open(&ticket, &code, "a test", None).unwrap();
    bob.restart();
    let outbox = &mut bob.kept.vault.unsealed().unwrap().outbox;
    assert_eq!(outbox.announce(), queued[..1]);
    assert_eq!(outbox.summaries(bob.now)[1].was_sent, Some(true));
    assert_eq!(rule(bob.with_code(&code)), "factor.wrong");
    assert!(!on_disk(&bob.folder).contains("example.org"));
}
