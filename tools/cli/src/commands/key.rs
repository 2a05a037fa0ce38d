//! `dctrl key`, and keys as arguments.

mod foreign;
pub(crate) mod own;
pub(crate) mod token;

use std::{
    path::{Path, PathBuf},
    str::FromStr,
};

use clap::Subcommand;
use dctrl_auth::Identity;
use dctrl_proto::v1::KeyRevoke;
use serde::Serialize;

use crate::{
    context::{Context, load_identity},
    failure::Failure,
    options::Global,
    output::Output,
    submit::{SubmitArgs, submit_and_show},
};

/// Keys of operators, members and agents.
#[derive(Debug, Subcommand)]
pub enum KeyCommand {
    /// Create a key file that only you can read
    New {
        /// The file to create. An existing file is never overwritten
        file: PathBuf,
    },
    /// Add another signing key, such as your phone's
    Add(Box<own::AddArgs>),
    /// Revoke one of your keys, such as that of a lost phone
    Revoke {
        /// The public key, or its key file
        #[arg(value_name = "HEX|KEYFILE")]
        own_key: KeyArg,
        /// Revoke it even if it is a server's own key, which closes the page "This server".
        #[arg(long)]
        force: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Print a token that programs can use to authenticate to a node's API
    Token {
        /// What it reads.
        #[command(flatten)]
        scopes: token::ScopeArgs,
        /// Make the token valid for only one request per node
        #[arg(long)]
        once: bool,
        /// Make the token valid only at this node, which then cannot use it at the others
        #[arg(long, value_name = "NAME")]
        for_node: Option<String>,
    },
    /// Show the public keys of a key file
    Show {
        /// The key file
        file: PathBuf,
    },
}

#[derive(Serialize)]
struct PublicKeys {
    public_key: String,
    curve_key: String,
}

/// Runs `dctrl key …`.
///
/// # Errors
/// If the file exists already, or is not a key file.
pub async fn run(global: &Global, command: KeyCommand) -> Result<(), Failure> {
    let out = &mut Output::stdout(global.json);
    let identity = match command {
        KeyCommand::Add(args) => return own::add(&mut Context::new(global)?, *args).await,
        KeyCommand::Revoke {
            own_key,
            force,
            submit,
        } => {
            let key = own_key.public.to_vec();
            let context = &mut Context::new(global)?;
            return submit_and_show(context, &submit, &KeyRevoke { key, force }).await;
        }
        KeyCommand::Token {
            scopes,
            once,
            for_node,
        } => {
            return token::show(
                &mut Context::new(global)?,
                scopes,
                once,
                for_node.as_deref(),
            );
        }
        KeyCommand::New { file } => {
            let identity = Identity::generate().map_err(anyhow::Error::from)?;
            identity.save(&file).map_err(anyhow::Error::from)?;
            identity
        }
        KeyCommand::Show { file } => load_identity(&file)?,
    };
    let keys = PublicKeys {
        public_key: hex::encode(identity.public_key()),
        curve_key: hex::encode(identity.curve_public()),
    };
    out.show(&keys, |keys| {
        format!(
            "public key  {}\ncurve key   {}\n",
            keys.public_key, keys.curve_key
        )
    })
}

/// A public key, named in hexadecimal or by a key file.
#[derive(Clone, Copy, Debug)]
pub struct KeyArg {
    /// The Ed25519 public key.
    pub public: [u8; 32],
    /// The CurveZMQ public key, if a key file was named.
    pub curve: Option<[u8; 32]>,
}

impl FromStr for KeyArg {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut public = [0; 32];
        // A browser's long code is its key, followed by a proof.
        let digits = text.get(..64).filter(|_| text.len() == 192).unwrap_or(text);
        if hex::decode_to_slice(digits, &mut public).is_ok() {
            return Ok(Self {
                public,
                curve: None,
            });
        }
        let path = Path::new(text);
        if !path.is_file() {
            return Err("neither 64 hexadecimal digits nor a key file".to_owned());
        }
        let identity = Identity::load(path).map_err(|error| error.to_string())?;
        Ok(Self {
            public: identity.public_key(),
            curve: Some(identity.curve_public()),
        })
    }
}
