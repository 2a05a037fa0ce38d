"""Uses every call of every service of the `.proto` files, with what protoc made of them.

Arguments: the address of a node's API, that of a simulated chain, and the key file of a
member who has paid too much for a vend. It ends with an error where an answer is not
right, or where a call was not used.
"""

import base64
import hashlib
import importlib
import json
import os
import pkgutil
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import dctrl.v1
import grpc
from dctrl.v1 import (
    account_pb2,
    addon_pb2,
    api_key_pb2,
    bank_pb2,
    books_pb2,
    bus_pb2,
    chain_pb2,
    club_pb2,
    contract_pb2,
    door_pb2,
    envelope_pb2,
    fob_pb2,
    inbox_pb2,
    inventory_pb2,
    ledger_pb2,
    local_pb2,
    message_pb2,
    node_pb2,
    payout_pb2,
    personal_data_pb2,
    price_list_pb2,
    promise_pb2,
    report_pb2,
    restock_pb2,
    search_pb2,
    site_pb2,
    tab_pb2,
    text_pb2,
    webhook_pb2,
)

import ed25519
from history import look_back

ANSWER_LIMIT_S = 20
ACTION_VALID_MS = 60_000
REFUND_SATS = 1_000
# BIP-173's example, as regtest writes it.
ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080"


class Service:
    """A service whose calls are methods, and which knows those that were not used."""

    def __init__(self, module: str, descriptor: Any, channel: grpc.Channel) -> None:
        self.name = descriptor.full_name
        self.metadata: list[tuple[str, str]] = []
        self.unused = {method.name for method in descriptor.methods}
        self._stub = getattr(
            importlib.import_module(f"{module}_grpc"), f"{descriptor.name}Stub"
        )(channel)

    def __getattr__(self, name: str) -> Callable[[Any], Any]:
        call = getattr(self._stub, name)

        def used(request: Any) -> Any:
            answer = call(request, timeout=ANSWER_LIMIT_S, metadata=self.metadata)
            self.unused.discard(name)
            return answer

        return used


def services(channels: dict[str, grpc.Channel]) -> Iterator[Service]:
    """Finds all services in what protoc made. One that nobody serves here is an error."""
    for module in pkgutil.iter_modules(dctrl.v1.__path__, "dctrl.v1."):
        if module.name.endswith("_pb2"):
            descriptor = importlib.import_module(module.name).DESCRIPTOR
            for name, service in descriptor.services_by_name.items():
                yield Service(module.name, service, channels[name])


def digest(domain: str, *parts: bytes) -> bytes:
    """SHA-256 over a domain and what follows it."""
    return hashlib.sha256(domain.encode() + b"\0" + b"".join(parts)).digest()


def signed(
    name: str, payload: Any, cluster: bytes, key_file: Path
) -> envelope_pb2.SignedAction:
    """An action, put together and signed as the `.proto` files say."""
    body = envelope_pb2.ActionBody(
        cluster=cluster,
        name=name,
        request_id=os.urandom(16),
        expires_at_ms=int(time.time() * 1000) + ACTION_VALID_MS,
        payload=payload.SerializeToString(),
    ).SerializeToString()
    seed = bytes.fromhex(json.loads(key_file.read_text())["seed"])
    key, signature = ed25519.sign(seed, b"dctrl/action/1\0" + body)
    return envelope_pb2.SignedAction(body=body, key=key, signature=signature)


def token(cluster: bytes, key_file: Path, audience: str = "") -> str:
    """Shows who asks: a PASETO v4.public that the key signs itself."""
    seed = bytes.fromhex(json.loads(key_file.read_text())["seed"])
    key, _ = ed25519.sign(seed, b"")
    times = {
        name: time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + after_s))
        for name, after_s in [("iat", 0), ("nbf", 0), ("exp", 600)]
    }
    to = {"aud": audience, "fed": cluster.hex()} if audience else {"aud": cluster.hex()}
    claims = json.dumps({"sub": key.hex(), **to, **times}).encode()
    header = b"v4.public."
    parts = [header, claims, b"", b""]
    # PASETO's way to join them: their number, then each behind its length.
    joined = b"".join(len(part).to_bytes(8, "little") + part for part in parts)
    _, signature = ed25519.sign(seed, len(parts).to_bytes(8, "little") + joined)
    body = base64.urlsafe_b64encode(claims + signature).rstrip(b"=")
    return (header + body).decode()


