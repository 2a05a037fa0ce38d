//! Tries every credential that anybody holds, and looks where email and money go.

use dctrl_in_process::{Email, Rest};
use dctrl_stripe_stand_in::ACCOUNT_ID;

use super::steps::IDAS_IBAN;
use super::*;

impl World<'_> {
    pub(super) fn check(&mut self) {
        self.read_email();
        let mut all = std::mem::take(&mut self.held);
        for it in &mut all {
            self.try_out(it);
        }
        self.held.extend(all);
        self.check_cards();
        self.check_claim();
    }

    pub(super) fn wait_for_outbox(&self, site: &str) {
        let rest = self
            .federation
            .user(if site == "west" { "max" } else { "operator" })
            .rest();
        rest.wait_for(&format!("clubs/{site}"), |club| club["mails_waiting"] == 0);
    }

    fn read_email(&mut self) {
        let subject = format!("Step {}", self.history.len());
        self.federation
            .write("news", format!("{subject}\nOnly for members.\n"));
        // A club sends news only ten times a day.
        if self.history.len().is_multiple_of(5) {
            let _ = self
                .federation
                .operator()
                .try_cli("email news alpha ./news");
        }
        self.wait_for_outbox("alpha");
        for email in self.federation.mailbox().take_all() {
            if email.to.starts_with("stranger") && !self.has_accepted_west {
                self.fault("a node sends a club's email unasked", &email.to);
            }
            if let Some(address) = self.addresses.get(&email.to).cloned() {
                self.receive(&email, &address, &subject);
            }
        }
        for address in std::mem::take(&mut self.to_tell) {
            self.fault("the old address is not told", &address);
        }
    }

    fn receive(&mut self, email: &Email, address: &Address, news: &str) {
        if email.subject.contains("your email address") {
            self.to_tell.remove(&email.to);
        } else if email.subject.ends_with(news) && !self.lasts(address.right) {
            self.fault("a member's email goes to somebody else", &email.to);
        } else if email.subject.contains("your link to sign in") {
            let mut browser = self.federation.browser();
            if browser.open(email.link("/sign-in/")).response().status == 200 {
                browser.submit("Sign in", &[]);
                self.hold(
                    &format!("a link to {}", email.to),
                    address.member,
                    address.right,
                    Secret::Device(browser.into()),
                );
            }
        }
    }

    fn try_out(&mut self, it: &mut Held) {
        let (lasts, rest) = (self.lasts(it.right), self.federation.rest());
        let is_person = lasts && matches!(it.right, Right::Own | Right::Full(_));
        let client = match &it.secret {
            Secret::Device(browser) => browser.client(),
            Secret::Token(token) => rest.with_token(token),
            Secret::ApiKey(token) | Secret::Session(token) => {
                let is_session = matches!(it.secret, Secret::Session(_));
                let path = if is_session {
                    "/sso/alpha/userinfo"
                } else {
                    "clubs/alpha/memberships"
                };
                if !lasts && rest.with_token(token).get(path).status == 200 {
                    self.fault("an API key or a session outlives its maker", &it.story);
                }
                return;
            }
        };
        let name = MEMBERS.iter().find(|one| one.0 == it.member).unwrap().1;
        if !client.get("/me/details").body.contains(name) {
            if it.story.starts_with("Ida's device") {
                self.fault("a member is locked out", &it.story);
            }
            return;
        }
        if !lasts {
            self.fault("somebody is still signed in as a member", &it.story);
        }
        // What is allowed is tried once, to have a session that can be tried later.
        if !is_person || !std::mem::replace(&mut it.was_tried, true) {
            match self.sign_in_to_app(&client) {
                Some(_) if !is_person => {
                    self.fault("somebody is in the application as a member", &it.story)
                }
                Some(token) => self.hold(
                    &format!("a session of {}", it.story),
                    it.member,
                    it.right,
                    Secret::Session(token),
                ),
                None if it.story.starts_with("Ida's device") => {
                    self.fault("a member is locked out", &it.story)
                }
                None => {}
            }
        }
        if let (Secret::Device(browser), false) = (&mut it.secret, is_person) {
            let text = self.fresh("lathe");
            let fields = [("What you have bought", &*text), ("Amount", "900")];
            browser
                .open("/me/expenses")
                .submit("Send the claim", &fields);
            if client
                .get("/me/expenses")
                .body
                .contains(&format!(">{text}<"))
            {
                self.fault("somebody makes a claim in a member's name", &it.story);
            }
        }
    }

    /// Agrees, and returns the application's access token.
    fn sign_in_to_app(&self, client: &Rest) -> Option<String> {
        let request = format!(
            "/sso/alpha/authorize?response_type=code&client_id={}&scope=openid&redirect_uri={APP_URL}",
            self.app_id
        );
        let mut answer = client.get(&request).header("location").to_owned();
        if answer.starts_with("/me/sso/") {
            answer = client
                .with_header(FORM.0, FORM.1)
                .request("POST", &answer, "answer=yes")
                .body;
        }
        let code = answer.split_once("?code=")?.1.split(['&', '"']).next()?;
        let exchange = format!(
            "grant_type=authorization_code&code={code}&redirect_uri={APP_URL}&client_id={}&client_secret={APP_SECRET}",
            self.app_id
        );
        let app = self.federation.rest().with_header(FORM.0, FORM.1);
        Some(
            app.request("POST", "/sso/alpha/token", exchange)
                .field("access_token"),
        )
        .filter(|it| !it.is_empty())
    }

    fn check_cards(&mut self) {
        let (before, ida) = (self.stripe.requests().len(), self.federation.user("ida"));
        let client = ida.rest().with_header(FORM.0, FORM.1);
        let answer = client.request(
            "POST",
            "/me/card/alpha/donation",
            format!("amount={}", 1 + self.history.len()),
        );
        let checkouts = self.stripe.requests().split_off(before).into_iter();
        let checkouts =
            checkouts.filter(|it| it.method == "POST" && it.path == "/v1/checkout/sessions");
        let accounts = Vec::from_iter(checkouts.filter_map(|it| it.account_id));
        assert!(
            self.history.len() > 1 || !accounts.is_empty(),
            "the first checkout works: {}",
            answer.body
        );
        for id in accounts.iter().filter(|id| *id != ACCOUNT_ID) {
            if !self.accounts.get(id).is_some_and(|term| self.terms[*term]) {
                self.fault("dues go to somebody who does not manage the club", id);
            }
        }
    }

    fn check_claim(&mut self) {
        let page = self
            .federation
            .operator()
            .rest()
            .get("/desk/books/claims?site=alpha")
            .body;
        if !page.contains(IDAS_IBAN) || self.wrong_ibans.iter().any(|iban| page.contains(iban)) {
            self.fault("a claim is paid to another IBAN", "Ida's claim");
        }
    }
}
