package io.davit.patch.managed;

import io.davit.patch.fields.FieldSet;
import io.davit.patch.typed.Comparison;
import io.davit.patch.typed.Type;
import io.davit.patch.typed.Typed;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The field ownership rules of server-side apply, like {@code merge.Updater} of structured-merge-diff.
 *
 * <p>A writer owns the fields that it writes. An update takes fields from their owners. An apply owns exactly the
 * fields that it specifies: it conflicts with owners whose values it would change, shares fields whose values it keeps,
 * and removes fields that it no longer specifies and no other manager owns. Each manager's paths are in its own API
 * version, so objects are converted to that version first.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-side apply</a>
 */
final class OwnershipUpdater {

    private final Versions versions;

    OwnershipUpdater(Versions versions) {
        this.versions = versions;
    }

    /**
     * The outcome of an apply.
     *
     * @param object the merged object; null when it is the live one
     */
    record Applied(@Nullable Typed object, FieldManagers managers) {}

    /**
     * The outcome of an update.
     *
     * @param others the existing managers without the changed fields
     * @param written the changed fields, which the writer now owns
     */
    record Updated(FieldManagers others, FieldSet written) {}

    /**
     * Handles an update, which takes the fields that it changes from all managers, including the writer's own earlier
     * entry.
     */
    Updated update(Typed live, Typed next, FieldManagers present) {
        FieldManagers managers = reconciled(live, present);
        Comparison changes = live.compare(next).ignoring(versions.reset(next.apiVersion()));
        FieldManagers others = managers.map(manager -> {
            Comparison theirs = comparison(live, next, changes, manager.apiVersion());
            return theirs == null
                    ? null
                    : manager.fields().difference(theirs.written()).difference(theirs.removed());
        });
        return new Updated(others, changes.written());
    }

    /**
     * Handles an apply.
     *
     * @throws ApplyConflictException if it would change fields that other managers own, and is not forced
     */
    Applied apply(Typed live, Typed applied, FieldManagers present, Manager applier, boolean force)
            throws ApplyConflictException {
        FieldManagers managers = reconciled(live, present);
        Manager before = managers.get(applier.id());
        FieldSet mentioned = applied.fields().recursiveDifference(versions.reset(applied.apiVersion()));
        Manager earlier = present.get(applier.id());
        Manager now = (earlier == null ? applier : applier.at(earlier.time())).owning(mentioned);
        managers = managers.with(now);
        Typed merged = live.merge(applied);
        if (before != null && !before.fields().isEmpty()) {
            merged = withoutLeft(merged, before, managers);
        }
        managers = taken(live, merged, managers, applier.id(), force);
        return new Applied(merged.sameAs(live) ? null : merged, managers);
    }

    /** Returns the managers after the applier has taken over the fields that it changes. */
    private FieldManagers taken(Typed live, Typed merged, FieldManagers managers, Manager.Id applier, boolean force)
            throws ApplyConflictException {
        Comparison changes = live.compare(merged).ignoring(versions.reset(merged.apiVersion()));
        Map<String, @Nullable Comparison> byVersion = new HashMap<>();
        TreeMap<Manager.Id, Manager> conflicts = new TreeMap<>();
        for (Manager manager : managers.all()) {
            byVersion.computeIfAbsent(manager.apiVersion(), version -> comparison(live, merged, changes, version));
            Comparison theirs = byVersion.get(manager.apiVersion());
            FieldSet both = theirs == null || manager.id().equals(applier)
                    ? new FieldSet()
                    : manager.fields().intersection(theirs.written());
            if (!both.isEmpty()) {
                conflicts.put(manager.id(), manager.owning(both));
            }
        }
        if (!force && !conflicts.isEmpty()) {
            throw new ApplyConflictException(conflicts);
        }
        return managers.map(manager -> {
            Comparison theirs = byVersion.get(manager.apiVersion());
            if (manager.id().equals(applier) || theirs == null) {
                return theirs == null ? null : manager.fields();
            }
            return manager.fields().difference(theirs.written()).difference(theirs.removed());
        });
    }

    /** Returns the changes in a manager's API version, or null if that version no longer exists. */
    private @Nullable Comparison comparison(Typed live, Typed next, Comparison changes, String version) {
        if (version.equals(next.apiVersion())) {
            return changes;
        }
        Typed old = in(live, version);
        Typed now = in(next, version);
        return old == null || now == null ? null : old.compare(now).ignoring(versions.reset(version));
    }

    /**
     * Prunes the fields that the applier owned before and that no manager owns now. Fields that it never owned are
     * kept, even inside maps and lists that it did own.
     */
    private Typed withoutLeft(Typed merged, Manager before, FieldManagers managers) {
        Typed all = in(merged, before.apiVersion());
        if (all == null) {
            return merged;
        }
        FieldSet left = all.withNamedFields(before.fields());
        Typed pruned = withOwned(all, all.without(left), before.apiVersion(), managers);
        Typed compared = in(pruned, before.apiVersion());
        if (compared == null) {
            return merged;
        }
        FieldSet gone = all.withNamedFields(all.fields()).difference(all.withNamedFields(compared.fields()));
        Typed result = in(all.without(gone.intersection(left)), merged.apiVersion());
        return result == null ? merged : result;
    }

    /** Adds back to the pruned object all fields that any manager owns in any version. */
    private Typed withOwned(Typed all, Typed pruned, String firstVersion, FieldManagers managers) {
        TreeMap<String, FieldSet> owned = new TreeMap<>();
        managers.all().forEach(manager -> owned.merge(manager.apiVersion(), manager.fields(), FieldSet::union));
        FieldSet first = owned.remove(firstVersion);
        Typed result = first == null ? pruned : withOwned(all, pruned, first);
        for (Map.Entry<String, FieldSet> other : owned.entrySet()) {
            Typed there = in(all, other.getKey());
            Typed kept = in(result, other.getKey());
            if (there != null && kept != null) {
                result = withOwned(there, kept, other.getValue());
            }
        }
        return result;
    }

    private static Typed withOwned(Typed all, Typed pruned, FieldSet owned) {
        FieldSet kept = all.withNamedFields(pruned.fields()).union(all.withNamedFields(owned));
        return all.without(all.withNamedFields(all.fields()).difference(kept));
    }

    /** Reconciles the managers with schema changes, and drops those whose version no longer exists. */
    private FieldManagers reconciled(Typed live, FieldManagers managers) {
        return managers.map(manager -> {
            Typed there = in(live, manager.apiVersion());
            return there == null ? null : there.reconciled(manager.fields());
        });
    }

    private @Nullable Typed in(Typed object, String version) {
        if (object.apiVersion().equals(version)) {
            return object;
        }
        Type type = versions.type(version);
        return type == null
                ? null
                : new Typed(versions.convert(object.object(), object.apiVersion(), version), type, version);
    }
}
