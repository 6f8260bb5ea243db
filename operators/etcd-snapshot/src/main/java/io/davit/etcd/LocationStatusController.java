package io.davit.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.copies.FailureCause;
import io.davit.copies.location.LocationResolver;
import io.davit.crds.backup.BackupLocation;
import io.davit.operator.RbacRule;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusWriter;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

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
public final class LocationStatusController implements Controller {

    private static final Kind<BackupLocation> KIND = Kind.of(BackupLocation.class);
    private static final String MANAGER = "davit-etcd-snapshot";
    private static final String BACKUP_MANAGER = "backuplocations.davit.io";

    /** How long a backup operator has to observe a new generation. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private final LocationResolver locations;

    LocationStatusController(LocationResolver locations) {
        this.locations = locations;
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
    public Reconcile start(Cluster cluster) {
        cluster.watch(BackupLocation.class, Key::of);
        Map<Key, NextCheck> checks = new ConcurrentHashMap<>();
        ApiClient api = cluster.api();
        return key -> {
            // Not from the informer cache, which drops managed fields.
            Optional<BackupLocation> found = api.get(KIND, key.namespace(), key.name());
            if (found.isEmpty() || isReportedByBackupOperator(api, found.get())) {
                checks.remove(key);
                found.ifPresent(location -> release(api, location, MANAGER));
                return Next.change();
            }
            ObjectMeta meta = found.get().getMetadata();
            NextCheck next = checks.get(key);
            if (next == null || !next.isFor(meta)) {
                next = NextCheck.of(meta, cluster.now().plus(GRACE_PERIOD));
            } else if (!cluster.now().isBefore(next.time())) {
                boolean ready = check(cluster, release(api, found.get(), BACKUP_MANAGER));
                next = NextCheck.of(meta, cluster.now().plus(ready ? INTERVAL : RETRY_INTERVAL));
            }
            checks.put(key, next);
            return Next.after(Duration.between(cluster.now(), next.time()));
        };
    }

    private boolean check(Cluster cluster, BackupLocation location) {
        BackupLocation.Status status = null;
        List<Problem> problems = List.of();
        try {
            status = locations.check(location);
        } catch (RuntimeException e) {
            Waiting waiting = FailureCause.of(e).retry(location);
            problems = List.of(
                    new Problem(null, Problem.Severity.WAITING, waiting.reason(), FailureCause.describe(waiting)));
        }
        new StatusWriter<>(cluster.api(), KIND, MANAGER).write(location, status, List.of(), problems, cluster.now());
        return problems.isEmpty();
    }

    private static boolean isReportedByBackupOperator(ApiClient api, BackupLocation location) {
        return location.getMetadata() instanceof ObservedMeta meta
                && Objects.equals(meta.observedGeneration(), meta.getGeneration())
                && statusFields(api, location, BACKUP_MANAGER).has("f:observedGeneration");
    }

    private static JsonNode statusFields(ApiClient api, BackupLocation location, String manager) {
        return api.valueTree(location.getMetadata().getManagedFields())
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
    private static BackupLocation release(ApiClient api, BackupLocation location, String manager) {
        if (!statusFields(api, location, manager).has("f:conditions")
                || !(location.getMetadata() instanceof ObservedMeta meta)) {
            return location;
        }
        ObjectNode rest = JsonNodeFactory.instance.objectNode();
        rest.put("apiVersion", KIND.apiVersion()).put("kind", KIND.name());
        rest.putObject("metadata").put("namespace", meta.getNamespace()).put("name", meta.getName());
        rest.putObject("status").put("observedGeneration", Objects.requireNonNullElse(meta.observedGeneration(), 0L));
        return api.applyStatus(KIND, rest, manager);
    }
}
