package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.PlannedAction.LiveObject;
import io.davit.backup.restore.RestoreProgress.Outcome;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.locations.FailureCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Restores individual objects according to the plan.
 *
 * <p>An object that differs is replaced with an update. Server-side apply would keep the fields that were added after
 * the backup, and its field manager would conflict with the author's next apply.
 */
final class ObjectWriter {

    private static final Set<Integer> TRANSIENT_CODES = Set.of(-1, 0, 429, 500, 502, 503, 504);
    private static final Set<Integer> REJECTION_CODES = Set.of(400, 403, 422);
    private static final int MAX_ATTEMPTS = 3;
    private static final String SERVICES_RESOURCE = "services";

    /** Immutable spec fields that were stripped from the backup or are specific to the source cluster. */
    private static final Map<String, List<String>> IMMUTABLE_FIELDS = Map.of(
            "pods", List.of("nodeName", "affinity", "topologySpreadConstraints", "ephemeralContainers"),
            "persistentvolumeclaims", List.of("volumeName", "dataSource", "dataSourceRef"),
            // A PV stays with its PVC, and the old reclaim policy could delete its data.
            "persistentvolumes", List.of("claimRef", "persistentVolumeReclaimPolicy"),
            "jobs.batch", List.of("selector", "template"));

    private final ClusterObjectClient clusterObjects;
    private final ObjectPreparer objectPreparer;
    private final RestoreFilter restoreFilter;
    private final OwnerReferenceMapper ownerReferenceMapper;
    private final RestorePlanner restorePlanner;
    private final VolumeBinding volumeBinding;
    private final RestoreProgress restoreProgress;
    private final Advice advice;

    ObjectWriter(
            ClusterObjectClient clusterObjects,
            ObjectPreparer objectPreparer,
            RestoreFilter restoreFilter,
            OwnerReferenceMapper ownerReferenceMapper,
            RestorePlanner restorePlanner,
            VolumeBinding volumeBinding,
            RestoreProgress restoreProgress,
            Advice advice) {
        this.advice = advice;
        this.clusterObjects = clusterObjects;
        this.objectPreparer = objectPreparer;
        this.restoreFilter = restoreFilter;
        this.ownerReferenceMapper = ownerReferenceMapper;
        this.restorePlanner = restorePlanner;
        this.volumeBinding = volumeBinding;
        this.restoreProgress = restoreProgress;
    }

    /**
     * Signals that a Service needs another node port. It is retried later, so that it cannot take a port that another
     * Service has in the backup.
     */
    static final class NodePortConflictException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /**
     * The outcome for one object.
     *
     * @param uid the object's current UID; empty if it was not restored
     * @param ownerReferences its current owner references
     * @param retriable whether a retry may succeed
     */
    record Result(
            PlannedAction planned,
            Outcome outcome,
            String detail,
            String uid,
            JsonNode ownerReferences,
            boolean retriable) {

        static Result notRestored(PlannedAction planned, Outcome outcome, String detail, boolean retriable) {
            return new Result(planned, outcome, detail, "", MissingNode.getInstance(), retriable);
        }

        Result withDetail(String more) {
            String both = detail.isEmpty() || more.isEmpty() ? detail + more : detail + "; " + more;
            return new Result(planned, outcome, both, uid, ownerReferences, retriable);
        }
    }

    /**
     * @param allowPortReassignment whether a new Service may be assigned different node ports
     * @throws NodePortConflictException if it needs different ports and {@code allowPortReassignment} is false
     */
    Result restore(PlannedAction planned, boolean allowPortReassignment) {
        try {
            Result result = rebindPvcOrReportNodePorts(
                    planned.action() == Action.CREATE
                            ? create(planned, allowPortReassignment)
                            : attemptRestore(planned));
            if (!result.uid().isEmpty()) {
                ownerReferenceMapper.mapUid(planned.uid(), result.uid());
            }
            return result;
        } catch (KubernetesClientException e) {
            return failedResult(planned, e);
        } catch (BackupException e) {
            return Result.notRestored(planned, Outcome.Failed, Objects.toString(e.getMessage()), false);
        }
    }

