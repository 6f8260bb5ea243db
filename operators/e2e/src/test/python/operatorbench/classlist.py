"""Records the classes that an operator loads once it looks for a cluster, for training runs."""

import re
import urllib.request

from .cluster import CORE, Cluster
from .commands import CHECKOUT
from .process import Operator, Program, with_endpoints

CLASS_LIST = CHECKOUT / "framework/sdk/operator/src/main/resources/io/davit/operator/runtime/boot/runtime-classes.txt"
HEADER = "# Generated: see \"Training runs\" in CONTRIBUTING.md.\n"
LOG = "classes.log"
JAVA_OPTIONS = [f"-Xlog:class+load:file={LOG}:none"]
# A training run has no kubeconfig, so it skips what follows.
FIRST_UNTRAINED = "io.davit.operator.runtime.boot.ClusterConfigs"
GENERATED_OR_APPLICATION = re.compile(r"/|\$\$|\$Proxy\d|^com\.example\.")


def update(cluster: Cluster, program: Program) -> None:
    program, actuator = with_endpoints(program)
    html = cluster.watch(CORE + "/configmaps", lambda config_map: config_map.get("data", {}).get("index.html"))
    cluster.create_page("first")
    with Operator(cluster, program) as operator:
        operator.wait_for(lambda: html.get("first"))
        operator.wait_until_idle()
        for endpoint in "health/liveness", "health/readiness", "prometheus":
            urllib.request.urlopen(actuator + endpoint).close()
        names = [line.split()[0] for line in (program.directory / LOG).read_text().splitlines()]
    runtime = {name for name in names[names.index(FIRST_UNTRAINED) :] if not GENERATED_OR_APPLICATION.search(name)}
    CLASS_LIST.write_text(HEADER + "".join(name + "\n" for name in sorted(runtime)))
