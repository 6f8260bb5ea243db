package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of an object read from the API server, plus the framework's bookkeeping.
 *
 * <p>The bookkeeping replaces {@code managedFields}, which is often larger than the object, and is never serialized.
 */
public final class ObservedMeta extends ObjectMeta {

    private static final long serialVersionUID = 1;

    private transient long appliedDigest;
    private transient List<String> otherAppliers = List.of();
    private transient StatusManagers statusManagers = StatusManagers.NONE;
    private transient List<Condition> conditions = List.of();
    private transient @Nullable Long observedGeneration;

    ObservedMeta(ObjectMeta source) {
        setAdditionalProperties(source.getAdditionalProperties());
        setAnnotations(source.getAnnotations());
        setCreationTimestamp(source.getCreationTimestamp());
        setDeletionGracePeriodSeconds(source.getDeletionGracePeriodSeconds());
        setDeletionTimestamp(source.getDeletionTimestamp());
        setFinalizers(source.getFinalizers());
        setGenerateName(source.getGenerateName());
        setGeneration(source.getGeneration());
        setLabels(source.getLabels());
        setManagedFields(source.getManagedFields());
        setName(source.getName());
        setNamespace(source.getNamespace());
        setOwnerReferences(source.getOwnerReferences());
        setResourceVersion(source.getResourceVersion());
        setSelfLink(source.getSelfLink());
        setUid(source.getUid());
    }

    /** Returns the object's metadata, first replacing it with an instance of this class if necessary. */
    static ObservedMeta of(HasMetadata object) {
        if (object.getMetadata() instanceof ObservedMeta observed) {
            return observed;
        }
        ObservedMeta created = new ObservedMeta(object.getMetadata());
        object.setMetadata(created);
        return created;
    }

    /** Returns a copy that shares the labels and the other collections. */
    ObservedMeta shallowCopy() {
        ObservedMeta copy = new ObservedMeta(this);
        copy.copyBookkeepingOf(this);
        return copy;
    }

    void copyBookkeepingOf(ObservedMeta source) {
        appliedDigest = source.appliedDigest;
        otherAppliers = source.otherAppliers;
        statusManagers = source.statusManagers;
        conditions = source.conditions;
        observedGeneration = source.observedGeneration;
    }

    /** Conditions of a status whose class has no field for them. */
    public List<Condition> conditions() {
        return conditions;
    }

    /** The status' {@code observedGeneration}, if its class has no field for it. */
    public @Nullable Long observedGeneration() {
        return observedGeneration;
    }

    /**
     * Returns the {@linkplain AppliedFields digest} of the fields that the watching operator applied, or 0 if it
     * applied none.
     */
    public long appliedDigest() {
        return appliedDigest;
    }

    /** Returns the other field managers that have applied the object itself, and not only a subresource. */
    public static List<String> otherAppliersOf(HasMetadata object) {
        return object.getMetadata() instanceof ObservedMeta observed ? observed.otherAppliers : List.of();
    }

    void recordOtherAppliers(List<String> managers) {
        otherAppliers = managers;
    }

    void recordStatus(List<Condition> newConditions, @Nullable Long generation) {
        conditions = newConditions;
        observedGeneration = generation;
    }

    void recordAppliedDigest(long digest) {
        appliedDigest = digest;
    }

    StatusManagers statusManagers() {
        return statusManagers;
    }

    void recordStatusManagers(StatusManagers managers) {
        statusManagers = managers;
    }
}
