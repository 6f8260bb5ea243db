"""What an idle operator holds."""

import json
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple, Self

from .commands import run

HEAP_TOLERANCE_MIB = 1
# Pools start their threads on demand.
THREAD_TOLERANCE = 2


class Footprint(NamedTuple):
    heap_mib: float
    threads: int
    connections: int
    series: frozenset[str]

    @classmethod
    def of(cls, java: Path, pid: int, actuator: str, report: Path) -> Self:
        """Also saves the class histogram and the thread dump, which includes virtual threads, with the report's name."""
        connections = run("ss", "-Htnp").count(f"pid={pid},")
        with urllib.request.urlopen(actuator + "prometheus") as response:
            series = frozenset(line.rpartition(" ")[0] for line in response.read().decode().splitlines() if not line.startswith("#"))
        jcmd = [str(java.with_name("jcmd")), str(pid)]
        run(*jcmd, "Thread.dump_to_file", "-overwrite", "-format=json", report.with_suffix(".threads"))
        containers = json.loads(report.with_suffix(".threads").read_text())["threadDump"]["threadContainers"]
        histogram = run(*jcmd, "GC.class_histogram")
        report.with_suffix(".histogram").write_text(histogram)
        # The collector leaves some dead space uncompacted, as filler objects.
        live = sum(int(line.split()[2]) for line in histogram.splitlines()[3:-1] if "jdk.internal.vm.Filler" not in line)
        return cls(live / (1 << 20), sum(len(each["threads"]) for each in containers), connections, series)

    def leaks_since(self, first: Self) -> Iterator[str]:
        if self.heap_mib > first.heap_mib + HEAP_TOLERANCE_MIB:
            yield "live heap"
        if self.threads > first.threads + THREAD_TOLERANCE:
            yield "threads"
        if self.connections > first.connections:
            yield "connections"
        # A status code or a cause of garbage collection may occur for the first time.
        yield from (name for name in self.series - first.series if not name.startswith(("rest_client_requests_total", "jvm_gc_")))

    def __str__(self) -> str:
        return f"{self.heap_mib:.1f} MiB live heap, {self.threads} threads, {self.connections} connections, {len(self.series)} metric series"
