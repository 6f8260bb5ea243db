package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Introspects a nested class of fabric8's model when its field first occurs. Jackson would introspect every class that
 * a kind can contain, although a Deployment uses few of its probes, affinities and volume sources.
 */
final class LazyModelDeserializer extends JsonDeserializer<Object> {

    private final SettableBeanProperty property;
    private volatile @Nullable JsonDeserializer<Object> delegate;

    private LazyModelDeserializer(SettableBeanProperty property) {
        this.property = property;
    }

    /** Defers the model-typed properties of a model class. */
    static void install(Class<?> type, BeanDeserializerBuilder builder) {
        if (!isModelClass(type)) {
            return;
        }
        List<SettableBeanProperty> properties = new ArrayList<>();
        builder.getProperties().forEachRemaining(properties::add);
        for (SettableBeanProperty property : properties) {
            if (isModelClass(property.getType().getRawClass())
                    && property.getType().isConcrete()
                    && !property.hasValueDeserializer()
                    && !property.hasValueTypeDeserializer()) {
                builder.addOrReplaceProperty(property.withValueDeserializer(new LazyModelDeserializer(property)), true);
            }
        }
    }

    private static boolean isModelClass(Class<?> type) {
        return type.getName().startsWith("io.fabric8.kubernetes.api.model.");
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return resolveDelegate(context).deserialize(parser, context);
    }

    @Override
    public Object getNullValue(DeserializationContext context) throws JsonMappingException {
        return resolveDelegate(context).getNullValue(context);
    }

    private JsonDeserializer<Object> resolveDelegate(DeserializationContext context) throws JsonMappingException {
        JsonDeserializer<Object> resolved = delegate;
        if (resolved == null) {
            resolved = context.findContextualValueDeserializer(property.getType(), property);
            delegate = resolved;
        }
        return resolved;
    }
}
