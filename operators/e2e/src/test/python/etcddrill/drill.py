"""The life of one etcd cluster."""

import random
import shutil
import threading
import time
from collections import Counter
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any
from urllib.error import HTTPError

from etcd import Client, issue_certificate
from kubernetes import Json, background, condition, request, run, wait_until
from monitor import Monitor, Pod
from node import BROKEN_IMAGE, NEW_IMAGE, OLD_IMAGE, ctr, volume_directory
from process import OperatorProcess

PATIENT_CONTAINER = {
    "name": "etcd",
    "imagePullPolicy": "Never",
    "env": [{"name": "ETCD_HEARTBEAT_INTERVAL", "value": "500"}, {"name": "ETCD_ELECTION_TIMEOUT", "value": "5000"}],
    # A frozen member stays ready for half a minute, in which only the guard protects the others.
    "readinessProbe": {"failureThreshold": 6},
}


class Drill:
    def __init__(self, seed: int, node: Path, operator: OperatorProcess) -> None:
        self.seed = seed
        self.node = node
        self.operator = operator
        self.random = random.Random(seed)
        self.namespace = f"etcd-{seed}"
        self.core = f"/api/v1/namespaces/{self.namespace}"
        self.clusters = f"/apis/etcd.example.com/v1/namespaces/{self.namespace}/etcdclusters"
        self.first_certificate = self.issue_certificate()
        self.client = Client(node / self.namespace)
        self.monitor = Monitor(self.namespace, self.client)
        self.evicted: set[str] = set()
        # What the current procedure has asked for, and so may stop pods for.
        self.template_changes = 0
        self.other_stops: Counter[str] = Counter()

    def run(self) -> None:
        stopped = threading.Event()
        try:
            self.bootstrap()
            background(lambda: self.client.write_until(stopped, lambda: [pod.address for pod in self.monitor.serving()]))
            groups = [[self.upgrade], [self.roll_back], [self.scale_up, self.scale_down], [self.renew_beside_frozen_member], [self.lose_data], [self.defragment]]
            self.random.shuffle(groups)
            for group in groups:
                for procedure in group:
                    self.perform(procedure)
            self.log(f"passed: {len(self.client.acknowledged)} writes, longest pause {self.client.longest_pause:.1f} s, "
                     f"{len(self.monitor.stopped)} pods stopped, {len(self.evicted)} evictions")
        except Exception as failure:
            cluster = self.cluster()
            failure.add_note(f"{cluster['metadata'].get('annotations')}\n{cluster.get('status')}\n{run('kubectl', 'get', 'pods,pvc,pdb', '-n', self.namespace)}")
            raise
        finally:
            stopped.set()
            self.monitor.formed = False
        request("DELETE", self.core)

    def perform(self, procedure: Callable[[], None]) -> None:
        start, stops, writes = time.monotonic(), len(self.monitor.stopped), len(self.client.acknowledged)
        self.template_changes, self.other_stops = 0, Counter()
        procedure()
        self.settle()
        stopped = [pod for pod in self.monitor.stopped[stops:] if pod.uid not in self.evicted]
        self.verify_restarts(stopped)
        self.wait("a write succeeds", lambda: len(self.client.acknowledged) > writes)
        self.verify_data()
        self.log(f"{procedure.__name__} took {time.monotonic() - start:.0f} s and stopped {[pod.name for pod in stopped]}")

    def bootstrap(self) -> None:
        """Starts with a broken image, whose correction must get through while all members are down."""
        request("POST", "/api/v1/namespaces", {"metadata": {"name": self.namespace}})
        request("POST", f"{self.core}/secrets", {"metadata": {"name": "tls"}, "stringData": self.first_certificate})
        spec = {"replicas": 3, "image": BROKEN_IMAGE, "tlsSecret": "tls", "podTemplate": {"spec": {"containers": [PATIENT_CONTAINER]}}}
        request("POST", self.clusters, {"apiVersion": "etcd.example.com/v1", "kind": "EtcdCluster", "metadata": {"name": "main"}, "spec": spec})
        self.wait("the pods exist", lambda: len(self.monitor.pods) == 3)
        self.edit(image=OLD_IMAGE)
        self.settle()
        self.monitor.formed = True
        self.log("formed")

    def upgrade(self) -> None:
        self.template_changes += 1
        self.edit(image=NEW_IMAGE)
        self.disturb()

    def roll_back(self) -> None:
        image = self.cluster()["spec"]["image"]
        self.edit(image=BROKEN_IMAGE)
        broken = self.wait("a member breaks", lambda: [pod for pod in list(self.monitor.pods.values()) if pod.image == BROKEN_IMAGE])
        self.other_stops[broken[0].name] += 1
        self.pause()
        self.evict()
        self.edit(image=image)

    def scale_up(self) -> None:
        self.edit(replicas=5)
        self.disturb()

    def scale_down(self) -> None:
        if self.random.random() < 0.5:
            self.other_stops.update(["main-3", "main-4"])
            self.edit(replicas=3)
            self.wait("a removal begins", lambda: len(self.monitor.voters) < 5)
            self.edit(replicas=5)
            self.pause()
        self.other_stops.update(["main-3", "main-4"])
        self.edit(replicas=3)
        self.disturb()

    def renew_beside_frozen_member(self) -> None:
        certificate = self.issue_certificate()
        frozen = self.freeze()
        self.template_changes += 1
        request("PATCH", f"{self.core}/secrets/tls", {"stringData": certificate})
        self.wait_for_deletion(frozen)
        self.disturb()
        self.wait("all members have restarted", lambda: all(pod.revision != frozen.revision for pod in self.monitor.serving()))

    def lose_data(self) -> None:
        before = self.monitor.voters
        pod = self.freeze()
        volume = self.volume_of(pod)
        shutil.rmtree(volume / "etcd")
        ctr(self.node, "tasks", "kill", "--signal", "KILL", pod.container)
        self.other_stops[pod.name] += 1
        self.annotate("davit.io/replace", pod.name)
        self.wait_for_deletion(pod)
        self.disturb()
        self.wait("the member has left", lambda: before[pod.name] not in self.monitor.voters.values())
        self.settle()
        assert [name for name in before if self.monitor.voters[name] != before[name]] == [pod.name], f"expected a new ID for only {pod.name}"
        assert self.volume_of(pod) != volume, f"{pod.name} has its old PVC"

    def defragment(self) -> None:
        """etcd writes a new database file to defragment it."""
        files = [self.volume_of(pod) / "etcd/member/snap/db" for pod in self.monitor.serving()]
        inodes = {file.stat().st_ino for file in files}
        self.annotate("etcd.example.com/defragment", "1")
        self.wait("the task succeeds", lambda: condition(self.cluster(), "DefragmentSucceeded").get("status") == "True")
        assert inodes.isdisjoint(file.stat().st_ino for file in files), "a member was not defragmented"

    def disturb(self) -> None:
        edit = self.edit_template if self.random.random() < 0.3 else partial(self.annotate, "example.com/note", str(self.random.random()))
        for action in self.random.sample([self.evict, edit], 2):
            self.pause()
            action()

    def edit_template(self) -> None:
        self.template_changes += 1
        self.edit(podTemplate={"metadata": {"annotations": {"example.com/edit": str(self.random.random())}}})

    def evict(self) -> None:
        """Competes with the operator for the budget, as a node drain does, but gives up after ten seconds."""
        pods = self.wait("a member serves", self.monitor.serving)
        pod = pods[int(self.random.random() * len(pods))]
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod.name}, "deleteOptions": {"preconditions": {"uid": pod.uid}}}
        deadline = time.monotonic() + 10
        while time.monotonic() < deadline and self.exists(pod):
            try:
                request("POST", f"{self.core}/pods/{pod.name}/eviction", eviction)
                self.evicted.add(pod.uid)
                self.wait_for_deletion(pod)
            except HTTPError as error:
                if error.code not in (404, 409, 429):
                    raise
                time.sleep(0.3)

    def freeze(self) -> Pod:
        """No budget knows of this fault at first, so the drill evicts nothing until the pod is deleted."""
        pod = self.random.choice(self.monitor.serving())
        self.monitor.damaged.add(pod.container)
        ctr(self.node, "tasks", "kill", "--signal", "STOP", pod.container)
        return pod

    def settle(self) -> None:
        """Waits until the operator reports Ready, and then requires that it is true."""

        def ready_spec() -> Json | None:
            cluster = self.cluster()
            ready = condition(cluster, "Ready")
            current = ready.get("status") == "True" and ready["observedGeneration"] == cluster["metadata"]["generation"]
            pods = [Pod.of(each) for each in request("GET", f"{self.core}/pods")["items"]] if current else []
            return cluster["spec"] if pods and pods == self.monitor.serving() and len(pods) >= cluster["spec"]["replicas"] else None

        spec = self.wait("the procedure ends", ready_spec)
        names = [f"main-{ordinal}" for ordinal in range(spec["replicas"])]
        pods = self.monitor.serving()
        revision = request("GET", f"/apis/apps/v1/namespaces/{self.namespace}/statefulsets/main")["status"]["updateRevision"]
        assert [(pod.name, pod.image, pod.revision) for pod in pods] == [(name, spec["image"], revision) for name in names], f"Ready with {pods}"
        self.monitor.voters = self.wait("a member responds", lambda: self.client.voters(pods[0].address))
        assert sorted(self.monitor.voters) == names, f"Ready with the voters {self.monitor.voters}"
        claims = [each["metadata"]["name"] for each in request("GET", f"{self.core}/persistentvolumeclaims")["items"]]
        assert claims == [f"data-{name}" for name in names], f"Ready with the PVCs {claims}"

    def verify_restarts(self, stopped: list[Pod]) -> None:
        """Each change of the template justifies one restart of each outdated member."""
        latest = self.monitor.serving()[0].revision
        for name in {pod.name for pod in stopped}:
            revisions = [pod.revision for pod in stopped if pod.name == name]
            justified = min(self.template_changes, len(set(revisions) - {latest})) + self.other_stops[name]
            assert len(revisions) <= justified, f"{name} restarted needlessly: at {revisions}, on the way to {latest}"

    def verify_data(self) -> None:
        acknowledged = set(self.client.acknowledged)
        for pod in self.monitor.serving():
            lost = acknowledged - self.wait(f"{pod.name} returns keys", partial(self.client.keys, pod.address))
            assert not lost, f"{pod.name} has lost {len(lost)} acknowledged writes"

    def wait(self, what: str, holds: Callable[[], Any]) -> Any:
        def checked() -> Any:
            self.monitor.check()
            self.operator.check()
            return holds()

        return wait_until(what, checked)

    def wait_for_deletion(self, pod: Pod) -> None:
        self.wait(f"{pod.name} is deleted", lambda: not self.exists(pod))

    def exists(self, pod: Pod) -> bool:
        current = self.monitor.pods.get(pod.name)
        return current is not None and current.uid == pod.uid

    def pause(self) -> None:
        time.sleep(self.random.uniform(0, 10))

    def cluster(self) -> Json:
        return request("GET", f"{self.clusters}/main")

    def edit(self, **spec: object) -> None:
        request("PATCH", f"{self.clusters}/main", {"spec": spec})

    def annotate(self, key: str, value: str) -> None:
        request("PATCH", f"{self.clusters}/main", {"metadata": {"annotations": {key: value}}})

    def volume_of(self, pod: Pod) -> Path:
        return volume_directory(self.node, request("GET", f"{self.core}/persistentvolumeclaims/data-{pod.name}"))

    def issue_certificate(self) -> dict[str, str]:
        return issue_certificate(self.node / self.namespace, f"main.{self.namespace}.svc")

    def log(self, message: str) -> None:
        print(f"{time.strftime('%T')} seed {self.seed}: {message}", flush=True)
