## Actions

action-token-revoke = Revoke a token or session
    .done = It can no longer be used.
