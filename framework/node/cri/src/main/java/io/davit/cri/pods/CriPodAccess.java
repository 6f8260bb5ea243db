package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriException;
import io.davit.cri.api.StreamingClient;
import io.davit.cri.linux.HostInfo;
import io.davit.kubelet.access.ContainerInstance;
import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.access.LogConsumer;
import io.davit.kubelet.access.PodAccess;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.access.ResourceUsage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Logs, exec, attach, port forwarding and usage of real containers. */
final class CriPodAccess implements PodAccess {

    /** The shortest window for CPU rates; shorter ones are too noisy. */
    private static final Duration MIN_SAMPLE_WINDOW = Duration.ofSeconds(1);

    private static final String NODE_SAMPLE_KEY = "";

    private final CriClient cri;
    private final StreamingClient streamingClient;
    private final InstantSource clock;
    private Map<String, CriClient.ContainerStats> lastSamplesById = Map.of();
    private @Nullable ResourceUsage cachedUsage;
    private Instant lastSampleTime = Instant.EPOCH;

    CriPodAccess(CriClient cri, InstantSource clock) {
        this.cri = cri;
        this.streamingClient = new StreamingClient(cri);
        this.clock = clock;
    }

    @Override
    public void streamLogs(ContainerInstance instance, LogConsumer lines) throws IOException, InterruptedException {
        Optional<CriClient.ContainerDetails> details =
                cri.containerStatus(CriRuntime.stripRuntimePrefix(instance.id()));
        if (details.isPresent()) {
            new CriLogFile(details.get().logPath()).read(lines);
        }
    }

    @Override
    public int exec(ContainerInstance instance, List<String> command, ExecStreams streams) throws IOException {
        return streamingClient.exec(CriRuntime.stripRuntimePrefix(instance.id()), command, streams);
    }

    @Override
    public void attach(ContainerInstance instance, ExecStreams streams, LogConsumer printed) throws IOException {
        streamingClient.attach(
                CriRuntime.stripRuntimePrefix(instance.id()),
                streams,
                Boolean.TRUE.equals(instance.container().getStdin()));
    }

    @Override
    public void portForward(Pod pod, int port, InputStream in, OutputStream out) throws IOException {
        try {
            CriClient.SandboxSummary sandbox = cri
                    .listSandboxes(pod.getMetadata().getUid())
                    .stream()
                    .filter(CriClient.SandboxSummary::ready)
                    .findFirst()
                    .orElseThrow(() -> new ConnectException("the pod has no sandbox"));
            streamingClient.portForward(sandbox.id(), port, in, out);
        } catch (CriException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the current usage. CPU is averaged since the last call, or since the container started. */
    @Override
    public synchronized ResourceUsage resourceUsage() {
        Instant now = clock.instant();
        if (cachedUsage == null || now.isAfter(lastSampleTime.plus(MIN_SAMPLE_WINDOW))) {
            Map<String, CriClient.ContainerStats> current = new HashMap<>();
            cri.listContainerStats().forEach(each -> current.put(each.id(), each));
            current.put(
                    NODE_SAMPLE_KEY,
                    new CriClient.ContainerStats(
                            NODE_SAMPLE_KEY,
                            now,
                            HostInfo.busyCpuNanos(),
                            HostInfo.totalMemoryBytes() - HostInfo.availableMemoryBytes()));
            cachedUsage = new UsageWindow(lastSamplesById, current);
            lastSamplesById = current;
            lastSampleTime = now;
        }
        return cachedUsage;
    }

    private record UsageWindow(
            Map<String, CriClient.ContainerStats> before, Map<String, CriClient.ContainerStats> after)
            implements ResourceUsage {

        @Override
        public Usage containerUsage(Pod pod, Container container) {
            return PodContainers.findStatus(pod, container.getName())
                    .filter(status -> status.getState().getRunning() != null)
                    .flatMap(status -> computeUsage(
                            CriRuntime.stripRuntimePrefix(status.getContainerID()),
                            Instant.parse(status.getState().getRunning().getStartedAt())))
                    .orElse(new Usage(0, 0));
        }

        @Override
        public Optional<Usage> nodeUsage() {
            return computeUsage(NODE_SAMPLE_KEY, HostInfo.bootTime());
        }

        private Optional<Usage> computeUsage(String id, Instant started) {
            return Optional.ofNullable(after.get(id)).map(last -> {
                CriClient.ContainerStats first =
                        before.getOrDefault(id, new CriClient.ContainerStats(id, started, 0, 0));
                long millis = Math.max(
                        1, Duration.between(first.timestamp(), last.timestamp()).toMillis());
                return new Usage(
                        (long) (Math.max(0, last.cpuNanos() - first.cpuNanos()) * 1_000.0 / millis),
                        last.workingSetBytes(),
                        last.cpuNanos());
            });
        }
    }
}
