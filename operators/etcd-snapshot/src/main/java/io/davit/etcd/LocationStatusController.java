package io.davit.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.davit.crds.backup.BackupLocation;
import io.davit.locations.health.PersistentFailures;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.RbacRule;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.ResourceController;
import io.davit.operator.client.StandardStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports the status of the BackupLocations that no backup operator reports on.
 *
 * <p>The two operators may get different results, because each has its own directory and credentials, so only one
 * writes the status. If the managed fields show that the backup operator has observed the current generation, the
 * status is left to it.
 */
@RbacRule(
        apiGroups = "davit.io",
        resources = "backuplocations",
        verbs = {"get", "list", "watch"})
@RbacRule(apiGroups = "davit.io", resources = "backuplocations/status", verbs = "patch")
public final class LocationStatusController implements ResourceController {

    private static final String FIELD_MANAGER = "davit-etcd-snapshot";
    private static final String BACKUP_FIELD_MANAGER = "backuplocations.davit.io";

    /** How long a backup operator has to observe a new generation. */
    private static final Duration BACKUP_OPERATOR_GRACE_PERIOD = Duration.ofSeconds(5);

    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private final LocationResolver locationResolver;
    private final InstantSource clock;
    private final PersistentFailures failures;
    private final Map<String, NextCheck> nextCheckByKey = new ConcurrentHashMap<>();

    LocationStatusController(LocationResolver locationResolver, InstantSource clock) {
        this.clock = clock;
        this.failures = new PersistentFailures(clock);
        this.locationResolver = locationResolver;
    }

    /** The time of the next check for one generation of a location. */
    private record NextCheck(String uid, Long generation, Instant time) {

        static NextCheck of(ObjectMeta location, Instant time) {
            return new NextCheck(location.getUid(), location.getGeneration(), time);
        }

        boolean isFor(ObjectMeta location) {
            return equals(of(location, time));
        }
    }

    @Override
    public String name() {
        return "backuplocation-status-controller";
    }

    @Override
    public Class<BackupLocation> kind() {
        return BackupLocation.class;
    }

    @Override
    public Optional<Duration> reconcile(ClusterClient api, @Nullable String namespace, String name) {
        String key = namespace + "/" + name;
        Optional<BackupLocation> backupLocation = api.get(BackupLocation.class, namespace, name);
        if (backupLocation.isEmpty() || isReportedByBackupOperator(api, backupLocation.get())) {
            nextCheckByKey.remove(key);
            backupLocation.ifPresent(location -> releaseStatusFields(api, location, FIELD_MANAGER));
            return Optional.empty();
        }
        ObjectMeta meta = backupLocation.get().getMetadata();
        NextCheck next = nextCheckByKey.get(key);
        if (next == null || !next.isFor(meta)) {
            next = NextCheck.of(meta, clock.instant().plus(BACKUP_OPERATOR_GRACE_PERIOD));
        } else if (!clock.instant().isBefore(next.time())) {
            boolean ready =
                    checkAndReportStatus(api, releaseStatusFields(api, backupLocation.get(), BACKUP_FIELD_MANAGER));
            next = NextCheck.of(meta, clock.instant().plus(ready ? CHECK_INTERVAL : RETRY_INTERVAL));
        }
        nextCheckByKey.put(key, next);
        return Optional.of(Duration.between(clock.instant(), next.time()));
    }

    private boolean checkAndReportStatus(ClusterClient api, BackupLocation location) {
        BackupLocation.Status status = null;
        RuntimeException unready = null;
        try {
            status = failures.attempt(location, () -> locationResolver.check(location));
        } catch (Waiting e) {
            unready = failures.find(location).map(RuntimeException.class::cast).orElse(e);
        }
        api.reportStatus(location, status, List.of(), unready, FIELD_MANAGER, clock.instant());
        return unready == null;
    }

    private static boolean isReportedByBackupOperator(ClusterClient api, BackupLocation location) {
        return Objects.equals(
                        StandardStatus.of(location).observedGeneration(),
                        location.getMetadata().getGeneration())
                && managedStatusFields(api, location, BACKUP_FIELD_MANAGER).has("f:observedGeneration");
    }

    private static JsonNode managedStatusFields(ClusterClient api, BackupLocation location, String manager) {
        return api.toTree(location.getMetadata().getManagedFields())
                .valueStream()
                .filter(entry -> entry.path("manager").asText().equals(manager))
                .map(entry -> entry.path("fieldsV1").path("f:status"))
                .filter(JsonNode::isObject)
                .findFirst()
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }

    /**
     * Removes the status fields that only this field manager owns, which server-side apply by the other manager would
     * never remove. Keeps {@code observedGeneration}, because the API server rejects an apply that empties the status.
     */
    private static BackupLocation releaseStatusFields(ClusterClient api, BackupLocation location, String manager) {
        if (!managedStatusFields(api, location, manager).has("f:conditions")) {
            return location;
        }
        long observed = Objects.requireNonNullElse(StandardStatus.of(location).observedGeneration(), 0L);
        return api.applyStatus(location, Map.of("observedGeneration", observed), manager);
    }
}
