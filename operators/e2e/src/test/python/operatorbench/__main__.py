"""Measures the operator of `davit new` and the same operator on controller-runtime, each against a new API server.

It needs Linux, Go, etcd, kube-apiserver and kubectl. The builds and logs stay in $TMPDIR/davit-operator-benchmark.
"""

import argparse
import os
import signal
import sys
from contextlib import AbstractContextManager

from . import builds, classlist
from .cluster import Cluster
from .measurements import Measurements
from .process import Program
from .servers import SERVERS


def new_cluster(name: str, server: str) -> AbstractContextManager[Cluster]:
    return Cluster(builds.WORK / f"cluster-{name}").running(SERVERS[server], builds.generated_crd())


def measure(name: str, program: Program, count: int, server: str) -> dict[str, float]:
    results = {}
    with new_cluster(name, server) as cluster:
        for row, value in Measurements(cluster, program, count).run():
            print(f"{name}: {row}: {value:.5g}", file=sys.stderr, flush=True)
            results[row] = value
    return results


def print_table(davit: dict[str, float], go: dict[str, float]) -> None:
    print(f"{os.cpu_count()} cores, load {os.getloadavg()[1]:.1f}")
    print(f"{'':42}{'Davit':>10}{'Go':>10}{'Davit/Go':>10}")
    for row, ours in davit.items():
        form = "10d" if isinstance(ours, int) else "10.2f"
        ratio = f"{ours / go[row]:.1f}" if go[row] else "-"
        print(f"{row:42}{ours:{form}}{go[row]:{form}}{ratio:>10}")


def main() -> None:
    parser = argparse.ArgumentParser(prog="operatorbench", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-n", type=int, default=1000, help="the number of resources (default: 1000)")
    parser.add_argument("--server", choices=SERVERS, default="kube-apiserver", help="the API server (default: kube-apiserver)")
    parser.add_argument("--java-options", default="", help="additional JVM flags, such as --java-options=-XX:TieredStopAtLevel=4")
    parser.add_argument("--update-class-list", action="store_true", help="measure nothing, and regenerate the class list for training runs")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    builds.WORK.mkdir(exist_ok=True)
    print(f"Building in {builds.WORK}", file=sys.stderr)
    if arguments.update_class_list:
        program = builds.build_davit(classlist.JAVA_OPTIONS, aot_cache=False)
        with new_cluster("davit", arguments.server) as cluster:
            classlist.update(cluster, program)
        return
    go, davit = builds.build_go(), builds.build_davit(arguments.java_options.split(), aot_cache=True)
    go_results = measure("go", go, arguments.n, arguments.server)
    print_table(measure("davit", davit, arguments.n, arguments.server), go_results)


main()
