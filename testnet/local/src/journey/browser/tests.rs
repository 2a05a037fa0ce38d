use dctrl_ui::components::qr;

use super::*;

/// Replaces every element again and again for two seconds, as a live page does after a change.
const REDRAW: &str = "const timer = setInterval(() => document.body.innerHTML += ''); \
                      setTimeout(() => clearInterval(timer), 2000);";

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_reads_codes_and_links_while_the_page_is_redrawn() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let (page, code) = (folder.path().join("page.html"), qr::code("mate", "A code"));
    let html = format!("<p style='width: 200px'>{}<a href='/pay'>Pay</a>", code.0);
    fs::write(&page, html)?;
    let axe = std::env::var_os("DCTRL_AXE").context("run this with `cargo xtask test`")?;
    let studio = Studio::open(Path::new(&axe), None)?;
    let browser = studio.browser(KIOSK).await?;
    browser.open(&format!("file://{}", page.display())).await?;

    browser.client.execute(REDRAW, Vec::new()).await?;
    assert_eq!(browser.scan().await?, "mate");
    browser.client.execute(REDRAW, Vec::new()).await?;
    assert_eq!(browser.link("a").await?, "/pay");
    browser.close().await
}

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_finds_the_faults_of_a_page_without_screenshots() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let page = folder.path().join("page.html");
    let axe = std::env::var_os("DCTRL_AXE").context("run this with `cargo xtask test`")?;
    let studio = Studio::open(Path::new(&axe), None)?;
    let browser = studio.browser(LAPTOP).await?;
    let pale = "<style>@media (prefers-color-scheme: dark) { p { color: #ddd } }</style><p>Mate";
    for (body, fault) in [
        (pale, "not accessible when dark"),
        ("<input>", "not accessible when light"),
        (
            "<p style='width: 330px'>Mate",
            "wider than the window when narrow",
        ),
    ] {
        fs::write(
            &page,
            format!("<!doctype html><html lang=en><title>Shop</title>{body}"),
        )?;
        browser.open(&format!("file://{}", page.display())).await?;
        let found = browser.check_page("shop").await.unwrap_err().to_string();
        assert!(found.contains(fault), "{found}");
    }
    browser.close().await
}
