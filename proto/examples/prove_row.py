"""Asks a node for one row of the state, and believes it only with its proof.

DCTRL_TOKEN holds what `dctrl key token` prints, for rows that not everybody may see.
The node cannot lie, but it can show a state of the past: look at the time.

Needs grpcio, cryptography, and on PYTHONPATH the modules that protoc makes.
"""

import argparse
import json
import os
import sys
from pathlib import Path

import grpc
from certified import (
    Certificate,
    Federation,
    NotCertified,
    Reader,
    read_genesis,
    sha256,
)
from dctrl.v1 import bus_pb2, node_pb2_grpc, proof_pb2

PATIENCE_S = 10
LEAF, BRANCH = b"\0", b"\1"


def children(cell: bytes) -> dict[int, bytes]:
    """A branch has for each child four bits of its place as a byte, and its hash."""
    if cell[:1] != BRANCH:
        raise NotCertified("a cell is no branch")
    return {cell[at]: cell[at + 1 : at + 33] for at in range(1, len(cell), 33)}


def state_digest(key: str, proof: proof_pb2.RowProof) -> bytes:
    """That of a state in which the row with this key is as the proof says."""
    place, cells = sha256(key.encode()), list(proof.cells)
    steps = [int(digit, 16) for digit in place.hex()]
    if not 0 < len(cells) <= len(steps) or len(proof.rest) != 32:
        raise NotCertified("the proof is malformed")
    for step, cell, below in zip(steps, cells, cells[1:], strict=False):
        if children(cell).get(step) != sha256(below):
            raise NotCertified("a cell is not the child that the key leads to")
    last = cells[-1]
    if proof.present:
        own = LEAF + place + sha256(proof.salt + proof.value)
        holds = len(proof.salt) == 16 and last == own
    elif last[:1] == LEAF:
        holds = last[1:33] != place
    else:
        holds = steps[len(cells) - 1] not in children(last)
    if not holds:
        raise NotCertified("the last cell says otherwise")
    return sha256(b"dctrl/state/2\0" + proof.rest + sha256(cells[0]))


def verify(federation: Federation, key: str, proof: proof_pb2.RowProof) -> Certificate:
    certificate = Certificate(Reader(proof.certificate))
    federation.check(certificate)
    if state_digest(key, proof) != certificate.state_digest:
        raise NotCertified("this is not the state that was signed")
    return certificate


def learn_rosters(federation: Federation, node: node_pb2_grpc.DctrlStub) -> None:
    while True:
        question = bus_pb2.GetRosterChain(after_number=len(federation.rosters) - 1)
        chain = node.RosterChain(question, timeout=PATIENCE_S)
        for step in chain.steps:
            federation.advance(step)
        if not chain.more or not chain.steps:
            return


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("genesis", type=Path)
    parser.add_argument("node", metavar="HOST:PORT", help="the node's `api.listen`")
    parser.add_argument("key", help="such as member/alice")
    arguments = parser.parse_args()
    federation = Federation(read_genesis(arguments.genesis))
    token = os.environ.get("DCTRL_TOKEN", "").strip()
    shown = [("authorization", f"Bearer {token}")] if token else []
    with grpc.insecure_channel(arguments.node) as channel:
        node = node_pb2_grpc.DctrlStub(channel)
        try:
            question = proof_pb2.GetProofRequest(key=arguments.key)
            proof = node.GetProof(question, metadata=shown, timeout=PATIENCE_S)
            learn_rosters(federation, node)
            certificate = verify(federation, arguments.key, proof)
        except grpc.RpcError as error:
            sys.exit(error.details())
        except NotCertified as error:
            sys.exit(f"Not proven: {error}.")
    value = proof.value.hex() if proof.present else None
    block = {"height": certificate.height, "time_ms": certificate.time_ms}
    print(json.dumps({"value": value, **block}))


if __name__ == "__main__":
    main()
