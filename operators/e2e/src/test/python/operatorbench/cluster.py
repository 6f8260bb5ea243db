"""An API server with the operator's CRD and service account, whose audit log records the operator's requests."""

import base64
import contextlib
import http.client
import json
import shutil
import ssl
import threading
import time
import urllib.parse
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Self

from .commands import run
from .servers import CONTROL_PLANE, Server

Json = Any

CORE = "/api/v1/namespaces/default"
PAGES = "/apis/example.com/v1/namespaces/default/webpages"

AUDIT_POLICY = {
    "apiVersion": "audit.k8s.io/v1",
    "kind": "Policy",
    "omitStages": ["ResponseStarted", "ResponseComplete"],
    "rules": [
        {"level": "None", "resources": [{"group": "coordination.k8s.io"}]},
        {"level": "Metadata", "users": ["system:serviceaccount:default:operator"]},
    ],
}


def ready_generation(resource: Json) -> str | None:
    """Returns NAME/GENERATION if the resource is ready."""
    for condition in resource.get("status", {}).get("conditions", []):
        if condition["type"] == "Ready" and condition["status"] == "True":
            return f"{resource['metadata']['name']}/{condition['observedGeneration']}"
    return None


class Cluster:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.operator_kubeconfig = directory / "operator.kubeconfig"
        self._local = threading.local()
        self._address = self._token = self._ca = ""

    @contextlib.contextmanager
    def running(self, server: Server, crds: list[bytes]) -> Iterator[Self]:
        shutil.rmtree(self.directory, ignore_errors=True)
        self.directory.mkdir(parents=True)
        (self.directory / "audit.json").write_text(json.dumps(AUDIT_POLICY))
        with server(self.directory) as kubeconfig:
            self._prepare(kubeconfig, crds)
            yield self

    def connect(self, kubeconfig: Path, token: str | None = None) -> None:
        """Uses the server of a kubeconfig from now on, by default with its token."""
        config = json.loads(run("kubectl", "--kubeconfig", kubeconfig, "config", "view", "--flatten", "-o", "json"))
        self._address = urllib.parse.urlsplit(config["clusters"][0]["cluster"]["server"]).netloc
        self._ca = base64.b64decode(config["clusters"][0]["cluster"]["certificate-authority-data"]).decode()
        self._token = token or config["users"][0]["user"]["token"]

    def reconnect(self) -> None:
        """Gives the calling thread a new connection."""
        self._local.expiry = 0

    def _prepare(self, kubeconfig: Path, crds: list[bytes]) -> None:
        self.connect(kubeconfig)
        for crd in crds:
            self.call("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd, "application/yaml")
        time.sleep(6)  # kube-apiserver delays create requests during a CRD's first five seconds
        self.call("POST", CORE + "/serviceaccounts", {"metadata": {"name": "operator"}})
        binding = {
            "metadata": {"name": "operator"},
            "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
            "subjects": [{"kind": "ServiceAccount", "namespace": "default", "name": "operator"}],
        }
        self.call("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", binding)
        token = self.call("POST", CORE + "/serviceaccounts/operator/token", {"spec": {"expirationSeconds": 86400}})["status"]["token"]
        self.operator_kubeconfig.write_text(kubeconfig.read_text().replace(self._token, token))

    def restart(self, signal: str) -> None:
        """Restarts kube-apiserver. Only the calling thread reconnects."""
        run(CONTROL_PLANE, "restart", self.directory, signal)
        self.reconnect()

    def call(self, method: str, path: str, body: Json = None, content_type: str = "application/json") -> Json:
        return json.load(self._send(method, path, body, content_type))

    def create_page(self, name: str) -> None:
        self.call("POST", PAGES, {"apiVersion": "example.com/v1", "kind": "WebPage", "metadata": {"name": name}, "spec": {"html": name}})

    def patch(self, path: str, patch: Json) -> Json:
        return self.call("PATCH", path, patch, "application/merge-patch+json")

    def watch(self, path: str, extract: Callable[[Json], str | None]) -> dict[str, float]:
        """Returns a growing map from each extracted value to the time when it was first seen."""
        seen: dict[str, float] = {}

        def follow() -> None:
            with contextlib.suppress(OSError, ValueError, http.client.HTTPException):  # until the server stops
                while True:
                    for event in map(json.loads, self._send("GET", path + "?watch=true&resourceVersion=0")):
                        if event["type"] != "ERROR" and (value := extract(event["object"])):
                            seen.setdefault(value, time.monotonic())

        threading.Thread(target=follow, daemon=True).start()
        return seen

    def requests(self, since: int = 0) -> list[Json]:
        """Returns the audit events of the operator's requests, except those for its Lease."""
        return [json.loads(line) for line in (self.directory / "audit.log").read_text().split("\n")[since:-1]]

    def _send(self, method: str, path: str, body: Json = None, content_type: str = "application/json") -> http.client.HTTPResponse:
        headers = {"Authorization": "Bearer " + self._token, "Content-Type": content_type}
        while True:
            connection = self._connection()
            connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, headers)
            response = connection.getresponse()
            if response.status < 300:
                return response
            message = response.read().decode()
            if response.status != 429:  # 429: the watch cache of a new resource is not ready yet
                raise RuntimeError(f"{method} {path} failed: {message}")
            time.sleep(0.2)

    def _connection(self) -> http.client.HTTPSConnection:
        """Returns this thread's connection, or a new one if the server may have closed it."""
        if time.monotonic() > getattr(self._local, "expiry", 0):
            tls = ssl.create_default_context(cadata=self._ca)
            self._local.connection = http.client.HTTPSConnection(self._address, context=tls)
        self._local.expiry = time.monotonic() + 60
        connection: http.client.HTTPSConnection = self._local.connection
        return connection
