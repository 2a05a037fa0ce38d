"""Follows the bus: each event once, in order, and signed by a quorum.

It subscribes to every node's `_tip`, and replays from one node whenever there is news.
So catching up, following and changing node are one loop, with nothing between them.
"""

import copy
import json
import logging
import os
import time
from collections.abc import Iterator, Sequence
from http.client import HTTPException
from pathlib import Path
from typing import Any

import zmq

from dctrl.v1 import bus_pb2, ledger_pb2

from .client import Client
from .connection import Connection
from .errors import Error, Gap, NotCertified, Refused, UnknownRoster
from .keys import ApiKey

END_OF_BLOCK = 2**32 - 1
IDLE_MS = 2_000
BEHIND_S_MAX = 5
# Otherwise the cursor of a quiet topic would fall behind the blocks that nodes keep.
SAVE_EVERY_BLOCKS = 100
# Trying again does not help against these.
FINAL_CODES = ("DENIED", "INVALID", "UNAUTH")

log = logging.getLogger("dctrl")


def follow(
    key: ApiKey,
    topics: Sequence[str],
    *,
    cursor: str | Path | None = None,
    after_height: int = 0,
) -> Iterator[bus_pb2.BusBody]:
    """The events of some topics, such as `vend.` or `machine.*.status`, for ever.

    The file `cursor` remembers each event once you ask for the next, and overrides
    `after_height`. Raises `Refused` or `Gap` if no node can go on.
    """
    patterns = [topics] if isinstance(topics, str) else list(topics)
    return Follower(key, patterns, cursor, after_height).events()


def matches(pattern: str, topic: str) -> bool:
    wanted, segments = pattern.split("."), topic.split(".")
    if wanted[-1] == "":
        segments = segments[: len(wanted)]
    pairs = zip(wanted, segments, strict=False)
    return len(wanted) == len(segments) and all(a in ("", "*", b) for a, b in pairs)


