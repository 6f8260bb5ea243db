package io.davit.etcd.change;

import com.google.protobuf.InvalidProtocolBufferException;
import io.davit.etcd.change.ChangesProto.StoredSample;
import io.davit.etcd.change.ChangesProto.StoredSamples;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.Journal;
import io.davit.repository.Repository;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The stored {@linkplain RevisionSample samples} of one history of an etcd cluster.
 *
 * <p>A record is numbered by the time of its first sample. Each sample is true on its own, so several writers need no
 * coordination, and a lost record only leaves a gap. Earlier releases neither read nor delete these journals.
 */
public final class SampleLog {

    private static final int RECORDS_PER_MERGE = 500;

    private final Journal journal;
    private final Journal mergedJournal;

    SampleLog(Repository repository, String name) {
        this.journal = repository.journal(name + "/samples");
        this.mergedJournal = repository.journal(name + "/samples/merged");
    }

    /** @param samples at least one, oldest first */
    void add(List<RevisionSample> samples) {
        append(journal, samples);
    }

    private static void append(Journal journal, List<RevisionSample> samples) {
        StoredSamples.Builder stored = StoredSamples.newBuilder();
        samples.forEach(sample -> stored.addSamples(StoredSample.newBuilder()
                .setRevision(sample.revision())
                .setReachedByUnixNanos(unixNanos(sample.reachedBy()))
                .setHeldUntilUnixNanos(unixNanos(sample.heldUntil()))));
        byte[] bytes = stored.build().toByteArray();
        long number = unixNanos(samples.getFirst().reachedBy());
        while (!journal.append(number, bytes)) {
            number++;
        }
    }

    /** Visits the samples since a time, and some earlier ones. Those of one writer are in order. */
    public void forEachSince(Instant time, Consumer<RevisionSample> visitor) {
        // Listed first, so that a record that is being merged appears in both listings rather than in neither.
        NavigableSet<Long> numbers = since(time, journal.recordNumbers());
        NavigableSet<Long> mergedNumbers = since(time, mergedJournal.recordNumbers());
        read(mergedJournal, List.copyOf(mergedNumbers)).forEachOrdered(visitor);
        read(journal, List.copyOf(numbers)).forEachOrdered(visitor);
    }

    /** Keeps the record before the one that covers the time too, because that of a second writer may overlap it. */
    private static NavigableSet<Long> since(Instant time, NavigableSet<Long> numbers) {
        Long covering = numbers.floor(unixNanos(time));
        return covering == null
                ? numbers
                : numbers.tailSet(Objects.requireNonNullElse(numbers.lower(covering), covering), true);
    }

    private static Stream<RevisionSample> read(Journal journal, List<Long> numbers) {
        return journal.read(numbers).flatMap(Optional::stream).flatMap(SampleLog::parse);
    }

    private static Stream<RevisionSample> parse(byte[] bytes) {
        try {
            return StoredSamples.parseFrom(bytes).getSamplesList().stream()
                    .map(stored -> new RevisionSample(
                            stored.getRevision(),
                            Instant.EPOCH.plusNanos(stored.getReachedByUnixNanos()),
                            Instant.EPOCH.plusNanos(stored.getHeldUntilUnixNanos())));
        } catch (InvalidProtocolBufferException e) {
            throw new EtcdException(
                    Reason.InvalidAnswer, "the recorded times are not valid protobuf: " + e.getMessage(), e);
        }
    }

    /** Returns the revision of the last sample; 0 if there is none. */
    long lastRevision() {
        return Stream.of(mergedJournal, journal)
                .flatMap(each -> read(
                        each,
                        each.recordNumbers().descendingSet().stream().limit(1).toList()))
                .mapToLong(RevisionSample::revision)
                .max()
                .orElse(0);
    }

    /** Merges the records, because reading each takes a request. After an interruption, some samples exist twice. */
    void merge() {
        journal.recordNumbers().stream()
                .gather(Gatherers.windowFixed(RECORDS_PER_MERGE))
                .filter(numbers -> numbers.size() > 1)
                .forEach(numbers -> {
                    List<RevisionSample> samples = read(journal, numbers).toList();
                    if (!samples.isEmpty()) {
                        append(mergedJournal, samples);
                        journal.delete(numbers);
                    }
                });
    }

    /** Deletes the records that {@link #forEachSince} does not read for this time or a later one. */
    public void deleteBefore(Instant time) {
        for (Journal each : List.of(mergedJournal, journal)) {
            NavigableSet<Long> numbers = each.recordNumbers();
            if (!numbers.isEmpty()) {
                each.delete(numbers.headSet(since(time, numbers).first(), false));
            }
        }
    }

    void delete() {
        mergedJournal.delete(mergedJournal.recordNumbers());
        journal.delete(journal.recordNumbers());
    }

    private static long unixNanos(Instant time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }
}
