package io.davit.patch.managed;

import io.davit.patch.fields.FieldSet;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Maps the ownership of an object's replicas field to and from its Scale subresource. Entries recorded for a write to
 * the Scale have no timestamp.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/autoscaling-resources/scale-v1/">Scale</a>
 */
public final class ScaleOwnership {

    /** The API version of every Scale. */
    public static final String API_VERSION = "autoscaling/v1";

    private static final FieldSet SCALE_REPLICAS_FIELD = FieldSet.ofFields("spec.replicas");

    private final FieldManagers managers;
    private final Map<String, FieldSet> replicasPathByVersion;

    private ScaleOwnership(FieldManagers managers, Map<String, FieldSet> replicasPathByVersion) {
        this.managers = managers;
        this.replicasPathByVersion = replicasPathByVersion;
    }

    /**
     * @param managedFields the {@code managedFields} of the scaled object
     * @param paths the path of the replicas field in each version; an empty set for a version that cannot be scaled
     */
    public static ScaleOwnership of(JsonNode managedFields, Map<String, FieldSet> paths) {
        return new ScaleOwnership(
                Objects.requireNonNullElse(FieldManagers.parse(managedFields), FieldManagers.EMPTY), paths);
    }

    /** Returns the {@code managedFields} of the Scale. */
    public ArrayNode ofScale() {
        FieldManagers scalers = FieldManagers.EMPTY;
        for (Manager owner : managers.managers()) {
            if (ownsReplicas(owner)) {
                scalers = scalers.with(new Manager(
                        owner.name(),
                        owner.operation(),
                        API_VERSION,
                        owner.subresource(),
                        owner.time(),
                        SCALE_REPLICAS_FIELD));
            }
        }
        return scalers.toJson();
    }

    /**
     * Returns the {@code managedFields} of the object after its Scale was written.
     *
     * @param ofScale the Scale's {@code managedFields} after the write
     * @param apiVersion the version of the object through which the Scale was written
     */
    public ArrayNode ofObject(JsonNode ofScale, String apiVersion) {
        FieldManagers scalers = Objects.requireNonNullElse(FieldManagers.parse(ofScale), FieldManagers.EMPTY);
        FieldManagers result = managers.mapFields(owner -> {
            FieldSet path = replicasPathByVersion.get(owner.apiVersion());
            if (path == null) {
                return null;
            }
            boolean left = ownsReplicas(owner) && findManager(scalers, owner) == null;
            return left ? owner.fields().difference(path) : owner.fields();
        });
        FieldSet path = Objects.requireNonNullElseGet(replicasPathByVersion.get(apiVersion), FieldSet::new);
        for (Manager scaler : scalers.managers()) {
            Manager owner = findManager(managers, scaler);
            if (owner == null || !ownsReplicas(owner)) {
                Manager created =
                        new Manager(scaler.name(), scaler.operation(), apiVersion, scaler.subresource(), "", path);
                Manager previous = result.get(created.id());
                result = result.with(
                        previous == null
                                ? created
                                : previous.withFields(previous.fields().union(path)));
            }
        }
        return result.toJson();
    }

    private boolean ownsReplicas(Manager owner) {
        FieldSet path = replicasPathByVersion.get(owner.apiVersion());
        return path != null && !owner.fields().intersection(path).isEmpty();
    }

    /** Finds the entry of the same manager, in any API version. */
    private static @Nullable Manager findManager(FieldManagers managers, Manager writer) {
        for (Manager manager : managers.managers()) {
            if (manager.name().equals(writer.name())
                    && manager.operation().equals(writer.operation())
                    && manager.subresource().equals(writer.subresource())) {
                return manager;
            }
        }
        return null;
    }
}
