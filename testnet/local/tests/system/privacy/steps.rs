//! Does everything in a club that has a private text.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use dctrl_auth::{Identity, invitation, sealed};
use dctrl_proto::action::{ACTIONS, Payload};
use dctrl_proto::calendar::Zone;
use dctrl_proto::member_key::{invitation_proof_bytes, key_proof_bytes};
use dctrl_proto::text::{PRIVATE_FIELDS, Privacy};
use dctrl_proto::v1::{DataKeeper, PersonSet, PersonalDetails};
use dctrl_testnet::now_ms;
use prost::Message;
use serde_json::json;

use super::{Club, Marker, marker};

/// Dora joins, and the operator does what else involves texts about her. Returns their contract.
pub(super) async fn take_dora_in(club: &mut Club) -> Result<String> {
    let (operator, dora, phone) = (club.key("operator")?, club.key("dora")?, club.key("phone")?);
    let made = club.run("invitations make --site alpha").await?;
    let invited = invitation::key(made["code"].as_str().context("no code")?)?;
    let proof = hex::encode(dora.sign(&invitation_proof_bytes(
        &club.cluster,
        &invited.public_key(),
        &"dora".into(),
    )));
    let key = hex::encode(dora.public_key());
    club.act(
        &invited,
        "invitation.accept",
        json!({"member_id": "dora", "key": key, "proof": proof}),
    )
    .await?;
    let terms = json!({"kind": "Hosting", "site_id": "alpha", "member_id": "dora", "price": {"sats": 5000}, "notice_days": 30});
    let contract = club
        .act(&operator, "contract.propose", json!({"terms": terms}))
        .await?;
    let prices = json!([{"product_id": "club-mate", "price": {"sats": 1200}}]);
    for (name, json) in [
        (
            "member.set",
            json!({"member": {"id": "dora", "key": key, "roles": ["member"], "status": "Active"}}),
        ),
        (
            "membership.set",
            json!({"member_id": "dora", "site_id": "alpha", "terms": {"plan_id": "free", "groups": ["some"]}}),
        ),
        (
            "membership.set_many",
            json!({"site_id": "alpha", "memberships": [{"member_id": "fritz", "site_id": "alpha", "terms": {"plan_id": "free", "groups": ["some"]}}]}),
        ),
        (
            "membership.import",
            json!({"standing": "Active", "membership": {"member_id": "erik", "site_id": "alpha", "terms": {"plan_id": "free", "groups": ["some"]}}}),
        ),
        ("tab.cash", json!({"member_id": "dora", "sats": 700})),
        (
            "account.terms",
            json!({"terms": {"site_id": "alpha", "currency": "EUR"}}),
        ),
        (
            "account.correct",
            json!({"site_id": "alpha", "member_id": "dora", "amount": 5}),
        ),
        (
            "tab.limit",
            json!({"member_id": "dora", "credit_limit_sats": 0}),
        ),
        (
            "fob.add",
            json!({"site_id": "alpha", "member_id": "dora", "fob_id": hex::encode(phone.fob(1).id())}),
        ),
        (
            "prices.set",
            json!({"list": {"site_id": "alpha", "id": "reduced", "class": "some", "prices": prices}}),
        ),
    ] {
        club.act(&operator, name, json).await?;
    }
    Ok(contract)
}

/// Dora writes every kind of text that a member can. Returns her task list.
pub(super) async fn live_in_the_club(club: &mut Club, contract: &str) -> Result<String> {
    let (dora, phone) = (club.key("dora")?, club.key("phone")?);
    let list = club
        .act(&dora, "list.set", json!({"member_ids": ["rita"]}))
        .await?;
    let task = club
        .act(
            &dora,
            "promise.make",
            json!({"list_id": list, "kind": "Chore", "fields": {"tags": [""]}}),
        )
        .await?;
    club.act(
        &dora,
        "message.post",
        json!({"site_id": "alpha", "member_ids": ["rita"]}),
    )
    .await?;
    let messages = club.run("--key keys/dora.key messages list alpha").await?;
    let due_on = Zone::default().day(now_ms()).plus(7).to_string();
    let proof = hex::encode(phone.sign(&key_proof_bytes(&club.cluster, &"dora".into())));
    for (name, json) in [
        (
            "message.edit",
            json!({"site_id": "alpha", "time_ms": messages["messages"][0]["time_ms"], "expected_version": 1}),
        ),
        (
            "promise.edit",
            json!({"list_id": list, "promise_id": task, "before": {}, "after": {"tags": [""]}}),
        ),
        (
            "key.add",
            json!({"key": {"key": hex::encode(phone.public_key())}, "proof": proof}),
        ),
        (
            "promise.make",
            json!({"list_id": list, "kind": "Pledge", "fields": {"due_on": due_on}}),
        ),
        ("tab.transfer", json!({"to_member_id": "rita", "sats": 700})),
        (
            "contract.decline",
            json!({"contract_id": contract, "version": 1}),
        ),
    ] {
        club.act(&dora, name, json).await?;
    }
    Ok(list)
}

