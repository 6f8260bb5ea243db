package io.davit.app.node;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriProto.ContainerConfig;
import io.davit.cri.api.CriProto.Mount;
import io.davit.cri.api.CriProto.PodSandboxConfig;
import io.davit.cri.pods.SecurityContextMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;

/** Starts pods in turns through the API and by the same calls straight to the runtime, and prints the medians. It runs in a {@link TestMachine}. */
public final class PodStartBenchmark {

    private static final int WARM_UP_STARTS = 60;
    private static final int MEASURED_STARTS = 30;
    private static final Duration IDLE_DELAY = Duration.ofMillis(150);
    private static final String IMAGE = "busybox:1";

    private PodStartBenchmark() {}

    /** @param arguments the runtime's socket */
    public static void main(String[] arguments) throws Exception {
        List<Long> criNanos = new ArrayList<>();
        List<Long> apiNanos = new ArrayList<>();
        try (CriClient cri = new CriClient(Path.of(arguments[0]));
                KubernetesClient client = new KubernetesClientBuilder().build()) {
            BlockingQueue<Pod> changes = new LinkedBlockingQueue<>();
            client.pods().inNamespace("default").watch(new Watcher<>() {
                @Override
                public void eventReceived(Watcher.Action action, Pod pod) {
                    changes.add(action == Watcher.Action.DELETED ? new Pod() : pod);
                }

                @Override
                public void onClose(WatcherException cause) {
                    cause.printStackTrace();
                }
            });
            for (int i = 0; i < WARM_UP_STARTS + MEASURED_STARTS; i++) {
                awaitIdle(cri);
                criNanos.add(startThroughCri(cri, "direct-" + i));
                awaitIdle(cri);
                apiNanos.add(startThroughApi(client, changes, "through-" + i));
            }
        }
        System.out.printf(
                "pod start, median of %d: %d ms from the request until a watch shows it running, %d ms for the runtime's calls alone%n",
                MEASURED_STARTS, medianMillis(apiNanos), medianMillis(criNanos));
        System.exit(0);
    }

    /** The kernel removes a pod's network after the runtime has answered, and holds up the next pod meanwhile. */
    private static void awaitIdle(CriClient cri) throws InterruptedException {
        while (!cri.listSandboxes("").isEmpty()) {
            Thread.sleep(IDLE_DELAY.dividedBy(10));
        }
        Thread.sleep(IDLE_DELAY);
    }

    private static Pod pod(String name) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .endMetadata()
                .withNewSpec()
                .withNodeName("one")
                .addNewContainer()
                .withName("c")
                .withImage(IMAGE)
                .endContainer()
                .endSpec()
                .build();
    }

    private static long startThroughApi(KubernetesClient client, BlockingQueue<Pod> changes, String name)
            throws InterruptedException {
        Pod pod = pod(name);
        long start = System.nanoTime();
        client.resource(pod).create();
        awaitPodEvent(
                changes,
                each -> each.getStatus() != null
                        && "Running".equals(each.getStatus().getPhase()));
        long time = System.nanoTime() - start;
        client.resource(pod).delete();
        awaitPodEvent(changes, each -> each.getStatus() == null);
        return time;
    }

    private static void awaitPodEvent(BlockingQueue<Pod> changes, Predicate<Pod> desired) throws InterruptedException {
        Pod next = changes.take();
        while (!desired.test(next)) {
            next = changes.take();
        }
    }

    /** With the mounts, the resolver, the resources and the security settings that the agent gives every pod. */
    private static long startThroughCri(CriClient cri, String name) throws IOException {
        Path files = Files.createDirectories(Path.of("files")).toAbsolutePath();
        String file = Files.writeString(files.resolve("file"), "").toString();
        List<Mount> mounts = List.of(
                Mount.newBuilder()
                        .setContainerPath("/var/run/secrets/kubernetes.io/serviceaccount")
                        .setHostPath(files.toString())
                        .setReadonly(true)
                        .build(),
                Mount.newBuilder()
                        .setContainerPath("/dev/termination-log")
                        .setHostPath(file)
                        .build(),
                Mount.newBuilder()
                        .setContainerPath("/etc/hosts")
                        .setHostPath(file)
                        .build());
        Pod pod = pod(name);
        SecurityContextMapper security = new SecurityContextMapper(pod, files);
        var config = PodSandboxConfig.newBuilder()
                .setHostname(name)
                .setLogDirectory(Path.of("logs").toAbsolutePath().toString());
        config.getMetadataBuilder().setName(name).setUid(name).setNamespace("bench");
        config.getDnsConfigBuilder().addServers("10.0.0.10").addSearches("svc.cluster.local");
        config.getLinuxBuilder()
                .setCgroupParent(System.getenv().getOrDefault("TEST_CGROUP", ""))
                .setSecurityContext(security.toSandboxSecurityContext());
        PodSandboxConfig sandbox = config.build();
        long start = System.nanoTime();
        String id = cri.runSandbox(sandbox, "");
        cri.sandboxIp(id);
        CriClient.Image image = cri.imageStatus(IMAGE).orElseThrow();
        var container = ContainerConfig.newBuilder().addAllMounts(mounts).setLogPath(name + ".log");
        container.getMetadataBuilder().setName("c");
        container.getImageBuilder().setImage(image.id());
        var linux = container.getLinuxBuilder();
        linux.setSecurityContext(security.toContainerSecurityContext(
                pod.getSpec().getContainers().getFirst(), image, ""));
        linux.getResourcesBuilder().setCpuPeriod(100_000).setCpuShares(2).setOomScoreAdj(1_000);
        String started = cri.createContainer(id, container.build(), sandbox);
        cri.startContainer(started);
        var _ = cri.containerStatus(started).orElseThrow();
        long time = System.nanoTime() - start;
        cri.stopSandbox(id);
        cri.removeSandbox(id);
        return time;
    }

    private static long medianMillis(List<Long> nanos) {
        return Duration.ofNanos(
                        nanos.stream().skip(WARM_UP_STARTS).sorted().toList().get(MEASURED_STARTS / 2))
                .toMillis();
    }
}
