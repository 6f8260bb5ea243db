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

REFERENCE = "josdk-tuned"
# The most that Davit should cost with 1,000 resources, as a multiple of the reference.
TARGETS = {
    "start to first dependent, s": 0.8,
    "converge {count}, CPU s": 0.7,
    "change to dependent, CPU ms": 0.95,
    "restart, CPU s": 0.7,
    "converge {count}, RSS MiB": 0.7,
}


def new_cluster(name: str, server: str = "kube-apiserver") -> AbstractContextManager[Cluster]:
    return Cluster(builds.WORK / f"cluster-{name}").running(SERVERS[server], builds.generated_crds())


def build_peer(name: str, davit: Program) -> Program:
    if name == REFERENCE:
        return builds.build_tuned_josdk(davit, _train)
    if name == "josdk-conditions":
        return builds.build_josdk_with_conditions(davit, _train)
    if name == "davit-paced":
        return davit._replace(environment=davit.environment | {"DAVIT_OPERATOR_ROLLOUT_PACED": "true"})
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
    print(f"{os.cpu_count()} cores, load {os.getloadavg()[1]:.1f}".ljust(42), *(f"{name:>16}" for name in names), "/".join(names[:-3:-1]))
    for row, samples in results.items():
        values = [statistics.median(each) for each in samples.values()]
        ratio = f"{values[-1] / values[-2]:.2f}" if len(values) > 1 and values[-2] else "-"
        print(f"{row:42}", *(f"{value:16.2f}" for value in values), f"{ratio:>9}")


def print_targets(results: Results, count: int) -> None:
    print(f"\n{'davit/' + REFERENCE:42} {'measured':>11} {'target':>11}")
    for template, target in TARGETS.items():
        row = template.format(count=count)
        ratio = statistics.median(results[row]["davit"]) / statistics.median(results[row][REFERENCE])
        print(f"{row:42} {ratio:11.3f} {target:11.2f}", "met" if ratio <= target else "missed")
