to-do-payout-of-needs-approval = A payout of { $amount } needs approval
to-do-payout-of-needs-signatures = A payout of { $amount } needs signatures
to-do-payout-of-needs-nothing = A payout of { $amount } needs nothing any more
menu-bitcoin = Bitcoin
bitcoin-wallet-and-copayers = Wallet and copayers
bitcoin-still-with-operators-such = Still with operators, such as cash
bitcoin-payout = Payout
bitcoin-purpose = Purpose
bitcoin-proposed = Proposed
bitcoin-by = By
bitcoin-amount-in-sats = Amount in sats
bitcoin-about = About { $worth }
bitcoin-in-wallet = In the wallet, apart from open payouts
bitcoin-owed-to-members-and = Owed to members and others
bitcoin-free-to-pay-out = Free to pay out
bitcoin-there-has-been-no = There has been no payout yet. Bitcoin leaves the wallet only when enough copayers have signed.
bitcoin-payouts = Payouts
bitcoin-purpose-or-name = Purpose or name
bitcoin-pay-refunds-that-members = Pay the refunds that members have asked for
bitcoin-pay-agreed-shares-of = Pay the agreed shares of the revenue
bitcoin-merge-small-coins-to = Merge small coins, to save fees later
bitcoin-what-to-pay = What to pay
bitcoin-federations-rules-may-allow = The federation's policy may allow payouts only to addresses on this list.
bitcoin-refunds-and-shares = Refunds and shares
bitcoin-propose-payout = Propose a payout
payout-this-moves-coins-into = This moves coins into the new wallet, whose first address is { $address }. Sign only if you have compared that address with its copayers.
payout-bitcoin-network-has-seen = The bitcoin network has seen the transaction.
payout-server-to-send-it = A server to send it
payout-bitcoin-network-to-confirm = The bitcoin network to confirm it. That often takes an hour.
payout-you-need-buttons-below = You need the buttons below only if it stays unconfirmed for a day or more.
payout-proposed-by-on = Proposed by { $name } on { $time }.
payout-all-payouts = All payouts
payout-at-todays-rate = At today's rate
payout-network-fee = Network fee
payout-wallets-cover = Left over after all that is owed
payout-transaction = Transaction
payout-on-list-as = On the list as “{ $name }”.
payout-this-address-has-never = This address has never been paid before.
payout-what-is-paid = What is paid
payout-approvals = Approvals
payout-signatures = Signatures
payout-waits-for = Waits for
payout-approve-only-if-you = Approve only if you have checked the address and the amount. Nothing is paid until enough copayers have also signed with their wallets.
payout-approve-paying = Approve paying { $amount }?
payout-copayers-have-to-sign = The copayers have to sign the new transaction.
payout-second-transaction-pays-higher = A second transaction pays a higher fee for both. The copayers have to sign it.
payout-once-payout-is-approved = Once a payout is approved, cancelling takes a transaction back to the wallet, which the copayers have to sign and which costs a fee.
payout-copayers = Copayers
psbt-it-is-neither-bytes = it is neither bytes nor base64, hexadecimal, JSON or the parts of QR codes; save the signed PSBT with the signer's program
psbt-it-is-empty = it is empty
psbt-this-is-no-psbt = This is no PSBT: { $why }.
psbt-this-is-finished-transaction = This is a finished transaction, { $txid }, not a PSBT. Hand in the PSBT that the signer gives back before it is finished (of Bitcoin Core, what walletprocesspsbt answers; of a memory card, the file that ends in .psbt); the nodes finish and broadcast it.
psbt-it-is-error-of = it is an error of the signer: { $said }
psbt-you-have-signed-you = You have signed. You can also hand in what another copayer has signed.
psbt-this-federation-has-no = This federation has no usable wallet.
psbt-signed-file = Signed file
psbt-or-paste-it-or = Or paste it, or the text of its QR codes
psbt-1-open-transaction-in = 1. Open the transaction in your bitcoin wallet, compare the address and the amount there, and sign it.
psbt-download-psbt = Download the PSBT
psbt-show-as-qr-code = Show as QR code
psbt-qr-code-for-coldcard = QR code for Coldcard
psbt-part-of-of-transaction = Part { $number } of { $total } of the transaction
psbt-2-bring-back-what = 2. Bring back what your wallet has signed.
psbt-hand-in-signature = Hand in the signature
psbt-sign-it = Sign it
psbt-choose-psbt-that-your = Choose the PSBT that your wallet has signed, or paste it.
wallet-sweep-old-wallet = Sweep the old wallet
wallet-payments-go-to-new = Payments go to a new bitcoin wallet on the network “{ $network }”. A payout needs the signatures of { $needed } of its { $all } copayers.
wallet-its-first-address-is = Its first address is { $address }. Approve only if the copayers see the same one in their own wallets.
wallet-is-copayer-with-key = { $member } is a copayer, with the key { $key }.
wallet-warning-after-this-payouts = Warning: after this, payouts could no longer be approved and signed. They need { $needed } copayers, and { $left } would be left. Replace the wallet and sweep its coins first.
wallet-payouts-need-copayers-but = Payouts need { $needed } copayers, but only { $left } can still approve and sign. Give a former copayer the role back, so that the wallet can be replaced and swept.
parts-bytes-are-too-many = { $length } bytes are too many for QR codes: take a file instead
parts-parts-make-no-psbt = The parts make no PSBT: { $why }.
bbqr-psbt-of-bytes-needs = a PSBT of { $length } bytes needs { $total } parts
bbqr-they-belong-to-more = they belong to more than one PSBT
bbqr-part-is-not-one = part { $index } is not one of { $total }
bbqr-part-of-is-missing = part { $number } of { $total } is missing
bbqr-what-was-compressed-cannot = what was compressed cannot be read
bbqr-part-has-unknown-header = a part has an unknown header
bbqr-they-hold-something-else = they hold something else, of type { $kind }
bbqr-part-has-characters-that = a part has characters that do not belong there
uniform-is-none-of = { $kind } is none of { $kinds }
uniform-part-says-of-itself = a part says of itself that it is one of several
uniform-number-of-parts-is = a number of parts is not within 1 and { $most }
uniform-lines-are-not-enough = { $lines } lines are not enough for its { $total } parts
uniform-they-hold-no-byte = they hold no byte string
payee-is-no-bitcoin-address = `{ $text }` is no bitcoin address
payee-say-how-much-write = say how much: write ADDRESS=SATS, or a URI with an amount
payee-has-small-letters-and = { $address } has small letters and capitals, so it was changed or mistyped: copy it again
payee-is-no-bitcoin-address-it = { $address } is no bitcoin address: it was cut off or mistyped, copy it again
payee-uris-amount-is-no = the URI's amount `{ $value }` is no number of bitcoin with a point
payee-uri-asks-for-two = the URI asks for two amounts
payee-uri-demands-which-is = the URI demands `{ $name }`, which is not known here: ask for a plain address
wallet-purpose-lift = lift { $id }

