"""Requests that differ from a valid one in a single field."""

import copy
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import yaml

from server import NAMESPACE, Json, Response, Server

FieldPath = tuple[str | int, ...]

DROP = object()
MALFORMED = "../Not Valid!"
POSTED_SUBRESOURCES = {"binding", "eviction", "token"}


class Fixture(NamedTuple):
    """A valid object, the URL of its collection, and valid request bodies for its subresources."""

    collection: str
    valid: Json
    subresources: dict[str, Json]

    @property
    def url(self) -> str:
        return f"{self.collection}/{self.valid['metadata']['name']}"


class Trial(NamedTuple):
    """The verb is create, update, reapply, status, or the name of another subresource."""

    fixture: Fixture
    verb: str
    path: FieldPath
    change: str
    value: Json

    @property
    def title(self) -> str:
        return f"{self.fixture.valid['kind']} {self.verb} {dotted(self.path)} ({self.change})"

    @property
    def needs_object(self) -> bool:
        return self.verb not in ("create", "reapply")

    def send(self, server: Server) -> Response:
        collection, valid, subresources = self.fixture
        if self.verb == "create":
            return server.call("POST", collection + "?dryRun=All", self._mutate(valid))
        if self.verb == "reapply":
            return self._reapply(server)
        url = self.fixture.url + ("" if self.verb == "update" else "/" + self.verb) + "?dryRun=All"
        body = subresources.get(self.verb, {})
        if "kind" in body:
            return server.call("POST" if self.verb in POSTED_SUBRESOURCES else "PUT", url, self._mutate(body))
        # The servers' own controllers may update the object in between.
        for _ in range(4):
            stored = server.call("GET", self.fixture.url).body
            if self.verb == "update":
                whole = {**valid, **stored}
            elif self.verb == "status":
                whole = {**stored, "status": valid["status"]}
            else:
                whole = {**stored, **{key: {**stored.get(key, {}), **fields} for key, fields in body.items()}}
            response = server.call("PUT", url, self._mutate(whole))
            if response.code != 409:
                break
        return response

    def _reapply(self, server: Server) -> Response:
        """Creates the object, and applies the same manifest again."""
        manifest = self._mutate(self.fixture.valid)
        created = server.call("POST", self.fixture.collection, manifest)
        if created.code != 201:
            return created
        try:
            query = "?dryRun=All&fieldManager=differ&force=true"
            return server.call("PATCH", self.fixture.url + query, manifest, "application/apply-patch+yaml")
        finally:
            server.remove(self.fixture.url)

    def _mutate(self, valid: Json) -> Json:
        result = parent = copy.deepcopy(valid)
        *steps, last = self.path
        for step in steps:
            parent = parent[step]
        if self.value is not DROP:
            parent[last] = self.value
        elif isinstance(parent, list) or last in parent:
            del parent[last]
        return result


def dotted(path: FieldPath) -> str:
    return "".join(f"[{step}]" if isinstance(step, int) else "." + step for step in path).lstrip(".")


def plan(reference: Server) -> list[Trial]:
    """All trials, for the fields that the reference server's OpenAPI documents list."""
    trials: list[Trial] = []
    seen: set[str] = set()
    groups: dict[str, tuple[Json, Json]] = {}
    for number, entry in enumerate(yaml.safe_load(Path(__file__).with_name("objects.yaml").read_text())):
        name = f"differ-{number}"
        subresources = {key: _typed(body, name) for key, body in entry.pop("subresources", {}).items()}
        valid = _typed(entry, name)
        root = "/api/v1" if valid["apiVersion"] == "v1" else "/apis/" + valid["apiVersion"]
        if root not in groups:
            schemas = reference.call("GET", "/openapi/v3" + root).body["components"]["schemas"]
            groups[root] = reference.call("GET", root).body["resources"], schemas
        resources, schemas = groups[root]
        resource = next(each for each in resources if each["kind"] == valid["kind"] and "/" not in each["name"])
        fixture = Fixture(root + (f"/namespaces/{NAMESPACE}/" if resource["namespaced"] else "/") + resource["name"], valid, subresources)
        for path, change, value in _changes(valid, _schema(valid, schemas), schemas, seen):
            trials += [Trial(fixture, verb, path, change, value) for verb in _verbs(valid, resource, path, change)]
        for verb, body in subresources.items():
            changes = _changes(body, _schema(body if "kind" in body else valid, schemas), schemas, set())
            trials += [Trial(fixture, verb, *change) for change in changes if change[0][0] in body]
    return trials


