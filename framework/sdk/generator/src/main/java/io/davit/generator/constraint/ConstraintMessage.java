package io.davit.generator.constraint;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves the violation message of a constraint. */
final class ConstraintMessage {

    private static final Pattern PARAMETER_PATTERN = Pattern.compile("\\$?\\{([^{}]*)}");

    /** Default messages for constraints whose regular expression would not explain the problem. */
    private static final Map<String, String> DEFAULT_MESSAGES =
            Map.of("NotBlank", "must not be blank", "Email", "must be an e-mail address");

    private ConstraintMessage() {}

    /**
     * Returns the interpolated custom message, such as {@code at most {max} ports}, or null for the API server's
     * default message.
     */
    static @Nullable String resolve(AnnotationAttributes constraint) {
        String custom = interpolateCustomMessage(constraint);
        return custom == null ? DEFAULT_MESSAGES.get(constraint.type().getSimpleName()) : custom;
    }

    private static @Nullable String interpolateCustomMessage(AnnotationAttributes constraint) {
        if (!(constraint.values().get("message") instanceof String text) || text.isBlank()) {
            return null;
        }
        StringBuilder filled = new StringBuilder();
        Matcher parameter = PARAMETER_PATTERN.matcher(text);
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
