package io.davit.operator.runtime.api;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Separates what a write to the status subresource always changes from the rest of an object's JSON, in a fraction of
 * the time that a parser needs. It knows only the compact form that API servers write. Whatever it does not recognize
 * belongs to the rest.
 */
final class StatusSplit {

    private static final String STATUS = "\"status\":";
    private static final String METADATA = "\"metadata\":";
    private static final String UID = "\"uid\":\"";
    private static final String RESOURCE_VERSION = "\"resourceVersion\":\"";
    private static final String MANAGED_FIELDS = "\"managedFields\":";
    private static final String END_OF_STATUS_ENTRY = ",\"subresource\":\"status\"}";

    /**
     * @param statusOffset from the start of the object
     * @param rest all but the status, the {@code resourceVersion} and the managed fields of the status subresource
     */
    record Parts(String uid, String resourceVersion, int statusOffset, int statusLength, String rest) {}

    private interface ElementVisitor {
        void visit(int start, int end);
    }

    /** One character for each byte, so that the offsets are the same. */
    private final String json;

    private final StringBuilder rest;
    private String uid = "";
    private String resourceVersion = "";
    private int statusStart;
    private int statusEnd;
    private boolean unsuitable;

    private StatusSplit(String json) {
        this.json = json;
        this.rest = new StringBuilder(json.length());
    }

    /** Returns null if there is no status, or if it has fields that were not written through its subresource. */
    static @Nullable Parts split(byte[] source, int offset, int length) {
        return new StatusSplit(new String(source, offset, length, StandardCharsets.ISO_8859_1)).split();
    }

    private @Nullable Parts split() {
        forEachElement(0, json.length(), this::visitField);
        String others = rest.toString();
        return unsuitable
                        || statusEnd == 0
                        || uid.isEmpty()
                        || resourceVersion.isEmpty()
                        || resourceVersion.contains("\\")
                        || others.contains("\"f:status\"")
                ? null
                : new Parts(uid, resourceVersion, statusStart, statusEnd - statusStart, others);
    }

    private void visitField(int start, int end) {
        if (json.startsWith(STATUS + "{", start)) {
            statusStart = start + STATUS.length();
            statusEnd = end;
        } else if (json.startsWith(METADATA + "{", start)) {
            forEachElement(start + METADATA.length(), end, this::visitMetadataField);
        } else {
            keep(start, end);
        }
    }

    private void visitMetadataField(int start, int end) {
        if (json.startsWith(RESOURCE_VERSION, start)) {
            resourceVersion = stringValue(start + RESOURCE_VERSION.length(), end);
        } else if (json.startsWith(MANAGED_FIELDS + "[", start)) {
            forEachElement(start + MANAGED_FIELDS.length(), end, (from, to) -> {
                if (!json.startsWith(END_OF_STATUS_ENTRY, to - END_OF_STATUS_ENTRY.length())) {
                    keep(from, to);
                }
            });
        } else {
            if (json.startsWith(UID, start)) {
                uid = stringValue(start + UID.length(), end);
            }
            keep(start, end);
        }
    }

    private String stringValue(int start, int end) {
        return start < end && json.charAt(end - 1) == '"' ? json.substring(start, end - 1) : "";
    }

    private void keep(int start, int end) {
        rest.append(json, start, end).append(',');
    }

    /** Visits the fields or items of the object or array that fills the range. */
    private void forEachElement(int start, int end, ElementVisitor visitor) {
        rest.append('(');
        int position = start;
        do {
            int from = position + 1;
            position = endOfElement(from, end);
            visitor.visit(Math.min(from, position), position);
        } while (position < end && json.charAt(position) == ',');
        unsuitable |= position != end - 1;
        rest.append(')');
    }

    /** Returns the position of the comma or bracket that follows the element, or the limit. */
    private int endOfElement(int start, int limit) {
        int depth = 0;
        boolean quoted = false;
        for (int position = start; position < limit; position++) {
            char next = json.charAt(position);
            if (next == '"') {
                quoted = !quoted;
            } else if (quoted) {
                position += next == '\\' ? 1 : 0;
            } else if (next == '{' || next == '[') {
                depth++;
            } else if (next == '}' || next == ']' ? depth-- == 0 : next == ',' && depth == 0) {
                return position;
            }
        }
        return limit;
    }
}
