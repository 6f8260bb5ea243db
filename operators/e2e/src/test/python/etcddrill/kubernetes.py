"""The administrator's access to the API server."""

import json
import subprocess
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any
from urllib.error import HTTPError

Json = dict[str, Any]
PORT = 8001  # on the node's own loopback interface


def run(*command: object, stdin: str = "") -> str:
    result = subprocess.run([str(word) for word in command], input=stdin, text=True, capture_output=True, check=False)
    assert result.returncode == 0, f"{command} failed: {result.stderr}"
    return result.stdout


@contextmanager
def proxy() -> Iterator[None]:
    with subprocess.Popen(["kubectl", "proxy", f"--port={PORT}"], stdout=subprocess.PIPE) as process:
        try:
            assert process.stdout.readline(), "kubectl proxy did not start"
            yield
        finally:
            process.kill()


def request(method: str, path: str, body: Json | None = None) -> Json:
    headers = {"Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
    data = None if body is None else json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{PORT}{path}", data, headers, method=method), timeout=60) as response:
        return json.load(response)


def watch(path: str, handle: Callable[[str, Json], None]) -> threading.Thread:
    """Handles each event in order. The thread ends if it could miss one."""

    def connect() -> Any:
        try:
            return urllib.request.urlopen(f"http://127.0.0.1:{PORT}{path}?watch=true&resourceVersion=0&timeoutSeconds=3600")
        except HTTPError as error:
            if error.code != 429:
                raise
            return None

    response = wait_until(f"the watch cache of {path} is ready", connect)

    def follow() -> None:
        for line in response:
            event = json.loads(line)
            handle(event["type"], event["object"])

    return background(follow)


def background(work: Callable[[], None]) -> threading.Thread:
    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    return thread


def condition(resource: Json, kind: str) -> Json:
    return next((each for each in resource.get("status", {}).get("conditions", []) if each["type"] == kind), {})


def wait_until(what: str, holds: Callable[[], Any], seconds: int = 600) -> Any:
    deadline = time.monotonic() + seconds
    while not (result := holds()):
        assert time.monotonic() < deadline, f"timed out waiting until {what}"
        time.sleep(0.5)
    return result
