package io.davit.model.json;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;

/**
 * Escapes {@code <}, {@code >}, {@code &} and line separators like Go's JSON encoder. Some clients compare embedded JSON byte by byte, such as the
 * data of ControllerRevisions.
 *
 * @see <a href="https://pkg.go.dev/encoding/json#HTMLEscape">The escapes</a>
 */
final class HtmlEscapes extends CharacterEscapes {

    private static final long serialVersionUID = 1L;

    @Override
    public int[] getEscapeCodesForAscii() {
        int[] codes = standardAsciiEscapesForJSON();
        codes['<'] = ESCAPE_CUSTOM;
        codes['>'] = ESCAPE_CUSTOM;
        codes['&'] = ESCAPE_CUSTOM;
        return codes;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int character) {
        return switch (character) {
            case '<', '>', '&', 0x2028, 0x2029 ->
                new SerializedString("\\u" + HexFormat.of().toHexDigits((char) character));
            default -> null;
        };
    }
}
