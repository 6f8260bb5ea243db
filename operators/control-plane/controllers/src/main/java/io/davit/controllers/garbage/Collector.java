package io.davit.controllers.garbage;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.garbage.Owners.UnknownKind;
import io.davit.controllers.resources.AllObjects;
import io.davit.controllers.resources.MetadataApi;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller.Next;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** Processes individual objects: deletes each, waits for its dependents, or orphans them. */
final class Collector {

    private static final Duration UNKNOWN_KIND = Duration.ofSeconds(30);

    /**
     * How long the objects in a terminating namespace are left to the namespace controller before they are processed
     * individually.
     */
    private static final Duration WITH_NAMESPACE = Duration.ofSeconds(10);

    private static final Duration LATE_REPORTS = Duration.ofMillis(100);

    /** The number of dependents that are orphaned concurrently. */
    private static final int AT_ONCE = 8;

    private final Cluster cluster;
    private final Graph graph;
    private final AllObjects.Watching watching;
    private final MetadataApi metadata;
    private final Owners owners;

    Collector(Cluster cluster, Graph graph, AllObjects.Watching watching) {
        this.cluster = cluster;
        this.graph = graph;
        this.watching = watching;
        this.metadata = new MetadataApi(cluster.api());
        this.owners = new Owners(graph, watching, metadata);
    }

    /** Returns the queue key of an object. */
    static Key keyOf(String uid) {
        return new Key("uid", uid);
    }

