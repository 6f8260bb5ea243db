"""Takes real etcd clusters through the procedures of the sample operator, with edits, evictions and operator kills.

It runs on a node that `cluster up` has started. A seed fixes the choices of its drill, but not the timing of the cluster.
"""

import argparse
import sys
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import kubernetes
import node
from drill import Drill
from process import OperatorProcess


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("node", type=Path, help="the node's directory")
    parser.add_argument("target", type=Path, help="the operator's build directory")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1])
    parser.add_argument("--concurrency", type=int, default=5)
    options = parser.parse_args()

    def passes(seed: int) -> bool:
        try:
            Drill(seed, options.node, operator).run()
            return True
        except (AssertionError, OSError):
            print(f"seed {seed} FAILED: {traceback.format_exc()}", flush=True)
            return False

    node.import_images(options.node)
    with kubernetes.proxy():
        node.provision_volumes(options.node)
        with OperatorProcess(options.node, options.target, options.seeds[0], options.concurrency) as operator, ThreadPoolExecutor(options.concurrency) as pool:
            passed = sum(pool.map(passes, options.seeds))
    print(f"Drills passed: {passed} of {len(options.seeds)}, with {operator.kills} operator kills")
    sys.exit(passed != len(options.seeds))


if __name__ == "__main__":
    main()
