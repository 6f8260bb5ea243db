package io.davit.patch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Parses JSON pointers as kube-apiserver does. */
final class JsonPointers {

    private JsonPointers() {}

    /** Returns the unescaped names between the first and the last slash. A path without a slash is rejected. */
    static List<String> parentSegments(String path, Supplier<? extends RuntimeException> errorSupplier) {
        int start = path.indexOf('/');
        if (start < 0) {
            throw errorSupplier.get();
        }
        List<String> parts = new ArrayList<>();
        for (int end = path.indexOf('/', start + 1); end >= 0; end = path.indexOf('/', start + 1)) {
            parts.add(unescape(path.substring(start + 1, end)));
            start = end;
        }
        return parts;
    }

    /** Returns the unescaped last segment. */
    static String lastSegment(String path) {
        return unescape(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Parses an index below {@code size}. Negative indexes count from the end. */
    static int parseIndex(String key, int size, Supplier<? extends RuntimeException> errorSupplier) {
        int index;
        try {
            index = Integer.parseInt(key);
        } catch (NumberFormatException e) {
            throw errorSupplier.get();
        }
        if (index < -size || index >= size) {
            throw errorSupplier.get();
        }
        return index < 0 ? index + size : index;
    }

    private static String unescape(String part) {
        return part.indexOf('~') < 0 ? part : part.replace("~1", "/").replace("~0", "~");
    }
}
