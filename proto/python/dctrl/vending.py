"""Picks the completed sales out of the events of machines and fridges."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from dctrl.v1 import bus_pb2, ledger_pb2

from .bus import Follower
from .keys import ApiKey

TOPICS = ["vend.", "machine.*.sale"]


@dataclass(frozen=True)
class Sale:
    """The details are in `event.vend.vend` or, for a fob at a fridge, `event.sale`."""

    id: str
    machine_id: str
    time_ms: int
    event: bus_pb2.BusBody = field(repr=False)


def sales(
    key: ApiKey, *, cursor: str | Path | None = None, after_height: int = 0
) -> Iterator[Sale]:
    """Each sale, when it is complete. The arguments are those of `follow`."""
    height, seen = 0, set[str]()
    for event in Follower(key, TOPICS, cursor, after_height, optional=TOPICS).events():
        if event.height != height:
            height, seen = event.height, set()
        # A vend is published again with each change, such as a late payment.
        vend, sale = event.vend.vend, event.sale
        ends = [it.height for it in vend.history if it.state == ledger_pb2.DISPENSED]
        if ends == [event.height] and vend.id not in seen:
            seen.add(vend.id)
            yield Sale(vend.id, vend.machine_id, event.time_ms, event)
        elif sale.id and not sale.undone:
            yield Sale(
                f"{sale.machine_id}/{sale.id}", sale.machine_id, event.time_ms, event
            )
