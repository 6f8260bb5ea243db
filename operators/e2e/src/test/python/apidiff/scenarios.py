"""Sequences of requests whose responses depend on credentials or on earlier writes. Error messages are compared too."""

import time
from collections.abc import Callable, Iterator

from server import NAMESPACE, Headers, Json, Response, Server

Steps = Iterator[tuple[str, Response]]

CORE = f"/api/v1/namespaces/{NAMESPACE}"
RBAC = "/apis/rbac.authorization.k8s.io/v1"
WHOAMI = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
TOKEN_REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews"
POD_SPEC = {"schedulerName": "nobody", "containers": [{"name": "a", "image": "a"}]}


def authorization_headers(server: Server) -> Steps:
    server.create(CORE + "/serviceaccounts", _named("bearer"))
    token = _token(server, "bearer")
    forms = ["Bearer {}", "bearer {}", "BEARER {}", "Bearer  {}", "Bearer\t{}", "Bearer \t{}", "Bearer {} more", "Bearer {},more",
             "Bearer{}", "Bearer", "Bearer Bearer {}", "Basic {}", "{}", 'Bearer "{}"']
    for form in forms:
        yield repr(form), server.call_with([("Authorization", form.format(token))], "POST", WHOAMI, {})
    for form in ["{}", " {}", "{} ", "{} more", "{}\n", " "]:
        yield "TokenReview of " + repr(form), _review(server, form.format(token))
    server.remove(CORE + "/serviceaccounts/bearer")


def token_reviews(server: Server) -> Steps:
    server.create(CORE + "/serviceaccounts", _named("reviewed"))
    token = _token(server, "reviewed", audiences=["a", "b"])
    yield "one of its audiences", _review(server, token, audiences=["b", "c"])
    yield "other audiences", _review(server, token, audiences=["c", "d"])
    yield "no audience", _review(server, token)
    bindable = {
        "Secret": (CORE + "/secrets", _named("bound")),
        "Pod": (CORE + "/pods", _named("bound", spec={**POD_SPEC, "serviceAccountName": "reviewed"})),
        "Node": ("/api/v1/nodes", _named("bound")),
    }
    # kube-apiserver caches a successful review, so each token is reviewed once.
    for kind, (collection, bound) in bindable.items():
        server.create(collection, bound)
        tokens = [_token(server, "reviewed", boundObjectRef={"apiVersion": "v1", "kind": kind, "name": "bound"}) for _ in range(2)]
        yield f"bound to a {kind}", _review(server, tokens[0])
        server.remove(collection + "/bound")
        yield f"bound to a deleted {kind}", _rejected(server, tokens[1], "invalidated")
    tokens = [_token(server, "reviewed") for _ in range(2)]
    server.remove(CORE + "/serviceaccounts/reviewed")
    yield "deleted account", _rejected(server, tokens[0], "not found")
    server.create(CORE + "/serviceaccounts", _named("reviewed"))
    yield "replaced account", _rejected(server, tokens[1], "UID")
    server.remove(CORE + "/serviceaccounts/reviewed")


def impersonation(server: Server) -> Steps:
    server.create(CORE + "/serviceaccounts", _named("helpdesk"))
    credentials = ("Authorization", "Bearer " + _token(server, "helpdesk"))
    account = f"system:serviceaccount:{NAMESPACE}:default"
    server.create(RBAC + "/clusterroles", _named("differ-helpdesk", rules=[
        {"verbs": ["impersonate"], "apiGroups": [""], "resources": ["users", "groups", "serviceaccounts"],
         "resourceNames": ["dave", "ops", "default", "system:anonymous", "system:node:a", "system:serviceaccount:Bad:a"]},
        {"verbs": ["impersonate"], "apiGroups": ["authentication.k8s.io"], "resources": ["uids", "userextras/scopes"], "resourceNames": ["a"]},
    ]))
    server.create(RBAC + "/clusterrolebindings", _named(
        "differ-helpdesk", roleRef={"kind": "ClusterRole", "name": "differ-helpdesk"},
        subjects=[{"kind": "ServiceAccount", "namespace": NAMESPACE, "name": "helpdesk"}]))

    def whoami(headers: Headers) -> Response:
        return server.call_with([credentials, *(("Impersonate-" + name, value) for name, value in headers)], "POST", WHOAMI, {})

    dave = ("User", "dave")
    _until(lambda: whoami([dave]), lambda response: response.code == 201)
    attributes: list[Headers] = [
        [dave], [dave, ("Group", "ops")], [dave, ("Group", "ops"), ("Group", "other")], [dave, ("Uid", "a")], [dave, ("Uid", "b")],
        [dave, ("Extra-Scopes", "a")], [dave, ("Extra-Scopes", "b")], [dave, ("Extra-Other", "a")], [("User", account)],
        [("User", account), ("Group", "ops")], [("User", account + "2"), ("Group", "ops")], [("User", "system:anonymous")],
        [("User", "system:node:a")], [("User", "system:serviceaccount:Bad:a")], [("User", "eve")], [("Group", "ops")],
    ]
    for headers in attributes:
        yield ", ".join(map("=".join, headers)), whoami(headers)
    server.remove(RBAC + "/clusterrolebindings/differ-helpdesk")
    server.remove(RBAC + "/clusterroles/differ-helpdesk")
    server.remove(CORE + "/serviceaccounts/helpdesk")


