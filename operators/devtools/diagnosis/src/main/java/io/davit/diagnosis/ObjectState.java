package io.davit.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.controllers.workloads.PodStates;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.diagnosis.tree.ObjectTree.Found;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.operator.runtime.reconcile.diagnosis.PodFault;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The state of one object in a few words, and how likely that is to be the root cause of a resource's problem. */
record ObjectState(Level level, String text) {

    /** In descending order of precedence: a cause comes before its consequences. */
    enum Level {
        /** A pod or volume has failed, or a required object is missing. */
        FAULT,
        /** A controller cannot create a pod, or finalizers hold up a deletion. */
        BLOCKED,
        /** A pod is starting, stopping, or has not passed its probes. */
        POD_NOT_READY,
        STALLED,
        NOT_READY,
        /** A Service leads nowhere, which usually follows from one of the above. */
        NO_ENDPOINTS,
        /** The object reports something that is unlikely to keep a resource from being ready. */
        NOTABLE,
        /** The object does not say whether it is ready. */
        NO_VERDICT,
        READY;

        boolean isProblem() {
            return compareTo(NO_ENDPOINTS) <= 0;
        }
    }

    /** @param logs where the last message of a crashed container is read */
    static ObjectState of(Found found, ObjectSource cluster, ObjectSource.Server server, ObjectSource.Server logs) {
        LiveObject object = found.object();
        if (object.isBeingDeleted()) {
            return ofDeleted(object);
        }
        try {
            return switch (object.toModel()) {
                case Pod pod -> ofPod(found, pod, cluster, logs);
                case PersistentVolumeClaim claim -> ofClaim(found, claim, cluster);
                case CronJob any -> new ObjectState(Level.NO_VERDICT, "exists");
                case GenericKubernetesResource service
                when object.is("Service") ->
                    ServiceDiagnosis.findProblem(object, server).orElseGet(() -> ofOtherKind(object, service));
                case GenericKubernetesResource generic -> ofOtherKind(object, generic);
                case HasMetadata workload -> ofWorkload(found, workload);
            };
        } catch (IllegalArgumentException e) {
            return new ObjectState(Level.NOTABLE, "unknown: its status cannot be parsed");
        }
    }

    private static ObjectState ofDeleted(LiveObject object) {
        List<String> finalizers = Stream.concat(
                        object.json().at("/metadata/finalizers").valueStream(),
                        object.is("Namespace")
                                ? object.json().at("/spec/finalizers").valueStream()
                                : Stream.empty())
                .map(JsonNode::asText)
                .toList();
        if (finalizers.isEmpty()) {
            return new ObjectState(
                    Level.POD_NOT_READY,
                    object.is("Pod")
                            ? "its deletion waits for node " + object.text("/spec/nodeName") + " to stop it"
                            : "its deletion is in progress");
        }
        String detail = StatusCondition.of(object).stream()
                .filter(each -> !object.is("Pod") && each.isAbnormal())
                .min(Comparator.comparing(each -> !each.type().equals("Ready")))
                .map(each -> "; " + each.summary())
                .orElse(finalizers.contains("kubernetes.io/pvc-protection") ? "; a pod still uses it" : "");
        return new ObjectState(
                Level.BLOCKED,
                "its deletion waits for the finalizer%s %s%s"
                        .formatted(finalizers.size() > 1 ? "s" : "", String.join(", ", finalizers), detail));
    }

    private static ObjectState ofPod(Found found, Pod pod, ObjectSource cluster, ObjectSource.Server logs) {
        if (pod.getStatus() == null) {
            return new ObjectState(Level.POD_NOT_READY, "it has no status");
        }
        if (Readiness.notReadyReason(pod).isEmpty()) {
            return new ObjectState(Level.READY, PodStates.isTerminal(pod) ? "succeeded" : "ready");
        }
        PodDiagnosis diagnosis = new PodDiagnosis(cluster, logs, pod);
        List<Event> warnings = found.events().stream()
                .map(event -> event.as(Event.class))
                .filter(event -> "Warning".equals(event.getType()))
                .toList();
        Optional<String> setupFailure =
                PodFault.fromSetupEvents(pod, warnings).flatMap(fault -> latestWarning(found, fault.reason()::equals));
        if (!diagnosis.hasFault() && setupFailure.isPresent()) {
            return new ObjectState(Level.FAULT, "its containers cannot be created: " + setupFailure.get());
        }
        String cause;
        try {
            cause = diagnosis.findCauses().stream().findFirst().orElse("it is not ready");
        } catch (KubernetesClientException e) {
            // Its PVCs or the storage classes cannot be read, but the scheduler has given its reason.
            cause = "it has no node"
                    + PodDiagnosis.conditionSymptoms(pod).stream()
                            .findFirst()
                            .map(each -> ": " + each.message())
                            .orElse("");
        }
        return diagnosis.hasFault()
                ? new ObjectState(Level.FAULT, cause)
                : new ObjectState(
                        Level.POD_NOT_READY,
                        cause
                                + latestWarning(found, "Unhealthy"::equals)
                                        .map(event -> "; " + event)
                                        .orElse(""));
    }

