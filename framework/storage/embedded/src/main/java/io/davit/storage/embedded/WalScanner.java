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
 * Scans RocksDB's write-ahead log to locate corruption, because RocksDB reports only how far it could read.
 *
 * <p>A log file consists of blocks of records, each with a masked checksum, a length and a type. In a recycled file,
 * records also carry the file number, which distinguishes new records from old ones.
 *
 * @see <a href="https://github.com/facebook/rocksdb/wiki/Write-Ahead-Log-File-Format">Write-ahead log file format</a>
 */
final class WalScanner {

    private static final int BLOCK_SIZE = 32 * 1024;
    private static final int HEADER_SIZE = 7;
    private static final int RECYCLABLE_HEADER_SIZE = 11;
    private static final int TYPE_OFFSET = 6;
    private static final int CRC_MASK_DELTA = 0xa282ead8;

    private WalScanner() {}

    private enum TailState {
        /** Only zeros follow the last valid record. */
        CLEAN,

        /** The remaining bytes are either corrupt or left over from the file's previous use. */
        POSSIBLY_CORRUPT,

        /** Valid records follow an unreadable one. */
        CORRUPT
    }

    /** Returns the log file in which reading stops early, or null if there are no log files. */
    static @Nullable Path findCorruptLog(Path database) throws IOException {
        List<Path> logs;
        try (Stream<Path> files = Files.list(database)) {
            logs = files.filter(file -> file.getFileName().toString().matches("\\d{1,18}\\.log"))
                    .sorted(Comparator.comparingLong(WalScanner::logNumber))
                    .toList();
        }
        Path suspectLog = logs.isEmpty() ? null : logs.getLast();
        for (Path log : logs) {
            TailState end = readTailState(log);
            if (end == TailState.CORRUPT) {
                return log;
            }
            if (end == TailState.POSSIBLY_CORRUPT) {
                suspectLog = log;
            }
        }
        return suspectLog;
    }

    private static long logNumber(Path log) {
        String name = log.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('.')));
    }

    private static TailState readTailState(Path log) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log)).order(ByteOrder.LITTLE_ENDIAN);
        int number = (int) logNumber(log);
        int at = 0;
        for (int next = findRecordEnd(bytes, 0, number); next > 0; next = findRecordEnd(bytes, at, number)) {
            at = next;
        }
        boolean clean = true;
        for (int offset = at; offset < bytes.limit(); offset++) {
            if (findRecordEnd(bytes, offset, number) > 0) {
                return TailState.CORRUPT;
            }
            clean &= bytes.get(offset) == 0;
        }
        return clean ? TailState.CLEAN : TailState.POSSIBLY_CORRUPT;
    }

    /** Returns the end of the record that starts at {@code from}, or 0 if there is no complete record of this file. */
    private static int findRecordEnd(ByteBuffer bytes, int from, int number) {
        int left = BLOCK_SIZE - from % BLOCK_SIZE;
        int at = left < HEADER_SIZE ? from + left : from;
        if (at + RECYCLABLE_HEADER_SIZE > bytes.limit()
                || bytes.getInt(at + HEADER_SIZE) != number
                || !isRecyclable(Byte.toUnsignedInt(bytes.get(at + TYPE_OFFSET)))) {
            return 0;
        }
        int end = at + RECYCLABLE_HEADER_SIZE + Short.toUnsignedInt(bytes.getShort(at + 4));
        return end <= bytes.limit() && hasValidChecksum(bytes, at, end) ? end : 0;
    }

    private static boolean isRecyclable(int type) {
        return (type >= 5 && type <= 8) || type == 11 || type == 131;
    }

    private static boolean hasValidChecksum(ByteBuffer bytes, int at, int end) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.slice(at + TYPE_OFFSET, end - at - TYPE_OFFSET));
        return bytes.getInt(at) == Integer.rotateRight((int) checksum.getValue(), 15) + CRC_MASK_DELTA;
    }
}
