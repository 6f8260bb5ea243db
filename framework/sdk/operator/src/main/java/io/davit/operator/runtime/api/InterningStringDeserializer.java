package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Interns short recurring strings such as {@code ClusterFirst}, which make up most of the strings in a cached pod. */
final class InterningStringDeserializer extends StringDeserializer {

    private static final long serialVersionUID = 1;

    private static final int MAX_INTERNED_LENGTH = 48;

    /** Indexed by hash code. No lock is needed: strings are immutable, and a lost entry is simply recreated. */
    private static final @Nullable String[] RECENT_STRINGS = new String[1 << 10];

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        if (!parser.hasToken(JsonToken.VALUE_STRING) || parser.getTextLength() > MAX_INTERNED_LENGTH) {
            return super.deserialize(parser, context);
        }
        String value = parser.getText();
        int slot = value.hashCode() & (RECENT_STRINGS.length - 1);
        String cached = RECENT_STRINGS[slot];
        if (cached != null && cached.equals(value)) {
            return cached;
        }
        RECENT_STRINGS[slot] = value;
        return value;
    }
}
