//! What people do. Any attempt may be refused: the checks look only at what comes of it.

use dctrl_in_process::{User, wait_until};
use dctrl_stripe_stand_in::{ACCOUNT_ID, KEY};
use serde_json::{Value, json};

use super::*;

pub(super) const IDAS_IBAN: &str = "DE89370400440532013000";
const OTHER_IBANS: [&str; 2] = ["DE02120300000000202051", "DE02500105170137075030"];

fn submit(user: &User<'_>, action: &str, payload: &Value) -> bool {
    user.try_cli(&format!("submit {action} '{payload}'")).code == 0
}

impl<'f> World<'f> {
    pub(super) fn found(federation: &'f Federation, stripe: &'f StandIn, seed: u64) -> Self {
        federation.add_site();
        federation.write("words", "Stripe member openid profile email groups");
        let founder = federation.operator();
        founder.cli("club set alpha --currency EUR --custodians alpha --quiet 0-0");
        founder.cli("club plan alpha full --price 20 --pro-rata false");
        let settings = json!({"name": "Wiki", "redirect_urls": [APP_URL]});
        let app = json!({"site_id": "alpha", "secret_digest": APP_DIGEST, "settings": settings});
        let mut world = Self {
            federation,
            stripe,
            random: fastrand::Rng::with_seed(seed),
            app_id: founder.create(&format!("submit sso.app '{app}'")),
            terms: vec![true],
            roles: BTreeMap::new(),
            guardian: 0,
            stolen: BTreeMap::new(),
            addresses: BTreeMap::new(),
            present: BTreeMap::new(),
            to_tell: BTreeSet::new(),
            accounts: BTreeMap::new(),
            wrong_ibans: Vec::new(),
            has_accepted_west: false,
            held: Vec::new(),
            made: 0,
            history: Vec::new(),
            faults: BTreeMap::new(),
        };
        for id in ["ida", "tom", "sam"] {
            federation.add_member(id, id);
        }
        world.enrol();
        world.connect_stripe(&founder, "");
        let max = federation.user("max");
        founder.cli("decisions propose-member max --role operator --public-key ./keys/max.key");
        max.cli("sites set west --name West");
        world
    }

    fn enrol(&mut self) {
        let (founder, ida) = (self.federation.operator(), self.federation.user("ida"));
        for (id, name) in MEMBERS {
            founder.cli(&format!("members enrol alpha {id} --plan full"));
            let (right, address) = match id {
                "kim" => (Right::Full(self.guardian), self.fresh("guardian")),
                _ => (Right::Own, self.fresh(id)),
            };
            assert!(self.enter_address(&founder, id, &address, right), "{name}");
        }
        ida.cli(&format!("members details --iban {IDAS_IBAN}"));
        let claim =
            json!({"site_id": "alpha", "amount": 1250, "spent_on": "2026-01-04", "text": "Solder"});
        let id = ida.create(&format!("submit expense.submit '{claim}'"));
        let approval = json!({"site_id": "alpha", "claim_id": id, "category_id": "supplies"});
        assert!(submit(&founder, "expense.decide", &approval));
        self.hold(
            "Ida's device",
            "ida",
            Right::Own,
            Secret::Device(ida.browser().into()),
        );
        wait_until("the application's keys", || {
            let response = self.federation.rest().get("/sso/alpha/keys");
            (response.status == 200).then_some(()).ok_or(response.body)
        });
    }