/// The books have to keep their texts when a member is erased.
pub(super) async fn keep_the_books(club: &mut Club) -> Result<()> {
    let file = json!({"digest": "07".repeat(32), "bytes": 1, "node": "bravo"});
    let (site, day) = ("alpha", "2026-01-04");
    let line = json!({"id": "l1", "account_id": "main", "booked_on": day, "amount": 5});
    for (signer, name, json) in [
        (
            "operator",
            "books.add",
            json!({"site_id": site, "lines": [line]}),
        ),
        (
            "operator",
            "books.attach",
            json!({"site_id": site, "booked_on": day, "line_id": "l1", "attachment": file}),
        ),
        ("operator", "membership.note", json!({"member_id": "dora"})),
        (
            "dora",
            "expense.submit",
            json!({"site_id": site, "amount": 5, "spent_on": day, "attachment": file}),
        ),
    ] {
        club.act(&club.key(signer)?, name, json).await?;
    }
    Ok(())
}

/// The node that handles the club's card payments reports a card and a payment.
pub(super) async fn take_a_card(club: &mut Club) -> Result<()> {
    let node = Identity::load(&club.stage.dir().join("node-2/node.key"))?;
    let (site, account) = ("alpha", "acct_1");
    let settings = json!({"site_id": site, "account_id": account, "node": "bravo"});
    club.act(&club.key("operator")?, "card.set", settings)
        .await?;
    let card = json!({"site_id": site, "account_id": account, "member_id": "dora",
        "card": {"id": "pm_1", "customer_id": "cus_1"}, "checkout_id": "cs_1"});
    club.act(&node, "card.save", card).await?;
    let payment = json!({"site_id": site, "account_id": account, "line": {"amount": 5, "references": ["txn_1"]}});
    club.act(&node, "card.book", payment).await.map(drop)
}

pub(super) async fn report_a_fault(club: &mut Club) -> Result<()> {
    let (operator, dora) = (club.key("operator")?, club.key("dora")?);
    let rules = json!({"name": "Lathe", "offline_hours": 1});
    club.act(
        &operator,
        "workshop.set",
        json!({"site_id": "alpha", "is_on": true}),
    )
    .await?;
    let id = club
        .act(
            &operator,
            "tool.set",
            json!({"site_id": "alpha", "rules": rules}),
        )
        .await?;
    club.act(&dora, "tool.lock", json!({"tool_id": id}))
        .await
        .map(drop)
}

/// The data custodian records a stranger's application.
pub(super) async fn apply_as_a_stranger(club: &mut Club) -> Result<()> {
    let custodian = Identity::load(&club.stage.dir().join("node-2/node.key"))?;
    let key = &club.run("club show alpha").await?["keepers"][0]["key"];
    let wrap = json!({"node": "bravo", "key": key, "wrapped": "07".repeat(80)});
    let details = json!({"sealed": "5ea1ed", "wraps": [wrap]});
    let request =
        json!({"member_id": "nina", "site_id": "alpha", "plan_id": "free", "details": details});
    club.act(&custodian, "membership.request", request)
        .await
        .map(drop)
}

