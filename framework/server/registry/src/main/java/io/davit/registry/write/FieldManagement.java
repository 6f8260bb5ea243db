package io.davit.registry.write;

import io.davit.model.meta.Meta;
import io.davit.patch.managed.ManagedFields;
import io.davit.patch.managed.Manager;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.VersionCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tracks field ownership in managedFields. Internal writes without a field manager leave them unchanged. */
record FieldManagement(Catalog catalog) {

    /**
     * Updates the managed fields of an object in its working form.
     *
     * @param old the existing object; null for a create
     * @param timestamp the current timestamp
     */
    void updateManagedFields(
            ResourceTarget target,
            @Nullable ObjectNode old,
            ObjectNode object,
            WriteOptions options,
            String timestamp) {
        if (options.fieldManager().isEmpty()) {
            return;
        }
        ServedVersion servedVersion = target.servedVersion();
        VersionCodec codec = servedVersion.codec();
        ObjectNode before = old == null ? codec.emptyObject() : codec.workingToServed(old.deepCopy());
        ObjectNode after = codec.workingToServed(object.deepCopy());
        JsonNode sent = object.path("metadata").get("managedFields");
        if (sent != null) {
            // an empty list is significant here, and conversion and defaulting would drop it
            Meta.of(after).node().set("managedFields", sent);
        }
        Manager writer = Manager.updater(
                options.fieldManager(), servedVersion.definition().kind().apiVersion(), target.subresource());
        ManagedFields.update(before, after, new KindVersions(target, catalog), writer, timestamp);
        JsonNode managers = after.path("metadata").get("managedFields");
        if (managers == null) {
            Meta.of(object).node().remove("managedFields");
        } else {
            Meta.of(object).node().set("managedFields", managers);
        }
    }

    /** Returns the update for a server-side apply. */
    ObjectUpdater createApplyUpdater(
            ResourceTarget target, AppliedBody body, boolean force, WriteOptions options, String timestamp) {
        return new ApplyUpdater(target, body, force, options, new KindVersions(target, catalog), timestamp);
    }
}
