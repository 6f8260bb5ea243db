package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** The place of a parameter of a KEDA trigger. */
sealed interface ParameterSource {

    /** Returns the value, or empty if its object is missing or unreadable. */
    Optional<String> read(ConversionContext context);

    /** A key of a Secret or ConfigMap. */
    record DataKey(String kind, String namespace, String name, String key) implements ParameterSource {

        boolean isSecret() {
            return kind.equals("Secret");
        }

        @Override
        public Optional<String> read(ConversionContext context) {
            return context.find(kind, namespace, name).flatMap(this::valueIn);
        }

        private Optional<String> valueIn(JsonNode object) {
            try {
                return Optional.ofNullable(object.path("stringData").path(key).textValue())
                        .or(() -> Optional.ofNullable(
                                        object.path("data").path(key).textValue())
                                .map(text -> isSecret()
                                        ? new String(Base64.getDecoder().decode(text.strip()), StandardCharsets.UTF_8)
                                        : text));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return "the key %s of %s %s".formatted(key, kind, name);
        }
    }

    /** A field of the ScaledObject or of its target. */
    record Literal(String kind, String name, String path, String value) implements ParameterSource {

        @Override
        public Optional<String> read(ConversionContext context) {
            return Optional.of(value);
        }

        @Override
        public String toString() {
            return "%s of %s %s".formatted(path, kind, name);
        }
    }
}
