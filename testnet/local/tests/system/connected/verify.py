"""Has the library of Standard Webhooks judge what a receiver was sent."""

import json
import sys
from pathlib import Path

from standardwebhooks.webhooks import Webhook, WebhookVerificationError

heard = json.loads(Path(sys.argv[1]).read_text())
hook = Webhook(heard["secret"])
for post in heard["posts"]:
    assert hook.verify(post["body"], post["headers"])["type"] == "message"
    try:
        hook.verify(post["body"] + " ", post["headers"])
        sys.exit("a changed body is taken")
    except WebhookVerificationError:
        pass
