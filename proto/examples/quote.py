"""Asks a node over gRPC what a slot costs, and where to pay.

DCTRL_TOKEN holds what `dctrl --key KEY_FILE key token` prints. The address is the
word of this one node: who takes money for others asks several.

Needs grpcio, cryptography, and on PYTHONPATH the modules that protoc makes.
"""

import argparse
import json
import os
import sys
import time
from pathlib import Path

import grpc
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from dctrl.v1 import action_pb2, bus_pb2, envelope_pb2, node_pb2, node_pb2_grpc

# More than the 10 seconds for which a node waits for the quorum.
PATIENCE_S = 15
VALID_MS = 600_000


def read_key(key_file: Path) -> Ed25519PrivateKey:
    seed = bytes.fromhex(json.loads(key_file.read_text())["seed"])
    return Ed25519PrivateKey.from_private_bytes(seed)


def sign(
    key: Ed25519PrivateKey, cluster: bytes, name: str, payload: bytes
) -> envelope_pb2.SignedAction:
    # Exactly these bytes are signed and sent: nobody encodes them again.
    body = envelope_pb2.ActionBody(
        cluster=cluster,
        name=name,
        request_id=os.urandom(16),
        expires_at_ms=int(time.time() * 1000) + VALID_MS,
        payload=payload,
    ).SerializeToString()
    return envelope_pb2.SignedAction(
        body=body,
        key=key.public_key().public_bytes_raw(),
        signature=key.sign(b"dctrl/action/1\0" + body),
    )


def print_quote(
    node: node_pb2_grpc.DctrlStub,
    key: Ed25519PrivateKey,
    token: str,
    wanted: action_pb2.VendQuote,
) -> None:
    cluster = node.GetStatus(node_pb2.GetStatusRequest(), timeout=PATIENCE_S).cluster
    action = sign(key, cluster, "vend.quote", wanted.SerializeToString())

    request = bus_pb2.SubmitRequest(action=action, wait_for=bus_pb2.STAGE_FINAL)
    done = node.Submit(request, timeout=PATIENCE_S)
    if done.stage != bus_pb2.STAGE_FINAL:
        stage = bus_pb2.Stage.Name(done.stage)
        sys.exit(done.receipt.refusal.message or f"The action is not final: {stage}.")

    # Not everybody may see a vend, so the token shows who asks.
    vend = node.GetVend(
        node_pb2.GetVendRequest(id=done.receipt.subject),
        metadata=[("authorization", f"Bearer {token}")],
        timeout=PATIENCE_S,
    ).vend
    print(f"pay {vend.price_sats} sats to {vend.address}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("node", metavar="HOST:PORT", help="the node's `api.listen`")
    parser.add_argument("key_file", type=Path, help="a key of the member")
    parser.add_argument("member")
    parser.add_argument("machine")
    parser.add_argument("slot")
    arguments = parser.parse_args()
    token = os.environ.get("DCTRL_TOKEN", "").strip()
    if not token:
        parser.error("set DCTRL_TOKEN to what `dctrl key token` prints")
    try:
        key = read_key(arguments.key_file)
    except (OSError, ValueError, KeyError) as error:
        parser.error(f"the key cannot be read: {error}")

    wanted = action_pb2.VendQuote(
        member_id=arguments.member, machine_id=arguments.machine, slot=arguments.slot
    )
    with grpc.insecure_channel(arguments.node) as channel:
        try:
            print_quote(node_pb2_grpc.DctrlStub(channel), key, token, wanted)
        except grpc.RpcError as error:
            sys.exit(error.details())


if __name__ == "__main__":
    main()
