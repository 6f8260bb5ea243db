package io.davit.apiserver.audit;

import io.davit.model.internal.AtomicFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages rotated audit logs, whose names contain the rotation time: {@code audit-2026-01-31T12-00-00.000.log}. */
final class RotatedLogs {

    private static final Logger LOG = LoggerFactory.getLogger(RotatedLogs.class);
    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS");
    private static final String GZIP_SUFFIX = ".gz";
    private static final String TEMP_SUFFIX = ".tmp";

    private final Path logFile;
    private final AuditOptions.Log options;
    private final Clock clock;
    private final String prefix;
    private final String suffix;

    /** Compresses files in the background, so that events are not delayed. */
    private final ExecutorService executor = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("audit-files").daemon().factory());

    RotatedLogs(Path logFile, AuditOptions.Log options, Clock clock) {
        this.logFile = logFile;
        this.options = options;
        this.clock = clock;
        String name = String.valueOf(logFile.getFileName());
        int dot = name.lastIndexOf('.');
        this.prefix = (dot <= 0 ? name : name.substring(0, dot)) + "-";
        this.suffix = dot <= 0 ? "" : name.substring(dot);
    }

    /** Rotates the log. */
    void rotate() throws IOException {
        Instant now = clock.instant();
        Path rotated = rotatedPath(now);
        while (Files.exists(rotated) || Files.exists(rotated.resolveSibling(rotated.getFileName() + GZIP_SUFFIX))) {
            now = now.plusMillis(1);
            rotated = rotatedPath(now);
        }
        Files.move(logFile, rotated);
        cleanUp();
    }

    private Path rotatedPath(Instant time) {
        return logFile.resolveSibling(
                prefix + TIME_FORMAT.format(LocalDateTime.ofInstant(time, ZoneOffset.UTC)) + suffix);
    }

    /** Deletes excess and expired files and compresses the rest, including those from earlier runs. */
    void cleanUp() {
        executor.execute(() -> {
            try {
                Instant oldest = options.maxAgeDays() == 0
                        ? Instant.MIN
                        : clock.instant().minus(Duration.ofDays(options.maxAgeDays()));
                List<Path> all = listRotatedFiles();
                for (int i = 0; i < all.size(); i++) {
                    Path each = all.get(i);
                    Instant time = parseRotationTime(each);
                    if ((options.maxBackups() > 0 && i >= options.maxBackups())
                            || (time != null && time.isBefore(oldest))) {
                        Files.delete(each);
                    } else if (options.compress() && !each.toString().endsWith(GZIP_SUFFIX)) {
                        compress(each);
                    }
                }
            } catch (IOException e) {
                LOG.warn(
                        "failed to clean up rotated audit logs directory={} reason={}",
                        logFile.getParent(),
                        e.toString());
            }
        });
    }

    /** Returns the rotated files, newest first. */
    private List<Path> listRotatedFiles() throws IOException {
        try (Stream<Path> files = Files.list(logFile.resolveSibling("."))) {
            return files.map(Path::normalize)
                    .filter(each -> parseRotationTime(each) != null)
                    .sorted(Comparator.comparing(RotatedLogs::fileName).reversed())
                    .toList();
        }
    }

    /** Returns the rotation time, or null if the file is not a rotated log. */
    private @Nullable Instant parseRotationTime(Path file) {
        String name = fileName(file);
        String uncompressedName =
                name.endsWith(GZIP_SUFFIX) ? name.substring(0, name.length() - GZIP_SUFFIX.length()) : name;
        if (!uncompressedName.startsWith(prefix)
                || !uncompressedName.endsWith(suffix)
                || uncompressedName.length() < prefix.length() + suffix.length()) {
            return null;
        }
        try {
            String time = uncompressedName.substring(prefix.length(), uncompressedName.length() - suffix.length());
            return LocalDateTime.parse(time, TIME_FORMAT).toInstant(ZoneOffset.UTC);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    private static String fileName(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static void compress(Path file) throws IOException {
        Path tempFile = file.resolveSibling(fileName(file) + TEMP_SUFFIX);
        AtomicFiles.replace(file.resolveSibling(fileName(file) + GZIP_SUFFIX), tempFile, temporary -> {
            Files.copy(file, temporary, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(temporary))) {
                Files.copy(file, out);
            }
        });
        Files.delete(file);
    }

    void close() {
        executor.close();
    }
}
