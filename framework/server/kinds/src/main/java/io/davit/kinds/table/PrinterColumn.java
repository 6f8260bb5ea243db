package io.davit.kinds.table;

/**
 * An entry of a CRD's {@code additionalPrinterColumns}.
 *
 * @param name the heading
 * @param type {@code string}, {@code integer}, {@code number}, {@code boolean} or {@code date}
 * @param format a hint for clients; may be empty
 * @param description the column's description; may be empty
 * @param priority 0 to always show the column, or higher to show it only in wide output
 * @param jsonPath the path of the value, such as {@code .spec.replicas}
 */
public record PrinterColumn(
        String name, String type, String format, String description, int priority, String jsonPath) {}
