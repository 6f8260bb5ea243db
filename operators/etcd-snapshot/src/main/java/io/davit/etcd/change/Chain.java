package io.davit.etcd.change;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.Journal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changes of one history of an etcd cluster that are kept, in links.
 *
 * <p>A link has the number of the revision after which it begins, and that is where another one ends, or where a snapshot is. Only one link can have a number. So
 * of two who write at once, one is told. Whoever follows the links finds each change once: the chain ends where one is missing.
 *
 * <p>There is a link every few seconds, and reading each takes a request. So {@linkplain #merge many are put together} later, in a journal of their own. Whoever
 * writes after a long pause may then take a number again: what both links have is the same, and counts once.
 */
public final class Chain {

    private static final Logger LOG = LoggerFactory.getLogger(Chain.class);

    /** No revision is so high. */
    private static final long CLOSED = Long.MAX_VALUE;

    /** How large merged links become, in bytes. */
    private static final int LARGE = 8 << 20;

    /** How many links are read at once, and so held in memory. Merged ones are larger. */
    private static final int READ_AHEAD = 8;

    private static final int MERGED_READ_AHEAD = 2;

    private static final int TRIES = 5;

    /** Where two have written at once, the link that leads on from a revision is among so many before it. */
    private static final int BACK = 16;

    private final Journal journal;
    private final Journal merged;

    /** @param merged for links that were put together */
    public Chain(Journal journal, Journal merged) {
        this.journal = journal;
        this.merged = merged;
    }

    /** Where a link is. */
    private record Place(Journal journal, long number) {}

    private NavigableSet<Long> numbers() {
        return journal.numbers().headSet(CLOSED, false);
    }

    /** The last revision that was written; empty if none was. A last link that is damaged goes: etcd may still have its changes. */
    public Optional<Long> end() {
        NavigableSet<Long> numbers = numbers();
        if (numbers.isEmpty()) {
            return Optional.empty();
        }
        long number = numbers.last();
        Optional<byte[]> link = journal.read(List.of(number)).findFirst().orElseThrow();
        if (link.isEmpty()) {
            LOG.warn("The changes after revision {} are damaged, and are taken from etcd again", number);
            journal.delete(List.of(number));
        }
        return Optional.of(link.map(bytes -> Link.read(bytes).last()).orElse(number));
    }

    /** Ends the chain for good: etcd has another history now, which later snapshots begin. */
    public void close() {
        journal.add(CLOSED, new byte[0]);
    }

    public boolean isClosed() {
        return journal.numbers().contains(CLOSED);
    }

    /** Deletes all links, and with them the mark that it is closed. */
    public void delete() {
        merged.delete(merged.numbers());
        journal.delete(journal.numbers());
    }

    /** @return false if somebody else has written what comes after that revision */
    boolean add(Link link) {
        return journal.add(link.after(), link.bytes());
    }

    /** There may be thousands, and each takes a while to come from afar: the next ones are on their way already. */
    private Iterable<Optional<Link>> read(List<Place> places) {
        return () -> new Iterator<>() {
            private int next;
            private Iterator<Optional<byte[]>> ofOneJournal = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                return next < places.size();
            }

            @Override
            public Optional<Link> next() {
                if (!ofOneJournal.hasNext()) {
                    Journal journal = places.get(next).journal();
                    ofOneJournal = journal.read(places.subList(next, places.size()).stream()
                                    .takeWhile(place -> place.journal() == journal)
                                    .limit(journal == merged ? MERGED_READ_AHEAD : READ_AHEAD)
                                    .map(Place::number)
                                    .toList())
                            .iterator();
                }
                next++;
                return ofOneJournal.next().map(Link::read);
            }
        };
    }

    /** Links that may have changes after one revision, up to another; of two that begin at one revision the merged one first. */
    private List<Place> places(long revision, long until) {
        NavigableSet<Long> numbers = numbers();
        NavigableSet<Long> many = merged.numbers(); // later: what was merged in between is in both, not in none
        Long first = numbers.headSet(revision, true).descendingSet().stream()
                .limit(BACK)
                .reduce((_, earlier) -> earlier)
                .orElse(null);
        return Stream.concat(from(merged, many, many.floor(revision)), from(journal, numbers, first))
                .filter(place -> place.number() < until)
                .sorted(Comparator.comparing(Place::number))
                .toList();
    }

    /** @param first null for all */
    private static Stream<Place> from(Journal journal, NavigableSet<Long> numbers, @Nullable Long first) {
        return (first == null ? numbers : numbers.tailSet(first, true))
                .stream().map(number -> new Place(journal, number));
    }

    /**
     * What leads on from a snapshot, without a gap.
     *
     * @param revision of the snapshot
     * @param until the last revision that is wanted
     */
    public Changes after(long revision, long until) {
        List<Place> places = places(revision, until);
        for (int i = 0; i < TRIES; i++) {
            Found found = find(places, revision, until);
            List<Place> now = found.whole ? places : places(revision, until);
            if (now.equals(places)) {
                return found;
            }
            places = now; // links were merged while they were read
        }
        throw damaged();
    }

    private Found find(List<Place> places, long revision, long until) {
        List<Part> parts = new ArrayList<>();
        Map<Long, Long> leases = new TreeMap<>();
        long last = revision;
        boolean whole = true;
        int next = 0;
        for (Optional<Link> found : read(places)) {
            Place place = places.get(next++);
            if (found.isEmpty()) {
                whole = false;
                continue;
            }
            Link link = found.get();
            if (link.after() > last || last >= until) {
                break;
            }
            if (link.last() > last) {
                parts.add(new Part(place, last));
                leases.putAll(link.leases());
                last = link.last();
            }
        }
        return new Found(parts, Math.min(last, until), leases, whole);
    }

    /** @param after the revision until which earlier links have all changes */
    private record Part(Place place, long after) {}

    /** Its links are read once more when their changes are asked for: all of them would take much memory. */
    private final class Found implements Changes {

        private final List<Part> parts;
        private final long last;
        private final Map<Long, Long> leases;
        private final boolean whole;

        /** @param whole whether all links could be read */
        Found(List<Part> parts, long last, Map<Long, Long> leases, boolean whole) {
            this.parts = parts;
            this.last = last;
            this.leases = leases;
            this.whole = whole;
        }

        @Override
        public long last() {
            return last;
        }

        @Override
        public void each(Reader reader) throws IOException {
            int next = 0;
            for (Optional<Link> link : read(parts.stream().map(Part::place).toList())) {
                long after = parts.get(next++).after();
                for (Change change : link.orElseThrow(Chain::damaged).changes()) {
                    if (change.revision() > after && change.revision() <= last) {
                        reader.read(change);
                    }
                }
            }
        }

        @Override
        public Map<Long, Long> leases() {
            return leases;
        }
    }

    private static EtcdException damaged() {
        return new EtcdException(Reason.Damaged, "changes were damaged or deleted while they were read: try again");
    }

    /** Puts all links together but the last one, from which the chain goes on. Nobody else may do so at the same time. */
    public void merge() {
        NavigableSet<Long> numbers = numbers();
        if (numbers.size() < 3) {
            return;
        }
        List<Place> places = numbers.headSet(numbers.last(), false).stream()
                .map(number -> new Place(journal, number))
                .toList();
        List<Link> together = new ArrayList<>();
        int size = 0;
        for (Optional<Link> found : read(places)) {
            boolean fits = found.isPresent()
                    && !together.isEmpty()
                    && found.get().after() == together.getLast().last()
                    && size < LARGE;
            if (!fits) {
                replace(together);
                together.clear();
                size = 0;
            }
            if (found.isPresent()) {
                together.add(found.get());
                size += found.get().size();
            }
        }
        replace(together);
    }

    private void replace(List<Link> links) {
        if (links.size() > 1) {
            Link sum = Link.of(links);
            if (isMerged(sum) || merged.add(sum.after(), sum.bytes())) {
                journal.delete(links.stream().map(Link::after).toList());
            }
        }
    }

    /** An earlier call may have been cut off before it deleted what it had merged, and somebody may have written it once more. */
    private boolean isMerged(Link link) {
        Long before = merged.numbers().floor(link.after());
        return before != null && Link.read(merged.read(before)).last() >= link.last();
    }

    /** Deletes links that no snapshot from a revision on needs. */
    public void forgetBefore(long revision) {
        forgetBefore(revision, merged, merged.numbers());
        forgetBefore(revision, journal, numbers());
    }

    private static void forgetBefore(long revision, Journal journal, NavigableSet<Long> numbers) {
        Long needed = numbers.floor(revision);
        if (needed != null) {
            journal.delete(numbers.headSet(needed, false));
        }
    }
}
