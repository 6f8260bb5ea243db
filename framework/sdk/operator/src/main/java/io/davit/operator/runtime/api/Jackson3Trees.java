package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lets the Jackson 2 of the Kubernetes client read and write the trees of Jackson 3, which Spring Boot applications have. Needs Jackson 3. */
final class Jackson3Trees {

    private Jackson3Trees() {}

    static void registerWith(SimpleModule module) {
        module.addDeserializer(JsonNode.class, new TreeDeserializer<>(JsonNode.class));
        module.addDeserializer(ObjectNode.class, new TreeDeserializer<>(ObjectNode.class));
        module.addDeserializer(ArrayNode.class, new TreeDeserializer<>(ArrayNode.class));
        module.addSerializer(JsonNode.class, new TreeSerializer());
    }

    private static final class TreeDeserializer<N extends JsonNode> extends JsonDeserializer<N> {

        private final Class<N> type;

        TreeDeserializer(Class<N> type) {
            this.type = type;
        }

        @Override
        public N deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode tree = JsonMapper.shared().valueToTree(context.readValue(parser, Object.class));
            return type.isInstance(tree)
                    ? type.cast(tree)
                    : context.reportInputMismatch(type, "not a %s", type.getSimpleName());
        }
    }

    private static final class TreeSerializer extends JsonSerializer<JsonNode> {
        @Override
        public void serialize(JsonNode tree, JsonGenerator generator, SerializerProvider provider) throws IOException {
            provider.defaultSerializeValue(JsonMapper.shared().convertValue(tree, Object.class), generator);
        }
    }
}
