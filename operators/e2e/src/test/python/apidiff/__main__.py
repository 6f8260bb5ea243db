"""Sends the same requests to kube-apiserver and to Davit, and prints how the responses differ.

Most requests change one field of a valid object. They are compared by acceptance, status code, the fields and reasons of a rejection,
the resulting object, and whether there is a warning. The run creates objects: use servers that you can discard, with no controller
other than serviceaccount-controller. The exit code is 1 if a difference is not listed in known-differences.yaml.
"""

import argparse
import collections
import itertools
import random
import re
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from differences import compare, is_known
from mutations import Trial, plan
from scenarios import SCENARIOS
from server import NAMESPACE, Server

# Enabled by default in 1.36 but not in 1.34.
GATES = """ContainerRestartRules HostnameOverride EnvFiles ImageVolume HPAConfigurableTolerance DeploymentReplicaSetTerminatingReplicas
DRAPartitionableDevices DRADeviceTaints DRAConsumableCapacity DRAExtendedResource DRADeviceBindingConditions
MutableCSINodeAllocatableCount RelaxedServiceNameValidation StrictIPCIDRValidation ResourceHealthStatus""".split()


def run_trials(servers: list[Server], trials: list[Trial]) -> Iterator[list[str]]:
    """The differences of each trial. Those that create the object come first, while its name is free."""
    ordered = sorted(trials, key=lambda trial: (trial.fixture.url, trial.needs_object, trial.title))
    with ThreadPoolExecutor(len(servers)) as pool:
        for (fixture, needs_object), group in itertools.groupby(ordered, lambda trial: (trial.fixture, trial.needs_object)):
            holders = servers if needs_object else []
            for server in holders:
                server.create(fixture.collection, fixture.valid)
            for trial in group:
                reference, other = pool.map(trial.send, servers)
                yield compare(trial.title, reference, other, status=trial.verb not in ("update", "reapply"))
            for server in holders:
                server.remove(fixture.url)


def run_scenarios(servers: list[Server], only: str) -> Iterator[list[str]]:
    for scenario in SCENARIOS:
        if re.search(only, scenario.__name__):
            for (step, reference), (_, other) in zip(*map(scenario, servers), strict=True):
                yield compare(f"{scenario.__name__} {step}", reference, other, message=True)


def main() -> int:
    if sys.argv[1:] == ["--feature-gates"]:
        print(",".join(gate + "=true" for gate in GATES))
        return 0
    parser = argparse.ArgumentParser(description=__doc__, epilog="--feature-gates alone prints the value of that flag for kube-apiserver.")
    parser.add_argument("reference", help="the kubeconfig of kube-apiserver")
    parser.add_argument("davit", help="the kubeconfig of Davit")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=4000, help="how many mutations the seed selects; 0 selects all (default: 4000)")
    parser.add_argument("--only", default="", help="a pattern for the mutations ('Pod resize') and scenarios ('token_reviews') to run")
    parser.add_argument("--show-known", action="store_true", help="also prints the known differences")
    args = parser.parse_args()

    servers = [Server(args.reference), Server(args.davit)]
    trials = [trial for trial in plan(servers[0]) if re.search(args.only, trial.title)]
    trials = random.Random(args.seed).sample(trials, min(args.count or len(trials), len(trials)))
    for server in servers:
        server.call("POST", "/api/v1/namespaces", {"metadata": {"name": NAMESPACE}})
        server.call("POST", f"/api/v1/namespaces/{NAMESPACE}/serviceaccounts", {"metadata": {"name": "default"}})
    counts: collections.Counter[str] = collections.Counter()
    for differences in itertools.chain(run_scenarios(servers, args.only), run_trials(servers, trials)):
        unknown = [line for line in differences if not is_known(line)]
        counts["unknown" if unknown else "known" if differences else "same"] += 1
        for line in differences if args.show_known else unknown:
            print(line[:400], flush=True)
    print(f"{counts['unknown']} of {counts.total()} requests differ, and {counts['known']} more in known ways (seed {args.seed})")
    return 1 if counts["unknown"] else 0


sys.exit(main())
