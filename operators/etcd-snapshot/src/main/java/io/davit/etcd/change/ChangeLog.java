package io.davit.etcd.change;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.Journal;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of recorded changes for one history of an etcd cluster, stored in segments.
 *
 * <p>A segment is numbered by the revision after which it starts, which is the end of another segment or the revision
 * of a snapshot. Only one segment can have a given number, so one of two concurrent writers detects the conflict. A
 * reader that follows the segments sees each change once; the log ends at the first missing segment.
 *
 * <p>A segment is written every few seconds, and reading each takes a request, so they are later {@linkplain #mergeSegments
 * merged} into a separate journal. A writer that resumes after a long pause may then reuse a number; the overlapping
 * changes are identical and count once.
 *
 * <p>A missing segment is detected as a gap before the next one. To detect the loss of the last segment too, each is
 * followed by an empty marker that is numbered by its last revision.
 */
public final class ChangeLog {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);

    /** The number of the record that closes the log. It is higher than any revision. */
    private static final long END_OF_LOG_RECORD_NUMBER = Long.MAX_VALUE;

    /** The target size of merged segments, in bytes. */
    private static final int MERGED_SEGMENT_BYTES = 8 << 20;

    /** The number of segments that are read concurrently, and thus held in memory. Merged segments are larger. */
    private static final int READ_AHEAD_SEGMENTS = 8;

    private static final int MERGED_READ_AHEAD_SEGMENTS = 2;

    private static final int MAX_ATTEMPTS = 5;

    /** After concurrent writes, the segment that continues from a revision is among this many that start before it. */
    private static final int MAX_LOOKBACK_SEGMENTS = 16;

    private final Journal journal;
    private final Journal mergedJournal;
    private final Journal highWatermarkJournal;
    private final SampleLog samples;

    /**
     * @param name the name of the history in the repository
     */
    public ChangeLog(Repository repository, String name) {
        this.journal = repository.journal(name);
        this.mergedJournal = repository.journal(name + "/merged");
        this.highWatermarkJournal = repository.journal(name + "/markers");
        this.samples = new SampleLog(repository, name);
    }

    /** Returns the record of which revision the cluster had at which time. */
    public SampleLog samples() {
        return samples;
    }

    /** The location of a segment. */
    private record SegmentLocation(Journal journal, long number) {}

    private NavigableSet<Long> segmentNumbers() {
        return journal.recordNumbers().headSet(END_OF_LOG_RECORD_NUMBER, false);
    }

    /**
     * Returns the last revision written; empty if there is none. A corrupt last segment is deleted, because etcd may
     * still have its changes.
     */
    public Optional<Long> lastRevision() {
        NavigableSet<Long> numbers = segmentNumbers();
        if (numbers.isEmpty()) {
            return Optional.empty();
        }
        long number = numbers.last();
        Optional<byte[]> storedSegment =
                journal.read(List.of(number)).findFirst().orElseThrow();
        if (storedSegment.isEmpty()) {
            LOG.warn("The changes after revision {} are damaged; reading them from etcd again", number);
            writeHighWatermark(number + 1);
            journal.delete(List.of(number));
        }
        return Optional.of(storedSegment
                .map(bytes -> ChangeLogSegment.fromBytes(bytes).lastRevision())
                .orElse(number));
    }

    /** Returns the highest revision that this history is known to have reached, even if its changes are lost. */
    public long highestRevision() {
        NavigableSet<Long> marked = highWatermarkJournal.recordNumbers();
        NavigableSet<Long> numbers = segmentNumbers();
        long written = numbers.isEmpty() ? 0 : endOfSegment(numbers.last());
        return Math.max(Math.max(written, marked.isEmpty() ? 0 : marked.last()), samples.lastRevision());
    }

    /** Returns the last revision of the segment that follows a revision; that revision if the segment is unreadable. */
    long endOfSegment(long afterRevision) {
        return journal.read(List.of(afterRevision))
                .flatMap(Optional::stream)
                .mapToLong(bytes -> ChangeLogSegment.fromBytes(bytes).lastRevision())
                .findFirst()
                .orElse(afterRevision);
    }

    /** Closes the log permanently, because etcd now has a different history, which starts with later snapshots. */
    public void close() {
        journal.append(END_OF_LOG_RECORD_NUMBER, new byte[0]);
    }

    public boolean isClosed() {
        return journal.recordNumbers().contains(END_OF_LOG_RECORD_NUMBER);
    }

    /** Deletes all segments, including the record that closes the log. */
    public void delete() {
        samples.delete();
        highWatermarkJournal.delete(highWatermarkJournal.recordNumbers());
        mergedJournal.delete(mergedJournal.recordNumbers());
        journal.delete(journal.recordNumbers());
    }

    /**
     * @return false if another writer has already written the segment after that revision
     */
    boolean addSegment(ChangeLogSegment changeLogSegment) {
        byte[] bytes = changeLogSegment.toBytes();
        // A request that is repeated after its response was lost conflicts with itself.
        boolean added = journal.append(changeLogSegment.afterRevision(), bytes)
                || journal.read(List.of(changeLogSegment.afterRevision()))
                        .flatMap(Optional::stream)
                        .anyMatch(stored -> Arrays.equals(stored, bytes));
        if (added) {
            writeHighWatermark(changeLogSegment.lastRevision());
        }
        return added;
    }

    private void writeHighWatermark(long revision) {
        highWatermarkJournal.append(revision, new byte[0]);
    }

    /** Reads segments with prefetching, because there may be thousands on high-latency storage. */
    private Iterable<Optional<ChangeLogSegment>> read(List<SegmentLocation> locations) {
        return () -> new Iterator<>() {
            private int next;
            private Iterator<Optional<byte[]>> currentJournalRecords = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                return next < locations.size();
            }

            @Override
            public Optional<ChangeLogSegment> next() {
                if (!currentJournalRecords.hasNext()) {
                    Journal journal = locations.get(next).journal();
                    currentJournalRecords = journal.read(locations.subList(next, locations.size()).stream()
                                    .takeWhile(location -> location.journal() == journal)
                                    .limit(journal == mergedJournal ? MERGED_READ_AHEAD_SEGMENTS : READ_AHEAD_SEGMENTS)
                                    .map(SegmentLocation::number)
                                    .toList())
                            .iterator();
                }
                next++;
                return currentJournalRecords.next().map(ChangeLogSegment::fromBytes);
            }
        };
    }

    /**
     * Returns the segments that may contain changes after a revision. Of two with the same start, the merged one comes
     * first.
     */
    private List<SegmentLocation> segmentsAfter(long revision) {
        NavigableSet<Long> numbers = segmentNumbers();
        NavigableSet<Long> mergedNumbers =
                mergedJournal.recordNumbers(); // Listed second, so that a concurrently merged segment appears in both
        // listings
        // rather than
        // in neither.
        Long first = numbers.headSet(revision, true).descendingSet().stream()
                .limit(MAX_LOOKBACK_SEGMENTS)
                .reduce((_, previous) -> previous)
                .orElse(null);
        return Stream.concat(
                        segmentsFrom(mergedJournal, mergedNumbers, mergedNumbers.floor(revision)),
                        segmentsFrom(journal, numbers, first))
                .sorted(Comparator.comparing(SegmentLocation::number))
                .toList();
    }

    /**
     * @param first null for all segments
     */
    private static Stream<SegmentLocation> segmentsFrom(
            Journal journal, NavigableSet<Long> numbers, @Nullable Long first) {
        return (first == null ? numbers : numbers.tailSet(first, true))
                .stream().map(number -> new SegmentLocation(journal, number));
    }

    /**
     * Returns the contiguous changes that follow a snapshot.
     *
     * @param revision the snapshot's revision
     * @param until the last revision to include
     */
    public ChangeSet changesAfter(long revision, long until) {
        // List the markers first, so that the segment of every listed marker already exists.
        NavigableSet<Long> marked = highWatermarkJournal.recordNumbers();
        long recorded = marked.isEmpty() ? 0 : marked.last();
        List<SegmentLocation> locations = segmentsAfter(revision);
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            StoredChangeSet found = readContiguousChanges(locations, revision, until, recorded);
            if (found.corruptionMessage().isEmpty()) {
                return found;
            }
            List<SegmentLocation> now = segmentsAfter(revision);
            if (segmentsUpTo(found.lastRevision(), now).equals(segmentsUpTo(found.lastRevision(), locations))) {
                return found;
            }
            locations = now; // Segments were merged while they were being read.
        }
        throw corruptionException();
    }

    private static Set<SegmentLocation> segmentsUpTo(long revision, List<SegmentLocation> locations) {
        Set<SegmentLocation> found = new HashSet<>(locations);
        found.removeIf(location -> location.number() > revision);
        return found;
    }

    /**
     * @param highWatermark the highest marker; 0 if there is none
     */
    private StoredChangeSet readContiguousChanges(
            List<SegmentLocation> locations, long revision, long until, long highWatermark) {
        List<SegmentSlice> parts = new ArrayList<>();
        Map<Long, Long> leases = new TreeMap<>();
        long last = revision;
        Instant receivedAt = null;
        SegmentLocation unreadable = null;
        int next = 0;
        for (Optional<ChangeLogSegment> segment : read(locations)) {
            SegmentLocation location = locations.get(next++);
            if (location.number() > last || last >= until) {
                break;
            }
            unreadable = segment.isEmpty() ? location : null;
            if (segment.isPresent() && segment.get().lastRevision() > last) {
                ChangeLogSegment changeLogSegment = segment.get();
                parts.add(new SegmentSlice(location, last));
                leases.putAll(changeLogSegment.leaseTtls());
                last = Math.min(changeLogSegment.lastRevision(), until);
                receivedAt = changeLogSegment.receivedAt(last);
            }
        }
        last = Math.min(last, until);
        return new StoredChangeSet(
                parts,
                last,
                leases,
                receivedAt,
                last == until ? null : describeMissingChanges(locations, last, unreadable, highWatermark));
    }

    /** Describes the lost changes; null if there is no evidence of a revision after the last one read. */
    private static @Nullable String describeMissingChanges(
            List<SegmentLocation> locations, long last, @Nullable SegmentLocation unreadable, long highWatermark) {
        long highest = Math.max(
                highWatermark, locations.isEmpty() ? 0 : locations.getLast().number());
        if (unreadable != null && (highest > last || highest == unreadable.number())) {
            return "the changes after revision %d are damaged (%s)".formatted(last, readFailureCause(unreadable));
        }
        if (highest <= last) {
            return null;
        }
        long end = locations.stream()
                .mapToLong(SegmentLocation::number)
                .filter(number -> number > last)
                .findFirst()
                .orElse(highest);
        return "the changes of revisions %d to %d are missing".formatted(last + 1, end);
    }

    private static String readFailureCause(SegmentLocation location) {
        try {
            location.journal().read(location.number());
            return "their file changed while it was read";
        } catch (RepositoryException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * @param afterRevision the revision up to which earlier segments contain all changes
     */
    private record SegmentSlice(SegmentLocation location, long afterRevision) {}

    /** Reads its segments again when the changes are requested, because holding them all would take too much memory. */
    private final class StoredChangeSet implements ChangeSet {

        private final List<SegmentSlice> parts;
        private final long lastRevision;
        private final Map<Long, Long> leases;
        private final @Nullable Instant receivedAt;
        private final @Nullable String corruptionDetail;

        StoredChangeSet(
                List<SegmentSlice> parts,
                long lastRevision,
                Map<Long, Long> leases,
                @Nullable Instant receivedAt,
                @Nullable String corruptionDetail) {
            this.parts = parts;
            this.lastRevision = lastRevision;
            this.leases = leases;
            this.receivedAt = receivedAt;
            this.corruptionDetail = corruptionDetail;
        }

        @Override
        public Optional<Instant> lastReceivedAt() {
            return Optional.ofNullable(receivedAt);
        }

        @Override
        public Optional<String> corruptionMessage() {
            return Optional.ofNullable(corruptionDetail);
        }

        @Override
        public long lastRevision() {
            return lastRevision;
        }

        @Override
        public void forEach(Visitor reader) throws IOException {
            int next = 0;
            for (Optional<ChangeLogSegment> storedSegment :
                    read(parts.stream().map(SegmentSlice::location).toList())) {
                long after = parts.get(next++).afterRevision();
                for (KeyChange change : storedSegment
                        .orElseThrow(ChangeLog::corruptionException)
                        .changes()) {
                    if (change.revision() > after && change.revision() <= lastRevision) {
                        reader.visit(change);
                    }
                }
            }
        }

        @Override
        public Map<Long, Long> leaseTtls() {
            return leases;
        }
    }

    private static EtcdException corruptionException() {
        return new EtcdException(Reason.Damaged, "changes were damaged or deleted while they were read: try again");
    }

    /**
     * Merges all segments except the last, from which the log continues. Must not run concurrently with another merge.
     */
    public void mergeSegments() {
        deleteBefore(Long.MAX_VALUE, highWatermarkJournal, highWatermarkJournal.recordNumbers());
        samples.merge();
        NavigableSet<Long> numbers = segmentNumbers();
        if (numbers.size() < 3) {
            return;
        }
        List<SegmentLocation> locations = numbers.headSet(numbers.last(), false).stream()
                .map(number -> new SegmentLocation(journal, number))
                .toList();
        List<ChangeLogSegment> batch = new ArrayList<>();
        int size = 0;
        for (Optional<ChangeLogSegment> segment : read(locations)) {
            boolean fits = segment.isPresent()
                    && !batch.isEmpty()
                    && segment.get().afterRevision() == batch.getLast().lastRevision()
                    && size < MERGED_SEGMENT_BYTES;
            if (!fits) {
                replaceWithMerged(batch);
                batch.clear();
                size = 0;
            }
            if (segment.isPresent()) {
                batch.add(segment.get());
                size += segment.get().estimatedBytes();
            }
        }
        replaceWithMerged(batch);
    }

    private void replaceWithMerged(List<ChangeLogSegment> segments) {
        if (segments.size() > 1) {
            ChangeLogSegment merged = ChangeLogSegment.merge(segments);
            if (isMerged(merged) || mergedJournal.append(merged.afterRevision(), merged.toBytes())) {
                journal.delete(
                        segments.stream().map(ChangeLogSegment::afterRevision).toList());
            }
        }
    }

    /**
     * Returns whether a segment is already merged. An earlier merge may have been interrupted before deleting its
     * input, or a writer may have written the segment again.
     */
    private boolean isMerged(ChangeLogSegment changeLogSegment) {
        Long before = mergedJournal.recordNumbers().floor(changeLogSegment.afterRevision());
        return before != null
                && mergedJournal
                        .read(List.of(before))
                        .flatMap(Optional::stream)
                        .anyMatch(bytes ->
                                ChangeLogSegment.fromBytes(bytes).lastRevision() >= changeLogSegment.lastRevision());
    }

    /** Deletes the segments that no snapshot at or after the revision needs. */
    public void deleteBefore(long revision) {
        deleteBefore(revision, mergedJournal, mergedJournal.recordNumbers());
        deleteBefore(revision, journal, segmentNumbers());
    }

    private static void deleteBefore(long revision, Journal journal, NavigableSet<Long> numbers) {
        Long required = numbers.floor(revision);
        if (required != null) {
            journal.delete(numbers.headSet(required, false));
        }
    }
}