class Follower:
    """A position is the height of a block, and an index among its events."""

    def __init__(
        self,
        key: ApiKey,
        patterns: list[str],
        cursor: str | Path | None,
        after_height: int,
        optional: Sequence[str] = (),
    ) -> None:
        """The key has to allow each of `patterns`, unless it is also `optional`."""
        if not patterns:
            raise Error("name at least one topic")
        self.key = copy.deepcopy(key)
        self.federation = self.key.federation
        self.patterns, self.optional = patterns, optional
        self.cursor = Path(cursor) if cursor else None
        # The last event, and the newest roster that was known when it came.
        self.position = (after_height, END_OF_BLOCK)
        self.roster: int | None = None
        # The height up to which nodes claim that there is nothing more.
        self.searched = after_height
        if self.cursor and self.cursor.exists():
            try:
                self.restore(json.loads(self.cursor.read_bytes()))
            except (KeyError, TypeError, ValueError):
                raise Error(f"{cursor} is no cursor file") from None
        self.last_of_topic: dict[str, tuple[int, int]] = {}
        self.links: list[Connection] = []
        self.failures: list[Exception] = []
        self.was_cut_off = False

    def events(self) -> Iterator[bus_pb2.BusBody]:
        try:
            self.connect()
            for body in self.from_any_node():
                self.require_complete(body)
                if any(matches(one, body.topic) for one in self.patterns):
                    yield body
                    self.save()
        finally:
            for link in self.links:
                link.close()

    def connect(self) -> None:
        for link in self.links:
            link.close()
        self.links = [Connection(one, self.key.curve_secret) for one in self.key.nodes]

    def from_any_node(self) -> Iterator[bus_pb2.BusBody]:
        while True:
            link = self.links[0]
            try:
                yield from self.from_node(link)
                self.connect()
            except (OSError, Error) as error:
                log.warning("Cannot follow %s: %s", link.node.name, error)
                link.close()
                self.links[:] = (
                    *self.links[1:],
                    Connection(link.node, self.key.curve_secret),
                )
                self.failures.append(error)
                self.was_cut_off = True
            if len(self.failures) >= len(self.links):
                self.raise_if_hopeless()
                self.failures.clear()
                time.sleep(1)

    def raise_if_hopeless(self) -> None:
        """Every node has failed in turn."""
        # The bus does not tell an unknown key why it is turned away.
        try:
            Client(self.key.url, self.key.token).get("caller")
        except (OSError, ValueError, HTTPException, Error) as error:
            if isinstance(error, Refused) and error.rule.startswith("api_key."):
                raise
        refusals = [it for it in self.failures if isinstance(it, Refused)]
        final = [it for it in refusals if it.code in FINAL_CODES]
        # Fewer might all be lying, and a node that is away may still have the events.
        if 3 * len(final) >= len(self.failures):
            raise final[0]
        if all(isinstance(it, Gap) for it in self.failures):
            raise self.failures[0]

    def from_node(self, link: Connection) -> Iterator[bus_pb2.BusBody]:
        """Ends when the nodes have changed."""
        self.learn_rosters(link)
        topics = self.allowed_topics(link)
        after, ahead, checked = self.position, 0, time.monotonic()
        known = len(self.federation.rosters)
        if self.learn_addresses(link):
            return
        # Whoever has seen the warning also sees that it is over.
        level = logging.WARNING if self.was_cut_off else logging.INFO
        log.log(level, "Following %s", link.node.name)
        self.was_cut_off = False
        while True:
            reply = link.replay(topics, after)
            kept = (reply.first_height - 1, END_OF_BLOCK)
            if after < kept and kept[0] > 0:
                if self.searched < kept[0]:
                    raise Gap(f"only the events after height {kept[0]} are left")
                after = kept
                continue
            for frame in reply.frames:
                try:
                    body = self.federation.verify(frame)
                except UnknownRoster:
                    self.learn_rosters(link)
                    if len(self.federation.rosters) > known:
                        return
                    raise
                self.advance(body)
                yield body
            reached = max(after, self.position, (reply.covered_height, END_OF_BLOCK))
            if reply.more and reached == after:
                raise ConnectionError("its replay does not go on")
            after = reached
            if reply.covered_height > self.searched:
                before, self.searched = self.searched, reply.covered_height
                if before // SAVE_EVERY_BLOCKS < self.searched // SAVE_EVERY_BLOCKS:
                    self.save()
            if reply.more:
                continue
            self.failures.clear()
            if time.monotonic() > checked + BEHIND_S_MAX and not reply.frames:
                if after[0] < ahead:
                    raise ConnectionError("it is behind another node")
                ahead = max(one.tip.final_height for one in self.links)
                checked = time.monotonic()
            link.bus.poll(IDLE_MS, zmq.POLLIN)
            for one in self.links:
                one.read_tips()
            if link.tip.roster_number >= known:
                self.learn_rosters(link)
                if len(self.federation.rosters) > known:
                    return

    def allowed_topics(self, link: Connection) -> list[str]:
        """Asks for each alone, since a node narrows a list without saying so."""
        for pattern in self.patterns:
            try:
                link.replay([pattern.removesuffix("*")], self.position, frames_max=1)
            except Refused as error:
                if pattern not in self.optional or error.code != "DENIED":
                    raise
                log.warning("Leaving out `%s`, which this key may not read.", pattern)
        return [pattern.split("*")[0] for pattern in self.patterns]

    def advance(self, body: bus_pb2.BusBody) -> None:
        position = (body.height, body.sub_index)
        if position <= self.position:
            raise NotCertified("it sends events out of order")
        if previous(body) > self.position:
            raise ConnectionError(f"it leaves out an event of `{body.topic}`")
        self.position = position
        self.roster = len(self.federation.rosters) - 1

    def require_complete(self, body: bus_pb2.BusBody) -> None:
        """Notices an omission that is too far back to be made up for in order."""
        if previous(body) > self.last_of_topic.get(body.topic, self.position):
            raise Gap(
                f"`{body.topic}` lacks its event at height {body.previous_height}"
            )
        self.last_of_topic[body.topic] = self.position

    def learn_rosters(self, link: Connection) -> None:
        rosters = self.federation.rosters
        while True:
            wanted = bus_pb2.GetRosterChain(after_number=len(rosters) - 1)
            chain = link.ask(bus_pb2.DoorRequest(get_roster_chain=wanted)).roster_chain
            for step in chain.steps:
                self.federation.advance(step)
            if not (chain.more and chain.steps):
                break
        while self.roster is not None and self.roster + 1 < len(rosters):
            self.roster += 1
            successor = rosters[self.roster]
            last_kept = (successor.after_height - 1, END_OF_BLOCK)
            if successor.is_recovery:
                self.searched = min(self.searched, last_kept[0])
            if successor.is_recovery and last_kept < self.position:
                log.warning("A recovery has undone the events after %d.", last_kept[0])
                self.position = last_kept
                self.last_of_topic.clear()

    def learn_addresses(self, link: Connection) -> bool:
        """Returns whether the nodes differ from those that were known."""
        rosters = self.federation.rosters
        if len(rosters) - 1 > self.key.roster_number:
            before = (rosters[-1].after_height - 1, END_OF_BLOCK)
            for frame in link.replay(["roster"], before, frames_max=1).frames:
                roster = self.federation.verify(frame).roster.roster
                if roster.number > self.key.roster_number:
                    self.key.roster_number = roster.number
                    self.key.nodes = [
                        it.node for it in (*roster.nodes, *roster.standbys)
                    ]
                    self.save()
                    return True
        return False

    def restore(self, saved: dict[str, Any]) -> None:
        if saved["cluster"] != self.federation.cluster.hex():
            raise Error(f"{self.cursor} belongs to another federation")
        height, index = saved["position"]
        self.position = (height, index)
        self.roster, self.searched = saved["roster"], saved["searched"]
        if saved["nodes_roster"] > self.key.roster_number:
            self.key.roster_number = saved["nodes_roster"]
            encoded = map(bytes.fromhex, saved["nodes"])
            self.key.nodes = list(map(ledger_pb2.Node.FromString, encoded))

    def save(self) -> None:
        if self.cursor:
            saved = {
                "cluster": self.federation.cluster.hex(),
                "position": self.position,
                "roster": self.roster,
                "searched": self.searched,
                "nodes_roster": self.key.roster_number,
                "nodes": [one.SerializeToString().hex() for one in self.key.nodes],
            }
            draft = self.cursor.with_name(self.cursor.name + ".new")
            with draft.open("w") as file:
                json.dump(saved, file)
                file.flush()
                os.fsync(file.fileno())
            draft.replace(self.cursor)


def previous(body: bus_pb2.BusBody) -> tuple[int, int]:
    """The event that has to come first. In a shared topic it may be another site's."""
    is_shared = "." not in body.topic
    return (0, 0) if is_shared else (body.previous_height, body.previous_sub_index)
