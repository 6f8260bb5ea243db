package io.davit.backup;

import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the Restores that overwrite data, so that one that a GitOps tool creates again does not overwrite what was
 * written since. The record is a Lease in the operator's namespace: the location may be read-only, and the Restore's own
 * namespace may be recreated with it.
 */
final class RestoreHistory {

    private final ClusterClient api;
    private final String operatorNamespace;

    RestoreHistory(ClusterClient api, String operatorNamespace) {
        this.api = api;
        this.operatorNamespace = operatorNamespace;
    }

    /** Records the Restore, and throws if another with its name and selection was recorded before. */
    void rejectDuplicate(Restore restore) {
        getOrCreateHistoryLease(restore)
                .filter(lease ->
                        !restore.getMetadata().getUid().equals(lease.getSpec().getHolderIdentity()))
                .ifPresent(lease -> {
                    throw new BackupException(
                            "AlreadyRestored",
                            "a Restore with this name and spec already ran at %s; to overwrite again, create a Restore with another name"
                                    .formatted(lease.getMetadata().getCreationTimestamp()));
                });
    }

    /** Returns the existing record or a new one; empty if the Restore overwrites nothing. */
    Optional<Lease> getOrCreateHistoryLease(Restore restore) {
        if (!overwritesData(restore.getSpec())) {
            return Optional.empty();
        }
        String name = "davit-restore-" + fingerprint(restore);
        return Optional.of(api.get(Lease.class, operatorNamespace, name)
                .orElseGet(() -> api.create(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace(operatorNamespace)
                        .withName(name)
                        .addToAnnotations("davit.io/restore", Cache.metaNamespaceKeyFunc(restore))
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity(restore.getMetadata().getUid())
                        .endSpec()
                        .build())));
    }

    private static boolean overwritesData(Restore.Spec spec) {
        return !spec.dryRun()
                && Stream.concat(
                                Stream.of(spec.conflictPolicy()), sortedCopy(spec.conflictPolicies()).values().stream())
                        .anyMatch(policy ->
                                policy == Restore.ConflictPolicy.Update || policy == Restore.ConflictPolicy.Recreate);
    }

    /** It is stored, so it must be stable across releases. */
    private static UUID fingerprint(Restore restore) {
        Restore.Spec spec = restore.getSpec();
        Object[] request = {
            Cache.metaNamespaceKeyFunc(restore),
            spec.backup(),
            spec.run(),
            sortedCopy(spec.namespaces()),
            sortedCopy(spec.namespaceMapping()),
            sortedCopy(spec.resources()),
            sortedCopy(spec.excludedResources()),
            sortedCopy(spec.objects()),
            spec.conflictPolicy(),
            sortedCopy(spec.conflictPolicies())
        };
        return UUID.nameUUIDFromBytes(Arrays.toString(request).getBytes(StandardCharsets.UTF_8));
    }

    private static <V> Map<String, V> sortedCopy(@Nullable Map<String, V> map) {
        return map == null ? Map.of() : new TreeMap<>(map);
    }

    private static Set<String> sortedCopy(@Nullable List<String> list) {
        return list == null ? Set.of() : new TreeSet<>(list);
    }
}