def _typed(entry: Json, name: str) -> Json:
    # Copies what YAML aliases share, so that a mutation changes one place.
    body = _unshared(entry)
    if "is" in body:
        version, kind = body.pop("is").split()
        body.update(apiVersion=version, kind=kind, metadata={"name": name, **body.get("metadata", {})})
    return body


def _unshared(value: Json) -> Json:
    if isinstance(value, dict):
        return {key: _unshared(each) for key, each in value.items()}
    return [_unshared(each) for each in value] if isinstance(value, list) else value


def _schema(body: Json, schemas: Json) -> Json:
    suffix = f".{body['apiVersion'].split('/')[-1]}.{body['kind']}"
    return next(each for name, each in schemas.items() if name.endswith(suffix))


def _verbs(valid: Json, resource: Json, path: FieldPath, change: str) -> list[str]:
    if path[0] == "status":
        return ["status"]
    verbs = [verb for verb in ("create", "update") if verb in resource["verbs"]]
    # A CRD is deleted asynchronously, so its name is not free for the next trial.
    if change == "empty" and "update" in verbs and path[0] != "metadata" and valid["kind"] != "CustomResourceDefinition":
        verbs.append("reapply")
    return verbs


def _values(value: Json, schema: Json) -> dict[str, Json]:
    """The replacements for a value, which is None for an absent field."""
    types = {bool: "boolean", int: "integer", str: "string", list: "array", dict: "object"}
    kind = schema.get("type") if value is None else types[type(value)]
    values: dict[str, Json] = {} if value is None else {"dropped": DROP, "null": None}
    if kind == "boolean":
        values.update({"true": True, "false": False})
    if kind == "integer" or "oneOf" in schema:
        values.update({"zero": 0, "negative": -1, "huge": 2**31 - 1, "seven": 7})
    if kind == "string" or "oneOf" in schema:
        values.update({"empty": "", "long": "x" * 320, "malformed": MALFORMED, "other": "other"})
        values.update({each: each for each in schema.get("enum", [])[:8] if each})
    if kind == "array":
        values["empty"] = []
        if value:
            values["twice"] = value + value[:1]
        else:
            values["item"] = [{"string": MALFORMED, "integer": -1}.get(schema["items"].get("type"), {})]
    if kind == "object":
        values["empty"] = {}
        if "additionalProperties" in schema:
            values["bad key"] = {MALFORMED: next(iter((value or {}).values()), "1")}
    return {name: each for name, each in values.items() if value is None or each != value}


def _changes(value: Json, schema: Json, schemas: Json, seen: set[str], path: FieldPath = ()) -> Iterator[tuple[FieldPath, str, Json]]:
    """All changes of a value and its contents. Absent fields are added once per type, or pod templates would dominate."""
    name = schema.get("allOf", [schema])[0].get("$ref", "").split("/")[-1]
    schema = schemas.get(name, schema)
    if path:
        yield from ((path, change, each) for change, each in _values(value, schema).items())
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _changes(item, schema.get("items", {}), schemas, seen, (*path, index))
    elif isinstance(value, dict):
        fields = schema.get("properties", {})
        repeated = name in seen and len(path) + name.endswith("ObjectMeta") > 1
        keys = set(value) | (set() if repeated else set(fields))
        seen.add(name)
        if not path:
            keys -= {"apiVersion", "kind"} | {"status"} - set(value)
        for key in sorted(keys):
            yield from _changes(value.get(key), fields.get(key) or schema.get("additionalProperties") or {}, schemas, seen, (*path, key))
