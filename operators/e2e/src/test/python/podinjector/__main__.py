"""The mutating webhooks of the test cluster. Arguments: ADDRESS PORT CERTIFICATE KEY."""

import base64
import json
import ssl
import sys
import zlib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

Json = dict[str, Any]
RANGE_SIZE = 10_000


def inject_sidecar(pod: Json, _namespace: str) -> str | None:
    """Puts a proxy in front of the other containers, as a service mesh does."""
    containers = pod["spec"]["containers"]
    if all(each["name"] != "proxy" for each in containers):
        annotations = pod["metadata"].setdefault("annotations", {})
        annotations.setdefault("kubectl.kubernetes.io/default-container", containers[0]["name"])
        containers.insert(0, {"name": "proxy", "image": "busybox:1.37"})
    return None


def assign_user(pod: Json, namespace: str) -> str | None:
    """Assigns a user from the namespace's range and rejects all others, as OpenShift does."""
    first = 1_000_000_000 + zlib.crc32(namespace.encode()) % 100_000 * RANGE_SIZE
    shared = pod["spec"].setdefault("securityContext", {})
    ids = [shared.setdefault("runAsUser", first), shared.setdefault("fsGroup", first)]
    ids += [each.get("securityContext", {}).get("runAsUser", first) for each in pod["spec"]["containers"]]
    if all(first <= each < first + RANGE_SIZE for each in ids):
        return None
    return f"runAsUser and fsGroup must be in the range {first}/{RANGE_SIZE}"


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        pod = request["object"]
        mutate = inject_sidecar if self.path.startswith("/sidecar") else assign_user
        denial = mutate(pod, request["namespace"])
        response = review["response"] = {"uid": request["uid"], "allowed": denial is None}
        if denial:
            response["status"] = {"code": 400, "message": denial}
        else:
            patch = [{"op": "replace", "path": f"/{field}", "value": pod[field]} for field in ("metadata", "spec")]
            response["patchType"] = "JSONPatch"
            response["patch"] = base64.b64encode(json.dumps(patch).encode()).decode()
        self.send_response(200)
        body = json.dumps(review).encode()
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def main(address: str, port: str, certificate: str, key: str) -> None:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    server = ThreadingHTTPServer((address, int(port)), Webhook)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


if __name__ == "__main__":
    main(*sys.argv[1:])
