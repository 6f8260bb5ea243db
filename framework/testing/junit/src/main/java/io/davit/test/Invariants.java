package io.davit.test;

import io.davit.test.ClusterHistory.Snapshot;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The invariants of the running test. Each is evaluated at every revision of the cluster since it was added. */
final class Invariants {

    private final List<Invariant> invariants = new ArrayList<>();

    synchronized void add(String description, Predicate<ClusterSnapshot> condition, ClusterHistory history) {
        invariants.add(new Invariant(description, condition, history));
        check();
    }

    /** @throws AssertionError if an invariant has ever been violated, even if an earlier call has reported that */
    synchronized void check() {
        invariants.forEach(Invariant::catchUp);
    }

    synchronized boolean isEmpty() {
        return invariants.isEmpty();
    }

    synchronized void clear() {
        invariants.clear();
    }

    private static final class Invariant {

        private final String description;
        private final Predicate<ClusterSnapshot> condition;
        private final ClusterHistory history;
        private final long firstRevision;
        private long nextRevision;

        Invariant(String description, Predicate<ClusterSnapshot> condition, ClusterHistory history) {
            this.description = description;
            this.condition = condition;
            this.history = history;
            this.firstRevision = history.currentRevision();
            this.nextRevision = firstRevision;
        }

        void catchUp() {
            for (long current = history.currentRevision(); nextRevision <= current; nextRevision++) {
                evaluate(history.at(nextRevision));
            }
        }

        private void evaluate(Snapshot snapshot) {
            boolean holds;
            try {
                holds = condition.test(snapshot);
            } catch (KubernetesClientException e) {
                throw new IllegalStateException(
                        "the invariant \"%s\" cannot be checked: %s".formatted(description, e.getMessage()), e);
            } catch (RuntimeException | AssertionError e) {
                throw violation(snapshot, e);
            }
            if (!holds) {
                throw violation(snapshot, null);
            }
        }

        private AssertionError violation(Snapshot snapshot, @Nullable Throwable cause) {
            StringBuilder message = new StringBuilder("the invariant \"" + description + "\" ");
            message.append(
                    snapshot.revision() == firstRevision
                            ? "does not hold when it is added"
                            : "is violated after " + describeWrite(snapshot));
            if (cause != null) {
                message.append(": ").append(cause);
            }
            snapshot.objectsByKind()
                    .forEach((kind, objects) -> objects.forEach(object -> message.append("\n  %s %s: %s"
                            .formatted(
                                    HasMetadata.getKind(kind),
                                    object.getMetadata().getName(),
                                    object.isMarkedForDeletion()
                                            ? "terminating"
                                            : Expectation.ready(history.objects())
                                                    .describeMismatch(object)
                                                    .orElse("ready")))));
            return new AssertionError(message.toString(), cause);
        }

        private String describeWrite(Snapshot snapshot) {
            Snapshot previous = history.at(snapshot.revision() - 1);
            for (Class<? extends HasMetadata> kind : snapshot.objectsByKind().keySet()) {
                List<ObjectRef> before = new ArrayList<>(
                        previous.list(kind).stream().map(ObjectRef::of).toList());
                for (HasMetadata object : snapshot.list(kind)) {
                    boolean existed = before.remove(ObjectRef.of(object));
                    if (Long.parseLong(object.getMetadata().getResourceVersion()) == snapshot.revision()) {
                        return ObjectRef.of(object) + (existed ? " was updated" : " was created");
                    }
                }
                if (!before.isEmpty()) {
                    return before.getFirst() + " was deleted";
                }
            }
            return "a write to another object, so it does not depend only on its argument";
        }
    }
}
