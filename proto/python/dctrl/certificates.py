"""Decides whether a frame is what the federation signed, trusting its genesis alone.

A frame is true if its body is a leaf of a block's outputs, and more than two thirds
of the nodes that answered for that block have signed the block's header.
"""

import hashlib
import io
import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Self

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from google.protobuf.message import DecodeError

from dctrl.v1 import bus_pb2, ledger_pb2

from .errors import NotCertified, UnknownRoster
from .messages import from_json

RECOVERY_ROUND = 2**64 - 1


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


class Reader:
    """The encoding of the consensus: fields in a fixed order, numbers big-endian."""

    def __init__(self, data: bytes) -> None:
        self.stream = io.BytesIO(data)

    def take(self, size: int) -> bytes:
        data = self.stream.read(size)
        if len(data) < size:
            raise NotCertified("a certificate or a roster ends too early")
        return data

    def number(self, size: int) -> int:
        return int.from_bytes(self.take(size))

    def rest(self) -> bytes:
        return self.stream.read()


class Certificate:
    """A header of 258 bytes, a count (4), and each signer (2) with a signature (64)."""

    def __init__(self, reader: Reader) -> None:
        self.header = reader.take(258)
        self.signatures = [
            (reader.number(2), reader.take(64)) for _ in range(reader.number(4))
        ]
        header = Reader(self.header)
        if header.number(2) != 1:
            raise NotCertified("the header has a version that is not known here")
        self.cluster = header.take(32)
        header.take(8)  # epoch
        self.height = header.number(8)
        round_number = header.number(8)
        self.time_ms = header.number(8) // 1_000_000
        header.take(2 * 32)  # digests of the header before, and of the actions
        self.state_digest = header.take(32)
        self.outputs_root = header.take(32)
        self.roster = header.take(32)
        self.next_roster = header.take(32)
        is_change = self.next_roster not in (bytes(32), self.roster)
        self.is_recovery = round_number == RECOVERY_ROUND and is_change
        # A standby that takes over signs in the voter's place.
        self.standby: tuple[list[bytes], bytes, bytes] | None = None
        if self.is_recovery and not self.signatures:
            standbys = [reader.take(32) for _ in range(reader.number(4))]
            self.standby = (standbys, reader.take(32), reader.take(64))


@dataclass(frozen=True)
class Roster:
    """The nodes that sign the blocks behind `after_height`, until the next roster."""

    digest: bytes
    keys: list[bytes]
    names: list[bytes]
    after_height: int
    is_recovery: bool = False

    def has_standbys(self, keys: list[bytes]) -> bool:
        """A sole voter's name ends in a hash of the keys that may take over."""
        digest = sha256(b"dctrl/standbys/1\0" + b"".join(keys))
        end = b"+" + bytes(48 + byte % 64 for byte in digest[:31])
        return len(self.names) == 1 and self.names[0].endswith(end)


def read_roster(encoded: bytes, after_height: int) -> Roster:
    """Its number (8) and a count (4); then of each node the length of its name (4),
    the name, its key (32) and the number of its disk (8)."""
    reader = Reader(encoded)
    reader.take(8)
    keys, names = [], []
    for _ in range(reader.number(4)):
        names.append(reader.take(reader.number(4)))
        keys.append(reader.take(32))
        reader.take(8)
    return Roster(sha256(b"dctrl/roster/2\0" + encoded), keys, names, after_height)


def first_roster(founders: Sequence[ledger_pb2.Node]) -> Roster:
    encoded = bytes(8) + len(founders).to_bytes(4)
    for node in founders:
        name = node.name.encode()
        encoded += len(name).to_bytes(4) + name + node.key + bytes(8)
    return read_roster(encoded, after_height=0)


def merkle_root(leaf: bytes, index: int, proof: bus_pb2.MerkleProof) -> bytes:
    """The root that a proof leads to, in a tree with the shape of RFC 6962."""
    siblings, width = list(proof.path), proof.leaf_count
    if index >= width or any(len(sibling) != 32 for sibling in siblings):
        raise NotCertified("the proof is malformed")
    digest = sha256(b"\0" + leaf)
    while width > 1:
        # The last one of an odd level has no sibling, and rises as it is.
        if index ^ 1 < width:
            if not siblings:
                raise NotCertified("the proof is too short")
            sibling = siblings.pop(0)
            pair = sibling + digest if index % 2 else digest + sibling
            digest = sha256(b"\1" + pair)
        index, width = index // 2, (width + 1) // 2
    if siblings:
        raise NotCertified("the proof is too long")
    return digest


