"""Generates `dctrl.v1` from the protocol files while the package is built."""

import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class Generate(BuildHookInterface):  # type: ignore[misc]
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self.folder = TemporaryDirectory()
        source, out = Path(self.root, "proto"), self.folder.name
        outputs = [f"--{kind}_out={out}" for kind in ("python", "pyi", "grpc_python")]
        protoc = [sys.executable, "-m", "grpc_tools.protoc", f"-I{source}", *outputs]
        subprocess.run([*protoc, *source.glob("dctrl/v1/*.proto")], check=True)
        build_data["force_include"][f"{out}/dctrl/v1"] = "dctrl/v1"