    /** Returns the outcome for an object that cannot be sent as a dry run, as when its namespace does not exist yet. */
    Result predictCreation(PlannedAction planned) {
        try {
            // The PV of a PVC that is still terminating says nothing about its successor.
            boolean newPvc =
                    planned.targetPath().resource().equals(VolumeBinding.PVCS_RESOURCE) && planned.liveObject() == null;
            String detail = newPvc
                    ? volumeBinding.preparePvc(
                            planned, objectPreparer.readMigrated(planned.entry()), buildCreateBody(planned))
                    : "";
            return Result.notRestored(planned, Outcome.Created, detail, false);
        } catch (BackupException e) {
            return Result.notRestored(planned, Outcome.Failed, Objects.toString(e.getMessage()), false);
        }
    }

    /** Rebinds a PVC, and reports the node ports of a Service that was not written. */
    private Result rebindPvcOrReportNodePorts(Result result) {
        PlannedAction planned = result.planned();
        if (result.uid().isEmpty()) {
            return result;
        }
        if (planned.targetPath().resource().equals(VolumeBinding.PVCS_RESOURCE)) {
            return result.withDetail(volumeBinding.rebind(
                    planned, objectPreparer.readMigrated(planned.entry()), result.outcome() == Outcome.Created));
        }
        if (planned.targetPath().resource().equals(SERVICES_RESOURCE)
                && (result.outcome() == Outcome.Kept || result.outcome() == Outcome.Skipped)) {
            clusterObjects.get(planned.targetPath()).ifPresent(service -> reportChangedNodePorts(planned, service));
        }
        return result;
    }

    private List<String> reportChangedNodePorts(PlannedAction planned, JsonNode service) {
        List<String> changes =
                ServiceAddresses.describeChangedPorts(objectPreparer.readMigrated(planned.entry()), service);
        if (!changes.isEmpty()) {
            restoreProgress.warn(
                    planned.targetPath(), "has different node ports than in the backup: " + String.join(", ", changes));
        }
        return changes;
    }

    private Result failedResult(PlannedAction planned, KubernetesClientException cause) {
        rethrowIfServerUnavailable(planned, cause);
        if (planned.action() == Action.CREATE
                && planned.targetPath().resource().equals("pods")
                && REJECTION_CODES.contains(cause.getCode())
                && ownerReferenceMapper.hasRestoredWorkloadOwner(planned.ownerReferences())) {
            // It has what admission added in its original namespace, such as a user ID. Its template does not.
            restoreProgress.warn(
                    planned.targetPath(),
                    "is left to its controller, because it was rejected: " + FailureCause.describe(cause));
            return Result.notRestored(planned, Outcome.Omitted, "its controller recreates it", false);
        }
        if (cause instanceof UnknownFieldsException) {
            return Result.notRestored(planned, Outcome.Failed, describeUnknownFields(planned, cause), false);
        }
        boolean unknown = cause.getCode() == ClusterObjectClient.HTTP_NOT_FOUND
                && !clusterObjects.isServed(planned.targetPath().resource());
        String reason = unknown
                ? "the cluster has no " + planned.targetPath().resource()
                        + ": install its CRD or API service, then restore again"
                : Objects.toString(cause.getMessage());
        boolean retriable =
                TRANSIENT_CODES.contains(cause.getCode()) || cause.getCode() == ClusterObjectClient.HTTP_NOT_FOUND;
        return Result.notRestored(planned, Outcome.Failed, reason, retriable);
    }

    private String describeUnknownFields(PlannedAction planned, KubernetesClientException cause) {
        return ("it would lose fields: %s. Install a CRD or API that serves %s with these fields, or move or remove them"
                        + " with %s, and restore again. To read the values: davit backup restore BACKUP --object %s --to DIR")
                .formatted(
                        FailureCause.describe(cause),
                        planned.sourcePath().apiVersion(),
                        advice.nameOf(Advice.Setting.PATCHES),
                        planned.sourcePath());
    }

    /** An unavailable API server is not a failure of the object. An unavailable extension is. */
    private static void rethrowIfServerUnavailable(PlannedAction planned, KubernetesClientException failure) {
        if (Disruptions.isDisruption(failure)
                && !ExtensionResources.isUnavailable(planned.targetPath().resource(), failure)) {
            throw failure;
        }
    }

