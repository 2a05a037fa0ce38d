## The treasurer's page

cards = Card payments
cards-purpose = Let members pay dues, top up and donate by card, through Stripe.
cards-intro = With a Stripe account, members can pay their dues, top up and donate by card, and can save a card so that their dues are paid automatically. Card numbers go only to Stripe. The payments and fees appear in your books by themselves.
cards-step-account = Open an account for your club at stripe.com, with a bank account in { $currency }. Use it for this club only.
cards-step-key = In Stripe's dashboard, open “Developers” and then “API keys”. Create a secret key, and paste it here.
cards-key = Secret key
cards-key-hint = It begins with sk_live_ or rk_live_. It is kept in this server's vault, and never shown again.
cards-guests = Guests can pay by card at the club's machines
cards-guests-short = Guests at machines
cards-switch-on = Switch on card payments
cards-switched-on = Card payments are on. Members find them on the page with their dues.
cards-switch-off = Switch off
cards-switch-off-warning = Nobody can pay by card, and saved cards are not charged until you switch it on again. Refunds, disputes and payouts still reach the books.
cards-disconnect = Disconnect Stripe
cards-disconnect-warning = Nothing more is read from Stripe, and this server deletes the key. Wait for Stripe's last payout first, and delete the key in Stripe's dashboard afterwards.
cards-disconnected = Stripe is disconnected.
cards-replace-key = Replace the key
cards-replace-key-note = For another Stripe account, switch card payments off first. Members then have to save their cards again.
cards-other-account = This key belongs to another Stripe account. To change the account, switch card payments off first.
cards-key-replaced = The new key works, and is saved.
cards-on = On
cards-off = Off
cards-failing = Not working
cards-failure-locks-nobody = DCTRL keeps trying, and nobody is locked out meanwhile.
cards-test-mode = This is the key of a sandbox. Made-up cards can pay, and their payments are booked like real ones.
cards-account = Stripe account
cards-server = Server with the key
cards-since = In the books since
cards-saved-count = Saved cards
cards-read-from-stripe = Follows your Stripe account by itself.
cards-top-ups-need-balances = Members can top up by card once an admin has switched on balances.
cards-in-books = To refund a payment or to answer a dispute, use Stripe's dashboard. The books follow by themselves, in the account “Stripe”.
cards-payment-is-disputed = A card payment is disputed, and Stripe has taken the money back. To keep it, answer in Stripe's dashboard before the deadline that is named there.
cards-open-books = Open the books
cards-failures = Failed charges
cards-no-failures = No charge of an open invoice has failed.
cards-invoice = Invoice
cards-reason = Reason
cards-next-attempt = Next attempt
cards-no-attempt = None
cards-saved-on = Saved on { $time }
cards-webhook = Webhook (optional)
cards-webhook-explained = Payments appear within seconds, and refunds and disputes within ten minutes. If this server has a public address, a webhook makes those appear within seconds too.
cards-webhook-set-up = Set up a webhook
cards-webhook-is-set = Change the webhook's secret
cards-webhook-address = In Stripe's dashboard, add a webhook with this address:
cards-webhook-events = Choose these events:
cards-webhook-secret = Signing secret
cards-webhook-secret-hint = Stripe shows it next to the webhook. It begins with whsec_.
cards-webhook-secret-unknown = This is not a signing secret, which begins with whsec_.
cards-webhook-saved = The webhook's secret is saved.
cards-connect-at = This server cannot keep the club's key. Connect Stripe at
cards-vault-sealed = This server cannot keep the key until its operator has unsealed its vault.
cards-no-vault = Card payments need a server that has a vault, and that is one of the club's data custodians.
cards-operator-connects = One of the club's operators connects the Stripe account and switches payments on, because that decides where the money goes.
cards-node-lost = The server that had the Stripe key is gone. Nobody can pay by card or is locked out until you enter a key again, or switch card payments off.
cards-need-key = Card payments need their key again
cards-key-publishable = This is the publishable key. DCTRL needs the secret key, which begins with sk_live_.
cards-key-unknown = This is not a whole secret key of Stripe, which begins with sk_live_ or rk_live_. Stripe shows a key in full only once, so you may have to create a new one.
cards-key-for-tests = This is the key of a sandbox, with which anybody could pay their dues with a made-up card. Leave the sandbox in Stripe's dashboard, and copy the live key.
cards-other-currency = This Stripe account keeps its money in { $theirs }, but the club counts in { $ours }. Change the account's default currency in Stripe's dashboard.
cards-account-not-ready = Stripe does not let this account take payments yet. Complete its activation in Stripe's dashboard.
cards-references = Stripe's ids
book-account-stripe = Stripe

