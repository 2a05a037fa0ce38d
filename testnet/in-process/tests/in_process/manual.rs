//! The node serves the manual, and its pages link to it.

use dctrl_in_process::Federation;

#[test]
fn pages_link_to_their_articles_and_anybody_can_read_and_search_the_manual() {
    let federation = Federation::start();
    federation.add_site();
    for (mut browser, page, article) in [
        (federation.browser(), "/sign-in", "/help/members/sign-in"),
        (federation.user("alice").browser(), "/me", "/help"),
        (
            federation.user("alice").browser(),
            "/me/buy",
            "/help/members/buy",
        ),
        (
            federation.operator().browser(),
            "/desk/fobs",
            "/help/club/fobs",
        ),
    ] {
        assert_eq!(browser.open(page).follow("Help").path(), article);
        assert_eq!(browser.response().status, 200);
    }

    let mut stranger = federation.browser();
    stranger.open("/help?q=How+do+I+book+bank+statements%3F");
    stranger.assert_shows("(/help/treasurers/bank-statement)");
    stranger.open("/help?q=%22%3E%3C%2Fxyzzy%3E");
    stranger.assert_shows("No article has");
    assert!(!stranger.response().body.contains("</xyzzy>"));
    for (path, status) in [
        ("/help/", 200),
        ("/help/security.md", 200),
        ("/help/screenshots/tour-overview.webp", 200),
        ("/help/nothing", 404),
        ("/help/..%2FCargo.toml", 404),
    ] {
        assert_eq!(federation.rest().get(path).status, status, "{path}");
    }
}
