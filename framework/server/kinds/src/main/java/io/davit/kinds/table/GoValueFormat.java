package io.davit.kinds.table;

import io.davit.model.json.Json;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Formats values as Go prints them: integers in full, and very large or very small numbers with an exponent. */
final class GoValueFormat {

    private GoValueFormat() {}

    static String format(JsonNode value) {
        if (value.isString()) {
            return value.stringValue();
        }
        return value.isNumber() && !value.isIntegralNumber()
                ? formatNumber(value.doubleValue(), -4)
                : value.asString("");
    }

    /** Returns compact JSON with sorted keys. */
    static String toJson(JsonNode value) {
        StringBuilder text = new StringBuilder();
        appendJson(value, text);
        return text.toString();
    }

    private static void appendJson(JsonNode value, StringBuilder text) {
        if (value.isObject()) {
            Map<String, JsonNode> sorted = new TreeMap<>();
            value.properties().forEach(e -> sorted.put(e.getKey(), e.getValue()));
            String separator = "{";
            for (Map.Entry<String, JsonNode> each : sorted.entrySet()) {
                text.append(separator).append(quote(each.getKey())).append(':');
                appendJson(each.getValue(), text);
                separator = ",";
            }
            text.append(sorted.isEmpty() ? "{}" : "}");
        } else if (value.isArray()) {
            text.append('[');
            for (Iterator<JsonNode> all = value.iterator(); all.hasNext(); ) {
                appendJson(all.next(), text);
                text.append(all.hasNext() ? "," : "");
            }
            text.append(']');
        } else if (value.isString()) {
            text.append(quote(value.stringValue()));
        } else if (value.isNumber() && !value.isIntegralNumber()) {
            text.append(formatNumber(value.doubleValue(), -6));
        } else {
            text.append(Json.text(value));
        }
    }

    private static String quote(String text) {
        return Json.quote(text).replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
    }

    private static String formatNumber(double value, int minPlainExponent) {
        if (value == 0) {
            return "0";
        }
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = exact.precision() - exact.scale() - 1;
        if (exponent >= minPlainExponent && exponent < 21) {
            return exact.toPlainString();
        }
        String digits = exact.unscaledValue().abs().toString();
        String fraction = digits.length() > 1 ? "." + digits.substring(1) : "";
        String sign = exact.signum() < 0 ? "-" : "";
        String power = (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
        return sign + digits.charAt(0) + fraction + "e" + (exponent < 0 ? "-" : "+") + power;
    }
}
