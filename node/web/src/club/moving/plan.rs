//! Works out the actions that bring an exported club into the admin's present one.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_auth::sealed;
use dctrl_proto::{
    site::Permission,
    v1::{
        AccountLimit, AccountOpen, AccountTerms, AccountTermsSet, Club, ClubSet, DataKeeper,
        DuesInvoice, DuesState, FobAdd, ImportedInvoice, InvoicingSet, MemberFieldsSet, MemberId,
        Membership, MembershipImport, MembershipSet, PersonalDetails, Refusal, SiteGrant, SiteId,
        Standing, dctrl_server::Dctrl,
    },
};

use super::file::{ClubFile, Person};
use crate::{
    admin::{Admin, fresh_id},
    club::admin_fobs,
    common::{error::invalid, service::all_pages},
    signing::Plan,
};

/// The file's settings and plans, with what belongs to this federation.
fn club(own: &Club, brought: &Club) -> Result<Club, Refusal> {
    let differs = own
        .plans
        .iter()
        .find(|plan| brought.plan(&plan.id).is_some_and(|other| other != *plan));
    if let Some(plan) = differs {
        return Err(invalid(t!("plan-this-club-has-another", plan = plan.name)));
    }
    if !own.plans.is_empty() && own.currency != brought.currency {
        return Err(invalid(t!("plan-this-club-has-plans")));
    }
    let others = own
        .plans
        .iter()
        .filter(|plan| brought.plan(&plan.id).is_none());
    Ok(Club {
        site_id: own.site_id.clone(),
        plans: brought.plans.iter().chain(others).cloned().collect(),
        keepers: own.keepers.clone(),
        biller: own.biller.clone(),
        report_to: own.report_to.clone(),
        statement_until: own.statement_until.clone(),
        ..brought.clone()
    })
}

fn invoice(open: &DuesInvoice) -> ImportedInvoice {
    ImportedInvoice {
        count: open
            .id
            .rsplit('.')
            .next()
            .and_then(|count| count.parse().ok())
            .unwrap_or_default(),
        plan_id: open.plan_id.clone(),
        from_on: open.from_on.clone(),
        to_on: open.to_on.clone(),
        due_on: open.due_on.clone(),
        pay_by: open.pay_by.clone(),
        lock_on: open.lock_on.clone(),
        amount: open.open_amount(),
        stage: open.stage,
        is_disputed: open.state() == DuesState::Disputed,
        number: open.number.clone(),
        tax_basis_points: open.tax_basis_points,
        tax_tenths: open.tax_tenths,
    }
}

/// What is known about the club that people are brought into.
struct Target {
    site_id: SiteId,
    has_biller: bool,
    custodians: Vec<DataKeeper>,
    /// Everybody's id here, by their id in the file.
    ids: BTreeMap<MemberId, MemberId>,
    /// Those whom an earlier attempt has brought.
    arrived: BTreeSet<MemberId>,
    /// The numbers in the references of those who were here before.
    references: BTreeSet<u32>,
    /// Above those and all in the file.
    free_references: u32,
    has_account: BTreeSet<MemberId>,
    fobs: BTreeSet<Vec<u8>>,
}

/// Everybody's id here by their id in the file, and those who are here already.
fn ids_here(
    file: &ClubFile,
    present: &[crate::admin::people::Person],
    mut taken: BTreeSet<MemberId>,
) -> (BTreeMap<MemberId, MemberId>, BTreeSet<MemberId>) {
    let (mut ids, mut arrived) = (BTreeMap::new(), BTreeSet::new());
    // Somebody who has got another reference here is known by name and day of joining.
    let mark = |name: &str, view: &dctrl_proto::v1::MembershipView| {
        (
            name.to_owned(),
            view.membership.as_ref().map(|it| it.joined_on.clone()),
        )
    };
    let mut here = BTreeMap::<_, Vec<&MemberId>>::new();
    present.iter().rev().for_each(|one| {
        here.entry(mark(&one.name, &one.view))
            .or_default()
            .push(&one.id)
    });
    for one in &file.people {
        let id = match here.get_mut(&mark(&one.name, &one.view)).and_then(Vec::pop) {
            Some(id) => id.clone(),
            // The list of a site does not show the full names of its guests.
            None if one.view.membership.is_none()
                && present
                    .iter()
                    .any(|it| it.id == one.id && it.view.membership.is_none()) =>
            {
                one.id.clone()
            }
            None if taken.contains(&one.id) => fresh_id(&one.id, |id| {
                taken.contains(&MemberId::from(id)) || file.people.iter().any(|it| it.id == id)
            })
            .into(),
            None => one.id.clone(),
        };
        arrived.extend((!taken.insert(id.clone())).then(|| id.clone()));
        ids.insert(one.id.clone(), id);
    }
    (ids, arrived)
}

