package io.davit.patch.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.typed.Type;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A sequence of writes to one object, with assertions on its content and field managers. Arguments are the spec as
 * single-quoted JSON. Each write advances the clock by one second.
 */
final class ApplyScenario {

    private final Map<String, Type> typesByVersion;
    private final String defaultVersion;
    private ObjectNode object = Json.object();
    private int clockSeconds;

    private ApplyScenario(Map<String, Type> typesByVersion, String defaultVersion) {
        this.typesByVersion = typesByVersion;
        this.defaultVersion = defaultVersion;
    }

    /** A kind with one version, {@code v1}, whose spec has this schema. */
    static ApplyScenario of(String specSchema) {
        return of(Map.of("v1", specSchema), "v1");
    }

    /** A kind with several versions, whose objects differ only in {@code apiVersion}. */
    static ApplyScenario of(Map<String, String> specSchemas, String first) {
        Map<String, Type> types = new HashMap<>();
        specSchemas.forEach((version, schema) -> types.put(version, type(schema)));
        return new ApplyScenario(types, first);
    }

    /** The same object after its schema has changed. */
    ApplyScenario withSchema(String specSchema) {
        ApplyScenario next = new ApplyScenario(Map.of(defaultVersion, type(specSchema)), defaultVersion);
        next.object = object;
        next.clockSeconds = clockSeconds;
        return next;
    }

    private static Type type(String specSchema) {
        ObjectNode rootSchema = Json.object().put("type", "object");
        rootSchema.putObject("properties").set("spec", json(specSchema));
        Schema metadata = Schema.read(
                parseObject("{'type':'object','properties':{'name':{'type':'string'},'uid':{'type':'string'},"
                        + "'labels':{'type':'object','additionalProperties':{'type':'string'}},"
                        + "'annotations':{'type':'object','additionalProperties':{'type':'string'}},"
                        + "'managedFields':{'type':'array','items':{'type':'object'}}}}"));
        return Type.custom(Schema.read(rootSchema), metadata, false);
    }

    ApplyScenario applyAs(String manager, String spec) {
        return apply(manager, defaultVersion, spec, false);
    }

    ApplyScenario forceApplyAs(String manager, String spec) {
        return apply(manager, defaultVersion, spec, true);
    }

    ApplyScenario apply(String manager, String version, String spec, boolean force) {
        clockSeconds++;
        object = ManagedFields.apply(
                objectInVersion(version),
                fullObject(version, spec),
                emptyObject(version),
                versions(),
                applier(manager, version),
                force,
                timestamp());
        object.withObject("/metadata").put("uid", "u");
        return this;
    }

    /** Returns the message with which the apply is rejected. The object is unchanged. */
    String applyExpectingError(String manager, String spec) {
        ApiException rejection = catchThrowableOfType(ApiException.class, () -> applyAs(manager, spec));
        assertThat(rejection).as("refusal of " + spec).isNotNull();
        return rejection.message();
    }

    /** Replaces the object's spec. */
    ApplyScenario updateAs(String manager, String spec) {
        return update(manager, defaultVersion, spec);
    }

    ApplyScenario update(String manager, String version, String spec) {
        clockSeconds++;
        ObjectNode before = objectInVersion(version);
        ObjectNode after = before.deepCopy();
        after.set("spec", json(spec));
        ManagedFields.update(before, after, versions(), Manager.updater(manager, version, ""), timestamp());
        object = after;
        object.withObject("/metadata").put("uid", "u");
        return this;
    }

    /** Sets {@code managedFields} explicitly, as a client can. */
    ApplyScenario setManagedFieldsAs(String manager, String managedFields) {
        clockSeconds++;
        ObjectNode before = objectInVersion(defaultVersion);
        ObjectNode after = before.deepCopy();
        after.withObject("/metadata").set("managedFields", json(managedFields));
        ManagedFields.update(before, after, versions(), Manager.updater(manager, defaultVersion, ""), timestamp());
        object = after;
        return this;
    }

    ApplyScenario assertSpec(String spec) {
        assertThat(object.path("spec")).isEqualTo(json(spec));
        return this;
    }

    /** Returns the entries of {@code managedFields} in order, as {@code name Operation version time: paths}. */
    List<String> describeManagers() {
        List<String> all = new ArrayList<>();
        for (JsonNode entry : object.path("metadata").path("managedFields")) {
            Manager manager = Objects.requireNonNull(Manager.parse(entry), "an entry that can be read");
            String time = manager.time().isEmpty() ? "-" : manager.time().substring(17, 19);
            all.add(manager.name() + " " + manager.operation() + " " + manager.apiVersion() + " " + time + ": "
                    + String.join(" ", manager.fields().paths()).replace(".spec.", ""));
        }
        return all;
    }

    ApplyScenario assertOwners(String... expected) {
        assertThat(describeManagers().stream().map(manager -> manager.replaceFirst(" \\S+ [-0-9]+:", ":")))
                .containsExactlyInAnyOrder(expected);
        return this;
    }

    ObjectNode object() {
        return object;
    }

    private static Manager applier(String name, String version) {
        return Manager.applier(name, version, "");
    }

    private ObjectNode objectInVersion(String version) {
        return object.isEmpty() ? emptyObject(version) : object.deepCopy().put("apiVersion", version);
    }

    private static ObjectNode emptyObject(String version) {
        return Json.object().put("apiVersion", version).put("kind", "Thing");
    }

    private static ObjectNode fullObject(String version, String spec) {
        ObjectNode whole = emptyObject(version);
        whole.putObject("metadata").put("name", "thing");
        whole.set("spec", json(spec));
        return whole;
    }

    private Versions versions() {
        return new Versions() {
            @Override
            public @Nullable Type type(String apiVersion) {
                return typesByVersion.get(apiVersion);
            }

            @Override
            public ObjectNode convert(ObjectNode from, String version, String to) {
                return from.deepCopy().put("apiVersion", to);
            }

            @Override
            public FieldSet reset(String apiVersion) {
                return FieldSet.ofFields("status");
            }
        };
    }

    private String timestamp() {
        return "2026-01-01T00:00:%02dZ".formatted(clockSeconds % 60);
    }

    static JsonNode json(String text) {
        return Json.parse(text.replace("'", "\""));
    }

    static ObjectNode parseObject(String text) {
        return (ObjectNode) json(text);
    }
}
