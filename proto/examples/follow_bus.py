"""Follows the bus of one node, and prints each event that a quorum has signed.

Events come once each, and in order within their topic: first those that were missed,
then live. Each is a line of JSON, with `event` in protobuf's own mapping.

The node cannot forge or skip an event. It can keep silent about the newest ones, and
about a change of the roster: who must notice that follows several nodes.

Needs pyzmq, cryptography, and on PYTHONPATH the modules that protoc makes.
"""

import argparse
import itertools
import json
import sys
from collections.abc import Iterator
from pathlib import Path

import zmq
from certified import Federation, NotCertified, UnknownRoster, read_genesis
from dctrl.v1 import bus_pb2, envelope_pb2, ledger_pb2
from google.protobuf.json_format import MessageToDict
from google.protobuf.message import DecodeError
from zmq.utils import z85

PATIENCE_MS = 10_000
MESSAGE_BYTES_MAX = 1024 * 1024
END_OF_BLOCK = 2**32 - 1
TIP = b"_tip\0"


class CannotFollow(Exception):
    """The node refuses, or does not have what is needed."""


def read_curve_secret(key_file: Path) -> bytes:
    secret = bytes.fromhex(json.loads(key_file.read_text())["curve_secret"])
    return bytes(z85.encode(secret))


def wire(topic: str) -> bytes:
    """ZeroMQ matches prefixes; the zero byte keeps `vend.m1` from being `vend.m10`."""
    is_prefix = topic == "" or topic.endswith(".")
    return topic.encode() + (b"" if is_prefix else b"\0")


class Connection:
    """The bus and the door of a node. With CURVE, both sides prove their keys."""

    def __init__(self, node: ledger_pb2.Node, curve_secret: bytes) -> None:
        curve_public = zmq.curve_public(curve_secret)
        self.own_topic = wire("@me." + z85.decode(curve_public).hex())
        self.request_ids = itertools.count(1)
        self.bus = zmq.Context.instance().socket(zmq.SUB)
        self.door = zmq.Context.instance().socket(zmq.DEALER)
        for socket in (self.bus, self.door):
            socket.curve_serverkey = z85.encode(node.curve_key)
            socket.curve_publickey = curve_public
            socket.curve_secretkey = curve_secret
            socket.rcvtimeo = socket.sndtimeo = PATIENCE_MS
            socket.maxmsgsize = MESSAGE_BYTES_MAX
            socket.linger = 0
        self.bus.connect(node.bus_endpoint)
        self.door.connect(node.door_endpoint)

    def subscribe(self, topics: list[str]) -> None:
        for prefix in (self.own_topic, *map(wire, topics), TIP):
            self.bus.subscribe(prefix)
        # ZeroMQ confirms no subscription, but a hint comes within four seconds.
        if not self.bus.poll(PATIENCE_MS):
            raise zmq.Again

    def ask(self, request: bus_pb2.DoorRequest) -> bus_pb2.DoorReply:
        request.id = next(self.request_ids)
        self.door.send(request.SerializeToString())
        reply = bus_pb2.DoorReply.FromString(self.door.recv())
        if reply.HasField("refusal"):
            raise CannotFollow(reply.refusal.message)
        if reply.id != request.id:
            raise CannotFollow("it answers what was not asked")
        return reply


