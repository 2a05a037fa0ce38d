"""Queries and actions, over REST. The answers are the word of one node."""

import json
from collections.abc import Iterator
from typing import Any, TypeVar, cast
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import Request, urlopen

from google.protobuf.message import Message

from dctrl.v1 import bus_pb2, club_pb2, envelope_pb2, ledger_pb2

from .errors import Error, Refused
from .messages import from_json

# More than the 10 seconds for which a node waits for the quorum.
TIMEOUT_S = 15

Reply = TypeVar("Reply", bound=Message)
Parameter = str | int | list[str]


def refused(refusal: envelope_pb2.Refusal) -> Refused:
    code = envelope_pb2.RefusalCode.Name(refusal.code)
    return Refused(code, refusal.rule, refusal.message)


class Client:
    """`url` is the address of a node's pages. Without a token, you are a stranger."""

    def __init__(self, url: str, token: str = "") -> None:
        if not url.startswith(("http://", "https://")):
            raise Error(f"{url!r} is not the address of a node's pages")
        self.url = url.rstrip("/")
        self._token = token.strip()

    def get(self, path: str, **parameters: Parameter) -> Any:
        """The JSON at a path below `/api/v1`, such as `vends`."""
        spelt = {
            name: json.dumps(value) if isinstance(value, bool) else value
            for name, value in parameters.items()
        }
        return self._call(f"{quote(path.lstrip('/'))}?{urlencode(spelt, doseq=True)}")

    def query(self, reply: type[Reply], path: str, **parameters: Parameter) -> Reply:
        """The same as a message of the protocol, such as `node_pb2.VendList`."""
        return cast(Reply, from_json(reply.DESCRIPTOR, self.get(path, **parameters)))

    def members(self, club: str) -> list[club_pb2.MembershipView]:
        """All memberships with their personal details, or an error. Never a part."""
        views = list(self._memberships(club))
        for view in views:
            if view.withheld:
                raise Error(view.withheld)
        return views

    def submit(self, action: envelope_pb2.SignedAction) -> ledger_pb2.Receipt:
        """Waits until it is final. If the answer is lost, submit the same again."""
        fields = {field.name: value.hex() for field, value in action.ListFields()}
        body = json.dumps({"action": fields, "wait_for": "Final"}).encode()
        done = from_json(bus_pb2.SubmitReply.DESCRIPTOR, self._call("actions", body))
        if done.receipt.HasField("refusal"):
            raise refused(done.receipt.refusal)
        if done.stage != bus_pb2.STAGE_FINAL:
            raise Error(f"the action is not final: {bus_pb2.Stage.Name(done.stage)}")
        return done.receipt

    def _memberships(self, club: str) -> Iterator[club_pb2.MembershipView]:
        path, after = f"clubs/{club}/memberships", ""
        while True:
            page = self.query(club_pb2.MembershipList, path, details=True, after=after)
            yield from page.views
            if not (after := page.next):
                return

    def _call(self, path: str, body: bytes | None = None) -> Any:
        headers = {"Content-Type": "application/json"}
        request = Request(f"{self.url}/api/v1/{path}", body, headers)
        if self._token:
            request.add_unredirected_header("Authorization", f"Bearer {self._token}")
        try:
            with urlopen(request, timeout=TIMEOUT_S) as response:
                return json.load(response)
        except HTTPError as error:
            if error.headers.get_content_type() != "application/problem+json":
                raise
            problem = json.load(error)
            raise Refused(problem["code"], problem["rule"], problem["detail"]) from None
