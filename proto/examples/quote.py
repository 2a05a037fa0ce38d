"""Asks what a slot costs, and where to pay.

Usage: quote.py API_KEY_FILE SIGNING_KEY_FILE MEMBER MACHINE SLOT
"""

import sys

import dctrl
from dctrl.v1 import action_pb2, node_pb2

key, signer = dctrl.ApiKey(sys.argv[1]), dctrl.SigningKey(sys.argv[2])
member, machine, slot = sys.argv[3:]
node = dctrl.Client(key.url, key.token)

wanted = action_pb2.VendQuote(member_id=member, machine_id=machine, slot=slot)
receipt = node.submit(signer.sign(key.federation.cluster, wanted))
vend = node.query(node_pb2.VendReply, f"vends/{receipt.subject}").vend
print(f"pay {vend.price_sats} sats to {vend.address}")
