//! What else a site has besides its pricing script: files, an add-on that no node allows, and the
//! log.

use std::fs;

use anyhow::{Context, Result, ensure};

use crate::federation::Federation;
use crate::journey::browser::Browser;
use crate::journey::fittings::{prints, run};
use crate::story::Story;
use crate::web;

pub(super) async fn go(
    federation: &Federation,
    admin_browser: &Browser<'_>,
    phone: &Browser<'_>,
    story: &mut Story,
) -> Result<()> {
    let home = federation.pages_url(0);
    story.step("A picture is brought to another node; Alice sees it, and not what is for staff");
    files(federation, phone, &home).await?;

    story.step("Alice releases an add-on, which the node does not allow: it is rolled back");
    let image = format!("example.org/camera@sha256:{}", "ab".repeat(32));
    fs::write(
        federation.dir().join("camera.toml"),
        format!("memory_mib = 64\ncpu_percent = 50\n[container]\nimage = \"{image}\"\n"),
    )?;
    fs::write(
        federation.dir().join("build.log"),
        "\x1b[1;32mCompiling\x1b[0m <b>camera</b>\r\n",
    )?;
    run(
        federation,
        &[
            "addons set alpha camera --at alpha --publisher alice",
            "releases publish camera 1.0 camera.toml --build-log build.log --key keys/alice.key",
        ],
    )
    .await?;
    prints(federation, "releases list", "Rolled back").await?;
    admin_browser.open(&format!("{home}desk/addons")).await?;
    admin_browser
        .shows("does not have alpha in `addons.sites`")
        .await?;
    admin_browser.check_page("program-addons").await?;
    admin_browser.press("Release 1").await?;
    admin_browser.shows("Compiling <b>camera</b>").await?;
    admin_browser.check_page("program-build-log").await?;

    story.step("The operator follows that release through the logs of all nodes");
    admin_browser
        .open(&format!("{home}desk/log?filter=action%3Drelease.publish"))
        .await?;
    let id = admin_browser.read("#lines a").await?;
    admin_browser.check_page("program-log").await?;
    for node in ["alpha", "bravo", "charlie", "delta"] {
        prints(
            federation,
            &format!("logs --trace {id}"),
            &format!("{node} info action.ordered"),
        )
        .await?;
    }
    admin_browser
        .open(&format!("{home}desk/log?filter=level%3Aloud"))
        .await?;
    admin_browser.shows("At column").await?;
    phone.open(&format!("{home}desk/log")).await?;
    phone
        .shows("These pages are for the people who run a club")
        .await
}

async fn files(federation: &Federation, phone: &Browser<'_>, home: &str) -> Result<()> {
    let mut picture = png::Encoder::new(
        fs::File::create(federation.dir().join("Küche.png"))?,
        256,
        192,
    );
    picture.set_color(png::ColorType::Rgb);
    picture.add_text_chunk("Location".into(), "52.5 N 13.4 E".into())?;
    let pixels: Vec<u8> = (0..192_u8)
        .flat_map(|y| (0..=255).flat_map(move |x| [x, y, 120]))
        .collect();
    picture.write_header()?.write_image_data(&pixels)?;
    fs::write(federation.dir().join("rent.txt"), "for staff")?;
    let other = federation.api_url(2);
    run(
        federation,
        &[
            &format!("files put alpha Küche.png --for members --node {other}"),
            "files put alpha rent.txt",
            "files get alpha Küche.png --to back.png",
        ],
    )
    .await?;
    ensure!(
        !String::from_utf8_lossy(&fs::read(federation.dir().join("back.png"))?).contains("52.5 N"),
        "it tells where it was taken"
    );
    phone.open(&format!("{home}me/files")).await?;
    phone.shows("Küche.png").await?;
    ensure!(
        !phone.text().await?.contains("rent.txt"),
        "a member sees what is for staff"
    );
    let link = phone.link(".rows a").await?;
    let link = format!(
        "{home}{}",
        link.trim_start_matches(home).trim_start_matches('/')
    );
    let (path, ticket) = link.split_once('?').context("no ticket")?;
    let asked = [
        format!("{link}&side=128"),
        path.to_owned(),
        format!("{home}files/alpha/rent.txt?{ticket}"),
    ];
    let statuses = asked.map(|url| {
        web::stream("GET", &url, &[], "")
            .map(|answer| answer.0)
            .ok()
    });
    ensure!(statuses == [200, 404, 404].map(Some), "{statuses:?}");
    phone.check_page("program-files").await
}
