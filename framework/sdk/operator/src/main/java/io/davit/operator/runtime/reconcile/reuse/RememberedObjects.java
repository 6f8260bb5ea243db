package io.davit.operator.runtime.reconcile.reuse;

import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.step.CheckedObjects;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A method's live objects in one reconciliation. Each is read from the cache when it is first needed. */
final class RememberedObjects extends AbstractList<HasMetadata> implements CheckedObjects {
    private final List<RememberedObject> items;
    private final @Nullable HasMetadata[] loaded;
    private final Function<ObjectId, Optional<? extends HasMetadata>> cache;

    /** @param known the objects, if the method has just returned them, and otherwise none */
    RememberedObjects(
            List<RememberedObject> items,
            List<? extends HasMetadata> known,
            Function<ObjectId, Optional<? extends HasMetadata>> cache) {
        this.items = items;
        this.loaded = known.toArray(new HasMetadata[items.size()]);
        this.cache = cache;
    }

    /** Reads the selected objects, and returns whether they are still as their method wants them. */
    boolean load(Predicate<ObjectId> selected) {
        return IntStream.range(0, size()).allMatch(index -> !selected.test(items.get(index).id) || load(index) != null);
    }

    private @Nullable HasMetadata load(int index) {
        if (loaded[index] == null) {
            RememberedObject item = items.get(index);
            loaded[index] = cache.apply(item.id).filter(item::follow).orElse(null);
        }
        return loaded[index];
    }

    /** @throws StaleObjectException if the object has drifted during this reconciliation, which then starts over */
    @Override
    public HasMetadata get(int index) {
        if (load(index) instanceof HasMetadata object) {
            return object;
        }
        ObjectId id = items.get(index).id;
        throw new StaleObjectException(id.type().getSimpleName() + " " + id.key());
    }

    @Override
    public int size() {
        return items.size();
    }

    @Override
    public List<Report> check(Function<HasMetadata, Report> check) {
        List<Report> reports = new ArrayList<>();
        for (int index = 0; index < size(); index++) {
            RememberedObject item = items.get(index);
            Report report = item.readiness != null ? item.readiness : check.apply(get(index));
            item.readiness = report.requeue().equals(Requeue.NEVER) ? report : null;
            if (report.hasProblems()) {
                reports.add(report);
            }
        }
        return reports;
    }

    @Override
    public Stream<HasMetadata> unready() {
        return IntStream.range(0, size())
                .filter(index -> !(items.get(index).readiness instanceof Report report) || report.hasProblems())
                .mapToObj(this::get);
    }
}
