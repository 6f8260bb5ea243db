"""Compares Davit with controller-runtime and a tuned java-operator-sdk during rollouts, changes of selected pods, and external calls."""

import argparse
import concurrent.futures
import contextlib
import itertools
import pickle
import signal
import sys

from . import builds
from .comparison import Results, new_cluster, print_table
from .process import Program
from .scenarios import SCENARIOS, ExternalCalls, Rollout, Scenario, Selection

PEERS = ["go", "josdk-filtered", "josdk"]
# In the directory of the Java peers, so that it is deleted when they are built again.
BUILT_PEERS = builds.WORK / "peers" / "fleet.pickle"


def build_peers(names: list[str], davit: Program, reuse: bool) -> dict[str, Program]:
    peers: dict[str, Program] = pickle.loads(BUILT_PEERS.read_bytes()) if reuse and BUILT_PEERS.exists() else {}
    if "go" in names and "go" not in peers:
        peers["go"] = builds.build_go()
    if set(names) - set(peers):
        josdk = peers["josdk"] = builds.build_josdk_fleet(davit, _train)
        peers["josdk-filtered"] = josdk._replace(environment=josdk.environment | {"UPDATE_FILTER": "true"})
    BUILT_PEERS.parent.mkdir(exist_ok=True)
    BUILT_PEERS.write_bytes(pickle.dumps(peers))
    return {name: peers[name] for name in names}


def _train(program: Program) -> None:
    """The program runs the first scenario, and finds the resources of the others when it starts."""
    with new_cluster("training") as cluster, contextlib.ExitStack() as stack:
        first, *others = (stack.enter_context(contextlib.closing(each(cluster, program))) for each in (Rollout, Selection, ExternalCalls))
        for scenario in others:
            scenario.create("training")
        first.grow(5)
        list(first.STEPS[0](first))


def measure(scenario: type[Scenario], programs: dict[str, Program], counts: list[int], batches: list[int], results: Results) -> None:
    """Gives each program its own API server. The programs take each step in turn."""
    with contextlib.ExitStack() as stack:
        with concurrent.futures.ThreadPoolExecutor() as pool:
            clusters = list(pool.map(lambda name: stack.enter_context(new_cluster(name)), programs))
        runs = {
            name: stack.enter_context(contextlib.closing(scenario(cluster, program)))
            for cluster, (name, program) in zip(clusters, programs.items(), strict=True)
        }
        for count, batch in itertools.product(counts, batches):
            size = f"{batch} of {count}"
            for run in runs.values():
                run.grow(count)
                run.batch = batch
            for step in scenario.STEPS:
                for name, run in runs.items():
                    for row, value in step(run):
                        print(f"{name}: {size}: {row}: {value:.5g}", file=sys.stderr, flush=True)
                        results.setdefault(f"{size}: {row}", {}).setdefault(name, []).append(value)


def main() -> None:
    parser = argparse.ArgumentParser(prog="operatorbench.fleet", description=__doc__)
    parser.add_argument("-n", type=int, nargs="+", default=[200, 2000], help="the numbers of resources (default: 200 2000)")
    parser.add_argument("--batch", type=int, nargs="+", default=[50], help="the numbers of resources that change in one turn (default: 50)")
    parser.add_argument("--scenarios", nargs="*", choices=SCENARIOS, default=list(SCENARIOS), help="what to measure (default: all)")
    parser.add_argument("--peers", nargs="*", choices=PEERS, default=PEERS, help="the programs to compare with (default: all)")
    parser.add_argument("--reuse-peers", action="store_true", help="use the peers that the last run has built")
    parser.add_argument("--java-options", default="", help="additional JVM flags for Davit and the peers that this run builds")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    builds.WORK.mkdir(exist_ok=True)
    print(f"Building in {builds.WORK}", file=sys.stderr)
    davit = builds.build_davit(arguments.java_options.split(), aot_cache=True, overlay="fleet")
    peers = build_peers(arguments.peers, davit, arguments.reuse_peers)
    for name in arguments.scenarios:
        results: Results = {}
        programs = {peer: program for peer, program in peers.items() if peer in SCENARIOS[name].PEERS} | {"davit": davit}
        measure(SCENARIOS[name], programs, sorted(arguments.n), arguments.batch, results)
        print(f"\n{name}")
        print_table(results)


if __name__ == "__main__":
    main()
