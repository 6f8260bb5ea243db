package io.davit.registry.admission.events;

import io.davit.registry.admission.Attributes;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A rate limit for Events.
 *
 * @param perSecond the sustained rate
 * @param burst the burst size
 * @param remembered how many namespaces, users or objects are tracked
 */
public record EventLimit(Type type, int perSecond, int burst, int remembered) {

    /** The key by which Events are grouped. */
    public enum Type {
        SERVER("Server"),
        NAMESPACE("Namespace"),
        USER("User"),
        SOURCE_AND_OBJECT("SourceAndObject");

        private final String value;

        Type(String value) {
            this.value = value;
        }

        String keyOf(Attributes attributes, ObjectNode event) {
            return switch (this) {
                case SERVER -> "";
                case NAMESPACE -> attributes.target().namespace();
                case USER -> attributes.caller().name();
                case SOURCE_AND_OBJECT -> sourceAndObjectKey(event);
            };
        }

        private static String sourceAndObjectKey(ObjectNode event) {
            JsonNode source = event.path("source");
            JsonNode object = event.path("involvedObject");
            return Stream.of(
                            source.path("component"),
                            source.path("host"),
                            object.path("kind"),
                            object.path("namespace"),
                            object.path("name"),
                            object.path("uid"),
                            object.path("apiVersion"))
                    .map(each -> each.asString(""))
                    .collect(Collectors.joining());
        }

        /** Returns the name used in configuration files. */
        @Override
        public String toString() {
            return value;
        }
    }
}
