package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.Planned.Action;
import io.davit.backup.restore.Planned.Present;
import io.davit.backup.restore.Tally.Done;
import io.davit.copies.BackupException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Restores single objects as they were planned. */
final class ObjectWriter {

    private static final Set<Integer> TRANSIENT = Set.of(0, 429, 500, 502, 503, 504);
    private static final int TRIES = 3;

    /** Parts of specs that cannot be changed, and that a copy has lost or has from another cluster. */
    private static final Map<String, List<String>> IMMUTABLE = Map.of(
            "pods", List.of("nodeName", "affinity", "topologySpreadConstraints", "ephemeralContainers"),
            "persistentvolumeclaims", List.of("volumeName", "dataSource", "dataSourceRef"),
            "jobs.batch", List.of("selector", "template"));

    private final ClusterObjects cluster;
    private final Contents contents;
    private final Choice choice;
    private final Owners owners;

    private final Volumes volumes;

    /**
     * @param volumes what is known of the run's claims
     */
    ObjectWriter(ClusterObjects cluster, Contents contents, Choice choice, Owners owners, Volumes volumes) {
        this.cluster = cluster;
        this.contents = contents;
        this.choice = choice;
        this.owners = owners;

        this.volumes = volumes;
    }

    /**
     * What became of an object.
     *
     * @param uid that it has now; empty if it was not restored
     * @param owners that it has now
     * @param again whether it may be restored a little later
     */
    record Result(Planned planned, Done done, String detail, String uid, JsonNode owners, boolean again) {

        static Result without(Planned planned, Done done, String detail, boolean again) {
            return new Result(planned, done, detail, "", MissingNode.getInstance(), again);
        }
    }

    Result restore(Planned planned) {
        try {
            Result result = attempt(planned);
            if (!result.uid().isEmpty()) {
                owners.put(planned.uid(), result.uid());
            }
            return result;
        } catch (KubernetesClientException e) {
            return failed(planned, e);
        } catch (BackupException e) {
            return Result.without(planned, Done.Failed, Objects.toString(e.getMessage()), false);
        }
    }

    private Result failed(Planned planned, KubernetesClientException cause) {
        boolean unknown = cause.getCode() == ClusterObjects.NOT_FOUND
                && !cluster.serves(planned.to().resource());
        String why = unknown
                ? "the cluster has no " + planned.to().resource() + ": install what defines them, then restore again"
                : Objects.toString(cause.getMessage());
        boolean again = TRANSIENT.contains(cause.getCode()) || cause.getCode() == ClusterObjects.NOT_FOUND;
        return Result.without(planned, Done.Failed, why, again);
    }

    private Result attempt(Planned planned) {
        return switch (planned.action()) {
            case CREATE -> {
                if (planned.present() != null) {
                    cluster.awaitGone(planned.to(), planned.present().uid());
                }
                yield create(planned);
            }
            case UPDATE -> update(planned);
            case RECREATE -> recreate(planned);
            case KEEP -> there(planned, Done.Kept);
            case SKIP -> there(planned, Done.Skipped);
            case REFUSE -> Result.without(planned, Done.Failed, planned.detail(), false);
            case LEAVE_OUT -> Result.without(planned, Done.Skipped, planned.detail(), false);
        };
    }

    private static Result there(Planned planned, Done done) {
        Present present = Objects.requireNonNull(planned.present());
        return new Result(planned, done, planned.detail(), present.uid(), present.owners(), false);
    }

    /** Deletes nothing before it is known that the cluster takes the old object. */
    private Result recreate(Planned planned) {
        ObjectNode body = newObject(planned);
        if (planned.to().resource().equals("services")) {
            // The object that is there has its addresses.
            OwnFields.removeAddresses(body.withObject("/spec"));
        }
        cluster.tryToCreate(planned.to(), body);
        cluster.delete(planned.to(), Objects.requireNonNull(planned.present()).uid());
        Result made = create(planned);
        return new Result(planned, Done.Recreated, planned.detail(), made.uid(), made.owners(), false);
    }

    private ObjectNode newObject(Planned planned) {
        ObjectNode body = contents.wanted(planned);
        volumes.prepare(planned, body, contents.volumeOf(planned));
        ArrayNode references = owners.references(planned.owners(), planned.to());
        if (!references.isEmpty()) {
            body.withObject("/metadata").set("ownerReferences", references);
        }
        return body;
    }

    private Result create(Planned planned) {
        ObjectNode body = newObject(planned);
        for (int attempt = 1; ; attempt++) {
            try {
                return written(planned, Done.Created, "", cluster.create(planned.to(), body));
            } catch (KubernetesClientException e) {
                if (e.getCode() == ClusterObjects.CONFLICT) {
                    Optional<ObjectNode> present = cluster.get(planned.to());
                    if (present.isPresent()) {
                        return madeMeanwhile(planned, present.get());
                    }
                } else if (e.getCode() == ClusterObjects.INVALID
                        && planned.to().resource().equals("services")
                        && attempt == 1) {
                    // Its addresses or ports are taken, or outside this cluster's ranges.
                    OwnFields.removeAddresses(body.withObject("/spec"));
                    if (body.at("/spec/ipFamilyPolicy").asText().equals("PreferDualStack")) {
                        body.withObject("/spec").remove("ipFamilies");
                    }
                } else if (attempt == TRIES || !TRANSIENT.contains(e.getCode())) {
                    throw e;
                }
                if (attempt == TRIES) {
                    throw e;
                }
                ClusterObjects.pause(100L * attempt);
            }
        }
    }

