"""Asks a node for one row of the state, and believes it only with its proof."""

from dataclasses import dataclass

from dctrl.v1 import bus_pb2, proof_pb2

from .certificates import Certificate, Federation, Reader, sha256
from .client import Client
from .errors import NotCertified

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


@dataclass(frozen=True)
class Row:
    """A node cannot lie about it, but can show a past state, so look at the time."""

    value: bytes | None
    height: int
    time_ms: int


def prove(client: Client, federation: Federation, key: str) -> Row:
    """The row with a key such as `product/club-mate`, or the fact that it is absent."""
    proof = client.query(proof_pb2.RowProof, "proof", key=key)
    while steps := client.query(
        bus_pb2.RosterChain, "roster-chain", after_number=len(federation.rosters) - 1
    ).steps:
        for step in steps:
            federation.advance(step)
    certificate = Certificate(Reader(proof.certificate))
    federation.check(certificate)
    if state_digest(key, proof) != certificate.state_digest:
        raise NotCertified("this is not the state that was signed")
    value = proof.value if proof.present else None
    return Row(value, certificate.height, certificate.time_ms)
