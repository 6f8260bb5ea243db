package io.davit.kinds.codec;

import io.davit.model.json.Json;
import io.davit.model.json.Unicode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/** Resolves plain scalars according to YAML 1.1. */
final class YamlScalar {

    private static final Set<String> NULL_LITERALS = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE_LITERALS =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> FALSE_LITERALS =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Pattern FLOAT_PATTERN =
            Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern NON_FINITE_PATTERN = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final int MAX_DIGITS = 1000;

    private YamlScalar() {}

    static JsonNode stringNode(String value) {
        return StringNode.valueOf(Unicode.text(value));
    }

    static JsonNode resolveBinary(String value) throws YamlBody.InvalidYamlException {
        try {
            byte[] bytes = Base64.getDecoder().decode(value.replaceAll("\\s", ""));
            return stringNode(new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new YamlBody.InvalidYamlException("yaml: !!binary value contains invalid base64 data");
        }
    }

    /** Resolves a scalar with an explicit tag. */
    static JsonNode resolveTagged(String value, String tag) throws YamlBody.InvalidYamlException {
        JsonNode read = resolvePlain(value);
        if (read.isString()) {
            throw new YamlBody.InvalidYamlException("yaml: cannot decode !!str `" + value + "` as a !!" + tag);
        }
        return read;
    }

    static JsonNode resolvePlain(String value) throws YamlBody.InvalidYamlException {
        if (NULL_LITERALS.contains(value)) {
            return NullNode.getInstance();
        }
        if (TRUE_LITERALS.contains(value)) {
            return BooleanNode.TRUE;
        }
        if (FALSE_LITERALS.contains(value)) {
            return BooleanNode.FALSE;
        }
        char first = value.charAt(0);
        if (first != '-' && first != '+' && first != '.' && (first < '0' || first > '9')) {
            return stringNode(value);
        }
        if (NON_FINITE_PATTERN.matcher(value).matches()) {
            throw new YamlBody.InvalidYamlException("json: unsupported value: " + formatNonFinite(value));
        }
        JsonNode number = value.length() > MAX_DIGITS ? null : resolveNumber(value);
        return number == null ? stringNode(value) : number;
    }

    private static String formatNonFinite(String value) {
        return value.endsWith("n") || value.endsWith("N") ? "NaN" : value.startsWith("-") ? "-Inf" : "+Inf";
    }

    private static @Nullable JsonNode resolveNumber(String value) {
        String stripped = value.replace("_", "");
        BigInteger integer = parseInteger(stripped);
        if (integer != null && (integer.bitLength() < 64 || (integer.signum() > 0 && integer.bitLength() == 64))) {
            return resolveInteger(integer);
        }
        if (!FLOAT_PATTERN.matcher(stripped).matches()) {
            return null;
        }
        double number = Double.parseDouble(stripped);
        if (!Double.isFinite(number)) {
            return null;
        }
        boolean plain = number == Math.rint(number) && Math.abs(number) < 1e21;
        return plain
                ? resolveInteger(new BigDecimal(number).toBigInteger())
                : Json.mapper().getNodeFactory().numberNode(number);
    }

    private static JsonNode resolveInteger(BigInteger value) {
        return value.bitLength() < 32
                ? JsonNodeFactory.instance.numberNode(value.intValueExact())
                : value.bitLength() < 64
                        ? JsonNodeFactory.instance.numberNode(value.longValueExact())
                        : Json.mapper().getNodeFactory().numberNode(value.doubleValue());
    }

    /**
     * Parses a decimal, {@code 0x}, {@code 0b}, {@code 0o} or leading-zero octal integer; returns null for anything
     * else.
     */
    private static @Nullable BigInteger parseInteger(String text) {
        boolean signed = text.startsWith("-") || text.startsWith("+");
        String digits = signed ? text.substring(1) : text;
        int radix = 10;
        if (digits.startsWith("0x") || digits.startsWith("0X")) {
            radix = 16;
        } else if (digits.startsWith("0b") || digits.startsWith("0B")) {
            radix = 2;
        } else if (digits.startsWith("0o") || digits.startsWith("0O")) {
            radix = 8;
        }
        int start = radix == 10 ? 0 : 2;
        if (radix == 10 && digits.length() > 1 && digits.charAt(0) == '0') {
            radix = 8;
        }
        for (int i = start; i < digits.length(); i++) {
            if (Character.digit(digits.charAt(i), radix) < 0) {
                return null;
            }
        }
        if (start == digits.length()) {
            return null;
        }
        BigInteger value = new BigInteger(digits.substring(start), radix);
        return text.startsWith("-") ? value.negate() : value;
    }
}
