//! The only thread that touches secrets and credentials. If it cannot answer in time, the caller
//! gets UNAVAILABLE, which must never be treated as a denial.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use dctrl_auth::text_cipher::Keyring;
use dctrl_host::clock::now_s;
use dctrl_proto::v1::{Refusal, RefusalCode::Unavailable};
use tokio::sync::{mpsc, oneshot, watch};

use crate::Vault;
use crate::sign_in::{Outside, Pending, SignIn};

/// Questions that wait.
const WAITING_MAX: usize = 128;
/// How long one waits for its answer.
const TIMEOUT: Duration = Duration::from_secs(10);

/// What the thread owns.
pub struct Kept {
    /// The node's vault.
    pub vault: Vault,
    pending: Pending,
    outside: Box<dyn Outside>,
}

impl Kept {
    /// A vault at a node.
    #[must_use]
    pub fn new(vault: Vault, outside: impl Outside + 'static) -> Self {
        Self {
            vault,
            pending: Pending::default(),
            outside: Box::new(outside),
        }
    }

    /// The accounts, at this moment.
    ///
    /// # Errors
    /// UNAVAILABLE while the vault is sealed.
    pub fn sign_in(&mut self, now: u64) -> Result<SignIn<'_>, Refusal> {
        Ok(SignIn::new(
            self.vault.unsealed()?,
            &mut self.pending,
            &*self.outside,
            now,
        ))
    }

    fn keyring(&mut self) -> Option<Arc<Keyring>> {
        Some(self.vault.unsealed().ok()?.keyring())
    }

    /// Why nobody can sign in. What is only in memory does not outlast a seal.
    fn trouble(&mut self) -> Option<String> {
        let refusal = self.vault.unsealed().err()?;
        self.pending = Pending::default();
        Some(refusal.message)
    }
}

type Question = Box<dyn FnOnce(&mut Kept, u64) + Send>;

/// Sends requests to the vault's thread, which ends when the last clone is dropped.
#[derive(Clone)]
pub struct VaultHandle {
    questions: mpsc::Sender<Question>,
    trouble: watch::Receiver<Option<String>>,
    keyring: watch::Receiver<Option<Arc<Keyring>>>,
}

impl VaultHandle {
    /// Starts the thread.
    ///
    /// # Errors
    /// If the thread cannot be spawned.
    pub fn start(mut kept: Kept) -> io::Result<Self> {
        let (questions, mut asked) = mpsc::channel::<Question>(WAITING_MAX);
        let (trouble_sender, trouble) = watch::channel(kept.trouble());
        let (keyring_sender, keyring) = watch::channel(kept.keyring());
        std::thread::Builder::new()
            .name("vault".to_owned())
            .spawn(move || {
                while let Some(question) = asked.blocking_recv() {
                    question(&mut kept, now_s());
                    keyring_sender.send_replace(kept.keyring());
                    trouble_sender.send_replace(kept.trouble());
                }
            })?;
        Ok(Self {
            questions,
            trouble,
            keyring,
        })
    }

    /// The keys to personal texts, for as long as the vault is unsealed.
    #[must_use]
    pub fn keyring(&self) -> watch::Receiver<Option<Arc<Keyring>>> {
        self.keyring.clone()
    }

    /// The problem that needs the operator's attention, if any.
    #[must_use]
    pub fn trouble(&self) -> Option<String> {
        self.trouble.borrow().clone()
    }

    /// Runs `work` on the vault's thread, passing it the current time.
    ///
    /// # Errors
    /// The error from `work`, or UNAVAILABLE.
    pub async fn ask<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Kept, u64) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<T, Refusal> {
        let busy = || {
            Refusal::rule(
                Unavailable,
                "vault.busy",
                "The vault does not answer now: try again.",
            )
        };
        let (answer, answered) = oneshot::channel();
        let question: Question = Box::new(move |kept, now| {
            // No code is used up for somebody who has gone.
            if !answer.is_closed() {
                let _ = answer.send(work(kept, now));
            }
        });
        self.questions.try_send(question).map_err(|_| busy())?;
        match tokio::time::timeout(TIMEOUT, answered).await {
            Ok(Ok(answer)) => answer,
            _ => Err(busy()),
        }
    }
}
