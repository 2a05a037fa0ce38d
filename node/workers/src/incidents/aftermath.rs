//! The incidents around the loss of a server: what a takeover would lack, and what a recovery has
//! left for people to do.

use dctrl_ledger::{
    StateRead,
    query::{self, SuccessionGap},
};
use dctrl_proto::v1::Partner;
use dctrl_ui::t;

use super::utc;

/// For how long a partner may leave messages unanswered.
const PARTNER_SILENCE_MS: u64 = 15 * 60 * 1000;

/// Each incident's id and text.
pub(super) fn all(
    state: &dyn StateRead,
    has_recovered: bool,
    now_ms: u64,
) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for (club, gap) in query::succession_gaps(state) {
        let text = match gap {
            SuccessionGap::Operator => t!("recorded-incident-no-successor", club = club.site_id),
            SuccessionGap::Custodian => {
                t!("recorded-incident-no-second-custodian", club = club.site_id)
            }
        };
        all.push((format!("succession/{}", club.site_id), text));
    }
    for (partner, _) in query::partners_of(state, "") {
        let text = of_partner(state, &partner, has_recovered, now_ms);
        all.extend(text.map(|text| (format!("partner/{}", partner.id), text)));
    }
    if has_recovered {
        for fob in query::fobs_missing_at_doors(state) {
            let id = hex::encode(&fob.id[..4]);
            let text = match fob.revoked {
                true => t!(
                    "recorded-incident-fob-blocked",
                    id = id,
                    member = fob.member_id
                ),
                false => t!(
                    "recorded-incident-fob-missing",
                    id = id,
                    member = fob.member_id
                ),
            };
            all.push((format!("fob/{}/{id}", fob.member_id), text));
        }
    }
    all
}

fn of_partner(
    state: &dyn StateRead,
    partner: &Partner,
    has_recovered: bool,
    now_ms: u64,
) -> Option<String> {
    let id = &partner.id;
    if has_recovered && partner.theirs.is_some() && !query::can_catch_up(state, partner) {
        return Some(t!("recorded-incident-partner-too-old", id = id));
    }
    let is_waiting = partner.written > partner.acknowledged && partner.is_in_force();
    if is_waiting && now_ms > partner.waiting_since_ms + PARTNER_SILENCE_MS {
        return Some(t!(
            "recorded-incident-partner-silent",
            id = id,
            time = utc(partner.waiting_since_ms)
        ));
    }
    let claims = has_recovered.then(|| query::partner_claims(state, partner))?;
    let claims = Vec::from_iter(
        claims
            .iter()
            .take(20)
            .map(|(member, sats)| format!("{member} {sats}")),
    );
    (!claims.is_empty()).then(|| {
        t!(
            "recorded-incident-partner-claims",
            id = id,
            claims = claims.join(", ")
        )
    })
}
