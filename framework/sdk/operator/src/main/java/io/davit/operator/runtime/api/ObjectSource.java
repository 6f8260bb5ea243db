package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A source of the current objects of a kind. */
public interface ObjectSource {

    <T extends HasMetadata> List<T> list(Class<T> kind);

    /** Finds one object; empty if it does not exist. */
    default <T extends HasMetadata> Optional<T> find(Class<T> kind, @Nullable String namespace, String name) {
        return list(kind).stream()
                .filter(each -> Objects.equals(each.getMetadata().getNamespace(), namespace)
                        && each.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** Reads from an API server. */
    @FunctionalInterface
    interface Server {

        /** Returns the JSON response for a path. */
        InputStream read(String path);
    }

    /** Returns a source that queries the API server on every call. */
    static ObjectSource of(Server server) {
        ObjectMapper json = new KubernetesJson().mapper();
        return new ObjectSource() {
            @Override
            public <T extends HasMetadata> List<T> list(Class<T> kind) {
                return listItems(kind, Kind.of(kind).path(null));
            }

            @Override
            public <T extends HasMetadata> Optional<T> find(Class<T> kind, @Nullable String namespace, String name) {
                return listItems(
                                kind,
                                Kind.of(kind).path(namespace) + "?fieldSelector=metadata.name%3D"
                                        + URLEncoder.encode(name, StandardCharsets.UTF_8))
                        .stream()
                        .findFirst();
            }

            private <T extends HasMetadata> List<T> listItems(Class<T> kind, String path) {
                try (InputStream response = server.read(path)) {
                    return ListPage.read(response.readAllBytes(), json, kind).items();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }
}
