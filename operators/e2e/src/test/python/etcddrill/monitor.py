"""Follows every change of a cluster's pods. It judges the quorum by their state and etcd's member list, so a slow machine cannot fail it."""

from dataclasses import dataclass

from etcd import Client
from kubernetes import Json, condition, watch


@dataclass(frozen=True)
class Pod:
    name: str
    uid: str
    revision: str
    image: str
    address: str
    container: str
    running: bool
    ready: bool

    @staticmethod
    def of(pod: Json) -> "Pod":
        metadata, container = pod["metadata"], pod["status"].get("containerStatuses", [{}])[0]
        return Pod(
            name=metadata["name"],
            uid=metadata["uid"],
            revision=metadata["labels"]["controller-revision-hash"],
            image=pod["spec"]["containers"][0]["image"],
            address=pod["status"].get("podIP", ""),
            container=container.get("containerID", "").removeprefix("containerd://"),
            running="running" in container.get("state", {}),
            ready=condition(pod, "Ready").get("status") == "True",
        )


class Monitor:
    def __init__(self, namespace: str, client: Client) -> None:
        self.pods: dict[str, Pod] = {}  # without the terminating ones
        self.stopped: list[Pod] = []  # the deleted pods that had been ready
        self.damaged: set[str] = set()  # the containers that the drill has frozen or wiped
        self.voters: dict[str, str] = {}
        self.formed = False
        self._client = client
        self._served: set[str] = set()  # the containers and pods that have been ready
        self._violations: list[str] = []
        self._watch = watch(f"/api/v1/namespaces/{namespace}/pods", self._handle)

    def serving(self) -> list[Pod]:
        return [pod for _, pod in sorted(self.pods.items()) if pod.running and pod.container in self._served and pod.container not in self.damaged]

    def check(self) -> None:
        assert self._watch.is_alive(), "the watch of the pods has ended"
        assert not self._violations, self._violations[0]

    def _handle(self, event: str, json: Json) -> None:
        pod = Pod.of(json)
        if event == "DELETED" or "deletionTimestamp" in json["metadata"]:
            if self.pods.pop(pod.name, None) and pod.uid in self._served:
                self.stopped.append(pod)
        else:
            if pod.ready:
                self._served |= {pod.container, pod.uid}
            self.pods[pod.name] = pod
        if self.formed:
            self._check_quorum(f"{pod.name} was {event.lower()}")

    def _check_quorum(self, cause: str) -> None:
        serving = self.serving()
        self.voters = next(filter(None, (self._client.voters(pod.address) for pod in serving)), self.voters)
        voting = [pod.name for pod in serving if pod.name in self.voters]
        if 2 * len(voting) <= len(self.voters):
            self._violations.append(f"no quorum after {cause}: of the voters {sorted(self.voters)}, only {voting} serve")