## Paying

cards-pay = Pay { $amount } by card
cards-pay-at = You can pay by card at
cards-not-now = Paying by card is not possible at the moment.
cards-continue = Continue to Stripe
cards-top-up = Top up by card
cards-donate = Donate by card
cards-support-club = Support the club
cards-save-too = Save the card, and pay my next invoices automatically
cards-save-instead = Use this card for my next invoices, instead of the saved one
cards-automatic = Automatic payment
cards-save = Save a card
cards-save-explained = If you save a card, each invoice is charged to it on its due date. Invoices that are due already are charged at once.
cards-replace = Use another card
cards-charged-when-due = Each invoice is charged to this card on its due date.
cards-not-charged-while-off = The club takes no cards at the moment, so this card is not charged.
cards-remove-warning = The card is not charged again. Open and future invoices then have to be paid in another way.
cards-consent = { $club } may charge this card for your membership invoices when they are due, at the amount of each invoice. You can remove the card at any time on the page with your dues.
cards-not-charged-again = Your saved card is not charged for an invoice that has opened again. Please pay it yourself.
cards-will-charge = You need not do anything. Your saved card is charged on { $day }.
cards-charging-now = You need not do anything. Your saved card is about to be charged.
cards-charge-failed = We could not charge { $amount } for { $period } to your saved card. { $reason }.
cards-reason-declined = The bank declined the payment
cards-reason-authentication = The bank wants the cardholder to confirm the payment
cards-reason-refused = The payment cannot be made with this card
cards-will-retry = Please pay now, with this card or another. Otherwise we try again on { $day }.
cards-will-not-retry = We will not try again, so please pay this invoice yourself.
cards-email-link = You can pay by card on your page, with the link below.
cards-email-settled = A charge of your saved card had failed. Your page shows whether anything is still open.
cards-back-paid = Thank you. Your card payment is booked.
cards-back-donated = Thank you for your donation.
cards-back-saved = Your card is saved.
cards-back-pending = Thank you. Stripe's confirmation has not reached us yet, and will appear here by itself. You need not do it again.
cards-paid-in = Paid in by card
cards-paid-back = Card payment taken back

## Guests

cards-guest-pay = Pay by card, and the machine gives it out.
cards-guest-waiting = Waiting for Stripe to confirm your payment. This page updates by itself. If nothing comes out, you are refunded.
cards-guest-paid = { $amount } was paid by card. Enjoy!
cards-guest-refunded = { $amount } goes back to your card. Your bank may take up to ten days to show it.
cards-guest-late = Your card payment came too late for this purchase, and goes back to your card. Your bank may take up to ten days to show it.
cards-guest-extra = A card payment that this purchase did not need goes back to the card.
cards-members-buy = Members: sign in to pay from your balance
cards-sale = Sale to a guest

## What can go wrong

cards-payment-on-its-way = A card payment of these dues is on its way. Look again in a few minutes.
cards-nothing-open = Your dues are paid already.
cards-amount-refused = Stripe does not take this amount. It says: { $why }
cards-amount-range = Enter an amount above zero, and up to { $most }.
recorded-cards-request-refused = Stripe has refused a request: { $why }
recorded-cards-key-refused = The club's key for Stripe does not work: { $why }
recorded-cards-key-missing = This server does not have the key.
recorded-cards-unreachable = Stripe cannot be reached ({ $why }).
recorded-cards-alert = The card payments of { $club } are held up. { $why }
cards-not-here = This server does not handle the club's card payments.
cards-are-off = This club takes no cards at the moment.
cards-not-for-this = You cannot use a card for this.
cards-not-for-this-purchase = This purchase can no longer be paid by card.
cards-too-many = There were too many attempts in the last hour.

## Stripe's exports

cards-export-fetched = DCTRL reads this from Stripe by itself.

## Recorded

recorded-cards-not-charged-yet = The card has not been charged yet.
recorded-cards-could-not-charge = The card could not be charged.
recorded-cards-not-booked-yet = A card payment may not be booked yet.
recorded-cards-paid = Paid by card.

## Actions and emails

action-card-set = Change card payments
    .done = The settings for card payments are saved.
action-card-remove = Remove the card
    .done = The card is removed, and is not charged again.
email-kind-card =
    .subject = your card could not be charged