    /**
     * A controller made it, such as the account of a new namespace, or an answer was lost. Whatever the policy, it becomes as it was: nobody
     * else's object is at stake, since the restore itself has brought it about.
     */
    private Result madeMeanwhile(Planned planned, ObjectNode present) {
        List<String> differences = contents.differences(planned.from(), contents.read(planned.entry()), present);
        Planned again = new Planned(
                planned.entry(),
                planned.from(),
                planned.to(),
                planned.uid(),
                planned.owners(),
                differences.isEmpty() ? Action.KEEP : Action.UPDATE,
                String.join(", ", differences),
                new Present(
                        ClusterObjects.uid(present), present.path("metadata").path("ownerReferences")));
        return attempt(again);
    }

    private Result update(Planned planned) {
        for (int attempt = 1; ; attempt++) {
            Optional<ObjectNode> present = cluster.get(planned.to());
            if (present.isEmpty()) {
                return create(planned);
            }
            ObjectNode body = contents.wanted(planned);
            keep(planned.to(), present.get(), body);
            try {
                return written(planned, Done.Updated, planned.detail(), cluster.replace(planned.to(), body));
            } catch (KubernetesClientException e) {
                boolean changed = e.getCode() == ClusterObjects.CONFLICT || TRANSIENT.contains(e.getCode());
                if (!changed || attempt == TRIES) {
                    throw e;
                }
                ClusterObjects.pause(100L * attempt);
            }
        }
    }

    /** Leaves an object what the cluster gave it. */
    static void keep(ObjectPath path, ObjectNode present, ObjectNode body) {
        ObjectNode metadata = body.withObject("/metadata");
        JsonNode old = present.path("metadata");
        for (String field : List.of("uid", "resourceVersion", "ownerReferences", "finalizers")) {
            if (old.has(field)) {
                metadata.set(field, old.get(field));
            }
        }
        ObjectNode spec = body.path("spec") instanceof ObjectNode found ? found : ObjectJson.object();
        for (String field : IMMUTABLE.getOrDefault(path.resource(), List.of())) {
            if (present.path("spec").has(field)) {
                spec.set(field, present.path("spec").get(field));
            }
        }
        if (path.resource().equals("services")) {
            // What is not named stays.
            OwnFields.removeAddresses(spec);
        }
    }

    private Result written(Planned planned, Done done, String detail, ObjectNode answer) {
        String uid = ClusterObjects.uid(answer);
        JsonNode has = answer.path("metadata").path("ownerReferences");
        if (choice.statusOf().contains(planned.from().resource())) {
            restoreStatus(planned);
        }
        return new Result(planned, done, detail, uid, has, false);
    }

    private void restoreStatus(Planned planned) {
        JsonNode copy = contents.read(planned.entry()).path(OwnFields.STATUS);
        if (copy.isMissingNode()) {
            return;
        }
        ObjectNode status = ObjectJson.object();
        status.set(OwnFields.STATUS, copy);
        try {
            cluster.merge(planned.to(), "/status", status);
        } catch (KubernetesClientException e) {
            // Without that subresource the status has come with the object.
            if (e.getCode() != ClusterObjects.NOT_FOUND) {
                throw e;
            }
        }
    }

    /** Once all objects are there: sets the owners that were not known before, and gives fields back to who managed them. */
    Optional<Result> finish(Result result) {
        Planned planned = result.planned();
        if (result.done() == Done.Skipped) {
            // Somebody may have detached it from its owners.
            return Optional.empty();
        }
        try {
            ArrayNode references = owners.references(planned.owners(), planned.to());
            if (Owners.together(result.owners(), references).size()
                    > result.owners().size()) {
                restoreOwners(result, references);
            }
            if (result.done() != Done.Kept) {
                restoreManagers(planned);
            }
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() == ClusterObjects.NOT_FOUND) {
                // Its own controller has replaced it since.
                return Optional.empty();
            }
            return Optional.of(Result.without(planned, Done.Failed, "its owners: " + e.getMessage(), false));
        }
    }

    private void restoreOwners(Result result, ArrayNode references) {
        Optional<ObjectNode> present = cluster.get(result.planned().to());
        if (present.isPresent() && ClusterObjects.uid(present.get()).equals(result.uid())) {
            // Controllers may have adopted it since.
            JsonNode has = present.get().path("metadata").path("ownerReferences");
            ObjectNode patch = ObjectJson.object();
            patch.withObject("/metadata")
                    .put("uid", result.uid())
                    .set("ownerReferences", Owners.together(has, references));
            cluster.merge(result.planned().to(), "", patch);
        }
    }

    /** Otherwise the next server-side apply of its author would be in conflict with this restore. */
    private void restoreManagers(Planned planned) {
        ArrayNode managers = ObjectJson.object().arrayNode();
        for (JsonNode manager : contents.read(planned.entry()).path("metadata").path("managedFields")) {
            if (!manager.has("subresource")) {
                managers.add(manager);
            }
        }
        if (!managers.isEmpty()) {
            String mapped =
                    owners.mapped(new String(ObjectJson.write(managers), StandardCharsets.UTF_8), planned.owners());
            ObjectNode patch = ObjectJson.object();
            patch.withObject("/metadata").set("managedFields", ObjectJson.readAny(mapped));
            try {
                cluster.merge(planned.to(), "", patch);
            } catch (KubernetesClientException e) {
                // The object is restored all the same: its author has to force one apply.
            }
        }
    }
}
