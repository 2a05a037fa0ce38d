use dctrl_ui::components::qr;

use super::*;

fn studio() -> Result<Studio> {
    let axe = env::var_os("DCTRL_AXE").context("run this with `cargo xtask test`")?;
    Studio::open(Path::new(&axe), None)
}

async fn show(browser: &Browser<'_>, folder: &TempDir, body: &str) -> Result<()> {
    let page = folder.path().join("page.html");
    let html = format!("<!doctype html><html lang=en><title>Shop</title>{body}");
    fs::write(&page, html)?;
    browser.open(&format!("file://{}", page.display())).await
}

/// Replaces every element again and again for two seconds, as a live page does after a change.
const REDRAW: &str = "const timer = setInterval(() => document.body.innerHTML += ''); \
                      setTimeout(() => clearInterval(timer), 2000);";

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_reads_codes_and_links_while_the_page_is_redrawn() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let code = qr::code("mate", "A code");
    let html = format!("<p style='width: 200px'>{}<a href='/pay'>Pay</a>", code.0);
    let studio = studio()?;
    let browser = studio.browser(KIOSK).await?;
    show(&browser, &folder, &html).await?;

    browser.client.execute(REDRAW, Vec::new()).await?;
    assert_eq!(browser.scan().await?, "mate");
    browser.client.execute(REDRAW, Vec::new()).await?;
    assert_eq!(browser.link("a").await?, "/pay");
    browser.close().await
}

/// Two links appear straight after the first search for one, as when a live page is renewed.
const RENEWED_DURING_A_SEARCH: &str = "<script>
    const evaluate = document.evaluate;
    document.evaluate = (...all) => {
        delete document.evaluate;
        setTimeout(() => document.body.innerHTML =
            '<a href=#pdf>Receipt (PDF)</a> <a href=#page>Receipt</a>');
        return evaluate.apply(document, all);
    };
</script><p>Unpaid";

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_presses_the_exact_label_though_the_page_changes_during_the_search() -> Result<()>
{
    let folder = tempfile::tempdir()?;
    let studio = studio()?;
    let browser = studio.browser(KIOSK).await?;
    show(&browser, &folder, RENEWED_DURING_A_SEARCH).await?;
    browser.press("Receipt").await?;
    let address = browser.address().await?;
    assert!(address.ends_with("#page"), "{address}");
    browser.close().await
}

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_lets_a_script_complete_the_page_before_it_loads_it_again() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let studio = studio()?;
    let browser = studio.browser(KIOSK).await?;
    let html = "<p>Wait<script>setTimeout(() => document.body.append('Approved'), 1000)</script>";
    show(&browser, &folder, html).await?;
    browser.reload_until("Approved").await?;
    browser.close().await
}

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_reads_only_what_a_person_sees() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let studio = studio()?;
    let browser = studio.browser(PLAIN).await?;
    let html = "<p>2&nbsp;EUR<p id=gone hidden>Paid<div popover>Undo</div>\
                <details><summary>More</summary>Less</details><table><tr><td>A1<td>Mate</table>";
    show(&browser, &folder, html).await?;
    assert_eq!(browser.text().await?, "2 EUR\nMore\nA1 Mate");
    assert_eq!(browser.read("#gone").await?, "");
    browser.close().await
}

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_finds_the_faults_of_a_page_without_screenshots() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let studio = studio()?;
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
        show(&browser, &folder, body).await?;
        let found = browser.check_page("shop").await.unwrap_err().to_string();
        assert!(found.contains(fault), "{found}");
    }
    browser.close().await
}

#[tokio::test]
#[ignore = "starts processes"]
async fn chromium_presses_a_button_once_though_it_moves_or_is_replaced_during_the_click()
-> Result<()> {
    let folder = tempfile::tempdir()?;
    let studio = studio()?;
    let browser = studio.browser(KIOSK).await?;
    let buttons = ["Sending", "Claim", "Drop"]
        .map(|name| format!("<p><button onclick='pressed.append(innerText)'>{name}</button>"));
    for (event, change) in [
        ("mousemove", "document.querySelector('p').remove()"),
        ("mousedown", "document.body.innerHTML += ''"),
    ] {
        let script = format!("addEventListener('{event}', () => {change}, {{once: true}})");
        let html = format!(
            "{}<p id=pressed><script>{script}</script>",
            buttons.concat()
        );
        show(&browser, &folder, &html).await?;
        browser.press("Claim").await?;
        assert_eq!(browser.read("#pressed").await?, "Claim", "{event}");
    }
    browser.close().await
}
