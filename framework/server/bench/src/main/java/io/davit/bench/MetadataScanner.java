package io.davit.bench;

import java.nio.charset.StandardCharsets;

/** Extracts metadata strings from a response without parsing it, because the client shares its CPUs with the server. */
final class MetadataScanner {

    private static final String METADATA_PREFIX = "\"metadata\":{";
    private static final int MAX_SCAN_BYTES = 4096;

    private MetadataScanner() {}

    /** The token for the next page of a list; empty on the last one. */
    static String continueToken(byte[] list) {
        return extractFieldValue(extractListMetadata(list), "continue");
    }

    static String listResourceVersion(byte[] list) {
        return extractFieldValue(extractListMetadata(list), "resourceVersion");
    }

    static String objectResourceVersion(byte[] object) {
        return extractFieldValue(new String(object, StandardCharsets.ISO_8859_1), "resourceVersion");
    }

    /** kube-apiserver sorts the fields of custom resource lists, so their metadata follows the items. */
    private static String extractListMetadata(byte[] list) {
        int length = Math.min(list.length, MAX_SCAN_BYTES);
        String head = new String(list, 0, length, StandardCharsets.ISO_8859_1);
        int items = head.indexOf("\"items\":");
        int metadata = head.indexOf(METADATA_PREFIX);
        if (items < 0 || (metadata >= 0 && metadata < items)) {
            return items < 0 ? head : head.substring(0, items);
        }
        String tail = new String(list, list.length - length, length, StandardCharsets.ISO_8859_1);
        return tail.substring(Math.max(0, tail.lastIndexOf(METADATA_PREFIX)));
    }

    private static String extractFieldValue(String json, String field) {
        String key = "\"" + field + "\":\"";
        int start = json.indexOf(key);
        return start < 0 ? "" : json.substring(start + key.length(), json.indexOf('"', start + key.length()));
    }
}