    private Result attemptRestore(PlannedAction planned) {
        return switch (planned.action()) {
            case CREATE -> create(planned, true);
            case UNDECIDED -> attemptRestore(restorePlanner.planDeferred(planned));
            case UPDATE -> update(planned);
            case RECREATE -> recreate(planned);
            case KEEP -> resultWithoutWrite(planned, Outcome.Kept);
            case SKIP -> resultWithoutWrite(planned, Outcome.Skipped);
            case REFUSE, FAIL -> Result.notRestored(planned, Outcome.Failed, planned.detail(), false);
            case OMIT -> Result.notRestored(planned, Outcome.Omitted, planned.detail(), false);
        };
    }

    private static Result resultWithoutWrite(PlannedAction planned, Outcome outcome) {
        LiveObject existing = Objects.requireNonNull(planned.liveObject());
        return new Result(planned, outcome, planned.detail(), existing.uid(), existing.ownerReferences(), false);
    }

    /** Recreates an object. Nothing is deleted until a dry run shows that the cluster accepts the backed-up object. */
    private Result recreate(PlannedAction planned) {
        ObjectNode body = buildCreateBody(planned);
        if (planned.targetPath().resource().equals(SERVICES_RESOURCE)) {
            // The existing object still holds these addresses.
            ServerPopulatedFields.removeAddresses(body.withObject("/spec"));
        }
        clusterObjects.dryRunCreate(planned.targetPath(), body);
        clusterObjects.delete(
                planned.targetPath(),
                Objects.requireNonNull(planned.liveObject()).uid());
        Result created = create(planned, true);
        return new Result(planned, Outcome.Recreated, planned.detail(), created.uid(), created.ownerReferences(), false)
                .withDetail(created.detail());
    }

    private ObjectNode buildCreateBody(PlannedAction planned) {
        ObjectNode body = desiredObject(planned);
        ArrayNode references =
                ownerReferenceMapper.restorableReferences(planned.ownerReferences(), planned.sourcePath());
        if (!references.isEmpty()) {
            body.withObject("/metadata").set("ownerReferences", references);
        }
        return body;
    }

    private ObjectNode desiredObject(PlannedAction planned) {
        return objectPreparer.prepare(planned, warning -> restoreProgress.warn(planned.targetPath(), warning));
    }

    /** Sends the request, and retries a Service without the addresses that are already allocated or out of range. */
    private static ObjectNode sendReallocatingAddresses(
            PlannedAction planned, ObjectNode body, boolean allowPortReassignment, UnaryOperator<ObjectNode> request) {
        if (!planned.targetPath().resource().equals(SERVICES_RESOURCE)) {
            return request.apply(body);
        }
        ObjectNode original = body.deepCopy();
        while (true) {
            try {
                return request.apply(body);
            } catch (KubernetesClientException e) {
                if (!ServiceAddresses.removeRejectedAddresses(body, e)) {
                    throw e;
                }
            }
            if (!allowPortReassignment
                    && !ServiceAddresses.describeChangedPorts(original, body).isEmpty()) {
                throw new NodePortConflictException();
            }
        }
    }

    private Result create(PlannedAction planned, boolean allowPortReassignment) {
        if (planned.action() == Action.CREATE && planned.liveObject() != null) {
            clusterObjects.awaitDeleted(
                    planned.targetPath(), planned.liveObject().uid());
        }
        ObjectNode body = buildCreateBody(planned);
        String detail = planned.targetPath().resource().equals(VolumeBinding.PVCS_RESOURCE)
                ? volumeBinding.preparePvc(planned, objectPreparer.readMigrated(planned.entry()), body)
                : "";
        for (int attempt = 1; ; attempt++) {
            try {
                ObjectNode created = sendReallocatingAddresses(
                        planned,
                        body,
                        allowPortReassignment,
                        each -> clusterObjects.create(planned.targetPath(), each));
                return resultAfterWrite(planned, Outcome.Created, detail, created);
            } catch (KubernetesClientException e) {
                if (e.getCode() == ClusterObjectClient.HTTP_CONFLICT) {
                    Optional<ObjectNode> existing = clusterObjects.get(planned.targetPath());
                    if (existing.isPresent()) {
                        return handleConcurrentCreate(planned, existing.get());
                    }
                } else if (attempt == MAX_ATTEMPTS || !TRANSIENT_CODES.contains(e.getCode())) {
                    throw e;
                }
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                ClusterObjectClient.sleep(100L * attempt);
            }
        }
    }

