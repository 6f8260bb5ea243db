package io.davit.diagnosis.export;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces secret values. Equal values get equal placeholders, so that an operator that copies one finds the copy up to
 * date. A placeholder says nothing about the value, and is valid Base64.
 */
final class Placeholders {

    /** A shorter value, such as a port or {@code true}, would be found in unrelated text. */
    static final int MIN_SEARCHED_LENGTH = 8;

    private static final Pattern UUID_PATTERN = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern WORD_SEPARATOR = Pattern.compile("[-./:]+");
    private static final Set<String> ADDRESS_WORDS = Set.of("svc", "cluster", "local", "http", "https");

    private final Map<String, String> placeholdersByValue = new HashMap<>();

    /** Longer values go first, because they may contain shorter ones. */
    private final SortedMap<String, String> replacementsInText =
            new TreeMap<>(Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    private final Set<String> publicWords = new HashSet<>(ADDRESS_WORDS);

    /** @param identifiers names, UIDs, labels, images and the keys of data, which must stay as they are */
    Placeholders(Stream<String> identifiers) {
        identifiers.flatMap(WORD_SEPARATOR::splitAsStream).forEach(publicWords::add);
    }

    /** Returns the placeholder of a Secret's value, and from now on replaces that value in text. */
    String forSecretValue(byte[] bytes) {
        String value = new String(bytes, StandardCharsets.UTF_8).strip();
        String encoded = Base64.getEncoder().encodeToString(bytes);
        String placeholder = forValue(value);
        if (value.length() >= MIN_SEARCHED_LENGTH && !isMadeOfIdentifiers(value)) {
            replacementsInText.put(URLEncoder.encode(value, StandardCharsets.UTF_8), placeholder);
            replacementsInText.put(value, placeholder);
            replacementsInText.put(encoded, encode(placeholder));
        }
        placeholdersByValue.putIfAbsent(encoded, encode(placeholder));
        return placeholder;
    }

    /** Keeps the format of a UUID, which a result may have as its type. */
    String forValue(String value) {
        int number = placeholdersByValue.size() + 1;
        return value.isEmpty()
                ? ""
                : placeholdersByValue.computeIfAbsent(
                        value,
                        any -> (UUID_PATTERN.matcher(value).matches()
                                        ? "00000000-0000-0000-0000-%012d"
                                        : "redacted%04d")
                                .formatted(number));
    }

    boolean isSecretValue(String value) {
        return placeholdersByValue.containsKey(value);
    }

    String replaceIn(String text) {
        String replaced = text;
        for (Map.Entry<String, String> each : replacementsInText.entrySet()) {
            replaced = replaced.replace(each.getKey(), each.getValue());
        }
        return replaced;
    }

    static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Recognizes a user name such as {@code postgres}, or an address such as {@code main.shop.svc:5432}. */
    private boolean isMadeOfIdentifiers(String value) {
        return WORD_SEPARATOR
                .splitAsStream(value.replaceFirst(":[0-9]{1,5}$", ""))
                .allMatch(publicWords::contains);
    }
}
