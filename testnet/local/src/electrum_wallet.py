"""Run Electrum as a Lightning wallet on regtest, and do what a journey asks.

Arguments: an empty folder, the port of ElectrumX, the port for requests, the
port for peers, and the certificate by which LNURL servers are trusted. A request
is one line of JSON with the name of one of Electrum's commands and its
arguments, or with `lnurl`, a link and an amount.

Electrum sells no channels. So this script answers LSPS1 (bLIP 51) in its place,
as a stand-in for a provider, and has Electrum open the channel.
"""

import asyncio
import hashlib
import json
import sys
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any

from electrum import bolt11, constants, lnurl, util
from electrum.commands import Commands
from electrum.daemon import Daemon
from electrum.lnpeer import Peer
from electrum.logging import configure_logging
from electrum.simple_config import SimpleConfig

Json = dict[str, Any]

LSPS_MESSAGE = (37913).to_bytes(2, "big")
FEE_SATS = 8_000
# An order of this size counts as paid from another wallet as soon as it is made.
HELD_SATS = "2000000"
OPTIONS: Json = {
    "min_required_channel_confirmations": 1,
    "min_funding_confirms_within_blocks": 6,
    "supports_zero_channel_reserve": False,
    "max_channel_expiry_blocks": 20_160,
    "min_initial_client_balance_sat": "0",
    "max_initial_client_balance_sat": "0",
    "min_initial_lsp_balance_sat": "200000",
    "max_initial_lsp_balance_sat": "5000000",
    "min_channel_balance_sat": "200000",
    "max_channel_balance_sat": "5000000",
}


def in_days(days: int) -> str:
    return (datetime.now(UTC) + timedelta(days)).strftime("%Y-%m-%dT%H:%M:%S.000Z")


def bitcoins(sats: int) -> Decimal:
    return Decimal(sats) / 100_000_000


class Provider:
    """Sells channels for a fixed fee, which is paid on the chain."""

    def __init__(self, commands: Commands) -> None:
        self.commands = commands
        self.orders: dict[str, Json] = {}
        self.deliveries: list[asyncio.Task[None]] = []

    async def answer(self, peer: Peer, method: str, params: Json) -> Json:
        if method == "lsps1.get_info":
            return OPTIONS
        if method == "lsps1.get_order":
            known = self.orders[params["order_id"]]
            if known["lsp_balance_sat"] == HELD_SATS:
                known["payment"]["onchain"]["state"] = "HOLD"
            return known
        order: Json = params | {
            "order_id": str(len(self.orders)),
            "created_at": in_days(0),
            "order_state": "CREATED",
            "channel": None,
            "payment": {
                "onchain": {
                    "state": "EXPECT_PAYMENT",
                    "expires_at": in_days(3_650),
                    "fee_total_sat": str(FEE_SATS),
                    "order_total_sat": str(FEE_SATS),
                    "address": await self.commands.createnewaddress(),
                    "min_onchain_payment_confirmations": 1,
                    "min_fee_for_0conf": 253,
                }
            },
        }
        self.orders[order["order_id"]] = order
        self.deliveries.append(asyncio.create_task(self.deliver(peer, order)))
        return order

    async def deliver(self, peer: Peer, order: Json) -> None:
        payment = order["payment"]["onchain"]
        while payment["state"] != "PAID":
            await asyncio.sleep(0.5)
            balance = await self.commands.getaddressbalance(payment["address"])
            if Decimal(balance["confirmed"]) == bitcoins(FEE_SATS):
                payment["state"] = "PAID"
        # As a provider may, it offers the channel for use before it is confirmed.
        channel, funding = await peer.lnworker.open_channel_with_peer(
            peer, int(order["lsp_balance_sat"]), zeroconf=True
        )
        await self.commands.broadcast(funding.serialize())
        order["order_state"] = "COMPLETED"
        order["channel"] = {
            "funded_at": in_days(0),
            "funding_outpoint": channel.funding_outpoint.to_str(),
            "expires_at": in_days(order["channel_expiry_blocks"] // 144),
        }
        # Electrum names its fee only for a channel that was confirmed when it opened.
        while not channel.short_channel_id:
            await asyncio.sleep(0.5)
        peer.send_channel_update(channel)

    def listen(self) -> None:
        """Takes the messages of LSPS, which Electrum would ignore."""
        process = Peer._process_message

        async def intercept(peer: Peer, message: bytes) -> None:
            if not message.startswith(LSPS_MESSAGE):
                await process(peer, message)
                return
            asked = json.loads(message[2:])
            result = await self.answer(peer, asked["method"], asked["params"])
            reply = {"jsonrpc": "2.0", "id": asked["id"], "result": result}
            peer.transport.send_bytes(LSPS_MESSAGE + json.dumps(reply).encode())

        Peer._process_message = intercept


async def scan(link: str, sats: int | None) -> Json:
    """Gets an invoice with Electrum's own client. Without an amount, only looks."""
    url = lnurl.decode_lnurl(link.removeprefix("lightning:"))
    raw = await lnurl._request_lnurl(url)
    offer = lnurl._parse_lnurl6_response(raw)
    if sats is None:
        return dict(offer._asdict())
    answer = await lnurl.callback_lnurl(offer.callback_url, {"amount": sats * 1000})
    # Electrum does not compare these two, but other wallets do.
    described = bolt11.decode_bolt11_invoice(answer["pr"]).get_tag("h")
    if described != hashlib.sha256(raw["metadata"].encode()).digest():
        raise ValueError("the invoice does not have the hash of the metadata")
    return dict(answer)


async def serve(config: SimpleConfig, port: int) -> None:
    daemon = Daemon(config, listen_jsonrpc=False)
    commands = Commands(config=config, network=daemon.network, daemon=daemon)
    await commands.create()
    await commands.load_wallet()
    # Regtest has no estimates, and ldk-node closes a channel over Electrum's fallback.
    await commands.test_inject_fee_etas({2: 1_000})
    Provider(commands).listen()

    async def answer(
        reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        name, *arguments = json.loads(await reader.readline())
        command = scan if name == "lnurl" else getattr(commands, name)
        result: Json
        try:
            result = {"Ok": await command(*arguments)}
        except Exception as error:  # noqa: BLE001 - the journey is told of each
            result = {"Err": repr(error)}
        writer.write(json.dumps(result, default=str).encode())
        await writer.drain()
        writer.close()

    server = await asyncio.start_server(answer, "127.0.0.1", port)
    await server.serve_forever()


def main(folder: str, server: str, port: str, peers: str, certificate: str) -> None:
    constants.BitcoinRegtest.set_as_network()
    util.ca_path = certificate
    config = SimpleConfig(
        {
            "electrum_path": folder,
            "regtest": True,
            "verbosity": "info",
            "server": f"127.0.0.1:{server}:s",
            "oneserver": True,
            "auto_connect": False,
            "use_gossip": True,
            "lightning_listen": f"127.0.0.1:{peers}",
            "lightning_forward_payments": True,
            "open_zeroconf_channels": True,
            "test_disable_automatic_fee_eta_update": True,
        }
    )
    configure_logging(config)
    loop, _, _ = util.create_and_start_event_loop()
    asyncio.run_coroutine_threadsafe(serve(config, int(port)), loop).result()


main(*sys.argv[1:])
