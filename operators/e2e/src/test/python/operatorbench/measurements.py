"""The measurements, which are the same for both operators."""

import concurrent.futures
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

    def run(self) -> Rows:
        yield "artifact, MiB (the jar also needs a JRE)", self._program.artifact.stat().st_size / (1 << 20)
        self._cluster.create_page("first")
        with Operator(self._cluster, self._program) as operator:
            yield from self._start(operator)
            yield from self._converge(operator)
            yield from self._change(operator)
        yield from self._restart()

    def _start(self, operator: Operator) -> Rows:
        yield "start to first dependent, s", self._await_html(operator, "first") - operator.started
        yield "start to first dependent, CPU s", operator.cpu_seconds()
        operator.wait_for(lambda: self._urls)
        operator.wait_until_idle()
        time.sleep(10)
        yield "idle, RSS MiB", operator.memory_mib()

    def _converge(self, operator: Operator) -> Rows:
        count = self._count
        started, cpu, requests = time.monotonic(), operator.cpu_seconds(), len(self._cluster.requests())
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(self._cluster.create_page, (f"page-{i}" for i in range(count))))
        operator.wait_for(lambda: len(self._urls) > count)
        yield f"converge {count}, s", max(self._urls.values()) - started
        operator.wait_until_idle()
        yield f"converge {count}, CPU s", operator.cpu_seconds() - cpu
        yield f"converge {count}, API requests", len(self._cluster.requests(requests))
        yield f"converge {count}, RSS MiB", operator.memory_mib()
        yield f"converge {count}, peak RSS MiB", operator.memory_mib("VmHWM")
        for path in DEPENDENTS:
            if len(self._cluster.call("GET", path + "?labelSelector=webpages.example.com/part")["items"]) != count + 1:
                sys.exit(f"dependents are missing in {path}")

    def _change(self, operator: Operator) -> Rows:
        latencies, cpu = [], operator.cpu_seconds()
        for i in range(100):
            started, html = time.monotonic(), f"change {i}"
            self._cluster.call("PATCH", f"{PAGES}/page-{i % self._count}", {"spec": {"html": html}}, "application/merge-patch+json")
            latencies.append((self._await_html(operator, html) - started) * 1000)
            time.sleep(0.05)
        yield "change to dependent, median ms", statistics.median(latencies)
        yield "change to dependent, p95 ms", statistics.quantiles(latencies, n=20)[-1]
        yield "change to dependent, CPU ms", (operator.cpu_seconds() - cpu) * 1000 / len(latencies)
        operator.wait_until_idle()

    def _restart(self) -> Rows:
        """A new page shows that the operator works again. Its writes and the leader election's Events are not counted."""
        requests = len(self._cluster.requests())
        self._cluster.create_page("last")
        with Operator(self._cluster, self._program) as operator:
            yield "restart to a new dependent, s", self._await_html(operator, "last") - operator.started
            operator.wait_until_idle()
            yield "restart, CPU s", operator.cpu_seconds()
            yield "restart, RSS MiB", operator.memory_mib()
            writes = [
                event
                for event in self._cluster.requests(requests)
                if event["verb"] not in ("get", "list", "watch") and event["objectRef"].get("name", "last") != "last"
            ]
            dry_runs = sum("dryRun" in event["requestURI"] for event in writes)
            yield "restart, writes to converged objects", len(writes) - dry_runs
            yield "restart, dry-run writes", dry_runs

    def _await_html(self, operator: Operator, html: str) -> float:
        return operator.wait_for(lambda: self._html.get(html))
