"""The calls of the service `History`, and `GetProof`."""

import time
from collections.abc import Callable
from typing import Any

import grpc
from dctrl.v1 import history_pb2, ledger_pb2, proof_pb2, side_pb2


def look_back(node: Any, history: Any, does: Callable[[str, Any], None]) -> None:
    history.metadata = node.metadata
    proof = node.GetProof(proof_pb2.GetProofRequest(key="member/operator"))
    assert ledger_pb2.Member.FromString(proof.value).id == "operator"
    blocks = history.GetBlocks(history_pb2.GetBlocksRequest())
    assert blocks.first_height == 1 and blocks.blocks[0].transactions
    parts = list(history.GetState(history_pb2.GetStateRequest()))
    assert b"member/operator" in {key for part in parts for key in part.keys}
    assert parts[-1].certificate

    does("chains.create", side_pb2.ChainsCreate(name="x", site_id="lab", port_offset=6))
    question = history_pb2.GetReadingsRequest(chain="x", machine_id="m1")
    for _ in range(100):
        try:
            assert not history.GetReadings(question).readings
            return
        except grpc.RpcError as error:
            assert error.code() == grpc.StatusCode.UNAVAILABLE, error
            time.sleep(0.2)