    private static ObjectState ofClaim(Found found, PersistentVolumeClaim claim, ObjectSource cluster) {
        if (Readiness.notReadyReason(claim).isEmpty()) {
            return new ObjectState(Level.READY, "bound");
        }
        Optional<String> warning = latestWarning(found, any -> true);
        String detail = warning.map(event -> "; " + event).orElse("");
        try {
            return new ObjectState(
                    warning.isEmpty() && PvcDiagnosis.waitsForFirstConsumer(claim, cluster)
                            ? Level.NOT_READY
                            : Level.FAULT,
                    "it is not bound: " + PvcDiagnosis.findCause(claim, cluster).orElse("") + detail);
        } catch (KubernetesClientException e) {
            return new ObjectState(
                    warning.isPresent() ? Level.FAULT : Level.NOT_READY,
                    "it is not bound, and the storage classes cannot be read" + detail);
        }
    }

    private static ObjectState ofWorkload(Found found, HasMetadata workload) {
        Optional<String> reason = Readiness.notReadyReason(workload);
        boolean unfinishedJob = workload instanceof Job
                && found.object().text("/status/completionTime").isEmpty();
        if (reason.isEmpty() && !unfinishedJob) {
            return new ObjectState(Level.READY, workload instanceof Job ? "complete" : "ready");
        }
        // Only an Event says why a StatefulSet or a Job cannot create a pod. A later one shows that this has passed.
        if (!found.events().isEmpty()
                && found.events().getLast().text("/reason").equals("FailedCreate")) {
            return new ObjectState(Level.BLOCKED, describe(found.events().getLast()));
        }
        List<StatusCondition> conditions = StatusCondition.of(found.object());
        return findTrue(conditions, "ReplicaFailure", Level.BLOCKED)
                .or(() -> findTrue(conditions, "Failed", Level.STALLED))
                .or(() -> reason.map(text -> new ObjectState(Level.NOT_READY, text)))
                .orElse(new ObjectState(Level.NO_VERDICT, "not finished"));
    }

    private static ObjectState ofOtherKind(LiveObject object, GenericKubernetesResource model) {
        List<StatusCondition> conditions = StatusCondition.of(object);
        Optional<String> reason = Readiness.notReadyReason(model);
        if (reason.isPresent()) {
            return new ObjectState(
                    conditions.stream().anyMatch(each -> each.isTrue("Stalled")) ? Level.STALLED : Level.NOT_READY,
                    reason.get().lines().findFirst().orElse(""));
        }
        if (conditions.stream().anyMatch(each -> each.isTrue("Ready"))) {
            return new ObjectState(Level.READY, "ready");
        }
        Optional<StatusCondition> abnormal =
                conditions.stream().filter(StatusCondition::isAbnormal).findFirst();
        if (abnormal.isPresent()) {
            return new ObjectState(
                    object.isCustomResource() ? Level.NOT_READY : Level.NOTABLE,
                    abnormal.get().summary());
        }
        String phase = object.text("/status/phase");
        if (!phase.isEmpty()) {
            return new ObjectState(Level.NO_VERDICT, "phase " + phase);
        }
        return new ObjectState(
                Level.NO_VERDICT,
                object.isCustomResource() && object.json().path("status").isEmpty() ? "has no status" : "exists");
    }

    private static Optional<ObjectState> findTrue(List<StatusCondition> conditions, String type, Level level) {
        return conditions.stream()
                .filter(each -> each.isTrue(type))
                .findFirst()
                .map(each -> new ObjectState(level, each.summary()));
    }

    private static Optional<String> latestWarning(Found found, Predicate<String> reasons) {
        return found.events().reversed().stream()
                .filter(event -> event.text("/type").equals("Warning") && reasons.test(event.text("/reason")))
                .findFirst()
                .map(ObjectState::describe);
    }

    private static String describe(LiveObject event) {
        return event.text("/reason") + ", " + event.text("/message");
    }
}
