//! Puts a unique marker into every text of every action, and looks for them where another operator can.
//!
//! The club's only data custodian is the node bravo. The other operator runs alpha, and has the
//! federation's highest role.

mod search;

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use dctrl_auth::{Identity, fresh_request_id, invitation, token};
use dctrl_host::{clock, settings::read_genesis};
use dctrl_proto::action::{self, ACTIONS, Description, encoded_body};
use dctrl_proto::bearer::Bearer;
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::member_key::{invitation_proof_bytes, key_proof_bytes};
use dctrl_proto::text::{PRIVATE_FIELDS, Privacy};
use dctrl_proto::v1::{ActionBody, EncryptTextsRequest, Stage as Wanted, SubmitRequest};
use dctrl_testnet::{Client, Options, now_ms, until};
use prost::Message;
use serde_json::{Value, json};

use crate::stage::{STEP_LIMIT, Stage};

const OUTSIDER: u16 = 0;
const CUSTODIAN: u16 = 1;

/// A text that stands in one field of one action, and nowhere else.
#[derive(Debug)]
struct Marker {
    text: String,
    action: &'static str,
    field: (&'static str, &'static str),
    privacy: Privacy,
}

struct Club {
    stage: Stage,
    cluster: [u8; 32],
    markers: Vec<Marker>,
}

impl Club {
    fn key(&self, name: &str) -> Result<Identity> {
        let file = self.stage.dir().join(format!("keys/{name}.key"));
        if !file.exists() {
            Identity::generate()?.save(&file)?;
        }
        Ok(Identity::load(&file)?)
    }

    fn token(&self, name: &str) -> Result<String> {
        Ok(token::issue(&self.key(name)?, &self.cluster, clock::now()))
    }

    /// Puts markers into all texts of a payload, or only into the private ones. In that case
    /// there is one group, and a field that names none stays empty.
    fn mark(&mut self, action: &'static Description, json: &str, all: bool) -> Result<Vec<u8>> {
        let marked = action.texts(&action.payload_from_json(json)?, &mut |field, text| {
            let is_group = field.privacy == Privacy::Group && !all;
            // Ids are public, and need not say so.
            let is_id = field.privacy == Privacy::Unspecified;
            if (all && !is_id) || (field.is_private() && !(is_group && text.is_empty())) {
                let same = self
                    .markers
                    .iter()
                    .find(|one| is_group && one.privacy == Privacy::Group);
                *text = same.map_or_else(
                    || format!("mark{}", hex::encode(&fresh_request_id()[..8])),
                    |one| one.text.clone(),
                );
                let (text, privacy) = (text.clone(), field.privacy);
                self.markers.push(Marker {
                    text,
                    action: action.name,
                    field: (field.message, field.name),
                    privacy,
                });
            }
        });
        marked.context("no payload")
    }

    /// Does what any program has to: has the custodian encrypt the action, signs it and submits it.
    async fn submit(
        &self,
        signer: &Identity,
        action: &Description,
        payload: Vec<u8>,
    ) -> Result<String> {
        let token = token::issue(signer, &self.cluster, clock::now());
        let mut grpc = Client::new(
            &self.stage.api_url(CUSTODIAN),
            Bearer::new(move || token.clone()),
        )?
        .grpc();
        let (request_id, expiry) = (fresh_request_id(), now_ms() + 60_000);
        let body = encoded_body(&self.cluster, request_id, expiry, action, payload).encode_to_vec();
        let body = grpc
            .encrypt_texts(EncryptTextsRequest { body, probe: false })
            .await?
            .into_inner()
            .body;
        let payload = ActionBody::decode(body.as_slice())?.payload;
        let request = SubmitRequest {
            action: Some(signer.sign_encoded(&self.cluster, request_id, expiry, action, payload)),
            wait_for: Wanted::Final.into(),
            ..SubmitRequest::default()
        };
        let receipt = grpc
            .submit(request)
            .await?
            .into_inner()
            .receipt
            .context("no receipt")?;
        ensure!(receipt.refusal.is_none(), "{:?}", receipt.refusal);
        Ok(receipt.subject)
    }

    /// Carries out an action with a marker in each private text, and returns its subject.
    async fn act(&mut self, signer: &Identity, name: &str, json: Value) -> Result<String> {
        let action = action::find(name)?;
        let payload = self.mark(action, &json.to_string(), false)?;
        self.submit(signer, action, payload)
            .await
            .context(action.name)
    }

    async fn run(&self, line: &str) -> Result<Value> {
        self.stage.cli().line(line).await
    }
}

