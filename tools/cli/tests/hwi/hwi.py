"""HWI's command line with a stand-in in the place of one device.

    hwi.py DEVICE MASTER [what HWI is asked]

All of HWI runs but the part that speaks over USB: it finds the one device, builds
its requests from the PSBT and puts the answers into it. The stand-in asks for what
that device asks for, and signs with the master key.
"""

import sys

from ecdsa import SECP256k1
from hwilib import _cli, commands, key

import standins
from signing import Key


def times_generator(point, number):
    """Replaces HWI's arithmetic, which takes a tenth of a second for each key."""
    assert point == key.G
    product = SECP256k1.generator * number
    return product.x(), product.y()


def main():
    key.point_mul = times_generator
    device, master = sys.argv[1:3]
    del sys.argv[1:3]
    module = standins.plug_in(device, Key.of(master))

    def enumerate(password, expert, chain, allow_emulators):
        client = commands.get_client(device, "stand-in", password, expert, chain)
        fingerprint = client.get_master_fingerprint().hex()
        return [
            {
                "type": device,
                "model": device,
                "path": "stand-in",
                "fingerprint": fingerprint,
            }
        ]

    module.enumerate = enumerate
    commands.all_devs = [device]
    _cli.main()


main()
