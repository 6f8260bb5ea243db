package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Metadata of an object that came from the API server, with what the framework needs to know of it beside them.
 *
 * <p>It takes the place of the list of managed fields, which often is larger than the object. None of it is ever sent.
 */
public final class ObservedMeta extends ObjectMeta {

    private static final long serialVersionUID = 1;

    private transient long appliedDigest;
    private transient List<Condition> conditions = List.of();
    private transient @Nullable Long observedGeneration;

    ObservedMeta(ObjectMeta from) {
        setAdditionalProperties(from.getAdditionalProperties());
        setAnnotations(from.getAnnotations());
        setCreationTimestamp(from.getCreationTimestamp());
        setDeletionGracePeriodSeconds(from.getDeletionGracePeriodSeconds());
        setDeletionTimestamp(from.getDeletionTimestamp());
        setFinalizers(from.getFinalizers());
        setGenerateName(from.getGenerateName());
        setGeneration(from.getGeneration());
        setLabels(from.getLabels());
        setManagedFields(from.getManagedFields());
        setName(from.getName());
        setNamespace(from.getNamespace());
        setOwnerReferences(from.getOwnerReferences());
        setResourceVersion(from.getResourceVersion());
        setSelfLink(from.getSelfLink());
        setUid(from.getUid());
    }

    /** The present metadata of the object, or new ones that take their place. */
    static ObservedMeta of(HasMetadata object) {
        if (object.getMetadata() instanceof ObservedMeta known) {
            return known;
        }
        ObservedMeta made = new ObservedMeta(object.getMetadata());
        object.setMetadata(made);
        return made;
    }

    /** Conditions of a status whose class has no field for them. */
    public List<Condition> conditions() {
        return conditions;
    }

    /** The status' {@code observedGeneration}, if its class has no field for it. */
    public @Nullable Long observedGeneration() {
        return observedGeneration;
    }

    /** The {@linkplain AppliedFields digest} of the fields that the watching operator applied; 0 where it applied none. */
    public long appliedDigest() {
        return appliedDigest;
    }

    void status(List<Condition> givenConditions, @Nullable Long generation) {
        conditions = givenConditions;
        observedGeneration = generation;
    }

    void applied(long digest) {
        appliedDigest = digest;
    }
}
