"""The images, volumes and containers of the node."""

import re
import shutil
import tempfile
from pathlib import Path

from kubernetes import Json, request, run, watch

OLD_IMAGE, NEW_IMAGE = "etcd:old", "etcd:new"
BROKEN_IMAGE = "busybox:1.37"  # it has no etcd


def ctr(node: Path, *arguments: object) -> None:
    run("ctr", "-a", node / "containerd/containerd.sock", "-n", "k8s.io", *arguments)


def import_images(node: Path) -> None:
    """Both images have the same etcd and, like the official one, no shell."""
    etcd = shutil.which("etcd-3.6")
    assert etcd, "etcd-3.6 is not installed: see .ci/install"
    with tempfile.TemporaryDirectory() as work:
        run("install", "-D", etcd, f"{work}/root/bin/etcd")
        for library in re.findall(r"/\S+", run("ldd", etcd)):
            run("install", "-D", library, f"{work}/root{library}")
        image = f"--image={work}/oci:old"
        run("umoci", "init", "--layout", f"{work}/oci")
        run("umoci", "new", image)
        run("umoci", "insert", image, f"{work}/root", "/")
        run("umoci", "config", image, "--config.env", "PATH=/bin")
        run("umoci", "config", image, "--tag", "new", "--config.label", "release=new")
        run("tar", "-C", f"{work}/oci", "-cf", f"{work}/image.tar", ".")
        ctr(node, "images", "import", "--base-name", "docker.io/library/etcd", f"{work}/image.tar")


def volume_directory(node: Path, claim: Json) -> Path:
    return node / "volumes" / claim["metadata"]["uid"]


def provision_volumes(node: Path) -> None:
    """Gives each PVC a new directory in memory, so that a busy disk causes no elections."""
    run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", node / "volumes")

    def handle(event: str, claim: Json) -> None:
        directory = volume_directory(node, claim)
        if event == "ADDED":
            run("install", "-d", "-m", "777", directory)
            spec = {
                "storageClassName": "local",
                "accessModes": claim["spec"]["accessModes"],
                "capacity": claim["spec"]["resources"]["requests"],
                "claimRef": {key: claim["metadata"][key] for key in ("namespace", "name", "uid")},
                "hostPath": {"path": str(directory)},
            }
            request("POST", "/api/v1/persistentvolumes", {"metadata": {"name": directory.name}, "spec": spec})
        elif event == "DELETED":
            shutil.rmtree(directory, ignore_errors=True)

    watch("/api/v1/persistentvolumeclaims", handle)