/// Dora joins, and the operator does what else involves texts about her. Returns their contract.
async fn take_dora_in(club: &mut Club) -> Result<String> {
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
async fn live_in_the_club(club: &mut Club, contract: &str) -> Result<String> {
    let (dora, phone) = (club.key("dora")?, club.key("phone")?);
    let list = club
        .act(&dora, "list.set", json!({"member_ids": ["operator"]}))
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
        json!({"site_id": "alpha", "member_ids": ["operator"]}),
    )
    .await?;
    let messages = club.run("--key keys/dora.key messages list alpha").await?;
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
            "tab.transfer",
            json!({"to_member_id": "operator", "sats": 700}),
        ),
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
async fn keep_the_books(club: &mut Club) -> Result<()> {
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
async fn take_a_card(club: &mut Club) -> Result<()> {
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

async fn report_a_fault(club: &mut Club) -> Result<()> {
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
async fn apply_as_a_stranger(club: &mut Club) -> Result<()> {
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

/// The operator gives Dora's group opening hours, and writes to it. With that, every private field
/// has had a marker.
async fn write_to_the_group(club: &mut Club) -> Result<()> {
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
    for name in ["mail.news", "message.post"] {
        club.act(
            &operator,
            name,
            json!({"site_id": "alpha", "group": "some"}),
        )
        .await?;
    }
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
async fn try_all_examples(club: &mut Club) -> Result<()> {
    let operator = club.key("operator")?;
    for action in ACTIONS {
        let before = club.markers.len();
        let payload = club.mark(action, &action.example.replace("cellar", "alpha"), true)?;
        if club.markers.len() > before {
            drop(club.submit(&operator, action, payload).await);
        }
    }
    Ok(())
}

async fn found_club() -> Result<(Club, [dctrl_testnet::socket::Listeners; 2])> {
    let mut stage = Stage::init(Options {
        nodes: 2,
        ..Options::default()
    })
    .await?;
    let listeners = [stage.with_frames(OUTSIDER)?, stage.with_frames(CUSTODIAN)?];
    stage.start().await?;
    let cluster = cluster_id(&read_genesis(&stage.dir().join("genesis.json"))?);
    let club = Club {
        stage,
        cluster,
        markers: Vec::new(),
    };
    for line in [
        "decisions propose-site alpha --operator operator",
        "club set alpha --custodians bravo --currency EUR",
        "club plan alpha free --price 0",
        // The examples are about these two.
        "members enrol alpha operator --plan free",
        "members enrol alpha alice --plan free",
    ] {
        club.run(line).await?;
    }
    until(STEP_LIMIT, "the custodian's key", async || {
        Ok(club.run("club show alpha").await?["keepers"][0]
            .is_object()
            .then_some(()))
    })
    .await?;
    Ok((club, listeners))
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn another_operator_finds_only_public_texts_and_nobody_finds_erased_ones() -> Result<()> {
    let (mut club, [outsider, custodian]) = found_club().await?;
    let contract = take_dora_in(&mut club).await?;
    let list = live_in_the_club(&mut club, &contract).await?;
    let of_the_club = club.markers.len();
    keep_the_books(&mut club).await?;
    take_a_card(&mut club).await?;
    report_a_fault(&mut club).await?;
    apply_as_a_stranger(&mut club).await?;
    write_to_the_group(&mut club).await?;
    try_all_examples(&mut club).await?;
    let found = |all: &[u8], markers: &[Marker], is_meant: fn(&Marker) -> bool| -> Vec<String> {
        let meant = markers
            .iter()
            .filter(|one| is_meant(one) && search::contains(all, &one.text));
        meant
            .map(|one| format!("{} {:?}", one.action, one.field))
            .collect()
    };
    let is_private = |one: &Marker| one.privacy != Privacy::Public;

    let places = [
        ("files", search::files(&club, OUTSIDER)?),
        ("backup", search::backup(&club, OUTSIDER)?),
        (
            "API",
            search::answers(&club, OUTSIDER, &outsider, &list).await?,
        ),
        // Even the custodian stores nothing in clear.
        ("custodian's files", search::files(&club, CUSTODIAN)?),
    ];
    for (place, all) in &places {
        let leaked = found(all, &club.markers, is_private);
        ensure!(leaked.is_empty(), "in the {place}: {leaked:?}");
        ensure!(
            !found(all, &club.markers, |one| one.privacy == Privacy::Public).is_empty(),
            "searching the {place} finds nothing at all"
        );
    }

    // The custodian can decrypt what the other operator has collected, until Dora is erased.
    let is_doras = |one: &Marker| one.privacy == Privacy::Personal;
    let (doras, collected) = (
        &club.markers[..of_the_club],
        search::ciphertexts(&places[0].1),
    );
    let readable = found(
        &search::decrypted(&club, &custodian, &collected)?,
        doras,
        is_doras,
    );
    ensure!(
        readable.len() == doras.iter().filter(|one| is_doras(one)).count(),
        "only {readable:?}"
    );
    club.run("members end dora --ban").await?;
    club.run("members erase dora").await?;
    tokio::time::sleep(Duration::from_secs(1)).await;
    for (node, listeners) in [(OUTSIDER, &outsider), (CUSTODIAN, &custodian)] {
        let all = [
            search::answers(&club, node, listeners, &list).await?,
            search::decrypted(&club, listeners, &collected)?,
            search::files(&club, node)?,
        ];
        let left = found(&all.concat(), doras, is_doras);
        ensure!(left.is_empty(), "node {node} still has {left:?}");
    }
    club.stage.end().await
}
