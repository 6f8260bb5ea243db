package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Skips the {@code fieldsV1} of managed fields entries with the Update operation. They are often half of an object, and
 * operators need only the Apply entries.
 */
final class UpdateEntrySkippingDeserializer extends DelegatingDeserializer {

    private static final long serialVersionUID = 1;

    UpdateEntrySkippingDeserializer(JsonDeserializer<?> delegate) {
        super(delegate);
    }

    static ObjectReader enableSkipping(ObjectReader reader) {
        return reader.withAttribute(UpdateEntrySkippingDeserializer.class, true);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
        return new UpdateEntrySkippingDeserializer(delegate);
    }

    /** If the operation follows the fields, as in custom resources, the fields are parsed. */
    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        if (context.getAttribute(UpdateEntrySkippingDeserializer.class) != null
                && parser.isExpectedStartObjectToken()
                && parser.getParsingContext().getParent().getCurrentValue() instanceof ManagedFieldsEntry entry
                && "Update".equals(entry.getOperation())) {
            parser.skipChildren();
            return null;
        }
        return super.deserialize(parser, context);
    }
}
