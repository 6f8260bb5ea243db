"""Compares a standalone application with the same operator beside kube-apiserver and etcd. Both have the image's JVM flags and an AOT cache."""

import argparse
import contextlib
import http.client
import os
import secrets
import shutil
import socket
import statistics
import time
from collections.abc import Iterator
from pathlib import Path

from .builds import PROJECT, WORK, build_image, generated_crds
from .cluster import Cluster, Json, ready_generation
from .commands import CHECKOUT, run
from .process import Operator, Program
from .servers import CONTROL_PLANE

DATABASES = "/apis/example.com/v1/namespaces/default/databases"
STARTER = "<artifactId>davit-standalone-spring-boot-starter</artifactId>"
OPERATOR_STARTER = "<artifactId>davit-operator-spring-boot-starter</artifactId></dependency><dependency><groupId>io.davit</groupId><artifactId>davit-webhook</artifactId>"


def build(name: str, starter: str) -> Program:
    """Neither elects a leader, because each is a single replica."""
    shutil.rmtree(PROJECT, ignore_errors=True)
    run(CHECKOUT / "davit", "new", "--standalone", PROJECT)
    pom = PROJECT / "pom.xml"
    source = pom.read_text().replace(STARTER, starter)
    pom.write_text(source if starter == STARTER else source.replace("standaloneChart>true<", "standaloneChart>false<"))
    program = build_image(WORK / name, [], aot_cache=True)
    return program._replace(environment={"JAVA_TOOL_OPTIONS": program.environment["JAVA_TOOL_OPTIONS"]})


def install_standalone(cluster: Cluster, program: Program) -> list[Program]:
    """Initializes the data directory, and returns the programs to start."""
    shutil.rmtree(cluster.directory, ignore_errors=True)
    cluster.directory.mkdir()
    token, tokens, data = secrets.token_hex(), cluster.directory / "tokens.csv", cluster.directory / "data"
    tokens.write_text(f"{token},admin,admin,system:masters\n")
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    program = program._replace(command=[*program.command, f"--davit.server.data={data}", f"--davit.server.port={port}", f"--davit.server.token-auth-file={tokens}"])
    with Operator(cluster, program) as process:
        process.wait_for((data / "kubeconfig").exists)
        cluster.connect(data / "kubeconfig", token)
        await_first_resource(cluster, process, "installed")
    return [program]


def install_kubernetes(cluster: Cluster, operator: Program) -> list[Program]:
    """Initializes etcd, and returns the programs to start. There is no kube-controller-manager, which favors this side."""
    programs = []

    @contextlib.contextmanager
    def server(directory: Path) -> Iterator[Path]:
        try:
            yield Path(run(CONTROL_PLANE, "up", directory, "--bare"))
            for name in "etcd", "kube-apiserver":
                pid = run("pgrep", "-P", (directory / f"{name}.pid").read_text().strip())
                programs.append(Program(Path(name), Path(f"/proc/{pid}/cmdline").read_text().split("\0")[:-1], directory, {"PATH": os.environ["PATH"]}))
        finally:
            run(CONTROL_PLANE, "down", directory)

    with cluster.running(server, generated_crds()), Operator(cluster, operator) as process:
        await_first_resource(cluster, process, "installed")
    return [*programs, operator]


def apply(cluster: Cluster, name: str, gigabytes: int) -> Json:
    database = {"apiVersion": "example.com/v1", "kind": "Database", "metadata": {"name": name}, "spec": {"gigabytes": gigabytes}}
    return cluster.call("PATCH", f"{DATABASES}/{name}?fieldManager=benchmark", database, "application/apply-patch+yaml")


def await_first_resource(cluster: Cluster, process: Operator, name: str) -> None:
    def is_created() -> bool:
        try:
            cluster.reconnect()
            return bool(apply(cluster, name, 1))
        except (OSError, RuntimeError, http.client.HTTPException):
            time.sleep(0.05)
            return False

    process.wait_for(is_created)
    process.wait_for(cluster.watch(DATABASES, lambda database: ready_generation(database) if database["metadata"]["name"] == name else None).copy)


class Side:
    """The running programs of one side."""

    def __init__(self, stack: contextlib.ExitStack, cluster: Cluster, programs: list[Program]) -> None:
        self._cluster = cluster
        self._processes = [stack.enter_context(Operator(cluster, program)) for program in programs]
        await_first_resource(cluster, self._processes[-1], "first")
        self._start = time.monotonic() - self._processes[0].started
        self._ready = cluster.watch(DATABASES, ready_generation)
        self._edits: list[float] = []
        self._processes[-1].wait_until_idle()

    def create(self, name: str) -> None:
        self._seconds_until_ready(name, 1)

    def edit(self, name: str) -> None:
        self._edits.append(self._seconds_until_ready(name, 2))

    def figures(self) -> dict[str, float]:
        return {
            "Start to the first Ready, s": self._start,
            "Edit to Ready, median ms": 1000 * statistics.median(self._edits),
            "RSS, MiB": sum(each.memory_mib() for each in self._processes),
        }

    def _seconds_until_ready(self, name: str, generation: int) -> float:
        before = time.monotonic()
        apply(self._cluster, name, generation)
        return self._processes[-1].wait_for(lambda: self._ready.get(f"{name}/{generation}")) - before


def measure(standalone: Program, operator: Program, count: int) -> list[dict[str, float]]:
    """The sides alternate for each edit, and take turns at going first, so that changes in the machine's speed affect both equally."""
    own, host = Cluster(WORK / "own-server"), Cluster(WORK / "host-cluster")
    installed = {own: install_standalone(own, standalone), host: install_kubernetes(host, operator)}
    with contextlib.ExitStack() as stack:
        sides = [Side(stack, cluster, programs) for cluster, programs in installed.items()]
        for step in Side.create, Side.edit:
            for number in range(count):
                for side in sides[:: -1 if number % 2 else 1]:
                    step(side, f"db{number}")
        time.sleep(15)
        return [side.figures() for side in sides]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("-n", type=int, default=200, help="the number of resources (default: 200)")
    arguments = parser.parse_args()
    WORK.mkdir(exist_ok=True)
    standalone, operator = build("standalone", STARTER), build("hosted", OPERATOR_STARTER)
    ours, theirs = zip(*(measure(standalone, operator, arguments.n) for _ in range(arguments.runs)), strict=True)
    print("| | Standalone | Operator, kube-apiserver and etcd | Ratio |\n|---|---|---|---|")
    for figure in ours[0]:
        first, second = (statistics.median(result[figure] for result in side) for side in (ours, theirs))
        print(f"| {figure} | {first:.1f} | {second:.1f} | {first / second:.2f} |")


if __name__ == "__main__":
    main()
