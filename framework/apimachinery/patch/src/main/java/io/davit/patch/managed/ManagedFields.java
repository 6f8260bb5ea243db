package io.davit.patch.managed;

import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.typed.Type;
import io.davit.patch.typed.Typed;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maintains an object's {@code managedFields}: decodes them, updates them for a write, and encodes them.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management">Field
 *     management</a>
 */
public final class ManagedFields {

    private static final String MANAGED_FIELDS_KEY = "managedFields";
    private static final String BEFORE_FIRST_APPLY_MANAGER = "before-first-apply";

    /** Fields without an owner: those that the server sets, and those that identify the object. */
    private static final FieldSet UNOWNED_FIELDS = FieldSet.ofFields(
            "apiVersion",
            "kind",
            "metadata",
            "metadata.name",
            "metadata.namespace",
            "metadata.creationTimestamp",
            "metadata.deletionTimestamp",
            "metadata.deletionGracePeriodSeconds",
            "metadata.selfLink",
            "metadata.uid",
            "metadata.clusterName",
            "metadata.generation",
            "metadata.managedFields",
            "metadata.resourceVersion");

    private static final BiPredicate<JsonNode, JsonNode> EQUAL_IGNORING_TIMESTAMPS = (first, second) -> {
        if (first.size() != second.size()) {
            return false;
        }
        for (int i = 0; i < first.size(); i++) {
            if (!equalExceptFor(first.get(i), second.get(i), "time", (before, after) -> true)) {
                return false;
            }
        }
        return true;
    };

    private ManagedFields() {}

    /**
     * Records field ownership in the new object after a create, a PUT or a non-apply PATCH.
     *
     * <p>An object without managed fields stays without them on update. Entries sent by the client replace the current
     * ones, malformed entries are ignored, and an empty list or a single empty entry clears them.
     *
     * @param before the old object in the request's version, or the kind's empty object for a create
     * @param after the requested object with defaults, which is modified in place
     * @param timestamp the current timestamp
     */
    public static void update(
            ObjectNode before, ObjectNode after, Versions versions, Manager writer, String timestamp) {
        boolean isNew = before.path("metadata").path("uid").asString("").isEmpty();
        FieldManagers existing =
                writer.subresource().isEmpty() ? managersFromRequest(before, after) : readManagers(before);
        getOrCreateMetadata(after).remove(MANAGED_FIELDS_KEY);
        if (existing.isEmpty() && !isNew) {
            return;
        }
        try {
            writeManagers(
                    after,
                    UpdateEntryLimit.capUpdateEntries(
                            managersAfterUpdate(before, after, versions, writer, timestamp, existing)));
        } catch (ApiException e) {
            // entries in an unreadable version would block every write, so an update resets them
            getOrCreateMetadata(after).remove(MANAGED_FIELDS_KEY);
        }
    }

    private static FieldManagers managersAfterUpdate(
            ObjectNode before,
            ObjectNode after,
            Versions versions,
            Manager writer,
            String timestamp,
            FieldManagers existing) {
        Type type = typeForVersion(versions, writer.apiVersion());
        OwnershipUpdater.UpdateResult updated = new OwnershipUpdater(versions)
                .update(
                        new Typed(before, type, writer.apiVersion()),
                        new Typed(after, type, writer.apiVersion()),
                        existing);
        FieldSet written = updated.changedFields().difference(UNOWNED_FIELDS);
        if (written.isEmpty()) {
            return updated.otherManagers();
        }
        Manager previous = updated.otherManagers().get(writer.id());
        FieldSet all = previous == null ? written : written.union(previous.fields());
        return updated.otherManagers().with(writer.withFields(all).withTime(timestamp));
    }

    /**
     * Returns the result of a server-side apply, with updated managers.
     *
     * @param live the old object in the request's version, or the kind's empty object for a create
     * @param empty the kind's empty object
     * @param timestamp the current timestamp
     * @throws ApiException a conflict with one cause per field that others own, unless forced; a bad request if the
     *     object does not match its schema
     */
    public static ObjectNode apply(
            ObjectNode live,
            ObjectNode applied,
            ObjectNode empty,
            Versions versions,
            Manager applier,
            boolean force,
            String timestamp) {
        Type type = typeForVersion(versions, applier.apiVersion());
        FieldManagers current = FieldManagers.parse(live.path("metadata").path(MANAGED_FIELDS_KEY));
        if (current == null) {
            throw ApiException.badRequest("failed to decode managed fields");
        }
        if (current.isEmpty()) {
            Manager before = Manager.updater(BEFORE_FIRST_APPLY_MANAGER, applier.apiVersion(), applier.subresource());
            current = managersAfterUpdate(empty, live, versions, before, timestamp, current);
        }
        validateAppliedObject(applied, type, applier.apiVersion());
        Typed from = new Typed(live, type, applier.apiVersion());
        OwnershipUpdater.ApplyResult outcome = computeApplyResult(
                from, new Typed(applied, type, applier.apiVersion()), versions, current, applier, force);
        Typed merged = outcome.object();
        ObjectNode result = (merged == null ? live : merged.object()).deepCopy();
        FieldManagers managers =
                outcome.managers().mapFieldsOf(applier.id(), fields -> fields.difference(UNOWNED_FIELDS));
        Manager existing = managers.get(applier.id());
        if (merged != null && existing != null) {
            managers = managers.with(existing.withTime(timestamp));
        }
        writeManagers(result, managers);
        LastAppliedConfiguration.updateAnnotation(result, applied, applier);
        return result;
    }

