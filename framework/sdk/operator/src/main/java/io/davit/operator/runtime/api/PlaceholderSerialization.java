package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.Set;

/**
 * Makes fabric8's informers decode each object separately, so that one that cannot be deserialized becomes an {@link
 * Unreadable} placeholder.
 */
public final class PlaceholderSerialization {

    private PlaceholderSerialization() {}

    /** Returns a serialization that decodes these types with placeholders, and otherwise behaves like {@code json}. */
    public static KubernetesSerialization newSerialization(KubernetesJson json, Set<Class<?>> types) {
        BeanDeserializerModifier modifier = new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription description, JsonDeserializer<?> deserializer) {
                Class<?> type = description.getBeanClass();
                return types.contains(type)
                        ? new PlaceholderDeserializer(deserializer, json.mapper(), type.asSubclass(HasMetadata.class))
                        : deserializer;
            }
        };
        ObjectMapper mapper = json.mapper().copy();
        mapper.registerModule(new SimpleModule("placeholders").setDeserializerModifier(modifier));
        return new KubernetesSerialization(mapper, true);
    }

    private static final class PlaceholderDeserializer extends DelegatingDeserializer {

        private static final long serialVersionUID = 1;

        private final ObjectMapper strictMapper;
        private final Class<? extends HasMetadata> type;

        PlaceholderDeserializer(
                JsonDeserializer<?> delegate, ObjectMapper strictMapper, Class<? extends HasMetadata> type) {
            super(delegate);
            this.strictMapper = strictMapper;
            this.type = type;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
            return new PlaceholderDeserializer(delegate, strictMapper, type);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            TokenBuffer object = context.bufferAsCopyOfValue(parser);
            try (JsonParser buffered = object.asParserOnFirstToken()) {
                return super.deserialize(buffered, context);
            } catch (IOException | RuntimeException e) {
                byte[] source = strictMapper.writeValueAsBytes(object);
                return new ObjectDecoder<>(strictMapper, type).decode(source, 0, source.length);
            }
        }
    }
}