def all_rows(call: Callable[[Any], Any], field: str) -> list[Any]:
    """The rows of a list, page by page."""
    rows: list[Any] = []
    after = ""
    while True:
        page = call(node_pb2.ListRequest(limit=2, after=after))
        assert page.height > 0
        rows.extend(getattr(page, field))
        after = page.next
        if not after:
            return rows


def who_they_are(node: Service) -> bytes:
    """Asks for the federation's nodes and goods; its identity, which follows from its genesis."""
    status = node.GetStatus(node_pb2.GetStatusRequest())
    assert status.height >= status.final_height > 0
    genesis = node.GetGenesis(node_pb2.GetGenesisRequest())
    assert genesis.genesis.name == status.federation
    encoded = genesis.genesis.SerializeToString(deterministic=True)
    cluster: bytes = digest("dctrl/genesis/1", encoded)
    assert cluster == genesis.cluster == status.cluster

    names = [one.name for one in genesis.genesis.nodes]
    nodes = node.ListNodes(node_pb2.ListNodesRequest())
    assert [one.node.name for one in nodes.roster.nodes] == names
    assert nodes.quorum == 3
    assert [one.number for one in all_rows(node.ListRosters, "rosters")] == [0]
    steps = node.RosterChain(bus_pb2.GetRosterChain(after_number=0))
    assert not steps.steps and not steps.more

    products = {one.id for one in genesis.genesis.products}
    assert {one.id for one in all_rows(node.ListProducts, "products")} == products
    machines = all_rows(node.ListMachines, "machines")
    assert [one.machine.id for one in machines] == [
        one.id for one in genesis.genesis.machines
    ]
    assert machines[0].slots

    return cluster


def what_is_for_officers(node: Service) -> ledger_pb2.Vend:
    """Asks for people, and money that came in and went out; the vend that it came for."""
    caller = node.GetCaller(site_pb2.GetCallerRequest())
    assert caller.principal == "member/operator" and "operator" in caller.roles
    graph = node.GetDag(node_pb2.GetDagRequest(events_max=50))
    assert graph.nodes == 4 and 0 < len(graph.events) <= 50
    members = {one.id for one in all_rows(node.ListMembers, "members")}
    facts = node.GetFacts(bus_pb2.GetFacts(topics=["member"]))
    assert {one.member.member.id for one in facts.events} == members
    vends = [one for one in all_rows(node.ListVends, "vends") if one.payments]
    vend = node.GetVend(node_pb2.GetVendRequest(id=vends[0].id)).vend
    assert vend == vends[0] and vend.credited_sats > REFUND_SATS
    assert not all_rows(node.ListUncertain, "vends")
    payments = all_rows(node.ListPayments, "payments")
    assert vend.payments[0] in [one.outpoint for one in payments]

    payout = all_rows(node.ListPayouts, "payouts")[-1]
    wanted = payout_pb2.GetPayoutRequest(id=payout.id)
    assert node.GetPayout(wanted).payout.id == payout.id
    inputs = node.GetPayoutInputs(wanted)
    # The oldest payout spends a customer's payment, whose amount stands in it.
    amounts = [one.amount_sats.to_bytes(8, "little") for one in payments]
    assert any(amount in raw for raw in inputs.transactions for amount in amounts)

    assert node.GetBalances(node_pb2.GetBalancesRequest()).sum_sats == 0
    journal = all_rows(node.ListJournal, "entries")
    assert journal
    assert all(sum(one.amount_sats for one in entry.postings) == 0 for entry in journal)
    return vend


