//! Bob with an account, and a federation that says what the test wants.

use std::sync::{Arc, Mutex, MutexGuard};

use dctrl_proto::v1::{Refusal, SignedAction};
use dctrl_vault::sign_in::{AccountEmail, Application, EmailReason, Outside, SignIn, Step, Tokens};
use dctrl_vault::{Kept, Secret, outbox::PlainEmail};
use tempfile::{TempDir, tempdir};

use crate::{NOW, boot};

pub(crate) const PASSWORD: &str = "a can of mate";

#[derive(Default)]
pub(crate) struct Heard {
    pub(crate) has_limits: Option<bool>,
    pub(crate) revoked: String,
    /// Their bodies as text.
    pub(crate) actions: String,
    pub(crate) emails: Vec<AccountEmail>,
}

#[derive(Clone, Default)]
pub(crate) struct World(Arc<Mutex<Heard>>);

impl World {
    pub(crate) fn get(&self) -> MutexGuard<'_, Heard> {
        self.0.lock().unwrap()
    }
}

impl Outside for World {
    fn cluster(&self) -> [u8; 32] {
        [7; 32]
    }
    fn has_limits(&self, _: &str, _: &[u8; 32]) -> Option<bool> {
        self.get().has_limits
    }
    fn is_revoked(&self, _: &[u8; 32], session: &str) -> bool {
        self.get().revoked == session
    }
    fn require_running(&self) -> Result<(), Refusal> {
        Ok(())
    }
    fn submit(&self, action: SignedAction) {
        self.get().actions += &String::from_utf8_lossy(&action.body);
    }
    fn check_address(&self, _: &str) -> Result<(), Refusal> {
        Ok(())
    }
    fn write_email(&self, email: &AccountEmail) -> Option<PlainEmail> {
        self.get().emails.push(email.clone());
        Some(PlainEmail {
            to: email.to.clone(),
            is_urgent: true,
            ..PlainEmail::default()
        })
    }
}

pub(crate) struct Bob {
    pub(crate) folder: TempDir,
    pub(crate) world: World,
    pub(crate) now: u64,
    pub(crate) recovery: Vec<Secret>,
    pub(crate) kept: Kept,
    app: Option<totp_rs::Totp>,
}

pub(crate) fn application(by_mail: bool) -> Application {
    Application {
        member_id: "Bob ".into(),
        password: PASSWORD.into(),
        address: "bob@example.org".into(),
        by_mail,
        from: None,
    }
}

impl Bob {
    pub(crate) fn new(by_mail: bool) -> Self {
        let (folder, world) = (tempdir().unwrap(), World::default());
        let kept = Kept::new(boot(&folder).unwrap(), world.clone());
        let mut bob = Self {
            folder,
            world,
            now: NOW,
            recovery: Vec::new(),
            kept,
            app: None,
        };
        bob.world.get().has_limits = Some(true);
        bob.set_up(by_mail);
        bob
    }

    pub(crate) fn set_up(&mut self, by_mail: bool) {
        let ticket = self.at().enrol(&application(by_mail)).unwrap();
        let step = self.at().step(&ticket).unwrap();
        if let Step::App { secret, .. } = step {
            let secret = totp_rs::Secret::try_from_base32(secret.expose()).unwrap();
            self.app = totp_rs::Builder::new().with_secret(secret).build().ok();
        }
        let code = self.code(0);
        let recovery = self.at().confirm(&ticket, &code).unwrap();
        self.recovery = recovery;
        self.now += 300;
    }

    pub(crate) fn restart(&mut self) {
        self.kept = Kept::new(boot(&self.folder).unwrap(), self.world.clone());
    }

    pub(crate) fn at(&mut self) -> SignIn<'_> {
        self.kept.sign_in(self.now).unwrap()
    }

    pub(crate) fn last_email(&self) -> AccountEmail {
        self.world.get().emails.last().unwrap().clone()
    }

    /// The code or the ticket in the last email.
    pub(crate) fn mailed(&self) -> String {
        let email = self.last_email();
        assert_eq!((&*email.to, &*email.member_id), ("bob@example.org", "bob"));
        match email.reason {
            EmailReason::Code(secret) | EmailReason::PasswordReset(secret) => {
                secret.expose().to_owned()
            }
            other => panic!("{other:?} has no code"),
        }
    }

    /// Of an app whose clock is so many seconds ahead, or the last that was mailed.
    pub(crate) fn code(&self, ahead: i64) -> String {
        match &self.app {
            Some(app) => app
                .generate(self.now.saturating_add_signed(ahead))
                .to_string(),
            None => self.mailed(),
        }
    }

    pub(crate) fn password(&mut self) -> Secret {
        self.at()
            .password("bob", &PASSWORD.into(), None)
            .unwrap()
            .ticket
    }

    pub(crate) fn with_code(&mut self, code: &str) -> Result<Tokens, Refusal> {
        let ticket = self.password();
        self.at().open(&ticket, code, "a test", None)
    }

    pub(crate) fn session(&mut self) -> Secret {
        self.now += 30;
        self.password();
        self.with_code(&self.code(0)).unwrap().refresh
    }
}
