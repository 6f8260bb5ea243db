package io.davit.storage.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * RocksDB's write-ahead log, looked at for where it is damaged: the database only tells how far it could read.
 *
 * <p>A file is made of blocks, a block of records, each with a masked checksum, a length and a type; in a file that is used again also with the
 * file's number, by which new records are told from old ones.
 *
 * @see <a href="https://github.com/facebook/rocksdb/wiki/Write-Ahead-Log-File-Format">Write-ahead log file format</a>
 */
final class LogFiles {

    private static final int BLOCK = 32 * 1024;
    private static final int HEADER = 7;
    private static final int NUMBERED_HEADER = 11;
    private static final int CHECKED_FROM = 6;
    private static final int MASK = 0xa282ead8;

    private LogFiles() {}

    private enum End {
        /** Nothing but zeros follows. */
        CLEAN,

        /** What follows may be damaged, or what the file held before. */
        DOUBTFUL,

        /** It goes on after something that cannot be read. */
        DAMAGED
    }

    /** The file where reading ends too early; null when there is no file. */
    static @Nullable Path damaged(Path database) throws IOException {
        List<Path> logs;
        try (Stream<Path> files = Files.list(database)) {
            logs = files.filter(file -> file.getFileName().toString().matches("\\d{1,18}\\.log"))
                    .sorted(Comparator.comparingLong(LogFiles::number))
                    .toList();
        }
        Path doubtful = logs.isEmpty() ? null : logs.getLast();
        for (Path log : logs) {
            End end = end(log);
            if (end == End.DAMAGED) {
                return log;
            }
            if (end == End.DOUBTFUL) {
                doubtful = log;
            }
        }
        return doubtful;
    }

    private static long number(Path log) {
        String name = log.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('.')));
    }

    private static End end(Path log) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log)).order(ByteOrder.LITTLE_ENDIAN);
        int number = (int) number(log);
        int at = 0;
        for (int next = next(bytes, 0, number); next > 0; next = next(bytes, at, number)) {
            at = next;
        }
        boolean clean = true;
        for (int later = at; later < bytes.limit(); later++) {
            if (next(bytes, later, number) > 0) {
                return End.DAMAGED;
            }
            clean &= bytes.get(later) == 0;
        }
        return clean ? End.CLEAN : End.DOUBTFUL;
    }

    /** Where the record ends that begins here; 0 when there is no whole one of this file. */
    private static int next(ByteBuffer bytes, int from, int number) {
        int left = BLOCK - from % BLOCK;
        int at = left < HEADER ? from + left : from;
        if (at + NUMBERED_HEADER > bytes.limit()
                || bytes.getInt(at + HEADER) != number
                || !isNumbered(Byte.toUnsignedInt(bytes.get(at + CHECKED_FROM)))) {
            return 0;
        }
        int end = at + NUMBERED_HEADER + Short.toUnsignedInt(bytes.getShort(at + 4));
        return end <= bytes.limit() && hasChecksum(bytes, at, end) ? end : 0;
    }

    private static boolean isNumbered(int type) {
        return (type >= 5 && type <= 8) || type == 11 || type == 131;
    }

    private static boolean hasChecksum(ByteBuffer bytes, int at, int end) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.slice(at + CHECKED_FROM, end - at - CHECKED_FROM));
        return bytes.getInt(at) == Integer.rotateRight((int) checksum.getValue(), 15) + MASK;
    }
}
