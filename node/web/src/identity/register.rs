//! The admin page that registers somebody by the code that their browser shows.

use axum::response::Response;
use dctrl_auth::{key_code, sealed};
use dctrl_proto::{
    member_key::opaque_member_id,
    v1::{Member, MemberSet, MemberStatus, MembershipSet, PersonalDetails, Refusal},
};
use dctrl_ui::components::form;
use maud::html;
use serde_json::json;

use crate::{
    admin::Admin,
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms,
    signing::Plan,
};

/// `GET /desk/register`
pub(super) async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (code, choices) = (admin.params.text("code"), admin.choices());
    let content = match admin.app.pairings.find(code) {
        Some(pairing) => {
            let plan = json!({"terms": {"plan_id": choices.plans.first().map(|(id, _)| id)}});
            let form = admin
                .composed::<MemberSet>("register", json!({}))
                .hidden("code", code);
            let form = match admin.club() {
                None => form.with(&form::text(&t!("common-name"), "name")),
                Some(_) => form
                    .with(&forms::inputs(
                        "PersonalDetails",
                        &["name", "mail"],
                        &json!({}),
                        &choices,
                    ))
                    .with(&forms::inputs(
                        "MembershipSet",
                        &["terms.plan_id"],
                        &plan,
                        &choices,
                    )),
            };
            html! {
                p { (t!("register-their-browser-shows", code = key_code::of(&pairing.key))) }
                p { (t!("register-member-id")) " " strong id="member-id" { (opaque_member_id(&pairing.key)) } }
                (form.main().inline(&t!("register-make-them-member")))
            }
        }
        None => html! {
            p { (t!("register-they-open-me-on", url = admin.origin)) }
            @if !code.is_empty() { p class="fault" role="status" { (t!("register-no-browser-shows-this")) } }
            form method="get" {
                (form::text(&t!("register-code"), "code"))
                div class="acts" { button class="act" id="find" { (t!("common-continue")) } }
            }
        },
    };
    Ok(admin.show(
        &t!("common-add-member-by-their-code"),
        &html! {},
        &html! { section { (content) } },
    ))
}

/// `POST /desk/do/register`. At a club they get a plan too, so that nobody has access without dues.
pub(super) async fn run(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let pairing = admin.app.pairings.find(posted.text("code"));
    let pairing = pairing.ok_or_else(|| invalid(t!("register-no-browser-shows-this")))?;
    let version = admin.own_status().await?.rules;
    // In protocol version 0, registering an id that is taken would replace that member's key.
    if version == 0 {
        return Err(invalid(t!("register-this-needs-protocol-version")));
    }
    let (id, name) = (opaque_member_id(&pairing.key), posted.text("name").trim());
    let member = Member {
        id: id.clone(),
        name: name.to_owned(),
        key: pairing.key.to_vec(),
        roles: vec!["member".to_owned()],
        status: MemberStatus::Active.into(),
        keys: Vec::new(),
    };
    let home_site_id = if version >= 2 {
        admin.site_id.clone()
    } else {
        Default::default()
    };
    let mut plan = Plan::of(&MemberSet {
        member: Some(member),
        home_site_id,
        keep_name: false,
    });
    if admin.club().is_some() {
        let details = forms::read("PersonalDetails", &posted, &PersonalDetails::default())?;
        let custodians = admin.club_reply(&admin.site_id).await?.keepers;
        plan.add(&MembershipSet {
            member_id: id.clone(),
            site_id: admin.site_id.clone(),
            details: Some(sealed::seal(&id, details, &custodians)?),
            ..forms::read("MembershipSet", &posted, &MembershipSet::default())?
        });
    }
    Ok(plan
        .saying(t!("common-added-name", name = name))
        .then(format!("/desk/members/{id}")))
}
