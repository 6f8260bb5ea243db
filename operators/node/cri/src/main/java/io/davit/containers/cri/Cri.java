package io.davit.containers.cri;

import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that the agent makes to a container runtime. It lists only the sandboxes and containers that carry its label.
 *
 * @see <a href="https://github.com/kubernetes/cri-api/blob/master/pkg/apis/runtime/v1/api.proto">The protocol, with the field numbers</a>
 */
public final class Cri implements AutoCloseable {

    private static final String MANAGED = "davit.io/managed";
    private static final String UID = "io.kubernetes.pod.uid";
    private static final String NAME = "io.kubernetes.pod.name";
    private static final String NAMESPACE = "io.kubernetes.pod.namespace";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PULL_TIMEOUT = Duration.ofHours(1);

    private final Grpc grpc;

    /** Connects with the first call. */
    public Cri(Path socket) {
        this.grpc = new Grpc(UnixDomainSocketAddress.of(socket));
    }

    /** The states of a container, in the protocol's order. */
    public enum Phase {
        CREATED,
        RUNNING,
        EXITED,
        UNKNOWN
    }

    /** The pod that a sandbox or a container belongs to. */
    public record Owner(Key pod, String uid) {

        public static Owner of(Pod pod) {
            return new Owner(Key.of(pod), pod.getMetadata().getUid());
        }

        private static Owner of(Map<String, String> labels) {
            return new Owner(
                    new Key(labels.get(NAMESPACE), labels.getOrDefault(NAME, "")), labels.getOrDefault(UID, ""));
        }

        /** The labels by which the agent and {@code crictl} find it. */
        public Map<String, String> labels() {
            return Map.of(MANAGED, "true", UID, uid, NAME, pod.name(), NAMESPACE, String.valueOf(pod.namespace()));
        }
    }

    public record SandboxItem(String id, Owner owner, int attempt, boolean ready) {}

    public record ContainerItem(
            String id, Owner owner, String sandbox, String name, int attempt, Phase phase, String imageId) {}

    /** @param started the epoch if it never did */
    public record ContainerDetails(
            Phase phase,
            Instant created,
            Instant started,
            Instant finished,
            int exitCode,
            String reason,
            String message,
            String imageId,
            int attempt,
            Map<String, String> annotations,
            Path log) {}

    /** @param uid the numeric user that the image names, if it does; else it may name one by {@code userName} */
    public record Image(String id, List<String> names, long size, Optional<Long> uid, String userName) {}

    public record ContainerStats(String id, Instant at, long cpuNanos, long workingSetBytes) {}

    public record Executed(int exitCode, String output) {}

    /** Such as {@code containerd://2.1.0}. */
    public String version() {
        Fields version = runtime("Version", new Message());
        return version.text(2) + "://" + version.text(3);
    }

    /** Why the runtime or its network is not ready; empty if both are. */
    public Optional<String> problem() {
        return runtime("Status", new Message())
                .message(1)
                .messages(1)
                .filter(condition -> condition.number(2) == 0
                        && Set.of("RuntimeReady", "NetworkReady").contains(condition.text(1)))
                .map(condition -> "container runtime not ready: %s=false reason:%s message:%s"
                        .formatted(condition.text(1), condition.text(3), condition.text(4)))
                .findFirst();
    }

    /** containerd's configuration, as JSON; other runtimes tell less or nothing. */
    public String configuration() {
        return runtime("Status", new Message().flag(1, true)).map(2).getOrDefault("config", "{}");
    }

    public String runSandbox(Message config, String handler) {
        return runtime("RunPodSandbox", new Message().message(1, config).text(2, handler))
                .text(1);
    }

    /** Empty for a sandbox in the node's network, and for one that is stopped. */
    public String address(String sandbox) {
        return runtime("PodSandboxStatus", id(sandbox)).message(1).message(5).text(1);
    }

    /** Kills its containers and releases its address. */
    public void stopSandbox(String id) {
        ifPresent("StopPodSandbox", id(id), TIMEOUT);
    }

    /** Removes it with its containers. */
    public void removeSandbox(String id) {
        ifPresent("RemovePodSandbox", id(id), TIMEOUT);
    }

    /** @param uid of a pod; empty for all pods */
    public List<SandboxItem> sandboxes(String uid) {
        return runtime("ListPodSandbox", new Message().message(1, new Message().map(3, selector(uid))))
                .messages(1)
                .map(item -> new SandboxItem(
                        item.text(1),
                        Owner.of(item.map(5)),
                        (int) item.message(2).number(4),
                        item.number(3) == 0))
                .sorted(Comparator.comparingInt(SandboxItem::attempt))
                .toList();
    }

    /** @param uid of a pod; empty for all pods */
    public List<ContainerItem> containers(String uid) {
        return runtime("ListContainers", new Message().message(1, new Message().map(4, selector(uid))))
                .messages(1)
                .map(item -> {
                    Fields metadata = item.message(3);
                    return new ContainerItem(
                            item.text(1),
                            Owner.of(item.map(8)),
                            item.text(2),
                            metadata.text(1),
                            (int) metadata.number(2),
                            phase(item.number(6)),
                            item.text(5));
                })
                .sorted(Comparator.comparingInt(ContainerItem::attempt))
                .toList();
    }