def ask_for_a_refund(
    node: Service, cluster: bytes, vend: ledger_pb2.Vend, key: Path
) -> None:
    """Hands in an action, and finds it in every place where it shows."""
    request = tab_pb2.RefundRequest(
        vend_id="" if vend.member_id else vend.id, sats=REFUND_SATS, address=ADDRESS
    )
    action = signed("refund.request", request, cluster, key)
    reply = node.Submit(
        bus_pb2.SubmitRequest(action=action, wait_for=bus_pb2.STAGE_FINAL, prove=True)
    )
    assert reply.stage == bus_pb2.STAGE_FINAL, reply
    assert reply.action_id == digest("dctrl/action-id/1", action.key, action.body)
    assert ledger_pb2.Receipt.FromString(reply.proof.receipt) == reply.receipt
    asked = bus_pb2.GetActionRequest(
        action_id=reply.action_id, wait_for=bus_pb2.STAGE_FINAL
    )
    assert node.GetAction(asked).receipt == reply.receipt

    refund = reply.receipt.subject
    assert [
        one.sats for one in all_rows(node.ListRefunds, "refunds") if one.id == refund
    ] == [REFUND_SATS]
    block = node.GetBlock(node_pb2.GetBlockRequest(height=reply.receipt.height))
    assert reply.action_id in block.action_ids and len(block.signers) >= 3
    tabs = all_rows(node.ListTabs, "tabs")
    member = tabs[0].tab.member_id
    assert node.GetTab(tab_pb2.GetTabRequest(member_id=member)).tab == tabs[0]

    topics = ["refund", f"vend.{vend.machine_id}"]
    frames = node.Follow(node_pb2.FollowRequest(topics=topics))
    events = (bus_pb2.BusBody.FromString(frame.body) for frame in frames)
    told = []
    for event in events:
        assert event.cluster == cluster and event.topic in topics
        told.append(event.WhichOneof("event"))
        if event.refund.refund.id == refund:
            break
    frames.cancel()
    assert "vend" in told


def found_a_club(node: Service, cluster: bytes, key: Path) -> None:
    """Takes somebody in, and finds their invoices in the list and in a report."""
    club = club_pb2.Club(
        site_id="lab",
        zone="UTC",
        zone_rule="UTC0",
        notice_days=14,
        grace_days=14,
        keepers=["alpha"],
        plans=[club_pb2.DuesPlan(id="full", name="Full", amount=20_000, months=1)],
    )
    terms = club_pb2.MembershipTerms(plan_id="full")
    membership = club_pb2.MembershipSet(member_id="eva", site_id="lab", terms=terms)
    fob_id = bytes.fromhex("58" + "66" * 31)
    for name, payload in [
        ("site.set", site_pb2.SiteSet(site=site_pb2.Site(id="lab", name="Lab"))),
        ("club.set", club_pb2.ClubSet(club=club)),
        ("membership.set", membership),
        ("fob.add", fob_pb2.FobAdd(site_id="lab", member_id="eva", fob_id=fob_id)),
    ]:
        action = signed(name, payload, cluster, key)
        request = bus_pb2.SubmitRequest(action=action, wait_for=bus_pb2.STAGE_FINAL)
        assert node.Submit(request).stage == bus_pb2.STAGE_FINAL

    assert node.GetClub(club_pb2.GetClubRequest(site_id="lab")).club == club
    assert not node.GetBank(bank_pb2.GetBankRequest(site_id="lab")).imports
    assert node.GetBooks(books_pb2.GetBooksRequest(site_id="lab")).closed_year == 0
    eva = node.GetMembership(club_pb2.GetMembershipRequest(member_id="eva"))
    listed = node.ListMemberships(club_pb2.ListMembershipsRequest(site_id="lab"))
    assert list(listed.views) == [eva.view]
    aging = report_pb2.GetReportRequest(kind=report_pb2.REPORT_KIND_AGING)
    assert node.GetReport(aging).totals[0] == sum(one.sats for one in eva.invoices) > 0
    assert not node.ListAccounts(
        account_pb2.ListAccountsRequest(member_id="eva")
    ).accounts
    fobs = node.ListFobs(fob_pb2.ListFobsRequest(member_id="eva")).fobs
    assert [fob.id for fob in fobs] == [fob_id]
    assert not node.ListPassages(door_pb2.ListPassagesRequest(machine_id="m1")).passages
    stops = node.GetPickList(restock_pb2.GetPickListRequest()).stops
    assert stops[0].machine_id == "m1"