impl Target {
    async fn of(admin: &Admin, file: &ClubFile) -> Result<Self, Refusal> {
        let taken: BTreeSet<MemberId> = all_pages!(admin, list_members, members)
            .into_iter()
            .map(|member| member.id)
            .collect();
        let present = Vec::from_iter(admin.people().await?.all().cloned());
        let number = |view: &dctrl_proto::v1::MembershipView| {
            view.membership
                .as_ref()
                .map(Membership::number_in_references)
        };
        let (ids, arrived) = ids_here(file, &present, taken);
        let accounts = admin
            .accounts(&admin.site_id, &MemberId::NONE)
            .await?
            .accounts;
        Ok(Self {
            site_id: admin.site_id.clone(),
            has_biller: !admin.require_club()?.biller.is_empty(),
            custodians: admin.club_reply(&admin.site_id).await?.keepers,
            references: present.iter().filter_map(|one| number(&one.view)).collect(),
            free_references: present
                .iter()
                .map(|one| &*one.view)
                .chain(file.people.iter().map(|one| &one.view))
                .filter_map(number)
                .max()
                .unwrap_or(0),
            has_account: accounts
                .into_iter()
                .filter(|it| it.has_opening_balance)
                .map(|it| it.member_id)
                .collect(),
            fobs: admin_fobs::issued(admin)
                .await?
                .into_iter()
                .map(|fob| fob.id)
                .collect(),
            ids,
            arrived,
        })
    }

    /// The number of an imported member's references. It stays unless somebody here has it.
    fn reference(&self, before: u32) -> u32 {
        if self.references.contains(&before) {
            self.free_references + before
        } else {
            before
        }
    }

    fn import(&self, person: &Person, id: &MemberId) -> Result<MembershipImport, Refusal> {
        let (view, before) = (
            &person.view,
            person.view.membership.clone().unwrap_or_default(),
        );
        let mut terms = before.terms.clone();
        if let Some(terms) = &mut terms {
            terms.payer_id = self
                .ids
                .get(&terms.payer_id)
                .unwrap_or(&terms.payer_id)
                .clone();
            terms.by_biller &= self.has_biller;
        }
        let mut details = view.details.clone().unwrap_or_default();
        if details.name.is_empty() {
            details = PersonalDetails {
                name: person.name.clone(),
                ..details
            };
        }
        Ok(MembershipImport {
            standing: before.standing,
            reference_number: self.reference(before.number_in_references()),
            invoices: before.invoices,
            credit_amount: before.credit_amount,
            own_notice: before.own_notice,
            is_new: before.is_new,
            only_essential: view.person.as_ref().is_some_and(|it| it.only_essential),
            open: view.open.iter().map(invoice).collect(),
            last_on: before.last_on,
            membership: Some(MembershipSet {
                member_id: id.clone(),
                site_id: self.site_id.clone(),
                terms,
                joined_on: before.joined_on,
                billed_from: before.next_on,
                details: Some(sealed::seal(id, details, &self.custodians)?),
                only_new: true,
                ..Default::default()
            }),
        })
    }

    fn add(&self, plan: &mut Plan, person: &Person) -> Result<(), Refusal> {
        let (site_id, member_id) = (|| self.site_id.clone(), || self.ids[&person.id].clone());
        let label = |step: &mut crate::signing::Step| step.label.clone_from(&person.name);
        if !self.arrived.contains(&member_id()) {
            label(plan.add(&self.import(person, &member_id())?));
            // An operator is somebody whom the federation knows by their key, so that role is given by hand.
            let roles = Vec::from_iter(
                person
                    .roles
                    .iter()
                    .filter(|role| *role != "operator")
                    .cloned(),
            );
            if roles.iter().any(|role| role != "member" && role != "guest") {
                label(plan.add(&SiteGrant {
                    site_id: site_id(),
                    member_id: member_id(),
                    roles,
                }));
            }
        }
        for account in person
            .account
            .iter()
            .filter(|_| !self.has_account.contains(&member_id()))
        {
            if account.balance != 0 {
                label(plan.add(&AccountOpen {
                    site_id: site_id(),
                    member_id: member_id(),
                    amount: account.balance.unsigned_abs(),
                    owes: account.balance < 0,
                    ..Default::default()
                }));
            }
            if account.credit_limit.is_some() {
                label(plan.add(&AccountLimit {
                    site_id: site_id(),
                    member_id: member_id(),
                    credit_limit: account.credit_limit,
                }));
            }
        }
        Ok(())
    }

    fn add_fobs(&self, plan: &mut Plan, person: &Person) {
        let member_id = &self.ids[&person.id];
        for fob in person
            .fobs
            .iter()
            .filter(|fob| !self.fobs.contains(&fob.id) && self.arrived.contains(member_id))
        {
            let add = FobAdd {
                site_id: self.site_id.clone(),
                member_id: member_id.clone(),
                fob_id: fob.id.clone(),
                label: fob.label.clone(),
            };
            plan.add(&add).label.clone_from(&person.name);
        }
    }

