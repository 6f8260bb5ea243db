package io.davit.backup.catalog;

import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.StoredRun;
import io.davit.locations.FailureCause;
import io.davit.locations.KeyedLock;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.RbacRule;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the StoredRuns of a location up to date. It only reads the location, and caches nothing. */
@RbacRule(
        apiGroups = "davit.io",
        resources = "storedruns",
        verbs = {"list", "create", "update", "delete"})
public final class StoredRunSynchronizer {

    private static final Logger LOG = LoggerFactory.getLogger(StoredRunSynchronizer.class);

    /** The maximum number of StoredRuns of a location. */
    private static final int MAX_STORED_RUNS = 1000;

    private final ClusterClient api;
    private final LocationResolver locationResolver;
    private final KeyedLock lock = new KeyedLock();

    public StoredRunSynchronizer(ClusterClient api, LocationResolver locationResolver) {
        this.api = api;
        this.locationResolver = locationResolver;
    }

    /**
     * Updates all StoredRuns of the location.
     *
     * @return a condition if readable runs are not listed
     */
    public Optional<Condition> synchronize(BackupLocation location) {
        if (location.getSpec().git() != null) {
            return synchronize(location, List::of, _ -> true);
        }
        try (Repository repository = locationResolver.open(
                location.getMetadata().getNamespace(), new LocalObjectReference(Resources.name(location)))) {
            return synchronize(location, repository::readableRuns, _ -> true);
        }
    }

    /**
     * Updates the StoredRuns of one Backup after its runs have changed. A failure is left to the next update of the
     * location, which reports it.
     *
     * @param reference null for the operator's default location, which has no StoredRuns
     */
    public void refresh(
            String namespace, @Nullable LocalObjectReference reference, Repository repository, String series) {
        if (reference == null) {
            return;
        }
        try {
            synchronize(
                    locationResolver.requireLocation(namespace, reference),
                    () -> repository.readableRuns(series),
                    series::equals);
        } catch (RuntimeException e) {
            LOG.debug("Could not update the StoredRuns of Backup {}", series, e);
        }
    }

    /** @param covered the Backups whose runs are supplied */
    private Optional<Condition> synchronize(
            BackupLocation location, Supplier<List<Run>> stored, Predicate<String> covered) {
        return lock.callWithLock(Resources.describe(location), () -> {
            List<StoredRun.Spec> runs = new ArrayList<>(StoredRuns.toSpecs(Resources.name(location), stored.get()));
            try {
                List<StoredRun> live = listExisting(location);
                live.stream()
                        .map(StoredRun::getSpec)
                        .filter(run -> !covered.test(run.backup()))
                        .forEach(runs::add);
                applyStoredRuns(location, StoredRuns.selectNewest(runs, MAX_STORED_RUNS), live);
            } catch (KubernetesClientException e) {
                FailureCause cause = FailureCause.of(e);
                return unlistedRunsCondition(cause.reason(), "Cannot update the StoredRuns: " + cause.message());
            }
            return runs.size() <= MAX_STORED_RUNS
                    ? Optional.empty()
                    : unlistedRunsCondition(
                            "TooManyRuns",
                            "Only the newest %d of %d runs have a StoredRun; davit backup list shows all"
                                    .formatted(MAX_STORED_RUNS, runs.size()));
        });
    }

    private List<StoredRun> listExisting(BackupLocation location) {
        LocalObjectReference reference = new LocalObjectReference(Resources.name(location));
        return api.list(StoredRun.class, location.getMetadata().getNamespace())
                .filter(each -> each.getSpec() != null
                        && reference.equals(each.getSpec().locationRef()))
                .toList();
    }

    private void applyStoredRuns(BackupLocation location, List<StoredRun.Spec> runs, List<StoredRun> live) {
        Map<String, StoredRun> missing = new LinkedHashMap<>();
        runs.forEach(run -> missing.put(StoredRuns.objectName(run), StoredRuns.toStoredRun(location, run)));
        for (StoredRun existing : live) {
            StoredRun desired = missing.remove(Resources.name(existing));
            if (desired == null) {
                api.delete(existing);
            } else if (!desired.getSpec().equals(existing.getSpec())
                    || !existing.hasOwnerReferenceFor(location.getMetadata().getUid())) {
                desired.getMetadata().setResourceVersion(existing.getMetadata().getResourceVersion());
                update(desired);
            }
        }
        missing.values().forEach(this::create);
    }

    private void update(StoredRun run) {
        try {
            api.update(run);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404 && e.getCode() != 409) {
                throw e;
            }
            create(run); // the garbage collector may have deleted it with a former location of this name
        }
    }

    private void create(StoredRun run) {
        run.getMetadata().setResourceVersion(null);
        try {
            api.create(run);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409) {
                throw e;
            }
        }
    }

    private static Optional<Condition> unlistedRunsCondition(String reason, String message) {
        return Optional.of(new ConditionBuilder()
                .withType("UnlistedRuns")
                .withStatus("True")
                .withReason(reason)
                .withMessage(message)
                .build());
    }
}
