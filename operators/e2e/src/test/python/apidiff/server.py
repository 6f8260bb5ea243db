"""An HTTP client for one API server."""

import base64
import http.client
import json
import ssl
import subprocess
import tempfile
import urllib.parse
from collections.abc import Sequence
from typing import Any, NamedTuple

NAMESPACE = "differ"
NO_RESPONSE = 599

Json = Any
Headers = Sequence[tuple[str, str]]


class Response(NamedTuple):
    code: int
    body: Json
    warnings: list[str]


class Server:
    def __init__(self, kubeconfig: str) -> None:
        view = ["kubectl", "--kubeconfig", kubeconfig, "config", "view", "--raw", "--minify", "--flatten", "-o", "json"]
        config = json.loads(subprocess.check_output(view))
        cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
        self._credentials: Headers = [("Authorization", "Bearer " + user["token"])] if "token" in user else []
        self._admin = _connect(cluster, user)
        self._anonymous = _connect(cluster, {})

    def call(self, method: str, url: str, body: Json = None, content_type: str = "application/json") -> Response:
        """Sends a request as the kubeconfig's user."""
        return _send(self._admin, method, url, body, [("Content-Type", content_type), *self._credentials])

    def call_with(self, headers: Headers, method: str, url: str, body: Json = None) -> Response:
        """Sends a request with no credentials other than these headers."""
        return _send(self._anonymous, method, url, body, [("Content-Type", "application/json"), *headers])

    def patch(self, url: str, body: Json) -> Response:
        return self.call("PATCH", url, body, "application/merge-patch+json")

    def create(self, url: str, body: Json) -> Json:
        response = self.call("POST", url, body)
        if response.code != 201:
            raise RuntimeError(f"POST {url} failed: {response.body['message']}")
        return response.body

    def remove(self, url: str) -> None:
        """Deletes an object without waiting for controllers."""
        self.call("DELETE", url + "?gracePeriodSeconds=0&propagationPolicy=Background")
        left = self.patch(url, {"metadata": {"finalizers": None}})
        if left.code == 200 and left.body["kind"] == "Namespace":
            self.call("PUT", url + "/finalize", {**left.body, "spec": {}})


def _connect(cluster: Json, user: Json) -> http.client.HTTPSConnection:
    tls = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
    if "client-certificate-data" in user:
        with tempfile.NamedTemporaryFile() as file:
            file.write(base64.b64decode(user["client-certificate-data"]) + b"\n" + base64.b64decode(user["client-key-data"]))
            file.flush()
            tls.load_cert_chain(file.name)
    return http.client.HTTPSConnection(urllib.parse.urlsplit(cluster["server"]).netloc, context=tls, timeout=120)


def _send(connection: http.client.HTTPSConnection, method: str, url: str, body: Json, headers: Headers) -> Response:
    content = b"" if body is None else body if isinstance(body, bytes) else json.dumps(body).encode()

    def exchange() -> Response:
        connection.putrequest(method, url)
        for name, value in [*headers, ("Content-Length", str(len(content)))]:
            connection.putheader(name, value)
        connection.endheaders(content)
        response = connection.getresponse()
        text = response.read().decode()
        parsed = json.loads(text) if "json" in response.headers.get_content_type() else {"message": text}
        return Response(response.status, parsed, response.headers.get_all("Warning") or [])

    # The first attempt fails if the server has closed an idle connection.
    for _ in range(2):
        try:
            return exchange()
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            message = repr(error)
    return Response(NO_RESPONSE, {"message": message}, [])
