"""Prints the active members' addresses. Usage: mailing_list.py API_KEY_FILE CLUB"""

import sys

import dctrl
from dctrl.v1.club_pb2 import STANDING_ACTIVE, STANDING_GRACE, STANDING_OVERDUE

ACTIVE = (STANDING_ACTIVE, STANDING_GRACE, STANDING_OVERDUE)

try:
    key = dctrl.ApiKey(sys.argv[1])
    members = dctrl.Client(key.url, key.token).members(sys.argv[2])
except (dctrl.Error, OSError) as error:
    sys.exit(f"Cannot read the members: {error}")
addresses = {it.details.mail for it in members if it.membership.standing in ACTIVE}
if not addresses:
    sys.exit("Nobody is an active member. New members count once they have paid.")
if not addresses - {""}:
    sys.exit("No active member has an address. Does the key have the field `mail`?")
print(*sorted(addresses - {""}), sep="\n")
