package io.davit.assembly;

import io.davit.kinds.codec.YamlBody;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.meta.Meta;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.write.AppliedBody;
import io.davit.registry.write.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Applies manifests directly to the registry. A client would cost each start a second of CPU time and keep its threads. */
public final class BundledManifests {

    private BundledManifests() {}

    public static List<ObjectNode> parse(String manifests) {
        try {
            return YamlBody.readAll(manifests.getBytes(StandardCharsets.UTF_8)).stream()
                    .map(YamlBody::root)
                    .filter(ObjectNode.class::isInstance)
                    .map(ObjectNode.class::cast)
                    .toList();
        } catch (YamlBody.InvalidYamlException e) {
            throw new IllegalStateException("a bundled manifest cannot be read: " + e.message(), e);
        }
    }

    /** @param force whether to take over the fields of other field managers, instead of failing with a conflict */
    public static void apply(Registry registry, ObjectNode object, String fieldManager, boolean force) {
        registry.writer()
                .apply(
                        resolveTarget(registry, object),
                        new AppliedBody(object, List.of()),
                        force,
                        WriteOptions.system(fieldManager));
    }

    /**
     * Applies an object at startup. A rejection is only logged, because a user's object may be in the way.
     *
     * @param force whether to overwrite an administrator's changes, instead of leaving the object as it is
     */
    public static void applyOrLog(Registry registry, ObjectNode object, boolean force) {
        try {
            apply(registry, object, "davit", force);
        } catch (ApiException e) {
            if (e.reason() != Reason.CONFLICT) {
                LoggerFactory.getLogger(BundledManifests.class)
                        .warn("Failed to apply {}: {}", apiPath(object), e.getMessage());
            }
        }
    }

    /** Returns the API path of an object whose kind has a regular plural. */
    public static String apiPath(ObjectNode object) {
        String version = object.path("apiVersion").asString();
        Meta meta = Meta.of(object);
        return "/%s/%s%s/%ss/%s"
                .formatted(
                        version.contains("/") ? "apis" : "api",
                        version,
                        meta.namespace().isEmpty() ? "" : "/namespaces/" + meta.namespace(),
                        object.path("kind").asString().toLowerCase(Locale.ROOT),
                        meta.name());
    }

    public static ResourceTarget resolveTarget(Registry registry, ObjectNode object) {
        GroupVersionKind kind = GroupVersion.parse(object.path("apiVersion").asString())
                .kind(object.path("kind").asString());
        ServedVersion servedVersion =
                Objects.requireNonNull(registry.catalog().find(kind), () -> kind + " is not served");
        return ResourceTarget.of(
                servedVersion, Meta.of(object).namespace(), Meta.of(object).name());
    }
}
