package io.davit.test;

import io.davit.apiserver.files.SavedText;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The nodes that tests want simulated.
 *
 * @param count how many, all alike; 0 for none
 * @param manifests which ones, as {@code v1} Nodes in YAML; empty where their number is all that is wanted
 */
public record TestNodes(int count, String manifests) {

    public static final TestNodes NONE = new TestNodes(0, "");

    public boolean isEmpty() {
        return count == 0 && manifests.isEmpty();
    }

    /** A number, or the name of a file with manifests. */
    static TestNodes of(String value) {
        if (value.matches("[0-9]{1,3}")) {
            return new TestNodes(Integer.parseInt(value), "");
        }
        Path file = Path.of(value);
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException("expected a number such as 1, or a file with Node manifests");
        }
        return new TestNodes(0, SavedText.read("the nodes' file", file));
    }
}
