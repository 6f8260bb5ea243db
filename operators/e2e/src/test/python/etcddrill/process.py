"""Runs the operator under its generated RBAC rules, and keeps killing it."""

import json
import os
import random
import subprocess
import threading
from pathlib import Path
from typing import Self

import yaml
from kubernetes import Json, background, run, watch


class OperatorProcess:
    def __init__(self, node: Path, target: Path, seed: int, concurrency: int) -> None:
        self.kills = 0
        self._node = node
        self._target = target
        self._concurrency = concurrency
        self._random = random.Random(seed)
        self._member_states: dict[str, list[str]] = {}
        self._started = threading.Event()
        self._stepped = threading.Event()
        self._closed = threading.Event()

    def __enter__(self) -> Self:
        self._install()
        command = [*self._prepare_command(), f"--davit.operator.max-concurrent-disruptions={self._concurrency}"]
        watch("/apis/etcd.example.com/v1/etcdclusters", self._notice_step)
        self._supervisor = background(lambda: self._supervise(command))
        self._started.wait()
        return self

    def __exit__(self, *_: object) -> None:
        self._closed.set()
        self._stepped.set()
        self._supervisor.join()

    def check(self) -> None:
        assert self._supervisor.is_alive(), "the operator has exited:\n" + (self._node / "operator.log").read_text()[-4000:]

    def _install(self) -> None:
        """Applies the generated manifests. The process stands in for the Deployment."""
        manifests = self._target / "davit/manifests"
        objects = [each for each in yaml.safe_load_all((manifests / "operator.yaml").read_text()) if each]
        run("kubectl", "apply", "--server-side", "-f", manifests / "namespace.yaml", "-f", manifests / "crds.yaml")
        run("kubectl", "apply", "-f", "-", stdin=yaml.safe_dump_all(each for each in objects if each["kind"] != "Deployment"))
        run("kubectl", "wait", "--for=condition=Established", "crd/etcdclusters.etcd.example.com")
        account = next(each["metadata"] for each in objects if each["kind"] == "ServiceAccount")
        config = json.loads(run("kubectl", "config", "view", "--raw", "--minify", "-o", "json"))
        config["users"][0]["user"] = {"token": run("kubectl", "create", "token", account["name"], "-n", account["namespace"]).strip()}
        config["contexts"][0]["context"]["namespace"] = account["namespace"]
        (self._node / "operator.conf").write_text(json.dumps(config))

    def _prepare_command(self) -> list[str]:
        """Archives the classes in a training run, because the operator starts many times."""
        java = [f"{os.environ['JAVA_HOME']}/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"]
        packaged, home = next(self._target.glob("*.jar")), self._node / "operator"
        run(*java, "-Djarmode=tools", "-jar", packaged, "extract", "--destination", home)
        run(*java, f"-XX:ArchiveClassesAtExit={home}/classes.jsa", "-Dspring.context.exit=onRefresh", "-jar", home / packaged.name)
        return [*java, f"-XX:SharedArchiveFile={home}/classes.jsa", "-jar", str(home / packaged.name)]

    def _notice_step(self, _: str, cluster: Json) -> None:
        metadata = cluster["metadata"]
        state = [value for key, value in metadata.get("annotations", {}).items() if key.endswith("/member-state")]
        if state != self._member_states.get(metadata["uid"], []):
            self._member_states[metadata["uid"]] = state
            self._stepped.set()

    def _supervise(self, command: list[str]) -> None:
        environment = os.environ | {"KUBECONFIG": str(self._node / "operator.conf")}
        while not self._closed.is_set():
            self._started.clear()
            process = subprocess.Popen(command, env=environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            killer = background(lambda process=process: self._kill_during_step(process))
            with open(self._node / "operator.log", "a", buffering=1) as log:
                for line in process.stdout:
                    log.write(line)
                    if " is watching " in line:
                        self._started.set()
            self._started.set()
            if process.wait() != -9:
                return
            killer.join()

    def _kill_during_step(self, process: subprocess.Popen) -> None:
        """The operator mostly waits, so the moment is chosen shortly after it has recorded a step."""
        self._started.wait()
        if not self._closed.wait(self._random.uniform(10, 90)):
            self._stepped.clear()
            self._stepped.wait(30)
            if not self._closed.wait(self._random.expovariate(20)):
                self.kills += 1
        process.kill()
