package io.davit.locations.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.repository.restic.format.TreeWalker;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the output of {@code restic backup} or {@code restic restore}, which the shell follows with the exit code.
 *
 * @see <a href="https://restic.readthedocs.io/en/stable/075_scripting.html#json-output">JSON output</a>
 */
final class ResticOutputParser implements Consumer<String> {

    static final String EXIT_CODE_PREFIX = "exit code ";

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String SIGKILL_EXIT_CODE = "137";

    private final String volumeRoot;
    private final boolean isBackup;
    private final LongConsumer progressListener;
    private final FileProblems warnings = FileProblems.forWarnings();
    private final FileProblems errors = FileProblems.forErrors();
    private String exitCode = "";
    private String lastMessage = "";
    private @Nullable String unexpectedOutput;
    private boolean summarySeen;
    private boolean errorReported;
    private long totalBytes;

    /**
     * @param volumeRoot the absolute path of the volume
     * @param progressListener receives the number of bytes done so far
     */
    ResticOutputParser(String volumeRoot, boolean isBackup, LongConsumer progressListener) {
        this.volumeRoot = volumeRoot;
        this.isBackup = isBackup;
        this.progressListener = progressListener;
    }

    @Override
    public void accept(String line) {
        if (line.startsWith(EXIT_CODE_PREFIX)) {
            exitCode = line.substring(EXIT_CODE_PREFIX.length());
            return;
        }
        JsonNode message = parse(line);
        switch (message.path("message_type").asText()) {
            case "status" ->
                progressListener.accept(
                        message.path(isBackup ? "bytes_done" : "bytes_restored").asLong()
                                + message.path("bytes_skipped").asLong());
            case "summary" -> {
                summarySeen = true;
                totalBytes = Math.max(
                        0,
                        message.path(isBackup ? "total_bytes_processed" : "total_bytes")
                                .asLong());
                progressListener.accept(totalBytes);
            }
            case "error" ->
                onError(
                        relativePath(message.path("item").asText()),
                        message.at("/error/message").asText());
            default ->
                lastMessage = FileProblems.truncate(message.path("message").asText(line));
        }
    }

    /** An error that cannot be read must not pass for one of the harmless ones. */
    private JsonNode parse(String line) {
        try {
            return MAPPER.readTree(line);
        } catch (JsonProcessingException e) {
            if (line.contains("\"message_type\":\"error\"")) {
                unexpectedOutput = FileProblems.truncate(line);
            }
            return MAPPER.missingNode();
        }
    }

    private String relativePath(String item) {
        return Stream.of(volumeRoot, "/" + TreeWalker.ROOT_DIRECTORY_NAME, TreeWalker.ROOT_DIRECTORY_NAME)
                .filter(item::startsWith)
                .findFirst()
                .map(prefix -> "." + item.substring(prefix.length()))
                .orElse(item);
    }

    private void onError(String file, String message) {
        errorReported = true;
        if (isBackup) {
            onBackupError(file, message);
        } else {
            onRestoreError(file, message);
        }
    }

    private void onBackupError(String file, String message) {
        if (message.endsWith("no such file or directory")) {
            warnings.add(FileProblems.REMOVED_PROBLEM, file);
        } else if (message.endsWith("permission denied") || message.endsWith("input/output error")) {
            errors.add(
                    "not readable",
                    file,
                    message.substring(message.lastIndexOf(':') + 1).strip());
        } else if (!message.matches("(?s)(.*: )?tree \\w+ .*the repository could be damaged.*")) {
            // Without the parent's tree, restic reads the directory again, and the operator checks the result.
            unexpectedOutput = FileProblems.truncate(message);
        }
    }

    private void onRestoreError(String file, String message) {
        String warning = switch (message.split("[ .:]", 2)[0].toLowerCase(Locale.ROOT)) {
            case "lchown" -> FileProblems.OWNER_CHANGED_PROBLEM;
            case "chmod" -> FileProblems.MODE_CHANGED_PROBLEM;
            case "xattr" -> FileProblems.ATTRIBUTES_LOST_PROBLEM;
            default -> message.startsWith("failed to restore timestamp") ? FileProblems.MODE_CHANGED_PROBLEM : null;
        };
        if (message.contains("Get \"https://") || message.contains("unexpected HTTP response (5")) {
            // The connection has failed, not the data.
            unexpectedOutput = FileProblems.truncate(message);
        } else if (warning == null || message.endsWith("no such file or directory")) {
            errors.add(FileProblems.NOT_RESTORED_PROBLEM, file, message);
        } else if (!file.equals(".")) {
            warnings.add(warning, file);
        }
    }

    /** @throws IOException that names the files that were not transferred */
    Restic.Result result() throws IOException, Restic.FallbackToTarException {
        if (exitCode.equals(SIGKILL_EXIT_CODE)) {
            throw new Restic.FallbackToTarException(Restic.OUT_OF_MEMORY_MESSAGE);
        }
        boolean finished = exitCode.equals("0") || (errorReported && exitCode.equals(isBackup ? "3" : "1"));
        if (!summarySeen || !finished || unexpectedOutput != null) {
            throw new Restic.FallbackToTarException("restic failed with exit code %s: %s"
                    .formatted(exitCode, Objects.requireNonNullElse(unexpectedOutput, lastMessage)));
        }
        errors.throwIfNotEmpty();
        return new Restic.Result(totalBytes, warnings.messages());
    }
}
