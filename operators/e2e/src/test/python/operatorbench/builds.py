"""Builds the two operators."""

import json
import os
import re
import shutil
import tempfile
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


def build_davit(java_options: list[str], aot_cache: bool) -> Program:
    """Creates a project and runs the commands of its Dockerfile, without a container."""
    image = WORK / "image"
    for directory in PROJECT, image:
        shutil.rmtree(directory, ignore_errors=True)
    run(CHECKOUT / "davit", "new", PROJECT)
    run("./mvnw", "-q", "package", "-Dmaven.test.skip", cwd=PROJECT)
    (jar,) = PROJECT.glob("target/*.jar")

    java = run("sh", "-c", '. .mvn/find-jdk.sh && find_jdk25 && echo "$JAVA_HOME/bin/java"', cwd=CHECKOUT)
    instructions = re.findall(r"^(?:RUN|ENTRYPOINT) (.*)", (PROJECT / "Dockerfile").read_text(), re.MULTILINE)
    extract, train, entrypoint = ([java, *json.loads(instruction)[1:]] for instruction in instructions)
    image.mkdir()
    shutil.copy(jar, image / "operator.jar")
    run(*extract, cwd=image)
    directory = image / "extracted"
    options = (PROJECT / "src/main/image/jvm.options").read_text()
    (directory / "jvm.options").write_text(options + "\n".join(java_options))
    if aot_cache:
        run(*train, cwd=directory)
    else:
        entrypoint = [argument for argument in entrypoint if not argument.startswith("-XX:AOTCache=")]
    return Program(jar, entrypoint, directory, {**LEADER_ELECTION, "JAVA_TOOL_OPTIONS": _chart_options()})


def generated_crd() -> bytes:
    (crd,) = PROJECT.glob("target/classes/META-INF/fabric8/*.yml")
    return crd.read_bytes()


def _chart_options() -> str:
    """Returns the chart's javaOptions, and what the JVM would derive from the container's memory limit."""
    values = (PROJECT / "target/davit/chart/values.yaml").read_text()
    (limit,) = re.findall(r"^  limits:\s+memory: (\d+)Mi", values, re.MULTILINE)
    (options,) = re.findall(r"^javaOptions: (.*)", values, re.MULTILINE)
    return f"{options} -XX:MaxRAM={limit}m" + (" -XX:+UseSerialGC" if int(limit) < 1792 else "")
