## Freezing a member's spending

freeze-offer = Stop all your other devices from spending your money, at once. They can still open doors. This device and your fobs keep working. If you have allowed a fob at another site in the last 30 days, you have to do that again.
freeze-other-devices = Your other devices are frozen
freeze-other-devices-since = Since { $time }, only this device and your fobs can spend your money.
freeze-revoke-first = If the device is still lost, revoke it under Account before you unfreeze.
freeze-replace-keys = Get full rights, to sign the lost phone out for good
freeze-this-device = This device is frozen
freeze-this-device-since = On { $time }, another of your devices froze spending. You can unfreeze it on that device.
freeze-by-former-device = On { $time }, one of your devices froze spending, and it has been signed out since. If you did not sign it out, somebody else is using your account, so tell the board.
freeze-all-devices = All your devices are frozen
freeze-each-other = You have frozen the others, and one of them has frozen this one. If that is your lost phone, leave it like this and talk to the board. None of them can spend meanwhile.
freeze-release-other = Let the other device spend
freeze-stays-frozen = This device stays frozen. Whoever has the other one can then spend your money, and cancel your request for full rights.
recovery-overruled = The operators have approved despite an objection. It takes effect on { $time }.
freeze-if-not-you = If that was not you, check your devices under Account, and tell the board.
freeze-only-if-found = A lost device that is still signed in can then spend your money again.
freeze-end-in-14-days = Unfreeze in 14 days
freeze-ends-on = A frozen device has asked to end the freeze. It ends on { $time }.
freeze-ended = All your devices can spend again.
freeze-taken-back = Took back your freeze. This device stays frozen.
freeze-keep = Keep frozen
freeze-of-member = One of their devices has stopped the others from spending, perhaps because they have lost a phone.
recovery-disputed = A frozen device has objected. More than half of the operators now have to approve, so talk to them.
decisions-recovery-disputed = Careful: another device of this member objects. It is either the lost one, or the request is an impostor's. Ask the member in person. Declining the request unfreezes their devices.

## Actions

action-member-freeze = Freeze my other devices
    .done = Froze your other devices.
action-member-unfreeze = Unfreeze
    .done = If this device made the freeze, it is taken back now. Otherwise it ends within 14 days.

## Emails

mail-kind-freeze = Frozen spending
freeze-email-begun = One of your devices has stopped all the others from spending your money.
freeze-email-ending = One of your frozen devices has asked to spend again. It will be able to within 14 days, unless you press “Keep frozen”.
email-kind-freeze =
    { $what }

    If that was not you, sign in on the page below, and tell the board.
    .subject = your frozen devices
