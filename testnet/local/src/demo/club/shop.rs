//! The drinks machine of the demo's club: its products, their pictures, and its sales.

use std::fs;

use anyhow::Result;

use super::LIMIT;
use crate::{federation::Federation, operator::run, wait::until};

pub(super) const MACHINE: &str = "drinks-machine";

/// Each with its price in euros, and the colour of its bottle.
const PRODUCTS: [(&str, &str, [u8; 3]); 6] = [
    ("Mate", "1.80", [201, 148, 34]),
    ("Cola", "1.50", [84, 44, 30]),
    ("Apple spritzer", "1.50", [143, 178, 58]),
    ("Rhubarb soda", "1.70", [214, 92, 120]),
    ("Orange lemonade", "1.50", [240, 132, 36]),
    ("Water", "1.00", [104, 176, 222]),
];

/// Gives the agent the machine's id, and a motor for each product and two spare slots.
pub(super) fn wire(federation: &Federation) -> Result<()> {
    let file = federation.agent_dir().join("agent.toml");
    let settings =
        fs::read_to_string(&file)?.replace("\"m1\"", &format!("{MACHINE:?}\nspacing_ms = 0"));
    let slots = (1..=PRODUCTS.len() + 2)
        .map(|number| format!("[[slot]]\nname = 'A{number}'\nline = {number}\npulse_ms = 20\n"));
    Ok(fs::write(file, settings + &slots.collect::<String>())?)
}

pub(super) async fn found(federation: &Federation) -> Result<()> {
    for ((name, price, colour), number) in PRODUCTS.into_iter().zip(1..) {
        let id = name.to_lowercase().replace(' ', "-");
        federation
            .cli()
            .json(&[
                "products",
                "set",
                &id,
                "--name",
                name,
                "--price",
                &format!("EUR:{price}"),
            ])
            .await?;
        fs::write(federation.dir().join("bottle.png"), bottle(colour)?)?;
        run(
            federation,
            &[
                &format!("files put fablab bottle.png --name product-{id} --for everybody"),
                &format!(
                    "slots set --machine {MACHINE} --slot A{number} --product {id} --capacity 16"
                ),
                &format!(
                    "slots restock --machine {MACHINE} --slot A{number} --added {}",
                    if number == 1 { 8 } else { 16 }
                ),
            ],
        )
        .await?;
    }
    Ok(())
}

/// Two members pay in cash, and buy from their balances.
pub(super) async fn month(federation: &Federation, number: usize) -> Result<()> {
    for (at, buyer) in ["alice", "anna", "alice"].into_iter().enumerate() {
        let slot = 1 + (3 * number + at) % PRODUCTS.len();
        run(
            federation,
            &[&format!("tab cash {buyer} --sats 4000 --reason cash")],
        )
        .await?;
        let buy = format!(
            "sale buy --machine {MACHINE} --slot A{slot} --tab {buyer} --key keys/{buyer}.key"
        );
        // The machine may not be online yet.
        let bought = until(LIMIT, "a sale", async || {
            federation.cli().line(&buy).await.map(Some)
        })
        .await?;
        let show = format!(
            "sale show {}",
            bought["receipt"]["subject"].as_str().unwrap_or_default()
        );
        until(LIMIT, "the drink", async || {
            Ok(federation
                .cli()
                .line(&show)
                .await?
                .to_string()
                .contains("Dispensed")
                .then_some(()))
        })
        .await?;
    }
    Ok(())
}

/// A guest pays in bitcoin, so that the wallet is not empty.
pub(super) async fn today(federation: &Federation) -> Result<()> {
    let quote = format!("sale quote --machine {MACHINE} --slot A2");
    let quote = until(LIMIT, "a quote", async || {
        federation.cli().line(&quote).await.map(Some)
    })
    .await?;
    let top_up = federation
        .cli()
        .line("tab top-up --key keys/anna.key")
        .await?;
    for (address, sats) in [
        (
            &quote["vend"]["address"],
            quote["vend"]["price_sats"].as_u64(),
        ),
        (&top_up["top_up"]["address"], Some(40_000)),
    ] {
        federation
            .chain()?
            .pay(
                address.as_str().unwrap_or_default(),
                sats.unwrap_or_default(),
            )
            .await?;
    }
    federation.mine(6).await
}

/// Draws a bottle as a PNG picture.
fn bottle(colour: [u8; 3]) -> Result<Vec<u8>> {
    const SIDE: u32 = 512;
    let pixel = |x: u32, y: u32| {
        let radius = match y {
            40..130 => 26,
            130..220 => 26 + (y - 130) * (310 - y) * 52 / 8100,
            220..476 => 78,
            _ => 0,
        };
        match (x.abs_diff(SIDE / 2) < radius, y) {
            (false, _) => [241, 237, 229],
            (_, ..66) => [58, 62, 70],
            (_, 280..390) if x.abs_diff(SIDE / 2).pow(2) + y.abs_diff(335).pow(2) > 900 => {
                [253, 251, 245]
            }
            _ if (208..220).contains(&x) => colour.map(|light| light.saturating_add(36)),
            _ => colour,
        }
    };
    let pixels: Vec<u8> = (0..SIDE * SIDE)
        .flat_map(|at| pixel(at % SIDE, at / SIDE))
        .collect();
    let mut file = Vec::new();
    let mut picture = png::Encoder::new(&mut file, SIDE, SIDE);
    picture.set_color(png::ColorType::Rgb);
    picture.write_header()?.write_image_data(&pixels)?;
    Ok(file)
}
