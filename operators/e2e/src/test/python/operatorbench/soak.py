"""Creates, changes and deletes resources with external work while kube-apiserver restarts, and fails if the operator leaks."""

import itertools
import random
import sys
import time
from pathlib import Path

from . import accounts
from .cluster import CORE, Cluster
from .comparison import new_cluster
from .footprint import Footprint
from .process import Operator, Program, with_endpoints

ACCOUNTS = "/apis/example.com/v1/namespaces/default/accounts"
# More than a cache holds uncompressed.
POPULATION = 120
STEP_SECONDS = 0.6
RESTART_SECONDS = 180
WARM_UP_SECONDS = 90
# Requests to a slowly starting API server open spare connections, which the client closes after a minute without use.
CONNECTION_IDLE_SECONDS = 70


class Load:
    def __init__(self, cluster: Cluster, operator: Operator, external: dict[str, str]) -> None:
        self._cluster, self._operator, self._external = cluster, operator, external
        self._plans: dict[str, str] = {}
        self._signals = itertools.cycle(["KILL", "TERM"])
        self.created = self.restarts = 0

    def run(self, seconds: float) -> None:
        """Then waits until the operator has converged, and deletes all resources."""
        end, restart = time.monotonic() + seconds, time.monotonic() + min(RESTART_SECONDS, seconds / 2)
        while time.monotonic() < end:
            time.sleep(STEP_SECONDS)
            self._step()
            if time.monotonic() > restart:
                self._cluster.restart(next(self._signals))
                self.restarts += 1
                restart += RESTART_SECONDS
        self._operator.wait_for(self._has_converged)
        for name in list(self._plans):
            self._delete(name)
        self._operator.wait_for(self._has_converged)
        self._collect_garbage()
        self._operator.wait_until_idle()
        time.sleep(CONNECTION_IDLE_SECONDS)

    def _step(self) -> None:
        while len(self._plans) < POPULATION:
            self.created += 1
            name = f"account-{self.created}"
            self._plans[name] = "free"
            self._cluster.call("POST", ACCOUNTS, {"apiVersion": "example.com/v1", "kind": "Account", "metadata": {"name": name}, "spec": {"plan": "free"}})
        changed, deleted = random.choices(list(self._plans), k=2)
        self._plans[changed] = f"plan-{self.created}"
        self._cluster.patch(f"{ACCOUNTS}/{changed}", {"spec": {"plan": self._plans[changed]}})
        self._delete(deleted)
        if self.created % 50 == 0:
            self._collect_garbage()

    def _delete(self, name: str) -> None:
        del self._plans[name]
        self._cluster.call("DELETE", f"{ACCOUNTS}/{name}")

    def _collect_garbage(self) -> None:
        """Stands in for the garbage collector, because the cluster runs no controllers."""
        owners = self._reported_plans()
        for each in self._cluster.call("GET", CORE + "/configmaps?labelSelector=accounts.example.com/part")["items"]:
            if each["metadata"]["ownerReferences"][0]["name"] not in owners:
                self._cluster.call("DELETE", f"{CORE}/configmaps?fieldSelector=metadata.name={each['metadata']['name']}")

    def _reported_plans(self) -> dict[str, str | None]:
        return {each["metadata"]["name"]: each.get("status", {}).get("plan") for each in self._cluster.call("GET", ACCOUNTS)["items"]}

    def _has_converged(self) -> bool:
        time.sleep(1)
        return self._reported_plans() == self._plans == self._external


def run(built: Program, minutes: float) -> None:
    external: dict[str, str] = {}
    program, actuator = with_endpoints(built)
    with (
        accounts.serving(external) as url,
        new_cluster("soak") as cluster,
        Operator(cluster, program._replace(environment=program.environment | {"ACCOUNTS_URL": url})) as operator,
    ):
        load = Load(cluster, operator, external)

        def measure(name: str) -> Footprint:
            footprint = Footprint.of(Path(program.command[0]), operator.pid, actuator, cluster.directory / name)
            print(f"{name}: {load.created} resources, {load.restarts} restarts: {footprint}", flush=True)
            return footprint

        load.run(min(WARM_UP_SECONDS, minutes * 60))
        measure("warm-up")  # the first measurement loads classes and adds series
        first = measure("before")
        load.run(minutes * 60)
        last = measure("after")
        print("New series:", *sorted(last.series - first.series), sep="\n  ")
        if leaks := list(last.leaks_since(first)):
            sys.exit(f"the operator leaks {', '.join(leaks)}; see {cluster.directory}")
