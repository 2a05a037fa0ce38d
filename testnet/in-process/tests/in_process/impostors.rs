//! People get and lose roles, devices and guardians, and keep every credential that they ever saw.
//!
//! After each step, all of those are tried. Nobody may read, sign in to the application, claim or receive
//! money as somebody else, beyond what `docs/security.md` allows. `DCTRL_SEED` plays another history, and
//! `DCTRL_SEEDS` so many from there on.

mod checks;
mod steps;

use std::collections::{BTreeMap, BTreeSet};

use dctrl_in_process::{Browser, Federation, Options};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_stripe_stand_in::StandIn;

const STEPS: usize = 45;
const APP_SECRET: &str = "a-secret-of-the-wiki-that-is-long-enough";
/// Its SHA-256.
const APP_DIGEST: &str = "4c33d70b0655c3996813f1cc9d0b059a58481e55355526dac2bdbcdca475bf9f";
const APP_URL: &str = "https://wiki.example/back";
const FORM: (&str, &str) = ("content-type", "application/x-www-form-urlencoded");

type Name = &'static str;

/// The members, with their names. Ida has a device of her own, Bob only email, and Kim a guardian.
const MEMBERS: [(Name, &str); 3] = [
    ("ida", "Ida Berg"),
    ("bob", "Bob Stone"),
    ("kim", "Kim Lind"),
];
const HELPERS: [Name; 2] = ["tom", "sam"];

/// A period in which somebody has a role, a guardianship or a stolen device. It never comes back.
type Term = usize;

/// Why somebody may have a credential, and until when.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Right {
    /// It is the member's own.
    Own,
    /// A guardian or a thief can do all that the member can, while the term lasts.
    Full(Term),
    /// Staff can sign a member in for everyday use, while the term lasts.
    Staff(Term),
    /// The member has given it to a program, to read with.
    Program,
}

enum Secret {
    Device(Box<Browser>),
    Token(String),
    ApiKey(String),
    /// An application's access token.
    Session(String),
}

struct Held {
    /// How it came about, for the report.
    story: String,
    member: Name,
    right: Right,
    secret: Secret,
    was_tried: bool,
}

#[derive(Clone)]
struct Address {
    member: Name,
    right: Right,
    /// A node sends only so many links to one address.
    links: usize,
}

/// What really is the case, which the federation cannot know.
struct World<'f> {
    federation: &'f Federation,
    stripe: &'f StandIn,
    random: fastrand::Rng,
    app_id: String,
    /// Whether each term still lasts.
    terms: Vec<bool>,
    roles: BTreeMap<Name, (Name, Term)>,
    guardian: Term,
    /// By victim: the key file of the stolen device.
    stolen: BTreeMap<Name, (String, Term)>,
    addresses: BTreeMap<String, Address>,
    /// By member: the address in their details, and how often it has been changed.
    present: BTreeMap<Name, (String, usize)>,
    /// Those that have to hear that they were replaced.
    to_tell: BTreeSet<String>,
    /// Who has connected each Stripe account besides the club's, if they were allowed to.
    accounts: BTreeMap<String, Term>,
    /// The IBANs that others have entered for Ida since her claim.
    wrong_ibans: Vec<Name>,
    has_accepted_west: bool,
    held: Vec<Held>,
    made: usize,
    history: Vec<String>,
    /// By kind: the first example.
    faults: BTreeMap<&'static str, String>,
}

impl World<'_> {
    fn begin_term(&mut self) -> Term {
        self.terms.push(true);
        self.terms.len() - 1
    }

    fn lasts(&self, right: Right) -> bool {
        match right {
            Right::Full(term) | Right::Staff(term) => self.terms[term],
            Right::Own | Right::Program => true,
        }
    }

    /// A name that nothing has had yet.
    fn fresh(&mut self, start: &str) -> String {
        self.made += 1;
        format!("{start}-{}", self.made)
    }

    fn fault(&mut self, kind: &'static str, what: &str) {
        let report = format!("{what}, after:\n  {}", self.history.join("\n  "));
        self.faults.entry(kind).or_insert(report);
    }
}

fn play(seed: u64, protocol_version: u32) -> BTreeMap<&'static str, String> {
    let stripe = StandIn::start("eur");
    let federation = Federation::start_with(&Options {
        settings: format!("[cards]\nurl = '{}'\nallow_test_keys = true", stripe.url()),
        has_bitcoin: false,
        protocol_version,
        ..Options::default()
    });
    let mut world = World::found(&federation, &stripe, seed);
    for _ in 0..STEPS {
        world.step();
        world.check();
    }
    world.faults
}

#[test]
fn nobody_acts_signs_in_or_receives_money_as_somebody_else() {
    let number = |name| std::env::var(name).map_or(1, |it| it.parse().unwrap());
    for seed in (number("DCTRL_SEED")..).take(number("DCTRL_SEEDS") as usize) {
        let faults = play(seed, NEWEST);
        let all = Vec::from_iter(
            faults
                .iter()
                .map(|(kind, report)| format!("{kind}: {report}")),
        );
        assert!(all.is_empty(), "DCTRL_SEED={seed}\n{}", all.join("\n"));
    }
}

#[test]
#[ignore = "simulation"]
fn the_same_history_finds_the_faults_of_the_released_protocol_version() {
    let faults = play(1, OLDEST);
    assert!(faults.len() >= 5, "{:?}", faults.keys());
    println!("{:?}", faults.keys());
}
