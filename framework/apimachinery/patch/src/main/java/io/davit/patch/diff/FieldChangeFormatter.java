package io.davit.patch.diff;

import io.davit.model.json.Json;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats field changes as text, one line per field.
 *
 * <p>Long values are truncated, and terminal control characters are escaped.
 */
public final class FieldChangeFormatter {

    private static final int MAX_VALUE_LENGTH = 100;

    private final CharsetEncoder encoder;
    private final String arrow;

    /**
     * @param charset the terminal's charset; characters outside it are escaped
     */
    public FieldChangeFormatter(Charset charset) {
        this.encoder = charset.newEncoder();
        this.arrow = encoder.canEncode('→') ? " → " : " -> ";
    }

    /**
     * Returns the changed fields with their values. The result is empty if only server-maintained metadata differs.
     *
     * @param secret whether the object is a Secret, whose values are redacted
     */
    public List<String> formatDiff(ObjectNode before, ObjectNode after, boolean secret) {
        List<FieldChange> changes = FieldDiff.compute(before, after);
        return (secret ? SecretRedaction.redactChanges(changes) : changes)
                .stream().map(this::formatChange).toList();
    }

    /** Returns the changed fields without their values. */
    public List<String> formatChangedPaths(ObjectNode before, ObjectNode after) {
        return FieldDiff.compute(before, after).stream()
                .map(change -> escapeUnprintable(FieldPathSegment.format(change.path())))
                .toList();
    }

    public String formatChange(FieldChange change) {
        String values = change.sensitive()
                ? "(secret) " + changeType(change)
                : formatValue(change.before()) + arrow + formatValue(change.after());
        return escapeUnprintable(FieldPathSegment.format(change.path()) + ": ") + escapeUnprintable(values);
    }

    /** Escapes control characters and characters that the terminal's charset cannot encode. */
    public String escapeUnprintable(String text) {
        StringBuilder printable = new StringBuilder(text.length());
        text.codePoints().forEach(codePoint -> {
            String character = Character.toString(codePoint);
            if (isPrintable(codePoint) && encoder.canEncode(character)) {
                printable.append(character);
            } else {
                character.chars().forEach(unit -> printable.append(String.format("\\u%04x", unit)));
            }
        });
        return printable.toString();
    }

    private static String changeType(FieldChange change) {
        return change.before() == null ? "added" : change.after() == null ? "removed" : "changed";
    }

    private static String formatValue(@Nullable JsonNode value) {
        if (value == null) {
            return "<none>";
        }
        String text = Json.text(value);
        return text.length() <= MAX_VALUE_LENGTH
                ? text
                : text.substring(0, MAX_VALUE_LENGTH) + "... (" + text.length() + " characters)";
    }

    private static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
