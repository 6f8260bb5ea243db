package io.davit.app.server;

import io.davit.kinds.codec.YamlBody;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.write.AppliedBody;
import io.davit.registry.write.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/** Applies manifests directly to the registry. A client would cost each start a second of CPU time and keep its threads. */
final class BundledManifests {

    private BundledManifests() {}

    static List<ObjectNode> read(String manifests) {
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
    static void apply(Registry registry, ObjectNode object, String manager, boolean force) {
        registry.writer()
                .apply(
                        target(registry, object),
                        new AppliedBody(object, List.of()),
                        force,
                        WriteOptions.system(manager));
    }

    private static ResourceTarget target(Registry registry, ObjectNode object) {
        GroupVersionKind kind = GroupVersion.parse(object.path("apiVersion").asString())
                .kind(object.path("kind").asString());
        ServedVersion served = Objects.requireNonNull(registry.catalog().find(kind), () -> kind + " is not served");
        return ResourceTarget.of(
                served, Meta.of(object).namespace(), Meta.of(object).name());
    }
}
