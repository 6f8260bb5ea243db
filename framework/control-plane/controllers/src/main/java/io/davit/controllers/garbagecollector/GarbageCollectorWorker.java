package io.davit.controllers.garbagecollector;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.garbagecollector.OwnerResolver.UnknownKindException;
import io.davit.controllers.resources.MetadataClient;
import io.davit.controllers.resources.MetadataInformers;
import io.davit.model.concurrent.Concurrently;
import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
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

/** Processes individual objects: deletes each, waits for its dependents, or orphans them. */
final class GarbageCollectorWorker {

    private static final Duration MAX_RECHECK_DELAY = Duration.ofSeconds(30);

    /**
     * How long the objects in a terminating namespace are left to the namespace controller before they are processed
     * individually.
     */
    private static final Duration NAMESPACE_DELETION_GRACE = Duration.ofSeconds(10);

    private static final Duration INITIAL_RECHECK_DELAY = Duration.ofMillis(100);

    private static final ExponentialBackoff RECHECK_BACKOFF =
            ExponentialBackoff.doubling(INITIAL_RECHECK_DELAY, MAX_RECHECK_DELAY);

    /** The number of dependents that are orphaned concurrently. */
    private static final int ORPHAN_CONCURRENCY = 8;

    private final Cluster cluster;
    private final DependencyGraph graph;
    private final MetadataInformers.ClusterInformers informers;
    private final MetadataClient metadataClient;
    private final OwnerResolver ownerResolver;

    GarbageCollectorWorker(Cluster cluster, DependencyGraph graph, MetadataInformers.ClusterInformers informers) {
        this.cluster = cluster;
        this.graph = graph;
        this.informers = informers;
        this.metadataClient = new MetadataClient(cluster.api());
        this.ownerResolver = new OwnerResolver(graph, informers, metadataClient);
    }

    /** Returns the queue key of an object. */
    static Key keyOf(String uid) {
        return new Key("uid", uid);
    }

