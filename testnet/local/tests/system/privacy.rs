//! Puts a unique marker into every text of every action, and looks for them as each kind of reader.
//!
//! The club's only data custodian is the node bravo. The other operator runs alpha, and has the
//! federation's highest role.

mod machines;
mod readers;
mod search;
mod steps;

use anyhow::{Context, Result, ensure};
use dctrl_auth::{Identity, fresh_request_id, token};
use dctrl_host::{clock, settings::read_genesis};
use dctrl_proto::action::{self, Description, encoded_body};
use dctrl_proto::bearer::Bearer;
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::text::Privacy;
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

fn marker() -> String {
    format!("mark{}", hex::encode(&fresh_request_id()[..8]))
}

struct Club {
    stage: Stage,
    outbox: readers::Outbox,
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
                *text = same.map_or_else(marker, |one| one.text.clone());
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

async fn found_club() -> Result<(Club, [dctrl_testnet::socket::Listeners; 2])> {
    let mut stage = Stage::init(Options {
        nodes: 2,
        ..Options::default()
    })
    .await?;
    let listeners = [stage.with_frames(OUTSIDER)?, stage.with_frames(CUSTODIAN)?];
    let outbox = readers::Outbox::start(&stage)?;
    stage.start().await?;
    let cluster = cluster_id(&read_genesis(&stage.dir().join("genesis.json"))?);
    let club = Club {
        stage,
        outbox,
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
    readers::bring_in(&club).await?;
    Ok((club, listeners))
}

/// Those of the markers that are meant and are there.
fn found(all: &[u8], markers: &[Marker], is_meant: fn(&Marker) -> bool) -> Vec<String> {
    let meant = markers
        .iter()
        .filter(|one| is_meant(one) && search::contains(all, &one.text));
    meant
        .map(|one| format!("{} {:?}", one.action, one.field))
        .collect()
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn each_text_is_found_by_exactly_those_readers_whom_the_manual_names() -> Result<()> {
    let (mut club, [outsider, custodian]) = found_club().await?;
    let contract = steps::take_dora_in(&mut club).await?;
    let list = steps::live_in_the_club(&mut club, &contract).await?;
    let of_the_club = club.markers.len();
    steps::fill_in_details(&mut club).await?;
    steps::keep_the_books(&mut club).await?;
    steps::take_a_card(&mut club).await?;
    steps::report_a_fault(&mut club).await?;
    steps::write_to_the_group(&mut club).await?;
    machines::report_who_came(&mut club).await?;
    // The markers after these are not about Dora, or not from her.
    let about_dora = club.markers.len();
    let to_group = json!({"site_id": "alpha", "group": "some"});
    club.act(&club.key("operator")?, "message.post", to_group)
        .await?;
    steps::apply_as_a_stranger(&mut club).await?;
    steps::require_all_marked(&club)?;
    steps::try_all_examples(&mut club).await?;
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
    let metrics = club.outbox.metrics()?;
    let leaked = found(&metrics, &club.markers, is_private);
    ensure!(leaked.is_empty(), "in the metrics: {leaked:?}");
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
    let reading = readers::Reading {
        club: &club,
        markers: &club.markers[..about_dora],
        custodian: &custodian,
        ciphertexts: &collected,
        list: &list,
    };
    reading.through_all_changes().await?;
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
