package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/** The CRD that the build has packaged with a resource class. */
public final class PackagedCrd {
    private PackagedCrd() {}

    public static <T> Optional<T> find(Class<?> kind, Class<T> representation) {
        try (InputStream crd =
                kind.getResourceAsStream("/META-INF/fabric8/" + HasMetadata.getFullResourceName(kind) + "-v1.yml")) {
            return Optional.ofNullable(crd).map(yaml -> new KubernetesSerialization().unmarshal(yaml, representation));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
