api-reference-api = API
api-reference-read-with-get-requests = Read with GET requests. The answers are JSON. Every field is described here:
api-reference-websocket-bus-and-webhooks = The WebSocket, the bus and webhooks are described here:
api-reference-path-of-websocket = The path of the WebSocket:
api-reference-people-can-see-only = People can see only their own records. To see yours, send this header:
api-reference-to-get-token = To get a token:
api-reference-to-change-something-first = To change something, first ask for a draft. With your Ed25519 key, sign the bytes in this field:
api-reference-then-submit-these-fields = Then submit these fields:

## Error messages

refusal-action-expired = That took too long, and was not carried out. Try again. If it keeps happening, check your device's clock.
refusal-action-key = This device or key is not known here. It may have been removed. Sign in again.
