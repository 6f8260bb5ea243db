package io.davit.generator.constraint;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a constraint tells whoever breaks it. */
final class Message {

    private static final Pattern PARAMETER = Pattern.compile("\\$?\\{([^{}]*)}");

    /** For constraints whose expression would tell nobody what is wrong. */
    private static final Map<String, String> USUAL =
            Map.of("NotBlank", "must not be blank", "Email", "must be an e-mail address");

    private Message() {}

    /** The author's text, such as {@code at most {max} ports} with the number filled in; null for what the server says by itself. */
    static @Nullable String of(Attributes constraint) {
        String own = own(constraint);
        return own == null ? USUAL.get(constraint.type().getSimpleName()) : own;
    }

    private static @Nullable String own(Attributes constraint) {
        if (!(constraint.values().get("message") instanceof String text) || text.isBlank()) {
            return null;
        }
        StringBuilder filled = new StringBuilder();
        Matcher parameter = PARAMETER.matcher(text);
        while (parameter.find()) {
            Object value = constraint.values().get(parameter.group(1));
            if (value == null || parameter.group().startsWith("$")) {
                return null;
            }
            parameter.appendReplacement(filled, Matcher.quoteReplacement(value.toString()));
        }
        return parameter.appendTail(filled).toString().replaceAll("\\s+", " ").strip();
    }
}
