package io.davit.operator.runtime.informer;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds only the identity, version and labels of each object. Annotations are dropped because {@code kubectl apply}
 * copies the entire object into one.
 */
final class MetadataStorage implements Storage<PartialObjectMetadata> {

    private record Entry(
            @Nullable String namespace, String name, String uid, String resourceVersion, Map<String, String> labels)
            implements Supplier<PartialObjectMetadata> {

        @Override
        public PartialObjectMetadata get() {
            ObjectMeta meta = new ObjectMeta();
            meta.setNamespace(namespace);
            meta.setName(name);
            meta.setUid(uid);
            meta.setResourceVersion(resourceVersion);
            meta.setLabels(labels);
            PartialObjectMetadata object = new PartialObjectMetadata();
            object.setMetadata(meta);
            return object;
        }
    }

    @Override
    public Supplier<PartialObjectMetadata> store(PartialObjectMetadata object, ByteBuffer json, int cachedCount) {
        ObjectMeta meta = object.getMetadata();
        return new Entry(
                meta.getNamespace(),
                meta.getName(),
                meta.getUid(),
                meta.getResourceVersion(),
                Map.copyOf(Objects.requireNonNullElse(meta.getLabels(), Map.of())));
    }

    @Override
    public long firstPageSize() {
        return SMALL_PAGE_SIZE;
    }
}