## Actions

action-payout-allow = Allow an address
    .done =
        { $remove ->
            [true] Took the address off the list.
           *[false] Put the address on the list.
        }
action-payout-approve = Approve
    .done = You have approved the payout.
action-payout-bump = Raise the fee
    .done = Raised the fee. The payout has to be signed again.
action-payout-cancel = Cancel the payout
    .done = Cancelled the payout.
action-payout-lift = Speed it up
    .done = Created a second transaction that pays for both. It has to be signed.
action-payout-propose = Propose a payout
    .done = Proposed the payout. The copayers have to approve and sign it.
action-payout-reject = Reject
    .done = You have rejected the payout.
action-payout-sign = Hand in signatures
    .done = Added the signatures to the payout.

## The state of a payout

payout-state-proposed = Needs approval
payout-state-approved = Needs signatures
payout-state-signing = Needs signatures
payout-state-ready = Signed
payout-state-broadcast = Sent
payout-state-confirmed = Confirmed
payout-state-rejected = Rejected
payout-state-expired = Expired
payout-state-cancelled = Cancelled
payout-state-invalidated = Invalid

## Emails

mail-kind-payout = Payout
mail-kind-approval = Request for approval
email-kind-payout =
    .subject = a payout awaits you
email-kind-approval =
    A member says that they have lost their devices, and asks for full rights on a new one. Before you approve, ask them in person or by phone for the code that it shows.
    .subject = a member asks for full rights

