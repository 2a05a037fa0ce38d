"""The two kinds of key: one that reads, and one that signs."""

import json
import os
import time
from pathlib import Path
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from google.protobuf.message import Message

from dctrl.v1 import envelope_pb2, ledger_pb2, options_pb2

from .certificates import Federation
from .errors import Error
from .messages import from_json

VALID_MS = 600_000


def read_file(file: str | Path, field: str, otherwise: str) -> dict[str, Any]:
    try:
        fields = json.loads(Path(file).read_bytes())
    except ValueError:
        fields = None
    if not isinstance(fields, dict) or field not in fields:
        raise Error(f"{file} {otherwise}")
    return fields


class ApiKey:
    """The file that you got when you created an API key."""

    def __init__(self, file: str | Path) -> None:
        advice = "is no API key. Create one with `dctrl api-keys create`."
        fields = read_file(file, "token", advice)
        node = ledger_pb2.Node.DESCRIPTOR
        self.url: str = fields["url"]
        self.token: str = fields["token"]
        self.curve_secret = bytes.fromhex(fields["curve_secret"])
        self.roster_number: int = fields["roster_number"]
        self.nodes: list[ledger_pb2.Node] = [
            from_json(node, one) for one in fields["nodes"]
        ]
        self.federation = Federation(
            bytes.fromhex(fields["cluster"]),
            [from_json(node, one) for one in fields["founders"]],
            [bytes.fromhex(one) for one in fields["pinned_headers"]],
        )


class SigningKey:
    """A file from `dctrl key new`, which a member has added with `dctrl key add`."""

    def __init__(self, file: str | Path) -> None:
        advice = "cannot sign. Create a signing key with `dctrl key new`."
        seed = bytes.fromhex(read_file(file, "seed", advice)["seed"])
        self._key = Ed25519PrivateKey.from_private_bytes(seed)

    def sign(self, cluster: bytes, payload: Message) -> envelope_pb2.SignedAction:
        """The result takes effect once, however often it is submitted."""
        refuse_personal_texts(payload)
        body = envelope_pb2.ActionBody(
            cluster=cluster,
            name=payload.DESCRIPTOR.GetOptions().Extensions[options_pb2.action].name,
            request_id=os.urandom(16),
            expires_at_ms=int(time.time() * 1000) + VALID_MS,
            payload=payload.SerializeToString(),
        ).SerializeToString()
        return envelope_pb2.SignedAction(
            body=body,
            key=self._key.public_key().public_bytes_raw(),
            signature=self._key.sign(b"dctrl/action/1\0" + body),
        )


def refuse_personal_texts(message: Message) -> None:
    """Every operator could read them in the block, and nobody could erase them."""
    for field, value in message.ListFields():
        privacy = field.GetOptions().Extensions[options_pb2.privacy]
        if privacy in (options_pb2.PERSONAL, options_pb2.GROUP):
            raise Error(
                f"`{field.name}` is a personal text, which this package cannot encrypt. "
                "Submit the action through `dctrl authproxy`."
            )
        if field.message_type:
            for inner in [value] if isinstance(value, Message) else value:
                refuse_personal_texts(inner)