/// The operator gives Dora's group opening hours, and sends it news.
pub(super) async fn write_to_the_group(club: &mut Club) -> Result<()> {
    let operator = club.key("operator")?;
    club.key("front")?;
    club.run("machines set front --site alpha --public-key keys/front.key")
        .await?;
    club.run("doors set front").await?;
    let hours = json!({"group": "some", "days": ["mon"], "from": "08:00", "until": "22:00"});
    club.act(
        &operator,
        "door.hours",
        json!({"machine_id": "front", "hours": hours}),
    )
    .await?;
    let wiki =
        json!({"name": "Wiki", "redirect_urls": ["https://wiki.example/"], "groups": ["some"]});
    let wiki = json!({"site_id": "alpha", "settings": wiki, "secret_digest": "00".repeat(32)});
    club.act(&operator, "sso.app", wiki).await?;
    let file = json!({"site_id": "alpha", "name": "rules.txt", "digest": "00".repeat(32), "bytes": 1, "node": "bravo"});
    club.act(&operator, "file.put", file).await?;
    let to_group = json!({"site_id": "alpha", "group": "some"});
    club.act(&operator, "mail.news", to_group).await.map(drop)
}

/// Checks that every private field has had a marker.
pub(super) fn require_all_marked(club: &Club) -> Result<()> {
    let done: BTreeSet<_> = club
        .markers
        .iter()
        .flat_map(|one| [(one.action, ""), one.field])
        .collect();
    let actions = ACTIONS
        .iter()
        .filter(|one| one.has_personal_texts)
        .map(|one| (one.name, ""));
    let missing: Vec<_> = actions
        .chain(PRIVATE_FIELDS.iter().copied())
        .filter(|one| !done.contains(one))
        .collect();
    // Only custodians sign these three, with texts that they have made themselves. The text of a
    // `MemberEvent` is that of `membership.note`, and a `SiteFile` has the key of `file.put`.
    let of_custodians = ["file.encrypt", "person.split", "text.encrypt"];
    let records = [
        "ClubRecord",
        "EncryptedText",
        "FileEncrypt",
        "MemberEvent",
        "SiteFile",
    ];
    ensure!(
        (missing.iter()).all(|(name, _)| of_custodians.contains(name) || records.contains(name)),
        "not tried: {missing:?}"
    );
    Ok(())
}

/// Each action's example, with a marker in every text. Most of them are refused, and that must
/// not give a text away either.
pub(super) async fn try_all_examples(club: &mut Club) -> Result<()> {
    let operator = club.key("operator")?;
    // The example of that one would remove the fields that have markers.
    for action in ACTIONS.iter().filter(|it| it.name != "club.fields") {
        let before = club.markers.len();
        let payload = club.mark(action, &action.example.replace("cellar", "alpha"), true)?;
        if club.markers.len() > before {
            drop(club.submit(&operator, action, payload).await);
        }
    }
    Ok(())
}

/// The club writes Dora's details, with a hidden field and one that she can change.
pub(super) async fn fill_in_details(club: &mut Club) -> Result<()> {
    let fields = json!([{"id": "shirt", "label": "Shirt"}, {"id": "conduct", "label": "Conduct", "access": "Hidden"}]);
    let operator = club.key("operator")?;
    club.act(
        &operator,
        "club.fields",
        json!({"site_id": "alpha", "fields": fields}),
    )
    .await?;
    let mut mark = |message, name, text: String| {
        club.markers.push(Marker {
            text: text.clone(),
            action: PersonSet::NAME,
            field: (message, name),
            privacy: Privacy::Personal,
        });
        text
    };
    let mut details = PersonalDetails::default();
    for (name, value) in details.fields_mut() {
        let text = match name {
            "mail" | "guardian_mail" => format!("{}@example.org", marker()),
            "born_on" => "1971-03-14".to_owned(),
            "mandate_signed_on" => "2019-11-23".to_owned(),
            "iban" => "DE02120300000000202051".to_owned(),
            _ => marker(),
        };
        *value = mark("PersonalDetails", name, text);
    }
    details.before_import = mark("PersonalDetails", "before_import", marker());
    details.set_value("shirt", mark("PersonalDetails", "values", marker()));
    details.set_value("conduct", mark("ClubRecord", "entries", marker()));
    let custodians: Vec<DataKeeper> =
        serde_json::from_value(club.run("club show alpha").await?["keepers"].take())?;
    let set = PersonSet {
        member_id: "dora".into(),
        details: Some(sealed::seal("dora", details, &custodians)?),
        changed: Vec::new(),
    };
    club.submit(&operator, PersonSet::ACTION, set.encode_to_vec())
        .await
        .map(drop)
}
