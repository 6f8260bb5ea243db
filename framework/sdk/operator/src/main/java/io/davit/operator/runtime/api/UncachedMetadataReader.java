package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads an object's metadata from the API server, for decisions that must not rest on a cache. It needs only the permission to list. */
public final class UncachedMetadataReader {

    private UncachedMetadataReader() {}

    /** Returns the field selector for one name. */
    public static String nameSelector(String name) {
        return "metadata.name=" + name.replaceAll("[\\\\,=]", "\\\\$0");
    }

    /** Returns the path of a list that has only this object. */
    public static String listPath(Kind<?> kind, @Nullable String namespace, String name) {
        return kind.path(namespace) + "?fieldSelector=" + URLEncoder.encode(nameSelector(name), StandardCharsets.UTF_8);
    }

    /** Returns the object's metadata; empty if it does not exist. */
    public static Optional<ObjectMeta> fetch(ApiClient api, Kind<?> kind, @Nullable String namespace, String name) {
        return api.list(listPath(kind, namespace, name), PartialObjectMetadata.class).items().stream()
                .map(PartialObjectMetadata::getMetadata)
                .findFirst();
    }
}
