to-do-webhook-has-stopped = The webhook { $id } has stopped
webhooks-this-node-sends-events = This node sends the events. Use the name of an existing webhook to replace it.
webhooks-webhook-sends-what-happens = A webhook sends what happens at your site to a program of yours.
webhooks-saved-webhook-give-its = Saved the webhook. Give its secret to the receiver now, because it is not shown again: { $secret }
webhooks-next-try = Next try
webhooks-last-delivery = Last delivery
webhooks-resume = Resume
webhooks-try-now = Try now
webhooks-pause = Pause
webhooks-events-that-wait-are = The events that wait are never sent.
webhooks-skip-to-new-events = Skip to new events
webhook-none-of-its-senders = None of its senders is a node any more: add the webhook again under the same name.
webhook-paused-its-events-wait = Paused. Its events wait.
webhook-paused-after-trouble = Paused ({ $trouble }). Its events wait.
webhook-running = Running.
webhook-try-has-failed-it = Try { $tries } has failed ({ $trouble }). It is tried again.
webhook-all-topics = All topics
webhook-topics = Topics { $topics }
webhook-sent-by-delivered = { $topics } · sent by { $senders } · { $delivered } delivered

## Actions

action-webhook-set = Add a webhook
    .done = Saved the webhook { $id }.
action-webhook-switch = Pause or resume a webhook or chat
    .done = Saved the change to “{ $id }”.

## Emails

mail-kind-webhook = Webhook
email-kind-webhook =
    .subject = a webhook is paused

## Recorded: webhooks, and other requests that a node sends

recorded-webhook-paused = The webhook { $id } of { $site_id } is paused: { $why }. Its events wait.
recorded-webhook-answers = the receiver answers { $code }
recorded-webhook-token-refused = the chat refuses its token, so remove the chat and add it again
recorded-webhook-unreachable = the receiver cannot be reached
recorded-webhook-slow = the receiver has not answered in 15 seconds
recorded-webhook-certificate = the receiver's certificate or TLS is not good
recorded-webhook-no-http = the receiver speaks no HTTP
recorded-webhook-bad-url = the URL cannot be read
recorded-webhook-no-tls = the URL has no TLS, and `webhooks.private` does not name its host and port
recorded-webhook-not-public = the host has no public address, and `webhooks.private` does not name it
recorded-webhook-forgotten = the blocks behind the cursor are forgotten
recorded-webhook-secret = the secret cannot be unwrapped
recorded-webhook-error-or-redirect = the server has answered with an error or a redirect
recorded-webhook-answer-too-long = the answer is too long or cut off
