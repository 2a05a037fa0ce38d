"""`package.py API_KEY_FILE`: what a key gets from the bus, and what it does not."""

import sys
from itertools import islice
from unittest import TestCase, mock

import dctrl
from dctrl.connection import Connection
from dctrl.v1 import action_pb2, bus_pb2, message_pb2

raises = TestCase().assertRaisesRegex
key, signer = dctrl.ApiKey(sys.argv[1]), dctrl.SigningKey("keys/alice.key")
node, cluster = dctrl.Client(key.url), key.federation.cluster

federation = dctrl.Federation.load("genesis.json")
assert dctrl.prove(node, federation, "product/club-mate").value
assert dctrl.prove(node, federation, "product/none").value is None

with raises(dctrl.Error, "is no API key"):
    dctrl.ApiKey("keys/operator.key")
with raises(dctrl.Error, "personal text"):
    signer.sign(cluster, message_pb2.MessagePost(site_id="alpha", text="Hello"))
with raises(dctrl.Refused, "needs an API key with the topic `tab`"):
    next(dctrl.follow(key, ["vend.", "tab"]))
with raises(dctrl.Refused, "have no machine m9"):
    next(dctrl.follow(key, ["vend.m9"]))

# Otto joined first, but at another site.
assert next(dctrl.follow(key, ["membership"])).membership.member_id == "ida"
link = Connection(key.nodes[0], key.curve_secret)
facts = link.ask(bus_pb2.DoorRequest(get_facts={"topics": ["membership"]})).facts
assert [it.membership.member_id for it in facts.events] == ["ida"]

# A plain subscriber gets its machines' events. A refusal shows that it has been heard.
link.bus.rcvtimeo = 30_000
link.bus.subscribe(b"@me.")
while link.bus.recv_multipart()[0] != b"_tip\0":
    pass
for topic in b"vend.", b"membership\0":
    link.bus.subscribe(topic)
while b"by replay" not in link.bus.recv_multipart()[1]:
    pass
quote = action_pb2.VendQuote(member_id="alice", machine_id="m1", slot="A2")
node.submit(signer.sign(cluster, quote))
while link.bus.recv_multipart()[0] != b"vend.m1\0":
    pass

first, second = islice(dctrl.follow(key, ["vend."], cursor="test.cursor"), 2)
# The cursor also has the nodes, in case those of the key file have all gone.
outdated = dctrl.ApiKey(sys.argv[1])
outdated.nodes, outdated.roster_number = [], -1
assert next(dctrl.follow(outdated, ["vend."], cursor="test.cursor")) == second


def withholding(self, *arguments, honest=Connection.replay, **named):
    reply = honest(self, *arguments, **named)
    if self.node.name == "alpha":
        del reply.frames[:1]
    return reply


with mock.patch.object(Connection, "replay", withholding):
    assert list(islice(dctrl.follow(key, ["vend."]), 2)) == [first, second]