class Follower:
    """A position is the height of a block, and the index among its outputs."""

    def __init__(
        self, federation: Federation, node: Connection, topics: list[str], after: int
    ) -> None:
        self.federation = federation
        self.node = node
        self.topics = topics
        self.start = (after, END_OF_BLOCK)
        self.replayed = self.start
        self.last_of_topic: dict[str, tuple[int, int]] = {}

    def events(self) -> Iterator[bus_pb2.BusBody]:
        # The bus first: what happens during the replay then waits in its queue.
        self.node.subscribe(self.topics)
        self.learn_rosters()
        yield from self.replay()
        while True:
            topic, *parts = self.node.bus.recv_multipart()
            data = b"".join(parts)
            if topic == TIP:
                # A lost frame may be the last of its topic, so that no gap shows.
                if bus_pb2.TipHint.FromString(data).final_height > self.replayed[0]:
                    yield from self.replay()
            elif topic == self.node.own_topic:
                raise CannotFollow(envelope_pb2.Refusal.FromString(data).message)
            elif not topic.startswith((b"@", b"_")):
                body = self.verify(bus_pb2.BusFrame.FromString(data))
                if topic != wire(body.topic):
                    raise NotCertified(
                        "the frame came under another topic than its own"
                    )
                if self.leaves_gap(body):
                    yield from self.replay()
                yield from self.if_new(body)

    def replay(self) -> Iterator[bus_pb2.BusBody]:
        while True:
            asked = height, sub_index = self.replayed
            wanted = bus_pb2.Replay(
                after_height=height, after_sub_index=sub_index, topics=self.topics
            )
            reply = self.node.ask(bus_pb2.DoorRequest(replay=wanted)).replay
            if reply.first_height > height + 1:
                forgotten = reply.first_height - 1
                raise CannotFollow(f"it keeps only what is --after {forgotten}")
            for frame in reply.frames:
                body = self.verify(frame)
                yield from self.if_new(body)
                self.replayed = (body.height, body.sub_index)
            # A node searches only so far for one reply, which may have no frame.
            self.replayed = max(self.replayed, (reply.covered_height, END_OF_BLOCK))
            if not reply.more:
                return
            if self.replayed <= asked:
                raise CannotFollow("its replay does not go on")

    def verify(self, frame: bus_pb2.BusFrame) -> bus_pb2.BusBody:
        try:
            body = self.federation.verify(frame)
        except UnknownRoster:
            self.learn_rosters()
            body = self.federation.verify(frame)
        if not wire(body.topic).startswith(tuple(map(wire, self.topics))):
            raise CannotFollow(f"it sends `{body.topic}`, which was not asked for")
        return body

    def learn_rosters(self) -> None:
        while True:
            newest = len(self.federation.rosters) - 1
            wanted = bus_pb2.GetRosterChain(after_number=newest)
            reply = self.node.ask(bus_pb2.DoorRequest(get_roster_chain=wanted))
            for step in reply.roster_chain.steps:
                self.federation.advance(step)
            if not (reply.roster_chain.more and reply.roster_chain.steps):
                return

    def last(self, topic: str) -> tuple[int, int]:
        return self.last_of_topic.get(topic, self.start)

    def leaves_gap(self, body: bus_pb2.BusBody) -> bool:
        return (body.previous_height, body.previous_sub_index) > self.last(body.topic)

    def if_new(self, body: bus_pb2.BusBody) -> Iterator[bus_pb2.BusBody]:
        if self.leaves_gap(body):
            missing = f"`{body.topic}` at height {body.previous_height}"
            raise CannotFollow(f"it withholds the event of {missing}")
        position = (body.height, body.sub_index)
        if position > self.last(body.topic):
            self.last_of_topic[body.topic] = position
            yield body


def as_json(body: bus_pb2.BusBody) -> str:
    kind = body.WhichOneof("event")
    fields = MessageToDict(body, preserving_proto_field_name=True)
    line = {
        "height": body.height,
        "sub_index": body.sub_index,
        "topic": body.topic,
        "time_ms": body.time_ms,
        "event": {kind: fields[kind]} if kind else None,
    }
    return json.dumps(line)


def natural(text: str) -> int:
    if not 0 <= int(text) < 2**63:
        raise ValueError(text)
    return int(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    add = parser.add_argument
    add("genesis", type=Path, help="the federation's genesis.json")
    add("key_file", type=Path, help="the key of a machine or of a node")
    add("--node", type=natural, default=0, metavar="INDEX", help="in the genesis")
    add("--topic", action="append", help="exact, or a prefix that ends in a dot")
    add("--after", type=natural, default=0, metavar="HEIGHT", help="begin behind it")
    add("--count", type=natural, metavar="N", help="end after so many events")
    arguments = parser.parse_args()
    try:
        genesis = read_genesis(arguments.genesis)
        curve_secret = read_curve_secret(arguments.key_file)
    except (OSError, ValueError, KeyError) as error:
        parser.error(f"the genesis or the key cannot be read: {error}")
    if arguments.node >= len(genesis.nodes):
        parser.error(f"the genesis has {len(genesis.nodes)} nodes, counted from 0")

    node = genesis.nodes[arguments.node]
    topics = arguments.topic or [""]
    connection = Connection(node, curve_secret)
    follower = Follower(Federation(genesis), connection, topics, arguments.after)
    try:
        for body in itertools.islice(follower.events(), arguments.count):
            print(as_json(body), flush=True)
    except zmq.Again:
        sys.exit(f"{node.name} does not answer: it is away, or does not know this key")
    except (NotCertified, DecodeError) as error:
        sys.exit(f"{node.name} is not believed: {error}")
    except CannotFollow as error:
        sys.exit(f"{node.name} cannot be followed: {error}")
    except KeyboardInterrupt:
        sys.exit(130)


if __name__ == "__main__":
    main()
