package io.davit.cri;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.api.CriClient.SandboxSummary;
import io.davit.cri.api.CriException;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.Mounts;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;
import io.davit.cri.network.NodeNetwork;
import io.davit.cri.pods.CriRuntime;
import io.davit.cri.volumes.NodeDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Checks that this machine can run as a node, and resets it. */
public final class NodeSetup {

    private NodeSetup() {}

    /**
     * Runs the preflight checks.
     *
     * @throws NodeException listing every missing prerequisite in one line
     */
    public static void runPreflightChecks(Path socket) {
        if (!HostInfo.isLinux()) {
            throw new NodeException("containers need Linux; this is " + System.getProperty("os.name"));
        }
        List<String> missing = new ArrayList<>();
        if (!HostInfo.isRoot()) {
            missing.add("root (use sudo)");
        } else {
            findRuntimeProblem(socket).ifPresent(missing::add);
        }
        if (ProcessRunner.findExecutable("nft").isEmpty()
                && ProcessRunner.findExecutable("iptables-restore").isEmpty()) {
            missing.add("nft (install nftables) or iptables");
        }
        if (ProcessRunner.findExecutable("ip").isEmpty()) {
            missing.add("ip (install iproute2)");
        }
        if (!missing.isEmpty()) {
            throw new NodeException("containers need " + String.join(", and ", missing));
        }
    }

    static Optional<String> findRuntimeProblem(Path socket) {
        try (CriClient cri = new CriClient(socket)) {
            cri.version();
            return Optional.empty();
        } catch (CriException e) {
            return Optional.of(
                    e.isUnimplemented()
                            ? "containerd's CRI plugin (take \"cri\" out of disabled_plugins in /etc/containerd/config.toml)"
                            : "containerd at " + socket
                                    + " (start it, or name its socket with --container-runtime-endpoint)");
        }
    }

    /**
     * Checks that the runtime has no pods of another data directory, which this node would remove.
     *
     * @throws NodeException with the remedy if it has
     */
    public static void checkOwnership(Path directory, Path socket) {
        try (CriClient cri = new CriClient(socket)) {
            List<SandboxSummary> sandboxes = cri.listSandboxes("");
            requireNoOtherOwner(directory, sandboxes);
            if (RuntimeOwnership.hasForeignSandboxes(directory, sandboxes)) {
                throw new NodeException(
                        "this machine has the pods of another data directory: specify it with --data, or remove them with davit node reset --force");
            }
        }
    }

    private static void requireNoOtherOwner(Path directory, List<SandboxSummary> sandboxes) {
        RuntimeOwnership.findOtherDataDirectory(directory, sandboxes).ifPresent(other -> {
            throw new NodeException(
                    "this machine has the pods of another data directory: use --data %s, or remove them with davit node reset --data %s"
                            .formatted(other, other));
        });
    }

    /**
     * Creates the node's directory, readable only by root, and locks it and the runtime until the result is closed.
     *
     * @throws NodeException if another agent is using either
     */
    public static Closeable lock(Path directory, Path socket) throws IOException {
        try {
            Files.setAttribute(Files.createDirectories(directory), "unix:mode", 0700);
        } catch (IOException e) {
            throw NodeException.of("cannot use the node's directory", e);
        }
        Closeable directoryLock = lockFile(directory.resolve("lock"), "in " + directory);
        try {
            Closeable runtime = lockRuntime(socket);
            return () -> {
                runtime.close();
                directoryLock.close();
            };
        } catch (IOException | NodeException e) {
            directoryLock.close();
            throw e;
        }
    }

    private static Closeable lockRuntime(Path socket) throws IOException {
        return lockFile(Path.of(socket.toRealPath() + ".davit.lock"), "with the runtime at " + socket);
    }

    private static Closeable lockFile(Path path, String location) {
        try {
            FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (file.tryLock() == null) {
                file.close();
                throw new NodeException("a node agent is running " + location + ": stop it first");
            }
            return file;
        } catch (IOException e) {
            throw NodeException.of("cannot lock the node", e);
        }
    }

    /**
     * Removes all pods, mounts, packet filter rules, routes and node files. Images are kept.
     *
     * @param deleteVolumes whether to delete the data of PersistentVolumes too
     * @param force whether to remove pods whose data directory is missing too
     * @return the number of pods removed
     */
    public static int reset(Path directory, Path socket, boolean deleteVolumes, boolean force) {
        runPreflightChecks(socket);
        if (!force) {
            checkOwnership(directory, socket);
        }
        NodeDirectory files = new NodeDirectory(directory);
        try (Closeable _ = Files.exists(directory) ? lock(directory, socket) : lockRuntime(socket);
                CriClient cri = new CriClient(socket)) {
            requireNoOtherOwner(directory, cri.listSandboxes(""));
            Set<PodIdentity> owners = new HashSet<>(files.listPodOwners());
            cri.listSandboxes("").forEach(sandbox -> owners.add(sandbox.owner()));
            removePods(cri, files, owners);
            NodeNetwork.remove(cri);
            for (String name : List.of("pods", "cni", "kubeconfig")) {
                Mounts.unmountAndDelete(directory.resolve(name));
            }
            if (deleteVolumes) {
                Mounts.unmountAndDelete(files.persistentVolumesDirectory());
            }
            return owners.size();
        } catch (IOException e) {
            throw NodeException.of("cannot clean up", e);
        }
    }

    private static void removePods(CriClient cri, NodeDirectory files, Set<PodIdentity> owners) {
        List<Future<?>> removals = new ArrayList<>();
        try (ExecutorService threads =
                Executors.newFixedThreadPool(16, Thread.ofVirtual().factory())) {
            owners.forEach(owner -> removals.add(threads.submit(() -> {
                CriRuntime.removePod(cri, files, owner);
                return null;
            })));
        }
        removals.stream()
                .filter(each -> each.state() == Future.State.FAILED)
                .findFirst()
                .ifPresent(failed -> {
                    throw new NodeException(
                            "cannot remove a pod: " + failed.exceptionNow().getMessage(), failed.exceptionNow());
                });
    }
}