    /// What does not arrive as it was.
    fn notes(&self, file: &ClubFile) -> Vec<String> {
        let who = |is: &dyn Fn(&Person) -> bool| {
            Some(
                Vec::from_iter(
                    file.people
                        .iter()
                        .filter(|one| is(one))
                        .map(|one| one.name.as_str()),
                )
                .join(", "),
            )
            .filter(|it| !it.is_empty())
        };
        let has = |one: &Person, is: &dyn Fn(&Membership) -> bool| {
            one.view.membership.as_ref().is_some_and(is)
        };
        let all = [
            who(&|one| {
                !self.arrived.contains(&self.ids[&one.id])
                    && has(one, &|it| {
                        self.references.contains(&it.number_in_references())
                    })
            })
            .map(|names| t!("plan-somebody-here-has-same", names = names)),
            who(&|one| {
                has(one, &|it| {
                    it.pause.is_some() || it.next_change.is_some() || it.rebate_amount > 0
                })
            })
            .map(|names| t!("change-do-not-move", names = names)),
            (!file.club.documents.is_empty()
                || file.club.plans.iter().any(|it| it.next_price.is_some()))
            .then(|| t!("legal-do-not-move")),
            who(&is_applicant).map(|names| t!("plan-open-applications-are-not", names = names)),
            who(&|one| has(one, &|it| it.standing() == Standing::Suspended))
                .map(|names| t!("plan-suspend-these-members-again", names = names)),
            who(&|one| {
                one.view.credit_sats > dctrl_proto::v1::Sats::ZERO
                    || one
                        .account
                        .as_ref()
                        .is_some_and(|it| it.deposits != 0 || it.shares != 0)
            })
            .map(|names| t!("plan-bitcoin-paid-in-advance", names = names)),
            who(&|one| file.fob_key.is_none() && !one.fobs.is_empty())
                .map(|_| t!("plan-file-has-no-fob")),
        ];
        all.into_iter().flatten().collect()
    }
}

fn is_applicant(person: &Person) -> bool {
    person
        .view
        .membership
        .as_ref()
        .is_some_and(|it| it.standing() == Standing::Applied)
}

fn is_paid_for(person: &Person) -> bool {
    person
        .view
        .membership
        .as_ref()
        .is_some_and(|it| !it.payer_id().is_empty())
}

/// A part of an import. Each is signed only after the one before it, on which it builds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Club,
    People,
    Families,
    Fobs,
}

impl Part {
    /// Those that this file has, in order.
    pub(super) fn all(file: &ClubFile) -> Vec<Self> {
        let any = |is: fn(&Person) -> bool| file.people.iter().any(is);
        let all = [
            (Self::Club, true),
            (Self::People, true),
            (Self::Families, any(is_paid_for)),
            (Self::Fobs, any(|one| !one.fobs.is_empty())),
        ];
        all.into_iter()
            .filter_map(|(part, is_there)| is_there.then_some(part))
            .collect()
    }

    pub(super) fn button(self) -> String {
        match self {
            Self::Club => t!("plan-import-settings-and-plans"),
            Self::People => t!("plan-import-members"),
            Self::Families => t!("plan-import-their-families"),
            Self::Fobs => t!("plan-import-fobs"),
        }
    }
}

/// The actions of one part, and notes for the person who imports. After a failure, importing again adds
/// what is missing.
pub(super) async fn of(
    admin: &Admin,
    file: &ClubFile,
    part: Part,
) -> Result<(Plan, Vec<String>), Refusal> {
    admin.require(Permission::Manage)?;
    let (mut plan, target) = (Plan::default(), Target::of(admin, file).await?);
    let mut people = file.people.iter().filter(|one| !is_applicant(one));
    match part {
        Part::Club => {
            plan.add(&ClubSet {
                club: Some(club(admin.require_club()?, &file.club)?),
            });
            if admin.require_club()?.fields.is_empty() && !file.club.fields.is_empty() {
                plan.add(&MemberFieldsSet {
                    site_id: admin.site_id.clone(),
                    fields: file.club.fields.clone(),
                });
            }
            if let Some(mut details) = file.invoicing.clone() {
                // The old federation has used this year's first numbers, so a new series begins.
                details.number_prefix = format!("M{:.11}", details.number_prefix);
                plan.add(&InvoicingSet {
                    site_id: admin.site_id.clone(),
                    invoicing: Some(details),
                    logo: None,
                });
            }
            if let Some(terms) = file.account_terms.clone() {
                plan.add(&AccountTermsSet {
                    terms: Some(AccountTerms {
                        site_id: admin.site_id.clone(),
                        ..terms
                    }),
                });
            }
        }
        Part::Fobs => people.for_each(|person| target.add_fobs(&mut plan, person)),
        _ => people.try_for_each(|person| {
            if is_paid_for(person) == (part == Part::Families) {
                target.add(&mut plan, person)
            } else {
                Ok(())
            }
        })?,
    }
    Ok((plan, target.notes(file)))
}