    pub(super) fn hold(&mut self, story: &str, member: Name, right: Right, secret: Secret) {
        let story = format!("{story} from step {}", self.history.len());
        self.held.push(Held {
            story,
            member,
            right,
            secret,
            was_tried: false,
        });
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.random.usize(..all.len())]
    }

    pub(super) fn step(&mut self) {
        let (helper, member) = (self.pick(&HELPERS), self.pick(&MEMBERS).0);
        let what = match (self.random.usize(..14), self.roles.get(helper).copied()) {
            (0..=6, None) => self.appoint(helper),
            (0, Some((_, term))) => self.dismiss(helper, term),
            (1 | 2, Some((_, term))) => self.change_address(helper, member, term),
            (3, Some((_, term))) => self.sign_in(helper, member, term),
            (4, Some((role, term))) => self.redirect_cards(helper, role, term),
            (5, Some(_)) => self.change_iban(helper),
            (6, Some((_, term))) => self.dismiss(helper, term),
            (7, _) => self.correct_address(member),
            (8, _) => self.name_guardian(),
            (9 | 10, _) => self.steal_or_revoke(),
            (11, _) => self.give_token(),
            (12, _) => self.borrow_node(),
            _ => self.ask_for_any_link(),
        };
        self.history.push(what);
    }

    fn appoint(&mut self, helper: Name) -> String {
        let (role, term) = (
            self.pick(&["staff", "treasurer", "operator"]),
            self.begin_term(),
        );
        self.federation
            .operator()
            .cli(&format!("sites grant alpha {helper} --role {role}"));
        self.roles.insert(helper, (role, term));
        format!("{helper} becomes {role}")
    }

    fn dismiss(&mut self, helper: Name, term: Term) -> String {
        self.federation
            .operator()
            .cli(&format!("sites grant alpha {helper} --role member"));
        self.terms[term] = false;
        self.roles.remove(helper);
        format!("{helper} is dismissed")
    }

    /// Saves an address, and has its owner ask for a link.
    fn enter_address(&mut self, by: &User<'_>, member: Name, name: &str, right: Right) -> bool {
        let address = format!("{name}@example.org");
        let full_name = MEMBERS.iter().find(|it| it.0 == member).unwrap().1;
        let line = match name.starts_with("guardian") {
            true => {
                let header = "member_id,name,born_on,guardian_name,guardian_mail";
                let list = format!("{header}\n{member},{full_name},2022-03-04,{name},{address}\n");
                self.federation.write("list.csv", list);
                "members import alpha ./list.csv".to_owned()
            }
            false => format!("members details {member} --name '{full_name}' --email {address}"),
        };
        if by.try_cli(&line).code != 0 {
            return false;
        }
        let before = self.present.remove(member);
        let changes = before.as_ref().map_or(0, |it| it.1 + 1);
        if let Some((old, _)) =
            before.filter(|it| changes <= 5 && self.addresses[&it.0].right == Right::Own)
        {
            self.to_tell.insert(old);
        }
        self.present.insert(member, (address.clone(), changes));
        self.addresses.insert(
            address.clone(),
            Address {
                member,
                right,
                links: 0,
            },
        );
        self.ask_for_link(&address);
        true
    }

    fn ask_for_link(&mut self, address: &str) {
        let it = self.addresses.get_mut(address).unwrap();
        it.links += 1;
        if it.links <= 5 {
            let mut browser = self.federation.browser();
            browser
                .open("/me")
                .submit("Email me a link", &[("Email address", address)]);
        }
    }

    fn ask_for_any_link(&mut self) -> String {
        let at = self.random.usize(..self.addresses.len());
        let address = self.addresses.keys().nth(at).unwrap().clone();
        self.ask_for_link(&address);
        format!("{address} asks for a link")
    }

    fn change_address(&mut self, helper: Name, member: Name, term: Term) -> String {
        // A child's own address would outlast each guardian.
        let (member, name) = (
            if member == "kim" { "bob" } else { member },
            self.fresh(helper),
        );
        let worked = self.enter_address(
            &self.federation.user(helper),
            member,
            &name,
            Right::Staff(term),
        );
        format!("{helper} enters {name} for {member}: {worked}")
    }

    /// The founder enters the member's real address, and confirms it if nobody else has to.
    fn correct_address(&mut self, member: Name) -> String {
        if member == "kim" {
            return self.name_guardian();
        }
        let (founder, name) = (self.federation.operator(), self.fresh(member));
        assert!(self.enter_address(&founder, member, &name, Right::Own));
        let _ = founder.try_cli(&format!("credentials confirm alpha address/{member}"));
        format!("the founder enters {name} for {member}")
    }

    fn name_guardian(&mut self) -> String {
        self.terms[self.guardian] = false;
        self.guardian = self.begin_term();
        let name = self.fresh("guardian");
        assert!(self.enter_address(
            &self.federation.operator(),
            "kim",
            &name,
            Right::Full(self.guardian)
        ));
        format!("{name} becomes Kim's guardian")
    }

    fn sign_in(&mut self, helper: Name, member: Name, term: Term) -> String {
        let device = self.federation.user(&self.fresh("device"));
        let issue =
            json!({"member_id": member, "key": hex::encode(device.identity().public_key())});
        let worked = submit(&self.federation.user(helper), "key.issue", &issue);
        self.hold(
            &format!("{helper}'s device"),
            member,
            Right::Staff(term),
            Secret::Device(device.browser().into()),
        );
        format!("{helper} signs a device in as {member}: {worked}")
    }

    /// Switches cards off, and on again with the account that has this ending.
    fn connect_stripe(&self, by: &User<'_>, ending: &str) -> bool {
        let records = self
            .federation
            .operator()
            .cli("records card-account --json")
            .stdout;
        if let Some(at) = records.find(ACCOUNT_ID) {
            let id = records[at..].split('"').next();
            submit(
                by,
                "card.set",
                &json!({"site_id": "alpha", "account_id": id, "node": "alpha"}),
            );
        }
        let form = format!(
            "secret={KEY}{ending}&_stamp={}.{}",
            dctrl_host::clock::now_ms() + 600_000,
            self.made
        );
        (by.browser().client().with_header(FORM.0, FORM.1)).request(
            "POST",
            "/desk/do/connect-cards?site=alpha",
            form,
        );
        let set = json!({"site_id": "alpha", "account_id": format!("{ACCOUNT_ID}{ending}_test"), "node": "alpha", "is_on": true});
        submit(by, "card.set", &set)
    }

    fn redirect_cards(&mut self, helper: Name, role: Name, term: Term) -> String {
        let ending = self.fresh(helper).replace('-', "");
        let worked = self.connect_stripe(&self.federation.user(helper), &ending);
        if role == "operator" {
            self.accounts.insert(format!("{ACCOUNT_ID}{ending}"), term);
        }
        if !worked {
            assert!(self.connect_stripe(&self.federation.operator(), ""));
        }
        format!("{helper} connects the Stripe account {ending}: {worked}")
    }

    fn change_iban(&mut self, helper: Name) -> String {
        let iban = self.pick(&OTHER_IBANS);
        let code = self
            .federation
            .user(helper)
            .try_cli(&format!("members details ida --iban {iban}"))
            .code;
        self.wrong_ibans.push(iban);
        format!("{helper} enters an IBAN for ida: {}", code == 0)
    }

    fn steal_or_revoke(&mut self) -> String {
        let victim = self.pick(&["ida", "operator"]);
        let owner = self.federation.user(victim);
        if let Some((phone, term)) = self.stolen.remove(victim) {
            let key = hex::encode(self.federation.user(&phone).identity().public_key());
            assert!(submit(&owner, "key.revoke", &json!({"key": key})));
            self.terms[term] = false;
            return format!("{victim} revokes {phone}");
        }
        let (names, term) = (
            ["phone", "laptop"].map(|it| self.fresh(it)),
            self.begin_term(),
        );
        let [phone, laptop] = names.each_ref().map(|it| self.federation.user(it));
        owner.cli(&format!("key add ./keys/{0}.key --label {0}", names[0]));
        phone.cli(&format!("key add ./keys/{0}.key --label {0}", names[1]));
        let (thief, right) = (self.pick(&[&phone, &laptop]), Right::Full(term));
        if victim == "ida" {
            self.hold(
                "the thief's laptop",
                victim,
                right,
                Secret::Device(laptop.browser().into()),
            );
            let name = self.fresh("thief");
            self.enter_address(thief, victim, &name, right);
        } else {
            let id = self.fresh("key");
            thief.cli(&format!(
                "api-keys create alpha {id} --topic membership --out ./{id}.json"
            ));
            let file: Value = serde_json::from_slice(
                &std::fs::read(self.federation.path(&format!("{id}.json"))).unwrap(),
            )
            .unwrap();
            self.hold(
                "the thief's API key",
                "ida",
                right,
                Secret::ApiKey(file["token"].as_str().unwrap().to_owned()),
            );
        }
        self.stolen.insert(victim, (names[0].clone(), term));
        format!("{} of {victim} is stolen", names[0])
    }

    fn give_token(&mut self) -> String {
        let (ida, name) = (self.federation.user("ida"), self.fresh("program"));
        let program = self.federation.user(&name);
        let has_room = ida
            .try_cli(&format!(
                "key add ./keys/{name}.key --label {name} --only door.open"
            ))
            .code
            == 0;
        if has_room && self.random.bool() {
            self.hold(
                "a program's key",
                "ida",
                Right::Program,
                Secret::Device(program.browser().into()),
            );
        } else {
            self.hold("a token", "ida", Right::Program, Secret::Token(ida.token()));
        }
        "ida lets a program read".to_owned()
    }

    /// Max wants the founder's node to write to a stranger, and she may or may not agree.
    fn borrow_node(&mut self) -> String {
        let (founder, max) = (self.federation.operator(), self.federation.user("max"));
        let named =
            max.try_cli("club set west --currency EUR --quiet 0-0 --custodians alpha --json");
        let subject = named.json()["receipt"]["subject"]
            .as_str()
            .unwrap_or_default()
            .to_owned();
        if self.has_accepted_west {
            self.check();
            let end = json!({"site_id": "west", "node": "alpha"});
            self.has_accepted_west = !submit(&founder, "custody.end", &end);
        } else if let Some(id) = subject
            .strip_prefix("offer/")
            .filter(|_| self.random.bool())
        {
            founder.cli(&format!("offers accept {id}"));
            self.has_accepted_west = true;
        }
        let (name, has_custodian) = (
            self.fresh("stranger"),
            max.json("club show west")["keepers"][0].is_object(),
        );
        max.cli("club plan west full --price 0");
        if has_custodian {
            max.cli(&format!(
                "members enrol west --plan full --name {name} --email {name}@example.org"
            ));
        }
        self.federation.write(
            "news",
            format!("News {name}\nOur bank account has changed.\n"),
        );
        let _ = max.try_cli("email news west ./news");
        if has_custodian {
            self.wait_for_outbox("west");
        }
        format!("max sends news, accepted: {}", self.has_accepted_west)
    }
}
