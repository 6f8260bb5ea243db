package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets an apply remove the foreign fields that make its own invalid, such as the {@code value} of a variable that should
 * have a {@code valueFrom}, or the default {@code rollingUpdate} of another strategy.
 *
 * <p>Dry runs find them, so this works for any kind. The operator then takes over their ownership, which changes no
 * value. Its apply omits them, so one write removes them and restores its own fields, and no pod starts with neither.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#transferring-ownership">Transferring ownership</a>
 */
record ConflictingFields(ApiClient api, String manager) {

    /** Foreign data that takes up room conflicts with nothing. */
    private static final Set<String> SIZE_LIMITS = Set.of("FieldValueTooLong", "FieldValueTooMany");

    /** @param body the apply to repeat, whose precondition allows for the takeover */
    record Takeover(List<FieldPath> fields, ObjectNode body) {}

    /** @param field has no list indexes */
    private record FieldError(String field, String reason) {}

    /**
     * Returns empty, and writes nothing, unless the apply is valid without some foreign fields.
     *
     * @throws KubernetesClientException if admission control denies that valid object
     */
    Optional<Takeover> takeOver(KubernetesClientException rejection, ObjectNode body, HasMetadata live) {
        Set<FieldError> errors = errorsOf(rejection);
        if (errors.isEmpty() || errors.stream().anyMatch(error -> SIZE_LIMITS.contains(error.reason()))) {
            return Optional.empty();
        }
        try {
            return takeOver(errors, body, live);
        } catch (KubernetesClientException e) {
            throw e.getCode() == 404 || e.getCode() == 409 ? new StaleObjectException(Kind.describe(live)) : e;
        }
    }

    private Optional<Takeover> takeOver(Set<FieldError> errors, ObjectNode body, HasMetadata cached) {
        Kind<?> kind = Kind.of(cached);
        String namespace = cached.getMetadata().getNamespace();
        String path = kind.path(namespace, cached.getMetadata().getName());
        ObjectNode live = api.read(path, "application/json", ObjectNode.class);
        if (!meetsPreconditions(live.path("metadata"), body.path("metadata"))) {
            throw new StaleObjectException(Kind.describe(cached));
        }
        MergedObject merged = new MergedObject(live, body, manager);
        List<FieldPath> fields = new ConflictSearch<>(
                        merged.foreignFields(),
                        merged::partsOf,
                        removed -> validate(() -> dryRunUpdate(path, live, merged.without(removed))))
                .find(errors);
        if (fields.isEmpty() || isValidAsNewObject(kind, namespace, merged.without(Set.of()))) {
            return Optional.empty();
        }
        dryRunUpdate(path, live, merged.without(Set.copyOf(fields)));

        ObjectNode patch = body.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", live.at("/metadata/resourceVersion").asText())
                .set("managedFields", merged.managedFieldsWith(fields));
        HasMetadata patched = api.merge(kind, cached.getMetadata(), patch, manager);
        ObjectNode next = body.deepCopy();
        if (next.path("metadata").has("resourceVersion")) {
            next.withObjectProperty("metadata")
                    .put("resourceVersion", patched.getMetadata().getResourceVersion());
        }
        return Optional.of(new Takeover(fields, next));
    }

    private static boolean meetsPreconditions(JsonNode live, JsonNode body) {
        return Stream.of("uid", "resourceVersion")
                .allMatch(name -> !body.has(name) || body.path(name).equals(live.path(name)));
    }

    /** If it is, the fields go together, and a rule forbids only the change. A foreign field may be a deliberate lock. */
    private boolean isValidAsNewObject(Kind<?> kind, @Nullable String namespace, ObjectNode object) {
        object.withObjectProperty("metadata").remove(List.of("uid", "resourceVersion"));
        return validate(() -> Recreation.dryRunCreate(api, kind, namespace, object))
                .isEmpty();
    }

    /** Operators have the permission to patch, and not to update. */
    private void dryRunUpdate(String path, ObjectNode live, ObjectNode object) {
        ArrayNode patch = object.arrayNode();
        live.propertyStream()
                .filter(field -> !object.has(field.getKey()))
                .forEach(field -> patch.addObject().put("op", "remove").put("path", pointerTo(field.getKey())));
        object.forEachEntry((name, value) ->
                patch.addObject().put("op", "add").put("path", pointerTo(name)).set("value", value));
        api.sendIgnoringResponse("PATCH", path + "?dryRun=All", "application/json-patch+json", patch);
    }

    private static String pointerTo(String field) {
        return "/" + field.replace("~", "~0").replace("/", "~1");
    }

    /** Returns the field errors. Admission control denies only what has passed validation. */
    private static Set<FieldError> validate(Runnable dryRun) {
        try {
            dryRun.run();
            return Set.of();
        } catch (KubernetesClientException e) {
            if (e.getCode() != 403 && !ApiClient.isInvalid(e)) {
                throw e;
            }
            return errorsOf(e);
        }
    }

    private static Set<FieldError> errorsOf(KubernetesClientException rejection) {
        if (ApiClient.isDuplicateNodePort(rejection)) {
            return Set.of(new FieldError("spec.ports.nodePort", "FieldValueDuplicate"));
        }
        return Recreation.invalidFieldCauses(rejection).stream()
                .map(cause ->
                        new FieldError(cause.getField().replaceAll("\\[\\d+]", ""), String.valueOf(cause.getReason())))
                .collect(Collectors.toSet());
    }
}
