//! What RFC 9700 tells a provider to refuse.

use base64::engine::general_purpose::STANDARD;

use super::*;

#[test]
fn a_browser_is_sent_only_to_an_address_that_was_entered_exactly() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (mut phone, _) = app.with_carla(&federation);
    let near_misses = "https://wiki.example/login https://wiki.example/login?a=b&c=d https://wiki.example/login/?a=b \
        https://WIKI.example/login?a=b http://wiki.example/login?a=b https://wiki.example:443/login?a=b \
        https://wiki.example.evil.example/login?a=b https://wiki.example/x/../login?a=b https://wiki.example/login?a=b#c \
        https://wiki.example@evil.example/login?a=b https://wiki.example/bye";
    let mut requests = Vec::from_iter(
        near_misses
            .split_whitespace()
            .chain([""])
            .map(|url| app.request(&[("redirect_uri", url)])),
    );
    requests.push(app.request(&[("client_id", "unknown")]));
    requests.push(app.request(&[]) + "&redirect_uri=https://evil.example/");
    for request in requests {
        assert_eq!(phone.redirect_of(&request), "", "{request}");
    }
    snapshot!(
        "sso_unknown_redirect",
        phone
            .open(&app.request(&[("redirect_uri", "https://evil.example/")]))
            .text_of("problem")
    );

    // An address that the club removes does not work for a request that is waiting, either.
    phone.open(&app.request(&[("prompt", "consent")]));
    let policy = phone.response().header("content-security-policy");
    assert!(policy.contains("frame-ancestors 'none'"), "{policy}");
    let mut form = phone.form("", "Continue", &[]);
    federation
        .operator()
        .browser()
        .open(&app.page())
        .submit("Save", &[("Redirect address", GOODBYE)]);
    phone.send(&form).assert_shows("has not entered");
    form.fetch_site = "cross-site";
    assert_eq!(phone.send(&form).response().status, 403);
}

#[test]
fn only_the_code_flow_with_s256_is_offered() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (phone, tokens) = app.with_carla(&federation);
    let long = "x".repeat(2_001);
    for (change, error) in [
        (("response_type", "token"), "unsupported_response_type"),
        (
            ("response_type", "code id_token"),
            "unsupported_response_type",
        ),
        (("response_mode", "fragment"), "invalid_request"),
        (("code_challenge_method", "plain"), "invalid_request"),
        (("code_challenge_method", ""), "invalid_request"),
        (("code_challenge", ""), "invalid_request"),
        (("scope", "profile"), "invalid_scope"),
        (
            ("request_uri", "https://evil.example/"),
            "request_uri_not_supported",
        ),
        (("request", "a.b.c"), "request_not_supported"),
        (("prompt", "none login"), "invalid_request"),
        (("max_age", "-1"), "invalid_request"),
        (("nonce", &long), "invalid_request"),
    ] {
        let answer = app.answer(&phone, &[change]);
        assert_eq!(
            (&*answer["error"], answer.get("code")),
            (error, None),
            "{change:?}"
        );
        assert!(answer["iss"].ends_with("/sso/alpha"));
    }
    assert_eq!(
        app.answer(&federation.browser(), &[("prompt", "none")])["error"],
        "login_required"
    );
    let alice = federation.user("alice").browser();
    for changes in [
        &[("prompt", "none"), ("max_age", "0")][..],
        &[("id_token_hint", text(&tokens, "id_token"))],
    ] {
        assert_eq!(app.answer(&alice, changes)["error"], "login_required");
    }
    for grant in ["password", "client_credentials", ""] {
        assert_eq!(
            app.token(&[("grant_type", grant)], &[]).json()["error"],
            "unsupported_grant_type"
        );
    }
    let (request, posted) = (app.request(&[]), |path, form| {
        app.rest.request("POST", path, form)
    });
    let (path, form) = request.split_once('?').unwrap();
    let answer = posted(path, form);
    assert_eq!((answer.status, answer.header("location")), (303, &*request));
}

