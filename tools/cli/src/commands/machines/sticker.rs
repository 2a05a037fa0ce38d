//! `dctrl machines sticker`: the code by which a phone finds a machine's page.

use std::path::PathBuf;

use anyhow::Context as _;
use clap::Args;
use dctrl_proto::v1::MachineId;
use dctrl_ui::components::qr;
use maud::html;
use serde::Serialize;

use crate::{context::Context, failure::Failure};

/// Side of the code on the printed sticker, millimetres: a phone reads it from half a metre.
const CODE_MM: u32 = 50;

/// Which sticker.
#[derive(Args, Debug)]
pub struct StickerArgs {
    /// The machine's id
    id: MachineId,
    /// URL of a node's web pages, such as `https://mate.example.org` (default: the `pages` setting)
    #[arg(long, value_name = "URL")]
    pages: Option<String>,
    /// Write a printable sticker, 70 by 90 mm, to this file
    #[arg(long, value_name = "FILE.svg")]
    svg: Option<PathBuf>,
}

#[derive(Debug, Serialize)]
struct Sticker {
    machine: MachineId,
    url: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    svg: Option<PathBuf>,
}

/// Prints it.
pub(super) async fn run(context: &mut Context, args: StickerArgs) -> Result<(), Failure> {
    if super::find(context, &args.id).await?.is_none() {
        let message = format!("there is no machine {}; see `dctrl machines list`", args.id);
        return Err(Failure::usage("machine", message));
    }
    let pages = args.pages.or_else(|| context.config.pages.first().cloned());
    let pages = pages.ok_or_else(|| {
        let location = context.config.location_of("pages");
        let message = format!("no pages to lead to: name their URL with --pages, or {location}");
        Failure::usage("config.pages", message)
    })?;
    let url = format!("{}/m/{}", pages.trim().trim_end_matches('/'), args.id);
    let drawn = qr::blocks(&url).map_err(anyhow::Error::from)?;
    if let Some(file) = &args.svg {
        let picture = picture(&args.id, &url).context("the URL is too long for a QR code")?;
        let written = std::fs::write(file, picture);
        written.with_context(|| format!("cannot write {}", file.display()))?;
    }
    let sticker = Sticker {
        machine: args.id,
        url,
        svg: args.svg,
    };
    context.out.show(&sticker, |sticker| {
        let printed = sticker.svg.as_ref();
        let printed = printed.map(|file| format!("to print: {}\n", file.display()));
        format!("{drawn}{}\n{}", sticker.url, printed.unwrap_or_default())
    })
}

/// The sticker as SVG; nothing if the URL does not fit into a code.
fn picture(machine: &MachineId, url: &str) -> Option<String> {
    let (side, path) = qr::path(url)?;
    let scale = format!(
        "translate(10 22) scale({})",
        f64::from(CODE_MM) / side as f64
    );
    let text = "font-family:sans-serif;text-anchor:middle";
    let markup = html! {
        svg xmlns="http://www.w3.org/2000/svg" width="70mm" height="90mm" viewBox="0 0 70 90" {
            rect width="70" height="90" rx="5" fill="#fff" {}
            text x="35" y="11" font-size="6.5" font-weight="700" style=(text) { "Scan, choose, pay" }
            text x="35" y="18" font-size="4" style=(text) { "with bitcoin, from your phone" }
            g transform=(scale) { path d=(path) shape-rendering="crispEdges" {} }
            text x="35" y="78" font-size="5" font-weight="700" style=(text) { (machine) }
            text x="35" y="84" font-size="2.6" style=(text) { (url) }
        }
    };
    Some(markup.into_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sticker_has_the_code_and_the_words() {
        let picture = picture(&"m<1".into(), "https://mate.example.org/m/m1").unwrap();
        assert!(
            picture.contains("m&lt;1") && picture.contains("<path d=\"M4 4h7"),
            "{picture}"
        );
        assert!(super::picture(&"m1".into(), &"x".repeat(5_000)).is_none());
    }
}
