package io.davit.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The code points of Unicode's categories and scripts, loaded from {@code unicode.txt} when a pattern first uses one.
 */
final class UnicodeTable {

    private static final int CODE_POINT_LIMIT = Character.MAX_CODE_POINT + 1;

    private static final class TableHolder {
        /** Maps each name to its ranges, or to an equals sign and its short name. */
        static final Map<String, String> RANGES_BY_NAME = loadTable();
    }

    private UnicodeTable() {}

    /** Normalizes a name for lookup: one uppercase letter followed by lowercase letters only. */
    static String canonicalName(String name) {
        String letters = name.replaceAll("[-_ ]", "");
        return letters.isEmpty()
                ? ""
                : letters.substring(0, 1).toUpperCase(Locale.ROOT)
                        + letters.substring(1).toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the ranges in character class syntax, negated if the name starts with a caret, or an empty string for an
     * unknown name.
     */
    static String formatRanges(String name) {
        boolean negated = name.startsWith("^");
        BitSet characters = codePointsOfClass(negated ? name.substring(1) : name);
        if (characters == null) {
            return "";
        }
        if (negated) {
            characters.flip(0, CODE_POINT_LIMIT);
        }
        StringBuilder ranges = new StringBuilder();
        for (int from = characters.nextSetBit(0); from >= 0; ) {
            int to = characters.nextClearBit(from);
            ranges.append("\\x{").append(Integer.toHexString(from)).append('}');
            if (to - from > 1) {
                ranges.append("-\\x{").append(Integer.toHexString(to - 1)).append('}');
            }
            from = characters.nextSetBit(to);
        }
        return ranges.toString();
    }

    private static @Nullable BitSet codePointsOfClass(String name) {
        return switch (name) {
            case "Any" -> complementOf(List.of());
            case "Ascii" -> {
                BitSet ascii = new BitSet(CODE_POINT_LIMIT);
                ascii.set(0, 0x80);
                yield ascii;
            }
            case "Lc" -> union(List.of("Lu", "Ll", "Lt"));
            case "L", "M", "N", "P", "S", "Z" -> union(subcategories(name));
            case "C" -> complementOf(List.of("L", "M", "N", "P", "S", "Z"));
            case "Cn" -> complementOf(List.of("L", "M", "N", "P", "S", "Z", "Cc", "Cf", "Co", "Cs"));
            case "Assigned" -> {
                BitSet assigned = complementOf(List.of());
                assigned.andNot(Objects.requireNonNull(codePointsOfClass("Cn")));
                yield assigned;
            }
            default -> codePointsFromTable(name);
        };
    }

    private static List<String> subcategories(String group) {
        return TableHolder.RANGES_BY_NAME.keySet().stream()
                .filter(name -> name.length() == 2 && name.startsWith(group))
                .toList();
    }

    private static BitSet union(List<String> names) {
        BitSet all = new BitSet(CODE_POINT_LIMIT);
        names.forEach(name -> all.or(Objects.requireNonNull(codePointsOfClass(name))));
        return all;
    }

    private static BitSet complementOf(List<String> names) {
        BitSet rest = union(names);
        rest.flip(0, CODE_POINT_LIMIT);
        return rest;
    }

    private static @Nullable BitSet codePointsFromTable(String name) {
        String line = TableHolder.RANGES_BY_NAME.get(name);
        if (line == null) {
            return null;
        }
        if (line.startsWith("= ")) {
            return codePointsOfClass(canonicalName(line.substring(2)));
        }
        BitSet characters = new BitSet(CODE_POINT_LIMIT);
        for (String range : line.split(" ")) {
            String[] parts = range.split("[-/]");
            int from = Integer.parseInt(parts[0], 16);
            int to = parts.length < 2 ? from : Integer.parseInt(parts[1], 16);
            int step = parts.length < 3 ? 1 : Integer.parseInt(parts[2], 16);
            for (int c = from; c <= to; c += step) {
                characters.set(c);
            }
        }
        return characters;
    }

    private static Map<String, String> loadTable() {
        Map<String, String> lines = new HashMap<>();
        try (InputStream file = Objects.requireNonNull(UnicodeTable.class.getResourceAsStream("unicode.txt"))) {
            new String(file.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> {
                        int blank = line.indexOf(' ');
                        lines.put(canonicalName(line.substring(0, blank)), line.substring(blank + 1));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }
}
