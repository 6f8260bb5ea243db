package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.List;

/**
 * Reads the status of a custom resource, unless it is the CRD's default {@code {observedGeneration: -1}}. A resource
 * that no operator has seen therefore has no status object, whose fields would all be null.
 */
final class StatusProperty extends SettableBeanProperty.Delegating {

    private static final long serialVersionUID = 1;
    private static final int UNOBSERVED_GENERATION = -1;

    /** The number of unreadable values that are dropped one at a time, before whole fields of the status are. */
    private static final int MAX_VALUES_TO_DROP = 100;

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
        } catch (JsonMappingException e) {
            if (!(context.getAttribute(Scheme.class) instanceof Scheme scheme
                    && scheme.hasReportedStatus(resource.getClass()))) {
                throw e;
            }
            try (JsonParser buffered = status.asParserOnFirstToken()) {
                setReadableFields(context.readTree(buffered), e, parser, context, resource);
            }
        }
    }

    /** Leaves out what another release has reported. Readable conditions always stay, because some are records. */
    private void setReadableFields(
            JsonNode status,
            JsonMappingException firstFailure,
            JsonParser parser,
            DeserializationContext context,
            Object resource)
            throws IOException {
        JsonMappingException failure = firstFailure;
        for (int dropped = 0; !failure.getPath().isEmpty(); dropped++) {
            List<JsonMappingException.Reference> path = failure.getPath();
            int depth = dropped < MAX_VALUES_TO_DROP ? path.size() : 1;
            if ("conditions".equals(path.getFirst().getFieldName())) {
                depth = 2; // one whole condition
            }
            if (depth > path.size() || !ObjectDecoder.removeField(status, path.subList(0, depth))) {
                break;
            }
            try (JsonParser remaining = status.traverse(parser.getCodec())) {
                remaining.nextToken();
                super.deserializeAndSet(remaining, context, resource);
                return;
            } catch (JsonMappingException e) {
                failure = e;
            }
        }
        throw firstFailure;
    }

    private static boolean isDefaultStatus(TokenBuffer status) throws IOException {
        try (JsonParser parser = status.asParserOnFirstToken()) {
            return KubernetesJson.OBSERVED_GENERATION_FIELD.equals(parser.nextFieldName())
                    && parser.nextLongValue(0) == UNOBSERVED_GENERATION
                    && parser.nextToken() == JsonToken.END_OBJECT;
        }
    }
}
