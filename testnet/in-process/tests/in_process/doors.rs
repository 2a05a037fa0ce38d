//! Doors and fobs, as far as they need no reader.

use dctrl_in_process::{Federation, snapshot};

#[test]
fn a_member_sees_a_fob_and_the_operator_sees_the_door() {
    let federation = Federation::start();
    federation.add_site();
    let operator = federation.operator();
    for line in [
        "key new ./fob.key",
        "key new ./front.key",
        "machines set front --site alpha --public-key ./front.key",
        "doors set front --name Workshop --by-phone true",
        "fobs add alice 0007654321 --site alpha --fob-key ./fob.key --label red",
    ] {
        operator.cli(line);
    }
    snapshot!("admin_doors", operator.browser().open("/desk/doors"));
    snapshot!("admin_fobs", operator.browser().open("/desk/fobs"));
    snapshot!(
        "me_fobs",
        federation.user("alice").browser().open("/me/fobs")
    );
    snapshot!(
        "cli_doors",
        operator.transcript(&["doors list", "fobs list alice"])
    );
}
