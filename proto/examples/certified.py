"""Decides whether a frame is what the federation signed, trusting its genesis alone.

A frame is true if its body is a leaf of a block's outputs, and more than two thirds
of the nodes that answered for that block have signed the block's header.
"""

import hashlib
import io
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from dctrl.v1 import bus_pb2, ledger_pb2
from google.protobuf import message_factory
from google.protobuf.message import DecodeError


class NotCertified(Exception):
    """What a node has sent is not to be believed."""


class UnknownRoster(NotCertified):
    """It may still be true: ask for the changes of the roster, and try again."""


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def read_genesis(path: Path) -> ledger_pb2.Genesis:
    return from_json(ledger_pb2.Genesis.DESCRIPTOR, json.loads(path.read_text()))


def from_json(message: Any, fields: dict[str, Any]) -> Any:
    """Protobuf's own parser cannot read it: bytes are hexadecimal, a oneof is an
    object around its field, and an enum's `KEY_KIND_RSA_PSS` is spelt `RsaPss`."""
    values: dict[str, Any] = {}
    for name, value in fields.items():
        if value is None:
            continue
        if name in message.oneofs_by_name:
            [(name, value)] = value.items()
        field = message.fields_by_name[name]
        if isinstance(value, list):
            values[name] = [value_from_json(field, one) for one in value]
        else:
            values[name] = value_from_json(field, value)
    return message_factory.GetMessageClass(message)(**values)


def value_from_json(field: Any, value: Any) -> Any:
    if field.type == field.TYPE_MESSAGE:
        return from_json(field.message_type, value)
    if field.type == field.TYPE_BYTES:
        return bytes.fromhex(value)
    if field.type == field.TYPE_ENUM:
        enum = field.enum_type
        numbers = {plain(one.name): one.number for one in enum.values}
        name = plain(value)
        return numbers[name if name in numbers else plain(enum.name) + name]
    return value


def plain(name: str) -> str:
    return name.replace("_", "").lower()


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
        header.take(8)  # round
        self.time_ms = header.number(8) // 1_000_000
        header.take(2 * 32)  # digests of the header before, and of the actions
        self.state_digest = header.take(32)
        self.outputs_root = header.take(32)
        self.roster = header.take(32)
        self.next_roster = header.take(32)


@dataclass(frozen=True)
class Roster:
    """The nodes that sign the blocks behind `after_height`, until the next roster."""

    digest: bytes
    keys: list[bytes]
    after_height: int


def read_roster(encoded: bytes, after_height: int) -> Roster:
    """Its number (8) and a count (4); then of each node the length of its name (4),
    the name, its key (32) and the number of its disk (8)."""
    reader = Reader(encoded)
    reader.take(8)
    keys = []
    for _ in range(reader.number(4)):
        reader.take(reader.number(4))
        keys.append(reader.take(32))
        reader.take(8)
    return Roster(sha256(b"dctrl/roster/2\0" + encoded), keys, after_height)


def first_roster(genesis: ledger_pb2.Genesis) -> Roster:
    encoded = bytes(8) + len(genesis.nodes).to_bytes(4)
    for node in genesis.nodes:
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

    def __init__(self, genesis: ledger_pb2.Genesis) -> None:
        self.cluster = sha256(b"dctrl/genesis/1\0" + genesis.SerializeToString())
        self.rosters = [first_roster(genesis)]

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
        self.rosters.append(roster)

    def check(self, certificate: Certificate) -> None:
        if certificate.cluster != self.cluster:
            raise NotCertified("the certificate is of another federation")
        # The height chooses, not the header: keys that have left may be in any hands.
        begun = [one for one in self.rosters if one.after_height < certificate.height]
        if not begun or begun[-1].digest != certificate.roster:
            raise UnknownRoster("the signers are not the roster of this block")
        keys = begun[-1].keys
        signers = {signer for signer, _ in certificate.signatures}
        if len(signers) < len(certificate.signatures):
            raise NotCertified("a node has signed twice")
        if len(signers) <= 2 * len(keys) // 3:
            raise NotCertified(f"only {len(signers)} of {len(keys)} nodes have signed")
        signed = b"dctrl/block/1\0" + sha256(b"dctrl/header/1\0" + certificate.header)
        for signer, signature in certificate.signatures:
            if signer >= len(keys):
                raise NotCertified(f"signer {signer} is not in the roster")
            key = Ed25519PublicKey.from_public_bytes(keys[signer])
            try:
                key.verify(signature, signed)
            except InvalidSignature:
                raise NotCertified(f"the signature of node {signer} is false") from None
