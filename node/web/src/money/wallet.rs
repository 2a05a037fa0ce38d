//! The guided steps that add the shared wallet or replace it: collect the copayers' keys, compare the
//! first address, approve, and sweep the old coins.

use axum::response::Response;
use bitcoin::{Network, NetworkKind};
use dctrl_proto::v1::{
    Copayer, Decision, DecisionPropose, GetBalancesRequest, MemberId, PayoutPropose, PayoutRules,
    Refusal, Sats, dctrl_server::Dctrl, decision::Kind,
};
use dctrl_ui::{
    components::{form, qr},
    features::{decisions, wallet},
    format::money,
};
use dctrl_wallet::{Key, Wallet};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts, people::People},
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        response::download,
        time,
    },
    federation::decisions::PROPOSAL_DAYS,
    forms::{self, Form},
};

const PATH: &str = "/desk/wallet";
/// Rows that the form has for further copayers.
const SPARE_ROWS: usize = 2;

register! {
    member(PATH, ANY, get(page).post(compare)).help("treasurers/wallet").under("/desk/bitcoin");
}

/// What the form says, as it was typed.
struct Draft {
    network: String,
    threshold: String,
    /// Each copayer's id and key.
    rows: Vec<(String, String)>,
}

impl Draft {
    fn posted(posted: &PostedForm) -> Self {
        let row = |at| {
            (
                posted.text(&format!("member-{at}")).to_owned(),
                posted.text(&format!("key-{at}")).to_owned(),
            )
        };
        let rows = (0..dctrl_wallet::KEYS_MAX)
            .map(row)
            .filter(|(id, key)| !id.is_empty() || !key.is_empty());
        Self {
            network: posted.text("network").to_owned(),
            threshold: posted.text("threshold").to_owned(),
            rows: rows.collect(),
        }
    }

    /// The current wallet, to start from.
    fn current(wallet: Option<&Wallet>, rules: &PayoutRules) -> Self {
        let row = |key: &Key| {
            let owner = rules
                .copayers
                .iter()
                .find(|it| it.fingerprint == key.fingerprint.as_bytes());
            (
                owner.map(|it| it.member_id.to_string()).unwrap_or_default(),
                key.to_string(),
            )
        };
        Self {
            network: wallet.map_or(Network::Bitcoin, Wallet::network).to_string(),
            threshold: wallet.map_or(2, Wallet::threshold).to_string(),
            rows: wallet.iter().flat_map(|it| it.keys()).map(row).collect(),
        }
    }

    fn wallet(&self, people: &People) -> Result<(Wallet, Vec<Copayer>), String> {
        let network: Network = self
            .network
            .parse()
            .map_err(|_| t!("wallet-choose-bitcoin-network"))?;
        let (mut keys, mut copayers) = (Vec::<Key>::new(), Vec::<Copayer>::new());
        for (id, text) in &self.rows {
            let member_id = MemberId::from(id.as_str());
            let name = people.names.of(&member_id);
            let key = match Key::find(text) {
                _ if id.is_empty() => return Err(t!("wallet-choose-whose-each-key")),
                _ if text.contains("prv") && Key::find(text).is_none() => {
                    return Err(t!("wallet-key-of-is-private", name = name));
                }
                None => return Err(t!("wallet-key-of-cannot-be", name = name)),
                Some(key) if key.xpub.network != NetworkKind::from(network) => {
                    return Err(t!("wallet-key-of-is-for", name = name));
                }
                Some(key) => key,
            };
            if keys.iter().any(|it| it.fingerprint == key.fingerprint)
                || copayers.iter().any(|it| it.member_id == member_id)
            {
                return Err(t!("wallet-or-their-key-is", name = name));
            }
            copayers.push(Copayer {
                member_id,
                fingerprint: key.fingerprint.as_bytes().into(),
            });
            keys.push(key);
        }
        if keys.len() < 2 {
            return Err(t!("wallet-wallet-needs-at-least"));
        }
        let threshold = self
            .threshold
            .parse()
            .ok()
            .filter(|it| (1..=keys.len()).contains(it));
        let threshold =
            threshold.ok_or_else(|| t!("wallet-payout-can-need-1", all = keys.len()))?;
        let wallet = Wallet::of(threshold, &keys, network)
            .map_err(|problems| dctrl_ui::text::recorded(&problems[0].to_string()))?;
        Ok((wallet, copayers))
    }
}

