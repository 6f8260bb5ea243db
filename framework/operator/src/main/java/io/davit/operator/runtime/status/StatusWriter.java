package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a resource's status where it differs from what is there. */
public final class StatusWriter<P extends HasMetadata> {

    private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);
    private static final Set<String> OURS = Set.of(Conditions.READY, Conditions.RECONCILING, Conditions.STALLED);

    private final ApiClient api;
    private final Kind<P> kind;
    private final String manager;
    private volatile boolean keepsConditions = true;

    public StatusWriter(ApiClient api, Kind<P> kind, String manager) {
        this.api = api;
        this.kind = kind;
        this.manager = manager;
    }

    /**
     * Writes what a reconcile came to.
     *
     * @param status what the operator reported; null keeps what is there
     * @return the resource after a write; empty if nothing had to be written
     */
    public Optional<P> write(
            P resource, @Nullable Object status, List<Condition> reported, List<Problem> problems, Instant now) {
        if (!(resource instanceof CustomResource<?, ?>)) {
            return Optional.empty(); // the status of a built-in kind is its own controller's
        }
        ObjectNode present = present(resource);
        List<Condition> before = conditions(present);
        long generation = resource.getMetadata().getGeneration() == null
                ? 0
                : resource.getMetadata().getGeneration();
        ObjectNode wanted = status == null ? present.deepCopy() : (ObjectNode) api.valueTree(status);
        wanted.remove(List.of("conditions", "observedGeneration"));
        if (keepsConditions) {
            wanted.put("observedGeneration", generation);
            wanted.set("conditions", api.valueTree(Conditions.of(problems, reported, before, generation, now)));
        }
        if (comparable(wanted, reported).equals(comparable(present, reported))) {
            return Optional.empty();
        }
        P answer;
        try {
            answer = api.applyStatus(kind, body(resource, wanted), manager);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Optional.empty(); // deleted meanwhile
            }
            throw e;
        }
        if (keepsConditions && conditions(present(answer)).isEmpty()) {
            keepsConditions = false;
            LOG.warn(
                    "The definition of {} has no status.conditions, so nobody sees whether it is ready; generate it with Davit's generator, or add the field",
                    kind.plural());
        }
        return Optional.of(answer);
    }

    private ObjectNode body(P resource, ObjectNode status) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("apiVersion", kind.apiVersion()).put("kind", kind.name());
        ObjectNode metadata =
                body.putObject("metadata").put("name", resource.getMetadata().getName());
        if (kind.namespaced()) {
            metadata.put("namespace", resource.getMetadata().getNamespace());
        }
        // Built-in kinds refuse it where another resource has the name by now. Custom ones take it, until that
        // resource's own reconcile.
        metadata.put("uid", resource.getMetadata().getUid());
        body.set("status", status);
        return body;
    }

    private ObjectNode present(P resource) {
        if (Unreadable.of(resource).map(Unreadable::status).orElse(null) instanceof ObjectNode stored) {
            return stored.deepCopy();
        }
        Object status = resource instanceof CustomResource<?, ?> custom ? custom.getStatus() : null;
        ObjectNode present =
                status == null ? JsonNodeFactory.instance.objectNode() : (ObjectNode) api.valueTree(status);
        if (resource.getMetadata() instanceof ObservedMeta observed) {
            if (!observed.conditions().isEmpty()) {
                present.set("conditions", api.valueTree(observed.conditions()));
            }
            if (observed.observedGeneration() != null) {
                present.put("observedGeneration", observed.observedGeneration());
            }
        }
        return present;
    }

    private List<Condition> conditions(ObjectNode status) {
        List<Condition> conditions = new ArrayList<>();
        for (JsonNode each : status.path("conditions")) {
            conditions.add(api.value(each, Condition.class));
        }
        return conditions;
    }

    /** The status without conditions of other managers, and without the order of the operator's own. */
    private ObjectNode comparable(ObjectNode status, List<Condition> reported) {
        Set<String> ours = Stream.concat(OURS.stream(), reported.stream().map(Condition::getType))
                .collect(Collectors.toSet());
        ObjectNode comparable = status.deepCopy();
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        status.path("conditions")
                .valueStream()
                .filter(each -> ours.contains(each.path("type").asText()))
                .sorted((one, other) ->
                        one.path("type").asText().compareTo(other.path("type").asText()))
                .forEach(list::add);
        comparable.set("conditions", list);
        return comparable;
    }
}
