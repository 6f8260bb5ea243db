package io.davit.backup.content;

import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Detects volume archives that lost their end in transit. Their hashes are those of the truncated data, and tar accepts
 * one that ends between two files.
 *
 * @see io.davit.locations.command.AcknowledgedCommand
 */
public final class TruncatedArchives {

    /** The parser keeps the headers of a file in memory, and the archive is untrusted. */
    private static final long MAX_HEADER_BYTES = 1 << 20;

    private TruncatedArchives() {}

    /**
     * Returns whether the entry is a volume archive without an end marker. Returns false for an archive that cannot be
     * parsed, such as one with a sparse file of 2 GiB or more.
     */
    public static boolean isTruncated(RunReader run, Entry entry) throws IOException {
        // Releases that record the size of the data also have it acknowledged.
        if (DataSummary.of(run.run()).bytes() > 0 || !DataPath.isVolumeArchive(entry.path())) {
            return false;
        }
        try (InputStream content = run.open(entry)) {
            return isTruncated(content);
        }
    }

    /** The parser stops at the end marker, so it reaches the end of the stream only if there is none. */
    private static boolean isTruncated(InputStream archive) {
        EofTrackingInputStream source = new EofTrackingInputStream(archive);
        // With the default block size, the parser would also read padding, which BusyBox does not write.
        try (TarArchiveInputStream tar = new TarArchiveInputStream(source, TarConstants.DEFAULT_RCDSIZE)) {
            for (TarArchiveEntry file; (file = tar.getNextEntry()) != null && file.isCheckSumOK(); ) {
                source.remainingBytes = Long.MAX_VALUE;
                while (tar.skip(Long.MAX_VALUE) > 0) {
                    // until the end of the file
                }
                source.remainingBytes = MAX_HEADER_BYTES;
            }
            return source.reachedEof;
        } catch (IOException e) {
            return source.reachedEof;
        }
    }

    /** Records whether the end was reached, and limits how much is read. */
    private static final class EofTrackingInputStream extends InputStream {

        private final InputStream in;
        private long remainingBytes = MAX_HEADER_BYTES;
        private boolean reachedEof;

        EofTrackingInputStream(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (remainingBytes <= 0) {
                throw new IOException("the headers of a file are too large");
            }
            int count = in.read(into, offset, length);
            reachedEof |= count < 0;
            remainingBytes -= Math.max(count, 0);
            return count;
        }
    }
}