    Result process(GraphNode graphNode) {
        try {
            if (graphNode.isOrphaningDependents()) {
                orphanDependents(graphNode);
            } else if (graphNode.isDeletingDependents()) {
                return finalizeOwner(graphNode);
            } else if (!graphNode.isDeleting() && !graphNode.owners().isEmpty()) {
                Duration remainingDelay = namespaceDeletionDelay(graphNode);
                if (remainingDelay.isPositive()) {
                    return Result.requeueAfter(remainingDelay);
                }
                // An owner that is deleted before its informer has listed it causes no event.
                boolean observed = graphNode.owners().stream()
                        .allMatch(owner -> ownerResolver.isSeenByInformer(graphNode, owner)
                                || ownerResolver.isUnresolvable(graphNode, owner));
                retryIfStale(graphNode, this::attemptToDelete);
                if (!observed) {
                    return requeueWithBackoff(graphNode);
                }
            }
            return Result.done();
        } catch (UnknownKindException e) {
            return requeueWithBackoff(graphNode);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Result.done();
            }
            if (e.getCode() == 409) {
                return Result.requeueAfter(Duration.ofMillis(50)); // The object has changed, so retry.
            }
            throw e;
        }
    }

    private Result requeueWithBackoff(GraphNode dependent) {
        return Result.requeueAfter(RECHECK_BACKOFF.delayAfter(graph.incrementRecheckCount(dependent.uid())));
    }

    /**
     * Returns how long to leave an object to the deletion of its namespace. After that, the namespace may be waiting
     * for this object.
     */
    private Duration namespaceDeletionDelay(GraphNode graphNode) {
        return informers
                .terminatingSince(graphNode.namespace())
                .map(end -> Duration.between(cluster.now(), end.plus(NAMESPACE_DELETION_GRACE)))
                .filter(remainingDelay ->
                        remainingDelay.compareTo(NAMESPACE_DELETION_GRACE) <= 0) // or the server's clock differs
                .orElse(Duration.ZERO);
    }

    /**
     * Applies a step to the cached state of an object or, if that is stale, to its current state.
     *
     * @param step its requests must fail if the object differs from the state passed to it
     */
    private void retryIfStale(GraphNode cached, Consumer<GraphNode> step) {
        try {
            step.accept(cached);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409 && e.getCode() != 404) {
                throw e;
            }
            metadataClient
                    .get(cached.resource(), cached.namespace(), cached.name())
                    .filter(existing -> existing.getUid().equals(cached.uid()))
                    .map(existing -> new GraphNode(cached.resource(), existing))
                    .ifPresent(step);
        }
    }

    /**
     * Removes an owner's finalizer once no dependent blocks it. Checks twice, because a new dependent may be observed
     * after its owner's deletion.
     */
    private Result finalizeOwner(GraphNode owner) {
        if (graph.hasBlockingDependents(owner.uid())) {
            return Result.done();
        }
        if (graph.markUnblocked(owner.uid())) {
            return Result.requeueAfter(INITIAL_RECHECK_DELAY);
        }
        retryIfStale(owner, existing -> removeFinalizer(existing, GraphNode.FOREGROUND_FINALIZER));
        return Result.done();
    }

    private void orphanDependents(GraphNode owner) {
        graph.markOrphaning(owner.uid());
        Concurrently.map(
                graph.dependents(owner.uid()),
                ORPHAN_CONCURRENCY,
                dependent -> removeOwnerReference(dependent, owner.uid()));
        retryIfStale(owner, existing -> removeFinalizer(existing, GraphNode.ORPHAN_FINALIZER));
    }

    private GraphNode removeOwnerReference(GraphNode dependent, String owner) {
        retryIfStale(
                dependent,
                existing -> retainOwnerReferences(
                        existing, reference -> !reference.getUid().equals(owner)));
        return dependent;
    }

    private void attemptToDelete(GraphNode graphNode) {
        if (graphNode.isDeleting() || graphNode.owners().isEmpty()) {
            return;
        }
        if (graphNode.owners().stream().anyMatch(owner -> graph.isOrphaning(owner.getUid()))) {
            retainOwnerReferences(graphNode, owner -> !graph.isOrphaning(owner.getUid()));
            return;
        }
        Map<OwnerReference, OwnerState> ownerStates = ownerResolver.resolveOwners(graphNode);
        ownerStates.forEach((owner, ownerState) -> {
            if (ownerState == OwnerState.IN_OTHER_NAMESPACE || ownerState == OwnerState.UNRESOLVABLE) {
                warnOfInvalidOwnerNamespace(graphNode, owner);
            }
        });
        if (ownerStates.containsValue(OwnerState.UNRESOLVABLE)) {
            return;
        }
        if (ownerStates.values().stream().anyMatch(OwnerState::isPresent)) {
            if (!ownerStates.values().stream().allMatch(OwnerState::isPresent)) {
                retainOwnerReferences(
                        graphNode,
                        owner -> ownerStates
                                .getOrDefault(owner, OwnerState.PRESENT)
                                .isPresent());
            }
            return;
        }
        List<GraphNode> dependents = graph.dependents(graphNode.uid());
        if (ownerStates.containsValue(OwnerState.DELETING_DEPENDENTS) && !dependents.isEmpty()) {
            GraphNode last = dependents.stream().anyMatch(GraphNode::isDeletingDependents)
                    ? unblockOwners(graphNode)
                    : graphNode;
            delete(last, "Foreground");
        } else {
            delete(graphNode, "Background");
        }
    }

    private void warnOfInvalidOwnerNamespace(GraphNode graphNode, OwnerReference owner) {
        GenericKubernetesResource dependent = new GenericKubernetesResource();
        dependent.setApiVersion(graphNode.resource().apiVersion());
        dependent.setKind(graphNode.resource().kind());
        dependent.setMetadata(graphNode.meta());
        String namespace = Objects.requireNonNullElse(graphNode.namespace(), "");
        cluster.events()
                .from(GarbageCollector.NAME)
                .warning(
                        dependent,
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
    private void delete(GraphNode graphNode, String policy) {
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy(
                graphNode.hasFinalizer(GraphNode.ORPHAN_FINALIZER)
                        ? "Orphan"
                        : graphNode.hasFinalizer(GraphNode.FOREGROUND_FINALIZER) ? "Foreground" : policy);
        options.setPreconditions(new Preconditions(graphNode.meta().getResourceVersion(), graphNode.uid()));
        metadataClient.delete(graphNode.resource(), graphNode.meta(), options);
    }

    private void retainOwnerReferences(GraphNode graphNode, Predicate<OwnerReference> keep) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        ArrayNode retained = change.putArray("ownerReferences");
        graphNode.owners().stream()
                .filter(keep)
                .forEach(reference -> retained.add(cluster.api().toTree(reference)));
        metadataClient.patch(graphNode.resource(), graphNode.meta(), change);
    }

    /** Breaks a cycle of owners that wait for each other. */
    private GraphNode unblockOwners(GraphNode graphNode) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        ArrayNode unblocked = change.putArray("ownerReferences");
        graphNode
                .owners()
                .forEach(reference ->
                        unblocked.add(((ObjectNode) cluster.api().toTree(reference)).put("blockOwnerDeletion", false)));
        return new GraphNode(
                graphNode.resource(), metadataClient.patch(graphNode.resource(), graphNode.meta(), change));
    }

    private void removeFinalizer(GraphNode graphNode, String finalizer) {
        if (graphNode.hasFinalizer(finalizer)) {
            ObjectNode change = JsonNodeFactory.instance.objectNode();
            ArrayNode left = change.putArray("finalizers");
            graphNode.meta().getFinalizers().stream()
                    .filter(each -> !each.equals(finalizer))
                    .forEach(left::add);
            metadataClient.patch(graphNode.resource(), graphNode.meta(), change);
        }
    }
}
