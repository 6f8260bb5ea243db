package io.davit.bench;

import java.nio.charset.StandardCharsets;

/** Extracts metadata strings from a response without parsing it, because the client shares its CPUs with the server. */
final class MetadataScanner {

    private static final String METADATA = "\"metadata\":{";
    private static final int MAX_SCAN_BYTES = 4096;

    private MetadataScanner() {}

    /** The token for the next page of a list; empty on the last one. */
    static String continueToken(byte[] list) {
        return fieldValue(listMetadata(list), "continue");
    }

    static String listResourceVersion(byte[] list) {
        return fieldValue(listMetadata(list), "resourceVersion");
    }

    static String objectResourceVersion(byte[] object) {
        return fieldValue(new String(object, StandardCharsets.ISO_8859_1), "resourceVersion");
    }

    /** kube-apiserver sorts the fields of custom resource lists, so their metadata follows the items. */
    private static String listMetadata(byte[] list) {
        int length = Math.min(list.length, MAX_SCAN_BYTES);
        String head = new String(list, 0, length, StandardCharsets.ISO_8859_1);
        int items = head.indexOf("\"items\":");
        int metadata = head.indexOf(METADATA);
        if (items < 0 || (metadata >= 0 && metadata < items)) {
            return items < 0 ? head : head.substring(0, items);
        }
        String tail = new String(list, list.length - length, length, StandardCharsets.ISO_8859_1);
        return tail.substring(Math.max(0, tail.lastIndexOf(METADATA)));
    }

    private static String fieldValue(String text, String field) {
        String key = "\"" + field + "\":\"";
        int start = text.indexOf(key);
        return start < 0 ? "" : text.substring(start + key.length(), text.indexOf('"', start + key.length()));
    }
}
