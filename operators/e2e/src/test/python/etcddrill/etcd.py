"""Certificates, and a client that remembers its acknowledged writes."""

import base64
import http.client
import itertools
import json
import random
import ssl
import threading
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from urllib.parse import urlparse

from kubernetes import Json, run


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def issue_certificate(directory: Path, domain: str) -> dict[str, str]:
    """Returns the data of a Secret with a new certificate. The CA stays the same."""

    def create(name: str, *options: object) -> None:
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}",
            "-keyout", directory / f"{name}.key", "-out", directory / f"{name}.crt", *options)

    if not directory.exists():
        directory.mkdir()
        create("ca")
    create("tls", "-CA", directory / "ca.crt", "-CAkey", directory / "ca.key",
           "-addext", "basicConstraints=CA:FALSE", "-addext", f"subjectAltName=DNS:{domain},DNS:*.{domain}")
    return {name: (directory / name).read_text() for name in ("ca.crt", "tls.crt", "tls.key")}


class Client:
    def __init__(self, certificates: Path) -> None:
        self.acknowledged: list[str] = []
        self.longest_pause = 0.0
        self._tls = ssl.create_default_context(cafile=certificates / "ca.crt")
        self._tls.check_hostname = False
        self._tls.load_cert_chain(certificates / "tls.crt", certificates / "tls.key")

    def write_until(self, stopped: threading.Event, addresses: Callable[[], list[str]]) -> None:
        """Writes a new key twice a second, and moves to another member after a failure."""
        keys = (encode(f"key-{number}") for number in itertools.count())
        last = time.monotonic()
        while not stopped.wait(0.1):
            if candidates := addresses():
                with self._connect(random.choice(candidates), timeout=3) as connection:
                    while not stopped.wait(0.5) and self._post(connection, "kv/put", {"key": (key := next(keys))}):
                        self.acknowledged.append(key)
                        self.longest_pause = max(self.longest_pause, time.monotonic() - last)
                        last = time.monotonic()

    def keys(self, address: str) -> set[str]:
        with self._connect(address) as connection:
            return {each["key"] for each in self._post(connection, "kv/range", {"key": encode("key-"), "range_end": encode("key.")}).get("kvs", [])}

    def voters(self, address: str) -> dict[str, str]:
        """Returns the IDs by pod name, or none if the member does not respond. This needs no quorum."""
        with self._connect(address) as connection:
            members = self._post(connection, "cluster/member/list", {}).get("members", [])
        return {urlparse(each["peerURLs"][0]).hostname.split(".")[0]: each["ID"] for each in members if not each.get("isLearner")}

    def _connect(self, address: str, timeout: int = 5) -> closing:
        return closing(http.client.HTTPSConnection(address, 2379, timeout=timeout, context=self._tls))

    @staticmethod
    def _post(connection: http.client.HTTPConnection, path: str, body: Json) -> Json:
        try:
            connection.request("POST", f"/v3/{path}", json.dumps(body))
            response = connection.getresponse()
            return json.load(response) if response.status == 200 else {}
        except (OSError, http.client.HTTPException):
            return {}
