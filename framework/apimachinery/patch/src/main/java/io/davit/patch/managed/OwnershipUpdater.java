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
    record ApplyResult(@Nullable Typed object, FieldManagers managers) {}

    /**
     * The outcome of an update.
     *
     * @param otherManagers the existing managers without the changed fields
     * @param changedFields the changed fields, which the writer now owns
     */
    record UpdateResult(FieldManagers otherManagers, FieldSet changedFields) {}

    /**
     * Handles an update, which takes the fields that it changes from all managers, including the writer's own earlier
     * entry.
     */
    UpdateResult update(Typed live, Typed next, FieldManagers existing) {
        FieldManagers managers = reconcileWithSchema(live, existing);
        Comparison changes = live.compare(next).ignoring(versions.reset(next.apiVersion()));
        FieldManagers otherManagers = managers.mapFields(manager -> {
            Comparison versionedChanges = changesInVersion(live, next, changes, manager.apiVersion());
            return versionedChanges == null
                    ? null
                    : manager.fields().difference(versionedChanges.written()).difference(versionedChanges.removed());
        });
        return new UpdateResult(otherManagers, changes.written());
    }

    /**
     * Handles an apply.
     *
     * @throws ApplyConflictException if it would change fields that other managers own, and is not forced
     */
    ApplyResult apply(Typed live, Typed applied, FieldManagers existing, Manager applier, boolean force)
            throws ApplyConflictException {
        FieldManagers managers = reconcileWithSchema(live, existing);
        Manager before = managers.get(applier.id());
        FieldSet appliedFields = applied.fields().recursiveDifference(versions.reset(applied.apiVersion()));
        Manager previous = existing.get(applier.id());
        Manager now = (previous == null ? applier : applier.withTime(previous.time())).withFields(appliedFields);
        managers = managers.with(now);
        Typed merged = live.merge(applied);
        if (before != null && !before.fields().isEmpty()) {
            merged = pruneAbandonedFields(merged, before, managers);
        }
        managers = transferOwnership(live, merged, managers, applier.id(), force);
        return new ApplyResult(merged.sameAs(live) ? null : merged, managers);
    }

    /** Returns the managers after the applier has taken over the fields that it changes. */
    private FieldManagers transferOwnership(
            Typed live, Typed merged, FieldManagers managers, Manager.Id applier, boolean force)
            throws ApplyConflictException {
        Comparison changes = live.compare(merged).ignoring(versions.reset(merged.apiVersion()));
        Map<String, @Nullable Comparison> byVersion = new HashMap<>();
        TreeMap<Manager.Id, Manager> conflicts = new TreeMap<>();
        for (Manager manager : managers.managers()) {
            byVersion.computeIfAbsent(
                    manager.apiVersion(), version -> changesInVersion(live, merged, changes, version));
            Comparison versionedChanges = byVersion.get(manager.apiVersion());
            FieldSet both = versionedChanges == null || manager.id().equals(applier)
                    ? new FieldSet()
                    : manager.fields().intersection(versionedChanges.written());
            if (!both.isEmpty()) {
                conflicts.put(manager.id(), manager.withFields(both));
            }
        }
        if (!force && !conflicts.isEmpty()) {
            throw new ApplyConflictException(conflicts);
        }
        return managers.mapFields(manager -> {
            Comparison versionedChanges = byVersion.get(manager.apiVersion());
            if (manager.id().equals(applier) || versionedChanges == null) {
                return versionedChanges == null ? null : manager.fields();
            }
            return manager.fields().difference(versionedChanges.written()).difference(versionedChanges.removed());
        });
    }

    /** Returns the changes in a manager's API version, or null if that version no longer exists. */
    private @Nullable Comparison changesInVersion(Typed live, Typed next, Comparison changes, String version) {
        if (version.equals(next.apiVersion())) {
            return changes;
        }
        Typed old = toVersion(live, version);
        Typed now = toVersion(next, version);
        return old == null || now == null ? null : old.compare(now).ignoring(versions.reset(version));
    }

    /**
     * Prunes the fields that the applier owned before and that no manager owns now. Fields that it never owned are
     * kept, even inside maps and lists that it did own.
     */
    private Typed pruneAbandonedFields(Typed merged, Manager before, FieldManagers managers) {
        Typed all = toVersion(merged, before.apiVersion());
        if (all == null) {
            return merged;
        }
        FieldSet left = all.withNamedFields(before.fields());
        Typed pruned = addBackOwnedFields(all, all.without(left), before.apiVersion(), managers);
        Typed compared = toVersion(pruned, before.apiVersion());
        if (compared == null) {
            return merged;
        }
        FieldSet removed = all.withNamedFields(all.fields()).difference(all.withNamedFields(compared.fields()));
        Typed result = toVersion(all.without(removed.intersection(left)), merged.apiVersion());
        return result == null ? merged : result;
    }

    /** Adds back to the pruned object all fields that any manager owns in any version. */
    private Typed addBackOwnedFields(Typed all, Typed pruned, String firstVersion, FieldManagers managers) {
        TreeMap<String, FieldSet> owned = new TreeMap<>();
        managers.managers().forEach(manager -> owned.merge(manager.apiVersion(), manager.fields(), FieldSet::union));
        FieldSet first = owned.remove(firstVersion);
        Typed result = first == null ? pruned : addBackOwnedFields(all, pruned, first);
        for (Map.Entry<String, FieldSet> other : owned.entrySet()) {
            Typed existing = toVersion(all, other.getKey());
            Typed retained = toVersion(result, other.getKey());
            if (existing != null && retained != null) {
                result = addBackOwnedFields(existing, retained, other.getValue());
            }
        }
        return result;
    }

    private static Typed addBackOwnedFields(Typed all, Typed pruned, FieldSet owned) {
        FieldSet retained = all.withNamedFields(pruned.fields()).union(all.withNamedFields(owned));
        return all.without(all.withNamedFields(all.fields()).difference(retained));
    }

    /** Reconciles the managers with schema changes, and drops those whose version no longer exists. */
    private FieldManagers reconcileWithSchema(Typed live, FieldManagers managers) {
        return managers.mapFields(manager -> {
            Typed existing = toVersion(live, manager.apiVersion());
            return existing == null ? null : existing.reconciled(manager.fields());
        });
    }

    private @Nullable Typed toVersion(Typed object, String version) {
        if (object.apiVersion().equals(version)) {
            return object;
        }
        Type type = versions.type(version);
        return type == null
                ? null
                : new Typed(versions.convert(object.object(), object.apiVersion(), version), type, version);
    }
}
