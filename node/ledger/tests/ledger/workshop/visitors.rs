//! Alice is a member of Otto's club in the yard, whose training the hall accepts.

use dctrl_proto::v1::CallerReply;

use super::*;

impl Shop {
    /// Returns the id of the yard's training.
    fn train_at_the_yard(&mut self) -> String {
        let all = &mut self.all;
        all.does(
            OTTO,
            "club.set",
            json!({"club": merged(crate::clubs::rules(), json!({"site_id": "yard"}))}),
        );
        all.does(
            OTTO,
            "workshop.set",
            json!({"site_id": "yard", "is_on": true}),
        );
        let id = all.makes(
            OTTO,
            "training.set",
            json!({"site_id": "yard", "name": "Lasers", "unused_days": 30}),
        );
        super::admit_alice(all, OTTO, "yard");
        all.does(ALICE, "fob.set", crate::fobs::id(2));
        let offices = json!({"training_id": id, "member_id": "alice", "is_trainer": true, "is_maintainer": true});
        all.does(OTTO, "training.appoint", offices);
        id
    }

    pub(super) fn add_visitor(&mut self) -> String {
        let id = self.train_at_the_yard();
        self.does(OPERATOR, "tool.accept", json!({"training_id": id}));
        self.does(ALICE, "workshop.visit", json!({}));
        id
    }

    pub(super) fn alices_balance(&self) -> i64 {
        let terms = query::account_terms(&self.all.state, &"hall".into()).unwrap();
        query::site_account(&self.all.state, &terms, &"alice".into()).balance
    }
}

#[test]
fn a_visitor_needs_the_hosts_acceptance_and_is_charged_only_after_she_has_agreed() {
    let mut shop = Shop::new();
    let id = shop.train_at_the_yard();
    assert_eq!(
        shop.says(OTTO, "tool.accept", json!({"training_id": id})),
        "tool"
    );
    assert_eq!(
        shop.says(ALICE, "workshop.visit", json!({})),
        "tool.training"
    );
    assert_eq!(shop.count(ALICE, "tool"), 0);
    shop.does(OPERATOR, "tool.accept", json!({"training_id": id}));
    assert_eq!(
        shop.says(ALICE, "booking.make", shop.slot(0, 60)),
        "workshop.visitor"
    );
    shop.uses("s1", 2, 10);
    assert_eq!(
        (shop.alices_balance(), shop.permit(2)),
        (0, Err(Refused::NotAllowed))
    );

    shop.does(ALICE, "workshop.visit", json!({}));
    shop.does(ALICE, "booking.make", shop.slot(0, 60));
    assert_eq!(shop.permit(2), Ok(()));
    shop.uses("s2", 2, 10);
    assert_eq!(
        (shop.alices_balance(), shop.permit(2)),
        (-200, Err(Refused::NotAllowed))
    );
    shop.all.does(
        OPERATOR,
        "account.deposit",
        json!({"site_id": "hall", "member_id": "alice", "amount": 200}),
    );
    assert_eq!(shop.permit(2), Ok(()));

    shop.does(ALICE, "workshop.visit", json!({"ends": true}));
    shop.all.wait(25 * HOUR);
    shop.uses("s3", 2, 10);
    assert_eq!(
        (shop.alices_balance(), shop.permit(2)),
        (0, Err(Refused::NotAllowed))
    );
}

#[test]
fn neither_club_trains_maintains_or_withdraws_for_the_other() {
    let mut shop = Shop::new();
    let id = shop.add_visitor();
    let theirs = |member: &str| json!({"training_id": id, "member_id": member});
    for (by, name, payload, code) in [
        (
            OPERATOR,
            "training.withdraw",
            theirs("alice"),
            "training.trainer",
        ),
        (
            OPERATOR,
            "training.record",
            json!({"member_id": "alice"}),
            "training.member",
        ),
        (
            OPERATOR,
            "training.set",
            json!({"site_id": "hall", "training_id": id, "remove": true}),
            "site.permission",
        ),
        (OTTO, "training.record", theirs("bob"), "training.member"),
        (
            OTTO,
            "tool.lock",
            json!({"reason": "Spite."}),
            "workshop.visitor",
        ),
        (
            OTTO,
            "workshop.ban",
            json!({"member_id": "alice"}),
            "site.permission",
        ),
        (
            ALICE,
            "training.withdraw",
            json!({"member_id": "bob"}),
            "training.trainer",
        ),
        (
            ALICE,
            "tool.maintain",
            json!({"is_serviced": true}),
            "tool.maintainer",
        ),
    ] {
        assert_eq!(shop.says(by, name, payload), code, "{name}");
    }
    let alice = CallerReply {
        principal: "member/alice".into(),
        ..CallerReply::default()
    };
    assert!(!query::may_train(&shop.all.state, &alice, &"bob".into()));
    let before = shop.seen_by(&Reader::Officer, "qualification");
    shop.uses("s1", 2, 10);
    assert_eq!(shop.seen_by(&Reader::Officer, "qualification"), before);
}

#[test]
fn a_visit_ends_with_each_of_its_reasons() {
    let ends: [fn(&mut Shop, &str); 5] = [
        |it, _| {
            let site = json!({"id": "hall", "name": "Hall", "private": true});
            it.all.does(OPERATOR, "site.set", json!({"site": site}))
        },
        |it, id| {
            it.does(
                OPERATOR,
                "tool.accept",
                json!({"training_id": id, "remove": true}),
            )
        },
        |it, id| {
            it.does(
                OTTO,
                "training.withdraw",
                json!({"training_id": id, "member_id": "alice"}),
            )
        },
        |it, _| drop(grant(&mut it.all, OTTO, "yard", "alice", &[])),
        |it, _| {
            it.does(ALICE, "booking.make", it.slot(60, 120));
            it.does(
                OPERATOR,
                "workshop.ban",
                json!({"member_id": "alice", "is_banned": true}),
            );
            assert!(it.tool().booked.is_empty());
            it.does(ALICE, "workshop.visit", json!({"ends": true}));
            it.does(ALICE, "workshop.visit", json!({}));
        },
    ];
    for end in ends {
        let mut shop = Shop::new();
        let id = shop.add_visitor();
        assert_eq!(shop.permit(2), Ok(()));
        end(&mut shop, &id);
        assert_eq!(shop.permit(2), Err(Refused::NotAllowed));
    }
}

#[test]
fn a_fob_that_only_resembles_a_visitors_is_charged_to_her() {
    let mut shop = Shop::new();
    shop.add_visitor();
    let is_taken = |last: u8| {
        let id = json!({"fob_id": hex::encode([&tap(7).id()[..30], &[last, 0]].concat())});
        let add = merged(id.clone(), json!({"site_id": "yard", "member_id": "alice"}));
        grant(&mut shop.all, OTTO, "yard", "alice", &["member", "guest"]);
        shop.all.says(OTTO, "fob.add", &add).is_empty()
            && shop.all.says(ALICE, "fob.set", &id).is_empty()
    };
    assert!((1..50).any(is_taken));
    assert_eq!(shop.permit(7), Ok(()));
    shop.uses("s1", 7, 10);
    assert_eq!(shop.alices_balance(), -200);
}
