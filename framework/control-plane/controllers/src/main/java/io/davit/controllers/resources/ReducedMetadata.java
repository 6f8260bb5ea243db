package io.davit.controllers.resources;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reduces an object's metadata to its identity, owners and deletion state, in as little memory as possible. */
final class ReducedMetadata {

    private ReducedMetadata() {}

    static PartialObjectMetadata reduce(PartialObjectMetadata object) {
        ObjectMeta full = object.getMetadata();
        String namespace =
                full.getNamespace() == null ? null : full.getNamespace().intern();
        ObjectMeta reduced = newMinimalMetadata(namespace, full.getName(), full.getUid(), full.getResourceVersion());
        reduced.setOwnerReferences(orSharedEmptyList(full.getOwnerReferences()));
        reduced.setFinalizers(orSharedEmptyList(full.getFinalizers()));
        reduced.setDeletionTimestamp(full.getDeletionTimestamp());
        CompactMetadata packed = tryCompact(reduced);
        if (packed != null) {
            return packed;
        }
        PartialObjectMetadata small = new PartialObjectMetadata();
        small.setMetadata(reduced);
        return small;
    }

    /** Returns the namespace of a reduced object, without unpacking it. */
    static @Nullable String namespaceOf(PartialObjectMetadata object) {
        return object instanceof CompactMetadata packed
                ? packed.namespace
                : object.getMetadata().getNamespace();
    }

    /**
     * Packs an object's identity. Returns null for an object with more than an identity, because the garbage collector
     * keeps the {@link ObjectMeta} of most of those anyway, and for a UID or version that is not in Kubernetes' format,
     * as an extension server's may be.
     */
    private static @Nullable CompactMetadata tryCompact(ObjectMeta metadata) {
        if (!metadata.getOwnerReferences().isEmpty()
                || !metadata.getFinalizers().isEmpty()
                || metadata.getDeletionTimestamp() != null) {
            return null;
        }
        try {
            UUID uid = UUID.fromString(String.valueOf(metadata.getUid()));
            long revision = Long.parseLong(metadata.getResourceVersion());
            boolean exact = uid.toString().equals(metadata.getUid())
                    && Long.toString(revision).equals(metadata.getResourceVersion());
            return exact ? new CompactMetadata(metadata.getNamespace(), metadata.getName(), uid, revision) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static ObjectMeta newMinimalMetadata(@Nullable String namespace, String name, String uid, String version) {
        ObjectMeta metadata = new ObjectMeta();
        // Empty maps and lists would take more memory than all the rest.
        metadata.setLabels(null);
        metadata.setAnnotations(null);
        metadata.setAdditionalProperties(null);
        metadata.setManagedFields(null);
        metadata.setOwnerReferences(List.of());
        metadata.setFinalizers(List.of());
        metadata.setNamespace(namespace);
        metadata.setName(name);
        metadata.setUid(uid);
        metadata.setResourceVersion(version);
        return metadata;
    }

    private static <T> List<T> orSharedEmptyList(@Nullable List<T> elements) {
        return elements == null || elements.isEmpty() ? List.of() : elements;
    }

    /** An identity with its UID and version as numbers: 56 bytes instead of 216. */
    @SuppressWarnings("serial") // never serialized
    private static final class CompactMetadata extends PartialObjectMetadata {

        private final @Nullable String namespace;
        private final String name;
        private final long uidHigh;
        private final long uidLow;
        private final long revision;

        CompactMetadata(@Nullable String namespace, String name, UUID uid, long revision) {
            this.namespace = namespace;
            this.name = name;
            this.uidHigh = uid.getMostSignificantBits();
            this.uidLow = uid.getLeastSignificantBits();
            this.revision = revision;
        }

        /** Returns a new copy on each call. */
        @Override
        public ObjectMeta getMetadata() {
            return newMinimalMetadata(namespace, name, new UUID(uidHigh, uidLow).toString(), Long.toString(revision));
        }
    }
}
