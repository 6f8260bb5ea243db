package io.davit.app.cli;

import java.util.List;
import java.util.Locale;

/** Formats text tables like kubectl's. */
public final class TextTable {

    private TextTable() {}

    /**
     * @param rows the rows, starting with the header
     */
    public static String format(List<List<String>> rows) {
        var table = new io.davit.model.internal.TextTable();
        rows.forEach(table::add);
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
