//! `dctrl key add`: a member's own further keys.

use std::str::FromStr;

use clap::Args;
use dctrl_proto::{
    action,
    genesis::cluster_id,
    member_key::key_proof_bytes,
    v1::{KeyAdd, KeyLimits, ListRequest, MemberId, MemberKey, Sats},
};
use dctrl_ui::parse;

use super::foreign;
use crate::{
    context::{Context, load_identity},
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// A day in milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// Of a public key, and of the signature behind it.
const KEY_BYTES: usize = 32;
const PROOF_BYTES: usize = 64;

/// Options of `dctrl key add`.
#[derive(Args, Clone, Debug)]
pub struct AddArgs {
    /// The new key's file, the 192 digits that a page shows, a public RSA key in PEM, or a bitcoin
    /// address
    #[arg(value_name = "KEYFILE|TEXT")]
    new_key: NewKey,
    /// The signature by an RSA key or bitcoin address. Omit it to see what to sign
    #[arg(long, value_name = "SIGNATURE")]
    proof: Option<String>,
    /// A label to recognise the key by
    #[arg(long, default_value = "", hide_default_value = true)]
    label: String,
    /// The most that the key may spend from your tab in 24 hours. If you set only other limits,
    /// this is 0. A key with no limits has all your rights
    #[arg(long, value_name = "AMOUNT", value_parser = parse::sats)]
    day: Option<Sats>,
    /// How many days the key is valid
    #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u64).range(1..=3650))]
    valid: Option<u64>,
    /// Restrict the key to this action, such as `vend.quote`; may be repeated
    #[arg(long = "only", value_name = "ACTION", value_parser = known)]
    actions: Vec<String>,
    /// Despite its limits, the key can read and sign what your roles allow, as on the admin pages
    #[arg(long = "admin")]
    desk: bool,
    /// For the key behind a password: the public key of the node that keeps it. The key ends when that
    /// node leaves the federation
    #[arg(long, value_name = "HEX", requires = "valid")]
    kept_by: Option<super::KeyArg>,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

pub(crate) fn known(name: &str) -> Result<String, String> {
    action::find(name)
        .map(|_| name.to_owned())
        .map_err(|refusal| refusal.message)
}

/// A key that is to be added.
#[derive(Clone, Debug)]
enum NewKey {
    /// Its file is here.
    File(String),
    /// It has signed elsewhere: key and proof.
    Signed([u8; KEY_BYTES], Vec<u8>),
    /// It is of another kind.
    Foreign(MemberKey),
}

impl FromStr for NewKey {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let digits: String = text.split_whitespace().collect();
        let bytes = hex::decode(&digits).unwrap_or_default();
        if let Some((key, proof)) = bytes.split_first_chunk::<KEY_BYTES>()
            && proof.len() == PROOF_BYTES
        {
            return Ok(Self::Signed(*key, proof.to_vec()));
        }
        if digits.len() > KEY_BYTES && hex::decode(&digits).is_ok() {
            let count = 2 * (KEY_BYTES + PROOF_BYTES);
            return Err(format!("{} digits instead of {count}", digits.len()));
        }
        Ok(foreign::named(text)?.map_or_else(|| Self::File(text.to_owned()), Self::Foreign))
    }
}

/// Runs `dctrl key add`.
///
/// # Errors
/// A refusal, no node, or no such key.
pub(super) async fn add(context: &mut Context, args: AddArgs) -> Result<(), Failure> {
    let cluster = cluster_id(context.genesis()?);
    let (submit, made_at_ms) = args.submit.pinned();
    let plain = |key: [u8; KEY_BYTES]| MemberKey {
        key: key.to_vec(),
        ..MemberKey::default()
    };
    let (key, proof) = match args.new_key {
        NewKey::Signed(key, proof) => (plain(key), proof),
        NewKey::Foreign(key) => {
            let bytes = key_proof_bytes(&cluster, &own_id(context).await?);
            let proof = foreign::proof(&key, &bytes, args.proof.as_deref())?;
            eprintln!("its actions name this key: {}", hex::encode(&key.key));
            (key, proof)
        }
        NewKey::File(file) => {
            let new = load_identity(file.as_ref())?;
            let member = own_id(context).await?;
            let proof = new.sign(&key_proof_bytes(&cluster, &member));
            (plain(new.public_key()), proof.to_vec())
        }
    };
    let limited =
        args.desk || args.day.is_some() || args.valid.is_some() || !args.actions.is_empty();
    let limits = limited.then(|| KeyLimits {
        expires_at_ms: args.valid.map_or(0, |days| made_at_ms + days * DAY_MS),
        day_sats_max: args.day.unwrap_or_default(),
        actions: args.actions,
        desk: args.desk,
        node_key: args
            .kept_by
            .map(|it| it.public.to_vec())
            .unwrap_or_default(),
    });
    let add = KeyAdd {
        key: Some(MemberKey {
            label: args.label,
            limits,
            ..key
        }),
        proof,
    };
    submit_and_show(context, &submit, &add).await
}

/// Whose the key is that signs.
pub(crate) async fn own_id(context: &Context) -> Result<MemberId, Failure> {
    let own = context.identity()?.public_key();
    let mut after = String::new();
    loop {
        let request = ListRequest {
            after: after.clone(),
            ..ListRequest::default()
        };
        let page = context
            .nodes
            .query(async |mut client| client.list_members(request.clone()).await)
            .await?
            .reply;
        let holds = |one: &&dctrl_proto::v1::Member| {
            one.key == own || one.keys.iter().any(|key| key.key == own)
        };
        if let Some(member) = page.members.iter().find(holds) {
            return Ok(member.id.clone());
        }
        if page.next.is_empty() {
            let message = "the key that signs is no member's";
            return Err(Failure::not_found("key.own", message.to_owned()));
        }
        after = page.next;
    }
}
