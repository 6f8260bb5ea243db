package io.davit.test;

import io.davit.apiserver.files.TextFiles;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The nodes to simulate in tests.
 *
 * @param count the number of identical nodes, or 0 for none
 * @param manifests {@code v1} Nodes in YAML, or empty if only the count is given
 */
public record TestNodes(int count, String manifests) {

    public static final TestNodes NONE = new TestNodes(0, "");

    public boolean isEmpty() {
        return count == 0 && manifests.isEmpty();
    }

    /** Parses a number or the name of a manifest file. */
    static TestNodes of(String value) {
        if (value.matches("[0-9]{1,3}")) {
            return new TestNodes(Integer.parseInt(value), "");
        }
        Path file = Path.of(value);
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException("expected a number such as 1, or a file with Node manifests");
        }
        return new TestNodes(0, TextFiles.read("the nodes' file", file));
    }
}
