package io.davit.operator.runtime.apply;

import io.davit.operator.Events;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;

/** Records an operator's deletions as Events, and remembers the latest ones for caches that have not seen them yet. */
public final class DeletionLog {
    private static final int MAX_REMEMBERED = 1024;

    private final Events events;
    private final LinkedHashSet<String> deletedUids = new LinkedHashSet<>();

    public DeletionLog(Events events) {
        this.events = events;
    }

    public void deleted(HasMetadata resource, HasMetadata object, String cause) {
        remember(object);
        recordEvent(resource, object, "Deleted", cause);
    }

    public void spared(HasMetadata resource, HasMetadata object) {
        recordEvent(
                resource,
                object,
                "Retained",
                "this release of the operator does not know it, and deleting it may lose data; delete it if you no longer need it");
    }

    void removedFields(HasMetadata resource, HasMetadata object, List<FieldPath> fields) {
        recordEvent(
                resource,
                object,
                "Repaired",
                "the operator's fields were invalid together with these, which it has removed: "
                        + fields.stream().map(FieldPath::toString).sorted().collect(Collectors.joining(", ")));
    }

    /** Each object has its own rate limit, so that neither a long procedure nor other Events displace these. */
    public void recordEvent(HasMetadata resource, HasMetadata object, String reason, String cause) {
        events.rateLimitedBy(resource.getMetadata().getUid() + "/"
                        + object.getMetadata().getUid())
                .normal(resource, reason, "%s %s, because %s".formatted(reason, Kind.describe(object), cause));
    }

    public synchronized void remember(HasMetadata object) {
        if (deletedUids.add(object.getMetadata().getUid()) && deletedUids.size() > MAX_REMEMBERED) {
            deletedUids.removeFirst();
        }
    }

    /** Returns whether this version of an object predates its deletion. */
    public synchronized boolean isStale(HasMetadata object) {
        return !object.isMarkedForDeletion()
                && deletedUids.contains(object.getMetadata().getUid());
    }
}
