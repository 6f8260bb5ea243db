package io.davit.admission.resource;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.UnknownAnnotations;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parts of a resource that determine its effect: its generation, its spec, and its {@code davit.io} annotations.
 *
 * @param json the form in which it is stored in {@code status.lastValid}
 */
record Revision(ObjectNode json) {

    static Revision of(ObjectNode resource) {
        Meta meta = Meta.of(resource);
        ObjectNode json = Json.object().put("generation", meta.generation());
        meta.annotations().forEach((key, value) -> {
            if (UnknownAnnotations.isMeantForDavit(key)) {
                json.withObjectProperty("annotations").put(key, value);
            }
        });
        json.set("spec", resource.get("spec") instanceof ObjectNode spec ? spec : Json.object());
        // Parsed again, so that its numbers equal those of a stored copy.
        return new Revision(Json.parseObject(Json.bytes(json)));
    }

    static Optional<Revision> findLastValid(ObjectNode resource) {
        return resource.at("/status/lastValid") instanceof ObjectNode stored
                ? Optional.of(new Revision(stored))
                : Optional.empty();
    }

    long generation() {
        return json.path("generation").asLong(0);
    }

    /** Returns the resource as it was at this revision. */
    Manifest toManifest(ObjectNode resource) {
        ObjectNode object = Json.object().setAll(resource);
        object.retain("apiVersion", "kind");
        ObjectNode metadata =
                object.putObject("metadata").put("name", Meta.of(resource).name());
        if (json.get("annotations") instanceof ObjectNode annotations) {
            metadata.set("annotations", annotations.deepCopy());
        }
        object.set("spec", json.path("spec").deepCopy());
        return new Manifest(Manifest.titleOf(resource), 1, object);
    }

    /**
     * Returns a version of a validating policy that reads no objects, and fails every request that it matches. Returns
     * empty for a policy that ignores failures or has no validations.
     */
    Optional<Revision> toFailClosedPolicy() {
        ObjectNode copy = json.deepCopy();
        ObjectNode spec = copy.withObjectProperty("spec");
        if (!spec.has("validations") || spec.path("failurePolicy").asString("").equals("Ignore")) {
            return Optional.empty();
        }
        copy.withObjectProperty("annotations")
                .put(PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, "false")
                .remove(PolicyObjects.LOOKUPS_ANNOTATION);
        spec.retain("matchConstraints", "matchConditions", "validationActions");
        spec.withArrayProperty("matchConditions")
                .removeIf(each -> each.path("expression").asString("").contains("params"));
        spec.putArray("validations")
                .addObject()
                .put("expression", "false")
                .put("message", "the policy cannot read its parameters or lookups");
        return Optional.of(new Revision(copy));
    }
}
