//! The clubs whose personal data this node keeps, and those that ask it to.

use axum::response::Response;
use dctrl_proto::v1::{CustodyEnd, OfferAccept, OfferDecline};
use dctrl_ui::table::{Cell, Table};
use maud::html;
use serde_json::json;

use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::error::ErrorPage,
};

register! {
    member("/desk/custody", ANY, get(page)).help("operators/custody").under("/desk/settings")
        .setting(62, || t!("custody"), || t!("custody-purpose"), |it| it.is("operator"));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let node = admin.site().service.gateway().node_name();
    let records = admin.records_with_sites(&["club", "offer"]).await?;
    let mut table = Table::new(&[t!("custody-club"), t!("common-status"), String::new()]);
    for it in records
        .offers
        .iter()
        .filter(|it| it.node == node && it.member_id == admin.member.id)
    {
        let buttons = html! {
            (admin.form::<OfferAccept>(json!({"offer_id": it.id})).inline(&t!("custody-accept")))
            (admin.form::<OfferDecline>(json!({"offer_id": it.id})).quiet().inline(&t!("custody-decline")))
        };
        table.row([
            Cell::from(records.name_of(&it.site_id)),
            parts::tag_cell((Tone::Warning, t!("custody-asks"))),
            parts::buttons_cell(&buttons),
        ]);
    }
    for club in records.clubs.iter().filter(|it| it.keepers.contains(&node)) {
        let name = records.name_of(&club.site_id);
        let warning = match club.keepers.len() {
            1 => t!("custody-end-only", club = name),
            _ => t!("custody-end-note", club = name),
        };
        let end = admin.form::<CustodyEnd>(json!({"site_id": club.site_id, "node": node}));
        table.row([
            Cell::from(name),
            parts::tag_cell((Tone::Good, t!("custody-kept"))),
            parts::buttons_cell(&end.grave(warning).dialog(
                &t!("custody-end"),
                name,
                &t!("custody-end"),
            )),
        ]);
    }
    let content = html! {
        p { (t!("custody-intro", node = node)) }
        (parts::table_or(&table, &t!("custody-none")))
    };
    Ok(admin.show(&t!("custody"), &html! {}, &content))
}
