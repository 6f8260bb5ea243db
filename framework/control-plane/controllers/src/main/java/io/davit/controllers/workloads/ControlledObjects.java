package io.davit.controllers.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.SelectorKeys;
import io.davit.operator.client.LabelSelectors;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one kind that are controlled by those of another, such as the pods of ReplicaSets, like Kubernetes'
 * {@code ControllerRefManager}. A change to one enqueues its owner.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#non-template-pod-acquisitions">How
 *     owners adopt and release</a>
 */
public final class ControlledObjects<O extends HasMetadata, T extends HasMetadata> {

    private static final String CONTROLLER_INDEX = "controller";
    private static final String SELECTOR_INDEX = "selector";
    private static final String ORPHAN_KEY_PREFIX = "free in ";

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final Kind<O> ownerKind;
    private final Cache<O> owners;
    private final Cache<T> objects;
    private final Function<O, @Nullable LabelSelector> selectorGetter;
    private final BiPredicate<O, T> ownershipFilter;

    public ControlledObjects(
            Cluster cluster, Class<O> owner, Class<T> kind, Function<O, @Nullable LabelSelector> selectorGetter) {
        this(cluster, owner, kind, selectorGetter, (any, object) -> true);
    }

    /**
     * @param ownershipFilter an additional condition for the objects that an owner's selector matches
     */
    public ControlledObjects(
            Cluster cluster,
            Class<O> owner,
            Class<T> kind,
            Function<O, @Nullable LabelSelector> selectorGetter,
            BiPredicate<O, T> ownershipFilter) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.ownerKind = Kind.of(owner);
        this.selectorGetter = selectorGetter;
        this.ownershipFilter = ownershipFilter;
        this.owners = cluster.indexed(owner, SELECTOR_INDEX, each -> List.of(selectorIndexKey(each)));
        this.objects = cacheByController(cluster, kind);
        cluster.watchAll(kind, this::ownersToEnqueue);
    }

    /** Returns the informer of a kind, indexed for {@link #controlledBy}. */
    public static <T extends HasMetadata> Cache<T> cacheByController(Cluster cluster, Class<T> kind) {
        return cluster.indexed(
                kind,
                CONTROLLER_INDEX,
                each -> ControllerRefs.controllerOf(each)
                        .map(reference -> List.of(reference.getUid()))
                        .orElseGet(() -> SelectorKeys.ofObject(each).stream()
                                .map(ORPHAN_KEY_PREFIX::concat)
                                .toList()));
    }

    /** Returns the objects that the owner with this UID controls. */
    public static <T extends HasMetadata> List<T> controlledBy(Cache<T> objects, String uid) {
        return objects.find(CONTROLLER_INDEX, uid);
    }

    private String selectorIndexKey(O owner) {
        LabelSelector selecting = selectorGetter.apply(owner);
        return SelectorKeys.ofSelector(
                owner.getMetadata().getNamespace(), selecting == null ? null : selecting.getMatchLabels());
    }

    /**
     * Returns the objects that the owner controls and selects. Matching orphans are adopted, and objects that no longer
     * match are released.
     */
    public List<T> claimObjects(O owner) {
        boolean ownerIsLive = owner.getMetadata().getDeletionTimestamp() == null;
        List<T> all = new ArrayList<>();
        for (T each : controlledBy(objects, owner.getMetadata().getUid())) {
            if (selects(owner, each)) {
                all.add(each);
            } else if (ownerIsLive) {
                release(owner, each);
            }
        }
        if (ownerIsLive) {
            adoptOrphans(owner, all);
        }
        return all;
    }

    /** Records a created or updated object in the cache before the watch reports it, and requeues the owner. */
    public T cacheAndRequeueOwner(O owner, T object) {
        objects.wrote(object);
        cluster.enqueue(Key.of(owner));
        return object;
    }

    /** Updates the owner's status, records it in the cache before the watch reports it, and requeues the owner. */
    public O replaceStatus(O owner) {
        O written = controllerClient.replaceStatus(owner);
        owners.wrote(written);
        cluster.enqueue(Key.of(written));
        return written;
    }

    /** Deletes the object if its UID still matches, and requeues the owner. Returns false if it was already deleted. */
    public boolean delete(O owner, T object) {
        List<JsonNode> responses = new ArrayList<>(1);
        objects.delete(
                object, () -> controllerClient.sendDelete(object, "Background").ifPresent(responses::add));
        responses.stream()
                .filter(response -> response.at("/metadata/deletionTimestamp").isTextual())
                .map(response -> cluster.api().fromTree(response, objects.type()))
                .forEach(objects::wrote);
        cluster.enqueue(Key.of(owner));
        return !responses.isEmpty();
    }

    /** Returns whether the object is terminating or deleted. */
    public boolean isDeleted(T object) {
        ObjectMeta meta = object.getMetadata();
        return meta.getDeletionTimestamp() != null
                || objects.get(Key.of(object))
                        .map(HasMetadata::getMetadata)
                        .filter(now -> now.getUid().equals(meta.getUid()) && now.getDeletionTimestamp() == null)
                        .isEmpty();
    }

    private void adoptOrphans(O owner, List<T> all) {
        List<T> orphans = objects.find(CONTROLLER_INDEX, ORPHAN_KEY_PREFIX + selectorIndexKey(owner)).stream()
                .filter(each -> selects(owner, each) && !isDeleted(each))
                .toList();
        if (orphans.isEmpty() || !canAdopt(owner)) {
            return;
        }
        for (T each : orphans) {
            ArrayNode references = JsonNodeFactory.instance.arrayNode();
            ControllerRefs.ownerReferences(each)
                    .forEach(reference -> references.add(cluster.api().toTree(reference)));
            references.add(cluster.api().toTree(ControllerRefs.newControllerRef(owner)));
            all.add(controllerClient.patchMetadata(each, ownerReferencesPatch(each, references)));
        }
    }

    private void release(O owner, T object) {
        ArrayNode references = JsonNodeFactory.instance.arrayNode();
        ControllerRefs.ownerReferences(object).stream()
                .filter(reference ->
                        !reference.getUid().equals(owner.getMetadata().getUid()))
                .forEach(reference -> references.add(cluster.api().toTree(reference)));
        controllerClient.patchMetadata(object, ownerReferencesPatch(object, references));
    }

    private static ObjectNode ownerReferencesPatch(HasMetadata object, ArrayNode references) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.put("resourceVersion", object.getMetadata().getResourceVersion());
        metadata.set("ownerReferences", references);
        return metadata;
    }

    /** Checks with the API server that the owner still exists, because a deleted owner must not adopt. */
    private boolean canAdopt(O owner) {
        return cluster.api()
                .get(
                        ownerKind.type(),
                        owner.getMetadata().getNamespace(),
                        owner.getMetadata().getName())
                .filter(live ->
                        live.getMetadata().getUid().equals(owner.getMetadata().getUid())
                                && live.getMetadata().getDeletionTimestamp() == null)
                .isPresent();
    }

    private boolean selects(O owner, T object) {
        return LabelSelectors.matches(
                        selectorGetter.apply(owner), object.getMetadata().getLabels())
                && ownershipFilter.test(owner, object);
    }

    private Collection<Key> ownersToEnqueue(T object) {
        String namespace = object.getMetadata().getNamespace();
        return ControllerRefs.controllerOf(object)
                .map(reference ->
                        isOwnerKind(reference) ? List.of(new Key(namespace, reference.getName())) : List.<Key>of())
                .orElseGet(() -> SelectorKeys.ofObject(object).stream()
                        .flatMap(key -> owners.find(SELECTOR_INDEX, key).stream())
                        .filter(owner -> selects(owner, object))
                        .map(Key::of)
                        .toList());
    }

    private boolean isOwnerKind(OwnerReference reference) {
        return reference.getKind().equals(ownerKind.name())
                && apiGroupOf(reference.getApiVersion()).equals(apiGroupOf(ownerKind.apiVersion()));
    }

    private static String apiGroupOf(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }
}
