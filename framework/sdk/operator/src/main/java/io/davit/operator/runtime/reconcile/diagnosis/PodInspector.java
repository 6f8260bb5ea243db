package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.client.LabelSelectors;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the pods of a workload and their Events from the API server. Nothing is cached, because this is rare. */
record PodInspector(ApiClient api) {

    private static final Logger LOG = LoggerFactory.getLogger(PodInspector.class);

    /** What has been found out about a pod or a workload. */
    sealed interface Finding {

        Finding NONE = new None();

        /** The first look is overdue, as after a restart, and has not ended. */
        record Unknown() implements Finding {}

        /** Its pods report no fault. */
        record None() implements Finding {}

        /** @param subject names the first pod with the fault, or the workload */
        record Faulty(PodFault fault, String subject) implements Finding {

            String message() {
                return "%s: %s: %s".formatted(subject, fault.reason(), fault.message());
            }
        }

        /** @param resource what the operator may not list */
        record Forbidden(String resource) implements Finding {}
    }

    /** Returns whether the object is a pod, or a workload that its controller has seen. */
    static boolean isInspectable(HasMetadata object) {
        return switch (object) {
            case Pod pod -> true;
            case Deployment it -> it.getStatus() != null && it.getStatus().getObservedGeneration() != null;
            case StatefulSet it -> it.getStatus() != null && it.getStatus().getObservedGeneration() != null;
            case DaemonSet it -> it.getStatus() != null && it.getStatus().getObservedGeneration() != null;
            case ReplicaSet it -> it.getStatus() != null && it.getStatus().getObservedGeneration() != null;
            case Job it -> it.getStatus() != null && it.getStatus().getStartTime() != null;
            default -> false;
        };
    }

    Finding inspect(HasMetadata object, Instant now) {
        String reading = "pods";
        try {
            List<Pod> unready = object instanceof Pod pod ? List.of(pod) : listUnreadyPods(object);
            Optional<Finding> fromStatus = findInStatus(unready).or(() -> findReplicaFailure(object));
            reading = "events";
            return fromStatus.or(() -> findInEvents(object, unready, now)).orElse(Finding.NONE);
        } catch (KubernetesClientException e) {
            LOG.debug("Could not list the {} of {}: {}", reading, Kind.describe(object), e.getMessage());
            return e.getCode() == 403 ? new Finding.Forbidden(reading) : Finding.NONE;
        }
    }

    private static Optional<Finding> findInStatus(List<Pod> unready) {
        for (Pod pod : unready) {
            if (PodFault.fromStatus(pod).orElse(null) instanceof PodFault fault) {
                long others = unready.stream()
                                .flatMap(each -> PodFault.fromStatus(each).stream())
                                .filter(each -> each.reason().equals(fault.reason()))
                                .count()
                        - 1;
                return Optional.of(faulty(Kind.describe(pod) + (others == 0 ? "" : " and " + others + " more"), fault));
            }
        }
        return Optional.empty();
    }

    /** The Events about the pods that a Deployment lacks are those of its ReplicaSet. */
    private static Optional<Finding> findReplicaFailure(HasMetadata object) {
        return object instanceof Deployment deployment
                ? deployment.getStatus().getConditions().stream()
                        .filter(each -> "ReplicaFailure".equals(each.getType()) && "True".equals(each.getStatus()))
                        .findFirst()
                        .map(each -> faulty(Kind.describe(object), PodFault.creationFailed(each.getMessage())))
                : Optional.empty();
    }

    private Optional<Finding> findInEvents(HasMetadata object, List<Pod> unready, Instant now) {
        if (unready.isEmpty()) {
            return object instanceof Deployment
                    ? Optional.empty()
                    : PodFault.fromWorkloadEvents(listWarnings(object))
                            .map(fault -> faulty(Kind.describe(object), fault));
        }
        Pod pod = unready.getFirst();
        return PodFault.fromEvents(pod, listWarnings(pod), now).map(fault -> faulty(Kind.describe(pod), fault));
    }

    /** The newest pod comes first, because it has the latest template. */
    private List<Pod> listUnreadyPods(HasMetadata workload) {
        LabelSelector selector = api.value(api.tree(workload).at("/spec/selector"), LabelSelector.class);
        List<Pod> unready = new ArrayList<>();
        if (selector != null) {
            String path = Kind.of(Pod.class).path(workload.getMetadata().getNamespace()) + "?labelSelector="
                    + URLEncoder.encode(LabelSelectors.format(selector), StandardCharsets.UTF_8);
            api.forEach(path, Pod.class, 100, (pod, source) -> {
                if (!pod.isMarkedForDeletion()
                        && belongsTo(pod, workload)
                        && Readiness.notReadyReason(pod).isPresent()) {
                    unready.add(pod);
                }
            });
        }
        unready.sort(Comparator.comparing((Pod pod) -> pod.getMetadata().getCreationTimestamp())
                .reversed()
                .thenComparing(InformerCache.BY_NAME));
        return unready;
    }

    /** A selector may also match the pods of another workload. */
    private static boolean belongsTo(Pod pod, HasMetadata workload) {
        if (!(workload instanceof Deployment)) {
            return pod.hasOwnerReferenceFor(workload.getMetadata().getUid());
        }
        String replicaSet = workload.getMetadata().getName() + "-"
                + pod.getMetadata().getLabels().get("pod-template-hash");
        return pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getName().equals(replicaSet));
    }

    private List<Event> listWarnings(HasMetadata object) {
        String selector =
                "type=Warning,involvedObject.uid=" + object.getMetadata().getUid();
        String path = Kind.of(Event.class).path(object.getMetadata().getNamespace()) + "?fieldSelector="
                + URLEncoder.encode(selector, StandardCharsets.UTF_8);
        return api.list(path, Event.class).items();
    }

    private static Finding faulty(String subject, PodFault fault) {
        return new Finding.Faulty(fault, subject);
    }
}
