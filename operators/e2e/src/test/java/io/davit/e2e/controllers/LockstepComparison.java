package io.davit.e2e.controllers;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a sequence in one namespace of each control plane, in lockstep, and compares the settled state after every step.
 *
 * @param clock the time up to which both control planes have shown that they react, on the scale of {@link System#nanoTime}
 * @param stablePeriod how long equal states must stay unchanged to count as settled
 * @param timeout how long different states must stay unchanged to count as a difference
 */
record LockstepComparison(
        NamespaceCache davit, NamespaceCache kubernetes, LongSupplier clock, Duration stablePeriod, Duration timeout) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration RESYNC_DELAY = Duration.ofSeconds(1);
    private static final Duration CONVERGENCE_TIMEOUT = Duration.ofMinutes(2);

    /** Returns the steps up to the first difference, and that difference. */
    Optional<String> run(List<Step> steps) {
        StringBuilder report = new StringBuilder();
        for (Step step : steps) {
            report.append("  ").append(step).append('\n');
            if (!applyStep(step, report)) {
                report.append(isStableFor(timeout, davit) ? "" : "Davit has not settled\n");
                report.append(isStableFor(timeout, kubernetes) ? "" : "Kubernetes has not settled\n");
                return Optional.of(report + davit.snapshot().describeDifferences(kubernetes.snapshot()));
            }
        }
        return Optional.empty();
    }

    private boolean applyStep(Step step, StringBuilder report) {
        return switch (step) {
            case Step.Request request -> {
                HttpResponse<String> expected = send(kubernetes, request);
                HttpResponse<String> actual = send(davit, request);
                if (!expected.isSuccessful() || !actual.isSuccessful()) {
                    report.append("    Davit: %d, Kubernetes: %d%n".formatted(actual.code(), expected.code()));
                }
                yield awaitConvergence() && actual.isSuccessful() == expected.isSuccessful();
            }
            case Step.KubeletSync sync -> syncKubelets(sync.rounds());
            case Step.PodAction onPod -> applyPodEvent(onPod);
        };
    }

    private static HttpResponse<String> send(NamespaceCache namespace, Step.Request request) {
        String subpath = switch (request.kind()) {
            case EndpointSlice -> "";
            case Pod -> "?labelSelector=%21app";
            default -> request.method().equals("POST") ? "" : "/" + ScenarioGenerator.WORKLOAD_NAME;
        };
        return namespace.send(request.method(), request.kind(), subpath, request.body());
    }

    private boolean syncKubelets(int rounds) {
        for (int round = 0; round < rounds; round++) {
            boolean changed = new FakeKubelet(kubernetes).sync();
            if (!new FakeKubelet(davit).sync() && !changed) {
                break;
            }
            if (!awaitConvergence()) {
                return false;
            }
        }
        return true;
    }

    private boolean applyPodEvent(Step.PodAction step) {
        List<NamespaceCache> both = List.of(kubernetes, davit);
        List<List<ObjectNode>> pods = both.stream()
                .map(namespace -> namespace.snapshot().pods().stream()
                        .filter(FakeKubelet::isActive)
                        .toList())
                .toList();
        for (int i = 0; i < both.size(); i++) {
            List<ObjectNode> active = pods.get(i);
            if (!active.isEmpty()) {
                podAction(step.event(), both.get(i)).accept(active.get(step.choice() % active.size()));
            }
        }
        return awaitConvergence();
    }

    private static Consumer<ObjectNode> podAction(Step.PodEvent event, NamespaceCache namespace) {
        FakeKubelet kubelet = new FakeKubelet(namespace);
        return switch (event) {
            case SUCCEEDS -> pod -> kubelet.terminatePod(pod, 0);
            case FAILS -> pod -> kubelet.terminatePod(pod, 1);
            case FAILS_WITH_42 -> pod -> kubelet.terminatePod(pod, 42);
            case BECOMES_UNREADY -> kubelet::failReadinessProbe;
            case BECOMES_READY -> kubelet::passReadinessProbe;
            case IS_DELETED ->
                pod -> {
                    // A Job's backoff begins when the pod became unready, which is long ago.
                    if (Json.textAt(pod, "/metadata/ownerReferences/0/kind").equals("Job")) {
                        kubelet.failReadinessProbe(pod);
                    }
                    namespace.send("DELETE", Kind.Pod, "/" + Json.name(pod), Json.parseFormatted("{}"));
                };
            case LOSES_ITS_LABEL ->
                pod -> namespace.send(
                        "PATCH",
                        Kind.Pod,
                        "/" + Json.name(pod),
                        Json.parseFormatted(
                                "{'metadata': {'labels': {'app': null, 'batch.kubernetes.io/controller-uid': null}}}"));
        };
    }

    /** Waits for the controllers, and returns whether the states are equal. */
    private boolean awaitConvergence() {
        if (awaitConvergence(RESYNC_DELAY)) {
            return true;
        }
        resync(Kind.StatefulSet);
        resync(Kind.Service);
        return awaitConvergence(timeout);
    }

    private boolean awaitConvergence(Duration limit) {
        try {
            await().pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL_INTERVAL)
                    .atMost(CONVERGENCE_TIMEOUT)
                    .until(() -> isStableFor(stablePeriod)
                            && (statesMatch() ? !hasRecentlyCreatedObject() : isStableFor(limit)));
            return statesMatch();
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    /**
     * Kubernetes misses two kinds of change: that a PVC or foreign pod no longer blocks a StatefulSet, and that an unready pod of a Service has finished. Davit
     * gets no such help.
     */
    private void resync(Kind kind) {
        for (String value : List.of("'true'", "null")) {
            ObjectNode patch = Json.parseFormatted("{'metadata': {'labels': {'resync': %s}}}", value);
            kubernetes.send("PATCH", kind, "/" + ScenarioGenerator.WORKLOAD_NAME, patch);
        }
    }

    private boolean isStableFor(Duration period) {
        return isStableFor(period, davit) && isStableFor(period, kubernetes);
    }

    private boolean isStableFor(Duration period, NamespaceCache namespace) {
        return clock.getAsLong() - namespace.lastChangeNanos() >= period.toNanos();
    }

    private boolean statesMatch() {
        return davit.snapshot().isFullyReconciled()
                && kubernetes.snapshot().isFullyReconciled()
                && davit.snapshot().matches(kubernetes.snapshot());
    }

    /** Controllers order ReplicaSets, and the pods of a node, by creation time and then by name. Names differ, so creation times must. */
    private boolean hasRecentlyCreatedObject() {
        Instant limit = Instant.now().minusSeconds(1);
        return Stream.of(davit, kubernetes)
                .flatMap(namespace ->
                        namespace.list(namespace.list(Kind.DaemonSet).isEmpty() ? Kind.ReplicaSet : Kind.Pod).stream())
                .anyMatch(set -> Instant.parse(Json.textAt(set, "/metadata/creationTimestamp"))
                        .isAfter(limit));
    }
}
