package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonpCharacterEscapes;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON as Go does for a map. kube-apiserver compares the data of a ControllerRevision byte by byte, and a patch
 * writes it again in this form, so every patch of a revision in another form is rejected.
 *
 * @see <a href="https://github.com/kubernetes/kubernetes/issues/73655">Kubernetes issue 73655</a>
 */
public final class GoJson {

    private static final Comparator<String> BY_UTF_8 =
            Comparator.comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private static final ObjectWriter WRITER = new ObjectMapper()
            .writer()
            .without(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .with(new HtmlEscapes());

    private GoJson() {}

    public static String write(JsonNode value) {
        try {
            return WRITER.writeValueAsString(sorted(value, GoJson::formatIfNumber));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a copy whose keys have the order in which Go writes them. Jackson would sort them by UTF-16 units. */
    public static JsonNode sorted(JsonNode value) {
        return sorted(value, UnaryOperator.identity());
    }

    private static JsonNode sorted(JsonNode value, UnaryOperator<JsonNode> scalars) {
        if (value instanceof ObjectNode object) {
            ObjectNode copy = object.objectNode();
            object.propertyStream()
                    .sorted(Map.Entry.comparingByKey(BY_UTF_8))
                    .forEach(each -> copy.set(each.getKey(), sorted(each.getValue(), scalars)));
            return copy;
        }
        if (value instanceof ArrayNode list) {
            ArrayNode copy = list.arrayNode();
            list.forEach(each -> copy.add(sorted(each, scalars)));
            return copy;
        }
        return scalars.apply(value);
    }

    private static JsonNode formatIfNumber(JsonNode scalar) {
        return scalar.isNumber()
                ? new POJONode(new RawValue(number(new BigDecimal(scalar.asText()).stripTrailingZeros())))
                : scalar;
    }

    /** Kubernetes reads a number as an int64 if it is one, and otherwise as a float64. */
    private static String number(BigDecimal exact) {
        if (exact.scale() <= 0 && exact.toBigInteger().bitLength() < Long.SIZE) {
            return exact.toPlainString();
        }
        BigDecimal rounded = BigDecimal.valueOf(exact.doubleValue()).stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        return exponent >= -6 && exponent < 21
                ? rounded.toPlainString()
                : rounded.movePointLeft(exponent).stripTrailingZeros().toPlainString()
                        + (exponent < 0 ? "e" : "e+")
                        + exponent;
    }

    private static final class HtmlEscapes extends CharacterEscapes {

        private static final long serialVersionUID = 1L;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            "<>&".chars().forEach(each -> codes[each] = ESCAPE_STANDARD);
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return JsonpCharacterEscapes.instance().getEscapeSequence(character);
        }
    }
}
