"""The API servers that the operators can run against. Both run no controllers, and write an audit log."""

import contextlib
import secrets
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from pathlib import Path

from .commands import CHECKOUT, TEST_SOURCES, run

CONTROL_PLANE = TEST_SOURCES / "sh" / "control-plane"
AUDIT_FLAGS = ["--audit-policy-file=audit.json", "--audit-log-path=audit.log"]

# Runs a server in a directory that contains audit.json, and yields a kubeconfig with an administrator's token.
Server = Callable[[Path], AbstractContextManager[Path]]


@contextlib.contextmanager
def kube_apiserver(directory: Path) -> Iterator[Path]:
    try:
        yield Path(run(CONTROL_PLANE, "up", directory, "--bare", *AUDIT_FLAGS))
    finally:
        run(CONTROL_PLANE, "down", directory)
        shutil.rmtree(directory / "etcd", ignore_errors=True)


@contextlib.contextmanager
def davit(directory: Path) -> Iterator[Path]:
    token, kubeconfig = secrets.token_hex(), directory / "kubeconfig"
    (directory / "tokens.csv").write_text(f"{token},admin,admin,system:masters\n")
    flags = ["--in-memory", "--port=0", "--nodes=0", "--controllers=", "--backup-dir=none", "--token-auth-file=tokens.csv", f"--kubeconfig={kubeconfig}", *AUDIT_FLAGS]
    with subprocess.Popen([CHECKOUT / "davit", "up", *flags], cwd=directory, stdout=subprocess.PIPE, text=True) as process:
        try:
            if not any("export KUBECONFIG" in line for line in process.stdout or ()):
                sys.exit("davit up failed")
            run("kubectl", "--kubeconfig", kubeconfig, "config", "set-credentials", "token", "--token", token)
            run("kubectl", "--kubeconfig", kubeconfig, "config", "set-context", "--current", "--user", "token")
            kubeconfig.write_text(run("kubectl", "--kubeconfig", kubeconfig, "config", "view", "--raw", "--minify"))
            yield kubeconfig
        finally:
            process.terminate()


SERVERS: dict[str, Server] = {"kube-apiserver": kube_apiserver, "davit": davit}
