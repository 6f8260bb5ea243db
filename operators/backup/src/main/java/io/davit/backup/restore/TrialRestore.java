package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.FieldDiff;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.locations.Disruptions;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.Verification.Unrestorable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.retry.RetryPolicy;

/**
 * Recreates the objects of a run in an empty API server, and compares each response with the backup.
 *
 * <p>The server stores only namespaces and the CRD of the current resource. All other objects are created as dry runs, which go through decoding, defaulting,
 * admission and validation, so memory does not grow with the size of the run.
 */
public final class TrialRestore {

    private static final String NAMESPACES_RESOURCE = "namespaces";
    private static final String CRDS_RESOURCE = "customresourcedefinitions.apiextensions.k8s.io";
    private static final String OWNER_REFERENCES_FIELD = "ownerReferences";
    private static final int CONCURRENCY = 8;
    private static final int BATCH_SIZE = 1_000;
    private static final RetryPolicy ON_TRANSIENT_FAILURE = RetryPolicy.builder()
            .maxRetries(2)
            .delay(Duration.ofMillis(100))
            .multiplier(2)
            .predicate(e -> e instanceof KubernetesClientException api && isTransient(api))
            .build();
    private static final int MAX_CAUSE_LENGTH = 400;

    private final RunReader runReader;
    private final ClusterObjectClient writeClient;
    private final ClusterObjectClient dryRunClient;
    private final Map<String, ObjectEntry> crdsByName = new HashMap<>();
    private String currentResource = "";
    private @Nullable ObjectPath installedCrd;

    /**
     * @param api a client for a dedicated API server
     */
    public TrialRestore(ClusterClient api, RunReader runReader) {
        this.runReader = runReader;
        this.writeClient = ClusterObjectClient.lenient(api, false);
        this.dryRunClient = ClusterObjectClient.lenient(api, true);
    }

    private record ObjectEntry(Entry entry, ObjectPath path) {
        String resource() {
            return path.resource();
        }
    }

    /**
     * Recreates all objects.
     *
     * @param skipped the resources to omit
     * @param failures receives each object that is rejected or differs
     * @throws KubernetesClientException if the server does not respond, which does not indicate a problem with the run
     */
    public void restore(Set<String> skipped, Consumer<Unrestorable> failures) {
        indexCrdsAndCreateNamespaces(failures);
        try (Stream<ObjectEntry> items = objectEntries()) {
            items.filter(item -> !item.resource().equals(NAMESPACES_RESOURCE) && !skipped.contains(item.resource()))
                    .gather(Gatherers.windowFixed(BATCH_SIZE))
                    .forEach(window -> window.stream()
                            .collect(Collectors.groupingBy(
                                    ObjectEntry::resource, LinkedHashMap::new, Collectors.toList()))
                            .forEach((name, objects) -> {
                                replaceInstalledCrd(
                                        name, objects.getFirst().path().version());
                                objects.stream()
                                        .gather(Gatherers.mapConcurrent(
                                                CONCURRENCY, item -> verifyObject(dryRunClient, item)))
                                        .flatMap(Optional::stream)
                                        .forEach(failures);
                            }));
        }
    }

    /** Returns the objects sorted by path, so that those of a resource are adjacent. */
    private Stream<ObjectEntry> objectEntries() {
        return runReader
                .entries()
                .flatMap(entry -> ObjectPath.parse(entry.path()).map(path -> new ObjectEntry(entry, path)).stream());
    }

    /** Finds the CRDs, and creates all namespaces that objects need. */
    private void indexCrdsAndCreateNamespaces(Consumer<Unrestorable> failures) {
        Set<String> required = new HashSet<>();
        Set<String> created = new HashSet<>();
        try (Stream<ObjectEntry> items = objectEntries()) {
            items.forEach(item -> {
                if (item.path().namespace() != null) {
                    required.add(item.path().namespace());
                } else if (item.resource().equals(CRDS_RESOURCE)) {
                    crdsByName.put(item.path().name(), item);
                } else if (item.resource().equals(NAMESPACES_RESOURCE)) {
                    verifyObject(writeClient, item)
                            .ifPresentOrElse(
                                    failures, () -> created.add(item.path().name()));
                }
            });
        }
        required.removeAll(created);
        for (String name : required) {
            ObjectPath path = new ObjectPath("", "v1", NAMESPACES_RESOURCE, null, name);
            if (writeClient.get(path).isEmpty()) {
                writeClient.create(path, RestorePlanner.newNamespace(name));
            }
        }
    }

