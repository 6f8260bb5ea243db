package io.davit.locations.command;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Backs up or restores a directory as the operator does a volume, but with a pipe to tar instead of an exec session.
 *
 * <p>Arguments: {@code backup} or {@code restore}, the location, the run's name, the directory.
 */
final class LocalVolumeTransfer {

    private LocalVolumeTransfer() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        KeyEncryptionKey key = KeyEncryptionKey.of(new byte[KeyEncryptionKey.KEY_LENGTH_BYTES]);
        RunId id = new RunId("shop/nightly", arguments[2]);
        try (Repository repository = Repository.open(new FileBlobStore(Path.of(arguments[1])), key, Instant::now)) {
            if (arguments[0].equals("backup")) {
                backUp(repository, id, arguments[3]);
            } else {
                restore(repository, id, arguments[3]);
            }
        }
    }

    private static void backUp(Repository repository, RunId id, String directory)
            throws IOException, InterruptedException {
        try (RunWriter run = repository.beginRun(id)) {
            Process tar = startProcess(Tar.GNU.createCommand(directory));
            run.add("volumes/shop/data", tar.getInputStream());
            awaitSuccess(tar);
            run.commit(Json.object());
        }
    }

    private static void restore(Repository repository, RunId id, String directory)
            throws IOException, InterruptedException {
        Process tar = startProcess(Tar.GNU.extractCommand(directory));
        try (RunReader run = repository.openRun(id);
                InputStream archive = run.open(run.entries().findFirst().orElseThrow());
                OutputStream input = tar.getOutputStream()) {
            archive.transferTo(input);
        }
        awaitSuccess(tar);
    }

    private static Process startProcess(List<String> command) throws IOException {
        return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    }

    private static void awaitSuccess(Process tar) throws IOException, InterruptedException {
        if (tar.waitFor() != 0) {
            throw new IOException("tar failed with exit code " + tar.exitValue());
        }
    }
}