/// The rules for payouts, and since when they hold.
async fn rules(admin: &Admin) -> Result<(PayoutRules, u64), Refusal> {
    let decided = admin.records(&["rules"]).await?.rules;
    let genesis = &admin.site().service.gateway().identity.genesis;
    Ok((
        decisions::present(&decided, genesis).1,
        decided.payouts_since_height,
    ))
}

fn title(admin: &Admin) -> String {
    if admin.site().has_wallet() {
        t!("wallet-replace-wallet")
    } else {
        t!("wallet-add-bitcoin-wallet")
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let current = wallet::current(&admin.site().service.gateway().wallets());
    if let Some(descriptor) = current
        .as_ref()
        .and_then(Wallet::multipath)
        .filter(|_| admin.params.text("format") == "descriptor")
    {
        return Ok(download(
            "wallet.txt",
            "text/plain; charset=utf-8",
            descriptor + "\n",
        ));
    }
    let draft = Draft::current(current.as_ref(), &rules(&admin).await?.0);
    let content = html! {
        (sweep(&admin).await?)
        @if let Some(it) = &current {
            @let export = parts::link(&t!("wallet-download-descriptor"), &admin.link(&[("format", "descriptor")]));
            (parts::card(&t!("wallet-current-wallet"), &export, &parts::facts(&[
                (t!("wallet-signatures-for-payout"), t!("common-up-of-all", up = it.threshold(), all = it.keys().len())),
                (t!("wallet-first-address"), wallet::first_address(it)),
            ])))
        }
        @if admin.is("operator") { @if current.is_some() { p { (t!("wallet-to-change-copayers-or")) } } (keys(&admin, &draft, &*admin.federation_people().await?, "")) }
    };
    Ok(admin.show(&title(&admin), &html! {}, &content))
}

fn keys(admin: &Admin, draft: &Draft, people: &People, fault: &str) -> Markup {
    let networks = [
        ("bitcoin", t!("wallet-bitcoin-with-real-money")),
        ("signet", t!("wallet-signet-for-testing")),
        ("testnet4", t!("wallet-testnet4-for-testing")),
        ("regtest", t!("wallet-regtest-on-your-own")),
    ];
    let chosen = Vec::from_iter(draft.rows.iter().map(|(id, _)| id.as_str()));
    let (members, empty) = (
        admin.picker(people, &chosen),
        (String::new(), String::new()),
    );
    let rows = draft
        .rows
        .iter()
        .chain(std::iter::repeat(&empty))
        .take((draft.rows.len() + SPARE_ROWS).clamp(3, dctrl_wallet::KEYS_MAX));
    let content = html! {
        @if !fault.is_empty() { p class="fault" role="alert" { (fault) } }
        p { (t!("wallet-each-copayer-makes-multisignature")) }
        @if !admin.site().has_wallet() { p { (t!("wallet-before-you-propose-wallet")) " " a href="/desk/server?bitcoin=1" { (t!("wallet-set-up-this-servers")) } } }
        // The form that comes back has more rows than this page, so it needs all members at once.
        form method="post" action={(PATH) "?pick=all"} {
            @if admin.site().has_wallet() { (form::hidden("network", &draft.network)) }
            @else { label { (t!("wallet-network")) (forms::select("network", &networks.map(|(id, name)| (id.to_owned(), name)), &draft.network, false, true)) } }
            @for (at, (member_id, key)) in rows.enumerate() {
                label { (t!("wallet-copayer", number = at + 1)) (members.select(&format!("member-{at}"), member_id, true, false)) }
                (form::lines(&t!("wallet-public-key-of-copayer", number = at + 1), &format!("key-{at}"), key, 2))
            }
            (form::line(&t!("wallet-signatures-that-payout-needs"), "threshold", &draft.threshold))
            div class="acts" { button class="act" { (t!("wallet-show-first-address")) } }
        }
    };
    parts::card(&t!("wallet-step-1-of-4"), &html! {}, &content)
}

/// `POST /desk/wallet`. It signs nothing yet.
async fn compare(admin: Admin, posted: PostedForm) -> Result<Response, ErrorPage> {
    let (draft, people) = (Draft::posted(&posted), admin.federation_people().await?);
    let (new, copayers) = match draft.wallet(&people) {
        Ok(read) => read,
        Err(fault) => {
            return Ok(admin.show(
                &title(&admin),
                &html! {},
                &keys(&admin, &draft, &people, &fault),
            ));
        }
    };
    let (before, rules_since_height) = rules(&admin).await?;
    let names: Vec<&str> = copayers
        .iter()
        .map(|it| people.names.of(&it.member_id))
        .collect();
    let kind = Some(Kind::Wallet(wallet::change(&new, copayers.clone(), before)));
    let decision = Decision {
        kind,
        rules_since_height,
        expires_at_ms: time::in_days(PROPOSAL_DAYS),
        ..Decision::default()
    };
    let descriptor = new
        .multipath()
        .ok_or_else(|| invalid(t!("wallet-new-wallet-cannot-be")))?;
    let compared = html! { label class="tick" { input type="checkbox"  required; (t!("wallet-every-copayer-sees-this")) } };
    let propose = Form::new::<DecisionPropose>(PATH, json!({"decision": decision}))
        .with(&compared)
        .fields(&["decision.reason"], &admin.choices());
    let step = html! {
        p { (t!("wallet-of-these-copayers-will", needed = new.threshold(), names = names.join(", "))) }
        @if new.threshold() == 1 { p class="fault" { (t!("wallet-with-one-signature-any")) } }
        @if new.threshold() == names.len() { p class="fault" { (t!("wallet-if-single-copayer-loses")) } }
        p { (t!("wallet-each-of-them-imports")) }
        code class="code" id="descriptor" { (descriptor) }
        details { summary { (t!("wallet-as-qr-code")) } (qr::code(&descriptor, &t!("wallet-descriptor-as-qr-code"))) }
        p { (t!("wallet-their-wallet-then-has")) }
        code class="code" id="first-address" { (wallet::first_address(&new)) }
    };
    let approve = html! {
        p { (t!("wallet-wallet-is-used-as")) }
        @if !admin.site().has_wallet() { p { (t!("wallet-wallet-can-be-replaced")) } }
        (propose.main().inline(&t!("wallet-propose-this-wallet")))
    };
    let content = html! {
        (parts::card(&t!("wallet-step-2-of-4"), &html! {}, &step))
        (parts::card(&t!("wallet-step-3-of-4"), &html! {}, &approve))
        details { summary { (t!("wallet-change-keys")) } (keys(&admin, &draft, &people, "")) }
    };
    Ok(admin.show(&title(&admin), &html! {}, &content))
}

/// The card for coins that are still in an earlier wallet.
pub(super) async fn sweep(admin: &Admin) -> Result<Markup, Refusal> {
    let request = GetBalancesRequest {
        prefix: "asset:bitcoin".to_owned(),
    };
    let left = admin
        .call(request, |api, it| api.get_balances(it))
        .await?
        .cover
        .unwrap_or_default()
        .unswept_sats;
    let form = Form::new::<PayoutPropose>(
        "/desk/bitcoin",
        json!({"sweep": true, "purpose": wallet::sweep_purpose()}),
    );
    let content = html! {
        p { (t!("wallet-are-still-in-earlier", sats = money::sats(left))) }
        @if admin.is("operator") || admin.is("copayer") { (form.main().inline(&t!("wallet-propose-sweep"))) }
    };
    Ok(
        html! { @if left > Sats::ZERO { (parts::card(&t!("wallet-step-4-of-4"), &html! {}, &content)) } },
    )
}
