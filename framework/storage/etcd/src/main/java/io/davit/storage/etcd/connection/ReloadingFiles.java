package io.davit.storage.etcd.connection;

import io.davit.pki.PkiException;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value that is loaded from files and reloaded when they change. While they are unreadable, the last valid value is
 * used.
 */
final class ReloadingFiles<T> implements Supplier<T> {

    private static final Logger LOG = System.getLogger(ReloadingFiles.class.getName());

    private final List<Path> files;
    private final Reader<T> reader;
    private T value;
    private List<FileTime> loadedModificationTimes;

    interface Reader<T> {
        T read() throws IOException, GeneralSecurityException;
    }

    /**
     * @throws StoreException if the files cannot be read
     */
    ReloadingFiles(List<Path> files, Reader<T> reader) {
        this.files = files;
        this.reader = reader;
        try {
            this.loadedModificationTimes = readModificationTimes();
            this.value = reader.read();
        } catch (IOException | GeneralSecurityException | PkiException e) {
            throw new StoreException("cannot use " + files + " for etcd: " + describeError(e), e);
        }
    }

    @Override
    public synchronized T get() {
        try {
            List<FileTime> currentTimes = readModificationTimes();
            if (!currentTimes.equals(loadedModificationTimes)) {
                value = reader.read();
                loadedModificationTimes = currentTimes;
            }
        } catch (IOException | GeneralSecurityException | PkiException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot reload the etcd certificates, keeping the previous ones files={0} reason={1}",
                    files,
                    describeError(e));
        }
        return value;
    }

    private List<FileTime> readModificationTimes() throws IOException {
        List<FileTime> times = new ArrayList<>();
        for (Path file : files) {
            times.add(Files.getLastModifiedTime(file));
        }
        return times;
    }

    private static String describeError(Exception e) {
        @Nullable String message = e.getMessage();
        return e.getClass().getSimpleName() + (message == null ? "" : ": " + message);
    }
}
