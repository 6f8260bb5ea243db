"""A running operator and its resource usage."""

import contextlib
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple, Self, TypeVar

from .cluster import Cluster

T = TypeVar("T")

TIMEOUT_SECONDS = 300


class Program(NamedTuple):
    artifact: Path
    command: list[str]
    directory: Path
    environment: dict[str, str]


def with_endpoints(program: Program) -> tuple[Program, str]:
    """Configures probes and metrics as the chart does, and also returns their base URL."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    endpoints = {
        "MANAGEMENT_SERVER_PORT": str(port),
        "MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED": "true",
        "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE": "health,prometheus",
    }
    return program._replace(environment=program.environment | endpoints), f"http://127.0.0.1:{port}/actuator/"


class Operator:
    def __init__(self, cluster: Cluster, program: Program) -> None:
        self._log = cluster.directory / "operator.log"
        self.started = time.monotonic()
        with self._log.open("a") as log:
            environment = {**program.environment, "KUBECONFIG": str(cluster.operator_kubeconfig)}
            self._process = subprocess.Popen(program.command, cwd=program.directory, stdout=log, stderr=log, env=environment)

    @property
    def pid(self) -> int:
        return self._process.pid

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            self._process.wait(30)
        self._process.kill()
        self._process.wait()

    def cpu_seconds(self) -> float:
        return time.clock_gettime(~self._process.pid << 3 | 2)  # the clock ID of clock_getcpuclockid(3)

    def memory_mib(self, field: str = "VmRSS") -> float:
        status = Path(f"/proc/{self._process.pid}/status").read_text()
        return int(status.partition(field + ":")[2].split()[0]) / 1024

    def wait_for(self, condition: Callable[[], T | None]) -> T:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not (result := condition()):
            if self._process.poll() is not None or time.monotonic() > deadline:
                sys.exit(f"the operator exited or timed out; see {self._log}")
            time.sleep(0.01)
        return result

    def wait_until_idle(self) -> None:
        """Waits for a moment with almost no CPU usage."""

        def is_idle() -> bool:
            before = self.cpu_seconds()
            seconds = 1.5
            time.sleep(seconds)
            return self.cpu_seconds() - before < 0.015 * seconds

        self.wait_for(is_idle)
