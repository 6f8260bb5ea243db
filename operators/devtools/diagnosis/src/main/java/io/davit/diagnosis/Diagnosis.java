package io.davit.diagnosis;

import static java.util.stream.Collectors.joining;

import io.davit.model.internal.TextTable;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.operator.runtime.reconcile.diagnosis.PodFault;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Diagnoses an unhealthy pod, node or PVC: one sentence per cause, followed by the relevant conditions and Events.
 * Read-only.
 *
 * <p>Each method returns empty if the object does not exist.
 */
public final class Diagnosis {

    private static final int MAX_REPORTED_EVENTS = 10;

    private Diagnosis() {}

    /**
     * Diagnoses a pod.
     *
     * @param server the API server, from which logs are read
     */
    public static Optional<String> diagnosePod(
            ObjectSource cluster, ObjectSource.Server server, String namespace, String name) {
        return cluster.find(Pod.class, namespace, name).map(pod -> {
            PodDiagnosis diagnosis = new PodDiagnosis(cluster, server, pod);
            List<String> logs = diagnosis.crashLogs();
            List<String> causes = new ArrayList<>(diagnosis.findCauses());
            if (!causes.isEmpty() && !diagnosis.hasFault()) {
                findSetupFailure(pod, cluster).ifPresent(causes::addFirst);
            }
            return format(pod, causes, PodDiagnosis.conditionSymptoms(pod), cluster)
                    + (logs.isEmpty()
                            ? ""
                            : "\nLast log lines:\n" + String.join("\n", logs).indent(2));
        });
    }

    /** The containers of a pod whose volume does not mount only report that they are being created. */
    private static Optional<String> findSetupFailure(Pod pod, ObjectSource cluster) {
        List<Event> warnings = recentEvents(pod, cluster).stream()
                .filter(event -> "Warning".equals(event.getType()))
                .filter(event -> Objects.equals(
                        event.getInvolvedObject().getUid(), pod.getMetadata().getUid()))
                .toList();
        return PodFault.fromSetupEvents(pod, warnings).map(PodFault::message);
    }

    public static Optional<String> diagnoseNode(ObjectSource cluster, String name) {
        return cluster.find(Node.class, null, name)
                .map(node ->
                        format(node, NodeDiagnosis.findCauses(node), NodeDiagnosis.conditionSymptoms(node), cluster));
    }

    public static Optional<String> diagnosePvc(ObjectSource cluster, String namespace, String name) {
        return cluster.find(PersistentVolumeClaim.class, namespace, name)
                .map(claim -> format(
                        claim, PvcDiagnosis.findCause(claim, cluster).stream().toList(), List.of(), cluster));
    }

    /** An abnormal condition, or an Event. */
    record Symptom(String source, String reason, String message) {}

    private static String format(
            HasMetadata object, List<String> causes, List<Symptom> conditions, ObjectSource cluster) {
        String namespace = object.getMetadata().getNamespace();
        String name = (namespace == null ? object.getKind().toLowerCase(Locale.ROOT) + " " : namespace + "/")
                + object.getMetadata().getName();
        if (causes.isEmpty()) {
            return name + ": nothing is wrong.\n";
        }
        StringBuilder text = new StringBuilder();
        causes.forEach(
                cause -> text.append(name).append(": ").append(cause).append(cause.endsWith(".") ? "\n" : ".\n"));
        TextTable table = new TextTable();
        table.add(List.of("SAID BY", "REASON", "MESSAGE"));
        conditions.forEach(each -> table.add(List.of(each.source(), each.reason(), each.message())));
        recentEvents(object, cluster)
                .forEach(event -> table.add(List.of(
                        "Event",
                        Objects.toString(event.getReason(), ""),
                        Objects.toString(event.getMessage(), "").lines().collect(joining(" ")))));
        return text.append('\n').append(table).toString();
    }

    /** Returns the object's most recent Events, oldest first. */
    private static List<Event> recentEvents(HasMetadata object, ObjectSource cluster) {
        List<Event> all = cluster.list(Event.class).stream()
                .filter(event -> event.getInvolvedObject() != null
                        && object.getKind().equals(event.getInvolvedObject().getKind())
                        && object.getMetadata()
                                .getName()
                                .equals(event.getInvolvedObject().getName())
                        && (object.getMetadata().getNamespace() == null
                                || object.getMetadata()
                                        .getNamespace()
                                        .equals(event.getInvolvedObject().getNamespace())))
                .sorted(Comparator.comparing(event -> Objects.requireNonNullElse(
                        event.getLastTimestamp(),
                        Objects.toString(event.getMetadata().getCreationTimestamp(), ""))))
                .toList();
        return all.subList(Math.max(0, all.size() - MAX_REPORTED_EVENTS), all.size());
    }
}
