"""The measurements, which are the same for all programs."""

import concurrent.futures
import contextlib
import itertools
import statistics
import sys
import time
from collections.abc import Iterator

from .cluster import CORE, PAGES, Cluster
from .process import Operator, Program

Rows = Iterator[tuple[str, float]]

DEPENDENTS = [CORE + "/configmaps", CORE + "/services", "/apis/apps/v1/namespaces/default/deployments"]


class Measurements:
    def __init__(self, cluster: Cluster, program: Program, count: int) -> None:
        self._cluster, self._program, self._count = cluster, program, count
        self._html = cluster.watch(CORE + "/configmaps", lambda config_map: config_map.get("data", {}).get("index.html"))
        self._urls = cluster.watch(PAGES, lambda page: page.get("status", {}).get("url"))
        self._running = contextlib.ExitStack()
        self._launches = 0
        self._changes = itertools.count()

    def close(self) -> None:
        self._running.close()

    def start(self) -> Rows:
        yield "artifact, MiB (a jar also needs a JRE)", self._program.artifact.stat().st_size / (1 << 20)
        self.close()
        yield "start to first dependent, s", self._launch()
        yield "start to first dependent, CPU s", self._operator.cpu_seconds()
        self._operator.wait_until_idle()

    def idle(self) -> Rows:
        time.sleep(max(0, self._operator.started + 20 - time.monotonic()))
        yield "idle, RSS MiB", self._operator.memory_mib()

    def converge(self) -> Rows:
        operator, count, total = self._operator, self._count, self._count + self._launches
        started, cpu, requests = time.monotonic(), operator.cpu_seconds(), len(self._cluster.requests())
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(self._cluster.create_page, (f"page-{i}" for i in range(count))))
        operator.wait_for(lambda: len(self._urls) >= total)
        yield f"converge {count}, s", max(self._urls.values()) - started
        operator.wait_until_idle()
        yield f"converge {count}, CPU s", operator.cpu_seconds() - cpu
        yield f"converge {count}, API requests", len(self._cluster.requests(requests))
        yield f"converge {count}, RSS MiB", operator.memory_mib()
        yield f"converge {count}, peak RSS MiB", operator.memory_mib("VmHWM")
        for path in DEPENDENTS:
            if len(self._cluster.call("GET", path + "?labelSelector=webpages.example.com/part")["items"]) != total:
                sys.exit(f"dependents are missing in {path}")

    def change(self) -> Rows:
        operator = self._operator
        requests = len(self._cluster.requests())
        latencies, cpu = [], operator.cpu_seconds()
        for i in itertools.islice(self._changes, 100):
            started, html = time.monotonic(), f"change {i}"
            self._cluster.patch(f"{PAGES}/page-{i % self._count}", {"spec": {"html": html}})
            latencies.append((self._await_html(operator, html) - started) * 1000)
            time.sleep(0.05)
        yield "change to dependent, median ms", statistics.median(latencies)
        yield "change to dependent, p95 ms", statistics.quantiles(latencies, n=20)[-1]
        yield "change to dependent, CPU ms", (operator.cpu_seconds() - cpu) * 1000 / len(latencies)
        operator.wait_until_idle()
        yield "change to dependent, API requests", len(self._cluster.requests(requests)) / len(latencies)

    def restart(self) -> Rows:
        """A new page shows that the operator works again. Its writes and the leader election's Events are not counted."""
        self.close()
        requests = len(self._cluster.requests())
        yield "restart to a new dependent, s", self._launch()
        self._operator.wait_until_idle()
        yield "restart, CPU s", self._operator.cpu_seconds()
        yield "restart, RSS MiB", self._operator.memory_mib()
        writes = [
            event
            for event in self._cluster.requests(requests)
            if event["verb"] not in ("get", "list", "watch") and event["objectRef"].get("name", "").startswith("page-")
        ]
        dry_runs = sum("dryRun" in event["requestURI"] for event in writes)
        yield "restart, writes to converged objects", len(writes) - dry_runs
        yield "restart, dry-run writes", dry_runs

    STEPS = (start, start, start, idle, converge, change, restart, restart)

    def _launch(self) -> float:
        """Starts the program, and returns the time until it has reconciled a new page, which is the last by name."""
        self._launches += 1
        name = f"start-{self._launches}"
        self._cluster.create_page(name)
        self._operator = self._running.enter_context(Operator(self._cluster, self._program))
        self._operator.wait_for(lambda: f"http://{name}" in self._urls)
        return self._await_html(self._operator, name) - self._operator.started

    def _await_html(self, operator: Operator, html: str) -> float:
        return operator.wait_for(lambda: self._html.get(html))
