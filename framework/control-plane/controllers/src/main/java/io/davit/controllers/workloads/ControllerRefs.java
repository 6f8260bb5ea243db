package io.davit.controllers.workloads;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads and builds controller owner references. */
public final class ControllerRefs {

    private static final int MAX_NAME_LENGTH = 253;

    private ControllerRefs() {}

    /**
     * Returns the name of a ReplicaSet or ControllerRevision: the owner's name, truncated if necessary, and the hash.
     */
    public static String revisionName(HasMetadata owner, String hash) {
        String name = owner.getMetadata().getName();
        int maxPrefixLength = MAX_NAME_LENGTH - hash.length() - 1;
        return (name.length() <= maxPrefixLength
                        ? name
                        : name.substring(0, maxPrefixLength).replaceFirst("\\.$", "")) + "-" + hash;
    }

    public static Optional<OwnerReference> controllerOf(HasMetadata object) {
        return ownerReferences(object).stream()
                .filter(reference -> Boolean.TRUE.equals(reference.getController()))
                .findFirst();
    }

    /** Returns whether this owner is the object's controller. */
    public static boolean controls(HasMetadata owner, HasMetadata object) {
        return controllerOf(object)
                .filter(reference ->
                        reference.getUid().equals(owner.getMetadata().getUid()))
                .isPresent();
    }

    /** Returns the controller reference for objects that the owner creates or adopts. */
    public static OwnerReference newControllerRef(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }

    static List<OwnerReference> ownerReferences(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getOwnerReferences(), List.of());
    }
}
