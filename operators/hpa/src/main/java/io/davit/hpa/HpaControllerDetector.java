package io.davit.hpa;

import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Detects another HPA controller, such as the one in kube-controller-manager.
 *
 * <p>It resets the status of the {@link CanaryHpa} and never reconciles it. Any other controller overwrites that status
 * within 15 seconds. As long as none does, this controller manages all other HPAs.
 */
final class HpaControllerDetector {

    private static final Logger LOG = LoggerFactory.getLogger(HpaControllerDetector.class);

    /** Three sync periods of another controller. */
    private static final Duration DETECTION_TIMEOUT = Duration.ofSeconds(45);

    /** How long to wait before resetting the status again to check whether the other controller is still running. */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(2);

    private static final Duration CACHE_TTL = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final Key canaryKey;
    private Instant lastCheckTime = Instant.MIN;
    private volatile boolean soleController;
    private volatile boolean otherControllerFound;
    private String lastLogMessage = "";

    /** The result of the check. */
    enum DetectionResult {
        /** No other controller is running. */
        SOLE_CONTROLLER,
        /** No other controller has been seen, but it is too early to be sure. */
        UNDETERMINED,
        /** Another controller is running. */
        OTHER,
        /** Another controller was running some time ago. */
        OUTDATED
    }

    HpaControllerDetector(Cluster cluster, Key canaryKey) {
        this.cluster = cluster;
        this.canaryKey = canaryKey;
        Gauge active = Gauge.builder("davit.hpa.active", () -> soleController ? 1 : 0)
                .description("Whether this operator is scaling workloads; 0 while another autoscaling controller is")
                .tags(cluster.meterTags().and("name", canaryKey.name()))
                .register(cluster.meters());
        cluster.onStop(() -> cluster.meters().remove(active));
        cluster.enqueue(canaryKey);
    }

    boolean isCanary(Key autoscaler) {
        return canaryKey.equals(autoscaler);
    }

    /** Returns whether this is known to be the only HPA controller. */
    synchronized boolean isSoleController() {
        Instant now = cluster.now();
        if (lastCheckTime.plus(CACHE_TTL).isBefore(now)) {
            lastCheckTime = now;
            try {
                check(now);
            } catch (KubernetesClientException e) {
                logIfChanged(
                        Level.WARN,
                        "Cannot detect other autoscaling controllers with the HorizontalPodAutoscaler %s: %s"
                                .formatted(canaryKey, e.getMessage()));
            }
        }
        return soleController;
    }

    /** Returns whether the last check saw another controller. */
    boolean hasFoundOtherController() {
        return otherControllerFound;
    }

    private void check(Instant now) {
        Optional<HorizontalPodAutoscaler> canary =
                cluster.api().get(HorizontalPodAutoscaler.class, canaryKey.namespace(), canaryKey.name());
        if (canary.isEmpty()) {
            soleController = false;
            if (!CanaryHpa.install(cluster.api(), canaryKey)) {
                logIfChanged(
                        Level.WARN,
                        ("Not scaling: the HorizontalPodAutoscaler %s, which detects other autoscaling controllers,"
                                        + " does not exist. Run helm upgrade to restore it")
                                .formatted(canaryKey));
            }
            return;
        }
        DetectionResult finding = inspectCanary(canary.get(), now);
        soleController = finding == DetectionResult.SOLE_CONTROLLER;
        otherControllerFound = finding == DetectionResult.OTHER || finding == DetectionResult.OUTDATED;
        switch (finding) {
            case SOLE_CONTROLLER ->
                logIfChanged(Level.INFO, "No other autoscaling controller is running: this operator scales workloads");
            case UNDETERMINED -> {
                if (lastLogMessage.isEmpty()) {
                    logIfChanged(Level.INFO, "Checking whether another autoscaling controller is running");
                }
            }
            case OTHER, OUTDATED ->
                logIfChanged(
                        Level.INFO,
                        "Another autoscaling controller is running, such as kube-controller-manager's: this operator"
                                + " stands by for HorizontalPodAutoscalers until kube-controller-manager runs with --controllers=*,-horizontal-pod-autoscaler-controller");
        }
        if (finding == DetectionResult.OUTDATED) {
            CanaryHpa.resetStatus(cluster.api(), canary.get(), now);
        } else if (!CanaryHpa.hasConditions(canary.get())) {
            CanaryHpa.resetStatus(cluster.api(), canary.get(), CanaryHpa.lastResetTime(canary.get()));
        }
        if (CanaryHpa.hasLegacyTarget(canary.get())) {
            CanaryHpa.install(cluster.api(), canaryKey);
        }
    }

    static DetectionResult inspectCanary(HorizontalPodAutoscaler canary, Instant now) {
        Instant since = CanaryHpa.lastResetTime(canary);
        if (CanaryHpa.isStatusOverwritten(canary)) {
            return since.plus(RETRY_DELAY).isAfter(now) ? DetectionResult.OTHER : DetectionResult.OUTDATED;
        }
        return since.plus(DETECTION_TIMEOUT).isAfter(now)
                ? DetectionResult.UNDETERMINED
                : DetectionResult.SOLE_CONTROLLER;
    }

    private void logIfChanged(Level level, String message) {
        if (!message.equals(lastLogMessage)) {
            lastLogMessage = message;
            LOG.atLevel(level).log("{}", message);
        }
    }
}
