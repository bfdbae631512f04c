#!/usr/bin/env python3
"""Lets a release write the data folders of cluster.yaml, and keeps them with what its nodes reported. See README.md."""
import argparse
import base64
import hashlib
import json
import socket
import struct
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
import zipfile
from pathlib import Path
from typing import Any, Callable

SCENARIO = Path(__file__).resolve().with_name("cluster.yaml")
NODES = ["validator-1", "validator-2", "validator-3", "business-1", "slim-1"]
LAGGING, ORIGIN = "validator-3", "business-1"
PORTS_PER_NODE = 3
CHECKPOINT_SECONDS = 0.8
DEADLINE_SECONDS = 60
CONTRACT_VERSION, RECORD_VERSION = 4, 7
VALUE_BYTES = 100
RECORD_SETTINGS = [f"workload.mix=[{{name: put, share: 100%, size: 160B, writes: 2, records: {{changes: 2, size: {VALUE_BYTES}B}}}}]",
                   "workload.records.existing=5"]


class Cluster:
    """The nodes of the scenario on loopback, each in a process of its own."""

    def __init__(self, folder: Path, base_port: int, overrides: list[str]) -> None:
        self.folder, self.base_port = folder, base_port
        self.overrides = [f"live.basePort={base_port}", *overrides]
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.transfers: list[dict[str, int]] = []
        self.contracts: list[str] = []
        self.writes_records = set(RECORD_SETTINGS) <= set(overrides)
        self.records: dict[str, str] = {}
        self.reported: dict[str, dict[str, Any]] = {}
        self.http = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def start(self, program: Path, nodes: list[str]) -> None:
        settings = [word for override in self.overrides for word in ("--set", override)]
        for node in nodes:
            self.processes[node] = subprocess.Popen(
                [str(program), "node", "--config", str(SCENARIO), "--id", node, "--data", node, *settings],
                cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        for node in nodes:
            self.wait(f"{node} is ready", lambda: self.ask(node, "/q/health/ready")["status"] == "UP")

    def stop(self, nodes: list[str]) -> None:
        """Notes the hashes once all running nodes have applied the same entries, and stops some of the nodes."""
        self.wait("all have applied the same entries", lambda: len({self.hashes(n)["lastApplied"] for n in self.processes}) == 1)
        self.reported.update({node: self.hashes(node) for node in nodes})
        self.terminate(nodes)

    def terminate(self, nodes: list[str]) -> None:
        for node in nodes:
            self.processes[node].terminate()
        for node in nodes:
            self.processes.pop(node).wait(DEADLINE_SECONDS)

    def post_new(self, count: int) -> None:
        for _ in range(count):
            number = len(self.transfers) + 1
            self.post({"fromAddress": number % 100, "toAddress": (7 * number + 1) % 100, "amount": 10 + number, "nonce": number})

    def post(self, transfer: dict[str, int]) -> None:
        """Posts over HTTP, where a transaction is padded with zeros. Each transfer becomes an entry of its own."""
        if self.writes_records:
            self.put(transfer)
        else:
            self.finalize(transfer)
        self.transfers.append(transfer)

    def put(self, transfer: dict[str, int]) -> None:
        """Sends a transfer as a call that replaces one record and creates another, and notes the values that the node then shows."""
        self.until_version(RECORD_VERSION)
        payer, nonce = transfer["fromAddress"], transfer["nonce"]
        keys = [f"shared/{nonce % 3}", f"é/{nonce}"]
        data = struct.pack("<5q", transfer["amount"], 0, 0, VALUE_BYTES - nonce, nonce)
        named = struct.pack("<H", len(keys)) + b"".join(struct.pack("<H", len(key.encode())) + key.encode() for key in keys)
        rest = struct.pack("<HHIII", 2, 0, len(data), payer, transfer["toAddress"]) + named + struct.pack("<H", 0) + data
        call = struct.pack("<QI", payer, 32 + len(rest)) + b"CAL\x83" + hashlib.sha256(rest).digest()[:8] + struct.pack("<Q", nonce) + rest
        path = self.finalize({"raw": base64.b64encode(call).decode()})
        self.wait(f"{transfer} is executed", lambda: "outcome" in self.ask(ORIGIN, path))
        self.records.update({key: self.ask(ORIGIN, "/api/v11/records?key=" + urllib.parse.quote(key))["value"] for key in keys})

    def until_version(self, version: int) -> None:
        self.wait(f"the network is at version {version}", lambda: self.ask(ORIGIN, "/api/v11/info")["protocol"]["stateVersion"] >= version)

    def deploy(self, code: str) -> None:
        """The payer is an account that makes no transfer."""
        self.until_version(CONTRACT_VERSION)
        data = base64.b64encode(code.encode()).decode()
        self.finalize({"transactionType": "SMART_CONTRACT", "fromAddress": 99, "nonce": len(self.contracts) + 1, "data": data})
        self.contracts.append(code)

    def finalize(self, transaction: dict[str, Any]) -> str:
        """Returns the path of the status."""
        path = "/api/v11/transactions/" + self.ask(ORIGIN, "/api/v11/transactions", transaction)["id"]
        self.wait(f"{transaction} is final", lambda: self.ask(ORIGIN, path)["status"] == "FINALIZED")
        return path

    def post_around_checkpoint(self) -> None:
        """The first entry after a pause causes a checkpoint. The next ones are only in the log."""
        time.sleep(CHECKPOINT_SECONDS)
        self.post_new(4)

    def hashes(self, node: str) -> dict[str, Any]:
        reply = self.ask(node, "/api/v11/state/hash")
        return {name: reply.get(name) for name in ("lastApplied", "stateHash", "balancesHash")}

    def ask(self, node: str, path: str, body: dict[str, Any] | None = None) -> Any:
        port = self.base_port + NODES.index(node) * PORTS_PER_NODE + 2
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", data, {"Content-Type": "application/json"})
        with self.http.open(request, timeout=10) as reply:
            return json.load(reply)

    def wait(self, what: str, condition: Callable[[], bool]) -> None:
        deadline, problem = time.monotonic() + DEADLINE_SECONDS, ""
        while time.monotonic() < deadline:
            try:
                if condition():
                    return
            except (urllib.error.URLError, ConnectionError) as not_up:
                problem = f" ({not_up})"
            time.sleep(0.01)
        sys.exit(f"This did not happen within {DEADLINE_SECONDS} s: {what}{problem}")


def run(cluster: Cluster, program: Path, repeats: bool, deploys: bool) -> None:
    """Leaves nodes with checkpoints at different indexes, entries after them, and a validator that lags."""
    cluster.start(program, NODES)
    cluster.post_new(8)
    if deploys:
        cluster.deploy("in every checkpoint")
    cluster.post_around_checkpoint()
    cluster.stop([LAGGING])
    cluster.post_new(8)
    if repeats:
        # After its restart, the business node does not know the transfer, and orders it again.
        cluster.stop([ORIGIN])
        cluster.start(program, [ORIGIN])
        cluster.post(cluster.transfers[-1])
    cluster.post_around_checkpoint()
    if deploys:
        cluster.deploy("after the last checkpoint")
    cluster.stop(list(cluster.processes))


def pack(cluster: Cluster, overrides: list[str], target: Path) -> None:
    """Packs the files without the zeros at their ends, which fill 64 MB in a segment. The JSON file has the true lengths."""
    lengths: dict[str, int] = {}
    with zipfile.ZipFile(target.with_suffix(".zip"), "w") as archive:
        for file in sorted(cluster.folder.rglob("*")):
            # LOG is RocksDB's diary, with the paths of this machine. Nothing reads it.
            if file.is_dir() or file.name.startswith("LOG"):
                continue
            name, content = file.relative_to(cluster.folder).as_posix(), file.read_bytes()
            lengths[name] = len(content)
            content = content.rstrip(b"\0")
            for private in {socket.gethostname(), str(cluster.folder)} - {"localhost"}:
                if private.encode() in content:
                    sys.exit(f"{name} contains '{private}'. Run this script as README.md shows.")
            archive.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED)
    kept = {"overrides": overrides, "nodes": cluster.reported, "transfers": cluster.transfers, "contracts": cluster.contracts,
            "records": cluster.records, "lengths": lengths}
    target.with_suffix(".json").write_text(json.dumps(kept, indent=1) + "\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the aurigraph-sim of the release")
    parser.add_argument("target", type=Path, help="writes TARGET.zip and TARGET.json")
    parser.add_argument("--after", type=Path, help="an earlier aurigraph-sim that runs on the folders first")
    parser.add_argument("--set", action="append", default=[], help="overrides a key of the scenario")
    parser.add_argument("--contracts", action="store_true", help="also deploys two contracts")
    parser.add_argument("--records", action="store_true", help="makes each transfer a call that also writes records")
    parser.add_argument("--base-port", type=int, default=7700)
    arguments = parser.parse_args()
    overrides = arguments.set + (RECORD_SETTINGS if arguments.records else [])
    with tempfile.TemporaryDirectory() as folder:
        cluster = Cluster(Path(folder), arguments.base_port, overrides)
        try:
            if arguments.after:
                run(cluster, arguments.after.resolve(), repeats=False, deploys=False)
            run(cluster, arguments.program.resolve(), repeats=True, deploys=arguments.contracts)
        finally:
            cluster.terminate(list(cluster.processes))
        arguments.target.parent.mkdir(exist_ok=True)
        pack(cluster, overrides, arguments.target)


if __name__ == "__main__":
    main()