    public String createContainer(String sandbox, Message config, Message sandboxConfig) {
        return runtime("CreateContainer", id(sandbox).message(2, config).message(3, sandboxConfig))
                .text(1);
    }

    public void startContainer(String id) {
        runtime("StartContainer", id(id));
    }

    /** Sends the stop signal, and SIGKILL after the grace period; returns when the container has ended. */
    public void stopContainer(String id, long graceSeconds) {
        ifPresent("StopContainer", id(id).number(2, graceSeconds), TIMEOUT.plusSeconds(graceSeconds));
    }

    public void removeContainer(String id) {
        ifPresent("RemoveContainer", id(id), TIMEOUT);
    }

    public Optional<ContainerDetails> container(String id) {
        return ifPresent("ContainerStatus", id(id), TIMEOUT)
                .map(response -> response.message(1))
                .map(status -> new ContainerDetails(
                        phase(status.number(3)),
                        status.time(4),
                        status.time(5),
                        status.time(6),
                        (int) status.number(7),
                        status.text(10),
                        status.text(11),
                        status.text(9),
                        (int) status.message(2).number(2),
                        status.map(13),
                        Path.of(status.text(15))));
    }

    public void reopenLog(String id) {
        runtime("ReopenContainerLog", id(id));
    }

    public List<ContainerStats> stats() {
        return runtime("ListContainerStats", new Message().message(1, new Message().map(3, selector(""))))
                .messages(1)
                .filter(stats -> stats.has(2))
                .map(stats -> new ContainerStats(
                        stats.message(1).text(1),
                        stats.message(2).time(1),
                        stats.message(2).message(2).number(1),
                        stats.message(3).message(2).number(1)))
                .toList();
    }

    /** Runs a command in a container until it ends or the time is up. */
    public Executed execSync(String id, List<String> command, Duration timeout) {
        Fields response = grpc.call(
                "runtime.v1.RuntimeService/ExecSync",
                id(id).texts(2, command).number(3, Math.max(1, timeout.toSeconds())),
                TIMEOUT.plus(timeout));
        return new Executed((int) response.number(3), response.text(1) + response.text(2));
    }

    /** Where the streams of a new process can be joined, once. A terminal has no separate stderr. */
    URI exec(String id, List<String> command, boolean stdin, boolean tty) {
        return url(
                "Exec",
                id(id).texts(2, command)
                        .flag(3, tty)
                        .flag(4, stdin)
                        .flag(5, true)
                        .flag(6, !tty));
    }

    URI attach(String id, boolean stdin, boolean tty) {
        return url("Attach", id(id).flag(2, stdin).flag(3, tty).flag(4, true).flag(5, !tty));
    }

    URI portForward(String sandbox) {
        return url("PortForward", id(sandbox));
    }

    public Optional<Image> image(String name) {
        Fields response = images("ImageStatus", new Message().message(1, id(name)), TIMEOUT);
        return response.has(1) ? Optional.of(image(response.message(1))) : Optional.empty();
    }

    public List<Image> images() {
        return images("ListImages", new Message(), TIMEOUT)
                .messages(1)
                .map(Cri::image)
                .toList();
    }

    /** @param auth an {@code AuthConfig} */
    public void pull(String name, @Nullable Message auth) {
        images("PullImage", new Message().message(1, id(name)).message(2, auth), PULL_TIMEOUT);
    }

    public void removeImage(String id) {
        images("RemoveImage", new Message().message(1, id(id)), TIMEOUT);
    }

    /** A directory on the file system that holds images. */
    public Path imageDirectory() {
        return Path.of(images("ImageFsInfo", new Message(), TIMEOUT)
                .message(1)
                .message(2)
                .text(1));
    }

    @Override
    public void close() {
        grpc.close();
    }

    private static Image image(Fields image) {
        return new Image(
                image.text(1),
                Stream.concat(image.texts(3).stream(), image.texts(2).stream()).toList(),
                image.number(4),
                image.has(5) ? Optional.of(image.message(5).number(1)) : Optional.empty(),
                image.text(6));
    }

    private static Phase phase(long number) {
        return Phase.values()[Math.clamp(number, 0, Phase.values().length - 1)];
    }

    private static Map<String, String> selector(String uid) {
        return uid.isEmpty() ? Map.of(MANAGED, "true") : Map.of(MANAGED, "true", UID, uid);
    }

    private static Message id(String id) {
        return new Message().text(1, id);
    }

    private URI url(String method, Message request) {
        return URI.create(runtime(method, request).text(1));
    }

    private Optional<Fields> ifPresent(String method, Message request, Duration timeout) {
        try {
            return Optional.of(grpc.call("runtime.v1.RuntimeService/" + method, request, timeout));
        } catch (CriException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Fields runtime(String method, Message request) {
        return grpc.call("runtime.v1.RuntimeService/" + method, request, TIMEOUT);
    }

    private Fields images(String method, Message request, Duration timeout) {
        return grpc.call("runtime.v1.ImageService/" + method, request, timeout);
    }
}
