package io.davit.model.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Formats text in aligned columns. All rows must have the same number of cells. */
public final class TextTable {

    private static final String COLUMN_SEPARATOR = "   ";

    private final List<List<String>> rows = new ArrayList<>();

    public void add(List<String> cells) {
        rows.add(cells);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        int[] widths = IntStream.range(0, rows.isEmpty() ? 0 : rows.getFirst().size())
                .map(this::columnWidth)
                .toArray();
        for (List<String> line : rows) {
            StringBuilder row = new StringBuilder();
            for (int column = 0; column < line.size(); column++) {
                String cell = line.get(column);
                row.append(cell)
                        .append(" ".repeat(widths[column] - cell.length()))
                        .append(COLUMN_SEPARATOR);
            }
            text.append(row.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    private int columnWidth(int column) {
        return rows.stream().mapToInt(line -> line.get(column).length()).max().orElse(0);
    }
}
