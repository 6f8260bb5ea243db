package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.ContextAttributes;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a mapper knows about the application's own kinds, in order to read what other releases have written. Like
 * client-go's type of this name, it is filled at startup.
 */
public final class Scheme {
    private final Set<Class<?>> kindsWithReportedStatus = ConcurrentHashMap.newKeySet();
    private volatile VersionConverter converter = VersionConverter.NONE;

    private Scheme() {}

    static void attachTo(ObjectMapper mapper) {
        mapper.setDefaultAttributes(ContextAttributes.getEmpty().withSharedAttribute(Scheme.class, new Scheme()));
    }

    /** @param mapper that of a {@link KubernetesJson} */
    public static Scheme of(ObjectMapper mapper) {
        return (Scheme) mapper.getDeserializationConfig().getAttributes().getAttribute(Scheme.class);
    }

    /** Declares that the application writes the status of a kind, so that a value which it cannot read is replaced. */
    public void addReportedStatus(Class<?> kind) {
        kindsWithReportedStatus.add(kind);
    }

    boolean hasReportedStatus(Class<?> kind) {
        return kindsWithReportedStatus.contains(kind);
    }

    public void setConverter(VersionConverter converter) {
        this.converter = converter;
    }

    /** Returns a stored resource in the version of the class, or nothing if it cannot be converted completely. */
    public Optional<ObjectNode> inVersionOf(Class<?> kind, ObjectNode stored) {
        return stored.path("apiVersion").asText().equals(HasMetadata.getApiVersion(kind))
                ? Optional.of(stored)
                : converter
                        .tryConvert(stored, kind)
                        .filter(converted ->
                                UnconvertedValue.findProblem(converted).isEmpty());
    }
}
