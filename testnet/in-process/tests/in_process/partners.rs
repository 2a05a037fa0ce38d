//! Two federations that agree to host each other's members.

use dctrl_in_process::{Federation, snapshot};

#[test]
fn a_partnership_is_in_force_once_both_sides_have_proposed_it() {
    let (north, south) = (Federation::start(), Federation::start());
    south.add_site();
    for (name, own, other) in [("north", &north, &south), ("south", &south, &north)] {
        let (card, address) = (own.path("card.json"), own.partners_address(0));
        own.operator()
            .cli(&format!("partners card ./card.json --endpoint {address}"));
        let propose = format!("partners propose {name} {card:?} --credit 100000");
        other.operator().cli(&propose);
    }
    for federation in [&north, &south] {
        federation.operator().wait_for("partners list", "in force");
    }
    snapshot!(
        "admin_partners",
        south.operator().browser().open("/desk/partners")
    );
    snapshot!(
        "me_visits",
        north.user("alice").browser().open("/me/visits")
    );
}
