package io.davit.generator.crd;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes types in a project's kinds, and whether they get their list keys and required fields. The build saves
 * that choice on the class path, so that tests, development mode and other modules generate the same CRDs.
 */
public final class EmbeddedTypes {
    /** The name of the saved file in {@code META-INF/davit}. */
    public static final String FILE_NAME = "strict-embedded-types.json";

    private final @Nullable Boolean setting;
    private final Collection<Class<?>> projectClasses;
    private final Map<Class<?>, Optional<Boolean>> choicesByKind = new HashMap<>();
    private final Map<String, String> namesByField = new HashMap<>();

    /** @param setting null if the project has not decided; a library's kinds then keep the library's choice */
    public EmbeddedTypes(@Nullable Boolean setting, Collection<Class<?>> projectClasses) {
        this.setting = setting;
        this.projectClasses = projectClasses;
    }

    static EmbeddedTypes fromClassPath() {
        return new EmbeddedTypes(null, List.of());
    }

    Optional<Boolean> areStrictIn(Class<?> kind) {
        return choicesByKind.computeIfAbsent(
                kind,
                any -> setting != null || projectClasses.contains(kind)
                        ? Optional.ofNullable(setting)
                        : Optional.ofNullable(Descriptions.loadFromClassPath(kind.getClassLoader(), FILE_NAME)
                                        .get(kind.getName()))
                                .map(Boolean::valueOf));
    }

    void add(SchemaPath path, Class<?> type) {
        namesByField.put(
                CustomResource.getCRDName(path.kind()) + "/" + HasMetadata.getVersion(path.kind()) + path.path(),
                type.getSimpleName());
    }

    /** Returns the Kubernetes type of a field such as {@code cronjobs.example.com/v1.spec.env[*]}, if it has one. */
    public Optional<String> nameAt(String field) {
        return Optional.ofNullable(namesByField.get(field));
    }

    /** Returns the content of the file; empty if there is nothing to save. */
    public Optional<String> toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        choicesByKind.keySet().stream().map(Class::getName).sorted().forEach(kind -> json.put(kind, setting));
        return setting == null || json.isEmpty() ? Optional.empty() : Optional.of(json.toString());
    }
}
