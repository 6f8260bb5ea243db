"""What happens to a fleet of resources in production. The benchmark plays the part of the cluster's controllers and of the kubelet."""

import bisect
import concurrent.futures
import contextlib
import itertools
import statistics
import time
from collections.abc import Callable, Iterable
from typing import ClassVar

from . import provider
from .cluster import CORE, Cluster, Json, ready_generation
from .measurements import Rows
from .process import Operator, Program

DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"


class Scenario:
    """One program's part in a scenario. The steps are taken in order, and again for each larger fleet."""

    KIND: ClassVar[str]
    SPEC: ClassVar[Json]
    STEPS: ClassVar[tuple[Callable[..., Rows], ...]]
    ENVIRONMENT: ClassVar[dict[str, str]] = {}
    PEERS: ClassVar[tuple[str, ...]] = ("go", "josdk")

    def __init__(self, cluster: Cluster, program: Program) -> None:
        # The number of resources that change in one turn.
        self.batch = 50
        self._cluster, self._stack, self._running = cluster, contextlib.ExitStack(), contextlib.ExitStack()
        self._provider = self._stack.enter_context(provider.serving())
        self._program = program._replace(environment=program.environment | self.ENVIRONMENT | {"ACCOUNTS_URL": self._provider.url})
        self._path = f"/apis/example.com/v1/namespaces/default/{self.KIND.lower()}s"
        self._ready = cluster.watch(self._path, ready_generation)
        self._names: list[str] = []

    def close(self) -> None:
        self._running.close()
        self._stack.close()

    def grow(self, count: int) -> None:
        """Adds resources until there are this many, and waits until they are ready."""
        new = [f"r{number}" for number in range(len(self._names), count)]
        _for_each(new, self.create)
        if not self._names:
            self._start()
        self._names += new
        self._complete(new)
        self._operator.wait_for(lambda: all(f"{name}/1" in self._ready for name in new))
        self._settle()

    def _start(self) -> None:
        self._operator = self._running.enter_context(Operator(self._cluster, self._program))

    def create(self, name: str) -> None:
        self._cluster.call("POST", self._path, {"apiVersion": "example.com/v1", "kind": self.KIND, "metadata": {"name": name}, "spec": self.SPEC})

    def _complete(self, names: list[str]) -> None:
        """Does what new resources need to become ready."""

    def _settle(self) -> None:
        self._operator.wait_until_idle()


class Rollout(Scenario):
    """An edit changes the image of a Deployment with three replicas, whose status then changes nine times."""

    KIND = "WebPage"
    SPEC: ClassVar[Json] = {"html": "<h1>Ahoy</h1>", "image": "nginx:1", "replicas": 3}
    # The Deployment's replicas, updated replicas and available replicas.
    PROGRESS = (3, 0, 3), (4, 1, 3), (4, 1, 4), (3, 1, 3), (4, 2, 3), (4, 2, 4), (4, 3, 3), (4, 3, 4), (3, 3, 3)
    PROGRESS_SECONDS = 0.4
    PEERS: ClassVar[tuple[str, ...]] = ("go", "josdk-filtered", "josdk")

    def __init__(self, cluster: Cluster, program: Program) -> None:
        super().__init__(cluster, program)
        self._applied = cluster.watch(DEPLOYMENTS, lambda each: f"{each['metadata']['name']}/{each['metadata']['generation']}")
        self._turns = itertools.count()

    def roll_out(self) -> Rows:
        operator, turn = self._operator, next(self._turns)
        names = [self._names[(turn * self.batch + offset) % len(self._names)] for offset in range(min(self.batch, len(self._names)))]
        cpu, requests = operator.cpu_seconds(), len(self._cluster.requests())
        edit = {"spec": {"image": f"nginx:1.{turn}"}}
        generations = {name: self._cluster.patch(f"{self._path}/{name}", edit)["metadata"]["generation"] for name in names}
        self._report(generations, self.PROGRESS)
        operator.wait_for(lambda: all(f"{name}/{generation}" in self._ready for name, generation in generations.items()))
        self._settle()
        yield "rollout, CPU ms", (operator.cpu_seconds() - cpu) * 1000 / len(names)
        yield "rollout, API requests", len(self._cluster.requests(requests)) / len(names)
        yield "rollout, RSS MiB", operator.memory_mib()

    STEPS: ClassVar[tuple[Callable[..., Rows], ...]] = (roll_out,) * 3

    def _complete(self, names: list[str]) -> None:
        self._operator.wait_for(lambda: all(f"{name}/1" in self._applied for name in names))
        _for_each(names, lambda name: self._set_status(name, 1, self.PROGRESS[-1]))

    def _report(self, generations: dict[str, int], progress: Iterable[tuple[int, int, int]]) -> None:
        self._operator.wait_for(lambda: all(f"{name}/{generation}" in self._applied for name, generation in generations.items()))
        for counts in progress:
            end = time.monotonic() + self.PROGRESS_SECONDS
            for name, generation in generations.items():
                self._set_status(name, generation, counts)
            time.sleep(max(0, end - time.monotonic()))

    def _set_status(self, name: str, generation: int, counts: tuple[int, int, int]) -> None:
        replicas, updated, available = counts
        status = {"observedGeneration": generation, "replicas": replicas, "updatedReplicas": updated, "readyReplicas": available, "availableReplicas": available}
        self._cluster.patch(f"{DEPLOYMENTS}/{name}/status", {"status": status})


