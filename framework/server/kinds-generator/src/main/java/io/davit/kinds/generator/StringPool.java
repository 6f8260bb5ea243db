package io.davit.kinds.generator;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** A pool of deduplicated strings that are referenced by index. Index 0 is the empty string. */
final class StringPool {

    private final Map<String, Integer> indexes = new LinkedHashMap<>();

    StringPool() {
        intern("");
    }

    int intern(String text) {
        return indexes.computeIfAbsent(text, t -> indexes.size());
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(indexes.size());
        for (String text : indexes.keySet()) {
            out.writeUTF(text);
        }
    }
}
