package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.apply.FieldManagers;
import io.davit.operator.runtime.reconcile.disruption.RequestLog.Source;
import io.davit.operator.runtime.reconcile.disruption.Roster.Request;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * A resource's request annotations, and the stored {@link RequestLog} of each. All methods are pure.
 *
 * @param values those of the annotations that are present
 */
record Requests(Map<Request, String> values, Map<Request, RequestLog> logs) {
    private static final String FIELD = "requests";
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final Set<String> COMMAND_MANAGERS = Set.of(FieldManagers.ADMINISTRATOR, "kubectl-annotate");

    /** @param state the resource's stored member state */
    static Requests of(HasMetadata resource, JsonNode state) {
        Map<Request, String> values = new EnumMap<>(Request.class);
        Map<Request, RequestLog> logs = new EnumMap<>(Request.class);
        for (Request request : Request.values()) {
            Annotations.get(resource, request.annotation).ifPresent(value -> values.put(request, value.strip()));
            JsonNode log = state.path(FIELD).path(request.annotation);
            logs.put(
                    request,
                    new RequestLog(
                            log.path("handled")
                                    .valueStream()
                                    .map(JsonNode::asText)
                                    .toList(),
                            log.path("standing").textValue()));
        }
        return new Requests(values, logs);
    }

    void writeTo(ObjectNode state) {
        logs.forEach((request, log) -> {
            if (!log.handled().isEmpty()) {
                ObjectNode json = state.withObjectProperty(FIELD).putObject(request.annotation);
                log.handled().forEach(json.putArray("handled")::add);
                json.put("standing", log.standing());
            }
        });
    }

    RequestLog logOf(Request request) {
        return logs.getOrDefault(request, RequestLog.EMPTY);
    }

    /** Returns the member of each request that has not been dealt with. */
    Map<Request, String> pending() {
        Map<Request, String> members = new EnumMap<>(Request.class);
        values.forEach((request, value) -> {
            if (!logOf(request).isHandled(value)) {
                members.put(request, RequestLog.memberOf(value));
            }
        });
        return members;
    }

    /** Returns the requests whose annotation has come back with a value that has been dealt with. */
    List<Request> repeated() {
        return values.keySet().stream()
                .filter(request -> !pending().containsKey(request)
                        && !Objects.equals(values.get(request), logOf(request).standing()))
                .toList();
    }

    /** Returns what to store if only these requests are still pending. */
    Requests retain(Set<Request> stillPending, Function<Request, Source> sources) {
        Map<Request, String> nextValues = new EnumMap<>(Request.class);
        Map<Request, RequestLog> nextLogs = new EnumMap<>(Request.class);
        for (Request request : Request.values()) {
            String value = values.get(request);
            RequestLog log = logOf(request).observe(value);
            if (value != null && !log.isHandled(value) && !stillPending.contains(request)) {
                log = log.withHandled(value, sources.apply(request));
                value = log.standing();
            }
            nextLogs.put(request, log);
            if (value != null) {
                nextValues.put(request, value);
            }
        }
        return new Requests(nextValues, nextLogs);
    }

    /** Returns whether the logs say what the annotations have now. */
    boolean isRecorded() {
        return logs.entrySet().stream()
                .allMatch(log -> log.getValue().equals(log.getValue().observe(values.get(log.getKey()))));
    }

    /** @param live has its managed fields */
    static Source sourceOf(Request request, ObjectMeta live) {
        List<ManagedFieldsEntry> owners = FieldManagers.ofAnnotation(live, request.annotation);
        String lastApplied = Objects.requireNonNullElse(live.getAnnotations(), Map.<String, String>of())
                .getOrDefault(LAST_APPLIED, "");
        if (!owners.isEmpty()
                && owners.stream().map(ManagedFieldsEntry::getManager).allMatch(COMMAND_MANAGERS::contains)) {
            return Source.COMMAND;
        }
        return owners.stream().anyMatch(owner -> "Apply".equals(owner.getOperation()))
                        || lastApplied.contains('"' + request.annotation + '"')
                ? Source.MANIFEST
                : Source.UNKNOWN;
    }
}
