"""Compares the operator of `davit new` with the same operator on controller-runtime and on java-operator-sdk, and with two baselines.

It needs Linux, Go, etcd, kube-apiserver and kubectl. The builds and logs stay in $TMPDIR/davit-operator-benchmark.
"""

import argparse
import signal
import sys

from . import builds, classlist, comparison, cycle, soak
from .servers import SERVERS

PEERS = ["go", "josdk", "josdk-tuned", "josdk-conditions", "libraries", "baseline", "davit-paced"]


def main() -> None:
    parser = argparse.ArgumentParser(prog="operatorbench", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-n", type=int, default=1000, help="the number of resources (default: 1000)")
    parser.add_argument("--peers", nargs="*", choices=PEERS, default=PEERS, help="the programs to compare with (default: all)")
    parser.add_argument("--server", choices=SERVERS, default="kube-apiserver", help="the API server (default: kube-apiserver)")
    parser.add_argument("--java-options", default="", help="additional JVM flags, such as --java-options=-XX:TieredStopAtLevel=4")
    parser.add_argument("--edit-test", type=int, metavar="RUNS", help="compare the time from an edit to the end of a test instead")
    parser.add_argument("--soak", type=float, metavar="MINUTES", help="compare nothing, and check for leaks while kube-apiserver restarts")
    parser.add_argument("--update-class-list", action="store_true", help="measure nothing, and regenerate the class list for training runs")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    builds.WORK.mkdir(exist_ok=True)
    print(f"Building in {builds.WORK}", file=sys.stderr)
    if arguments.update_class_list:
        program = builds.build_davit(classlist.JAVA_OPTIONS, aot_cache=False)
        with comparison.new_cluster("davit", arguments.server) as cluster:
            classlist.update(cluster, program)
    elif arguments.edit_test:
        cycle.compare(arguments.edit_test)
    elif arguments.soak:
        soak.run(builds.build_davit(arguments.java_options.split(), aot_cache=True, overlay="soak"), arguments.soak)
    else:
        davit = builds.build_davit(arguments.java_options.split(), aot_cache=True)
        peers = {name: comparison.build_peer(name, davit) for name in arguments.peers}
        results = comparison.measure({**peers, "davit": davit}, arguments.n, arguments.server)
        comparison.print_table(results)
        if comparison.REFERENCE in peers:
            comparison.print_targets(results, arguments.n)


main()