class Federation:
    """What is known to be true: the federation's identity, and its rosters so far."""

    def __init__(
        self,
        cluster: bytes,
        founders: Sequence[ledger_pb2.Node],
        pinned_headers: Sequence[bytes] = (),
    ) -> None:
        self.cluster = cluster
        self.rosters = [first_roster(founders)]
        self.pinned_headers = pinned_headers

    @classmethod
    def load(cls, genesis_file: str | Path) -> Self:
        fields = json.loads(Path(genesis_file).read_bytes())
        pinned = [bytes.fromhex(one) for one in fields.pop("pinned_headers", [])]
        genesis = from_json(ledger_pb2.Genesis.DESCRIPTOR, fields)
        cluster = sha256(b"dctrl/genesis/1\0" + genesis.SerializeToString())
        return cls(cluster, genesis.nodes, pinned)

    def verify(self, frame: bus_pb2.BusFrame) -> bus_pb2.BusBody:
        reader = Reader(frame.certificate)
        certificate = Certificate(reader)
        if reader.rest():
            raise NotCertified("the certificate is too long")
        self.check(certificate)
        try:
            body = bus_pb2.BusBody.FromString(frame.body)
        except DecodeError:
            raise NotCertified("the body is malformed") from None
        root = merkle_root(frame.body, body.sub_index, frame.proof)
        if root != certificate.outputs_root:
            raise NotCertified("the body is not among the outputs that were signed")
        if (body.cluster, body.height) != (self.cluster, certificate.height):
            raise NotCertified("the body contradicts the header of its block")
        return body

    def advance(self, step: bytes) -> None:
        """A step is the certificate of a roster's last block, and the next roster."""
        reader = Reader(step)
        certificate = Certificate(reader)
        self.check(certificate)
        roster = read_roster(reader.rest(), certificate.height)
        newest = self.rosters[-1]
        if certificate.roster != newest.digest or roster.digest == newest.digest:
            raise NotCertified("this is not the next change of the roster")
        if certificate.next_roster != roster.digest:
            raise NotCertified("this is not the roster that was signed")
        self.rosters.append(replace(roster, is_recovery=certificate.is_recovery))

    def check(self, certificate: Certificate) -> None:
        if certificate.cluster != self.cluster:
            raise NotCertified("the certificate is of another federation")
        # The height chooses, not the header: keys that have left may be in any hands.
        begun = [one for one in self.rosters if one.after_height < certificate.height]
        if not begun or begun[-1].digest != certificate.roster:
            raise UnknownRoster("the signers are not the roster of this block")
        digest = sha256(b"dctrl/header/1\0" + certificate.header)
        if digest in self.pinned_headers:
            return
        for key, signature in required_signatures(certificate, begun[-1]):
            try:
                Ed25519PublicKey.from_public_bytes(key).verify(
                    signature, b"dctrl/block/1\0" + digest
                )
            except InvalidSignature:
                raise NotCertified(f"the signature of {key.hex()} is false") from None


def required_signatures(
    certificate: Certificate, roster: Roster
) -> list[tuple[bytes, bytes]]:
    """Each key with its signature, provided that together they are enough."""
    if certificate.standby:
        standbys, key, signature = certificate.standby
        if key not in standbys or not roster.has_standbys(standbys):
            raise NotCertified("the signer is no standby")
        return [(key, signature)]
    keys, signers = roster.keys, {signer for signer, _ in certificate.signatures}
    if len(signers) < len(certificate.signatures):
        raise NotCertified("a node has signed twice")
    if len(signers) <= 2 * len(keys) // 3:
        raise NotCertified(f"only {len(signers)} of {len(keys)} nodes have signed")
    if max(signers) >= len(keys):
        raise NotCertified(f"signer {max(signers)} is not in the roster")
    return [(keys[signer], signature) for signer, signature in certificate.signatures]
