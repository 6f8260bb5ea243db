package io.davit.model.text;

import java.util.List;

/**
 * Formats text in aligned columns. All rows must have the same number of cells.
 *
 * @deprecated not intended for use outside Davit
 */
@Deprecated
public final class TextTable {

    private final io.davit.model.internal.TextTable table = new io.davit.model.internal.TextTable();

    public void add(List<String> cells) {
        table.add(cells);
    }

    @Override
    public String toString() {
        return table.toString();
    }
}