def agree(node: Service, cluster: bytes, key: Path) -> None:
    """Signs a contract, shares a list, writes and lends, and finds each again."""

    def do(name: str, payload: Any) -> str:
        action = signed(name, payload, cluster, key)
        request = bus_pb2.SubmitRequest(action=action, wait_for=bus_pb2.STAGE_FINAL)
        reply = node.Submit(request)
        assert reply.stage == bus_pb2.STAGE_FINAL, reply
        return str(reply.receipt.subject)

    terms = contract_pb2.ContractTerms(
        kind=contract_pb2.CONTRACT_KIND_HOSTING,
        site_id="lab",
        title="Laser corner",
        member_id="operator",
        price={"sats": 500},
    )
    made = do("contract.propose", contract_pb2.ContractPropose(terms=terms))
    asked = contract_pb2.GetContractRequest(id=made)
    version = node.GetContract(asked).contract.proposed
    assert version.terms == terms
    sign = contract_pb2.ContractSign(contract_id=made, version=1, digest=version.digest)
    do("contract.sign", sign)
    listed = node.ListContracts(contract_pb2.ListContractsRequest(site_id="lab"))
    assert [one.state for one in listed.contracts] == [
        contract_pb2.CONTRACT_STATE_ACTIVE
    ]

    list_id = do("list.set", promise_pb2.ListSet(name="Chores", site_id="lab"))
    own = promise_pb2.ListPromiseListsRequest(member_id="operator")
    assert [one.id for one in node.ListPromiseLists(own).lists] == [list_id]
    cursor = node.GetPromises(promise_pb2.GetPromisesRequest(list_id=list_id)).cursor
    chore = promise_pb2.PromiseMake(
        list_id=list_id,
        kind=promise_pb2.PROMISE_KIND_CHORE,
        fields=promise_pb2.PromiseFields(title="Clean the laser"),
    )
    do("promise.make", chore)
    since = promise_pb2.GetPromisesRequest(list_id=list_id, cursor=cursor)
    assert [one.fields for one in node.GetPromises(since).promises] == [chore.fields]

    do("message.post", message_pb2.MessagePost(site_id="lab", text="Lasers!"))
    page = node.ListMessages(message_pb2.ListMessagesRequest(site_id="lab"))
    assert [one.text for one in page.messages] == ["Lasers!"]
    do("asset.set", inventory_pb2.AssetSet(asset_id="l", site_id="lab", name="Laser"))
    things = node.GetInventory(inventory_pb2.GetInventoryRequest(site_id="lab"))
    assert [one.name for one in things.assets] == ["Laser"]
    found = node.Search(search_pb2.SearchRequest(query="LASER")).facets
    assert [one.kind for one in found] == ["contract", "message", "promise", "asset"]

    prices = node.GetPrices(price_list_pb2.GetPricesRequest(site_id="lab"))
    assert prices.today and not prices.lists
    product = all_rows(node.ListProducts, "products")[0]
    wanted = price_list_pb2.GetProductRequest(id=product.id)
    assert node.GetProduct(wanted).product == product


