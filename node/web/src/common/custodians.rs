//! Sends people to their club's data custodians, from a node that cannot decrypt their texts.

use dctrl_proto::v1::DataKeeper;
use maud::{Markup, html};

/// Links to the page with this path at each of them, or names those that have no address.
pub(crate) fn links(custodians: &[DataKeeper], path: &str) -> Markup {
    html! {
        @for (at, one) in custodians.iter().enumerate() {
            @if at > 0 { " " (t!("custodians-or")) " " }
            @if ["https://", "http://"].iter().any(|scheme| one.pages_url.starts_with(scheme)) {
                a href={(one.pages_url) (path)} { (one.pages_url) }
            } @else { (t!("custodians-node-whose-address-your", node = one.node)) }
        }
    }
}
