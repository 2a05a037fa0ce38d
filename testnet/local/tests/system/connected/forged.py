"""`forged.py API_KEY_FILE`: the package believes a real frame, and no forgery.

Each forgery must be refused for its own reason, or one check could hide the lack of
another.
"""

import copy
import sys
import time

from dctrl import ApiKey, NotCertified
from dctrl.connection import Connection
from dctrl.v1 import bus_pb2

HEADER_BYTES = 258
ENTRY_BYTES = 2 + 64
PATIENCE_S = 30


def real_frame(node):
    """One that shares its block: the only leaf of a tree has no path to change."""
    deadline = time.monotonic() + PATIENCE_S
    wanted = bus_pb2.Replay(topics=[""])
    while time.monotonic() < deadline:
        for frame in node.ask(bus_pb2.DoorRequest(replay=wanted)).replay.frames:
            if frame.proof.path:
                return frame
            body = bus_pb2.BusBody.FromString(frame.body)
            wanted.after_height, wanted.after_sub_index = body.height, body.sub_index
        time.sleep(0.1)
    sys.exit("no block has two events")


def flipped(data):
    return data[:-1] + bytes([data[-1] ^ 1])


def forgeries(frame, quorum):
    """What was done, the frame, and what the refusal must say."""

    def changed(**fields):
        real = {field.name: value for field, value in frame.ListFields()}
        return bus_pb2.BusFrame(**real | fields)

    def signed_by(entries):
        count = len(entries).to_bytes(4)
        header = frame.certificate[:HEADER_BYTES]
        return changed(certificate=header + count + b"".join(entries))

    body = bus_pb2.BusBody.FromString(frame.body)
    body.time_ms += 1
    proof = copy.deepcopy(frame.proof)
    proof.path[0] = flipped(proof.path[0])
    starts = range(HEADER_BYTES + 4, len(frame.certificate), ENTRY_BYTES)
    *few, last = [frame.certificate[at : at + ENTRY_BYTES] for at in starts][:quorum]
    return [
        ("a changed body", changed(body=body.SerializeToString()), "not among"),
        ("a changed proof", changed(proof=proof), "not among"),
        ("too few signatures", signed_by(few), "nodes have signed"),
        ("one signer repeated", signed_by([last] * max(quorum, 2)), "twice"),
        ("a changed signature", signed_by([*few, flipped(last)]), "is false"),
    ]


def must_refuse(federation, what, frame, reason):
    try:
        federation.verify(frame)
    except NotCertified as error:
        if reason not in str(error):
            sys.exit(f"{what} is refused for another reason: {error}")
        print(f"refused {what}: {error}")
    else:
        sys.exit(f"{what} is believed")


def main(key_file):
    key = ApiKey(key_file)
    frame = real_frame(Connection(key.nodes[0], key.curve_secret))
    federation = key.federation
    body = federation.verify(frame)
    print(f"believed {body.topic} at {body.height}.{body.sub_index}")

    for forgery in forgeries(frame, quorum=2 * len(key.nodes) // 3 + 1):
        must_refuse(federation, *forgery)
    # The same nodes, so that the signatures themselves hold.
    federation.cluster = flipped(federation.cluster)
    must_refuse(federation, "another genesis", frame, "another federation")


if __name__ == "__main__":
    main(*sys.argv[1:])