def pod_status(server: Server) -> Steps:
    url = CORE + "/pods/observed/status"
    server.create(CORE + "/pods", _named("observed", spec=POD_SPEC))
    a, b = {"type": "A", "status": "True"}, {"type": "B", "status": "True"}
    observed = [{**a, "observedGeneration": 1}, {**b, "observedGeneration": 2}, {**a, "observedGeneration": 3}]
    yield "sets observedGeneration", server.patch(url, {"status": {"observedGeneration": 1, "conditions": observed}})
    yield "omits observedGeneration", server.patch(url, {"status": {"observedGeneration": None, "conditions": [b, a, a, a]}})
    server.remove(CORE + "/pods/observed")


def bindings_and_evictions(server: Server) -> Steps:
    url = CORE + "/pods/bound-once"
    server.create(CORE + "/pods", _named("bound-once", spec=POD_SPEC))
    binding = _named("bound-once", target={"name": "a"})
    yield "binding", server.call("POST", url + "/binding", binding)
    yield "second binding", server.call("POST", url + "/binding", binding)
    yield "binding of a missing pod", server.call("POST", CORE + "/bindings", _named("missing", target={"name": "a"}))
    eviction = _named("bound-once", apiVersion="policy/v1", kind="Eviction", deleteOptions={"gracePeriodSeconds": 0})
    yield "eviction", server.call("POST", url + "/eviction", eviction)
    yield "second eviction", server.call("POST", url + "/eviction", eviction)


def claim_status(server: Server) -> Steps:
    collection = f"/apis/resource.k8s.io/v1/namespaces/{NAMESPACE}/resourceclaims"
    url = collection + "/allocated"
    server.create(collection, {
        "metadata": {"name": "allocated", "finalizers": ["example.org/a"]},
        "spec": {"devices": {"requests": [{"name": "a", "exactly": {"deviceClassName": "a"}}]}}})
    device = {"driver": "a.example.org", "pool": "a", "device": "a"}
    status = {"allocation": {"devices": {"results": [{**device, "request": "a"}]}}, "devices": [device]}
    yield "allocation", server.patch(url + "/status", {"status": status})
    yield "changed allocation", server.patch(url + "/status", {"status": {"allocation": {"allocationTimestamp": "2020-01-01T00:00:00Z"}}})
    server.call("DELETE", url)
    yield "reservation after deletion", server.patch(url + "/status", {"status": {"reservedFor": [{"resource": "as", "name": "a", "uid": "a"}]}})
    yield "deallocation", server.patch(url + "/status", {"status": {"allocation": None}})
    server.remove(url)


def attributes_classes(server: Server) -> Steps:
    url = CORE + "/persistentvolumeclaims/modified"
    server.create(CORE + "/persistentvolumeclaims", _named("modified", spec={
        "accessModes": ["ReadWriteOnce"], "storageClassName": "a", "resources": {"requests": {"storage": "1Gi"}}, "volumeAttributesClassName": "a"}))
    for state, status in [("bound", {"phase": "Bound"}), ("applied", {"currentVolumeAttributesClassName": "a"})]:
        server.patch(url + "/status", {"status": status})
        for name in ["b", "", None]:
            yield f"{state}, to {name!r}", server.patch(url + "?dryRun=All", {"spec": {"volumeAttributesClassName": name}})
    server.remove(url)


def yaml_bodies(server: Server) -> Steps:
    start = "metadata:\n  name: a\ndata:"
    for rest in ["\t\n  a: b\t\n", "\n  a:\tb\tc\t# d\n", "\n  a: 'b\t'\t\n", "\n  a: |\t\n    b\t\n    \tc\n", "\t{\n\ta:\tb\t}\t\n"]:
        yield repr(rest), server.call("POST", CORE + "/configmaps?dryRun=All", (start + rest).encode(), "application/yaml")


SCENARIOS: list[Callable[[Server], Steps]] = [
    authorization_headers, token_reviews, impersonation, pod_status, bindings_and_evictions, claim_status, attributes_classes, yaml_bodies]


def _named(name: str, **fields: Json) -> Json:
    return {"metadata": {"name": name}, **fields}


def _token(server: Server, account: str, **spec: Json) -> str:
    return str(server.create(f"{CORE}/serviceaccounts/{account}/token", {"spec": spec})["status"]["token"])


def _review(server: Server, token: str, **spec: Json) -> Response:
    response = server.call("POST", TOKEN_REVIEWS, {"spec": {"token": token, **spec}})
    response.body.pop("spec", None)
    return response


def _rejected(server: Server, token: str, reason: str) -> Response:
    """kube-apiserver learns of a deletion from an informer. Each attempt adds an audience, to bypass its cache of reviews."""
    audiences = ["https://kubernetes.default.svc"]

    def review() -> Response:
        audiences.append(str(len(audiences)))
        return _review(server, token, audiences=audiences)

    return _until(review, lambda response: reason in response.body["status"].get("error", ""))


def _until(request: Callable[[], Response], done: Callable[[Response], bool]) -> Response:
    deadline = time.monotonic() + 10
    while not done(response := request()) and time.monotonic() < deadline:
        time.sleep(0.05)
    return response
