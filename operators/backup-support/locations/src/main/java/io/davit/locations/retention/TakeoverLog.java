package io.davit.locations.retention;

import io.davit.model.json.Json;
import io.davit.repository.Journal;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The takeovers that clusters have declared for one series. They are stored in the location, so that a cluster that is
 * still running learns that another one lets its runs expire. If two clusters take over from each other, the later one wins.
 */
public final class TakeoverLog {

    private static final Logger LOG = LoggerFactory.getLogger(TakeoverLog.class);

    /** All clusters that one cluster takes over from. It replaces that cluster's earlier declaration. */
    private record Declaration(String by, List<String> from) {}

    private record Claim(String by, String from) {}

    private final Journal journal;
    private final String series;
    private final boolean readOnly;

    public TakeoverLog(Repository repository, String series) {
        this.journal = repository.journal(series + "/:retention");
        this.series = series;
        this.readOnly = repository.isReadOnly();
    }

    /** Declares a cluster's takeover, and returns those of the other clusters for which it is in effect. */
    public List<String> declare(String cluster, List<String> from) {
        if (!readOnly) {
            storeIfChanged(cluster, from);
        }
        List<String> successors =
                from.isEmpty() ? List.of() : successorsOf(cluster).ids();
        return from.stream().filter(other -> !successors.contains(other)).toList();
    }

    /** Tolerates a full location, because a takeover frees space. */
    private void storeIfChanged(String cluster, List<String> from) {
        NavigableSet<Long> numbers = journal.recordNumbers();
        List<String> before = read(numbers).stream()
                .filter(each -> each.by().equals(cluster))
                .map(Declaration::from)
                .reduce(List.of(), (_, later) -> later);
        if (before.equals(from)) {
            return;
        }
        try {
            byte[] record = Json.mapper().writeValueAsBytes(new Declaration(cluster, from));
            long number = numbers.isEmpty() ? 0 : numbers.last() + 1;
            while (!journal.append(number, record)) {
                number++;
            }
        } catch (RepositoryException e) {
            LOG.warn("Cannot record the takeover of {} in its location yet: {}", series, e.getMessage());
        }
    }

    /** Returns the clusters that let the runs of this one expire. */
    public Successors successorsOf(String cluster) {
        List<Claim> oldestFirst = new ArrayList<>();
        for (Declaration each : read(journal.recordNumbers())) {
            oldestFirst.removeIf(
                    claim -> claim.by().equals(each.by()) && !each.from().contains(claim.from()));
            each.from().stream()
                    .map(from -> new Claim(each.by(), from))
                    .filter(claim -> !oldestFirst.contains(claim))
                    .forEach(oldestFirst::add);
        }
        return new Successors(
                cluster,
                oldestFirst.stream()
                        .filter(claim -> claim.from().equals(cluster)
                                && oldestFirst.indexOf(claim) > oldestFirst.indexOf(new Claim(cluster, claim.by())))
                        .map(Claim::by)
                        .toList());
    }

    private List<Declaration> read(NavigableSet<Long> numbers) {
        return journal.read(numbers)
                .flatMap(Optional::stream)
                .map(record -> Json.mapper().readValue(record, Declaration.class))
                .toList();
    }
}