#[test]
fn a_code_works_once_and_only_for_the_client_that_has_made_its_request() {
    let (federation, receiver) = start();
    let [app, other] = [0; 2].map(|_| App::add(&federation, &receiver, &[]));
    let (phone, _) = app.with_carla(&federation);
    let code = |changes: Pairs<'_>| app.answer(&phone, changes).remove("code").unwrap();
    let (without_pkce, wrong) = (
        [("code_challenge", ""), ("code_challenge_method", "")],
        "a".repeat(43),
    );
    for (asked, change, error) in [
        (&[][..], ("code_verifier", ""), "invalid_grant"),
        (&[], ("code_verifier", &wrong), "invalid_grant"),
        (&[], ("code_verifier", CHALLENGE), "invalid_grant"),
        (&without_pkce, ("code_verifier", VERIFIER), "invalid_grant"),
        (&[], ("redirect_uri", GOODBYE), "invalid_grant"),
        (&[], ("redirect_uri", ""), "invalid_grant"),
        (&[], ("code", "guessed"), "invalid_grant"),
        (&[], ("client_secret", ""), "invalid_client"),
        (&[], ("client_secret", &other.secret), "invalid_client"),
    ] {
        assert_eq!(
            app.exchange(&code(asked), &[change]).json()["error"],
            error,
            "{change:?}"
        );
    }
    assert_eq!(
        other.exchange(&code(&[]), &[]).json()["error"],
        "invalid_grant"
    );

    let credentials = format!(
        "Basic {}",
        STANDARD.encode(format!("{}:{}", app.id, app.secret))
    );
    let basic = App {
        rest: app.rest.with_header("authorization", &credentials),
        ..app.clone()
    };
    let (once, in_header) = (
        code(&without_pkce),
        [
            ("client_id", ""),
            ("client_secret", ""),
            ("code_verifier", ""),
        ],
    );
    assert_eq!(
        basic.exchange(&once, &[("client_id", &other.id)]).status,
        401
    );
    let answer = basic.exchange(&once, &in_header);
    assert_eq!(
        (answer.status, answer.header("cache-control")),
        (200, "no-store")
    );
    assert_eq!(
        basic.exchange(&once, &in_header).json()["error"],
        "invalid_grant"
    );
    assert_eq!(app.userinfo(&answer.json())["error"], "invalid_token");
    assert_eq!(app.refresh(&answer.json(), &[])["error"], "invalid_grant");
}

#[test]
fn a_refresh_token_rotates_and_its_second_use_ends_the_session() {
    let (federation, receiver) = start();
    let [app, other] = [0; 2].map(|_| App::add(&federation, &receiver, &[]));
    let (phone, first) = app.with_carla(&federation);
    assert_eq!(other.refresh(&first, &[])["error"], "invalid_grant");
    let second = app.refresh(&first, &[("scope", "openid email")]);
    assert_eq!(
        (
            app.userinfo(&second)["name"].clone(),
            text(&second, "scope")
        ),
        (Value::Null, "openid email")
    );
    assert_eq!(app.refresh(&first, &[])["error"], "invalid_grant");
    assert_eq!(app.refresh(&second, &[])["error"], "invalid_grant");
    assert_eq!(
        logout(&receiver)["sid"],
        claims(text(&first, "id_token"))["sid"]
    );

    let narrow = app
        .exchange(&app.answer(&phone, &[("scope", "openid")])["code"], &[])
        .json();
    assert_eq!(
        app.refresh(&narrow, &[("scope", "openid email")])["error"],
        "invalid_scope"
    );
    let raced = std::thread::scope(|scope| {
        [0; 4]
            .map(|_| scope.spawn(|| app.refresh(&narrow, &[])))
            .map(|it| it.join().unwrap())
    });
    let winners = Vec::from_iter(raced.iter().filter(|it| it["error"].is_null()));
    assert_eq!(winners.len(), 1, "{raced:?}");
    assert_eq!(app.userinfo(winners[0])["error"], "invalid_token");
}

#[test]
fn a_token_counts_only_as_its_own_kind_and_only_at_its_own_club() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (mut phone, tokens) = app.with_carla(&federation);
    for kind in ["id_token", "refresh_token"] {
        assert_eq!(
            app.userinfo(&json!({"access_token": tokens[kind]}))["error"],
            "invalid_token"
        );
    }
    let (access, api) = (text(&tokens, "access_token"), federation.rest());
    assert_eq!(
        api.get(&format!("/sso/alpha/userinfo?access_token={access}"))
            .status,
        401
    );
    assert_eq!(api.with_token(access).get("caller").status, 401);
    phone.open(&format!(
        "/sso/alpha/logout?id_token_hint={access}&client_id={}",
        app.id
    ));
    assert_eq!(app.userinfo(&tokens)["sub"], "member-carla");

    let operator = federation.operator();
    operator.cli("sites set beta --name Beta");
    operator.cli("club set beta --zone UTC --currency EUR --custodians alpha");
    operator.cli("sites grant beta carla --role staff");
    let mut admin = operator.browser();
    admin.open("/desk/sso?site=beta").submit(
        "Add an application",
        &[("Name", "Cloud"), ("Redirect address", CALLBACK)],
    );
    let foreign = App {
        site: "beta",
        id: admin.value_of("client-id"),
        secret: admin.value_of("client-secret"),
        ..app.clone()
    };
    phone
        .open(&foreign.request(&[]))
        .assert_shows("Only the club's current members")
        .assert_lacks("Allow");
    assert_eq!(
        foreign.answer(&phone, &[("prompt", "none")])["error"],
        foreign.answer(&admin, &[("prompt", "none")])["error"]
    );
    assert_eq!(foreign.userinfo(&tokens)["error"], "invalid_token");
    assert_eq!(foreign.refresh(&tokens, &[])["error"], "invalid_grant");
    assert_eq!(
        foreign
            .exchange(&app.answer(&phone, &[])["code"], &[])
            .json()["error"],
        "invalid_grant"
    );
    assert_eq!(
        App {
            site: "alpha",
            ..foreign
        }
        .refresh(&tokens, &[])["error"],
        "invalid_client"
    );
    assert_ne!(
        api.get("/sso/alpha/keys").json(),
        api.get("/sso/beta/keys").json()
    );
}
