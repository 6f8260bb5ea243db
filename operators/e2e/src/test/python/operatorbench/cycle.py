"""The edit-test cycle: the time from a one-line edit of the operator to the end of its test."""

import os
import re
import shutil
import statistics
import sys
import time
from pathlib import Path
from typing import NamedTuple

from . import builds
from .commands import CHECKOUT, TEST_SOURCES, run
from .process import TIMEOUT_SECONDS

IMAGE = re.compile(r"nginx:[\d.]+")

# The first runs download dependencies and fill the caches of the build tools.
WARM_UP_RUNS = 2


class Project(NamedTuple):
    directory: Path
    source: str
    command: list[str]
    environment: dict[str, str]


def compare(runs: int) -> None:
    """Runs the projects in alternating turns, and prints the seconds of each and Davit's ratio to it."""
    davit = _davit_project()
    projects = {"davit": davit, "envtest": _go_project(davit), "josdk-mock": _josdk_project(davit)}
    seconds: dict[str, list[float]] = {name: [] for name in projects}
    for turn in range(-WARM_UP_RUNS, runs):
        for name, project in projects.items():
            elapsed = _edit_and_test(project)
            print(f"{name}: {elapsed:.1f} s", file=sys.stderr, flush=True)
            if turn >= 0:
                seconds[name].append(elapsed)
            _await_archive(project)
    print(f"{'edit and test, s':20} {'min':>7} {'median':>7} {'max':>7} {'davit/this':>11}")
    for name, samples in seconds.items():
        median = statistics.median(samples)
        ratio = statistics.median(seconds["davit"]) / median
        print(f"{name:20} {min(samples):7.1f} {median:7.1f} {max(samples):7.1f} {ratio:11.2f}")


def _edit_and_test(project: Project) -> float:
    source = project.directory / project.source
    source.write_text(IMAGE.sub(f"nginx:1.{time.time_ns()}", source.read_text()))  # a tag that no build cache knows
    started = time.monotonic()
    run(*project.command, cwd=project.directory, env={**os.environ, **project.environment})
    return time.monotonic() - started


def _await_archive(project: Project) -> None:
    """Davit's second run leaves a process that creates a CDS archive, which must not slow down the next project."""
    for log in project.directory.glob("target/davit/test-jvm/*/create-archive.log"):
        while not log.with_name("classes.jsa").exists():
            if log.with_name("failed").exists() or time.time() > log.stat().st_mtime + TIMEOUT_SECONDS:
                sys.exit(f"the CDS archive was not created; see {log}")
            time.sleep(1)


def _davit_project() -> Project:
    shutil.rmtree(builds.PROJECT, ignore_errors=True)
    run(CHECKOUT / "davit", "new", builds.PROJECT)
    return Project(builds.PROJECT, "src/main/java/com/example/webpages/WebPages.java", ["./mvnw", "test"], {})


def _go_project(davit: Project) -> Project:
    environment = {
        "CGO_ENABLED": "0",
        "CRD_DIRECTORY": str(davit.directory / "target/classes/META-INF/fabric8"),
        **{f"TEST_ASSET_{name.upper().replace('-', '_')}": run("which", name) for name in ("etcd", "kube-apiserver", "kubectl")},
    }
    return Project(_copy(TEST_SOURCES / "go/web-pages", "envtest"), "main.go", ["go", "test"], environment)


def _josdk_project(davit: Project) -> Project:
    """It gets the Maven and the JVM flags of Davit's project."""
    directory = _copy(TEST_SOURCES / "projects/benchmark-peers", "josdk-mock")
    shutil.copy(davit.directory / "mvnw", directory)
    shutil.copytree(davit.directory / ".mvn", directory / ".mvn")
    return Project(directory, "src/main/java/com/example/peer/WebPage.java", davit.command, {})


def _copy(source: Path, name: str) -> Path:
    directory = builds.WORK / name
    shutil.rmtree(directory, ignore_errors=True)
    return shutil.copytree(source, directory)