def keep_a_secret(node: Service, cluster: bytes, key: Path) -> None:
    """Has a message encrypted, reads it again, and asks for a member's data."""
    post = message_pb2.MessagePost(site_id="lab", text="Secret")
    clear = signed("message.post", post, cluster, key).body
    body = node.EncryptTexts(text_pb2.EncryptTextsRequest(body=clear)).body
    post.ParseFromString(envelope_pb2.ActionBody.FromString(body).payload)
    assert post.text.startswith("[encrypted:")
    read = node.DecryptTexts(text_pb2.DecryptTextsRequest(texts=[post.text]))
    assert list(read.texts) == ["Secret"]
    wanted = personal_data_pb2.GetPersonalDataRequest(member_id="eva")
    assert len(node.GetPersonalData(wanted).fobs) == 1


def spend(parent: chain_pb2.SimTransaction) -> bytes:
    """A transaction without signatures that gives its parent's first output back, less a fee."""
    output = parent.outputs[0]
    script = output.script_pubkey
    return b"".join(
        [
            (2).to_bytes(4, "little"),
            b"\x01" + parent.txid[::-1] + bytes(4) + b"\x00" + b"\xff" * 4,
            b"\x01" + (output.amount_sats - 500).to_bytes(8, "little"),
            bytes([len(script)]) + script,
            bytes(4),
        ]
    )


def play_with_the_chain(chain: Service) -> None:
    """Pays, replaces, mines and undoes, while a stream tells of it."""
    start = chain.GetTip(chain_pb2.GetTipRequest())
    notices = chain.Watch(chain_pb2.SimWatchRequest())
    # With these the chain says that it listens.
    notices.initial_metadata()

    paid = chain.Pay(chain_pb2.SimPayRequest(address=ADDRESS, amount_sats=5_000))
    waiting = chain_pb2.SimTransactionRequest(txid=paid.txid)
    assert chain.GetMempoolTransaction(waiting) == paid
    other = chain.Replace(
        chain_pb2.SimReplaceRequest(txid=paid.txid, address=ADDRESS, amount_sats=6_000)
    )
    assert list(chain.GetMempool(chain_pb2.GetMempoolRequest()).transactions) == [other]

    tip = chain.Mine(chain_pb2.SimMineRequest(blocks=1))
    assert tip.height == start.height + 1
    block = chain.GetBlockByHeight(chain_pb2.SimBlockRequest(height=tip.height))
    assert block == chain.GetBlockByHash(chain_pb2.SimBlockHashRequest(hash=tip.hash))
    assert other in block.transactions and block.previous_hash == start.hash
    child = chain.Submit(chain_pb2.SimSubmitRequest(transaction=spend(other)))
    assert child.inputs[0].txid == other.txid

    assert chain.Reorganise(chain_pb2.SimReorganiseRequest(depth=1)) != tip
    told = []
    while "disconnected" not in told:
        told.append(next(notices).WhichOneof("notice"))
    notices.cancel()
    assert told[:4] == ["added", "removed_txid", "added", "block"], told


def look_into_the_inbox(node: Service) -> None:
    items = list(node.Inbox(inbox_pb2.InboxRequest(until_caught_up=True)))
    assert items[-1].caught_up and "refund" in {item.told.topic for item in items}
    present = node.ListPresent(inbox_pb2.ListPresentRequest(site_id="none"))
    assert not present.member_ids and not present.hidden
    hooks = node.ListWebhooks(webhook_pb2.ListWebhooksRequest(site_id="none"))
    assert hooks.height > 0 and not hooks.webhooks
    assert not node.ListApiKeys(api_key_pb2.ListApiKeysRequest(site_id="none")).keys


