package io.davit.backup.capture;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.locations.BackupException;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeWriter;
import io.davit.repository.run.RunWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Adds application data to a run, one stream at a time, because each takes large buffers. Thread-safe. */
final class DataEntryWriter {

    private final RunWriter runWriter;
    private final Set<DataPath> streamedPaths = ConcurrentHashMap.newKeySet();
    private final Set<DataPath> incompletePaths = ConcurrentHashMap.newKeySet();

    DataEntryWriter(RunWriter runWriter) {
        this.runWriter = runWriter;
    }

    /** Returns whether a stream was begun, which cannot be repeated within the run. */
    boolean hasStream(DataPath path) {
        return streamedPaths.contains(path);
    }

    /** Returns whether a transfer has broken off, in which case the run must not be committed. */
    boolean isIncomplete(DataPath path) {
        return incompletePaths.contains(path);
    }

    void markIncomplete(DataPath path) {
        incompletePaths.add(path);
    }

    synchronized void addStream(DataPath path, InputStream data) throws IOException {
        PushbackInputStream output = new PushbackInputStream(data);
        int first = output.read();
        if (first < 0) {
            throw new BackupException(
                    "Empty", path + ": the command produced no output, and empty backups are rejected");
        }
        output.unread(first);
        streamedPaths.add(path);
        markIncomplete(path);
        runWriter.add(path.dataPath(), output);
    }

    Optional<VolumeWriter> beginVolume(DataPath path) {
        return runWriter.beginVolume(path.qualifiedName());
    }

    void addResticTreeId(DataPath path, StoredVolume volume) {
        markIncomplete(path);
        runWriter.add(path.resticTreeIdPath(), volume.tree().getBytes(US_ASCII));
    }

    /** Completes the data with its descriptor. */
    void addDescriptor(DataPath path, JsonNode descriptor) {
        markIncomplete(path);
        runWriter.add(path.descriptorPath(), ObjectJson.write(descriptor));
        incompletePaths.remove(path);
    }
}