    /**
     * Replaces the CRD of the previous resource with that of the next, because each CRD's schemas take memory.
     *
     * @param version the version in which the run has the resource's objects
     */
    private void replaceInstalledCrd(String next, String version) {
        if (next.equals(currentResource)) {
            return;
        }
        currentResource = next;
        ObjectPath previous = installedCrd;
        installedCrd = null;
        if (previous != null) {
            writeClient
                    .get(previous)
                    .ifPresent(crd -> writeClient.delete(previous, ClusterObjectClient.uid(crd), "Background"));
        }
        ObjectEntry crd = crdsByName.get(next);
        if (crd != null) {
            // A failure is reported when the CRD itself is verified.
            verifyObject(writeClient, crd, object -> storeIn(version, object));
            writeClient.awaitEstablished(crd.path());
            installedCrd = crd.path();
        }
    }

    /**
     * Makes a version the storage version of a CRD. The conversion webhook is not available here, and without it, a
     * round trip through another version would prune the fields that only this one has.
     */
    private static void storeIn(String version, ObjectNode crd) {
        JsonNode versions = crd.at("/spec/versions");
        if (versions.valueStream().anyMatch(each -> each.path("name").asText().equals(version))) {
            versions.forEach(each -> ((ObjectNode) each)
                    .put("storage", each.path("name").asText().equals(version)));
        }
    }

    private Optional<Unrestorable> verifyObject(ClusterObjectClient server, ObjectEntry item) {
        return verifyObject(server, item, _ -> {});
    }

    private Optional<Unrestorable> verifyObject(
            ClusterObjectClient server, ObjectEntry item, Consumer<ObjectNode> edit) {
        return InFlightBytesLimiter.withPermits(item.entry(), () -> createAndCompare(server, item, edit))
                .map(cause -> new Unrestorable(
                        item.path().toString(),
                        cause.length() > MAX_CAUSE_LENGTH ? cause.substring(0, MAX_CAUSE_LENGTH) + "…" : cause));
    }

    private Optional<String> createAndCompare(ClusterObjectClient server, ObjectEntry item, Consumer<ObjectNode> edit) {
        ObjectNode desired =
                normalize(item.resource(), ObjectJson.read(item.entry().path(), runReader.read(item.entry())));
        edit.accept(desired);
        ObjectPath path = item.path();
        if (ClusterOwnedObjects.isDefaultServiceCidr(path)) {
            // This server already has a ServiceCIDR of that name, with different immutable ranges.
            path = path.withName("source");
            desired.withObject("/metadata").put("name", path.name());
        }
        ObjectPath target = path;
        try {
            ObjectNode created = normalize(
                    item.resource(),
                    Disruptions.retry(ON_TRANSIENT_FAILURE, () -> createOrReplace(server, target, desired)));
            List<String> lost =
                    FieldDiff.lostFields(desired, created, item.resource().equals("secrets"));
            return lost.isEmpty() ? Optional.empty() : Optional.of("differs: " + String.join(", ", lost));
        } catch (KubernetesClientException e) {
            if (isTransient(e)) {
                throw e;
            }
            return Optional.of(
                    e.getCode() == ClusterObjectClient.HTTP_NOT_FOUND
                            ? notServedReason(item)
                            : String.valueOf(e.getMessage()));
        }
    }

    private static boolean isTransient(KubernetesClientException e) {
        return e.getCode() < 400 || e.getCode() == 429 || e.getCode() == 504;
    }

    private String notServedReason(ObjectEntry item) {
        return crdsByName.containsKey(item.resource())
                ? "its CRD cannot be restored"
                : "not verified: the run has no CRD %s, and the verifier has no such built-in resource in %s"
                        .formatted(item.resource(), item.path().apiVersion());
    }

    /** Creates or replaces the object, because a new server already has some, such as the default roles. */
    private static ObjectNode createOrReplace(ClusterObjectClient server, ObjectPath path, ObjectNode desired) {
        try {
            return server.create(path, desired);
        } catch (KubernetesClientException e) {
            if (e.getCode() != ClusterObjectClient.HTTP_CONFLICT) {
                throw e;
            }
            ObjectNode body = desired.deepCopy();
            ObjectWriter.preserveAssignedValues(path, server.get(path).orElseThrow(() -> e), body);
            return server.replace(path, body);
        }
    }

    /** Removes server-populated fields and those that depend on the source cluster's network. */
    private static ObjectNode normalize(String resource, ObjectNode object) {
        JsonNode owners = object.path("metadata").path(OWNER_REFERENCES_FIELD);
        ServerPopulatedFields.removeCommonFields(object);
        ServerPopulatedFields.removeResourceSpecific(resource, object);
        object.remove(ServerPopulatedFields.STATUS_FIELD);
        if (owners.isArray()) {
            object.withObject("/metadata").set(OWNER_REFERENCES_FIELD, owners);
        }
        if (object.path("spec") instanceof ObjectNode spec) {
            if (resource.equals(CRDS_RESOURCE)) {
                spec.remove("conversion");
            } else if (resource.equals("services")) {
                spec.remove(List.of("ipFamilies", "ipFamilyPolicy"));
            }
        }
        return object;
    }
}
