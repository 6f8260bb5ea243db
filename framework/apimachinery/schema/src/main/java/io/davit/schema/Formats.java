package io.davit.schema;

import com.google.re2j.Pattern;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.model.name.Names;
import io.davit.model.text.Durations;
import io.davit.model.text.MailAddress;
import io.davit.model.text.Timestamp;
import io.davit.model.text.UnreadableException;
import io.davit.model.text.Url;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Validates string formats, ignoring hyphens in their names. The known numeric formats are {@code int32}, {@code
 * int64}, {@code float} and {@code double}. Unknown formats are not validated.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation">Formats</a>
 */
public final class Formats {

    private static final Set<String> NUMBER_FORMATS = Set.of("int32", "int64", "float", "double");

    private static final Pattern UUID_PATTERN =
            compileCaseInsensitive("^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$");
    private static final Pattern UUID3_PATTERN =
            compileCaseInsensitive("^[0-9a-f]{8}-?[0-9a-f]{4}-?3[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$");
    private static final Pattern UUID4_PATTERN =
            compileCaseInsensitive("^[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$");
    private static final Pattern UUID5_PATTERN =
            compileCaseInsensitive("^[0-9a-f]{8}-?[0-9a-f]{4}-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$");
    private static final Pattern BSON_OBJECT_ID_PATTERN = compileCaseInsensitive("^[0-9a-f]{24}$");
    private static final Pattern HEX_COLOR_PATTERN = compileCaseInsensitive("^#?([0-9a-f]{3}|[0-9a-f]{6})$");
    private static final Pattern MAC_ADDRESS_PATTERN = compileCaseInsensitive(
            "^([0-9a-f]{2}(:[0-9a-f]{2}){5}|[0-9a-f]{2}(-[0-9a-f]{2}){5}|[0-9a-f]{4}(\\.[0-9a-f]{4}){2}"
                    + "|[0-9a-f]{2}(:[0-9a-f]{2}){7}|[0-9a-f]{2}(-[0-9a-f]{2}){7}|[0-9a-f]{4}(\\.[0-9a-f]{4}){3}"
                    + "|[0-9a-f]{2}(:[0-9a-f]{2}){19}|[0-9a-f]{2}(-[0-9a-f]{2}){19}|[0-9a-f]{4}(\\.[0-9a-f]{4}){9}"
                    + "|[0-9a-f]{12}|[0-9a-f]{16}|[0-9a-f]{40})$");
    private static final String BYTE_VALUE_REGEX = "(0|[1-9][0-9]?|1[0-9]{2}|2[0-4][0-9]|25[0-5])";
    private static final Pattern RGB_COLOR_PATTERN = Pattern.compile("^rgb\\(\\s*" + BYTE_VALUE_REGEX + "\\s*,\\s*"
            + BYTE_VALUE_REGEX + "\\s*,\\s*" + BYTE_VALUE_REGEX + "\\s*\\)$");
    private static final Pattern SSN_PATTERN = Pattern.compile("^[0-9]{3}[- ]?[0-9]{2}[- ]?[0-9]{4}$");
    private static final Pattern CREDIT_CARD_PATTERN =
            Pattern.compile("^(?:4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9][0-9])[0-9]{12}"
                    + "|3[47][0-9]{13}|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35\\d{3})\\d{11})$");
    private static final Pattern TIME_PATTERN =
            Pattern.compile("^[0-9]{2}:[0-9]{2}:[0-9]{2}(.[0-9]+)?(z|[+-][0-9]{2}:[0-9]{2})$");
    /** One label with at most one hyphen, which is its second character; or several labels, the last of letters only. */
    private static final TextPattern HOSTNAME_PATTERN = new TextPattern(
            "^([\\p{L}\\p{S}0-9]-?[\\p{L}\\p{S}0-9]{0,62}|([\\p{L}\\p{S}0-9](-*[\\p{L}\\p{S}0-9])*\\.)+\\p{L}{2,63})$");

