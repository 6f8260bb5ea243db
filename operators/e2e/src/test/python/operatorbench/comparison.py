"""Measures several programs in alternating turns, so that changes in the machine's speed affect them equally."""

import contextlib
import os
import statistics
import sys
from contextlib import AbstractContextManager

from . import builds
from .cluster import Cluster
from .measurements import Measurements
from .process import Program
from .servers import SERVERS

# The samples by row and program.
Results = dict[str, dict[str, list[float]]]


def new_cluster(name: str, server: str = "kube-apiserver") -> AbstractContextManager[Cluster]:
    return Cluster(builds.WORK / f"cluster-{name}").running(SERVERS[server], builds.generated_crds())


def build_peer(name: str, davit: Program) -> Program:
    if name == "baseline":
        return builds.build_baseline(davit, _train)
    if name == "libraries":
        return builds.build_libraries(davit, _train)
    return builds.build_go() if name == "go" else builds.build_josdk(davit)


def _train(program: Program) -> None:
    with new_cluster("training") as cluster, contextlib.closing(Measurements(cluster, program, 5)) as measurements:
        list(measurements.start())
        list(measurements.converge())


def measure(programs: dict[str, Program], count: int, server: str) -> Results:
    """Gives each program its own API server. While one takes a step, the others are idle."""
    results: Results = {}
    with contextlib.ExitStack() as stack:
        runs = {}
        for name, program in programs.items():
            runs[name] = Measurements(stack.enter_context(new_cluster(name, server)), program, count)
            stack.callback(runs[name].close)
        for step in Measurements.STEPS:
            for name, measurements in runs.items():
                for row, value in step(measurements):
                    print(f"{name}: {row}: {value:.5g}", file=sys.stderr, flush=True)
                    results.setdefault(row, {}).setdefault(name, []).append(value)
    return results


def print_table(results: Results) -> None:
    """Prints the medians, and the ratio of the last program to the one before it."""
    names = list(next(iter(results.values())))
    print(f"{os.cpu_count()} cores, load {os.getloadavg()[1]:.1f}".ljust(42), *(f"{name:>9}" for name in names), "/".join(names[:-3:-1]))
    for row, samples in results.items():
        values = [statistics.median(each) for each in samples.values()]
        ratio = f"{values[-1] / values[-2]:.2f}" if len(values) > 1 and values[-2] else "-"
        print(f"{row:42}", *(f"{value:9.2f}" for value in values), f"{ratio:>9}")
