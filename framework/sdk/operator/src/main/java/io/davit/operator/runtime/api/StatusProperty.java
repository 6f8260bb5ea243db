package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;

/**
 * Reads the status of a custom resource, unless it is the CRD's default {@code {observedGeneration: -1}}. A resource
 * that no operator has seen therefore has no status object, whose fields would all be null.
 */
final class StatusProperty extends SettableBeanProperty.Delegating {

    private static final long serialVersionUID = 1;
    private static final int UNOBSERVED_GENERATION = -1;

    StatusProperty(SettableBeanProperty delegate) {
        super(delegate);
    }

    @Override
    protected SettableBeanProperty withDelegate(SettableBeanProperty other) {
        return new StatusProperty(other);
    }

    /** With {@code @JsonIgnoreProperties(ignoreUnknown = true)}, Jackson would hide the conditions from the framework. */
    @Override
    public SettableBeanProperty withValueDeserializer(JsonDeserializer<?> deserializer) {
        return super.withValueDeserializer(
                deserializer instanceof BeanDeserializerBase bean ? bean.withIgnoreAllUnknown(false) : deserializer);
    }

    @Override
    public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object resource)
            throws IOException {
        TokenBuffer status = context.bufferAsCopyOfValue(parser);
        if (isDefaultStatus(status)) {
            context.setAttribute(
                    KubernetesJson.OBSERVED_GENERATION_FIELD,
                    context.getNodeFactory().numberNode(UNOBSERVED_GENERATION));
            return;
        }
        try (JsonParser buffered = status.asParserOnFirstToken()) {
            super.deserializeAndSet(buffered, context, resource);
        }
    }

    private static boolean isDefaultStatus(TokenBuffer status) throws IOException {
        try (JsonParser parser = status.asParserOnFirstToken()) {
            return KubernetesJson.OBSERVED_GENERATION_FIELD.equals(parser.nextFieldName())
                    && parser.nextLongValue(0) == UNOBSERVED_GENERATION
                    && parser.nextToken() == JsonToken.END_OBJECT;
        }
    }
}