    private static void validateAppliedObject(ObjectNode applied, Type type, String apiVersion) {
        JsonNode sent = applied.path("metadata").path(MANAGED_FIELDS_KEY);
        if (!sent.isMissingNode() && !sent.isNull()) {
            throw ApiException.badRequest("metadata.managedFields must be nil");
        }
        List<String> errors = new Typed(applied, type, apiVersion).complaints();
        if (!errors.isEmpty()) {
            String all = errors.size() == 1 ? errors.getFirst() : "errors:\n  " + String.join("\n  ", errors);
            throw new ApiException(
                    Reason.UNKNOWN,
                    Reason.BAD_REQUEST.code(),
                    "failed to create typed patch object (" + describe(applied) + "): " + all,
                    Details.NONE);
        }
    }

    private static String describe(ObjectNode object) {
        JsonNode metadata = object.path("metadata");
        String version = object.path("apiVersion").asString("");
        return metadata.path("namespace").asString("") + "/"
                + metadata.path("name").asString("") + "; "
                + (version.contains("/") ? version : "/" + version) + ", Kind="
                + object.path("kind").asString("");
    }

    private static OwnershipUpdater.ApplyResult computeApplyResult(
            Typed live, Typed applied, Versions versions, FieldManagers existing, Manager applier, boolean force) {
        OwnershipUpdater ownership = new OwnershipUpdater(versions);
        try {
            return ownership.apply(live, applied, existing, applier, force);
        } catch (ApplyConflictException conflicts) {
            ApplyConflictException left =
                    conflicts.excludingFields(LastAppliedConfiguration.fieldsKubectlMayTakeOver(live, applier));
            if (left != null) {
                throw left.toApiException();
            }
        }
        try {
            return ownership.apply(live, applied, existing, applier, true);
        } catch (ApplyConflictException impossible) {
            throw new IllegalStateException("a forced apply cannot have conflicts", impossible);
        }
    }

    private static Type typeForVersion(Versions versions, String apiVersion) {
        Type type = versions.type(apiVersion);
        if (type == null) {
            throw new IllegalStateException("no type for the version of the request, " + apiVersion);
        }
        return type;
    }

    /** Returns whether two objects differ only in the timestamps of their managed fields. */
    public static boolean differOnlyInTimes(ObjectNode one, ObjectNode other) {
        return equalExceptFor(
                one,
                other,
                "metadata",
                (first, second) -> equalExceptFor(first, second, MANAGED_FIELDS_KEY, EQUAL_IGNORING_TIMESTAMPS));
    }

    /** Returns whether two objects are equal, using a custom comparison for one field. */
    private static boolean equalExceptFor(
            JsonNode one, JsonNode other, String field, BiPredicate<JsonNode, JsonNode> comparison) {
        if (!(one instanceof ObjectNode first) || !(other instanceof ObjectNode second)) {
            return one.equals(other);
        }
        Set<String> names = new HashSet<>(first.propertyNames());
        names.addAll(second.propertyNames());
        return names.stream()
                .allMatch(name -> name.equals(field)
                        ? comparison.test(first.path(name), second.path(name))
                        : first.path(name).equals(second.path(name)));
    }

    /** Returns the managers that the client sent, if they are valid. */
    private static FieldManagers managersFromRequest(ObjectNode before, ObjectNode after) {
        JsonNode sent = after.path("metadata").path(MANAGED_FIELDS_KEY);
        if (sent.isArray()
                && (sent.isEmpty() || (sent.size() == 1 && sent.get(0).isEmpty()))) {
            return FieldManagers.EMPTY;
        }
        FieldManagers managers = FieldManagers.parse(sent);
        return managers == null || managers.isEmpty() ? readManagers(before) : managers;
    }

    private static FieldManagers readManagers(ObjectNode object) {
        @Nullable
        FieldManagers managers = FieldManagers.parse(object.path("metadata").path(MANAGED_FIELDS_KEY));
        return managers == null ? FieldManagers.EMPTY : managers;
    }

    private static void writeManagers(ObjectNode object, FieldManagers managers) {
        if (managers.isEmpty()) {
            getOrCreateMetadata(object).remove(MANAGED_FIELDS_KEY);
        } else {
            getOrCreateMetadata(object).set(MANAGED_FIELDS_KEY, managers.toJson());
        }
    }

    private static ObjectNode getOrCreateMetadata(ObjectNode object) {
        if (object.get("metadata") instanceof ObjectNode existing) {
            return existing;
        }
        ObjectNode created = Json.object();
        object.set("metadata", created);
        return created;
    }
}
