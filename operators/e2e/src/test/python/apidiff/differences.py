"""Compares two responses to the same request."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import yaml

from mutations import FieldPath, dotted
from server import NO_RESPONSE, Json, Response

# Values that each server generates.
GENERATED_FIELDS = re.compile(
    r"^metadata\.(uid|resourceVersion|creationTimestamp|managedFields)|controller-uid|lastTransitionTime|timeAdded"
    r"|^spec\.(username|uid|groups|extra)|^status\.token$")
GENERATED_TEXT = re.compile(r"kube-api-access-\w+|[0-9a-f-]{36}|2(?!020)\d{3}-\d\d-\d\dT[\d:]+Z")
ALLOCATED_FIELDS = re.compile(r"clusterIP|[nN]odePort")

KNOWN = [re.compile(each["pattern"]) for each in yaml.safe_load(Path(__file__).with_name("known-differences.yaml").read_text())]


def compare(title: str, reference: Response, other: Response, *, status: bool = True, message: bool = False) -> list[str]:
    """One line for each difference. Its first word says what differs. `status` and `message` include those in the comparison."""
    category, details = _compare(reference, other, status, message)
    return [re.sub("x{20,}", "xx…", f"{category} {title}: {each}").replace("\n", " ") for each in details]


def is_known(line: str) -> bool:
    return any(pattern.search(line) for pattern in KNOWN)


def _compare(reference: Response, other: Response, status: bool, message: bool) -> tuple[str, list[str]]:
    if reference.code == NO_RESPONSE and other.code < 500:
        # kube-apiserver panics on a few requests, which leaves nothing to compare with.
        return "", []
    if reference.code >= 500:
        # kube-apiserver returns 500 for some invalid requests. Davit has to reject them too, as client errors.
        return "code", [] if 400 <= other.code < 500 else [f"{other.code} for {reference.code}: {_message(reference)}"]
    if other.code >= 500:
        return "fails", [_message(other)]
    if reference.code >= 300 > other.code:
        return "accepts", [_message(reference)]
    if other.code >= 300 > reference.code:
        return "rejects", [_message(other)]
    if reference.code != other.code:
        return "code", [f"{other.code} for {reference.code}: {_message(reference)}"]
    if reference.code >= 300:
        if message:
            return "message", _apart({_message(reference)}, {_message(other)})
        return "causes", _apart(_causes(reference), _causes(other))
    if fields := _apart(_fields(reference, status), _fields(other, status)):
        return "stores", fields
    return "warns", _apart(set(reference.warnings), set(other.warnings)) if bool(reference.warnings) != bool(other.warnings) else []


def _apart(expected: set[str], actual: set[str]) -> list[str]:
    return ["lacks " + each for each in sorted(expected - actual)] + ["adds " + each for each in sorted(actual - expected)]


def _message(response: Response) -> str:
    return GENERATED_TEXT.sub("…", response.body.get("message", "").split(" is invalid: ")[-1])


def _causes(response: Response) -> set[str]:
    causes = response.body.get("details", {}).get("causes", [])
    return {f"{cause.get('field')}:{cause.get('reason', '').removeprefix('FieldValue')}" for cause in causes}


def _fields(response: Response, status: bool) -> set[str]:
    return {f"{name}={value}" for name, value in _leaves(response.body) if status or not name.startswith("status")}


def _leaves(value: Json, path: FieldPath = ()) -> Iterator[tuple[str, str]]:
    if isinstance(value, (dict, list)) and value:
        for key, each in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _leaves(each, (*path, key))
    elif not GENERATED_FIELDS.search(name := dotted(path)):
        allocated = ALLOCATED_FIELDS.search(name) and value not in ("None", "", 0)
        yield name, "allocated" if allocated else GENERATED_TEXT.sub("…", json.dumps(value))
