"""Builds the programs."""

import functools
import json
import os
import re
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from .commands import CHECKOUT, TEST_SOURCES, run
from .process import Program

WORK = Path(tempfile.gettempdir()) / "davit-operator-benchmark"
PROJECT = WORK / "web-pages"

# As in the Go operator. The lease is long, so that CPU contention does not end a run.
LEADER_ELECTION = {
    "DAVIT_OPERATOR_LEADERELECTION_ENABLED": "true",
    "DAVIT_OPERATOR_LEADERELECTION_LEASENAME": "web-pages",
    "DAVIT_OPERATOR_LEADERELECTION_LEASEDURATION": "120s",
    "DAVIT_OPERATOR_LEADERELECTION_RENEWDEADLINE": "100s",
}


def build_go() -> Program:
    binary = WORK / "web-pages-go"
    source = TEST_SOURCES / "go" / "web-pages"
    run("go", "build", "-trimpath", "-ldflags=-s -w", "-o", binary, cwd=source, env={**os.environ, "CGO_ENABLED": "0"})
    return Program(binary, [str(binary)], WORK, {})


def build_davit(java_options: list[str], aot_cache: bool, overlay: str | None = None) -> Program:
    """Creates and builds a project. The overlay names additional sources."""
    shutil.rmtree(PROJECT, ignore_errors=True)
    run(CHECKOUT / "davit", "new", PROJECT)
    if overlay:
        shutil.copytree(TEST_SOURCES / "projects" / overlay, PROJECT, dirs_exist_ok=True)
    return build_image(WORK / "image", java_options, aot_cache)


def build_image(image: Path, java_options: list[str], aot_cache: bool) -> Program:
    """Builds the project and runs the commands of its Dockerfile, without a container."""
    shutil.rmtree(image, ignore_errors=True)
    run("./mvnw", "-q", "package", "-Dmaven.test.skip", cwd=PROJECT)
    (jar,) = PROJECT.glob("target/*.jar")

    java = run("sh", "-c", '. .mvn/find-jdk.sh && find_jdk25 && echo "$JAVA_HOME/bin/java"', cwd=CHECKOUT)
    instructions = re.findall(r'^(?:RUN|ENTRYPOINT) (\["java".*)', (PROJECT / "Dockerfile").read_text(), re.MULTILINE)
    extract, train, entrypoint = ([java, *json.loads(instruction)[1:]] for instruction in instructions)
    image.mkdir()
    shutil.copy(jar, image / "operator.jar")
    run(*extract, cwd=image)
    directory = image / "extracted"
    options = (PROJECT / "src/main/image/jvm.options").read_text()
    (directory / "jvm.options").write_text(options + "\n".join(java_options))
    shutil.copy(PROJECT / "src/main/image/training.options", directory)
    if aot_cache:
        run(*train, cwd=directory)
    else:
        entrypoint = [argument for argument in entrypoint if not argument.startswith("-XX:AOTCache=")]
    return Program(jar, entrypoint, directory, {**LEADER_ELECTION, "JAVA_TOOL_OPTIONS": _chart_options()})


def build_josdk(davit: Program) -> Program:
    """It gets Davit's memory limit, but no AOT cache or other flags."""
    java = davit.command[0]
    jar = _build_peers(java)
    return Program(jar.parents[1] / "target" / jar.name, [java, "-jar", str(jar)], jar.parent, {"JAVA_TOOL_OPTIONS": _chart_options()})


def build_tuned_josdk(davit: Program, train: Callable[[Program], None]) -> Program:
    return _with_aot_cache("JosdkOperator", [_build_peers(davit.command[0])], davit, train)


def build_josdk_with_conditions(davit: Program, train: Callable[[Program], None]) -> Program:
    return _with_aot_cache("JosdkWithConditions", [_build_peers(davit.command[0])], davit, train)


def build_josdk_fleet(davit: Program, train: Callable[[Program], None]) -> Program:
    return _with_aot_cache("JosdkFleet", [_build_peers(davit.command[0])], davit, train)


def build_baseline(davit: Program, train: Callable[[Program], None]) -> Program:
    return _with_aot_cache("Baseline", [_build_peers(davit.command[0])], davit, train)


def build_libraries(davit: Program, train: Callable[[Program], None]) -> Program:
    """Its class path is that of Davit's operator, without Davit's jars."""
    target = _build_peers(davit.command[0]).parents[1] / "target"
    jar = shutil.copy(target / "peer-1.jar.original", target / "classes.jar")
    libraries = sorted(each for each in davit.directory.glob("lib/*.jar") if not each.name.startswith("davit-"))
    return _with_aot_cache("Libraries", [Path(jar), *libraries], davit, train)


def _with_aot_cache(name: str, class_path: list[Path], davit: Program, train: Callable[[Program], None]) -> Program:
    """Gives a peer Davit's JVM flags, and an AOT cache from a run against an API server."""
    josdk = build_josdk(davit)
    java = [davit.command[0], f"@{davit.directory}/jvm.options", "-XX:+UseSerialGC", "-cp", os.pathsep.join(map(str, class_path))]
    main, configuration, cache = f"com.example.peer.{name}", f"-XX:AOTConfiguration={name}.conf", f"-XX:AOTCache={name}.aot"
    train(josdk._replace(command=[*java, "-XX:AOTMode=record", configuration, main], environment={}))
    run(*java, "-XX:AOTMode=create", configuration, cache, cwd=josdk.directory)
    return josdk._replace(command=[*java, cache, main])


@functools.cache
def _build_peers(java: str) -> Path:
    project = WORK / "peers"
    shutil.rmtree(project, ignore_errors=True)
    shutil.copytree(TEST_SOURCES / "projects" / "benchmark-peers", project)
    run(CHECKOUT / "mvnw", "-q", "-f", project / "pom.xml", "package", "-Dmaven.test.skip", cwd=project)
    run(java, "-Djarmode=tools", "-jar", "target/peer-1.jar", "extract", "--destination", "extracted", cwd=project)
    return project / "extracted/peer-1.jar"


def generated_crds() -> list[bytes]:
    return [crd.read_bytes() for crd in PROJECT.glob("target/classes/META-INF/fabric8/*.yml")]


def _chart_options() -> str:
    """Returns the chart's javaOptions, and what the JVM would derive from the container's memory limit."""
    values = (PROJECT / "target/davit/chart/values.yaml").read_text()
    ((amount, unit),) = re.findall(r"^  limits:\s+memory: (\d+)([MG])i", values, re.MULTILINE)
    limit = int(amount) * (1024 if unit == "G" else 1)
    (options,) = re.findall(r"^javaOptions: (.*)", values, re.MULTILINE)
    return f"{options} -XX:MaxRAM={limit}m" + (" -XX:+UseSerialGC" if limit < 1792 else "")