class RolloutWithReplicas(Rollout):
    """The status also reports the Deployment's ready replicas, which change six times."""

    ENVIRONMENT: ClassVar[dict[str, str]] = {"SPRING_PROFILES_ACTIVE": "replicas"}
    PEERS = ("josdk-filtered", "josdk")


class SlowRollout(Rollout):
    """A minute passes between the first step and the last."""

    PROGRESS_SECONDS = 7.5
    PEERS = ("josdk",)
    STEPS = (Rollout.roll_out,)


class Selection(Scenario):
    """Each resource selects three pods by their labels, and reports how many are running. One pod starts or stops."""

    KIND = "Pool"
    SPEC: ClassVar[Json] = {"purpose": "benchmark"}
    PODS = 3

    def __init__(self, cluster: Cluster, program: Program) -> None:
        super().__init__(cluster, program)
        cluster.call("POST", CORE + "/serviceaccounts", {"metadata": {"name": "default"}})
        self._reported = cluster.watch(self._path, lambda pool: f"{pool['metadata']['name']}/{pool.get('status', {}).get('running')}")
        self._running_pods: dict[str, int] = {}

    def change_pods(self) -> Rows:
        cpu = self._operator.cpu_seconds()
        latencies = [self._toggle(name) for name in self._names[: self.batch]]
        yield "pod to status, CPU ms", (self._operator.cpu_seconds() - cpu) * 1000 / len(latencies)
        yield "pod to status, median ms", statistics.median(latencies) * 1000
        yield "pod to status, RSS MiB", self._operator.memory_mib()

    STEPS = (change_pods,) * 3

    def _toggle(self, name: str) -> float:
        running = self._running_pods[name] = 1 - self._running_pods.get(name, 0)
        self._reported.pop(f"{name}/{running}", None)
        started = time.monotonic()
        self._cluster.patch(f"{CORE}/pods/{name}-0/status", {"status": {"phase": "Running" if running else "Pending"}})
        return self._operator.wait_for(lambda: self._reported.get(f"{name}/{running}")) - started

    def create(self, name: str) -> None:
        for number in range(self.PODS):
            metadata = {"name": f"{name}-{number}", "labels": {"app.kubernetes.io/name": "pool", "app.kubernetes.io/instance": name}}
            self._cluster.call("POST", CORE + "/pods", {"metadata": metadata, "spec": {"containers": [{"name": "main", "image": "nginx:1.29"}]}})
        super().create(name)


class ExternalCalls(Scenario):
    """Each resource calls a service periodically. The operator restarts while that service hangs, and the service then recovers."""

    KIND = "Account"
    SPEC: ClassVar[Json] = {"plan": "free"}
    # As in the operators' sources.
    INTERVAL_SECONDS = 15
    # Longer than a Davit worker waits for a call.
    HANG_SECONDS = 4

    def restart(self) -> Rows:
        self._running.close()
        self._provider.calls.clear()
        with self._provider.hanging():
            self._start()
            self._operator.wait_for(lambda: self._provider.in_flight)
            time.sleep(self.HANG_SECONDS)
            yield "hanging service, calls in flight", len(self._provider.in_flight)
        self._operator.wait_for(lambda: len(self._provider.calls) == len(self._names))
        self._recovered = time.monotonic(), self._operator.cpu_seconds()

    def resync(self) -> Rows:
        """All programs resync during this step, because none can be paused."""
        (since, cpu), calls = self._recovered, self._provider.calls.values()
        self._operator.wait_for(lambda: time.monotonic() > since + self.INTERVAL_SECONDS and all(len(each) > 1 for each in calls))
        yield "resync, CPU ms", (self._operator.cpu_seconds() - cpu) * 1000 / sum(at > since for each in calls for at in each)
        first = sorted(each[1] for each in calls)
        busiest = max(bisect.bisect(first, at + self.INTERVAL_SECONDS / 10) - index for index, at in enumerate(first))
        yield "resyncs in the busiest tenth, %", 100 * busiest / len(first)

    def warm_up(self) -> Rows:
        self._operator.wait_for(lambda: time.monotonic() > self._recovered[0] + 4 * self.INTERVAL_SECONDS)
        self._warm = time.monotonic(), self._operator.cpu_seconds()
        yield from ()

    def resync_when_warm(self) -> Rows:
        (since, cpu), calls = self._warm, self._provider.calls.values()
        self._operator.wait_for(lambda: time.monotonic() > since + 2 * self.INTERVAL_SECONDS)
        yield "resync after a minute, CPU ms", (self._operator.cpu_seconds() - cpu) * 1000 / sum(at > since for each in calls for at in each)

    STEPS = (restart, resync, warm_up, resync_when_warm)

    def _settle(self) -> None:
        """These operators are never idle."""


SCENARIOS: dict[str, type[Scenario]] = {
    "rollout": Rollout,
    "replicas": RolloutWithReplicas,
    "slow-rollout": SlowRollout,
    "selection": Selection,
    "external": ExternalCalls,
}


def _for_each(names: list[str], action: Callable[[str], None]) -> None:
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(action, names))
