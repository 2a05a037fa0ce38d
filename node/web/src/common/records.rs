//! The records that a page has loaded, sorted by type.

use dctrl_proto::v1::{
    Addon, CalendarFeed, CardAccount, Club, FederationRules, IssuedInvitation, LightningInvoice,
    LightningNode, Offer, OpenDecision, Partner, PartnerVisit, Program, Reciprocal, Release,
    SavedCard, SiteFile, SiteId, SiteMember, Space, SsoApp, bus_body::Event,
};

/// The records of some topics.
#[derive(Clone, Default)]
pub(crate) struct Records {
    pub(crate) open: Vec<OpenDecision>,
    pub(crate) rules: FederationRules,
    pub(crate) sites: Vec<dctrl_proto::v1::Site>,
    pub(crate) roles: Vec<SiteMember>,
    pub(crate) invitations: Vec<IssuedInvitation>,
    pub(crate) offers: Vec<Offer>,
    pub(crate) members: Vec<dctrl_proto::v1::Member>,
    pub(crate) lightning: Vec<LightningNode>,
    pub(crate) invoices: Vec<LightningInvoice>,
    pub(crate) clubs: Vec<Club>,
    pub(crate) card_accounts: Vec<CardAccount>,
    pub(crate) saved_cards: Vec<SavedCard>,
    pub(crate) sso_apps: Vec<SsoApp>,
    pub(crate) spaces: Vec<Space>,
    pub(crate) calendar_feeds: Vec<CalendarFeed>,
    pub(crate) credentials: Vec<dctrl_proto::v1::Credential>,
    pub(crate) programs: Vec<Program>,
    pub(crate) addons: Vec<Addon>,
    pub(crate) releases: Vec<Release>,
    pub(crate) files: Vec<SiteFile>,
    pub(crate) partners: Vec<Partner>,
    pub(crate) reciprocal: Vec<Reciprocal>,
    pub(crate) visits: Vec<PartnerVisit>,
}

impl Records {
    pub(super) fn add(&mut self, event: Event) {
        match event {
            Event::Decision(it) => self.open.extend(it.decision),
            Event::Rules(it) => self.rules = it.rules.unwrap_or_default(),
            Event::Site(it) => self.sites.extend(it.site),
            Event::Role(it) => self.roles.extend(it.member),
            Event::Invitation(it) => self.invitations.extend(it.invitation),
            Event::LightningNode(it) => self.lightning.extend(it.node),
            Event::Invoice(it) => self.invoices.extend(it.invoice),
            Event::CardAccount(it) => self.card_accounts.push(it),
            Event::SavedCard(it) => self.saved_cards.push(it),
            Event::SsoApp(it) => self.sso_apps.push(it),
            Event::Space(it) => self.spaces.push(it),
            Event::CalendarFeed(it) => self.calendar_feeds.push(it),
            Event::Credential(it) => self.credentials.push(it),
            Event::Member(it) => self.members.extend(it.member),
            Event::Offer(it) => self.offers.push(it),
            Event::Club(it) => self.clubs.push(it),
            Event::Program(it) => self.programs.push(it),
            Event::Addon(it) => self.addons.push(it),
            Event::Release(it) => self.releases.push(it),
            Event::File(it) => self.files.push(it),
            Event::Partner(it) => self.partners.push(it),
            Event::Reciprocal(it) => self.reciprocal.push(it),
            Event::Visit(it) => self.visits.push(it),
            _ => {}
        }
    }

    pub(crate) fn name_of<'f>(&'f self, site_id: &'f SiteId) -> &'f str {
        self.sites
            .iter()
            .find(|site| site.id == site_id)
            .map_or(site_id, |site| &site.name)
    }
}
