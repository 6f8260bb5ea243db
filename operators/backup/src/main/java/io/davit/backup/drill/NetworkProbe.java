package io.davit.backup.drill;

import io.davit.crds.backup.Drill;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodUser;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpecBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Proves from within a check's pod that its NetworkPolicy is in force. Some network plugins apply a policy only after the
 * pod has started, and others never do.
 *
 * <p>A target pod listens on two ports, of which the policy allows one. An init container waits until it can connect to
 * that one and not to the other, so a target that is down does not pass for a closed network.
 */
final class NetworkProbe implements AutoCloseable {

    static final String CONTAINER_NAME = "network-probe";

    private static final Map<String, String> TARGET_LABELS = Map.of("davit.io/drill-probe-target", "true");
    private static final int ALLOWED_PORT = 18080;
    private static final int DENIED_PORT = 18081;
    private static final int TIMEOUT_SECONDS = 60;
    private static final int STILL_OPEN_EXIT_CODE = 3;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    /** The denied port listens first, so it does whenever the allowed one responds. */
    private static final String TARGET_SCRIPT =
            "httpd -h /bin -p %d && exec httpd -f -h /bin -p %d".formatted(DENIED_PORT, ALLOWED_PORT);

    /** One failed connection can be a lost packet. */
    private static final String PROBE_SCRIPT =
            """
            end=$(($(date +%%s) + %d)) closed=0
            while [ $closed -lt 3 ]; do
              if nc -w 2 "$TARGET" %d </dev/null >/dev/null 2>&1; then
                closed=0 code=%d
              elif nc -w 2 "$TARGET" %d </dev/null >/dev/null; then
                closed=$((closed + 1))
                continue
              else
                closed=0 code=1
              fi
              [ "$(date +%%s)" -lt $end ] || exit $code
              sleep 1
            done
            """.formatted(TIMEOUT_SECONDS, DENIED_PORT, STILL_OPEN_EXIT_CODE, ALLOWED_PORT);

    private final HelperPod target;
    private final String image;
    private final ResourceRequirements resources;

    /** Starts the target pod. */
    NetworkProbe(ExecPods pods, ScratchNamespace scratch, Drill.Check check) {
        this.image = Objects.requireNonNullElse(check.networkProbeImage(), DataMover.BUSYBOX_IMAGE);
        this.resources = pods.dataMover().resources();
        Pod pod = HelperPodSpecs.buildIdlePod(scratch.name(), image, List.of());
        pod.setMetadata(scratch.isolate(pod.getMetadata()));
        pod.getMetadata().getLabels().putAll(TARGET_LABELS);
        pod.getSpec().setTolerations(Objects.requireNonNullElse(check.tolerations(), List.of()));
        pod.getSpec().getContainers().getFirst().setCommand(List.of("sh", "-c", TARGET_SCRIPT));
        this.target = pods.start(pod, PodUser.NOBODY, START_TIMEOUT);
    }

    /** Returns a policy that denies these pods all traffic but the probe's. */
    static NetworkPolicySpec policyFor(Map<String, String> podLabels) {
        LabelSelector pods = new LabelSelector(List.of(), podLabels);
        return new NetworkPolicySpecBuilder()
                .withPodSelector(pods)
                .withPolicyTypes("Ingress", "Egress")
                .withIngress(new NetworkPolicyIngressRule(
                        List.of(new NetworkPolicyPeer(null, null, pods)), List.of(tcp(ALLOWED_PORT), tcp(DENIED_PORT))))
                .withEgress(new NetworkPolicyEgressRule(
                        List.of(tcp(ALLOWED_PORT)),
                        List.of(new NetworkPolicyPeer(null, null, new LabelSelector(List.of(), TARGET_LABELS)))))
                .build();
    }

    private static NetworkPolicyPort tcp(int port) {
        return new NetworkPolicyPort(null, new IntOrString(port), "TCP");
    }

    /** Adds the init container, which admission treats like the pod's own container. */
    void addTo(PodSpec pod) {
        Container probe = new ContainerBuilder()
                .withName(CONTAINER_NAME)
                .withImage(image)
                .withCommand("sh", "-c", PROBE_SCRIPT)
                .addNewEnv()
                .withName("TARGET")
                .withValue(target.podIp())
                .endEnv()
                .withResources(resources)
                .withSecurityContext(pod.getContainers().getFirst().getSecurityContext())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .build();
        pod.setInitContainers(List.of(probe));
    }

    /** Explains why the init container has failed. */
    static BackupException failure(String check, ContainerStateTerminated end) {
        String cause = end.getExitCode() == STILL_OPEN_EXIT_CODE
                ? "its network was still open after %d seconds. Let the network plugin enforce NetworkPolicies"
                        .formatted(TIMEOUT_SECONDS)
                : "its network probe could not connect to another pod in the namespace (%s). Allow TCP port %d there"
                        .formatted(
                                Objects.requireNonNullElse(end.getMessage(), "")
                                        .lines()
                                        .reduce((_, last) -> last)
                                        .orElse("exit code " + end.getExitCode()),
                                ALLOWED_PORT);
        return new BackupException(
                "NotIsolated",
                "check %s was not started, because %s, or set skipNetworkProbe in the check".formatted(check, cause));
    }

    @Override
    public void close() {
        target.close();
    }
}
