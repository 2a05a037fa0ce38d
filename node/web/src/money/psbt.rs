//! Hands a payout's transaction to a copayer's wallet, and takes the signatures back.

use axum::{extract::Path, response::Response};
use bitcoin::Psbt;
use dctrl_import::psbt::{
    decoded,
    parts::{self as qr_parts, PartFormat},
};
use dctrl_proto::v1::{GetPayoutRequest, Payout, PayoutSign, Refusal, dctrl_server::Dctrl};
use dctrl_ui::{
    components::{form, qr},
    features::wallet,
};
use dctrl_wallet::{PSBT_BYTES_MAX, add_previous, take_signatures};
use maud::{Markup, html};
use serde_json::json;

use super::payout;
use crate::{
    admin::{Admin, parts},
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        response::download,
    },
    signing::Plan,
};

register! {
    member("/desk/bitcoin/{payout}/psbt", ANY, get(file));
    member("/desk/do/sign-payout", ANY, with_file(composed(hand_in)));
}

fn ordered(payout: &Payout) -> Result<Psbt, Refusal> {
    let bytes = payout
        .versions
        .last()
        .map_or(&[][..], |version| &version.psbt);
    Psbt::deserialize(bytes).map_err(|error| invalid(error.to_string()))
}

/// The PSBT with the wallet's keys and, if this node has them, the transactions that it spends.
async fn for_signers(admin: &Admin, payout: &Payout) -> Result<Vec<u8>, Refusal> {
    let wallet = wallet::spending(payout, &admin.site().service.gateway().identity.genesis);
    let plain = wallet
        .ok_or_else(|| invalid(t!("psbt-this-federation-has-no")))?
        .for_signers(&ordered(payout)?);
    let inputs = admin
        .call(
            GetPayoutRequest {
                id: payout.id.clone(),
            },
            |api, it| api.get_payout_inputs(it),
        )
        .await;
    let mut whole = plain.clone();
    add_previous(&mut whole, &inputs.unwrap_or_default().transactions)
        .map_err(|error| invalid(error.to_string()))?;
    Ok(Some(whole.serialize())
        .filter(|bytes| bytes.len() <= PSBT_BYTES_MAX)
        .unwrap_or_else(|| plain.serialize()))
}

async fn file(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let payout = payout::load(&admin, &id).await?;
    Ok(download(
        &format!("{}.psbt", payout.id),
        "application/octet-stream",
        for_signers(&admin, &payout).await?,
    ))
}

pub(super) async fn card(admin: &Admin, payout: &Payout) -> Result<Markup, Refusal> {
    let format = match admin.params.text("qr") {
        "ur" => Some(PartFormat::Ur),
        "bbqr" => Some(PartFormat::Bbqr),
        _ => None,
    };
    let frames = match format {
        Some(format) => qr_parts::split(format, &for_signers(admin, payout).await?)
            .map_err(|error| invalid(error.message))?,
        None => Vec::new(),
    };
    let form = admin
        .composed::<PayoutSign>("sign-payout", json!({}))
        .hidden("payout", &payout.id);
    let form = form
        .file(&t!("psbt-signed-file"), "")
        .with(&form::lines(&t!("psbt-or-paste-it-or"), "text", "", 2))
        .main();
    let content = html! {
        @if payout.versions.last().iter().flat_map(|it| &it.signers).any(|one| one.member_id == admin.member.id) {
            p class="note" { (t!("psbt-you-have-signed-you")) }
        }
        p { (t!("psbt-1-open-transaction-in")) }
        div class="acts" {
            (parts::link(&t!("psbt-download-psbt"), &format!("/desk/bitcoin/{}/psbt", payout.id)))
            (parts::link(&t!("psbt-show-as-qr-code"), &admin.link(&[("qr", "ur")])))
            (parts::link(&t!("psbt-qr-code-for-coldcard"), &admin.link(&[("qr", "bbqr")])))
        }
        @if !frames.is_empty() {
            div class="frames" { @for (at, part) in frames.iter().enumerate() {
                (qr::code(part, &t!("psbt-part-of-of-transaction", number = at + 1, total = frames.len())))
            } }
        }
        p { (t!("psbt-2-bring-back-what")) }
        (form.inline(&t!("psbt-hand-in-signature")))
    };
    Ok(parts::card(&t!("psbt-sign-it"), &html! {}, &content))
}

/// `POST /desk/do/sign-payout`. Only the signatures are taken from what the wallet gave back.
async fn hand_in(admin: Admin, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let payout = payout::load(&admin, posted.text("payout")).await?;
    let bytes = posted
        .file
        .take()
        .map_or_else(|| posted.text("text").into(), |file| file.bytes);
    if bytes.is_empty() || bytes.len() > 4 * PSBT_BYTES_MAX {
        return Err(invalid(t!("psbt-choose-psbt-that-your")));
    }
    let (mut psbt, returned) = (
        ordered(&payout)?,
        decoded(bytes).map_err(|error| invalid(error.message))?,
    );
    for one in
        take_signatures(&psbt, &returned).map_err(|deviation| invalid(deviation.to_string()))?
    {
        psbt.inputs[one.input]
            .partial_sigs
            .insert(one.key, one.signature);
    }
    Ok(Plan::of(&PayoutSign {
        payout_id: payout.id,
        psbt: psbt.serialize(),
    }))
}
