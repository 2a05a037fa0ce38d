"""Query a DCTRL federation, sign actions, and follow its bus.

The protocol's messages are in `dctrl.v1`.
"""

from .bus import follow
from .certificates import Federation
from .client import Client
from .errors import Error, Gap, NotCertified, Refused
from .keys import ApiKey, SigningKey
from .proofs import prove
from .vending import Sale, sales

__all__ = [
    "ApiKey",
    "Client",
    "Error",
    "Federation",
    "Gap",
    "NotCertified",
    "Refused",
    "Sale",
    "SigningKey",
    "follow",
    "prove",
    "sales",
]