    Next attend(Item item) {
        try {
            if (item.orphansDependents()) {
                orphan(item);
            } else if (item.waitsForDependents()) {
                return release(item);
            } else if (!item.deleting() && !item.owners().isEmpty()) {
                Duration rest = goesWithNamespace(item);
                if (rest.isPositive()) {
                    return Next.after(rest);
                }
                change(item, this::collect);
            }
            return Next.change();
        } catch (UnknownKind e) {
            return Next.after(UNKNOWN_KIND);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Next.change();
            }
            if (e.getCode() == 409) {
                return Next.after(Duration.ofMillis(50)); // The object has changed, so retry.
            }
            throw e;
        }
    }

    /**
     * Returns how long to leave an object to the deletion of its namespace. After that, the namespace may be waiting
     * for this object.
     */
    private Duration goesWithNamespace(Item item) {
        return watching.endOf(item.namespace())
                .map(end -> Duration.between(cluster.now(), end.plus(WITH_NAMESPACE)))
                .filter(rest -> rest.compareTo(WITH_NAMESPACE) <= 0) // or the server's clock differs
                .orElse(Duration.ZERO);
    }

    /**
     * Applies a step to the cached state of an object or, if that is stale, to its current state.
     *
     * @param step its requests must fail if the object differs from the state passed to it
     */
    private void change(Item known, Consumer<Item> step) {
        try {
            step.accept(known);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409 && e.getCode() != 404) {
                throw e;
            }
            metadata.get(known.resource(), known.namespace(), known.name())
                    .filter(present -> present.getUid().equals(known.uid()))
                    .map(present -> new Item(known.resource(), present))
                    .ifPresent(step);
        }
    }

    /**
     * Removes an owner's finalizer once no dependent blocks it. Checks twice, because a new dependent may be observed
     * after its owner's deletion.
     */
    private Next release(Item owner) {
        if (graph.isBlocked(owner.uid())) {
            return Next.change();
        }
        if (graph.isFirstLook(owner.uid())) {
            return Next.after(LATE_REPORTS);
        }
        change(owner, present -> removeFinalizer(present, Item.FOREGROUND));
        return Next.change();
    }

    private void orphan(Item owner) {
        graph.orphans(owner.uid());
        graph.dependents(owner.uid()).stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, dependent -> part(dependent, owner.uid())))
                .forEach(parted -> {});
        change(owner, present -> removeFinalizer(present, Item.ORPHAN));
    }

    private Item part(Item dependent, String owner) {
        change(
                dependent,
                present -> keepOwners(present, reference -> !reference.getUid().equals(owner)));
        return dependent;
    }

    private void collect(Item item) {
        if (item.deleting() || item.owners().isEmpty()) {
            return;
        }
        if (item.owners().stream().anyMatch(owner -> graph.hasOrphaned(owner.getUid()))) {
            keepOwners(item, owner -> !graph.hasOrphaned(owner.getUid()));
            return;
        }
        Map<OwnerReference, Fate> fates = owners.of(item);
        fates.forEach((owner, fate) -> {
            if (fate == Fate.ELSEWHERE || fate == Fate.SOMEWHERE) {
                warnOfForeignOwner(item, owner);
            }
        });
        if (fates.containsValue(Fate.SOMEWHERE)) {
            return;
        }
        if (fates.values().stream().anyMatch(Fate::lives)) {
            if (!fates.values().stream().allMatch(Fate::lives)) {
                keepOwners(
                        item, owner -> fates.getOrDefault(owner, Fate.PRESENT).lives());
            }
            return;
        }
        List<Item> dependents = graph.dependents(item.uid());
        if (fates.containsValue(Fate.WAITING) && !dependents.isEmpty()) {
            Item last = dependents.stream().anyMatch(Item::waitsForDependents) ? unblockOwners(item) : item;
            delete(last, "Foreground");
        } else {
            delete(item, "Background");
        }
    }

    private void warnOfForeignOwner(Item item, OwnerReference owner) {
        GenericKubernetesResource dependent = new GenericKubernetesResource();
        dependent.setApiVersion(item.resource().apiVersion());
        dependent.setKind(item.resource().kind());
        dependent.setMetadata(item.meta());
        String namespace = Objects.requireNonNullElse(item.namespace(), "");
        cluster.events()
                .record(
                        dependent,
                        GarbageCollector.NAME,
                        EventRecorder.Type.Warning,
                        "OwnerRefInvalidNamespace",
                        "ownerRef [%s/%s, namespace: %s, name: %s, uid: %s] does not exist in namespace \"%s\""
                                .formatted(
                                        owner.getApiVersion(),
                                        owner.getKind(),
                                        namespace,
                                        owner.getName(),
                                        owner.getUid(),
                                        namespace));
    }

    /** Deletes the object only if it is unchanged, because it may have been adopted. */
    private void delete(Item item, String policy) {
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy(
                item.has(Item.ORPHAN) ? "Orphan" : item.has(Item.FOREGROUND) ? "Foreground" : policy);
        options.setPreconditions(new Preconditions(item.meta().getResourceVersion(), item.uid()));
        metadata.delete(item.resource(), item.meta(), options);
    }

    private void keepOwners(Item item, Predicate<OwnerReference> keep) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        ArrayNode kept = change.putArray("ownerReferences");
        item.owners().stream()
                .filter(keep)
                .forEach(reference -> kept.add(cluster.api().valueTree(reference)));
        metadata.patch(item.resource(), item.meta(), change);
    }

    /** Breaks a cycle of owners that wait for each other. */
    private Item unblockOwners(Item item) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        ArrayNode unblocked = change.putArray("ownerReferences");
        item.owners()
                .forEach(reference -> unblocked.add(
                        ((ObjectNode) cluster.api().valueTree(reference)).put("blockOwnerDeletion", false)));
        return new Item(item.resource(), metadata.patch(item.resource(), item.meta(), change));
    }

    private void removeFinalizer(Item item, String finalizer) {
        if (item.has(finalizer)) {
            ObjectNode change = JsonNodeFactory.instance.objectNode();
            ArrayNode left = change.putArray("finalizers");
            item.meta().getFinalizers().stream()
                    .filter(each -> !each.equals(finalizer))
                    .forEach(left::add);
            metadata.patch(item.resource(), item.meta(), change);
        }
    }
}