## Recorded: the steps of a payout, and what it waits for

recorded-payout-proposed = Proposed; the transaction is fixed.
recorded-payout-approves = { $member_id } approves.
recorded-payout-rejects = { $member_id } rejects: { $reason }
recorded-payout-signed = Signed by { $member_ids }: version { $version }.
recorded-payout-fee = Version { $version } pays { $sats } sats of fee.
recorded-payout-taken-back = Taken back: { $reason }
recorded-payout-version-takes-back = Version { $version } takes everything back: { $reason }
recorded-payout-refund-stopped = A member has stopped their refund by a freeze.
recorded-payout-lifts = Lifts version { $version } of { $id }.
recorded-payout-not-approved = Not approved in time.
recorded-payout-settled = Version { $version } is settled.
recorded-payout-gone = The transaction is gone from blocks and mempools.
recorded-payout-seen = { $id } is seen: version { $version }.
recorded-payout-broadcast-outside = { $id } was broadcast outside: version { $version }.
recorded-payout-stands-against = { $id } stands against what made the inputs: conflict { $number }.
recorded-payout-none-of-ours = { $id } is none of ours and spends the inputs: conflict { $number }.
recorded-payout-inputs-spent = { $id } has spent { $sats } sats of its inputs.
recorded-payout-inputs-replaced = { $id } stands where { $sats } sats of its inputs were made.
recorded-payout-off-list = { $id } was taken off the allow-list.
recorded-payout-onto-list = { $id } came onto the allow-list.
recorded-awaits-people = people: the chain contradicts the books
recorded-awaits-approvals = { $count } more approval(s)
recorded-awaits-confirmations = { $count } more confirmation(s)
recorded-awaits-signatures = { $count } more signature(s) of version { $version }
recorded-awaits-block = a block
recorded-awaits-broadcast = the broadcast, by the first of these

## Recorded: how a PSBT deviates from what was ordered

recorded-psbt-too-long = A PSBT has at most { $most } bytes, not { $bytes }.
recorded-psbt-malformed = This is no PSBT: { $why }.
recorded-psbt-after-its-end = { $bytes } bytes come after its end
recorded-psbt-magic = invalid magic
recorded-psbt-beginning = it does not begin as a PSBT does
recorded-psbt-ends-early = it ends too early
recorded-psbt-unreadable = it cannot be read
recorded-psbt-version = This is a PSBT of version { $version }; hand it in as version 0.
recorded-psbt-signature-unreadable = A signature cannot be read: { $why }.
recorded-psbt-output = Output { $id } is not what was ordered.
recorded-psbt-transaction = This is transaction { $found }, not { $expected }.
recorded-psbt-final = Input { $id } is already final; hand in the signatures, not the finished transaction.
recorded-psbt-sighash = Input { $id } is signed with another sighash type than ALL.
recorded-psbt-head-field = The head has a field that was not ordered: { $why }.
recorded-psbt-input-field = Input { $id } has a field that was not ordered: { $field }.
recorded-psbt-output-field = Output { $id } has a field that was not ordered: { $field }.
recorded-psbt-strangers-key = an extended key of a stranger
recorded-psbt-other-key = Input { $id } is signed by { $key }, which is no key of the wallet.
recorded-psbt-invalid-signature = The signature of { $fingerprint } on input { $id } is not valid.
recorded-psbt-some-inputs = { $id } has signed some inputs only.
recorded-psbt-no-signature = There is no signature in it.

## Error messages

refusal-payout-creator = Only an operator, or whoever proposed this payout, can change it. You can reject it, leave it unsigned, or speed it up with a child transaction.
refusal-payout-fee = The network fee would be higher than the federation allows for this payout. Pay more at once, choose a lower fee rate, or wait for fees to fall.
refusal-payout-state = That is not possible at this stage of the payout, so check its status. An approved payout can only be signed, sped up or cancelled, and one that has ended cannot be changed.
refusal-payout-versions = This payout's transaction cannot be replaced again. Speed it up with a child transaction, or cancel it.
