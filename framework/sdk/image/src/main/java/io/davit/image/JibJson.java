package io.davit.image;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.cloud.tools.jib.json.JsonTemplateMapper;
import java.lang.reflect.Field;

/**
 * Makes Jib ignore unknown properties, as the OCI image specification requires. It would reject {@code data} in the
 * manifests of Docker Official Images, and {@code artifactType} in the indexes that Docker writes.
 *
 * @see <a href="https://github.com/opencontainers/image-spec/blob/main/considerations.md#extensibility">Extensibility</a>
 */
final class JibJson {

    private JibJson() {}

    /** Jib has no setting for this, and reads all JSON with one private mapper. */
    static void ignoreUnknownProperties() {
        try {
            Field mapper = JsonTemplateMapper.class.getDeclaredField("objectMapper");
            mapper.setAccessible(true);
            ((ObjectMapper) mapper.get(null)).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Jib is not supported", e);
        }
    }
}