    /**
     * Handles an object that appeared after planning, because a controller created it (such as a new namespace's
     * service account) or a response was lost. It is overwritten regardless of the policy, since the restore itself
     * caused its creation.
     */
    private Result handleConcurrentCreate(PlannedAction planned, ObjectNode existing) {
        List<String> differences = objectPreparer.diffAgainstLive(
                planned.sourcePath(), objectPreparer.readMigrated(planned.entry()), existing);
        PlannedAction again = new PlannedAction(
                planned.entry(),
                planned.sourcePath(),
                planned.targetPath(),
                planned.uid(),
                planned.ownerReferences(),
                differences.isEmpty() ? Action.KEEP : Action.UPDATE,
                String.join(", ", differences),
                LiveObject.of(existing),
                planned.migrationChanges());
        return attemptRestore(again);
    }

    private Result update(PlannedAction planned) {
        for (int attempt = 1; ; attempt++) {
            Optional<ObjectNode> existing = clusterObjects.get(planned.targetPath());
            if (existing.isEmpty()) {
                return create(planned, true);
            }
            ObjectNode body = desiredObject(planned);
            preserveAssignedValues(planned.targetPath(), existing.get(), body);
            try {
                ObjectNode updated = sendReallocatingAddresses(
                        planned, body, true, each -> clusterObjects.replace(planned.targetPath(), each));
                return resultAfterWrite(planned, Outcome.Updated, planned.detail(), updated);
            } catch (KubernetesClientException e) {
                boolean changed =
                        e.getCode() == ClusterObjectClient.HTTP_CONFLICT || TRANSIENT_CODES.contains(e.getCode());
                if (!changed || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                ClusterObjectClient.sleep(100L * attempt);
            }
        }
    }

    /** Preserves the values that the cluster assigned to the live object. */
    static void preserveAssignedValues(ObjectPath path, ObjectNode existing, ObjectNode body) {
        ObjectNode metadata = body.withObject("/metadata");
        JsonNode old = existing.path("metadata");
        for (String field : List.of("uid", "resourceVersion", "ownerReferences", "finalizers")) {
            if (old.has(field)) {
                metadata.set(field, old.get(field));
            }
        }
        ObjectNode spec = body.path("spec") instanceof ObjectNode found ? found : ObjectJson.newObject();
        for (String field : IMMUTABLE_FIELDS.getOrDefault(path.resource(), List.of())) {
            if (existing.path("spec").has(field)) {
                spec.set(field, existing.path("spec").get(field));
            }
        }
        if (path.resource().equals(VolumeBinding.PVS_RESOURCE)
                && !existing.path("spec").has("claimRef")) {
            spec.remove("claimRef");
        }
        if (path.resource().equals(VolumeBinding.PVCS_RESOURCE)) {
            SnapshotRestorer.keepExpandedStorageRequest(existing, body);
            ServerPopulatedFields.copyPvcAnnotations(existing, body);
        }
        if (path.resource().equals(SERVICES_RESOURCE)) {
            // Cluster IPs are immutable, and are preserved if omitted.
            ServerPopulatedFields.removeClusterIps(spec);
            spec.remove("healthCheckNodePort");
        }
    }

    private Result resultAfterWrite(PlannedAction planned, Outcome outcome, String detail, ObjectNode response) {
        String uid = ClusterObjectClient.uid(response);
        JsonNode ownerReferences = response.path("metadata").path("ownerReferences");
        if (restoreFilter.includesStatus(planned.sourcePath().resource(), response)) {
            restoreStatus(planned);
        }
        String version = response.path("apiVersion").asText();
        if (!version.equals(planned.sourcePath().apiVersion())) {
            restoreProgress.warn(
                    planned.targetPath(),
                    "is restored as %s without conversion, because %s is not served: check its values"
                            .formatted(version, planned.sourcePath().apiVersion()));
        }
        ScheduleSuspendingRunReader.suspensionWarning(planned.targetPath(), response)
                .ifPresent(warning -> restoreProgress.warn(planned.targetPath(), warning));
        Result result = new Result(planned, outcome, detail, uid, ownerReferences, false);
        if (!planned.targetPath().resource().equals(SERVICES_RESOURCE)) {
            return result;
        }
        List<String> changes = new ArrayList<>(reportChangedNodePorts(planned, response));
        changes.addAll(ServiceAddresses.describeChangedIps(objectPreparer.readMigrated(planned.entry()), response));
        return result.withDetail(String.join(", ", changes));
    }

    private void restoreStatus(PlannedAction planned) {
        JsonNode copy = objectPreparer.readMigrated(planned.entry()).path(ServerPopulatedFields.STATUS_FIELD);
        if (copy.isMissingNode()) {
            return;
        }
        ObjectNode status = ObjectJson.newObject();
        status.set(ServerPopulatedFields.STATUS_FIELD, copy);
        try {
            clusterObjects.mergePatch(planned.targetPath(), "/status", status);
        } catch (KubernetesClientException e) {
            // Without a status subresource, the status was written with the object.
            if (e.getCode() != ClusterObjectClient.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    /** Runs once the object's owners exist: sets the remaining owner references and restores managed fields. */
    Optional<Result> restoreOwnersAndManagedFields(Result result) {
        PlannedAction planned = result.planned();
        boolean written = result.outcome() != Outcome.Kept && result.outcome() != Outcome.Skipped;
        boolean unfinished =
                planned.liveObject() != null && planned.liveObject().managedByRestore();
        if (result.outcome() == Outcome.Skipped && !unfinished) {
            // It may have been orphaned deliberately.
            return Optional.empty();
        }
        try {
            ArrayNode references =
                    ownerReferenceMapper.restorableReferences(planned.ownerReferences(), planned.sourcePath());
            boolean lacksOwners = OwnerReferenceMapper.merge(result.ownerReferences(), references)
                            .size()
                    > result.ownerReferences().size();
            if (lacksOwners) {
                restoreOwnerReferences(result, references);
            }
            if (written || unfinished || lacksOwners) {
                restoreManagedFields(planned, written);
            }
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() == ClusterObjectClient.HTTP_NOT_FOUND) {
                // Its controller has replaced it since.
                return Optional.empty();
            }
            rethrowIfServerUnavailable(planned, e);
            return Optional.of(Result.notRestored(
                    planned,
                    Outcome.Failed,
                    "its owner references and field managers are not restored; restore again: "
                            + FailureCause.describe(e),
                    TRANSIENT_CODES.contains(e.getCode()) || e.getCode() == ClusterObjectClient.HTTP_CONFLICT));
        }
    }

    private void restoreOwnerReferences(Result result, ArrayNode references) {
        Optional<ObjectNode> existing = clusterObjects.get(result.planned().targetPath());
        if (existing.isPresent() && ClusterObjectClient.uid(existing.get()).equals(result.uid())) {
            // A controller may have adopted it in the meantime.
            JsonNode ownerReferences = existing.get().path("metadata").path("ownerReferences");
            ObjectNode patch = ObjectJson.newObject();
            patch.withObject("/metadata")
                    .put("uid", result.uid())
                    .set("ownerReferences", OwnerReferenceMapper.merge(ownerReferences, references));
            clusterObjects.mergePatch(result.planned().targetPath(), "", patch);
        }
    }

    /**
     * Restores managed fields, so that the original manager's next server-side apply does not conflict with the
     * restore.
     *
     * @param written false if an earlier restore wrote the object, so that others may have changed it since
     */
    private void restoreManagedFields(PlannedAction planned, boolean written) {
        ArrayNode backedUp = ManagedFields.restorable(objectPreparer.readMigrated(planned.entry()));
        if (backedUp.isEmpty()) {
            return;
        }
        JsonNode managers = ObjectJson.parseNode(ownerReferenceMapper.replaceUids(
                new String(ObjectJson.write(backedUp), StandardCharsets.UTF_8), planned.ownerReferences()));
        ObjectNode patch = ObjectJson.newObject();
        patch.withObject("/metadata")
                .set(
                        "managedFields",
                        written
                                ? managers
                                : clusterObjects
                                        .get(planned.targetPath())
                                        .<JsonNode>map(live -> ManagedFields.handBack(live, managers))
                                        .orElse(managers));
        try {
            clusterObjects.mergePatch(planned.targetPath(), "", patch);
        } catch (KubernetesClientException e) {
            if (!REJECTION_CODES.contains(e.getCode())) {
                throw e;
            }
            restoreProgress.warn(
                    planned.targetPath(),
                    "its next server-side apply needs --force-conflicts, because its field managers were rejected: "
                            + FailureCause.describe(e));
        }
    }
}
