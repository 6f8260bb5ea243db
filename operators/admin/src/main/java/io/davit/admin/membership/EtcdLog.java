package io.davit.admin.membership;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The log output of etcd since its last start. */
final class EtcdLog {

    private static final long ROTATION_THRESHOLD_BYTES = 8L << 20;
    private static final int TAIL_BYTES = 64 << 10;

    private final Path file;
    private final long startOffset;

    private EtcdLog(Path file, long startOffset) {
        this.file = file;
        this.startOffset = startOffset;
    }

    /** Appends to the log file, or rotates it first if it is large. The previous file is kept. */
    static EtcdLog open(Path file) throws IOException {
        long size = Files.exists(file) ? Files.size(file) : 0;
        if (size > ROTATION_THRESHOLD_BYTES) {
            Files.move(file, file.resolveSibling(file.getFileName() + ".old"), StandardCopyOption.REPLACE_EXISTING);
            size = 0;
        }
        return new EtcdLog(file, size);
    }

    Path file() {
        return file;
    }

    /** Returns whether the log shows that this member was permanently removed from the cluster. */
    boolean showsMemberRemoved() {
        return readTailLines().stream().anyMatch(line -> line.contains("permanently removed"));
    }

    /** Returns the reason why etcd exited, as far as the log shows it. */
    String exitReason() {
        List<String> lines = readTailLines();
        for (String line : lines.reversed()) {
            JsonNode entry = parseEntry(line);
            String error = entry.path("error").asString("");
            if (!error.isEmpty()) {
                return entry.path("msg").asString("") + ": " + error;
            }
        }
        return lines.isEmpty() ? "its log is empty" : lines.getFirst();
    }

    private static JsonNode parseEntry(String line) {
        try {
            return line.startsWith("{") ? Json.parse(line) : MissingNode.getInstance();
        } catch (ApiException cutOff) {
            return MissingNode.getInstance();
        }
    }

    private List<String> readTailLines() {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            long from = Math.max(startOffset, log.length() - TAIL_BYTES);
            byte[] tail = new byte[(int) Math.max(0, log.length() - from)];
            log.seek(from);
            log.readFully(tail);
            return new String(tail, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (IOException e) {
            return List.of("its log cannot be read: " + e.getMessage());
        }
    }
}
