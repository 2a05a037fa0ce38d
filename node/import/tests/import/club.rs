//! A club that keeps what imports submit, as the ledger would.

use dctrl_import::matching::members::{Actions, Extras, Importer, PlannedAction, unknown_ids};
use dctrl_import::matching::undo::{self, Records};
use dctrl_import::matching::{Effect, Outcome, balances::Balances, fobs::Fobs};
use dctrl_proto::v1::*;
use dctrl_proto::{calendar::Day, fob::Tap};
use dctrl_ui::parse::Digits;

#[derive(Default)]
pub(crate) struct Lab {
    pub(crate) present: Vec<MembershipView>,
    pub(crate) fobs: Vec<Fob>,
    pub(crate) accounts: Vec<SiteAccount>,
    pub(crate) billed_from: Option<String>,
    pub(crate) columns: Vec<(String, String)>,
    pub(crate) imports: u64,
    pub(crate) has_no_default_plan: bool,
}

fn club() -> Club {
    let plan = |id: &str| DuesPlan {
        id: id.into(),
        name: id.into(),
        months: 1,
        ..Default::default()
    };
    Club {
        site_id: "lab".into(),
        plans: vec![plan("full"), plan("half"), plan("family")],
        ..Default::default()
    }
}

pub(crate) fn effects(all: &[Outcome]) -> Vec<Effect> {
    all.iter().map(|it| it.effect).collect()
}

impl Lab {
    pub(crate) fn with(list: &str) -> Self {
        let mut lab = Self::default();
        assert!(lab.import(list).iter().all(|it| it.effect == Effect::Add));
        lab
    }

    /// Ids that begin with `new` are free in the federation.
    pub(crate) fn plan(&self, list: &str) -> Vec<(Outcome, Actions)> {
        let options = dctrl_import::Options {
            columns: self.columns.clone(),
            ..crate::options()
        };
        let mut rows = dctrl_import::members::read(list.as_bytes(), &options)
            .unwrap()
            .rows;
        let (club, today) = (club(), Day(options.today));
        let tap = |number| Tap::new(&[7; 32], number);
        let fobs = Fobs::read(&mut rows, &club.site_id, tap, Digits::Listed, today).unwrap();
        let terms = AccountTerms {
            currency: "EUR".into(),
            ..Default::default()
        };
        let mut extras = Extras {
            fobs: fobs.with_issued(self.fobs.clone(), &self.present),
            balances: Balances::read(&mut rows, terms, &self.accounts),
            free_ids: unknown_ids(&rows, &self.present),
        };
        extras.free_ids.retain(|id| id.starts_with("new"));
        let importer = Importer {
            is_unpaid: false,

            club: &club,
            today,
            plan: (!self.has_no_default_plan).then(|| "full".into()),
            billed_from: self.billed_from.clone(),
            import_ms: 1_000 + self.imports,
        };
        importer.plan(&rows, &self.present, extras)
    }

    pub(crate) fn import(&mut self, list: &str) -> Vec<Outcome> {
        self.imports += 1;
        let mut all = Vec::new();
        for (outcome, actions) in self.plan(list) {
            actions.member.into_iter().for_each(|it| self.set(it));
            for add in actions.fobs {
                self.fobs.retain(|fob| fob.id != add.fob_id);
                self.fobs.push(Fob {
                    id: add.fob_id,
                    member_id: add.member_id,
                    ..Fob::default()
                });
            }
            actions.balance.into_iter().for_each(|it| self.open(&it));
            all.push(outcome);
        }
        all
    }

    pub(crate) fn undo(&mut self) -> Vec<Outcome> {
        let records = Records {
            club: &club(),
            present: &Vec::from_iter(&self.present),
            fobs: &self.fobs,
            accounts: &self.accounts,
            invoices: &[],
        };
        let mut all = Vec::new();
        for (outcome, it) in undo::plan(&records, undo::imports(&self.present)[0].import_ms) {
            let it = it.unwrap_or_default();
            for fob in &mut self.fobs {
                fob.revoked |= it.fobs.iter().any(|revoke| revoke.fob_id == fob.id);
            }
            it.balance.into_iter().for_each(|it| self.open(&it));
            it.restore.into_iter().for_each(|it| self.set(it));
            if let Some((end, _)) = it.strike {
                let view = self.view(&end.member_id);
                let one = view.membership.as_mut().unwrap();
                one.set_standing(Standing::Left);
                (one.joined_on, one.last_import, view.details) = Default::default();
            }
            all.push(outcome);
        }
        all
    }

    pub(crate) fn view(&mut self, id: &str) -> &mut MembershipView {
        let is_it = |view: &MembershipView| view.membership.as_ref().unwrap().member_id == id;
        let at = self.present.iter().position(is_it).unwrap_or_else(|| {
            self.present.push(MembershipView::default());
            self.present.len() - 1
        });
        &mut self.present[at]
    }

    pub(crate) fn details(&mut self, id: &str) -> PersonalDetails {
        self.view(id).details.clone().unwrap()
    }

    fn set(&mut self, PlannedAction { set, details }: PlannedAction) {
        let view = self.view(&set.member_id);
        let is_added = view.membership.is_none();
        assert!(is_added || !set.only_new);
        let person = view.person.get_or_insert_default();
        person.version += 1;
        let one = view.membership.get_or_insert_default();
        if !one.standing().runs() {
            one.joined_on = set.joined_on.max("1900-01-01".into());
            one.billed_from = set.billed_from;
            one.set_standing(Standing::Active);
        }
        (one.member_id, one.terms, view.details) = (set.member_id, set.terms, details);
        let mark = ImportMark {
            import_ms: set.import_ms,
            person_version: person.version,
            is_added,
        };
        one.last_import = (set.import_ms > 0).then_some(mark);
    }

    fn open(&mut self, open: &AccountOpen) {
        self.accounts.retain(|it| it.member_id != open.member_id);
        self.accounts.extend((!open.undo).then(|| SiteAccount {
            member_id: open.member_id.clone(),
            balance: open.amount.cast_signed() * if open.owes { -1 } else { 1 },
            has_opening_balance: true,
            ..Default::default()
        }));
    }
}