    private static final Map<String, Predicate<String>> VALIDATORS_BY_FORMAT = Map.ofEntries(
            Map.entry("bsonobjectid", BSON_OBJECT_ID_PATTERN::matches),
            Map.entry("uri", Url::isRequest),
            Map.entry("email", MailAddress::isOne),
            Map.entry("hostname", Formats::isHostname),
            Map.entry("ipv4", text -> text.indexOf('.') >= 0 && Ip.lenient(text) != null),
            Map.entry("ipv6", text -> text.indexOf(':') >= 0 && Ip.standard(text) != null),
            Map.entry("cidr", text -> Cidr.lenient(text) != null),
            Map.entry("mac", MAC_ADDRESS_PATTERN::matches),
            Map.entry("uuid", UUID_PATTERN::matches),
            Map.entry("uuid3", UUID3_PATTERN::matches),
            Map.entry("uuid4", UUID4_PATTERN::matches),
            Map.entry("uuid5", UUID5_PATTERN::matches),
            Map.entry("isbn", text -> isIsbn10(text) || isIsbn13(text)),
            Map.entry("isbn10", Formats::isIsbn10),
            Map.entry("isbn13", Formats::isIsbn13),
            Map.entry("creditcard", Formats::isCreditCard),
            Map.entry("ssn", text -> text.length() == 11 && SSN_PATTERN.matches(text)),
            Map.entry("hexcolor", HEX_COLOR_PATTERN::matches),
            Map.entry("rgbcolor", RGB_COLOR_PATTERN::matches),
            Map.entry("byte", Formats::isBase64),
            Map.entry("password", text -> true),
            Map.entry("date", Formats::isDate),
            Map.entry("duration", Formats::isDuration),
            Map.entry("datetime", Formats::isDateTime),
            Map.entry("k8sshortname", text -> Names.dns1123Label(text).isEmpty()),
            Map.entry("k8slongname", text -> Names.dns1123Subdomain(text).isEmpty()));

    private Formats() {}

    /** Whether strings of this format are checked. */
    static boolean isSupportedStringFormat(String format) {
        return !format.isEmpty() && VALIDATORS_BY_FORMAT.containsKey(normalize(format));
    }

    /** Whether the format is known for strings or numbers. */
    public static boolean supported(String format) {
        return NUMBER_FORMATS.contains(format) || isSupportedStringFormat(format);
    }

    /** Returns whether a format applies to values of a type, which defaults to string. */
    public static boolean supported(String format, String type) {
        return switch (type) {
            case "", "string" -> isSupportedStringFormat(format) && !NUMBER_FORMATS.contains(format);
            case "integer" -> format.equals("int32") || format.equals("int64");
            case "number" -> format.equals("float") || format.equals("double");
            default -> false;
        };
    }

    /** Returns whether a string matches a format. An unknown format matches any string. */
    public static boolean matches(String format, String value) {
        Predicate<String> check = VALIDATORS_BY_FORMAT.get(normalize(format));
        return check == null || check.test(value);
    }

    private static String normalize(String format) {
        return format.replace("-", "");
    }

    private static Pattern compileCaseInsensitive(String pattern) {
        return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
    }

    private static boolean isHostname(String text) {
        if (byteLength(text) > 255 || !HOSTNAME_PATTERN.foundIn(text)) {
            return false;
        }
        for (String label : text.split("\\.", -1)) {
            if (byteLength(label) > 63) {
                return false;
            }
        }
        return true;
    }

    /** The length in bytes. */
    private static int byteLength(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static boolean isIsbn10(String text) {
        String digits = text.replaceAll("[\\t\\n\\f\\r -]+", "");
        if (!digits.matches("[0-9]{9}[0-9X]")) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < 10; i++) {
            sum += (i + 1) * (digits.charAt(i) == 'X' ? 10 : digits.charAt(i) - '0');
        }
        return sum % 11 == 0;
    }

    private static boolean isIsbn13(String text) {
        String digits = text.replaceAll("[\\t\\n\\f\\r -]+", "");
        if (!digits.matches("[0-9]{13}")) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < 13; i++) {
            sum += (i % 2 == 0 ? 1 : 3) * (digits.charAt(i) - '0');
        }
        return sum % 10 == 0;
    }

    private static boolean isCreditCard(String text) {
        String digits = text.replaceAll("[^0-9]+", "");
        if (!CREDIT_CARD_PATTERN.matches(digits)) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(digits.length() - 1 - i) - '0';
            int weighted = i % 2 == 1 ? digit * 2 : digit;
            sum += weighted > 9 ? weighted - 9 : weighted;
        }
        return sum % 10 == 0;
    }

    private static boolean isBase64(String text) {
        if (text.isEmpty() || text.length() % 4 != 0) {
            return false;
        }
        try {
            Base64.getDecoder().decode(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isDuration(String text) {
        try {
            Durations.parseFreely(text);
            return true;
        } catch (UnreadableException e) {
            return false;
        }
    }

    private static boolean isDate(String text) {
        try {
            Timestamp.parse(text, Timestamp.Form.DATE);
            return true;
        } catch (UnreadableException e) {
            return false;
        }
    }

    /** Lowercase is accepted, and anything after a second {@code t} is ignored. */
    private static boolean isDateTime(String text) {
        String[] parts = text.toLowerCase(Locale.ROOT).split("t", -1);
        if (parts.length < 2 || !isDate(parts[0])) {
            return false;
        }
        return TIME_PATTERN.matches(parts[1])
                && parts[1].substring(0, 2).compareTo("23") <= 0
                && parts[1].substring(3, 5).compareTo("59") <= 0
                && parts[1].substring(6, 8).compareTo("59") <= 0;
    }
}
