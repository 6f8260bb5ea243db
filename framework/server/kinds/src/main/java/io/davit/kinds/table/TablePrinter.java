package io.davit.kinds.table;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the objects of one resource to Table rows.
 *
 * <p>Objects are passed in their storage version. Every object gets a row, even an empty one such as a bookmark.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables">Resources
 *     as tables</a>
 */
public interface TablePrinter {

    List<TableColumn> columns();

    /**
     * Returns the cells of an object's row in column order: strings, numbers, booleans and nulls.
     *
     * @param now the current time, for ages
     */
    ArrayNode cells(ObjectNode object, Instant now);

    /** Returns the order of the rows. Most printers keep the list's order. */
    default @Nullable Comparator<ObjectNode> rowComparator() {
        return null;
    }

    /** Returns the row's {@code conditions}; empty for most kinds. */
    default List<RowCondition> conditions(ObjectNode object) {
        return List.of();
    }
}
