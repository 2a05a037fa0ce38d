"""The two ZeroMQ sockets of one node. With CURVE, both sides prove their keys."""

import itertools
from contextlib import suppress

import zmq
from google.protobuf.message import DecodeError
from zmq.utils import z85

from dctrl.v1 import bus_pb2, ledger_pb2

from .client import refused

TIMEOUT_MS = 3_000
PART_BYTES_MAX = 1024 * 1024


class Connection:
    def __init__(self, node: ledger_pb2.Node, curve_secret: bytes) -> None:
        self.node = node
        self.tip = bus_pb2.TipHint()
        self._request_ids = itertools.count(1)
        self.bus = zmq.Context.instance().socket(zmq.SUB)
        self._rpc = zmq.Context.instance().socket(zmq.DEALER)
        for socket, at in (
            (self.bus, node.bus_endpoint),
            (self._rpc, node.door_endpoint),
        ):
            socket.curve_serverkey = z85.encode(node.curve_key)
            socket.curve_publickey = zmq.curve_public(z85.encode(curve_secret))
            socket.curve_secretkey = z85.encode(curve_secret)
            socket.rcvtimeo = socket.sndtimeo = TIMEOUT_MS
            socket.maxmsgsize = PART_BYTES_MAX
            socket.ipv6 = "[" in at
            socket.linger = 0
            # A node with a malformed address is like one that never answers.
            with suppress(zmq.ZMQError):
                socket.connect(at)
        self.bus.subscribe(b"_tip\0")

    def close(self) -> None:
        self.bus.close()
        self._rpc.close()

    def read_tips(self) -> None:
        with suppress(zmq.Again, DecodeError):
            for _ in range(1_000):
                parts = self.bus.recv_multipart(zmq.NOBLOCK)
                self.tip = bus_pb2.TipHint.FromString(parts[-1])

    def ask(self, request: bus_pb2.DoorRequest) -> bus_pb2.DoorReply:
        """After an `OSError`, the connection is of no more use."""
        request.id = next(self._request_ids)
        try:
            # The empty part accepts a reply in several parts.
            self._rpc.send_multipart([request.SerializeToString(), b""])
            reply = bus_pb2.DoorReply.FromString(b"".join(self._rpc.recv_multipart()))
        except zmq.Again:
            raise TimeoutError("it is away, or does not accept this key") from None
        except DecodeError:
            raise ConnectionError("its reply is malformed") from None
        if reply.HasField("refusal"):
            raise refused(reply.refusal)
        if reply.id != request.id:
            raise ConnectionError("it answers what was not asked")
        return reply

    def replay(
        self, topics: list[str], after: tuple[int, int], frames_max: int = 0
    ) -> bus_pb2.ReplayReply:
        wanted = bus_pb2.Replay(
            after_height=after[0],
            after_sub_index=after[1],
            topics=topics,
            frames_max=frames_max,
        )
        return self.ask(bus_pb2.DoorRequest(replay=wanted)).replay
