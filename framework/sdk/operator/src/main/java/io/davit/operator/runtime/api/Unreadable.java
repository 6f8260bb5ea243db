package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.Optional;

/**
 * Marks an object that exists on the API server, but has a value that its Java class cannot hold.
 *
 * <p>The marked object is a placeholder: it has the metadata and the readable fields, so it is never mistaken for a deleted one. It cannot be sent
 * back to the server, which would erase the other fields. Copies made with a builder keep the mark.
 *
 * @param message names the object and the field, such as {@code Link default/a cannot be read: spec.url is not a valid URI}
 * @param status the status as the server has it; a missing node if there is none
 */
@JsonSerialize(using = Unreadable.WriteRejectingSerializer.class)
public record Unreadable(String message, JsonNode status) {

    /** The reason in conditions and Events. */
    public static final String REASON = "Unreadable";

    private static final String MARKER_PROPERTY = "davit.io/unreadable";

    /** Returns the mark if the object is a placeholder. */
    public static Optional<Unreadable> findMarker(HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        return meta != null
                        && meta.getAdditionalProperties() != null
                        && meta.getAdditionalProperties().get(MARKER_PROPERTY) instanceof Unreadable mark
                ? Optional.of(mark)
                : Optional.empty();
    }

    /**
     * Returns the object unless it is a placeholder.
     *
     * @throws KubernetesClientException with the reason {@value #REASON}
     */
    public static <T extends HasMetadata> T requireReadable(T object) {
        Optional<Unreadable> mark = findMarker(object);
        if (mark.isPresent()) {
            String message = mark.get().message();
            throw new KubernetesClientException(
                    message,
                    0,
                    new StatusBuilder().withReason(REASON).withMessage(message).build());
        }
        return object;
    }

    void attachTo(HasMetadata object) {
        object.getMetadata().setAdditionalProperty(MARKER_PROPERTY, this);
    }

    /** Lets a placeholder be converted in memory, but not be written as a request body. */
    static final class WriteRejectingSerializer extends JsonSerializer<Unreadable> {
        @Override
        public void serialize(Unreadable mark, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            if (!(generator instanceof TokenBuffer)) {
                throw JsonMappingException.from(generator, mark.message());
            }
            generator.writeString(mark.message());
        }
    }
}
