package io.davit.backup;

import io.davit.backup.catalog.StoredRunSynchronizer;
import io.davit.backup.git.GitLocations;
import io.davit.crds.backup.BackupLocation;
import io.davit.locations.FailureCause;
import io.davit.locations.health.PersistentFailures;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.repository.Repository;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles BackupLocations: lists their runs as StoredRuns, and checks that they are usable. */
@Operator
@RbacRule(resources = "secrets", verbs = "create", allNamespaces = true)
public final class BackupLocationController {

    private static final Logger LOG = LoggerFactory.getLogger(BackupLocationController.class);

    private final LocationResolver locationResolver;
    private final GitLocations gitLocations;
    private final StoredRunSynchronizer storedRunSynchronizer;
    private final LocationGarbageCollector garbageCollector;
    private final PersistentFailures failures;

    BackupLocationController(
            LocationResolver locationResolver,
            GitLocations gitLocations,
            StoredRunSynchronizer storedRunSynchronizer,
            LocationGarbageCollector garbageCollector,
            PersistentFailures failures) {
        this.failures = failures;
        this.locationResolver = locationResolver;
        this.gitLocations = gitLocations;
        this.storedRunSynchronizer = storedRunSynchronizer;
        this.garbageCollector = garbageCollector;
    }

    /** @param unlisted present if some runs have no StoredRun */
    record CheckResult(BackupLocation.Status status, Optional<Condition> unlisted) {}

    @External(keep = true)
    CheckResult check(BackupLocation location, Progress<CheckResult> progress) {
        return failures.attempt(location, () -> {
            // First, because the check fails if any run is corrupt.
            Optional<Condition> unlisted = storedRunSynchronizer.synchronize(location);
            if (location.getSpec().git() != null) {
                gitLocations.check(location);
                return new CheckResult(new BackupLocation.Status(null, null, null, null, null), unlisted);
            }
            collectGarbage(location);
            return new CheckResult(locationResolver.check(location), unlisted);
        });
    }

    /** Continues what retention or a deletion began, so that space is freed even if no Backup uses the location. */
    private void collectGarbage(BackupLocation location) {
        String namespace = location.getMetadata().getNamespace();
        LocalObjectReference reference = new LocalObjectReference(Resources.name(location));
        if (Boolean.TRUE.equals(location.getSpec().readOnly())
                || !garbageCollector.isNextCollectionDue(namespace, reference)) {
            return;
        }
        try (Repository repository = locationResolver.open(namespace, reference)) {
            garbageCollector.collect(namespace, reference, repository);
        } catch (RuntimeException e) {
            LOG.warn("Could not garbage-collect {}: {}", Resources.describe(location), FailureCause.describe(e));
        }
    }

    @Reported
    Optional<BackupLocation.Status> status(BackupLocation location, Optional<CheckResult> check) {
        return check.map(CheckResult::status);
    }

    @Reported
    Optional<Condition> unlistedRuns(BackupLocation location, Optional<CheckResult> check) {
        return check.flatMap(CheckResult::unlisted);
    }

    @Reported
    Optional<Condition> health(BackupLocation location, Optional<CheckResult> check) {
        failures.requireNone(location);
        return Optional.empty();
    }
}
