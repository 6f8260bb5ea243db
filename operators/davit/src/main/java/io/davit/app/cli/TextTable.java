package io.davit.app.cli;

import java.util.List;
import java.util.Locale;

/** Formats text tables like kubectl's. */
public final class TextTable {

    private static final String COLUMN_SEPARATOR = "   ";

    private TextTable() {}

    /**
     * @param rows the rows, starting with the header
     */
    public static String format(List<List<String>> rows) {
        int[] widths = new int[rows.getFirst().size()];
        rows.forEach(row -> {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        });
        StringBuilder table = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i))
                        .repeat(' ', widths[i] - row.get(i).length())
                        .append(COLUMN_SEPARATOR);
            }
            table.append(line.toString().stripTrailing()).append('\n');
        }
        return table.toString();
    }

    /** Formats a size in the largest unit that keeps the number at least 1, such as {@code 12.3 MiB}. */
    public static String formatSize(long bytes) {
        double size = bytes;
        for (String unit : List.of("B", "KiB", "MiB", "GiB")) {
            if (size < 1024) {
                return unit.equals("B") ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", size, unit);
            }
            size /= 1024;
        }
        return String.format(Locale.ROOT, "%.1f TiB", size);
    }
}
