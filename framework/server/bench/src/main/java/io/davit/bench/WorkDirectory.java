package io.davit.bench;

import io.davit.model.internal.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary directory that is deleted with all its files. */
record WorkDirectory(Path path) implements AutoCloseable {

    WorkDirectory() throws IOException {
        this(Files.createTempDirectory("davit-bench"));
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(path);
    }
}