def use_the_premises(found: dict[str, Service], cluster: bytes, key: Path) -> None:
    """A file, a line of the log, and an add-on that the node does not run."""
    node, local = found["dctrl.v1.Dctrl"], found["dctrl.v1.Local"]

    def does(name: str, payload: Any) -> None:
        action = signed(name, payload, cluster, key)
        request = bus_pb2.SubmitRequest(action=action, wait_for=bus_pb2.STAGE_FINAL)
        assert not node.Submit(request).receipt.HasField("refusal"), name

    look_back(node, found["dctrl.v1.History"], does)
    local.metadata = node.metadata
    file = local_pb2.FileName(site_id="lab", name="rules.txt")
    put = local.Upload(iter([local_pb2.FilePiece(file=file, bytes=b"Be excellent.")]))
    does("file.put", put)
    assert b"".join(one.bytes for one in local.Download(file)) == b"Be excellent."
    local.AddLog(local_pb2.LogPage(lines=[local_pb2.LogLine(message="from Python")]))
    assert len(local.GetLog(local_pb2.LogRequest(filter='"from python"')).lines) == 1

    own = node.GetCaller(site_pb2.GetCallerRequest()).member.id
    at = {"site_id": "lab", "id": "tool"}
    does("addon.set", addon_pb2.AddonSet(**at, node=put.node, publisher_id=own))
    cage = addon_pb2.MicroVm(kernel=put.digest, initrd=put.digest)
    manifest = addon_pb2.Manifest(micro_vm=cage, memory_mib=64, cpu_percent=1)
    said = {"version": "1", "patience_s": 9, "build_log": "built"}
    release = addon_pb2.ReleasePublish(addon_id="tool", manifest=manifest, **said)
    does("release.publish", release)
    name = local_pb2.ReleaseName(publisher_id=own, addon_id="tool", number=1)
    assert local.GetBuildLog(name).text == "built"

    addon = local_pb2.AddonName(**at)
    calls: list[tuple[str, Any, bytes | None]] = [
        ("GetAddonLog", addon, None),
        ("OpenAddon", addon, b"/\0"),
        ("Exec", local_pb2.ExecRequest(addon=addon, command=["id"]), b"id\0"),
        ("Console", iter([local_pb2.ConsoleInput(addon=addon)]), b""),
    ]
    for call, request, words in calls:
        if words is not None:
            audience = f"{put.node}/{digest('lab', b'tool' + bytes(1), words).hex()}"
            shown = token(cluster, key, audience)
            local.metadata = [("authorization", f"Bearer {shown}")]
        try:
            sys.exit(f"{call} has answered {list(getattr(local, call)(request))}")
        except grpc.RpcError as error:
            assert "addon.runtime" in str(error) or "addon.pages" in str(error), error
            local.unused.discard(call)


def main() -> None:
    """Asks all, and says what was left out."""
    node_address, chain_address, key = sys.argv[1:]
    channels = {
        "Dctrl": grpc.insecure_channel(node_address),
        "History": grpc.insecure_channel(node_address),
        "Local": grpc.insecure_channel(node_address),
        "SimulatedChain": grpc.insecure_channel(chain_address),
    }
    found = {service.name: service for service in services(channels)}
    node, chain = found["dctrl.v1.Dctrl"], found["dctrl.v1.SimulatedChain"]
    cluster = who_they_are(node)
    try:
        node.ListMembers(node_pb2.ListRequest())
        sys.exit("a stranger was shown the members")
    except grpc.RpcError as error:
        assert error.code() == grpc.StatusCode.UNAUTHENTICATED, error
    node.metadata = [("authorization", f"Bearer {token(cluster, Path(key))}")]
    vend = what_is_for_officers(node)
    ask_for_a_refund(node, cluster, vend, Path(key))
    found_a_club(node, cluster, Path(key))
    agree(node, cluster, Path(key))
    keep_a_secret(node, cluster, Path(key))
    look_into_the_inbox(node)
    use_the_premises(found, cluster, Path(key))
    play_with_the_chain(chain)
    unused = [
        f"{one.name}.{call}" for one in found.values() for call in sorted(one.unused)
    ]
    if unused:
        sys.exit(f"not used: {', '.join(unused)}")


if __name__ == "__main__":
    main()
