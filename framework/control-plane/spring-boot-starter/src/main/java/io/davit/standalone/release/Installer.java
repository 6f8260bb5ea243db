package io.davit.standalone.release;

import io.davit.apiserver.published.ServerManagedObject;
import io.davit.assembly.BundledManifests;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.Registry;
import io.davit.registry.meta.Conditions;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the objects of a release. The {@link ReleaseRecord} fences replicas of different releases that do so at once: a replica
 * first records its release, and verifies that record between reading each object and writing it.
 */
public final class Installer {

    /** Marks the objects that the application has installed. */
    private static final String RELEASE_ANNOTATION = "davit.io/installed-by-release";

    private static final GroupVersionResource CONFIG_MAPS = new GroupVersionResource("", "v1", "configmaps");
    private static final Function<ObjectNode, ReleaseRecord> RECORD_READER = ReleaseRecord::readFrom;
    private static final WriteOptions WRITE = WriteOptions.system("davit-standalone");
    private static final String CRD_KIND = "CustomResourceDefinition";
    private static final Duration ESTABLISH_TIMEOUT = Duration.ofSeconds(30);

    /** Thrown if another replica has changed the record. */
    static final class SupersededException extends RuntimeException {}

    private final Registry registry;
    private final Release release;
    private final List<ObjectNode> objects;
    private final ResourceTarget recordTarget;

    public Installer(Registry registry, Release release, List<ObjectNode> objects) {
        this.registry = registry;
        this.release = release;
        this.objects = objects;
        this.recordTarget = ResourceTarget.of(registry.catalog().require(CONFIG_MAPS), "kube-system", "davit-releases");
    }

    public Release release() {
        return release;
    }

    /** Returns the record from the watch cache, which is as current as the served CRDs. */
    public ReleaseRecord record() {
        CachedObject stored = find(recordTarget);
        return stored == null ? ReleaseRecord.NONE : stored.readMemoized(RECORD_READER);
    }

    /** Returns the names of the release's CRDs. */
    public List<String> crdNames() {
        return crds().stream().map(crd -> Meta.of(crd).name()).toList();
    }

    /** Changes nothing if the API server rejects one of the objects, such as a CRD without a stored version. */
    void install(ReleaseRecord before, @Nullable JsonNode webhooks) throws InterruptedException {
        boolean isUpgrade = before.isUpgrade(release);
        if (before.installed() != null && !release.equals(before.installed())) {
            // A dry run would not find a namespace that the same release creates.
            objects.stream()
                    .filter(object -> Meta.of(object).namespace().isEmpty())
                    .forEach(object ->
                            write(targetOf(object), stored -> merge(stored, object, isUpgrade), WRITE.dryRun(true)));
        }
        updateRecord(before, webhooks);
        for (ObjectNode object : objects) {
            write(
                    targetOf(object),
                    stored -> {
                        requireInstalled();
                        return merge(stored, object, isUpgrade);
                    },
                    WRITE);
        }
        deleteObsoletePolicies();
        for (ObjectNode crd : crds()) {
            awaitEstablished(targetOf(crd));
        }
    }

    void updateRecord(ReleaseRecord before, @Nullable JsonNode webhooks) {
        write(
                recordTarget,
                stored -> {
                    if (!ReleaseRecord.readFrom(stored).equals(before)) {
                        throw new SupersededException();
                    }
                    return before.withInstalled(release, webhooks).writeTo(stored);
                },
                WRITE);
    }

    private void requireInstalled() {
        registry.catchUp();
        if (!release.equals(record().installed())) {
            throw new SupersededException();
        }
    }

    /** Replaces the content, and keeps the status and the metadata of others. */
    private ObjectNode merge(ObjectNode stored, ObjectNode packaged, boolean isUpgrade) {
        ObjectNode content = packaged.deepCopy().without(List.of("metadata", "status"));
        if (isCrd(packaged) && !isUpgrade) {
            RetainedFields.copy(stored, content);
        }
        Meta meta = Meta.of(stored.setAll(content));
        Meta.of(packaged).labels().forEach(meta::label);
        Meta.of(packaged).annotations().forEach(meta::annotation);
        meta.annotation(RELEASE_ANNOTATION, release.toString());
        return stored;
    }

    private void write(ResourceTarget target, UnaryOperator<ObjectNode> change, WriteOptions options) {
        new ServerManagedObject(registry, target, options).createOrUpdate(change);
    }

    /** A CRD stays, with its objects. The roles have the same names in all releases. */
    private void deleteObsoletePolicies() {
        Set<String> keys =
                objects.stream().map(object -> targetOf(object).key()).collect(Collectors.toSet());
        for (ServedVersion resource : registry.catalog().all()) {
            if (resource.groupResource().group().equals("admissionregistration.k8s.io")) {
                for (CachedObject stored : resource.storage()
                        .cache()
                        .list(resource.storage().prefix())
                        .objects()) {
                    if (!keys.contains(stored.key())) {
                        deleteIfInstalled(ResourceTarget.of(
                                resource, "", Meta.of(stored.tree()).name()));
                    }
                }
            }
        }
    }

    private void deleteIfInstalled(ResourceTarget target) {
        while (true) {
            CachedObject stored = find(target);
            if (stored == null || !Meta.of(stored.tree()).annotations().containsKey(RELEASE_ANNOTATION)) {
                return;
            }
            requireInstalled();
            Precondition unchanged = new Precondition("", Long.toString(stored.revision()));
            try {
                registry.deleter().delete(target, new DeleteRequest(null, null, unchanged), WRITE);
                return;
            } catch (ApiException e) {
                if (e.reason() != Reason.CONFLICT && e.reason() != Reason.NOT_FOUND) {
                    throw e;
                }
                registry.catchUp();
            }
        }
    }

    private void awaitEstablished(ResourceTarget crd) throws InterruptedException {
        long deadline = System.nanoTime() + ESTABLISH_TIMEOUT.toNanos();
        while (true) {
            CachedObject stored = find(crd);
            ObjectNode current = stored == null ? Json.object() : stored.tree();
            if (Conditions.isTrue(current, "Established")) {
                registry.catchUp();
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw ApiException.internal("the CRD %s is not established: %s"
                        .formatted(
                                crd.name(),
                                Conditions.find(current, "NamesAccepted")
                                        .path("message")
                                        .asString("")));
            }
            Thread.sleep(10);
        }
    }

    private List<ObjectNode> crds() {
        return objects.stream().filter(Installer::isCrd).toList();
    }

    private static boolean isCrd(ObjectNode object) {
        return object.path("kind").asString("").equals(CRD_KIND);
    }

    private ResourceTarget targetOf(ObjectNode object) {
        return BundledManifests.resolveTarget(registry, object);
    }

    private static @Nullable CachedObject find(ResourceTarget target) {
        return target.servedVersion().storage().cache().get(target.key());
    }
}
